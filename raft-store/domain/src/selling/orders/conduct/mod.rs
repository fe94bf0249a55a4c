//! What is remembered about an account against unpaid holds and card testing.
//!
//! Only lapses, declines and a hand-over write the row. A purchase reads it only while its drop says that somebody has to wait.

mod version_5;

use minicbor::{Decode, Encode};

use super::{Order, Status, table};
use crate::foundation::transaction::{self, Tx};
use crate::people::accounts;
use crate::selling::drops::{self, Drop, Phase};
use crate::storage::{keys, rows};
use crate::values::time::Rewind;
use crate::{AccountId, DropId, Entry, FatalError, Feature, HOUR_MS, OrderId, Timestamp, View};

/// The number of declined payments within an hour after which an account has to wait.
pub const DECLINES_PER_HOUR: usize = 10;
/// The number of lapses that cause no wait, because people cancel once to change a size.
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
    /// The order of the latest one, in a drop with a cart.
    #[n(5)]
    order_id: Option<OrderId>,
    /// The other variants of that order that were sold out, if there are any.
    #[n(6)]
    more_items: Option<Vec<u16>>,
}

impl Lapses {
    /// For how long the account still has to wait.
    fn wait_ms(&self, entry: &Entry) -> u64 {
        self.waits_until.since_ms(entry.now)
    }
}

fn key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::CONDUCT, account.bytes())
}

fn get(view: &dyn View, account: AccountId) -> Result<Conduct, FatalError> {
    Ok(rows::read_row(view, &key(account), "the conduct of an account")?.unwrap_or_default())
}

fn lapses(view: &dyn View, account: AccountId, drop_id: DropId) -> Result<Option<Lapses>, FatalError> {
    Ok(get(view, account)?.lapses.into_iter().find(|lapses| lapses.drop_id == drop_id))
}

