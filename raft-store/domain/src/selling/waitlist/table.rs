//! Row keys and typed reads.

use std::rc::Rc;

use super::{
    COUNTED_MAX, PickStanding, Position, Sequence, Spot, Waiter, Waitlist, WaitlistEntry, WaitlistStatus, parked, picks,
};
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::{self, Status};
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, DropId, FatalError, OrderId, View};

fn waiter_key(drop: DropId, item: u16, sequence: Sequence) -> Vec<u8> {
    key(keys::WAITLIST_WAITER, &[&drop.bytes(), &item.to_be_bytes(), &sequence.to_be_bytes()])
}

fn entry_key(drop: DropId, account: AccountId) -> [u8; 33] {
    keys::of_ids(keys::WAITLIST_ENTRY, drop.bytes(), account.bytes())
}

fn waitlist_key(drop: DropId, item: u16) -> Vec<u8> {
    key(keys::WAITLIST, &[&drop.bytes(), &item.to_be_bytes()])
}

fn due_key(drop: DropId) -> [u8; 17] {
    keys::of_id(keys::WAITLIST_DUE, drop.bytes())
}

pub(super) fn put_waiter(tx: &mut Tx, drop: DropId, spot: Spot, waiter: &Waiter) {
    tx.put(waiter_key(drop, spot.item, spot.sequence), waiter);
}

pub(super) fn delete_waiter(tx: &mut Tx, drop: DropId, spot: Spot) {
    tx.delete(waiter_key(drop, spot.item, spot.sequence));
}

pub(super) fn put_entry(tx: &mut Tx, drop: DropId, account: AccountId, waitlist_entry: &WaitlistEntry) {
    tx.put(entry_key(drop, account), waitlist_entry);
}

pub(super) fn delete_entry(tx: &mut Tx, drop: DropId, account: AccountId) {
    tx.delete(entry_key(drop, account));
}

/// Stores a waitlist, or deletes it if it has no waiters.
pub(super) fn put_waitlist(tx: &mut Tx, drop: DropId, item: u16, waitlist: &Waitlist) {
    match waitlist.total() {
        0 => tx.delete(waitlist_key(drop, item)),
        _ => tx.put(waitlist_key(drop, item), waitlist),
    }
}

pub(super) fn is_due(view: &dyn View, drop: DropId) -> Result<bool, FatalError> {
    Ok(view.get(&due_key(drop))?.is_some())
}

/// Marks whether the waitlists of a drop are due for the next tick.
pub(super) fn set_due(tx: &mut Tx, drop: DropId, is_due: bool) -> Result<(), FatalError> {
    let key = due_key(drop);
    match (tx.get(&key)?.is_some(), is_due) {
        (false, true) => tx.put_empty(key),
        (true, false) => tx.delete(key),
        _ => {}
    }
    Ok(())
}

/// The waiter at a spot, parked or not.
pub(super) fn waiter(view: &dyn View, drop: DropId, spot: Spot) -> Result<Waiter, FatalError> {
    let Spot { item, sequence } = spot;
    if let Some(waiter) = rows::read_row(view, &waiter_key(drop, item, sequence), "a waiter")? {
        return Ok(waiter);
    }
    if let Some(parked) = parked::get(view, drop, spot)? {
        return Ok(parked.waiter);
    }
    Err(FatalError::new("reading a waitlist", format!("there is no waiter {sequence} in waitlist {item} of {drop}")))
}

/// Whether a waiter who is not parked has this spot.
pub(super) fn has_waiter(view: &dyn View, drop: DropId, spot: Spot) -> Result<bool, FatalError> {
    Ok(view.get(&waiter_key(drop, spot.item, spot.sequence))?.is_some())
}

pub(super) fn account_entry(
    view: &dyn View,
    drop: DropId,
    account: AccountId,
) -> Result<Option<WaitlistEntry>, FatalError> {
    rows::read_row(view, &entry_key(drop, account), "a waitlist entry")
}

