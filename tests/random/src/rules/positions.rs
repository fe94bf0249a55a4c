//! A buyer can rely on the position that the drop's page shows them.

use std::collections::BTreeSet;

use livedrop_proto::rest::drops::DEFAULT_SKU;

use super::{Expectation, Finding, Moment, Rule};
use crate::limits::Allowance;
use crate::people::Person;
use crate::steps::SKUS;
use crate::view::{DropView, ListView, RESPELLING};

pub const PAGE_SHOWS_POSITION: Expectation = Expectation("The page shows the same position as the API");
pub const POSITION_IS_SERVED: Expectation = Expectation("The position that a page shows is the one that is served");

pub const RULES: &[Rule] = &[page_shows_position, position_is_served];

/// The position in a headline such as "You're 2nd in line for mug of drop A."
fn position_in(headline: &str) -> Option<u32> {
    if headline.contains("You're next") {
        return Some(1);
    }

    let (start, _) = headline.split_once(" in line")?;
    let ordinal = start.rsplit(' ').next()?;
    ordinal.trim_end_matches(char::is_alphabetic).parse().ok()
}

/// The item that a list has at this position, if it is the one that the headline names. A size follows its product's name.
fn item_at(list: &ListView, position: u32) -> Option<&str> {
    let named = list.headline.rsplit([' ', '.', RESPELLING]).find(|word| SKUS.contains(word));
    let picks = list.picks.iter().filter(|pick| pick.position == Some(position));
    // The item of a sale by link has its product's SKU as its key, or else the default one.
    let is_of_link = |sku: &str| sku == DEFAULT_SKU || !SKUS.contains(&sku);
    picks.map(|pick| pick.sku.as_str()).find(|sku| named.is_none_or(|named| named == *sku || is_of_link(sku)))
}

fn position_of(drop: &DropView, buyer: Person, sku: &str) -> Option<u32> {
    drop.lists.get(&buyer)?.picks.iter().find(|pick| pick.sku == sku)?.position
}

fn page_shows_position(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for (buyer, list) in &drop.lists {
            let Some(position) = position_in(&list.headline) else { continue };
            if item_at(list, position).is_none() {
                let text = format!("{buyer} reads \"{}\", and has {:?}", list.headline, list.picks);
                findings.push(PAGE_SHOWS_POSITION.broken_in(drop, text).for_buyer(*buyer));
            }
        }
    }
}

/// Only those who were ahead of a buyer get the item while the buyer gets nothing.
fn position_is_served(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.before.drops.values() {
        for (&buyer, list) in &drop.lists {
            let Some(position) = position_in(&list.headline) else { continue };
            let Some(sku) = item_at(list, position) else { continue };
            if !is_left_waiting(moment, drop, buyer, sku) || may_be_passed(moment, drop, buyer, sku) {
                continue;
            }

            let served = served_with(moment, drop, sku);
            let was_behind = |other: &Person| position_of(drop, *other, sku).is_none_or(|theirs| theirs >= position);
            if served.len() >= position as usize || served.iter().any(was_behind) {
                let text = format!("{buyer} has read \"{}\", and the {sku} goes to {served:?}", list.headline);
                findings.push(POSITION_IS_SERVED.broken_in(drop, text).for_buyer(buyer));
            }
        }
    }
}

/// The buyers who have got an item in the step. The position of one who was disabled is not known.
fn served_with(moment: &Moment, drop: &DropView, sku: &str) -> BTreeSet<Person> {
    let gains = moment.changes.taken.iter().chain(&moment.changes.offered);
    let buyers = gains.filter(|gain| gain.drop == drop.label && gain.sku == sku).map(|gain| gain.buyer);
    buyers.filter(|buyer| !moment.before.disabled.contains(buyer)).collect()
}

fn is_left_waiting(moment: &Moment, drop: &DropView, buyer: Person, sku: &str) -> bool {
    let changes = moment.changes;
    let has_gained = changes.taken.iter().chain(&changes.offered).any(|gain| gain.buyer == buyer);
    let still_waits = position_of(&moment.after.drops[&drop.label], buyer, sku).is_some();
    still_waits && !has_gained && !changes.has_edited(buyer, drop.label)
}

/// Whether a published rule may let others pass. The earlier lapses of a source are no reason: the position has to show them.
fn may_be_passed(moment: &Moment, drop: &DropView, buyer: Person, sku: &str) -> bool {
    let Moment { before, after, changes, .. } = *moment;
    let later = &after.drops[&drop.label];

    // What the step has given to the same source or mailbox may have filled its share or its limit.
    let gains = changes.taken.iter().chain(&changes.offered);
    let gained: u32 = gains.filter(|gain| gain.buyer.may_share_source_with(buyer)).map(|gain| gain.units).sum();
    let allowance = Allowance { view: before, drop, buyer };
    if !allowance.allows(sku, 1 + gained) || allowance.may_exceed_share(1 + gained) {
        return true;
    }
    if drop.lacks_pickup_time(sku, after.now) || moment.memory.may_have_to_wait(buyer, drop.label, before.now) {
        return true;
    }

    // The page of a latecomer says that entrants come first.
    if drop.has_head_start() && !moment.has_entered(buyer, drop) {
        return true;
    }

    // A hold that ends in this step may be the one that moves its source back.
    let mut of_source = drop.orders.iter().filter(|order| order.is_held() && order.buyer.may_share_source_with(buyer));
    let has_hold_changed = of_source.any(|order| after.order(&order.id) != Some(order));
    has_hold_changed && Allowance { view: after, drop: later, buyer }.may_be_behind_everybody()
}

#[cfg(test)]
mod tests {
    use super::position_in;
    use crate::people::Person::{Ann, Dee, Kim};
    use crate::plan::Plan;
    use crate::run::play_steps;
    use crate::steps::{Label, Step, Visit};

    /// With other words or markup, the rules above would check nothing.
    #[test]
    fn positions_are_found_on_the_page() {
        let drop = Label('A');
        for has_cart in [false, true] {
            let steps = [
                Step::Publish { drop, plan: Plan { has_cart, ..Plan::default() } },
                Step::Visit { buyer: Ann, drop, action: Visit::Order { sku: "mug", units: 1 } },
                Step::Visit { buyer: Dee, drop, action: Visit::JoinWaitlist { sku: "mug", units: 1 } },
                Step::Visit { buyer: Kim, drop, action: Visit::JoinWaitlist { sku: "mug", units: 1 } },
            ];
            let view = play_steps(1, &steps).last_view;
            let lists = &view.drops[&drop].lists;
            assert_eq!([Dee, Kim].map(|buyer| position_in(&lists[&buyer].headline)), [Some(1), Some(2)], "{lists:?}");
        }
    }
}
