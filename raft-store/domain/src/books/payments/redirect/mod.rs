//! Payments that the buyer approves at a bank or in an app.
//!
//! They pass through the stages of a card with 3-D Secure. What differs is that the buyer gets more time, and that
//! coming back without an approval is not held against anybody. The type of a method is always the gateway's word.

use minicbor::{Decode, Encode};

use super::cancel::{begin_cancelling, cancel_unpaid};
use super::{
    AMOUNT_OUT_OF_RANGE, CARD_REQUIRED, CancelReason, Event, LeftPayment, METHOD_NOT_OFFERED, Method, Methods, Outcome,
    PayAnotherWay, Payment, PaymentTerms, Rejection, Reply, Stage, offered_methods, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders::{Order, Status};
use crate::selling::{drops, orders};
use crate::values::payment_method::Unfit;
use crate::{ApplyError, Entry, FatalError, Feature, MINUTE_MS, Timestamp};

/// The time that a buyer gets at the bank, once for each order.
pub const REDIRECT_MS: u64 = 15 * MINUTE_MS;
/// The time that is always left for asking the gateway once more before the units are released.
const LAST_CALL_MS: u64 = 5_000;
/// The longest URL to which a bank returns the buyer, in bytes.
pub const RETURN_URL_MAX: usize = 2_048;
/// The decline code of a redirect that the buyer gave up, that timed out, or that the bank refused.
pub const NOT_APPROVED: &str = "not_approved";
/// The decline code after [`PayAnotherWay`].
pub const METHOD_CHANGED: &str = "method_changed";

/// What a payment keeps if its order could be paid with more than cards.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct MethodChoice {
    /// What the drop offered when the payment began.
    #[n(0)]
    pub offered: Methods,
    /// A card, until the gateway says otherwise.
    #[n(1)]
    pub method: Method,
    #[n(2)]
    pub return_url: Option<String>,
    /// Whether the order has got its time for a redirect.
    #[n(3)]
    pub had_redirect: bool,
    /// The order's cancelled redirects, oldest first. The limit on its attempts bounds their number.
    #[n(4)]
    pub left: Vec<LeftPayment>,
    /// The methods that the buyer's payment form had. This is the client's word, and allows none that is not offered.
    #[n(5)]
    pub listed: Option<Methods>,
    /// Whether Stripe leaves out those of `listed` that do not fit.
    #[n(6)]
    pub filters_list: Option<bool>,
}

/// What the buyer's browser has to do next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Action<'a> {
    /// Go to this URL, which is a path of the shop for the sandbox's bank.
    Redirect(&'a str),
    /// Give this secret to Stripe's script.
    Script(&'a str),
}

impl Payment {
    /// The type of its method. It is known once the payment was created at the gateway.
    pub fn method_type(&self) -> Method {
        self.choice.as_ref().map_or(Method::Card, |choice| choice.method)
    }

    pub fn has_redirect(&self) -> bool {
        self.method_type().has_redirect()
    }

    /// What its drop offered when it began.
    pub fn offered(&self) -> Methods {
        self.choice.as_ref().map_or(Methods::CARDS, |choice| choice.offered)
    }

    /// The list for its intent. Stripe refuses even a card if that differs from the list of the payment form, or has a
    /// method that does not fit. So without a form's list, it has nothing that the buyer does not use.
    pub fn listed(&self) -> Methods {
        let of_form = self.choice.as_ref().and_then(|choice| choice.listed);
        of_form.unwrap_or_else(|| Methods::from_iter([self.method_type()]))
    }

    /// Whether Stripe decides which of the listed methods fit the payment.
    pub fn filters_list(&self) -> bool {
        self.listed() != Methods::CARDS && self.choice.as_ref().is_some_and(|choice| choice.filters_list == Some(true))
    }

    /// Whether a method may pay it. Stripe knows its own limits better than the shop's table does.
    pub fn check_method(&self, method: Method) -> Result<(), Unfit> {
        if self.filters_list() && self.offered().contains(method) {
            return Ok(());
        }
        self.offered().check(method, self.amount)
    }

    /// Where the bank sends the buyer afterwards.
    pub fn return_url(&self) -> Option<&str> {
        self.choice.as_ref()?.return_url.as_deref()
    }

    pub fn action(&self) -> Option<Action<'_>> {
        let action = self.next_action.as_deref()?;
        if self.stage != Stage::RequiresAction || action.is_empty() {
            return None;
        }

        let is_url = action.starts_with("http") || action.starts_with('/');
        Some(if is_url { Action::Redirect(action) } else { Action::Script(action) })
    }
}

