//! Payments for operators: every payment with its order, the ledger of the sandbox gateway, and the charges at Stripe.

use axum::extract::{OriginalUri, State};
use livedrop_domain::books::connect;
use livedrop_domain::books::payments::{self, Payment, Stage};
use livedrop_domain::books::sandbox::{self, IntentId, Kind};
use livedrop_domain::selling::orders::Order;
use livedrop_domain::{FatalError, Money, OrderId, View};
use livedrop_proto::rest;
use livedrop_proto::rest::payments as api;
use livedrop_translations::text;

use crate::body::Params;
use crate::middleware::identity::Operator;
use crate::pagination::{Cursor, PageRequest, Paged};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes};
use livedrop_consensus::backend::read_state;
use livedrop_payments::audit::{self, ListedCharge};
use livedrop_payments::gateway::GatewayError;
use livedrop_payments::worker::waits_since;
use livedrop_serializers::format;

/// List all payments, oldest order first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    paged: Paged<OrderId>,
) -> Result<ApiResponse<rest::List<api::PaymentLine>>, Problem> {
    let get = |view: &dyn View| {
        let found = payments::list(view, paged.request.after, paged.request.fetch_limit())?;
        found
            .into_iter()
            .map(|(payment, order)| payment_line(view, &payment, &order))
            .collect::<Result<Vec<_>, FatalError>>()
    };
    let read = paged.read(&state, get).await?;
    Ok(paged.respond(read.value).at(read.index))
}

/// List the payments that wait for the gateway or for a refund in another way, oldest order first.
pub async fn open(
    State(state): State<AppState>,
    _: Operator,
    paged: Paged<OrderId>,
) -> Result<ApiResponse<rest::List<api::PaymentLine>>, Problem> {
    let get = |view: &dyn View| {
        let (after, limit) = (paged.request.after, paged.request.fetch_limit());
        let mut found = payments::open(view, after, limit)?;
        found.extend(payments::with_undeliverable_refund(view, after, limit)?);
        found.extend(payments::with_late_refund(view, after, limit)?);
        found.sort_by_key(|payment| payment.order_id);
        found.dedup_by_key(|payment| payment.order_id);
        found.truncate(limit);
        let mut lines = Vec::new();
        for payment in found {
            if let Some(order) = livedrop_domain::selling::orders::get(view, payment.order_id)? {
                lines.push(payment_line(view, &payment, &order)?);
            }
        }
        Ok(lines)
    };
    let read = paged.read(&state, get).await?;
    Ok(paged.respond(read.value).at(read.index))
}

/// List the payments that were made with test money, oldest order first.
pub async fn rehearsed(
    State(state): State<AppState>,
    _: Operator,
    paged: Paged<OrderId>,
) -> Result<ApiResponse<rest::List<api::PaymentLine>>, Problem> {
    let get = |view: &dyn View| {
        let rehearsals = payments::Rehearsals::read(view)?;
        let found = payments::list(view, paged.request.after, paged.request.limit)?;
        let next = found.last().filter(|_| found.len() == paged.request.limit).map(|(_, order)| order.id);
        let mut lines = Vec::new();
        for (payment, order) in found.iter().filter(|(payment, _)| rehearsals.has(payment)) {
            lines.push(payment_line(view, payment, order)?.1);
        }
        Ok((lines, next))
    };
    let read = paged.read(&state, get).await?;
    let (lines, next) = read.value;
    Ok(paged.respond_until(lines, next).at(read.index))
}

/// List the ledger of the sandbox gateway, oldest entry first.
pub async fn ledger(
    State(state): State<AppState>,
    _: Operator,
    paged: Paged<sandbox::Position>,
) -> Result<ApiResponse<rest::List<api::Movement>>, Problem> {
    let get = |view: &dyn View| sandbox::ledger(view, paged.request.after, paged.request.fetch_limit());
    let read = paged.read(&state, get).await?;
    let movement = |movement: &sandbox::LedgerEntry| api::Movement {
        at: format::time(movement.at),
        kind: match movement.kind {
            Kind::Charge => api::MovementKind::Charge,
            Kind::Refund => api::MovementKind::Refund,
        },
        intent_id: movement.intent.to_string(),
        order_id: movement.order_id.to_string(),
        amount: format::money(movement.amount),
    };
    let found = read.value.iter().map(|(position, line)| (*position, movement(line))).collect();
    Ok(paged.respond(found).at(read.index))
}

/// The gateway's id of the last payment of a page.
struct IntentCursor(String);

impl Cursor for IntentCursor {
    const KIND: u8 = b'$';

    fn to_bytes(&self) -> Vec<u8> {
        self.0.clone().into_bytes()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let is_id = !bytes.is_empty() && bytes.iter().all(|byte| byte.is_ascii_alphanumeric() || *byte == b'_');
        is_id.then(|| IntentCursor(String::from_utf8_lossy(bytes).into_owned()))
    }
}

