//! Payments, as operators see them.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::orders::OrderStatus;
use super::{Money, Time};

/// The next step of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PaymentStage {
    /// The gateway is asked to make a payment that is not confirmed.
    Creating,
    /// It is asked to take the money.
    Confirming,
    /// The buyer confirms with their bank.
    Acting,
    /// It was asked to take the money, and the result is unknown. The shop queries it.
    Unknown,
    /// It is asked to cancel the payment.
    Cancelling,
    /// It has taken the money.
    Charged,
    /// It took no money and never will.
    Closed,
    /// The order ended before the gateway responded. The shop still queries it, and refunds a charge.
    Abandoned,
}

/// `GET /v1/admin/payments`: a payment with its order and, if the sandbox took the money, the sandbox's ledger.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PaymentLine {
    /// `ord_…`
    pub order_id: String,
    pub order_status: OrderStatus,
    /// What the order costs.
    pub amount: Money,
    /// `sandbox` or `stripe`; `outside` if the seller has taken the money herself.
    pub gateway: String,
    pub stage: PaymentStage,
    /// The gateway's name for the payment; null before it has one.
    #[schema(required)]
    pub intent_id: Option<String>,
    /// The charge, as the shop has recorded it.
    pub charged: Money,
    /// The refunds, as the shop has recorded them.
    pub refunded: Money,
    /// The sums in the sandbox's ledger; null with another gateway.
    #[schema(required)]
    pub ledger: Option<LedgerSums>,
    /// Whether the shop still has to call the gateway.
    pub open: bool,
    /// Since when it waits for the gateway; absent if it does not, or if a bank decides about a dispute.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub waits_since: Option<Time>,
}

/// What an operator has found out about a payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PaymentSettlement {
    pub outcome: PaymentOutcome,
}

/// How a payment or its dispute has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PaymentOutcome {
    /// The buyer was charged. The order has ended, so all of it is owed as a refund.
    Charged,
    /// The buyer was not charged.
    NotCharged,
    /// The seller keeps the money.
    DisputeWon,
    /// The bank has returned all that was not refunded.
    DisputeLost,
}

/// The sums of one payment in the gateway's ledger.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LedgerSums {
    pub charged: Money,
    pub refunded: Money,
}

/// The kind of an entry in the sandbox's ledger.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MovementKind {
    Charge,
    Refund,
}

/// `GET /v1/admin/payments/ledger`: an entry of the sandbox's ledger.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Movement {
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    pub kind: MovementKind,
    /// `pi_sandbox_…`
    pub intent_id: String,
    /// `ord_…`
    pub order_id: String,
    pub amount: Money,
}

/// The query of `GET /v1/admin/payments/charges`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ListCharges {
    /// Only payments that were created at this time or later; all when absent.
    #[param(format = DateTime)]
    pub since: Option<String>,
    /// The page size, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page; the first page when absent.
    pub cursor: Option<String>,
    /// A creator's account, `acct_…`; the shop's own when absent. Its charges that name no order are left out.
    pub account: Option<String>,
}

/// How a charge at the gateway compares with the shop's records.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ChargeFinding {
    /// It is the payment of its order.
    Recorded,
    /// The shop does not have the order that it names.
    NoOrder,
    /// The shop has its order, which was not paid with it.
    NotRecorded,
    /// It is the payment of its order, and the gateway has refunded more of it than the shop has recorded.
    RefundNotRecorded,
    /// It names no order: something else uses the same account at the gateway.
    Foreign,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

/// `GET /v1/admin/payments/charges`: a charge, as the gateway reports it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct GatewayCharge {
    /// The gateway's id of the payment.
    pub intent_id: String,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The order that it names, `ord_…`; null if it names none.
    #[schema(required)]
    pub order_id: Option<String>,
    pub charged: Money,
    pub refunded: Money,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub finding: ChargeFinding,
    /// The drop that it names, `drp_…`. Absent if it names none, as charges of releases up to 0.3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drop_id: Option<String>,
    /// What it says was bought, as in `2 × Heron Tee (L)`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub items: Option<String>,
}

impl GatewayCharge {
    pub fn new(
        intent_id: String,
        created_at: Time,
        order_id: Option<String>,
        charged: Money,
        refunded: Money,
        finding: ChargeFinding,
    ) -> Self {
        GatewayCharge { intent_id, created_at, order_id, charged, refunded, finding, drop_id: None, items: None }
    }
}

/// The result of `POST /v1/webhooks/stripe`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct WebhookTaken {
    /// Whether it was about an order of this shop, whose payment was then checked.
    pub looked: bool,
}
