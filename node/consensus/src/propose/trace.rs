//! Metrics and traces of the write path: metrics for every batch, spans and log messages for requests that failed, were
//! slow or are traced. Spans are created afterwards from the timestamps of the batch, so requests that need none cost
//! nothing.
//!
//! ```text
//!  POST /v1/orders ─► propose ─► forward ══► lead ─► entry ─► replicate
//!                     (its node)             (leader)   └───► apply
//! ```
//!
//! Requests of several traces may share one entry: its span belongs to the first trace and links to the others.

use std::time::Duration;

use livedrop_domain::{Outcome, request_id_of};
use livedrop_telemetry::{InlineRequestId, Kind, Span, Telemetry, TraceContext, UNLISTED};
use metrics::{Counter, Histogram};
use tokio::time::Instant;

use super::{Item, Responder};
use crate::clock;
use crate::raft::{Consensus, Refusal};

/// Most log messages per batch.
const LOG_LINES_MAX: usize = 16;

pub struct BatchTracer {
    consensus: Consensus,
    telemetry: Telemetry,
    commands: Counter,
    wait: Histogram,
    /// From dequeueing to the outcomes: proposed here, and forwarded.
    durations: [Histogram; 2],
}

/// The trace of one batch since it left the queue.
pub struct BatchTrace {
    dequeued_at: Instant,
    /// Start of the latest attempt, and the node it went to; `None` for this node.
    attempt_started_at: Instant,
    leader: Option<u64>,
    /// Commands in the batch.
    commands: usize,
    /// The spans of the traced requests that wait for the leader, in order.
    forwarded: Vec<TraceContext>,
    log_lines: usize,
}

/// Why a batch has no outcomes.
pub enum BatchFailure {
    Refused(Refusal),
    Unknown,
}

impl BatchTracer {
    pub fn new(consensus: Consensus, telemetry: Telemetry) -> Self {
        metrics::describe_counter!(
            "livedrop_propose_commands_total",
            "Commands that left this node's queue in a batch."
        );
        metrics::describe_histogram!(
            "livedrop_propose_wait_seconds",
            "How long the first command of a batch waited for the batch to leave: contention for the log."
        );
        metrics::describe_histogram!(
            "livedrop_propose_duration_seconds",
            "Time from sending a batch to its results, by whether it was proposed here or forwarded to the leader."
        );
        let took = |road: &'static str| metrics::histogram!("livedrop_propose_duration_seconds", "road" => road);
        BatchTracer {
            consensus,
            telemetry,
            commands: metrics::counter!("livedrop_propose_commands_total"),
            wait: metrics::histogram!("livedrop_propose_wait_seconds"),
            durations: [took("here"), took("forwarded")],
        }
    }

    /// Records that a batch leaves the queue.
    pub fn start(&self, items: &[Item]) -> BatchTrace {
        let left = Instant::now();
        let commands = items.iter().map(|item| item.requests.len()).sum();
        self.commands.increment(commands as u64);
        if let Some(first) = items.first() {
            self.wait.record(left.saturating_duration_since(first.enqueued_at).as_secs_f64());
        }
        BatchTrace::new(commands)
    }

    /// Records the end of a forwarding attempt.
    pub fn record_forwarded(&self, items: &[Item], trace: &mut BatchTrace) {
        let contexts = std::mem::take(&mut trace.forwarded);
        let traced = items.iter().flat_map(|item| item.traced.iter().map(move |(at, _)| &item.requests[*at]));
        for (context, request) in contexts.into_iter().zip(traced) {
            let span = self
                .span(request, "forward", trace.attempt_started_at)
                .with_kind(Kind::Client)
                .with_context(Some(context));
            self.telemetry.record(
                span.with_attribute("leader", trace.leader.unwrap_or_default())
                    .with_attribute("commands", trace.commands),
            );
        }
    }

