//! What an order tells the counts of its network: how it was paid, or for how long it has kept others waiting in vain.

use super::{Order, table};
use crate::foundation::transaction::Tx;
use crate::selling::claims::{self, BlockedItem, PaidShare, PaidWith, PayingCard, Sources};
use crate::selling::drops;
use crate::{Entry, FatalError, Feature, Timestamp};

/// Whether the share of the order's network depends on the card that pays it.
pub(crate) fn needs_card(tx: &Tx, order: &Order) -> bool {
    tx.has(Feature::PaidShares) && order.sources().is_some_and(|sources| sources.network.is_some())
}

/// Notes the card of a payment that was just created.
pub(crate) fn note_card(tx: &mut Tx, order: &mut Order, card: PayingCard) {
    if !needs_card(tx, order) {
        return;
    }

    order.unpaid.get_or_insert_default().card = Some(card);
    table::put_internal_change(tx, order);
}

/// Counts an order that is about to be confirmed.
pub(super) fn count_payment(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<(), FatalError> {
    if !needs_card(tx, order) {
        return Ok(());
    }
    let Some(unpaid) = &order.unpaid else { return Ok(()) };
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(()) };

    let paid_with = if order.amount().amount == 0 {
        PaidWith::Nothing
    } else {
        unpaid.card.map_or(PaidWith::OtherMethod, PaidWith::Card)
    };
    let sources = Sources { domain: None, ..unpaid.sources.unwrap_or_default() };
    let share = PaidShare { drop_id: drop.id, order_id: order.id, sources, units: order.units() };
    claims::count_payment(tx, entry, &drop, share, paid_with)
}

/// Counts units of a line that are about to be released unpaid, if others wait for them.
pub(super) fn count_blocking(
    tx: &mut Tx,
    entry: &Entry,
    order: &Order,
    sku: &str,
    units: u32,
) -> Result<(), FatalError> {
    let Some(sources) = order.sources() else { return Ok(()) };
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(()) };
    if !claims::limits_blocking(tx, &drop) || order.is_blameless() {
        return Ok(());
    }
    let Some(item) = awaited_item(tx, order, sku)? else { return Ok(()) };

    let held_ms = entry.now.since_ms(order.created_at);
    let unsold = drops::unsold_units(tx, &drop, item)?.max(units.into());
    let ms = held_ms.saturating_mul(units.into()).div_ceil(unsold);
    claims::count_blocking(tx, &drop, sources, BlockedItem { item, ms })
}

/// Until when a payment may hold the order at most, if its network has never paid.
pub(crate) fn latest_hold_end(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<Option<Timestamp>, FatalError> {
    let Some(sources) = order.sources() else { return Ok(None) };
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(None) };
    if !claims::limits_blocking(tx, &drop) {
        return Ok(None);
    }

    let mut ends = Vec::new();
    for line in order.lines() {
        let Some(item) = drops::item_index(tx, order.drop_id, Some(line.sku))? else { continue };
        if drops::is_awaited(tx, order.drop_id, line.sku)? {
            let spare_ms = claims::spare_ms(tx, &drop, sources, item)?;
            ends.extend(spare_ms.map(|ms| order.unpaid_hold_end().after_ms(ms)));
        } else if tx.has(Feature::BoundedPayments) {
            // Somebody may begin to wait in the next moment, and a hold is never shortened.
            let allowance_ms = claims::allowance_ms(tx, &drop, sources, item)?;
            ends.extend(allowance_ms.map(|ms| entry.now.after_ms(ms)));
        }
    }
    Ok(ends.into_iter().min())
}

/// The index of an item of the order, if it has waiters.
fn awaited_item(tx: &mut Tx, order: &Order, sku: &str) -> Result<Option<u16>, FatalError> {
    if !drops::is_awaited(tx, order.drop_id, sku)? {
        return Ok(None);
    }
    drops::item_index(tx, order.drop_id, Some(sku))
}
