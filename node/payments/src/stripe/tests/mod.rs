//! The client against a stub server.

mod failures;
mod redirects;

use axum::response::IntoResponse;
use http::StatusCode;
use livedrop_domain::books::payments::Dispute as DisputeState;
use livedrop_domain::{Currency, Money, OrderId};
use serde_json::{Value, json};

use super::*;
use crate::gateway::RefundState;
use livedrop_fakes::captured_log::CapturedLog;
use livedrop_fakes::stub_server::StubServer;

const ORDER: OrderId = OrderId::from_u128(7);

async fn json_stub(responses: impl IntoIterator<Item = (u16, Value)>) -> StubServer {
    let response = |(status, body): (u16, Value)| {
        let status = StatusCode::from_u16(status).unwrap();
        (status, [("location", "/elsewhere")], body.to_string()).into_response()
    };
    StubServer::start(responses.into_iter().map(response), None).await
}

fn settings_at(stub: &StubServer) -> Settings {
    Settings::new(&stub.url, "sk_test_of_this_test")
}

fn stripe_at(stub: &StubServer) -> Stripe {
    Stripe::new(settings_at(stub)).unwrap()
}

fn charge() -> Charge {
    let amount = Money { amount: 4_999, currency: Currency::EUR };
    Charge::by_card(ORDER, amount, "pm_card_visa")
}

/// A payment for [`charge`], as Stripe returns it.
fn intent(status: &str) -> Value {
    json!({
        "id": "pi_1", "object": "payment_intent", "amount": 4_999, "currency": "eur", "status": status,
        "metadata": {"order_id": ORDER.to_string()}, "last_payment_error": null, "next_action": null,
        "latest_charge": "ch_1",
    })
}

fn with(mut intent: Value, field: &str, value: Value) -> Value {
    intent[field] = value;
    intent
}

fn unexpected_state(status: &str) -> Value {
    json!({"error": {
        "type": "invalid_request_error", "code": "payment_intent_unexpected_state", "payment_intent": intent(status),
    }})
}

fn refund_request() -> RefundRequest {
    RefundRequest { order_id: ORDER, number: 2, attempt: 1, charged: charge().amount, amount: 500, returns_fee: false }
}

fn declined(code: &str) -> IntentState {
    IntentState::Declined { code: code.to_owned() }
}

#[tokio::test]
async fn a_payment_is_created_unconfirmed() {
    let stub = json_stub([(200, intent("requires_confirmation"))]).await;
    let created = stripe_at(&stub).create("key-1", &charge()).await.unwrap();
    assert_eq!(created, Intent { id: "pi_1".to_owned(), order_id: Some(ORDER), state: IntentState::NotConfirmed });
    let seen = stub.requests();
    assert_eq!(seen[0].line, "POST /v1/payment_intents");
    assert_eq!(seen[0].header("idempotency-key"), Some("key-1"));
    assert_eq!(seen[0].header("stripe-version"), Some("2026-07-29.dahlia"));
    assert_eq!(seen[0].header("authorization"), Some("Bearer sk_test_of_this_test"));
    let form = format!(
        "amount=4999&currency=eur&payment_method=pm_card_visa&payment_method_types%5B%5D=card&\
         metadata%5Border_id%5D={ORDER}"
    );
    assert_eq!(seen[0].body, form);
}

#[tokio::test]
async fn a_payment_is_confirmed_by_its_id() {
    let whole = with(intent("succeeded"), "latest_charge", json!({"id": "ch_1", "object": "charge"}));
    let stub = json_stub([(200, whole), (200, intent("processing"))]).await;
    assert_eq!(stripe_at(&stub).confirm("key-2", "pi_1", &charge()).await.unwrap().state, IntentState::Succeeded);
    assert_eq!(stripe_at(&stub).confirm("key-2", "pi_1", &charge()).await.unwrap().state, IntentState::Processing);
    assert_eq!(stub.requests()[0].line, "POST /v1/payment_intents/pi_1/confirm");
    assert_eq!(stub.requests()[0].body, "");
}

#[tokio::test]
async fn the_return_url_is_sent_with_the_confirmation() {
    let stub = json_stub([(200, intent("succeeded"))]).await;
    let mut settings = settings_at(&stub);
    settings.return_url = Some("https://shop.example/orders".to_owned());
    Stripe::new(settings).unwrap().confirm("key", "pi_1", &charge()).await.unwrap();
    assert_eq!(stub.requests()[0].body, "return_url=https%3A%2F%2Fshop.example%2Forders");
}

