//! Released types that cannot gain fields, because callers build them with struct literals. [`models`] replaces them.
//!
//! They are re-exported at their released paths, and never change.

#![allow(deprecated)]

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::delivery::{Address, Destination};
use super::draws::{DropDraw, DropMode};
use super::drops::{DropAccess, DropProduct, DropStatus, Item, NewItem};
use super::orders::{OrderShipping, OrderStatus, Payment};
use super::{Money, Wide, models};

/// See [`models::NewDrop`].
#[deprecated(note = "use `rest::models::NewDrop`")]
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateDrop {
    pub product_id: String,
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    #[schema(min_items = 1, max_items = 100)]
    pub items: Option<Vec<NewItem>>,
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    pub stock: Option<u64>,
    #[serde(default)]
    #[schema(minimum = 0, maximum = 4_294_967_295_u32, default = 0)]
    pub per_customer_limit: u32,
    #[schema(minimum = 1, maximum = 86_400, default = 600)]
    pub hold_seconds: Option<u32>,
    #[serde(default)]
    #[schema(minimum = 0, maximum = 1_000_000_000, default = 0)]
    pub low_stock_threshold: u64,
}

/// See [`models::NewDrop`].
#[deprecated(note = "use `rest::models::NewDrop`")]
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDrop {
    pub product_id: String,
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    #[schema(min_items = 1, max_items = 100)]
    pub items: Option<Vec<NewItem>>,
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    pub stock: Option<u64>,
    #[serde(default)]
    #[schema(minimum = 0, maximum = 4_294_967_295_u32, default = 0)]
    pub per_customer_limit: u32,
    #[schema(minimum = 1, maximum = 86_400, default = 600)]
    pub hold_seconds: Option<u32>,
    #[serde(default)]
    #[schema(minimum = 0, maximum = 1_000_000_000, default = 0)]
    pub low_stock_threshold: u64,
    #[schema(max_items = 60)]
    pub ships_to: Option<Vec<Destination>>,
    #[schema(format = Date, example = "2027-03-14")]
    pub ships_by: Option<String>,
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    #[schema(max_length = 500)]
    pub seller: Option<String>,
    #[schema(minimum = 600, maximum = 604_800)]
    pub offer_seconds: Option<u32>,
    pub verified_email: Option<bool>,
    pub mode: Option<DropMode>,
    #[schema(format = DateTime)]
    pub draw_at: Option<String>,
    #[schema(min_length = 6, max_length = 64)]
    pub access_code: Option<String>,
    #[schema(format = DateTime)]
    pub followers_since: Option<String>,
}

/// See [`models::ChangeDrop`].
#[deprecated(note = "use `rest::models::ChangeDrop`")]
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EditDrop {
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    #[schema(min_items = 1, max_items = 100)]
    pub items: Option<Vec<NewItem>>,
    pub per_customer_limit: Option<u32>,
    #[schema(minimum = 1, maximum = 86_400)]
    pub hold_seconds: Option<u32>,
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub low_stock_threshold: Option<u64>,
}

/// See [`models::ChangeDrop`].
#[deprecated(note = "use `rest::models::ChangeDrop`")]
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeDrop {
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    #[schema(min_items = 1, max_items = 100)]
    pub items: Option<Vec<NewItem>>,
    pub per_customer_limit: Option<u32>,
    #[schema(minimum = 1, maximum = 86_400)]
    pub hold_seconds: Option<u32>,
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub low_stock_threshold: Option<u64>,
    #[schema(max_items = 60)]
    pub ships_to: Option<Vec<Destination>>,
    #[schema(example = "2027-03-14")]
    pub ships_by: Option<String>,
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    #[schema(max_length = 500)]
    pub seller: Option<String>,
    #[schema(minimum = 600, maximum = 604_800)]
    pub offer_seconds: Option<u32>,
    pub verified_email: Option<bool>,
    #[schema(max_length = 64)]
    pub access_code: Option<String>,
    #[schema(example = "2027-03-01T00:00:00Z")]
    pub followers_since: Option<String>,
}

/// See [`models::Drop`].
#[deprecated(note = "use `rest::models::Drop`")]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Drop {
    pub id: String,
    pub product: DropProduct,
    pub creator_id: String,
    pub status: DropStatus,
    #[schema(format = DateTime)]
    pub starts_at: String,
    #[schema(format = DateTime, required)]
    pub ends_at: Option<String>,
    pub items: Vec<Item>,
    pub per_customer_limit: u32,
    pub hold_seconds: u32,
    pub low_stock_threshold: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    #[schema(format = DateTime)]
    pub created_at: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ships_to: Vec<super::destinations::DestinationRate>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub ships_by: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delay_reason: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax_percent: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seller: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub offer_seconds: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verified_email: Option<bool>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub draw: Option<DropDraw>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub set_aside: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub access: Option<DropAccess>,
    #[schema(format = DateTime)]
    pub server_time: String,
}

