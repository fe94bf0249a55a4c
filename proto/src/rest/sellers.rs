//! Applications to sell, and takedowns.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;

/// The status of an account's application to sell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ApplicationStatus {
    /// The account is not a creator.
    NotApplied,
    Pending,
    /// Also for creators who needed no approval.
    Approved,
    Declined,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

/// `PUT /v1/me/seller_application`
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewApplication {
    /// The name to sell under, which becomes the name of the account; its current name when absent.
    #[schema(min_length = 1, max_length = 200)]
    pub display_name: Option<String>,
    /// What the applicant wants to sell, for the operator.
    #[schema(max_length = 2000)]
    pub message: Option<String>,
}

/// An account's application to sell.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Application {
    pub account_id: String,
    pub display_name: String,
    pub email: String,
    /// Whether the applicant has confirmed the email address.
    pub email_verified: bool,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub status: ApplicationStatus,
    /// Whether new creators of this shop need approval.
    pub approval_required: bool,
    /// Whether the operator lets this creator take payments outside the shop.
    #[serde(default)]
    #[builder(default)]
    pub outside_payments: bool,
    pub message: Option<String>,
    /// Absent for accounts that needed no approval.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub applied_at: Option<Time>,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub decided_at: Option<Time>,
    /// What the operator wrote with the last decision. A pending application has one if it was declined before.
    pub reason: Option<String>,
}

/// An operator's decision about an application.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ApplicationDecision {
    /// `false` declines the application.
    pub approved: bool,
    /// The applicant reads it. Required to decline.
    #[schema(max_length = 2000)]
    pub reason: Option<String>,
}

impl ApplicationDecision {
    pub fn new(approved: bool, reason: Option<String>) -> Self {
        ApplicationDecision { approved, reason }
    }
}

/// The ground of a takedown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Ground {
    /// The operator considers it illegal.
    Illegal,
    /// It violates the terms of the shop.
    Terms,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

/// What is taken down.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SubjectKind {
    Drop,
    Product,
    Creator,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

impl SubjectKind {
    /// The name in JSON.
    pub fn as_str(self) -> &'static str {
        match self {
            SubjectKind::Drop => "drop",
            SubjectKind::Product => "product",
            SubjectKind::Creator => "creator",
            SubjectKind::Unknown => "unknown",
        }
    }
}

/// `PUT /v1/admin/takedowns/{id}`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewTakedown {
    pub ground: Ground,
    /// The facts, and the law or the term that they violate. The creator reads it.
    #[schema(min_length = 1, max_length = 2000)]
    pub reason: String,
}

impl NewTakedown {
    pub fn new(ground: Ground, reason: impl Into<String>) -> Self {
        NewTakedown { ground, reason: reason.into() }
    }
}

/// A drop, a product or a creator that an operator has taken down.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Takedown {
    /// The id of the drop, the product or the creator.
    pub subject_id: String,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub kind: SubjectKind,
    /// The current name of the product or the creator.
    pub name: String,
    pub creator_id: String,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub ground: Ground,
    pub reason: String,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
}
