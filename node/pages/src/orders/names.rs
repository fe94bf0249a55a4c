//! Looks up the names that product and seller had when orders were placed.

use std::collections::BTreeMap;

use livedrop_proto::rest::delivery::{OrderNames, ReadOrderNames};
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::list::LIMIT_MAX;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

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

    /// What to call an order in a title or a sentence: its product, or the drop if it has several. `current` if the order
    /// was not found.
    pub fn product(&self, order_id: &str, current: &str) -> String {
        let Some(names) = self.0.get(order_id) else { return current.to_owned() };
        let has_several = names.lines.windows(2).any(|pair| pair[0].product_id != pair[1].product_id);
        names.drop_title.as_ref().filter(|_| has_several).unwrap_or(&names.product).clone()
    }

    /// The lines of `order` with their names. They can have changed since it was read, and its total is that of its own.
    pub fn lines(&self, order: &Order) -> Vec<OrderLine> {
        let named = self.0.get(&order.id).into_iter().flat_map(|names| &names.lines);
        let named: BTreeMap<&str, &OrderLine> = named.map(|line| (line.sku.as_str(), line)).collect();
        let mut lines = order.lines.clone();
        for line in &mut lines {
            if let Some(known) = named.get(line.sku.as_str()) {
                (line.product, line.variant) = (known.product.clone(), known.variant.clone());
            }
        }
        lines
    }

    pub fn first_sku(&self, order_id: &str) -> Option<&str> {
        Some(&self.0.get(order_id)?.lines.first()?.sku)
    }

    /// `1 × Mug · 2 × Hoodie, M`, if the order has more than one line.
    pub fn several_items(&self, order_id: &str) -> Option<String> {
        let lines = &self.0.get(order_id).filter(|names| names.lines.len() > 1)?.lines;
        let label = |line: &OrderLine| {
            let names: Vec<&str> = line.product.iter().chain(&line.variant).map(String::as_str).collect();
            format!("{} × {}", line.quantity, names.join(", "))
        };
        Some(lines.iter().map(label).collect::<Vec<_>>().join(" · "))
    }

    /// The name of the account that has placed an order, if it has one.
    pub fn buyer(&self, order_id: &str) -> Option<&str> {
        self.0.get(order_id)?.buyer_name.as_deref()
    }

    /// The seller of an order, or `current` if the order was not found.
    pub fn seller(&self, order_id: &str, current: &str) -> String {
        self.0.get(order_id).map_or(current, |names| names.seller.as_str()).to_owned()
    }

    /// Whether an order is paid in its seller's own checkout.
    pub fn has_own_checkout(&self, order_id: &str) -> bool {
        self.0.get(order_id).is_some_and(|names| names.has_own_checkout)
    }

    /// The email address at which the seller of an order can be reached now.
    pub fn seller_email(&self, order_id: &str) -> Option<&str> {
        self.0.get(order_id)?.seller_email.as_deref()
    }
}