/// See [`models::NewProduct`].
#[deprecated(note = "use `rest::models::NewProduct`")]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateProduct {
    #[schema(min_length = 1, max_length = 200, example = "Poster, signed")]
    pub name: String,
    #[serde(default)]
    #[schema(max_length = 20_000)]
    pub description: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2_000, format = "uri")]
    pub image_url: Option<String>,
    pub price: Money,
    #[serde(default)]
    #[schema(max_items = 16)]
    pub tags: Vec<String>,
}

/// See [`models::NewProduct`].
#[deprecated(note = "use `rest::models::NewProduct`")]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewProduct {
    #[schema(min_length = 1, max_length = 200, example = "Poster, signed")]
    pub name: String,
    #[serde(default)]
    #[schema(max_length = 20_000)]
    pub description: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2_000, format = "uri")]
    pub image_url: Option<String>,
    pub price: Money,
    #[serde(default)]
    #[schema(max_items = 16)]
    pub tags: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 8)]
    pub pictures: Vec<String>,
}

/// See [`models::ChangeProduct`].
#[deprecated(note = "use `rest::models::ChangeProduct`")]
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EditProduct {
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    #[schema(max_length = 20_000)]
    pub description: Option<String>,
    #[schema(max_length = 2_000)]
    pub image_url: Option<String>,
    pub price: Option<Money>,
    #[schema(max_items = 16)]
    pub tags: Option<Vec<String>>,
}

/// See [`models::ChangeProduct`].
#[deprecated(note = "use `rest::models::ChangeProduct`")]
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeProduct {
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    #[schema(max_length = 20_000)]
    pub description: Option<String>,
    #[schema(max_length = 2_000)]
    pub image_url: Option<String>,
    pub price: Option<Money>,
    #[schema(max_items = 16)]
    pub tags: Option<Vec<String>>,
    #[schema(max_items = 8)]
    pub pictures: Option<Vec<String>>,
}

/// See [`models::Product`].
#[deprecated(note = "use `rest::models::Product`")]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Product {
    pub id: String,
    pub creator_id: String,
    pub name: String,
    pub description: String,
    #[schema(required)]
    pub image_url: Option<String>,
    pub price: Money,
    pub tags: Vec<String>,
    pub retired: bool,
    #[schema(format = DateTime)]
    pub created_at: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pictures: Vec<String>,
}

/// See [`models::Order`].
#[deprecated(note = "use `rest::models::Order`")]
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Order {
    pub id: String,
    pub drop_id: String,
    pub product_id: String,
    pub buyer_id: String,
    pub sku: String,
    pub quantity: u32,
    pub unit_price: Money,
    pub amount: Money,
    pub status: OrderStatus,
    #[schema(format = DateTime)]
    pub created_at: String,
    #[schema(format = DateTime)]
    pub hold_expires_at: String,
    #[schema(value_type = String)]
    pub log_index: Wide,
    pub payment: Option<Payment>,
    pub refunded_units: Option<u32>,
    pub shipping: Option<OrderShipping>,
}

/// See [`models::Parcel`].
#[deprecated(note = "use `rest::models::Parcel`")]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Parcel {
    pub order_id: String,
    pub sku: String,
    pub quantity: u32,
    #[schema(format = DateTime)]
    pub ordered_at: String,
    #[schema(required)]
    pub address: Option<Address>,
}

/// Implements `From` by moving the listed fields. The other fields of the target are those of the base after `..`.
macro_rules! convert {
    ($from:ty => $to:ty, [$($field:ident),+ $(,)?] $(, ..$base:expr)?) => {
        impl From<$from> for $to {
            #[allow(clippy::needless_update, reason = "the target gains fields")]
            #[allow(clippy::useless_conversion, reason = "some fields of the target are optional")]
            fn from(from: $from) -> Self {
                Self { $($field: from.$field.into(),)+ $(..$base)? }
            }
        }
    };
}

