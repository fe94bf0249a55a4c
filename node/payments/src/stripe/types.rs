//! The parts of Stripe's responses that are used. `latest_charge` is left out: it is sometimes an id and sometimes an
//! object.

use std::collections::HashMap;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::gateway::GatewayError;

#[derive(Debug, Clone, Deserialize)]
pub(super) struct PaymentIntent {
    pub id: String,
    pub amount: u64,
    /// Missing in responses of some compatible servers.
    pub amount_received: Option<u64>,
    /// In lower case.
    pub currency: String,
    pub status: String,
    pub metadata: Option<Metadata>,
    pub last_payment_error: Option<DeclineReason>,
    pub next_action: Option<NextAction>,
    /// With this the buyer's browser can complete the payment.
    pub client_secret: Option<String>,
}

impl PaymentIntent {
    /// Stripe documents a cancellation as final. If money arrives nevertheless, it must not go unnoticed.
    pub fn is_charged(&self) -> bool {
        self.status == "succeeded" || (self.status == "canceled" && self.amount_received == Some(self.amount))
    }
}

/// Values should be strings; others are ignored.
pub(super) type Metadata = HashMap<String, Value>;

#[derive(Debug, Clone, Deserialize)]
pub(super) struct NextAction {
    pub redirect_to_url: Option<Redirect>,
    pub swish_handle_redirect_or_display_qr_code: Option<AppAction>,
    pub cashapp_handle_redirect_or_display_qr_code: Option<AppAction>,
}

#[derive(Debug, Clone, Deserialize)]
pub(super) struct AppAction {
    /// A page of Stripe with the QR code for the app.
    pub hosted_instructions_url: Option<String>,
}

#[derive(Debug, Clone, Deserialize)]
pub(super) struct Redirect {
    pub url: Option<String>,
}

#[derive(Debug, Clone, Deserialize)]
pub(super) struct Refund {
    pub id: String,
    pub amount: u64,
    /// Null for very old refunds.
    pub status: Option<String>,
    pub failure_reason: Option<String>,
    /// In seconds since 1970.
    pub created: Option<u64>,
    pub metadata: Option<Metadata>,
}

#[derive(Debug, Deserialize)]
pub(super) struct Dispute {
    /// In the unit of the payment. Missing in responses of some compatible servers.
    pub amount: Option<u64>,
    pub status: String,
    pub payment_method_details: Option<DisputeDetails>,
    /// What the dispute took from the shop's balance, and gave back.
    pub balance_transactions: Option<Vec<BalanceTransaction>>,
}

#[derive(Debug, Deserialize)]
pub(super) struct DisputeDetails {
    pub card: Option<CardDispute>,
}

#[derive(Debug, Deserialize)]
pub(super) struct CardDispute {
    pub case_type: Option<String>,
}

#[derive(Debug, Deserialize)]
pub(super) struct BalanceTransaction {
    /// Negative for a withdrawal; without fees.
    pub amount: i64,
}

#[derive(Debug, Deserialize)]
pub(super) struct Event {
    pub id: String,
    #[serde(rename = "type", default)]
    pub kind: String,
    pub data: EventData,
}

#[derive(Debug, Deserialize)]
pub(super) struct EventData {
    pub object: EventObject,
}

/// An object that belongs to a payment.
#[derive(Debug, Deserialize)]
pub(super) struct EventObject {
    pub payment_intent: Option<String>,
    pub status: Option<String>,
    pub metadata: Option<Metadata>,
}

#[derive(Debug, Deserialize)]
pub(super) struct List<T> {
    pub data: Vec<T>,
    #[serde(default)]
    pub has_more: bool,
}

#[derive(Debug, Deserialize)]
pub(super) struct ErrorResponse {
    pub error: ErrorBody,
}

/// The details of an error.
#[derive(Debug, Default, Deserialize)]
pub(super) struct ErrorBody {
    /// The HTTP status; not part of the body.
    #[serde(skip)]
    pub status: u16,
    /// From the header `Request-Id`. It finds the request in Stripe's dashboard.
    #[serde(skip)]
    pub request_id: Option<String>,
    #[serde(rename = "type")]
    pub kind: Option<String>,
    pub code: Option<String>,
    pub decline_code: Option<String>,
    /// For developers, in English.
    pub message: Option<String>,
    /// The payment, if the error concerns its state.
    pub payment_intent: Option<PaymentIntent>,
}

/// Why an attempt to pay has failed.
#[derive(Debug, Clone, Default, Deserialize)]
pub(super) struct DeclineReason {
    #[serde(rename = "type")]
    pub kind: Option<String>,
    pub message: Option<String>,
    pub code: Option<String>,
    pub decline_code: Option<String>,
}

impl ErrorBody {
    pub fn reason(&self) -> DeclineReason {
        DeclineReason {
            kind: self.kind.clone(),
            message: self.message.clone(),
            code: self.code.clone(),
            decline_code: self.decline_code.clone(),
        }
    }
}

/// Parses the response of a call that may have taken effect.
pub(super) fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, GatewayError> {
    serde_json::from_slice(body)
        .map_err(|error| GatewayError::Unknown(format!("the response cannot be parsed: {error}")))
}
