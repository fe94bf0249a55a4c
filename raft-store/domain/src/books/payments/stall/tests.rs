use super::*;
use crate::books::payments::{
    RecordOutsideRefund, RefundOutcome, ReportDispute, ReportRefund, RequestRefund, RetryRefunds, Settle, Stage,
    Verdict,
};
use crate::machine::state_machine::testing::{Machine, drop, payment_terms};
use crate::selling::orders::Status;
use crate::{HOUR_MS, OrderId};

const ORDER: OrderId = OrderId::from_u128(1);
const PRICE: u64 = 4_999;
const RECORD: RecordOutsideRefund = RecordOutsideRefund { order_id: ORDER, creator_id: None, amount: PRICE };
const RETRY: RetryRefunds = RetryRefunds { order_id: ORDER, creator_id: None };

fn refunding(version: u32, amounts: &[u64]) -> Machine {
    let mut machine = Machine::at_version(version).and_drop(1);
    machine.paid(1, 1, 1);
    for amount in amounts {
        let request = RequestRefund {
            order_id: ORDER,
            requested_by: drop(1).creator_id,
            is_operator: false,
            amount: Some(*amount),
            restock: false,
            units: None,
        };
        machine.run(request).expect("it is confirmed");
    }
    machine
}

/// Reports an obstacle of the first due refund some hours later, as the worker does.
fn meet(machine: &mut Machine, hours: u64, obstacle: Obstacle) {
    machine.now.0 += hours * HOUR_MS;
    let before = machine.payment(1);
    let refund = before.due_refunds().next().expect("a refund is due");
    let number = refund.number;
    let attempt = refund.attempt;

    if obstacle == Obstacle::Refused {
        let result = RefundOutcome::Failed { code: "charge_not_refundable".into() };
        machine.run(ReportRefund { order_id: ORDER, number, attempt, result }).expect("the attempt is current");
        return;
    }

    let is_news = is_stall_news(&machine.view, &before, obstacle, machine.now).expect("no fault");
    machine.run(ReportStall { order_id: ORDER, number, attempt, obstacle }).expect("the attempt is current");
    assert_eq!(is_news, machine.payment(1) != before);
}

fn given_up_in_doubt() -> Machine {
    let mut machine = refunding(7, &[PRICE]);
    meet(&mut machine, 0, Obstacle::NoAnswer);
    meet(&mut machine, 24, Obstacle::NoAnswer);
    assert!(machine.payment(1).refunds[0].is_in_doubt());
    machine
}

#[test]
fn refund_is_given_up_after_a_day_unless_the_gateway_may_still_pay_it() {
    use Obstacle::*;
    for (version, obstacles, is_given_up, reminders) in [
        (7, &[(0, Refused), (23, Refused)][..], false, 0),
        (7, &[(0, Refused), (24, Refused)], true, 0),
        (7, &[(99, NoAnswer), (23, NoAnswer)], false, 0),
        (7, &[(0, NoAnswer), (24, NoAnswer)], true, 0),
        (7, &[(0, NoAnswer), (12, Refused), (6, NoAnswer), (6, Refused)], true, 0),
        (7, &[(0, Pending), (24, Pending), (99, Pending)], false, 1),
        (7, &[(0, Pending), (24, NoAnswer), (1, Pending), (24, NoAnswer), (1, Pending)], false, 1),
        (7, &[(0, Pending), (24, Pending), (1, Refused)], true, 1),
        (6, &[(0, Refused), (99, Refused)], false, 0),
    ] {
        let mut machine = refunding(version, &[PRICE]);
        for (hours, obstacle) in obstacles {
            meet(&mut machine, *hours, *obstacle);
        }

        assert_eq!(machine.payment(1).needs_gateway(), !is_given_up, "{obstacles:?}");
        assert_eq!(machine.event_count("RefundUndeliverable"), usize::from(is_given_up), "{obstacles:?}");
        assert_eq!(machine.event_count("RefundOverdue"), reminders, "{obstacles:?}");
        assert_eq!(machine.run(RECORD).is_ok(), is_given_up, "{obstacles:?}");
    }
}

