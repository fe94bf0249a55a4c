//! "Today", the studio's start page: what needs doing, the drops that are live or scheduled, and revenue.

mod featured;
mod figures;
mod packing;
mod tasks;

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::drops::{DropStage, DropStatus};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;
use livedrop_translations::t;
use serde::Deserialize;

use super::drop_row::DropRow;
use super::orders::recent::RecentOrders;
use super::shipping::pickups;
use super::standing::SellerNotices;
use super::{link_sale, revenue, shelf};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use featured::Featured;
use figures::Figures;
use packing::Packing;
use tasks::{Progress, Step, Task};

/// How many live drops are shown, and how many scheduled ones.
const DROPS_PER_STAGE: u32 = 3;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct OverviewParams {
    period: String,
    /// A currency, followed by `-test` for test money.
    funds: String,
}

#[derive(Template)]
#[template(path = "studio/overview.html")]
struct OverviewPage {
    frame: Frame,
    standing: SellerNotices,
    /// Empty once the creator has got started.
    checklist: Vec<Step>,
    packing: Option<Packing>,
    tasks: Vec<Task>,
    featured: Option<Featured>,
    /// What can wait, and so follows the drops.
    suggestions: Vec<Task>,
    /// Absent until the first order.
    figures: Option<Figures>,
    /// The other drops that are live or scheduled.
    rows: Vec<DropRow>,
    orders: Option<RecentOrders>,
}

impl OverviewPage {
    /// The steps that are done make room for the first drop.
    fn shown_steps(&self) -> Vec<&Step> {
        self.checklist.iter().filter(|step| !step.is_done || self.featured.is_none()).collect()
    }

    fn steps_done(&self) -> usize {
        self.checklist.iter().filter(|step| step.is_done).count()
    }
}

/// The newest drops in a stage, followed by the public ones that sales by link would push off the page.
async fn drops_in(context: &RequestContext, stage: DropStage) -> Result<Vec<Drop>, PageError> {
    let query = OwnDrops::builder().status(stage).limit(DROPS_PER_STAGE).build();
    let newest = context.api().get(op::ListOwnDrops::new().with_query(query)).await?;

    let mut drops = newest.items;
    if newest.has_more && drops.iter().any(Drop::is_unlisted) {
        let mut public = super::open_drops::newest_public(context, Some(stage), DROPS_PER_STAGE).await?;
        public.retain(|drop| drops.iter().all(|known| known.id != drop.id));
        drops.extend(public);
    }
    Ok(drops)
}

pub async fn show(context: RequestContext, Query(params): Query<OverviewParams>) -> Result<Page, PageError> {
    let account = context.require_creator()?;
    let (standing, (period, summary), progress, live, scheduled) = tokio::try_join!(
        SellerNotices::load(&context),
        revenue::until_today(&context, &params.period),
        Progress::load(&context, &account.id),
        drops_in(&context, DropStage::Live),
        drops_in(&context, DropStage::Upcoming),
    )?;
    // While the cluster is being upgraded there are no counts, and a creator with a drop may have orders.
    let has_orders = summary.as_ref().map_or(progress.has_drops(), |summary| summary.counts.all > 0);
    let checklist = if has_orders { Vec::new() } else { progress.checklist() };

    let mut tasks = summary.as_ref().map(|summary| tasks::about_orders(&summary.counts)).unwrap_or_default();
    if let Some(summary) = &summary {
        tasks.extend(tasks::about_addresses(&context, summary.counts.to_ship).await);
    }
    if has_orders {
        let due = pickups::to_do(&context).await?;
        tasks.extend(due.into_iter().map(Task::of_pickup));
    }
    tasks.extend(pickups::fully_booked(&live, context.now()).into_iter().map(Task::of_pickup));
    if checklist.is_empty() {
        tasks.extend(progress.tasks());
    }
    if shelf::has_counts_to_check(&context).await? {
        tasks.push(Task::new("shelf", t("shelf-check-counts"), "/studio/products?place=check"));
    }

    let mut suggestions = Vec::new();
    if standing.is_approved() {
        suggestions.push(Task::new("link", t("link-sale-title"), link_sale::PATH));
    }
    if let Some(newest) = &progress.newest_drop {
        let url = format!("/studio/drops/new?from={}", newest.id);
        let repeat = Task { detail: Some(newest.name().to_owned()), ..Task::new("calendar", t("rerun-action"), &url) };
        match newest.status {
            DropStatus::Ended => tasks.push(repeat),
            DropStatus::Upcoming | DropStatus::Cancelled => {}
            // Its next run would open at once, beside it.
            DropStatus::Live | DropStatus::Paused if newest.ends_at.is_none() => {}
            _ => suggestions.push(repeat),
        }
    }
    if has_orders {
        suggestions.extend(tasks::about_receipts(&context).await);
    }
    if context.has_unread() {
        suggestions.push(Task::new("bell", t("task-unread"), "/inbox"));
    }
    if !progress.has_second_factor {
        suggestions.push(Task::new("lock", t("task-second-factor"), "/settings/sign-in"));
    }

    let mut open = [live, scheduled].concat();
    open.retain(|drop| drop.main_drop_id.is_none());
    let position = open.iter().position(|drop| !drop.is_unlisted());
    let first_listed = position.map(|index| open.remove(index));
    let featured = match first_listed.as_ref().or(progress.newest_drop.as_ref()) {
        Some(drop) => Some(Featured::load(&context, drop, &progress.look).await?),
        None => None,
    };
    let rows = DropRow::load_all(&context, &open).await?;

    let mut page = OverviewPage {
        frame: context.frame(),
        standing,
        checklist,
        packing: None,
        tasks,
        featured,
        suggestions,
        figures: None,
        rows,
        orders: None,
    };
    if let Some(summary) = &summary
        && has_orders
    {
        page.packing = Packing::load(&context, summary.counts.to_ship).await?;
        page.figures = Some(Figures::load(&context, summary, &period, &params.funds).await?);
        page.orders = Some(RecentOrders::of_all_drops(&context).await?);
    }
    Page::render(&page)
}
