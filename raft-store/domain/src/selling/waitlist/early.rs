//! The waiters of early access follow its units to the main drop.
//!
//! They stay where they are until the main drop sells. Then each pick joins the end of its item's waitlist there, in its old
//! order: behind the entrants of a draw or a waiting room, and before anybody else can join. Offers wait for the last of them.

use std::collections::{BTreeMap, VecDeque};

use super::join::mailbox_of_waiter;
use super::lists::Lists;
use super::wanted::turns_max;
use super::{PICKS_MAX, Pick, PickList, losses, parked_waiters, picks, table};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims::Sources;
use crate::selling::drops::{self, Drop, Phase};
use crate::{AccountId, DropId, Entry, FatalError, Feature, View};

/// The most waiters of one item that are read at a time.
const PAGE_SIZE: usize = 64;

/// What happens to the waiters of a drop that is over.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    Removed,
    /// The main drop does not sell yet.
    Kept,
    MovedTo(DropId),
}

pub(super) fn fate(view: &dyn View, drop: &Drop) -> Result<Fate, FatalError> {
    let Some(main_id) = drop.main_drop_id else { return Ok(Fate::Removed) };
    if !Feature::EarlyWaiters.is_active(view)? {
        return Ok(Fate::Removed);
    }

    if drop.phase != Phase::Ended {
        return Ok(Fate::Removed);
    }
    // The places in a waiting room that has never opened are secret.
    if drop.awaits_room() {
        return Ok(Fate::Removed);
    }
    if table::waitlists(view, drop.id, 1)?.is_empty() {
        return Ok(Fate::Removed);
    }

    let Some(main) = drops::get(view, main_id)? else { return Ok(Fate::Removed) };
    Ok(match main.phase {
        Phase::Ended | Phase::Cancelled => Fate::Removed,
        Phase::Live if !main.awaits_room() && !main.awaits_draw() => Fate::MovedTo(main_id),
        Phase::Scheduled | Phase::Live | Phase::Paused => Fate::Kept,
    })
}

/// Whether a drop that is over keeps its waiters until its main drop sells.
pub fn keeps_waiters(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(fate(view, drop)? == Fate::Kept)
}

/// Moves at most `limit` picks from a drop's early access into its lists, and returns their number.
pub(super) fn take_over(tx: &mut Tx, entry: &Entry, lists: &mut Lists, limit: usize) -> Result<usize, FatalError> {
    let main = lists.drop();
    let Some(early_id) = main.early_drop_id else { return Ok(0) };
    let waitlists = table::waitlists(tx, early_id, usize::MAX)?;
    if waitlists.is_empty() {
        return Ok(0);
    }

    let early = table::existing_drop(tx, early_id)?;
    if fate(tx, &early)? != Fate::MovedTo(main.id) {
        return Ok(0);
    }

    let mut early_lists = EarlyLists {
        lists: Lists::new(&early),
        main_items: main_items(tx, early_id, main.id)?,
        page_size: (limit / waitlists.len()).clamp(1, PAGE_SIZE),
    };

    // The items take turns, since one waiter in the main drop is enough to keep purchases from an item.
    let mut items: VecDeque<u16> = waitlists.into_iter().map(|(item, _)| item).collect();
    let mut done = 0;
    while done < limit {
        let Some(item) = items.pop_front() else { break };
        let Some(account) = early_lists.first_waiter(tx, item)? else { continue };

        early_lists.move_pick(tx, entry, lists, account, item)?;
        items.push_back(item);
        done += 1;
        // Reads search all pending writes.
        tx.flush();
    }

    early_lists.lists.store(tx, entry)?;
    Ok(done)
}

/// For each item of early access, its index in the stock of the main drop.
fn main_items(view: &dyn View, early_id: DropId, main_id: DropId) -> Result<Vec<Option<u16>>, FatalError> {
    let main_skus = drops::stock(view, main_id)?.0.into_iter().map(|item| item.sku);
    let main_indices: BTreeMap<String, u16> = main_skus.zip(0..).collect();

    let early_stock = drops::stock(view, early_id)?;
    Ok(early_stock.0.iter().map(|item| main_indices.get(&item.sku).copied()).collect())
}

/// The waitlists of early access, while their waiters move.
struct EarlyLists<'a> {
    lists: Lists<'a>,
    main_items: Vec<Option<u16>>,
    page_size: usize,
}

