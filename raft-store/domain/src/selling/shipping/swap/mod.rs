//! A seller swaps units of a paid order for another item of the same price, such as another size. No money moves. Since
//! state version 7 the new item can be the old one, which replaces a damaged unit.

use minicbor::{Decode, Encode};

use super::corrections::{self, own_order};
use super::{CorrectionKind, Rejection, Reply, closed_buyers, table};
use crate::books::payments;
use crate::catalogue::shelf;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, ItemSwap, Phase};
use crate::selling::orders::{self, Event, LINES_MAX, Line, LineSwap, LineUnits, Order, Status};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, OrderId};

/// Swaps units of a line. Those that are still to deliver go first, and further ones have come back from the buyer.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Swap {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub order_id: OrderId,
    #[n(2)]
    pub sku: String,
    #[n(3)]
    pub new_sku: String,
    #[n(4)]
    pub units: u32,
    /// Whether the old units go on sale again. Otherwise they are set aside.
    #[n(5)]
    pub restock: bool,
}

/// Why a swap is rejected, in the order of the checks.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum SwapRefusal {
    /// The buyers of a cancelled drop get their money back.
    #[n(0)]
    DropCancelled,
    #[n(1)]
    UnknownLine,
    /// Zero, or more than the line has left.
    #[n(2)]
    BadUnits {
        #[n(0)]
        left: u32,
    },
    /// The buyer wants money back for these units, not another item.
    #[n(3)]
    Withdrawn,
    /// The drop has no such item. Before state version 7 also for the item of the line.
    #[n(4)]
    UnknownItem,
    #[n(5)]
    ItemUnavailable,
    #[n(6)]
    OtherPrice,
    /// Only one of the two items is shipped.
    #[n(7)]
    OtherShipping,
    /// The order would have more lines than its drop allows, which is one without a cart.
    #[n(8)]
    TooManyLines,
    #[n(9)]
    ProductLimit {
        #[n(0)]
        limit: u32,
    },
    #[n(10)]
    SoldOut {
        #[n(0)]
        available: u64,
    },
    /// The new units would have to be shipped, but the address was deleted, or its buyer has closed their account.
    #[n(11)]
    AddressDeleted,
}

/// Rejects, in this order: `NotFound`, `WrongStatus`, `Swap`, `TooManyCorrections`. Emits `Swapped`, after the events of
/// the drop.
pub(super) fn swap(tx: &mut Tx, entry: &Entry, command: Swap) -> Result<Reply, ApplyError> {
    let Swap { creator_id, order_id, sku, new_sku, units, restock } = command;
    ensure(Feature::Swaps.is_active(tx)?, Rejection::NotFound)?;
    let order = own_order(tx, creator_id, order_id)?;
    ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
    let drop = drops::get_cached(tx, order.drop_id)?.ok_or(Rejection::NotFound)?;
    require(drop.phase != Phase::Cancelled, SwapRefusal::DropCancelled)?;
    let line = swappable_line(tx, &order, &sku, units)?;

    let old_item = drops::item_index(tx, drop.id, Some(&sku))?;
    let old_item =
        old_item.ok_or_else(|| FatalError::new("swapping units", format!("{order_id} has no item {sku}")))?;
    let may_replace = shelf::is_ready(tx)?;
    let new_item = drops::item_index(tx, drop.id, Some(&new_sku))?.filter(|item| may_replace || *item != old_item);
    let new_item = new_item.ok_or(Rejection::Swap(SwapRefusal::UnknownItem))?;
    let returned_units = units.saturating_sub(line.undelivered_units());
    let was_delivered = returned_units > 0;
    let item_swap = ItemSwap { buyer_id: order.buyer_id, old_item, new_item, units, restock, was_delivered };
    require(!drops::is_item_stopped_at(tx, &drop, new_item.into())?, SwapRefusal::ItemUnavailable)?;
    require(has_same_price(&drop, &item_swap, &line, order.line(&new_sku)), SwapRefusal::OtherPrice)?;
    let unshipped = |sku: &str| drop.terms_of(sku).and_then(|terms| terms.no_shipping);
    require(unshipped(&sku) == unshipped(&new_sku), SwapRefusal::OtherShipping)?;

    let (new_product_id, _) = drop.product_and_price(new_item.into());
    let returned_earlier =
        order.line(&new_sku).map_or(0, |line| line.delivered_units.saturating_sub(line.units_left()));
    let new_product_sku = shelf::sku_of_item(tx, &drop, new_item.into(), &new_sku)?;
    let line_swap = LineSwap {
        sku: &sku,
        new_sku: &new_sku,
        new_product_id,
        new_product_sku: new_product_sku.as_deref(),
        units,
        returned_units,
        returned_earlier,
    };
    let swapped = order.with_swap(&line_swap);
    let swapped = payments::swap_bill(tx, entry, &drop, &order, swapped)?;
    let swapped = swapped.ok_or(Rejection::Swap(SwapRefusal::OtherPrice))?;
    let returned = [
        LineUnits { sku: sku.clone(), units: returned_units },
        LineUnits { sku: new_sku.clone(), units: returned_earlier },
    ];
    let lines_max = if drop.has_cart() { LINES_MAX } else { 1 };
    require(swapped.lines().count() <= lines_max, SwapRefusal::TooManyLines)?;
    if let Some(limit) = drop.product_limit(new_item.into()).filter(|_| new_product_id != line.product_id) {
        let bought = drops::product_units_of(tx, &drop, order.buyer_id, new_product_id)?;
        require(bought + units <= limit, SwapRefusal::ProductLimit { limit })?;
    }
    let available = shelf::provide_for_swap(tx, entry, &drop, new_item, units.into())?;
    require(available >= units.into(), SwapRefusal::SoldOut { available })?;
    closed_buyers::forget_recipient(tx, entry, &order)?;
    let is_sent_again = returned_units > 0 && order.shipping.is_some();
    require(!is_sent_again || table::address(tx, &order)?.is_some(), SwapRefusal::AddressDeleted)?;

    let earlier = corrections::corrections(tx, order_id)?;
    corrections::record(tx, entry, order_id, earlier, CorrectionKind::Swap { sku: sku.clone(), new_sku, units })?;
    // No rejections from here on.
    if returned_units + returned_earlier > 0 && order.shipping.is_some() {
        take_back(tx, &order, returned)?;
    }
    drops::swap_items(tx, entry, drop.id, &item_swap)?;
    orders::record_correction(tx, entry, swapped, Event::Swapped);
    Ok(Reply::Corrected)
}

