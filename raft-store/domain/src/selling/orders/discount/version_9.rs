//! The code of an order in state version 9. The order gets only a code that applies, and holds a use until it is paid.

use super::{cart_obstacle, claim_customer, remove_code};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::discounts::{self, CodeStatus, Customer, Rejection};
use crate::selling::drops::Drop;
use crate::selling::orders::Order;
use crate::{ApplyError, Entry};

/// Rejects, in this order: `Unknown`, `Ended`, `OtherDrop`, `OtherCurrency`, `NothingToReduce`, `UsedUp`, `BelowMinimum`,
/// `AlreadyUsed`.
pub(super) fn give_code(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    order: &mut Order,
    word: &str,
) -> Result<(), ApplyError> {
    // The use is given back first, since the order may hold the last one of the same code. A rejection rolls that back.
    remove_code(tx, order)?;

    let code = discounts::with_word(tx, drop.creator_id, word)?.ok_or(Rejection::Unknown)?;
    let status = code.status(entry.now);
    ensure(status != CodeStatus::Ended, Rejection::Ended)?;
    if let Some(obstacle) = discounts::obstacle_in_drop(&code.terms, drop) {
        return Err(obstacle.rejection(&code.terms).into());
    }
    ensure(status == CodeStatus::Active, Rejection::UsedUp)?;
    if let Some(obstacle) = cart_obstacle(order, &code.terms) {
        return Err(obstacle.rejection(&code.terms).into());
    }
    let has_used = Customer::read(tx, &code, order.buyer_id)?.has_used(tx, &code)?;
    ensure(!has_used, Rejection::AlreadyUsed)?;

    let mut applied = discounts::wanted(&code);
    discounts::hold_use(tx, &mut applied, order.buyer_id)?;
    order.discount = Some(Box::new(applied));
    Ok(())
}

/// Rejects, in this order: `Ended`, `AlreadyUsed`, `EmailNotVerified`.
pub(super) fn claim_code(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), ApplyError> {
    if !order.has_discount() {
        return Ok(remove_code(tx, order)?);
    }

    let Some(applied) = &order.discount else { return Ok(()) };
    let code = discounts::get(tx, applied.creator_id, applied.id)?;
    let code = code.filter(|code| code.status(entry.now) != CodeStatus::Ended).ok_or(Rejection::Ended)?;
    let has_used = Customer::read(tx, &code, order.buyer_id)?.has_used(tx, &code)?;
    ensure(!has_used, Rejection::AlreadyUsed)?;

    claim_customer(tx, order)
}
