use super::*;
use crate::OrderId;
use crate::books::payments::{Command, Pay, PaymentTerms};
use crate::machine::state_machine::testing::{Machine, change_status, drop, payment_terms};
use crate::selling::drops;
use crate::selling::orders::Status;

const CODE: &str = "card_declined";
const ACTION_URL: &str = "https://example.com/3ds";

/// A state machine whose order 1 has a payment in this stage.
fn in_stage(stage: Stage) -> Machine {
    let mut machine = Machine::with_drop(5);
    if stage == Stage::Creating {
        machine.place(1, 1, 1).expect("there are five");
        machine.pay(1, 1).expect("it is reserved");
        return machine;
    }
    machine.confirming(1, 1, 1);
    let results = match stage {
        Stage::Creating | Stage::Confirming => vec![],
        Stage::RequiresAction => vec![ActionRequired { url: ACTION_URL.into() }],
        Stage::Unknown => vec![Unknown],
        Stage::Cancelling | Stage::Abandoned => vec![Declined { code: CODE.into() }],
        Stage::Charged => vec![Succeeded],
        Stage::Closed => vec![Canceled],
        Stage::Declined => panic!("only with `hold_on_decline`"),
    };
    for result in results {
        machine.report(1, result).expect("the attempt is current");
    }
    if stage == Stage::Abandoned {
        machine.now.0 += payment_terms().give_up_ms;
        machine.tick();
    }
    assert_eq!(machine.payment(1).stage, stage);
    machine
}

use Outcome::*;

fn results() -> [Outcome; 9] {
    [
        Created { intent_id: "pi_2".into() },
        Succeeded,
        Declined { code: CODE.into() },
        ActionRequired { url: ACTION_URL.into() },
        Processing,
        Unknown,
        Canceled,
        NotConfirmed,
        Refused { code: CODE.into() },
    ]
}

#[test]
fn created_intent_is_the_one_that_is_charged() {
    let mut machine = in_stage(Stage::Creating);
    for result in [Created { intent_id: "pi_7".into() }, Succeeded] {
        machine.report(1, result).expect("the attempt is current");
        assert_eq!(machine.payment(1).intent_id.as_deref(), Some("pi_7"));
    }
}

#[test]
fn every_result_leads_to_the_documented_stage() {
    use Stage::{Abandoned, Cancelling, Charged, Closed, Confirming, Creating, RequiresAction};
    type Ends = [Stage; 9];
    // In the order of `results`.
    let table: [(Stage, Ends); 8] = [
        (Creating, [Confirming, Creating, Creating, Creating, Creating, Creating, Creating, Creating, Closed]),
        (
            Confirming,
            [
                Confirming,
                Charged,
                Cancelling,
                RequiresAction,
                Stage::Unknown,
                Stage::Unknown,
                Closed,
                Confirming,
                Confirming,
            ],
        ),
        (
            RequiresAction,
            [
                RequiresAction,
                Charged,
                Cancelling,
                RequiresAction,
                Stage::Unknown,
                Stage::Unknown,
                Closed,
                Confirming,
                RequiresAction,
            ],
        ),
        (
            Stage::Unknown,
            [
                Stage::Unknown,
                Charged,
                Cancelling,
                RequiresAction,
                Stage::Unknown,
                Stage::Unknown,
                Closed,
                Confirming,
                Stage::Unknown,
            ],
        ),
        (Cancelling, [Cancelling, Charged, Cancelling, Cancelling, Cancelling, Cancelling, Closed, Cancelling, Closed]),
        (Abandoned, [Abandoned, Charged, Abandoned, Abandoned, Abandoned, Abandoned, Closed, Abandoned, Closed]),
        (Charged, [Charged; 9]),
        (Closed, [Closed; 9]),
    ];
    for (stage, ends) in table {
        for (result, end) in results().into_iter().zip(ends) {
            let mut machine = in_stage(stage);
            let before = machine.payment(1);
            let (_, after) = machine.report(1, result.clone()).expect("the attempt is current");
            assert_eq!(after.stage, end, "{stage:?} and {result:?}");
            // Confirming or creating again is a new attempt, though the stage is the same.
            let again = stage == Confirming && result == NotConfirmed || stage == Creating && result == Unknown;
            let starts_attempt = (end != stage || again) && !matches!(end, Charged | Closed);
            assert_eq!(after.attempt, before.attempt + u32::from(starts_attempt), "{stage:?} and {result:?}");
            if end == stage && !again {
                assert_eq!(after, before, "{stage:?} and {result:?}");
            }
        }
    }
}

