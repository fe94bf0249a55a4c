use super::*;
use crate::OrderId;
use crate::books::journal;
use crate::books::payments::{
    Dispute, ExternalRefund, Outcome, ReportDispute, ReportExternalRefunds, ReportRefund, RequestRefund, RetryRefunds,
    Settle, Verdict,
};
use crate::machine::state_machine::testing::{Machine, change_status, drop};
use crate::selling::discounts;
use crate::selling::sales::{self, Filter, Scope};

const ORDER: OrderId = OrderId::from_u128(1);
const PRICE: u64 = 4_999;
/// Of three units with their postage.
const CHARGE: u64 = 3 * PRICE + 490;

fn paid() -> Machine {
    let mut machine = Machine::with_parcels(3);
    machine.paid_parcel(1, 1, 3);
    machine
}

fn whole() -> RequestRefund {
    let requested_by = drop(1).creator_id;
    RequestRefund { order_id: ORDER, requested_by, is_operator: false, amount: None, restock: false, units: None }
}

fn part(amount: u64) -> RequestRefund {
    RequestRefund { amount: Some(amount), ..whole() }
}

fn report(machine: &mut Machine, number: u32, result: RefundOutcome) {
    let attempt = machine.payment(1).refunds[number as usize - 1].attempt;
    machine.run(ReportRefund { order_id: ORDER, number, attempt, result }).unwrap();
}

fn complete(machine: &mut Machine, number: u32) {
    report(machine, number, RefundOutcome::Done { refund_id: format!("re_{number}") });
}

fn cancel(machine: &mut Machine, number: u32) {
    report(machine, number, RefundOutcome::Failed { code: REFUND_CANCELLED.into() });
}

fn dispute(machine: &mut Machine, to: Dispute, amount: Option<u64>, still_lost: Option<u64>) {
    let from = machine.payment(1).dispute;
    machine.run(ReportDispute { order_id: ORDER, from, to, amount, still_lost }).unwrap();
}

fn lose(machine: &mut Machine, amount: u64) {
    dispute(machine, Dispute::Open, None, None);
    dispute(machine, Dispute::Lost, Some(amount), None);
}

fn win(machine: &mut Machine) {
    dispute(machine, Dispute::Won, None, Some(0));
}

fn cancel_drop(machine: &mut Machine) {
    machine.run(drops::Command::Cancel(change_status())).unwrap();
    machine.tick();
}

/// The kind and the amount of each row of the journal after the payment.
fn entries(machine: &Machine) -> Vec<(&'static str, i64)> {
    let rows = journal::of_order(&machine.view, ORDER).unwrap();
    rows.iter().skip(1).map(|row| (row.kind.as_str(), row.amount)).collect()
}

fn count(machine: &Machine, filter: Filter) -> u64 {
    sales::counts(&machine.view, Scope::Drop(drop(1).drop_id)).unwrap().of(filter)
}

#[track_caller]
fn assert_is_as_paid(machine: &Machine) {
    let payment = machine.payment(1);
    assert_eq!(machine.order(1).status, Status::Confirmed);
    assert_eq!((payment.refund_requested(), payment.needs_gateway()), (0, false));
    assert_eq!(entries(machine).iter().map(|(_, amount)| amount).sum::<i64>(), 0);
    assert_eq!((count(machine, Filter::ToShip), count(machine, Filter::Refunded)), (1, 0));
    assert_eq!(machine.counts(), (0, 0, 3));
}

