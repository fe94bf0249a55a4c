//! What is remembered about an account against unpaid holds and card testing. Since state version 4.
//!
//! Only lapses, declines and a hand-over write the row. A purchase reads it only while its drop says that somebody has to wait.

use minicbor::{Decode, Encode};

use super::{Order, Status, table};
use crate::drops::{self, Drop, Phase};
use crate::time::Rewind;
use crate::transaction::{self, Tx};
use crate::{AccountId, DropId, Entry, FatalError, Feature, HOUR_MS, OrderId, Timestamp, View, accounts, keys};

/// The number of declined payments within an hour after which an account has to wait.
pub const DECLINES_PER_HOUR: usize = 10;
/// People cancel once to change a size.
const FREE_LAPSES: u32 = 1;
const WAIT_MAX_MS: u64 = 7 * 24 * HOUR_MS;
/// The number of drops whose lapses are remembered.
const DROPS_MAX: usize = 16;

#[derive(Debug, Default, Encode, Decode)]
struct Conduct {
    /// The drop with the latest lapse is last.
    #[n(0)]
    lapses: Vec<Lapses>,
    /// The times of the latest declines, oldest first.
    #[n(1)]
    declines: Vec<Timestamp>,
    /// Since state version 5.
    #[n(2)]
    hand_over: Option<HandOver>,
}

/// When the reader of its mail got an account that a stranger may have used.
#[derive(Debug, Encode, Decode)]
struct HandOver {
    /// The log index.
    #[n(0)]
    index: u64,
    /// Whether the reader had confirmed the address before, as by the link in a receipt.
    #[n(1)]
    was_confirmed: bool,
}

/// Holds that ended unpaid while their variant was sold out.
#[derive(Debug, Encode, Decode)]
struct Lapses {
    #[n(0)]
    drop_id: DropId,
    #[n(1)]
    count: u32,
    /// The variant and the time of the latest one.
    #[n(2)]
    item: u16,
    #[n(3)]
    at: Timestamp,
    #[n(4)]
    waits_until: Timestamp,
    /// The order of the latest one, in a drop with a cart. Since state version 5, like the next one.
    #[n(5)]
    order_id: Option<OrderId>,
    /// Its other variants that were sold out; absent without any.
    #[n(6)]
    more_items: Option<Vec<u16>>,
}

impl Lapses {
    fn wait_ms(&self, entry: &Entry) -> u64 {
        self.waits_until.since_ms(entry.now)
    }

    fn was_of(&self, item: u16) -> bool {
        self.item == item || self.more_items.iter().flatten().any(|other| *other == item)
    }
}

fn key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::CONDUCT, account.bytes())
}

fn get(view: &dyn View, account: AccountId) -> Result<Conduct, FatalError> {
    Ok(transaction::read_row(view, &key(account), "the conduct of an account")?.unwrap_or_default())
}

fn lapses(view: &dyn View, account: AccountId, drop_id: DropId) -> Result<Option<Lapses>, FatalError> {
    Ok(get(view, account)?.lapses.into_iter().find(|lapses| lapses.drop_id == drop_id))
}

/// A closed account is disabled, and its row must stay deleted.
fn is_recorded(tx: &Tx, account: AccountId) -> Result<bool, FatalError> {
    Ok(Feature::HoldLimits.is_active(tx)? && !accounts::is_disabled(tx, account)?)
}

