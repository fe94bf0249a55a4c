//! Live results of a waiting room, for each visitor who is signed in.
//!
//! ```text
//!  one task per drop ──► snapshot ──► each stream: a few point reads ──► its standing, if that has changed
//! ```
//!
//! The opening emits no event for those who get nothing, and an offer that moves on to the next in line changes no
//! count. So the task polls the state of this node instead of following the drop's events. The first
//! results come from the drop's own feed instead. It tells the winners, whose time to pay is running, and then the others,
//! a few at a time and together with the drop's new status.

mod feed;

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use askama::Template;
use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt};
use jiff::Timestamp;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::ReadDrop;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::{Component, Meter};
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use super::drops::sse_message;
use crate::api::{ApiClient, ApiHandle};
use crate::drop_page::{Standing, StandingLine, Verdict};
use crate::serving::request_context::RequestContext;
use crate::views::early_access::{with_early_orders, with_early_units};
use feed::{Feed, Snapshot, Subscription};

/// How often to look for a change.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// How often to look whether an opening that has begun is complete.
const OPENING_POLL_INTERVAL: Duration = Duration::from_millis(5);
/// How long the drop's feed has to publish the results. It does not if it has missed the opening.
const RESULTS_DELAY: Duration = Duration::from_millis(200);
/// The time between two other snapshots, for each of which every stream reads its entry.
const PAUSE_PER_STREAM: Duration = Duration::from_millis(1);
const PAUSE_MIN: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(10);
/// How long updates wait for an opening to be complete. It takes longer without a leader.
const OPENING_MAX: Duration = Duration::from_secs(1);
/// So many winners are told first, and further ones with everybody else. Applying waits while they are looked up.
const FIRST_WINNERS_MAX: usize = 2_000;

#[derive(Clone)]
pub struct RoomFeeds(Arc<Inner>);

struct Inner {
    api: ApiHandle,
    feeds: Mutex<HashMap<String, Arc<Feed>>>,
}

#[derive(Template)]
#[template(path = "drop/room_update.html")]
struct RoomUpdate<'a> {
    verdict: Verdict<'a>,
    line: StandingLine<'a>,
}

impl RoomFeeds {
    pub fn new(api: ApiHandle) -> Self {
        RoomFeeds(Arc::new(Inner { api, feeds: Mutex::default() }))
    }

    /// The visitor's standing now, and whenever it changes. `None` for a stranger.
    pub fn follow(
        &self,
        context: &RequestContext,
        drop_id: &str,
        turns: watch::Receiver<()>,
    ) -> Option<BoxStream<'static, Option<Bytes>>> {
        let account_id = context.account()?.id.clone();
        let subscription = self.subscribe(drop_id, account_id, turns);
        let follower = Follower { context: context.clone(), drop_id: drop_id.to_owned(), subscription, shown: None };
        // The future of each step would otherwise have room for two copies of it.
        let follower = Box::new(follower);

