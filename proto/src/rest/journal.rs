//! A creator's journal: one entry for each payment, refund, lost dispute and correction. An entry never changes.
//!
//! Amounts are in minor units. What goes back to a buyer is negative.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;

/// One movement of money or of tax.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct JournalEntry {
    /// A running number for each creator. Test money counts apart, as in `TEST-17`. After a restore, numbers have a
    /// suffix, so that none is given twice.
    #[schema(example = "17")]
    pub number: String,
    /// In the creator's time zone. All reports count the entry on this day.
    #[schema(example = "2026-11-23")]
    pub date: String,
    /// When the shop learned of it.
    #[schema(value_type = String)]
    pub recorded_at: Time,
    /// `payment`; `refund`, once it is completed; `failed_refund`, which takes a refund back; `dispute`, once it is lost;
    /// `dispute_reversal`, if it is won after all; `correction`, which moves tax to another place or rate; or `late_charge`,
    /// which came after its payment was given up, and is no sale. More may be added.
    #[schema(example = "payment")]
    pub kind: String,
    /// The number of the order's receipt, also in its later entries. Orders from before the journal have none.
    #[schema(example = "R-12")]
    pub receipt: Option<String>,
    /// The number of a refund's credit note.
    #[schema(example = "C-3")]
    pub credit_note: Option<String>,
    pub order_id: String,
    /// The order's number as buyers see it.
    pub reference: String,
    /// The discount code of the order. All amounts are after its discount.
    pub discount_code: Option<String>,
    #[schema(example = "EUR")]
    pub currency: String,
    /// `false` for the sandbox and for Stripe's test mode.
    pub livemode: bool,
    /// What the buyer paid or got back, with shipping and tax.
    pub gross: i64,
    /// The parts of `gross`. A correction has negative ones for the former place. Empty for a late charge and its refund.
    pub taxes: Vec<JournalTax>,
    /// The platform's fee. Negative if a refund returns some of it.
    pub fee: i64,
    /// What the entry adds to `net` of the earnings: `gross - fee`, or 0 for a late charge and its refund.
    pub earnings: i64,
    /// The part of `earnings` that went to the creator's own Stripe account, or was paid outside the shop.
    pub paid_directly: i64,
}

/// Items and shipping that are taxed at one rate in one place.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct JournalTax {
    /// Where it is shipped to. Absent for pickups and for orders without a parcel.
    #[schema(example = "US")]
    pub country: Option<String>,
    /// The code of the state or province, if the order has one on record.
    #[schema(example = "CA")]
    pub region: Option<String>,
    /// `0` for what is not taxed.
    #[schema(example = "7.25")]
    pub percent: String,
    /// Without tax. The platform's fee is not deducted.
    pub net: i64,
    pub tax: i64,
}

/// The `taxes` of a period's entries in one currency, added up by place and rate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct TaxReport {
    #[schema(example = "EUR")]
    pub currency: String,
    /// `false` for the sandbox and for Stripe's test mode.
    pub livemode: bool,
    /// Ordered by country, region and rate. Those that add up to nothing are left out.
    pub rates: Vec<JournalTax>,
    /// The sum of all rates.
    pub net: i64,
    /// The sum of all rates, which is also `tax` of the period's totals.
    pub tax: i64,
}
