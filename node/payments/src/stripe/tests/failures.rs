//! What errors prove, and responses that are rejected.

use std::time::Duration;

use axum::body::Body;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use tokio::io::AsyncReadExt;
use tokio::net::TcpListener;

use super::*;
use livedrop_fakes::captured_log::CapturedLog;

fn is_unknown<T>(result: &Result<T, GatewayError>) -> bool {
    matches!(result, Err(GatewayError::Unknown(_)))
}

fn is_unavailable<T>(result: &Result<T, GatewayError>) -> bool {
    matches!(result, Err(GatewayError::Unavailable(_)))
}

#[tokio::test]
async fn statuses_are_mapped_to_unknown_or_unavailable() {
    for status in [500, 502, 503, 504, 409, 302, 307] {
        let stub = json_stub([(status, json!({})), (status, json!({}))]).await;
        let stripe = stripe_at(&stub);
        assert!(is_unknown(&stripe.create("key", &charge()).await), "{status}");
        assert!(is_unavailable(&stripe.retrieve("pi_1", &charge()).await), "{status}");
        assert_eq!(stub.requests().len(), 2, "redirects are not followed");
    }
    for status in [401, 403, 429] {
        let stub = json_stub([(status, json!({"error": {"code": "rate_limit"}}))]).await;
        assert!(is_unavailable(&stripe_at(&stub).create("key", &charge()).await), "{status}");
    }
}

#[tokio::test]
async fn a_refused_key_is_logged_once() {
    let log = CapturedLog::start();
    let stub = json_stub([401, 401, 200, 403].map(|status| (status, intent("succeeded")))).await;
    let stripe = stripe_at(&stub);
    for logged in [1, 1, 1, 2] {
        let _answer = stripe.retrieve("pi_1", &charge()).await;
        assert_eq!(log.text().matches("refuses the key").count(), logged);
    }
}

#[tokio::test]
async fn retry_after_pauses_calls() {
    let rate_limited = (StatusCode::TOO_MANY_REQUESTS, [("retry-after", "30")], "{}").into_response();
    let stub = StubServer::start([rate_limited], None).await;
    let stripe = stripe_at(&stub);
    for _ in 0..3 {
        assert!(is_unavailable(&stripe.create("key", &charge()).await));
    }
    assert_eq!(stub.requests().len(), 1);
}

#[tokio::test]
async fn a_rejection_has_a_normalized_code() {
    for (body, code) in [
        (json!({"error": {"type": "invalid_request_error", "code": "amount_too_small"}}), "amount_too_small"),
        (json!({"error": {"type": "invalid_request_error", "message": "Invalid currency"}}), "invalid_request_error"),
        (json!({"error": {"code": "a".repeat(100)}}), &"a".repeat(64)),
        (json!({"error": {"code": ""}}), "refused"),
        (json!("what?"), "refused"),
    ] {
        let stub = json_stub([(400, body)]).await;
        let refused = GatewayError::Refused { code: code.to_owned() };
        assert_eq!(stripe_at(&stub).create("key", &charge()).await, Err(refused));
    }
}

#[tokio::test]
async fn a_payment_of_another_mode_or_account_is_not_refused() {
    let missing = |hint: &str| {
        let message = format!("No such payment_intent: 'pi_1'{hint}");
        let error = json!({"type": "invalid_request_error", "code": "resource_missing", "message": message});
        (404, json!({"error": error}))
    };
    let only_a_test = "; a similar object exists in test mode, but a live mode key was used to make this request.";
    let was_real = "; a similar object exists in live mode, but a test mode key was used to make this request.";
    for (hint, expected) in
        [(only_a_test, GatewayError::TestPayment), (was_real, GatewayError::NotFound), ("", GatewayError::NotFound)]
    {
        let stub = json_stub((0..6).map(|_| missing(hint))).await;
        let stripe = stripe_at(&stub);
        assert_eq!(stripe.retrieve("pi_1", &charge()).await.as_ref(), Err(&expected), "{hint}");
        assert_eq!(stripe.confirm("key", "pi_1", &charge()).await.as_ref(), Err(&expected), "{hint}");
        assert_eq!(stripe.cancel("key", "pi_1", &charge()).await.as_ref(), Err(&expected), "{hint}");
        assert_eq!(stripe.refunds("pi_1", charge().amount).await.as_ref(), Err(&expected), "{hint}");
        assert_eq!(stripe.refund("key", "pi_1", &refund_request()).await.as_ref(), Err(&expected), "{hint}");
    }
}

#[tokio::test]
async fn without_a_connection_nothing_was_done() {
    let free = TcpListener::bind("127.0.0.1:0").await.unwrap().local_addr().unwrap();
    let refused = Stripe::new(Settings::new(format!("http://{free}"), "sk")).unwrap();
    assert!(is_unavailable(&refused.create("key", &charge()).await));
    assert!(is_unavailable(&refused.refund("key", "pi_1", &refund_request()).await));
    let nowhere = Stripe::new(Settings::new("http://no-such-host.invalid", "sk")).unwrap();
    assert!(is_unavailable(&nowhere.create("key", &charge()).await));
}