/// Counts an order whose units are about to be released unpaid, if it has kept others from buying for long.
///
/// Before state version 6 it counts however soon it ends, and whoever ends it.
pub(super) fn record_unpaid_end(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<(), FatalError> {
    let unpaid = order.unpaid.as_deref();
    if unpaid.is_some_and(|unpaid| unpaid.is_excused.is_some())
        || tx.has(Feature::Picks) && !is_in_second_half(entry, order)
    {
        return Ok(());
    }
    let mut items = sold_out_items(tx, order, order.lines().map(|line| line.sku))?;
    items.extend(unpaid.and_then(|unpaid| unpaid.removed_late));
    record_lapse(tx, entry, order, items)
}

/// Notes that units of a line are about to be released. That counts if the order ends unpaid, or else units could be moved
/// from hold to hold without end. Before state version 6 it counts at once.
pub(super) fn record_removal(tx: &mut Tx, entry: &Entry, order: &mut Order, sku: &str) -> Result<(), FatalError> {
    let items = sold_out_items(tx, order, [sku])?;
    if !tx.has(Feature::Picks) {
        return record_lapse(tx, entry, order, items);
    }
    if let Some(item) = items.first().filter(|_| is_in_second_half(entry, order)) {
        order.unpaid.get_or_insert_default().removed_late = Some(*item);
    }
    Ok(())
}

/// Marks an unpaid order that somebody else than its buyer is about to cancel, so that it does not count against them.
pub(crate) fn excuse(tx: &mut Tx, mut order: Order) -> Order {
    if tx.has(Feature::Picks) && matches!(order.status, Status::Reserved | Status::Paying) {
        order.unpaid.get_or_insert_default().is_excused = Some(true);
        table::put_internal_change(tx, &order);
    }
    order
}

fn is_in_second_half(entry: &Entry, order: &Order) -> bool {
    order.hold_expires_at.since_ms(entry.now) <= order.hold_expires_at.since_ms(order.created_at) / 2
}

/// Those of these items that nobody else could buy while the order held them.
fn sold_out_items<'a>(
    tx: &mut Tx,
    order: &Order,
    skus: impl IntoIterator<Item = &'a str>,
) -> Result<Vec<u16>, FatalError> {
    let mut items = Vec::new();
    for sku in skus {
        // Nobody could have bought an item that is taken down.
        if let Some((drop, item)) = drops::sold_out_variant(tx, order.drop_id, sku)?
            && (drop.item_terms().is_empty() || !drops::is_item_stopped(tx, &drop, sku)?)
        {
            items.push(item);
        }
    }
    Ok(items)
}

/// Counts an order that has kept these items from others. From the second one on, the account waits as long as a hold
/// lasts, and twice as long each further time.
fn record_lapse(tx: &mut Tx, entry: &Entry, order: &Order, mut items: Vec<u16>) -> Result<(), FatalError> {
    let Some(item) = items.pop() else { return Ok(()) };
    let Some(drop) = drops::get_cached(tx, order.drop_id)?.filter(|drop| drop.phase == Phase::Live) else {
        return Ok(());
    };
    if !is_recorded(tx, order.buyer_id)? {
        return Ok(());
    }
    let more_items = Some(items).filter(|items| !items.is_empty());
    let mut conduct = get(tx, order.buyer_id)?;
    let earlier = conduct.lapses.iter().position(|lapses| lapses.drop_id == drop.id);
    let count = match earlier.map(|index| conduct.lapses.remove(index)) {
        Some(earlier) if earlier.order_id == Some(order.id) => earlier.count,
        Some(earlier) => earlier.count.saturating_add(1),
        None => 1,
    };
    let wait_ms = match count.checked_sub(FREE_LAPSES + 1) {
        Some(doublings) => drop.hold_ms.saturating_mul(2_u64.saturating_pow(doublings)).min(WAIT_MAX_MS),
        None => 0,
    };
    let waits_until = entry.now.after_ms(wait_ms);
    if conduct.lapses.len() == DROPS_MAX {
        conduct.lapses.remove(0);
    }
    let order_id = drop.has_cart().then_some(order.id);
    conduct.lapses.push(Lapses { drop_id: drop.id, count, item, at: entry.now, waits_until, order_id, more_items });
    tx.put(key(order.buyer_id), &conduct);
    if wait_ms > 0 {
        drops::note_wait(tx, &drop, waits_until);
    }
    Ok(())
}

/// For how long the account may not hold units of the drop, if it has to wait.
pub(super) fn wait_ms(
    view: &dyn View,
    entry: &Entry,
    drop: &Drop,
    account: AccountId,
) -> Result<Option<u64>, FatalError> {
    Ok(running_wait(view, entry, drop, account)?.map(|lapses| lapses.wait_ms(entry)))
}

/// [`wait_ms`] for further units of an order. A wait that this order has caused does not apply to it: swapping items in a
/// cart never extends a hold.
pub(super) fn wait_ms_to_add(
    view: &dyn View,
    entry: &Entry,
    drop: &Drop,
    order: &Order,
) -> Result<Option<u64>, FatalError> {
    let wait = running_wait(view, entry, drop, order.buyer_id)?.filter(|lapses| lapses.order_id != Some(order.id));
    Ok(wait.map(|lapses| lapses.wait_ms(entry)))
}