/// The waitlist of the variant at this index in the stock; empty if there is none.
pub fn get(view: &dyn View, drop: DropId, item: u16) -> Result<Waitlist, FatalError> {
    Ok(rows::read_row(view, &waitlist_key(drop, item), "a waitlist")?.unwrap_or_default())
}

/// At most `limit` waitlists of a drop, with their variants.
pub fn waitlists(view: &dyn View, drop: DropId, limit: usize) -> Result<Vec<(u16, Waitlist)>, FatalError> {
    let prefix = keys::of_id(keys::WAITLIST, drop.bytes());
    let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, bytes)| Ok((item_of(row)?, codec::decode(bytes, "a waitlist")?))).collect()
}

/// At most `limit` waiters of a variant, in order, starting at the sequence number `from`.
pub fn waiters(
    view: &dyn View,
    drop: DropId,
    item: u16,
    from: Sequence,
    limit: usize,
) -> Result<Vec<(Sequence, Waiter)>, FatalError> {
    let end = keys::prefix_end(&key(keys::WAITLIST_WAITER, &[&drop.bytes(), &item.to_be_bytes()]));
    waiters_in_range(view, &waiter_key(drop, item, from), &end, limit)
}

/// The waiters at the first `limit` sequence numbers from `from` on, or later ones if all of those have left: at least
/// one if there is any. Does not search the writes of joins in the same entry, which are at the end.
pub(super) fn first_waiters(
    view: &dyn View,
    drop: DropId,
    item: u16,
    from: Sequence,
    limit: usize,
) -> Result<Vec<(Sequence, Waiter)>, FatalError> {
    let to = from.saturating_add(limit as u64);
    let first = waiters_in_range(view, &waiter_key(drop, item, from), &waiter_key(drop, item, to), limit)?;
    match first.is_empty() {
        true => waiters(view, drop, item, to, limit),
        false => Ok(first),
    }
}

fn waiters_in_range(
    view: &dyn View,
    from: &[u8],
    end: &[u8],
    limit: usize,
) -> Result<Vec<(Sequence, Waiter)>, FatalError> {
    let rows = view.scan(from, end, ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, bytes)| Ok((sequence_of(row)?, codec::decode(bytes, "a waiter")?))).collect()
}

/// The status of an account in the waitlists of a drop: its open offer, or else its first pick that waits.
pub fn status(view: &dyn View, drop: DropId, account: AccountId) -> Result<Option<WaitlistStatus>, FatalError> {
    status_of_item(view, drop, account, None)
}

/// [`status`] of one pick, if an item is given.
pub fn status_of_item(
    view: &dyn View,
    drop: DropId,
    account: AccountId,
    item: Option<u16>,
) -> Result<Option<WaitlistStatus>, FatalError> {
    let Some(list) = picks::list_of(view, drop, account)? else { return Ok(None) };
    let offered = item.map_or(list.last_offer, |item| list.pick(item).and_then(|pick| pick.order_id));
    let order = offered.map(|id| orders::get(view, id)).transpose()?.flatten();
    if let Some(order) = order.filter(|order| matches!(order.status, Status::Reserved | Status::Paying)) {
        return Ok(Some(WaitlistStatus::Offered(order)));
    }
    let Some(pick) = list.waiting().find(|pick| item.is_none_or(|item| item == pick.item)) else { return Ok(None) };
    // A position would reveal the rank.
    if drops::get(view, drop)?.ok_or_else(|| without_drop(drop))?.awaits_room() {
        return Ok(None);
    }
    Ok(standing(view, drop, pick, COUNTED_MAX)?.map(|standing| WaitlistStatus::Waiting {
        item: pick.item,
        quantity: pick.missing(),
        position: standing.position,
        is_passed_over: standing.is_source_full,
    }))
}

