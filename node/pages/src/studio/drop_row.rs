//! A drop as the studio's lists show it.

use futures_util::future::try_join_all;
use livedrop_proto::rest::models::Drop;
use livedrop_translations::{t, text};

use super::revenue;
use super::wording::drop_name;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::DropView;
use crate::views::early_access;
use crate::views::product_image::ProductImage;

pub struct DropRow {
    pub id: String,
    pub name: String,
    pub thumbnail: String,
    pub state: DropState,
    pub is_upcoming: bool,
    pub is_unlisted: bool,
    /// Its opening or its end while that is to come, and otherwise the day on which it opened.
    pub when: String,
    /// How many items it has, if they have their own products or prices.
    pub items: Option<usize>,
    pub sold: u64,
    pub held: u64,
    pub stock: u64,
    pub has_total: bool,
    /// Absent while the cluster is being upgraded.
    pub revenue: Option<String>,
}

/// The status of a drop, for a badge.
pub struct DropState {
    pub label: &'static str,
    pub tone: &'static str,
}

impl DropState {
    pub fn of(drop: &DropView) -> Self {
        let (id, tone) = match drop.class() {
            _ if drop.is_taken_down => ("takedown-badge", "bad"),
            "upcoming" => ("state-scheduled", ""),
            "live" => ("state-live", "good"),
            "entering" => ("state-entries-open", "good"),
            "drawing" => ("state-entries-closed", "warning"),
            "paused" => ("state-paused", "warning"),
            "sold-out" if drop.is_all_in_carts => ("drop-all-in-carts", "good"),
            "sold-out" => ("state-sold-out", "good"),
            "cancelled" => ("state-cancelled", "bad"),
            _ => ("state-ended", ""),
        };
        DropState { label: t(id), tone }
    }
}

impl DropRow {
    /// Linked early access has no row: it counts in the row of its main drop.
    pub async fn load_all(context: &RequestContext, drops: &[Drop]) -> Result<Vec<Self>, PageError> {
        let listed = drops.iter().filter(|drop| drop.main_drop_id.is_none());
        try_join_all(listed.map(|drop| DropRow::load(context, drop))).await
    }

    pub async fn load(context: &RequestContext, drop: &Drop) -> Result<Self, PageError> {
        let stats = match drop.early_drop_id {
            Some(_) => Some(early_access::load_stats(context, drop, None).await?),
            None => None,
        };
        let view = early_access::view(drop, stats.as_ref(), context.now());
        let summary = revenue::of_drop(context, &drop.id).await?;

        let clock = context.clock();
        let zone = drop.time_zone.as_deref().unwrap_or_default();
        let is_upcoming = view.class() == "upcoming" && !view.is_taken_down;
        let when = match &drop.ends_at {
            _ if is_upcoming => text("drops-opens").with("day", clock.time_in(&drop.starts_at, zone)).to_string(),
            Some(end) if view.is_open() => text("drops-ends").with("day", clock.day_in(end, zone)).to_string(),
            _ => clock.day_in(&drop.starts_at, zone),
        };

        Ok(DropRow {
            id: drop.id.clone(),
            name: drop_name(drop),
            thumbnail: ProductImage::of_drop(drop).url(160),
            state: DropState::of(&view),
            is_upcoming,
            is_unlisted: drop.is_unlisted(),
            when,
            items: drop.item_summary.as_ref().map(|_| drop.items.len()),
            sold: view.sold(),
            held: view.held(),
            stock: view.stock(),
            has_total: view.has_total(),
            revenue: summary.map(|summary| revenue::total_of_drop(&summary, &drop.product.price.currency)),
        })
    }
}