        // `None` ends the connection, and the page then reconnects.
        Some(stream::unfold(follower, |mut follower| async move { Some((follower.next().await, follower)) }).boxed())
    }

    /// Waits until a drop that has just opened has made its offers, so that pages get one update for all of them. Returns
    /// whether it has in time.
    pub(super) async fn wait_until_settled(&self, drop_id: &str) -> bool {
        let deadline = Instant::now() + OPENING_MAX;
        while !self.0.api.engine.is_room_settled(drop_id) {
            if Instant::now() >= deadline {
                return false;
            }
            sleep(OPENING_POLL_INTERVAL).await;
        }
        true
    }

    /// Gives the winners their results, and returns when the others may have their turns. `drop` must have been read after
    /// its room was settled.
    pub(super) async fn tell_winners(&self, drop_id: &str, drop: Drop) {
        let feed = self.feeds().get(drop_id).cloned();
        if let Some(feed) = feed {
            self.give_head_start(&feed, drop_id, Some(drop)).await;
        }
    }

    async fn give_head_start(&self, feed: &Feed, drop_id: &str, drop: Option<Drop>) {
        // The drop has a feed for each language, and the first of them tells all winners.
        if !feed.has_results() {
            let winners = self.0.api.engine.newest_buyers(drop_id, FIRST_WINNERS_MAX);
            feed.store_results(drop, &winners);
        }

        self.0.api.engine.let_winners_go_first().await;
    }

    fn subscribe(&self, drop_id: &str, account_id: String, turns: watch::Receiver<()>) -> Subscription {
        let mut feeds = self.feeds();
        let feed = feeds.entry(drop_id.to_owned()).or_insert_with(|| {
            let feed = Arc::<Feed>::default();
            tokio::spawn(self.clone().run_feed(drop_id.to_owned(), feed.clone()).metered(Component::Orders));
            feed
        });
        Subscription::new(feed, account_id, turns)
    }

    fn feeds(&self) -> MutexGuard<'_, HashMap<String, Arc<Feed>>> {
        self.0.feeds.lock().expect("no panic while locked")
    }

    /// Removes a feed that has no subscribers.
    fn retire(&self, drop_id: &str, feed: &Feed) -> bool {
        let mut feeds = self.feeds();
        feed.snapshots.receiver_count() == 0 && feeds.remove(drop_id).is_some()
    }

    async fn run_feed(self, drop_id: String, feed: Arc<Feed>) {
        let (engine, api) = (&self.0.api.engine, ApiClient::anonymous(self.0.api.clone()));
        let mut published = None;
        let mut was_settled = false;
        let mut settled_at: Option<Instant> = None;
        let mut quiet_until = Instant::now();
        let mut starts_at = None;
        while !self.retire(&drop_id, &feed) {
            let applied = Some(engine.applied());
            let pause = pause(feed.snapshots.receiver_count());
            if !was_settled && feed.has_results() {
                was_settled = true;
                quiet_until = Instant::now() + pause;
            }
            if settled_at.is_none() && applied != published && engine.is_room_settled(&drop_id) {
                settled_at = Some(Instant::now());
            }
            let is_settled = was_settled || settled_at.is_some();
            let is_due = if is_settled == was_settled {
                // The results need the CPU more.
                let is_opening = !is_settled && starts_at.is_some_and(|start| is_near(engine.now(), start, pause));
                applied != published && Instant::now() >= quiet_until && !is_opening
            } else {
                published.is_none() || settled_at.is_some_and(|at| at.elapsed() >= RESULTS_DELAY)
            };
            if is_due {
                let read = op::ReadDrop::new(&drop_id).with_query(ReadDrop::new(Some(Consistency::Local)));
                let found = match api.get_optional(read).await {
                    Ok(Some(drop)) => Ok(Some(with_early_orders(&api, with_early_units(drop)).await)),
                    other => other,
                };
                // The drop's feed may have published the results meanwhile.
                if let Ok(drop) = found
                    && (is_settled || !feed.has_results())
                {
                    starts_at = drop.as_ref().map(|drop| drop.starts_at.timestamp());
                    if is_settled && !was_settled && published.is_some() {
                        self.give_head_start(&feed, &drop_id, drop.clone()).await;
                    }
                    feed.snapshots.send_replace(Some(Arc::new(Snapshot { drop, is_settled })));
                    published = applied;
                    was_settled = is_settled;
                }
                quiet_until = Instant::now() + pause;
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}

fn pause(streams: usize) -> Duration {
    PAUSE_PER_STREAM.saturating_mul(u32::try_from(streams).unwrap_or(u32::MAX)).clamp(PAUSE_MIN, PAUSE_MAX)
}

/// Whether a snapshot would keep a large audience busy at the opening.
fn is_near(now: Timestamp, start: Timestamp, pause: Duration) -> bool {
    pause > PAUSE_MIN && now.duration_until(start).unsigned_abs() < pause / 2
}

/// One connection, and what it has sent last.
struct Follower {
    context: RequestContext,
    drop_id: String,
    subscription: Subscription,
    shown: Option<Standing>,
}

impl Follower {
    async fn next(&mut self) -> Option<Bytes> {
        loop {
            let snapshot = self.subscription.next().await?;
            let room = snapshot.drop.as_ref().and_then(|drop| drop.waiting_room.as_ref());
            let has_opened = room.is_some_and(|room| room.closed_at.is_some());
            let api = self.context.api();
            let picks = api.read_room_picks(&self.drop_id, self.subscription.account_id(), has_opened).await.ok()?;
            let now = self.context.current_time();
            let standing = Standing::new(snapshot.drop.as_ref(), snapshot.is_settled, picks.as_ref(), now);
            if self.shown.as_ref() == Some(&standing) {
                continue;
            }
            let update = sse_message(&RoomUpdate {
                verdict: standing.verdict(&self.context, &self.drop_id),
                line: standing.line(&self.context, &self.drop_id, false),
            });
            let message = [result_event(&standing).as_bytes(), &update].concat();
            self.shown = Some(standing);
            return Some(message.into());
        }
    }
}

/// The event for `standing.js`, with the URL of the order if there is one. Empty while there is no result.
fn result_event(standing: &Standing) -> String {
    match standing.order_id() {
        Some(order_id) => format!("event: result\ndata: /orders/{order_id}\n\n"),
        None if standing.has_result() => "event: result\ndata:\n\n".to_owned(),
        None => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_audience_is_left_alone_around_the_opening() {
        assert_eq!([1, 6_000, usize::MAX].map(pause), [PAUSE_MIN, Duration::from_secs(6), PAUSE_MAX]);
        let at = |second| Timestamp::from_second(second).expect("it is in range");
        assert_eq!([96, 98, 102, 104].map(|now| is_near(at(now), at(100), pause(6_000))), [false, true, true, false]);
        assert!(!is_near(at(100), at(100), pause(1)));
    }
}
