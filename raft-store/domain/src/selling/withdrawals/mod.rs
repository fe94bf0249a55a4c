//! Withdrawal notices: a buyer withdraws from the contract of an order.
//!
//! A notice flags the order and notifies buyer and creator. It moves no money: the creator refunds. Anybody who knows
//! the order id can send one, so the buyer can revoke it.
//!
//! Since state version 5 a notice can name some units. A later one can then add others, and takes its place.
//!
//! The name and the email address in a notice are encrypted with the keys of shipping addresses, and a tick deletes
//! them when their key expires. The flag stays with the order.

mod messages;
mod table;
#[cfg(test)]
mod tests;

pub use messages::{Command, Rejection, Reply, Revoke, Submit};
pub use table::{Notice, get};
pub(crate) use table::{all, all_expiries, expire, first_expired};

use crate::books::payments;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::notifying::messaging::{self, Kind};
use crate::selling::drops;
use crate::selling::orders::{self, LineUnits, Order, Status};
use crate::selling::shipping::SEALED_MAX;
use crate::{ApplyError, Entry, FatalError, Feature, MailId};

/// How many days the name and the email address in a notice are kept.
pub const RETENTION_DAYS: u32 = 185;

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    ensure(Feature::WithdrawalNotices.is_active(tx)?, Rejection::Unsupported)?;
    match command {
        Command::Submit(command) => submit(tx, entry, command),
        Command::Revoke(command) => revoke(tx, entry, command),
    }
}

/// Records a notice, however late it is. The reply is the same if nothing is recorded: for an order that does not
/// exist, was not bought, or has a notice for these units already. In the first two cases a sender who has orders
/// gets a mail, since the number may have a typing error.
///
/// Rejects, in this order: `BadField`, `BadLine`. Emits `Withdrawn`.
fn submit(tx: &mut Tx, entry: &Entry, command: Submit) -> Result<Reply, ApplyError> {
    let Submit { order_id, content, buyer_mail_id, creator_mail_id, lines, sender_id } = command;
    ensure((1..=SEALED_MAX).contains(&content.sealed.len()), Rejection::BadField)?;
    let received = Reply::Received { at: entry.now };
    let was_bought = |order: &Order| is_in_force(order) || matches!(order.status, Status::Refunding | Status::Refunded);
    let Some(order) = orders::get(tx, order_id)?.filter(was_bought) else {
        if let Some((id, sender)) = buyer_mail_id.zip(sender_id)
            && Feature::UnmatchedWithdrawals.is_active(tx)?
            && !orders::of_buyer(tx, sender, None, 1)?.is_empty()
        {
            messaging::mail_about_unmatched_withdrawal(tx, entry, id, sender)?;
        }
        return Ok(received);
    };
    // Older programs do not know the field.
    let named = if Feature::Carts.is_active(tx)? { lines.unwrap_or_default() } else { Vec::new() };
    payments::check_lines(&order, &named).map_err(Rejection::BadLine)?;
    // No rejections from here on.
    let Some(lines) = widened(tx, &order, &named)? else { return Ok(received) };
    if let Some(earlier) = table::get(tx, order_id)? {
        table::delete(tx, &earlier);
    }
    table::insert(tx, &Notice { order_id, content });
    if let Some(id) = buyer_mail_id {
        messaging::mail_about_order(tx, entry, id, Kind::WithdrawalReceived, order.buyer_id, order_id)?;
    }
    mail_creator(tx, entry, creator_mail_id.filter(|_| is_in_force(&order)), Kind::OrderWithdrawn, &order)?;
    payments::record_withdrawal(tx, entry, &order)?;
    orders::set_withdrawn(tx, entry, order, true, &lines);
    Ok(received)
}

