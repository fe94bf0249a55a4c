//! Reading orders: one of them, with long polling for its changes, the result of an idempotency key, and a buyer's list.

use std::time::Duration;

use axum::extract::{Path, State};
use http::{HeaderMap, HeaderValue, StatusCode, header};
use livedrop_domain::books::payments::{self, Payment, Stage};
use livedrop_domain::people::accounts::{Right, Role};
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, Order, Status};
use livedrop_domain::{FatalError, OrderId, Reply, View, idempotency_record};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::models;
use livedrop_proto::rest::orders as api;
use livedrop_translations::text;
use tokio::time::{Instant, sleep_until, timeout_at};

use super::{buyer_email, external_id_for, order_response};
use crate::AppState;
use crate::auth::Identity;
use crate::body::Params;
use crate::caching;
use crate::consistency;
use crate::middleware::idempotency::KeyDigest;
use crate::middleware::identity::Caller;
use crate::middleware::rights;
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::ApiResponse;
use livedrop_consensus::backend::read_state;
use livedrop_serializers::order_json::{is_for_creator, message_of, order_with_buyer, order_with_texts};

/// Maximum wait, in seconds.
const WAIT_SECONDS_MAX: u64 = 30;
/// The least and the longest time between two looks at an order. A busy node applies a thousand entries per second.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
const POLL_INTERVAL_MAX: Duration = Duration::from_secs(1);

type OrderWithPayment = (Order, Option<Payment>);

/// Read an order.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    Params(query): Params<api::ReadOrder>,
    headers: HeaderMap,
) -> Result<ApiResponse<models::Order>, Problem> {
    let id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;
    let max_wait = parse_wait(query.wait.as_deref())?;
    let get = |view: &dyn View| {
        let Some(found) = load_with_payment(view, id)? else { return Ok(None) };
        let sees_all = may_see(&caller.0, &found.0);
        let is_creator = |drop: drops::Drop| drop.creator_id == caller.0.account_id;
        let is_visible = sees_all || drops::get(view, found.0.drop_id)?.is_some_and(is_creator);
        Ok(is_visible.then_some((found, sees_all)))
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Linearizable, get).await?;
    let (found, sees_all) = read.value.ok_or_else(|| Problem::not_found("order").at(read.index))?;
    let awaited = if headers.contains_key(header::IF_NONE_MATCH) {
        let message = read_state(&*state.backend, |view| message_of(view, &found.0, found.1.as_ref()))?.value;
        caching::is_known(&headers, &etag(&found, message.as_deref())).then_some(Awaited::Change)
    } else {
        Awaited::of(found.0.status)
    };
    let (found, index) = match max_wait.zip(awaited) {
        Some((max_wait, awaited)) => wait_for(&state, awaited, found, read.index, max_wait).await?,
        None => (found, read.index),
    };
    let message = read_state(&*state.backend, |view| message_of(view, &found.0, found.1.as_ref()))?.value;
    let etag = etag(&found, message.as_deref());
    let response = match caching::is_known(&headers, &etag) {
        true => ApiResponse::not_modified(),
        false => {
            let (order, payment) = found;
            let payment = payment.filter(|payment| sees_all || is_for_creator(&order, payment));
            let payment = payment.filter(|_| !rights::is_site_key(&caller.0));
            let shows_email = !sees_all && buyer_email::is_visible_to(&caller.0);
            let email = match shows_email {
                true => read_state(&*state.backend, |view| buyer_email::of(view, &order))?.value,
                false => None,
            };
            // Both belong to confirmed orders, whose payments have no next action to hide.
            if email.is_some() || message.is_some() {
                let external_id = external_id_for(&state, Some(&caller.0), &order)?;
                let texts = [
                    ("external_id", external_id.as_deref()),
                    ("buyer_email", email.as_deref()),
                    ("message_after_payment", message.as_deref()),
                ];
                ApiResponse::ok(&order_with_texts(&order, payment.as_ref(), &texts)).declared_as()
            } else {
                response_for(&state, &caller.0, &order, payment)?
            }
        }
    };
    let no_store = HeaderValue::from_static(caching::NO_STORE);
    Ok(response.with(header::ETAG, etag).with(header::CACHE_CONTROL, no_store).at(index))
}