/// Where a pick stands, if it waits. At most `counted` waiters are read on either side.
pub fn standing(
    view: &dyn View,
    drop: DropId,
    pick: &picks::Pick,
    counted: usize,
) -> Result<Option<PickStanding>, FatalError> {
    let Some(spot) = pick.spot() else { return Ok(None) };
    let waitlist = get(view, drop, spot.item)?;
    let parked = if waitlist.parked.is_some() { parked::get(view, drop, spot)? } else { None };

    Ok(Some(PickStanding {
        position: position(view, drop, spot, &waitlist, counted)?,
        is_source_full: parked.as_ref().is_some_and(|parked| parked.source.is_some()),
        is_held_back: parked.is_some_and(|parked| parked.source.is_none()),
    }))
}

/// Whether an account waits, without counting its position.
pub fn is_waiting(view: &dyn View, drop: DropId, account: AccountId) -> Result<bool, FatalError> {
    Ok(account_entry(view, drop, account)?.is_some_and(|entry| entry.is_waiting()))
}

/// How many more waiters the waitlists of a drop have than people, because these wait for several items.
pub fn further_places(view: &dyn View, drop: DropId) -> Result<u64, FatalError> {
    let key = keys::of_id(keys::FURTHER_PLACES, drop.bytes());
    Ok(rows::read_row(view, &key, "the further places of waiters")?.unwrap_or_default())
}

pub(super) fn put_further_places(tx: &mut Tx, drop: DropId, places: u64) {
    let key = keys::of_id(keys::FURTHER_PLACES, drop.bytes());
    match places {
        0 => tx.delete(key),
        _ => tx.put(key, &places),
    }
}

/// At most `limit` accounts after `after` that have joined the waitlists of a drop, each with the variant that it waits for
/// first; `None` if it waits no longer.
pub fn accounts(
    view: &dyn View,
    drop: DropId,
    after: Option<AccountId>,
    limit: usize,
) -> Result<Vec<(AccountId, Option<u16>)>, FatalError> {
    let prefix = keys::of_id(keys::WAITLIST_ENTRY, drop.bytes());
    let from = after.map_or(prefix.to_vec(), |account| keys::prefix_end(&entry_key(drop, account)));
    let mut found = Vec::new();
    for (row, bytes) in view.scan(&from, &keys::prefix_end(&prefix), ScanOrder::Forward, limit)? {
        let account = keys::id_at(&row, prefix.len()).map(AccountId::from_bytes);
        let account = account.ok_or_else(|| FatalError::new("reading waitlist entries", "a key without an account"))?;
        let entry: WaitlistEntry = codec::decode(&bytes, "a waitlist entry")?;
        found.push((account, entry.is_waiting().then_some(entry.item)));
    }
    Ok(found)
}

/// The order that an account was offered last, unless it has joined again.
pub fn offer_of(view: &dyn View, drop: DropId, account: AccountId) -> Result<Option<OrderId>, FatalError> {
    Ok(account_entry(view, drop, account)?.and_then(|entry| entry.offered))
}

/// Whether the next tick will make more offers.
pub fn is_offering(view: &dyn View, drop: &drops::Drop) -> Result<bool, FatalError> {
    Ok(drop.phase == drops::Phase::Live && is_due(view, drop.id)?)
}

/// The last offer to an account, if it is confirmed.
pub fn confirmed_offer(view: &dyn View, drop: DropId, account: AccountId) -> Result<Option<orders::Order>, FatalError> {
    let Some(WaitlistEntry { offered: Some(id), .. }) = account_entry(view, drop, account)? else { return Ok(None) };
    Ok(orders::get(view, id)?.filter(|order| order.status == Status::Confirmed))
}

