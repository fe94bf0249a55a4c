//! One buyer's units of a drop.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::models::NewOrder;
use super::{Consistency, Money, Time};

/// A [`NewOrder`] without its further options, to be written as a struct literal.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlaceOrder {
    /// `drp_…`
    pub drop_id: String,
    /// Which variant; may be left out when the drop has one.
    pub sku: Option<String>,
    /// Units, 1 to 1,000.
    pub quantity: u32,
    /// Starts the payment at once, as `POST /v1/orders/{id}/pay` does later.
    pub payment_method: Option<String>,
}

impl From<PlaceOrder> for NewOrder {
    fn from(PlaceOrder { drop_id, sku, quantity, payment_method }: PlaceOrder) -> Self {
        NewOrder { drop_id, sku, quantity, payment_method, metadata: None }
    }
}

/// `POST /v1/orders/{id}/pay?hold_on_decline=true&expected_amount=2450`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct HowToPay {
    /// Keeps the units held when the payment is declined: the order is `reserved` again and another method may be tried
    /// until `hold_expires_at`. Otherwise the order is `failed` and its units are for sale again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hold_on_decline: Option<bool>,
    /// The total that the buyer was shown, in the currency's minor unit. If the order costs another amount, for example
    /// after a new address or line, nothing is charged and the response is `amount_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_amount: Option<u64>,
}

/// `POST /v1/orders?expected_amount=2450`, with a `payment_method`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ExpectedAmount {
    /// The total that the buyer was shown, in the currency's minor unit. If the order costs another amount, for example
    /// after a new address or line, nothing is charged and the response is `amount_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_amount: Option<u64>,
}

impl ExpectedAmount {
    pub fn new(amount: u64) -> Self {
        ExpectedAmount { expected_amount: Some(amount) }
    }
}

/// The status of an order. Units are held from `reserved`, sold at `confirmed`, given back exactly once otherwise.
/// After a decline an order is `reserved` again if its payment was begun with `hold_on_decline`.
///
/// ```text
/// reserved ── pay ──► paying ── charged ──► confirmed ── refund ──► refunding ──► refunded
///    │                  ├── declined ──► failed                        ▲
///    ├── time ──────────┼──► expired ──── charged after all ───────────┤
///    └── cancel ────────┴──► cancelled ── charged after all ───────────┘
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OrderStatus {
    /// Units are held until `hold_expires_at`.
    Reserved,
    /// Units are sold.
    Confirmed,
    /// The buyer gave the units back.
    Cancelled,
    /// The hold ran out.
    Expired,
    /// Units are held while the buyer pays.
    Paying,
    /// The payment was declined.
    Failed,
    /// A full refund is pending.
    Refunding,
    /// The order was refunded completely.
    Refunded,
}

/// The status of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PaymentStatus {
    /// A request to the gateway is in progress.
    Processing,
    /// The buyer must go to `redirect_url`.
    RequiresAction,
    /// It is being cancelled.
    Cancelling,
    /// The money was taken.
    Charged,
    /// No money was taken, and none will be.
    NotCharged,
}

/// The status of a dispute (chargeback).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Dispute {
    /// The bank has the money until it decides. Nothing can be refunded meanwhile.
    Open,
    /// The shop keeps the money.
    Won,
    /// The buyer has the money back from the bank.
    Lost,
}

/// The payment of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Payment {
    pub status: PaymentStatus,
    pub method: String,
    /// The seller's reference, exactly if the order was paid outside the shop. `method` is then hers too, and she pays
    /// its refunds herself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The gateway's decline code, such as `card_declined`; null if it did not decline.
    #[schema(required)]
    pub declined: Option<String>,
    /// Where the buyer confirms the payment with their bank; null when no confirmation is needed. With the sandbox
    /// gateway it is a path in the shop.
    #[schema(required)]
    pub redirect_url: Option<String>,
    /// The sum of all completed refunds.
    pub refunded: Money,
    /// Completed and pending refunds, oldest first. One that was cancelled at the gateway, or reversed by the bank, leaves
    /// the list unless it is still owed.
    pub refunds: Vec<Refund>,
    /// Absent unless the buyer disputes the charge at their bank, or did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dispute: Option<Dispute>,
    /// For Stripe's script (`handleNextAction`), when the bank asks for a confirmation and there is no `redirect_url`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client_secret: Option<String>,
}

/// A refund to a buyer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Refund {
    /// The first of an order is 1.
    pub number: u32,
    pub amount: Money,
    #[schema(value_type = String, format = DateTime)]
    pub requested_at: Time,
    /// When the gateway completed it; null until then.
    #[schema(value_type = Option<String>, format = DateTime, required)]
    pub done_at: Option<Time>,
}

/// The shipping details of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OrderShipping {
    /// ISO 3166-1; null until the buyer has given an address.
    #[schema(required)]
    pub country: Option<String>,
    /// Part of the order's `amount`.
    pub postage: Money,
    /// When it was first shipped; null until then.
    #[schema(value_type = Option<String>, format = DateTime, required)]
    pub shipped_at: Option<Time>,
}

/// `GET /v1/orders?idempotency_key=…`: the order that a key of the caller decided.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct FindOrder {
    /// As it was sent in `Idempotency-Key`.
    #[param(min_length = 1, max_length = 255)]
    pub idempotency_key: String,
    /// `linearizable` when absent.
    #[param(inline)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consistency: Option<Consistency>,
}

/// `GET /v1/orders/{id}`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct ReadOrder {
    /// How long to wait for the result of a payment or refund, or else for a change: seconds as in `10s`, at most `30s`.
    #[param(pattern = "^[0-9]{1,2}s$", example = "10s")]
    pub wait: Option<String>,
    /// `linearizable` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
}

#[cfg(test)]
mod tests {
    use crate::rest::models::NewOrder;

    #[test]
    fn a_misspelt_field_is_refused() {
        assert!(serde_json::from_str::<NewOrder>(r#"{"drop_id":"drp_1","quantity":1}"#).is_ok());
        assert!(serde_json::from_str::<NewOrder>(r#"{"drop_id":"drp_1","quantity":1,"skuu":"L"}"#).is_err());
    }
}
