//! What the state has about an order, an email or a webhook's event. Every node has it, also after a restart.
//!
//! No index leads from an order to its emails and deliveries, since each purchase would pay for it. They are searched
//! instead, in short reads, because applying waits during each.

use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments::{self, GATEWAY_ERROR, Payment};
use livedrop_domain::machine::event_log;
use livedrop_domain::notifying::messaging::{self, Mail, MailState};
use livedrop_domain::notifying::webhooks::{self, Delivery, Endpoint, Position};
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, Order};
use livedrop_domain::{DAY_MS, FatalError, MailId, OrderId, Timestamp, View};
use livedrop_proto::rest::admin::{Moment, MomentKind};
use livedrop_proto::rest::order_reference::parse_reference;
use livedrop_serializers::format;
use livedrop_telemetry::{EVENT_FIELD, MAIL_FIELD, ORDER_FIELD};
use livedrop_workers::webhooks::{message_id, parse_message_id};

use crate::AppState;
use crate::handlers::orders::by_reference::orders_with;

const ROWS_PER_READ: usize = 200;
/// The most reads of one search.
const READS_MAX: usize = 500;
/// How long an order that was never paid is found by its reference.
const UNPAID_SEARCH_MS: u64 = 7 * DAY_MS;

/// One stored thing, as a line of the trace.
struct Line {
    at: Timestamp,
    /// How long it took to reach this state.
    took_ms: Option<u64>,
    name: &'static str,
    failed: bool,
    details: Vec<(&'static str, Option<String>)>,
}

/// The lines for an id. There are none for that of a request.
pub(super) async fn moments(state: &AppState, id: &str) -> Result<Vec<Moment>, FatalError> {
    let lines = if let Ok(id) = id.parse::<OrderId>() {
        of_order(state, id).await?
    } else if let Ok(id) = id.parse::<MailId>() {
        read(state, |view| messaging::mail(view, id)).await?.iter().map(mail_line).collect()
    } else if let Some(position) = parse_message_id(id) {
        of_event(state, position).await?
    } else {
        Vec::new()
    };
    Ok(lines.into_iter().map(|line| line.into_moment(state.node_id)).collect())
}

/// The orders whose reference this is, if it is one. Only sales have an index, so recent payments are searched too.
pub(super) async fn orders_with_reference(state: &AppState, typed: &str) -> Result<Vec<OrderId>, FatalError> {
    let Some(reference) = parse_reference(typed) else { return Ok(Vec::new()) };
    let mut found = read(state, |view| orders_with(view, reference)).await?;
    // An id begins with its time, and ends with the reference.
    let mut after = OrderId::from_u128(u128::from(state.now().0.saturating_sub(UNPAID_SEARCH_MS)) << 80);
    for _ in 0..READS_MAX {
        if !found.is_empty() {
            break;
        }
        let page = read(state, |view| payments::list(view, Some(after), ROWS_PER_READ)).await?;
        let Some((last, _)) = page.last() else { break };
        after = last.order_id;
        let ids = page.iter().map(|(payment, _)| payment.order_id);
        found.extend(ids.filter(|id| id.bytes().ends_with(&reference.to_be_bytes()[3..])));
    }
    Ok(found)
}

async fn read<T>(state: &AppState, read: impl FnOnce(&dyn View) -> Result<T, FatalError>) -> Result<T, FatalError> {
    tokio::task::yield_now().await;
    Ok(read_state(&*state.backend, read)?.value)
}

async fn of_order(state: &AppState, id: OrderId) -> Result<Vec<Line>, FatalError> {
    let Some(order) = read(state, |view| orders::get(view, id)).await? else { return Ok(Vec::new()) };
    let payment = read(state, |view| payments::get(view, id)).await?;
    let mut lines = order_lines(&order, time_of(state, order.version).await?);
    if let Some(payment) = &payment {
        lines.extend(payment_lines(payment, time_of(state, payment.version).await?));
    }
    lines.extend(mails_of(state, &order).await?);
    let last_change = payment.map_or(0, |payment| payment.version).max(order.version);
    let Some(drop) = read(state, |view| drops::get(view, order.drop_id)).await? else { return Ok(lines) };
    for endpoint in read(state, |view| webhooks::receivers(view, drop.creator_id)).await? {
        lines.extend(deliveries_of(state, &order, last_change, &endpoint).await?);
    }
    Ok(lines)
}

/// The time of a log entry; `None` once its events are deleted.
async fn time_of(state: &AppState, index: u64) -> Result<Option<Timestamp>, FatalError> {
    Ok(read(state, |view| event_log::get(view, index)).await?.map(|entry| entry.at))
}

/// A row has only its present state, which belongs at the time of its last change.
fn order_lines(order: &Order, changed_at: Option<Timestamp>) -> Vec<Line> {
    let id = (ORDER_FIELD, Some(order.id.to_string()));
    let placed =
        Line::new(order.created_at, "order placed", vec![id.clone(), ("drop_id", Some(order.drop_id.to_string()))]);
    let stored =
        Line::new(changed_at.unwrap_or(order.created_at), "stored order", vec![id, ("status", word(order.status))]);
    vec![placed, stored]
}

fn payment_lines(payment: &Payment, changed_at: Option<Timestamp>) -> Vec<Line> {
    // After a refund, the last change is not the result of the payment any more.
    let ended_at = if payment.refunds.is_empty() && !payment.needs_gateway() { changed_at } else { None };
    let mut lines = vec![Line::new(payment.started_at, "payment started", Vec::new())];
    lines.push(Line {
        at: changed_at.unwrap_or(payment.started_at),
        took_ms: ended_at.map(|at| at.since_ms(payment.started_at)),
        name: "stored payment",
        failed: payment.decline_code.as_deref() == Some(GATEWAY_ERROR),
        details: vec![
            ("stage", word(payment.stage)),
            ("declined", payment.decline_code.clone()),
            ("intent_id", payment.intent_id.clone()),
            ("account_id", payment.account().map(str::to_owned)),
        ],
    });
    lines.extend(payment.refunds.iter().map(|refund| Line {
        at: refund.done_at.unwrap_or(refund.requested_at),
        took_ms: refund.done_at.map(|at| at.since_ms(refund.requested_at)),
        name: "stored refund",
        failed: refund.undeliverable == Some(true)
            || refund.is_void()
            || (refund.done_at.is_none() && refund.attempt > 1),
        details: vec![
            ("number", Some(refund.number.to_string())),
            ("attempt", Some(refund.attempt.to_string())),
            ("refund_id", refund.refund_id.clone()),
            ("done_at", refund.done_at.map(|at| format::time(at).to_string())),
        ],
    }));
    lines
}

async fn mails_of(state: &AppState, order: &Order) -> Result<Vec<Line>, FatalError> {
    let mut lines = Vec::new();
    let mut before = None;
    for _ in 0..READS_MAX {
        let page = read(state, |view| messaging::mails(view, before, ROWS_PER_READ)).await?;
        lines.extend(page.iter().filter(|mail| mail.order_id == Some(order.id)).map(mail_line));
        match page.last() {
            Some(last) if last.id.event_time() >= order.created_at => before = Some(last.id),
            _ => return Ok(lines),
        }
    }
    lines.push(incomplete(order, "only the newest emails were searched"));
    Ok(lines)
}

fn mail_line(mail: &Mail) -> Line {
    let is_retried = mail.state == MailState::Pending && mail.tries > 0;
    Line {
        at: mail.created_at,
        took_ms: None,
        name: "stored email",
        failed: is_retried || matches!(mail.state, MailState::Failed | MailState::Unknown),
        details: vec![
            (MAIL_FIELD, Some(mail.id.to_string())),
            ("kind", Some(mail.kind.name().to_owned())),
            ("state", word(mail.state)),
            ("tries", Some(mail.tries.to_string())),
            ("answer", mail.answer.clone()),
        ],
    }
}

/// The events of an order lie between the log entry that placed it and that of its last change.
async fn deliveries_of(
    state: &AppState,
    order: &Order,
    last_change: u64,
    endpoint: &Endpoint,
) -> Result<Vec<Line>, FatalError> {
    let id_in_body = format!("\"id\":\"{}\"", order.id);
    let mut lines = Vec::new();
    let mut before = (last_change + 1, 0);
    for _ in 0..READS_MAX {
        let page = read(state, |view| webhooks::deliveries(view, endpoint.id, Some(before), ROWS_PER_READ)).await?;
        for (position, delivery) in &page {
            if std::str::from_utf8(&delivery.body).is_ok_and(|body| body.contains(&id_in_body)) {
                lines.push(delivery_line(endpoint, *position, delivery));
            }
        }
        match page.last() {
            Some(&((index, ordinal), _)) if index >= order.placed_index => before = (index, ordinal),
            _ => return Ok(lines),
        }
    }
    lines.push(incomplete(order, "only the newest webhooks were searched"));
    Ok(lines)
}

async fn of_event(state: &AppState, position: Position) -> Result<Vec<Line>, FatalError> {
    let mut lines = Vec::new();
    for endpoint in read(state, webhooks::all_endpoints).await? {
        let delivery = read(state, |view| webhooks::delivery(view, endpoint.id, position)).await?;
        lines.extend(delivery.map(|delivery| delivery_line(&endpoint, position, &delivery)));
    }
    Ok(lines)
}

/// It names the endpoint by its id, because a URL can hold the seller's secret.
fn delivery_line(endpoint: &Endpoint, position: Position, delivery: &Delivery) -> Line {
    let last = delivery.attempts.last();
    Line {
        at: last.map_or(delivery.created_at, |attempt| attempt.at),
        took_ms: None,
        name: "stored webhook",
        failed: last.is_some_and(|attempt| !matches!(attempt.status, Some(200..=299))),
        details: vec![
            (EVENT_FIELD, Some(message_id(position))),
            ("webhook_id", Some(endpoint.id.to_string())),
            ("type", Some(delivery.kind.clone())),
            ("state", word(delivery.state)),
            ("status", last.and_then(|attempt| attempt.status).map(|status| status.to_string())),
            ("error", last.and_then(|attempt| attempt.error.clone())),
            ("next_try_at", delivery.due_at.map(|at| format::time(at).to_string())),
        ],
    }
}

fn incomplete(order: &Order, name: &'static str) -> Line {
    Line::new(order.created_at, name, Vec::new())
}

fn word(state: impl std::fmt::Debug) -> Option<String> {
    Some(format!("{state:?}").to_ascii_lowercase())
}

impl Line {
    fn new(at: Timestamp, name: &'static str, details: Vec<(&'static str, Option<String>)>) -> Self {
        Line { at, took_ms: None, name, failed: false, details }
    }

    fn into_moment(self, node_id: u64) -> Moment {
        Moment {
            // The state has milliseconds. What a node has recorded within the same one has led to this.
            at: format::time_micros(self.at.0.saturating_mul(1_000).saturating_add(999)),
            node: node_id.to_string(),
            kind: MomentKind::Line,
            name: self.name.to_owned(),
            level: Some(if self.failed { "WARN" } else { "INFO" }.to_owned()),
            took_micros: self.took_ms.map(|ms| ms * 1_000),
            failed: self.failed,
            trace_id: None,
            span_id: None,
            parent_id: None,
            details: self.details.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect(),
        }
    }
}