/// The position of a waiter. Reads no other waiter if no waiter has left the waitlist, and otherwise at most `most` on
/// either side.
fn position(
    view: &dyn View,
    drop: DropId,
    spot: Spot,
    waitlist: &Waitlist,
    most: usize,
) -> Result<Position, FatalError> {
    let Spot { item, sequence } = spot;
    let Waitlist { waiting, first, next, is_irregular, .. } = *waitlist;
    let count = |from, to| {
        let (from, to) = (waiter_key(drop, item, from), waiter_key(drop, item, to));
        Ok::<_, FatalError>(view.scan(&from, &to, ScanOrder::Forward, most)?.len() as u64)
    };
    if is_irregular.is_some() {
        let mut before = count(first.min(sequence), sequence)?;
        // Parked waiters have kept their places, and may be back by the time that a unit is free.
        if waitlist.parked.is_some() {
            before += parked::count_before(view, drop, spot, most - before as usize)?;
        }
        return Ok(if before < most as u64 { Position::Exact(before + 1) } else { Position::AtLeast(before + 1) });
    }
    let error = || FatalError::new("reading a waitlist", format!("{sequence} is not in waitlist {item} of {drop}"));
    let before = sequence.checked_sub(first).ok_or_else(error)?;
    let behind = next.checked_sub(sequence + 1).ok_or_else(error)?;
    let left = (before + behind + 1).checked_sub(waiting).ok_or_else(error)?;
    if left == 0 {
        return Ok(Position::Exact(before + 1));
    }
    if behind <= most as u64 {
        return Ok(Position::Exact(waiting - count(sequence + 1, next)?));
    }
    let counted = count(first, sequence)?;
    Ok(match counted < most as u64 {
        true => Position::Exact(counted + 1),
        // Everyone who left may have been before it.
        false => Position::AtLeast((counted + 1).max((before + 1).saturating_sub(left))),
    })
}

/// At most `limit` drops whose waitlists are due for the next tick.
pub(crate) fn due(view: &dyn View, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let rows = view.scan(&[keys::WAITLIST_DUE], &[keys::WAITLIST_DUE + 1], ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, _)| drop_of(row)).collect()
}

/// The first drop after `after` that has waiters.
pub(super) fn next_drop(view: &dyn View, after: Option<DropId>) -> Result<Option<DropId>, FatalError> {
    let from = after.map_or(vec![keys::WAITLIST], |drop| keys::prefix_end(&keys::of_id(keys::WAITLIST, drop.bytes())));
    let rows = view.scan(&from, &[keys::WAITLIST + 1], ScanOrder::Forward, 1)?;
    rows.first().map(|(row, _)| drop_of(row)).transpose()
}

