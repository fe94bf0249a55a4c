use std::collections::VecDeque;
use std::sync::Mutex;

use futures_util::future::BoxFuture;
use livedrop_domain::books::payments::{CancelReason, Gateway as Kind};
use livedrop_domain::{Currency, Money, OrderId, Timestamp};

use super::gateway::Refund as GatewayRefund;
use super::*;
use crate::testing::FakeGateway;

/// A scripted response of the gateway.
#[derive(Clone)]
enum ScriptedReply {
    Intent(IntentState),
    Refund(RefundState),
    Refunds(Vec<GatewayRefund>),
    Error(GatewayError),
}

/// Returns scripted responses and records the calls.
struct ScriptedGateway {
    script: Mutex<VecDeque<ScriptedReply>>,
    calls: Mutex<Vec<String>>,
    /// Of each refund that was requested.
    amounts: Mutex<Vec<u64>>,
}

impl ScriptedGateway {
    fn new(script: impl Into<VecDeque<ScriptedReply>>) -> Self {
        ScriptedGateway { script: Mutex::new(script.into()), calls: Mutex::default(), amounts: Mutex::default() }
    }

    fn next_reply(&self, call: String) -> ScriptedReply {
        self.calls.lock().unwrap().push(call);
        self.script.lock().unwrap().pop_front().expect("the script has a reply for every call")
    }

    fn intent(&self, call: String) -> BoxFuture<'_, Result<Intent, GatewayError>> {
        let reply = match self.next_reply(call) {
            ScriptedReply::Intent(state) => Ok(Intent { id: "pi_1".into(), order_id: None, state }),
            ScriptedReply::Error(error) => Err(error),
            ScriptedReply::Refund(_) | ScriptedReply::Refunds(_) => panic!("expected a reply for a payment"),
        };
        Box::pin(async { reply })
    }

    fn calls(&self) -> Vec<String> {
        self.calls.lock().unwrap().clone()
    }
}

impl Gateway for ScriptedGateway {
    fn create<'a>(&'a self, key: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        self.intent(format!("create {key}"))
    }

    fn confirm<'a>(&'a self, key: &'a str, _: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        self.intent(format!("confirm {key}"))
    }

    fn cancel<'a>(&'a self, key: &'a str, _: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        self.intent(format!("cancel {key}"))
    }

    fn retrieve<'a>(&'a self, _: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        self.intent("retrieve".into())
    }

    fn refund<'a>(
        &'a self,
        key: &'a str,
        _: &'a str,
        ask: &'a RefundRequest,
    ) -> BoxFuture<'a, Result<GatewayRefund, GatewayError>> {
        self.amounts.lock().unwrap().push(ask.amount);
        let reply = match self.next_reply(format!("refund {key}")) {
            ScriptedReply::Refund(state) => Ok(listed(ask.number, ask.attempt, ask.amount, state)),
            ScriptedReply::Error(error) => Err(error),
            ScriptedReply::Intent(_) | ScriptedReply::Refunds(_) => panic!("expected a reply for a refund"),
        };
        Box::pin(async { reply })
    }

    fn refunds<'a>(&'a self, _: &'a str, _: Money) -> BoxFuture<'a, Result<Vec<GatewayRefund>, GatewayError>> {
        let ScriptedReply::Refunds(all) = self.next_reply("refunds".into()) else {
            panic!("expected a reply for a list")
        };
        Box::pin(async { Ok(all) })
    }
}

fn listed(number: u32, attempt: u32, amount: u64, state: RefundState) -> GatewayRefund {
    let (id, created_at) = (format!("re_{number}_{attempt}"), None);
    GatewayRefund { id, number: Some(number), attempt: Some(attempt), amount, created_at, state }
}

fn payment(stage: Stage) -> Payment {
    Payment {
        order_id: OrderId::from_u128(1),
        gateway: Kind::Stripe,
        method: "pm_card_visa".into(),
        amount: Money { amount: 500, currency: Currency::EUR },
        stage,
        attempt: 3,
        intent_id: Some("pi_1".into()),
        started_at: Timestamp(1),
        give_up_ms: 1,
        give_up_at: None,
        cancel_reason: matches!(stage, Stage::Cancelling | Stage::Abandoned).then_some(CancelReason::Expired),
        decline_code: None,
        next_action: None,
        refunds: vec![],
        version: 1,
        dispute: None,
        units_restocked: None,
        card_check: None,
        added_tax: None,
        refunds_before_withdrawal: None,
        own_terms: None,
        outside_reference: None,
        stall: None,
        choice: None,
        declines: None,
        hold_on_decline: None,
        settlement: None,
    }
}

