//! Stored rows and limits.

use minicbor::{Decode, Encode};

use crate::selling::claims::Sources;
use crate::selling::drops::Drop;
use crate::selling::waitlist::{Pick, RankedEntrant, Sequence, Wanted};
use crate::values::merkle::Tree;
use crate::{AccountId, AliasId, DAY_MS, OrderId, Timestamp};

/// The maximum number of entrants of a drop: its waitlist takes no more.
pub const ENTRANTS_MAX: u64 = 1_000_000;
/// The maximum number of choices of an entrant who wants one of them. A list of picks can be longer.
pub const CHOICES_MAX: usize = 5;
/// How long a sealed draw waits for its beacon.
pub const PATIENCE_MS: u64 = DAY_MS;

/// The draw of a drop. Absent until there is an entrant or it is closed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Draw {
    #[n(0)]
    pub stage: Stage,
    /// Those who take part.
    #[n(1)]
    pub entrants: u64,
    /// Those who do not any more.
    #[n(2)]
    pub left_out: u64,
    /// Entrants with a confirmed address: counted while it is sealed.
    #[n(3)]
    pub verified: u64,
    /// Entrants with an earlier purchase: counted while it is sealed.
    #[n(4)]
    pub returning: u64,
    /// The next step, if one follows by itself.
    #[n(5)]
    pub due_at: Option<Timestamp>,
    /// Sealing, placing, results: entrants up to here are done.
    #[n(6)]
    pub after: Option<AliasId>,
    /// The lines so far, while it is being sealed.
    #[n(7)]
    pub tree: Option<Tree>,
    #[n(8)]
    pub sealed_at: Option<Timestamp>,
    /// The root of the list of all entrants.
    #[cbor(n(9), with = "minicbor::bytes")]
    pub root: Option<[u8; 32]>,
    /// The beacon.
    #[cbor(n(10), with = "minicbor::bytes")]
    pub signature: Option<[u8; 48]>,
    /// The log index of the entry that fixed the root.
    #[n(11)]
    pub sealed_index: Option<u64>,
    /// When every unit had been offered, and the other entrants began to be told.
    #[n(12)]
    pub results_at: Option<Timestamp>,
    /// Present if its file lists who was passed over, which earlier draws may not have recorded.
    #[n(13)]
    pub lists_exceptions: Option<bool>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Stage {
    /// Takes entrants.
    #[default]
    #[n(0)]
    Open,
    #[n(1)]
    Sealing,
    /// Waits for the beacon.
    #[n(2)]
    Sealed,
    /// Entrants are put into the waitlists.
    #[n(3)]
    Placing,
    #[n(4)]
    Drawn,
    /// The root was not fixed before the beacon came.
    #[n(5)]
    Late,
    #[n(6)]
    NoBeacon,
    /// The drop ended or was cancelled before.
    #[n(7)]
    Ended,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Entrant {
    #[n(0)]
    pub account_id: AccountId,
    /// Of the order that may be offered.
    #[n(1)]
    pub order_id: OrderId,
    /// The index of the variant in the stock of the drop.
    #[n(2)]
    pub item: u16,
    #[n(3)]
    pub quantity: u32,
    /// The log index of the last change by the account.
    #[n(4)]
    pub index: u64,
    /// When that was.
    #[n(5)]
    pub at: Timestamp,
    #[n(6)]
    pub status: EntrantStatus,
    /// Whether the address was confirmed, as the node saw it.
    #[n(7)]
    pub is_verified: bool,
    /// Whether the account has bought before.
    #[n(8)]
    pub is_returning: bool,
    /// The variants that they take if `item` is gone, in order; absent without any.
    #[n(9)]
    pub choices: Option<Vec<u16>>,
    /// In a waiting room: the prices of [`items`](Self::items) when they last entered, in minor units.
    #[n(10)]
    pub prices: Option<Vec<u64>>,
    /// Present if they have entered with a list of picks.
    #[n(11)]
    pub picks: Option<EntrantPicks>,
}

/// What a list of picks says beyond the items and the first quantity.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct EntrantPicks {
    /// One for each of the further choices.
    #[n(0)]
    pub quantities: Vec<u32>,
    #[n(1)]
    pub up_to: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum EntrantStatus {
    #[n(0)]
    In,
    #[n(1)]
    Left,
    /// The account was disabled before the draw was sealed.
    #[n(2)]
    Disabled,
}

impl Entrant {
    /// All variants that they want, in order.
    pub fn items(&self) -> impl Iterator<Item = u16> {
        std::iter::once(self.item).chain(self.choices.iter().flatten().copied())
    }

    /// Their picks. An entry with choices wants one of them.
    pub fn wanted(&self) -> Wanted {
        let Some(EntrantPicks { quantities, up_to }) = &self.picks else {
            return Wanted::one_of(self.items(), self.quantity);
        };
        let quantities = std::iter::once(&self.quantity).chain(quantities);
        let picks = self.items().zip(quantities).map(|(item, quantity)| Pick::new(item, *quantity)).collect();
        Wanted { picks, up_to: *up_to, joins_cart: true }
    }

    pub(super) fn ranked(&self, place: Sequence, sources: Option<Sources>) -> RankedEntrant {
        RankedEntrant {
            account_id: self.account_id,
            order_id: self.order_id,
            place,
            wanted: self.wanted(),
            entered_at: self.at,
            sources,
            is_unconfirmed: false,
        }
    }

    /// Whether one of their choices costs more than when they last entered.
    pub fn has_price_risen(&self, drop: &Drop) -> bool {
        (0..self.items().count()).any(|index| self.has_price_risen_at(drop, index))
    }

    pub fn has_price_risen_at(&self, drop: &Drop, index: usize) -> bool {
        let then = self.items().zip(self.prices.iter().flatten()).nth(index);
        then.is_some_and(|(item, price)| drop.product_and_price(item.into()).1.amount > *price)
    }

    /// The line in the published list: `als_… ITEM QUANTITY STANDING`, then `mail` for a confirmed address and `bought`
    /// for an earlier purchase, and `choices=ITEM,ITEM` for further choices. A list of picks adds their `quantities=`, and
    /// `up_to=`.
    pub fn line(&self, alias: AliasId) -> String {
        let status = match self.status {
            EntrantStatus::In => "in",
            EntrantStatus::Left => "left",
            EntrantStatus::Disabled => "disabled",
        };
        let (mail, bought) =
            (if self.is_verified { " mail" } else { "" }, if self.is_returning { " bought" } else { "" });
        let mut line = format!("{alias} {} {} {status}{mail}{bought}", self.item, self.quantity);
        if let Some(choices) = &self.choices {
            line += &format!(" choices={}", joined(choices));
        }
        if let Some(EntrantPicks { quantities, up_to }) = &self.picks {
            if !quantities.is_empty() {
                line += &format!(" quantities={}", joined(quantities));
            }
            line += &format!(" up_to={up_to}");
        }
        line
    }
}

fn joined(numbers: &[impl ToString]) -> String {
    numbers.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn line_has_all_that_decides_and_no_account() {
        let entrant = Entrant {
            account_id: AccountId::from_u128(1),
            order_id: OrderId::from_u128(2),
            item: 0,
            quantity: 1,
            index: 3,
            at: Timestamp(4),
            status: EntrantStatus::In,
            is_verified: true,
            is_returning: false,
            choices: None,
            prices: None,
            picks: None,
        };
        let alias = "als_6EME3RMCTB4G26KMASZY20PS1M".parse().expect("it is an id");
        assert_eq!(entrant.line(alias), "als_6EME3RMCTB4G26KMASZY20PS1M 0 1 in mail");
        let left = Entrant { item: 2, status: EntrantStatus::Left, is_verified: false, is_returning: true, ..entrant };
        assert_eq!(left.line(alias), "als_6EME3RMCTB4G26KMASZY20PS1M 2 1 left bought");
        let disabled = Entrant { status: EntrantStatus::Disabled, is_returning: false, ..left };
        assert_eq!(disabled.line(alias), "als_6EME3RMCTB4G26KMASZY20PS1M 2 1 disabled");
    }
}
