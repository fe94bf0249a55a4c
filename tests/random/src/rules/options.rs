//! What a seller changes while a drop sells takes effect.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::steps::{Manage, Step};

const CART_CAN_BE_ADDED: Expectation = Expectation("A drop can get a cart while it sells");
const MESSAGE_IS_FOR_ITS_BUYERS: Expectation =
    Expectation("Exactly the paid orders with a product show the message for its buyers");

pub const RULES: &[Rule] = &[cart_can_be_added, message_is_for_its_buyers];

fn cart_can_be_added(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop: label, action: Manage::AddCart } = moment.step else { return };
    let drop = &moment.after.drops[label];
    let is_unhindered = moment.memory.taken_down.is_empty() && moment.memory.restricted.is_empty();
    let must_have_cart = moment.act.refusal.is_none() || is_unhindered && drop.is_selling();
    if must_have_cart && !drop.has_cart() {
        findings.push(CART_CAN_BE_ADDED.broken_in(drop, "there is still no cart".to_owned()));
    }
}

fn message_is_for_its_buyers(moment: &Moment, findings: &mut Vec<Finding>) {
    let is_new = matches!(moment.step, Step::Manage { action: Manage::SetMessage { .. }, .. });
    for (label, product_id) in &moment.memory.message_products {
        let drop = &moment.after.drops[label];
        for order in &drop.orders {
            let has_changed = is_new || moment.before.order(&order.id) != Some(order);
            if !has_changed || moment.after.disabled.contains(&order.buyer) {
                continue;
            }

            let has = |product_id: &String| {
                order.lines.iter().any(|line| line.units_left() > 0 && drop.product_of(&line.sku) == *product_id)
            };
            let is_paid = order.status == OrderStatus::Confirmed && drop.status != DropStatus::Cancelled;
            // A product also brings the message that another drop has given it.
            let may_show = is_paid && moment.memory.message_products.values().any(has);
            let must_show = is_paid && has(product_id) && moment.memory.taken_down.is_empty();
            let own: Order = moment.site.get(order.buyer, &format!("/v1/orders/{}", order.id));
            let is_right = if own.message_after_payment.is_some() { may_show } else { !must_show };
            if !is_right {
                let text = format!("{order} shows {:?}", own.message_after_payment);
                findings.push(MESSAGE_IS_FOR_ITS_BUYERS.broken_in(drop, text).for_order(&order.id));
            }
        }
    }
}