#[test]
fn order_status_follows_the_payment_result() {
    for (stage, result, status, counts) in [
        (Stage::Creating, Refused { code: CODE.into() }, Status::Failed, (5, 0, 0)),
        (Stage::Confirming, Succeeded, Status::Confirmed, (4, 0, 1)),
        (Stage::Unknown, Canceled, Status::Failed, (5, 0, 0)),
        (Stage::Confirming, Declined { code: CODE.into() }, Status::Paying, (4, 1, 0)),
        (Stage::Cancelling, Canceled, Status::Failed, (5, 0, 0)),
        (Stage::Cancelling, Succeeded, Status::Confirmed, (4, 0, 1)),
        (Stage::Abandoned, Canceled, Status::Failed, (5, 0, 0)),
        (Stage::Abandoned, Succeeded, Status::Refunding, (5, 0, 0)),
    ] {
        let mut machine = in_stage(stage);
        let (order, _) = machine.report(1, result.clone()).expect("the attempt is current");
        assert_eq!((order.status, machine.counts()), (status, counts), "{stage:?} and {result:?}");
    }
}

#[test]
fn result_of_an_earlier_attempt_is_stale() {
    let mut machine = in_stage(Stage::Unknown);
    let stale = Err(Rejection::Stale { attempt: 3 }.into());
    for attempt in [0, 1, 2, 4] {
        assert_eq!(machine.report_of(1, attempt, Declined { code: CODE.into() }), stale);
    }
    machine.place(2, 2, 1).expect("there are some left");
    assert_eq!(machine.report_of(2, 1, Succeeded), Err(Rejection::NotFound.into()), "the order has no payment");
    assert_eq!(machine.report_of(3, 1, Succeeded), Err(Rejection::NotFound.into()));
}

#[test]
fn results_after_a_charge_change_nothing() {
    let mut machine = in_stage(Stage::Charged);
    for result in results() {
        machine.report(1, result).expect("the attempt is current");
    }
    assert_eq!((machine.order(1).status, machine.counts()), (Status::Confirmed, (4, 0, 1)));
    assert_eq!(machine.event_count("Confirmed"), 1);
}

#[test]
fn new_action_url_starts_a_new_attempt() {
    let mut machine = in_stage(Stage::RequiresAction);
    let (_, changed) =
        machine.report(1, ActionRequired { url: format!("{ACTION_URL}/2") }).expect("the attempt is current");
    assert_eq!((changed.stage, changed.attempt), (Stage::RequiresAction, 4), "another URL is a change");
    let (_, paid) = machine.report(1, Succeeded).expect("the attempt is current");
    assert_eq!((paid.stage, paid.next_action), (Stage::Charged, None));
}

/// An order that is being paid, with `hold_on_decline`.
fn paying_with_hold_on_decline() -> Machine {
    let mut machine = Machine::with_drop(5);
    machine.place(1, 1, 1).expect("there are five");
    pay_again(&mut machine);
    machine
}

fn pay_again(machine: &mut Machine) {
    let terms = PaymentTerms { hold_on_decline: Some(true), ..payment_terms() };
    let pay = Pay { order_id: OrderId::from_u128(1), buyer_id: machine.buyer(1), terms };
    machine.run(Command::Pay(pay)).expect("it is reserved");
    machine.report(1, Created { intent_id: "pi_1".into() }).expect("the attempt is current");
}

fn decline(machine: &mut Machine) {
    machine.report(1, Declined { code: CODE.into() }).expect("the attempt is current");
    machine.report(1, Canceled).expect("the attempt is current");
}

#[test]
fn another_method_may_be_tried_after_a_decline_while_units_are_held() {
    let mut machine = paying_with_hold_on_decline();
    decline(&mut machine);
    let payment = machine.payment(1);
    assert_eq!((machine.order(1).status, machine.counts()), (Status::Reserved, (4, 1, 0)));
    assert_eq!((payment.stage, payment.decline_code.as_deref()), (Stage::Declined, Some(CODE)));
    machine.now.0 += 1_000;
    pay_again(&mut machine);
    assert!(machine.payment(1).attempt > payment.attempt, "no attempt number is reused");
    machine.report(1, Succeeded).expect("the attempt is current");
    assert_eq!((machine.order(1).status, machine.counts()), (Status::Confirmed, (4, 0, 1)));
}

