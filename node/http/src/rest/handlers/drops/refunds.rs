//! Refunds and restocks several orders at once.

use std::collections::HashSet;

use axum::extract::{Path, State};
use futures_util::future::join_all;
use http::{HeaderMap, StatusCode};
use livedrop_domain::orders::{self, Order, Status};
use livedrop_domain::payments::{self, ItemizedRefund, RefundItems, RefundQuote, Refundable};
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

/// An order with its refund, or with the reason why it is skipped.
type Planned = (Order, Result<RefundQuote, Text>);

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
    let named: HashSet<OrderId> = found.iter().flatten().map(|(order, _)| order.id).collect();
    for (index, found) in found.into_iter().enumerate() {
        let own = found.filter(|(order, _)| is_of_drop(order));
        let own = validator.require(own, &format!("/order_ids/{index}"), foreign());
        if let Some((order, refundable)) = own.filter(|(order, _)| seen.insert(order.id)) {
            let quote = full_refund(&order, refundable.map(|one| one.together_with(|id| named.contains(&id))));
            plan.push((order, quote));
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
) -> Result<Option<(Order, Option<Refundable>)>, FatalError> {
    let Ok(id) = id.parse::<OrderId>() else { return Ok(None) };
    let Some(order) = orders::get(view, id)? else { return Ok(None) };
    if drops.of(view, &order)?.creator_id != creator_id {
        return Ok(None);
    }
    let refundable = payments::get(view, id)?.map(|payment| Refundable::read(view, order.clone(), payment));
    Ok(Some((order, refundable.transpose()?)))
}

/// The refund of all that is left, or why the order cannot be refunded and restocked.
fn full_refund(order: &Order, refundable: Option<Refundable>) -> Result<RefundQuote, Text> {
    let explain = |rejection| Problem::from(Rejection::Payments(rejection)).detail().clone();
    match refundable.filter(|_| order.status == Status::Confirmed) {
        None => Err(explain(payments::Rejection::WrongStatus { status: order.status })),
        Some(refundable) if refundable.payment.is_disputed() => Err(explain(payments::Rejection::Disputed)),
        Some(_) if order.is_shipped() => Err(text("detail-refunds-shipped")),
        Some(_) if order.collected_at().is_some() => Err(text("pickup-no-restock")),
        Some(refundable) => refundable.quote(RefundItems::default(), &[]).map_err(explain),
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
    for (order, planned) in plan.iter_mut() {
        let Ok(quote) = planned.clone() else { continue };
        let proposal = request_refund(state, context, requested_by, order.id, quote);
        proposals.push(async move { (planned, proposal.await) });
    }
    let mut last_index = 0;
    for (planned, result) in join_all(proposals).await {
        match result {
            Ok(index) => last_index = last_index.max(index),
            Err(problem) if problem.code().status >= 500 => return Err(problem.after_change()),
            Err(problem) if problem.code().status == 422 => *planned = Err(text("detail-refunds-changed")),
            Err(problem) => *planned = Err(problem.detail().clone()),
        }
    }
    Ok(last_index)
}

/// The state machine rejects the refund if its amount has changed since the quote, or if the order was shipped.
async fn request_refund(
    state: &AppState,
    context: &Context,
    requested_by: AccountId,
    order_id: OrderId,
    quote: RefundQuote,
) -> Result<u64, Problem> {
    let amount = Some(quote.amount);
    let refund = ItemizedRefund {
        order_id,
        creator_id: Some(requested_by),
        items: RefundItems { amount: amount.filter(|_| quote.ends_order), ..RefundItems::default() },
        restock: quote.can_restock,
        expected_refundable: Some(quote.refundable),
        lines: None,
        expected_amount: amount,
    };
    Ok(state.propose(&context.request_id, refund).await?.1)
}

/// Reasons are in the language of this task.
fn bulk_refund_shape(plan: &[Planned], price: Money) -> api::BulkRefund {
    let (mut order_ids, mut skipped, mut sum, mut units) = (Vec::new(), Vec::new(), 0, 0);
    for (order, planned) in plan {
        match planned {
            Ok(quote) => {
                order_ids.push(order.id.to_string());
                sum += quote.amount;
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
