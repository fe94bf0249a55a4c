//! Which codes a drop takes, and the uses that orders have of them.

use super::{AppliedCode, Benefit, Code, CodeStatus, Rejection, release_customers, table};
use crate::machine::transaction::Tx;
use crate::selling::drops::Drop;
use crate::{ApplyError, FatalError, Timestamp, View};

/// Why no further order of a drop can get a code, whatever it has in it.
fn obstacle(code: &Code, drop: &Drop, now: Timestamp) -> Option<Rejection> {
    let status = code.status(now);
    if status == CodeStatus::Ended {
        return Some(Rejection::Ended);
    }
    // The price of a private sale was agreed with its buyer, so only a code that is made for it applies.
    let is_for_drop = code.terms.drop_id.map_or(!drop.is_unlisted(), |id| id == drop.limit_drop_id());
    if !is_for_drop {
        return Some(Rejection::OtherDrop);
    }
    if code.terms.currency().is_some_and(|currency| currency != drop.unit_price.currency) {
        return Some(Rejection::OtherCurrency);
    }
    if code.terms.benefit == Benefit::FreeShipping && !drop.ships() {
        return Some(Rejection::NothingToReduce);
    }
    if status == CodeStatus::UsedUp {
        return Some(Rejection::UsedUp);
    }
    None
}

/// Whether the seller has a code that an order of this drop could get now.
pub fn has_code_for(view: &dyn View, drop: &Drop, now: Timestamp) -> Result<bool, FatalError> {
    for id in table::listed(view, drop.creator_id)? {
        if table::get(view, drop.creator_id, id)?.is_some_and(|code| obstacle(&code, drop, now).is_none()) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The code with this word that an order of the drop can get.
///
/// Rejects, in this order: `Unknown`, `Ended`, `OtherDrop`, `OtherCurrency`, `NothingToReduce`, `UsedUp`.
pub(crate) fn find_for(view: &dyn View, drop: &Drop, word: &str, now: Timestamp) -> Result<Code, ApplyError> {
    let code = table::with_word(view, drop.creator_id, word)?.ok_or(Rejection::Unknown)?;
    match obstacle(&code, drop, now) {
        Some(rejection) => Err(rejection.into()),
        None => Ok(code),
    }
}

/// Counts a use for an unpaid order, and returns what the order keeps.
pub(crate) fn hold_use(tx: &mut Tx, mut code: Code) -> AppliedCode {
    code.held_uses += 1;
    table::put(tx, &code);
    AppliedCode {
        id: code.id,
        creator_id: code.creator_id,
        terms: code.terms,
        waived_postage: 0,
        customers: Vec::new(),
    }
}

/// Gives back the use and the customers of an unpaid order.
pub(crate) fn release_use(tx: &mut Tx, applied: &mut AppliedCode) -> Result<(), FatalError> {
    release_customers(tx, applied);
    end_hold(tx, applied, false)
}

/// Counts the use and the customers of an order for good.
pub(crate) fn count_payment(tx: &mut Tx, applied: &mut AppliedCode) -> Result<(), FatalError> {
    applied.customers.clear();
    end_hold(tx, applied, true)
}

fn end_hold(tx: &mut Tx, applied: &AppliedCode, is_paid: bool) -> Result<(), FatalError> {
    // The codes of a closed account are deleted.
    let Some(mut code) = table::get(tx, applied.creator_id, applied.id)? else { return Ok(()) };

    code.held_uses = code.held_uses.checked_sub(1).expect("no count is ever negative");
    if is_paid {
        code.paid_uses = code.paid_uses.saturating_add(1);
    }
    table::put(tx, &code);
    Ok(())
}
