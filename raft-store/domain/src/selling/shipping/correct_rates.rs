//! A seller brings a paid order to the rates that its drop has now, also after its delivery.

use minicbor::{Decode, Encode};

use super::corrections::{self, own_order};
use super::move_parcel::kept_tax;
use super::{CorrectionKind, MoveQuote, Rejection, Reply, postage};
use crate::books::payments::{self, Move};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::{self, BillTerms, Order, Status};
use crate::{AccountId, ApplyError, Entry, Feature, OrderId, View};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CorrectRates {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub order_id: OrderId,
    /// The [`MoveQuote::difference`] that the seller has seen.
    #[n(2)]
    pub difference: i64,
    /// Whether the buyer gets back what the order costs less.
    #[n(3)]
    pub refunds: bool,
}

impl MoveQuote {
    /// What one order costs at the current rates of its own place. It has no move if there is nothing to correct.
    pub fn at_current_rates(view: &dyn View, order: &Order, refunds: bool) -> Result<Self, ApplyError> {
        let drop = drops::get(view, order.drop_id)?.ok_or(Rejection::NotFound)?;
        let rates = BillTerms::of(&drop, order.location()).postage;
        // Removing a destination says nothing about its tax.
        let is_served = order.shipping.is_none() || rates.is_some();
        let mut quote = MoveQuote { is_served, moves: Vec::new(), tax_difference: 0 };
        if !is_served || order.status != Status::Confirmed {
            return Ok(quote);
        }

        let Some(payment) = payments::get(view, order.id)? else { return Ok(quote) };
        let postage = if Feature::ParcelBalance.is_active(view)? {
            postage::at_current_rates(view, &drop, order, &payment)?
        } else {
            postage::version_7::corrected_postage(view, &drop, order, &payment, rates)?
        };
        if let Some(moved) = Move::at_current_rates(&drop, order, &payment, postage, refunds) {
            quote.tax_difference = kept_tax(&drop, &moved.order, &moved.payment) - kept_tax(&drop, order, &payment);
            quote.moves.push(moved);
        }
        Ok(quote)
    }
}

/// Changes nothing if there is nothing to correct, so that it can be repeated.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `DifferenceChanged`, `payments::Disputed`,
/// `payments::TooManyRefunds`, `TooManyCorrections`. Emits the events of its refund.
pub(super) fn correct_rates(tx: &mut Tx, entry: &Entry, command: CorrectRates) -> Result<Reply, ApplyError> {
    let CorrectRates { creator_id, order_id, difference, refunds } = command;
    ensure(tx.has(Feature::Bills), Rejection::NotFound)?;
    let order = own_order(tx, creator_id, order_id)?;
    ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;

    let Some(moved) = MoveQuote::at_current_rates(tx, &order, refunds)?.moves.pop() else {
        return Ok(Reply::Corrected);
    };
    ensure(difference == moved.difference, Rejection::DifferenceChanged)?;
    moved.check()?;
    let earlier = corrections::corrections(tx, order_id)?;
    corrections::record(tx, entry, order_id, earlier, CorrectionKind::Rates)?;

    let order = moved.apply(tx, entry)?;
    orders::renew(tx, entry, order);
    Ok(Reply::Corrected)
}
