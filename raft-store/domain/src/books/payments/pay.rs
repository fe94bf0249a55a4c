//! Starting payments, alone or together with the order.

use super::shop_gateway::ensure_accepted;
use super::types::{FREE_METHOD, METHOD_MAX};
use super::{
    Event, Gateway, Pay, Payment, PaymentTerms, PlaceAndPay, RETURN_URL_MAX, Rejection, Reply, Stage, card, redirect,
    report, table,
};
use crate::books::connect::Settlement;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::seller_details::{self, TermsVersion};
use crate::selling::orders;
use crate::selling::orders::{Order, Status};
use crate::{ApplyError, DropId, Entry, FatalError, Feature};

/// Starts the payment of a reserved order and extends its hold. A free order is confirmed at once, and paying for it
/// again returns it.
///
/// Rejects, in this order: `BadMethod`, `NotFound` (also for other buyers), `WrongStatus`, `HoldOver`, `OwnCheckout`,
/// as [`ensure_payable`] does, as [`orders::review_code`] does, `AmountChanged` (if it does not cost `expected`), as [`orders::claim_code`] does,
/// `TermsNotAccepted`, `WrongGateway`, `orders::MailboxLimitReached`.
/// Emits `Paying`, then `Due`; for a free order `Confirmed`.
pub(super) fn pay(tx: &mut Tx, entry: &Entry, command: Pay, expected: Option<u64>) -> Result<Reply, ApplyError> {
    let Pay { order_id, buyer_id, terms } = command;
    ensure(are_valid(&terms), Rejection::BadMethod)?;
    let mut order = orders::get(tx, order_id)?.filter(|order| order.buyer_id == buyer_id).ok_or(Rejection::NotFound)?;
    if order.status == Status::Confirmed
        && order.amount().amount == 0
        && tx.has(Feature::FreeOrders)
        && let Some(payment) = table::get(tx, order.id)?
    {
        return Ok(Reply::Changed(order, payment.into()));
    }
    ensure(order.status == Status::Reserved, Rejection::WrongStatus { status: order.status })?;
    ensure(order.held_until() > entry.now, Rejection::HoldOver)?;
    ensure_shop_charges(tx, &order)?;
    ensure_payable(tx, entry, &order)?;
    orders::review_code(tx, entry, &mut order, expected)?;
    ensure(expected.is_none_or(|amount| amount == order.amount().amount), Rejection::AmountChanged)?;
    // A code that has ended can leave something to pay.
    ensure_shop_charges(tx, &order)?;
    orders::claim_code(tx, entry, &mut order)?;
    ensure(terms_version(tx, order.drop_id)?.admits(terms.accepted_terms), Rejection::TermsNotAccepted)?;
    ensure_accepted(tx, terms.gateway, order.amount().amount)?;
    let settlement = super::direct::settlement_of(tx, entry, &order)?;
    let order = orders::claim_mailbox(tx, entry, order)?;
    // No rejections from here on.
    let (order, payment) = begin_payment(tx, entry, order, terms, settlement)?;
    Ok(Reply::Changed(order, payment.into()))
}

