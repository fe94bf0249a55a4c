//! An unlisted drop is known only to those who have its link, and returns what it does not sell.

use serde_json::Value;

use super::{Expectation, Finding, Moment, Rule};
use crate::people::Person;
use crate::steps::{Manage, ShelfAction, Step, Subject};

const LINK_STAYS_SECRET: Expectation = Expectation("Nothing tells others of an unlisted drop");
const GOODS_GO_BACK: Expectation = Expectation("What a link has not sold goes back to the open drop that had it");
const LINK_TAKES_FREE_UNITS: Expectation = Expectation("A seller can sell by link what is on her shelf");

pub const RULES: &[Rule] = &[link_stays_secret, goods_go_back, link_takes_free_units];

fn link_stays_secret(moment: &Moment, findings: &mut Vec<Finding>) {
    let Moment { site, before, after, .. } = *moment;
    for drop in after.drops.values().filter(|drop| drop.is_unlisted()) {
        let has_changed = before.drops.get(&drop.label).is_none_or(|earlier| earlier.status != drop.status);
        if !has_changed && !matches!(moment.step, Step::Look { .. }) {
            continue;
        }

        let mut paths = vec![format!("/v1/search?creator_id={}&limit=100", drop.creator_id)];
        if !moment.memory.taken_down.contains(&Subject::Seller(drop.seller)) {
            paths.push(format!("/v1/drops?creator_id={}&limit=100", drop.creator_id));
        }
        for other in after.drops.values().filter(|other| other.family != drop.family && !other.taken_down) {
            paths.push(format!("/v1/drops/{}", other.id));
            paths.push(format!("/v1/drops/{}/series", other.id));
        }
        for path in paths {
            let found: Option<Value> = site.find(Person::Stranger, &path);
            if found.is_some_and(|found| found.to_string().contains(&drop.id)) {
                findings.push(LINK_STAYS_SECRET.broken_in(drop, format!("{path} names the drop")));
            }
        }
    }
}

fn goods_go_back(moment: &Moment, findings: &mut Vec<Finding>) {
    let view = moment.after;
    for loan in &moment.memory.loans.open {
        let borrower = &view.drops[&loan.borrower];
        let items = view.items_of(&loan.good);
        let has_leftovers = items.iter().any(|(drop, item)| drop.family == loan.borrower && item.available > 0);
        let is_on_shelf = moment.memory.workshop.on_shelf(view, &loan.good) > 0;
        if borrower.is_over() && has_leftovers && is_on_shelf && !loan.may_be_void {
            findings.push(GOODS_GO_BACK.broken_in(borrower, format!("{loan:?} is still open")));
        }
    }
}

fn link_takes_free_units(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop, action: Manage::Shelf { sku, action } } = moment.step else { return };
    let ShelfAction::SellByLink { units, .. } = *action else { return };
    let Some(code) = &moment.act.refusal else { return };

    let on_shelf = moment.memory.workshop.on_shelf(moment.before, &moment.before.good(*drop, sku));
    if on_shelf >= i64::from(units) && moment.memory.taken_down.is_empty() && moment.memory.restricted.is_empty() {
        findings.push(LINK_TAKES_FREE_UNITS.broken(format!("The seller gets {code}, with {on_shelf} on the shelf")));
    }
}
