//! The trace of a request, collected from all nodes by its id.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::admin::{Happened, Moment};
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use super::chart::format_number;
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
    context.require_account()?;
    let id = id.trim().to_owned();
    if id.is_empty() {
        return Ok(Page::redirect("/ops"));
    }
    let happened = context.api().get_optional(op::TraceRequest::new(&id)).await?;
    Page::render(&RequestTracePage { frame: context.frame(), section: "/ops", id, happened })
}

/// The duration of a span, as `0.4 ms`; empty for a log line.
fn format_duration(moment: &Moment) -> String {
    moment.took_micros.map(|micros| format!("{} ms", format_number(micros as f64 / 1_000.0))).unwrap_or_default()
}

/// The time of day, to the millisecond.
fn time_of_day(at: &str) -> &str {
    at.get(11..23).unwrap_or(at)
}
