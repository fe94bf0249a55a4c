//! Updates of an open page of a drop: its figures, its newest orders, and its actions when its state changes.

use std::time::Duration;

use askama::Template;
use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::{DropStats, ReadDrop};
use livedrop_proto::rest::operations as op;
use tokio::sync::watch;
use tokio::time::Instant;

use super::board::{Board, Filter};
use super::heading::Heading;
use super::numbers::{Numbers, Sales, SalesChart};
use crate::live::sse_message;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::recent::RecentOrders;

/// The least time between two reads of the newest orders for one page. While a drop sells, it changes five times a
/// second.
const ORDERS_INTERVAL: Duration = Duration::from_secs(1);
/// The time between two reads while a drop's waiting room fills, which causes no events.
const ROOM_INTERVAL: Duration = Duration::from_secs(5);

/// A part is `None` if the page has it, or gets it later.
#[derive(Template)]
#[template(path = "studio/drop/update.html")]
struct Update {
    numbers: Numbers,
    chart: SalesChart,
    board: Option<Board>,
    heading: Option<Heading>,
    orders: Option<RecentOrders>,
}

struct OpenPage {
    context: RequestContext,
    drop_id: String,
    filter: Filter,
    changes: watch::Receiver<bool>,
    /// The version of the heading that the page shows. Replacing a heading closes its menu.
    heading: String,
    /// When the newest orders were read last, and the figures at that time.
    last_read: Option<(Instant, DropStats)>,
    /// When they are read again, if an order has changed since.
    next_read: Option<Instant>,
    /// Whether the drop has a waiting room and has yet to open.
    awaits_room: bool,
}

/// An update whenever the drop changes. Ends when the API does not respond: the page reconnects, and names the version
/// of its heading as the id of the last event.
pub fn follow(
    context: RequestContext,
    drop_id: String,
    filter: &str,
    heading: String,
    mut changes: watch::Receiver<bool>,
) -> BoxStream<'static, Option<Bytes>> {
    // The page may have missed a change before it connected. Without any fragments yet, the first ones are a change.
    if *changes.borrow() {
        changes.mark_changed();
    }
    let page = OpenPage {
        context,
        drop_id,
        filter: Filter::named(filter),
        changes,
        heading,
        last_read: None,
        next_read: None,
        awaits_room: false,
    };
    stream::unfold(Some(page), |page| async move {
        let mut page = page?;
        match page.next().await {
            Some(update) => Some((Some(update), Some(page))),
            None => Some((None, None)),
        }
    })
    .boxed()
}

impl OpenPage {
    async fn next(&mut self) -> Option<Bytes> {
        let next_read = self.next_read.unwrap_or_else(Instant::now);
        tokio::select! {
            changed = self.changes.changed() => changed.ok()?,
            () = tokio::time::sleep_until(next_read), if self.next_read.is_some() => {}
            () = tokio::time::sleep(ROOM_INTERVAL), if self.awaits_room => {}
        }
        let read = op::ReadDrop::new(&self.drop_id).with_query(ReadDrop::new(Some(Consistency::Local)));
        let drop = self.context.api().get(read).await.ok()?;
        self.awaits_room = crate::views::drop_view::awaits_room(&drop);
        let Sales { numbers, board, chart } = Sales::load(&self.context, &drop, self.filter).await.ok()?;
        // Read before the orders, so one that changes in between is noticed next time.
        let mut figures = numbers.stats.clone();
        figures.per_minute.clear();
        figures.waiting_per_item.clear();
        let now = Instant::now();
        self.next_read = match &self.last_read {
            Some((_, shown)) if *shown == figures => None,
            Some((at, _)) => Some(*at + ORDERS_INTERVAL),
            None => Some(now),
        };
        let mut orders = None;
        if self.next_read.take_if(|at| *at <= now).is_some() {
            orders = Some(RecentOrders::load(&self.context, &drop).await.ok()?);
            self.last_read = Some((now, figures));
        }
        let heading =
            Some(Heading::new(&self.context, &drop, numbers.to_ship)).filter(|new| new.version != self.heading);
        if let Some(new) = &heading {
            self.heading.clone_from(&new.version);
        }
        // The board is large, so it waits for the next read of the orders if one is due.
        let board = self.next_read.is_none().then_some(board);
        let message = sse_message(&Update { numbers, chart, board, heading, orders });
        Some([format!("id: {}\n", self.heading).as_bytes(), &message].concat().into())
    }
}
