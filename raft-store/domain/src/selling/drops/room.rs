//! Waiting rooms, and whose holds count against their source.
//!
//! The `draws` module keeps the entrants of a room, the `waitlist` module their order, and `claims` the shares.

use minicbor::{Decode, Encode};

use super::{Drop, Rejection, Stock, table};
use crate::foundation::error::ensure;
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::{ApplyError, FatalError, MINUTE_MS, Timestamp, View};

/// How long before the start a waiting room opens.
pub const ROOM_MS: u64 = 30 * MINUTE_MS;

/// A creator's choice of [`ShareRule`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Shares {
    #[n(0)]
    Everybody,
    #[n(1)]
    Nobody,
}

/// The minimum duration of an offer if the drop does not set one: people on the waitlist may be away longer than its holds last.
pub const OFFER_MIN_MS: u64 = 600_000;

/// Whose unpaid holds count against the share of their network and their email domain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ShareRule {
    Everybody,
    /// An integrator's server may order for all other accounts from one address.
    Guests,
    Nobody,
}

impl Drop {
    pub fn has_room(&self) -> bool {
        self.options.waiting_room == Some(true)
    }

    /// Whether it has a waiting room and has never been live. Until then ranks are secret, and nothing is sold.
    pub fn awaits_room(&self) -> bool {
        self.has_room() && self.room_closed_at.is_none()
    }

    /// Whether a draw or a waiting room gives the first places in its waitlists.
    pub fn has_entrants(&self) -> bool {
        self.has_room() || self.draw.is_some()
    }

    /// Whether its list of entrants is fixed, and it is not over.
    pub(crate) fn is_after_entries(&self) -> bool {
        self.stage() == super::Stage::Live && !self.awaits_room()
    }

    /// From when its waiting room takes entrants.
    pub fn room_opens_at(&self) -> Timestamp {
        Timestamp(self.starts_at.0.saturating_sub(ROOM_MS)).max(self.created_at)
    }

    pub fn share_rule(&self) -> ShareRule {
        match self.options.shares {
            Some(Shares::Everybody) => ShareRule::Everybody,
            Some(Shares::Nobody) => ShareRule::Nobody,
            None if self.has_room() => ShareRule::Everybody,
            None if self.per_customer_limit != 0 => ShareRule::Guests,
            None => ShareRule::Nobody,
        }
    }

    /// How long an offer lasts for a waiter who may still be there, unless the seller has chosen less.
    pub fn short_offer_ms(&self) -> u64 {
        self.hold_ms.max(OFFER_MIN_MS)
    }

    /// Whether it counts sources, or may have done so before they were switched off.
    pub(crate) fn may_have_sources(&self) -> bool {
        self.options.shares.is_some() || self.share_rule() != ShareRule::Nobody
    }
}

/// Rejects: `BadDraw`, `BadEdition`.
pub(super) fn ensure_well_formed(drop: &Drop) -> Result<(), ApplyError> {
    ensure(!drop.has_room() || drop.draw.is_none(), Rejection::BadDraw)?;
    ensure(!drop.has_room() || !drop.is_timed_edition(), Rejection::BadEdition)
}

/// Whether somebody has joined its waiting room, and the opening is still ahead.
pub(crate) fn has_room_entrants(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    let entrants = keys::of_id(keys::DRAW_ENTRANT, drop.id.bytes());
    Ok(drop.awaits_room() && !view.scan(&entrants, &keys::prefix_end(&entrants), ScanOrder::Forward, 1)?.is_empty())
}

/// Checks an edit, before its stock is stored. Entrants name their items by index, and were admitted under the checks of
/// that time. Rejects: `HasEntrants`.
pub(super) fn ensure_entrants_stay(
    view: &dyn View,
    before: &Drop,
    edited: &Drop,
    stock: &Stock,
) -> Result<(), ApplyError> {
    if !has_room_entrants(view, before)? {
        return Ok(());
    }
    let checks = |drop: &Drop| (drop.has_room(), drop.needs_verified_email(), drop.limits_mailboxes());
    let keeps_items = table::stock(view, before.id)?.0.iter().enumerate().all(|(index, item)| {
        stock.0.get(index).is_some_and(|new| new.sku == item.sku)
            && edited.product_and_price(index).0 == before.product_and_price(index).0
    });
    ensure(keeps_items && checks(edited) == checks(before), Rejection::HasEntrants)
}