#[test]
fn another_payment_has_time_but_none_extends_the_hold_beyond_what_the_first_could() {
    let mut machine = paying_with_hold_on_decline();
    let hold_ms = payment_terms().hold_ms;
    let latest = machine.order(1).hold_expires_at.after_ms(hold_ms);
    for before_the_end_ms in [1_000, 1_000, 1] {
        decline(&mut machine);
        let held_until = machine.order(1).held_until();
        machine.now.0 = held_until.0 - before_the_end_ms;
        pay_again(&mut machine);
        assert_eq!(machine.order(1).held_until(), held_until.max(machine.now.after_ms(hold_ms).min(latest)));
    }
    assert_eq!(machine.order(1).held_until(), latest);
}

#[test]
fn order_that_is_cancelled_after_a_decline_has_its_payment() {
    let mut machine = paying_with_hold_on_decline();
    decline(&mut machine);
    let (order, payment) = machine.cancel(1, 1).expect("it is reserved");
    assert_eq!((order.status, payment), (Status::Cancelled, Some(machine.payment(1))));
}

#[test]
fn units_are_released_after_a_decline_when_the_order_cannot_be_paid_any_more() {
    let mut machine = paying_with_hold_on_decline();
    machine.report(1, Declined { code: CODE.into() }).expect("the attempt is current");
    machine.cancel(1, 1).expect("it is paying");
    machine.report(1, Canceled).expect("the attempt is current");
    assert_eq!((machine.order(1).status, machine.counts()), (Status::Cancelled, (5, 0, 0)));

    let mut machine = paying_with_hold_on_decline();
    decline(&mut machine);
    machine.now = machine.order(1).held_until();
    machine.tick();
    assert_eq!((machine.order(1).status, machine.counts()), (Status::Expired, (5, 0, 0)));

    let mut machine = paying_with_hold_on_decline();
    machine.report(1, Declined { code: CODE.into() }).expect("the attempt is current");
    machine.now = machine.order(1).held_until();
    machine.report(1, Canceled).expect("the attempt is current");
    assert_eq!((machine.order(1).status, machine.counts()), (Status::Failed, (5, 0, 0)));
}

#[test]
fn charge_that_wins_against_the_cancellation_is_kept() {
    let mut machine = in_stage(Stage::Confirming);
    machine.cancel(1, 1).expect("it is paying");
    let (order, payment) = machine.report(1, Succeeded).expect("the attempt is current");
    assert_eq!((order.status, payment.cancel_reason), (Status::Confirmed, None), "the cancellation had no effect");
    assert!(!payment.needs_gateway());
}

#[test]
fn late_charge_after_abandoning_is_refunded_and_not_counted_as_a_sale() {
    let mut machine = in_stage(Stage::Abandoned);
    let due = machine.event_count("Due");
    let (order, payment) = machine.report(1, Succeeded).expect("the attempt is current");
    assert_eq!((order.status, payment.refund_requested()), (Status::Refunding, order.amount().amount));
    assert_eq!(
        (machine.event_count("Due") - due, machine.event_count("Confirmed"), payment.needs_gateway()),
        (1, 0, true)
    );
    let stats = orders::stats(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail");
    assert_eq!((stats.confirmed_orders, stats.revenue, stats.failed_orders), (0, 0, 1));
}

#[test]
fn charge_for_a_cancelled_drop_is_refunded() {
    for cancelled_by_the_buyer in [false, true] {
        let mut machine = in_stage(Stage::Confirming);
        if cancelled_by_the_buyer {
            machine.cancel(1, 1).expect("it is paying");
        }
        machine.run(drops::Command::Cancel(change_status())).expect("it is live");
        machine.tick();
        let (order, payment) = machine.report(1, Succeeded).expect("the attempt is current");
        assert_eq!((order.status, payment.refund_requested()), (Status::Refunding, order.amount().amount));
        assert!(payment.refunds[0].restock);
    }
}
