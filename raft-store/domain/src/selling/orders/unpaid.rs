//! What an order counts against until it is paid: its sources, and its buyer's drops of one creator.
//!
//! A drop's limit bounds what a buyer holds in it. A creator who opens twenty drops at once needs a bound on the drops, too.

use minicbor::{Decode, Encode};

use super::Order;
use crate::foundation::transaction::Tx;
use crate::selling::claims::{self, HoldChange, PayingCard, Sources};
use crate::selling::drops::{self, Drop};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{AccountId, DropId, Entry, FatalError, Feature, Timestamp, View};

/// In how many of a creator's drops with a limit a buyer may have unpaid orders.
pub const UNPAID_DROPS_MAX: u32 = 5;

/// Kept by an order while it is reserved or being paid.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Unpaid {
    #[n(0)]
    pub sources: Option<Sources>,
    /// Whether it counts for [`UNPAID_DROPS_MAX`].
    #[n(1)]
    pub is_of_limited_drop: bool,
    /// A sold-out item that was removed in the second half of the hold.
    #[n(2)]
    pub removed_late: Option<u16>,
    /// Present if somebody other than the buyer has cancelled the order.
    #[n(3)]
    pub is_excused: Option<bool>,
    /// Present if a waitlist has offered any of its units, in a drop with pickup.
    #[n(4)]
    pub is_offer: Option<bool>,
    /// What it has added to the [delay](claims::SourceUsage::delay) of its sources so far.
    #[n(5)]
    pub delay: Option<u64>,
    /// Present once an outage has interrupted the hold.
    #[n(6)]
    pub returned_time: Option<ReturnedTime>,
    /// Present while it is being paid with a card, if it counts against a network.
    #[n(7)]
    pub card: Option<PayingCard>,
    /// Present once the seller has extended the hold for her own checkout.
    #[n(8)]
    pub was_extended: Option<bool>,
}

/// What a hold has got back after outages.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct ReturnedTime {
    #[n(0)]
    pub ms: u64,
    /// The end of the last outage that is included.
    #[n(1)]
    pub counted_until: Timestamp,
}

/// The number of a buyer's unpaid orders in one drop. The buyer has a row for each creator, with a list of these.
#[derive(Encode, Decode)]
struct UnpaidDrop {
    #[n(0)]
    drop_id: DropId,
    #[n(1)]
    orders: u32,
}

/// The drops of one creator in which a buyer has unpaid orders.
struct BuyerRow {
    key: [u8; 33],
    drops: Vec<UnpaidDrop>,
}

impl BuyerRow {
    fn read(view: &dyn View, buyer: AccountId, creator: AccountId) -> Result<Self, FatalError> {
        let key = keys::of_ids(keys::UNPAID_DROPS, buyer.bytes(), creator.bytes());
        let drops = rows::read_row(view, &key, "the drops with unpaid orders")?.unwrap_or_default();
        Ok(BuyerRow { key, drops })
    }

    fn find(&mut self, drop_id: DropId) -> Option<&mut UnpaidDrop> {
        self.drops.iter_mut().find(|unpaid| unpaid.drop_id == drop_id)
    }

    fn store(&self, tx: &mut Tx) {
        if self.drops.is_empty() {
            tx.delete(self.key);
        } else {
            tx.put(self.key, &self.drops);
        }
    }
}

/// What a new order may count against. Nothing is changed yet.
pub(super) struct Allowance {
    drop_id: DropId,
    sources: Option<Sources>,
    /// The buyer's row with the new order, if the order counts there.
    row: Option<BuyerRow>,
    /// Whether the order is in one drop too many. If it is made anyway, it does not count in the buyer's row.
    pub has_too_many_drops: bool,
}

impl Allowance {
    pub(super) fn read(tx: &Tx, drop: &Drop, buyer: AccountId, sources: Option<&Sources>) -> Result<Self, FatalError> {
        let sources = Sources::counted(tx, drop, sources);
        let allowance = Allowance { drop_id: drop.id, sources, row: None, has_too_many_drops: false };
        if !tx.has(Feature::UnpaidDropLimit) || drop.per_customer_limit == 0 {
            return Ok(allowance);
        }

        let mut row = BuyerRow::read(tx, buyer, drop.creator_id)?;
        if let Some(unpaid) = row.find(drop.id) {
            unpaid.orders += 1;
        } else if row.drops.len() < UNPAID_DROPS_MAX as usize {
            row.drops.push(UnpaidDrop { drop_id: drop.id, orders: 1 });
        } else {
            return Ok(Allowance { has_too_many_drops: true, ..allowance });
        }
        Ok(Allowance { row: Some(row), ..allowance })
    }

    /// Counts the order, and returns what it keeps.
    pub(super) fn take(self, tx: &mut Tx, units: u32) -> Result<Option<Box<Unpaid>>, FatalError> {
        if self.row.is_none() && self.sources.is_none() {
            return Ok(None);
        }

        if let Some(row) = &self.row {
            row.store(tx);
        }
        if let Some(sources) = self.sources {
            claims::count_hold(tx, self.drop_id, sources, HoldChange::Placed(units))?;
        }

        let unpaid = Unpaid { sources: self.sources, is_of_limited_drop: self.row.is_some(), ..Unpaid::default() };
        Ok(Some(Box::new(unpaid)))
    }
}

impl Order {
    pub(crate) fn sources(&self) -> Option<Sources> {
        self.unpaid.as_ref()?.sources
    }

