//! A drop as the studio's lists show it.

use futures_util::future::try_join_all;
use jiff::tz::TimeZone;
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::models::Drop;
use livedrop_texts::{t, text};

use super::revenue;
use super::wording::drop_name;
use crate::render::format;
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
    /// `Opens 3 March`, or the day on which it opened, and its end while that is to come.
    pub when: String,
    /// How many items it has, if they have their own products or prices.
    pub items: Option<usize>,
    pub sold: u64,
    pub stock: u64,
    pub is_edition: bool,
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

    async fn load(context: &RequestContext, drop: &Drop) -> Result<Self, PageError> {
        let stats = match drop.early_drop_id {
            Some(_) => Some(early_access::load_stats(context, drop, None).await?),
            None => None,
        };
        let view = early_access::view(drop, stats.as_ref(), context.now());
        let summary = revenue::of_drop(context, &drop.id).await?;
        let day_of = |at: &str| format::day(context.now(), &date_of(drop, at));
        let mut when = day_of(&drop.starts_at);
        if view.class() == "upcoming" {
            when = text("drops-opens").with("day", when).to_string();
        }
        if let Some(end) = drop.ends_at.as_deref().filter(|_| view.is_open()) {
            when = format!("{when} · {}", text("drops-ends").with("day", day_of(end)));
        }
        Ok(DropRow {
            id: drop.id.clone(),
            name: drop_name(drop),
            thumbnail: ProductImage::of_drop(drop).url(160),
            state: DropState::of(&view),
            when,
            items: drop.item_summary.as_ref().map(|_| drop.items.len()),
            sold: view.sold(),
            stock: view.stock(),
            is_edition: view.is_edition,
            revenue: summary.map(|summary| revenue::total_of_drop(&summary, &drop.product.price.currency)),
        })
    }
}

/// The day of a time, in the time zone that the drop was scheduled in.
fn date_of(drop: &Drop, at: &str) -> String {
    let zone = drop.time_zone.as_deref().and_then(find_time_zone).unwrap_or(TimeZone::UTC);
    format::parse_time(at).map(|at| at.to_zoned(zone).date().to_string()).unwrap_or_default()
}