    /// Records the outcomes of a batch, as many as its items have requests, in order.
    pub fn record_outcomes(&self, items: &[Item], outcomes: &[Outcome], trace: &mut BatchTrace) {
        self.durations[usize::from(trace.leader.is_some())].record(trace.dequeued_at.elapsed().as_secs_f64());
        let entry = self.record_entry(items, outcomes, trace);
        let (mut outcomes, now) = (outcomes.iter(), Instant::now());
        for item in items {
            let slow = self.telemetry.is_slow(now.saturating_duration_since(item.enqueued_at));
            for (at, request) in item.requests.iter().enumerate() {
                let Some(outcome) = outcomes.next() else { return };
                let context = item.context_of(at);
                let refused = outcome.result.as_ref().err();
                let worth = slow || context.is_some() || refused.is_some() && self.telemetry.should_record_rejection();
                if !worth {
                    continue;
                }
                let links = entry.filter(|entry| context.is_some_and(|place| place.trace_id != entry.trace_id));
                let mut span =
                    self.item_span(item, request, trace).with_context(context).with_links(links.into_iter().collect());
                span = span.with_attribute("log_index", outcome.index).failed(slow);
                if let Some(rejection) = refused {
                    span = span.with_attribute("rejection", format!("{rejection:?}"));
                }
                if slow {
                    self.log_slow(item, span.request_id.as_str(), context, outcome.index, trace);
                }
                self.telemetry.record(span);
            }
        }
    }

    /// Records an item that ends without outcomes.
    pub fn record_failure(&self, item: &Item, failure: &BatchFailure, trace: &mut BatchTrace) {
        if matches!(item.responder, Responder::Answered) {
            return;
        }

        let why = match failure {
            BatchFailure::Refused(refusal) => refusal.to_string(),
            BatchFailure::Unknown => "it is unknown whether it was or will be applied".to_owned(),
        };
        for (at, request) in item.requests.iter().enumerate() {
            let context = item.context_of(at);
            let span =
                self.item_span(item, request, trace).with_context(context).failed(true).with_attribute("why", &why);
            if let Responder::Peer(from, _) = item.responder
                && trace.may_log()
            {
                let (request_id, trace_id) = (span.request_id.as_str(), trace_id(context));
                // The node that has forwarded it tries again, and lists an error if the request fails in the end.
                tracing::warn!(name: UNLISTED, request_id, trace_id, from, why, "a forwarded command was not applied");
            }
            self.telemetry.record(span);
        }
    }

    /// The span of the shared log entry, if a request is traced and the batch was proposed here.
    fn record_entry(&self, items: &[Item], outcomes: &[Outcome], trace: &BatchTrace) -> Option<TraceContext> {
        let mut traced = items.iter().flat_map(|item| item.traced.iter().map(move |traced| (item, traced)));
        let (item, (at, within)) = traced.next().filter(|_| trace.leader.is_none())?;
        let request = item.requests.get(*at)?;
        // A repeated idempotent request has the index of its first application.
        let index = outcomes.iter().map(|outcome| outcome.index).max()?;
        let context = within.child();
        let links = traced.map(|(_, (_, other))| *other).collect();
        let span = self.span(request, "entry", trace.attempt_started_at).with_context(Some(context)).with_links(links);
        self.telemetry.record(span.with_attribute("log_index", index).with_attribute("commands", trace.commands));
        if let Some(applying) = self.consensus.when_applied(index) {
            let began = clock::epoch_of(applying.began);
            let proposed = clock::epoch_of(trace.attempt_started_at.into_std());
            let name = InlineRequestId::new(request_id_of(request).unwrap_or_default());
            let replicate = Span::new(name, "replicate", proposed, began.saturating_sub(proposed));
            self.telemetry.record(replicate.with_context(Some(context.child())));
            self.telemetry.record(Span::new(name, "apply", began, applying.took).with_context(Some(context.child())));
        }
        Some(context)
    }

