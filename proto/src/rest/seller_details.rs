//! Who sells: the details that buyers see before they pay.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

/// Whether a seller is a business. Consumer law applies only to traders.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SellerKind {
    Trader,
    Private,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

/// `PUT /v1/me/seller_details`. All fields are public on the creator's drops that are not over. Orders keep their seller.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewSellerDetails {
    pub kind: SellerKind,
    /// The name of the person or company.
    #[schema(min_length = 1, max_length = 200, example = "Atelier Nora GmbH")]
    pub legal_name: String,
    /// The postal address, in one or more lines. Required for traders.
    #[schema(max_length = 300)]
    pub address: Option<String>,
    /// The email address at which buyers reach the seller.
    #[schema(max_length = 254, example = "hello@atelier-nora.example")]
    pub email: String,
    #[schema(max_length = 40)]
    pub phone: Option<String>,
    /// Tax and trade register numbers, in one line.
    #[schema(max_length = 200, example = "VAT ID DE123456789")]
    pub registration: Option<String>,
}

/// A seller, as the creator has stated it. The shop does not verify these details.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct SellerDetails {
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub kind: SellerKind,
    /// The name of the person or company.
    pub legal_name: String,
    /// The postal address, in one or more lines. Traders have one.
    pub address: Option<String>,
    /// The email address at which buyers reach the seller.
    pub email: String,
    pub phone: Option<String>,
    /// Tax and trade register numbers.
    pub registration: Option<String>,
}

/// `PUT /v1/me/terms`. What is absent or empty is removed.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewOwnTerms {
    /// The seller's terms and return policy, as plain text.
    #[schema(max_length = 50_000)]
    pub text: Option<String>,
    /// One sentence that buyers must tick before they pay.
    #[schema(max_length = 200, example = "I am 21 or older")]
    pub statement: Option<String>,
}

/// One version of a seller's own terms.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct OwnTerms {
    /// What a payment names as `accepted_terms`. It is 0 for a seller who has never set any.
    pub version: u64,
    /// Plain text.
    pub text: Option<String>,
    /// The sentence that buyers must tick.
    pub statement: Option<String>,
}
