//! Schedules deliveries by turns among creators. Each endpoint has its own queue, so a slow or dead one only delays its
//! own deliveries.
//!
//! ```text
//!  due ──► a queue per endpoint ──► fast: `concurrency`, at most half of it for one creator
//!                            │        │ no response after half a second
//!                            │        ▼
//!                            └─────► slow: a separate, larger limit; endpoints that were slow before start here
//! ```
//!
//! An endpoint that does not respond or is overloaded gets a cooldown: one second, then two, up to a minute, or as long
//! as it requests. After that it receives one delivery at a time until one succeeds.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use livedrop_consensus::turns::Turns;
use livedrop_domain::machine::event_log;
use livedrop_domain::notifying::webhooks::{self, ATTEMPTS_MAX, DueDelivery, Position};
use livedrop_domain::{AccountId, FatalError, Timestamp, View, WebhookId};
use tokio::time::Instant;

/// Concurrent deliveries to a healthy endpoint; others and chats receive one at a time.
const ENDPOINT_CONCURRENCY: usize = 4;
/// A delivery that takes longer counts as slow.
const SLOW_AFTER: Duration = Duration::from_millis(500);
/// The limit for slow deliveries, as a multiple of `concurrency`.
const SLOW_CAPACITY_FACTOR: usize = 8;
/// Most queued deliveries per endpoint in memory. The rest is read again when the queue runs low.
const QUEUE_MAX: usize = 200;
const REFILL_BELOW: usize = QUEUE_MAX / 4;
/// The shortest and the longest cooldown without a `Retry-After`.
const COOLDOWN_MIN: Duration = Duration::from_secs(1);
const COOLDOWN_MAX: Duration = Duration::from_secs(60);
/// The longest `Retry-After` that is honoured.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(24 * 60 * 60);
/// How often an endpoint in a long cooldown is read again, since its URL may have changed.
const COOLDOWN_CHECK: Duration = Duration::from_secs(60);
/// How long the failures of an endpoint without deliveries are remembered.
const FORGET_AFTER: Duration = Duration::from_secs(600);

/// Queued deliveries and those in flight.
pub(super) struct DeliveryScheduler {
    concurrency: usize,
    queues: BTreeMap<WebhookId, EndpointQueue>,
    /// Each endpoint in `queues`, with its `last_served`.
    turns: Turns<AccountId, (u64, WebhookId)>,
    in_flight: BTreeMap<(WebhookId, Position), InFlight>,
    /// Number of deliveries that were started.
    sent: u64,
}

/// The deliveries to one endpoint.
struct EndpointQueue {
    creator: AccountId,
    /// Ordered by due time.
    pending: BTreeSet<DueDelivery>,
    /// Deliveries that the creator asked to resend: they go first and ignore the cooldown.
    resends: BTreeSet<DueDelivery>,
    /// The delivery in `most_tried`, when it is due: it goes before `pending`.
    retry: Option<DueDelivery>,
    /// More deliveries are due from here on, but not in memory.
    unread_from: Option<DueDelivery>,
    in_flight: usize,
    /// The value of `sent` at its last delivery: of one creator, the lowest is served next.
    last_served: u64,
    /// It receives several deliveries at a time.
    healthy: bool,
    slow: bool,
    /// Consecutive failures of the endpoint.
    failures: u32,
    /// The delivery with the most attempts since the last success, and their number. It is always retried first,
    /// because an endpoint is disabled when one delivery has failed often enough.
    most_tried: Option<(u32, Position)>,
    cooldown: Option<Cooldown>,
}

struct InFlight {
    delivery: DueDelivery,
    creator: AccountId,
    started_at: Instant,
    slow: bool,
    is_resend: bool,
    /// It became due again while it was in flight.
    due_again: Option<DueDelivery>,
}

struct Cooldown {
    since: Instant,
    until: Instant,
    /// When to check whether the cooldown is over.
    check_at: Instant,
    /// The URL that the cooldown applies to.
    url: String,
}

/// What an attempt says about its endpoint.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum EndpointHealth {
    /// It accepts deliveries.
    Healthy,
    /// It responded, but rejected this delivery.
    Rejected,
    /// It did not respond or is overloaded.
    Unavailable,
}

/// The result of an attempt.
pub(super) struct AttemptResult {
    pub health: EndpointHealth,
    /// The requested `Retry-After`.
    pub retry_after: Option<Duration>,
    /// The number of the attempt, and its URL.
    pub attempt: u32,
    pub url: String,
    /// Whether the result was committed to the log.
    pub recorded: bool,
    /// Whether the endpoint is a chat, whose lines have an order.
    pub is_chat: bool,
}

