//! Goes through the waiters, entrants or orders of a drop with an announcement, as far as the budget of a tick allows.

use crate::foundation::transaction::Tx;
use crate::notifying::updates::{self, Reason};
use crate::selling::draws::{self, EntrantStatus};
use crate::selling::drops::{self, Announcement, Drop, Phase, Progress, Stage};
use crate::selling::orders::{self, Order, Status};
use crate::selling::{shipping, waitlist};
use crate::{AccountId, DropId, Entry, FatalError};

/// One part of an announcement.
struct Step {
    cost: usize,
    /// Absent after the last recipient.
    progress: Option<Progress>,
}

/// Continues the first announcement of a drop, or of all, for at most `limit` recipients. Returns the cost, or 0 if there is
/// none. Earlier writes are flushed: only for ticks.
pub(crate) fn continue_announcement(
    tx: &mut Tx,
    entry: &Entry,
    of: Option<DropId>,
    limit: usize,
) -> Result<usize, FatalError> {
    let Some((key, announcement)) = drops::first_announcement(tx, of)? else { return Ok(0) };
    let missing = || FatalError::new("announcing a change", format!("{} does not exist", announcement.drop_id));
    let drop = drops::get_cached(tx, announcement.drop_id)?.ok_or_else(missing)?;
    let step = if !is_still_true(tx, &drop, announcement.reason)? {
        Step { cost: 0, progress: None }
    } else if announcement.reason == Reason::PickupMoved {
        move_pickups(tx, entry, &drop, &announcement, limit)?
    } else if drop.awaits_draw() || matches!(announcement.progress, Some(Progress::Entrant(_))) {
        tell_entrants(tx, &announcement, limit)?
    } else {
        tell_waiters(tx, &drop, &announcement, limit)?
    };
    match step.progress {
        Some(progress) => tx.put(key, &Announcement { progress: Some(progress), ..announcement }),
        None => tx.delete(key),
    }
    Ok(step.cost.max(1))
}

/// Those who have not heard of a change yet hear only of the later one that has made it pointless.
fn is_still_true(tx: &Tx, drop: &Drop, reason: Reason) -> Result<bool, FatalError> {
    Ok(match reason {
        Reason::StartMoved | Reason::DrawMoved | Reason::PriceChanged => drop.stage() != Stage::Ended,
        Reason::DropTakenDown => {
            drop.takedown.is_some() && (drop.stage() != Stage::Ended || waitlist::keeps_waiters(tx, drop)?)
        }
        Reason::PicksGone => drop.is_after_entries() && !drop.awaits_draw() && !drops::is_taken_down(tx, drop)?,
        Reason::PickupMoved => drop.phase != Phase::Cancelled,
        _ => true,
    })
}

fn tell_waiters(tx: &mut Tx, drop: &Drop, announcement: &Announcement, limit: usize) -> Result<Step, FatalError> {
    let after = match announcement.progress {
        Some(Progress::Waiter(account)) => Some(account),
        _ => None,
    };
    let stock = drops::stock(tx, drop.id)?;
    let page = waitlist::accounts(tx, drop.id, after, limit)?;
    for (account, awaited) in &page {
        match announcement.reason {
            Reason::PriceChanged => tell_of_price(tx, announcement, *account)?,
            _ if awaited.is_none() => {}
            Reason::PicksGone => waitlist::tell_if_lost(tx, drop, &stock, *account)?,
            reason => updates::tell(tx, drop.id, *account, None, reason)?,
        }
        // Reads search all pending writes.
        tx.flush();
    }
    let last = page.last().filter(|_| page.len() == limit);
    Ok(Step { cost: page.len(), progress: last.map(|(account, _)| Progress::Waiter(*account)) })
}

/// Tells a buyer who waits for an item with a new price, or was offered it before the announcement reached them.
fn tell_of_price(tx: &mut Tx, announcement: &Announcement, account: AccountId) -> Result<(), FatalError> {
    let Some(list) = waitlist::list_of(tx, announcement.drop_id, account)? else { return Ok(()) };
    for pick in list.picks.iter().filter(|pick| announcement.concerns(pick.item)) {
        if pick.sequence.is_some() || pick.last_order(tx)?.is_some_and(|order| order.status == Status::Reserved) {
            return updates::tell(tx, announcement.drop_id, account, None, Reason::PriceChanged);
        }
    }
    Ok(())
}

fn tell_entrants(tx: &mut Tx, announcement: &Announcement, limit: usize) -> Result<Step, FatalError> {
    let after = match announcement.progress {
        Some(Progress::Entrant(alias)) => Some(alias),
        _ => None,
    };
    let page = draws::entrants(tx, announcement.drop_id, after, limit)?;
    for (_, entrant) in page.iter().filter(|(_, entrant)| entrant.status == EntrantStatus::In) {
        if entrant.items().any(|item| announcement.concerns(item)) {
            updates::tell(tx, announcement.drop_id, entrant.account_id, None, announcement.reason)?;
        }
    }
    let last = page.last().filter(|_| page.len() == limit);
    Ok(Step { cost: page.len(), progress: last.map(|(alias, _)| Progress::Entrant(*alias)) })
}

fn move_pickups(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    announcement: &Announcement,
    limit: usize,
) -> Result<Step, FatalError> {
    let before = match announcement.progress {
        Some(Progress::Order { index, ordinal }) => Some((index, ordinal)),
        _ => None,
    };
    let visit = |tx: &mut Tx, order: Order| shipping::follow_slot_changes(tx, entry, drop, &announcement.slots, order);
    let swept = orders::sweep_drop(tx, drop.id, before, limit, visit)?;
    let progress = swept.stopped_at.map(|(index, ordinal)| Progress::Order { index, ordinal });
    Ok(Step { cost: swept.cost, progress })
}

#[cfg(test)]
mod tests;
