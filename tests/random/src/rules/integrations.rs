//! Another system keeps up with the shop: by the feed of changed sales, and by finding a buyer's open order.

use livedrop_proto::rest::models::Order;

use super::{Expectation, Finding, Moment, Rule};
use crate::steps::Step;

pub const FEED_HAS_CHANGES: Expectation = Expectation("The feed of changes lists each sale that has changed");
pub const CART_IS_FOUND: Expectation = Expectation("A buyer finds their open order in a drop, and no other");

pub const RULES: &[Rule] = &[feed_has_changes, cart_is_found];

fn feed_has_changes(moment: &Moment, findings: &mut Vec<Finding>) {
    // A takedown and its end change what a seller may read, and no sale.
    if matches!(moment.step, Step::Operate(_)) {
        return;
    }
    for (seller, sales) in moment.changed_sales() {
        let listed = &moment.after.feeds[&seller].order_ids;
        for sale in sales.iter().filter(|sale| moment.before.sale(&sale.id) != Some(sale)) {
            if !listed.contains(&sale.id) {
                let text = format!("{} has changed, and is not listed", moment.name_of(&sale.id));
                findings.push(FEED_HAS_CHANGES.broken(text).for_order(&sale.id));
            }
        }
    }
}

fn cart_is_found(moment: &Moment, findings: &mut Vec<Finding>) {
    let label = match moment.step {
        Step::Visit { drop, .. } => drop,
        Step::Checkout { order, .. } => &order.drop,
        _ => return,
    };
    let Some(buyer) = moment.step.buyer().filter(|buyer| !moment.after.disabled.contains(buyer)) else { return };
    let Some(drop) = moment.after.drops.get(label) else { return };
    let found: Option<Order> = moment.site.find(buyer, &format!("/v1/drops/{}/cart", drop.id));
    let open: Vec<&String> = drop.orders_of(buyer).filter(|order| order.is_held()).map(|order| &order.id).collect();
    if !found.as_ref().map_or(open.is_empty(), |order| open.contains(&&order.id)) {
        let name = found.map_or_else(|| "none".to_owned(), |order| moment.name_of(&order.id));
        let text = format!("{buyer} has {} open orders, and finds {name}", open.len());
        findings.push(CART_IS_FOUND.broken_in(drop, text).for_buyer(buyer));
    }
}