/// Every waitlist, for invariant checks.
pub(crate) fn all_waitlists(view: &dyn View) -> Result<Vec<(DropId, u16, Waitlist)>, FatalError> {
    view.scan(&[keys::WAITLIST], &[keys::WAITLIST + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(row, bytes)| Ok((drop_of(row)?, item_of(row)?, codec::decode(bytes, "a waitlist")?)))
        .collect()
}

/// Every waiter in order, for invariant checks.
pub(crate) fn all_waiters(view: &dyn View) -> Result<Vec<(DropId, u16, Sequence, Waiter)>, FatalError> {
    view.scan(&[keys::WAITLIST_WAITER], &[keys::WAITLIST_WAITER + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(row, bytes)| {
            let waiter = codec::decode(bytes, "a waiter")?;
            Ok((drop_of(row)?, item_of(row)?, sequence_of(row)?, waiter))
        })
        .collect()
}

/// Every waitlist entry, for invariant checks.
pub(crate) fn all_entries(view: &dyn View) -> Result<Vec<(DropId, AccountId, WaitlistEntry)>, FatalError> {
    view.scan(&[keys::WAITLIST_ENTRY], &[keys::WAITLIST_ENTRY + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(row, bytes)| {
            let account = keys::id_at(row, 17).map(AccountId::from_bytes);
            let account =
                account.ok_or_else(|| FatalError::new("reading waitlist entries", "a key without an account"))?;
            Ok((drop_of(row)?, account, codec::decode(bytes, "a waitlist entry")?))
        })
        .collect()
}

fn drop_of(row: &[u8]) -> Result<DropId, FatalError> {
    let id = keys::id_at(row, 1).map(DropId::from_bytes);
    id.ok_or_else(|| FatalError::new("reading waitlists", "a key without a drop id"))
}

fn sequence_of(row: &[u8]) -> Result<Sequence, FatalError> {
    keys::u64_at(row, 19).ok_or_else(|| FatalError::new("reading a waitlist", "a key without a sequence number"))
}

fn item_of(row: &[u8]) -> Result<u16, FatalError> {
    let item = row.get(17..19).and_then(|bytes| bytes.try_into().ok()).map(u16::from_be_bytes);
    item.ok_or_else(|| FatalError::new("reading waitlists", "a key without a variant"))
}

/// The drop of a waitlist, which must exist. It is not decoded again for each order that frees units.
pub(super) fn existing_drop(tx: &mut Tx, id: DropId) -> Result<Rc<drops::Drop>, FatalError> {
    drops::get_cached(tx, id)?.ok_or_else(|| without_drop(id))
}

fn without_drop(id: DropId) -> FatalError {
    FatalError::new("reading waitlists", format!("{id} does not exist"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::OrderId;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::selling::waitlist::Position::{AtLeast, Exact};
    use crate::storage::codec;

    /// A waitlist with the sequence numbers below `next`, as if accounts had joined one by one and those for which
    /// `left` is true had left.
    fn with_waitlist(next: u64, left: impl Fn(Sequence) -> bool) -> Machine {
        let mut machine = Machine::sold_out(1);
        machine.join(1_000_000, 0, 1).expect("it is sold out");
        let id = drop(1).drop_id;
        let mut waiters = 0;
        for sequence in (0..next).filter(|sequence| !left(*sequence)) {
            let account_id = machine.buyer(sequence.into());
            let order_id = OrderId::from_u128(1_000_000 + u128::from(sequence));
            let waiter = Waiter {
                account_id,
                order_id,
                quantity: 1,
                joined_at: machine.now,
                choices: None,
                is_unconfirmed: None,
                sources: None,
            };
            let waitlist_entry = WaitlistEntry { item: 0, sequence, offered: None, list: None };
            machine.view.0.insert(waiter_key(id, 0, sequence), codec::encode(&waiter));
            machine.view.0.insert(entry_key(id, account_id).to_vec(), codec::encode(&waitlist_entry));
            waiters += 1;
        }
        machine.change_waitlist(|waitlist| {
            *waitlist = Waitlist { waiting: waiters, first: 0, next, is_irregular: None, parked: None, kept: None }
        });
        machine
    }

    fn position_of(machine: &Machine, buyer: u128) -> Position {
        let id = drop(1).drop_id;
        match status(&machine.view, id, machine.buyer(buyer)).expect("in-memory reads do not fail") {
            Some(WaitlistStatus::Waiting { position, .. }) => position,
            other => panic!("buyer {buyer} does not wait: {other:?}"),
        }
    }

    #[test]
    fn position_is_exact_without_a_scan_before_a_buyer_leaves() {
        let machine = with_waitlist(5_000, |_| false);
        let scanned = machine.rows_scanned_by(|view| {
            let id = drop(1).drop_id;
            let waitlist = get(view, id, 0).expect("in-memory reads do not fail");
            for sequence in [0, 2_500, 4_999] {
                let spot = Spot { item: 0, sequence };
                assert_eq!(position(view, id, spot, &waitlist, COUNTED_MAX).ok(), Some(Exact(sequence + 1)));
            }
        });
        assert_eq!(scanned, 0);
    }

    #[test]
    fn position_is_exact_near_the_ends_and_a_lower_bound_elsewhere() {
        // One in ten has left.
        let machine = with_waitlist(5_000, |sequence| sequence % 10 == 9);
        let counted = |sequence: u64| sequence - sequence / 10 + 1;
        for buyer in [0, 8, 500, 1_100, 4_000, 4_998] {
            assert_eq!(position_of(&machine, buyer.into()), Exact(counted(buyer)), "position of buyer {buyer}");
        }
        let position = position_of(&machine, 2_500);
        assert_eq!(position, AtLeast(2_001), "500 have left, and their positions are unknown");
        assert!(counted(2_500) > 2_001);
        assert_eq!(position_of(&machine, 1_200), AtLeast(1_001), "a thousand were counted");
    }
}
