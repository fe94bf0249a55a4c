//! The list of a creator's drops: paged, by state, or searched.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::drops::DropStage;
use livedrop_proto::rest::list;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;
use livedrop_translations::t;
use serde::Deserialize;

use super::drop_row::DropRow;
use super::navigation::Tab;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::PageParams;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const PATH: &str = "/studio/drops";
const DROPS_PER_PAGE: usize = 25;
const QUERY_MAX: usize = 200;

/// The value of the query parameter `status`, the id of its label, and its drops.
const STATES: [(&str, &str, Option<DropStage>); 4] = [
    ("", "drops-all", None),
    ("live", "drops-live", Some(DropStage::Live)),
    ("upcoming", "drops-scheduled", Some(DropStage::Upcoming)),
    ("ended", "drops-ended", Some(DropStage::Ended)),
];

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct DropsParams {
    status: String,
    q: String,
    cursor: String,
}

#[derive(Template)]
#[template(path = "studio/drops.html")]
struct DropsPage {
    frame: Frame,
    states: Vec<Tab>,
    query: String,
    /// Whether this is the beginning of the list of all drops.
    is_unfiltered: bool,
    rows: Vec<DropRow>,
    more: Option<String>,
}

pub async fn show(context: RequestContext, Query(params): Query<DropsParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let query: String = params.q.trim().chars().take(QUERY_MAX).collect();
    // A search covers all states.
    let chosen = STATES.into_iter().find(|(name, ..)| query.is_empty() && *name == params.status);
    let (state, _, stage) = chosen.unwrap_or(STATES[0]);
    let url = if query.is_empty() { state_url(state) } else { format!("{PATH}?q={}", format::percent_encode(&query)) };
    let list = |list::Page { limit, cursor, .. }| {
        let q = Some(query.clone()).filter(|query| !query.is_empty());
        let wanted = OwnDrops::builder().maybe_status(stage).maybe_q(q).maybe_limit(limit).maybe_cursor(cursor);
        op::ListOwnDrops::new().with_query(wanted.build())
    };
    let from = PageParams { cursor: params.cursor };
    let page = from.fetch(&context, list, DROPS_PER_PAGE, &url).await?;
    Page::render(&DropsPage {
        frame: context.frame(),
        states: STATES.map(|(name, id, _)| Tab::new(state_url(name), t(id), name == state)).into(),
        is_unfiltered: query.is_empty() && stage.is_none() && from.cursor.is_empty(),
        rows: DropRow::load_all(&context, &page.items).await?,
        more: page.more,
        query,
    })
}

fn state_url(state: &str) -> String {
    if state.is_empty() { PATH.to_owned() } else { format!("{PATH}?status={state}") }
}