/// Checks what every payment needs, wherever it is made.
///
/// Rejects, in this order: `drops::TakenDown`, `orders::ItemUnavailable`, `AddressRequired`, `SlotRequired`,
/// `orders::ParcelClosed`.
pub(super) fn ensure_payable(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<(), ApplyError> {
    if let Some(drop) = crate::selling::drops::get_cached(tx, order.drop_id)? {
        ensure(!crate::selling::drops::is_stopped(tx, &drop)?, crate::selling::drops::Rejection::TakenDown)?;
        if !drop.item_terms().is_empty() {
            for line in order.lines() {
                ensure(
                    !crate::selling::drops::is_item_stopped(tx, &drop, line.sku)?,
                    orders::Rejection::ItemUnavailable,
                )?;
            }
        }
    }
    ensure(!order.needs_address(), Rejection::AddressRequired)?;
    ensure(has_open_slot(tx, entry, order)?, Rejection::SlotRequired)?;
    orders::ensure_parcel_open(tx, order)
}

/// The shop charges nothing for a drop with a checkout of its own, or a buyer could pay in both. Rejects: `OwnCheckout`.
fn ensure_shop_charges(tx: &mut Tx, order: &Order) -> Result<(), ApplyError> {
    let drop = crate::selling::drops::get_cached(tx, order.drop_id)?;
    let has_own_checkout = drop.is_some_and(|drop| drop.options.checkout_url.is_some());
    ensure(!has_own_checkout || order.amount().amount == 0, Rejection::OwnCheckout)
}

/// The present version of the terms of a drop's seller.
pub(crate) fn terms_version(tx: &mut Tx, drop_id: DropId) -> Result<TermsVersion, FatalError> {
    if !tx.has(Feature::OwnTerms) {
        return Ok(TermsVersion::default());
    }
    match crate::selling::drops::get_cached(tx, drop_id)? {
        Some(drop) => seller_details::terms_version(tx, drop.creator_id),
        None => Ok(TermsVersion::default()),
    }
}

/// The version of the seller's terms that a new payment names.
fn keep_terms(tx: &mut Tx, drop_id: DropId) -> Result<Option<u64>, FatalError> {
    if !tx.has(Feature::OwnTerms) {
        return Ok(None);
    }
    match crate::selling::drops::get_cached(tx, drop_id)? {
        Some(drop) => seller_details::keep_terms(tx, drop.creator_id),
        None => Ok(None),
    }
}

/// Whether an order is not picked up, or has a slot that is not over and that its drop still has.
fn has_open_slot(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<bool, FatalError> {
    let Some(pickup) = &order.pickup else { return Ok(true) };
    let Some(slot) = pickup.slot.filter(|slot| slot.ends_at > entry.now) else { return Ok(false) };
    let drop = crate::selling::drops::get_cached(tx, order.drop_id)?;
    Ok(drop.is_some_and(|drop| drop.pickup().is_some_and(|terms| terms.slots.contains(&slot))))
}

/// Confirms a reserved order that is free. Emits `Confirmed`.
pub(crate) fn confirm_free(tx: &mut Tx, entry: &Entry, order: Order) -> Result<Order, FatalError> {
    debug_assert_eq!(order.amount().amount, 0);
    let (gateway, method) = (Gateway::Sandbox, FREE_METHOD.to_owned());
    let terms = PaymentTerms {
        gateway,
        method,
        hold_ms: 0,
        give_up_ms: 0,
        hold_on_decline: None,
        return_url: None,
        listed: None,
        filters_list: None,
        accepted_terms: None,
    };
    Ok(begin_payment(tx, entry, order, terms, None)?.0)
}

fn are_valid(terms: &PaymentTerms) -> bool {
    is_valid_method(&terms.method) && terms.return_url.as_ref().is_none_or(|url| url.len() <= RETURN_URL_MAX)
}

pub(super) fn is_valid_method(method: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_' || byte == b'-';
    (1..=METHOD_MAX).contains(&method.len()) && method.bytes().all(is_allowed)
}

/// Creates the payment of a reserved order. After a decline the attempts are numbered on: each number identifies a call
/// of the gateway and is never reused.
pub(super) fn begin_payment(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    terms: PaymentTerms,
    settlement: Option<Box<Settlement>>,
) -> Result<(Order, Payment), FatalError> {
    let order = orders::with_final_bill(tx, order)?;
    let before = match order.extended_to {
        Some(_) => table::get(tx, order.id)?,
        None => None,
    };
    let hold_on_decline = terms.hold_on_decline == Some(true) && tx.has(Feature::HoldOnDecline);
    let choice = redirect::new_choice(tx, &order, &terms, before.as_ref())?;
    let payment = Payment {
        give_up_ms: terms.give_up_ms,
        card_check: card::initial_check(tx, entry, &order)?,
        own_terms: keep_terms(tx, order.drop_id)?,
        choice,
        settlement,
        hold_on_decline: hold_on_decline.then_some(true),
        ..new_payment(entry, &order, terms.gateway, terms.method, before.as_ref())
    };
    let (order, payment) = match payment.amount.amount {
        0 => report::on_charged(tx, entry, order, payment)?,
        _ => {
            let order = orders::begin_payment(tx, entry, order, terms.hold_ms)?;
            tx.emit(Event::Due { order_id: order.id });
            (order, payment)
        }
    };
    Ok((order, table::put(tx, entry, payment, before.as_ref())))
}

/// The payment of an order after the one that it had `before`.
pub(super) fn new_payment(
    entry: &Entry,
    order: &Order,
    gateway: Gateway,
    method: String,
    before: Option<&Payment>,
) -> Payment {
    Payment {
        order_id: order.id,
        gateway,
        method,
        amount: order.amount(),
        stage: Stage::Creating,
        attempt: before.map_or(1, |before| before.attempt + 1),
        intent_id: None,
        started_at: entry.now,
        give_up_ms: 0,
        give_up_at: None,
        cancel_reason: None,
        decline_code: None,
        next_action: None,
        refunds: Vec::new(),
        version: entry.index,
        dispute: None,
        units_restocked: None,
        card_check: None,
        declines: before.and_then(|before| before.declines),
        added_tax: Some(order.added_tax()).filter(|tax| *tax > 0),
        refunds_before_withdrawal: None,
        own_terms: None,
        stall: None,
        choice: None,
        settlement: None,
        hold_on_decline: None,
        outside_reference: None,
    }
}

/// Places an order and starts its payment, atomically.
///
/// Rejects `BadMethod`, then with the rejections of placing an order, then `OwnCheckout`, `AddressRequired`, `SlotRequired`,
/// `AmountChanged` or `orders::AmountRequired`, `TermsNotAccepted`, `WrongGateway` and `orders::MailboxLimitReached`.
/// Emits the events of placing, then those of paying.
pub(super) fn place_and_pay(
    tx: &mut Tx,
    entry: &Entry,
    command: PlaceAndPay,
    expected: Option<u64>,
) -> Result<Reply, ApplyError> {
    let PlaceAndPay { place, terms } = command;
    ensure(are_valid(&terms), Rejection::BadMethod)?;
    let order = orders::place(tx, entry, place)?;
    // The rejection rolls back the hold.
    ensure_shop_charges(tx, &order)?;
    ensure(!order.needs_address(), Rejection::AddressRequired)?;
    ensure(order.pickup.is_none(), Rejection::SlotRequired)?;
    // The node took the item for free, and its price was corrected meanwhile.
    let was_free = terms.method == FREE_METHOD && order.amount().amount > 0 && tx.has(Feature::ItemChanges);
    ensure(!was_free, Rejection::AmountChanged)?;
    match expected {
        Some(amount) => ensure(amount == order.amount().amount, Rejection::AmountChanged)?,
        // A client that knows nothing of item prices or added tax has shown the drop's price.
        None => {
            let drop = crate::selling::drops::get_cached(tx, order.drop_id)?;
            let is_as_shown = drop.is_none_or(|drop| drop.unit_price == order.unit_price) && order.added_tax() == 0;
            ensure(is_as_shown || order.unit_price.amount == 0, orders::Rejection::AmountRequired)?;
        }
    }
    ensure(terms_version(tx, order.drop_id)?.admits(terms.accepted_terms), Rejection::TermsNotAccepted)?;
    ensure_accepted(tx, terms.gateway, order.amount().amount)?;
    let settlement = super::direct::settlement_of(tx, entry, &order)?;
    let order = orders::claim_mailbox(tx, entry, order)?;
    // No rejections from here on.
    let (order, payment) = begin_payment(tx, entry, order, terms, settlement)?;
    Ok(Reply::Placed(order, payment.into()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::{CancelReason, Command, Outcome, get};
    use crate::machine::state_machine::testing::{Machine, drop, payment_terms};
    use crate::selling::drops;
    use crate::selling::orders::PlaceOrder;
    use crate::{OrderId, Rejection as AnyRejection};

    fn pay(machine: &Machine, order: u128, buyer: u128, terms: PaymentTerms) -> Command {
        Command::Pay(Pay { order_id: OrderId::from_u128(order), buyer_id: machine.buyer(buyer), terms })
    }

    #[test]
    fn only_the_expected_amount_is_charged() {
        let mut machine = Machine::with_parcels(5);
        let order = machine.place(1, 1, 1).expect("there are five");
        let shown = machine.set_address(1, 1, "DE").expect("it is reserved").amount().amount;
        let actual = machine.set_address(1, 1, "FR").expect("it is reserved").amount().amount;
        let pay = Pay { order_id: order.id, buyer_id: order.buyer_id, terms: payment_terms() };
        let expecting = |amount| crate::books::payments::PayAmount { pay: pay.clone(), amount };
        assert_eq!(machine.run(expecting(shown)), Err(Rejection::AmountChanged.into()));
        assert_eq!(machine.order(1).status, Status::Reserved);
        machine.run(expecting(actual)).expect("it costs that");
        assert_eq!(machine.payment(1).amount.amount, actual);
    }

    #[test]
    fn paying_extends_the_hold_and_notifies_the_payment_worker() {
        let mut machine = Machine::with_drop(5);
        let placed = machine.place(1, 1, 2).expect("there are five");
        machine.now.0 += 1_000;
        let (order, payment) = machine.pay(1, 1).expect("it is reserved");
        assert_eq!((order.status, order.held_until()), (Status::Paying, machine.now.after_ms(payment_terms().hold_ms)));
        assert_eq!(order.hold_expires_at, placed.hold_expires_at, "as in the first reply");
        assert_eq!((payment.stage, payment.attempt, payment.amount), (Stage::Creating, 1, order.amount()));
        assert_eq!((machine.event_count("Paying"), machine.event_count("Due")), (1, 1));
        assert_eq!(machine.counts(), (3, 2, 0));
        assert_eq!(get(&machine.view, order.id).expect("in-memory reads do not fail"), Some(payment));
    }

    #[test]
    fn paying_does_not_shorten_a_hold() {
        let mut machine = Machine::with_drop(5);
        let placed = machine.place(1, 1, 1).expect("there are five");
        machine.run(pay(&machine, 1, 1, PaymentTerms { hold_ms: 1, ..payment_terms() })).expect("it is reserved");
        assert_eq!(machine.order(1).held_until(), placed.hold_expires_at);
        machine.now = placed.hold_expires_at;
        machine.tick();
        assert_eq!(machine.order(1).status, Status::Expired, "the hold is still checked");
    }

    #[test]
    fn order_can_be_paid_once_and_only_by_its_buyer() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        assert_eq!(machine.pay(1, 2), Err(Rejection::NotFound.into()));
        assert_eq!(machine.pay(7, 1), Err(Rejection::NotFound.into()));
        machine.pay(1, 1).expect("it is reserved");
        assert_eq!(machine.pay(1, 1), Err(Rejection::WrongStatus { status: Status::Paying }.into()));
    }

    #[test]
    fn expired_hold_cannot_be_paid_before_the_tick() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        machine.now.0 += drop(1).hold_ms;
        assert_eq!(machine.pay(1, 1), Err(Rejection::HoldOver.into()));
    }

    #[test]
    fn malformed_payment_method_is_rejected() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        for method in ["", "pm card", "pm/card", "pm_\u{e9}", &"m".repeat(METHOD_MAX + 1)] {
            let command = pay(&machine, 1, 1, PaymentTerms { method: method.into(), ..payment_terms() });
            assert_eq!(machine.run(command), Err(Rejection::BadMethod.into()), "{method}");
        }
        let longest = PaymentTerms { method: "m".repeat(METHOD_MAX), ..payment_terms() };
        machine.run(pay(&machine, 1, 1, longest)).expect("it is not too long");
    }

    #[test]
    fn free_order_is_confirmed_at_once() {
        let mut machine = Machine::at_version(1).and_free_product();
        machine.run(drops::Command::Schedule(drop(1))).expect("the creator is allowed");
        machine.place(1, 1, 1).expect("there are five");
        let (order, payment) = machine.pay(1, 1).expect("it is reserved");
        assert_eq!(
            (order.status, payment.stage, payment.cancel_reason),
            (Status::Confirmed, Stage::Charged, None::<CancelReason>)
        );
        assert!(!payment.needs_gateway());
        assert_eq!((machine.event_count("Confirmed"), machine.event_count("Due"), machine.counts()), (1, 0, (4, 0, 1)));
        assert_eq!(machine.pay(1, 1), Err(Rejection::WrongStatus { status: Status::Confirmed }.into()));
        machine.activate_latest_version();
        assert_eq!(machine.pay(1, 1), Ok((order, payment)), "paying again returns the order");
    }

    fn place_and_pay_command(machine: &Machine, order: u128, quantity: u32, terms: PaymentTerms) -> Command {
        let (order_id, buyer_id) = (OrderId::from_u128(order), machine.buyer(1));
        let place = PlaceOrder {
            order_id,
            buyer_id,
            drop_id: drop(1).drop_id,
            sku: None,
            quantity,
            sources: None,
            metadata: None,
        };
        Command::PlaceAndPay(PlaceAndPay { place, terms })
    }

    #[test]
    fn order_is_placed_and_its_payment_started_in_one_command() {
        let mut machine = Machine::with_drop(2);
        machine.run(place_and_pay_command(&machine, 1, 2, payment_terms())).expect("there are two");
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Paying, (0, 2, 0)));
        assert_eq!(
            (machine.event_count("Reserved"), machine.event_count("Paying"), machine.event_count("Due")),
            (1, 1, 1)
        );
    }

    #[test]
    fn rejected_placement_returns_the_rejection_of_orders() {
        let mut machine = Machine::with_drop(1);
        assert_eq!(
            machine.run(place_and_pay_command(&machine, 1, 2, payment_terms())),
            Err(AnyRejection::Orders(orders::Rejection::SoldOut))
        );
        let without_method = PaymentTerms { method: String::new(), ..payment_terms() };
        assert_eq!(
            machine.run(place_and_pay_command(&machine, 1, 2, without_method)),
            Err(Rejection::BadMethod.into())
        );
        machine.run(place_and_pay_command(&machine, 1, 1, payment_terms())).expect("there is one");
        assert_eq!(
            machine.run(place_and_pay_command(&machine, 1, 1, payment_terms())),
            Err(AnyRejection::Orders(orders::Rejection::SoldOut))
        );
    }

    #[test]
    fn parcel_is_paid_with_its_postage_once_there_is_an_address() {
        let mut machine = Machine::with_parcels(5);
        assert_eq!(
            machine.run(place_and_pay_command(&machine, 1, 2, payment_terms())),
            Err(Rejection::AddressRequired.into())
        );
        assert_eq!(machine.counts(), (5, 0, 0), "the hold was rolled back");
        machine.place(1, 1, 2).expect("there are five");
        assert_eq!(machine.pay(1, 1), Err(Rejection::AddressRequired.into()));
        machine.set_address(1, 1, "FR").expect("it is reserved");
        let (order, payment) = machine.pay(1, 1).expect("it has an address");
        assert_eq!((payment.amount, payment.amount.amount), (order.amount(), 2 * 4_999 + 1_490));
    }

    #[test]
    fn country_may_change_after_a_decline_and_the_next_payment_has_its_postage() {
        let mut machine = Machine::with_parcels(5);
        machine.place(1, 1, 1).expect("there are five");
        machine.set_address(1, 1, "FR").expect("it is reserved");
        let terms = PaymentTerms { hold_on_decline: Some(true), ..payment_terms() };
        machine.run(pay(&machine, 1, 1, terms)).expect("it has an address");
        machine.report(1, Outcome::Created { intent_id: "pi_1".into() }).expect("the attempt is current");
        machine.report(1, Outcome::Declined { code: "card_declined".into() }).expect("the attempt is current");
        machine.report(1, Outcome::Canceled).expect("the attempt is current");
        machine.set_address(1, 1, "DE").expect("it is reserved again");
        let (_, payment) = machine.pay(1, 1).expect("it has an address");
        assert_eq!(payment.amount.amount, 4_999 + 490);
    }

    #[test]
    fn same_idempotency_key_returns_the_order_as_placed() {
        let mut machine = Machine::with_drop(2);
        let command: crate::Command = place_and_pay_command(&machine, 1, 1, payment_terms()).into();
        let first = machine.run_keyed(1, "key", "one", command.clone()).expect("there are two");
        machine.cancel(1, 1).expect("it was not confirmed");
        assert_eq!(machine.run_keyed(1, "key", "one", command), Ok(first));
        assert_eq!(machine.counts(), (2, 0, 0));
    }

    #[test]
    fn idempotency_key_is_kept_while_the_order_is_open() {
        let mut machine = Machine::with_drop(2);
        let long_hold = PaymentTerms { hold_ms: 3 * crate::machine::idempotency::RETENTION_MS, ..payment_terms() };
        let command: crate::Command = place_and_pay_command(&machine, 1, 1, long_hold).into();
        let first = machine.run_keyed(1, "key", "one", command.clone()).expect("there are two");
        machine.now.0 += 2 * crate::machine::idempotency::RETENTION_MS;
        machine.tick();
        assert_eq!(machine.run_keyed(1, "key", "one", command), Ok(first));
    }
}
