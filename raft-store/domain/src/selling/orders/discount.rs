//! The discount code of an order. Since state version 9.
//!
//! A reserved order keeps its code while that takes nothing off, as below its minimum, because the cart may grow again. A
//! payment removes such a code, so it uses nothing up.

use super::billing::{self, Terms};
use super::{Event, Goods, LineDiscount, Order, Rejection, SetDiscountCode, Status, summary, table};
use crate::machine::error::ensure;
use crate::machine::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims::Digest;
use crate::selling::discounts::{self, AppliedCode, Benefit, CodeStatus, Customer};
use crate::selling::drops;
use crate::values::money::{amount_step, apportion, rounded_share};
use crate::{AccountId, ApplyError, Entry, FatalError, Money};

/// Gives a reserved order a code in place of the one that it has, or removes that. The hold ends when it would have.
/// Repeating the command changes nothing.
///
/// Rejects, in this order: `NotFound` (also for other buyers), `WrongStatus`, `HoldOver`, as [`discounts::find_for`] does,
/// `discounts::NothingToReduce`, `discounts::BelowMinimum`, `discounts::AlreadyUsed`. Emits `Changed`.
pub(super) fn set_code(tx: &mut Tx, entry: &Entry, command: SetDiscountCode) -> Result<Order, ApplyError> {
    let SetDiscountCode { order_id, buyer_id, word } = command;
    let mut order = table::get(tx, order_id)?.filter(|order| order.buyer_id == buyer_id).ok_or(Rejection::NotFound)?;
    ensure(order.status == Status::Reserved, Rejection::WrongStatus { status: order.status })?;
    ensure(order.held_until() > entry.now, Rejection::HoldOver)?;

    // The use is given back first, since the order may hold the last one of the same code. A rejection rolls that back.
    let before = order.clone();
    remove_code(tx, &mut order)?;
    if let Some(word) = word {
        order.discount = Some(Box::new(hold_code(tx, entry, &order, &word)?));
    }

    if before.discount.is_none() && order.discount.is_none() {
        return Ok(before);
    }
    billing::update(tx, &mut order, Terms::Kept)?;
    if order == before {
        return Ok(before);
    }

    order.version = entry.index;
    table::put(tx, &order);
    tx.emit(Event::Changed(summary(&order)));
    Ok(order)
}

fn hold_code(tx: &mut Tx, entry: &Entry, order: &Order, word: &str) -> Result<AppliedCode, ApplyError> {
    let drop = drops::get_cached(tx, order.drop_id)?.ok_or(Rejection::NotFound)?;
    let code = discounts::find_for(tx, &drop, word, entry.now)?;

    let subtotal = order.subtotal().amount;
    let has_cost = if code.terms.benefit == Benefit::FreeShipping { order.has_physical_items() } else { subtotal > 0 };
    ensure(has_cost, discounts::Rejection::NothingToReduce)?;
    if let Some(minimum) = code.terms.minimum {
        ensure(subtotal >= minimum.amount, discounts::Rejection::BelowMinimum { minimum })?;
    }

    let has_used = Customer::read(tx, &code, order.buyer_id)?.has_used(tx, &code)?;
    ensure(!has_used, discounts::Rejection::AlreadyUsed)?;
    Ok(discounts::hold_use(tx, code))
}

/// Takes the code from a reserved order. The caller bills and stores the order.
pub(super) fn remove_code(tx: &mut Tx, order: &mut Order) -> Result<(), FatalError> {
    match order.discount.take() {
        Some(mut applied) => discounts::release_use(tx, &mut applied),
        None => Ok(()),
    }
}