convert!(CreateDrop => NewDrop, [
    product_id, starts_at, ends_at, items, stock, per_customer_limit, hold_seconds, low_stock_threshold,
], ..Self::default());
convert!(CreateDrop => models::NewDrop, [
    product_id, starts_at, ends_at, items, stock, per_customer_limit, hold_seconds, low_stock_threshold,
], ..Self::default());
convert!(NewDrop => models::NewDrop, [
    product_id, starts_at, ends_at, items, stock, per_customer_limit, hold_seconds, low_stock_threshold, ships_to,
    ships_by, tax_percent, seller, offer_seconds, verified_email, mode, draw_at, access_code, followers_since,
], ..Self::default());
convert!(EditDrop => ChangeDrop, [
    starts_at, ends_at, items, per_customer_limit, hold_seconds, low_stock_threshold,
], ..Self::default());
convert!(EditDrop => models::ChangeDrop, [
    starts_at, ends_at, items, per_customer_limit, hold_seconds, low_stock_threshold,
], ..Self::default());
convert!(ChangeDrop => models::ChangeDrop, [
    starts_at, ends_at, items, per_customer_limit, hold_seconds, low_stock_threshold, ships_to, ships_by, tax_percent,
    seller, offer_seconds, verified_email, access_code, followers_since,
], ..Self::default());
convert!(EditProduct => ChangeProduct, [name, description, image_url, price, tags], ..Self::default());
convert!(EditProduct => models::ChangeProduct, [name, description, image_url, price, tags], ..Self::default());
convert!(ChangeProduct => models::ChangeProduct, [
    name, description, image_url, price, tags, pictures,
], ..Self::default());
convert!(models::Drop => Drop, [
    id, product, creator_id, status, starts_at, ends_at, items, per_customer_limit, hold_seconds, low_stock_threshold,
    time_zone, created_at, ships_to, ships_by, delay_reason, tax_percent, seller, offer_seconds, verified_email, draw,
    set_aside, access, server_time,
]);
convert!(models::Product => Product, [
    id, creator_id, name, description, image_url, price, tags, retired, created_at, pictures,
]);
convert!(models::Order => Order, [
    id, drop_id, product_id, buyer_id, sku, quantity, unit_price, amount, status, created_at, hold_expires_at,
    log_index, payment, refunded_units, shipping,
]);
convert!(models::Parcel => Parcel, [order_id, sku, quantity, ordered_at, address]);

impl From<CreateProduct> for NewProduct {
    fn from(CreateProduct { name, description, image_url, price, tags }: CreateProduct) -> Self {
        NewProduct { name, description, image_url, price, tags, pictures: Vec::new() }
    }
}

impl From<CreateProduct> for models::NewProduct {
    fn from(product: CreateProduct) -> Self {
        NewProduct::from(product).into()
    }
}

impl From<NewProduct> for models::NewProduct {
    fn from(NewProduct { name, description, image_url, price, tags, pictures }: NewProduct) -> Self {
        Self { description, image_url, tags, pictures, ..Self::builder().name(name).price(price).build() }
    }
}

impl From<Parcel> for models::Parcel {
    fn from(Parcel { order_id, sku, quantity, ordered_at, address }: Parcel) -> Self {
        Self {
            address,
            ..Self::builder().order_id(order_id).sku(sku).quantity(quantity).ordered_at(ordered_at).build()
        }
    }
}

#[cfg(test)]
mod tests {
    use serde::de::DeserializeOwned;
    use serde_json::{Value, json};

    use super::*;

    fn assert_same_json<Old: DeserializeOwned + Serialize, New: From<Old> + Serialize>(request: Value) {
        let old: Old = serde_json::from_value(request).expect("a released request");
        assert_eq!(json!(old), json!(New::from(old)));
    }

    #[test]
    fn converted_requests_have_the_same_json() {
        let drop = json!({"product_id": "prd_1", "stock": 5, "per_customer_limit": 2, "hold_seconds": 60});
        assert_same_json::<CreateDrop, NewDrop>(drop.clone());
        assert_same_json::<CreateDrop, models::NewDrop>(drop);
        assert_same_json::<NewDrop, models::NewDrop>(json!({"product_id": "prd_1", "seller": "Ada", "mode": "draw"}));
        assert_same_json::<EditDrop, models::ChangeDrop>(json!({"per_customer_limit": 2}));
        assert_same_json::<ChangeDrop, models::ChangeDrop>(json!({"ships_by": "", "verified_email": false}));
        let product = json!({"name": "Mug", "price": {"amount": 2_450, "currency": "EUR"}, "tags": ["new"]});
        assert_same_json::<CreateProduct, models::NewProduct>(product);
        assert_same_json::<EditProduct, models::ChangeProduct>(json!({"name": "Cup"}));
        assert_same_json::<ChangeProduct, models::ChangeProduct>(json!({"pictures": ["pic_1"]}));
    }
}
