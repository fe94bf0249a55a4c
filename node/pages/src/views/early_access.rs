//! A drop and its linked early access, shown as one.

use std::collections::HashMap;

use jiff::Timestamp;
use livedrop_proto::rest::drops::{DropStats, DropStatus, ReadDrop};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::{Consistency, Money};

use crate::api::ApiClient;
use crate::drop_page::load_drop;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::DropView;

/// The view of a drop with the units of its early access, from the result of [`load_stats`].
pub fn view(drop: &Drop, stats: Option<&DropStats>, now: Timestamp) -> DropView {
    let mut view = DropView::new(drop, now);
    if let Some(stats) = stats.filter(|_| drop.early_drop_id.is_some()) {
        view.items.clone_from(&stats.items);
    }
    view
}

/// A drop as buyers can expect it: with the units that its early access has not sold yet.
pub fn with_early_units(mut drop: Drop) -> Drop {
    if drop.early_units.is_empty() {
        return drop;
    }
    let early: HashMap<&str, u64> = drop.early_units.iter().map(|early| (early.sku.as_str(), early.units)).collect();
    for item in &mut drop.items {
        let units = early.get(item.sku.as_str()).copied().unwrap_or_default();
        item.stock += units;
        item.available += units;
    }
    if let Some(summary) = &mut drop.item_summary {
        summary.available += early.values().sum::<u64>();
    }
    drop
}

/// A drop with the units that are reserved or sold in its early access. Without them, a piece that has gone there would
/// look as if it had been withdrawn. If early access cannot be read, the drop is shown alone.
pub async fn with_early_orders(api: &ApiClient, mut drop: Drop) -> Drop {
    let Some(early_id) = drop.early_drop_id.clone().filter(|_| !drop.is_timed_edition()) else { return drop };
    let read = op::ReadDrop::new(&early_id).with_query(ReadDrop::new(Some(Consistency::Local)));
    let Ok(early) = api.get(read).await else { return drop };
    let parts: HashMap<&str, _> = early.items.iter().map(|part| (part.sku.as_str(), part)).collect();
    for item in &mut drop.items {
        if let Some(part) = parts.get(item.sku.as_str()) {
            item.stock += part.held + part.sold;
            item.held += part.held;
            item.sold += part.sold;
        }
    }
    drop
}

/// The statistics of a drop, including its early access. `waiting_per_item` is that of the drop itself.
pub async fn load_stats(
    context: &RequestContext,
    drop: &Drop,
    consistency: Option<Consistency>,
) -> Result<DropStats, PageError> {
    let read = |id: &str| op::ReadDetailedStats::new(id).with_query(ReadDrop::new(consistency));
    let mut stats = context.api().get(read(&drop.id)).await?;
    if let Some(early_id) = &drop.early_drop_id {
        add(&mut stats, context.api().get(read(early_id)).await?);
    }
    Ok(stats)
}

/// The main drop has every variant of its early access, and the same currency.
fn add(sum: &mut DropStats, early: DropStats) {
    let others: HashMap<&str, _> = early.items.iter().map(|other| (other.sku.as_str(), other)).collect();
    for item in &mut sum.items {
        if let Some(other) = others.get(item.sku.as_str()) {
            item.stock += other.stock;
            item.available += other.available;
            item.held += other.held;
            item.sold += other.sold;
        }
    }
    sum.waiting += early.waiting;
    sum.confirmed_orders += early.confirmed_orders;
    sum.failed_orders += early.failed_orders;
    sum.expired_orders += early.expired_orders;
    sum.cancelled_orders += early.cancelled_orders;
    sum.refunded_orders += early.refunded_orders;
    sum.confirmed_units += early.confirmed_units;
    sum.refunded_units += early.refunded_units;
    add_amounts(&mut sum.revenue, &early.revenue);
    add_amounts(&mut sum.refunded, &early.refunded);
    let ended = sum.confirmed_orders + sum.failed_orders + sum.expired_orders + sum.cancelled_orders;
    sum.hold_conversion = (ended > 0).then(|| sum.confirmed_orders as f64 / ended as f64);
    // Charts add up entries of the same minute.
    sum.per_minute.extend(early.per_minute);
}

fn add_amounts(sums: &mut [Money], amounts: &[Money]) {
    for (sum, other) in sums.iter_mut().zip(amounts) {
        sum.amount += other.amount;
    }
}

/// The main drop that the link of an early access leads on to, once that is over and the main drop has opened.
pub async fn opened_main_drop(context: &RequestContext, drop: &Drop) -> Option<String> {
    let is_over = matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled);
    let main = load_drop(context, drop.main_drop_id.as_deref().filter(|_| is_over)?).await.ok()?;
    (!matches!(main.status, DropStatus::Upcoming | DropStatus::Cancelled)).then_some(main.id)
}
