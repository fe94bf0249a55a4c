//! Refunds and restocks several orders at once.

use std::collections::HashSet;

use axum::extract::{Path, State};
use futures_util::future::join_all;
use http::{HeaderMap, StatusCode};
use livedrop_domain::orders::{self, Order, Status};
use livedrop_domain::payments::{self, Payment, RequestRefund};
use livedrop_domain::{AccountId, DropId, FatalError, Money, OrderId, Rejection, View, drops};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::shared_addresses::{self as api, ORDERS_MAX};
use livedrop_schema::format;
use livedrop_texts::{Text, text};

use super::parse_id;
use super::status::ensure_owner;
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::handlers::sales::drop_cache::DropCache;
use crate::rest::middleware::identity::Seller;
use crate::rest::problem::{Problem, list_of, requested_language};
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;
use crate::rest::{AppState, consistency, error_codes};

/// An order with the amount to refund, or with the reason why it is skipped.
type Planned = (Order, Result<u64, Text>);

/// Refund and restock several orders of a drop.
pub async fn refund(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    headers: HeaderMap,
    context: Context,
    Json(body): Json<api::BulkRefundRequest>,
) -> Result<ApiResponse<api::BulkRefund>, Problem> {
    refund_orders(state, creator_id, Some(parse_id(&id)?), headers, context, body).await
}

/// Refund and restock several orders of any of the caller's drops.
pub async fn refund_own(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
    context: Context,
    Json(body): Json<api::BulkRefundRequest>,
) -> Result<ApiResponse<api::BulkRefund>, Problem> {
    refund_orders(state, creator_id, None, headers, context, body).await
}

