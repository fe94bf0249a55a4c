//! Whoever gains or loses something without their own doing is told, in the inbox or by email.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::notifications::Notification;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::people::Person;
use crate::view::DropView;

pub const TOLD_OF_ORDER: Expectation = Expectation("A buyer is told when an order is offered, ends or is shipped");
pub const TOLD_OF_LOST_PLACE: Expectation = Expectation("Whoever loses a place is told");
pub const TOLD_OF_DELAY: Expectation =
    Expectation("Whoever waits for a drop is told when it is postponed or taken down");
pub const TOLD_OF_MOVED_PICKUP: Expectation = Expectation("A buyer is told when their pickup time is gone");

pub const RULES: &[Rule] = &[told_of_orders, told_of_lost_places, told_of_delays, told_of_moved_pickups];

/// Whether the step has sent the buyer no message, although they could read one.
fn is_left_uninformed(moment: &Moment, buyer: Person) -> bool {
    if moment.memory.disabled.contains(&buyer) || moment.mails.iter().any(|mail| mail.to == buyer.email()) {
        return false;
    }
    let inbox: Vec<Notification> = moment.site.list(buyer, "/v1/me/notifications");
    // An id begins with its log index.
    let mut indexes = inbox.iter().filter_map(|news| news.id.split('-').next()?.parse::<u64>().ok());
    indexes.all(|index| index <= moment.before.log_index)
}

/// Each drop that existed before the step, as it was and as it is.
fn drops<'a>(moment: &'a Moment) -> impl Iterator<Item = (&'a DropView, &'a DropView)> {
    moment.before.drops.values().map(|before| (before, &moment.after.drops[&before.label]))
}

fn told_of_orders(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for order in drop.orders.iter().filter(|order| moment.step.buyer() != Some(order.buyer)) {
            let earlier = moment.before.order(&order.id);
            let has_ended = order.has_ended_unpaid() || order.status == OrderStatus::Refunded;
            let is_shipped = order.shipping.is_some() && order.is_delivered();
            let event = match earlier {
                None => "offered",
                Some(earlier) if has_ended && earlier.status != order.status => "over",
                Some(earlier) if is_shipped && !earlier.is_delivered() => "shipped",
                Some(_) => continue,
            };
            if is_left_uninformed(moment, order.buyer) {
                findings.push(TOLD_OF_ORDER.broken_in(drop, format!("{order} is {event} without a message")));
            }
        }
    }
}

fn told_of_lost_places(moment: &Moment, findings: &mut Vec<Finding>) {
    for (before, after) in drops(moment) {
        for buyer in before.queue.difference(&after.queue).copied() {
            if moment.step.buyer() != Some(buyer) && is_left_uninformed(moment, buyer) {
                let text = format!("{buyer} no longer has a place, and gets no message");
                findings.push(TOLD_OF_LOST_PLACE.broken_in(after, text).for_buyer(buyer));
            }
        }
    }
}

fn told_of_delays(moment: &Moment, findings: &mut Vec<Finding>) {
    for (before, after) in drops(moment) {
        if after.starts_at == before.starts_at && (before.taken_down || !after.taken_down) {
            continue;
        }
        for buyer in after.queue.iter().copied().filter(|buyer| is_left_uninformed(moment, *buyer)) {
            findings.push(TOLD_OF_DELAY.broken_in(after, format!("{buyer} gets no message")).for_buyer(buyer));
        }
    }
}

fn told_of_moved_pickups(moment: &Moment, findings: &mut Vec<Finding>) {
    for (before, after) in drops(moment).filter(|(_, after)| after.status != DropStatus::Cancelled) {
        for order in
            before.orders.iter().filter(|order| order.status == OrderStatus::Confirmed && !order.is_delivered())
        {
            let Some(slot) = order.pickup.as_ref().and_then(|pickup| pickup.slot.as_ref()) else { continue };
            let has_slot = |drop: &DropView| drop.pickup.as_ref().is_some_and(|pickup| pickup.slots.contains(slot));
            if has_slot(before) && !has_slot(after) && is_left_uninformed(moment, order.buyer) {
                findings.push(TOLD_OF_MOVED_PICKUP.broken_in(after, format!("{order} is for a time that is gone")));
            }
        }
    }
}
