//! The studio's start page: what to set up, what needs doing, revenue, and the drops that are live or scheduled.

mod figures;
mod tasks;

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::drops::DropStage;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;
use serde::Deserialize;

use super::drop_row::DropRow;
use super::orders::recent::RecentOrders;
use super::period::Period;
use super::revenue;
use super::shipping::pickups::{self, SlotView};
use super::standing::SellerNotices;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use figures::Figures;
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
    tasks: Vec<Task>,
    /// Today's slots that still wait for buyers.
    pickups: Vec<SlotView>,
    /// Absent until the first order.
    figures: Option<Figures>,
    has_drops: bool,
    rows: Vec<DropRow>,
    orders: Option<RecentOrders>,
}

impl OverviewPage {
    fn steps_done(&self) -> usize {
        self.checklist.iter().filter(|step| step.is_done).count()
    }
}

pub async fn show(context: RequestContext, Query(params): Query<OverviewParams>) -> Result<Page, PageError> {
    let account = context.require_creator()?;
    let period = Period::named(&params.period, context.now());
    let drops = |stage| {
        let query = OwnDrops::builder().status(stage).limit(DROPS_PER_STAGE).build();
        context.api().get(op::ListOwnDrops::new().with_query(query))
    };
    let (standing, summary, progress, live, scheduled) = tokio::try_join!(
        SellerNotices::load(&context),
        revenue::of_period(&context, &period),
        Progress::load(&context, &account.id),
        drops(DropStage::Live),
        drops(DropStage::Upcoming),
    )?;
    // While the cluster is being upgraded there are no counts, and a creator with a drop may have orders.
    let has_orders = summary.as_ref().map_or(progress.has_drops(), |summary| summary.counts.all > 0);
    let checklist = if has_orders { Vec::new() } else { progress.checklist() };
    let mut tasks = summary.as_ref().map(|summary| tasks::about_orders(&summary.counts)).unwrap_or_default();
    tasks.extend(progress.tasks(!checklist.is_empty()));
    let figures = match summary.filter(|_| has_orders) {
        Some(summary) => Some(Figures::load(&context, &summary, &period, &params.funds, progress.followers).await?),
        None => None,
    };
    let rows = DropRow::load_all(&context, &[live.items, scheduled.items].concat()).await?;
    let orders = if figures.is_some() { Some(RecentOrders::of_all_drops(&context).await?) } else { None };
    let pickups = if has_orders { pickups::to_do(&context).await? } else { Vec::new() };
    let has_drops = progress.has_drops();
    Page::render(&OverviewPage {
        frame: context.frame(),
        standing,
        checklist,
        tasks,
        pickups,
        figures,
        has_drops,
        rows,
        orders,
    })
}