#[tokio::test]
async fn a_decline_has_a_code_unless_it_must_be_hidden() {
    let decline = |decline_code: Value| {
        let refused = with(intent("requires_payment_method"), "last_payment_error", {
            json!({"code": "card_declined", "decline_code": decline_code})
        });
        let error = json!({"type": "card_error", "code": "card_declined", "decline_code": decline_code});
        (402, json!({"error": with(error, "payment_intent", refused)}))
    };
    for (decline_code, shown_code) in [
        (json!("insufficient_funds"), "insufficient_funds"),
        (json!("generic_decline"), "card_declined"),
        (json!("stolen_card"), "card_declined"),
        (json!("<b>Call us</b>"), "_b_call_us__b_"),
        (Value::Null, "card_declined"),
    ] {
        let stub = json_stub([decline(decline_code)]).await;
        assert_eq!(stripe_at(&stub).confirm("key", "pi_1", &charge()).await.unwrap().state, declined(shown_code));
    }
}

#[tokio::test]
async fn an_error_without_the_payment_can_be_a_decline() {
    let error = json!({"error": {"type": "invalid_request_error", "code": "card_declined", "message": "no"}});
    let stub = json_stub([(402, error)]).await;
    let seen = stripe_at(&stub).confirm("key", "pi_1", &charge()).await.unwrap();
    assert_eq!(seen, Intent { id: "pi_1".to_owned(), order_id: Some(ORDER), state: declined("card_declined") });
}

#[tokio::test]
async fn a_second_confirmation_returns_the_result_of_the_first() {
    let stub = json_stub([(400, unexpected_state("succeeded"))]).await;
    assert_eq!(stripe_at(&stub).confirm("key", "pi_1", &charge()).await.unwrap().state, IntentState::Succeeded);

    // Compatible servers may leave the payment out of the error; then it is retrieved.
    let bare = json!({"error": {"type": "invalid_request_error", "message": "Bad request"}});
    let stub = json_stub([(400, bare), (200, intent("succeeded"))]).await;
    assert_eq!(stripe_at(&stub).confirm("key", "pi_1", &charge()).await.unwrap().state, IntentState::Succeeded);
    assert_eq!(stub.requests()[1].line, "GET /v1/payment_intents/pi_1");
}

#[tokio::test]
async fn a_rejected_confirmation_counts_only_if_the_payment_is_unconfirmed() {
    let missing = json!({"error": {"type": "invalid_request_error", "code": "resource_missing"}});
    let stub = json_stub([(404, missing.clone()), (200, intent("requires_confirmation"))]).await;
    let refused = GatewayError::Refused { code: "resource_missing".to_owned() };
    assert_eq!(stripe_at(&stub).confirm("key", "pi_1", &charge()).await, Err(refused));

    let stub = json_stub([(404, missing), (500, json!({}))]).await;
    assert!(matches!(stripe_at(&stub).confirm("key", "pi_1", &charge()).await, Err(GatewayError::Unknown(_))));
}

#[tokio::test]
async fn only_http_urls_are_accepted_as_redirects() {
    let redirect = |url: Value| json!({"type": "redirect_to_url", "redirect_to_url": {"url": url}});
    let sdk = json!({"type": "use_stripe_sdk", "use_stripe_sdk": {"stripe_js": ""}});
    for (action, url) in [
        (redirect(json!("https://hooks.stripe.com/3ds")), "https://hooks.stripe.com/3ds"),
        (redirect(json!("javascript:alert(1)")), ""),
        (redirect(Value::Null), ""),
        (sdk, ""),
        (Value::Null, ""),
    ] {
        let stub = json_stub([(200, with(intent("requires_action"), "next_action", action))]).await;
        let seen = stripe_at(&stub).confirm("key", "pi_1", &charge()).await.unwrap();
        assert_eq!(seen.state, IntentState::ActionRequired { url: url.to_owned() });
    }
}

