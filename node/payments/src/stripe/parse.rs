//! Parses and verifies Stripe's responses. A response about another payment, order or amount is logged as an error and
//! treated as an unknown outcome.

use std::collections::BTreeMap;

use livedrop_domain::books::payments::{Dispute, GATEWAY_ERROR, METHOD_NOT_OFFERED, NOT_APPROVED, REFUND_CANCELLED};
use livedrop_domain::{Money, OrderId, Timestamp};
use livedrop_telemetry::UNLISTED;
use reqwest::Url;

use super::amounts::Scale;
use super::is_card_token;
use super::types::{self, DeclineReason, ErrorBody, Metadata, NextAction, PaymentIntent, Refund, parse};
use crate::gateway::{self, ChangedIntent, Charge, GatewayError, Intent, IntentState, RefundRequest, RefundState};

/// Decline codes that buyers must not see, because they would warn the user of a stolen card. Stripe recommends the
/// same (<https://docs.stripe.com/declines/codes>).
const HIDDEN_DECLINE_CODES: [&str; 7] = [
    "fraudulent",
    "lost_card",
    "stolen_card",
    "pickup_card",
    "merchant_blacklist",
    "security_violation",
    "restricted_card",
];
/// The generic code that replaces them.
const GENERIC_DECLINE: &str = "card_declined";
/// How Stripe says that it knows an id, and that no real money belongs to it. Only the text of the error does.
const IN_TEST_MODE: &str = "exists in test mode, but a live mode key was used";
/// The longest code that is reported.
const CODE_MAX: usize = 64;
/// The longest redirect URL.
const URL_MAX: usize = 2_048;

/// An id that is safe in a URL path.
pub(super) fn validate_id(id: &str) -> Result<&str, GatewayError> {
    let is_safe = (1..=255).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    if is_safe { Ok(id) } else { Err(GatewayError::Refused { code: "bad_id".to_owned() }) }
}

/// Parses a payment and verifies that it has the expected id and matches the charge.
pub(super) fn parse_intent(body: &[u8], id: Option<&str>, charge: Option<&Charge>) -> Result<Intent, GatewayError> {
    check_intent(parse(body)?, id, charge)
}

/// The payment that is included in an error, if any.
pub(super) fn intent_in_error(
    error: &ErrorBody,
    id: &str,
    charge: Option<&Charge>,
) -> Option<Result<Intent, GatewayError>> {
    error.payment_intent.clone().map(|seen| check_intent(seen, Some(id), charge))
}

fn check_intent(seen: PaymentIntent, id: Option<&str>, charge: Option<&Charge>) -> Result<Intent, GatewayError> {
    validate_id(&seen.id).map_err(|_| GatewayError::Unknown("the response has an invalid id".to_owned()))?;
    // Creators can edit the metadata on their own accounts, so there the recorded id identifies the order.
    let direct = charge.filter(|charge| id.is_some() && charge.application_fee.is_some());
    let order_id = direct.map(|charge| charge.order_id).or_else(|| order_id(&seen));
    let mismatch = if id.is_some_and(|id| id != seen.id) {
        Some("another payment")
    } else if charge.is_some_and(|charge| order_id != Some(charge.order_id)) {
        Some("another order")
    } else if charge.is_some_and(|charge| !matches_charge(&seen, charge)) {
        Some("another amount")
    } else {
        None
    };
    if let Some(what) = mismatch {
        tracing::error!(
            asked = id,
            answered = seen.id,
            "the payment gateway responded about {what}; the response is ignored"
        );
        return Err(GatewayError::Unknown(format!("the response is about {what}")));
    }
    let state = match intent_state(&seen, charge)? {
        // It was created in another unit, so its amount is wrong. It is cancelled, never confirmed.
        IntentState::NotConfirmed | IntentState::ActionRequired { .. }
            if charge.is_some_and(|charge| scale(&seen, charge.amount) != Scale::of(charge.amount.currency)) =>
        {
            IntentState::Declined { code: "amount_changed".to_owned() }
        }
        // The card field's script asks the bank, in the shop's page.
        IntentState::ActionRequired { url }
            if url.is_empty() && charge.is_some_and(|charge| is_card_token(&charge.method)) =>
        {
            let secret = seen.client_secret.clone().filter(|secret| validate_id(secret).is_ok());
            IntentState::ActionRequired { url: secret.unwrap_or_default() }
        }
        state => state,
    };
    Ok(Intent { state, id: seen.id, order_id })
}

/// The order in the payment's metadata.
pub(super) fn order_id(seen: &PaymentIntent) -> Option<OrderId> {
    metadata_text(seen.metadata.as_ref(), "order_id").and_then(|text| text.parse().ok())
}

