//! What creators sell.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::{Consistency, Money};

/// `POST /v1/products`, as the first release sends it; [`NewProduct`] has all fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateProduct {
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200, example = "Poster, signed")]
    pub name: String,
    /// At most 20,000 characters; empty when absent.
    #[serde(default)]
    #[schema(max_length = 20_000)]
    pub description: String,
    /// An `https` address, at most 2,000 characters: pages show no others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2_000, format = "uri")]
    pub image_url: Option<String>,
    /// Of one unit.
    pub price: Money,
    /// At most 16, each 1 to 64 characters without control characters.
    #[serde(default)]
    #[schema(max_items = 16)]
    pub tags: Vec<String>,
}

/// `POST /v1/products`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewProduct {
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200, example = "Poster, signed")]
    pub name: String,
    /// At most 20,000 characters; empty when absent.
    #[serde(default)]
    #[schema(max_length = 20_000)]
    pub description: String,
    /// An `https` address, at most 2,000 characters: pages show no others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2_000, format = "uri")]
    pub image_url: Option<String>,
    /// Of one unit.
    pub price: Money,
    /// At most 16, each 1 to 64 characters without control characters.
    #[serde(default)]
    #[schema(max_items = 16)]
    pub tags: Vec<String>,
    /// `pic_…`: at most 8, the first one stands for the product.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 8)]
    pub pictures: Vec<String>,
}

impl From<CreateProduct> for NewProduct {
    fn from(CreateProduct { name, description, image_url, price, tags }: CreateProduct) -> Self {
        NewProduct { name, description, image_url, price, tags, pictures: Vec::new() }
    }
}

/// `PATCH /v1/products/{id}`, as the first release sends it; [`ChangeProduct`] has all fields.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EditProduct {
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// At most 20,000 characters.
    #[schema(max_length = 20_000)]
    pub description: Option<String>,
    /// An `https` address, at most 2,000 characters; an empty text takes the picture away.
    #[schema(max_length = 2_000)]
    pub image_url: Option<String>,
    /// Of one unit.
    pub price: Option<Money>,
    /// At most 16, each 1 to 64 characters without control characters; replaces all tags.
    #[schema(max_items = 16)]
    pub tags: Option<Vec<String>>,
}

/// `PATCH /v1/products/{id}` with `If-Match`: what is given changes, the rest stays.
/// Drops keep the price that they were scheduled with.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeProduct {
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// At most 20,000 characters.
    #[schema(max_length = 20_000)]
    pub description: Option<String>,
    /// An `https` address, at most 2,000 characters; an empty text takes the picture away.
    #[schema(max_length = 2_000)]
    pub image_url: Option<String>,
    /// Of one unit.
    pub price: Option<Money>,
    /// At most 16, each 1 to 64 characters without control characters; replaces all tags.
    #[schema(max_items = 16)]
    pub tags: Option<Vec<String>>,
    /// `pic_…`: at most 8, the first one stands for the product. Replaces all.
    #[schema(max_items = 8)]
    pub pictures: Option<Vec<String>>,
}

impl From<EditProduct> for ChangeProduct {
    fn from(EditProduct { name, description, image_url, price, tags }: EditProduct) -> Self {
        ChangeProduct { name, description, image_url, price, tags, pictures: None }
    }
}

/// A product. Its `ETag` is the value for `If-Match`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Product {
    /// `prd_…`
    pub id: String,
    /// `usr_…`
    pub creator_id: String,
    pub name: String,
    pub description: String,
    /// Null without a picture.
    #[schema(required)]
    pub image_url: Option<String>,
    /// Of one unit.
    pub price: Money,
    pub tags: Vec<String>,
    /// Taken out of the shop: it can be read, not sold.
    pub retired: bool,
    #[schema(format = DateTime)]
    pub created_at: String,
    /// `pic_…`, the first one stands for it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pictures: Vec<String>,
}

/// Which products are listed, newest first. Retired ones are left out.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct ListProducts {
    /// `usr_…`: those of one creator.
    pub creator_id: Option<String>,
    /// Those with this tag.
    pub tag: Option<String>,
    /// The most entries of the page, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the page before; the first page when absent.
    pub cursor: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_of_the_first_release_are_read() {
        let product = CreateProduct {
            name: "Mug".to_owned(),
            description: String::new(),
            image_url: None,
            price: Money { amount: 2_450, currency: "EUR".to_owned() },
            tags: vec!["new".to_owned()],
        };
        let json = serde_json::to_string(&product).expect("API types serialize to JSON");
        assert_eq!(serde_json::from_str::<NewProduct>(&json).ok(), Some(product.into()));
        let edit = EditProduct { name: Some("Cup".to_owned()), ..EditProduct::default() };
        let json = serde_json::to_string(&edit).expect("API types serialize to JSON");
        assert_eq!(serde_json::from_str::<ChangeProduct>(&json).ok(), Some(edit.into()));
    }
}
