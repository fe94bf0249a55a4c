//! The stored row of a code, and what an order keeps of it.

use std::ops::RangeInclusive;

use minicbor::{Decode, Encode};

use super::Rejection;
use crate::selling::claims::{Digest, Key, Sources};
use crate::{AccountId, Currency, DiscountId, DropId, Money, Timestamp};

/// The length of a code's word.
pub const CODE_CHARACTERS: RangeInclusive<usize> = 2..=40;
/// The maximum number of a seller's codes that have not ended.
pub const CODES_MAX: usize = 200;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub enum Benefit {
    /// Off the items, in thousandths of a percent.
    #[n(0)]
    Percent(#[n(0)] u32),
    /// Off the items together, and never more than they cost.
    #[n(1)]
    Amount(#[n(0)] Money),
    #[n(2)]
    FreeShipping,
}

/// What a seller has chosen. It never changes.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CodeTerms {
    /// In the one spelling to which the node has reduced it, since Unicode's tables differ between versions.
    #[n(0)]
    pub word: String,
    #[n(1)]
    pub benefit: Benefit,
    /// The drop, with its early access. Absent for all drops of the seller that are not unlisted.
    #[n(2)]
    pub drop_id: Option<DropId>,
    /// What the items must cost without the code.
    #[n(3)]
    pub minimum: Option<Money>,
    #[n(4)]
    pub ends_at: Option<Timestamp>,
    #[n(5)]
    pub max_uses: Option<u32>,
    #[n(6)]
    pub is_once_per_customer: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Code {
    #[n(0)]
    pub id: DiscountId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub terms: CodeTerms,
    #[n(3)]
    pub created_at: Timestamp,
    /// When the seller has ended it.
    #[n(4)]
    pub ended_at: Option<Timestamp>,
    /// The unpaid orders that have it.
    #[n(5)]
    pub held_uses: u32,
    /// The paid orders that have it, unless a refund has returned their use.
    #[n(6)]
    pub paid_uses: u32,
    /// The key of its customers' digests.
    #[n(7)]
    pub key: Key,
    /// Whether a restore has paused it. That has a row of its own.
    #[cbor(skip)]
    pub is_paused: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CodeStatus {
    Active,
    /// The uses that are not paid are in carts, and can come back.
    InCarts,
    /// All uses are paid.
    UsedUp,
    /// It may have been ended or used up in what a restore has lost.
    Paused,
    Ended,
}

/// The code that the buyer of an order wants. Its bill has what that takes off each line.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct AppliedCode {
    #[n(0)]
    pub id: DiscountId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub terms: CodeTerms,
    /// The postage that the order would have had without free shipping by this code, in minor units.
    #[n(3)]
    pub waived_postage: u64,
    /// The customers that its payment counts as. Never sent to clients.
    #[n(4)]
    pub customers: Vec<Digest>,
    /// Absent if the order was last billed in state version 9, where every code has a use.
    #[n(5)]
    pub standing: Option<Standing>,
    /// `true` once a refund has returned its use, and `false` if that refund was reversed and the use counts again.
    #[n(6)]
    pub is_returned: Option<bool>,
}

/// Whether a code applies to an order, and what its use counts against until the order is paid.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Standing {
    /// Present while the code takes nothing off. The order has no use of it then.
    #[n(0)]
    pub obstacle: Option<Obstacle>,
    /// Where the code was typed, until the hold ends. Never sent to clients, like the next one.
    #[n(1)]
    pub networks: Option<Sources>,
    /// The customers and networks that its unpaid use counts against.
    #[n(2)]
    pub holders: Vec<Digest>,
}

/// Why a code does not apply to an order. Each is explained at the [`Rejection`] of its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Obstacle {
    #[n(0)]
    Ended,
    #[n(1)]
    OtherDrop,
    #[n(2)]
    OtherCurrency,
    #[n(3)]
    UsedUp,
    #[n(4)]
    AlreadyUsed,
    #[n(5)]
    NothingToReduce,
    #[n(6)]
    BelowMinimum,
    #[n(7)]
    InCarts,
    #[n(8)]
    InOtherOrder,
    #[n(9)]
    NetworkShare,
    #[n(10)]
    Paused,
}

impl Obstacle {
    pub fn rejection(self, terms: &CodeTerms) -> Rejection {
        match self {
            Obstacle::Ended => Rejection::Ended,
            Obstacle::OtherDrop => Rejection::OtherDrop,
            Obstacle::OtherCurrency => Rejection::OtherCurrency,
            Obstacle::UsedUp => Rejection::UsedUp,
            Obstacle::AlreadyUsed => Rejection::AlreadyUsed,
            Obstacle::NothingToReduce => Rejection::NothingToReduce,
            Obstacle::BelowMinimum => {
                terms.minimum.map_or(Rejection::NothingToReduce, |minimum| Rejection::BelowMinimum { minimum })
            }
            Obstacle::InCarts => Rejection::InCarts,
            Obstacle::InOtherOrder => Rejection::InOtherOrder,
            Obstacle::NetworkShare => Rejection::NetworkShare,
            Obstacle::Paused => Rejection::Paused,
        }
    }
}

impl AppliedCode {
    pub fn obstacle(&self) -> Option<Obstacle> {
        self.standing.as_ref()?.obstacle
    }

    /// Whether it counts as a use for as long as its order is held or paid.
    pub fn has_use(&self) -> bool {
        self.obstacle().is_none() && self.is_returned != Some(true)
    }

    pub(crate) fn set_obstacle(&mut self, obstacle: Option<Obstacle>) {
        self.standing.get_or_insert_default().obstacle = obstacle;
    }

    /// An order that is no longer held needs no trace of its buyer's network.
    pub(crate) fn forget_networks(&mut self) {
        if let Some(standing) = &mut self.standing {
            standing.networks = None;
        }
    }
}

impl CodeTerms {
    /// Absent if it names no amount, and so suits any currency.
    pub fn currency(&self) -> Option<Currency> {
        match self.benefit {
            Benefit::Amount(amount) => Some(amount.currency),
            Benefit::Percent(_) | Benefit::FreeShipping => self.minimum.map(|minimum| minimum.currency),
        }
    }

    /// What items of this price lack of the minimum, in minor units.
    pub fn missing_for_minimum(&self, subtotal: u64) -> u64 {
        self.minimum.map_or(0, |minimum| minimum.amount.saturating_sub(subtotal))
    }
}

impl Code {
    pub fn status(&self, now: Timestamp) -> CodeStatus {
        if self.ended_at.is_some() || self.terms.ends_at.is_some_and(|end| end <= now) {
            return CodeStatus::Ended;
        }
        if self.is_paused {
            return CodeStatus::Paused;
        }
        if self.terms.max_uses.is_some_and(|most| self.paid_uses >= most) {
            return CodeStatus::UsedUp;
        }
        if self.terms.max_uses.is_some_and(|most| self.uses() >= most) {
            return CodeStatus::InCarts;
        }
        CodeStatus::Active
    }

    pub(super) fn uses(&self) -> u32 {
        self.held_uses.saturating_add(self.paid_uses)
    }
}