fn running_wait(view: &dyn View, entry: &Entry, drop: &Drop, account: AccountId) -> Result<Option<Lapses>, FatalError> {
    if drop.waits_end_at.is_none_or(|end| end <= entry.now) {
        return Ok(None);
    }
    Ok(lapses(view, account, drop.id)?.filter(|lapses| lapses.waits_until > entry.now))
}

/// [`wait_ms`] for an offer before state version 6. A waiter who has let go of units of this item since they joined gets none
/// either, even with a wait of 0. Otherwise an account could prolong its hold by queueing for its own units.
pub(super) fn wait_ms_of_waiter(
    view: &dyn View,
    entry: &Entry,
    drop: &Drop,
    account: AccountId,
    item: u16,
    joined_at: Timestamp,
) -> Result<Option<u64>, FatalError> {
    let prevents_offer = |last: &Lapses| last.waits_until > entry.now || (last.was_of(item) && last.at >= joined_at);
    Ok(lapses(view, account, drop.id)?.filter(prevents_offer).map(|lapses| lapses.wait_ms(entry)))
}

/// Counts a declined payment for [`DECLINES_PER_HOUR`].
pub(crate) fn record_decline(tx: &mut Tx, entry: &Entry, account: AccountId) -> Result<(), FatalError> {
    if is_recorded(tx, account)? {
        let mut conduct = get(tx, account)?;
        if conduct.declines.len() == DECLINES_PER_HOUR {
            conduct.declines.remove(0);
        }
        conduct.declines.push(entry.now);
        tx.put(key(account), &conduct);
    }
    Ok(())
}

/// How long the account has to wait for its next payment, in milliseconds, if it has had too many declines.
pub fn wait_after_declines(view: &dyn View, account: AccountId, now: Timestamp) -> Result<Option<u64>, FatalError> {
    let declines = get(view, account)?.declines;
    let end = declines.first().filter(|_| declines.len() == DECLINES_PER_HOUR).map(|first| first.after_ms(HOUR_MS));
    Ok(end.filter(|end| *end > now).map(|end| end.since_ms(now)))
}

/// Whether a payment of the account was declined within the last hour.
pub fn had_recent_decline(view: &dyn View, account: AccountId, now: Timestamp) -> Result<bool, FatalError> {
    Ok(get(view, account)?.declines.last().is_some_and(|last| last.after_ms(HOUR_MS) > now))
}

/// Lets waits end when they would have, although the time is set back.
pub(crate) fn rewind_conduct(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    transaction::visit_rows(tx, keys::CONDUCT, "the conduct of an account", |tx, row, mut conduct: Conduct| {
        let times = conduct.lapses.iter_mut().flat_map(|lapses| [&mut lapses.at, &mut lapses.waits_until]);
        let mut has_changed = false;
        for at in times.chain(&mut conduct.declines).filter(|at| **at > rewind.to) {
            *at = rewind.past(*at);
            has_changed = true;
        }
        if has_changed {
            conduct.declines.sort();
            tx.put(row, &conduct);
        }
    })
}

/// Forgets what the earlier user of an account has done.
pub(crate) fn record_hand_over(tx: &mut Tx, entry: &Entry, before: &accounts::Account) -> Result<(), FatalError> {
    if Feature::HandOver.is_active(tx)? {
        let hand_over = HandOver { index: entry.index, was_confirmed: before.email_verified_at.is_some() };
        tx.put(key(before.id), &Conduct { hand_over: Some(hand_over), ..Conduct::default() });
    }
    Ok(())
}

/// Whether somebody else than the present user of its account may have placed an order. That is not assumed of a paid one
/// whose receipt went to a confirmed address.
pub(crate) fn may_be_of_stranger(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    let Some(HandOver { index, was_confirmed }) = get(view, order.buyer_id)?.hand_over else { return Ok(false) };
    Ok(order.placed_index <= index && !(was_confirmed && order.status == Status::Confirmed))
}

/// Deletes the row of a closed account, if `limit` allows it, and returns the number of deleted rows.
pub(crate) fn forget(tx: &mut Tx, _: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    tx.delete_rows(&key(account), limit)
}

#[cfg(test)]
mod tests;
