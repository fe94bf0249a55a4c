//! The leader's webhook dispatcher: creates deliveries from events, and sends due ones until they succeed.
//!
//! Delivery is at least once: it is in the replicated log before it is sent, and its result afterwards. If the leader
//! fails in between, the next one sends it again with the same `webhook-id`.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::notifying::webhooks::{self, Command, Delivery, DueDelivery, ERROR_MAX, Endpoint, RecordAttempt};
use livedrop_domain::{FatalError, Request, Timestamp, View};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::enqueue::{Progress, collect_deliveries};
use super::scheduler::DueReader;
use super::scheduler::{AttemptResult, DeliveryScheduler, EndpointHealth};
use super::send::{SendResult, Sender};
use super::{chat, message_id};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::backoff::{Backoff, random_u32};
use livedrop_consensus::raft::{Leadership, run_leader_term};
use livedrop_telemetry::{FREQUENT, Meter};

/// Interval between polls for new events and due deliveries.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// Most pages of due deliveries that are read before sending starts.
const PAGES_PER_POLL: usize = 10;
/// Limits for reporting a result to the log. After that the delivery is simply due again.
const REPORT_ATTEMPTS_MAX: usize = 20;
const REPORT_BACKOFF_MAX: Duration = Duration::from_secs(5);
/// Delays before the second attempt, the third, and so on; the last one repeats.
const RETRY_DELAYS_S: [u64; 11] = [5, 30, 120, 600, 1_800, 3_600, 7_200, 18_000, 36_000, 50_400, 72_000];
/// The longest `Retry-After` that is honoured.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(24 * 60 * 60);
/// The recorded status of what was not sent to a chat: otherwise it would be tried again.
const LEFT_OUT: u16 = 204;

/// Delivers webhooks while this node leads.
pub struct Dispatcher {
    backend: Arc<dyn Backend>,
    sender: Sender,
    discord: Sender,
    concurrency: usize,
    public_url: String,
}

/// A delivery with its endpoint.
struct PendingDelivery {
    due: DueDelivery,
    endpoint: Endpoint,
    delivery: Delivery,
}

/// The current state of a scheduled delivery.
enum Lookup {
    Ready(Box<PendingDelivery>),
    /// The endpoint is disabled, but may be enabled again before the delivery is cancelled.
    Disabled,
    /// Delivered, given up, cancelled or postponed.
    Gone,
}

impl Dispatcher {
    /// `concurrency` limits the deliveries in flight, not counting slow ones. `public_url`, without a final slash, is
    /// for links to the shop.
    pub fn new(backend: Arc<dyn Backend>, sender: Sender, concurrency: usize, public_url: &str) -> Arc<Self> {
        describe();
        let discord = sender.for_discord(public_url);
        Arc::new(Dispatcher { backend, sender, discord, concurrency, public_url: public_url.to_owned() })
    }