#[tokio::test]
async fn a_card_token_is_sent_with_the_confirmation_and_the_browser_asks_the_bank() {
    let token = Charge { method: "ctoken_1".to_owned(), ..charge() };
    let waits = |action: Value| {
        let waits = with(intent("requires_action"), "client_secret", json!("pi_1_secret_2"));
        (200, with(waits, "next_action", action))
    };
    let redirect = json!({"type": "redirect_to_url", "redirect_to_url": {"url": "https://hooks.stripe.com/3ds"}});
    let sdk = || json!({"type": "use_stripe_sdk", "use_stripe_sdk": {}});
    let stub = json_stub([(200, intent("requires_payment_method")), waits(sdk()), waits(redirect), waits(sdk())]).await;
    let mut settings = settings_at(&stub);
    settings.return_url = Some("https://shop.example/orders".to_owned());
    let stripe = Stripe::new(settings).unwrap();
    assert_eq!(stripe.create("key", &token).await.unwrap().state, IntentState::NotConfirmed);
    for (charge, url) in [(&token, "pi_1_secret_2"), (&token, "https://hooks.stripe.com/3ds"), (&charge(), "")] {
        let seen = stripe.confirm("key", "pi_1", charge).await.unwrap();
        assert_eq!(seen.state, IntentState::ActionRequired { url: url.to_owned() });
    }
    let seen = stub.requests();
    assert!(!seen[0].body.contains("payment_method="), "{}", seen[0].body);
    assert_eq!(seen[1].body, "confirmation_token=ctoken_1");
}

#[tokio::test]
async fn a_payment_without_a_method_is_declined_only_if_it_has_an_error() {
    let failed = with(intent("requires_payment_method"), "last_payment_error", json!({"code": "expired_card"}));
    let stub = json_stub([(200, intent("requires_payment_method")), (200, failed)]).await;
    let stripe = stripe_at(&stub);
    assert_eq!(stripe.retrieve("pi_1", &charge()).await.unwrap().state, IntentState::NotConfirmed);
    assert_eq!(stripe.retrieve("pi_1", &charge()).await.unwrap().state, declined("expired_card"));
}

#[tokio::test]
async fn a_payment_that_cannot_be_cancelled_is_returned_unchanged() {
    let bare = json!({"error": {"type": "invalid_request_error", "message": "Bad request"}});
    let stub = json_stub([
        (200, intent("canceled")),
        (400, unexpected_state("succeeded")),
        (400, unexpected_state("canceled")),
        (400, bare),
        (200, intent("processing")),
    ])
    .await;
    let stripe = stripe_at(&stub);
    for state in [IntentState::Canceled, IntentState::Succeeded, IntentState::Canceled, IntentState::Processing] {
        assert_eq!(stripe.cancel("key", "pi_1", &charge()).await.unwrap().state, state);
    }
    assert_eq!(stub.requests()[0].line, "POST /v1/payment_intents/pi_1/cancel");
}

#[tokio::test]
async fn a_refund_contains_its_number() {
    let refund = json!({
        "id": "re_1", "amount": 500, "status": "succeeded", "created": 1_795_000_000,
        "metadata": {"order_id": ORDER.to_string(), "refund_number": "2"},
    });
    let stub = json_stub([(200, refund)]).await;
    let seen = stripe_at(&stub).refund("key", "pi_1", &refund_request()).await.unwrap();
    let (number, created_at) = (Some(2), Some(Timestamp(1_795_000_000_999)));
    let refund =
        Refund { id: "re_1".to_owned(), number, attempt: None, amount: 500, created_at, state: RefundState::Done };
    assert_eq!(seen, refund);
    let form = format!(
        "payment_intent=pi_1&amount=500&metadata%5Border_id%5D={ORDER}&metadata%5Brefund_number%5D=2\
         &metadata%5Brefund_attempt%5D=1"
    );
    assert_eq!(stub.requests()[0].body, form);
}

/// A payment in a currency with other units.
fn counted(amount: u64, currency: &str, status: &str) -> Value {
    with(with(intent(status), "amount", json!(amount)), "currency", json!(currency))
}

fn in_currency(amount: u64, currency: &str) -> Charge {
    Charge { amount: Money { amount, currency: currency.parse().unwrap() }, ..charge() }
}

#[tokio::test]
async fn requests_and_responses_use_stripes_units() {
    let krona = in_currency(5_000, "ISK");
    let stub = json_stub([
        (200, counted(500_000, "isk", "requires_confirmation")),
        (200, counted(500_000, "isk", "succeeded")),
        (200, json!({"id": "re_1", "amount": 50_000, "status": "succeeded"})),
    ])
    .await;
    let stripe = stripe_at(&stub);
    assert_eq!(stripe.create("key", &krona).await.unwrap().state, IntentState::NotConfirmed);
    let ask = RefundRequest { charged: krona.amount, ..refund_request() };
    assert_eq!(stripe.refund("key", "pi_1", &ask).await.unwrap().amount, 500);
    assert!(stub.requests()[0].body.starts_with("amount=500000&currency=isk&"));
    assert!(stub.requests()[2].body.contains("&amount=50000&"));
}

