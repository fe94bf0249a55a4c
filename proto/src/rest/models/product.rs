//! A product, and the requests that create and edit one.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use crate::rest::Money;
use crate::rest::Time;
use crate::rest::items::TaxClass;

/// `POST /v1/products`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewProduct {
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200, example = "Poster, signed")]
    pub name: String,
    /// The seller's own article number, which none of her other products and variants may have. It is public: new items of
    /// drops get it as their `sku`, and the lines of orders as `product_sku`. Up to 64 characters; case matters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 64, example = "POSTER-A2")]
    pub sku: Option<String>,
    /// At most 20,000 characters; empty when absent.
    #[serde(default)]
    #[builder(default)]
    #[schema(max_length = 20_000)]
    pub description: String,
    /// An `https` URL, at most 2,000 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2_000, format = "uri")]
    pub image_url: Option<String>,
    /// The unit price.
    pub price: Money,
    /// At most 16, each 1 to 64 characters without control characters.
    #[serde(default)]
    #[builder(default)]
    #[schema(max_items = 16)]
    pub tags: Vec<String>,
    /// `pic_…`: at most 8, the first is the main picture.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    #[schema(max_items = 8)]
    pub pictures: Vec<String>,
    /// The manufacturer's name and contact, and safety warnings. At most 2,000 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2_000)]
    pub safety_information: Option<String>,
    /// `true` hides the product from everybody but its creator and operators, until it is published or gets a drop.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub draft: bool,
    /// `true`: a `draft` is only for a drop that is being planned. It is in no list, and is deleted after 60 days unless a
    /// drop has it by then, or an edit has set `draft`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub provisional: bool,
    /// At most 250, each with another name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    #[schema(max_items = 250)]
    pub variants: Vec<NewVariant>,
    /// The images after `image_url`: at most 24 `https` URLs, each at most 2,000 characters.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    #[schema(max_items = 24)]
    pub more_image_urls: Vec<String>,
    /// The units that are on the shelf to begin with. With `variants`, give each its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub on_shelf: Option<u64>,
    /// `true` if it is made fresh for each drop, so that what a drop does not sell is gone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fresh: Option<bool>,
    /// A text that only those can read who have paid for it, such as the link to a file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2_000)]
    pub message_after_payment: Option<String>,
    /// What its items get in a drop; `standard` when absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax_class: Option<TaxClass>,
}

impl NewProduct {
    /// Its own SKU and those of its variants.
    pub fn skus(&self) -> impl Iterator<Item = &str> {
        self.sku.iter().chain(self.variants.iter().filter_map(|variant| variant.sku.as_ref())).map(String::as_str)
    }
}

/// A variant in a request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewVariant {
    /// 1 to 64 characters without control characters.
    #[schema(min_length = 1, max_length = 64, example = "Black / M")]
    pub name: String,
    /// Like a product's `sku`. In an edit it stays as it is when absent, also if the variant is renamed, and an empty text
    /// removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 64, example = "TEE-BLK-M")]
    pub sku: Option<String>,
    /// In the product's currency. Absent if it costs what the product costs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub price: Option<Money>,
    /// Its own image: an `https` URL of at most 500 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500, format = "uri")]
    pub image_url: Option<String>,
    /// The units that are on the shelf to begin with. It is ignored in an edit, so that a second import changes no count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub on_shelf: Option<u64>,
}

/// A size, a colour or a combination of a product. The studio's planner starts from them; in `POST /v1/drops`, give
/// each item its price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Variant {
    pub name: String,
    /// The seller's own article number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sku: Option<String>,
    /// Absent if it costs what the product costs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub price: Option<Money>,
    /// Its own image, which the items of this variant show in drops.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub image_url: Option<String>,
}

impl From<Variant> for NewVariant {
    fn from(Variant { name, sku, price, image_url }: Variant) -> Self {
        NewVariant { name, sku, price, image_url, on_shelf: None }
    }
}

