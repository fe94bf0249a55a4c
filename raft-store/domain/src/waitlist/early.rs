//! The waiters of early access follow its units to the main drop. Since state version 6.
//!
//! They stay where they are until the main drop sells. Then each pick joins the end of its item's waitlist there, in its old
//! order: behind the entrants of a draw or a waiting room, and before anybody else can join. Offers wait for the last of them.

use std::collections::{BTreeMap, VecDeque};

use super::lists::Lists;
use super::wanted::turns_max;
use super::{PICKS_MAX, Pick, PickList, losses, parked_waiters, picks, table};
use crate::claims::{Mailbox, Place, Sources};
use crate::drops::{self, Drop, Phase};
use crate::transaction::Tx;
use crate::{AccountId, DropId, Entry, FatalError, Feature, View, accounts};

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
    // The places in a waiting room that has never opened are secret.
    let has_sold = drop.phase == Phase::Ended && !drop.awaits_room();
    let Some(main_id) = drop.main_drop_id.filter(|_| has_sold) else { return Ok(Fate::Removed) };
    if !Feature::Picks.is_active(view)? || table::waitlists(view, drop.id, 1)?.is_empty() {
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
    let Some(early_id) = main.early_drop_id.filter(|_| tx.has(Feature::Picks)) else { return Ok(0) };
    let mut items: VecDeque<u16> =
        table::waitlists(tx, early_id, usize::MAX)?.into_iter().map(|(item, _)| item).collect();
    if items.is_empty() {
        return Ok(0);
    }
    let early = table::existing_drop(tx, early_id)?;
    if fate(tx, &early)? != Fate::MovedTo(main.id) {
        return Ok(0);
    }
    let mut source = Source {
        lists: Lists::new(&early),
        main_items: main_items(tx, early_id, main.id)?,
        page_size: (limit / items.len()).clamp(1, PAGE_SIZE),
    };
    let mut done = 0;
    // The items take turns, since one waiter in the main drop is enough to keep purchases from an item.
    while done < limit
        && let Some(item) = items.pop_front()
    {
        let Some(account) = source.first_waiter(tx, item)? else { continue };
        source.move_pick(tx, entry, lists, account, item)?;
        items.push_back(item);
        done += 1;
        // Reads search all pending writes.
        tx.flush();
    }
    source.lists.store(tx, entry)?;
    Ok(done)
}

/// For each item of early access, its index in the stock of the main drop.
fn main_items(view: &dyn View, early_id: DropId, main_id: DropId) -> Result<Vec<Option<u16>>, FatalError> {
    let indices: BTreeMap<String, u16> =
        drops::stock(view, main_id)?.0.into_iter().map(|item| item.sku).zip(0..).collect();
    Ok(drops::stock(view, early_id)?.0.iter().map(|item| indices.get(&item.sku).copied()).collect())
}

/// The waitlists of early access.
struct Source<'a> {
    lists: Lists<'a>,
    main_items: Vec<Option<u16>>,
    page_size: usize,
}

impl Source<'_> {
    /// Parked waiters count too, because they have kept their places.
    fn first_waiter(&mut self, view: &dyn View, item: u16) -> Result<Option<AccountId>, FatalError> {
        let mut candidates: Vec<_> = self.lists.first(view, item, self.page_size)?.cloned().into_iter().collect();
        if self.lists.read(view, item)?.parked.is_some() {
            let parked = parked_waiters(view, self.lists.drop().id, item, 1)?;
            candidates.extend(parked.into_iter().map(|(sequence, parked)| (sequence, parked.waiter)));
        }
        Ok(candidates.into_iter().min_by_key(|(sequence, _)| *sequence).map(|(_, waiter)| waiter.account_id))
    }

    fn main_item(&self, item: u16) -> Option<u16> {
        self.main_items.get(usize::from(item)).copied().flatten()
    }

    fn move_pick(
        &mut self,
        tx: &mut Tx,
        entry: &Entry,
        lists: &mut Lists,
        account: AccountId,
        item: u16,
    ) -> Result<(), FatalError> {
        let early = self.lists.drop();
        let main = lists.drop();
        let missing = || FatalError::new("moving a waiter", format!("{account} has no such pick in {}", early.id));
        let old = picks::list_of(tx, early.id, account)?.ok_or_else(missing)?;
        let quantity = old.pick(item).ok_or_else(missing)?.missing();
        let before = picks::list_of(tx, main.id, account)?;
        let is_listed = |item: &u16| before.as_ref().is_some_and(|list| list.pick(*item).is_some());
        if let Some(main_item) = self.main_item(item).filter(|item| !is_listed(item)) {
            let mut list = match with_turn(tx, main, &old, before.as_ref()) {
                Some(list) if !accounts::is_disabled(tx, account)? && take_mailbox(tx, entry, main, account)? => list,
                _ => {
                    losses::tell_of_end(tx, early, account, &old)?;
                    return picks::end_picks(tx, &mut self.lists, account, &old, |_| true);
                }
            };
            let sequence = Some(lists.next_place(tx, main_item)?);
            list.picks.push(Pick { sequence, ..Pick::new(main_item, quantity) });
            list.version = entry.index;
            if list.order_id == old.order_id {
                let preference = |item| old.picks.iter().position(|pick| self.main_item(pick.item) == Some(item));
                list.picks.sort_by_key(|pick| preference(pick.item));
            }
            picks::save(tx, lists, account, before.as_ref(), list)?;
        }
        picks::end_picks(tx, &mut self.lists, account, &old, |pick| pick.item == item)
    }
}

/// The buyer's list in the main drop, with a turn for a pick of the `old` one. `None` if they have entered with a list to
/// which it cannot be added without changing what that asks for.
fn with_turn(tx: &Tx, main: &Drop, old: &PickList, before: Option<&PickList>) -> Option<PickList> {
    let Some(before) = before else {
        return Some(PickList {
            picks: Vec::new(),
            turns_left: old.up_to().min(turns_max(main)).max(1),
            rank: None,
            last_offer: None,
            sources: Sources::counted(tx, main, old.sources.as_ref()),
            ..old.clone()
        });
    };
    // Another pick of the same list has moved already, and has brought all its turns.
    if before.order_id == old.order_id {
        return Some(PickList { turns_left: before.turns_left.max(1), ..before.clone() });
    }
    let wants_all = |list: &PickList| list.up_to() as usize == list.waiting().count();
    let has_room = before.picks.len() < PICKS_MAX && before.up_to() < turns_max(main);
    let turns_left = before.waiting().filter(|pick| !pick.is_begun()).count() as u32 + 1;
    (has_room && wants_all(before) && wants_all(old)).then(|| PickList { turns_left, ..before.clone() })
}

/// Gives an account the one place of its mailbox. Returns `false` if another account waits there.
fn take_mailbox(tx: &mut Tx, entry: &Entry, main: &Drop, account_id: AccountId) -> Result<bool, FatalError> {
    let email = accounts::confirmed_email(tx, account_id)?;
    let Some(mailbox) = Mailbox::read(tx, main, email.as_deref())? else { return Ok(true) };
    match mailbox.place(tx)? {
        Some(place) if place.account_id == account_id => {}
        Some(place) if table::is_waiting(tx, main.id, place.account_id)? => return Ok(false),
        _ => mailbox.take_place(tx, entry, Place { account_id, alias: None }),
    }
    Ok(true)
}
