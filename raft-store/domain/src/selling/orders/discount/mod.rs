//! The discount code of an order.
//!
//! A reserved order keeps the code that its buyer wants, and has a use of it only while it applies. That is decided again
//! whenever the order is billed, read for its checkout, or paid. A code that has taken nothing off leaves a paid order.

mod version_9;

use super::billing::{self, Terms};
use super::{Event, Goods, Order, Rejection, SetDiscountCode, Status, parcel_share, summary, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims::{Digest, Sources};
use crate::selling::discounts::{self, AppliedCode, Benefit, CodeStatus, CodeTerms, Customer, Obstacle, Standing};
use crate::selling::drops::{self, Drop};
use crate::values::money::{amount_step, apportion, rounded_share};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, Money, Timestamp, View};

/// Gives a reserved order a code in place of the one that it has, or removes that. The hold ends when it would have.
/// Repeating the command changes nothing.
///
/// Rejects, in this order: `NotFound` (also for other buyers), `WrongStatus`, `HoldOver`, `discounts::Unknown`, and, unless the
/// code is to be kept, its [`Obstacle`]. Emits `Changed`.
pub(super) fn set_code(tx: &mut Tx, entry: &Entry, command: SetDiscountCode) -> Result<Order, ApplyError> {
    let SetDiscountCode { order_id, buyer_id, word, is_kept, networks } = command;
    let mut order = table::get(tx, order_id)?.filter(|order| order.buyer_id == buyer_id).ok_or(Rejection::NotFound)?;
    ensure(order.status == Status::Reserved, Rejection::WrongStatus { status: order.status })?;
    ensure(order.held_until() > entry.now, Rejection::HoldOver)?;
    let drop = drops::get_cached(tx, order.drop_id)?.ok_or(Rejection::NotFound)?;

    let before = order.clone();
    match word {
        None => remove_code(tx, &mut order)?,
        Some(word) if tx.has(Feature::WantedCodes) => {
            want_code(tx, entry, &drop, &mut order, &word, networks.map(|networks| *networks))?;
            if is_kept != Some(true) {
                ensure_code_applies(&order)?;
            }
        }
        Some(word) => version_9::give_code(tx, entry, &drop, &mut order, &word)?,
    }

    if before.discount.is_none() && order.discount.is_none() {
        return Ok(before);
    }
    billing::update(tx, entry, &mut order, Terms::Kept)?;
    if order == before {
        return Ok(before);
    }

    order.version = entry.index;
    table::put(tx, &order);
    tx.emit(Event::Changed(summary(&order)));
    Ok(order)
}

/// Rejects: `discounts::Unknown`.
fn want_code(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    order: &mut Order,
    word: &str,
    networks: Option<Sources>,
) -> Result<(), ApplyError> {
    let code = discounts::with_word(tx, drop.creator_id, word)?.ok_or(discounts::Rejection::Unknown)?;

    // An order keeps the use that it has, even if its buyer has moved to a network that has its share.
    let has_use = order.discount.as_ref().is_some_and(|applied| applied.id == code.id && applied.has_use());
    if !has_use {
        remove_code(tx, order)?;
        let standing = Some(Standing { networks, ..Standing::default() });
        order.discount = Some(Box::new(AppliedCode { standing, ..discounts::wanted(&code) }));
    }

    let obstacle = find_obstacle(tx, drop, order, has_use, entry.now)?;
    Ok(count_use(tx, order, has_use, obstacle)?)
}

fn ensure_code_applies(order: &Order) -> Result<(), ApplyError> {
    if let Some(applied) = &order.discount
        && let Some(obstacle) = applied.obstacle()
    {
        return Err(obstacle.rejection(&applied.terms).into());
    }
    Ok(())
}

