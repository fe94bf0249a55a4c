//! Renders the live part of an operator's page again each second.

use std::time::Duration;

use askama::Template;
use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt};
use tokio::time::{MissedTickBehavior, interval};

use super::{cluster, now};
use crate::live::sse_message;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const INTERVAL: Duration = Duration::from_secs(1);

#[derive(Template)]
#[template(
    source = r##"<hx-partial hx-target="#board" hx-swap="outerMorph">{{ board|safe }}</hx-partial>"##,
    ext = "html"
)]
struct Update {
    board: String,
}

/// With a range it is for *Now*, and otherwise for *Cluster*. Ends when the API does not respond or the access token has
/// expired: the page reconnects with a new one.
pub fn follow(context: RequestContext, range: Option<String>) -> BoxStream<'static, Option<Bytes>> {
    let mut ticks = interval(INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    stream::unfold((context, range, ticks), |(context, range, mut ticks)| async move {
        ticks.tick().await;
        let board = render(&context, range.as_deref()).await.ok();
        Some((board.map(|board| sse_message(&Update { board })), (context, range, ticks)))
    })
    .boxed()
}

async fn render(context: &RequestContext, range: Option<&str>) -> Result<String, PageError> {
    let rendered = match range {
        Some(range) => now::Board::load(context, range).await?.render(),
        None => cluster::Board::load(context).await?.render(),
    };
    rendered.map_err(|error| PageError::Internal(error.to_string()))
}
