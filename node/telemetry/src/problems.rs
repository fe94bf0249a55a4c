//! Problems of background work, and the requests that began that work.
//!
//! Payments, emails and webhooks are handled later and on the leader, which does not know the request. So their problems
//! are kept under the id of the order, email or event, and every node copies them. The node that received the request
//! remembers which order or email it concerned, and reports the problem again under the request's id.

use std::borrow::Cow;
use std::collections::VecDeque;

use super::recent::{InlineRequestId, RecordKind, TraceRecord};
use super::span::TraceContext;

/// The field of a log message with the id of a request.
pub const REQUEST_FIELD: &str = "request_id";
/// The field with the id of an order.
pub const ORDER_FIELD: &str = "order_id";
/// The field with the id of an email.
pub const MAIL_FIELD: &str = "mail";
/// The field with the id of a webhook's event.
pub const EVENT_FIELD: &str = "event_id";
/// The fields that make a log message a problem of background work.
pub(super) const WORK_FIELDS: [&str; 3] = [ORDER_FIELD, MAIL_FIELD, EVENT_FIELD];
/// How many of its newest problems a node offers for copying.
const OFFERED_MAX: usize = 256;
/// The most requests under whose ids one problem is reported again.
const REQUESTS_PER_PROBLEM: usize = 4;

/// Each kind of work has its own buffer, so that a seller's broken endpoint displaces no problem of a payment.
#[derive(Clone, Copy)]
enum Work {
    Payment,
    Mail,
    Webhook,
}

impl Work {
    fn of(problem: &TraceRecord) -> Self {
        if problem.detail(EVENT_FIELD).is_some() {
            Work::Webhook
        } else if problem.detail(MAIL_FIELD).is_some() {
            Work::Mail
        } else {
            Work::Payment
        }
    }
}

/// A request that began work on an order or an email.
#[derive(Clone)]
pub(super) struct Origin {
    pub at_micros: u64,
    pub request_id: InlineRequestId,
    /// The span of the request, if it is traced.
    pub context: Option<TraceContext>,
    /// One of [`WORK_FIELDS`].
    pub field: &'static str,
    pub work_id: String,
    /// For each kind of work, whether a problem was reported under the request's id.
    pub is_reported: [bool; 3],
}

impl Origin {
    fn to_record(&self) -> TraceRecord {
        TraceRecord {
            at_micros: self.at_micros,
            request_id: self.request_id,
            context: self.context,
            kind: RecordKind::Log { level: "INFO", message: "the request arrived".to_owned() },
            details: vec![
                (Cow::Borrowed(REQUEST_FIELD), self.request_id.as_str().to_owned()),
                (Cow::Borrowed(self.field), self.work_id.clone()),
            ],
        }
    }
}

/// A problem, and a request that began its work.
pub(super) struct Traced {
    pub problem: TraceRecord,
    pub origin: Origin,
}

/// Bounded buffers, all oldest first.
#[derive(Default)]
pub(super) struct Problems {
    limit: usize,
    /// The problems of all nodes, by kind of work.
    known: [VecDeque<TraceRecord>; 3],
    /// The newest problems of this node.
    offered: VecDeque<TraceRecord>,
    /// The problems whose requests were not looked for yet.
    unmatched: VecDeque<TraceRecord>,
    origins: VecDeque<Origin>,
}

impl Problems {
    pub fn new(limit: usize) -> Self {
        Problems { limit, ..Problems::default() }
    }

    pub fn add_own(&mut self, problem: TraceRecord) {
        push(&mut self.offered, problem.clone(), self.limit.min(OFFERED_MAX));
        self.add(problem);
    }

    pub fn add(&mut self, problem: TraceRecord) {
        // One that names its request is not reported again, or two nodes would answer each other for ever.
        if problem.detail(REQUEST_FIELD).is_none() {
            push(&mut self.unmatched, problem.clone(), self.limit.min(OFFERED_MAX));
        }
        push(&mut self.known[Work::of(&problem) as usize], problem, self.limit);
    }

    pub fn add_origin(&mut self, origin: Origin) {
        push(&mut self.origins, origin, self.limit);
    }

    /// This node's problems after the one of this time. If there is no such one, as after a restart, all are new.
    pub fn own_after(&self, at_micros: u64) -> Vec<TraceRecord> {
        let seen = self.offered.iter().rposition(|problem| problem.at_micros == at_micros);
        self.offered.iter().skip(seen.map_or(0, |index| index + 1)).cloned().collect()
    }

    pub fn take_unmatched(&mut self) -> VecDeque<TraceRecord> {
        std::mem::take(&mut self.unmatched)
    }

