//! Payments on creators' own accounts, and the platform's fee of any payment.

use super::{Event, Payment, Refund, RefundOutcome, Stage, table};
use crate::books::connect::{self, Account, Settlement};
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::Order;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::{ApplyError, Entry, FatalError, Money, OrderId, View};

impl Payment {
    /// The creator's account that is charged; `None` for the shop's own.
    pub fn account(&self) -> Option<&str> {
        self.settlement.as_ref()?.stripe_account.as_deref()
    }

    /// The platform's fee if the payment is charged, in minor units. Added tax is not the creator's, so it has no fee.
    pub fn fee(&self) -> u64 {
        let before_tax = Money { amount: self.amount.amount - self.added_tax.unwrap_or(0), ..self.amount };
        self.settlement.as_ref().map_or(0, |settlement| settlement.fee(before_tax))
    }

    /// The part of the fee that refunds of this amount return.
    pub(crate) fn fee_for(&self, refunded: u64) -> u64 {
        connect::fee_share(self.fee(), refunded, self.amount.amount)
    }

    /// The outcome of a completed refund, of which `manual_amount` was made in the gateway's dashboard. That matters only
    /// on a creator's account.
    pub fn refund_outcome(&self, refund_id: String, manual_amount: u64) -> RefundOutcome {
        match self.account().is_some() && manual_amount > 0 {
            true => RefundOutcome::DoneManually { refund_id, amount: manual_amount },
            false => RefundOutcome::Done { refund_id },
        }
    }
}

impl Refund {
    /// The completed part that returns its share of the fee. Lost disputes and the creator's own refunds return none.
    pub(crate) fn amount_with_fee(&self) -> u64 {
        match self.done_at.is_some() && !self.is_by_bank() {
            true => self.amount.saturating_sub(self.manual_amount.unwrap_or(0)),
            false => 0,
        }
    }
}

/// The settlement of an order's payment. Rejects: `connect::SellerUnavailable`.
pub(super) fn settlement_of(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<Option<Box<Settlement>>, ApplyError> {
    if order.amount().amount == 0 {
        return Ok(None);
    }
    let settlement = drops::get_cached(tx, order.drop_id)?.and_then(|drop| drop.settlement.clone());
    if let Some(account_id) = settlement.as_ref().and_then(|settlement| settlement.stripe_account.as_deref()) {
        connect::note_payment(tx, entry, account_id)?;
    }
    Ok(settlement)
}

/// Pauses the drops of an account that is not active. Emits `Paused` for each, and `AccountProblem` if `tell_creator`.
pub(crate) fn on_account_problem(
    tx: &mut Tx,
    entry: &Entry,
    account: &Account,
    tell_creator: bool,
) -> Result<(), FatalError> {
    if !account.is_active() {
        drops::pause_on_account(tx, entry, &account.id)?;
    }
    if tell_creator {
        tx.emit(Event::AccountProblem { creator_id: account.creator_id });
    }
    Ok(())
}

fn account_prefix(account_id: &str) -> Vec<u8> {
    key(keys::DIRECT_REFUND_OPEN, &[account_id.as_bytes(), &[0]])
}

fn refunding_key(payment: &Payment) -> Option<Vec<u8>> {
    let account_id = payment.account().filter(|_| payment.stage == Stage::Charged && payment.needs_gateway())?;
    Some([&account_prefix(account_id)[..], &payment.order_id.bytes()].concat())
}

/// Updates the index of payments with open refunds by account.
pub(super) fn index(tx: &mut Tx, payment: &Payment, before: Option<&Payment>) {
    match (before.and_then(refunding_key), refunding_key(payment)) {
        (None, Some(row)) => tx.put_empty(row),
        (Some(row), None) => tx.delete(row),
        _ => {}
    }
}

/// At most `limit` payments with open refunds on a creator's account, oldest order first.
pub fn refunding_on_account(view: &dyn View, account_id: &str, limit: usize) -> Result<Vec<Payment>, FatalError> {
    let prefix = account_prefix(account_id);
    let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, limit)?;
    let ids = rows.iter().filter_map(|(row, _)| keys::id_at(row, prefix.len())).map(OrderId::from_bytes);
    ids.filter_map(|id| table::get(view, id).transpose()).collect()
}