#[test]
fn a_cancelled_refund_of_money_is_void_and_can_be_made_anew() {
    for (amount, is_done, is_external) in [CHARGE, 1_000]
        .into_iter()
        .flat_map(|amount| [(amount, true, true), (amount, true, false), (amount, false, true), (amount, false, false)])
    {
        let mut machine = paid();
        if is_external {
            let refunds = vec![ExternalRefund { refund_id: "re_1".into(), amount, is_done: false }];
            let version = machine.payment(1).version;
            machine.run(ReportExternalRefunds { order_id: ORDER, version, known: 0, refunds }).unwrap();
        } else {
            machine.run(part(amount)).unwrap();
        }
        if is_done {
            complete(&mut machine, 1);
        }

        cancel(&mut machine, 1);
        cancel(&mut machine, 1);
        assert_is_as_paid(&machine);
        assert_eq!(machine.payment(1).cancelled_refunds(), amount);
        assert_eq!(machine.event_count("RefundCancelled"), 1);
        assert_eq!(machine.event_count("RefundRevoked"), usize::from(is_done));
        let taken_back = [("refund", -(amount as i64)), ("failed_refund", amount as i64)];
        assert_eq!(entries(&machine), if is_done { &taken_back[..] } else { &[] });

        machine.run(whole()).unwrap();
        complete(&mut machine, 2);
        assert_eq!((machine.order(1).status, machine.payment(1).cancelled_refunds()), (Status::Refunded, 0));
        assert_eq!(entries(&machine).last(), Some(&("refund", -(CHARGE as i64))));
    }
}

#[test]
fn a_cancelled_refund_was_repeated_in_state_version_9() {
    let mut machine = Machine::at_version(9).and_drop(1);
    machine.paid(1, 1, 1);
    machine.run(whole()).unwrap();
    complete(&mut machine, 1);
    cancel(&mut machine, 1);
    assert!(machine.payment(1).needs_gateway());
}

#[test]
fn a_refund_that_is_cancelled_before_it_has_restocked_leaves_the_units_with_the_buyer() {
    let mut machine = paid();
    machine.run(RequestRefund { restock: true, ..whole() }).unwrap();
    cancel(&mut machine, 1);
    assert_is_as_paid(&machine);

    machine.run(whole()).unwrap();
    complete(&mut machine, 2);
    assert_eq!(machine.counts(), (0, 0, 3));
}

#[test]
fn a_cancelled_refund_stays_owed_if_the_buyer_goes_without_units_and_is_sent_only_on_request() {
    let stories: [fn(&mut Machine); 4] = [
        |machine| _ = machine.run(RequestRefund { restock: true, ..whole() }).unwrap(),
        |machine| _ = machine.run(RequestRefund { units: Some(1), ..whole() }).unwrap(),
        cancel_drop,
        |machine| {
            machine.run(part(1_000)).unwrap();
            machine.run(whole()).unwrap();
            complete(machine, 2);
        },
    ];
    for story in stories {
        let mut machine = paid();
        story(&mut machine);
        complete(&mut machine, 1);
        let (status, counts, amount) =
            (machine.order(1).status, machine.counts(), machine.payment(1).refunds[0].amount);

        cancel(&mut machine, 1);
        let payment = machine.payment(1);
        assert_eq!((payment.undeliverable(), payment.cancelled_refunds()), (amount, amount));
        assert_eq!((payment.needs_gateway(), machine.counts()), (false, counts));
        assert_eq!(entries(&machine).last(), Some(&("failed_refund", amount as i64)));

        machine.run(RetryRefunds { order_id: ORDER, creator_id: None }).unwrap();
        assert_eq!(machine.payment(1).next_due_refund().map(|refund| refund.attempt), Some(2));
        complete(&mut machine, 1);
        assert_eq!((machine.order(1).status, machine.counts()), (status, counts));
    }
}

#[test]
fn the_cancelled_refund_of_a_late_charge_stays_owed() {
    let mut machine = Machine::with_drop(1);
    let (order, _) = machine.confirming(1, 1, 1);
    for now in [order.held_until(), order.held_until().after_ms(crate::HOUR_MS)] {
        machine.now = now;
        machine.tick();
    }
    machine.report(1, Outcome::Succeeded).unwrap();
    complete(&mut machine, 1);

    cancel(&mut machine, 1);
    assert_eq!((machine.order(1).status, machine.payment(1).undeliverable()), (Status::Refunding, PRICE));
}

#[test]
fn a_lost_dispute_that_is_won_later_is_taken_back_once() {
    for amount in [CHARGE, 1_000] {
        let mut machine = paid();
        lose(&mut machine, amount);
        win(&mut machine);
        win(&mut machine);

        assert_is_as_paid(&machine);
        assert_eq!(entries(&machine), [("dispute", -(amount as i64)), ("dispute_reversal", amount as i64)]);
        assert_eq!((machine.event_count("DisputeChanged"), machine.payment(1).cancelled_refunds()), (3, 0));
        machine.run(whole()).expect("the charge is no longer disputed");
    }
}

