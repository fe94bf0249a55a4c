//! Stored rows and their limits.

use minicbor::{Decode, Encode};

use crate::{Currency, Money, Timestamp};

/// The longest reference of a payout, in characters: the length of a SEPA transfer's.
pub const REFERENCE_MAX: usize = 140;
/// The highest payout, in minor units.
pub const PAYOUT_MAX: u64 = crate::PRICE_MAX;

/// Amounts that may be added up: those of one currency that are all real money, or all test money.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Encode, Decode)]
pub struct Funds {
    #[n(0)]
    pub currency: Currency,
    #[n(1)]
    pub livemode: bool,
}

/// A transfer to a creator that the operator has made outside the shop.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Payout {
    /// From 1, for each creator.
    #[n(0)]
    pub number: u64,
    #[n(1)]
    pub amount: Money,
    #[n(2)]
    pub livemode: bool,
    #[n(3)]
    pub reference: String,
    #[n(4)]
    pub recorded_at: Timestamp,
    /// When it was marked as a mistake.
    #[n(5)]
    pub voided_at: Option<Timestamp>,
}

impl Payout {
    pub fn funds(&self) -> Funds {
        Funds { currency: self.amount.currency, livemode: self.livemode }
    }
}

/// The payouts of a creator in sum.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct PayoutSummary {
    /// The number of the newest payout.
    #[n(0)]
    pub count: u64,
    /// How often a payout was recorded or voided.
    #[n(1)]
    pub version: u64,
    /// Without voided payouts, ordered by funds.
    #[n(2)]
    pub paid_out: Vec<PaidOut>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct PaidOut {
    #[n(0)]
    pub funds: Funds,
    /// In minor units.
    #[n(1)]
    pub amount: u64,
}

impl PayoutSummary {
    pub(super) fn paid_out_mut(&mut self, funds: Funds) -> &mut u64 {
        let index = self.paid_out.binary_search_by_key(&funds, |paid| paid.funds).unwrap_or_else(|index| {
            self.paid_out.insert(index, PaidOut { funds, amount: 0 });
            index
        });
        &mut self.paid_out[index].amount
    }
}
