//! Whoever gains or loses something without their own doing is told once, in the inbox and by email.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::notifications::Notification;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule, pickups};
use crate::people::Person;
use crate::steps::{AfterSale, Step};
use crate::view::DropView;

pub const TOLD_OF_ORDER: Expectation = Expectation("A buyer is told when an order is offered, ends or is shipped");
pub const TOLD_OF_LOST_PLACE: Expectation = Expectation("Whoever loses a place is told");
pub const TOLD_OF_DELAY: Expectation =
    Expectation("Whoever waits for a drop is told when it is postponed or taken down");
pub const TOLD_OF_PRICE: Expectation = Expectation("Whoever waits for an item is told of its new price");
pub const TOLD_OF_MOVED_PICKUP: Expectation = Expectation("A buyer is told when somebody else moves their pickup");

pub const RULES: &[Rule] =
    &[told_of_orders, told_of_lost_places, told_of_delays, told_of_prices, told_of_moved_pickups];

/// One piece of news, as the inbox and the emails show it.
struct News<'a> {
    buyer: Person,
    drop: &'a DropView,
    /// Absent if it is about a place.
    order_id: Option<&'a str>,
    /// The types of notifications that can report it.
    kinds: &'a [&'a str],
    /// The subject of its email begins with one of these. Empty if its email is not checked.
    subjects: &'a [&'a str],
}

const LOST_PLACE: &[&str] = &["place.cancelled", "place.ended", "place.draw_called_off", "place.lost"];
const LOST_PLACE_SUBJECTS: &[&str] = &["Cancelled:", "Ended:", "The draw for", "No longer available:"];

impl News<'_> {
    /// The log indexes of the notifications that report it.
    fn indexes(&self, inbox: &[Notification]) -> Vec<u64> {
        let is_about_it =
            |news: &&Notification| news.drop_id == self.drop.id && news.order_id.as_deref() == self.order_id;
        let reports = inbox.iter().filter(is_about_it).filter(|news| self.kinds.contains(&news.kind.as_str()));
        // An id begins with its log index.
        reports.filter_map(|news| news.id.split('-').next()?.parse().ok()).collect()
    }

    /// What is wrong, unless the step has caused exactly one notification and one email about it.
    fn fault(&self, moment: &Moment) -> Option<String> {
        if moment.memory.disabled.contains(&self.buyer) {
            return None;
        }
        let indexes = self.indexes(&inbox(moment, self.buyer));
        let notifications = indexes.iter().filter(|index| **index > moment.before.log_index).count();
        let link = self.order_id.unwrap_or(&self.drop.id);
        let has_subject = |subject: &str| self.subjects.iter().any(|start| subject.starts_with(start));
        let own = moment.mails.iter().filter(|mail| mail.to == self.buyer.email() && has_subject(&mail.subject));
        let mails: Vec<_> = own.collect();
        let linked = mails.iter().filter(|mail| mail.text.contains(link)).count();
        // The email about a drop that is taken down has no link, so it cannot be told from that about another one.
        let has_mail = linked > 0 || mails.iter().any(|mail| mail.link.is_none());
        // An address that is not confirmed gets only so many emails.
        let needs_mail = self.buyer.is_confirmed() && !self.subjects.is_empty();
        let is_right = notifications == 1 && linked <= 1 && (has_mail || !needs_mail);
        (!is_right).then(|| format!("{} gets {notifications} notifications and {linked} emails", self.buyer))
    }
}

fn inbox(moment: &Moment, buyer: Person) -> Vec<Notification> {
    moment.site.list(buyer, "/v1/me/notifications")
}

/// Each drop that existed before the step, as it was and as it is.
fn drops<'a>(moment: &'a Moment) -> impl Iterator<Item = (&'a DropView, &'a DropView)> {
    moment.before.drops.values().map(|before| (before, &moment.after.drops[&before.label]))
}

fn told_of_orders(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for order in drop.orders.iter().filter(|order| moment.step.buyer() != Some(order.buyer)) {
            let earlier = moment.before.order(&order.id);
            let is_shipped = order.shipping.is_some() && order.is_delivered();
            let (kind, subjects): (&str, &[&str]) = match (earlier, &order.status) {
                (None, OrderStatus::Reserved) => ("waitlist.offered", &["It's your turn:", "You won:"]),
                // An offer that is over or confirmed at once gets no email.
                (None, _) => ("waitlist.offered", &[]),
                (Some(earlier), _) if is_shipped && !earlier.is_delivered() => ("order.shipped", &[]),
                (Some(earlier), status) if earlier.status == *status => continue,
                (_, OrderStatus::Expired) => ("order.expired", &["Reservation expired:"]),
                (_, OrderStatus::Cancelled) => ("order.cancelled", &["Reservation cancelled:"]),
                (_, OrderStatus::Failed) => ("order.failed", &[]),
                (_, OrderStatus::Refunded) => ("order.refunded", &[]),
                _ => continue,
            };
            let news = News { buyer: order.buyer, drop, order_id: Some(&order.id), kinds: &[kind], subjects };
            if let Some(fault) = news.fault(moment) {
                findings.push(TOLD_OF_ORDER.broken_in(drop, format!("{order} is due for {kind}, and {fault}")));
            }
        }
    }
}