fn require(holds: bool, refusal: SwapRefusal) -> Result<(), ApplyError> {
    ensure(holds, Rejection::Swap(refusal))
}

fn swappable_line<'a>(tx: &Tx, order: &'a Order, sku: &str, units: u32) -> Result<Line<'a>, ApplyError> {
    let line = order.line(sku).ok_or(Rejection::Swap(SwapRefusal::UnknownLine))?;
    let left = line.units_left();
    require((1..=left).contains(&units), SwapRefusal::BadUnits { left })?;
    let is_withdrawn = match payments::unrefunded_withdrawal(order, payments::get(tx, order.id)?.as_ref()) {
        Some(open) => open.iter().any(|named| named.sku == sku),
        None => order.withdrawn_at.is_some(),
    };
    require(!is_withdrawn, SwapRefusal::Withdrawn)?;
    Ok(line)
}

/// Whether the new item costs what was paid, or what the old one costs since a correction. Units can only join a line
/// whose units were bought at their price.
fn has_same_price(drop: &Drop, swap: &ItemSwap, line: &Line, joined: Option<Line>) -> bool {
    let (_, old_price) = drop.product_and_price(swap.old_item.into());
    let (_, new_price) = drop.product_and_price(swap.new_item.into());
    [line.unit_price, old_price].contains(&new_price)
        && joined.is_none_or(|joined| joined.unit_price == line.unit_price)
}

/// Notes which shipments of an order the units have come back from, newest first, so that undoing one of them does not
/// count those again.
fn take_back(tx: &mut Tx, order: &Order, mut returned: [LineUnits; 2]) -> Result<(), FatalError> {
    let mut shipments = table::shipments(tx, order.id)?;
    if !order.counts_delivered_units() {
        // It was shipped before state version 6, when the first shipment stood for the whole order.
        let delivered = order.lines().map(|line| LineUnits { sku: line.sku.to_owned(), units: line.delivered_units });
        let mut lines: Vec<LineUnits> = delivered.collect();
        for shipment in &mut shipments {
            shipment.lines = Some(std::mem::take(&mut lines));
        }
    }

    let keeps_history = tx.has(Feature::Parcels);
    for shipment in shipments.iter_mut().rev() {
        let mut lines = shipment.delivered_lines().to_vec();
        for line in &mut lines {
            for left in returned.iter_mut().filter(|left| left.sku == line.sku) {
                let taken = left.units.min(line.units);
                line.units -= taken;
                left.units -= taken;
            }
        }
        lines.retain(|line| line.units > 0);

        if lines == shipment.delivered_lines() {
            continue;
        }
        if keeps_history {
            shipment.kept_lines = Some(lines);
        } else {
            shipment.lines = Some(lines);
        }
    }
    table::put_shipments(tx, order.id, shipments);
    Ok(())
}

#[cfg(test)]
mod tests;