fn payment_with_refund(attempt: u32) -> Payment {
    let refund = Refund {
        came_back: None,
        number: 1,
        amount: 500,
        restock: false,
        attempt,
        requested_at: Timestamp(2),
        refund_id: None,
        done_at: None,
        units: None,
        was_returned: None,
        manual_amount: None,
        shipping: None,
        undeliverable: None,
        given_up_for: None,
        rates: None,
        overpaid: None,
        units_cost: None,
        is_for_free_shipping: None,
        reduced_lines: None,
        keeps_shipping: None,
        pending_since: None,
        reversal: None,
        lines: None,
    };
    Payment { refunds: vec![refund], ..payment(Stage::Charged) }
}

fn reported_outcome(step: Step) -> Outcome {
    match step {
        Step::Report(Command::Report(report)) | Step::ReportAndWait(Command::Report(report), _) => report.result,
        other => panic!("nothing is reported: {other:?}"),
    }
}

fn reported_refund_outcome(step: Step) -> RefundOutcome {
    match step {
        Step::Report(Command::ReportRefund(report)) | Step::ReportAndWait(Command::ReportRefund(report), _) => {
            report.result
        }
        other => panic!("nothing is reported: {other:?}"),
    }
}

#[tokio::test]
async fn a_payment_is_retrieved_first_unless_this_worker_has_just_reported_it() {
    let succeeded = ScriptedGateway::new([ScriptedReply::Intent(IntentState::Succeeded)]);
    assert_eq!(reported_outcome(next_step(&succeeded, &payment(Stage::Confirming), false).await), Outcome::Succeeded);
    let waits = ScriptedGateway::new([
        ScriptedReply::Intent(IntentState::NotConfirmed),
        ScriptedReply::Intent(IntentState::Succeeded),
    ]);
    assert_eq!(reported_outcome(next_step(&waits, &payment(Stage::Confirming), false).await), Outcome::Succeeded);
    let order = OrderId::from_u128(1);
    assert_eq!(waits.calls(), ["retrieve".to_owned(), format!("confirm ld:{order}:confirm:3")]);
}

#[tokio::test]
async fn an_unknown_outcome_is_never_reported_as_declined() {
    for stage in [Stage::Creating, Stage::Confirming] {
        let lost = ScriptedGateway::new([ScriptedReply::Error(GatewayError::Unknown("no answer".into()))]);
        assert_eq!(reported_outcome(next_step(&lost, &payment(stage), true).await), Outcome::Unknown, "{stage:?}");
        let away = ScriptedGateway::new([ScriptedReply::Error(GatewayError::Unavailable("refused".into()))]);
        assert!(matches!(next_step(&away, &payment(stage), true).await, Step::Retry), "{stage:?}");
    }
}

#[tokio::test]
async fn a_payment_that_the_gateway_does_not_know_is_never_reported() {
    let lost = || ScriptedGateway::new([ScriptedReply::Error(GatewayError::NotFound)]);
    for stage in [Stage::Confirming, Stage::RequiresAction, Stage::Unknown, Stage::Cancelling] {
        let step = next_step(&lost(), &payment(stage), false).await;
        assert!(matches!(step, Step::NotFound(time) if time.is_zero()), "its units are held: {stage:?}, {step:?}");
    }
    let step = next_step(&lost(), &payment(Stage::Abandoned), false).await;
    assert!(matches!(step, Step::NotFound(time) if time == NOT_FOUND_POLL_INTERVAL), "{step:?}");
}

#[tokio::test]
async fn a_payment_of_the_test_mode_ends_when_the_shop_takes_real_money() {
    let test = || ScriptedReply::Error(GatewayError::TestPayment);
    for stage in [Stage::Confirming, Stage::RequiresAction, Stage::Unknown, Stage::Cancelling, Stage::Abandoned] {
        let step = next_step(&ScriptedGateway::new([test()]), &payment(stage), false).await;
        assert_eq!(reported_outcome(step), Outcome::Canceled, "{stage:?}");
    }
    let refund = [ScriptedReply::Refunds(vec![]), test()];
    let step = next_step(&ScriptedGateway::new(refund), &payment_with_refund(1), false).await;
    assert_eq!(reported_refund_outcome(step), RefundOutcome::Done { refund_id: "test_mode".to_owned() });
}