fn told_of_lost_places(moment: &Moment, findings: &mut Vec<Finding>) {
    for (before, after) in drops(moment) {
        // The waiters of early access move on, which `places` checks.
        let was_main_over = moment.before.drops.get(&after.family).is_none_or(DropView::is_over);
        if after.family != after.label && after.status == DropStatus::Ended && !was_main_over {
            continue;
        }
        for buyer in before.queue.difference(&after.queue).copied() {
            if moment.step.buyer() == Some(buyer) || moment.memory.disabled.contains(&buyer) {
                continue;
            }
            let news = News { buyer, drop: after, order_id: None, kinds: LOST_PLACE, subjects: LOST_PLACE_SUBJECTS };
            let inbox = inbox(moment, buyer);
            let indexes = news.indexes(&inbox);
            let knew_of_loss = !indexes.is_empty() && indexes.iter().all(|index| *index <= moment.before.log_index);
            // A place also ends with an offer, or when the buyer's units of the item go back. That is news of an order.
            let has_order_changed = after.orders_of(buyer).any(|order| moment.before.order(&order.id) != Some(order));
            if knew_of_loss || has_order_changed && indexes.is_empty() {
                continue;
            }
            if let Some(fault) = news.fault(moment) {
                findings
                    .push(TOLD_OF_LOST_PLACE.broken_in(after, format!("a place ends, and {fault}")).for_buyer(buyer));
            }
        }
    }
}

fn told_of_delays(moment: &Moment, findings: &mut Vec<Finding>) {
    for (before, after) in drops(moment) {
        let (kind, subject) = if after.taken_down && !before.taken_down {
            ("place.suspended", "Taken off sale:")
        } else if after.starts_at != before.starts_at {
            ("place.moved", "New start time:")
        } else if after.draw.as_ref().zip(before.draw.as_ref()).is_some_and(|(new, old)| new.draw_at != old.draw_at) {
            ("place.draw_moved", "New closing time:")
        } else {
            continue;
        };
        for buyer in before.queue.intersection(&after.queue).copied() {
            let news = News { buyer, drop: after, order_id: None, kinds: &[kind], subjects: &[subject] };
            if let Some(fault) = news.fault(moment) {
                findings.push(TOLD_OF_DELAY.broken_in(after, fault).for_buyer(buyer));
            }
        }
    }
}

fn told_of_prices(moment: &Moment, findings: &mut Vec<Finding>) {
    for (before, after) in drops(moment) {
        let skus = before.skus();
        let repriced: Vec<_> = skus.iter().filter(|sku| before.price_of(sku) != after.price_of(sku)).collect();
        for buyer in before.queue.intersection(&after.queue).copied() {
            let Some(wish) = moment.memory.wishes.get(buyer, after.label) else { continue };
            let wanted: Vec<_> = repriced.iter().filter(|sku| wish.wants(sku)).collect();
            if wanted.is_empty() {
                continue;
            }
            // No email names a product that is taken down.
            let is_named = wanted.iter().any(|sku| !after.is_item_taken_down(sku));
            let subjects: &[&str] = if is_named { &["New price:"] } else { &[] };
            let news = News { buyer, drop: after, order_id: None, kinds: &["place.price_changed"], subjects };
            if let Some(fault) = news.fault(moment) {
                findings.push(TOLD_OF_PRICE.broken_in(after, fault).for_buyer(buyer));
            }
        }
    }
}

fn told_of_moved_pickups(moment: &Moment, findings: &mut Vec<Finding>) {
    if matches!(moment.step, Step::AfterSale { action: AfterSale::MovePickup { by_seller: false }, .. }) {
        return;
    }
    for drop in moment.after.drops.values() {
        for order in drop.orders.iter().filter(|order| pickups::is_awaited(order)) {
            let Some(earlier) = moment.before.order(&order.id).filter(|earlier| earlier.was_paid()) else { continue };
            if pickups::slot_of(earlier) == pickups::slot_of(order) {
                continue;
            }
            // A buyer who has withdrawn may have nothing to come for, and then gets no email.
            let subjects: &[&str] = if order.withdrawn_at.is_none() { &["Pickup time changed:"] } else { &[] };
            let news = News { buyer: order.buyer, drop, order_id: Some(&order.id), kinds: &["pickup.moved"], subjects };
            if let Some(fault) = news.fault(moment) {
                findings.push(TOLD_OF_MOVED_PICKUP.broken_in(drop, format!("{order} is moved, and {fault}")));
            }
        }
    }
}
