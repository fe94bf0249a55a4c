//! What earnings need to know and the row of a payment does not keep: when its money moved, and whether it was real.
//!
//! Earnings are summed by day, so most payments need no row here.

use minicbor::{Decode, Encode};

use super::{Gateway, GatewayMode, Payment, Refund, ShopGateway};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::values::time::Rewind;
use crate::{Entry, FatalError, Feature, OrderId, Timestamp, View};

/// The stored row.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct PaymentHistory {
    /// Absent if it was charged on the day on which it was started.
    #[n(0)]
    pub charged_at: Option<Timestamp>,
    /// Refunds that were completed, and failed on a later day.
    #[n(1)]
    pub failed_refunds: Vec<FailedRefund>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct FailedRefund {
    /// The refund as it was when it was completed.
    #[n(0)]
    pub refund: Refund,
    #[n(1)]
    pub failed_at: Timestamp,
}

fn history_key(id: OrderId) -> [u8; 17] {
    keys::of_id(keys::PAYMENT_HISTORY, id.bytes())
}

/// The history of the payment of an order; empty if nothing was recorded.
pub fn history(view: &dyn View, id: OrderId) -> Result<PaymentHistory, FatalError> {
    Ok(rows::read_row(view, &history_key(id), "the history of a payment")?.unwrap_or_default())
}

/// Records that a payment is charged now, so that the sale does not count for a day that is over.
pub(super) fn record_charge(tx: &mut Tx, entry: &Entry, payment: &Payment) -> Result<(), FatalError> {
    if !tx.has(Feature::Earnings) {
        return Ok(());
    }

    if payment.started_at.day() != entry.now.day() {
        let history = PaymentHistory { charged_at: Some(entry.now), failed_refunds: Vec::new() };
        tx.put(history_key(payment.order_id), &history);
    }
    Ok(())
}

/// Records that a completed refund has failed now. Its retry overwrites the time at which it was completed.
pub(super) fn record_failed_refund(tx: &mut Tx, entry: &Entry, id: OrderId, refund: &Refund) -> Result<(), FatalError> {
    if !tx.has(Feature::Earnings) {
        return Ok(());
    }

    if refund.done_at.is_some_and(|at| at.day() != entry.now.day()) {
        let mut history = history(tx, id)?;
        history.failed_refunds.push(FailedRefund { refund: refund.clone(), failed_at: entry.now });
        tx.put(history_key(id), &history);
    }
    Ok(())
}

/// The modes in which the shop has used Stripe, each with the time since when, oldest first.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StripeModes(Vec<(Timestamp, GatewayMode)>);

impl StripeModes {
    pub fn read(view: &dyn View) -> Result<Self, FatalError> {
        let rows = view.scan(&[keys::STRIPE_MODE], &[keys::STRIPE_MODE + 1], ScanOrder::Forward, usize::MAX)?;
        let modes = rows.iter().map(|(row, bytes)| {
            let since = keys::u64_at(row, 1);
            let since = since.ok_or_else(|| FatalError::new("reading Stripe's modes", "a key without a time"))?;
            Ok((Timestamp(since), codec::decode(bytes, "a mode of Stripe")?))
        });
        modes.collect::<Result<_, FatalError>>().map(StripeModes)
    }

    /// Whether a payment was made with real money. One from before the first record is assumed to have its mode.
    /// Money that was paid outside the shop is real, since a shop that takes no other never has a live gateway.
    pub fn is_live(&self, payment: &Payment) -> bool {
        if payment.is_outside() {
            return true;
        }

        let before = self.0.partition_point(|(since, _)| *since <= payment.started_at);
        let mode = self.0.get(before.saturating_sub(1)).map(|(_, mode)| *mode);
        payment.gateway == Gateway::Stripe && mode == Some(GatewayMode::StripeLive)
    }

    /// Whether the first recorded mode is the live one.
    pub fn is_first_live(&self) -> bool {
        self.0.first().is_some_and(|(_, mode)| *mode == GatewayMode::StripeLive)
    }

    /// Whether [`is_live`](Self::is_live) is an assumption.
    pub fn is_assumed(&self, payment: &Payment) -> bool {
        payment.gateway == Gateway::Stripe && self.0.first().is_none_or(|(since, _)| payment.started_at < *since)
    }
}

/// Tells the payments with test money from the others, in a shop that takes real money now.
pub struct Rehearsals(Option<StripeModes>);

impl Rehearsals {
    pub fn read(view: &dyn View) -> Result<Self, FatalError> {
        let is_live = super::shop_gateway(view)?.is_some_and(|shop| shop.mode == GatewayMode::StripeLive);
        Ok(Rehearsals(is_live.then(|| StripeModes::read(view)).transpose()?))
    }

    /// Whether the shop takes real money now. Otherwise no payment is one.
    pub fn are_possible(&self) -> bool {
        self.0.is_some()
    }

    /// Whether a payment is known to have moved no money, although its order has a price.
    pub fn has(&self, payment: &Payment) -> bool {
        let is_test = |modes: &StripeModes| !modes.is_live(payment) && !modes.is_assumed(payment);
        payment.amount.amount > 0 && self.0.as_ref().is_some_and(is_test)
    }

    /// The same for the payment of an order.
    pub fn has_order(&self, view: &dyn View, id: OrderId) -> Result<bool, FatalError> {
        Ok(self.0.is_some() && super::get(view, id)?.is_some_and(|payment| self.has(&payment)))
    }
}

/// Records the shop's mode if it is a new one of Stripe. A mode that is only presumed, and that no node has, is left out.
pub(super) fn record_mode(tx: &mut Tx, entry: &Entry, shop: &ShopGateway) -> Result<(), FatalError> {
    if shop.mode == GatewayMode::Sandbox || shop.nodes.iter().all(|node| node.mode != shop.mode) {
        return Ok(());
    }
    let newest = rows::rows_before(tx, &[keys::STRIPE_MODE], None, 1)?.pop();
    let newest: Option<GatewayMode> = newest.map(|(_, bytes)| codec::decode(&bytes, "a mode of Stripe")).transpose()?;
    if newest != Some(shop.mode) {
        tx.put(key(keys::STRIPE_MODE, &[&entry.now.0.to_be_bytes()]), &shop.mode);
    }
    Ok(())
}

/// Makes the newest mode apply from now on, if the time is set back to before it began.
pub(crate) fn rewind_modes(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    let row = |since: Timestamp| key(keys::STRIPE_MODE, &[&since.0.to_be_bytes()]);
    for (since, mode) in StripeModes::read(tx)?.0.into_iter().filter(|(since, _)| *since > rewind.to) {
        tx.delete(row(since));
        tx.put(row(rewind.to), &mode);
    }
    Ok(())
}