    /// The requests that led to a problem. Each gets only the first problem of a kind, which is the cause of the others.
    pub fn match_requests(&mut self, problem: &TraceRecord) -> Vec<Traced> {
        let work = Work::of(problem) as usize;
        let is_origin = |origin: &&mut Origin| problem.detail(origin.field) == Some(origin.work_id.as_str());
        let mut matches = Vec::new();
        for origin in self.origins.iter_mut().rev().filter(is_origin).take(REQUESTS_PER_PROBLEM) {
            if !std::mem::replace(&mut origin.is_reported[work], true) {
                matches.push(Traced { problem: problem.clone(), origin: origin.clone() });
            }
        }
        matches
    }

    /// What names a request, an order, an email or an event.
    pub fn records_of(&self, id: &str) -> Vec<TraceRecord> {
        let names_it = |problem: &&TraceRecord| {
            WORK_FIELDS.into_iter().chain([REQUEST_FIELD]).any(|field| problem.detail(field) == Some(id))
        };
        let problems = self.known.iter().flatten().filter(names_it).cloned();
        let origins = self.origins.iter().filter(|origin| origin.request_id.as_str() == id || origin.work_id == id);
        problems.chain(origins.map(Origin::to_record)).collect()
    }
}

impl Traced {
    /// Logs the problem under the id of the request, which also records and exports it.
    pub fn log(&self) {
        let Traced { problem, origin } = self;
        let RecordKind::Log { message, .. } = &problem.kind else { return };
        let others = problem.details.iter().filter(|(name, _)| !WORK_FIELDS.contains(&&**name));
        let details: String = others.map(|(name, value)| format!(" {name}={value}")).collect();
        tracing::warn!(
            name: crate::UNLISTED,
            request_id = origin.request_id.as_str(),
            trace_id = origin.context.map(|context| format!("{:032x}", context.trace_id)),
            span_id = origin.context.map(|context| format!("{:016x}", context.span_id)),
            order_id = problem.detail(ORDER_FIELD),
            mail = problem.detail(MAIL_FIELD),
            event_id = problem.detail(EVENT_FIELD),
            cause = format!("{message}:{details}"),
            "work that followed this request had a problem"
        );
    }
}

fn push<T>(buffer: &mut VecDeque<T>, item: T, limit: usize) {
    buffer.push_back(item);
    if buffer.len() > limit {
        buffer.pop_front();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problem(at_micros: u64, details: &[(&'static str, &str)]) -> TraceRecord {
        TraceRecord {
            at_micros,
            request_id: InlineRequestId::new(""),
            context: None,
            kind: RecordKind::Log { level: "WARN", message: "it failed".to_owned() },
            details: details.iter().map(|(name, value)| (Cow::Borrowed(*name), (*value).to_owned())).collect(),
        }
    }

    #[test]
    fn failing_webhooks_displace_no_problem_of_a_payment() {
        let mut problems = Problems::new(3);
        problems.add(problem(1, &[(ORDER_FIELD, "ord_1")]));
        (2..50).for_each(|at| problems.add(problem(at, &[(ORDER_FIELD, "ord_2"), (EVENT_FIELD, "evt_1-0")])));
        assert_eq!(["ord_1", "ord_2", "evt_1-0"].map(|id| problems.records_of(id).len()), [1, 3, 3]);
    }

    #[test]
    fn a_request_gets_the_first_problem_of_each_kind_of_its_work() {
        let mut problems = Problems::new(10);
        problems.add_origin(Origin {
            at_micros: 1,
            request_id: InlineRequestId::new("req_00000001"),
            context: None,
            field: ORDER_FIELD,
            work_id: "ord_1".to_owned(),
            is_reported: [false; 3],
        });
        problems.add(problem(2, &[(ORDER_FIELD, "ord_2")]));
        problems.add(problem(3, &[(ORDER_FIELD, "ord_1"), (REQUEST_FIELD, "req_00000002")]));
        problems.add(problem(4, &[(ORDER_FIELD, "ord_1")]));
        problems.add(problem(5, &[(ORDER_FIELD, "ord_1")]));
        problems.add(problem(6, &[(ORDER_FIELD, "ord_1"), (MAIL_FIELD, "mail_1")]));
        let unmatched = problems.take_unmatched();
        let matches = unmatched.iter().flat_map(|problem| problems.match_requests(problem));
        assert_eq!(Vec::from_iter(matches.map(|traced| traced.problem.at_micros)), [4, 6]);
    }

    #[test]
    fn copying_continues_after_the_last_copy_even_if_the_clock_was_set_back() {
        let mut problems = Problems::new(10);
        for at in [50, 60, 10] {
            problems.add_own(problem(at, &[(ORDER_FIELD, "ord_1")]));
        }
        problems.add(problem(70, &[(ORDER_FIELD, "ord_2")]));
        assert_eq!([0, 60, 10].map(|at| problems.own_after(at).len()), [3, 1, 0]);
    }
}