/// The order as a reader may see it. The redirect URL and the client secret continue its payment, which needs `buy`. A
/// creator's site learns nothing of the payment, since the visitor makes it in the shop.
pub(super) fn response_for(
    state: &AppState,
    reader: &Identity,
    order: &Order,
    payment: Option<Payment>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let mut payment = payment.filter(|_| !rights::is_site_key(reader));
    if let Some(payment) = payment.as_mut().filter(|_| !rights::holds(reader, Right::Buy)) {
        payment.next_action = None;
    }
    order_response(state, Some(reader), StatusCode::OK, order, payment.as_ref())
}

/// Parses the maximum wait, such as `10s`.
fn parse_wait(typed: Option<&str>) -> Result<Option<Duration>, Problem> {
    let Some(typed) = typed else { return Ok(None) };
    let digits = typed.strip_suffix('s').filter(|digits| digits.bytes().all(|byte| byte.is_ascii_digit()));
    match digits.and_then(|digits| digits.parse().ok()).filter(|seconds| *seconds <= WAIT_SECONDS_MAX) {
        Some(seconds) => Ok(Some(Duration::from_secs(seconds))),
        None => Err(Problem::field("wait", text("field-wait").with("most", WAIT_SECONDS_MAX))),
    }
}

/// What ends a long poll.
#[derive(Debug, Clone, Copy)]
enum Awaited {
    /// Any change of the order or its payment.
    Change,
    /// Another status, or a payment that has come to need the buyer. The steps at the gateway before that are left out.
    Result,
}

impl Awaited {
    /// What a reader without an ETag waits for; `None` if the order does not change by itself.
    fn of(status: Status) -> Option<Self> {
        match status {
            _ if status.is_final() => None,
            Status::Reserved => Some(Awaited::Change),
            _ => Some(Awaited::Result),
        }
    }

    fn has_happened(self, before: &OrderWithPayment, now: &OrderWithPayment) -> bool {
        let versions =
            |(order, payment): &OrderWithPayment| (order.version, payment.as_ref().map(|payment| payment.version));
        let needs_buyer = |(_, payment): &OrderWithPayment| {
            payment.as_ref().is_some_and(|payment| payment.stage == Stage::RequiresAction)
        };
        match self {
            Awaited::Change => versions(now) != versions(before),
            Awaited::Result => now.0.status != before.0.status || needs_buyer(now) && !needs_buyer(before),
        }
    }
}

/// Waits at most for `max_wait`. Returns the order and its payment as they are then, with the log index of the read.
async fn wait_for(
    state: &AppState,
    awaited: Awaited,
    mut known: OrderWithPayment,
    index: u64,
    max_wait: Duration,
) -> Result<(OrderWithPayment, u64), Problem> {
    let (began, mut reflected, id) = (Instant::now(), index, known.0.id);
    let deadline = began + max_wait;
    while Instant::now() < deadline {
        let pause = sleep_until((Instant::now() + poll_interval(began.elapsed())).min(deadline));
        // Nothing can change before this node applies another entry.
        let _late = timeout_at(deadline, state.backend.wait_applied(reflected + 1)).await;
        pause.await;
        let read = read_state(&*state.backend, |view| load_with_payment(view, id))?;
        reflected = read.index;
        let Some(now) = read.value else { continue };
        if awaited.has_happened(&known, &now) {
            return Ok((now, reflected));
        }
        known = now;
    }
    Ok((known, reflected))
}

/// The pages of all buyers wait here while a drop sells, most of them for a change that does not come. So an answer may
/// come a tenth later than it could.
fn poll_interval(waited: Duration) -> Duration {
    (waited / 10).clamp(POLL_INTERVAL, POLL_INTERVAL_MAX)
}

/// The ETag of an order with its payment, and with the message after payment, which changes on its own.
fn etag((order, payment): &OrderWithPayment, message: Option<&str>) -> HeaderValue {
    let version = payment.as_ref().map_or(0, |payment| payment.version).max(order.version);
    message.map_or_else(|| caching::etag(version), |message| caching::weak_etag(version, message.as_bytes()))
}

