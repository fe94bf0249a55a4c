//! Refunds several orders at once, in full or one item in each.
//!
//! Each refund is for all that is left of its order or item. So a request that is repeated, or that was interrupted, refunds
//! only what is missing.

use std::collections::HashSet;

use axum::extract::{Path, State};
use futures_util::future::join_all;
use http::{HeaderMap, StatusCode};
use livedrop_domain::books::payments::{self, ItemizedRefund, RefundItems, RefundQuote, Refundable};
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, ItemFilter, Order, Status};
use livedrop_domain::{AccountId, DropId, FatalError, Money, OrderId, Rejection, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::shared_addresses::{self as api, ORDERS_MAX};
use livedrop_serializers::format;
use livedrop_translations::{Text, text};

use super::parse_id;
use super::status::ensure_owner;
use crate::body::Json;
use crate::context::Context;
use crate::handlers::sales::drop_cache::DropCache;
use crate::handlers::sales::item_filter;
use crate::middleware::identity::Seller;
use crate::problem::{Problem, list_of, requested_language};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes};

/// An order with its refund, or with the reason why it is skipped.
type Planned = (Order, Result<RefundQuote, Text>);

/// What the refunds of one request have in common.
struct Terms {
    creator_id: AccountId,
    item: ItemFilter,
    restock: bool,
}

impl Terms {
    /// The state machine rejects this command if the amount has changed since the quote, or if units that it would
    /// restock were shipped.
    fn command(&self, order: &Order, quote: &RefundQuote) -> ItemizedRefund {
        // The shipping cost is named, or it would depend on which order of a parcel is refunded first.
        let mut items = RefundItems::default();
        if quote.ends_order {
            items.amount = Some(quote.amount);
        } else if quote.shipping > 0 {
            items.shipping_amount = Some(quote.shipping);
        }
        let names_lines = self.item.is_set() || items.shipping_amount.is_some();

        ItemizedRefund {
            order_id: order.id,
            creator_id: Some(self.creator_id),
            items,
            restock: self.restock && quote.can_restock,
            expected_refundable: Some(quote.refundable),
            lines: names_lines.then(|| self.item.units_left(order)),
            expected_amount: Some(quote.amount),
        }
    }
}

/// Refund several orders of a drop, or one item in them.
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

/// Refund several orders of any of the caller's drops, or one item in them.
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
    let item = item_filter::parse(&mut validator, "/", body.sku.as_deref(), body.product_id.as_deref());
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
    let emptied = found.iter().flatten().filter(|(order, _)| item.is_all_of(order) || item.is_all_to_ship(order));
    let emptied: HashSet<OrderId> = emptied.map(|(order, _)| order.id).collect();
    for (index, found) in found.into_iter().enumerate() {
        let own = found.filter(|(order, _)| is_of_drop(order));
        let own = validator.require(own, &format!("/order_ids/{index}"), foreign());
        if let Some((order, refundable)) = own.filter(|(order, _)| seen.insert(order.id)) {
            let refundable = refundable.map(|one| one.together_with(|id| emptied.contains(&id)));
            let quote = plan_refund(&order, refundable, &item);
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

    let restock = body.restock.unwrap_or(!item.is_set());
    let terms = Terms { creator_id, item, restock };
    let index = request_refunds(&state, &context, &terms, &mut plan).await?;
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

/// The refund of all that is left of the item, or else of the order. The error says why the order is skipped.
fn plan_refund(order: &Order, refundable: Option<Refundable>, item: &ItemFilter) -> Result<RefundQuote, Text> {
    let explain = |rejection| Problem::from(Rejection::Payments(rejection)).detail().clone();
    let (Some(refundable), Status::Confirmed) = (refundable, order.status) else {
        return Err(explain(payments::Rejection::WrongStatus { status: order.status }));
    };
    if refundable.payment.is_disputed() {
        return Err(explain(payments::Rejection::Disputed));
    }

    let mut items = RefundItems::default();
    let mut lines = Vec::new();
    if item.is_set() {
        // The buyer has not chosen to do without the item, and must not pay postage for it.
        items.shipping_share = Some(true);
        lines = item.units_left(order);
        // A refund without lines would be one of the whole order.
        if lines.is_empty() {
            return Err(text("refund-item-not-left"));
        }
    } else if order.is_shipped() {
        return Err(text("detail-refunds-shipped"));
    } else if order.collected_at().is_some() {
        return Err(text("pickup-no-restock"));
    }
    refundable.quote(items, &lines).map_err(explain)
}

/// Proposes all refunds together, so that they share log entries, and marks those that are rejected. Returns the last log
/// index.
async fn request_refunds(
    state: &AppState,
    context: &Context,
    terms: &Terms,
    plan: &mut [Planned],
) -> Result<u64, Problem> {
    // An order that only pays for a parcel goes first, since the refund of the parcel's last unit would end it too.
    let mut ordered: Vec<&mut Planned> = plan.iter_mut().collect();
    ordered.sort_by_key(|(order, _)| order.units_to_deliver() > 0);

    let mut proposals = Vec::new();
    for (order, planned) in ordered {
        let Ok(quote) = planned.clone() else { continue };
        let proposal = state.propose(&context.request_id, terms.command(order, &quote));
        proposals.push(async move { (planned, proposal.await) });
    }
    let mut last_index = 0;
    for (planned, result) in join_all(proposals).await {
        match result {
            Ok((_, index)) => last_index = last_index.max(index),
            Err(problem) if problem.code().status >= 500 => return Err(problem.after_change()),
            Err(problem) if problem.code().status == 422 => *planned = Err(text("detail-refunds-changed")),
            Err(problem) => *planned = Err(problem.detail().clone()),
        }
    }
    Ok(last_index)
}

/// Reasons are in the language of this task.
fn bulk_refund_shape(plan: &[Planned], price: Money) -> api::BulkRefund {
    let (mut order_ids, mut skipped, mut sum, mut units) = (Vec::new(), Vec::new(), 0, 0);
    for (order, planned) in plan {
        match planned {
            Ok(quote) => {
                order_ids.push(order.id.to_string());
                sum += quote.amount;
                units += u64::from(quote.units);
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
