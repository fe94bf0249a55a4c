//! The drops of many orders, each decoded once: one with 500 items costs far more than an order.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::selling::orders::Order;
use livedrop_domain::{DropId, FatalError, View};
use livedrop_proto::rest::lines::OrderLine;
use livedrop_serializers::order_json::named_lines;

/// Valid for one read of the state.
#[derive(Default)]
pub struct DropCache(HashMap<DropId, Drop>);

impl DropCache {
    pub fn of(&mut self, view: &dyn View, order: &Order) -> Result<&Drop, FatalError> {
        Ok(match self.0.entry(order.drop_id) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let missing = || FatalError::new("reading an order", format!("{} has no drop", order.id));
                new.insert(drops::get(view, order.drop_id)?.ok_or_else(missing)?)
            }
        })
    }

    pub fn named_lines(&mut self, view: &dyn View, order: &Order) -> Result<Vec<OrderLine>, FatalError> {
        named_lines(view, order, self.of(view, order)?)
    }
}