/// The units of a new notice together with those that an earlier one still waits for; empty for the whole order. `None`
/// if the new one adds nothing. Units of a line are not added up, so that a repeated request changes nothing.
fn widened(tx: &Tx, order: &Order, named: &[LineUnits]) -> Result<Option<Vec<LineUnits>>, FatalError> {
    let earlier = match unrefunded(tx, order)? {
        None if order.withdrawn_at.is_some() => return Ok(None),
        earlier => earlier.unwrap_or_default(),
    };
    if named.is_empty() {
        return Ok(Some(Vec::new()));
    }
    let line = |sku: &str| {
        let units = earlier.iter().chain(named).filter(|other| other.sku == sku).map(|other| other.units).max()?;
        Some(LineUnits { sku: sku.to_owned(), units })
    };
    let lines: Vec<LineUnits> = order.lines().filter_map(|ordered| line(ordered.sku)).collect();
    if lines == earlier {
        return Ok(None);
    }
    let is_whole = lines.iter().map(|line| line.units).sum::<u32>() == order.units_left();
    Ok(Some(if is_whole { Vec::new() } else { lines }))
}

fn unrefunded(tx: &Tx, order: &Order) -> Result<Option<Vec<LineUnits>>, FatalError> {
    Ok(payments::unrefunded_withdrawal(order, payments::get(tx, order.id)?.as_ref()))
}

/// Removes the notice of an order, if it has one.
///
/// Rejects, in this order: `NotFound`, `TooLate`. Emits `WithdrawalRevoked`.
fn revoke(tx: &mut Tx, entry: &Entry, command: Revoke) -> Result<Reply, ApplyError> {
    let Revoke { order_id, buyer_id, creator_mail_id } = command;
    let order = orders::get(tx, order_id)?.filter(|order| order.buyer_id == buyer_id).ok_or(Rejection::NotFound)?;
    if order.withdrawn_at.is_some() {
        ensure(is_in_force(&order) && !is_answered(tx, &order)?, Rejection::TooLate)?;
        if let Some(notice) = table::get(tx, order_id)? {
            table::delete(tx, &notice);
        }
        mail_creator(tx, entry, creator_mail_id, Kind::WithdrawalRevoked, &order)?;
        orders::set_withdrawn(tx, entry, order, false, &[]);
    }
    Ok(Reply::Revoked)
}

/// Whether the seller has acted on the notice of an order in a way that revoking it would not undo. After a refund of a
/// mere amount the units would be due again, although their money has gone back. Those that were left out of a pickup
/// would be on no list.
fn is_answered(tx: &Tx, order: &Order) -> Result<bool, FatalError> {
    if unrefunded(tx, order)?.is_some_and(|open| open.is_empty()) {
        return Ok(true);
    }
    let is_paid_back =
        payments::get(tx, order.id)?.is_some_and(|payment| payments::has_paid_back_withdrawal(order, &payment));
    let was_left_out = order.collected_at().is_some() && order.units_to_deliver() > 0;
    Ok((is_paid_back || was_left_out || order.units_left() == 0) && Feature::GivenUpUnits.is_active(tx)?)
}

/// Removes a notice that came during a payment which was declined. It was for a purchase that did not take place, and
/// must not hold up the next payment of the order. Emits `WithdrawalRevoked`.
pub(crate) fn follow_payment(tx: &mut Tx, entry: &Entry, reply: &payments::Reply) -> Result<(), FatalError> {
    if let payments::Reply::Changed(order, _) = reply
        && order.status == Status::Reserved
        && order.withdrawn_at.is_some()
        && Feature::GivenUpUnits.is_active(tx)?
    {
        if let Some(notice) = table::get(tx, order.id)? {
            table::delete(tx, &notice);
        }
        orders::set_withdrawn(tx, entry, order.clone(), false, &[]);
    }
    Ok(())
}

/// Whether the buyer has pressed the pay button, and the order has neither failed nor been refunded in full.
fn is_in_force(order: &Order) -> bool {
    matches!(order.status, Status::Paying | Status::Confirmed)
}

fn mail_creator(tx: &mut Tx, entry: &Entry, id: Option<MailId>, kind: Kind, order: &Order) -> Result<(), FatalError> {
    match id.zip(drops::get(tx, order.drop_id)?) {
        Some((id, drop)) => messaging::mail_about_order(tx, entry, id, kind, drop.creator_id, order.id),
        None => Ok(()),
    }
}