/// Find the result of an idempotency key.
pub async fn find(
    State(state): State<AppState>,
    caller: Caller,
    Params(query): Params<api::FindOrder>,
    headers: HeaderMap,
) -> Result<ApiResponse<models::Order>, Problem> {
    let (account, key) = (caller.account_id(), KeyDigest::parse(query.idempotency_key.as_bytes())?);
    let get = |view: &dyn View| {
        let mut found = None;
        for digest in key.candidates() {
            found = found.or(idempotency_record(view, account, &digest)?);
        }
        let Some(record) = found else { return Ok(None) };
        Ok(match record.outcome.result {
            Ok(reply) => match order_id_in(&reply) {
                Some(id) => load_with_payment(view, id)?.map(Ok),
                None => None,
            },
            Err(rejection) => Some(Err(Problem::from(rejection).at(record.outcome.index))),
        })
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Linearizable, get).await?;
    match read.value {
        Some(Ok((order, payment))) => Ok(response_for(&state, &caller.0, &order, payment)?.at(read.index)),
        Some(Err(problem)) => Err(problem),
        None => Err(Problem::missing("detail-no-request").at(read.index)),
    }
}

/// The order in a reply.
fn order_id_in(reply: &Reply) -> Option<OrderId> {
    match reply {
        Reply::Orders(orders::Reply::Placed(order)) => Some(order.id),
        Reply::Payments(
            payments::Reply::Placed(order, _)
            | payments::Reply::Changed(order, _)
            | payments::Reply::Refunding(order, ..)
            | payments::Reply::Cancelled(order, _),
        ) => Some(order.id),
        _ => None,
    }
}

/// An order and its payment, if it has one.
fn load_with_payment(view: &dyn View, id: OrderId) -> Result<Option<OrderWithPayment>, FatalError> {
    let Some(order) = orders::get(view, id)? else { return Ok(None) };
    let payment = match order.status {
        // An order without a payment needs no lookup.
        Status::Reserved if order.extended_to.is_none() => None,
        _ => payments::get(view, id)?,
    };
    Ok(Some((order, payment)))
}

/// List the caller's orders, newest first.
pub async fn mine(
    State(state): State<AppState>,
    caller: Caller,
    paged: Paged<OrderId>,
) -> Result<ApiResponse<rest::List<models::Order>>, Problem> {
    let buyer = caller.account_id();
    let get = |view: &dyn View| {
        let found = orders::of_buyer(view, buyer, paged.request.after, paged.request.fetch_limit())?;
        let with_refunds = |order: Order| {
            let payment = payments::get(view, order.id)?.filter(|payment| !payment.refunds.is_empty());
            Ok((order.id, order_with_buyer(view, &order, payment.as_ref(), None)?))
        };
        found.into_iter().map(with_refunds).collect::<Result<Vec<_>, FatalError>>()
    };
    let read = paged.read(&state, get).await?;
    let found = read.value;
    Ok(paged.respond(found).declared_as().at(read.index))
}

/// Whether the caller sees everything of an order, as its buyer and operators do. The creator of its drop sees a part
/// of it, and for everybody else it does not exist.
pub fn may_see(identity: &Identity, order: &Order) -> bool {
    order.buyer_id == identity.account_id || identity.role == Role::Operator
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wait_is_given_in_seconds_and_bounded() {
        assert_eq!(parse_wait(None).ok(), Some(None));
        assert_eq!(parse_wait(Some("10s")).ok(), Some(Some(Duration::from_secs(10))));
        for wrong in ["", "s", "10", "10m", "-1s", "+1s", "31s", "99999999999999999999s"] {
            assert!(parse_wait(Some(wrong)).is_err(), "{wrong}");
        }
    }

    #[test]
    fn those_who_have_waited_for_long_look_less_often() {
        let after = |ms| poll_interval(Duration::from_millis(ms)).as_millis();
        assert_eq!([0, 200, 2_000, 29_000].map(after), [20, 20, 200, 1_000]);
        let (mut waited, mut looks) = (Duration::ZERO, 0);
        while waited < Duration::from_secs(20) {
            (waited, looks) = (waited + poll_interval(waited), looks + 1);
        }
        assert!(looks < 100, "{looks} in the wait of a page");
    }
}
