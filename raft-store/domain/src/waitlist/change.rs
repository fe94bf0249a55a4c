//! Joining a waitlist, or changing the picks that wait there. Since state version 6.

use super::join::{ensure_room_in_line, is_open_offer};
use super::lists::Lists;
use super::wanted::turns_max;
use super::{Join, OFFERS_PER_COMMAND, PICKS_MAX, Pick, PickList, Rejection, Reply, Wanted, offer, picks};
use crate::claims::{self, Mailbox, Place, Sources};
use crate::drops::{self, Drop, Phase};
use crate::error::ensure;
use crate::orders::{self, Request, RequestKind, Status};
use crate::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError};

/// Replaces the picks of an account. A pick that waits already keeps its place, and may ask for fewer units. One whose offer
/// is open counts as served, so that a repeated request does not join again behind its own offer.
pub(super) fn replace(tx: &mut Tx, entry: &Entry, drop: &Drop, command: &Join) -> Result<Reply, ApplyError> {
    let account_id = command.account_id;
    let before = picks::list_of(tx, drop.id, account_id)?;
    let current = current_picks(tx, entry, before.as_ref())?;
    let wanted = match &command.picks {
        Some(request) => request.resolve(tx, drop, &current.iter().map(|pick| pick.item).collect::<Vec<_>>())?,
        None => with_one_more(tx, drop, command, before.as_ref(), &current)?,
    };
    let mut list = merged(tx, entry, drop, command, before.as_ref(), &current, &wanted)?;
    let is_new = |pick: &&Pick| current.iter().all(|other| other.item != pick.item);
    let added: Vec<Pick> = list.picks.iter().filter(is_new).filter(|_| list.turns_left > 0).copied().collect();
    let asked = command.picks.is_none().then(|| super::join::single_item(tx, drop, command)).transpose()?;
    let is_same = |before: &PickList| before.waiting().eq(list.waiting()) && before.up_to() == list.up_to();
    if added.is_empty() && before.as_ref().is_some_and(is_same) {
        orders::ensure_access(tx, drop, account_id).map_err(Rejection::of_admission)?;
        return Ok(reply(&list, asked));
    }
    // A list without open picks is not shown, so its buyer has read that there is none.
    if let Some(request) = command.picks.as_ref().filter(|request| request.version != Some(0) || !current.is_empty()) {
        request.ensure_version(before.as_ref().map_or(0, |before| before.version))?;
    }
    let mailbox = admit(tx, entry, drop, command, &list, &added)?;
    // No rejections from here on.
    if drop.phase == Phase::Scheduled {
        // All units were set aside before the start, and no tick has opened the drop yet.
        drops::apply_schedule(tx, entry, drop.id)?;
    }
    if let Some(mailbox) = mailbox {
        mailbox.take_place(tx, entry, Place { account_id, alias: None });
    }
    drops::stop_if_fenced(tx, entry, drop.id)?;
    let drop = super::table::existing_drop(tx, drop.id)?;
    let mut lists = Lists::new(&drop);
    for pick in list.picks.iter_mut().filter(|pick| added.contains(pick)) {
        pick.sequence = Some(lists.next_place(tx, pick.item)?);
    }
    if let Some(before) = &before {
        note_changed_entry(tx, &drop, account_id, before, &list);
    }
    let reply = reply(&list, asked);
    picks::save(tx, &mut lists, account_id, before.as_ref(), list)?;
    // Units may be free for a buyer whose source is full. The drop learns only of the waiters who remain.
    if before.is_some() || lists.has_free_units(tx)? {
        offer::serve(tx, entry, lists, OFFERS_PER_COMMAND)?;
        drops::queue_waitlists(tx, drop.id);
    } else {
        lists.store(tx, entry)?;
    }
    Ok(reply)
}

