//! Records the whole event feed as an operator, from any node, because the nodes delete old events.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};
use tokio::task::JoinHandle;

use crate::api::{Account, Api};
use crate::cluster::{Cluster, STATE_TIMEOUT};
use crate::wait;
use crate::workload::event_stream::{Position, parse_position};
use crate::workload::followers::{FollowPeriod, FollowPeriods};
use crate::workload::shop::Shop;
use crate::workload::stream_readers::{ReaderHistory, ReaderLog, Subscription};

/// The polling interval.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// All events in order.
#[derive(Debug, Clone, Default)]
pub struct RecordedEvents {
    pub events: Vec<RecordedEvent>,
    /// When each account followed the creator.
    pub spans: FollowPeriods,
    /// The creator whom they follow.
    followed: String,
    /// The cursor of the next page.
    cursor: String,
    /// The log index that the recording reflects.
    reflects: u64,
    /// Events that were deleted before they were recorded.
    gap: Option<String>,
}

/// An event.
#[derive(Debug, Clone)]
pub struct RecordedEvent {
    pub position: Position,
    /// The drop whose public stream has it.
    pub drop: Option<String>,
    /// The creator of that drop.
    pub creator: Option<String>,
    /// The account whose own stream has it.
    pub account: Option<String>,
}

/// A running recording.
pub struct EventRecorder {
    recorded: Arc<Mutex<RecordedEvents>>,
    /// The current beginning of the nodes' feed.
    pub oldest_index: Arc<AtomicU64>,
    task: JoinHandle<()>,
}

impl Drop for EventRecorder {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl EventRecorder {
    pub fn start(cluster: &Cluster, shop: &Shop) -> Result<Self> {
        let nodes = cluster.ids().into_iter().map(|id| Ok((cluster.url(id).to_owned(), cluster.operator(id)?)));
        let (nodes, api) = (nodes.collect::<Result<Vec<_>>>()?, shop.api.clone());
        let feed = RecordedEvents { followed: shop.creator.id.clone(), ..RecordedEvents::default() };
        let (feed, floor) = (Arc::new(Mutex::new(feed)), Arc::<AtomicU64>::default());
        let (written, known) = (feed.clone(), floor.clone());
        let task = tokio::spawn(async move {
            for (url, operator) in nodes.iter().cycle() {
                let next = written.lock().expect("no panic while it is locked").cursor.clone();
                // The node may be down; another one will answer.
                if let Ok(page) = fetch_page(&api, url, operator, &next).await {
                    known.fetch_max(page.oldest_index, Ordering::Relaxed);
                    let more = page.more;
                    written.lock().expect("no panic while it is locked").add(page);
                    if more {
                        continue;
                    }
                }
                wait::delay(POLL_INTERVAL).await;
            }
        });
        Ok(EventRecorder { recorded: feed, oldest_index: floor, task })
    }

    /// Returns all events up to a log index at least.
    pub async fn until(&self, index: u64, spans: FollowPeriods) -> Result<RecordedEvents> {
        let feed = wait::until("the feed to be recorded", STATE_TIMEOUT, async || {
            let feed = self.recorded.lock().expect("no panic while it is locked");
            ensure!(feed.reflects >= index, "up to {} of {index}", feed.reflects);
            Ok(feed.clone())
        });
        let feed = feed.await?;
        match &feed.gap {
            Some(torn) => bail!("the recorded feed is incomplete: {torn}"),
            None => Ok(RecordedEvents { spans, ..feed }),
        }
    }
}

struct Page {
    events: Vec<RecordedEvent>,
    next: String,
    more: bool,
    oldest_index: u64,
    reflects: u64,
}

async fn fetch_page(api: &Api, url: &str, operator: &Account, next: &str) -> Result<Page> {
    let after = if next.is_empty() { String::new() } else { format!("&after={next}") };
    let answer = api.get(&format!("{url}/v1/admin/events?limit=1000{after}"), Some(operator)).await?;
    let answer = answer.expect_status(200, "reading the feed")?;
    let text = |name: &str| answer.body[name].as_str().with_context(|| format!("a page has {name}"));
    Ok(Page {
        events: answer.body["items"]
            .as_array()
            .context("a page has items")?
            .iter()
            .map(parse_event)
            .collect::<Result<_>>()?,
        next: text("next_after")?.to_owned(),
        more: answer.body["has_more"] == json!(true),
        oldest_index: text("oldest_index")?.parse()?,
        reflects: answer.index.context("a page has the index it reflects")?,
    })
}

fn parse_event(item: &Value) -> Result<RecordedEvent> {
    let text = |name: &str| item[name].as_str().map(str::to_owned);
    let account = text("account_id");
    let drop = text("drop_id").filter(|_| account.is_none());
    let position = parse_position(&text("id").context("an event has an id")?)?;
    Ok(RecordedEvent { position, drop, creator: text("creator_id"), account })
}

impl RecordedEvents {
    fn add(&mut self, page: Page) {
        let through = parse_position(&self.cursor).unwrap_or_default();
        if !self.cursor.is_empty() && page.oldest_index > through.0 + 1 {
            self.gap = Some(format!("events after {} were deleted before they were recorded", self.cursor));
        }
        if parse_position(&page.next).unwrap_or_default() > through {
            self.cursor = page.next;
        }
        self.events.extend(page.events);
        if !page.more {
            self.reflects = self.reflects.max(page.reflects);
        }
    }

