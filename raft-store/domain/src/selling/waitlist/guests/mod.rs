//! A guest's places follow it to the account that it signs in to, so they count from the tap.

use super::join::{ensure_mailbox_is_free, mailbox_of_waiter};
use super::lists::Lists;
use super::wanted::turns_max;
use super::{OFFERS_PER_COMMAND, PICKS_MAX, Pick, PickList, Rejection, Reply, TakeOverPlace, offer, picks, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops::{self, Drop};
use crate::selling::orders::{self, Order};
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature, View};

/// Moves the picks that wait, each with its place. Limits are checked when their turn comes, as for any waiter. Changes
/// nothing if the guest does not wait, so it can be repeated.
///
/// Rejects, in this order: `DropNotFound` (also if the one is no unconfirmed guest, or the other is), `MailboxWaiting`.
pub(super) fn take_over(tx: &mut Tx, entry: &Entry, command: TakeOverPlace) -> Result<Reply, ApplyError> {
    let TakeOverPlace { drop_id, guest_id, account_id } = command;
    let can_give = accounts::is_unconfirmed_guest(tx, guest_id)? && !accounts::is_disabled(tx, guest_id)?;
    let can_take = !accounts::is_unconfirmed_guest(tx, account_id)? && !accounts::is_disabled(tx, account_id)?;
    ensure(tx.has(Feature::GuestPlaces) && can_give && can_take, Rejection::DropNotFound)?;

    let drop = drops::get_cached(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    let Some(of_guest) = picks::list_of(tx, drop_id, guest_id)? else { return Ok(Reply::Left) };
    if !of_guest.is_waiting() {
        return Ok(Reply::Left);
    }

    let mailbox = mailbox_of_waiter(tx, &drop, account_id)?;
    if let Some(mailbox) = &mailbox {
        ensure_mailbox_is_free(tx, drop_id, mailbox, account_id)?;
    }

    // No rejections from here on.
    orders::pass_code_on(tx, &drop, guest_id, account_id)?;
    if let Some(mailbox) = mailbox {
        mailbox.take_place(tx, entry, account_id, None)?;
    }
    drops::stop_if_fenced(tx, entry, drop_id)?;

    let drop = table::existing_drop(tx, drop_id)?;
    let before = picks::list_of(tx, drop_id, account_id)?;
    let list = merged(entry, &drop, before.as_ref(), &of_guest);
    let mut lists = Lists::new(&drop);
    picks::end_all(tx, &mut lists, guest_id, &of_guest)?;
    picks::save(tx, &mut lists, account_id, before.as_ref(), list)?;

    // The guest may have been passed over for a reason that the account does not have.
    offer::serve(tx, entry, lists, OFFERS_PER_COMMAND)?;
    drops::queue_waitlists(tx, drop_id);
    Ok(Reply::Left)
}

/// The account's list with the guest's picks. Where both wait for an item, the better place stays.
fn merged(entry: &Entry, drop: &Drop, before: Option<&PickList>, of_guest: &PickList) -> PickList {
    let mut list = match before {
        Some(before) if before.is_waiting() => before.clone(),
        _ => PickList {
            picks: Vec::new(),
            turns_left: 0,
            rank: before.and_then(|before| before.rank),
            last_offer: before.and_then(|before| before.last_offer),
            ..of_guest.clone()
        },
    };
    list.version = entry.index;

    // Without a cart, an account that waits keeps its own choice. One that does not gets the guest's backup choices too.
    let picks_max = if drop.has_cart() || list.picks.is_empty() { PICKS_MAX } else { 1 };
    let mut added = 0;
    for pick in of_guest.waiting() {
        let waits_since = pick.waits_since.or(Some(of_guest.joined_at));
        let moved = Pick { sequence: pick.sequence, waits_since, ..Pick::new(pick.item, pick.missing()) };

        if let Some(own) = list.picks.iter_mut().find(|own| own.item == pick.item && own.is_waiting()) {
            if moved.sequence < own.sequence {
                *own = moved;
            }
        } else if list.waiting().count() < picks_max {
            list.picks.retain(|own| own.item != pick.item);
            list.picks.push(moved);
            added += 1;
        }
    }

    let turns = list.turns_left + of_guest.up_to().min(added);
    list.turns_left = turns.clamp(1, turns_max(drop));
    list
}

/// Takes an order that has moved to another account from the list of the guest that it was offered to.
pub(crate) fn forget_offer(tx: &mut Tx, order: &Order, guest_id: AccountId) -> Result<(), FatalError> {
    let Some(before) = picks::list_of(tx, order.drop_id, guest_id)? else { return Ok(()) };

    let mut list = before.clone();
    list.last_offer.take_if(|id| *id == order.id);
    for pick in &mut list.picks {
        pick.order_id.take_if(|id| *id == order.id);
    }

    if list != before {
        let drop = table::existing_drop(tx, order.drop_id)?;
        picks::store_entry(tx, &drop, guest_id, list);
    }
    Ok(())
}

/// Lists the drop for a guest while it waits there. Other accounts have no such index, since every join would write it.
pub(super) fn update_index(tx: &mut Tx, drop: DropId, account: AccountId, list: &PickList) {
    if !tx.has(Feature::GuestPlaces) || !list.is_unconfirmed || accounts::guest_id(account) != account {
        return;
    }

    let key = keys::of_ids(keys::GUEST_PLACE, account.bytes(), drop.bytes());
    if list.is_waiting() {
        tx.put_empty(key);
    } else {
        tx.delete(key);
    }
}

/// At most `limit` drops in which an unconfirmed guest waits.
pub fn drops_of_guest(view: &dyn View, guest: AccountId, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let places = scan(view, &keys::of_id(keys::GUEST_PLACE, guest.bytes()), limit)?;
    Ok(places.into_iter().map(|(_, drop)| drop).collect())
}

/// The whole index, for invariant checks.
pub(crate) fn all_guest_places(view: &dyn View) -> Result<Vec<(AccountId, DropId)>, FatalError> {
    scan(view, &[keys::GUEST_PLACE], usize::MAX)
}

fn scan(view: &dyn View, prefix: &[u8], limit: usize) -> Result<Vec<(AccountId, DropId)>, FatalError> {
    let short_key = || FatalError::new("reading the places of guests", "a short key");

    let mut places = Vec::new();
    for (key, _) in view.scan(prefix, &keys::prefix_end(prefix), ScanOrder::Forward, limit)? {
        let guest = keys::id_at(&key, 1).ok_or_else(short_key)?;
        let drop = keys::id_at(&key, 17).ok_or_else(short_key)?;
        places.push((AccountId::from_bytes(guest), DropId::from_bytes(drop)));
    }
    Ok(places)
}

#[cfg(test)]
mod tests;
