//! Live updates of drops: this node follows each drop once, however many pages show it.

use std::collections::HashMap;
use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use askama::Template;
use axum::body::Body;
use bytes::Bytes;
use http_body_util::BodyExt;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::{DropStatus, ReadDrop};
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::{Component, Meter};
use livedrop_translations::Language;
use tokio::sync::watch;
use tokio::time::{Instant, timeout, timeout_at};

use super::audience::{Audience, Update, Updates};
use super::items::ItemsUpdate;
use super::room::RoomFeeds;
use crate::api::{ApiClient, ApiHandle};
use crate::serving::error_page::PageError;
use crate::views::drop_view::DropView;
use crate::views::early_access::{with_early_orders, with_early_units};

/// How long to wait before the API's event stream is opened again.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// How often a drop that cannot be read is looked for again.
const MISSING_DELAY: Duration = Duration::from_secs(10);

/// How long mere changes of numbers are held back for each page that follows a drop. Each update is one write per page,
/// and purchases need the CPU more. A new status is sent at once.
const PAUSE_PER_PAGE: Duration = Duration::from_micros(250);
const PAUSE_MAX: Duration = Duration::from_secs(5);
/// How often the number of people in an open waiting room is updated.
const ROOM_COUNT_INTERVAL: Duration = Duration::from_secs(30);
/// How often a drop is read again while its early access may hold units. The drop has no event for their payment.
const EARLY_HOLD_INTERVAL: Duration = Duration::from_secs(30);

#[derive(Clone)]
pub struct DropFeeds(Arc<Inner>);

struct Inner {
    api: ApiClient,
    rooms: RoomFeeds,
    feeds: Mutex<Feeds>,
}

/// By language and drop.
type Feeds = HashMap<(Language, String), Feed>;

#[derive(Clone, Default)]
struct Feed {
    /// Whether the drop has been read, sent again whenever it may have changed. The feed runs while it has a subscriber.
    changes: watch::Sender<bool>,
    audience: Arc<Audience>,
}

/// A page's end of a [`Feed`].
pub(super) struct Subscription {
    pub changes: watch::Receiver<bool>,
    pub updates: Updates,
}

impl Feed {
    fn subscribe(&self) -> Subscription {
        Subscription { changes: self.changes.subscribe(), updates: self.audience.join() }
    }

    /// Without `items`, those stay as they are.
    fn publish(&self, fragments: Bytes, items: Option<ItemsUpdate>) {
        let items = items.map_or_else(|| self.audience.items(), Arc::new);
        self.audience.publish(Update { fragments, items });
        self.changes.send_replace(true);
    }
}

/// All fragments of a drop that change. Each page updates those that it contains.
#[derive(Template)]
#[template(path = "fragments/drop.html")]
struct DropUpdate {
    drop: DropView,
}

impl DropFeeds {
    pub fn new(api: ApiHandle, rooms: RoomFeeds) -> Self {
        DropFeeds(Arc::new(Inner { api: ApiClient::anonymous(api), rooms, feeds: Mutex::default() }))
    }

    /// The current fragments of a drop in the current language, and every update. Ends when the node stops.
    pub(super) fn subscribe(&self, drop_id: &str) -> Subscription {
        let (language, mut feeds) = (Language::current(), self.feeds());
        let key = (language, drop_id.to_owned());
        if let Some(feed) = feeds.get(&key) {
            return feed.subscribe();
        }
        let feed = Feed::default();
        let receivers = feed.subscribe();
        feeds.insert(key.clone(), feed.clone());

        let feeds = self.clone();
        tokio::spawn(
            language
                .scope(async move {
                    tokio::select! {
                        biased;
                        () = feeds.run_feed(key, &feed) => {}
                        () = feed.audience.deliver() => {}
                    }
                })
                .metered(Component::Products),
        );
        receivers
    }