/// List the charges at Stripe, newest first, each compared with the shop's payments.
pub async fn charges(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::ListCharges>,
    OriginalUri(uri): OriginalUri,
) -> Result<ApiResponse<rest::List<api::GatewayCharge>>, Problem> {
    let request = PageRequest::<IntentCursor>::new(query.limit, query.cursor.as_deref())?;
    let mut validator = Validator::default();
    let since = validator.time(query.since.as_deref(), "since").unwrap_or_default();
    validator.finish()?;
    let account_id = query.account.as_deref();
    let gateway = match account_id {
        None => state.stripe_gateway.clone(),
        Some(id) => {
            let account = consistency::read_existing(&state, |view| connect::account(view, id)).await?;
            state.connect.stripe_for(&account.ok_or_else(|| Problem::not_found("account"))?)
        }
    };
    let gateway = gateway.ok_or_else(|| Problem::missing("detail-no-stripe-key"))?;
    let after = request.after.as_ref().map(|IntentCursor(id)| id.as_str());
    let mut page = gateway.charges(since, after, request.limit).await.map_err(|error| {
        if error == GatewayError::AccountRefused {
            return Problem::new(&error_codes::SELLER_ACCOUNT_INACTIVE, text("connect-detail-no-access"));
        }
        tracing::warn!(%error, "the charges at Stripe could not be listed");
        Problem::new(&error_codes::GATEWAY_UNAVAILABLE, text("detail-charges-unread"))
    })?;
    // A creator's other sales are not the shop's business.
    page.charges.retain(|charge| account_id.is_none() || charge.order_id.is_some());
    // After the gateway's response, so that this node has every payment that was charged by then.
    state.backend.linearizable().await?;
    let compare = |view: &dyn View| {
        page.charges
            .iter()
            .map(|charge| gateway_charge(view, account_id, charge))
            .collect::<Result<Vec<_>, FatalError>>()
    };
    let read = read_state(&*state.backend, compare)?;
    Ok(request.respond_until(&uri, read.value, page.next.map(IntentCursor)).at(read.index))
}

fn gateway_charge(
    view: &dyn View,
    account: Option<&str>,
    charge: &ListedCharge,
) -> Result<api::GatewayCharge, FatalError> {
    let mut shape = api::GatewayCharge::new(
        charge.intent_id.clone(),
        format::time(charge.created_at),
        charge.order_id.map(|id| id.to_string()),
        format::money(charge.charged),
        format::money(Money { amount: charge.refunded, ..charge.charged }),
        audit::compare(view, account, charge)?,
    );
    shape.drop_id = charge.drop_id.map(|id| id.to_string());
    shape.items.clone_from(&charge.items);
    Ok(shape)
}

fn payment_line(view: &dyn View, payment: &Payment, order: &Order) -> Result<(OrderId, api::PaymentLine), FatalError> {
    let money = |amount| format::money(Money { amount, currency: payment.amount.currency });
    let id = payment.intent_id.as_deref().and_then(|id| id.parse::<IntentId>().ok());
    // The money of a late approval is not the order's, even while it has no other intent.
    let is_late = payment.late_charges().any(|late| late.intent_id == payment.intent_id);
    let open = payment.late_charges().chain([payment]).find(|charge| charge.needs_gateway());
    let ledger = match (payment.gateway, id) {
        (payments::Gateway::Sandbox, Some(id)) if !is_late => sandbox::get(view, id)?
            .map(|intent| api::LedgerSums { charged: money(intent.charged()), refunded: money(intent.refunded()) }),
        _ => None,
    };
    let line = api::PaymentLine {
        order_id: order.id.to_string(),
        order_status: format::order_status_shape(order.status),
        amount: format::money(payment.amount),
        gateway: match payment.gateway {
            _ if payment.is_outside() => "outside".to_owned(),
            payments::Gateway::Sandbox => "sandbox".to_owned(),
            payments::Gateway::Stripe => "stripe".to_owned(),
        },
        stage: payment_stage(payment.stage),
        intent_id: payment.intent_id.clone(),
        charged: money(payment.charged()),
        refunded: money(payment.refunded()),
        ledger,
        open: open.is_some(),
        waits_since: open.and_then(waits_since).map(format::time),
    };
    Ok((order.id, line))
}

fn payment_stage(stage: Stage) -> api::PaymentStage {
    match stage {
        Stage::Creating => api::PaymentStage::Creating,
        Stage::Confirming => api::PaymentStage::Confirming,
        Stage::RequiresAction => api::PaymentStage::Acting,
        Stage::Unknown => api::PaymentStage::Unknown,
        Stage::Cancelling => api::PaymentStage::Cancelling,
        Stage::Charged => api::PaymentStage::Charged,
        Stage::Closed | Stage::Declined => api::PaymentStage::Closed,
        Stage::Abandoned => api::PaymentStage::Abandoned,
    }
}
