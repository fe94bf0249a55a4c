//! An outage uses up nobody's time: afterwards a hold has as long left as it had before.
//!
//! While a deadline is near, the leader keeps the log moving ([`needs_pulse`]). A silent log then means that nobody could
//! pay, whatever the cause. The leader marks the entry that ends the silence, since only it can tell that from a jump of its
//! clock. That entry extends the most urgent holds before its requests, and ticks extend the others before any expires.

#[cfg(test)]
mod tests;

use minicbor::{Decode, Encode};

use crate::books::payments;
use crate::foundation::budget::Meter;
use crate::foundation::entry;
use crate::foundation::transaction::Tx;
use crate::operating::restore_marker;
use crate::selling::drops;
use crate::selling::orders::{self, Order, Status};
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::storage::view::{Row, ScanOrder};
use crate::{Command, Entry, FatalError, Feature, HOUR_MS, MINUTE_MS, OrderId, Timestamp, View};

/// The longest silence of a working log while a deadline is near.
pub const PULSE_MS: u64 = 2_000;
/// The shortest silence that is an outage. It leaves room for an ordinary election after a pulse was due.
pub const SILENCE_MS: u64 = 4_000;
/// An outage moves no deadline further than this beyond its end. Later deadlines therefore need no pulse.
pub const TIME_LEFT_MAX_MS: u64 = 15 * MINUTE_MS;
/// A hold that has got back this much gets no more, so that it also ends in a cluster that keeps failing.
const RETURNED_MAX_MS: u64 = HOUR_MS;
/// The work of the entry that ends an outage, in the units of a tick's budget.
const FIRST_BUDGET: usize = 250;
/// How many orders or drops are searched for a near deadline.
const SEARCHED_MAX: usize = 64;
/// Further outages are merged into the newest one.
const PENDING_MAX: usize = 8;

#[derive(Debug, Clone, Copy, Encode, Decode)]
struct Outage {
    #[n(0)]
    from: Timestamp,
    #[n(1)]
    to: Timestamp,
}

impl Outage {
    fn moved(self, deadline: Timestamp) -> Timestamp {
        if deadline <= self.from {
            return deadline;
        }
        let left_ms = deadline.since_ms(self.from).min(TIME_LEFT_MAX_MS);
        deadline.max(self.to.after_ms(left_ms))
    }
}

/// The stored row, until all holds are extended.
#[derive(Debug, Encode, Decode)]
struct Pending {
    /// Oldest first.
    #[n(0)]
    outages: Vec<Outage>,
    /// The end of the newest one, and the log index of the entry that ended it.
    #[n(1)]
    ended_at: Timestamp,
    #[n(2)]
    index: u64,
    #[n(3)]
    next: Cursor,
}

/// A place among the scheduled checks of holds: the two parts of a row's key, and an order in that row.
#[derive(Debug, Clone, Copy, Encode, Decode)]
struct Cursor {
    #[n(0)]
    at: Timestamp,
    #[n(1)]
    index: u64,
    #[n(2)]
    ordinal: u32,
}

impl Cursor {
    fn after(time: Timestamp) -> Cursor {
        Cursor { at: time.after_ms(1), index: 0, ordinal: 0 }
    }

    fn rows(self, view: &dyn View, until: Timestamp, limit: usize) -> Result<Vec<Row>, FatalError> {
        let start = keys::of_time_at(keys::HOLD_DUE, self.at, self.index);
        let end = keys::of_time_at(keys::HOLD_DUE, until, u64::MAX);
        view.scan(&start, &end, ScanOrder::Forward, limit)
    }
}

fn pending_key() -> Vec<u8> {
    key(keys::META, &[&[6]])
}

fn pending(view: &dyn View) -> Result<Option<Pending>, FatalError> {
    rows::read_row(view, &pending_key(), "the pending outages")
}

/// Whether holds are still to be extended.
pub(crate) fn is_pending(view: &dyn View) -> Result<bool, FatalError> {
    Ok(pending(view)?.is_some())
}

/// Forgets the pending outages, whose times mean nothing once the time is set back.
pub(crate) fn rewind(tx: &mut Tx) -> Result<(), FatalError> {
    if is_pending(tx)? {
        tx.delete(pending_key());
    }
    Ok(())
}