#[tokio::test]
async fn a_payment_is_retrieved_before_each_cancellation_which_uses_a_new_key() {
    let processing = ScriptedGateway::new([ScriptedReply::Intent(IntentState::Processing)]);
    assert!(matches!(next_step(&processing, &payment(Stage::Cancelling), true).await, Step::Retry));
    let done = ScriptedGateway::new([ScriptedReply::Intent(IntentState::Succeeded)]);
    assert_eq!(reported_outcome(next_step(&done, &payment(Stage::Abandoned), true).await), Outcome::Succeeded);
    let error = ScriptedReply::Error(GatewayError::Unknown("500".into()));
    let waits = || ScriptedReply::Intent(IntentState::ActionRequired { url: String::new() });
    let broken = ScriptedGateway::new([waits(), error, waits(), ScriptedReply::Intent(IntentState::Canceled)]);
    assert!(matches!(next_step(&broken, &payment(Stage::Cancelling), false).await, Step::Retry));
    assert_eq!(reported_outcome(next_step(&broken, &payment(Stage::Cancelling), false).await), Outcome::Canceled);
    let calls = broken.calls();
    assert_ne!(calls[1], calls[3], "the gateway remembers the error of the first key");
}

#[tokio::test]
async fn a_refund_that_failed_after_acceptance_is_retried() {
    let pending = ScriptedGateway::new([ScriptedReply::Refunds(vec![]), ScriptedReply::Refund(RefundState::Pending)]);
    assert!(matches!(next_step(&pending, &payment_with_refund(1), true).await, Step::RefundPending));
    let failed = || RefundState::Failed { code: "expired_card".into() };
    let later = ScriptedGateway::new([ScriptedReply::Refunds(vec![listed(1, 1, 500, failed())])]);
    let code = "expired_card".to_owned();
    assert_eq!(
        reported_refund_outcome(next_step(&later, &payment_with_refund(1), false).await),
        RefundOutcome::Failed { code }
    );
    let again = ScriptedGateway::new([
        ScriptedReply::Refunds(vec![listed(1, 1, 500, failed())]),
        ScriptedReply::Refund(RefundState::Done),
    ]);
    let refund_id = "re_1_2".to_owned();
    assert_eq!(
        reported_refund_outcome(next_step(&again, &payment_with_refund(2), false).await),
        RefundOutcome::Done { refund_id }
    );
    assert_eq!(again.calls()[1], format!("refund ld:{}:refund:1:2", OrderId::from_u128(1)));
}

#[tokio::test]
async fn refunds_are_listed_first_even_after_a_report_of_the_same_worker() {
    let mut payment = payment_with_refund(1);
    payment.refunds[0].done_at = Some(Timestamp(3));
    payment.refunds.push(Refund { number: 2, amount: 100, done_at: None, ..payment.refunds[0].clone() });
    let gateway = ScriptedGateway::new([ScriptedReply::Refunds(vec![listed(2, 1, 100, RefundState::Done)])]);
    let refund_id = "re_2_1".to_owned();
    assert_eq!(reported_refund_outcome(next_step(&gateway, &payment, true).await), RefundOutcome::Done { refund_id });
    assert_eq!(gateway.calls(), ["refunds"], "another leader may have requested it before the key expired");
}

#[tokio::test]
async fn a_refund_with_a_spent_key_continues_under_the_next_one() {
    let first = ScriptedGateway::new([
        ScriptedReply::Refunds(vec![]),
        ScriptedReply::Error(GatewayError::Unknown("500".into())),
    ]);
    assert!(
        matches!(next_step(&first, &payment_with_refund(1), true).await, Step::Retry),
        "the gateway may be processing it"
    );
    let spent = || ScriptedReply::Error(GatewayError::KeySpent("500".into()));
    let not_done = ScriptedGateway::new([ScriptedReply::Refunds(vec![]), spent(), ScriptedReply::Refunds(vec![])]);
    let code = "gateway_error".to_owned();
    assert_eq!(
        reported_refund_outcome(next_step(&not_done, &payment_with_refund(1), true).await),
        RefundOutcome::Failed { code }
    );
    let done = ScriptedReply::Refunds(vec![listed(1, 1, 500, RefundState::Done)]);
    let done = ScriptedGateway::new([ScriptedReply::Refunds(vec![]), spent(), done]);
    let refund_id = "re_1_1".to_owned();
    assert_eq!(
        reported_refund_outcome(next_step(&done, &payment_with_refund(1), true).await),
        RefundOutcome::Done { refund_id }
    );
}

