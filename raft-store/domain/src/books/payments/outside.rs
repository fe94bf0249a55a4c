//! Money that buyers pay outside the shop: in the seller's own checkout, in cash or by bank transfer.
//!
//! The shop has only her word for it. So it calls no gateway, takes no fee and owes her none of it, and a refund is complete
//! once it is recorded. The node that takes a request decides which sellers may do this.

use super::types::OUTSIDE;
use super::{
    ExtendHold, Gateway, Payment, RecordOutsidePayment, Refund, Rejection, Reply, Stage, pay, redirect, report, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Phase};
use crate::selling::orders::{self, Order, Status};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, OrderId};

/// The longest name of the method, in characters.
pub const OUTSIDE_METHOD_MAX: usize = 40;
/// The longest reference, in characters: that of a SEPA transfer.
pub const OUTSIDE_REFERENCE_MAX: usize = 140;

impl Payment {
    /// Whether the buyer has paid the seller outside the shop.
    pub fn is_outside(&self) -> bool {
        self.outside_reference.is_some()
    }

    /// Whether the money goes to the operator, who owes it to the seller.
    pub(crate) fn is_collected(&self) -> bool {
        self.account().is_none() && !self.is_outside()
    }
}

/// Confirms an unpaid order. After the end of its hold, it gets its units if a purchase could. The same reference again
/// returns the order as it is then.
///
/// Rejects, in this order: `NotFound` (also for other sellers), `BadMethod`, `AlreadyPaid`, `PaymentUnderWay`, `WrongStatus`,
/// as [`orders::hold_again`] does, as [`pay::ensure_payable`] does, as [`orders::settle_code`] does, `AmountChanged`, as
/// [`orders::claim_code`] does, `orders::MailboxLimitReached`. Emits `Confirmed`, after the events of the drop.
pub(crate) fn record_outside_payment(
    tx: &mut Tx,
    entry: &Entry,
    command: RecordOutsidePayment,
) -> Result<Reply, ApplyError> {
    let RecordOutsidePayment { order_id, creator_id, method, reference, expected_amount } = command;
    let mut order = own_order(tx, creator_id, order_id)?;
    ensure((1..=OUTSIDE_METHOD_MAX).contains(&method.chars().count()), Rejection::BadMethod)?;
    ensure((1..=OUTSIDE_REFERENCE_MAX).contains(&reference.chars().count()), Rejection::BadMethod)?;

    let before = table::get(tx, order.id)?;
    if let Some(payment) = before.as_ref().filter(|payment| payment.outside_reference.as_ref() == Some(&reference)) {
        return Ok(Reply::Changed(order, payment.clone().into()));
    }
    ensure(!order.status.is_paid(), Rejection::AlreadyPaid)?;
    ensure(!before.as_ref().is_some_and(may_still_be_charged), Rejection::PaymentUnderWay)?;
    ensure(
        matches!(order.status, Status::Reserved | Status::Expired),
        Rejection::WrongStatus { status: order.status },
    )?;
    ensure_drop_goes_on(tx, &order)?;

    // A rejection rolls back a new hold.
    if order.status == Status::Expired || order.held_until() <= entry.now {
        order = orders::hold_again(tx, entry, order)?;
    }
    pay::ensure_payable(tx, entry, &order)?;
    orders::settle_code(tx, entry, &mut order, expected_amount)?;
    ensure(expected_amount.is_none_or(|amount| amount == order.amount().amount), Rejection::AmountChanged)?;
    orders::claim_code(tx, entry, &mut order)?;
    let order = orders::claim_mailbox(tx, entry, order)?;

    // No rejections from here on.
    let order = orders::with_final_bill(tx, order)?;
    let payment = pay::new_payment(entry, &order, Gateway::Sandbox, method, before.as_ref());
    let payment = Payment { outside_reference: Some(reference), ..payment };
    let (order, payment) = report::on_charged(tx, entry, order, payment)?;
    Ok(Reply::Changed(order, table::put(tx, entry, payment, before.as_ref()).into()))
}

/// A bank can approve a cancelled redirect at any time, and the shop finds that charge only through this payment.
fn may_still_be_charged(payment: &Payment) -> bool {
    !matches!(payment.stage, Stage::Closed | Stage::Declined) || !payment.left().is_empty()
}

/// Gives a reserved order the time of a redirect to a bank. Only the first command for an order does.
///
/// Rejects, in this order: `NotFound` (also for other sellers), `HoldOver`, `WrongStatus`. Emits `Changed`.
pub(super) fn extend_hold(tx: &mut Tx, entry: &Entry, command: ExtendHold) -> Result<Reply, ApplyError> {
    let order = own_order(tx, command.creator_id, command.order_id)?;
    ensure(order.status != Status::Expired, Rejection::HoldOver)?;
    ensure(order.status == Status::Reserved, Rejection::WrongStatus { status: order.status })?;
    ensure_drop_goes_on(tx, &order)?;
    ensure(order.held_until() > entry.now, Rejection::HoldOver)?;

    let until = redirect::end_of_redirect(tx, entry, &order)?;
    Ok(Reply::Extended(orders::extend_hold_once(tx, entry, order, until)))
}

/// Rejects: `NotFound`.
fn own_order(tx: &mut Tx, creator_id: AccountId, id: OrderId) -> Result<Order, ApplyError> {
    ensure(tx.has(Feature::OutsidePayments), Rejection::NotFound)?;
    let order = orders::get(tx, id)?.ok_or(Rejection::NotFound)?;
    let drop = drops::get_cached(tx, order.drop_id)?;
    ensure(drop.is_some_and(|drop| drop.creator_id == creator_id), Rejection::NotFound)?;
    Ok(order)
}

/// Ticks cancel the orders of a cancelled drop, and may not have reached this one. Rejects: `WrongStatus`.
fn ensure_drop_goes_on(tx: &mut Tx, order: &Order) -> Result<(), ApplyError> {
    let is_cancelled = drops::get_cached(tx, order.drop_id)?.is_some_and(|drop| drop.phase == Phase::Cancelled);
    ensure(!is_cancelled, Rejection::WrongStatus { status: Status::Cancelled })
}

/// Completes a new refund of such a payment. The caller stores the payment, and ends the order or reports the refund.
pub(super) fn record_refund(tx: &mut Tx, entry: &Entry, order: &Order, refund: &mut Refund) -> Result<(), FatalError> {
    refund.refund_id = Some(OUTSIDE.to_owned());
    refund.done_at = Some(entry.now);
    orders::record_refund(tx, order, refund.amount)
}