#[tokio::test]
async fn payments_of_older_versions_keep_their_units() {
    let ariary = in_currency(500_000, "MGA");
    let stub = json_stub([
        (200, counted(500_000, "mga", "succeeded")),
        (200, json!({"id": "re_1", "amount": 500_000, "status": "succeeded"})),
        (200, counted(500_000, "mga", "requires_confirmation")),
    ])
    .await;
    let stripe = stripe_at(&stub);
    let ask = RefundRequest { charged: ariary.amount, amount: 500_000, ..refund_request() };
    assert_eq!(stripe.refund("key", "pi_1", &ask).await.unwrap().amount, 500_000);
    assert!(stub.requests()[1].body.contains("&amount=500000&"));
    assert_eq!(stripe.retrieve("pi_1", &ariary).await.unwrap().state, declined("amount_changed"));
}

#[tokio::test]
async fn inquiries_are_no_disputes() {
    for (status, state) in [
        ("needs_response", Some(DisputeState::Open)),
        ("under_review", Some(DisputeState::Open)),
        ("won", Some(DisputeState::Won)),
        ("lost", Some(DisputeState::Lost)),
        ("warning_needs_response", None),
        ("warning_closed", None),
        ("in_arbitration", Some(DisputeState::Open)),
    ] {
        let stub = json_stub([(200, json!({"data": [{"id": "dp_1", "status": status}]}))]).await;
        let dispute = state.map(|state| Dispute { state, amount: None, earlier_won: 0, earlier_not_won: 0 });
        assert_eq!(stripe_at(&stub).dispute("pi_1", charge().amount).await.unwrap(), dispute, "{status}");
        assert_eq!(stub.requests()[0].line, "GET /v1/disputes?payment_intent=pi_1&limit=100");
    }
}

#[tokio::test]
async fn earlier_disputes_of_a_charge_are_summed() {
    let listed = [("warning_closed", 1), ("won", 20), ("lost", 300), ("won", 4_000)];
    let data = listed.map(|(status, amount)| json!({"id": "dp_1", "status": status, "amount": amount}));
    let stub = json_stub([(200, json!({"data": data}))]).await;
    let latest = Dispute { state: DisputeState::Won, amount: Some(20), earlier_won: 4_000, earlier_not_won: 300 };
    assert_eq!(stripe_at(&stub).dispute("pi_1", charge().amount).await.unwrap(), Some(latest));
}

#[tokio::test]
async fn the_balance_decides_a_prevented_dispute_without_a_case_type() {
    for (transactions, state) in [
        (json!([{"amount": -500}]), DisputeState::Lost),
        (json!([]), DisputeState::Won),
        (Value::Null, DisputeState::Lost),
    ] {
        let dispute = json!({"id": "dp_1", "status": "prevented", "balance_transactions": transactions});
        let stub = json_stub([(200, json!({"data": [dispute]}))]).await;
        let seen = stripe_at(&stub).dispute("pi_1", charge().amount).await.unwrap();
        assert_eq!(seen, Some(Dispute { state, amount: None, earlier_won: 0, earlier_not_won: 0 }), "{transactions}");
    }
}

#[tokio::test]
async fn the_disputed_amount_is_converted_from_stripes_unit() {
    let disputes = |amount: u64| (200, json!({"data": [{"id": "dp_1", "amount": amount, "status": "lost"}]}));
    let lost =
        |amount| Some(Dispute { state: DisputeState::Lost, amount: Some(amount), earlier_won: 0, earlier_not_won: 0 });
    let stub = json_stub([disputes(1_000)]).await;
    assert_eq!(stripe_at(&stub).dispute("pi_1", charge().amount).await.unwrap(), lost(1_000));
    // An old payment may be counted in the shop's unit.
    for (currency, charged, counted_there, disputed_there, disputed) in [
        ("ISK", 5_000, 500_000, 100_000, 1_000),
        ("ISK", 5_000, 5_000, 1_000, 1_000),
        ("MGA", 500_000, 5_000, 1_000, 100_000),
    ] {
        let payment = counted(counted_there, &currency.to_ascii_lowercase(), "succeeded");
        let stub = json_stub([(200, payment), disputes(disputed_there)]).await;
        let charge = in_currency(charged, currency);
        assert_eq!(stripe_at(&stub).dispute("pi_1", charge.amount).await.unwrap(), lost(disputed), "{currency}");
    }
}

