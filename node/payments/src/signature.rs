//! Verifies Stripe's webhooks. They are only a trigger: the state of a payment is always queried at the gateway.
//!
//! `Stripe-Signature: t=<seconds>,v1=<hex>,v1=<hex>` contains HMAC-SHA256 of `<seconds>.<body>`, one for each secret of
//! the endpoint during a rotation (<https://docs.stripe.com/webhooks#verify-manually>).

use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac::{Context, HMAC_SHA256, Key};
use livedrop_domain::{OrderId, Timestamp};
use livedrop_serializers::format::unhex;
use serde::Deserialize;
use serde_json::{Map, Value};

/// Largest difference between the webhook's time and now, in seconds.
const TOLERANCE: u64 = 300;
/// Most signatures that are checked. Stripe sends one per secret, and there are two during a rotation.
const SIGNATURES_MAX: usize = 8;
/// The longest id or event type that is accepted.
const ID_MAX: usize = 255;

/// The secrets of the endpoint: the current one and, during a rotation, the previous one.
pub struct Secrets(Vec<Key>);

impl Secrets {
    /// Each secret as Stripe shows it. The whole text, including `whsec_`, is the key.
    pub fn new<'a>(secrets: impl IntoIterator<Item = &'a str>) -> Self {
        Secrets(secrets.into_iter().map(|secret| Key::new(HMAC_SHA256, secret.as_bytes())).collect())
    }
}

/// An event about a payment, a refund or a dispute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StripeEvent {
    /// The event's id. The same event may be delivered more than once.
    pub id: String,
    /// For example `payment_intent.succeeded`, without the `v1.` of a thin event.
    pub kind: String,
    /// The payment, charge, refund or dispute.
    pub object_id: String,
    /// The payment that the object belongs to, unless it is the payment itself.
    pub intent_id: Option<String>,
    /// The order of the payment.
    pub order_id: Option<OrderId>,
    /// Whether it has only the id of its object, and so neither of the two before.
    pub is_thin: bool,
}

/// Why a webhook is rejected, in the order of the checks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum SignatureError {
    /// The header lacks the time or the signature, or has too many signatures.
    #[error("the signature header is malformed")]
    Malformed,
    /// It matches none of the secrets, or the body was changed.
    #[error("the signature matches no secret")]
    Forged,
    /// Signed more than five minutes ago.
    #[error("the signature is too old")]
    Stale,
    /// The signature's time is more than five minutes in the future.
    #[error("the signature is from the future")]
    FromTheFuture,
    /// The signature is valid, but the body is not an event.
    #[error("the body is not an event")]
    NotAnEvent,
}

/// Verifies a webhook over its raw body and parses it. `None` for events that do not concern a payment.
pub fn verify(
    header: &str,
    body: &[u8],
    secrets: &Secrets,
    now: Timestamp,
) -> Result<Option<StripeEvent>, SignatureError> {
    verify_signature(header, body, secrets, now)?;
    payment_event(body)
}

/// Verifies the signature and age of a webhook.
pub fn verify_signature(header: &str, body: &[u8], secrets: &Secrets, now: Timestamp) -> Result<(), SignatureError> {
    let signed = parse(header).ok_or(SignatureError::Malformed)?;
    if !secrets.0.iter().any(|key| signed.is_signed_by(key, body)) {
        return Err(SignatureError::Forged);
    }
    // The time is checked last, so that only holders of a secret learn about this node's clock.
    let now = now.0 / 1_000;
    if signed.signed_at.saturating_add(TOLERANCE) < now {
        return Err(SignatureError::Stale);
    }
    if signed.signed_at > now + TOLERANCE {
        return Err(SignatureError::FromTheFuture);
    }
    Ok(())
}

/// Parses a verified webhook. `None` for events that do not concern a payment.
pub fn payment_event(body: &[u8]) -> Result<Option<StripeEvent>, SignatureError> {
    let event: EventBody = serde_json::from_slice(body).map_err(|_| SignatureError::NotAnEvent)?;
    event.into_event()
}

/// The type of an event as its snapshot format names it.
pub fn snapshot_kind(kind: &str) -> &str {
    kind.strip_prefix("v1.").unwrap_or(kind)
}

/// The parsed header.
struct SignatureHeader<'a> {
    /// In seconds since the epoch.
    signed_at: u64,
    /// The same as text, which is what was signed.
    signed_at_text: &'a str,
    signatures: Vec<[u8; 32]>,
}