/// Whether the leader must propose an entry, so that a quiet shop is not taken for one that was down.
pub fn needs_pulse(view: &dyn View, now: Timestamp) -> Result<bool, FatalError> {
    let reached = entry::meta(view)?.clock;
    if now.since_ms(reached) < PULSE_MS || !Feature::Outages.is_active(view)? {
        return Ok(false);
    }

    // The first pulse ends a long silence, so it must come while that cannot move the deadline.
    let until = now.after_ms(TIME_LEFT_MAX_MS + SILENCE_MS);
    Ok(may_have_holds(view, reached, until)? || may_have_head_starts(view, until)?)
}

fn may_have_head_starts(view: &dyn View, until: Timestamp) -> Result<bool, FatalError> {
    let are_too_many = drops::due(view, until, SEARCHED_MAX + 1)?.len() > SEARCHED_MAX;
    Ok(are_too_many || !drops::with_head_start(view, until, SEARCHED_MAX)?.is_empty())
}

/// Whether a hold may end in this time. The check of a hold stays scheduled when its order is paid.
fn may_have_holds(view: &dyn View, after: Timestamp, until: Timestamp) -> Result<bool, FatalError> {
    let rows = Cursor::after(after).rows(view, until, SEARCHED_MAX + 1)?;
    for (searched, id) in rows.iter().flat_map(|(_, ids)| order_ids(ids)).enumerate() {
        if searched == SEARCHED_MAX || held_order(view, id)?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

fn order_ids(row: &[u8]) -> impl Iterator<Item = OrderId> {
    row.as_chunks::<16>().0.iter().copied().map(OrderId::from_bytes)
}

fn held_order(view: &dyn View, id: OrderId) -> Result<Option<Order>, FatalError> {
    Ok(orders::get(view, id)?.filter(|order| matches!(order.status, Status::Reserved | Status::Paying)))
}

/// Gives back the time between `from` and this entry.
pub(crate) fn record(tx: &mut Tx, entry: &Entry, from: Timestamp) -> Result<(), FatalError> {
    if !tx.has(Feature::Outages) || from >= entry.now {
        return Ok(());
    }

    let outage = Outage { from, to: entry.now };
    let until = entry.now.after_ms(TIME_LEFT_MAX_MS);
    let limit = if tx.has(Feature::AllOpenDrops) { usize::MAX } else { SEARCHED_MAX };
    for drop in drops::with_head_start(tx, until, limit)? {
        drops::move_head_start(tx, entry, &drop, |ends_at| outage.moved(ends_at));
        tx.flush();
    }

    let mut outages = pending(tx)?.map(|pending| pending.outages).unwrap_or_default();
    if outages.is_empty() && !may_have_holds(tx, from, until)? {
        return Ok(());
    }
    let is_full = outages.len() == PENDING_MAX;
    match outages.last_mut() {
        Some(last) if last.to == from || is_full => last.to = entry.now,
        _ => outages.push(outage),
    }

    let next = Cursor::after(outages[0].from);
    tx.put(pending_key(), &Pending { outages, ended_at: entry.now, index: entry.index, next });
    tx.flush();
    extend_holds(tx, entry, FIRST_BUDGET)?;
    Ok(())
}

/// Extends holds, the earliest first, and returns the cost. Unless that reaches the budget, none is left.
pub(crate) fn extend_holds(tx: &mut Tx, entry: &Entry, budget: usize) -> Result<usize, FatalError> {
    let Some(mut pending) = pending(tx)? else { return Ok(0) };
    let until = pending.ended_at.after_ms(TIME_LEFT_MAX_MS);
    let bad_key = || FatalError::new("extending holds", "a key without a time and a log index");

    let mut spent = 0;
    'rows: while spent < budget {
        let Some((row, ids)) = pending.next.rows(tx, until, 1)?.pop() else {
            tx.delete(pending_key());
            tx.flush();
            return Ok(spent);
        };
        let at = Timestamp(keys::u64_at(&row, 1).ok_or_else(bad_key)?);
        let index = keys::u64_at(&row, 9).ok_or_else(bad_key)?;
        pending.next = Cursor { at, index, ..pending.next };

        // Newer rows have only holds that are new or extended. Skipping them keeps this ahead of a rush of purchases.
        if index < pending.index {
            for id in order_ids(&ids).skip(pending.next.ordinal as usize) {
                if spent >= budget {
                    break 'rows;
                }
                let meter = Meter::start(tx);
                extend(tx, entry, &pending.outages, pending.ended_at, id)?;
                spent += meter.cost(tx, 1);
                tx.flush();
                pending.next.ordinal += 1;
            }
        } else {
            spent += 1;
        }
        pending.next = Cursor { at, index: index + 1, ordinal: 0 };
    }

    tx.put(pending_key(), &pending);
    tx.flush();
    Ok(spent)
}

/// Extends the hold that a command depends on, if ticks have not reached it yet.
pub(crate) fn extend_ahead_of(tx: &mut Tx, entry: &Entry, command: &Command) -> Result<(), FatalError> {
    let id = match command {
        Command::Orders(orders::Command::SetLine(it)) => it.order_id,
        Command::Orders(orders::Command::TakeOver(it)) => it.order_id,
        Command::Payments(payments::Command::Pay(it)) => it.order_id,
        Command::Payments(payments::Command::PayAmount(it)) => it.pay.order_id,
        Command::Payments(payments::Command::PayAnotherWay(it)) => it.order_id,
        Command::Payments(payments::Command::Report(it)) => it.order_id,
        Command::Payments(payments::Command::Cancel(it)) => it.order_id,
        Command::Payments(payments::Command::RecordOutsidePayment(it)) => it.order_id,
        Command::Payments(payments::Command::ExtendHold(it)) => it.order_id,
        _ => return Ok(()),
    };
    let Some(pending) = pending(tx)? else { return Ok(()) };
    extend(tx, entry, &pending.outages, pending.ended_at, id)
}

/// Whether an outage that ends `now` could move the order's deadline.
pub(crate) fn can_extend(order: &Order, now: Timestamp) -> bool {
    let left_ms = order.held_until().since_ms(now);
    (1..TIME_LEFT_MAX_MS).contains(&left_ms) && order.returned_time().ms < RETURNED_MAX_MS
}

/// Gives back the time between `from` and this entry to one order, whose buyer alone has lost it.
pub(crate) fn extend_one(tx: &mut Tx, entry: &Entry, id: OrderId, from: Timestamp) -> Result<(), FatalError> {
    extend(tx, entry, &[Outage { from, to: entry.now }], entry.now, id)
}

/// Gives an order the time that it has not got back yet. `ended_at` is the end of the newest outage.
fn extend(tx: &mut Tx, entry: &Entry, outages: &[Outage], ended_at: Timestamp, id: OrderId) -> Result<(), FatalError> {
    let Some(order) = held_order(tx, id)? else { return Ok(()) };
    let returned = order.returned_time();
    if returned.ms >= RETURNED_MAX_MS {
        return Ok(());
    }
    // The entry behind a quiet shop's first purchase can be marked too, if that purchase was not applied yet.
    if ended_at.since_ms(order.created_at) < SILENCE_MS {
        return Ok(());
    }
    // The payment of a restored order may be among the lost writes, and its buyer must not be asked to pay again.
    if restore_marker::get(tx)?.is_some_and(|marker| order.placed_index <= marker.to) {
        return Ok(());
    }

    let counted_until = returned.counted_until.max(order.created_at);
    let moved = |mut deadline| {
        for outage in outages {
            deadline = Outage { from: outage.from.max(counted_until), ..*outage }.moved(deadline);
        }
        deadline
    };

    let waited_ms = payments::move_give_up(tx, entry, id, moved)?;
    let mut held_until = moved(order.held_until());
    if let Some(drop) = drops::get_cached(tx, order.drop_id)? {
        let payable_ms = drop.payable_ms(tx, counted_until, held_until.since_ms(counted_until));
        held_until = held_until.min(counted_until.after_ms(payable_ms));
    }

    let added_ms = held_until.since_ms(order.held_until()).max(waited_ms);
    if added_ms > 0 {
        let returned = orders::ReturnedTime { ms: returned.ms + added_ms, counted_until: ended_at };
        orders::return_time(tx, entry, order, held_until, returned);
    }
    Ok(())
}
