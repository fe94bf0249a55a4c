//! What a buyer asks for when they enter a draw or a waiting room, or join a waitlist.

use minicbor::{Decode, Encode};

use super::{PICKS_MAX, Pick, QUANTITY_MAX, Rejection};
use crate::ApplyError;
use crate::drops::{self, Drop};
use crate::error::ensure;
use crate::transaction::Tx;

/// A list of picks in a command. Since state version 6.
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
        Wanted { picks: items.into_iter().map(|item| Pick::new(item, quantity)).collect(), up_to: 1, joins_cart: false }
    }
}

impl PickRequest {
    /// Finds the items. One that is taken down may stay in a list that has it, so that the rest can still be changed.
    ///
    /// Rejects, in this order: `BadPicks`, and for each pick `UnknownPick`, `BadPicks`, `UnavailablePick`.
    pub(crate) fn resolve(&self, tx: &mut Tx, drop: &Drop, listed: &[u16]) -> Result<Wanted, ApplyError> {
        ensure((1..=PICKS_MAX).contains(&self.picks.len()) && self.up_to != Some(0), Rejection::BadPicks)?;
        let mut picks: Vec<Pick> = Vec::with_capacity(self.picks.len());
        for (index, RequestedPick { sku, quantity }) in (0..).zip(&self.picks) {
            let item = drops::item_index(tx, drop.id, sku.as_deref())?.ok_or(Rejection::UnknownPick { index })?;
            let is_repeated = picks.iter().any(|pick| pick.item == item);
            ensure(!is_repeated && (1..=QUANTITY_MAX).contains(quantity), Rejection::BadPicks)?;
            let is_allowed = listed.contains(&item) || !drops::is_item_stopped_at(tx, drop, item.into())?;
            ensure(is_allowed, Rejection::UnavailablePick { index })?;
            picks.push(Pick::new(item, *quantity));
        }
        let up_to = self.up_to.unwrap_or(u32::MAX).min(picks.len() as u32).min(turns_max(drop));
        Ok(Wanted { picks, up_to, joins_cart: true })
    }

    /// Rejects a change of a list that has another version than the buyer has seen: `PicksChanged`.
    pub(crate) fn ensure_version(&self, version: u64) -> Result<(), ApplyError> {
        ensure(self.version.is_none_or(|seen| seen == version), Rejection::PicksChanged)
    }
}

/// The most picks that one buyer can get in a drop.
pub(super) fn turns_max(drop: &Drop) -> u32 {
    match drop.per_customer_limit {
        _ if !drop.has_cart() => 1,
        0 => u32::MAX,
        limit => limit,
    }
}
