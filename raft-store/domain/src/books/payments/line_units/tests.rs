use super::*;
use crate::books::payments::{
    ItemizedRefund, Outcome, RefundItems, RefundOutcome, Rejection, ReportRefund, RequestRefund,
};
use crate::machine::state_machine::testing::{Machine, drop, product, terms};
use crate::selling::drops;
use crate::selling::drops::{DropOptions, ItemTerms, NewItem, Schedule};
use crate::selling::orders::SetLine;
use crate::selling::sales::{self, Filter, Scope};
use crate::selling::shipping::SealedAddress;
use crate::selling::withdrawals::{self, Revoke, Submit};
use crate::{Money, OrderId, Rejection as AnyRejection};

const ORDER: OrderId = OrderId::from_u128(1);
/// With postage.
const CHARGE: u64 = 2 * 4_999 + 3 * 1_250 + 490;

/// A paid order of two lamps, three mugs and a free card, out of five each.
fn paid_cart() -> Machine {
    let mut machine = Machine::with_product();
    let prices = [("lamp", 4_999), ("mug", 1_250), ("card", 0)];
    let item_terms = prices.map(|(sku, amount)| ItemTerms {
        sku: sku.into(),
        product_id: drop(1).product_id,
        price: Money { amount, ..product(1, 1).price },
        variant: Some(sku.into()),
        picture_id: None,
        product_limit: None,
        taken_down: None,
        postage: None,
        no_shipping: None,
        tax_class: crate::selling::drops::TaxClass::Standard,
    });
    let options = DropOptions { cart: Some(true), item_terms: Some(item_terms.into()), ..DropOptions::default() };
    let items = prices.map(|(sku, _)| NewItem { sku: sku.into(), stock: 5 }).into();
    let schedule = Schedule { items, options, terms: Some(terms()), per_customer_limit: 0, ..drop(1) };
    machine.run(schedule).expect("it is valid");
    machine.place_sku(1, 1, Some("lamp"), 2).expect("there are five");
    for (sku, quantity) in [("mug", 3), ("card", 1)] {
        let set = SetLine { order_id: ORDER, buyer_id: machine.buyer(1), sku: sku.into(), quantity };
        machine.run(set).expect("there are five");
    }
    machine.set_address(1, 1, "DE").expect("it is reserved");
    machine.pay(1, 1).expect("it has an address");
    machine.report(1, Outcome::Created { intent_id: "pi_1".into() }).expect("the attempt is current");
    machine.report(1, Outcome::Succeeded).expect("the attempt is current");
    machine
}

fn named(lines: &[(&str, u32)]) -> Vec<LineUnits> {
    lines.iter().map(|(sku, units)| LineUnits { sku: (*sku).to_owned(), units: *units }).collect()
}

fn request(lines: &[(&str, u32)], restock: bool) -> ItemizedRefund {
    let (items, lines) = (RefundItems::default(), Some(named(lines)));
    ItemizedRefund {
        order_id: ORDER,
        creator_id: None,
        items,
        restock,
        expected_refundable: None,
        lines,
        expected_amount: None,
    }
}

/// Makes and completes a refund, and returns its amount.
fn refund(machine: &mut Machine, command: ItemizedRefund) -> Result<u64, AnyRejection> {
    machine.now.0 += 1;
    machine.run(command)?;
    let Refund { number, amount, .. } = machine.payment(1).refunds.pop().expect("it was requested");
    let result = RefundOutcome::Done { refund_id: format!("re_{number}") };
    machine.run(ReportRefund { order_id: ORDER, number, attempt: 1, result }).expect("it is open");
    Ok(amount)
}

fn withdraw(machine: &mut Machine, lines: &[(&str, u32)]) -> Result<(), AnyRejection> {
    machine.now.0 += 1;
    let content = SealedAddress { day: machine.now.day() + 30, key_id: [3; 8], sealed: vec![4; 60] };
    let lines = Some(named(lines));
    machine
        .run(Submit { order_id: ORDER, content, buyer_mail_id: None, creator_mail_id: None, lines, sender_id: None })
        .map(|_| ())
}

fn available(machine: &Machine) -> Vec<u64> {
    let stock = drops::stock(&machine.view, drop(1).drop_id).expect("it exists");
    stock.0.iter().map(|item| item.available).collect()
}

fn is_to_do(machine: &Machine) -> bool {
    sales::get(&machine.view, ORDER).expect("readable").expect("it is paid").is_in(Filter::Withdrawn)
}

fn unrefunded(machine: &Machine) -> Option<Vec<LineUnits>> {
    unrefunded_withdrawal(&machine.order(1), Some(&machine.payment(1)))
}

#[test]
fn lines_are_refunded_at_their_prices_and_the_earnings_follow() {
    let mut machine = paid_cart();
    assert_eq!(refund(&mut machine, request(&[("mug", 2), ("lamp", 1)], true)), Ok(2 * 1_250 + 4_999));
    assert_eq!(refund(&mut machine, request(&[("mug", 1)], false)), Ok(1_250));
    assert_eq!((available(&machine), machine.order(1).status), (vec![4, 4, 4], Status::Confirmed));
    let first = machine.payment(1).refunds.remove(0);
    assert_eq!(
        (first.units, ["lamp", "mug", "card"].map(|sku| first.units_of(&machine.order(1), sku))),
        (Some(3), [1, 2, 0])
    );
    let books = sales::books(&machine.view, Scope::Drop(drop(1).drop_id), 0..u32::MAX).expect("readable");
    let totals = books.totals(0..u32::MAX).into_values().next().expect("there is one currency");
    assert_eq!((totals.sales, totals.shipping, totals.net()), (13_748, 490, 4_999 + 490));

    assert_eq!(refund(&mut machine, request(&[("card", 1), ("lamp", 1)], true)), Ok(4_999 + 490));
    assert_eq!((available(&machine), machine.order(1).status), (vec![5, 4, 5], Status::Refunded));
    assert_eq!(machine.payment(1).refunded(), CHARGE);
}

