//! Which codes a drop takes, and the uses that orders have of them.

use super::{AppliedCode, Benefit, Code, CodeStatus, CodeTerms, Customer, Obstacle, holders, release_customers, table};
use crate::foundation::transaction::Tx;
use crate::selling::drops::Drop;
use crate::{AccountId, FatalError, Feature, Timestamp, View};

/// Why no order of a drop can get a code with these terms.
pub(crate) fn obstacle_in_drop(terms: &CodeTerms, drop: &Drop) -> Option<Obstacle> {
    // The price of a private sale was agreed with its buyer, so only a code that is made for it applies.
    let is_for_drop = terms.drop_id.map_or(!drop.is_unlisted(), |id| id == drop.limit_drop_id());
    if !is_for_drop {
        return Some(Obstacle::OtherDrop);
    }
    if terms.currency().is_some_and(|currency| currency != drop.unit_price.currency) {
        return Some(Obstacle::OtherCurrency);
    }
    if terms.benefit == Benefit::FreeShipping && !drop.ships() {
        return Some(Obstacle::NothingToReduce);
    }
    None
}

/// Whether the seller has a code for this drop. One that is used up or over counts, so that its buyer can learn that.
pub fn has_code_for(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    for id in table::listed(view, drop.creator_id)? {
        if table::get(view, drop.creator_id, id)?.is_some_and(|code| obstacle_in_drop(&code.terms, drop).is_none()) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Why no further use is free for a buyer.
pub(crate) fn obstacle_for_buyer(
    view: &dyn View,
    code: &Code,
    applied: &AppliedCode,
    buyer_id: AccountId,
    now: Timestamp,
) -> Result<Option<Obstacle>, FatalError> {
    let of_holder = holders::obstacle(view, code, applied, buyer_id)?;

    // If the last use is in the buyer's own other cart, waiting would not help.
    if code.status(now) == CodeStatus::InCarts && of_holder != Some(Obstacle::InOtherOrder) {
        return Ok(Some(Obstacle::InCarts));
    }
    Ok(of_holder)
}

/// What an order keeps of a code. No use is counted yet.
pub(crate) fn wanted(code: &Code) -> AppliedCode {
    AppliedCode {
        id: code.id,
        creator_id: code.creator_id,
        terms: code.terms.clone(),
        waived_postage: 0,
        customers: Vec::new(),
        standing: None,
        is_returned: None,
    }
}

/// Counts a use for an unpaid order.
pub(crate) fn hold_use(tx: &mut Tx, applied: &mut AppliedCode, buyer_id: AccountId) -> Result<(), FatalError> {
    let Some(mut code) = table::get(tx, applied.creator_id, applied.id)? else { return Ok(()) };

    code.held_uses += 1;
    table::put(tx, &code);
    holders::count(tx, &code, applied, buyer_id)
}

/// Gives back the use and the customers of an unpaid order, if it has a use.
pub(crate) fn release_use(tx: &mut Tx, applied: &mut AppliedCode) -> Result<(), FatalError> {
    if !applied.has_use() {
        return Ok(());
    }

    release_customers(tx, applied);
    end_hold(tx, applied, false)
}

/// Counts the use of an order as paid.
pub(crate) fn count_payment(tx: &mut Tx, applied: &mut AppliedCode) -> Result<(), FatalError> {
    if !tx.has(Feature::WantedCodes) {
        applied.customers.clear();
    }
    end_hold(tx, applied, true)
}

fn end_hold(tx: &mut Tx, applied: &mut AppliedCode, is_paid: bool) -> Result<(), FatalError> {
    holders::release(tx, applied)?;

    // The codes of a closed account are deleted.
    let Some(mut code) = table::get(tx, applied.creator_id, applied.id)? else { return Ok(()) };

    code.held_uses = code.held_uses.checked_sub(1).expect("no count is ever negative");
    if is_paid {
        code.paid_uses = code.paid_uses.saturating_add(1);
    }
    table::put(tx, &code);
    Ok(())
}

/// Gives back the use and the customers of a paid order.
pub(crate) fn return_use(tx: &mut Tx, applied: &mut AppliedCode, buyer_id: AccountId) -> Result<(), FatalError> {
    applied.is_returned = Some(true);

    // The order remembers its customers, since its refund may be reversed.
    for digest in &applied.customers {
        tx.delete(table::customer_key(applied.creator_id, applied.id, *digest));
    }
    let Some(mut code) = table::get(tx, applied.creator_id, applied.id)? else { return Ok(()) };

    // An order of state version 9 has not kept its customers. Its buyer is known, but its card is not.
    if applied.standing.is_none() {
        Customer::read(tx, &code, buyer_id)?.release(tx, &code);
    }

    code.paid_uses = code.paid_uses.checked_sub(1).expect("no count is ever negative");
    table::put(tx, &code);
    Ok(())
}

/// Counts the use and the customers of an order whose refund was reversed. It has had its discount, so it counts even if
/// another order has taken the last use meanwhile.
pub(crate) fn count_again(tx: &mut Tx, applied: &mut AppliedCode) -> Result<(), FatalError> {
    applied.is_returned = Some(false);
    let customers = std::mem::take(&mut applied.customers);
    let Some(mut code) = table::get(tx, applied.creator_id, applied.id)? else { return Ok(()) };

    for digest in customers {
        let key = table::customer_key(code.creator_id, code.id, digest);
        if tx.get(&key)?.is_none() {
            tx.put_empty(key);
            applied.customers.push(digest);
        }
    }

    code.paid_uses = code.paid_uses.saturating_add(1);
    table::put(tx, &code);
    Ok(())
}