#[tokio::test]
async fn problem_payments_are_found_with_their_orders() {
    let event = |id: &str, intent: Value| json!({"id": id, "data": {"object": {"payment_intent": intent}}});
    let events = [event("evt_3", json!("pi_2")), event("evt_2", json!("pi_1")), event("evt_1", json!("pi_2"))];
    let list = json!({"data": [events[0], events[1], events[2], event("evt_0", Value::Null)], "has_more": false});
    let stub = json_stub([(200, list), (200, intent("succeeded"))]).await;
    let changed = stripe_at(&stub).changed_intents(Timestamp(5_000)).await.unwrap();
    assert_eq!(Vec::from_iter(changed.into_iter().map(|intent| intent.id)), ["pi_1", "pi_2"]);
    assert!(stub.requests()[0].line.ends_with("&created%5Bgte%5D=5&limit=100"), "{}", stub.requests()[0].line);
    assert_eq!(stripe_at(&stub).order_of("pi_1").await.unwrap(), Some(ORDER));
}

#[tokio::test]
async fn all_pages_of_refunds_are_read() {
    let refund = |id: &str, status: &str| json!({"id": id, "amount": 1, "status": status, "failure_reason": "lost"});
    let stub = json_stub([
        (200, json!({"data": [refund("re_3", "pending"), refund("re_2", "failed")], "has_more": true})),
        (200, json!({"data": [refund("re_1", "canceled")], "has_more": false})),
    ])
    .await;
    let states: Vec<_> =
        stripe_at(&stub).refunds("pi_1", charge().amount).await.unwrap().into_iter().map(|it| it.state).collect();
    let failed = |code: &str| RefundState::Failed { code: code.to_owned() };
    assert_eq!(states, [RefundState::Pending, failed("lost"), failed("canceled")]);
    assert_eq!(stub.requests()[1].line, "GET /v1/refunds?payment_intent=pi_1&limit=100&starting_after=re_2");
}

#[tokio::test]
async fn long_lists_are_read_to_their_end() {
    let event = |n: usize| json!({"id": format!("evt_{n}"), "data": {"object": {"payment_intent": format!("pi_{n}")}}});
    let stub = json_stub((1..=50).map(|n| (200, json!({"data": [event(n)], "has_more": n < 50})))).await;
    let stripe = stripe_at(&stub);
    assert_eq!(stripe.changed_intents(Timestamp(0)).await.unwrap().len(), 50);
}

#[tokio::test]
async fn only_an_error_of_the_card_or_its_holder_is_a_decline() {
    for (kind, code, shown_code) in [
        ("card_error", "incorrect_cvc", "incorrect_cvc"),
        ("invalid_request_error", "payment_intent_authentication_failure", "payment_intent_authentication_failure"),
        ("invalid_request_error", "testmode_charges_only", "gateway_error"),
        ("api_error", "", "gateway_error"),
    ] {
        let failed = with(intent("requires_payment_method"), "last_payment_error", json!({"type": kind, "code": code}));
        let stub = json_stub([(200, failed)]).await;
        assert_eq!(stripe_at(&stub).retrieve("pi_1", &charge()).await.unwrap().state, declined(shown_code));
    }
}

#[tokio::test]
async fn a_refusal_is_logged_with_its_code_message_and_request_id() {
    let error = json!({"error": {"type": "invalid_request_error", "code": "resource_missing", "message": "No such"}});
    let refusal = (StatusCode::PAYMENT_REQUIRED, [("request-id", "req_1")], error.to_string()).into_response();
    let stub = StubServer::start([refusal, intent("requires_payment_method").to_string().into_response()], None).await;
    let log = CapturedLog::start();
    let refused = GatewayError::Refused { code: "resource_missing".to_owned() };
    assert_eq!(stripe_at(&stub).confirm("key", "pi_1", &charge()).await, Err(refused));
    for part in ["resource_missing", "No such", "req_1"] {
        assert!(log.text().contains(part), "{}", log.text());
    }
}

#[tokio::test]
async fn the_object_of_a_thin_event_names_its_payment() {
    for (part, objects) in [(Part::Charge, "charges"), (Part::Refund, "refunds"), (Part::Dispute, "disputes")] {
        let stub = json_stub([(200, json!({"id": "x_1", "payment_intent": "pi_1"})), (404, json!({}))]).await;
        let stripe = stripe_at(&stub);
        assert_eq!(stripe.intent_of(part, "no id").await, Ok(None));
        assert_eq!(stripe.intent_of(part, "x_1").await, Ok(Some("pi_1".to_owned())));
        assert_eq!(stripe.intent_of(part, "x_2").await, Ok(None));
        assert_eq!(stub.requests()[0].line, format!("GET /v1/{objects}/x_1"));
    }
}
