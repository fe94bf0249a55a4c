//! What costs a pick its place without the buyer's doing: the lapses of their source, and a closed waitlist.
//!
//! Both apply whenever a list is stored, and ticks review all lists when either begins. So the position that a buyer sees is
//! the one that is served. A network that has blocked a single item starts no review, since every absent winner of a one-off
//! piece would cause one. Its waiters go behind when their turn comes, unless it has paid by then.

use super::{FIRST_BEHIND, Pick, PickList, Sequence, places};
use crate::foundation::transaction::Tx;
use crate::notifying::updates::{self, Reason};
use crate::selling::claims;
use crate::selling::drops::Drop;
use crate::{AccountId, FatalError, Feature};

/// Whether storing a list would move or end one of its picks.
pub(super) fn are_due(tx: &Tx, drop: &Drop, list: &PickList) -> Result<bool, FatalError> {
    Ok(has_closed_pick(drop, list) || !items_to_move_back(tx, drop, list)?.is_empty())
}

/// Changes a list that is about to replace `before`, and tells its buyer.
pub(super) fn apply(
    tx: &mut Tx,
    drop: &Drop,
    account: AccountId,
    before: Option<&PickList>,
    list: &mut PickList,
) -> Result<(), FatalError> {
    if has_closed_pick(drop, list) {
        for pick in &mut list.picks {
            if drop.is_waitlist_closed(pick.item) {
                pick.sequence = None;
            }
        }
        updates::tell(tx, drop.id, account, None, Reason::WaitlistClosed)?;
    }

    let items = items_to_move_back(tx, drop, list)?;
    if items.is_empty() {
        return Ok(());
    }

    for pick in &mut list.picks {
        let Some(sequence) = place_ahead(pick) else { continue };
        if items.contains(&pick.item) {
            pick.sequence = Some(places::behind(drop, sequence));
        }
    }

    // A buyer who joins behind the others has lost no place, and sees their position at once.
    if before.is_some_and(has_place_ahead) {
        updates::tell(tx, drop.id, account, None, Reason::MovedBack)?;
    }
    Ok(())
}

fn has_closed_pick(drop: &Drop, list: &PickList) -> bool {
    drop.is_after_entries() && list.waiting().any(|pick| drop.is_waitlist_closed(pick.item))
}

/// The items whose picks have to go behind all others.
fn items_to_move_back(tx: &Tx, drop: &Drop, list: &PickList) -> Result<Vec<u16>, FatalError> {
    let mut items = Vec::new();
    let Some(sources) = list.sources else { return Ok(items) };
    if !tx.has(Feature::SourceLapses) || !drop.is_after_entries() || !has_place_ahead(list) {
        return Ok(items);
    }

    let has_lapsed_often = claims::has_lapsed_often(tx, drop, sources)?;
    for pick in list.picks.iter().filter(|pick| place_ahead(pick).is_some()) {
        if has_lapsed_often || claims::has_blocked_item(tx, drop, sources, pick.item)? {
            items.push(pick.item);
        }
    }
    Ok(items)
}

fn has_place_ahead(list: &PickList) -> bool {
    list.picks.iter().any(|pick| place_ahead(pick).is_some())
}

/// The place of a pick that waits, unless it is behind all others.
fn place_ahead(pick: &Pick) -> Option<Sequence> {
    pick.sequence.filter(|sequence| *sequence < FIRST_BEHIND)
}

#[cfg(test)]
mod tests;
