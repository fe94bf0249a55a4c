//! The customers and followers of a creator, with what each of them lets the creator see.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::{Money, Time};

/// An account with paid or free orders in the caller's drops.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Customer {
    /// `usr_…`
    pub id: String,
    /// The account's name. For a guest it is the name on the last or else the first order, while the shop keeps that.
    pub name: Option<String>,
    /// Absent once the account is closed. Unless `accepts_email`, also once all its orders are refunded in full.
    pub email: Option<String>,
    /// Whether the customer has closed their account.
    pub closed: bool,
    /// Without those that are refunded in full.
    pub orders: u64,
    /// The orders that are refunded in full.
    pub refunded_orders: u64,
    /// One for each currency, at least one. Test money has its own.
    pub totals: Vec<CustomerTotal>,
    #[schema(value_type = String, format = DateTime)]
    pub first_order_at: Time,
    #[schema(value_type = String, format = DateTime)]
    pub last_order_at: Time,
    /// `ord_…`
    pub last_order_id: String,
    /// Whether they follow the caller and have agreed to get email from the caller. Others gave their address only for
    /// their orders.
    pub accepts_email: bool,
}

/// What a customer has paid with shipping and tax, less completed refunds and lost disputes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct CustomerTotal {
    pub amount: Money,
    /// `false` for the sandbox and for Stripe's test mode.
    pub livemode: bool,
}

/// An account that follows the caller.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Follower {
    /// `usr_…`
    pub id: String,
    /// Absent for a guest who has given none.
    pub name: Option<String>,
    #[schema(value_type = String, format = DateTime)]
    pub followed_at: Time,
    /// Present only while the follower shares it with the caller, and has confirmed it.
    pub email: Option<String>,
    /// With `email`: when the follower agreed.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub email_shared_at: Option<Time>,
}

/// A creator who may see the caller's email address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct EmailShare {
    /// `usr_…`
    pub creator_id: String,
    #[schema(value_type = String, format = DateTime)]
    pub shared_at: Time,
}
