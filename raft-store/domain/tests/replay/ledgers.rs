//! Checks stock ledgers after each entry: the units add up, and what was said stays.

use std::collections::BTreeMap;

use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{Movement, MovementKind, movements};
use livedrop_domain::{DropId, MemView};
use proptest::prelude::*;

/// The ledgers after the previous entry.
#[derive(Default)]
pub struct Ledgers(BTreeMap<DropId, Vec<Movement>>);

impl Ledgers {
    pub fn check(&mut self, view: &MemView) -> Result<(), TestCaseError> {
        let drops = drops::list(view, drops::Filter::default(), None, usize::MAX).expect("in-memory reads do not fail");
        for drop in drops.into_iter().filter(|drop| drop.has_ledger == Some(true)) {
            let (ledger, _) = movements(view, drop.id, 0, usize::MAX).expect("in-memory reads do not fail");
            let stock = drops::stock(view, drop.id).expect("the drop has stock");
            let available: Vec<u64> = stock.0.iter().map(|item| item.available).collect();
            prop_assert_eq!(sums(&ledger)?, available, "the units of {} do not add up", drop.id);
            let earlier = self.0.get(&drop.id).map(Vec::as_slice).unwrap_or_default();
            prop_assert!(ledger.starts_with(earlier), "{:?} was changed to {:?}", earlier, ledger);
            self.0.insert(drop.id, ledger);
        }
        Ok(())
    }
}

/// The available units of each variant.
fn sums(ledger: &[Movement]) -> Result<Vec<u64>, TestCaseError> {
    let mut available: Vec<u64> = Vec::new();
    for movement in ledger {
        let (item, quantity) = (usize::from(movement.item), movement.quantity);
        match movement.kind {
            MovementKind::Stocked => {
                available.truncate(item);
                available.push(quantity);
            }
            MovementKind::Restocked | MovementKind::GivenBack => available[item] += quantity,
            MovementKind::Held | MovementKind::Offered | MovementKind::SetAside => {
                prop_assert!(available[item] >= quantity, "{:?} takes more than there is", movement);
                available[item] -= quantity;
            }
        }
    }
    Ok(available)
}
