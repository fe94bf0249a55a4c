//! Who gets an offer that lasts longer than a hold, in a drop with shares for everybody.
//!
//! Somebody who has just joined is still there, and a script that never pays cannot keep its own account waiting for an
//! hour. So a long offer is for a pick that has waited that long, and a mailbox gets no further one after letting one go.

use super::join::mailbox_of_waiter;
use super::{Pick, PickList, picks, places, table};
use crate::foundation::transaction::Tx;
use crate::selling::claims::MailboxPlace;
use crate::selling::drops::{Drop, ShareRule};
use crate::selling::orders::{self, Order, Status};
use crate::{AccountId, Entry, FatalError, Feature, HOUR_MS};

/// For how long a pick has to wait for a long offer.
pub const LONG_WAIT_MS: u64 = HOUR_MS;

/// Whether these rules apply. In other drops, every confirmed address gets the time that the seller has chosen.
pub(super) fn are_earned(tx: &Tx, drop: &Drop) -> bool {
    tx.has(Feature::BoundedDelays) && drop.share_rule() == ShareRule::Everybody
}

/// How long the offer for a pick lasts, if the seller has chosen `chosen_ms`.
pub(super) fn duration_ms(
    tx: &Tx,
    entry: &Entry,
    drop: &Drop,
    (account, list): (AccountId, &PickList),
    pick: &Pick,
    chosen_ms: u64,
) -> Result<u64, FatalError> {
    let short_ms = drop.short_offer_ms();
    if chosen_ms <= short_ms || !are_earned(tx, drop) {
        return Ok(chosen_ms);
    }

    // The entrants of a draw were told when to expect its result, and need not be there.
    let is_drawn = drop.draw.is_some() && pick.sequence.is_some_and(|sequence| places::is_of_entrant(drop, sequence));
    if is_drawn {
        return Ok(chosen_ms);
    }

    if pick.is_moved_back() || !has_waited_long(entry, drop, list, pick) {
        return Ok(short_ms);
    }
    Ok(if is_mailbox_due(tx, drop, account)? { chosen_ms } else { short_ms })
}

fn has_waited_long(entry: &Entry, drop: &Drop, list: &PickList, pick: &Pick) -> bool {
    let joined_at = pick.waits_since.unwrap_or(list.joined_at);
    let since = joined_at.max(drop.room_closed_at.unwrap_or_default());
    entry.now.since_ms(since) >= LONG_WAIT_MS
}

/// Whether an account's mailbox may have a long offer. An address that was confirmed after joining is first seen here.
fn is_mailbox_due(tx: &Tx, drop: &Drop, account: AccountId) -> Result<bool, FatalError> {
    let Some(mailbox) = mailbox_of_waiter(tx, drop, account)? else { return Ok(true) };
    let Some(place) = mailbox.place(tx)? else { return Ok(true) };
    if place.account_id != account && table::is_waiting(tx, drop.id, place.account_id)? {
        return Ok(false);
    }

    let Some(last_id) = place.long_offer else { return Ok(true) };
    let Some(last) = orders::get(tx, last_id)? else { return Ok(true) };
    let is_open = matches!(last.status, Status::Reserved | Status::Paying);
    Ok(last.status.is_paid() || (is_open && last.buyer_id == account))
}

/// Notes a new offer with its buyer's mailbox, if it is a long one.
pub(super) fn note_offer(tx: &mut Tx, entry: &Entry, drop: &Drop, offer: &Order) -> Result<(), FatalError> {
    if !are_earned(tx, drop) || offer.hold_expires_at.since_ms(offer.created_at) <= drop.short_offer_ms() {
        return Ok(());
    }
    let Some(mailbox) = mailbox_of_waiter(tx, drop, offer.buyer_id)? else { return Ok(()) };

    let own_place = MailboxPlace { account_id: offer.buyer_id, alias: None, long_offer: None };
    let mut place = mailbox.place(tx)?.unwrap_or(own_place);
    place.long_offer = Some(offer.id);
    mailbox.store_place(tx, entry, place);
    Ok(())
}

/// Starts the wait of a pick anew, because its buyer could not take their turn. Otherwise a script could have itself passed
/// over until it had waited long.
pub(super) fn restart_wait(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    (account, list): (AccountId, &PickList),
    item: u16,
) {
    if !are_earned(tx, drop) || list.is_converted {
        return;
    }

    let mut changed = list.clone();
    for pick in &mut changed.picks {
        if pick.item == item && !has_waited_long(entry, drop, list, pick) {
            pick.waits_since = Some(entry.now);
        }
    }
    if changed != *list {
        picks::store_entry(tx, drop, account, changed);
    }
}
