//! For how long a network that has never paid may keep the waiters of an item waiting.
//!
//! Its allowance is 1.4 short offers, which is 14 minutes with the usual hold. So four networks together stay below an hour.
//! A hold counts by its part of the item's unsold units: a lapse counts in full for a one-off piece, and hardly at all in a
//! large drop, where a campus has paid long before it matters.
//!
//! A drop that needs confirmed addresses does without this, because a mailbox has only one place there.

use minicbor::{Decode, Encode};

use super::sources::{self, SITE_SHARES};
use super::{SourceUsage, Sources};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{Drop, ShareRule};
use crate::{FatalError, Feature};

/// How much of a short offer a network may add to one whole offer: by earlier holds, or by time for a payment.
const SPARE_PERCENT: u64 = 40;
/// Beyond this much, a further offer and the time for its payment would exceed the allowance.
const TOLERATED_PERCENT: u64 = 25;

/// An item whose waiters a network has kept waiting in vain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct BlockedItem {
    /// The index of the item in the stock.
    #[n(0)]
    pub item: u16,
    /// The average for each unsold unit, in milliseconds.
    #[n(1)]
    pub ms: u64,
}

impl SourceUsage {
    /// The time that counts against the allowance for an item. `None` once the network has paid.
    fn blocked_ms(&self, item: u16) -> Option<u64> {
        if self.has_paid_money.is_some() {
            return None;
        }

        let blocked = self.blocked_items.iter().flatten().find(|blocked| blocked.item == item);
        let ms = blocked.map_or(0, |blocked| blocked.ms);
        Some(if self.is_site.is_some() { ms / SITE_SHARES } else { ms })
    }
}

pub(crate) fn limits_blocking(tx: &Tx, drop: &Drop) -> bool {
    tx.has(Feature::BoundedDelays) && drop.share_rule() != ShareRule::Nobody && !drop.limits_mailboxes()
}

/// Counts units that others waited for and that were not bought, against the networks that have held them.
pub(crate) fn count_blocking(tx: &mut Tx, drop: &Drop, held_by: Sources, added: BlockedItem) -> Result<(), FatalError> {
    for source in held_by.networks() {
        let Some(mut usage) = sources::stored(tx, drop.id, source)? else { continue };
        if usage.has_paid_money.is_some() {
            continue;
        }

        let items = usage.blocked_items.get_or_insert_default();
        match items.iter_mut().find(|blocked| blocked.item == added.item) {
            Some(blocked) => blocked.ms = blocked.ms.saturating_add(added.ms),
            None => items.push(added),
        }
        sources::store(tx, drop.id, source, &usage);
    }
    Ok(())
}

/// Whether the waiters of these sources go behind all others for an item.
pub(crate) fn has_blocked_item(tx: &Tx, drop: &Drop, waiter: Sources, item: u16) -> Result<bool, FatalError> {
    let tolerated_ms = drop.short_offer_ms() * TOLERATED_PERCENT / 100;
    Ok(longest_blocking(tx, drop, waiter, item)?.is_some_and(|ms| ms > tolerated_ms))
}

/// By how much a payment may extend a hold of an item that others wait for. `None` if the allowance does not apply.
pub(crate) fn spare_ms(tx: &Tx, drop: &Drop, held_by: Sources, item: u16) -> Result<Option<u64>, FatalError> {
    let Some(blocked_ms) = longest_blocking(tx, drop, held_by, item)? else { return Ok(None) };
    Ok(Some((drop.short_offer_ms() * SPARE_PERCENT / 100).saturating_sub(blocked_ms)))
}

/// The whole allowance, for an item that nobody waits for yet. `None` if it does not apply.
pub(crate) fn allowance_ms(tx: &Tx, drop: &Drop, held_by: Sources, item: u16) -> Result<Option<u64>, FatalError> {
    let allowance_ms = drop.short_offer_ms() * (100 + SPARE_PERCENT) / 100;
    Ok(longest_blocking(tx, drop, held_by, item)?.map(|_| allowance_ms))
}

/// `None` if none of the networks has an allowance to keep to.
fn longest_blocking(tx: &Tx, drop: &Drop, of: Sources, item: u16) -> Result<Option<u64>, FatalError> {
    if !limits_blocking(tx, drop) {
        return Ok(None);
    }

    let mut longest = None;
    for source in of.networks() {
        let usage = sources::stored(tx, drop.id, source)?.unwrap_or_default();
        longest = longest.max(usage.blocked_ms(item));
    }
    Ok(longest)
}
