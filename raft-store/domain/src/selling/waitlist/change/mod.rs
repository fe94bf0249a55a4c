//! Joining a waitlist, or changing the picks that wait there.

use super::join::{ensure_mailbox_is_free, ensure_room_in_line, is_open_offer, mailbox_of_waiter, single_item};
use super::lists::Lists;
use super::wanted::turns_max;
use super::{
    Join, OFFERS_PER_COMMAND, PICKS_MAX, Pick, PickList, Rejection, Reply, Wanted, long_offers, offer, picks, table,
    version_6,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::claims::{self, Mailbox, Sources};
use crate::selling::drops::{self, Drop, Phase};
use crate::selling::orders::{self, Order, Request, RequestKind, Status};
use crate::{ApplyError, Entry, FatalError, Feature};

/// A command, and the list that it changes.
struct ListChange<'a> {
    drop: &'a Drop,
    command: &'a Join,
    before: Option<PickList>,
    /// The picks of `before` that wait, or whose offer is open.
    current: Vec<Pick>,
}

/// Replaces the picks of an account. A pick that waits already keeps its place, and may ask for fewer units. One whose offer
/// is open counts as served, so that a repeated request does not join again behind its own offer.
pub(super) fn replace(tx: &mut Tx, entry: &Entry, drop: &Drop, command: &Join) -> Result<Reply, ApplyError> {
    let account_id = command.account_id;
    let change = ListChange::read(tx, entry, drop, command)?;

    let mut asked_item = None;
    let wanted = match &command.picks {
        Some(request) => request.resolve(tx, drop, &change.current)?,
        None => {
            let item = single_item(tx, drop, command)?;
            asked_item = Some(item);
            change.with_one_more(item)?
        }
    };
    let mut list = change.merged(tx, entry, &wanted)?;
    let added = change.added_picks(&list);

    if added.is_empty() && change.waits_as_before(&list) {
        orders::ensure_access(tx, drop, account_id).map_err(Rejection::of_admission)?;
        return Ok(reply(&list, asked_item));
    }

    change.ensure_version()?;
    let mailbox = change.admit(tx, entry, &list, &added)?;

    // No rejections from here on.
    if drop.phase == Phase::Scheduled {
        // All units were set aside before the start, and no tick has opened the drop yet.
        drops::apply_schedule(tx, entry, drop.id)?;
    }
    if let Some(mailbox) = mailbox {
        mailbox.take_place(tx, entry, account_id, None)?;
    }
    drops::stop_if_fenced(tx, entry, drop.id)?;

    let drop = table::existing_drop(tx, drop.id)?;
    let mut lists = Lists::new(&drop);
    for pick in &mut list.picks {
        if added.contains(pick) {
            pick.sequence = Some(lists.next_place_for(tx, pick.item, list.rank.is_some())?);
            if long_offers::are_earned(tx, &drop) {
                pick.waits_since = Some(entry.now);
            }
        }
    }

    let before = change.before.as_ref();
    if let Some(before) = before {
        version_6::note_changed_entry(tx, &drop, account_id, before, &list);
    }
    let reply = reply(&list, asked_item);
    picks::save(tx, &mut lists, account_id, before, list)?;

    // Units may be free for a buyer whose source is full. The drop learns only of the waiters who remain.
    if before.is_some() || lists.has_free_units(tx)? {
        offer::serve(tx, entry, lists, OFFERS_PER_COMMAND)?;
        drops::queue_waitlists(tx, drop.id);
    } else {
        lists.store(tx, entry)?;
    }
    Ok(reply)
}

impl<'a> ListChange<'a> {
    fn read(tx: &Tx, entry: &Entry, drop: &'a Drop, command: &'a Join) -> Result<Self, FatalError> {
        let before = picks::list_of(tx, drop.id, command.account_id)?;

        let mut current = Vec::new();
        if let Some(before) = &before {
            for pick in &before.picks {
                if pick.is_waiting() || has_open_offer(tx, entry, pick)? {
                    current.push(*pick);
                }
            }
        }

        Ok(ListChange { drop, command, before, current })
    }

    fn current_pick(&self, item: u16) -> Option<&Pick> {
        self.current.iter().find(|pick| pick.item == item)
    }