    /// The last event that a reader must receive.
    pub fn last(&self, log: &ReaderLog) -> Option<Position> {
        let last = self.events.iter().rev().filter(|event| event.position > log.from);
        last.map(|event| (event, self.relevance_of(event, &log.subscription, &[])))
            .find(|(_, it)| *it == Relevance::Yes)
            .map(|it| it.0.position)
    }

    /// The received and the expected events of a reader: at least up to the end of `earlier`, and up to its last
    /// received event.
    pub fn history_of(&self, log: ReaderLog, earlier: &RecordedEvents) -> ReaderHistory {
        let end = earlier.last(&log).max(log.history.received.iter().max().copied());
        let received: Vec<_> = log.history.received.iter().copied().zip(log.received_at.iter().copied()).collect();
        let (mut expected, mut optional) = (Vec::new(), Vec::new());
        for event in self.events.iter().filter(|event| event.position > log.from && Some(event.position) <= end) {
            match self.relevance_of(event, &log.subscription, &received) {
                Relevance::Yes => expected.push(event.position),
                Relevance::Maybe => optional.push(event.position),
                Relevance::No => {}
            }
        }
        ReaderHistory { expected, optional, ..log.history }
    }

    /// `received` are the events that the reader received, and when.
    fn relevance_of(
        &self,
        event: &RecordedEvent,
        subscription: &Subscription,
        received: &[(Position, Instant)],
    ) -> Relevance {
        let own = match subscription {
            Subscription::Drop(drop) => return Relevance::of(event.drop.as_ref() == Some(drop)),
            Subscription::Own(account) => &account.id,
        };
        if event.drop.is_none() {
            return Relevance::of(event.account.as_ref() == Some(own));
        }
        if event.creator.as_ref().is_some_and(|creator| *creator != self.followed) {
            return Relevance::No;
        }
        let spans = self.spans.get(own).map(Vec::as_slice).unwrap_or_default();
        let each = spans.iter().map(|span| span.relevance(event.position, received));
        each.max().unwrap_or(Relevance::No)
    }
}

/// Whether an event belongs to a stream.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Relevance {
    No,
    /// It may or may not be received.
    Maybe,
    Yes,
}

impl Relevance {
    fn of(yes: bool) -> Self {
        if yes { Self::Yes } else { Self::No }
    }
}

impl FollowPeriod {
    /// A node looks up who follows when it sends an event: after an unfollow, earlier events that were not sent yet are
    /// left out. A newer one may still arrive, if it was waiting in a stream that had yet to read its missed events. So
    /// for a follow that has ended, only events up to the last one received before the unfollow was requested are
    /// expected.
    fn relevance(&self, at: Position, received: &[(Position, Instant)]) -> Relevance {
        if at.0 <= self.began.after || self.ended.is_some_and(|ended| at.0 > ended.by) {
            return Relevance::No;
        }
        let sent_before = |time: Instant| received.iter().any(|(later, when)| *later >= at && *when < time);
        let surely = at.0 >= self.began.by && self.ended.is_none_or(|ended| sent_before(ended.requested_at));
        if surely { Relevance::Yes } else { Relevance::Maybe }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workload::followers::FollowChange;

    #[test]
    fn events_during_a_certain_follow_are_expected() {
        let start = Instant::now();
        let [before, requested_at, after] = [1, 2, 3].map(|second| start + Duration::from_secs(second));
        let began = FollowChange { after: 10, by: 12, requested_at: start };
        let span = FollowPeriod { began, ended: None };
        let concern = |span: &FollowPeriod, received: &[(Position, Instant)]| {
            [10, 11, 12, 20, 29, 30, 31].map(|at| span.relevance((at, 0), received))
        };
        use Relevance::{Maybe, No, Yes};
        assert_eq!(concern(&span, &[]), [No, Maybe, Yes, Yes, Yes, Yes, Yes]);
        let ended = FollowPeriod { began, ended: Some(FollowChange { after: 28, by: 30, requested_at }) };
        let uncertain = [No, Maybe, Maybe, Maybe, Maybe, Maybe, No];
        assert_eq!(concern(&ended, &[]), uncertain);
        assert_eq!(concern(&ended, &[((20, 0), before)]), [No, Maybe, Yes, Yes, Maybe, Maybe, No]);
        // It waited in a stream that read its missed events after the unfollow.
        assert_eq!(concern(&ended, &[((20, 0), after)]), uncertain);
    }

    #[test]
    fn a_gap_between_two_pages_is_reported() {
        let page = |oldest_index, next: &str| Page {
            events: vec![],
            next: next.into(),
            more: false,
            oldest_index,
            reflects: 1,
        };
        let mut feed = RecordedEvents::default();
        feed.add(page(4, "9-0"));
        feed.add(page(10, "30-1"));
        assert_eq!(feed.gap, None);
        feed.add(page(32, "50-0"));
        assert!(feed.gap.is_some());
    }
}
