//! Ways to pay, and the buyer's trip to a bank or a payment app.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Money;

/// The type of cards, Apple Pay and Google Pay, which every drop takes.
pub const CARD: &str = "card";
/// The type of a payment that was made outside the shop. Its name is the seller's.
pub const OUTSIDE: &str = "outside";
/// In a seller's choice, it stands for every method that the account and the currency allow.
pub const ALL: &str = "all";

/// The `declined` code of a payment that the buyer gave up at the bank, or that the bank refused.
pub const NOT_APPROVED: &str = "not_approved";
/// The `declined` code of a payment that the buyer cancelled in order to pay another way.
pub const METHOD_CHANGED: &str = "method_changed";
/// The `declined` code of a payment with a method that its drop does not offer.
pub const METHOD_NOT_OFFERED: &str = "method_not_offered";
/// The `declined` code of a payment whose amount is too small or too large for its method.
pub const AMOUNT_OUT_OF_RANGE: &str = "amount_out_of_range";

/// A way to pay.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct PaymentMethod {
    /// As Stripe names it: `card`, `ideal`, `bancontact`, `twint`, `swish`, `klarna`, `cashapp`, `link` or `paypal`. More
    /// may be added. `outside` is a payment that the seller has taken outside the shop.
    #[serde(rename = "type")]
    pub kind: String,
    /// For people, such as `iDEAL`.
    pub name: String,
    /// Whether the buyer approves it at a bank or in a payment app.
    pub redirects: bool,
    /// For how many days after a payment the method takes refunds. Absent if no limit is known.
    pub refund_days: Option<u32>,
}

impl PaymentMethod {
    /// Its name, which is the same in all languages. Cards have none.
    pub fn brand(&self) -> Option<&str> {
        if self.kind == CARD { None } else { Some(&self.name) }
    }
}

/// The query of `GET /v1/drops/{id}/payment_methods`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct MethodsForAmount {
    /// An order's total, in the currency's minor unit. Methods that cannot pay it are left out.
    pub amount: Option<u64>,
}

/// The query of `GET /v1/me/payment_methods`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[builder(on(String, into))]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct MethodsForCurrency {
    /// ISO 4217.
    #[param(pattern = "^[A-Z]{3}$", example = "EUR")]
    pub currency: String,
}

/// `POST /v1/orders/{id}/pay`, with an `Idempotency-Key`.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[schema(as = PayOrder)]
#[non_exhaustive]
pub struct NewPayment {
    /// The gateway's name of a means of payment. The sandbox has `pm_card_ok`, `pm_card_declined`,
    /// `pm_card_insufficient_funds`, `pm_card_slow` (5 s) and `pm_card_timeout` (charged, the response is lost). For a
    /// limit per card they count as a different card for each account, and `pm_card_shared` as the same for all.
    /// `pm_bank_ideal`, `pm_bank_klarna` and so on lead to its pretend bank.
    #[schema(min_length = 1, max_length = 255, example = "pm_card_ok")]
    pub payment_method: String,
    /// Where the buyer returns from any method other than a card: an `http` or `https` URL. When absent, a page of the
    /// shop that shows the result in any browser.
    #[schema(max_length = 2048, example = "https://mira.example/thanks")]
    pub return_url: Option<String>,
    /// The `paymentMethodTypes` of the Stripe Elements that made a `ctoken_…`, if they are more than `card`. Stripe refuses
    /// the token with any other list. It does not allow a method that the drop does not offer.
    pub payment_methods: Option<Vec<String>>,
    /// In its place, their `allowedPaymentMethodTypes`. Stripe then leaves out those that do not fit the payment.
    pub allowed_payment_methods: Option<Vec<String>>,
    /// The `version` of the seller's terms that the buyer has seen, and whose `statement` they have ticked. It is required
    /// only if there is a statement.
    pub accepted_terms: Option<u64>,
}

/// A payment that the buyer approved after it was cancelled. It pays for nothing, and is refunded in full.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct LateCharge {
    pub method: PaymentMethod,
    pub amount: Money,
    /// Whether the refund is complete.
    pub refunded: bool,
}

/// What has become of the payment that a return link belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ReturnResult {
    /// The gateway has reported no result yet.
    Pending,
    /// It has paid the order.
    Paid,
    /// It was given up, refused or cancelled.
    NotPaid,
    /// It was not paid, and the order has had another payment since.
    Replaced,
    /// It was approved too late, and is owed back in full.
    Refunding,
    /// It was approved too late, and was refunded in full.
    Refunded,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

/// What anybody with a return link may know. It says nothing about the buyer or the goods.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct PaymentReturn {
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub result: ReturnResult,
    pub method: PaymentMethod,
    /// `usr_…`: the seller.
    pub creator_id: Option<String>,
}

/// A payment at the sandbox's pretend bank.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct SandboxBankPayment {
    pub method: PaymentMethod,
    pub amount: Money,
    /// Whether the buyer can still decide. That stays possible after the shop has cancelled the payment.
    pub open: bool,
    /// The way back: a path in the shop, or the URL that the payment was given.
    pub return_url: String,
}

/// What the buyer does at the sandbox's pretend bank.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct SandboxBankDecision {
    /// `false` gives up.
    pub approve: bool,
}

/// A payment that the seller has taken outside the shop.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct OutsidePayment {
    /// How it was paid, such as `Bank transfer`. The receipt shows it.
    #[schema(min_length = 1, max_length = 40)]
    pub method: String,
    /// The seller's id of the payment. The buyer can read it, and it is kept for good, so it should name no person.
    #[schema(min_length = 1, max_length = 140)]
    pub reference: String,
    /// What was paid, in the currency's minor unit. Send it: the buyer can change a cart until it is confirmed.
    pub expected_amount: Option<u64>,
}