#[tokio::test]
async fn a_failed_tls_handshake_means_nothing_was_sent() {
    let stub = json_stub([]).await;
    let address = settings_at(&stub).url.replace("http://", "https://");
    let stripe = Stripe::new(Settings::new(address, "sk")).unwrap();
    assert!(is_unavailable(&stripe.create("key", &charge()).await));
    assert!(stub.requests().is_empty());
}

#[tokio::test]
async fn a_timeout_leaves_the_outcome_unknown() {
    let stub = json_stub([]).await;
    let mut settings = settings_at(&stub);
    settings.deadline = Duration::from_millis(200);
    let stripe = Stripe::new(settings).unwrap();
    assert!(is_unknown(&stripe.confirm("key", "pi_1", &charge()).await));
    assert!(is_unavailable(&stripe.retrieve("pi_1", &charge()).await));
    assert_eq!(stub.requests().len(), 2, "the request is sent once");
}

#[tokio::test]
async fn a_broken_connection_leaves_the_outcome_unknown() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            let _ = stream.read(&mut [0; 64]).await;
        }
    });
    let stripe = Stripe::new(Settings::new(format!("http://{address}"), "sk")).unwrap();
    assert!(is_unknown(&stripe.refund("key", "pi_1", &refund_request()).await));
}

#[tokio::test]
async fn an_unreadable_response_leaves_the_outcome_unknown() {
    let text = |text: &'static str| text.into_response();
    let long = Response::new(Body::from(vec![b' '; 33 << 20]));
    let stub = StubServer::start([text("<html>"), text("{}"), text(r#"{"id":"pi_1"}"#), long], None).await;
    let stripe = stripe_at(&stub);
    for _ in 0..4 {
        assert!(is_unknown(&stripe.confirm("key", "pi_1", &charge()).await));
    }
}

#[tokio::test]
async fn a_response_that_does_not_match_the_request_is_rejected() {
    let paid = || intent("succeeded");
    for body in [
        with(paid(), "amount", json!(49)),
        with(paid(), "amount_received", json!(49)),
        with(paid(), "currency", json!("jpy")),
        with(paid(), "id", json!("pi_2")),
        with(paid(), "id", json!("../../v1/balance")),
        with(paid(), "metadata", json!({"order_id": OrderId::from_u128(8).to_string()})),
        with(paid(), "metadata", Value::Null),
        with(paid(), "status", json!("fine")),
    ] {
        let stub = json_stub([(200, body.clone())]).await;
        assert!(is_unknown(&stripe_at(&stub).confirm("key", "pi_1", &charge()).await), "{body}");
    }
    let stub = json_stub([(200, json!({"id": "re_1", "amount": 501, "status": "succeeded"}))]).await;
    assert!(is_unknown(&stripe_at(&stub).refund("key", "pi_1", &refund_request()).await));
}

#[tokio::test]
async fn invalid_ids_are_not_sent() {
    let stub = json_stub([]).await;
    for id in ["", "pi_1/confirm", "pi_1?x", "../balance", &"p".repeat(256)] {
        let refused = GatewayError::Refused { code: "bad_id".to_owned() };
        assert_eq!(stripe_at(&stub).cancel("key", id, &charge()).await, Err(refused));
    }
    assert!(stub.requests().is_empty());
}

#[tokio::test]
async fn errors_do_not_contain_the_key() {
    let free = TcpListener::bind("127.0.0.1:0").await.unwrap().local_addr().unwrap();
    let stripe = Stripe::new(Settings::new(format!("http://{free}"), "sk_live_secret")).unwrap();
    let error = stripe.create("key", &charge()).await.unwrap_err();
    assert!(!format!("{error} {error:?}").contains("secret"), "{error:?}");
}

#[test]
fn invalid_settings_are_rejected() {
    for url in ["", "api.stripe.com", "ftp://api.stripe.com", "https://api.stripe.com/v1", "https://api.stripe.com?x"] {
        assert!(matches!(Stripe::new(Settings::new(url, "sk")), Err(StripeConfigError::Address)), "{url}");
    }
    let line_end = Settings::new("https://api.stripe.com", "sk\n");
    assert!(matches!(Stripe::new(line_end), Err(StripeConfigError::Key)));
}

#[tokio::test]
async fn a_locked_payment_pauses_no_other_one() {
    let body = json!({"error": {"code": "lock_timeout"}}).to_string();
    let locked = (StatusCode::TOO_MANY_REQUESTS, [("retry-after", "30")], body).into_response();
    let stub = StubServer::start([locked, intent("succeeded").to_string().into_response()], None).await;
    let stripe = stripe_at(&stub);
    assert!(is_unavailable(&stripe.retrieve("pi_2", &charge()).await));
    assert!(stripe.retrieve("pi_1", &charge()).await.is_ok());
}
