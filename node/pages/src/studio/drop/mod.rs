//! The page on which a creator watches a drop. Its forms are pages of their own, which keeps it small.

pub mod blocked;
mod board;
pub mod delay;
mod heading;
pub mod items;
pub mod live;
mod numbers;
pub mod share;
pub mod status;
pub mod unchecked;

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::Time;
use livedrop_proto::rest::drop_defaults;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::messaging::AlertCounts;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::reach::ReachQuery;
use livedrop_translations::{t, text};
use serde::Deserialize;

use super::open_drops::OpenDrop;
use super::orders::recent::{OldOrderParams, RecentOrders};
use super::wording::{drop_name, drop_price, duration, item_details};
use crate::drop_page::TileShape;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::DropView;
use crate::views::link_sale;
use board::{Board, Filter};
use heading::Heading;
use numbers::{Numbers, Sales, SalesChart};

/// How many unlinked early access drops are named.
const EARLY_DROPS_MAX: usize = 2;

/// What has just happened, and which items are shown.
#[derive(Deserialize)]
pub struct DropParams {
    created: Option<String>,
    saved: Option<String>,
    /// A form was submitted whose items are in this drop already.
    published: Option<String>,
    /// The drop was saved, but perhaps not the new description of one of its products.
    undescribed: Option<String>,
    #[serde(default)]
    show: String,
}

