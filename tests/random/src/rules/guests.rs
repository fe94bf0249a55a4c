//! What a guest has arrives whole in the account that he names, and nothing else changes hands.

use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::limits::Allowance;
use crate::people::{GUEST, Person};
use crate::steps::{Handover, Step};
use crate::view::{DropView, OrderView};

pub const ONLY_NAMED_ORDERS_MOVE: Expectation = Expectation("An order changes hands only as its guest has asked");
pub const CART_ARRIVES: Expectation = Expectation("A cart arrives with its deadline, and all that the limits allow");
pub const PLACE_ARRIVES: Expectation = Expectation("A guest's place arrives in the account with its rank");
pub const PURCHASE_ARRIVES: Expectation = Expectation("A purchase moves to a proved address unchanged");
pub const LINK_SHOWS_NOBODY: Expectation = Expectation("A checkout's link shows nothing that its guest has typed");

pub const RULES: &[Rule] = &[only_named_orders_move, cart_arrives, place_arrives, purchase_arrives, link_shows_nobody];

/// The account that the guest's browser has signed in to in this step.
fn signed_in_as(moment: &Moment) -> Option<Person> {
    let Step::HandOver { to, .. } = moment.step else { return None };
    moment.after.disabled.contains(&GUEST).then_some(*to)
}

/// The order that the step names, if it is handed over in such a way.
fn named_order<'a>(moment: &'a Moment, is_wanted: fn(&Handover) -> bool) -> Option<(&'a OrderView, Person)> {
    let Step::HandOver { to, way } = moment.step else { return None };
    if !is_wanted(way) {
        return None;
    }
    Some((moment.order_before()?, *to))
}

fn linked_cart<'a>(moment: &'a Moment) -> Option<(&'a OrderView, Person)> {
    named_order(moment, |way| matches!(way, Handover::OpenLink(_)))
}

fn corrected_purchase<'a>(moment: &'a Moment) -> Option<(&'a OrderView, Person)> {
    named_order(moment, |way| matches!(way, Handover::CorrectEmail(_)))
}

fn parcel_of(order: &OrderView) -> &str {
    order.ships_with.as_ref().unwrap_or(&order.id)
}

/// Who gets an unpaid order of the guest in this step.
fn heir_of_cart(moment: &Moment, cart: &OrderView) -> Option<Person> {
    match linked_cart(moment) {
        Some((linked, to)) => (linked.id == cart.id).then_some(to),
        None => signed_in_as(moment),
    }
}

fn only_named_orders_move(moment: &Moment, findings: &mut Vec<Finding>) {
    for earlier in moment.before.orders() {
        let Some(order) = moment.after.order(&earlier.id) else { continue };
        if order.buyer == earlier.buyer {
            continue;
        }

        let heir = if earlier.was_paid() {
            corrected_purchase(moment).filter(|(named, _)| parcel_of(named) == parcel_of(earlier)).map(|(_, to)| to)
        } else {
            heir_of_cart(moment, earlier)
        };
        if earlier.buyer != GUEST || heir != Some(order.buyer) {
            findings.push(ONLY_NAMED_ORDERS_MOVE.broken(format!("{earlier} goes to {}", order.buyer)));
        }
    }
}

fn cart_arrives(moment: &Moment, findings: &mut Vec<Finding>) {
    for before in moment.before.drops.values() {
        let drop = &moment.after.drops[&before.label];
        for earlier in before.orders_of(GUEST).filter(|order| order.status == OrderStatus::Reserved) {
            let Some(heir) = heir_of_cart(moment, earlier) else { continue };
            let Some(cart) = moment.after.order(&earlier.id) else { continue };

            let has_lost_units = drop.skus().into_iter().any(|sku| {
                let kept = if cart.status == OrderStatus::Cancelled { 0 } else { cart.units_of(sku) };
                kept < earlier.units_of(sku) && may_hold_another(moment, drop, heir, sku)
            });
            if cart.buyer != heir || cart.hold_expires_at != earlier.hold_expires_at || has_lost_units {
                let text = format!("{earlier} becomes {cart}, {:?} with {} units", cart.status, cart.units());
                findings.push(CART_ARRIVES.broken_in(drop, text).for_buyer(heir));
            }
        }
    }
}

fn may_hold_another(moment: &Moment, drop: &DropView, buyer: Person, sku: &str) -> bool {
    let allowance = Allowance { view: moment.after, drop, buyer };
    allowance.allows(sku, 1) && !moment.memory.may_have_to_wait(buyer, drop.label, moment.before.now)
}

fn place_arrives(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(heir) = signed_in_as(moment) else { return };
    // Somebody else may have signed in on the device of a guest who has paid, so his places stay his.
    if moment.after.orders().any(|order| order.buyer == GUEST && order.was_paid()) {
        return;
    }

    let wishes = &moment.memory.wishes;
    for wish in wishes.earlier().filter(|wish| wish.buyer == GUEST) {
        let drop = &moment.after.drops[&wish.drop];

        // A mailbox has one place in a line, and without a cart that is for one item.
        let mut waiters = wishes.earlier().filter(|other| other.drop == wish.drop).map(|other| other.buyer);
        let is_taken = waiters
            .any(|other| if other == heir { !drop.has_cart() } else { other.mailbox_owner() == heir.mailbox_owner() });
        let is_served = moment.changes.offered.iter().any(|offer| offer.drop == wish.drop && offer.buyer == heir);
        if drop.is_over() || is_taken || is_served {
            continue;
        }

        for pick in &wish.picks {
            let moved = wishes.get(heir, wish.drop).and_then(|wish| wish.pick(pick.sku));
            if moved.is_none_or(|moved| moved.position > pick.position) {
                let text = format!("{GUEST} had {pick:?}, and {heir} has {moved:?}");
                findings.push(PLACE_ARRIVES.broken_in(drop, text).for_buyer(heir));
            }
        }
    }
}

