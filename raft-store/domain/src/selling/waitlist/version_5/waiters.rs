//! A waiter who has the same sequence number in the waitlists of all their choices.

use crate::foundation::transaction::Tx;
use crate::selling::drops::Drop;
use crate::selling::waitlist::lists::Lists;
use crate::selling::waitlist::{
    FIRST_AFTER_DRAW, FIRST_BEHIND, Parked, Sequence, Spot, Waiter, WaitlistEntry, parked, table,
};
use crate::{AccountId, DropId, FatalError};

/// Puts a waiter into the waitlists of all their choices, at this sequence number or the next free one.
pub(super) fn add(tx: &mut Tx, lists: &mut Lists, spot: Spot, waiter: &Waiter) -> Result<(), FatalError> {
    let items = waiter.items(spot.item);
    let mut sequence = spot.sequence;
    while is_taken(tx, lists, &items, sequence)? {
        sequence += 1;
    }

    for &item in &items {
        lists.insert(tx, Spot { item, sequence }, waiter)?;
    }

    let entry = WaitlistEntry { item: items[0], sequence, offered: None, list: None };
    table::put_entry(tx, lists.drop().id, waiter.account_id, &entry);
    Ok(())
}

fn is_taken(tx: &Tx, lists: &mut Lists, items: &[u16], sequence: Sequence) -> Result<bool, FatalError> {
    for &item in items {
        if lists.is_taken(tx, Spot { item, sequence })? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Changes a waiter in the waitlists of all their choices.
pub(super) fn replace(tx: &mut Tx, drop: DropId, spot: Spot, waiter: &Waiter) -> Result<(), FatalError> {
    for item in waiter.items(spot.item) {
        let spot = Spot { item, ..spot };
        match parked::get(tx, drop, spot)? {
            Some(before) => parked::put(tx, drop, spot, &Parked { waiter: waiter.clone(), ..before }),
            None => table::put_waiter(tx, drop, spot, waiter),
        }
    }
    Ok(())
}

/// Takes a waiter from the waitlists of all their choices. The caller changes their entry.
pub(super) fn remove(tx: &mut Tx, lists: &mut Lists, spot: Spot, waiter: &Waiter) -> Result<(), FatalError> {
    for item in waiter.items(spot.item) {
        lists.remove_pick(tx, Spot { item, ..spot }, waiter.sources)?;
    }
    Ok(())
}

/// Removes a waiter from a drop that is over.
pub(in crate::selling::waitlist) fn remove_with_entry(
    tx: &mut Tx,
    lists: &mut Lists,
    spot: Spot,
    waiter: &Waiter,
) -> Result<(), FatalError> {
    remove(tx, lists, spot, waiter)?;
    table::delete_entry(tx, lists.drop().id, waiter.account_id);
    Ok(())
}

/// Moves a waiter behind all who were not moved, also those who join later. Moved waiters keep their order.
pub(super) fn move_behind(tx: &mut Tx, lists: &mut Lists, spot: Spot, waiter: &Waiter) -> Result<(), FatalError> {
    let offset = if spot.sequence >= FIRST_AFTER_DRAW {
        (FIRST_AFTER_DRAW >> 2) + (spot.sequence - FIRST_AFTER_DRAW)
    } else if lists.read(tx, spot.item)?.next >= FIRST_AFTER_DRAW {
        spot.sequence >> 2
    } else {
        spot.sequence
    };

    lists.note_passed_over(tx, spot.sequence, waiter);
    remove(tx, lists, spot, waiter)?;

    for item in waiter.items(spot.item) {
        lists.change(tx, item)?.is_irregular = Some(true);
    }
    add(tx, lists, Spot { sequence: FIRST_BEHIND + offset, ..spot }, waiter)
}

/// Marks an entrant of a waiting room who stops waiting without an offer, so that verifiers let later ones pass them.
pub(super) fn note_dropped_out(tx: &mut Tx, drop: &Drop, sequence: Sequence, account: AccountId) {
    if drop.has_room() && sequence < FIRST_AFTER_DRAW {
        parked::note_passed_over(tx, drop.id, account);
    }
}