#[tokio::test]
async fn a_refund_continues_after_a_dispute() {
    let refused = || ScriptedReply::Error(GatewayError::Refused { code: "charge_disputed".into() });
    let gateway = || ScriptedGateway::new([ScriptedReply::Refunds(vec![]), refused(), ScriptedReply::Refunds(vec![])]);
    assert!(
        matches!(next_step(&gateway(), &payment_with_refund(1), true).await, Step::RetryAfter(_)),
        "the bank decides"
    );
    for dispute in [Dispute::Won, Dispute::Lost] {
        let decided = Payment { dispute: Some(dispute), ..payment_with_refund(1) };
        let code = "charge_disputed".to_owned();
        let outcome = reported_refund_outcome(next_step(&gateway(), &decided, true).await);
        assert_eq!(outcome, RefundOutcome::Failed { code }, "{dispute:?}");
    }
    let open = Payment { dispute: Some(Dispute::Open), ..payment_with_refund(1) };
    let gateway = FakeGateway { answers_refunds: true, ..FakeGateway::default() };
    let step = next_step(&gateway, &open, true).await;
    assert!(matches!(step, Step::RetryAfter(_)), "nothing is refunded meanwhile: {step:?}");
}

#[tokio::test]
async fn a_dispute_is_of_a_part_if_that_is_much_less_than_the_buyer_has_paid() {
    let charged = payment(Stage::Charged);
    let mut refunded = payment_with_refund(1);
    (refunded.refunds[0].amount, refunded.refunds[0].done_at) = (300, Some(Timestamp(3)));
    for (payment, manual, disputed, amount) in [
        (&charged, 0, Some(200), Some(200)),
        (&charged, 0, Some(449), Some(449)),
        (&charged, 0, Some(450), None),
        (&charged, 0, Some(510), None),
        (&charged, 0, None, None),
        (&charged, 300, Some(200), None),
        (&charged, 200, Some(200), Some(200)),
        (&refunded, 0, Some(100), Some(100)),
        (&refunded, 0, Some(200), None),
    ] {
        let refunds = vec![gateway::Refund { number: None, ..listed(1, 1, manual, RefundState::Done) }].into();
        let dispute = Some(Dispute::Lost).into();
        let gateway = FakeGateway { dispute, disputed, refunds, answers_refunds: true, ..FakeGateway::default() };
        let report =
            ReportDispute { order_id: payment.order_id, from: None, to: Dispute::Lost, amount, still_lost: None };
        let update = dispute_update(&gateway, payment).await.unwrap();
        assert_eq!(update, Some(Command::ReportDispute(report)), "{disputed:?}");
    }
}

#[test]
fn only_won_disputes_give_back_what_was_lost() {
    let mut payment = payment_with_refund(1);
    payment.refunds[0].amount = 300;
    payment.refunds[0].refund_id = Some("dispute".to_owned());

    for (state, amount, earlier_won, earlier_not_won, expected) in [
        (Dispute::Won, 280, 0, 0, Some(0)),
        (Dispute::Lost, 280, 0, 0, None),
        (Dispute::Won, 100, 0, 300, None),
        (Dispute::Won, 100, 0, 200, Some(200)),
        (Dispute::Lost, 200, 100, 0, Some(200)),
    ] {
        let seen = gateway::Dispute { state, amount: Some(amount), earlier_won, earlier_not_won };
        assert_eq!(still_lost(&payment, seen), expected, "{seen:?}");
    }
}

#[tokio::test]
async fn a_listed_refund_must_have_at_least_the_amount() {
    let other = ScriptedGateway::new([
        ScriptedReply::Refunds(vec![listed(1, 1, 1, RefundState::Done)]),
        ScriptedReply::Refund(RefundState::Done),
    ]);
    let refund_id = "re_1_1".to_owned();
    assert_eq!(
        reported_refund_outcome(next_step(&other, &payment_with_refund(1), false).await),
        RefundOutcome::Done { refund_id }
    );
    assert_eq!(other.calls().len(), 2, "the refund is requested");
}

