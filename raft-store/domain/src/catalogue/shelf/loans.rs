//! An unlisted drop returns what it has taken from open drops, as far as it does not sell it.
//!
//! Units from the shelf count as sold first. Units that are held at the end follow when their hold does not become a sale.

use minicbor::{Decode, Encode};

use super::recount::{self, Removed};
use super::take::{self, Wanted};
use super::{Good, table};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Command, Drop, Restock, Stage};
use crate::storage::{keys, rows};
use crate::{ApplyError, DropId, Entry, FatalError, View};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub(super) struct Loan {
    /// The main drop that had the units.
    #[n(0)]
    pub lender_id: DropId,
    #[n(1)]
    pub good: Good,
    #[n(2)]
    pub units: u64,
}

fn key(id: DropId) -> [u8; 17] {
    keys::of_id(keys::SHELF_LOANS, id.bytes())
}

fn read(view: &dyn View, id: DropId) -> Result<Vec<Loan>, FatalError> {
    Ok(rows::read_row(view, &key(id), "the loans of a drop")?.unwrap_or_default())
}

/// Remembers what a main drop takes from open drops, if it has to return that.
pub(super) fn note(tx: &mut Tx, borrower: &Drop, taken: Vec<Loan>) -> Result<(), FatalError> {
    if !borrower.is_unlisted() || taken.is_empty() {
        return Ok(());
    }

    let mut loans = read(tx, borrower.id)?;
    for new in taken {
        match loans.iter_mut().find(|loan| loan.lender_id == new.lender_id && loan.good == new.good) {
            Some(loan) => loan.units += new.units,
            None => loans.push(new),
        }
    }
    tx.put(key(borrower.id), &loans);
    Ok(())
}

/// Returns the leftovers of a main drop that has just been counted to the drops that have lent them. What a lender cannot
/// sell any more stays on the shelf. Emits `Edited` for the borrower, and the events of a restock for the lenders.
pub(super) fn give_back(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    let before = read(tx, id)?;
    if before.is_empty() || table::main_drop(tx, id)?.stage() != Stage::Ended {
        return Ok(());
    }

    let mut open = Vec::new();
    for mut loan in before.clone() {
        let (good, unsold) = leftovers(tx, id, &loan.good)?;
        let units = loan.units.min(unsold);
        if units > 0 {
            if !restock(tx, entry, &loan, units)? {
                continue;
            }
            take_out(tx, entry, id, loan.lender_id, good, units)?;
        }

        loan.units -= units;
        if loan.units > 0 {
            open.push(loan);
        }
    }

    if open.is_empty() {
        tx.delete(key(id));
    } else if open != before {
        tx.put(key(id), &open);
    }
    Ok(())
}

/// The name that a drop which is over has for a good, and the units of it that are left and that nobody has taken.
fn leftovers(view: &dyn View, id: DropId, good: &Good) -> Result<(Good, u64), FatalError> {
    let names = table::spellings(view, good)?;
    for (name, units) in table::record(view, id)?.by_good() {
        if names.contains(&name) {
            let on_shelf = table::tally(view, &table::current(view, &name)?)?.on_shelf();
            return Ok((name, units.left.min(on_shelf) + units.perished));
        }
    }
    Ok((good.clone(), 0))
}

/// Takes leftovers out of the drop `id`, which then names the lender as the drop that has them.
fn take_out(
    tx: &mut Tx,
    entry: &Entry,
    id: DropId,
    lender_id: DropId,
    good: Good,
    units: u64,
) -> Result<(), FatalError> {
    let lender = table::main_drop(tx, lender_id)?;
    let current = table::current(tx, &good)?;
    let is_shelved = !table::main_drop(tx, id)?.is_fresh(good.product_id);

    // The leftovers of a variant that was renamed count under its new name.
    if current != good && is_shelved {
        table::change_tally(tx, lender.creator_id, &current, |tally| tally.loose -= units as i64)?;
    }
    take::from_drop(tx, entry, id, &mut Wanted::from([(good, units)]), Some(&lender))
}

/// Adds units to the item that has lent them. Returns `false` if it is no longer on sale.
pub(super) fn restock(tx: &mut Tx, entry: &Entry, loan: &Loan, units: u64) -> Result<bool, FatalError> {
    let lender = table::main_drop(tx, loan.lender_id)?;
    let names = table::spellings(tx, &loan.good)?;
    let lots = table::record(tx, lender.id)?.lots;
    let Some(index) = lots.iter().position(|lot| names.contains(&lot.good)) else { return Ok(false) };
    if lender.is_off_sale(index as u16) || drops::is_taken_down(tx, &lender)? {
        return Ok(false);
    }

    let sku = lots[index].sku.clone();
    let restock = Restock { drop_id: lender.id, creator_id: lender.creator_id, sku, quantity: units };
    match drops::apply(tx, entry, Command::Restock(restock)) {
        Ok(_) => {}
        Err(ApplyError::Rejected(_)) => return Ok(false),
        Err(ApplyError::Fatal(fault)) => return Err(fault),
    }
    recount::recount(tx, entry, lender.id, Removed::Taken)?;

    // These units exist, so a lower quantity before the opening must not strike them out.
    let counted = table::record(tx, lender.id)?;
    let mut stocked = counted.clone();
    stocked.lots[index].from_shelf += units;
    table::put_record(tx, &lender, &counted, &stocked);
    Ok(true)
}
