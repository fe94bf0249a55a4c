//! Withdrawal notices: a buyer withdraws from the contract of an order.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;
use super::lines::LineUnits;

/// The longest name in a notice, in characters.
pub const NAME_MAX: usize = 100;

/// `POST /v1/withdrawal_notices`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewWithdrawalNotice {
    /// The name of the person who withdraws.
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// The id of the order or its short reference, as on the receipt. Case, spaces and the prefix do not matter.
    pub order_id: String,
    /// Where the sender can be reached. The acknowledgement always goes to the address of the buyer's account.
    /// If this is that address, up to two wrong characters in `order_id` are corrected, and more cause an email to it.
    #[schema(format = Email, max_length = 254)]
    pub email: String,
    /// The units that are returned; the whole order when absent. Only the signed-in buyer can name them.
    /// Units of an earlier notice that are not refunded yet stay withdrawn; of a line in both, the greater number counts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 100)]
    pub lines: Option<Vec<LineUnits>>,
}

/// A withdrawal notice.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct WithdrawalNotice {
    /// `ord_…`. The response to a notice that was sent with a short reference has that reference.
    pub order_id: String,
    #[schema(value_type = String, format = DateTime)]
    pub received_at: Time,
    /// As the sender entered it. Absent once it was deleted.
    pub name: Option<String>,
    /// As the sender entered it, not verified. Absent once it was deleted.
    pub email: Option<String>,
}