/// The latest of a charge's disputes, which are listed newest first.
pub(super) fn to_dispute(listed: &[types::Dispute], scale: Scale) -> Option<gateway::Dispute> {
    let amount_of = |seen: &types::Dispute| seen.amount.map(|amount| scale.to_shop(amount));
    let mut disputes = listed.iter().filter_map(|seen| Some((dispute_state(seen)?, amount_of(seen))));

    let (state, amount) = disputes.next()?;
    let mut latest = gateway::Dispute { state, amount, earlier_won: 0, earlier_not_won: 0 };
    for (state, amount) in disputes {
        if state == Dispute::Won {
            latest.earlier_won = latest.earlier_won.saturating_add(amount.unwrap_or(0));
        } else {
            latest.earlier_not_won = latest.earlier_not_won.saturating_add(amount.unwrap_or(u64::MAX));
        }
    }
    Some(latest)
}

/// A mere inquiry is no dispute: the payment can still be refunded.
fn dispute_state(seen: &types::Dispute) -> Option<Dispute> {
    let state = match seen.status.as_str() {
        "needs_response" | "under_review" => Dispute::Open,
        "won" => Dispute::Won,
        "lost" => Dispute::Lost,
        "prevented" => prevented_outcome(seen),
        "warning_needs_response" | "warning_under_review" | "warning_closed" => return None,
        // Stripe adds statuses to old API versions too. Nothing is shipped or refunded while the money may be gone.
        other => {
            tracing::warn!(status = normalize_code(other), "a dispute has an unknown status, and counts as open");
            Dispute::Open
        }
    };
    Some(state)
}

/// Stripe prevents a chargeback either by blocking the dispute, or by resolving it, which returns the money
/// (<https://docs.stripe.com/changelog/basil/2025-08-27/add-preventions-to-dispute>). Without such a case type the balance decides, and without that the goods are not sent.
fn prevented_outcome(seen: &types::Dispute) -> Dispute {
    let card = seen.payment_method_details.as_ref().and_then(|details| details.card.as_ref());
    let balance =
        seen.balance_transactions.as_ref().map(|all| all.iter().map(|it| i128::from(it.amount)).sum::<i128>());
    match card.and_then(|card| card.case_type.as_deref()) {
        Some("block") => Dispute::Won,
        Some("resolution") => Dispute::Lost,
        _ if balance.is_some_and(|change| change >= 0) => Dispute::Won,
        _ => Dispute::Lost,
    }
}

/// The payments that events are about, each once.
pub(super) fn to_changed_intents(events: Vec<types::Event>) -> Vec<ChangedIntent> {
    let mut changed = BTreeMap::new();
    for event in events {
        let types::EventObject { payment_intent: Some(id), status, metadata } = event.data.object else { continue };
        let intent = changed.entry(id.clone()).or_insert(ChangedIntent { id, order_id: None, is_only_refunded: true });
        let order_id = metadata_text(metadata.as_ref(), "order_id").and_then(|text| text.parse().ok());
        intent.order_id = intent.order_id.or(order_id);
        let is_in_order = event.kind != "refund.failed" && matches!(status.as_deref(), Some("succeeded" | "pending"));
        intent.is_only_refunded &= event.kind.contains("refund") && is_in_order;
    }
    changed.into_values().collect()
}

/// The unit of a payment's amount. An old payment may be in ISO 4217 units where Stripe has others, and is
/// refunded in the same unit.
pub(super) fn scale(seen: &PaymentIntent, charged: Money) -> Scale {
    let scale = Scale::of(charged.currency);
    if scale.to_stripe(charged.amount) == Some(seen.amount) { scale } else { Scale::Same }
}

/// The error for an amount that Stripe's units cannot represent.
pub(super) fn indivisible_amount() -> GatewayError {
    GatewayError::Refused { code: "amount_not_even".to_owned() }
}

/// Whether the payment matches the charge and received the full amount.
fn matches_charge(seen: &PaymentIntent, charge: &Charge) -> bool {
    let took = seen.amount_received.filter(|_| seen.status == "succeeded");
    scale(seen, charge.amount).to_stripe(charge.amount.amount) == Some(seen.amount)
        && seen.currency.eq_ignore_ascii_case(charge.amount.currency.as_str())
        && took.is_none_or(|took| took == seen.amount)
}

