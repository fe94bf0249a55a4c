//! Payments and cancellations of orders.

use axum::extract::{OriginalUri, Path, State};
use http::{HeaderMap, StatusCode, Uri};
use livedrop_domain::books::payments::{self, METHOD_MAX, PaymentTerms};
use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{OrderId, Rejection};
use livedrop_proto::rest::models;
use livedrop_proto::rest::orders as api;
use livedrop_proto::rest::payment_methods::NewPayment;
use livedrop_translations::text;

use super::read::response_for;
use super::{declines, order_response, redirects};
use crate::AppState;
use crate::body;
use crate::consistency;
use crate::context::Context;
use crate::error_codes;
use crate::handlers::payment_methods::checked_choice;
use crate::middleware::idempotency::{propose_idempotent, required_key};
use crate::middleware::identity::Caller;
use crate::middleware::rights;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use livedrop_consensus::backend::read_state;
use livedrop_domain::OperatorIdentity;
use livedrop_domain::people::accounts::{Right, Role};

/// The terms of a payment with this method. Rejects malformed methods, and buyers or networks with too many declines.
pub async fn payment_terms(
    state: &AppState,
    context: &Context,
    buyer: &Caller,
    order_id: OrderId,
    method: String,
) -> Result<PaymentTerms, Problem> {
    let allowed = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-');
    if !(1..=METHOD_MAX).contains(&method.len()) || !method.bytes().all(allowed) {
        return Err(invalid_method());
    }
    if method != payments::FREE_METHOD && lacks_shop_settings(state)? {
        return Err(Rejection::from(payments::Rejection::WrongGateway).into());
    }
    if method != payments::FREE_METHOD {
        let client = context.of_buyer(&buyer.0).client;
        declines::admit_payment(state, buyer.account_id(), client).await?;
    }

    let mut terms = state.payments.terms(method);
    if terms.method != payments::FREE_METHOD {
        terms.return_url = Some(redirects::new_return_url(state, order_id));
    }
    Ok(terms)
}

/// Whether this node uses the sandbox only by default, in a shop that seems to use Stripe. Once the shop's gateway is
/// recorded, the state machine decides.
fn lacks_shop_settings(state: &AppState) -> Result<bool, Problem> {
    if state.payments.is_gateway_named {
        return Ok(false);
    }
    let seen = read_state(&*state.backend, |view| {
        Ok(payments::shop_gateway(view)?.is_none() && payments::presumed_mode(view)? != payments::GatewayMode::Sandbox)
    });
    Ok(seen?.value)
}

pub fn invalid_method() -> Problem {
    Problem::field("/payment_method", text("field-payment-method").with("most", METHOD_MAX))
}