    /// What a command with one `sku` asks for: in a drop with a cart, that item besides those that the buyer waits for.
    ///
    /// Rejects: `AlreadyWaiting`.
    fn with_one_more(&self, item: u16) -> Result<Wanted, ApplyError> {
        let mut wanted = Wanted { picks: Vec::new(), up_to: 0, joins_cart: false };
        if let Some(before) = &self.before {
            wanted.picks.extend(before.waiting());
            wanted.up_to = before.up_to();
            wanted.joins_cart = before.joins_cart && before.is_waiting();
        }

        if let Some(pick) = wanted.picks.iter_mut().find(|pick| pick.item == item) {
            pick.quantity = self.command.quantity;
            return Ok(wanted);
        }

        wanted.picks.push(Pick::new(item, self.command.quantity));
        wanted.up_to += 1;

        // A pick whose offer is open is only repeated, so it needs no room in the list.
        if self.current_pick(item).is_some() {
            return Ok(wanted);
        }

        let picks_max = if self.drop.has_cart() { PICKS_MAX } else { 1 };
        ensure(wanted.picks.len() <= picks_max, Rejection::AlreadyWaiting)?;

        // A new pick needs a turn. Whether the limit has room for it is up to its admission.
        let most = turns_max(self.drop).max(count_begun(&wanted.picks) + 1);
        wanted.up_to = wanted.up_to.min(most);
        Ok(wanted)
    }

    /// The new list. Its new picks have no places yet. Rejects: `AlreadyWaiting`.
    fn merged(&self, tx: &Tx, entry: &Entry, wanted: &Wanted) -> Result<PickList, ApplyError> {
        let mut picks = Vec::with_capacity(wanted.picks.len());
        for new in &wanted.picks {
            let mut pick = *self.current_pick(new.item).unwrap_or(new);
            if pick.is_waiting() {
                self.lower_quantity(tx, &mut pick, new.quantity)?;
            }
            picks.push(pick);
        }

        let turns_left = wanted.up_to.saturating_sub(count_begun(&picks));
        for pick in &mut picks {
            if turns_left == 0 && !pick.is_begun() {
                pick.sequence = None;
            }
        }

        let mut served = Vec::new();
        for left_out in self.current.iter().filter(|pick| !wanted.has_item(pick.item)) {
            // Without a cart a buyer has one offer at a time.
            ensure(self.drop.has_cart() || !has_unpaid_offer(tx, left_out)?, Rejection::AlreadyWaiting)?;

            // Served picks stay while their offer is open, for a request that is repeated later.
            if left_out.is_begun() && served.len() < PICKS_MAX {
                served.push(Pick { sequence: None, ..*left_out });
            }
        }
        picks.extend(served);

        let mut list = PickList {
            picks,
            turns_left,
            joins_cart: wanted.joins_cart,
            rank: None,
            order_id: self.command.order_id,
            last_offer: None,
            joined_at: entry.now,
            sources: Sources::counted(tx, self.drop, self.command.sources.as_deref()),
            is_unconfirmed: self.command.is_unconfirmed == Some(true),
            version: entry.index,
            is_converted: false,
        };
        let Some(before) = &self.before else { return Ok(list) };

        list.rank = before.rank;
        if !self.current.is_empty() {
            list.last_offer = before.last_offer;
        }

        // A buyer who still waits does not join anew.
        if before.is_waiting() {
            list.order_id = before.order_id;
            list.joined_at = before.joined_at;
            list.sources = before.sources;
            list.is_unconfirmed = before.is_unconfirmed;
        }
        Ok(list)
    }

    /// Gives a waiting pick the quantity that the command asks for. Rejects: `AlreadyWaiting`.
    fn lower_quantity(&self, tx: &Tx, pick: &mut Pick, quantity: u32) -> Result<(), ApplyError> {
        // Those behind have joined while it was for fewer units.
        ensure(quantity <= pick.quantity, Rejection::AlreadyWaiting)?;

        // The response to a command with one `sku` counts only the missing units, and so does the command.
        let counts_missing_units = self.command.picks.is_none();
        // A buyer who has got one unit and asks for one wants a further one. To stop waiting, they leave the pick out.
        let asks_for_more = quantity <= pick.offered && (tx.has(Feature::FurtherUnits) || is_refunded(tx, pick)?);
        if counts_missing_units || asks_for_more {
            pick.quantity = pick.quantity.min(pick.offered + quantity);
        } else {
            pick.quantity = quantity.max(pick.offered);
        }

        if pick.quantity == pick.offered {
            pick.sequence = None;
        }
        Ok(())
    }

    /// The picks of the new list that need a place.
    fn added_picks(&self, list: &PickList) -> Vec<Pick> {
        if list.turns_left == 0 {
            return Vec::new();
        }
        list.picks.iter().filter(|pick| self.current_pick(pick.item).is_none()).copied().collect()
    }

    fn waits_as_before(&self, list: &PickList) -> bool {
        let Some(before) = &self.before else { return false };
        before.waiting().eq(list.waiting()) && before.up_to() == list.up_to()
    }