    /// Whether it is still held and has offered units. Only orders of a drop with pickup know that.
    pub(crate) fn is_unpaid_offer(&self) -> bool {
        self.unpaid.as_ref().is_some_and(|unpaid| unpaid.is_offer.is_some())
    }

    pub(crate) fn returned_time(&self) -> ReturnedTime {
        self.unpaid.as_ref().and_then(|unpaid| unpaid.returned_time).unwrap_or_default()
    }

    /// When the hold ends if no payment is started.
    pub(crate) fn unpaid_hold_end(&self) -> Timestamp {
        self.hold_expires_at.after_ms(self.returned_time().ms)
    }

    /// Whether its unpaid end counts against nobody. A buyer who has met an outage may well have given up.
    pub(super) fn is_blameless(&self) -> bool {
        self.is_excused() || self.returned_time().ms > 0
    }

    /// Whether it is still held, and somebody other than its buyer has cancelled it.
    pub(super) fn is_excused(&self) -> bool {
        self.unpaid.as_ref().is_some_and(|unpaid| unpaid.is_excused.is_some())
    }
}

/// Counts a change of the order's lines against its sources.
pub(super) fn change(tx: &mut Tx, order: &Order, change: HoldChange) -> Result<(), FatalError> {
    let Some(sources) = order.sources() else { return Ok(()) };
    claims::count_hold(tx, order.drop_id, sources, change)
}

/// Counts the age of an order against its sources, if others wait for units that it is about to release: those of the
/// item `sku`, or else all. No time of one order counts twice.
pub(super) fn count_delay(tx: &mut Tx, entry: &Entry, order: &mut Order, sku: Option<&str>) -> Result<(), FatalError> {
    if !tx.has(Feature::SourceLapses) {
        return Ok(());
    }
    if order.sources().is_none() || order.is_blameless() || !keeps_others_waiting(tx, order, sku)? {
        return Ok(());
    }

    let hold_ms = order.hold_expires_at.since_ms(order.created_at).max(1);
    let held_ms = entry.now.since_ms(order.created_at).min(hold_ms);
    let delay = held_ms.saturating_mul(claims::PARTS_PER_HOLD) / hold_ms;

    let unpaid = order.unpaid.get_or_insert_default();
    let counted = unpaid.delay.unwrap_or_default();
    if delay <= counted {
        return Ok(());
    }
    unpaid.delay = Some(delay);
    change(tx, order, HoldChange::Delayed { parts: delay - counted })
}

fn keeps_others_waiting(tx: &mut Tx, order: &Order, sku: Option<&str>) -> Result<bool, FatalError> {
    for line in order.lines() {
        let is_released = sku.is_none_or(|sku| sku == line.sku);
        if is_released && drops::is_awaited(tx, order.drop_id, line.sku)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Stops counting an order whose hold ends, as `HoldChange::Paid`, `HoldChange::Lapsed` or `HoldChange::PutBack`.
pub(super) fn end(tx: &mut Tx, order: &mut Order, how: fn(u32) -> HoldChange) -> Result<(), FatalError> {
    change(tx, order, how(order.units()))?;

    let Some(unpaid) = order.unpaid.take() else { return Ok(()) };
    if !unpaid.is_of_limited_drop {
        return Ok(());
    }
    leave_buyer_row(tx, order)
}

/// Counts a reserved order against the account that is about to get it. Its sources stay, so that signing in frees no share.
pub(super) fn move_to(tx: &mut Tx, drop: &Drop, order: &mut Order, account: AccountId) -> Result<(), FatalError> {
    if !order.unpaid.as_ref().is_some_and(|unpaid| unpaid.is_of_limited_drop) {
        return Ok(());
    }
    leave_buyer_row(tx, order)?;

    let row = Allowance::read(tx, drop, account, None)?.row;
    if let Some(row) = &row {
        row.store(tx);
    }
    order.unpaid.get_or_insert_default().is_of_limited_drop = row.is_some();
    Ok(())
}

fn leave_buyer_row(tx: &mut Tx, order: &Order) -> Result<(), FatalError> {
    let not_counted = || FatalError::new("ending a hold", format!("{} is not counted", order.id));
    let drop = drops::get_cached(tx, order.drop_id)?.ok_or_else(not_counted)?;
    let mut row = BuyerRow::read(tx, order.buyer_id, drop.creator_id)?;
    let counted = row.find(order.drop_id).ok_or_else(not_counted)?;
    counted.orders -= 1;

    row.drops.retain(|unpaid| unpaid.orders > 0);
    row.store(tx);
    Ok(())
}

/// The counted orders of every buyer and drop, for invariant checks.
pub(crate) fn all_unpaid(view: &dyn View) -> Result<Vec<(AccountId, DropId, u32)>, FatalError> {
    let rows = view.scan(&[keys::UNPAID_DROPS], &[keys::UNPAID_DROPS + 1], ScanOrder::Forward, usize::MAX)?;

    let mut all = Vec::new();
    for (key, bytes) in rows {
        let buyer = keys::id_at(&key, 1).ok_or_else(|| FatalError::new("reading unpaid orders", "a short key"))?;
        let drops: Vec<UnpaidDrop> = codec::decode(&bytes, "the drops with unpaid orders")?;
        for unpaid in drops {
            all.push((AccountId::from_bytes(buyer), unpaid.drop_id, unpaid.orders));
        }
    }
    Ok(all)
}