/// `PATCH /v1/products/{id}` with `If-Match`: what is given changes, the rest stays.
/// Drops keep the price that they were scheduled with.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ChangeProduct {
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// An empty text removes it. Orders keep the one that they were sold with, and items keep their `sku`.
    #[schema(max_length = 64)]
    pub sku: Option<String>,
    /// At most 20,000 characters.
    #[schema(max_length = 20_000)]
    pub description: Option<String>,
    /// An `https` URL, at most 2,000 characters; an empty string removes the picture.
    #[schema(max_length = 2_000)]
    pub image_url: Option<String>,
    /// The unit price.
    pub price: Option<Money>,
    /// At most 16, each 1 to 64 characters without control characters; replaces all tags.
    #[schema(max_items = 16)]
    pub tags: Option<Vec<String>>,
    /// `pic_…`: at most 8, the first is the main picture. Replaces all.
    #[schema(max_items = 8)]
    pub pictures: Option<Vec<String>>,
    /// At most 2,000 characters; an empty text removes it.
    #[schema(max_length = 2_000)]
    pub safety_information: Option<String>,
    /// `false` publishes a draft. `true` makes a product a draft again, unless it has ever had a drop.
    pub draft: Option<bool>,
    /// At most 250, each with another name. Replaces all. Needed with a new currency, if a variant has a price.
    /// A new name with the `sku` of a variant that is left out renames that. So do as many new names as are left out, in
    /// their order. Renamed variants keep their counts.
    #[schema(max_items = 250)]
    pub variants: Option<Vec<NewVariant>>,
    /// At most 24 `https` URLs, each at most 2,000 characters. Replaces all.
    #[schema(max_items = 24)]
    pub more_image_urls: Option<Vec<String>>,
    /// `true` also writes off what its drops have left. `false` puts what its last drop has left on the shelf.
    pub fresh: Option<bool>,
    /// At most 2,000 characters; an empty text removes it. Those who have paid already see the new text.
    #[schema(max_length = 2_000)]
    pub message_after_payment: Option<String>,
    /// For its next drops.
    pub tax_class: Option<TaxClass>,
}

/// A product. Its `ETag` is the value for `If-Match`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Product {
    /// `prd_…`
    pub id: String,
    /// `usr_…`
    pub creator_id: String,
    pub name: String,
    /// The seller's own article number. Once the product is retired, another one may have it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sku: Option<String>,
    pub description: String,
    /// The link to a picture elsewhere, as the creator has set it. Null without one: uploads are in `pictures`. To show
    /// the product, use `picture_url`.
    #[schema(required)]
    pub image_url: Option<String>,
    /// The unit price.
    pub price: Money,
    pub tags: Vec<String>,
    /// Taken out of the shop: it can be read, not sold.
    pub retired: bool,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// `pic_…`, the first is the main picture.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub pictures: Vec<String>,
    /// The manufacturer's name and contact, and safety warnings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub safety_information: Option<String>,
    /// `true` until it is published; absent afterwards. Only its creator and operators can read a draft.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub draft: bool,
    /// Absent without variants.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub variants: Vec<Variant>,
    /// The images after `image_url`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub more_image_urls: Vec<String>,
    /// What its items were last given in a drop, and get in the next one. Absent for `standard`.
    #[serde(default, deserialize_with = "crate::rest::fallback::or_unknown")]
    #[serde(skip_serializing_if = "TaxClass::is_standard")]
    #[builder(default)]
    pub tax_class: TaxClass,
    /// As its items had it in the last drop that said so, like the next two fields.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub no_shipping: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub download: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub postage: Option<Money>,
    /// `true` if it was a draft that only unlisted drops have sold. It is in no public list until another drop sells it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub unlisted: bool,
    /// Only in `GET /v1/me/products` with `units=true`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub units: Option<crate::rest::moves::ProductUnits>,
    /// Only in `GET /v1/me/products` with `units=true`, and not until a shop that was upgraded has counted its units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shelf: Option<crate::rest::shelf::Shelf>,
    /// The path of the list of its drops, newest first, whose `items` have the stock.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drops_path: Option<String>,
    /// The picture to show: the path in the shop of the first of `pictures`, or else `image_url`. Absent without a
    /// picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture_url: Option<String>,
}

impl Product {
    /// Whether it is neither a draft nor unlisted.
    pub fn is_public(&self) -> bool {
        !self.draft && !self.unlisted
    }

    /// Its own SKU and those of its variants.
    pub fn skus(&self) -> impl Iterator<Item = &str> {
        self.sku.iter().chain(self.variants.iter().filter_map(|variant| variant.sku.as_ref())).map(String::as_str)
    }

    /// Its variants, as a request names them.
    pub fn new_variants(&self) -> Vec<NewVariant> {
        self.variants.iter().cloned().map(NewVariant::from).collect()
    }
}