    /// Runs whenever this node leads, until stopped.
    pub fn run(
        self: Arc<Self>,
        mut leadership: watch::Receiver<Leadership>,
        stop: CancellationToken,
    ) -> BoxFuture<'static, ()> {
        Box::pin(async move { while run_leader_term(&mut leadership, &stop, self.clone().run_as_leader()).await {} })
    }

    async fn run_as_leader(self: Arc<Self>) {
        let mut in_flight = JoinSet::new();
        let mut seen = Progress::default();
        let (mut scheduler, mut due_reader) = (DeliveryScheduler::new(self.concurrency), DueReader::new());
        // Nothing was pending at this log index.
        let mut idle_since = None;
        let mut interval = livedrop_consensus::clock::interval(POLL_INTERVAL);
        loop {
            tokio::select! {
                _ = interval.tick() => {
                    let applied = self.backend.applied();
                    if idle_since == Some(applied) {
                        continue;
                    }
                    match self.enqueue(seen).await {
                        Some((progress, true)) => {
                            seen = progress;
                            idle_since = None;
                            interval.reset_immediately();
                        }
                        Some((progress, false)) => {
                            seen = progress;
                            idle_since = self.has_no_deliveries().then_some(applied);
                        }
                        // The next poll tries again, also if nothing is applied until then.
                        None => idle_since = None,
                    }
                }
                Some(carried) = in_flight.join_next() => {
                    if let Ok((waiting, ended)) = carried {
                        scheduler.record_result(&waiting, ended, Instant::now());
                    }
                }
            }
            match self.read_due(&mut due_reader, &mut scheduler) {
                Ok(true) => {}
                Ok(false) => interval.reset_immediately(),
                Err(fault) => tracing::error!(%fault, "due deliveries could not be read"),
            }
            for delivery in self.next_deliveries(&mut scheduler) {
                let dispatcher = self.clone();
                in_flight.spawn(async move { dispatcher.deliver(delivery).await }.metered_as_caller());
            }
        }
    }

    /// Commits the deliveries for the next events. Returns the position reached, and whether there is more; `None` if
    /// they were not committed.
    async fn enqueue(&self, seen: Progress) -> Option<(Progress, bool)> {
        let batch = match collect_deliveries(&*self.backend, seen, &self.public_url) {
            Ok(batch) => batch,
            Err(fault) => {
                tracing::error!(%fault, "events could not be read for webhooks");
                return None;
            }
        };
        for command in batch.commands {
            // Rejected when another leader was faster: the next poll continues from its cursor.
            if self.propose(command).await != Some(true) {
                return None;
            }
        }
        if let Some(missed) = &batch.missed {
            let (from, through) = (missed.start(), missed.end());
            tracing::warn!(
                from,
                through,
                "events were deleted from the event log before their webhook deliveries were created"
            );
            metrics::counter!("livedrop_webhook_missed_entries_total").increment(through - from + 1);
        }
        Some((batch.progress, batch.more))
    }

    /// Whether there is no delivery at all, due now or later.
    fn has_no_deliveries(&self) -> bool {
        let waits = read_state(&*self.backend, |view| Ok(!webhooks::due(view, Timestamp::NEVER, 1)?.is_empty()));
        waits.is_ok_and(|seen| !seen.value)
    }

    /// Reads newly due deliveries, and refills queues that had overflowed. Returns whether everything was read.
    fn read_due(&self, due_reader: &mut DueReader, scheduler: &mut DeliveryScheduler) -> Result<bool, FatalError> {
        let (now, due_by, mut is_all) = (Instant::now(), self.backend.now(), false);
        for _ in 0..PAGES_PER_POLL {
            let read = |view: &dyn View| {
                let page = due_reader.next_page(view, due_by)?;
                for waiting in page.deliveries {
                    let asked_for = scheduler.is_cooling_down(waiting.endpoint_id, now) && is_resend(view, &waiting)?;
                    scheduler.enqueue(waiting, asked_for);
                }
                Ok(page.is_last)
            };
            is_all = read_state(&*self.backend, read)?.value;
            if is_all {
                break;
            }
        }
        for _ in 0..PAGES_PER_POLL {
            let Some(from) = scheduler.needs_refill() else { return Ok(is_all) };
            let page = read_state(&*self.backend, |view| due_reader.page_from(view, &from))?.value;
            scheduler.refill(from, &page.deliveries, page.is_last);
        }
        Ok(is_all && scheduler.needs_refill().is_none())
    }

    /// The deliveries to send now.
    fn next_deliveries(&self, scheduler: &mut DeliveryScheduler) -> Vec<PendingDelivery> {
        let (now, mut deliveries) = (Instant::now(), Vec::new());
        loop {
            let ready = scheduler.take_ready(now);
            if ready.is_empty() {
                return deliveries;
            }
            let all =
                |view: &dyn View| ready.iter().map(|waiting| look_up(view, *waiting)).collect::<Result<Vec<_>, _>>();
            let found = match read_state(&*self.backend, all) {
                Ok(seen) => seen.value,
                Err(fault) => {
                    tracing::error!(%fault, "due deliveries could not be read");
                    ready.iter().for_each(|waiting| scheduler.requeue(waiting, now));
                    return deliveries;
                }
            };
            for (waiting, found) in ready.iter().zip(found) {
                match found {
                    Lookup::Ready(parcel) if !scheduler.is_cooling_down_at(waiting, &parcel.endpoint.url, now) => {
                        deliveries.push(*parcel);
                    }
                    Lookup::Ready(_) | Lookup::Disabled => scheduler.requeue(waiting, now),
                    Lookup::Gone => scheduler.discard(waiting),
                }
            }
        }
    }

    async fn deliver(&self, delivery: PendingDelivery) -> (DueDelivery, AttemptResult) {
        let PendingDelivery { due: waiting, endpoint, delivery } = delivery;
        let now = self.backend.now();
        let secrets: Vec<&[u8]> = endpoint.secrets_at(now).map(|secret| &secret.0[..]).collect();
        let id = message_id((waiting.index, waiting.ordinal));
        let is_chat = endpoint.discord == Some(true);
        let (result, health) = if is_chat && self.is_left_out(&endpoint, &delivery) {
            let error = Some("left out, since it was not true any more".to_owned());
            let result = SendResult { status: Some(LEFT_OUT), error, retry_after: None, duration_ms: 0 };
            // It says nothing about the endpoint.
            (result, EndpointHealth::Rejected)
        } else {
            let sender = if is_chat { &self.discord } else { &self.sender };
            let result = sender.post(&endpoint.url, &secrets, &id, now.0 / 1_000, delivery.body.clone()).await;
            let health = endpoint_health(result.status);
            if health != EndpointHealth::Healthy {
                log_failure(&id, &endpoint, &delivery, &result);
            }
            let label = if health == EndpointHealth::Healthy { "delivered" } else { "failed" };
            metrics::counter!("livedrop_webhook_attempts_total", "result" => label).increment(1);
            (result, health)
        };
        let SendResult { status, error, retry_after, duration_ms } = result;
        let retry_after =
            retry_after.filter(|_| health != EndpointHealth::Healthy).map(|requested| requested.min(RETRY_AFTER_MAX));
        let attempted = RecordAttempt {
            endpoint_id: waiting.endpoint_id,
            creator_id: waiting.creator_id,
            index: waiting.index,
            ordinal: waiting.ordinal,
            attempt: delivery.attempt,
            status,
            error: error.map(truncate_error),
            duration_ms,
            retry_in_ms: retry_in_ms(delivery.attempt, random_u32())
                .max(retry_after.map_or(0, |requested| requested.as_millis() as u64)),
            // The webhook was deleted, or its token is wrong. Discord restricts those who keep calling it.
            gone: is_chat && matches!(status, Some(401 | 404)),
        };
        // Until the result is committed the delivery is due, and would be sent again immediately.
        let (mut pause, mut accepted) = (Backoff::new(REPORT_BACKOFF_MAX), None);
        for _ in 0..REPORT_ATTEMPTS_MAX {
            accepted = self.propose(Command::RecordAttempt(attempted.clone())).await;
            if accepted.is_some() {
                break;
            }
            pause.wait().await;
        }
        let (attempt, recorded) = (delivery.attempt, accepted == Some(true));
        (waiting, AttemptResult { health, retry_after, attempt, url: endpoint.url, recorded, is_chat })
    }

    /// Whether a message is outdated and not sent to its chat. One that the creator has sent again always is.
    fn is_left_out(&self, endpoint: &Endpoint, delivery: &Delivery) -> bool {
        match read_state(&*self.backend, |view| chat::is_outdated(view, endpoint.id, delivery)) {
            Ok(seen) => seen.value && !delivery.is_manual_resend(),
            Err(fault) => {
                tracing::error!(%fault, "a drop could not be read for a chat");
                false
            }
        }
    }

    /// Whether the command was accepted; `None` when the proposal failed.
    async fn propose(&self, command: Command) -> Option<bool> {
        match self.backend.propose(Request::new("webhooks", command)).await {
            Ok(outcome) => Some(outcome.result.is_ok()),
            Err(unanswered) => {
                tracing::debug!(%unanswered, "deliveries could not be committed");
                None
            }
        }
    }
}

