//! The metadata of orders.

use livedrop_domain::Rejection;
use livedrop_domain::selling::orders::{self, Metadata, Order, PlaceOrder};

use crate::golden::file::check;
use crate::golden::values;

pub fn metadata() -> Metadata {
    Metadata([("campaign", "spring"), ("gift", "yes")].map(|(key, value)| (key.to_owned(), value.to_owned())).into())
}

pub fn rejections() -> Vec<Rejection> {
    vec![orders::Rejection::BadMetadata.into(), orders::Rejection::BuyerDeleted.into()]
}

#[test]
fn metadata_keeps_its_bytes() {
    let place = PlaceOrder { metadata: Some(Box::new(metadata())), ..values::place() };
    check("purchases-with-metadata.txt", vec![("two keys", place)]);
    let order = Order { metadata: Some(Box::new(metadata())), ..values::order() };
    check("orders-with-metadata.txt", vec![("two keys", order)]);
}
