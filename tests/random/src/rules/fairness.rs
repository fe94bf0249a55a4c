//! Nobody gets more than their share.

use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::view::OrderView;

pub const LIMITS_HOLD: Expectation = Expectation("No buyer gets more than a limit allows");
pub const ONE_SHARE_PER_MAILBOX: Expectation = Expectation("Where cards are compared, one mailbox gets one limit");
pub const NETWORK_HOLDS_A_SHARE: Expectation =
    Expectation("A network holds unpaid at most a tenth of the units, or one more than a customer's limit");

pub const RULES: &[Rule] = &[limits_hold, mailbox_pays_for_one_share, network_holds_a_share];

fn limits_hold(moment: &Moment, findings: &mut Vec<Finding>) {
    let changes = moment.changes;
    for gain in changes.taken.iter().chain(&changes.offered).chain(&changes.inherited) {
        let drop = &moment.after.drops[&gain.drop];
        let buyer = gain.buyer;
        let orders = moment.after.family(drop).flat_map(|member| &member.orders);
        let of_mailbox: Vec<&OrderView> = orders
            .filter(|order| order.is_held() || order.status == OrderStatus::Confirmed)
            .filter(|order| order.buyer.mailbox_owner() == buyer.mailbox_owner())
            .collect();
        let own_lines = || of_mailbox.iter().filter(|order| order.buyer == buyer).flat_map(|order| &order.lines);

        let limit = Some(drop.per_customer_limit).filter(|limit| *limit > 0).unwrap_or(u32::MAX);
        let own: u32 = own_lines().map(|line| line.units_left()).sum();
        let shared: u32 = of_mailbox.iter().map(|order| order.units_left()).sum();
        if own > limit {
            findings.push(LIMITS_HOLD.broken_in(drop, format!("{buyer} has {own} units, with a limit of {limit}")));
        } else if shared > limit && drop.protected == Some(true) {
            let text = format!("the mailbox of {buyer} has {shared} units, with a limit of {limit}");
            findings.push(ONE_SHARE_PER_MAILBOX.broken_in(drop, text).for_buyer(buyer));
        }

        let of_product = own_lines().filter(|line| line.product_id == drop.product_of(gain.sku));
        let of_product: u32 = of_product.map(|line| line.units_left()).sum();
        if drop.details(gain.sku).and_then(|details| details.product_limit).is_some_and(|limit| of_product > limit) {
            findings.push(LIMITS_HOLD.broken_in(drop, format!("{buyer} has {of_product} of a limited product")));
        }
    }
}

fn mailbox_pays_for_one_share(moment: &Moment, findings: &mut Vec<Finding>) {
    let is_paid = |order: &&OrderView| order.status == OrderStatus::Confirmed && order.amount.amount > 0;

    for drop in moment.after.drops.values().filter(|drop| drop.checks.is_some_and(|checks| checks.card)) {
        for buyer in drop.orders.iter().filter(is_paid).map(|order| order.buyer) {
            let paid = moment.after.family(drop).flat_map(|member| &member.orders).filter(is_paid);
            let of_mailbox = paid.filter(|order| order.buyer.mailbox_owner() == buyer.mailbox_owner());
            let units: u32 = of_mailbox.map(|order| order.units_left()).sum();
            if moment.after.family(drop).all(|member| units > member.per_customer_limit) {
                let text = format!("the mailbox of {buyer} has paid for {units} units");
                findings.push(ONE_SHARE_PER_MAILBOX.broken_in(drop, text).for_buyer(buyer));
            }
        }
    }
}

fn network_holds_a_share(moment: &Moment, findings: &mut Vec<Finding>) {
    for gain in moment.changes.taken.iter().chain(&moment.changes.offered) {
        let drop = &moment.after.drops[&gain.drop];
        if !drop.share_per_source.unwrap_or(drop.waiting_room.is_some()) || drop.is_timed_edition() {
            continue;
        }
        // Those who come from the waitlist of early access have a source only if that has counted them.
        if moment.memory.wishes.has_had_early_waiters(drop.label) {
            continue;
        }
        let orders: Vec<&OrderView> = drop.orders_of_network(gain.buyer).filter(|order| order.is_held()).collect();
        // Where a customer may have any number of units, so may the only order of a network.
        if drop.per_customer_limit == 0 && orders.len() == 1 {
            continue;
        }
        let stock: u64 = drop.items.iter().map(|item| item.stock).sum();
        let share = stock.div_ceil(10).max(u64::from(drop.per_customer_limit.max(1)) + 1);
        let held: u32 = orders.into_iter().map(OrderView::units).sum();
        if u64::from(held) > share {
            let text = format!("the network of {} holds {held} of {stock} units", gain.buyer);
            findings.push(NETWORK_HOLDS_A_SHARE.broken_in(drop, text).for_buyer(gain.buyer));
        }
    }
}
