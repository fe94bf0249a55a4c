//! The shipping cost in refunds at state version 6: it follows from the drop's rates, and only the first order of a parcel
//! pays for the others.
//!
//! Released logs are replayed with these rules, so they never change.

use super::needs_parcel;
use crate::selling::drops::{self, Drop, ItemUnits};
use crate::selling::orders::{self, DropRates, LineUnits, Order};
use crate::{FatalError, View};

#[derive(Debug, Clone)]
pub(super) struct Parcel {
    /// Present if the order is shipped, since only the shipping rates are needed.
    drop: Option<Box<Drop>>,
    /// The other orders that wait for the same parcel.
    pub others: Vec<Order>,
}

impl Parcel {
    pub fn read(view: &dyn View, order: &Order) -> Result<Parcel, FatalError> {
        if !order.awaits_parcel() {
            return Ok(Parcel { drop: None, others: Vec::new() });
        }

        let mut drop = drops::get(view, order.drop_id)?;
        let mut others = orders::same_parcel(view, order)?;
        others.retain(needs_parcel);
        // Orders of the main drop have joined at its rates, and may have items that its early access does not know.
        if let Some(main_id) = drop.as_ref().and_then(|drop| drop.main_drop_id)
            && others.iter().any(|other| other.drop_id == main_id)
        {
            drop = drops::get(view, main_id)?;
        }
        Ok(Parcel { drop: drop.map(Box::new), others })
    }

    /// What shipping costs less without those of these units that were not shipped.
    pub fn share_of(&self, order: &Order, lines: &[LineUnits]) -> u64 {
        let Some(rates) = self.rates(order) else { return 0 };
        let postage_without = |lines: &[LineUnits]| {
            let own = order.lines().map(|line| {
                let owed = line.units_to_deliver().saturating_sub(line.units_in(lines));
                ItemUnits { sku: line.sku, quantity: line.delivered_units + owed }
            });
            rates.for_units(&own.chain(self.others.iter().flat_map(units_to_deliver)).collect::<Vec<_>>())
        };
        order.with_added_tax(postage_without(&[]).saturating_sub(postage_without(lines)))
    }

    /// What the other orders have saved by joining the parcel of this one. A parcel that was sent has used it up.
    pub fn needed_by_others(&self, order: &Order) -> u64 {
        if self.others.is_empty() || order.ships_with().is_some() || order.is_shipped() {
            return 0;
        }
        let Some(rates) = self.rates(order) else { return 0 };

        let mut in_parcel: Vec<&Order> = self.others.iter().collect();
        let apart = rates.for_orders(&[order]) + rates.for_orders(&in_parcel);
        in_parcel.push(order);
        order.with_added_tax(apart.saturating_sub(rates.for_orders(&in_parcel)))
    }

    fn rates(&self, order: &Order) -> Option<DropRates<'_>> {
        DropRates::new(self.drop.as_deref()?, order.location()?)
    }
}

fn units_to_deliver(order: &Order) -> impl Iterator<Item = ItemUnits<'_>> {
    order.lines().map(|line| ItemUnits { sku: line.sku, quantity: line.units_to_deliver() })
}