impl DeliveryScheduler {
    /// `concurrency` limits the deliveries in flight, not counting slow ones.
    pub fn new(concurrency: usize) -> Self {
        DeliveryScheduler {
            concurrency,
            queues: BTreeMap::new(),
            turns: Turns::default(),
            in_flight: BTreeMap::new(),
            sent: 0,
        }
    }

    /// Whether an endpoint only receives resends now.
    pub fn is_cooling_down(&self, endpoint: WebhookId, now: Instant) -> bool {
        // Compared with `until` and not `check_at`, because the queue may have been empty at that time.
        let rest = self.queues.get(&endpoint).and_then(|line| line.cooldown.as_ref());
        rest.is_some_and(|rest| rest.until > now)
    }

    /// Queues a due delivery, unless it is known.
    pub fn enqueue(&mut self, waiting: DueDelivery, asked_for: bool) {
        if let Some(sent) = self.in_flight.get_mut(&key(&waiting)) {
            sent.due_again = Some(waiting).filter(|again| again.due_at != sent.delivery.due_at).or(sent.due_again);
            return;
        }
        let queue =
            self.queues.entry(waiting.endpoint_id).or_insert_with(|| EndpointQueue::new(waiting.creator_id, self.sent));
        self.turns.push(queue.creator, (queue.last_served, waiting.endpoint_id));
        if asked_for && queue.resends.len() < QUEUE_MAX {
            queue.resends.insert(waiting);
        } else if queue.most_tried.is_some_and(|(_, position)| position == waiting.position()) {
            queue.retry = Some(waiting);
        } else if queue.unread_from.is_none_or(|more| waiting < more) {
            queue.push(waiting);
        }
    }

    /// Where to continue reading due deliveries, if the queue of some endpoint runs low.
    pub fn needs_refill(&self) -> Option<DueDelivery> {
        self.queues.values().filter(|line| line.pending.len() <= REFILL_BELOW).filter_map(|line| line.unread_from).min()
    }

    /// Adds the page that was read from there; `is_all` when it is the last one.
    pub fn refill(&mut self, from: DueDelivery, page: &[DueDelivery], is_all: bool) {
        // Queues that continue at an earlier position are refilled separately.
        let lacks =
            |line: &EndpointQueue| line.pending.len() < QUEUE_MAX && line.unread_from.is_some_and(|more| from <= more);
        for waiting in page {
            let Some(line) = self.queues.get_mut(&waiting.endpoint_id) else { continue };
            if lacks(line) && line.unread_from <= Some(*waiting) {
                line.unread_from = Some(*waiting);
                if !self.in_flight.contains_key(&key(waiting)) {
                    line.pending.insert(*waiting);
                }
            }
        }
        for queue in self.queues.values_mut().filter(|line| lacks(line)) {
            queue.unread_from = if is_all { None } else { queue.unread_from.max(page.last().copied()) };
        }
    }

    /// The deliveries to send now, up to the limits. Each must be ended by [`DeliveryScheduler::record_result`],
    /// [`DeliveryScheduler::requeue`] or [`DeliveryScheduler::discard`].
    pub fn take_ready(&mut self, now: Instant) -> Vec<DueDelivery> {
        for (endpoint, line) in self.queues.extract_if(.., |_, line| line.is_idle(now)) {
            self.turns.remove(line.creator, (line.last_served, endpoint));
        }

        let mut capacity = Capacity::remaining(self.in_flight.values(), self.concurrency, now);
        let mut taken = Vec::new();
        loop {
            let is_ready = |line: &EndpointQueue| line.is_ready(now) && capacity.allows(line.creator, line.slow);
            let next = self.turns.pop_where(|_, (_, endpoint)| self.queues.get(&endpoint).is_some_and(is_ready));
            let Some((_, (_, endpoint))) = next else { return taken };
            let Some(line) = self.queues.get_mut(&endpoint) else { return taken };
            self.sent += 1;
            line.last_served = self.sent;
            self.turns.push(line.creator, (line.last_served, endpoint));

            let asked_for = line.resends.pop_first();
            let waiting = asked_for.or_else(|| line.retry.take()).or_else(|| line.pending.pop_first());
            let Some(waiting) = waiting else { return taken };
            if let Some(sent) = self.in_flight.get_mut(&key(&waiting)) {
                // It was queued with two due times, one of which is outdated.
                sent.due_again = Some(waiting);
                continue;
            }
            capacity.take(line.creator, line.slow);
            line.in_flight += 1;
            let (creator, slow, asked_for) = (line.creator, line.slow, asked_for.is_some());
            let sent =
                InFlight { delivery: waiting, creator, started_at: now, slow, is_resend: asked_for, due_again: None };
            self.in_flight.insert(key(&waiting), sent);
            taken.push(waiting);
        }
    }