/// Why the code of a reserved order does not apply now. What is final comes first, so that nobody waits or adds items in vain.
fn find_obstacle(
    view: &dyn View,
    drop: &Drop,
    order: &Order,
    has_use: bool,
    now: Timestamp,
) -> Result<Option<Obstacle>, FatalError> {
    let Some(applied) = &order.discount else { return Ok(None) };
    let code = discounts::get(view, applied.creator_id, applied.id)?;
    let Some(code) = code.filter(|code| code.status(now) != CodeStatus::Ended) else {
        return Ok(Some(Obstacle::Ended));
    };
    if code.is_paused {
        return Ok(Some(Obstacle::Paused));
    }

    if !has_use {
        if let Some(obstacle) = discounts::obstacle_in_drop(&code.terms, drop) {
            return Ok(Some(obstacle));
        }
        if code.status(now) == CodeStatus::UsedUp {
            return Ok(Some(Obstacle::UsedUp));
        }
    }
    if Customer::read(view, &code, order.buyer_id)?.has_used(view, &code)? {
        return Ok(Some(Obstacle::AlreadyUsed));
    }

    if let Some(obstacle) = cart_obstacle(order, &code.terms) {
        return Ok(Some(obstacle));
    }
    if has_use {
        return Ok(None);
    }
    discounts::obstacle_for_buyer(view, &code, applied, order.buyer_id, now)
}

/// Why a code takes nothing off the lines of an order.
fn cart_obstacle(order: &Order, terms: &CodeTerms) -> Option<Obstacle> {
    let subtotal = order.subtotal().amount;
    let has_cost = if terms.benefit == Benefit::FreeShipping { order.has_physical_items() } else { subtotal > 0 };
    if !has_cost {
        return Some(Obstacle::NothingToReduce);
    }
    if terms.missing_for_minimum(subtotal) > 0 {
        return Some(Obstacle::BelowMinimum);
    }
    None
}

/// Notes what stands in the way of the code, and takes or gives back its use. The caller bills and stores the order.
fn count_use(tx: &mut Tx, order: &mut Order, has_use: bool, obstacle: Option<Obstacle>) -> Result<(), FatalError> {
    let Some(applied) = order.discount.as_deref_mut() else { return Ok(()) };
    if has_use && obstacle.is_some() {
        discounts::release_use(tx, applied)?;
    }

    applied.set_obstacle(obstacle);
    if !has_use && obstacle.is_none() {
        discounts::hold_use(tx, applied, order.buyer_id)?;
    }
    Ok(())
}

/// Decides whether the code applies to a reserved order that is about to be billed.
///
/// An order that has a use loses it here only by its own lines. That the code has ended is left to the payment, or a client
/// that names no expected amount would be charged the full price unawares.
pub(super) fn follow_cart(tx: &mut Tx, entry: &Entry, drop: &Drop, order: &mut Order) -> Result<(), FatalError> {
    let Some(applied) = &order.discount else { return Ok(()) };
    if !tx.has(Feature::WantedCodes) {
        return Ok(());
    }

    let has_use = applied.has_use();
    let obstacle =
        if has_use { cart_obstacle(order, &applied.terms) } else { find_obstacle(tx, drop, order, false, entry.now)? };
    count_use(tx, order, has_use, obstacle)
}

/// An order as a payment would find it now: its code may have ended, or a use may have come free. Nothing is counted.
pub fn with_code_reviewed(view: &dyn View, order: &Order, now: Timestamp) -> Result<Order, FatalError> {
    let mut reviewed = order.clone();
    let Some(applied) = &order.discount else { return Ok(reviewed) };
    if order.status != Status::Reserved || !Feature::WantedCodes.is_active(view)? {
        return Ok(reviewed);
    }
    let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(reviewed) };

    let obstacle = find_obstacle(view, &drop, order, applied.has_use(), now)?;
    if obstacle != applied.obstacle()
        && let Some(changed) = &mut reviewed.discount
    {
        changed.set_obstacle(obstacle);
    }

    // Billing an order without a delivery gives it the drop's current terms, so that is done only if it must be.
    if obstacle.is_none() != applied.has_use() {
        reviewed.update_bill(&drop, Terms::Kept, &parcel_share(view, order)?);
    }
    Ok(reviewed)
}

/// Decides whether the code applies to an order whose payment begins. The total may fall, but it rises only to the one that
/// is `expected`. The caller stores the order.
///
/// Rejects: the [`Obstacle`].
pub(crate) fn review_code(
    tx: &mut Tx,
    entry: &Entry,
    order: &mut Order,
    expected: Option<u64>,
) -> Result<(), ApplyError> {
    let Some(applied) = &order.discount else { return Ok(()) };
    if !tx.has(Feature::WantedCodes) {
        return Ok(());
    }

    let has_use = applied.has_use();
    let reviewed = with_code_reviewed(tx, order, entry.now)?;
    let total = reviewed.amount().amount;
    if total > order.amount().amount && expected != Some(total) {
        ensure_code_applies(&reviewed)?;
    }

    // Free shipping for an order that pays none must not cost a use.
    let mut obstacle = reviewed.discount.as_ref().and_then(|applied| applied.obstacle());
    if obstacle.is_none() && !reviewed.has_discount() {
        obstacle = Some(Obstacle::NothingToReduce);
    }

    *order = reviewed;
    if has_use && obstacle.is_none() {
        return Ok(());
    }

    // The review has changed no count, so the code starts from the use that it had.
    if has_use && let Some(applied) = &mut order.discount {
        applied.set_obstacle(None);
    }
    Ok(count_use(tx, order, has_use, obstacle)?)
}

