//! A seller brings a paid order to the rates that its drop has now, also after its delivery. Since state version 7.

use minicbor::{Decode, Encode};

use super::corrections::{self, own_order};
use super::move_parcel::kept_tax;
use super::{CorrectionKind, MoveQuote, Rejection, Reply};
use crate::drops::{self, Drop};
use crate::error::ensure;
use crate::orders::{self, BillTerms, Goods, Order, Parcel, PostageRates, Status};
use crate::payments::{self, Move, Payment};
use crate::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, OrderId, View};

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
        let postage = corrected_postage(view, &drop, order, &payment, rates)?;
        if let Some(moved) = Move::at_current_rates(&drop, order, &payment, postage, refunds) {
            quote.tax_difference = kept_tax(&drop, &moved.order, &moved.payment) - kept_tax(&drop, order, &payment);
            quote.moves.push(moved);
        }
        Ok(quote)
    }
}

/// The postage that the buyer should be left paying. It never rises, since it would then use up tax that is owed to them.
/// Shipping that was refunded counts towards a lower postage.
fn corrected_postage(
    view: &dyn View,
    drop: &Drop,
    order: &Order,
    payment: &Payment,
    rates: Option<PostageRates>,
) -> Result<u64, FatalError> {
    let paid = order.bill(drop);
    let kept = payments::kept_postage(order, payment);
    let (Some(old_rates), Some(new_rates)) = (paid.terms.postage, rates) else { return Ok(kept) };

    let others = OtherGoods::read(view, order)?;
    let mut goods = order.goods_in(drop);
    let old = others.postage_of(&order.goods_on(&paid), old_rates);
    let new = others.postage_of(&goods, new_rates);
    if new >= old {
        return Ok(kept);
    }

    for (goods, line) in goods.iter_mut().zip(order.lines()) {
        goods.parcel_units = goods.parcel_units.min(line.units_left());
    }
    let share_of_refunded_units = new.saturating_sub(others.postage_of(&goods, new_rates));
    let refunded_share = share_of_refunded_units.min(paid.postage().saturating_sub(kept));
    // What was paid beyond the old rates has another cause, such as a move without a refund.
    let beyond_rates = kept.saturating_sub(old);
    Ok(kept.min(new - refunded_share + beyond_rates))
}

/// What the orders have bought that joined a parcel before and after one of them, whether or not it was shipped.
#[derive(Default)]
struct OtherGoods {
    earlier: Vec<Goods>,
    later: Vec<Goods>,
}

impl OtherGoods {
    fn read(view: &dyn View, order: &Order) -> Result<Self, FatalError> {
        let mut others = OtherGoods::default();
        let mut is_later = false;
        for member in Parcel::of(view, order)?.map(|parcel| parcel.orders).unwrap_or_default() {
            if member.id == order.id {
                is_later = true;
            } else if let Some(other) = orders::get(view, member.id)?
                && other.status == Status::Confirmed
                && let Some(drop) = drops::get(view, other.drop_id)?
            {
                let goods = if is_later { &mut others.later } else { &mut others.earlier };
                goods.extend(other.goods_in(&drop));
            }
        }
        Ok(others)
    }

    /// What these goods add to the earlier ones, or nothing if the whole parcel is free.
    fn postage_of(&self, goods: &[Goods], rates: PostageRates) -> u64 {
        let mut parcel = [self.earlier.as_slice(), goods].concat();
        let added = rates.of_parcel(&parcel).saturating_sub(rates.of_parcel(&self.earlier));
        parcel.extend_from_slice(&self.later);
        added.min(rates.of_parcel(goods)).min(rates.of_parcel(&parcel))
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