/// The picks that wait, or whose offer is open.
fn current_picks(tx: &Tx, entry: &Entry, list: Option<&PickList>) -> Result<Vec<Pick>, FatalError> {
    let mut current = Vec::new();
    for pick in list.iter().flat_map(|list| &list.picks) {
        let is_open = match pick.last_order(tx)? {
            Some(order) => is_open_offer(tx, entry, &order)? && has_line(tx, &order, pick.item)?,
            None => false,
        };
        if is_open || pick.sequence.is_some() {
            current.push(*pick);
        }
    }
    Ok(current)
}

/// The buyer of a cart may have put the item back.
fn has_line(tx: &Tx, order: &orders::Order, item: u16) -> Result<bool, FatalError> {
    let stock = drops::stock(tx, order.drop_id)?;
    Ok(stock.0.get(usize::from(item)).is_some_and(|item| order.line(&item.sku).is_some()))
}

/// What a command with one `sku` asks for: in a drop with a cart, that item besides those that the buyer waits for.
fn with_one_more(
    tx: &mut Tx,
    drop: &Drop,
    command: &Join,
    before: Option<&PickList>,
    current: &[Pick],
) -> Result<Wanted, ApplyError> {
    let item = super::join::single_item(tx, drop, command)?;
    let known = current.iter().find(|pick| pick.item == item);
    let mut picks: Vec<Pick> = before.iter().flat_map(|list| list.waiting()).copied().collect();
    let mut up_to = before.map_or(0, PickList::up_to);
    match picks.iter_mut().find(|pick| pick.item == item) {
        Some(pick) => pick.quantity = command.quantity,
        None => {
            let has_room = picks.is_empty() || drop.has_cart() && picks.len() < PICKS_MAX;
            ensure(known.is_some() || has_room, Rejection::AlreadyWaiting)?;
            picks.push(Pick::new(item, command.quantity));
            up_to += 1;
        }
    }
    let joins_cart = before.is_some_and(|list| list.joins_cart && list.is_waiting());
    // A new pick needs a turn. Whether the limit has room for it is up to its admission.
    let begun = picks.iter().filter(|pick| pick.is_begun()).count() as u32;
    let most = turns_max(drop).max(begun + 1);
    Ok(Wanted { picks, up_to: if known.is_some() { up_to } else { up_to.min(most) }, joins_cart })
}

/// The new list. Its new picks have no places yet. Rejects: `AlreadyWaiting`.
fn merged(
    tx: &Tx,
    entry: &Entry,
    drop: &Drop,
    command: &Join,
    before: Option<&PickList>,
    current: &[Pick],
    wanted: &Wanted,
) -> Result<PickList, ApplyError> {
    let mut picks = Vec::with_capacity(wanted.picks.len());
    for new in &wanted.picks {
        let mut pick = *current.iter().find(|pick| pick.item == new.item).unwrap_or(new);
        if pick.sequence.is_some() {
            // Those behind have joined while it was for fewer units.
            ensure(new.quantity <= pick.quantity, Rejection::AlreadyWaiting)?;
            // The response to a command with one `sku` counts only the missing units, and so does the command.
            let asks_for_further_units =
                command.picks.is_none() || new.quantity <= pick.offered && is_refunded(tx, &pick)?;
            pick.quantity = if asks_for_further_units {
                pick.quantity.min(pick.offered + new.quantity)
            } else {
                new.quantity.max(pick.offered)
            };
            pick.sequence.take_if(|_| pick.quantity == pick.offered);
        }
        picks.push(pick);
    }
    for left_out in current.iter().filter(|pick| wanted.picks.iter().all(|new| new.item != pick.item)) {
        if left_out.last_order(tx)?.is_some_and(|order| matches!(order.status, Status::Reserved | Status::Paying)) {
            // Without a cart a buyer has one offer at a time.
            ensure(drop.has_cart(), Rejection::AlreadyWaiting)?;
        }
    }
    let begun = picks.iter().filter(|pick| pick.is_begun()).count() as u32;
    let turns_left = wanted.up_to.saturating_sub(begun);
    for pick in picks.iter_mut().filter(|pick| !pick.is_begun() && turns_left == 0) {
        pick.sequence = None;
    }
    // Served picks stay while their offer is open, for a request that is repeated later.
    let is_kept = |pick: &&Pick| pick.is_begun() && wanted.picks.iter().all(|new| new.item != pick.item);
    let served = current.iter().filter(is_kept).map(|pick| Pick { sequence: None, ..*pick });
    picks.extend(served.take(PICKS_MAX));
    let waiting = before.filter(|before| before.is_waiting());
    let sources = Sources::counted(tx, drop, command.sources.as_deref());
    Ok(PickList {
        picks,
        turns_left,
        joins_cart: wanted.joins_cart,
        rank: before.and_then(|before| before.rank),
        order_id: waiting.map_or(command.order_id, |list| list.order_id),
        last_offer: before.and_then(|before| before.last_offer).filter(|_| !current.is_empty()),
        joined_at: waiting.map_or(entry.now, |list| list.joined_at),
        sources: waiting.map_or(sources, |list| list.sources),
        is_unconfirmed: waiting.map_or(command.is_unconfirmed == Some(true), |list| list.is_unconfirmed),
        version: entry.index,
        is_converted: false,
    })
}