    /// Rejects: `PicksChanged`.
    fn ensure_version(&self) -> Result<(), ApplyError> {
        let Some(request) = &self.command.picks else { return Ok(()) };

        // A list without open picks is not shown, so its buyer has read that there is none.
        if request.version == Some(0) && self.current.is_empty() {
            return Ok(());
        }

        request.ensure_version(self.before.as_ref().map_or(0, |before| before.version))
    }

    /// Checks the picks that need a place. Returns the buyer's mailbox, if the drop counts it.
    fn admit(
        &self,
        tx: &mut Tx,
        entry: &Entry,
        list: &PickList,
        added: &[Pick],
    ) -> Result<Option<Mailbox>, ApplyError> {
        let account_id = self.command.account_id;
        let mut mailbox = None;

        for pick in added {
            let request = Request {
                kind: RequestKind::Waitlist,
                drop: self.drop,
                buyer_id: account_id,
                order_id: list.order_id,
                items: &[pick.item],
                quantity: pick.quantity,
                sources: list.sources.as_ref(),
            };
            mailbox = orders::admit(tx, entry, &request).map_err(Rejection::of_admission)?.mailbox;
            if mailbox.is_none() {
                mailbox = mailbox_of_waiter(tx, self.drop, account_id)?;
            }
            if let Some(mailbox) = &mailbox {
                ensure_mailbox_is_free(tx, self.drop.id, mailbox, account_id)?;
            }

            ensure(!can_order(tx, self.drop, list, pick)?, Rejection::UnitsAvailable)?;
            ensure(!self.drop.is_waitlist_closed(pick.item), Rejection::Closed)?;
            ensure_room_in_line(tx, self.drop.id, pick.item)?;
        }

        if !added.is_empty() && list.order_id == self.command.order_id {
            ensure(!orders::is_taken(tx, list.order_id)?, Rejection::IdTaken)?;
        }
        Ok(mailbox)
    }
}

fn count_begun(picks: &[Pick]) -> u32 {
    picks.iter().filter(|pick| pick.is_begun()).count() as u32
}

fn has_open_offer(tx: &Tx, entry: &Entry, pick: &Pick) -> Result<bool, FatalError> {
    let Some(order) = pick.last_order(tx)? else { return Ok(false) };

    // The buyer of a cart may have put the item back.
    Ok(is_open_offer(entry, &order) && has_line(tx, &order, pick.item)?)
}

fn has_line(tx: &Tx, order: &Order, item: u16) -> Result<bool, FatalError> {
    let stock = drops::stock(tx, order.drop_id)?;
    let Some(item) = stock.0.get(usize::from(item)) else { return Ok(false) };
    Ok(order.line(&item.sku).is_some())
}

/// Whether the order with the units that a pick got last has yet to be paid.
fn has_unpaid_offer(tx: &Tx, pick: &Pick) -> Result<bool, FatalError> {
    let Some(order) = pick.last_order(tx)? else { return Ok(false) };
    Ok(matches!(order.status, Status::Reserved | Status::Paying))
}

/// Whether the order with the units that a pick got last was refunded in full.
fn is_refunded(tx: &Tx, pick: &Pick) -> Result<bool, FatalError> {
    let Some(order) = pick.last_order(tx)? else { return Ok(false) };
    Ok(matches!(order.status, Status::Refunding | Status::Refunded))
}

/// Whether the buyer could order a pick now, and so has no reason to wait for it.
fn can_order(tx: &mut Tx, drop: &Drop, list: &PickList, pick: &Pick) -> Result<bool, FatalError> {
    // During the head start only entrants can order.
    if drop.head_start.is_some() && list.rank.is_none() {
        return Ok(false);
    }
    if drops::units_for_sale(tx, drop, pick.item)? == 0 {
        return Ok(false);
    }
    Ok(claims::exceeded_share(tx, drop, list.sources, pick.quantity)?.is_none())
}

/// The reply is about the item that was asked for, or else about the first that waits.
fn reply(list: &PickList, asked_item: Option<u16>) -> Reply {
    let asked_pick = asked_item.and_then(|item| list.pick(item));

    if let Some(pick) = asked_pick.or(list.waiting().next()) {
        if let Some(sequence) = pick.sequence {
            return Reply::Waiting { item: pick.item, sequence, quantity: pick.quantity };
        }
        if let Some(order_id) = pick.order_id {
            return Reply::Offered { order_id };
        }
    }

    match list.last_offer {
        Some(order_id) => Reply::Offered { order_id },
        None => Reply::Left,
    }
}

#[cfg(test)]
mod tests;
