//! The units that unlisted drops have taken from open ones, as a seller remembers them.

use std::collections::BTreeMap;

use livedrop_proto::rest::drops::Item;

use crate::steps::Label;
use crate::view::{DropView, Good, View};

#[derive(Default)]
pub struct Loans {
    pub open: Vec<Loan>,
    /// The units that the last step has returned to each main drop.
    pub returned: BTreeMap<Label, i64>,
}

#[derive(Debug)]
pub struct Loan {
    pub borrower: Label,
    pub lender: Label,
    pub good: Good,
    pub units: i64,
    /// Whether the units may have been missing when they were due, or the lender unable to sell them.
    pub may_be_void: bool,
}

impl Loans {
    /// Notes what a step has lent and returned. `is_hindered`: something is taken down.
    pub fn follow(&mut self, before: &View, after: &View, is_hindered: bool) {
        let gain = |main: Label, good: &Good| stock_of(after, main, good) - stock_of(before, main, good);

        self.returned.clear();
        for loan in self.open.iter_mut().filter(|loan| after.drops[&loan.borrower].is_over()) {
            let units = loan.units.min(-gain(loan.borrower, &loan.good)).min(gain(loan.lender, &loan.good)).max(0);
            *self.returned.entry(loan.lender).or_default() += units;
            loan.units -= units;
            loan.may_be_void |= is_hindered || !after.drops[&loan.lender].blocked_items.is_empty();

            // Leftovers that are not on the shelf, such as a doubted piece, are not replaced by units that get there later.
            let is_listed = |(drop, item): &(&DropView, &Item)| drop.family == loan.borrower && item.available > 0;
            let is_shelf_empty = after.shelf_count(&loan.good).is_none_or(|count| count.on_shelf == 0);
            loan.may_be_void |= is_shelf_empty && after.items_of(&loan.good).iter().any(is_listed);
        }
        self.open.retain(|loan| loan.units > 0 && !after.drops[&loan.lender].is_over());

        let is_new = |label: &Label| !before.drops.contains_key(label);
        for new in after.drops.values().filter(|drop| drop.is_unlisted() && is_new(&drop.family)) {
            for good in new.items.iter().map(|item| after.good(new.label, &item.sku)) {
                for lender in before.drops.values().filter(|drop| drop.family == drop.label && !drop.is_over()) {
                    let units = -gain(lender.label, &good);
                    if units > 0 {
                        let good = good.clone();
                        self.open.push(Loan {
                            borrower: new.label,
                            lender: lender.label,
                            good,
                            units,
                            may_be_void: false,
                        });
                    }
                }
            }
        }
    }
}

fn stock_of(view: &View, main: Label, good: &Good) -> i64 {
    view.items_of(good).iter().filter(|(drop, _)| drop.family == main).map(|(_, item)| item.stock as i64).sum()
}