#[test]
fn lines_must_fit_the_order() {
    let mut machine = paid_cart();
    let bad = |index, left| Rejection::BadLine(BadLine { index, left });
    for (lines, rejection) in [
        (&[("mug", 4)][..], bad(0, Some(3))),
        (&[("mug", 0)][..], bad(0, Some(3))),
        (&[("mug", 1), ("vase", 1)][..], bad(1, None)),
        (&[("mug", 2), ("mug", 2)][..], bad(1, None)),
    ] {
        assert_eq!(refund(&mut machine, request(lines, false)), Err(rejection.into()), "{lines:?}");
    }
    let items = RefundItems { amount: Some(1), shipping: true, ..RefundItems::default() };
    let both = ItemizedRefund { items, ..request(&[("mug", 1)], false) };
    assert_eq!(refund(&mut machine, both), Err(Rejection::BadUnits { left: 6 }.into()));
}

#[test]
fn a_number_of_units_is_only_taken_for_all_lines() {
    let mut machine = paid_cart();
    let itemized = |units| {
        let items = RefundItems { units: Some(units), ..RefundItems::default() };
        ItemizedRefund { items, ..request(&[], true) }
    };
    let (requested_by, units) = (drop(1).creator_id, Some(2));
    let older =
        RequestRefund { order_id: ORDER, requested_by, is_operator: false, amount: None, restock: false, units };
    assert_eq!(machine.run(older), Err(Rejection::LinesRequired.into()));
    assert_eq!(refund(&mut machine, itemized(2)), Err(Rejection::LinesRequired.into()));
    assert_eq!(refund(&mut machine, itemized(6)), Ok(CHARGE));
    assert_eq!(available(&machine), [5, 5, 5]);
}

#[test]
fn a_partial_withdrawal_is_done_once_its_own_units_are_refunded() {
    let mut machine = paid_cart();
    refund(&mut machine, request(&[("mug", 1)], false)).expect("there are three");
    let too_many = withdrawals::Rejection::BadLine(BadLine { index: 0, left: Some(2) });
    assert_eq!(withdraw(&mut machine, &[("mug", 3)]), Err(too_many.into()));
    withdraw(&mut machine, &[("mug", 1)]).expect("there are two");
    assert!(is_to_do(&machine), "the earlier refund was for another mug");
    refund(&mut machine, request(&[("lamp", 1)], false)).expect("there are two");
    assert!(is_to_do(&machine));
    refund(&mut machine, request(&[("mug", 1)], false)).expect("there are two");
    assert_eq!((is_to_do(&machine), unrefunded(&machine)), (false, Some(Vec::new())));
    let revoke = Revoke { order_id: ORDER, buyer_id: machine.buyer(1), creator_mail_id: None };
    assert_eq!(machine.run(revoke), Err(withdrawals::Rejection::TooLate.into()));
    withdraw(&mut machine, &[("mug", 1)]).expect("there is one");
    assert!(is_to_do(&machine));
}

fn revoke_notice(machine: &mut Machine) -> Result<(), AnyRejection> {
    machine.run(Revoke { order_id: ORDER, buyer_id: machine.buyer(1), creator_mail_id: None }).map(|_| ())
}

#[test]
fn a_notice_is_not_revoked_after_its_money_has_gone_back_as_an_amount() {
    let items = RefundItems { amount: Some(4_999), ..RefundItems::default() };
    for lines in [&[("lamp", 1)][..], &[][..]] {
        let mut machine = paid_cart();
        refund(&mut machine, ItemizedRefund { items, ..request(&[], false) }).expect("it is paid");
        withdraw(&mut machine, lines).expect("the order has them");
        assert_eq!(revoke_notice(&mut machine), Ok(()), "the earlier refund had another reason");
        withdraw(&mut machine, lines).expect("the order has them");
        refund(&mut machine, ItemizedRefund { items, ..request(&[], false) }).expect("enough is left");
        assert_eq!(revoke_notice(&mut machine), Err(withdrawals::Rejection::TooLate.into()), "{lines:?}");
    }
}

#[test]
fn a_notice_for_the_whole_order_is_not_revoked_once_no_unit_is_left() {
    let mut machine = paid_cart();
    withdraw(&mut machine, &[]).expect("it is for the whole order");
    let items = RefundItems { amount: Some(CHARGE - 490), ..RefundItems::default() };
    let all_units = request(&[("lamp", 2), ("mug", 3), ("card", 1)], false);
    refund(&mut machine, ItemizedRefund { items, ..all_units }).expect("the order has them");
    assert_eq!(machine.order(1).status, Status::Confirmed);
    assert_eq!(revoke_notice(&mut machine), Err(withdrawals::Rejection::TooLate.into()));
}

#[test]
fn a_later_notice_adds_to_a_partial_one() {
    let mut machine = paid_cart();
    for lines in [[("mug", 2)], [("mug", 2)], [("mug", 1)], [("lamp", 1)]] {
        withdraw(&mut machine, &lines).expect("the order has them");
    }
    assert_eq!(unrefunded(&machine), Some(named(&[("lamp", 1), ("mug", 2)])));
    assert_eq!(machine.event_count("Withdrawn"), 2);
    withdraw(&mut machine, &[]).expect("it is for the whole order");
    withdraw(&mut machine, &[("mug", 1)]).expect("it adds nothing");
    assert_eq!((unrefunded(&machine), is_to_do(&machine), machine.event_count("Withdrawn")), (None, true, 3));
}
