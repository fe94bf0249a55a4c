//! Abuse reports: anybody reports content, and an operator decides.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Time;
use super::sellers::Ground;

/// The longest URL of a report, in characters.
pub const URL_MAX: usize = 500;
/// The longest explanation, in characters.
pub const EXPLANATION_MAX: usize = 3_000;
/// The longest name of a reporter, in characters.
pub const NAME_MAX: usize = 100;

/// What is wrong with the reported content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ReportCategory {
    /// A counterfeit, or another infringement of a trademark or copyright.
    IntellectualProperty,
    /// A scam, or a seller who pretends to be somebody else.
    Fraud,
    /// A dangerous or prohibited product.
    UnsafeProduct,
    /// Child sexual abuse material. It can be reported without name and email address.
    ChildAbuse,
    Other,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

impl ReportCategory {
    pub const ALL: &[ReportCategory] =
        &[Self::IntellectualProperty, Self::Fraud, Self::UnsafeProduct, Self::ChildAbuse, Self::Other];

    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::IntellectualProperty => "intellectual_property",
            Self::Fraud => "fraud",
            Self::UnsafeProduct => "unsafe_product",
            Self::ChildAbuse => "child_abuse",
            Self::Other => "other",
            Self::Unknown => "unknown",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|category| category.name() == name)
    }
}

/// `POST /v1/abuse_reports`
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewAbuseReport {
    /// Where the content is, such as the page of a drop, a product or a creator.
    #[schema(min_length = 1, max_length = 500)]
    pub url: String,
    pub category: ReportCategory,
    /// Why the content is illegal or breaks the shop's terms.
    #[schema(min_length = 1, max_length = 3_000)]
    pub explanation: String,
    /// Required unless the category is `child_abuse`.
    #[schema(min_length = 1, max_length = 100)]
    pub name: Option<String>,
    /// Gets the confirmation and the decision. Required unless the category is `child_abuse`.
    #[schema(format = Email, max_length = 254)]
    pub email: Option<String>,
    /// Must be true: the reporter believes in good faith that the report is accurate and complete.
    pub good_faith: bool,
}

/// The confirmation that a report was received.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct AbuseReportReceipt {
    /// `rpt_…`
    pub id: String,
    #[schema(value_type = String, format = DateTime)]
    pub received_at: Time,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ReportStatus {
    Open,
    Dismissed,
    TakenDown,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

impl ReportStatus {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Dismissed => "dismissed",
            Self::TakenDown => "taken_down",
            Self::Unknown => "unknown",
        }
    }
}

/// An abuse report, for operators.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct AbuseReport {
    /// `rpt_…`
    pub id: String,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub status: ReportStatus,
    #[schema(value_type = String, format = DateTime)]
    pub received_at: Time,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub decided_at: Option<Time>,
    /// The last day on which the report is kept, in UTC.
    #[schema(format = Date)]
    pub kept_until: String,
    /// Absent if its key is lost, as after a restore without the key file.
    pub details: Option<ReportDetails>,
}

/// The part of a report that is stored encrypted.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ReportDetails {
    /// As the reporter entered it. It may lead anywhere.
    pub url: String,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub category: ReportCategory,
    pub explanation: String,
    pub name: Option<String>,
    /// Not verified.
    pub email: Option<String>,
    /// The language of emails to the reporter.
    pub language: String,
    /// The drop, product or creator that the URL names, or that was taken down.
    pub subject_id: Option<String>,
    /// The operator's reason for the decision.
    pub reason: Option<String>,
}

/// `GET /v1/admin/abuse_reports`
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ListAbuseReports {
    /// Lists decided reports too.
    pub include_decided: Option<bool>,
    /// The number of entries on the page.
    #[param(minimum = 1, maximum = 100)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    pub cursor: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ReportAction {
    TakeDown,
    Dismiss,
}

/// `PUT /v1/admin/abuse_reports/{id}/decision`
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ReportDecision {
    pub action: ReportAction,
    /// The facts and the rule that decide the case. The reporter reads it, and after a takedown the creator does too.
    #[schema(min_length = 1, max_length = 2_000)]
    pub reason: String,
    /// Required for `take_down`.
    pub ground: Option<Ground>,
    /// The drop, product or creator to take down. The default is the report's `subject_id`.
    pub subject_id: Option<String>,
    /// Whether the reporter gets an email; true by default. Turn it off for spam, whose address may be a stranger's.
    pub notify_reporter: Option<bool>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn categories_have_their_json_names() {
        for category in ReportCategory::ALL {
            assert_eq!(serde_json::to_value(category).ok(), Some(category.name().into()));
        }
    }
}
