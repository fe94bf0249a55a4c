//! Units for an order that was paid outside the shop after its hold had ended.

use super::admission::admit_late_payment;
use super::{Order, Rejection, Request, RequestKind, Status, discount, item_on_sale, stats};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops::{self, Hold};
use crate::{ApplyError, Entry};

/// Reserves an order again at its former total, if its units are free and nobody waits for them. The caller confirms it, or
/// rejects the command.
///
/// Rejects: `UnitsGone`, the limits of a purchase, and the obstacle of its code.
pub(crate) fn hold_again(tx: &mut Tx, entry: &Entry, mut order: Order) -> Result<Order, ApplyError> {
    for line in order.lines() {
        ensure(!drops::is_awaited(tx, order.drop_id, line.sku)?, Rejection::UnitsGone)?;
    }
    // No tick has released its units yet.
    if order.status == Status::Reserved {
        return Ok(order);
    }

    // Disabling an account cancels its holds, and closing it deletes its addresses.
    ensure(!accounts::is_disabled(tx, order.buyer_id)?, Rejection::UnitsGone)?;
    for line in order.stored_lines() {
        hold_line(tx, entry, &mut order, &line.sku, line.quantity).map_err(as_too_late)?;
    }
    let drop = drops::get_cached(tx, order.drop_id)?.ok_or(Rejection::DropNotFound)?;
    if let Some(slot) = order.slot() {
        ensure(!drops::is_slot_full(tx, &drop, slot.starts_at)?, Rejection::UnitsGone)?;
    }

    stats::revert_expiry(tx, &order)?;
    order.status = Status::Reserved;
    discount::take_use_again(tx, entry, &drop, &mut order)?;
    Ok(order)
}

fn hold_line(tx: &mut Tx, entry: &Entry, order: &mut Order, sku: &str, quantity: u32) -> Result<(), ApplyError> {
    // The line before may have changed the drop's alerts.
    let drop = drops::get_cached(tx, order.drop_id)?.ok_or(Rejection::DropNotFound)?;
    let item = item_on_sale(tx, entry, &drop, Some(sku))?;
    let buyer_id = order.buyer_id;
    let request = Request {
        kind: RequestKind::Order,
        drop: &drop,
        buyer_id,
        order_id: order.id,
        items: &[item],
        quantity,
        sources: None,
    };
    let admitted = admit_late_payment(tx, entry, &request)?;

    if let Some(mailbox) = admitted.mailbox {
        match &mut order.claims {
            Some(claims) => mailbox.claim_more(tx, claims, quantity),
            None => order.claims = Some(mailbox.claim(tx, entry, quantity)),
        }
    }
    let hold = Hold { drop: &drop, item, buyer_id, quantity, customer_units: admitted.customer_units };
    drops::hold_more(tx, entry, &hold)?;
    Ok(())
}

/// The seller has the money and must refund it, so a refusal that would tell a buyer to wait or to queue is final.
fn as_too_late(error: ApplyError) -> ApplyError {
    use Rejection::*;
    match error {
        ApplyError::Rejected(crate::Rejection::Orders(
            SoldOut | Ended | Paused | NotOpen { .. } | DrawOnly | UnknownSku | EntrantsFirst { .. },
        )) => UnitsGone.into(),
        other => other,
    }
}