fn intent_state(seen: &PaymentIntent, charge: Option<&Charge>) -> Result<IntentState, GatewayError> {
    let has_redirect = charge.is_some_and(|charge| charge.method_type.has_redirect());
    let has_script = charge.is_some_and(|charge| is_card_token(&charge.method));

    Ok(match seen.status.as_str() {
        // This status means either no payment method yet, or a declined one.
        "requires_payment_method" => match &seen.last_payment_error {
            // Each method has its own codes, and few of them tell a buyer who gave up from one who was refused.
            Some(DeclineReason { kind, code, .. }) if has_redirect => {
                tracing::info!(intent_id = seen.id, kind, code, "a redirect was not approved");
                IntentState::Declined { code: NOT_APPROVED.to_owned() }
            }
            Some(reason) if reason.kind.is_none() || is_decline(reason) => {
                IntentState::Declined { code: decline_code(reason) }
            }
            Some(DeclineReason { kind, code, message, .. }) => {
                tracing::warn!(intent_id = seen.id, kind, code, reason = message, "a payment failed at Stripe");
                IntentState::Declined { code: GATEWAY_ERROR.to_owned() }
            }
            None => IntentState::NotConfirmed,
        },
        "requires_confirmation" => IntentState::NotConfirmed,
        "requires_action" => IntentState::ActionRequired { url: action_url(seen.next_action.as_ref(), has_script) },
        // An uncaptured authorization: never requested here, and it can still be cancelled.
        "processing" | "requires_capture" => IntentState::Processing,
        "succeeded" => IntentState::Succeeded,
        "canceled" if has_redirect && seen.is_charged() => IntentState::Succeeded,
        "canceled" => IntentState::Canceled,
        other => return Err(GatewayError::Unknown(format!("a payment is `{}`", normalize_code(other)))),
    })
}

/// The URL to which the buyer is redirected; empty when Stripe expects its own script in the browser, or the URL is
/// invalid.
fn action_url(action: Option<&NextAction>, has_script: bool) -> String {
    let Some(action) = action else { return String::new() };
    let mut url = action.redirect_to_url.as_ref().and_then(|redirect| redirect.url.as_ref());

    // Stripe's script serves apps better than its page, since it opens the app on a phone.
    if url.is_none() && !has_script {
        let swish = action.swish_handle_redirect_or_display_qr_code.as_ref();
        let app = swish.or(action.cashapp_handle_redirect_or_display_qr_code.as_ref());
        url = app.and_then(|app| app.hosted_instructions_url.as_ref());
    }

    let is_good = |url: &&String| {
        url.len() <= URL_MAX && Url::parse(url).is_ok_and(|url| matches!(url.scheme(), "https" | "http"))
    };
    url.filter(is_good).cloned().unwrap_or_default()
}

/// Whether the card or its holder is the cause of an error. Stripe gives failed 3-D Secure the type of an invalid request.
pub(super) fn is_decline(reason: &DeclineReason) -> bool {
    reason.kind.as_deref() == Some("card_error")
        || matches!(reason.code.as_deref(), Some(GENERIC_DECLINE | "payment_intent_authentication_failure"))
        || reason.decline_code.is_some()
}

/// The decline code that a buyer may see.
pub(super) fn decline_code(reason: &DeclineReason) -> String {
    let codes = [&reason.decline_code, &reason.code].into_iter().flatten().map(|code| normalize_code(code));
    let mut specific = codes.filter(|code| !code.is_empty() && code != "generic_decline");
    match specific.next() {
        Some(code) if !HIDDEN_DECLINE_CODES.contains(&code.as_str()) => code,
        _ => GENERIC_DECLINE.to_owned(),
    }
}

/// Converts an error response, and logs what is lost by that.
pub(super) fn to_gateway_error(error: &ErrorBody) -> GatewayError {
    let ErrorBody { status, kind, code, message: reason, request_id: stripe_request_id, .. } = error;
    if is_caused_by_buyer(error) {
        tracing::warn!(name: UNLISTED, status, kind, code, reason, stripe_request_id, "Stripe refused a request");
    } else {
        tracing::warn!(status, kind, code, reason, stripe_request_id, "Stripe refused a request");
    }

    let code =
        error.code.as_ref().or(error.kind.as_ref()).map(|code| normalize_code(code)).filter(|code| !code.is_empty());
    GatewayError::Refused { code: code.unwrap_or_else(|| "refused".to_owned()) }
}

/// A buyer chooses the amount and the card, and can send any text as a payment method. A publishable key of another
/// account makes payment methods unknown too, but the setup checks report that.
fn is_caused_by_buyer(error: &ErrorBody) -> bool {
    let message = error.message.as_deref().unwrap_or_default().to_ascii_lowercase();
    match error.code.as_deref() {
        Some("amount_too_large" | "card_declined") => true,
        Some("resource_missing") => {
            message.contains("no such paymentmethod") || message.contains("no such confirmation")
        }
        _ => false,
    }
}