#[tokio::test]
async fn a_manual_refund_at_the_gateway_is_not_repeated() {
    let by_hand = GatewayRefund { number: None, attempt: None, ..listed(0, 0, 500, RefundState::Done) };
    let refused = || ScriptedReply::Error(GatewayError::Refused { code: "charge_already_refunded".into() });
    let gateway =
        ScriptedGateway::new([ScriptedReply::Refunds(vec![]), refused(), ScriptedReply::Refunds(vec![by_hand])]);
    let refund_id = "re_0_0".to_owned();
    assert_eq!(
        reported_refund_outcome(next_step(&gateway, &payment_with_refund(1), true).await),
        RefundOutcome::Done { refund_id }
    );
    let before = || listed(1, 1, 500, RefundState::Failed { code: "lost_or_stolen_card".into() });
    let by_hand = GatewayRefund { number: None, attempt: None, ..listed(0, 0, 500, RefundState::Done) };
    let all = ScriptedReply::Refunds(vec![by_hand, before()]);
    let gateway = ScriptedGateway::new([ScriptedReply::Refunds(vec![before()]), refused(), all]);
    let refund_id = "re_0_0".to_owned();
    let done = RefundOutcome::Done { refund_id };
    assert_eq!(
        reported_refund_outcome(next_step(&gateway, &payment_with_refund(2), true).await),
        done,
        "not the one that failed"
    );
    let gateway = ScriptedGateway::new([ScriptedReply::Refunds(vec![]), refused(), ScriptedReply::Refunds(vec![])]);
    match next_step(&gateway, &payment_with_refund(9), true).await {
        Step::ReportAndWait(_, rest) => assert_eq!(rest, Duration::from_secs(512), "the interval grows"),
        other => panic!("it is not tried again: {other:?}"),
    }
}

#[tokio::test]
async fn only_a_manual_refund_that_came_later_takes_the_place_of_another() {
    let mut payment = payment_with_refund(1);
    (payment.refunds[0].amount, payment.refunds[0].requested_at) = (100, Timestamp(5_000));
    let by_hand = |at| {
        let created_at = Some(Timestamp(at));
        let refund = GatewayRefund { number: None, created_at, ..listed(0, 0, 100, RefundState::Done) };
        ScriptedReply::Refunds(vec![refund])
    };
    let code = "insufficient_funds".to_owned();
    let refused = ScriptedReply::Error(GatewayError::Refused { code: code.clone() });
    let gateway = ScriptedGateway::new([by_hand(4_999), refused, by_hand(4_999)]);
    assert_eq!(reported_refund_outcome(next_step(&gateway, &payment, true).await), RefundOutcome::Failed { code });

    let gateway = ScriptedGateway::new([by_hand(5_999)]);
    let refund_id = "re_0_0".to_owned();
    assert_eq!(reported_refund_outcome(next_step(&gateway, &payment, false).await), RefundOutcome::Done { refund_id });
    // It was done, and the bank has returned it since.
    payment.refunds[0].was_returned = Some(true);
    let gateway = ScriptedGateway::new([by_hand(5_999), ScriptedReply::Refund(RefundState::Done)]);
    let refund_id = "re_1_1".to_owned();
    assert_eq!(reported_refund_outcome(next_step(&gateway, &payment, false).await), RefundOutcome::Done { refund_id });
}

#[tokio::test]
async fn the_rest_is_refunded_after_a_part_was_refunded_manually() {
    let by_hand = || GatewayRefund { number: None, attempt: None, ..listed(0, 0, 100, RefundState::Done) };
    let refused = || ScriptedReply::Error(GatewayError::Refused { code: "invalid_request_error".into() });
    let refunds = || ScriptedReply::Refunds(vec![by_hand()]);
    let done = ScriptedReply::Refund(RefundState::Done);
    let gateway = ScriptedGateway::new([refunds(), refused(), refunds(), done]);
    let refund_id = "re_1_1".to_owned();
    assert_eq!(
        reported_refund_outcome(next_step(&gateway, &payment_with_refund(1), true).await),
        RefundOutcome::Done { refund_id }
    );
    assert_eq!(*gateway.amounts.lock().unwrap(), [500, 400]);
    assert_ne!(gateway.calls()[1], gateway.calls()[3], "the amount is another one");

    // The answer was lost, and both together are the whole charge.
    let both = || ScriptedReply::Refunds(vec![listed(1, 1, 400, RefundState::Done), by_hand()]);
    let gateway = ScriptedGateway::new([both(), refused(), both()]);
    let refund_id = "re_1_1".to_owned();
    assert_eq!(
        reported_refund_outcome(next_step(&gateway, &payment_with_refund(1), false).await),
        RefundOutcome::Done { refund_id }
    );
}