/// The choice of a new payment, with what the order's earlier ones have left.
pub(super) fn new_choice(
    tx: &mut Tx,
    order: &Order,
    terms: &PaymentTerms,
    before: Option<&Payment>,
) -> Result<Option<Box<MethodChoice>>, FatalError> {
    if !tx.has(Feature::PaymentMethods) {
        return Ok(None);
    }

    let offered = match drops::get_cached(tx, order.drop_id)? {
        Some(drop) => offered_methods(tx, terms.gateway, &drop)?,
        None => Methods::CARDS,
    };
    let earlier = before.and_then(|before| before.choice.clone());
    if offered == Methods::CARDS && earlier.is_none() && terms.listed.is_none() {
        return Ok(None);
    }

    let mut choice = earlier.unwrap_or_default();
    choice.offered = offered;
    choice.listed = terms.listed;
    choice.filters_list = terms.filters_list.filter(|_| tx.has(Feature::CardsFirst));
    choice.method = Method::Card;
    choice.return_url.clone_from(&terms.return_url);
    Ok(Some(choice))
}

/// Stores what a result of the gateway means for the method and the hold, and returns the result to continue with.
pub(super) fn interpret(
    tx: &mut Tx,
    entry: &Entry,
    order: &mut Order,
    payment: &mut Payment,
    result: Outcome,
) -> Result<Outcome, FatalError> {
    if !tx.has(Feature::PaymentMethods) {
        return Ok(result);
    }

    let is_waiting = matches!(payment.stage, Stage::Confirming | Stage::RequiresAction | Stage::Unknown);
    let is_at_bank = payment.has_redirect() && payment.stage == Stage::RequiresAction;
    let result = match result {
        Outcome::CreatedWithMethod { intent_id, method } if payment.stage == Stage::Creating => {
            match payment.check_method(method) {
                Ok(()) => {
                    update(tx, entry, payment, |payment| payment.choice.get_or_insert_default().method = method);
                    Outcome::Created { intent_id }
                }
                Err(unfit) => Outcome::Refused { code: unfit.code().to_owned() },
            }
        }
        Outcome::ActionRequired { url } if is_waiting && payment.has_redirect() => {
            grant_time(tx, entry, order, payment)?;
            Outcome::ActionRequired { url }
        }
        Outcome::Declined { .. } | Outcome::NotConfirmed | Outcome::Canceled if is_at_bank => {
            Outcome::Declined { code: NOT_APPROVED.to_owned() }
        }
        other => other,
    };

    let keeps_hold = match &result {
        Outcome::Refused { code } => payment.stage == Stage::Creating && is_blameless(code),
        Outcome::Declined { code } => is_waiting && is_blameless(code),
        _ => false,
    };
    if keeps_hold {
        update(tx, entry, payment, |payment| payment.hold_on_decline = Some(true));
    }
    // Any node may learn this, and the buyer cannot try again until the leader has cancelled the intent.
    if keeps_hold && is_at_bank {
        tx.emit(Event::Due { order_id: order.id });
    }
    Ok(result)
}

fn update(tx: &mut Tx, entry: &Entry, payment: &mut Payment, change: impl FnOnce(&mut Payment)) {
    let mut changed = payment.clone();
    change(&mut changed);
    *payment = table::put(tx, entry, changed, Some(payment));
}

/// Whether a decline with this code tells nothing about a card, and so cannot serve to test stolen ones.
pub(super) fn is_blameless(code: &str) -> bool {
    [NOT_APPROVED, METHOD_CHANGED, METHOD_NOT_OFFERED, AMOUNT_OUT_OF_RANGE, CARD_REQUIRED].contains(&code)
}

fn had_redirect(payment: &Payment) -> bool {
    payment.choice.as_ref().is_some_and(|choice| choice.had_redirect)
}

