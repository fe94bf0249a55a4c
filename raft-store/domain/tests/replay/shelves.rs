//! Checks that units are conserved: purchases, refunds, swaps, sales elsewhere and ticks only move them.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_domain::catalogue::shelf::{self, Change, Counts};
use livedrop_domain::selling::drops;
use livedrop_domain::{Command, MemView, ProductId};
use proptest::prelude::*;

/// The counts of the products that are in drops, by variant. Timed editions are left out, since purchases make their units.
pub struct Made(BTreeMap<(ProductId, String), Counts>);

impl Made {
    pub fn read(view: &MemView) -> Made {
        let mut all = BTreeMap::new();
        let drops = drops::list(view, drops::Filter::default(), None, usize::MAX).unwrap();
        if !shelf::is_ready(view).unwrap() || drops.iter().any(drops::Drop::is_timed_edition) {
            return Made(all);
        }

        let mut shelves = shelf::Reader::new(view);
        let products: BTreeSet<ProductId> = drops.iter().flat_map(drops::Drop::product_ids).collect();
        for id in products {
            for counts in shelves.product(id).unwrap() {
                all.insert((id, counts.variant.clone()), counts);
            }
        }
        Made(all)
    }

    /// Compares these counts with those after one command.
    pub fn check(self, view: &MemView, command: &Command) -> Result<(), TestCaseError> {
        if states_a_quantity(command) {
            return Ok(());
        }

        let mut shelves = shelf::Reader::new(view);
        for ((product_id, variant), before) in self.0 {
            let after = shelves.counts(&shelf::Good { product_id, variant }).unwrap();
            let is_doubted = after.needs_check && after.made + 1 == before.made;
            prop_assert!(after.made == before.made || is_doubted, "{:?} turned {:?} into {:?}", command, before, after);
        }
        Ok(())
    }
}

/// Calling leftovers fresh says that the units which seemed to be taken from them were new.
fn states_a_quantity(command: &Command) -> bool {
    use drops::Command::{AddItems, Edit, Restock, Save, Schedule, SetFresh};
    match command {
        Command::Drops(command) => {
            matches!(command, Schedule(_) | Edit(_) | AddItems(_) | Restock(_) | SetFresh(_) | Save(_))
        }
        Command::Shelf(shelf::Command::Adjust(adjust)) => {
            matches!(adjust.change, Change::MadeMore { .. } | Change::Counted { .. })
        }
        _ => false,
    }
}