#[test]
fn refunds_of_one_order_share_their_day() {
    let mut machine = refunding(7, &[100, 200]);
    for hours in [0, 24, 0] {
        meet(&mut machine, hours, Obstacle::Refused);
    }
    assert_eq!(machine.payment(1).undeliverable(), 300);
}

#[test]
fn refund_that_the_gateway_has_after_all_cannot_be_recorded() {
    let mut machine = given_up_in_doubt();
    let pending = ReportStall { order_id: ORDER, number: 1, attempt: 1, obstacle: Obstacle::Pending };
    machine.run(pending).expect("the attempt is current");
    assert_eq!(machine.run(RECORD), Err(Rejection::RefundableChanged.into()));

    let mut machine = given_up_in_doubt();
    let result = RefundOutcome::Done { refund_id: "re_1".into() };
    machine.run(ReportRefund { order_id: ORDER, number: 1, attempt: 1, result }).expect("the attempt is current");
    assert_eq!(machine.order(1).status, Status::Refunded);
    assert_eq!(machine.run(RECORD), Err(Rejection::RefundableChanged.into()));
}

#[test]
fn recorded_refund_is_never_sent_again() {
    let mut machine = given_up_in_doubt();
    machine.run(RECORD).expect("that is owed");

    let result = RefundOutcome::Failed { code: "canceled".into() };
    assert!(machine.run(ReportRefund { order_id: ORDER, number: 1, attempt: 1, result }).is_err());
    assert!(machine.run(ReportStall { order_id: ORDER, number: 1, attempt: 1, obstacle: Obstacle::Pending }).is_err());
    assert!(machine.run(RETRY).is_err());
    assert_eq!(machine.order(1).status, Status::Refunded);
}

#[test]
fn retried_refund_keeps_its_attempt_and_gets_another_day() {
    let mut machine = given_up_in_doubt();
    let by_buyer = RetryRefunds { creator_id: Some(machine.buyer(1)), ..RETRY };
    assert_eq!(machine.run(by_buyer), Err(Rejection::NotFound.into()));

    machine.run(RETRY).expect("it was given up");
    meet(&mut machine, 1, Obstacle::NoAnswer);
    assert_eq!(machine.payment(1).refunds[0].attempt, 1);
    assert_eq!(machine.run(RECORD), Err(Rejection::RefundableChanged.into()));
}

#[test]
fn time_of_a_dispute_does_not_count_and_an_operator_can_end_it() {
    let mut machine = refunding(7, &[PRICE]);
    let won = Settle { order_id: ORDER, verdict: Verdict::DisputeWon };
    assert!(machine.run(won.clone()).is_err(), "there is no dispute");

    meet(&mut machine, 0, Obstacle::NoAnswer);
    machine
        .run(ReportDispute { order_id: ORDER, from: None, to: Dispute::Open, amount: None, still_lost: None })
        .expect("it is charged");
    meet(&mut machine, 99, Obstacle::NoAnswer);
    machine.run(won).expect("it is open");
    meet(&mut machine, 99, Obstacle::NoAnswer);
    assert_eq!(machine.payment(1).dispute, Some(Dispute::Won));
    assert!(machine.payment(1).needs_gateway());
}

#[test]
fn operator_settles_a_payment_only_once_it_is_abandoned() {
    for (verdict, stage, status) in
        [(Verdict::Charged, Stage::Charged, Status::Refunding), (Verdict::NotCharged, Stage::Closed, Status::Expired)]
    {
        let mut machine = Machine::with_drop(1);
        let (order, _) = machine.confirming(1, 1, 1);
        let settle = Settle { order_id: ORDER, verdict };
        assert!(machine.run(settle.clone()).is_err(), "it would confirm an order without money");

        machine.now = order.held_until();
        machine.tick();
        machine.now.0 += payment_terms().give_up_ms;
        machine.tick();
        machine.run(settle).expect("it is abandoned");
        assert_eq!((machine.payment(1).stage, machine.order(1).status), (stage, status));
    }
}