/// Logs a failed attempt under the ids by which `livedropctl trace` finds it. It is the seller's problem, so no warning.
fn log_failure(event_id: &str, endpoint: &Endpoint, delivery: &Delivery, result: &SendResult) {
    let body: serde_json::Value = serde_json::from_slice(&delivery.body).unwrap_or_default();
    tracing::info!(
        name: FREQUENT,
        event_id,
        order_id = body["data"]["order"]["id"].as_str(),
        webhook_id = %endpoint.id,
        attempt = delivery.attempt,
        status = result.status,
        error = result.error.as_deref(),
        "a webhook was not delivered"
    );
}

/// Reads a due delivery again, with its endpoint.
fn look_up(view: &dyn View, waiting: DueDelivery) -> Result<Lookup, FatalError> {
    let delivery = webhooks::delivery(view, waiting.endpoint_id, waiting.position())?;
    let due = delivery.filter(|delivery| delivery.due_at.is_some_and(|at| at <= waiting.due_at));
    let endpoint = webhooks::endpoint(view, waiting.creator_id, waiting.endpoint_id)?;
    Ok(match due.zip(endpoint) {
        Some((delivery, endpoint)) if endpoint.enabled => {
            Lookup::Ready(PendingDelivery { due: waiting, endpoint, delivery }.into())
        }
        Some(_) => Lookup::Disabled,
        None => Lookup::Gone,
    })
}

fn is_resend(view: &dyn View, waiting: &DueDelivery) -> Result<bool, FatalError> {
    let delivery = webhooks::delivery(view, waiting.endpoint_id, waiting.position())?;
    Ok(delivery.is_some_and(|delivery| delivery.is_manual_resend()))
}

/// What a response says about the endpoint. 429, 502, 503 and 504 ask for a lower rate (Standard Webhooks; 503 is our
/// addition).
fn endpoint_health(status: Option<u16>) -> EndpointHealth {
    match status {
        Some(200..=299) => EndpointHealth::Healthy,
        None | Some(429 | 502..=504) => EndpointHealth::Unavailable,
        Some(_) => EndpointHealth::Rejected,
    }
}

/// The delay after an attempt, with 10% jitter. `random` determines the jitter.
fn retry_in_ms(attempt: u32, random: u32) -> u64 {
    let index = usize::try_from(attempt.saturating_sub(1)).unwrap_or(usize::MAX).min(RETRY_DELAYS_S.len() - 1);
    let pause = RETRY_DELAYS_S[index] * 1_000;
    pause - pause / 10 + pause / 5 * u64::from(random) / u64::from(u32::MAX)
}

fn truncate_error(mut error: String) -> String {
    error.truncate(error.floor_char_boundary(ERROR_MAX));
    error
}

fn describe() {
    metrics::describe_counter!(
        "livedrop_webhook_attempts_total",
        "On the leader: webhook delivery attempts, by result."
    );
    metrics::describe_counter!(
        "livedrop_webhook_missed_entries_total",
        "On the leader: log entries that were deleted before their webhook deliveries were created."
    );
}

#[cfg(test)]
mod tests;
