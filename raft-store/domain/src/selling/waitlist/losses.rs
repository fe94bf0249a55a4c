//! Tells each waiter once that their wait is in vain: when their picks are gone, or else when the drop is over.

use minicbor::{Decode, Encode};

use super::{PickList, list_of};
use crate::foundation::transaction::Tx;
use crate::notifying::updates::{self, Reason};
use crate::people::accounts;
use crate::selling::drops::{Drop, Item, Phase, Stock};
use crate::storage::view::ScanOrder;
use crate::storage::{keys, rows};
use crate::{AccountId, DropId, FatalError, Timestamp, View};

/// What a waiter knows to be gone. It does not cover a later pick or a later place.
#[derive(Debug, Encode, Decode)]
struct KnownLoss {
    #[n(0)]
    joined_at: Timestamp,
    #[n(1)]
    items: Vec<u16>,
}

fn key(drop: DropId, account: AccountId) -> [u8; 33] {
    keys::of_ids(keys::KNOWN_LOSS, drop.bytes(), account.bytes())
}

/// Whether the waiter was told already that all their waiting picks are gone.
fn is_known(view: &dyn View, drop: DropId, account: AccountId, list: &PickList) -> Result<bool, FatalError> {
    let known: Option<KnownLoss> = rows::read_row(view, &key(drop, account), "a known loss")?;
    let Some(known) = known else { return Ok(false) };
    if known.joined_at != list.joined_at {
        return Ok(false);
    }
    Ok(list.waiting().all(|pick| known.items.contains(&pick.item)))
}

/// Whether an item is sold, withdrawn or taken down.
fn is_gone(drop: &Drop, stock: &Stock, item: u16) -> bool {
    let index = usize::from(item);
    drop.is_item_marked(index) || stock.0.get(index).is_some_and(Item::is_gone)
}

/// Tells a waiter whose waiting picks are all gone.
pub(crate) fn tell_if_lost(tx: &mut Tx, drop: &Drop, stock: &Stock, account: AccountId) -> Result<(), FatalError> {
    let Some(list) = list_of(tx, drop.id, account)? else { return Ok(()) };
    if !list.waiting().all(|pick| is_gone(drop, stock, pick.item)) {
        return Ok(());
    }
    if is_known(tx, drop.id, account, &list)? {
        return Ok(());
    }

    // A disabled account gets no news, so it must still hear of the end if it is enabled again.
    if accounts::is_marked_disabled(tx, account)? {
        return Ok(());
    }

    let items = list.waiting().map(|pick| pick.item).collect();
    tx.put(key(drop.id, account), &KnownLoss { joined_at: list.joined_at, items });
    updates::tell(tx, drop.id, account, None, Reason::PicksGone)
}

/// Tells a waiter who is about to be removed from a drop that is over.
pub(super) fn tell_of_end(tx: &mut Tx, drop: &Drop, account: AccountId, list: &PickList) -> Result<(), FatalError> {
    // Not all entrants of an undecided draw are in the waitlists, so they have an announcement instead.
    if drop.awaits_draw() || is_known(tx, drop.id, account, list)? {
        return Ok(());
    }

    let reason = if drop.phase == Phase::Cancelled { Reason::DropCancelled } else { Reason::DropEnded };
    updates::tell(tx, drop.id, account, None, reason)
}

pub(super) fn has_known_losses(view: &dyn View, drop: DropId) -> Result<bool, FatalError> {
    let prefix = keys::of_id(keys::KNOWN_LOSS, drop.bytes());
    Ok(!view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, 1)?.is_empty())
}

/// Deletes at most `limit` rows of a drop whose waiters are removed, and returns how many.
pub(super) fn delete_known_losses(tx: &mut Tx, drop: DropId, limit: usize) -> Result<usize, FatalError> {
    if limit == 0 {
        return Ok(0);
    }
    tx.delete_rows(&keys::of_id(keys::KNOWN_LOSS, drop.bytes()), limit)
}