    fn feeds(&self) -> MutexGuard<'_, Feeds> {
        self.0.feeds.lock().expect("no panic while locked")
    }

    /// Follows a drop for as long as it has subscribers.
    async fn run_feed(self, key: (Language, String), feed: &Feed) {
        let mut before = None;
        loop {
            tokio::select! {
                ended = self.publish_changes(&key.1, feed, &mut before) => match ended {
                    FeedEnd::Closed => break,
                    FeedEnd::Retry => tokio::time::sleep(RETRY_DELAY).await,
                    FeedEnd::Missing => {
                        // Pages that are open must stop offering a drop that was taken down.
                        if let Some(mut drop) = before.take() {
                            drop.status = DropStatus::Paused;
                            feed.publish(sse_message(&DropUpdate { drop }), None);
                        }
                        let _timed_out = timeout(MISSING_DELAY, feed.changes.closed()).await;
                    }
                },
                () = feed.changes.closed() => {}
            }
            let mut feeds = self.feeds();
            if feed.changes.receiver_count() == 0 {
                feeds.remove(&key);
                return;
            }
        }
        self.feeds().remove(&key);
    }

    /// Renders and publishes the drop after every event of the API's stream.
    async fn publish_changes(&self, drop_id: &str, feed: &Feed, before: &mut Option<DropView>) -> FeedEnd {
        let mut events = match self.0.api.request(op::StreamDropEvents::new(drop_id)).stream().await {
            Ok(events) => events.into_body(),
            Err(PageError::Refused(problem)) if problem.status == 404 => return FeedEnd::Missing,
            Err(PageError::Refused(problem)) if problem.code == "stopping" => return FeedEnd::Closed,
            Err(_) => return FeedEnd::Retry,
        };
        let mut quiet_until = Instant::now();
        let mut awaits_room = before.as_ref().is_some_and(|before| before.awaited_room().is_some());
        let mut has_results = false;
        let mut have_winners_gone_first = false;
        loop {
            // What the stream reports has already been applied on this node.
            let read = op::ReadDrop::new(drop_id).with_query(ReadDrop::new(Some(Consistency::Local)));
            let current = match self.0.api.get(read).await {
                Ok(drop) => with_early_units(drop),
                Err(PageError::Refused(problem)) if problem.status == 404 => return FeedEnd::Missing,
                Err(_) => return FeedEnd::Retry,
            };
            let current = with_early_orders(&self.0.api, current).await;
            let now = self.0.api.now();
            let drop = DropView::new(&current, now);
            let has_opened = std::mem::replace(&mut awaits_room, drop.awaited_room().is_some()) && !awaits_room;
            if has_opened && matches!(drop.status, DropStatus::Live | DropStatus::SoldOut) {
                has_results = self.0.rooms.wait_until_settled(drop_id).await;
                continue;
            }
            let has_run_out = before.as_ref().is_some_and(|before| has_run_out(before, &drop));
            if has_run_out && !have_winners_gone_first {
                self.0.api.let_winners_go_first().await;
                have_winners_gone_first = true;
                continue;
            }
            have_winners_gone_first = false;

            let is_urgent = before.as_ref().is_none_or(|before| !has_same_terms(before, &drop));
            let mut next = pin!(next_event(&mut events));
            let overtaken_by = match is_urgent || Instant::now() >= quiet_until {
                true => None,
                false => timeout_at(quiet_until, &mut next).await.ok(),
            };
            let event = match overtaken_by {
                Some(event) => event,
                None => {
                    let changed = drop.has_items.then(|| feed.audience.items().next(&current, now)).flatten();
                    let may_be_held_early = current.early_drop_id.is_some() && drop.held() > 0;
                    let update = DropUpdate { drop };
                    let mut fragments = sse_message(&update);
                    // The few sizes of one product are not worth a subscription of their own.
                    if !update.drop.has_items
                        && let Some(sizes) = ItemsUpdate::default().next(&current, now)
                    {
                        fragments = [sizes.since(None), fragments].concat().into();
                    }
                    // The other entrants get their results with this update.
                    if std::mem::take(&mut has_results) {
                        self.0.rooms.tell_winners(drop_id, current).await;
                    }
                    feed.publish(fragments, changed);
                    let refresh_in = room_refresh_in(&update.drop).or(may_be_held_early.then_some(EARLY_HOLD_INTERVAL));
                    *before = Some(update.drop);
                    quiet_until = Instant::now() + pause(feed.changes.receiver_count());
                    match refresh_in {
                        Some(delay) => timeout(delay, next).await.unwrap_or(Some(FeedEvent::Changed)),
                        None => next.await,
                    }
                }
            };
            match event {
                Some(FeedEvent::Changed) => {}
                Some(FeedEvent::Closing) => return FeedEnd::Closed,
                None => return FeedEnd::Retry,
            }
        }
    }
}

