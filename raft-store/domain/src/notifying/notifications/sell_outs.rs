//! Tells followers once that a drop is sold out, when its last unit is paid for.
//!
//! The drop's own `SoldOut` cannot serve for that: it comes with the last hold, and again after each one that ends unpaid.

use std::collections::BTreeSet;

use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, Stage};
use crate::selling::orders;
use crate::storage::keys;
use crate::{DropId, Event, FatalError, Feature, View};

/// Emits `AllSold` for each drop that a command has sold out. Its events begin at the position `first_event`.
pub(crate) fn announce_sell_outs(tx: &mut Tx, first_event: usize) -> Result<(), FatalError> {
    if !tx.has(Feature::PaidSellOuts) {
        return Ok(());
    }

    let mut changed = BTreeSet::new();
    changed.extend(tx.events()[first_event..].iter().filter_map(drop_with_fewer_units));
    for id in changed {
        let Some(drop) = drops::get_cached(tx, id)? else { continue };
        // Nearly every payment ends here, without reading a row.
        if drops::has_own_unsold_units(tx, &drop)? {
            continue;
        }
        announce_drop(tx, &drop)?;

        // The last unit of a drop may be paid for in its early access.
        if let Some(main_id) = drop.main_drop_id
            && let Some(main) = drops::get_cached(tx, main_id)?
        {
            announce_drop(tx, &main)?;
        }
    }
    Ok(())
}

/// The drop whose last unsold unit may have been paid for or withdrawn with this event.
fn drop_with_fewer_units(event: &Event) -> Option<DropId> {
    match event {
        Event::Orders(orders::Event::Confirmed(order)) => Some(order.drop_id),
        Event::Drops(drops::Event::SoldOut { drop_id, .. } | drops::Event::Edited { drop_id, .. }) => Some(*drop_id),
        _ => None,
    }
}

fn announce_drop(tx: &mut Tx, drop: &Drop) -> Result<(), FatalError> {
    if !drop.sold_out || drop.stage() != Stage::Live {
        return Ok(());
    }

    let key = [&keys::SELL_OUT_TOLD[..], &drop.id.bytes()].concat();
    if tx.get(&key)?.is_some() || drops::units_if_sold_out(tx, drop)?.is_none() {
        return Ok(());
    }

    tx.put_empty(key);
    tx.emit(super::Event::AllSold { drop_id: drop.id, creator_id: drop.creator_id });
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::notifying::notifications::{Kind, all};
    use crate::selling::drops::{self, NewItem, Restock, Schedule, Withdraw};

    fn with_stock(stock: u64) -> Machine {
        let mut machine = Machine::with_product();
        machine.activate_latest_version();
        let schedule = Schedule { items: vec![NewItem { sku: "default".into(), stock }], ..drop(1) };
        machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
        machine
    }

    fn times_told(machine: &Machine) -> usize {
        let recorded = all(&machine.view).expect("no fault");
        recorded.iter().filter(|(_, notification)| Kind::of(&notification.event) == Some(Kind::DropSoldOut)).count()
    }

    fn is_all_in_carts(machine: &Machine) -> bool {
        let stored = drops::get(&machine.view, drop(1).drop_id).expect("no fault").expect("it exists");
        drops::is_all_in_carts(&machine.view, &stored).expect("no fault")
    }

    fn withdraw(machine: &mut Machine, quantity: u64) {
        let Schedule { drop_id, creator_id, .. } = drop(1);
        let withdraw = Withdraw { drop_id, creator_id, sku: "default".into(), quantity };
        machine.run(drops::Command::Withdraw(withdraw)).expect("they are available");
    }

    #[test]
    fn followers_are_told_once_when_the_last_unit_is_paid_for() {
        let mut machine = with_stock(2);
        machine.paid(1, 1, 1);
        assert!(!is_all_in_carts(&machine));

        machine.place(2, 2, 1).expect("one is left");
        assert!(is_all_in_carts(&machine));
        assert_eq!(times_told(&machine), 0);

        machine.cancel(2, 2).expect("it is reserved");
        machine.paid(3, 3, 1);
        assert!(!is_all_in_carts(&machine));
        assert_eq!(times_told(&machine), 1);

        let Schedule { drop_id, creator_id, .. } = drop(1);
        let restock = Restock { drop_id, creator_id, sku: "default".into(), quantity: 1 };
        machine.run(drops::Command::Restock(restock)).expect("the creator is allowed");
        machine.paid(4, 4, 1);
        assert_eq!(times_told(&machine), 1);
    }

    #[test]
    fn withdrawing_the_rest_is_a_sell_out_only_if_something_was_sold() {
        let mut unsold = with_stock(2);
        withdraw(&mut unsold, 2);
        assert_eq!(times_told(&unsold), 0);

        let mut sold = with_stock(2);
        sold.paid(1, 1, 1);
        withdraw(&mut sold, 1);
        assert_eq!(times_told(&sold), 1);
    }
}
