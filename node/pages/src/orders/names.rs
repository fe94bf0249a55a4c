//! Looks up the names that product and seller had when orders were placed.

use std::collections::BTreeMap;

use livedrop_proto::rest::delivery::{OrderNames, ReadOrderNames};
use livedrop_proto::rest::list::LIMIT_MAX;
use livedrop_proto::rest::operations as op;

use crate::error_page::PageError;
use crate::request_context::RequestContext;

/// The names of orders by their ids.
pub struct NameLookup(BTreeMap<String, OrderNames>);

impl NameLookup {
    pub async fn load(context: &RequestContext, order_ids: &[&str]) -> Result<Self, PageError> {
        let mut found = BTreeMap::new();
        for ids in order_ids.chunks(LIMIT_MAX as usize) {
            let names = context.api().get(op::ReadOrderNames::new(ReadOrderNames::new(ids))).await?;
            found.extend(names.items.into_iter().map(|names| (names.order_id.clone(), names)));
        }
        Ok(NameLookup(found))
    }

    /// The name of the product of an order, or `current` if the order was not found.
    pub fn product(&self, order_id: &str, current: &str) -> String {
        self.0.get(order_id).map_or(current, |names| names.product.as_str()).to_owned()
    }

    /// The seller of an order, or `current` if the order was not found.
    pub fn seller(&self, order_id: &str, current: &str) -> String {
        self.0.get(order_id).map_or(current, |names| names.seller.as_str()).to_owned()
    }

    /// The email address at which the seller of an order can be reached now.
    pub fn seller_email(&self, order_id: &str) -> Option<&str> {
        self.0.get(order_id)?.seller_email.as_deref()
    }
}