    /// The span of a request on this node, from enqueueing until now.
    fn item_span(&self, item: &Item, request: &[u8], trace: &BatchTrace) -> Span {
        let queued = trace.dequeued_at.saturating_duration_since(item.enqueued_at);
        let span = match item.responder {
            Responder::Caller(_) | Responder::Answered => self.span(request, "propose", item.enqueued_at),
            Responder::Peer(from, _) => {
                self.span(request, "lead", item.enqueued_at).with_kind(Kind::Server).with_attribute("from", from)
            }
        };
        let span = span.with_attribute("queued_ms", millis(queued)).with_attribute("commands", trace.commands);
        match trace.leader {
            Some(leader) => span.with_attribute("leader", leader),
            None => span,
        }
    }

    fn span(&self, request: &[u8], name: &'static str, began: Instant) -> Span {
        let began = began.into_std();
        Span::new(
            InlineRequestId::new(request_id_of(request).unwrap_or_default()),
            name,
            clock::epoch_of(began),
            began.elapsed(),
        )
    }

    /// Logs where a slow request spent its time on this node.
    fn log_slow(
        &self,
        item: &Item,
        request_id: &str,
        context: Option<TraceContext>,
        index: u64,
        trace: &mut BatchTrace,
    ) {
        if !trace.may_log() {
            return;
        }
        let applying = self.consensus.when_applied(index).filter(|_| trace.leader.is_none());
        let from = match item.responder {
            Responder::Caller(_) | Responder::Answered => None,
            Responder::Peer(from, _) => Some(from),
        };
        tracing::warn!(
            name: UNLISTED,
            request_id,
            trace_id = trace_id(context),
            from,
            leader = trace.leader,
            log_index = index,
            ms = item.enqueued_at.elapsed().as_secs_f64() * 1e3,
            queued_ms = trace.dequeued_at.saturating_duration_since(item.enqueued_at).as_secs_f64() * 1e3,
            // Time spent looking for a leader and on failed attempts.
            searched_ms = trace.attempt_started_at.saturating_duration_since(trace.dequeued_at).as_secs_f64() * 1e3,
            decided_ms = trace.attempt_started_at.elapsed().as_secs_f64() * 1e3,
            applied_ms = applying.map(|applying| applying.took.as_secs_f64() * 1e3),
            "a command was slow"
        );
    }
}

impl Item {
    /// The span of one of its requests, if traced.
    fn context_of(&self, at: usize) -> Option<TraceContext> {
        self.traced.iter().find(|(traced, _)| *traced == at).map(|(_, context)| *context)
    }
}

impl BatchTrace {
    /// For commands that leave the queue now.
    pub fn new(commands: usize) -> Self {
        let now = Instant::now();
        BatchTrace {
            dequeued_at: now,
            attempt_started_at: now,
            leader: None,
            commands,
            forwarded: Vec::new(),
            log_lines: 0,
        }
    }

    /// An attempt at this node starts.
    pub fn start_local_attempt(&mut self) {
        (self.attempt_started_at, self.leader) = (Instant::now(), None);
    }

    /// An attempt at another node starts; returns the spans of the traced requests with their index in the batch.
    pub fn start_forwarded_attempt(&mut self, leader: u64, items: &[Item]) -> Vec<(usize, TraceContext)> {
        (self.attempt_started_at, self.leader) = (Instant::now(), Some(leader));
        let (mut before, mut traced) = (0, Vec::new());
        for item in items {
            traced.extend(item.traced.iter().map(|(at, context)| (before + at, context.child())));
            before += item.requests.len();
        }
        self.forwarded = traced.iter().map(|(_, context)| *context).collect();
        traced
    }

    /// Whether this batch may log another message.
    fn may_log(&mut self) -> bool {
        self.log_lines += 1;
        self.log_lines <= LOG_LINES_MAX
    }
}

fn millis(time: Duration) -> String {
    format!("{:.3}", time.as_secs_f64() * 1e3)
}

fn trace_id(context: Option<TraceContext>) -> Option<String> {
    context.map(|place| format!("{:032x}", place.trace_id))
}
