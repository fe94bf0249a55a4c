//! The page *Now*: whether the shop sells, and what all nodes and services are doing.

mod chart;
mod marks;

use askama::Template;
use askama::filters::HtmlSafe;
use axum::extract::Query;
use livedrop_proto::rest::cluster::NodeRole;
use livedrop_proto::rest::now::{BusyDrop, NodeNow, Now, NowEvent, NowQuery, ServiceLoad};
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use super::errors::CauseList;
use super::{attention, words};
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::product_image::ProductImage;
use chart::{Chart, cpu_curve};

/// The value of `range`, and its label.
const RANGES: [(&str, &str); 3] = [("2m", "2 min"), ("15m", "15 min"), ("1h", "1 hour")];
const CAUSES_SHOWN: usize = 5;
const EVENTS_LISTED: usize = 6;
/// The noise of an idle node must not look like load.
const CURVE_TOP_MIN_PERCENT: f64 = 25.0;

#[derive(Template)]
#[template(path = "ops/now.html")]
struct NowPage {
    frame: Frame,
    section: &'static str,
    board: Board,
}

/// The part that is updated each second.
#[derive(Template)]
#[template(path = "ops/now_board.html")]
pub struct Board {
    now: Now,
    range: &'static str,
    range_label: &'static str,
    chart: Chart,
    causes: CauseList,
    /// How many further causes the page *Errors* has.
    other_causes: usize,
    attention: Vec<attention::Item>,
}

impl HtmlSafe for Board {}

#[derive(Deserialize)]
pub struct NowParams {
    #[serde(default)]
    range: String,
}

pub async fn show(context: RequestContext, Query(params): Query<NowParams>) -> Result<Page, PageError> {
    let board = Board::load(&context, &params.range).await?;
    Page::render(&NowPage { frame: context.frame(), section: "/ops", board })
}

impl Board {
    pub async fn load(context: &RequestContext, range: &str) -> Result<Self, PageError> {
        let (range, range_label) = RANGES.into_iter().find(|(known, _)| *known == range).unwrap_or(RANGES[0]);
        let read_now = op::ReadNow::new().with_query(NowQuery::builder().range(range).build());
        let now = context.watch(async |api| api.get(read_now).await).await?;

        let mut causes = context.watch(async |api| api.get(op::ListErrors::new()).await).await?.causes;
        let other_causes = causes.len().saturating_sub(CAUSES_SHOWN);
        causes.truncate(CAUSES_SHOWN);

        Ok(Board {
            range,
            range_label,
            chart: Chart::new(&now),
            causes: CauseList::brief(causes, context.current_time()),
            other_causes,
            attention: attention::load(context).await,
            now,
        })
    }

    fn latest_events(&self) -> &[NowEvent] {
        &self.now.events[self.now.events.len().saturating_sub(EVENTS_LISTED)..]
    }

    /// The CPU use at the top of the curves, which is the same for all nodes so that they can be compared.
    fn curve_top(&self) -> f64 {
        self.now.nodes.iter().filter_map(peak_of).fold(CURVE_TOP_MIN_PERCENT, f64::max)
    }

    /// The rest comes last, since it is no service.
    fn services(&self) -> impl Iterator<Item = &ServiceLoad> {
        self.now.services.iter().chain([&self.now.rest])
    }
}

/// The text and the tone of a node's badge.
fn badge_of(node: &NodeNow) -> (&'static str, &'static str) {
    let tone = if node.alarms.is_empty() && node.is_full != Some(true) { "" } else { "warning" };
    match node.role {
        None => ("Left", ""),
        Some(_) if node.state == "joining" => ("Joining", ""),
        Some(_) if node.state == "silent" => ("Down", "bad"),
        Some(NodeRole::Leader) if tone.is_empty() => ("Leader", "good"),
        Some(NodeRole::Leader) => ("Leader", tone),
        Some(NodeRole::Follower) => ("Follower", tone),
        Some(NodeRole::Learner) => ("Learner", tone),
    }
}

/// The line below a node's curve.
fn note_of(node: &NodeNow) -> String {
    match (node.state.as_str(), node.silent_seconds) {
        ("left", _) => "No longer a member".to_owned(),
        ("joining", _) => "Starting and catching up".to_owned(),
        ("silent", Some(seconds)) => format!("No response for {}", words::span(seconds)),
        ("silent", None) => "No response".to_owned(),
        _ if !node.alarms.is_empty() => words::capitalized(&node.alarms.join("; ")),
        _ if node.is_full == Some(true) => "Full: it has no room for more visitors. Add a node.".to_owned(),
        _ if node.visitors.is_none() => "No current figures".to_owned(),
        _ => "Healthy".to_owned(),
    }
}

fn name_of(service: &ServiceLoad) -> String {
    if service.component == "cluster" {
        "The cluster itself".to_owned()
    } else {
        words::capitalized(&service.component)
    }
}

/// Such as `210 emails, 2 s`.
fn waiting_of(service: &ServiceLoad) -> String {
    let mut parts = Vec::new();
    for queue in &service.waiting {
        let noun = match queue.queue.as_str() {
            "news" => "news email",
            "push" => "push announcement",
            "mail" => "email",
            "payments" => "payment",
            _ => "webhook",
        };
        let count = format::count(queue.count, noun);
        parts.push(format!("{}{count}, {}", queue.qualifier(), words::span(queue.oldest_seconds)));
    }
    parts.join(" · ")
}

fn thumbnail_of(drop: &BusyDrop) -> String {
    let image = ProductImage { name: &drop.name, pictures: drop.picture_id.as_slice(), ..ProductImage::default() };
    image.url(livedrop_proto::rest::pictures::WIDTHS[0])
}

/// The shares of a drop's units that are sold, and that are sold or held, in percent.
fn stock_shares(drop: &BusyDrop) -> (u64, u64) {
    let all = (drop.sold + drop.held + drop.available).max(1);
    (drop.sold * 100 / all, (drop.sold + drop.held) * 100 / all)
}

fn peak_of(node: &NodeNow) -> Option<f64> {
    node.cpu_history.iter().flatten().copied().reduce(f64::max)
}
