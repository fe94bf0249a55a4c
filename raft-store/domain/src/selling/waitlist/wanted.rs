//! What a buyer asks for when they enter a draw or a waiting room, or join a waitlist.

use minicbor::{Decode, Encode};

use super::{PICKS_MAX, Pick, QUANTITY_MAX, Rejection};
use crate::ApplyError;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop};

/// A list of picks in a command.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PickRequest {
    /// In order of preference.
    #[n(0)]
    pub picks: Vec<RequestedPick>,
    /// How many of them the buyer wants; all if absent.
    #[n(1)]
    pub up_to: Option<u32>,
    /// The version of the list that this one replaces, 0 for none. Without it any list is replaced.
    #[n(2)]
    pub version: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RequestedPick {
    /// Optional if the drop has one item.
    #[n(0)]
    pub sku: Option<String>,
    #[n(1)]
    pub quantity: u32,
}

/// Picks whose items were found. They have no places yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Wanted {
    pub picks: Vec<Pick>,
    pub up_to: u32,
    pub joins_cart: bool,
}

impl Wanted {
    /// The first of these items that is free, in an order of its own.
    pub(crate) fn one_of(items: impl IntoIterator<Item = u16>, quantity: u32) -> Self {
        let picks = items.into_iter().map(|item| Pick::new(item, quantity)).collect();
        Wanted { picks, up_to: 1, joins_cart: false }
    }

    pub(super) fn has_item(&self, item: u16) -> bool {
        self.picks.iter().any(|pick| pick.item == item)
    }
}

impl PickRequest {
    /// Finds the items. One that is taken down may stay if it is `listed` already, so that the rest can still be changed.
    ///
    /// Rejects, in this order: `BadPicks`, and for each pick `UnknownPick`, `BadPicks`, `UnavailablePick`.
    pub(crate) fn resolve(&self, tx: &mut Tx, drop: &Drop, listed: &[Pick]) -> Result<Wanted, ApplyError> {
        ensure((1..=PICKS_MAX).contains(&self.picks.len()), Rejection::BadPicks)?;
        ensure(self.up_to != Some(0), Rejection::BadPicks)?;

        let mut picks: Vec<Pick> = Vec::with_capacity(self.picks.len());
        for (index, requested) in (0..).zip(&self.picks) {
            let Some(item) = drops::item_index(tx, drop.id, requested.sku.as_deref())? else {
                return Err(Rejection::UnknownPick { index }.into());
            };

            let is_repeated = picks.iter().any(|pick| pick.item == item);
            ensure(!is_repeated, Rejection::BadPicks)?;
            ensure((1..=QUANTITY_MAX).contains(&requested.quantity), Rejection::BadPicks)?;

            let is_listed = listed.iter().any(|pick| pick.item == item);
            if !is_listed && drops::is_item_stopped_at(tx, drop, item.into())? {
                return Err(Rejection::UnavailablePick { index }.into());
            }

            picks.push(Pick::new(item, requested.quantity));
        }

        let most = turns_max(drop).min(picks.len() as u32);
        let up_to = self.up_to.unwrap_or(most).min(most);
        Ok(Wanted { picks, up_to, joins_cart: true })
    }

    /// Rejects a change of a list that has another version than the buyer has seen: `PicksChanged`.
    pub(crate) fn ensure_version(&self, version: u64) -> Result<(), ApplyError> {
        ensure(self.version.is_none_or(|seen| seen == version), Rejection::PicksChanged)
    }
}

/// The most picks that one buyer can get in a drop.
pub(super) fn turns_max(drop: &Drop) -> u32 {
    if !drop.has_cart() {
        return 1;
    }
    if drop.per_customer_limit == 0 {
        return u32::MAX;
    }
    drop.per_customer_limit
}
