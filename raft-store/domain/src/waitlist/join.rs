//! Joining and leaving a waitlist.

use super::lists::Lists;
use super::parked::{Parked, note_dropped_out};
use super::{Join, Leave, QUANTITY_MAX, Rejection, Reply, WAITLIST_MAX, Waiter, WaitlistEntry, table};
use crate::claims::{self, Mailbox, Place, Sources};
use crate::drops::{Drop, Phase};
use crate::error::ensure;
use crate::orders::{Order, Request, RequestKind, Status};
use crate::transaction::Tx;
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature, drops, orders};

/// Joins the waitlist of a variant without units for sale, or of any variant while a source of the buyer holds its share.
///
/// An account that waits already keeps its position and order id, and may lower the quantity. An account with an open
/// offer of the variant gets it as the reply, so that a repeated request does not join again behind its own offer.
///
/// Rejects, in this order: `DropNotFound`, `NotOpen` or `Ended`, `DrawOnly`, `UnknownSku`, `drops::TakenDown`,
/// `BadQuantity`, `EmailNotVerified`, `AccessNeeded`, `AlreadyWaiting`, `orders::MustWait`, `LimitReached`,
/// `orders::ProductLimitReached`, `MailboxLimitReached`, `MailboxWaiting`, `UnitsAvailable`, `LineFull`, `IdTaken`. Emits nothing of its own.
pub(super) fn join(tx: &mut Tx, entry: &Entry, command: Join) -> Result<Reply, ApplyError> {
    let Join { drop_id, account_id, sku, quantity, order_id, sources, is_unconfirmed } = command;
    let drop = drops::get_cached(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    match drop.phase {
        _ if drop.ends_at <= entry.now => return Err(Rejection::Ended.into()),
        Phase::Scheduled if drop.starts_at > entry.now || drop.has_room() => {
            return Err(Rejection::NotOpen { opens_at: drop.starts_at }.into());
        }
        Phase::Paused if drop.awaits_room() => return Err(orders::Rejection::Paused.into()),
        Phase::Scheduled | Phase::Live | Phase::Paused => {}
        Phase::Ended | Phase::Cancelled => return Err(Rejection::Ended.into()),
    }
    ensure(!drop.awaits_draw(), Rejection::DrawOnly)?;
    let item = drops::item_index(tx, drop_id, sku.as_deref())?.ok_or(Rejection::UnknownSku)?;
    ensure(!drops::is_item_stopped_at(tx, &drop, item.into())?, drops::Rejection::TakenDown)?;
    ensure((1..=QUANTITY_MAX).contains(&quantity), Rejection::BadQuantity)?;
    if let Some(before) = table::account_entry(tx, drop_id, account_id)?
        && is_still_valid(tx, entry, &before, item)?
    {
        // The account gets nothing that it does not have, so no limit applies.
        orders::ensure_access(tx, &drop, account_id).map_err(Rejection::of_admission)?;
        return rejoin(tx, drop_id, before, item, quantity);
    }
    let request = Request {
        kind: RequestKind::Waitlist,
        drop: &drop,
        buyer_id: account_id,
        order_id,
        items: &[item],
        quantity,
        sources: sources.as_deref(),
    };
    let mailbox = orders::admit(tx, entry, &request).map_err(Rejection::of_admission)?.mailbox;
    if let Some(mailbox) = &mailbox {
        ensure(!is_mailbox_waiting(tx, drop_id, mailbox)?, Rejection::MailboxWaiting)?;
    }
    let sources = Sources::counted(tx, &drop, sources.as_deref());
    let is_for_sale = drops::units_for_sale(tx, &drop, item)? > 0;
    let full_source = if is_for_sale { claims::exceeded_share(tx, &drop, sources, quantity)? } else { None };
    ensure(!is_for_sale || full_source.is_some(), Rejection::UnitsAvailable)?;
    let mut lists = Lists::new(&drop);
    ensure(lists.read(tx, item)?.total() < WAITLIST_MAX, Rejection::LineFull)?;
    ensure(!orders::is_taken(tx, order_id)?, Rejection::IdTaken)?;
    // No rejections from here on.
    if drop.phase == Phase::Scheduled {
        // All units were set aside before the start, and no tick has opened the drop yet. Opening makes no offers, so
        // it comes before the first waiter.
        drops::apply_schedule(tx, entry, drop_id)?;
    }
    if let Some(mailbox) = mailbox {
        mailbox.take_place(tx, entry, Place { account_id, alias: None });
    }
    let is_unconfirmed = is_unconfirmed.filter(|is_unconfirmed| *is_unconfirmed && tx.has_waiting_rooms);
    let waiter =
        Waiter { account_id, order_id, quantity, joined_at: entry.now, choices: None, sources, is_unconfirmed };
    let waitlist = lists.change(tx, item)?;
    let sequence = waitlist.next;
    waitlist.next += 1;
    match full_source {
        Some(source) => lists.insert_parked(tx, (item, sequence), &Parked { source, waiter })?,
        None => lists.insert(tx, (item, sequence), &waiter)?,
    }
    table::put_entry(tx, drop_id, account_id, &WaitlistEntry { item, sequence, offered: None });
    lists.store(tx, entry)?;
    Ok(Reply::Waiting { item, sequence, quantity })
}

/// Whether the account that took the place of a mailbox is still waiting.
fn is_mailbox_waiting(tx: &Tx, drop: DropId, mailbox: &Mailbox) -> Result<bool, FatalError> {
    let Some(place) = mailbox.place(tx)? else { return Ok(false) };
    Ok(table::account_entry(tx, drop, place.account_id)?.is_some_and(|entry| entry.offered.is_none()))
}

/// Whether an account that joins for an item still waits, or has an offer that stands in the way of a new place.
fn is_still_valid(tx: &Tx, entry: &Entry, before: &WaitlistEntry, item: u16) -> Result<bool, FatalError> {
    let Some(order_id) = before.offered else { return Ok(true) };
    let Some(order) = orders::get(tx, order_id)? else { return Ok(false) };
    Ok(is_open_offer(tx, entry, &order)? && (before.item == item || order.status != Status::Confirmed))
}

/// Whether an offered order is the reply to joining again: while it is open, or, if it was free and so confirmed at
/// once, until its hold would have expired.
fn is_open_offer(tx: &Tx, entry: &Entry, order: &Order) -> Result<bool, FatalError> {
    Ok(match order.status {
        Status::Reserved | Status::Paying => true,
        Status::Confirmed => {
            order.amount().amount == 0 && order.held_until() > entry.now && Feature::FreeOrders.is_active(tx)?
        }
        _ => false,
    })
}

/// Keeps the position of an account that joins again, and lowers its quantity if requested. One that has an offer gets
/// it as the reply.
fn rejoin(
    tx: &mut Tx,
    drop: DropId,
    waitlist_entry: WaitlistEntry,
    item: u16,
    quantity: u32,
) -> Result<Reply, ApplyError> {
    if let Some(order_id) = waitlist_entry.offered {
        // The offer would look like an answer about the other variant.
        ensure(waitlist_entry.item == item || !Feature::OfferedVariant.is_active(tx)?, Rejection::AlreadyWaiting)?;
        return Ok(Reply::Offered { order_id });
    }
    let sequence = waitlist_entry.sequence;
    let (waiter, _) = table::waiter(tx, drop, (waitlist_entry.item, sequence))?;
    ensure(waitlist_entry.item == item && quantity <= waiter.quantity, Rejection::AlreadyWaiting)?;
    // No rejections from here on.
    if quantity < waiter.quantity {
        table::replace_waiter(tx, drop, (item, sequence), &Waiter { quantity, ..waiter })?;
        drops::reconsider_shares(tx, drop)?;
    }
    Ok(Reply::Waiting { item, sequence, quantity })
}

/// Leaves a waitlist. Changes nothing for accounts that do not wait, have an offer, or are still in a waiting room. Never
/// rejected.
pub(super) fn leave(tx: &mut Tx, entry: &Entry, command: Leave) -> Result<Reply, ApplyError> {
    if let Some(drop) = drops::get_cached(tx, command.drop_id)?.filter(|drop| !drop.awaits_room()) {
        drop_out(tx, entry, &drop, command.account_id)?;
    }
    Ok(Reply::Left)
}

/// Removes an account from the waitlists of the first drop after `after` that has waiters, and returns that drop. No
/// index lists the waitlists of an account, since every join would have to write it.
pub(crate) fn leave_next(
    tx: &mut Tx,
    entry: &Entry,
    account_id: AccountId,
    after: Option<DropId>,
) -> Result<Option<DropId>, FatalError> {
    let Some(drop_id) = table::next_drop(tx, after)? else { return Ok(None) };
    let drop = table::existing_drop(tx, drop_id)?;
    drop_out(tx, entry, &drop, account_id)?;
    Ok(Some(drop_id))
}

/// Removes a waiter for good. An entrant stays in the published list.
fn drop_out(tx: &mut Tx, entry: &Entry, drop: &Drop, account: AccountId) -> Result<(), FatalError> {
    if let Some(WaitlistEntry { sequence, offered: None, .. }) = table::account_entry(tx, drop.id, account)? {
        note_dropped_out(tx, drop, sequence, account);
    }
    remove_waiter(tx, entry, drop, account)
}

/// Removes an account from the waitlists of a drop, if it waits.
pub(crate) fn remove_waiter(tx: &mut Tx, entry: &Entry, drop: &Drop, account: AccountId) -> Result<(), FatalError> {
    let waiting = table::account_entry(tx, drop.id, account)?.filter(|entry| entry.offered.is_none());
    let Some(spot) = waiting.map(|entry| (entry.item, entry.sequence)) else { return Ok(()) };
    let (mut lists, (waiter, _)) = (Lists::new(drop), table::waiter(tx, drop.id, spot)?);
    lists.remove(tx, spot, &waiter)?;
    table::delete_entry(tx, drop.id, account);
    // The drop may be marked as due, or have to be.
    if lists.store(tx, entry)? || waiter.sources.is_some() || waiter.choices.is_some() || drop.awaits_room() {
        drops::queue_waitlists(tx, drop.id);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drops::{ChangeStatus, Command, Restock, Schedule, Withdraw};
    use crate::state_machine::testing::{Machine, change_status, drop};
    use crate::waitlist::{Position, WaitlistStatus, get, status};
    use crate::{OrderId, Rejection as AnyRejection};

    #[test]
    fn waitlist_is_first_come_first_served() {
        let mut machine = Machine::sold_out(1);
        for buyer in [5, 3, 4] {
            machine.join(100 + buyer, buyer, 1).expect("it is sold out");
        }
        assert_eq!(machine.waiting(), [5, 3, 4]);
        assert_eq!([5, 3, 4].map(|buyer| machine.position(buyer)), [Some(1), Some(2), Some(3)]);
    }

    #[test]
    fn rejoining_keeps_the_position_and_may_only_lower_the_quantity() {
        let mut machine = Machine::sold_out(1);
        let first = machine.join(101, 1, 3).expect("it is sold out");
        machine.join(102, 2, 1).expect("it is sold out");
        assert_eq!(machine.join(103, 1, 3), Ok(first));
        assert_eq!(machine.join(104, 1, 4), Err(Rejection::AlreadyWaiting.into()));
        machine.join(105, 1, 2).expect("it is less");
        assert_eq!(machine.waiting(), [1, 2]);
        let status = status(&machine.view, drop(1).drop_id, machine.buyer(1)).expect("in-memory reads do not fail");
        assert_eq!(
            status,
            Some(WaitlistStatus::Waiting { item: 0, quantity: 2, position: Position::Exact(1), is_passed_over: false })
        );
        machine.cancel(1, 9).expect("it is reserved");
        assert_eq!(machine.order(101).buyer_id, machine.buyer(1), "the first order id counts");
    }

    #[test]
    fn joining_again_returns_the_open_offer() {
        let mut machine = Machine::sold_out(1);
        machine.join(101, 1, 1).expect("it is sold out");
        machine.cancel(1, 9).expect("it is reserved");
        let order_id = OrderId::from_u128(101);
        assert_eq!(machine.join(102, 1, 1), Ok(Reply::Offered { order_id }));
        machine.cancel(101, 1).expect("it is reserved");
        assert_eq!(machine.join(103, 1, 1), Err(Rejection::UnitsAvailable.into()));
        machine.place(2, 2, 1).expect("there are no waiters");
        machine.join(104, 1, 1).expect("the offer was cancelled");
        assert_eq!(machine.waiting(), [1]);
    }

    #[test]
    fn joining_again_after_a_free_offer_returns_it_until_the_hold_expires() {
        let mut machine = Machine::with_free_product();
        machine.activate_latest_version();
        machine.run(Command::Schedule(drop(1))).expect("the creator is allowed");
        machine.place(1, 9, 1).expect("there are five");
        machine.place(2, 8, 4).expect("there are four");
        machine.join(101, 1, 1).expect("it is sold out");
        machine.cancel(1, 9).expect("it is reserved");
        assert_eq!(machine.order(101).status, Status::Confirmed);
        assert_eq!(machine.join(102, 1, 1), Ok(Reply::Offered { order_id: OrderId::from_u128(101) }));
        assert!(machine.waiting().is_empty(), "the first request gets the unit");
        machine.now = machine.order(101).held_until();
        machine.join(103, 1, 1).expect("the earlier offer has expired");
        assert_eq!(machine.waiting(), [1]);
    }

    #[test]
    fn joining_while_units_are_available_is_rejected() {
        let mut machine = Machine::with_drop(1);
        assert_eq!(machine.join(101, 1, 1), Err(Rejection::UnitsAvailable.into()));
        machine.place(1, 9, 1).expect("there is one");
        machine.join(101, 1, 1).expect("it is sold out");
        assert_eq!(get(&machine.view, drop(1).drop_id, 0).expect("in-memory reads do not fail").waiting, 1);
    }

    #[test]
    fn joining_requires_a_live_drop_and_a_valid_quantity() {
        let mut machine = Machine::with_product();
        assert_eq!(machine.join(101, 1, 1), Err(Rejection::DropNotFound.into()));
        let opens_at = machine.now.after_ms(10);
        let later = Schedule { starts_at: Some(opens_at), ..drop(1) };
        machine.run(Command::Schedule(later)).expect("the creator is allowed");
        let early: AnyRejection = Rejection::NotOpen { opens_at }.into();
        assert!(early.is_too_early());
        assert_eq!(machine.join(101, 1, 1), Err(early));
        machine.now = opens_at;
        assert_eq!(machine.join(101, 1, 1), Err(Rejection::UnitsAvailable.into()), "it opens at that time");
        machine.place(1, 9, 5).expect("there are five");
        assert_eq!(machine.join_sku(101, 1, Some("xl"), 1), Err(Rejection::UnknownSku.into()));
        for quantity in [0, QUANTITY_MAX + 1] {
            assert_eq!(machine.join(101, 1, quantity), Err(Rejection::BadQuantity.into()));
        }
        assert_eq!(machine.join(1, 1, 1), Err(Rejection::IdTaken.into()));
        machine.run(Command::Pause(change_status())).expect("it is live");
        machine.join(102, 1, 1).expect("a paused drop may be resumed");
        machine.run(Command::End(change_status())).expect("it is paused");
        assert_eq!(machine.join(103, 2, 1), Err(Rejection::Ended.into()));
    }

    #[test]
    fn joining_opens_a_drop_whose_units_were_set_aside_before_its_start() {
        let mut machine = Machine::with_product();
        machine.activate_latest_version();
        let opens_at = machine.now.after_ms(10);
        let planned = Schedule { starts_at: Some(opens_at), ..drop(1) };
        machine.run(Command::Schedule(planned)).expect("the creator is allowed");
        let ChangeStatus { drop_id, creator_id } = change_status();
        let all = Withdraw { drop_id, creator_id, sku: "default".into(), quantity: 5 };
        machine.run(Command::Withdraw(all)).expect("there are five");
        machine.now = opens_at;
        machine.join(101, 1, 1).expect("there are no units");
        machine.restock(1);
        assert_eq!((machine.event_count("Live"), machine.order(101).status), (1, Status::Reserved));
    }

    #[test]
    fn per_customer_limit_applies_to_the_waitlist() {
        let mut machine = Machine::with_product();
        machine.run(Command::Schedule(Schedule { per_customer_limit: 3, ..drop(1) })).expect("the creator is allowed");
        machine.place(1, 1, 2).expect("three are allowed");
        machine.place(2, 2, 3).expect("three are allowed");
        let reached = Err(Rejection::LimitReached { limit: 3 }.into());
        assert_eq!([machine.join(101, 1, 2), machine.join(101, 2, 1)], [reached.clone(), reached]);
        machine.join(102, 1, 1).expect("one more is allowed");
    }

    #[test]
    fn joining_a_full_waitlist_is_rejected() {
        let mut machine = Machine::sold_out(1);
        machine.join(101, 1, 1).expect("it is sold out");
        machine.change_waitlist(|waitlist| waitlist.waiting = WAITLIST_MAX);
        let join = machine.join_command(102, 2, None, 1);
        assert_eq!(machine.run_unchecked(join), Err(Rejection::LineFull.into()));
    }

    #[test]
    fn each_variant_has_its_own_waitlist() {
        let mut machine = Machine::with_product();
        let items = ["s", "m"].map(|sku| drops::NewItem { sku: sku.into(), stock: 1 }).to_vec();
        machine.run(Command::Schedule(Schedule { items, ..drop(1) })).expect("the creator is allowed");
        machine.place_sku(1, 9, Some("s"), 1).expect("there is one");
        machine.join_sku(101, 1, Some("s"), 1).expect("it is sold out");
        assert_eq!(machine.join_sku(102, 1, Some("m"), 1), Err(Rejection::AlreadyWaiting.into()));
        machine.place_sku(2, 2, Some("m"), 1).expect("it has no waiters");
        let restock = Restock {
            drop_id: change_status().drop_id,
            creator_id: change_status().creator_id,
            sku: "m".into(),
            quantity: 1,
        };
        machine.run(Command::Restock(restock)).expect("it is live");
        assert_eq!(machine.waiting(), [1], "another variant was restocked");
    }

    #[test]
    fn an_open_offer_is_no_place_in_another_line() {
        for (is_free, joined) in [
            (false, Err(Rejection::AlreadyWaiting.into())),
            // Nothing is left to do about this one.
            (true, Ok(Reply::Waiting { item: 1, sequence: 0, quantity: 1 })),
        ] {
            let mut machine = if is_free { Machine::with_free_product() } else { Machine::with_product() };
            machine.activate_latest_version();
            let items = ["s", "m"].map(|sku| drops::NewItem { sku: sku.into(), stock: 1 }).to_vec();
            machine.run(Command::Schedule(Schedule { items, ..drop(1) })).expect("the creator is allowed");
            machine.place_sku(2, 8, Some("m"), 1).expect("there is one");
            machine.place_sku(1, 9, Some("s"), 1).expect("there is one");
            machine.join_sku(101, 1, Some("s"), 1).expect("it is sold out");
            let (drop_id, creator_id) = (change_status().drop_id, change_status().creator_id);
            let restock = Restock { drop_id, creator_id, sku: "s".into(), quantity: 1 };
            machine.run(Command::Restock(restock)).expect("it is live");
            assert_eq!(machine.join_sku(102, 1, Some("m"), 1), joined);
            if !is_free {
                let order_id = OrderId::from_u128(101);
                assert_eq!(machine.join_sku(103, 1, Some("s"), 1), Ok(Reply::Offered { order_id }));
            }
        }
    }

    #[test]
    fn leaving_moves_up_those_behind() {
        let mut machine = Machine::sold_out(1);
        for buyer in 1..=3 {
            machine.join(100 + buyer, buyer, 1).expect("it is sold out");
        }
        for _ in 0..2 {
            machine.leave(2);
            assert_eq!((machine.waiting(), machine.position(3), machine.position(2)), (vec![1, 3], Some(2), None));
        }
    }

    #[test]
    fn waitlist_is_deleted_when_the_last_waiter_leaves() {
        let mut machine = Machine::sold_out(1);
        machine.join(101, 1, 1).expect("it is sold out");
        machine.leave(1);
        machine.cancel(1, 9).expect("it is reserved");
        assert_eq!((machine.counts(), machine.event_count("Restocked")), ((1, 0, 0), 1));
        machine.place(2, 2, 1).expect("there are no waiters");
    }

    #[test]
    fn units_are_for_sale_again_when_the_waitlist_is_empty() {
        let mut machine = Machine::sold_out(1);
        machine.join(101, 1, 1).expect("it is sold out");
        machine.pause();
        machine.cancel(1, 9).expect("it is reserved");
        machine.leave(1);
        machine.resume();
        assert_eq!((machine.counts(), machine.event_count("Offered")), ((1, 0, 0), 0));
        machine.place(2, 2, 1).expect("there are no waiters");
    }

    #[test]
    fn leaving_keeps_an_open_offer() {
        let mut machine = Machine::sold_out(1);
        machine.join(101, 1, 1).expect("it is sold out");
        machine.cancel(1, 9).expect("it is reserved");
        machine.leave(1);
        assert_eq!(machine.order(101).status, orders::Status::Reserved);
    }
}
