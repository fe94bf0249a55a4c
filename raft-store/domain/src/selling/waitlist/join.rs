//! Joining and leaving a waitlist.

use super::lists::Lists;
use super::{Join, Leave, QUANTITY_MAX, Rejection, Reply, WAITLIST_MAX, change, picks, table, version_5};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims::Mailbox;
use crate::selling::drops::{Drop, Phase, ShareRule};
use crate::selling::orders::{Order, Status};
use crate::selling::{drops, orders};
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature};

/// Joins the waitlists of variants without units for this buyer, or of any variant while a source of the buyer holds its
/// share.
///
/// Rejects, in this order: `DropNotFound`, `NotOpen` or `Ended`, `DrawOnly`, `UnknownSku`, `drops::TakenDown`,
/// `BadQuantity`, those of a [`PickRequest`](super::PickRequest), `AlreadyWaiting`, `PicksChanged`, `EmailNotVerified`,
/// `AccessNeeded`, `orders::MustWait`, `LimitReached`, `orders::ProductLimitReached`, `MailboxLimitReached`,
/// `MailboxWaiting`, `UnitsAvailable`, `Closed`, `LineFull`, `IdTaken`. Emits nothing of its own.
pub(super) fn join(tx: &mut Tx, entry: &Entry, command: Join) -> Result<Reply, ApplyError> {
    let drop = drops::get_cached(tx, command.drop_id)?.ok_or(Rejection::DropNotFound)?;
    ensure_takes_waiters(entry, &drop)?;

    if !tx.has(Feature::Picks) {
        return version_5::join(tx, entry, &drop, command);
    }

    // Those who have waited in early access get their places first.
    if drops::awaits_early_waiters(tx, &drop)? {
        ensure(drop.phase != Phase::Paused, orders::Rejection::Paused)?;
        return Err(Rejection::NotOpen { opens_at: drop.starts_at }.into());
    }

    change::replace(tx, entry, &drop, &command)
}

/// Rejects, in this order: `Ended`, `NotOpen`, `orders::Paused`, `DrawOnly`.
fn ensure_takes_waiters(entry: &Entry, drop: &Drop) -> Result<(), ApplyError> {
    ensure(drop.ends_at > entry.now, Rejection::Ended)?;

    match drop.phase {
        Phase::Scheduled => {
            // Only a tick opens a drop with a waiting room.
            let can_open = drop.starts_at <= entry.now && !drop.has_room();
            ensure(can_open, Rejection::NotOpen { opens_at: drop.starts_at })?;
        }
        Phase::Live => {}
        Phase::Paused => ensure(!drop.awaits_room(), orders::Rejection::Paused)?,
        Phase::Ended | Phase::Cancelled => return Err(Rejection::Ended.into()),
    }

    ensure(!drop.awaits_draw(), Rejection::DrawOnly)
}

/// The item of a command without picks. Rejects: `UnknownSku`, `drops::TakenDown`, `BadQuantity`.
pub(super) fn single_item(tx: &mut Tx, drop: &Drop, command: &Join) -> Result<u16, ApplyError> {
    let item = drops::item_index(tx, drop.id, command.sku.as_deref())?.ok_or(Rejection::UnknownSku)?;
    ensure(!drops::is_item_stopped_at(tx, drop, item.into())?, drops::Rejection::TakenDown)?;
    ensure((1..=QUANTITY_MAX).contains(&command.quantity), Rejection::BadQuantity)?;
    Ok(item)
}

/// The mailbox whose one place an account needs, if the drop counts it and the account's address is confirmed.
pub(super) fn mailbox_of_waiter(tx: &Tx, drop: &Drop, account: AccountId) -> Result<Option<Mailbox>, FatalError> {
    let has_shares = tx.has(Feature::BoundedDelays) && drop.share_rule() == ShareRule::Everybody;
    if !has_shares && !drop.limits_mailboxes() {
        return Ok(None);
    }

    let email = accounts::confirmed_email(tx, account)?;
    if has_shares {
        return Mailbox::of_entrant(tx, drop, email.as_deref());
    }
    Mailbox::read(tx, drop, email.as_deref())
}

/// Rejects an account if another one that took the place of its mailbox is still waiting: `MailboxWaiting`.
pub(super) fn ensure_mailbox_is_free(
    tx: &Tx,
    drop: DropId,
    mailbox: &Mailbox,
    account: AccountId,
) -> Result<(), ApplyError> {
    let Some(holder) = mailbox.place(tx)? else { return Ok(()) };
    if holder.account_id == account {
        return Ok(());
    }
    ensure(!table::is_waiting(tx, drop, holder.account_id)?, Rejection::MailboxWaiting)
}

/// Rejects: `LineFull`.
pub(super) fn ensure_room_in_line(tx: &Tx, drop: DropId, item: u16) -> Result<(), ApplyError> {
    ensure(table::get(tx, drop, item)?.total() < WAITLIST_MAX, Rejection::LineFull)
}

/// Whether an offered order is the reply to joining again: while it is open, or, if it was free and so confirmed at
/// once, until its hold would have expired.
pub(super) fn is_open_offer(entry: &Entry, order: &Order) -> bool {
    match order.status {
        Status::Reserved | Status::Paying => true,
        Status::Confirmed => order.amount().amount == 0 && order.held_until() > entry.now,
        _ => false,
    }
}

/// Leaves a waitlist. Changes nothing for accounts that do not wait, or are still in a waiting room. Offers stay. Never
/// rejected.
pub(super) fn leave(tx: &mut Tx, entry: &Entry, command: Leave) -> Result<Reply, ApplyError> {
    if let Some(drop) = drops::get_cached(tx, command.drop_id)?
        && !drop.awaits_room()
    {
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
    if !tx.has(Feature::Picks) {
        return version_5::drop_out(tx, entry, drop, account);
    }
    end_wait(tx, entry, drop, account)
}

/// Removes an entrant of a waiting room from the waitlists before the opening, if they are there.
pub(crate) fn remove_waiter(tx: &mut Tx, entry: &Entry, drop: &Drop, account: AccountId) -> Result<(), FatalError> {
    if !tx.has(Feature::Picks) {
        return version_5::remove_waiter(tx, entry, drop, account);
    }
    end_wait(tx, entry, drop, account)
}

fn end_wait(tx: &mut Tx, entry: &Entry, drop: &Drop, account: AccountId) -> Result<(), FatalError> {
    let Some(list) = picks::list_of(tx, drop.id, account)? else { return Ok(()) };
    if !list.is_waiting() {
        return Ok(());
    }

    let mut lists = Lists::new(drop);
    picks::end_all(tx, &mut lists, account, &list)?;
    lists.store(tx, entry)?;

    // The drop may be marked as due, or have to be.
    drops::queue_waitlists(tx, drop.id);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, change_status, drop};
    use crate::selling::drops::{ChangeStatus, Command, Restock, Schedule, Withdraw};
    use crate::selling::waitlist::{Position, WaitlistStatus, get, status};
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
            let mut machine =
                if is_free { Machine::at_version(1).and_free_product() } else { Machine::at_version(1).and_product() };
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