/// Checks the code of an order whose payment begins, and counts its customer. The caller stores the order.
///
/// Rejects, in this order: `discounts::Ended`, `discounts::AlreadyUsed`, `discounts::EmailNotVerified`.
pub(crate) fn claim_code(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), ApplyError> {
    if !order.has_discount() {
        return Ok(remove_code(tx, order)?);
    }

    let is_free = order.amount().amount == 0;
    let Some(applied) = order.discount.as_deref_mut() else { return Ok(()) };
    let code = discounts::get(tx, applied.creator_id, applied.id)?;
    let code = code.filter(|code| code.status(entry.now) != CodeStatus::Ended).ok_or(discounts::Rejection::Ended)?;

    let customer = Customer::read(tx, &code, order.buyer_id)?;
    ensure(!customer.has_used(tx, &code)?, discounts::Rejection::AlreadyUsed)?;

    // Without a payment, a made-up address would be enough to take the goods.
    if is_free {
        ensure(accounts::confirmed_email(tx, order.buyer_id)?.is_some(), discounts::Rejection::EmailNotVerified)?;
    }

    applied.customers = customer.claim(tx, &code);
    Ok(())
}

/// Counts the card of a payment against the order's code. Returns `false`, and changes nothing, if it has used the code.
pub(crate) fn claim_card_for_code(tx: &mut Tx, order: &mut Order, card: Digest) -> Result<bool, FatalError> {
    let Some(applied) = order.discount.as_deref_mut() else { return Ok(true) };
    let is_new = discounts::claim_card(tx, applied, card)?;
    if is_new {
        table::put_internal_change(tx, order);
    }
    Ok(is_new)
}

/// Counts the account that a paid order moves to as a customer of its code.
pub(super) fn count_new_buyer(tx: &mut Tx, order: &Order, account_id: AccountId) -> Result<(), FatalError> {
    let Some(applied) = &order.discount else { return Ok(()) };
    let Some(code) = discounts::get(tx, applied.creator_id, applied.id)? else { return Ok(()) };
    Customer::read(tx, &code, account_id)?.claim(tx, &code);
    Ok(())
}

impl Order {
    /// Whether it has a code that takes something off.
    pub fn has_discount(&self) -> bool {
        self.discount.is_some() && (self.discount_amount() > 0 || self.has_free_shipping_by_code())
    }

    /// Whether its code has waived its postage. It then pays none at any place, and needs none from other orders.
    pub fn has_free_shipping_by_code(&self) -> bool {
        self.discount.as_ref().is_some_and(|applied| applied.waived_postage > 0)
    }

    /// Whether a card can pay with its code only once.
    pub(crate) fn has_code_once_per_customer(&self) -> bool {
        self.discount.as_ref().is_some_and(|applied| applied.terms.is_once_per_customer)
    }

    /// What its code takes off all lines, in minor units and without added tax.
    pub fn discount_amount(&self) -> u64 {
        self.stored_bill.as_ref().map_or(0, |bill| bill.discount())
    }

    /// What its code takes off one line.
    pub fn discount_of(&self, sku: &str) -> u64 {
        let (Some(_), Some(bill)) = (&self.discount, &self.stored_bill) else { return 0 };
        let billed = self.lines().zip(&bill.lines).find(|(line, _)| line.sku == sku);
        billed.map_or(0, |(_, billed)| billed.charge.discount())
    }

    /// What its code gives, unless its items are below the minimum.
    pub(super) fn benefit(&self) -> Option<Benefit> {
        let terms = &self.discount.as_ref()?.terms;
        (terms.missing_for_minimum(self.subtotal().amount) == 0).then_some(terms.benefit)
    }
}

/// Divides a benefit among goods by their prices, in amounts that the gateway can move. A percentage is rounded half up, once.
pub(super) fn spread(benefit: Option<Benefit>, subtotal: Money, goods: &mut [Goods]) {
    let step = amount_step(subtotal.currency);
    let prices: Vec<u64> = goods.iter().map(|goods| goods.price() / step).collect();
    let whole: u64 = prices.iter().sum();

    let steps = match benefit {
        Some(Benefit::Percent(rate)) => rounded_share(whole, rate.into(), 100_000),
        Some(Benefit::Amount(amount)) => whole.min(amount.amount / step),
        Some(Benefit::FreeShipping) | None => 0,
    };
    for (goods, share) in goods.iter_mut().zip(apportion(steps, &prices)) {
        goods.discount = LineDiscount { amount: share * step, units: goods.units };
    }
}
