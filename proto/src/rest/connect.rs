//! How creators are paid: their own Stripe accounts (Stripe Connect), and the shop's fee.

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{Money, Time};

/// The highest fee rate: 50 %.
pub const FEE_BASIS_POINTS_MAX: u32 = 5_000;

/// Whose account buyers pay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum PaymentRoute {
    /// The shop's. The operator pays the creator.
    Shop,
    /// The creator's own Stripe account.
    Connect,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

/// Whether a creator's account can take card payments.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ConnectedStatus {
    /// Onboarding is not finished.
    Incomplete,
    /// Stripe is verifying the creator's information.
    Pending,
    /// The only status in which paid drops sell.
    Active,
    /// Stripe has suspended card payments, usually because it needs more information.
    Restricted,
    /// Stripe does not accept this seller.
    Rejected,
    /// The account was closed, or the shop has no access to it. Onboarding creates a new one.
    Disconnected,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

impl ConnectedStatus {
    /// The name in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            ConnectedStatus::Incomplete => "incomplete",
            ConnectedStatus::Pending => "pending",
            ConnectedStatus::Active => "active",
            ConnectedStatus::Restricted => "restricted",
            ConnectedStatus::Rejected => "rejected",
            ConnectedStatus::Disconnected => "disconnected",
            ConnectedStatus::Unknown => "unknown",
        }
    }
}

/// How a creator's next drops are paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct SellerPayments {
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub payment: PaymentRoute,
    /// The shop's fee on each charge, in hundredths of a percent.
    pub fee_basis_points: u32,
    /// Whether an operator has set a rate for this creator.
    pub has_own_fee: bool,
    /// The countries in which an account can be opened, by ISO 3166-1.
    pub countries: Vec<String>,
    /// Whether accounts are simulated by the sandbox gateway.
    pub is_sandbox: bool,
    /// Null before onboarding.
    #[schema(required)]
    pub account: Option<ConnectedAccount>,
    /// The refunds on the account that Stripe has not completed, of at most 100 orders, oldest order first.
    pub open_refunds: Vec<OpenRefund>,
    /// Whether the creator's drops take only cards for now, because their other methods would stop those too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub cards_only: bool,
}

/// A creator's account at the gateway.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct ConnectedAccount {
    /// `acct_…`
    pub id: String,
    pub creator_id: String,
    /// By ISO 3166-1.
    pub country: String,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub status: ConnectedStatus,
    /// When the status was last read at the gateway.
    #[schema(value_type = String, format = DateTime)]
    pub checked_at: Time,
    /// The sandbox's books of the account, one for each currency; absent for Stripe, whose dashboard has them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sandbox_books: Option<Vec<SandboxBook>>,
}

/// The sums of a sandbox account in one currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct SandboxBook {
    pub charged: Money,
    pub refunded: Money,
    /// The shop's fees, less those that refunds have returned.
    pub fees: Money,
    /// What is left for the creator.
    pub balance: Money,
}

/// A refund that the buyer has not received yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct OpenRefund {
    /// `ord_…`
    pub order_id: String,
    pub amount: Money,
    #[schema(value_type = String, format = DateTime)]
    pub requested_at: Time,
}

/// `POST /v1/me/seller/onboarding`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct StartOnboarding {
    /// Where the creator or their business is based, by ISO 3166-1. It cannot change once Stripe reviews the account.
    pub country: String,
}

impl StartOnboarding {
    pub fn new(country: impl Into<String>) -> Self {
        StartOnboarding { country: country.into() }
    }
}

/// Where a creator continues at Stripe.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct OnboardingLink {
    /// Valid once, for a few minutes. It gives access to the account: do not store it or send it by email.
    pub url: String,
    /// `acct_…`
    pub account_id: String,
}

/// `PUT /v1/me/seller/sandbox_account`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct SandboxReview {
    pub status: ConnectedStatus,
}

impl SandboxReview {
    pub fn new(status: ConnectedStatus) -> Self {
        SandboxReview { status }
    }
}

/// `PUT /v1/admin/creators/{id}/fee`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct CreatorFee {
    /// In hundredths of a percent; null for the shop's rate.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required, maximum = 5000)]
    pub fee_basis_points: Option<u32>,
}

impl CreatorFee {
    pub fn new(fee_basis_points: Option<u32>) -> Self {
        CreatorFee { fee_basis_points }
    }
}
