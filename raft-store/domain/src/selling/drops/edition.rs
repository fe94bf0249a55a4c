//! Timed editions, which have an end instead of a quantity.
//!
//! Each variant has the maximum stock. So purchases take their usual path, nothing sells out, nobody joins a waitlist,
//! and no units move from early access. Clients that do not know timed editions read a very large drop.
//!
//! Since state version 6 a variant can be taken off sale. Its stock is then the units that are held or sold.

use std::rc::Rc;

use super::{ChangeKind, Drop, Item, Rejection, STOCK_MAX, Stock, announcements, cache, ledger, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, FatalError, Timestamp};

impl Drop {
    pub fn is_timed_edition(&self) -> bool {
        self.options.timed_edition == Some(true)
    }

    /// A variant of this drop before its opening. A timed edition ignores `units`.
    pub(super) fn new_item(&self, sku: String, units: u64) -> Item {
        Item::new(sku, if self.is_timed_edition() { STOCK_MAX } else { units })
    }

    /// Its stock before the opening, from the skus and units of its variants.
    pub(super) fn new_stock(&self, items: impl Iterator<Item = (String, u64)>) -> Stock {
        Stock(items.map(|(sku, units)| self.new_item(sku, units)).collect())
    }
}

/// Sets aside the units that have come back to variants which are off sale, in any drop. Returns the drop as it is then.
pub(super) fn keep_off_sale(tx: &mut Tx, entry: &Entry, before: Rc<Drop>) -> Result<Rc<Drop>, FatalError> {
    if !before.is_timed_edition() && before.blocked_items.is_none() {
        return Ok(before);
    }
    let mut returned = Vec::new();
    for (index, item) in (0..).zip(&mut cache::stock(tx, before.id)?.0) {
        let is_off_sale = if before.is_timed_edition() { item.stock < STOCK_MAX } else { before.is_off_sale(index) };
        if is_off_sale && item.available > 0 {
            returned.push((index, item.available));
            item.stock -= item.available;
            item.available = 0;
        }
    }
    if returned.is_empty() {
        return Ok(before);
    }
    cache::put_stock(tx);
    let mut drop = Drop::clone(&before);
    for (index, units) in returned {
        ledger::record(tx, entry, &drop, ChangeKind::SetAside, index, units, None);
        *drop.set_aside.get_or_insert_default() += units;
        if !drop.is_timed_edition() {
            announcements::after_units_left(tx, drop.id, index)?;
        }
    }
    table::put(tx, &drop, Some(&before));
    Ok(Rc::new(drop))
}

/// Early access gets its end from the main drop. Rejects: `BadEdition`.
pub(super) fn ensure_well_formed(drop: &Drop) -> Result<(), ApplyError> {
    let has_end = drop.ends_at != Timestamp::NEVER || drop.main_drop_id.is_some();
    let fits = has_end && drop.draw.is_none() && drop.low_stock_threshold == 0;
    ensure(!drop.is_timed_edition() || fits, Rejection::BadEdition)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::OrderId;
    use crate::machine::state_machine::testing::{Machine, draw_terms, drop, empty_edit};
    use crate::selling::drops::{self, DropOptions, Edit, NewItem, NewTerms, Restock, Schedule, Withdraw};
    use crate::selling::{orders, waitlist};

    const OPENS_AT: Timestamp = Timestamp(2_000_000);
    const ENDS_AT: Timestamp = Timestamp(900_000_000);

    fn timed(is_timed: bool) -> DropOptions {
        DropOptions::default().timed_edition(Some(is_timed))
    }

    fn edition() -> Schedule {
        Schedule { ends_at: Some(ENDS_AT), options: timed(true), low_stock_threshold: 0, ..drop(1) }
    }

    fn shop() -> Machine {
        Machine::with_product()
    }

    #[test]
    fn edition_sells_until_its_end_and_has_no_quantity_or_waitlist() {
        let mut machine = shop();
        machine.run(edition()).expect("it has an end");
        machine.place(1, 1, 1_000).expect("there is no quantity");
        let Schedule { drop_id, creator_id, items, .. } = drop(1);
        let (sku, refused) = (items[0].sku.clone(), Err(Rejection::NoQuantity.into()));
        assert_eq!(machine.run(Restock { drop_id, creator_id, sku: sku.clone(), quantity: 1 }), refused);
        assert_eq!(machine.run(Withdraw { drop_id, creator_id, sku, quantity: 1 }), refused);
        let (account_id, order_id) = (machine.buyer(2), OrderId::from_u128(2));
        let join = waitlist::Join {
            drop_id,
            account_id,
            sku: None,
            quantity: 1,
            order_id,
            is_unconfirmed: None,
            sources: None,
            picks: None,
        };
        assert_eq!(machine.run(join), Err(waitlist::Rejection::UnitsAvailable.into()));
        machine.now = ENDS_AT;
        assert_eq!(machine.place(3, 3, 1), Err(orders::Rejection::Ended.into()));
    }

    #[test]
    fn edition_needs_an_end_and_has_no_draw_or_threshold() {
        let mut machine = shop();
        for flawed in [
            Schedule { ends_at: None, ..edition() },
            Schedule { low_stock_threshold: 1, ..edition() },
            Schedule { draw: Some(Box::new(draw_terms(machine.now))), ..edition() },
        ] {
            assert_eq!(machine.run(flawed), Err(Rejection::BadEdition.into()));
        }
        machine.run(edition()).expect("it has an end");
        let threshold = Edit { low_stock_threshold: Some(1), ..empty_edit() };
        assert_eq!(machine.run(threshold), Err(Rejection::BadEdition.into()));
    }

    #[test]
    fn scheduled_drop_can_become_an_edition_and_get_quantities_again() {
        let mut machine = shop();
        machine.run(Schedule { starts_at: Some(OPENS_AT), options: timed(false), ..edition() }).expect("it may sell");
        machine.run(Edit { options: timed(true), ..empty_edit() }).expect("it has not opened");
        assert_eq!(machine.counts(), (STOCK_MAX, 0, 0));
        let limited = Edit { options: timed(false), ..empty_edit() };
        assert_eq!(machine.run(limited.clone()), Err(Rejection::BadEdition.into()));
        machine.run(Edit { items: Some(drop(1).items), ..limited }).expect("it has quantities");
        assert_eq!(machine.counts(), (drop(1).items[0].stock, 0, 0));
    }

    #[test]
    fn early_access_to_an_edition_is_an_edition_and_moves_no_units() {
        let mut machine = shop();
        machine.run(Schedule { starts_at: Some(OPENS_AT), ..edition() }).expect("it has an end");
        let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
        let (main_drop_id, items) = (Some(drop(1).drop_id), vec![NewItem { sku: "proof".into(), stock: 1 }]);
        let early = Schedule { terms, items, main_drop_id, low_stock_threshold: 0, ..drop(2) };
        assert_eq!(machine.run(early.clone()), Err(Rejection::BadEarlyAccess.into()));
        machine.run(Schedule { options: timed(true), ..early }).expect("both are editions");
        let limited = Edit { options: timed(false), items: Some(drop(1).items), ..empty_edit() };
        assert_eq!(machine.run(limited), Err(Rejection::BadEarlyAccess.into()));
        machine.now = OPENS_AT;
        machine.tick();
        for id in [drop(1).drop_id, drop(2).drop_id] {
            let stock = drops::stock(&machine.view, id).expect("it exists");
            assert!(stock.0.iter().all(|item| item.available == STOCK_MAX), "{stock:?}");
        }
    }
}
