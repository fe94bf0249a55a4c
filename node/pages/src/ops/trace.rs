//! The trace of a request, collected from all nodes by its id.

use std::collections::BTreeSet;

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::admin::{Happened, Moment};
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::ORDER_FIELD;
use serde::Deserialize;

use super::words;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "ops/trace.html")]
struct RequestTracePage {
    frame: Frame,
    section: &'static str,
    id: String,
    /// `None` when no node that responds has a trace of it.
    happened: Option<Happened>,
}

#[derive(Deserialize)]
pub struct TraceParams {
    #[serde(default)]
    id: String,
}

pub async fn show(context: RequestContext, Query(TraceParams { id }): Query<TraceParams>) -> Result<Page, PageError> {
    let id = id.trim().to_owned();
    if id.is_empty() {
        return Ok(Page::redirect("/ops/errors"));
    }
    let happened = context.watch(async |api| api.get_optional(op::TraceRequest::new(&id)).await).await?;
    Page::render(&RequestTracePage { frame: context.frame(), section: "/ops/errors", id, happened })
}

/// The orders that a trace is about.
fn order_ids(happened: &Happened) -> BTreeSet<&str> {
    happened.moments.iter().filter_map(|moment| moment.details.get(ORDER_FIELD)).map(String::as_str).collect()
}

/// How long after the first entry of a trace another one began.
fn offset(happened: &Happened, moment: &Moment) -> String {
    let began = happened.moments.first().and_then(|first| format::parse_time(&first.at));
    match began.zip(format::parse_time(&moment.at)) {
        Some((began, at)) if at > began => format!("+{}", words::duration(at.duration_since(began).as_micros() as u64)),
        _ => String::new(),
    }
}

/// The time of day, to the millisecond.
fn time_of_day(at: &str) -> &str {
    at.get(11..23).unwrap_or(at)
}
