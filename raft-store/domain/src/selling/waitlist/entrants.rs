//! The entrants of a draw or a waiting room in the waitlists, and the minutes in which what is left is theirs.

use super::lists::Lists;
use super::{Pick, PickList, Rank, Sequence, Wanted, offer, parked_waiters, picks, places, table, version_5};
use crate::foundation::transaction::Tx;
use crate::selling::claims::Sources;
use crate::selling::drops::{self, Drop};
use crate::{AccountId, DropId, Entry, FatalError, Feature, OrderId, Timestamp};

/// An entrant who has got a place.
pub(crate) struct RankedEntrant {
    pub account_id: AccountId,
    pub order_id: OrderId,
    pub place: Sequence,
    pub wanted: Wanted,
    pub entered_at: Timestamp,
    pub sources: Option<Sources>,
    pub is_unconfirmed: bool,
}

/// Puts entrants at their places, or at the next free ones. The drop keeps its units until `drops::finish_draw`, or until
/// it opens. Earlier writes are flushed: the command cannot be rejected any more.
pub(crate) fn add_entrants(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    entrants: impl IntoIterator<Item = RankedEntrant>,
) -> Result<(), FatalError> {
    if !tx.has(Feature::Picks) {
        return version_5::add_entrants(tx, entry, drop, entrants);
    }

    let mut lists = Lists::new(drop);
    for entrant in entrants {
        picks::save(tx, &mut lists, entrant.account_id, None, entrant.list(entry))?;
        // Reads search all pending writes.
        tx.flush();
    }
    lists.store(tx, entry)?;
    Ok(())
}

impl RankedEntrant {
    fn list(&self, entry: &Entry) -> PickList {
        PickList {
            picks: self.wanted.picks.iter().map(|pick| Pick { sequence: Some(self.place), ..*pick }).collect(),
            turns_left: self.wanted.up_to,
            joins_cart: self.wanted.joins_cart,
            rank: Some(Rank { place: self.place, turns: 0, rounds: self.wanted.up_to }),
            order_id: self.order_id,
            last_offer: None,
            joined_at: self.entered_at,
            sources: self.sources,
            is_unconfirmed: self.is_unconfirmed,
            version: entry.index,
            is_converted: false,
        }
    }
}

/// Decides whether entrants keep their head start. They do if one of them has not got a pick, which may be known only
/// once all offers are made. Returns whether it has ended.
pub(super) fn decide_head_start(
    tx: &mut Tx,
    entry: &Entry,
    id: DropId,
    has_missed_pick: bool,
) -> Result<bool, FatalError> {
    let drop = table::existing_drop(tx, id)?;
    let Some(head_start) = drop.head_start else { return Ok(false) };
    if head_start.is_needed {
        return Ok(false);
    }

    if has_missed_pick {
        drops::confirm_head_start(tx, &drop);
        return Ok(false);
    }
    if offer::has_offers_to_make(tx, &drop)? {
        return Ok(false);
    }
    if has_waiting_entrant(tx, &drop)? {
        drops::confirm_head_start(tx, &drop);
        return Ok(false);
    }

    end_head_start(tx, entry, &drop)?;
    Ok(true)
}

fn has_waiting_entrant(tx: &Tx, drop: &Drop) -> Result<bool, FatalError> {
    for (item, waitlist) in table::waitlists(tx, drop.id, usize::MAX)? {
        if let Some((sequence, _)) = table::waiters(tx, drop.id, item, waitlist.first, 1)?.pop()
            && places::is_of_entrant(drop, sequence)
        {
            return Ok(true);
        }

        if let Some((sequence, _)) = parked_waiters(tx, drop.id, item, 1)?.pop()
            && places::is_of_entrant(drop, sequence)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Ends the head start of a drop's entrants if its time is over.
pub(crate) fn expire_head_start(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    let drop = table::existing_drop(tx, id)?;
    let Some(head_start) = drop.head_start else { return Ok(()) };
    if head_start.ends_at > entry.now {
        return Ok(());
    }

    end_head_start(tx, entry, &drop)?;
    drops::queue_waitlists(tx, id);
    Ok(())
}

fn end_head_start(tx: &mut Tx, entry: &Entry, drop: &Drop) -> Result<(), FatalError> {
    drops::end_head_start(tx, entry, drop);

    // The drop learns of the latecomers who have queued meanwhile, so that no purchase gets ahead of them.
    let drop = table::existing_drop(tx, drop.id)?;
    let mut lists = Lists::new(&drop);
    lists.change_all(tx)?;
    lists.store(tx, entry)?;
    Ok(())
}