/// Parts with other names belong to other schemes.
fn parse(header: &str) -> Option<SignatureHeader<'_>> {
    let (mut at_text, mut signatures) = (None, Vec::new());
    for part in header.split(',') {
        match part.trim().split_once('=')? {
            ("t", text) if at_text.is_none() => at_text = Some(text),
            ("t", _) => return None,
            ("v1", digits) => signatures.extend(unhex::<32>(digits)),
            _ => {}
        }
    }
    let at_text = at_text.filter(|text| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit()))?;
    let is_usual = (1..=SIGNATURES_MAX).contains(&signatures.len());
    is_usual.then_some(SignatureHeader { signed_at: at_text.parse().ok()?, signed_at_text: at_text, signatures })
}

impl SignatureHeader<'_> {
    fn is_signed_by(&self, key: &Key, body: &[u8]) -> bool {
        let mut context = Context::with_key(key);
        context.update(self.signed_at_text.as_bytes());
        context.update(b".");
        context.update(body);
        let tag = context.sign();
        self.signatures.iter().any(|signature| verify_slices_are_equal(tag.as_ref(), signature).is_ok())
    }
}

#[derive(Deserialize)]
struct EventBody {
    id: String,
    #[serde(rename = "type")]
    kind: String,
    /// A snapshot event has its whole object here.
    data: Option<Data>,
    /// A thin event has only a reference (<https://docs.stripe.com/event-destinations#thin-events>).
    related_object: Option<Map<String, Value>>,
}

#[derive(Deserialize)]
struct Data {
    object: Option<Map<String, Value>>,
}

