//! Sending a paid order to a place with another shipping cost or tax, or bringing it to corrected rates.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Money;

/// What the unshipped orders of a parcel cost at another address, or one order at the current rates of its drop. The
/// buyer is never charged more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct AddressQuote {
    /// Whether the country or the rates change, so that the correction needs `difference`.
    pub changes_bill: bool,
    /// Shipping and added tax there, less what was paid for them, in minor units. Negative if it costs less.
    pub difference: i64,
    /// What the buyer gets back with `refund`.
    pub refundable: Money,
    /// What it costs more, which the seller bears.
    pub borne: Money,
    /// By how much the tax in the seller's books changes, in minor units, if `refundable` is refunded.
    pub tax_difference: i64,
    /// The same if it is not.
    pub tax_difference_without_refund: i64,
    /// Whether the drop ships there. Otherwise the shipping cost stays as it was paid.
    pub is_served: bool,
}

/// Accepts an [`AddressQuote`].
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[non_exhaustive]
pub struct AcceptDifference {
    /// The `difference` of the quote. Without it, a new address must have the same country and rates.
    pub difference: Option<i64>,
    /// Whether the quote's `refundable` goes back to the buyer. An API key also needs the scope `sell` for that.
    pub refund: Option<bool>,
}

impl AcceptDifference {
    pub fn new(difference: i64, refund: bool) -> Self {
        AcceptDifference { difference: Some(difference), refund: Some(refund) }
    }
}