/// Extends the hold for the first redirect of an order.
fn grant_time(tx: &mut Tx, entry: &Entry, order: &mut Order, payment: &mut Payment) -> Result<(), FatalError> {
    if had_redirect(payment) {
        return Ok(());
    }
    update(tx, entry, payment, |payment| payment.choice.get_or_insert_default().had_redirect = true);

    let until = end_of_redirect(tx, entry, order)?;
    orders::extend_hold(tx, entry, order, until);
    Ok(())
}

/// Until when an order may be held for a buyer who leaves now to pay somewhere else.
pub(super) fn end_of_redirect(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<Timestamp, FatalError> {
    // Earlier payments may have extended the hold already, and that time must not come on top.
    let mut latest = order.unpaid_hold_end().after_ms(REDIRECT_MS - LAST_CALL_MS);
    if let Some(for_waiters) = orders::latest_hold_end(tx, entry, order)? {
        latest = latest.min(for_waiters);
    }
    Ok(entry.now.after_ms(REDIRECT_MS).min(latest))
}

/// When the units of an order are released, even if the gateway has not cancelled its payment: after its time for a redirect,
/// or once its network may keep nobody waiting any longer. A charge that comes later is refunded.
pub(super) fn latest_release(
    tx: &mut Tx,
    entry: &Entry,
    order: &Order,
    payment: &Payment,
) -> Result<Option<Timestamp>, FatalError> {
    let mut ends = Vec::new();
    if had_redirect(payment) {
        ends.push(order.unpaid_hold_end().after_ms(REDIRECT_MS));
    }
    if tx.has(Feature::BoundedPayments) {
        ends.extend(orders::latest_hold_end(tx, entry, order)?);
    }

    let last_call = order.held_until().after_ms(LAST_CALL_MS);
    Ok(ends.into_iter().min().map(|end| end.max(last_call)))
}

/// Cancels a redirect and keeps the hold. The gateway is asked first, since the buyer may have approved it. Idempotent.
///
/// Rejects, in this order: `NotFound` (also for other buyers), `WrongStatus`. Emits `Due`.
pub(super) fn pay_another_way(tx: &mut Tx, entry: &Entry, command: PayAnotherWay) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::PaymentMethods), Rejection::NotFound)?;
    let order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    ensure(order.buyer_id == command.buyer_id, Rejection::NotFound)?;
    let status = order.status;
    let before = table::get(tx, order.id)?.ok_or(Rejection::WrongStatus { status })?;
    if status == Status::Reserved || before.stage == Stage::Cancelling {
        return Ok(Reply::Changed(order, before.into()));
    }
    // With a card, this would hide a decline from the count.
    ensure(status == Status::Paying && before.has_redirect(), Rejection::WrongStatus { status })?;

    // No rejections from here on.
    let payment = call_back(tx, entry, &order, before, METHOD_CHANGED)?;
    Ok(Reply::Changed(order, payment.into()))
}

/// Stops the payment of an order whose goods were taken down. A buyer at a bank keeps the hold, as do those who have not
/// begun to pay, in case the takedown is a mistake. Any other order is cancelled.
pub(crate) fn stop_payment(tx: &mut Tx, entry: &Entry, order: Order) -> Result<(), FatalError> {
    let before = table::get_existing(tx, &order)?;
    if !before.has_redirect() {
        return cancel_unpaid(tx, entry, order);
    }

    if before.stage != Stage::Cancelling {
        call_back(tx, entry, &order, before, NOT_APPROVED)?;
    }
    Ok(())
}

/// Has the gateway cancel a redirect, after which the order is reserved again. Emits `Due`.
fn call_back(tx: &mut Tx, entry: &Entry, order: &Order, before: Payment, code: &str) -> Result<Payment, FatalError> {
    let mut payment = begin_cancelling(tx, entry, order, before.clone(), CancelReason::Declined)?;
    payment.decline_code = Some(code.to_owned());
    payment.hold_on_decline = Some(true);
    tx.emit(Event::Due { order_id: order.id });
    Ok(table::put(tx, entry, payment, Some(&before)))
}

#[cfg(test)]
mod tests;