/// Pay a reserved order.
pub async fn pay(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<models::Order>, Problem> {
    let api::HowToPay { hold_on_decline, expected_amount } = options(&uri, &["hold", "expected"])?;
    let hold_on_decline_requested = hold_on_decline == Some(true);
    let buyer_id = caller.account_id();
    // The options are part of the request, so they belong to the fingerprint.
    let hold_option = if hold_on_decline_requested { "?hold_on_decline=true" } else { "" };
    let amount_option = expected_amount.map(|amount| format!("&expected_amount={amount}")).unwrap_or_default();
    let path = format!("/v1/orders/{id}/pay{hold_option}{amount_option}");
    let idempotency = required_key(&headers, buyer_id, "POST", &path, &context.body)?;
    let order_id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;
    let body: NewPayment = body::parse(&headers, &context.body)?;

    let mut terms = payment_terms(&state, &context, &caller, order_id, body.payment_method).await?;
    terms.hold_on_decline = hold_on_decline_requested.then_some(true);
    if let Some(typed) = &body.return_url {
        terms.return_url = Some(redirects::checked_return_url(typed)?);
    }
    terms.accepted_terms = body.accepted_terms;
    if let Some(names) = body.allowed_payment_methods.as_ref().or(body.payment_methods.as_ref()) {
        let mut validator = Validator::default();
        terms.listed = Some(checked_choice(&mut validator, names));
        terms.filters_list = body.allowed_payment_methods.is_some().then_some(true);
        validator.finish()?;
    }

    let pay = payments::Pay { order_id, buyer_id, terms };
    let paid = match expected_amount {
        Some(amount) => propose_idempotent(&state, &context, idempotency, payments::PayAmount { pay, amount }).await,
        None => propose_idempotent(&state, &context, idempotency, pay).await,
    };
    let ((order, payment), commit) = match paid {
        Err(problem) if problem.code() == &error_codes::AMOUNT_CHANGED => {
            return Err(
                match leave_closed_parcel(&state, &context, orders::LeaveParcel { order_id, buyer_id }).await? {
                    Some(index) => problem.at(index),
                    None => problem,
                },
            );
        }
        other => other?,
    };
    state.trace_to_order(&context.request_id, order.id);
    Ok(order_response(&state, Some(&caller.0), StatusCode::ACCEPTED, &order, Some(&payment))?.at(commit))
}

/// Lets an order show its new total if the parcel that it joins has changed, or a use of its code has come free. Returns the
/// log index of that, unless neither can be the case.
pub(super) async fn leave_closed_parcel(
    state: &AppState,
    context: &Context,
    command: orders::LeaveParcel,
) -> Result<Option<u64>, Problem> {
    state.backend.linearizable().await?;
    let order = read_state(&*state.backend, |view| orders::get(view, command.order_id))?.value;
    if order.is_none_or(|order| order.ships_with().is_none() && !order.has_waiting_code()) {
        return Ok(None);
    }
    Ok(Some(state.propose(&context.request_id, command).await?.1))
}

/// The options of a payment whose names begin with one of `prefixes`. Other parameters are ignored here, so a wrong
/// one is refused only if it begins as an option does.
pub(super) fn options<T: serde::de::DeserializeOwned>(uri: &Uri, prefixes: &[&str]) -> Result<T, Problem> {
    let begins_with =
        |pair: &str, prefix: &str| pair.get(..prefix.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(prefix));
    let is_option = |pair: &&str| prefixes.iter().any(|prefix| begins_with(pair, prefix));
    let options: Vec<&str> = uri.query().unwrap_or_default().split('&').filter(is_option).collect();
    body::parse_pairs(&options)
}

/// Cancel an order before it is confirmed.
pub async fn cancel(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id = id.parse().map_err(|_| Problem::not_found("order"))?;
    let account_id = caller.account_id();
    let ((order, payment), index) = if is_managed_order(&state, &caller, order_id).await? {
        let operator = (caller.0.role == Role::Operator).then(|| OperatorIdentity::account(account_id));
        let command = payments::CancelHold { order_id, creator_id: operator.is_none().then_some(account_id) };
        state.propose_as(&context.request_id, operator, command).await?
    } else {
        rights::ensure_held(&caller.0, Right::Buy)?;
        state.propose(&context.request_id, payments::Cancel { order_id, buyer_id: account_id }).await?
    };
    Ok(response_for(&state, &caller.0, &order, payment.map(|payment| *payment))?.at(index))
}

/// Whether the order is somebody else's, and the caller may manage its drop.
async fn is_managed_order(state: &AppState, caller: &Caller, id: OrderId) -> Result<bool, Problem> {
    if caller.0.role == Role::Buyer || !rights::holds(&caller.0, Right::Sell) {
        return Ok(false);
    }
    let Some(order) = consistency::read_existing(state, |view| orders::get(view, id)).await? else { return Ok(false) };
    let drop = read_state(&*state.backend, |view| drops::get(view, order.drop_id))?.value;
    let is_manager = caller.0.role == Role::Operator || drop.is_some_and(|drop| drop.creator_id == caller.account_id());
    Ok(is_manager && order.buyer_id != caller.account_id())
}