fn purchase_arrives(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some((earlier, heir)) = corrected_purchase(moment) else { return };
    let Some(order) = moment.after.order(&earlier.id) else { return };
    let Some(drop) = moment.before.drops.values().find(|drop| drop.id == order.drop_id) else { return };

    // A parcel moves as a whole, and only if all of it is paid and within the limits.
    let parcel: Vec<&OrderView> =
        moment.before.orders().filter(|other| parcel_of(other) == parcel_of(earlier)).collect();
    let units = parcel.iter().map(|member| member.units()).sum();
    let allowance = Allowance { view: moment.before, drop, buyer: heir };
    let is_allowed = drop.skus().into_iter().all(|sku| allowance.allows(sku, units));
    let is_due = is_allowed && parcel.iter().all(|member| member.status == OrderStatus::Confirmed);

    let is_unchanged =
        order.lines == earlier.lines && order.amount == earlier.amount && order.place() == earlier.place();
    if is_due && order.buyer != heir || !is_unchanged {
        findings.push(PURCHASE_ARRIVES.broken_in(drop, format!("{earlier} becomes {order}")).for_buyer(heir));
    }
}

fn link_shows_nobody(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some((cart, reader)) = linked_cart(moment) else { return };

    let page = moment.site.open_page(reader, &format!("/orders/{}", cart.id)).text;
    if page.contains(&GUEST.email()) || page.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == "Gus") {
        findings.push(LINK_SHOWS_NOBODY.broken(format!("{reader} reads of {GUEST} on the page of {cart}")));
    }
}

#[cfg(test)]
mod tests {
    use crate::people::GUEST;
    use crate::people::Person::{Ann, Dee, Kim};
    use crate::plan::{Plan, PlannedItem};
    use crate::run::play_steps;
    use crate::steps::{AskedPick, Card, Checkout, Destination, Handover, Label, Step, Version, Visit, Which};

    #[test]
    fn backup_choices_follow_a_sign_in_without_a_cart() {
        let drop = Label('A');
        let visit = |buyer, action| Step::Visit { buyer, drop, action };
        let picks = ["mug", "bowl"].map(|sku| AskedPick { sku, units: 1 }).to_vec();
        let steps = [
            Step::Publish { drop, plan: Plan { items: vec![PlannedItem::ONE_OFF; 2], ..Plan::default() } },
            visit(Ann, Visit::Order { sku: "mug", units: 1 }),
            visit(Kim, Visit::Order { sku: "bowl", units: 1 }),
            visit(GUEST, Visit::SendPicks { picks, up_to: None, version: Version::Absent }),
            Step::HandOver { to: Dee, way: Handover::SignIn },
        ];

        let run = play_steps(1, &steps);
        assert_eq!(run.faults, [], "{:#?}", run.sentences);
        let list = &run.last_view.drops[&drop].lists[&Dee];
        assert_eq!((list.picks.len(), list.up_to), (2, 1));
    }

    /// With other forms or emails, these steps would be skipped, and the rules above would check nothing.
    #[test]
    fn each_way_hands_something_over() {
        let drop = Label('A');
        let order = Which { buyer: GUEST, drop, older: 0 };
        let visit = |buyer, action| Step::Visit { buyer, drop, action };
        let steps = [
            Step::Publish {
                drop,
                plan: Plan { items: vec![PlannedItem::ONE_OFF; 2], has_cart: true, ..Plan::default() },
            },
            visit(GUEST, Visit::Order { sku: "mug", units: 1 }),
            Step::HandOver { to: Ann, way: Handover::OpenLink(order) },
            visit(GUEST, Visit::JoinWaitlist { sku: "mug", units: 1 }),
            visit(Kim, Visit::JoinWaitlist { sku: "mug", units: 1 }),
        ];

        let signs_in = [Step::HandOver { to: Dee, way: Handover::SignIn }];
        let corrects = [
            visit(GUEST, Visit::Order { sku: "bowl", units: 1 }),
            Step::Checkout { order, action: Checkout::Pay { to: Destination::Home, card: Card::Good } },
            Step::HandOver { to: Dee, way: Handover::CorrectEmail(order) },
        ];
        for (ending, buyers) in [(&signs_in[..], vec![Ann]), (&corrects[..], vec![Ann, Dee])] {
            let run = play_steps(1, &[&steps[..], ending].concat());
            assert_eq!(run.faults, [], "{:#?}", run.sentences);

            let shown = &run.last_view.drops[&drop];
            assert_eq!(Vec::from_iter(shown.orders.iter().map(|order| order.buyer)), buyers, "{:#?}", run.sentences);
            assert_eq!([Dee, Kim].map(|buyer| shown.lists[&buyer].picks[0].position), [Some(1), Some(2)]);
        }
    }
}
