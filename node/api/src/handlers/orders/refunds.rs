//! Refunds of units, of the shipping cost or of any amount, and their sums beforehand.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments::{self, Gateway, ItemizedRefund, Payment, RefundItems, Refundable};
use livedrop_domain::catalogue::shelf;
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, LineUnits, Order};
use livedrop_domain::{AccountId, FatalError, Feature, Money, OrderId, Rejection, View};
use livedrop_payments::stripe::amounts;
use livedrop_proto::rest::refunds as api;
use livedrop_proto::rest::{Consistency, models};
use livedrop_serializers::bill_json::taxes_shape;
use livedrop_serializers::format;
use livedrop_translations::text;
use serde_json::Value;

use super::line_units::{checked_lines, parse_line_units};
use super::order_response;
use crate::body::{self, Params};
use crate::context::Context;
use crate::middleware::idempotency::{propose_idempotent_as, required_key};
use crate::middleware::identity::Manager;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::amount_detail;
use crate::{AppState, consistency};

/// Compute a refund without making it.
pub async fn quote(
    State(state): State<AppState>,
    manager: Manager,
    Path(id): Path<String>,
    Params(query): Params<api::QuoteRefund>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::RefundQuote>, Problem> {
    let id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;
    let read = |view: &dyn View| {
        let Some((order, payment)) = managed_order(view, &manager, id)? else { return Ok(None) };
        let status = order.status;
        Ok(Some((status, payment.map(|payment| Refundable::read(view, order, payment)).transpose()?)))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, read).await?;
    let (status, refundable) = read.value.ok_or_else(|| Problem::not_found("order"))?;
    let refundable = refundable.ok_or(Rejection::Payments(payments::Rejection::WrongStatus { status }))?;
    let Refundable { order, payment, .. } = &refundable;
    let lines = query.line_units.as_deref().map(|typed| parse_line_units(order, typed)).transpose()?;
    let named = Named {
        units: query.units,
        shipping: query.shipping,
        shipping_share: query.shipping_share,
        shipping_amount: query.shipping_amount,
        amount: query.amount,
        keep_units: query.keep_units,
    };
    let items = checked_items(named, lines.as_deref())?;
    let lines = lines.unwrap_or_default();
    let quote = refundable.quote(items, &lines);
    let quote = quote.map_err(|rejection| about_items(Rejection::Payments(rejection).into(), items))?;
    ensure_divisible(payment, items)?;

    let next_index = state.backend.applied() + 1;
    let rates = read_state(&*state.backend, |view| payments::quoted_rates(view, next_index, id, items, &lines))?.value;

    let postage = read_state(&*state.backend, |view| payments::postage_after_free_shipping(view, order, &quote))?.value;

    let may_have_come_back = read_state(&*state.backend, |view| may_have_come_back(view, order, &quote))?.value;

    let money = |amount| format::money(Money { amount, ..payment.amount });
    let if_any = |amount: u64| (amount > 0).then(|| money(amount));
    let quote = api::RefundQuote::builder()
        .amount(money(quote.amount))
        .units(quote.units)
        .shipping(money(quote.shipping))
        .refundable(money(quote.refundable))
        .maybe_already_refunded(if_any(quote.already_refunded))
        .maybe_kept_shipping(if_any(quote.kept_shipping))
        .maybe_ended_free_shipping(if_any(postage))
        .taxes(taxes_shape(&rates, payment.amount.currency))
        .is_full(quote.ends_order)
        .may_have_come_back(may_have_come_back)
        .can_restock(quote.can_restock);
    Ok(ApiResponse::ok(&quote.build()).at(read.index))
}

fn may_have_come_back(view: &dyn View, order: &Order, quote: &payments::RefundQuote) -> Result<bool, FatalError> {
    let skus = if quote.ends_order {
        order.lines().filter(|line| line.units_left() > 0).map(|line| line.sku).collect()
    } else {
        quote.lines.iter().map(|line| line.sku.as_str()).collect()
    };
    shelf::may_have_come_back(view, order.drop_id, &skus, !quote.can_restock)
}

/// Refund units, the shipping cost or any amount.
pub async fn create(
    State(state): State<AppState>,
    manager: Manager,
    Path(id): Path<String>,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<models::Order>, Problem> {
    let (creator_id, operator) = manager.parts();
    // All users of a node's operator token count as one.
    let account = creator_id.or(operator.as_ref().and_then(|by| by.account)).unwrap_or(AccountId::from_u128(0));
    let idempotency = required_key(&headers, account, "POST", &format!("/v1/orders/{id}/refunds"), &context.body)?;
    let order_id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;
    let body: api::NewRefund = body::parse(&headers, &context.body)?;
    // As with `units`, a form may name no line beside the shipping cost or an amount.
    let names_money = body.shipping == Some(true) || body.shipping_amount.is_some() || body.amount.is_some();
    let is_void = body.lines.as_ref().is_some_and(Vec::is_empty) && names_money;
    let lines = checked_lines(body.lines.filter(|_| !is_void))?;
    let named = Named {
        units: body.units,
        shipping: body.shipping,
        shipping_share: body.shipping_share,
        shipping_amount: body.shipping_amount,
        amount: body.amount,
        keep_units: body.keep_units,
    };
    let mut items = checked_items(named, lines.as_deref())?;
    if named == Named::default() && lines.is_none() {
        ensure_no_null_part(&headers, &context.body)?;
    }
    if body.returned == Some(true) {
        items.are_returned = Some(true);
    }
    let restock = body.restock == Some(true) || body.returned == Some(true);
    if body.came_back.is_some() {
        state.require(Feature::StatedReturns)?;
        if !restock {
            return Err(Problem::field("/came_back", text("field-came-back-needs-restock")));
        }
        items.came_back = body.came_back;
    }
    // Everything else is left to the state machine, so that a repeated request gets its first response.
    if let Some((_, Some(payment))) = read_state(&*state.backend, |view| managed_order(view, &manager, order_id))?.value
    {
        ensure_divisible(&payment, items)?;
    }
    if body.returned == Some(true) {
        ensure_return_fits(&state, &manager, order_id, items, lines.as_deref().unwrap_or_default()).await?;
    }
    let expected_refundable = body.expected_refundable;
    let expected_amount = body.expected_amount;
    let refund = ItemizedRefund { order_id, creator_id, items, restock, expected_refundable, lines, expected_amount };
    let refunded = propose_idempotent_as(&state, &context, operator, idempotency, refund).await;
    let ((order, payment), commit) = refunded.map_err(|problem| about_items(problem, items))?;
    state.trace_to_order(&context.request_id, order.id);
    Ok(order_response(&state, None, StatusCode::ACCEPTED, &order, Some(&payment))?.at(commit))
}

/// JavaScript writes a number that it could not compute as `null`. Taken as absent, that would refund everything.
fn ensure_no_null_part(headers: &HeaderMap, body: &[u8]) -> Result<(), Problem> {
    let fields: Value = body::parse(headers, body)?;
    for part in ["/amount", "/units", "/lines", "/shipping", "/shipping_amount"] {
        if fields.pointer(part).is_some_and(Value::is_null) {
            return Err(Problem::field(part, text("field-null-refund")));
        }
    }
    Ok(())
}

/// Rejects a return that would cancel a unit which is still to be sent, while a delivered one has come back. Its buyer
/// would then have paid for a unit and get none.
async fn ensure_return_fits(
    state: &AppState,
    manager: &Manager,
    id: OrderId,
    items: RefundItems,
    lines: &[LineUnits],
) -> Result<(), Problem> {
    let read = |view: &dyn View| {
        let Some((order, Some(payment))) = managed_order(view, manager, id)? else { return Ok(None) };
        Refundable::read(view, order, payment).map(Some)
    };
    let found = consistency::read(state, &HeaderMap::new(), None, Consistency::Linearizable, read).await?.value;
    let Some(refundable) = found else { return Ok(()) };
    let Ok(quote) = refundable.quote(items, lines) else { return Ok(()) };

    for line in refundable.order.lines() {
        let is_named = quote.lines.iter().any(|named| named.sku == line.sku);
        let has_delivered_units = line.undelivered_units() < line.units_left();
        if quote.can_restock && is_named && has_delivered_units {
            return Err(Problem::field("/returned", text("field-return-of-owed-units")));
        }
    }
    Ok(())
}

/// What a quote or a refund names beside lines, as it was sent.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Named {
    units: Option<u32>,
    shipping: Option<bool>,
    shipping_share: Option<bool>,
    shipping_amount: Option<u64>,
    amount: Option<u64>,
    keep_units: Option<bool>,
}

/// Only a request that names nothing refunds everything; one that names no units and no shipping is a mistake.
fn checked_items(named: Named, lines: Option<&[LineUnits]>) -> Result<RefundItems, Problem> {
    let items = RefundItems {
        units: named.units.filter(|units| *units > 0),
        shipping: named.shipping == Some(true),
        amount: named.amount,
        shipping_share: named.shipping_share.filter(|is_wanted| *is_wanted),
        shipping_amount: named.shipping_amount,
        keeps_units: named.keep_units.filter(|is_wanted| *is_wanted),
        are_returned: None,
        came_back: None,
    };
    let has_lines = lines.is_some_and(|lines| !lines.is_empty());
    let has_units = has_lines || items.units.is_some();
    let has_share = items.shipping_share.is_some();
    if has_lines && items.units.is_some() {
        return Err(Problem::field("/units", text("field-units-or-lines")));
    }
    if items.amount.is_some() && (items.shipping || has_share) {
        return Err(Problem::field("/amount", text("field-amount-or-shipping")));
    }
    if items.shipping_amount.is_some() && (items.amount.is_some() || items.shipping || has_share) {
        return Err(Problem::field("/shipping_amount", text("field-shipping-amount-alone")));
    }
    if items.keeps_units.is_some() && (items.amount.is_none() || !has_units) {
        return Err(Problem::field("/keep_units", text("field-keep-needs-units")));
    }
    if has_share && !has_units {
        return Err(Problem::field("/shipping_share", text("field-share-needs-units")));
    }
    if items == RefundItems::default() && !has_lines && (named != Named::default() || lines.is_some()) {
        return Err(Problem::field("/units", text("field-nothing-to-refund")));
    }
    Ok(items)
}

/// The domain has one rejection for both kinds of amount.
fn about_items(problem: Problem, items: RefundItems) -> Problem {
    if items.shipping_amount.is_some() { problem.with_field_renamed("/amount", "/shipping_amount") } else { problem }
}

fn managed_order(
    view: &dyn View,
    manager: &Manager,
    id: OrderId,
) -> Result<Option<(Order, Option<Payment>)>, FatalError> {
    let Some(order) = orders::get(view, id)? else { return Ok(None) };
    let is_managed = drops::get(view, order.drop_id)?.is_some_and(|drop| manager.manages(&drop));
    Ok(if is_managed { Some((order, payments::get(view, id)?)) } else { None })
}

/// Rejects an amount that the gateway cannot refund. Prices and shipping costs were checked when they were set.
fn ensure_divisible(payment: &Payment, items: RefundItems) -> Result<(), Problem> {
    let Some(amount) = items.amount.or(items.shipping_amount).filter(|_| payment.gateway == Gateway::Stripe) else {
        return Ok(());
    };
    amounts::ensure_divisible(Money { amount, ..payment.amount })
        .map_err(|unfit| about_items(Problem::field("/amount", amount_detail(&unfit)), items))
}
