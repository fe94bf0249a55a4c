//! Payments that lead to a bank or a payment app: the link back, and paying another way instead.

use axum::extract::{Path, State};
use http::{HeaderValue, StatusCode, header};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments::{self, Payment, RETURN_URL_MAX, Stage};
use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{FatalError, OrderId, View};
use livedrop_payments::redirect::catch_up;
use livedrop_proto::rest::models;
use livedrop_proto::rest::payment_methods::{PaymentReturn, ReturnResult};
use livedrop_serializers::payment_methods::{is_paid_late, method_shape};
use livedrop_translations::text;
use subtle::ConstantTimeEq;

use super::order_response;
use crate::context::Context;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, caching, consistency, error_codes, ids};

/// In a return link, this stands between the order and the token.
const BEFORE_TOKEN: &str = "/return/";
const TOKEN_DIGITS: usize = 32;

/// A new link to the page that shows the result of one payment.
pub(super) fn new_return_url(state: &AppState, order_id: OrderId) -> String {
    format!("{}/orders/{order_id}{BEFORE_TOKEN}{:0TOKEN_DIGITS$x}", state.public_url, ids::link_token())
}

/// Checks the URL that a client has given instead.
pub(super) fn checked_return_url(typed: &str) -> Result<String, Problem> {
    match url::Url::parse(typed) {
        Ok(url) if matches!(url.scheme(), "http" | "https") && url.as_str().len() <= RETURN_URL_MAX => Ok(url.into()),
        _ => Err(Problem::field("/return_url", text("field-return-url").with("most", RETURN_URL_MAX))),
    }
}

/// Cancel a payment that waits at a bank or in a payment app.
pub async fn cancel_payment(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;

    let command = payments::PayAnotherWay { order_id, buyer_id: caller.account_id() };
    let ((order, payment), index) = match state.propose(&context.request_id, command).await {
        Err(problem) if problem.code() == &error_codes::WRONG_STATUS => {
            return Err(problem.with_detail(text("detail-no-redirect")));
        }
        other => other?,
    };
    Ok(order_response(&state, Some(&caller.0), StatusCode::ACCEPTED, &order, Some(&payment))?.at(index))
}

/// Read the result of a payment by the token of its return link.
pub async fn read_return(
    State(state): State<AppState>,
    Path((id, token)): Path<(String, String)>,
) -> Result<ApiResponse<PaymentReturn>, Problem> {
    let missing = || Problem::missing("detail-no-return");
    let order_id: OrderId = id.parse().map_err(|_| missing())?;
    let find = |view: &dyn View| find_return(view, order_id, &token);

    // The query that the bank appends proves nothing, so the gateway is asked. Only a valid link can cause that.
    let known = consistency::read_existing(&state, find).await?.ok_or_else(missing)?;
    if !matches!(known.shape.result, ReturnResult::Paid | ReturnResult::Refunding | ReturnResult::Refunded)
        && let Some(intent_id) = &known.intent_id
    {
        catch_up(&*state.backend, state.connect.gateways(), order_id, intent_id).await;
        state.backend.linearizable().await?;
    }

    let read = read_state(&*state.backend, find)?;
    let no_store = HeaderValue::from_static(caching::NO_STORE);
    Ok(ApiResponse::ok(&read.value.unwrap_or(known).shape).with(header::CACHE_CONTROL, no_store).at(read.index))
}

/// The payment to which a return link belongs.
struct Linked {
    shape: PaymentReturn,
    intent_id: Option<String>,
}

fn find_return(view: &dyn View, order_id: OrderId, token: &str) -> Result<Option<Linked>, FatalError> {
    let Some(latest) = payments::get(view, order_id)? else { return Ok(None) };

    // A cancelled payment is listed twice until the next one begins, and either copy may record a late charge.
    let all = latest.left().iter().map(|left| &left.payment).chain([&latest]);
    let linked = all.filter(|payment| has_token(payment, token));
    let Some(payment) = linked.max_by_key(|payment| payment.charged()) else { return Ok(None) };

    let result = match payment.stage {
        Stage::Charged if !is_paid_late(payment) => ReturnResult::Paid,
        Stage::Charged if payment.refunded() == payment.charged() => ReturnResult::Refunded,
        Stage::Charged => ReturnResult::Refunding,
        _ if !has_token(&latest, token) => ReturnResult::Replaced,
        Stage::Closed | Stage::Declined => ReturnResult::NotPaid,
        _ => ReturnResult::Pending,
    };

    let Some(order) = orders::get(view, order_id)? else { return Ok(None) };
    let creator_id = drops::get(view, order.drop_id)?.map(|drop| drop.creator_id.to_string());
    let method = method_shape(payment.method_type());
    let shape = PaymentReturn::builder().result(result).method(method).maybe_creator_id(creator_id).build();
    Ok(Some(Linked { shape, intent_id: payment.intent_id.clone() }))
}

fn has_token(payment: &Payment, token: &str) -> bool {
    let Some((_, own)) = payment.return_url().and_then(|url| url.rsplit_once(BEFORE_TOKEN)) else { return false };
    // A client's own URL may end in a word, which anybody could guess.
    own.len() == TOKEN_DIGITS && bool::from(own.as_bytes().ct_eq(token.as_bytes()))
}
