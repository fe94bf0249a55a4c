//! Stored rows.

use minicbor::{Decode, Encode};

use super::numbers::Counters;
use super::{Document, Mode, Number};
use crate::books::earnings::Totals;
use crate::{AccountId, Currency, Location, OrderId, Timestamp};

/// One event in a seller's books. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Row {
    #[n(0)]
    pub number: Number,
    #[n(1)]
    pub kind: Kind,
    /// The receipt or credit note. What happened before the journal has none.
    #[n(2)]
    pub document: Option<Document>,
    /// The seller's date, in days since 1970-01-01.
    #[n(3)]
    pub day: u32,
    #[n(4)]
    pub at: Timestamp,
    #[n(5)]
    pub order_id: OrderId,
    /// The number of the refund in its payment.
    #[n(6)]
    pub refund: Option<u32>,
    #[n(7)]
    pub currency: Currency,
    #[n(8)]
    pub mode: Mode,
    /// Where the order's parcel goes from this row on.
    #[n(9)]
    pub location: Option<Location>,
    /// What the buyer has paid. It is negative if money went back.
    #[n(10)]
    pub amount: i64,
    /// They add up to `amount`, with the highest rate first. A late charge and its refund have none.
    #[n(11)]
    pub taxes: Vec<TaxLine>,
    /// What it adds to the seller's earnings, including the fee.
    #[n(12)]
    pub totals: Totals,
    /// The part of a refund that is for shipping. A later move restates the refund, but not its credit note.
    #[n(13)]
    pub refunded_shipping: Option<u64>,
    /// The same for the part that returns an overpayment.
    #[n(14)]
    pub refunded_overpayment: Option<u64>,
    /// The overpayment that the order's rows hold at the rate of 0, from this one on.
    #[n(15)]
    pub held_overpayment: Option<u64>,
}

impl Row {
    /// Whether it is a late charge, or about the refund of one.
    pub fn is_late(&self) -> bool {
        self.amount != 0 && self.taxes.is_empty()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Kind {
    #[n(0)]
    Payment,
    /// A refund was completed.
    #[n(1)]
    Refund,
    /// The money of a completed refund has come back, because it failed or was cancelled.
    #[n(2)]
    FailedRefund,
    /// A dispute was lost.
    #[n(3)]
    Dispute,
    /// The order has another place or other rates now.
    #[n(4)]
    Correction,
    /// A charge that came after its payment was given up. It is no sale, and is refunded in full.
    #[n(5)]
    LateCharge,
    /// The bank has given back the money of a lost dispute.
    #[n(6)]
    DisputeReversal,
}

impl Kind {
    pub fn as_str(self) -> &'static str {
        match self {
            Kind::Payment => "payment",
            Kind::Refund => "refund",
            Kind::FailedRefund => "failed_refund",
            Kind::Dispute => "dispute",
            Kind::Correction => "correction",
            Kind::LateCharge => "late_charge",
            Kind::DisputeReversal => "dispute_reversal",
        }
    }
}

/// The amounts at one place and rate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct TaxLine {
    /// Absent for an order without a parcel.
    #[n(0)]
    pub location: Option<Location>,
    /// In thousandths of a percent.
    #[n(1)]
    pub rate: u32,
    #[n(2)]
    pub net: i64,
    #[n(3)]
    pub tax: i64,
}

impl TaxLine {
    pub(super) fn emptied(self) -> TaxLine {
        TaxLine { net: 0, tax: 0, ..self }
    }

    /// Adds `other`, or subtracts it if `sign` is -1. It saturates, since anybody can make up huge sales with test money.
    pub(super) fn add(&mut self, other: &TaxLine, sign: i64) {
        self.net = self.net.saturating_add(other.net.saturating_mul(sign));
        self.tax = self.tax.saturating_add(other.tax.saturating_mul(sign));
    }
}

/// Where a row is in its seller's journal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Encode, Decode)]
pub struct Position {
    #[n(0)]
    pub day: u32,
    /// Counts the seller's rows from 1, those of real and of test money together.
    #[n(1)]
    pub sequence: u64,
}

/// What the next row of a seller depends on.
#[derive(Debug, Default, Encode, Decode)]
pub(super) struct Head {
    #[n(0)]
    pub real: Counters,
    #[n(1)]
    pub test: Counters,
    /// The zone of her newest sale that had one.
    #[n(2)]
    pub time_zone: Option<String>,
    /// The first day of the month of her newest row.
    #[n(3)]
    pub open_from: u32,
}

impl Head {
    pub fn rows(&self) -> u64 {
        self.real.rows + self.test.rows
    }

    pub fn counters(&mut self, is_test: bool) -> &mut Counters {
        if is_test { &mut self.test } else { &mut self.real }
    }
}

/// Where the rows of an order are, oldest first.
#[derive(Debug, Encode, Decode)]
pub(super) struct OrderRows {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub positions: Vec<Position>,
}

/// The sum of a seller's tax lines of one month, place and rate.
#[derive(Debug, PartialEq, Eq, Encode, Decode)]
pub(super) struct TaxSum {
    #[n(0)]
    pub currency: Currency,
    #[n(1)]
    pub mode: Mode,
    #[n(2)]
    pub line: TaxLine,
}