/// Like [`review_code`], for an order whose buyer has paid already. Unless she has paid another total than the order has, its
/// code stands as it was billed, even if it has ended since. The caller stores the order.
///
/// Rejects: the [`Obstacle`].
pub(crate) fn settle_code(tx: &mut Tx, entry: &Entry, order: &mut Order, paid: Option<u64>) -> Result<(), ApplyError> {
    if paid.is_some_and(|paid| paid != order.amount().amount) {
        return review_code(tx, entry, order, paid);
    }
    let Some(applied) = order.discount.as_ref().filter(|applied| applied.has_use()) else { return Ok(()) };

    // Free shipping for an order that pays none must not cost a use.
    if !order.has_discount() {
        return Ok(count_use(tx, order, true, Some(Obstacle::NothingToReduce))?);
    }

    let Some(code) = discounts::get(tx, applied.creator_id, applied.id)? else { return Ok(()) };
    if Customer::read(tx, &code, order.buyer_id)?.has_used(tx, &code)? {
        return Err(Obstacle::AlreadyUsed.rejection(&applied.terms).into());
    }
    Ok(())
}

/// Gives an order that is held again the use that its expiry has released. The caller stores the order.
///
/// Rejects: the [`Obstacle`].
pub(super) fn take_use_again(tx: &mut Tx, entry: &Entry, drop: &Drop, order: &mut Order) -> Result<(), ApplyError> {
    if !order.has_discount() {
        order.discount = None;
        return Ok(());
    }

    let obstacle = find_obstacle(tx, drop, order, false, entry.now)?;
    count_use(tx, order, false, obstacle)?;
    ensure_code_applies(order)
}

/// Takes the code from a reserved order. The caller bills and stores the order.
pub(super) fn remove_code(tx: &mut Tx, order: &mut Order) -> Result<(), FatalError> {
    match order.discount.take() {
        Some(mut applied) => discounts::release_use(tx, &mut applied),
        None => Ok(()),
    }
}

/// Decides whether the code of a reserved order applies to its new buyer, and stores the order.
pub(super) fn follow_buyer(tx: &mut Tx, entry: &Entry, drop: &Drop, order: &mut Order) -> Result<(), FatalError> {
    let Some(applied) = order.discount.as_deref_mut() else { return Ok(()) };
    if !tx.has(Feature::WantedCodes) {
        return Ok(());
    }

    let had_use = applied.has_use();
    discounts::release_use(tx, applied)?;
    let obstacle = find_obstacle(tx, drop, order, false, entry.now)?;
    count_use(tx, order, false, obstacle)?;

    if obstacle.is_none() != had_use {
        billing::update(tx, entry, order, Terms::Kept)?;
    }
    table::put(tx, order);
    Ok(())
}

/// Counts the customer of an order whose payment begins, after its [review](review_code). The caller stores the order.
///
/// Rejects: `discounts::EmailNotVerified`.
pub(crate) fn claim_code(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), ApplyError> {
    if !tx.has(Feature::WantedCodes) {
        return version_9::claim_code(tx, entry, order);
    }
    claim_customer(tx, order)
}

fn claim_customer(tx: &mut Tx, order: &mut Order) -> Result<(), ApplyError> {
    let is_free = order.amount().amount == 0;
    let Some(applied) = order.discount.as_deref_mut().filter(|applied| applied.has_use()) else { return Ok(()) };
    let Some(code) = discounts::get(tx, applied.creator_id, applied.id)? else { return Ok(()) };

    // Without a payment, a made-up address would be enough to take the goods.
    if is_free {
        ensure(accounts::confirmed_email(tx, order.buyer_id)?.is_some(), discounts::Rejection::EmailNotVerified)?;
    }

    applied.customers = Customer::read(tx, &code, order.buyer_id)?.claim(tx, &code)?;
    Ok(())
}