impl EarlyLists<'_> {
    /// Parked waiters count too, because they have kept their places.
    fn first_waiter(&mut self, view: &dyn View, item: u16) -> Result<Option<AccountId>, FatalError> {
        let first = self.lists.first(view, item, self.page_size)?;
        let first = first.map(|(sequence, waiter)| (*sequence, waiter.account_id));

        if self.lists.read(view, item)?.parked.is_some()
            && let Some((parked_sequence, parked)) = parked_waiters(view, self.lists.drop().id, item, 1)?.pop()
            && first.is_none_or(|(sequence, _)| parked_sequence < sequence)
        {
            return Ok(Some(parked.waiter.account_id));
        }

        Ok(first.map(|(_, account)| account))
    }

    fn main_item(&self, item: u16) -> Option<u16> {
        self.main_items.get(usize::from(item)).copied().flatten()
    }

    /// Moves an account's pick of an item to the main drop. An account that cannot wait there loses all its picks.
    fn move_pick(
        &mut self,
        tx: &mut Tx,
        entry: &Entry,
        main_lists: &mut Lists,
        account: AccountId,
        item: u16,
    ) -> Result<(), FatalError> {
        let early = self.lists.drop();
        let main = main_lists.drop();
        let missing = || FatalError::new("moving a waiter", format!("{account} has no such pick in {}", early.id));
        let early_list = picks::list_of(tx, early.id, account)?.ok_or_else(missing)?;
        let early_pick = *early_list.pick(item).ok_or_else(missing)?;
        let before = picks::list_of(tx, main.id, account)?;

        let Some(main_item) = self.main_item(item) else { return self.end_pick(tx, account, &early_list, item) };
        if before.as_ref().is_some_and(|before| before.pick(main_item).is_some()) {
            return self.end_pick(tx, account, &early_list, item);
        }

        let Some(mut list) = with_turn(tx, main, &early_list, before.as_ref()) else {
            return self.turn_away(tx, account, &early_list);
        };
        if accounts::is_disabled(tx, account)? || !take_mailbox(tx, entry, main, account)? {
            return self.turn_away(tx, account, &early_list);
        }

        let sequence = main_lists.next_place(tx, main_item)?;
        list.picks.push(Pick {
            sequence: Some(sequence),
            waits_since: early_pick.waits_since,
            ..Pick::new(main_item, early_pick.missing())
        });
        list.version = entry.index;

        // The picks of one list arrive in the order of the waitlists, and not in that of the buyer's preference.
        if list.order_id == early_list.order_id {
            list.picks.sort_by_key(|pick| self.preference(&early_list, pick.item));
        }

        picks::save(tx, main_lists, account, before.as_ref(), list)?;
        self.end_pick(tx, account, &early_list, item)
    }

    /// The index that an item of the main drop has in a list of early access.
    fn preference(&self, early_list: &PickList, main_item: u16) -> Option<usize> {
        early_list.picks.iter().position(|pick| self.main_item(pick.item) == Some(main_item))
    }

    fn end_pick(&mut self, tx: &mut Tx, account: AccountId, list: &PickList, item: u16) -> Result<(), FatalError> {
        picks::end_picks(tx, &mut self.lists, account, list, |pick| pick.item == item)
    }

    /// Ends all picks of an account, and tells it that early access is over.
    fn turn_away(&mut self, tx: &mut Tx, account: AccountId, list: &PickList) -> Result<(), FatalError> {
        losses::tell_of_end(tx, self.lists.drop(), account, list)?;
        picks::end_all(tx, &mut self.lists, account, list)
    }
}

/// The buyer's list in the main drop, with a turn for a pick of `early_list`. `None` if they have entered with a list to
/// which it cannot be added without changing what that asks for.
fn with_turn(tx: &Tx, main: &Drop, early_list: &PickList, before: Option<&PickList>) -> Option<PickList> {
    let Some(before) = before else {
        return Some(PickList {
            picks: Vec::new(),
            turns_left: early_list.up_to().min(turns_max(main)).max(1),
            rank: None,
            last_offer: None,
            sources: Sources::counted(tx, main, early_list.sources.as_ref()),
            ..early_list.clone()
        });
    };

    // Another pick of the same list has moved already, and has brought all its turns.
    if before.order_id == early_list.order_id {
        return Some(PickList { turns_left: before.turns_left.max(1), ..before.clone() });
    }

    if before.picks.len() >= PICKS_MAX || before.up_to() >= turns_max(main) {
        return None;
    }
    if !wants_all_picks(before) || !wants_all_picks(early_list) {
        return None;
    }

    let unserved = before.waiting().filter(|pick| !pick.is_begun()).count() as u32;
    Some(PickList { turns_left: unserved + 1, ..before.clone() })
}

fn wants_all_picks(list: &PickList) -> bool {
    list.up_to() as usize == list.waiting().count()
}

/// Gives an account the one place of its mailbox. Returns `false` if another account waits there.
fn take_mailbox(tx: &mut Tx, entry: &Entry, main: &Drop, account_id: AccountId) -> Result<bool, FatalError> {
    let Some(mailbox) = mailbox_of_waiter(tx, main, account_id)? else { return Ok(true) };

    if let Some(holder) = mailbox.place(tx)? {
        if holder.account_id == account_id {
            return Ok(true);
        }
        if table::is_waiting(tx, main.id, holder.account_id)? {
            return Ok(false);
        }
    }

    mailbox.take_place(tx, entry, account_id, None)?;
    Ok(true)
}