fn in_dashboard(id: &str, amount: u64, state: RefundState) -> GatewayRefund {
    let created_at = Some(Timestamp(9));
    GatewayRefund { id: id.to_owned(), number: None, attempt: None, amount, created_at, state }
}

/// The ids of the refunds that are reported as external, and whether they are done.
async fn external(payment: &Payment, listed: Vec<GatewayRefund>) -> Vec<(String, bool)> {
    let updates = refund_updates(&ScriptedGateway::new([ScriptedReply::Refunds(listed)]), payment).await.unwrap();
    let refunds = updates.into_iter().flat_map(|command| match command {
        Command::ReportExternalRefunds(report) => report.refunds,
        other => panic!("not external: {other:?}"),
    });
    refunds.map(|refund| (refund.refund_id, refund.is_done)).collect()
}

#[tokio::test]
async fn refunds_that_the_log_neither_knows_nor_waits_for_are_external() {
    let failed = RefundState::Failed { code: "canceled".into() };
    let after_backup = || listed(1, 1, 100, RefundState::Done);
    let all = vec![in_dashboard("re_b", 50, RefundState::Pending), in_dashboard("re_a", 50, failed), after_backup()];
    let expected = [("re_1_1".to_owned(), true), ("re_b".to_owned(), false)];
    assert_eq!(external(&payment(Stage::Charged), all).await, expected);

    let mut waiting = payment_with_refund(1);
    waiting.refunds[0].amount = 100;
    let same_amount = || in_dashboard("re_c", 100, RefundState::Done);
    assert_eq!(external(&waiting, vec![after_backup()]).await, [], "it is the requested one");
    assert_eq!(external(&waiting, vec![same_amount()]).await, [], "it takes the place of the requested one");
    assert_eq!(external(&waiting, vec![same_amount(), after_backup()]).await, [("re_c".to_owned(), true)]);
}

#[tokio::test]
async fn a_pending_external_refund_is_followed_and_never_made_again() {
    let mut payment = payment_with_refund(1);
    payment.refunds[0].refund_id = Some("re_a".to_owned());
    let unlisted = ScriptedGateway::new([ScriptedReply::Refunds(vec![])]);
    assert!(matches!(next_step(&unlisted, &payment, false).await, Step::Retry));
    let pending = ScriptedGateway::new([ScriptedReply::Refunds(vec![in_dashboard("re_a", 500, RefundState::Pending)])]);
    assert!(matches!(next_step(&pending, &payment, false).await, Step::RefundPending));
    let done = ScriptedGateway::new([ScriptedReply::Refunds(vec![in_dashboard("re_a", 500, RefundState::Done)])]);
    let refund_id = "re_a".to_owned();
    assert_eq!(reported_refund_outcome(next_step(&done, &payment, false).await), RefundOutcome::Done { refund_id });
}

#[tokio::test]
async fn a_requested_refund_returns_what_an_overlapping_external_one_has_left() {
    // Of 500, the seller has requested 100, and 450 were refunded in the dashboard.
    let mut payment = payment_with_refund(1);
    payment.refunds[0].amount = 100;
    let (refund_id, done_at) = (Some("re_a".to_owned()), Some(Timestamp(9)));
    payment.refunds.push(Refund { number: 2, amount: 400, refund_id, done_at, ..payment.refunds[0].clone() });
    let refunds = || ScriptedReply::Refunds(vec![in_dashboard("re_a", 450, RefundState::Done)]);
    let refused = ScriptedReply::Error(GatewayError::Refused { code: "invalid_request_error".into() });
    let gateway = ScriptedGateway::new([refunds(), refused, refunds(), ScriptedReply::Refund(RefundState::Done)]);
    assert!(matches!(reported_refund_outcome(next_step(&gateway, &payment, false).await), RefundOutcome::Done { .. }));
    assert_eq!(*gateway.amounts.lock().unwrap(), [100, 50]);
}