/// Whether the order with the units that a pick got last was refunded in full.
fn is_refunded(tx: &Tx, pick: &Pick) -> Result<bool, FatalError> {
    Ok(pick.last_order(tx)?.is_some_and(|order| matches!(order.status, Status::Refunding | Status::Refunded)))
}

/// Checks the picks that need a place. Returns the buyer's mailbox, if the drop counts it.
fn admit(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    command: &Join,
    list: &PickList,
    added: &[Pick],
) -> Result<Option<Mailbox>, ApplyError> {
    let mut mailbox = None;
    for pick in added {
        let request = Request {
            kind: RequestKind::Waitlist,
            drop,
            buyer_id: command.account_id,
            order_id: list.order_id,
            items: &[pick.item],
            quantity: pick.quantity,
            sources: list.sources.as_ref(),
        };
        mailbox = orders::admit(tx, entry, &request).map_err(Rejection::of_admission)?.mailbox;
        if let Some(mailbox) = &mailbox {
            super::join::ensure_mailbox_is_free(tx, drop.id, mailbox, command.account_id)?;
        }
        let may_order = drop.head_start.is_none() || list.rank.is_some();
        let is_for_sale = may_order && drops::units_for_sale(tx, drop, pick.item)? > 0;
        let must_wait = !is_for_sale || claims::exceeded_share(tx, drop, list.sources, pick.quantity)?.is_some();
        ensure(must_wait, Rejection::UnitsAvailable)?;
        ensure_room_in_line(tx, drop.id, pick.item)?;
    }
    let has_new_id = list.order_id == command.order_id && !added.is_empty();
    ensure(!has_new_id || !orders::is_taken(tx, command.order_id)?, Rejection::IdTaken)?;
    Ok(mailbox)
}

/// An entrant who changes what they have entered for is no longer served as the published entry says.
fn note_changed_entry(tx: &mut Tx, drop: &Drop, account: AccountId, before: &PickList, list: &PickList) {
    let is_entered = |pick: &&Pick| pick.sequence.is_some_and(|place| super::places::is_of_entrant(drop, place));
    let is_same = before.picks.iter().filter(is_entered).eq(list.picks.iter().filter(is_entered));
    if let Some(sequence) = before.picks.iter().find(is_entered).and_then(|pick| pick.sequence)
        && (!is_same || list.turns_left < before.turns_left)
    {
        picks::note_exception(tx, drop, account, sequence);
    }
}

/// The reply is about the item that was asked for, or else about the first that waits.
fn reply(list: &PickList, asked: Option<u16>) -> Reply {
    let pick = asked.and_then(|item| list.pick(item)).or(list.waiting().next());
    match (pick.and_then(Pick::spot), pick.and_then(|pick| pick.order_id).or(list.last_offer)) {
        (Some((item, sequence)), _) => {
            Reply::Waiting { item, sequence, quantity: pick.map_or(0, |pick| pick.quantity) }
        }
        (None, Some(order_id)) => Reply::Offered { order_id },
        (None, None) => Reply::Left,
    }
}

#[cfg(test)]
mod tests;