    /// Whether the endpoint of a chosen delivery is still in its cooldown. A new URL is not.
    pub fn is_cooling_down_at(&self, waiting: &DueDelivery, url: &str, now: Instant) -> bool {
        let rest = self.queues.get(&waiting.endpoint_id).and_then(|line| line.cooldown.as_ref());
        let asked_for = self.in_flight.get(&key(waiting)).is_some_and(|sent| sent.is_resend);
        !asked_for && rest.is_some_and(|rest| rest.until > now && rest.url == url)
    }

    /// Returns a delivery that was not sent because its endpoint is disabled; it is checked again later.
    pub fn requeue(&mut self, waiting: &DueDelivery, now: Instant) {
        let Some((line, _)) = self.finish(waiting) else { return };
        line.push(*waiting);
        let unasked = || Cooldown { since: now, until: now + COOLDOWN_MIN, check_at: now, url: String::new() };
        let rest = line.cooldown.get_or_insert_with(unasked);
        rest.until = rest.until.max(now + COOLDOWN_MIN);
        rest.check_at = rest.until.min(now + COOLDOWN_CHECK);
    }

    /// Drops a delivery that need not be sent any more.
    pub fn discard(&mut self, waiting: &DueDelivery) {
        self.finish(waiting);
    }

    /// Records the result of an attempt.
    pub fn record_result(&mut self, waiting: &DueDelivery, ended: AttemptResult, now: Instant) {
        let Some((line, sent)) = self.finish(waiting) else { return };
        if !ended.recorded {
            // Until the result is committed, the delivery stays due.
            line.push(*waiting);
        }
        line.slow =
            ended.health == EndpointHealth::Unavailable || now.saturating_duration_since(sent.started_at) >= SLOW_AFTER;
        // Deliveries that were sent before the failure say nothing new.
        let is_news = line.cooldown.as_ref().is_none_or(|rest| rest.since <= sent.started_at);
        match ended.health {
            EndpointHealth::Healthy if is_news => {
                (line.healthy, line.failures, line.most_tried, line.cooldown) = (!ended.is_chat, 0, None, None);
            }
            EndpointHealth::Unavailable => {
                let most = line.most_tried.filter(|(most, _)| *most >= ended.attempt);
                // After its last attempt a delivery is never due again.
                let tried = most.unwrap_or((ended.attempt, waiting.position()));
                line.most_tried = Some(tried).filter(|(attempt, _)| *attempt < ATTEMPTS_MAX);
                line.healthy = false;
                line.failures += u32::from(is_news);
            }
            EndpointHealth::Healthy | EndpointHealth::Rejected => {}
        }
        let own = match ended.health {
            EndpointHealth::Unavailable if is_news => {
                (COOLDOWN_MIN * 2_u32.pow((line.failures - 1).min(10))).min(COOLDOWN_MAX)
            }
            _ => Duration::ZERO,
        };
        let retry_after = ended.retry_after.unwrap_or_default().min(RETRY_AFTER_MAX);
        let until = now + own.max(retry_after);
        if until > now && line.cooldown.as_ref().is_none_or(|rest| rest.until < until) {
            line.cooldown =
                Some(Cooldown { since: now, until, check_at: until.min(now + COOLDOWN_CHECK), url: ended.url });
        }
    }

    /// Removes a delivery from those in flight, and queues it again if it became due meanwhile.
    fn finish(&mut self, waiting: &DueDelivery) -> Option<(&mut EndpointQueue, InFlight)> {
        let sent = self.in_flight.remove(&key(waiting))?;
        let queue = self.queues.get_mut(&waiting.endpoint_id)?;
        queue.in_flight -= 1;
        if let Some(again) = sent.due_again {
            queue.push(again);
        }
        Some((queue, sent))
    }
}

impl EndpointQueue {
    fn new(creator: AccountId, served: u64) -> Self {
        EndpointQueue {
            creator,
            pending: BTreeSet::new(),
            resends: BTreeSet::new(),
            retry: None,
            unread_from: None,
            in_flight: 0,
            last_served: served,
            healthy: false,
            slow: false,
            failures: 0,
            most_tried: None,
            cooldown: None,
        }
    }

    fn push(&mut self, waiting: DueDelivery) {
        self.pending.insert(waiting);
        if self.pending.len() > QUEUE_MAX {
            self.unread_from = [self.unread_from, self.pending.pop_last()].into_iter().flatten().min();
        }
    }