/// The payment on a creator's account, with a fee of 10 %.
fn direct(payment: Payment) -> Payment {
    let stripe_account = Some("acct_1".to_owned());
    let settlement = livedrop_domain::books::connect::Settlement { stripe_account, fee_basis_points: 1_000 };
    Payment { settlement: Some(Box::new(settlement)), ..payment }
}

#[tokio::test]
async fn an_account_without_access_fails_new_payments_and_delays_the_others() {
    let step = async |stage| {
        let gateway = ScriptedGateway::new([ScriptedReply::Error(GatewayError::AccountRefused)]);
        next_step(&gateway, &direct(payment(stage)), true).await
    };
    let code = || SELLER_UNAVAILABLE.to_owned();
    assert_eq!(reported_outcome(step(Stage::Creating).await), Outcome::Refused { code: code() });
    assert_eq!(reported_outcome(step(Stage::Confirming).await), Outcome::Declined { code: code() });
    for stage in [Stage::Unknown, Stage::Cancelling, Stage::Abandoned] {
        assert!(matches!(step(stage).await, Step::AccountRefused), "{stage:?} may have been charged");
    }
}

#[tokio::test]
async fn what_the_creator_has_refunded_in_the_dashboard_is_reported_as_manual() {
    let manual = GatewayRefund { number: None, ..listed(9, 1, 200, RefundState::Done) };
    let gateway = ScriptedGateway::new([
        ScriptedReply::Refunds(vec![manual.clone()]),
        ScriptedReply::Error(GatewayError::Refused { code: "amount_too_large".to_owned() }),
        ScriptedReply::Refunds(vec![manual]),
        ScriptedReply::Refund(RefundState::Done),
    ]);
    let outcome = reported_refund_outcome(next_step(&gateway, &direct(payment_with_refund(1)), false).await);
    assert_eq!(outcome, RefundOutcome::DoneManually { refund_id: "re_1_1".to_owned(), amount: 200 });
}

#[tokio::test]
async fn a_refund_that_waited_for_funds_is_completed_by_its_event() {
    let payment = direct(payment_with_refund(1));
    let lists = |state| ScriptedGateway::new([ScriptedReply::Refunds(vec![listed(1, 1, 500, state)])]);
    assert!(matches!(next_step(&lists(RefundState::Pending), &payment, false).await, Step::RefundPending));
    assert_eq!(refund_updates(&lists(RefundState::Pending), &payment).await, Ok(vec![]));
    let updates = refund_updates(&lists(RefundState::Done), &payment).await.unwrap();
    let done = RefundOutcome::Done { refund_id: "re_1_1".to_owned() };
    assert_eq!(updates, [report_refund(&payment, &payment.refunds[0], done)]);
}

#[tokio::test]
async fn a_refused_request_is_no_decline_of_the_card() {
    for (refused, reported) in [("resource_missing", GATEWAY_ERROR), ("amount_too_large", "amount_too_large")] {
        let step = async |stage| {
            let gateway = ScriptedGateway::new([ScriptedReply::Error(GatewayError::Refused { code: refused.into() })]);
            reported_outcome(next_step(&gateway, &payment(stage), true).await)
        };
        assert_eq!(step(Stage::Creating).await, Outcome::Refused { code: reported.into() });
        assert_eq!(step(Stage::Confirming).await, Outcome::Declined { code: reported.into() });
    }
}

#[tokio::test]
async fn a_refund_in_the_dashboard_completes_one_that_was_given_up_and_no_second_one() {
    let mut payment = payment_with_refund(1);
    payment.refunds[0].amount = 100;
    payment.refunds[0].undeliverable = Some(true);
    payment.refunds.push(Refund { number: 2, ..payment.refunds[0].clone() });

    let gateway = ScriptedGateway::new([ScriptedReply::Refunds(vec![in_dashboard("re_a", 100, RefundState::Done)])]);
    let done = report_refund(&payment, &payment.refunds[0], RefundOutcome::Done { refund_id: "re_a".to_owned() });
    assert_eq!(refund_updates(&gateway, &payment).await, Ok(vec![done]));
}