/// Counts the use of an order that is being confirmed. The caller stores the order.
pub(super) fn count_payment(tx: &mut Tx, order: &mut Order) -> Result<(), FatalError> {
    order.discount.take_if(|applied| !applied.has_use());
    let Some(applied) = &mut order.discount else { return Ok(()) };

    applied.forget_networks();
    discounts::count_payment(tx, applied)
}

/// Gives back the use of a confirmed order that is refunded in full before its buyer has any of it. The caller stores the
/// order.
pub(super) fn return_use(tx: &mut Tx, order: &mut Order) -> Result<(), FatalError> {
    if order.status != Status::Confirmed || order.is_handed_over() || !tx.has(Feature::WantedCodes) {
        return Ok(());
    }

    let Some(applied) = &mut order.discount else { return Ok(()) };
    discounts::return_use(tx, applied, order.buyer_id)
}

/// Counts the use of an order that is confirmed again, if its refund had returned that. The caller stores the order.
pub(super) fn count_again(tx: &mut Tx, order: &mut Order) -> Result<(), FatalError> {
    match &mut order.discount {
        Some(applied) if applied.is_returned == Some(true) => discounts::count_again(tx, applied),
        _ => Ok(()),
    }
}

/// Counts the card of a payment against the order's code. Returns `false`, and changes nothing, if it has used the code.
pub(crate) fn claim_card_for_code(tx: &mut Tx, order: &mut Order, card: Digest) -> Result<bool, FatalError> {
    let Some(applied) = order.discount.as_deref_mut().filter(|applied| applied.has_use()) else { return Ok(true) };
    let is_new = discounts::claim_card(tx, applied, card)?;
    if is_new {
        table::put_internal_change(tx, order);
    }
    Ok(is_new)
}

/// Counts the account that a paid order moves to as a customer of its code. The caller stores the order.
pub(super) fn count_new_buyer(tx: &mut Tx, order: &mut Order, account_id: AccountId) -> Result<(), FatalError> {
    let Some(applied) = &mut order.discount else { return Ok(()) };
    let Some(code) = discounts::get(tx, applied.creator_id, applied.id)? else { return Ok(()) };

    let claimed = Customer::read(tx, &code, account_id)?.claim(tx, &code)?;
    if tx.has(Feature::WantedCodes) {
        applied.customers.extend(claimed);
    }
    Ok(())
}

/// Whether a reserved order would cost less without its code in the parcel that it joins. For invariant checks.
pub(crate) fn costs_more_with_code(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(false) };
    if order.code_lowers_free_sum() {
        return Ok(false);
    }

    let share = parcel_share(view, order)?;
    let total = |mut order: Order| {
        order.update_bill(&drop, Terms::Kept, &share);
        order.amount().amount
    };
    Ok(total(order.clone()) > total(Order { discount: None, ..order.clone() }))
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
        self.discount.as_ref().is_some_and(|applied| applied.terms.is_once_per_customer && applied.has_use())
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

    /// Whether it has a code that did not apply when it was last billed.
    pub fn has_waiting_code(&self) -> bool {
        self.discount.as_ref().is_some_and(|applied| applied.obstacle().is_some())
    }

    /// Why its code takes nothing off, as of its bill.
    pub fn code_obstacle(&self) -> Option<Obstacle> {
        let applied = self.discount.as_ref()?;
        if applied.standing.is_some() {
            return applied.obstacle();
        }

        // In state version 9 a cart keeps its use below the minimum.
        let is_below_minimum = applied.terms.missing_for_minimum(self.subtotal().amount) > 0;
        is_below_minimum.then_some(Obstacle::BelowMinimum)
    }

    /// What its code gives, if it applies.
    pub(super) fn benefit(&self) -> Option<Benefit> {
        let applied = self.discount.as_ref()?;
        self.code_obstacle().is_none().then_some(applied.terms.benefit)
    }

    /// Whether it was billed in state version 9, where the sum for free shipping counts what a code leaves of the prices.
    pub(super) fn code_lowers_free_sum(&self) -> bool {
        self.discount.as_ref().is_some_and(|applied| applied.standing.is_none())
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
        goods.discount.amount = share * step;
        goods.discount.units = goods.units;
    }
}