    fn is_cooling_down(&self, now: Instant) -> bool {
        self.cooldown.as_ref().is_some_and(|rest| rest.check_at > now)
    }

    fn is_ready(&self, now: Instant) -> bool {
        let concurrency = if self.healthy { ENDPOINT_CONCURRENCY } else { 1 };
        let waits = self.retry.is_some() || !self.pending.is_empty();
        self.in_flight < concurrency && (!self.resends.is_empty() || waits && !self.is_cooling_down(now))
    }

    /// Whether the queue can be forgotten.
    fn is_idle(&self, now: Instant) -> bool {
        let waits =
            !self.pending.is_empty() || !self.resends.is_empty() || self.retry.is_some() || self.unread_from.is_some();
        let is_known = self.cooldown.as_ref().is_some_and(|rest| now < rest.until + FORGET_AFTER);
        !waits && !is_known && self.in_flight == 0
    }
}

/// The remaining capacity.
struct Capacity {
    quick: usize,
    slow: usize,
    per_creator_max: usize,
    /// Fast deliveries only.
    quick_by_creator: BTreeMap<AccountId, usize>,
}

impl Capacity {
    fn remaining<'a>(sent: impl Iterator<Item = &'a InFlight>, concurrency: usize, now: Instant) -> Self {
        let (slow, each) = (concurrency * SLOW_CAPACITY_FACTOR, concurrency.div_ceil(2));
        let mut capacity =
            Capacity { quick: concurrency, slow, per_creator_max: each, quick_by_creator: BTreeMap::new() };
        sent.for_each(|sent| {
            capacity.take(sent.creator, sent.slow || now.saturating_duration_since(sent.started_at) >= SLOW_AFTER)
        });
        capacity
    }

    fn allows(&self, creator: AccountId, slow: bool) -> bool {
        match slow {
            true => self.slow > 0,
            false => self.quick > 0 && self.quick_by_creator.get(&creator).is_none_or(|of| *of < self.per_creator_max),
        }
    }

    fn take(&mut self, creator: AccountId, slow: bool) {
        match slow {
            true => self.slow = self.slow.saturating_sub(1),
            false => {
                self.quick = self.quick.saturating_sub(1);
                *self.quick_by_creator.entry(creator).or_default() += 1;
            }
        }
    }
}

fn key(waiting: &DueDelivery) -> (WebhookId, Position) {
    (waiting.endpoint_id, waiting.position())
}

/// Deliveries per read.
const PAGE_SIZE: usize = 100;

/// The position in the list of due deliveries.
pub(super) struct DueReader {
    from: DueDelivery,
    /// The latest due time that was read. It does not decrease when a clock is set back.
    until: Timestamp,
    /// The log index and the state's clock when this pass started. That clock only advances in a pass, so entries that are
    /// added later are due no earlier.
    started_at: (u64, Timestamp),
    is_finished: bool,
}

/// One page of due deliveries.
pub(super) struct DuePage {
    pub deliveries: Vec<DueDelivery>,
    /// Whether this is the last page.
    pub is_last: bool,
}

impl DueReader {
    /// At the beginning.
    pub fn new() -> Self {
        let began = (u64::MAX, Timestamp(0));
        DueReader { from: DueDelivery::first_at(began.1), until: began.1, started_at: began, is_finished: true }
    }

    /// The next page of deliveries that are due by `now`. Those that became due since the last pass started may appear
    /// twice.
    pub fn next_page(&mut self, view: &dyn View, now: Timestamp) -> Result<DuePage, FatalError> {
        let state = event_log::meta(view)?;
        if state.clock < self.started_at.1 {
            // The time was set back, and the deliveries with it.
            *self = DueReader::new();
        }
        self.until = self.until.max(now).max(state.clock);
        if self.is_finished {
            if state.index != self.started_at.0 {
                self.from = DueDelivery::first_at(self.started_at.1);
            }
            self.started_at = (state.index, state.clock);
        }
        let page = self.page_from(view, &self.from)?;
        self.from = page.deliveries.last().copied().unwrap_or(self.from);
        self.is_finished = page.is_last;
        Ok(page)
    }

    /// A page of deliveries that were read before and are still due, starting at `from`.
    pub fn page_from(&self, view: &dyn View, from: &DueDelivery) -> Result<DuePage, FatalError> {
        let waiting = webhooks::due_from(view, from, self.until, PAGE_SIZE)?;
        Ok(DuePage { is_last: waiting.len() < PAGE_SIZE, deliveries: waiting })
    }
}

#[cfg(test)]
mod tests;