/// The orders must be of the drop, if there is one, and else of any of the creator's.
async fn refund_orders(
    state: AppState,
    creator_id: AccountId,
    drop_id: Option<DropId>,
    headers: HeaderMap,
    context: Context,
    body: api::BulkRefundRequest,
) -> Result<ApiResponse<api::BulkRefund>, Problem> {
    let mut validator = Validator::default();
    validator.ensure(!body.order_ids.is_empty(), "/order_ids", text("field-no-orders"));
    validator.ensure(body.order_ids.len() <= ORDERS_MAX, "/order_ids", list_of(ORDERS_MAX));
    validator.ensure(body.dry_run || body.max_amount.is_some(), "/max_amount", text("field-max-amount"));
    validator.finish()?;
    let get = |view: &dyn View| {
        let mut cache = DropCache::default();
        let found = body.order_ids.iter().map(|order_id| read_order(view, &mut cache, order_id, creator_id));
        Ok((drop_id.map(|id| drops::get(view, id)).transpose()?, found.collect::<Result<Vec<_>, _>>()?))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let (drop, found) = read.value;
    let drop = drop.map(|drop| ensure_owner(drop, creator_id)).transpose()?;
    let is_of_drop = |order: &Order| {
        drop.as_ref().is_none_or(|drop| order.drop_id == drop.id || Some(order.drop_id) == drop.early_drop_id)
    };
    let foreign = || text(if drop.is_some() { "field-order-of-drop" } else { "field-own-order" });

    let (mut validator, mut seen, mut plan) = (Validator::default(), HashSet::new(), Vec::<Planned>::new());
    for (index, found) in found.into_iter().enumerate() {
        let own = found.filter(|(order, _)| is_of_drop(order));
        let own = validator.require(own, &format!("/order_ids/{index}"), foreign());
        if let Some((order, payment)) = own.filter(|(order, _)| seen.insert(order.id)) {
            let amount = refundable(&order, payment.as_ref());
            plan.push((order, amount));
        }
    }
    validator.finish()?;
    let price = plan[0].0.unit_price;
    let mut validator = Validator::default();
    let has_one_currency = plan.iter().all(|(order, _)| order.unit_price.currency == price.currency);
    validator.ensure(has_one_currency, "/order_ids", text("field-orders-one-currency"));
    let is_same_currency = body.max_amount.as_ref().is_none_or(|max| max.currency == price.currency.as_str());
    let detail = text("field-same-currency").with("currency", price.currency.to_string());
    validator.ensure(is_same_currency, "/max_amount/currency", detail);
    validator.finish()?;

    let shape = |plan: &[Planned]| requested_language(&headers).within(|| bulk_refund_shape(plan, price));
    let planned = shape(&plan);
    let Some(max_amount) = body.max_amount.filter(|_| !body.dry_run) else {
        return Ok(ApiResponse::ok(&planned).at(read.index));
    };
    if planned.amount.amount > max_amount.amount {
        let amount = format!("{} {}", planned.amount.decimal(), price.currency);
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-refunds-more").with("amount", amount)));
    }
    let index = request_refunds(&state, &context, creator_id, &mut plan).await?;
    Ok(ApiResponse::json(StatusCode::ACCEPTED, &shape(&plan)).at(index.max(read.index)))
}

/// `None` unless it is an order of one of the creator's drops.
fn read_order(
    view: &dyn View,
    drops: &mut DropCache,
    id: &str,
    creator_id: AccountId,
) -> Result<Option<(Order, Option<Payment>)>, FatalError> {
    let Ok(id) = id.parse::<OrderId>() else { return Ok(None) };
    let Some(order) = orders::get(view, id)? else { return Ok(None) };
    if drops.of(view, &order)?.creator_id != creator_id {
        return Ok(None);
    }
    Ok(Some((order, payments::get(view, id)?)))
}

/// What is left of the charge, or why the order cannot be refunded and restocked.
fn refundable(order: &Order, payment: Option<&Payment>) -> Result<u64, Text> {
    let explain = |rejection| Problem::from(Rejection::Payments(rejection)).detail().clone();
    match payment.filter(|_| order.status == Status::Confirmed) {
        None => Err(explain(payments::Rejection::WrongStatus { status: order.status })),
        Some(payment) if payment.is_disputed() => Err(explain(payments::Rejection::Disputed)),
        Some(_) if order.shipping.as_ref().is_some_and(|shipping| shipping.shipped_at.is_some()) => {
            Err(text("detail-refunds-shipped"))
        }
        Some(_) if order.collected_at().is_some() => Err(text("pickup-no-restock")),
        Some(payment) => Ok(payment.charged() - payment.refund_requested()),
    }
}

/// Proposes all refunds together, so that they share log entries, and marks those that are rejected. Returns the last log
/// index.
async fn request_refunds(
    state: &AppState,
    context: &Context,
    requested_by: AccountId,
    plan: &mut [Planned],
) -> Result<u64, Problem> {
    let mut proposals = Vec::new();
    for (order, amount) in plan.iter_mut() {
        let Ok(left) = amount.clone() else { continue };
        let (order_id, is_operator) = (order.id, false);
        // With its amount, the state machine rejects a refund whose order has changed since.
        let refund =
            RequestRefund { order_id, requested_by, is_operator, amount: Some(left), restock: true, units: None };
        proposals.push(async move { (amount, state.propose(&context.request_id, refund).await) });
    }
    let mut last_index = 0;
    for (amount, result) in join_all(proposals).await {
        match result {
            Ok((_, index)) => last_index = last_index.max(index),
            Err(problem) if problem.code().status >= 500 => return Err(problem.after_change()),
            Err(problem) if problem.code().status == 422 => *amount = Err(text("detail-refunds-changed")),
            Err(problem) => *amount = Err(problem.detail().clone()),
        }
    }
    Ok(last_index)
}

/// Reasons are in the language of this task.
fn bulk_refund_shape(plan: &[Planned], price: Money) -> api::BulkRefund {
    let (mut order_ids, mut skipped, mut sum, mut units) = (Vec::new(), Vec::new(), 0, 0);
    for (order, amount) in plan {
        match amount {
            Ok(amount) => {
                order_ids.push(order.id.to_string());
                sum += amount;
                units += u64::from(order.units_left());
            }
            Err(reason) => {
                skipped.push(
                    api::SkippedOrder::builder().order_id(order.id.to_string()).detail(reason.to_string()).build(),
                );
            }
        }
    }
    let amount = format::money(Money { amount: sum, ..price });
    api::BulkRefund::builder().order_ids(order_ids).amount(amount).units(units).skipped(skipped).build()
}
