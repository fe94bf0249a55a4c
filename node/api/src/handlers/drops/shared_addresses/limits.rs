//! Whether several orders would exceed a limit per customer if one person had placed them all.

use std::collections::HashMap;

use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::orders::Order;
use livedrop_domain::{DropId, ProductId};

/// What an order takes of the limit of a drop, or of a product in it.
#[derive(Clone)]
pub struct LimitUse {
    drop_id: DropId,
    product_id: Option<ProductId>,
    units: u32,
    limit: u32,
}

pub fn used_by(order: &Order, drop: &Drop) -> Vec<LimitUse> {
    let drop_id = drop.limit_drop_id();
    let mut uses = Vec::new();
    if drop.per_customer_limit > 0 {
        uses.push(LimitUse { drop_id, product_id: None, units: order.units_left(), limit: drop.per_customer_limit });
    }

    for line in order.lines() {
        let terms = drop.item_terms().iter().find(|terms| terms.product_id == line.product_id);
        if let Some(limit) = terms.and_then(|terms| terms.product_limit) {
            uses.push(LimitUse { drop_id, product_id: Some(line.product_id), units: line.units_left(), limit });
        }
    }
    uses
}

pub fn is_any_exceeded<'a>(uses: impl Iterator<Item = &'a LimitUse>) -> bool {
    let mut sums = HashMap::new();
    for used in uses {
        let sum: &mut u64 = sums.entry((used.drop_id, used.product_id)).or_default();
        *sum += u64::from(used.units);
        if *sum > u64::from(used.limit) {
            return true;
        }
    }
    false
}