/// Converts the error response to a request that creates an account, or creates or confirms a payment. If a node with
/// other settings has used its key, the work goes on under the next one.
pub(super) fn to_charge_error(error: &ErrorBody) -> GatewayError {
    match error.kind.as_deref() {
        Some("idempotency_error") => GatewayError::KeySpent("the key was used with other parameters".to_owned()),
        _ if is_unlisted_method(error) => GatewayError::Refused { code: METHOD_NOT_OFFERED.to_owned() },
        _ => to_gateway_error(error),
    }
}

/// Whether the payment method is of a type that the intent does not list. That error is not known to have its code always.
fn is_unlisted_method(error: &ErrorBody) -> bool {
    error.code.as_deref() == Some("payment_intent_incompatible_payment_method")
        || error.message.as_deref().is_some_and(|message| message.contains("is not allowed for this PaymentIntent"))
}

/// Converts the error response to a request that names a payment, and nothing else that could be missing.
pub(super) fn to_payment_error(error: &ErrorBody) -> GatewayError {
    let is_missing = error.status == 404 || error.code.as_deref() == Some("resource_missing");
    match &error.message {
        _ if !is_missing => to_gateway_error(error),
        Some(message) if message.contains(IN_TEST_MODE) => GatewayError::TestPayment,
        _ => GatewayError::NotFound,
    }
}

/// The error of a query that followed a call which may have taken effect.
pub(super) fn as_unknown(error: GatewayError) -> GatewayError {
    match error {
        GatewayError::Unavailable(why) => GatewayError::Unknown(why),
        other => other,
    }
}

/// Parses a refund and verifies that it matches the request.
pub(super) fn parse_refund(body: &[u8], ask: &RefundRequest, scale: Scale) -> Result<gateway::Refund, GatewayError> {
    let seen = to_refund(parse(body)?, scale);
    if seen.amount != ask.amount || seen.number.is_some_and(|number| number != ask.number) {
        tracing::error!(
            order_id = %ask.order_id,
            answered = seen.id,
            "the payment gateway responded about another refund; the response is ignored"
        );
        return Err(GatewayError::Unknown("the response is about another refund".to_owned()));
    }
    Ok(seen)
}

pub(super) fn to_refund(seen: Refund, scale: Scale) -> gateway::Refund {
    let state = match seen.status.as_deref() {
        Some("succeeded") | None => RefundState::Done,
        // Stripe calls a cancellation a type of failure, with this reason (<https://docs.stripe.com/refunds#cancel-refund>).
        Some("failed") if seen.failure_reason.as_deref() == Some("merchant_request") => {
            RefundState::Failed { code: REFUND_CANCELLED.to_owned() }
        }
        Some("failed") => RefundState::Failed {
            code: seen.failure_reason.as_deref().map_or_else(|| "failed".to_owned(), normalize_code),
        },
        Some("canceled") => RefundState::Failed { code: REFUND_CANCELLED.to_owned() },
        Some(_) => RefundState::Pending,
    };
    let number_in = |name| metadata_text(seen.metadata.as_ref(), name).and_then(|number| number.parse().ok());
    let (number, attempt) = (number_in("refund_number"), number_in("refund_attempt"));
    // The end of that second: the shop knows milliseconds.
    let created_at = seen.created.map(|second| Timestamp(second.saturating_mul(1_000).saturating_add(999)));
    gateway::Refund { id: seen.id, number, attempt, amount: scale.to_shop(seen.amount), created_at, state }
}

pub(super) fn metadata_text<'a>(metadata: Option<&'a Metadata>, name: &str) -> Option<&'a str> {
    metadata?.get(name)?.as_str()
}

/// Normalizes a code to `[a-z0-9_]{0,64}`.
fn normalize_code(word: &str) -> String {
    let letter = |letter: char| if letter.is_ascii_alphanumeric() { letter.to_ascii_lowercase() } else { '_' };
    word.chars().take(CODE_MAX).map(letter).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_made_up_payment_method_is_the_buyers_doing_and_a_missing_account_is_not() {
        let missing = |message: &str| ErrorBody {
            code: Some("resource_missing".to_owned()),
            message: Some(message.to_owned()),
            ..ErrorBody::default()
        };
        assert!(is_caused_by_buyer(&missing("No such PaymentMethod: 'pm_made_up'")));
        assert!(!is_caused_by_buyer(&missing("No such destination: 'acct_1'")));
        assert!(!is_caused_by_buyer(&ErrorBody::default()));
    }
}