/// No event says that a waiting room has opened, or that somebody has joined it.
fn room_refresh_in(drop: &DropView) -> Option<Duration> {
    drop.awaited_room().map(|_| drop.room_opens_in().unwrap_or(ROOM_COUNT_INTERVAL))
}

/// The time between two updates of numbers for so many pages.
fn pause(pages: usize) -> Duration {
    PAUSE_PER_PAGE.saturating_mul(u32::try_from(pages).unwrap_or(u32::MAX)).min(PAUSE_MAX)
}

/// Whether the last units have just gone into carts or orders.
fn has_run_out(before: &DropView, now: &DropView) -> bool {
    let had_units = before.status == DropStatus::Live && !before.is_all_in_carts;
    had_units && (now.status == DropStatus::SoldOut || now.is_all_in_carts)
}

/// Whether visitors can do the same as before, at the same times and price.
fn has_same_terms(before: &DropView, now: &DropView) -> bool {
    let terms = |drop: &DropView| {
        // In a grid of single pieces every press would be urgent.
        let sizes = drop.items.iter().filter(|_| !drop.has_items);
        let sizes_on_sale: Vec<bool> = sizes.map(|item| item.available > 0).collect();
        let draw = drop.draw.as_ref().map(|draw| (draw.status, draw.closes_at));
        let status = (drop.class(), drop.is_room_open(), drop.entrants_first_until.is_some(), drop.is_fully_booked);
        // The lowest price of a grid changes whenever its cheapest piece is taken or released.
        let price = (!drop.has_items).then_some(drop.price.amount);
        (status, drop.is_all_in_carts, price, drop.starts_at, drop.ends_at, sizes_on_sale, draw)
    };
    terms(before) == terms(now)
}

enum FeedEnd {
    Retry,
    /// There is no such drop, or it is taken down. Closing the feed would make its pages reconnect without end.
    Missing,
    /// The node is stopping: pages reconnect to another one.
    Closed,
}

enum FeedEvent {
    Changed,
    Closing,
}

/// Waits for the next event of the API's stream.
async fn next_event(events: &mut Body) -> Option<FeedEvent> {
    loop {
        let Ok(text) = events.frame().await?.ok()?.into_data() else { continue };
        let has = |words: &[u8]| text.windows(words.len()).any(|part| part == words);
        // With the end of its line, which the data has only escaped: a size may be called so, too.
        if has(b"event: bye\n") {
            return Some(FeedEvent::Closing);
        }
        // The first event only reports the stream's position.
        if has(b"event: ") && !has(b"event: begin\n") {
            return Some(FeedEvent::Changed);
        }
    }
}

/// An unnamed server-sent event with the rendered template as its data.
pub fn sse_message(template: &impl Template) -> Bytes {
    let html = template.render().unwrap_or_default();
    let lines = html.lines().filter(|line| !line.is_empty());
    let mut text = lines.fold(String::with_capacity(html.len() + 32), |all, line| all + "data: " + line + "\n");
    text.push('\n');
    text.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_larger_audience_hears_of_numbers_less_often() {
        assert_eq!([1, 4_000, usize::MAX].map(pause), [PAUSE_PER_PAGE, Duration::from_secs(1), PAUSE_MAX]);
    }
}