impl EventBody {
    fn into_event(self) -> Result<Option<StripeEvent>, SignatureError> {
        let kind = snapshot_kind(&self.kind).to_owned();
        let is_ours = kind.starts_with("payment_intent.")
            || kind.starts_with("refund.")
            || kind.starts_with("charge.dispute.")
            || kind == "charge.refunded"
            || kind == "charge.refund.updated";
        if !is_ours {
            return Ok(None);
        }

        let snapshot = self.data.and_then(|data| data.object);
        let is_thin = snapshot.is_none();
        let object = snapshot.or(self.related_object).ok_or(SignatureError::NotAnEvent)?;
        let text = |name: &str| object.get(name).and_then(Value::as_str).map(str::to_owned);
        let (object_id, intent_id) = (text("id").ok_or(SignatureError::NotAnEvent)?, text("payment_intent"));
        if [&self.id, &kind, &object_id]
            .into_iter()
            .chain(&intent_id)
            .any(|word| word.is_empty() || word.len() > ID_MAX)
        {
            return Err(SignatureError::NotAnEvent);
        }
        let metadata = object.get("metadata");
        let order_id = metadata.and_then(|all| all.get("order_id")).and_then(Value::as_str);
        let order_id = order_id.and_then(|text| text.parse().ok());
        Ok(Some(StripeEvent { id: self.id, kind, object_id, intent_id, order_id, is_thin }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp(1_795_000_000_000);
    const SECRET: &str = "whsec_of_this_test";
    const BODY: &str = r#"{"id":"evt_1", "type":"payment_intent.succeeded",
        "data":{"object":{"id":"pi_1","metadata":{"order_id":"ord_01KCVBPZ00000000000000000A"}}}}"#;

    fn signature(secret: &str, at: u64, body: &str) -> String {
        let key = Key::new(HMAC_SHA256, secret.as_bytes());
        let tag = aws_lc_rs::hmac::sign(&key, format!("{at}.{body}").as_bytes());
        livedrop_serializers::format::hex(tag.as_ref())
    }

    fn header(secret: &str, at: u64, body: &str) -> String {
        format!("t={at},v1={}", signature(secret, at, body))
    }

    fn now_s() -> u64 {
        NOW.0 / 1_000
    }

    fn verify_now(header: &str, body: &str) -> Result<Option<StripeEvent>, SignatureError> {
        verify(header, body.as_bytes(), &Secrets::new([SECRET]), NOW)
    }

    #[test]
    fn an_event_contains_its_payment_and_order() {
        let event = verify_now(&header(SECRET, now_s(), BODY), BODY).unwrap().unwrap();
        assert_eq!((event.id.as_str(), event.kind.as_str()), ("evt_1", "payment_intent.succeeded"));
        assert_eq!(event.object_id, "pi_1");
        assert_eq!(event.order_id, "ord_01KCVBPZ00000000000000000A".parse().ok());
    }

    #[test]
    fn a_thin_event_names_only_its_object() {
        let thin = br#"{"id":"evt_1","type":"v1.charge.dispute.created","related_object":{"id":"du_1"}}"#;
        let event = payment_event(thin).unwrap().unwrap();
        assert_eq!((event.kind.as_str(), event.object_id.as_str()), ("charge.dispute.created", "du_1"));
        assert!(event.is_thin);
        assert_eq!(payment_event(br#"{"id":"evt_2","type":"v2.core.event_destination.ping"}"#), Ok(None));
    }

    #[test]
    fn the_hmac_matches_the_vector_of_rfc_4231() {
        let tag = aws_lc_rs::hmac::sign(&Key::new(HMAC_SHA256, b"Jefe"), b"what do ya want for nothing?");
        assert!(tag.as_ref().starts_with(&[0x5b, 0xdc, 0xc1, 0x46]));
    }

    #[test]
    fn a_signature_for_another_secret_time_or_body_is_forged() {
        assert_eq!(verify_now(&header("whsec_other", now_s(), BODY), BODY), Err(SignatureError::Forged));
        let moved = format!("t={},v1={}", now_s() + 1, signature(SECRET, now_s(), BODY));
        assert_eq!(verify_now(&moved, BODY), Err(SignatureError::Forged));
        let written_again = serde_json::from_str::<Value>(BODY).unwrap().to_string();
        assert_eq!(verify_now(&header(SECRET, now_s(), BODY), &written_again), Err(SignatureError::Forged));
        assert_eq!(
            verify(&header(SECRET, now_s(), BODY), BODY.as_bytes(), &Secrets::new([]), NOW),
            Err(SignatureError::Forged)
        );
    }

    #[test]
    fn the_clock_may_differ_by_five_minutes() {
        for (at, verdict) in [
            (now_s() - 300, Ok(())),
            (now_s() - 301, Err(SignatureError::Stale)),
            (now_s() + 300, Ok(())),
            (now_s() + 301, Err(SignatureError::FromTheFuture)),
            (0, Err(SignatureError::Stale)),
            (u64::MAX, Err(SignatureError::FromTheFuture)),
        ] {
            assert_eq!(verify_now(&header(SECRET, at, BODY), BODY).map(drop), verdict, "{at}");
        }
    }

    #[test]
    fn the_signature_is_checked_before_the_time() {
        assert_eq!(verify_now(&header("whsec_other", 0, BODY), BODY), Err(SignatureError::Forged));
    }

    #[test]
    fn during_a_rotation_either_secret_is_valid() {
        let both = Secrets::new(["whsec_new", SECRET]);
        for secret in ["whsec_new", SECRET] {
            assert!(verify(&header(secret, now_s(), BODY), BODY.as_bytes(), &both, NOW).is_ok());
        }
        let good = signature(SECRET, now_s(), BODY);
        let several = format!("t={}, v1={}, v0=aa, v1={good}", now_s(), "0".repeat(64));
        assert!(verify_now(&several, BODY).is_ok());
    }

    #[test]
    fn invalid_headers_are_malformed() {
        let good = signature(SECRET, now_s(), BODY);
        let many = format!("t={}{}", now_s(), format!(",v1={good}").repeat(SIGNATURES_MAX + 1));
        let twice = format!("t={0},t={0},v1={good}", now_s());
        let truncated = format!("t={},v1={}", now_s(), &good[..62]);
        let signed = format!("t=+{},v1={good}", now_s());
        for header in ["", "t=1", "v1=aa", "nonsense", "t=,v1=", &many, &twice, &truncated, &signed] {
            assert_eq!(verify_now(header, BODY), Err(SignatureError::Malformed), "{header}");
        }
    }

    #[test]
    fn only_events_about_payments_are_returned() {
        for (kind, is_ours) in [
            ("charge.refunded", true),
            ("charge.refund.updated", true),
            ("refund.failed", true),
            ("charge.dispute.created", true),
            ("payment_intent.payment_failed", true),
            ("charge.succeeded", false),
            ("customer.created", false),
        ] {
            let body = format!(r#"{{"id":"evt_2","type":"{kind}","data":{{"object":{{"id":"x_1"}}}}}}"#);
            let event = verify_now(&header(SECRET, now_s(), &body), &body).unwrap();
            assert_eq!(event.is_some(), is_ours, "{kind}");
        }
    }

    #[test]
    fn a_signed_body_that_is_no_event_is_rejected() {
        for body in ["", "{}", "[]", r#"{"id":"evt_1","type":"refund.created","data":{"object":{}}}"#] {
            assert_eq!(verify_now(&header(SECRET, now_s(), body), body), Err(SignatureError::NotAnEvent), "{body}");
        }
    }
}
