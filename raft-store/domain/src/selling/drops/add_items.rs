//! Adding items to a drop.

use std::collections::BTreeSet;

use super::hold::{event_items, reset_stock_alerts};
use super::schedule::items_are_well_formed;
use super::{
    AddItems, ChangeKind, Drop, Event, ITEMS_MAX, ItemTerms, Phase, Rejection, Reply, Stage, early, item_terms, ledger,
    of_creator, table,
};
use crate::books::connect;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, Feature};

/// Appends items to a drop that has not ended. The old ones keep their indices, which waitlists, entrants and the
/// ledger refer to. Products that are drafts are published.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `BadField`, `TooManyItems`, `SkuTaken`, `ItemLimit`, those of
/// [`item_terms::check`], `connect::Inactive`, `BadEarlyAccess`. Emits `Edited`, and `Restocked` if the new units
/// can be bought at once; before state version 6 only if it was sold out.
pub(super) fn add_items(tx: &mut Tx, entry: &Entry, command: AddItems) -> Result<Reply, ApplyError> {
    let AddItems { drop_id, creator_id, items, mut terms, seller_terms, .. } = command;
    let before = of_creator(tx, drop_id, creator_id)?;
    let is_over = before.stage() == Stage::Ended || before.ends_at <= entry.now;
    ensure(!is_over, Rejection::WrongStatus { status: before.status() })?;
    let is_well_formed = Feature::Carts.is_active(tx)?
        && items_are_well_formed(tx, &items)?
        && item_terms::are_for(&terms, items.iter().map(|item| item.sku.as_str()))
        && terms.iter().all(ItemTerms::is_valid);
    ensure(is_well_formed, Rejection::BadField)?;
    if !tx.has(Feature::Bills) {
        item_terms::forget_tax_classes(&mut terms);
    }

    let mut stock = table::stock(tx, drop_id)?;
    let first = stock.0.len();
    ensure(first + items.len() <= ITEMS_MAX, Rejection::TooManyItems)?;
    let mut drop = Drop { version: entry.index, ..before.clone() };
    fit_to(drop.item_terms_mut(&stock), &mut terms)?;
    let drafts = item_terms::check(tx, &drop, &terms, before.product_ids())?;
    drop.item_terms_mut(&stock).extend(terms);
    stock.0.extend(items.into_iter().map(|item| drop.new_item(item.sku, item.stock)));
    if drop.is_paid() && !before.is_paid() {
        drop.settlement = connect::settlement(tx, creator_id, seller_terms)?;
    }
    if let Some(main_id) = drop.main_drop_id {
        let main = early::get_linked(tx, main_id)?;
        early::extend_main(tx, entry, &main, (&drop, &stock), first)?;
    }
    // No rejections from here on.
    item_terms::publish(tx, entry, &drop, &drafts)?;
    item_terms::remember_tax_classes(tx, entry, Some(&before), &drop)?;
    table::put(tx, &drop, Some(&before));
    table::put_stock(tx, drop_id, &stock);
    for (index, item) in stock.0.iter().enumerate().skip(first) {
        ledger::record(tx, entry, &drop, ChangeKind::Stocked, index as u16, item.stock, None);
    }
    early::emit_edited(tx, &drop, Some(stock.0[first..].to_vec()));
    let has_new_units = stock.0[first..].iter().any(|item| item.available > 0);
    // `reset_stock_alerts` emits this event for a drop that was sold out.
    let is_selling = drop.phase == Phase::Live && !drop.sold_out && !drop.awaits_draw();
    if has_new_units && is_selling && Feature::PublicationNews.is_active(tx)? {
        tx.emit(Event::Restocked { drop_id, creator_id, items: event_items(tx, &stock.0) });
    }
    super::reconsider_shares(tx, drop_id)?;
    reset_stock_alerts(tx, entry, &drop, drop.for_sale(&stock))?;
    Ok(Reply::Changed(table::get(tx, drop_id)?.unwrap_or(drop), stock))
}

/// Gives new items the limits that their products have. A product cannot get one later, since its units were not
/// counted.
///
/// Rejects: `SkuTaken`, `ItemLimit`.
fn fit_to(old: &[ItemTerms], new: &mut [ItemTerms]) -> Result<(), ApplyError> {
    let skus: BTreeSet<&str> = old.iter().map(|terms| terms.sku.as_str()).collect();
    let limits = item_terms::limits(old);
    for (item, terms) in (0..).zip(new) {
        ensure(!skus.contains(terms.sku.as_str()), Rejection::SkuTaken { item })?;
        if let Some(&limit) = limits.get(&terms.product_id) {
            ensure(terms.product_limit.is_none() || terms.product_limit == limit, Rejection::ItemLimit { item })?;
            terms.product_limit = limit;
        }
    }
    Ok(())
}