#[test]
fn a_win_leaves_the_loss_of_another_dispute() {
    for (still_lost, lost) in [(None, 5_000), (Some(1_000), 1_000), (Some(4_000), 4_000), (Some(4_900), 5_000)] {
        let mut machine = paid();
        lose(&mut machine, 1_000);
        lose(&mut machine, 4_000);
        for _ in 0..2 {
            dispute(&mut machine, Dispute::Lost, Some(4_000), still_lost);
        }
        assert_eq!(machine.payment(1).lost(), lost, "{still_lost:?}");
    }
}

#[test]
fn a_late_win_sends_the_refunds_whose_place_the_dispute_had_taken() {
    for (requested, lost) in [(1_000, CHARGE), (CHARGE, CHARGE), (CHARGE, 1_000), (2_000, CHARGE - 500)] {
        let mut machine = paid();
        machine.run(part(requested)).unwrap();
        lose(&mut machine, lost);
        win(&mut machine);

        let payment = machine.payment(1);
        assert_eq!(payment.due_refunds().map(|refund| refund.amount).sum::<u64>(), requested);
        assert_eq!(machine.order(1).status, if requested == CHARGE { Status::Refunding } else { Status::Confirmed });
        assert_eq!(entries(&machine).iter().map(|(_, amount)| amount).sum::<i64>(), 0);
        assert!(
            entries(&machine)
                .iter()
                .all(|(kind, amount)| *kind == if *amount < 0 { "dispute" } else { "dispute_reversal" })
        );
    }
}

#[test]
fn a_late_win_in_a_cancelled_drop_is_refunded() {
    let mut machine = paid();
    lose(&mut machine, CHARGE);
    cancel_drop(&mut machine);
    win(&mut machine);
    assert_eq!(machine.payment(1).next_due_refund().map(|refund| refund.amount), Some(CHARGE));

    complete(&mut machine, 1);
    assert_eq!(machine.order(1).status, Status::Refunded);
    assert_eq!(entries(&machine).last(), Some(&("refund", -(CHARGE as i64))));
}

#[test]
fn an_operator_can_take_back_a_loss_that_state_version_9_has_kept() {
    let mut machine = Machine::at_version(9).and_drop(1);
    machine.paid(1, 1, 1);
    lose(&mut machine, PRICE);
    win(&mut machine);
    assert_eq!((machine.order(1).status, machine.payment(1).lost()), (Status::Refunded, PRICE));

    machine.activate_latest_version();
    let settle = Settle { order_id: ORDER, verdict: Verdict::DisputeWon };
    machine.run(settle.clone()).unwrap();
    assert_eq!((machine.order(1).status, machine.payment(1).lost()), (Status::Confirmed, 0));
    assert!(machine.run(settle).is_err());
}

#[test]
fn an_order_that_is_confirmed_again_uses_its_discount_code_again() {
    let mut machine = Machine::with_drop(3);
    let id = crate::DiscountId::from_u128(1);
    let creator_id = drop(1).creator_id;
    let terms = orders::testing::code_terms(discounts::Benefit::Percent(10_000));
    let word = Some(terms.word.clone());
    machine.run(discounts::CreateCode { id, creator_id, terms }).unwrap();
    let buyer_id = machine.place(1, 1, 1).unwrap().buyer_id;
    machine.run(orders::SetDiscountCode { order_id: ORDER, buyer_id, word, is_kept: None, networks: None }).unwrap();
    machine.pay(1, 1).unwrap();
    machine.report(1, Outcome::Created { intent_id: "pi_1".into() }).unwrap();
    machine.report(1, Outcome::Succeeded).unwrap();
    let uses = |machine: &Machine| discounts::get(&machine.view, creator_id, id).unwrap().unwrap().paid_uses;

    for number in [1, 2] {
        machine.run(whole()).unwrap();
        assert_eq!(uses(&machine), 0);
        cancel(&mut machine, number);
        assert_eq!(uses(&machine), 1);
    }
}