/// Counts an order whose units are about to be released unpaid, if it has kept others from buying for long.
pub(super) fn record_unpaid_end(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<(), FatalError> {
    if !tx.has(Feature::LateLapses) {
        return version_5::record_unpaid_end(tx, entry, order);
    }

    let items = items_kept_for_long(tx, entry, order)?;
    record_lapse(tx, entry, order, items)
}

/// Whether an order whose units are about to be released unpaid counts against its sources, as it does against its buyer.
pub(super) fn is_lapse_of_sources(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<bool, FatalError> {
    if !tx.has(Feature::SourceLapses) {
        return Ok(true);
    }
    Ok(order.sources().is_some() && !items_kept_for_long(tx, entry, order)?.is_empty())
}

/// The sold-out items that an order has kept into the second half of its hold. With any, its unpaid end is a lapse.
fn items_kept_for_long(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<Vec<u16>, FatalError> {
    if order.is_blameless() || !is_in_second_half(entry, order) {
        return Ok(Vec::new());
    }

    let mut items = sold_out_items(tx, order)?;
    if let Some(unpaid) = &order.unpaid
        && let Some(item) = unpaid.removed_late
    {
        items.push(item);
    }
    Ok(items)
}

/// Notes that units of a line are about to be released. If they were held for long, they still count when the order ends
/// unpaid. Without that, a buyer could move units from one hold to the next and never have to wait.
pub(super) fn record_removal(tx: &mut Tx, entry: &Entry, order: &mut Order, sku: &str) -> Result<(), FatalError> {
    if !tx.has(Feature::LateLapses) {
        return version_5::record_removal(tx, entry, order, sku);
    }

    let Some(item) = sold_out_item(tx, order.drop_id, sku)? else { return Ok(()) };
    if is_in_second_half(entry, order) {
        order.unpaid.get_or_insert_default().removed_late = Some(item);
    }
    Ok(())
}

/// Marks an unpaid order that somebody other than its buyer is about to cancel, so that it does not count against them.
pub(crate) fn excuse(tx: &mut Tx, mut order: Order) -> Order {
    if !tx.has(Feature::ExcusedHolds) {
        return order;
    }

    if matches!(order.status, Status::Reserved | Status::Paying) {
        order.unpaid.get_or_insert_default().is_excused = Some(true);
        table::put_internal_change(tx, &order);
    }
    order
}

fn is_in_second_half(entry: &Entry, order: &Order) -> bool {
    let hold_ms = order.hold_expires_at.since_ms(order.created_at);
    let left_ms = order.hold_expires_at.since_ms(entry.now);
    left_ms <= hold_ms / 2
}

/// The items of an order that it keeps others from buying.
fn sold_out_items(tx: &mut Tx, order: &Order) -> Result<Vec<u16>, FatalError> {
    let mut items = Vec::new();
    for line in order.lines() {
        if let Some(item) = sold_out_item(tx, order.drop_id, line.sku)? {
            items.push(item);
        }
    }
    Ok(items)
}

/// The index of an item, if a hold of its units keeps others from buying it.
fn sold_out_item(tx: &mut Tx, drop_id: DropId, sku: &str) -> Result<Option<u16>, FatalError> {
    let Some((drop, item)) = drops::sold_out_variant(tx, drop_id, sku)? else { return Ok(None) };

    // Nobody could have bought an item that is taken down.
    if !drop.item_terms().is_empty() && drops::is_item_stopped(tx, &drop, sku)? {
        return Ok(None);
    }
    Ok(Some(item))
}

/// Counts an order that has kept these items from others.
fn record_lapse(tx: &mut Tx, entry: &Entry, order: &Order, mut items: Vec<u16>) -> Result<(), FatalError> {
    let Some(item) = items.pop() else { return Ok(()) };
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(()) };
    if drop.phase != Phase::Live {
        return Ok(());
    }
    // A closed account is disabled, and its row must stay deleted.
    if accounts::is_disabled(tx, order.buyer_id)? {
        return Ok(());
    }

    let mut conduct = get(tx, order.buyer_id)?;
    let mut count = 1;
    if let Some(index) = conduct.lapses.iter().position(|lapses| lapses.drop_id == drop.id) {
        let earlier = conduct.lapses.remove(index);
        let is_same_order = earlier.order_id == Some(order.id);
        count = if is_same_order { earlier.count } else { earlier.count.saturating_add(1) };
    }
    let wait_ms = wait_ms_after_lapses(count, drop.hold_ms);
    let waits_until = entry.now.after_ms(wait_ms);

    if conduct.lapses.len() == DROPS_MAX {
        conduct.lapses.remove(0);
    }
    conduct.lapses.push(Lapses {
        drop_id: drop.id,
        count,
        item,
        at: entry.now,
        waits_until,
        order_id: if drop.has_cart() { Some(order.id) } else { None },
        more_items: if items.is_empty() { None } else { Some(items) },
    });
    tx.put(key(order.buyer_id), &conduct);

    if wait_ms > 0 {
        drops::note_wait(tx, &drop, waits_until);
    }
    Ok(())
}

/// After the free lapses, an account waits as long as a hold lasts, and twice as long after each further lapse.
fn wait_ms_after_lapses(count: u32, hold_ms: u64) -> u64 {
    if count <= FREE_LAPSES {
        return 0;
    }

    let doublings = count - FREE_LAPSES - 1;
    hold_ms.saturating_mul(2_u64.saturating_pow(doublings)).min(WAIT_MAX_MS)
}

/// For how long the account may not hold units of the drop, if it has to wait.
pub(super) fn wait_ms(
    view: &dyn View,
    entry: &Entry,
    drop: &Drop,
    account: AccountId,
) -> Result<Option<u64>, FatalError> {
    let Some(lapses) = running_wait(view, entry, drop, account)? else { return Ok(None) };
    Ok(Some(lapses.wait_ms(entry)))
}

/// [`wait_ms`] for further units of an order.
pub(super) fn wait_ms_to_add(
    view: &dyn View,
    entry: &Entry,
    drop: &Drop,
    order: &Order,
) -> Result<Option<u64>, FatalError> {
    let Some(lapses) = running_wait(view, entry, drop, order.buyer_id)? else { return Ok(None) };

    // Swapping items in a cart never extends its hold, so a wait that this order has caused does not apply to it.
    if lapses.order_id == Some(order.id) {
        return Ok(None);
    }
    Ok(Some(lapses.wait_ms(entry)))
}

/// [`wait_ms`] for an offer that becomes a new order.
pub(super) fn wait_ms_of_waiter(
    tx: &Tx,
    entry: &Entry,
    drop: &Drop,
    account: AccountId,
    item: u16,
    joined_at: Timestamp,
) -> Result<Option<u64>, FatalError> {
    if !tx.has(Feature::LateLapses) {
        return version_5::wait_ms_of_waiter(tx, entry, drop, account, item, joined_at);
    }

    wait_ms(tx, entry, drop, account)
}

/// The lapses of an account in the drop, if it still has to wait for them.
fn running_wait(view: &dyn View, entry: &Entry, drop: &Drop, account: AccountId) -> Result<Option<Lapses>, FatalError> {
    // The drop knows when its last wait ends, which saves most purchases a read.
    let does_anybody_wait = drop.waits_end_at.is_some_and(|end| end > entry.now);
    if !does_anybody_wait {
        return Ok(None);
    }

    let Some(lapses) = lapses(view, account, drop.id)? else { return Ok(None) };
    if lapses.waits_until <= entry.now {
        return Ok(None);
    }
    Ok(Some(lapses))
}

/// Counts a declined payment for [`DECLINES_PER_HOUR`].
pub(crate) fn record_decline(tx: &mut Tx, entry: &Entry, account: AccountId) -> Result<(), FatalError> {
    // A closed account is disabled, and its row must stay deleted.
    if accounts::is_disabled(tx, account)? {
        return Ok(());
    }

    let mut conduct = get(tx, account)?;
    if conduct.declines.len() == DECLINES_PER_HOUR {
        conduct.declines.remove(0);
    }
    conduct.declines.push(entry.now);
    tx.put(key(account), &conduct);
    Ok(())
}

/// How long the account has to wait for its next payment, in milliseconds, if it has had too many declines.
pub fn wait_after_declines(view: &dyn View, account: AccountId, now: Timestamp) -> Result<Option<u64>, FatalError> {
    let declines = get(view, account)?.declines;
    if declines.len() != DECLINES_PER_HOUR {
        return Ok(None);
    }

    let waits_until = declines[0].after_ms(HOUR_MS);
    if waits_until <= now {
        return Ok(None);
    }
    Ok(Some(waits_until.since_ms(now)))
}

/// Whether a payment of the account was declined within the last hour.
pub fn had_recent_decline(view: &dyn View, account: AccountId, now: Timestamp) -> Result<bool, FatalError> {
    let declines = get(view, account)?.declines;
    Ok(declines.last().is_some_and(|last| last.after_ms(HOUR_MS) > now))
}

/// Lets waits end when they would have, although the time is set back.
pub(crate) fn rewind_conduct(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    transaction::visit_rows(tx, keys::CONDUCT, "the conduct of an account", |tx, row, mut conduct: Conduct| {
        let lapse_times = conduct.lapses.iter_mut().flat_map(|lapses| [&mut lapses.at, &mut lapses.waits_until]);
        let mut has_changed = false;
        for at in lapse_times.chain(&mut conduct.declines) {
            if *at > rewind.to {
                *at = rewind.past(*at);
                has_changed = true;
            }
        }

        if has_changed {
            conduct.declines.sort();
            tx.put(row, &conduct);
        }
    })
}

/// Forgets what the earlier user of an account has done.
pub(crate) fn record_hand_over(tx: &mut Tx, entry: &Entry, before: &accounts::Account) -> Result<(), FatalError> {
    if !tx.has(Feature::HandOver) {
        return Ok(());
    }

    let hand_over = HandOver { index: entry.index, was_confirmed: before.email_verified_at.is_some() };
    tx.put(key(before.id), &Conduct { hand_over: Some(hand_over), ..Conduct::default() });
    Ok(())
}

/// Whether somebody other than the present user of its account may have placed an order.
pub(crate) fn may_be_of_stranger(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    let Some(hand_over) = get(view, order.buyer_id)?.hand_over else { return Ok(false) };
    if order.placed_index > hand_over.index {
        return Ok(false);
    }

    // A paid order whose receipt went to a confirmed address is taken to belong to the owner of that address.
    let has_confirmed_receipt = hand_over.was_confirmed && order.status == Status::Confirmed;
    Ok(!has_confirmed_receipt)
}

/// Whether a guest has placed the order with nothing but a typed address, whose owner has got the account since.
pub(super) fn is_of_unproven_guest(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    let Some(hand_over) = get(view, order.buyer_id)?.hand_over else { return Ok(false) };
    let is_of_guest = accounts::guest_id(order.buyer_id) == order.buyer_id && order.placed_by.is_none();
    Ok(is_of_guest && !hand_over.was_confirmed && order.placed_index <= hand_over.index)
}

/// Deletes the row of a closed account, if `limit` allows it, and returns the number of deleted rows.
pub(crate) fn forget(tx: &mut Tx, _: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    tx.delete_rows(&key(account), limit)
}

#[cfg(test)]
mod tests;