#[derive(Template)]
#[template(path = "studio/drop.html")]
struct DropPage {
    frame: Frame,
    id: String,
    name: String,
    feedback: Option<&'static str>,
    /// The list of paid orders, right after the rates were corrected.
    uncorrected_url: Option<String>,
    /// Why its draw did not take place, as the API names it.
    draw_failure: Option<String>,
    /// Says which followers its emails miss.
    reach: Option<String>,
    heading: Heading,
    blocked: Vec<blocked::Row>,
    numbers: Numbers,
    board: Board,
    search: Option<items::table::Search>,
    photo_shape: TileShape,
    board_filter: &'static str,
    chart: SalesChart,
    orders: RecentOrders,
    /// Absent if there is nothing to share.
    link: Option<String>,
    /// Labels and values.
    facts: Vec<(&'static str, String)>,
    /// The linked early access, or the main drop if this is one.
    early_id: Option<String>,
    /// The last drop that has taken its unsold units.
    rerun_id: Option<String>,
    main_id: Option<String>,
    /// Early access to the same product that is not linked to a drop. It goes on when this one is cancelled.
    unlinked: Vec<OpenDrop>,
    /// For a protected drop: how many of its newest orders were paid with a card that could not be checked.
    unchecked_cards: Option<usize>,
    is_open: bool,
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(old): Query<OldOrderParams>,
    Query(params): Query<DropParams>,
) -> Result<Page, PageError> {
    if let Some(redirect) = old.redirect(&id) {
        return Ok(redirect);
    }
    let drop = load_own(&context, &id).await?;
    let view = DropView::new(&drop, context.now());
    let filter = Filter::named(&params.show);
    let (sales, alerts, reach, orders, unlinked, link, unchecked_cards) = tokio::join!(
        Sales::load(&context, &drop, filter),
        context.api().get(op::ReadDropAlerts::new(&id)),
        super::reach::notice(&context, ReachQuery::builder().drop_id(id.clone()).build()),
        RecentOrders::load(&context, &drop),
        find_early_access(&context, &drop, &view),
        link_sale::url_to_share(&context, &drop),
        unchecked::count_newest(&context, &drop),
    );
    let Sales { numbers, board, chart } = sales?;
    let orders = orders?;
    let uncorrected_url = if params.saved.as_deref() == Some("rates") { orders.list_url() } else { None };
    let feedback = params.created.map(|_| t("watch-created")).or(params.saved.map(|_| t("form-saved")));
    let feedback = feedback.or(params.published.map(|_| t("items-published-before")));
    let feedback = params.undescribed.map(|_| t("planner-undescribed")).or(feedback);
    Page::render(&DropPage {
        frame: context.frame(),
        name: drop_name(&drop),
        feedback,
        uncorrected_url,
        reach: if drop.is_unlisted() { None } else { reach },
        draw_failure: drop.draw.as_ref().and_then(|draw| draw.failed_because.clone()),
        heading: Heading::new(&context, &drop, numbers.to_ship),
        blocked: if view.is_open() { blocked::rows(&drop) } else { Vec::new() },
        numbers,
        board,
        search: items::table::Search::of_long(&drop),
        photo_shape: photo_shape(&context, &drop),
        board_filter: filter.name(),
        chart,
        orders,
        link: (view.is_open() && !drop.taken_down).then_some(link),
        facts: facts(&context, &drop, &alerts.map(|alerts| alerts.items).unwrap_or_default()),
        rerun_id: drop.moved_items.iter().map(|moved| moved.drop_id.clone()).max(),
        early_id: drop.early_drop_id,
        main_id: drop.main_drop_id,
        unlinked,
        unchecked_cards: unchecked_cards?,
        is_open: view.is_open(),
        id: drop.id,
    })
}

fn photo_shape(context: &RequestContext, drop: &Drop) -> TileShape {
    let items = item_details(drop);
    TileShape::of_pictures(context, items.iter().filter_map(|item| item.picture_id.as_deref()))
}

/// A drop of the visitor.
pub async fn load_own(context: &RequestContext, id: &str) -> Result<Drop, PageError> {
    context.require_creator()?;
    let drop = context.api().get(op::ReadDrop::new(id)).await?;
    context.require_owner(&drop.creator_id)?;
    Ok(drop)
}

/// The way from a page about a drop back to the drop.
struct BackLink {
    url: String,
    name: String,
}

impl BackLink {
    fn to(drop: &Drop) -> Self {
        BackLink { url: page_url(&drop.id), name: drop_name(drop) }
    }
}

fn page_url(id: &str) -> String {
    format!("/studio/drops/{id}")
}

fn redirect_after_saving(id: &str) -> Page {
    Page::redirect(&format!("{}?saved=1", page_url(id)))
}

/// Unlinked early access to the same product, until all others can buy.
async fn find_early_access(context: &RequestContext, drop: &Drop, view: &DropView) -> Vec<OpenDrop> {
    if drop.access.is_some() || !matches!(view.class(), "upcoming" | "entering" | "cancelled") {
        return Vec::new();
    }
    let same = OpenDrop::of_product(context, &drop.product.id).await;
    same.into_iter().filter(|other| other.is_unlinked_early_access).take(EARLY_DROPS_MAX).collect()
}

/// The drop's settings, with times in the time zone that it was scheduled in.
fn facts(context: &RequestContext, drop: &Drop, alerts: &[AlertCounts]) -> Vec<(&'static str, String)> {
    let zone = drop.time_zone.as_deref().unwrap_or_default();
    let time = |at: &Time| context.clock().time_in(at, zone);
    let limit = match drop.per_customer_limit {
        0 => t("watch-no-limit").to_owned(),
        limit => format::number(u64::from(limit)),
    };
    let awaited_room = drop.waiting_room.as_ref().filter(|_| drop.status == DropStatus::Upcoming);
    // The winners of a draw get offers, as people on a waitlist do.
    let offer_seconds = drop_defaults::seconds_to_pay(drop.offer_seconds, drop.hold_seconds);
    let facts = [
        ("watch-price", Some(drop_price(drop))),
        ("watch-room-opens", awaited_room.map(|room| time(&room.opens_at))),
        (if drop.status == DropStatus::Upcoming { "watch-opens" } else { "watch-opened" }, Some(time(&drop.starts_at))),
        ("watch-entries-close", drop.draw.as_ref().map(|draw| time(&draw.draw_at))),
        ("watch-ends", drop.ends_at.as_ref().map(time)),
        ("watch-limit", Some(limit)),
        ("watch-winners-hold", drop.draw.as_ref().map(|_| duration(offer_seconds.into()))),
        ("watch-hold", Some(duration(drop.hold_seconds.into()))),
        ("watch-ships-by", drop.ships_by.as_ref().map(|day| format::day(context.now(), day))),
        ("watch-set-aside", drop.set_aside.filter(|units| *units > 0).map(format::number)),
        ("watch-notified", reached(alerts)),
    ];
    facts.into_iter().filter_map(|(id, value)| Some((t(id), value?))).collect()
}

/// How many devices and emails the opening has reached, or the news before it: `1,203 devices, 10,003 emails`.
fn reached(alerts: &[AlertCounts]) -> Option<String> {
    let sent = |kind: &str, channel: &str| -> u64 {
        alerts.iter().filter(|alert| alert.kind == kind && alert.channel == channel).map(|alert| alert.sent).sum()
    };
    let in_words = |kind: &str| {
        let counts = [("watch-devices", sent(kind, "push")), ("watch-emails", sent(kind, "mail"))];
        let parts = counts.into_iter().filter(|(_, count)| *count > 0);
        parts.map(|(id, count)| text(id).with("count", count).to_string()).collect::<Vec<_>>().join(", ")
    };
    ["opening", "reminder", "published"].into_iter().map(in_words).find(|words| !words.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_opening_counts_more_than_its_reminder() {
        let alert = |kind: &str, channel: &str, sent| AlertCounts {
            kind: kind.into(),
            channel: channel.into(),
            sent,
            failed: 0,
            unknown: 0,
            done: true,
        };
        let reminder = [alert("reminder", "push", 9), alert("reminder", "mail", 1)];
        assert_eq!(reached(&[]), None);
        assert_eq!(reached(&reminder).as_deref(), Some("9 devices, 1 email"));
        let both = [&reminder[..], &[alert("opening", "push", 1_203)]].concat();
        assert_eq!(reached(&both).as_deref(), Some("1,203 devices"));
    }
}
