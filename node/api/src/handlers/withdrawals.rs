//! Withdrawal notices.
//!
//! No response reveals whether an order exists: the same command is proposed either way, and has the same reply. A notice
//! for some lines is checked against its order, so only the buyer can send one. The typed email address serves to
//! correct a typing error in the number, or else to tell its owner that the notice has reached nobody.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_consensus::backend::read_state;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::orders::{self, Order};
use livedrop_domain::selling::sales;
use livedrop_domain::selling::withdrawals::{self, Notice, RETENTION_DAYS, Revoke, Submit};
use livedrop_domain::{AccountId, FatalError, OrderId, Timestamp, View};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::order_reference::{order_reference, parse_reference};
use livedrop_proto::rest::withdrawals::{self as api, NAME_MAX};
use livedrop_serializers::format;
use livedrop_translations::text;

use super::abuse_reports::checked_email;
use super::accounts::find_account;
use super::delivery::{disclosure, read_order};
use super::orders::line_units::{bad_line, checked_lines};
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes};

/// Withdraw from the contract of an order.
pub async fn create(
    State(state): State<AppState>,
    caller: Result<Caller, Problem>,
    context: Context,
    Json(body): Json<api::NewWithdrawalNotice>,
) -> Result<ApiResponse<api::WithdrawalNotice>, Problem> {
    let mut validator = Validator::default();
    let name = trim_invisible(&body.name);
    validator.line(name, 1..=NAME_MAX, "/name");
    let number = match parse_reference(&body.order_id) {
        Some(reference) => Some(OrderNumber::Reference(reference)),
        None => parse_order_number(&body.order_id).map(OrderNumber::Id),
    };
    let number = validator.require(number, "/order_id", text("field-order-number"));
    let email = checked_email(&mut validator, trim_invisible(&body.email));
    validator.finish()?;
    let (number, email) = number.zip(email).expect("invalid fields were rejected");
    let lines = checked_lines(body.lines)?;
    let buyer_id = if lines.is_some() { Some(caller?.account_id()) } else { None };
    state.count_mail_request(context.client).await?;
    state.backend.linearizable().await?;
    let typed_id = match number {
        OrderNumber::Id(id) => id,
        OrderNumber::Reference(reference) => find_order(&state, reference, &email)?,
    };
    let (sender_id, order_id) = read_state(&*state.backend, |view| {
        let sender_id = find_account(view, &email)?.map(|account| account.id);
        let meant = match sender_id.filter(|_| buyer_id.is_none()) {
            Some(sender_id) if orders::get(view, typed_id)?.is_none() => mistyped_order(view, sender_id, number)?,
            _ => None,
        };
        Ok((sender_id, meant.unwrap_or(typed_id)))
    })?
    .value;
    if let Some(buyer_id) = buyer_id {
        let order = consistency::read_existing(&state, |view| orders::get(view, order_id)).await?;
        order.filter(|order| order.buyer_id == buyer_id).ok_or_else(|| Problem::not_found("order"))?;
    }
    let sender = api::NewWithdrawalNotice::builder().name(name).order_id(order_id.to_string()).email(email).build();
    let plain = serde_json::to_vec(&sender).expect("API types serialize to JSON");
    let content = state.address_keys.seal(order_id.bytes(), state.now().day() + RETENTION_DAYS, &plain).await?;
    let command = Submit {
        order_id,
        content,
        buyer_mail_id: state.new_mail_id(),
        creator_mail_id: state.new_mail_id(),
        lines,
        sender_id,
    };
    let (at, index) = state.propose(&context.request_id, command).await?;
    let mut notice = notice_shape(typed_id, at, Some(sender));
    if matches!(number, OrderNumber::Reference(_)) {
        // The id would tell that the order exists.
        notice.order_id = order_reference(&notice.order_id);
    }
    Ok(ApiResponse::json(StatusCode::ACCEPTED, &notice).at(index))
}

#[derive(Clone, Copy)]
enum OrderNumber {
    Id(OrderId),
    Reference(u64),
}

impl OrderNumber {
    /// How many characters differ from those of an order. Each stands for five bits.
    fn differences(self, order: OrderId) -> usize {
        let (typed, length) = match self {
            OrderNumber::Id(id) => (u128::from_be_bytes(id.bytes()), 26),
            OrderNumber::Reference(reference) => (reference.into(), 8),
        };
        let different = typed ^ u128::from_be_bytes(order.bytes());
        (0..length).filter(|place| (different >> (5 * place)) & 31 != 0).count()
    }
}

/// The only one of a buyer's newest orders whose number is nearly the typed one. Two swapped characters are two
/// differences. A guess still has to hit 30 random bits.
fn mistyped_order(view: &dyn View, buyer: AccountId, number: OrderNumber) -> Result<Option<OrderId>, FatalError> {
    const ORDERS_MAX: usize = 50;
    const DIFFERENCES_MAX: usize = 2;
    let orders = orders::of_buyer(view, buyer, None, ORDERS_MAX)?;
    let mut similar = orders.iter().map(|order| order.id).filter(|id| number.differences(*id) <= DIFFERENCES_MAX);
    let first = similar.next();
    Ok(first.filter(|_| similar.next().is_none()))
}

/// The order with a reference. If several have it, the email address decides. Without one, this is an id that no order
/// has, so that the request takes the same course.
fn find_order(state: &AppState, reference: u64, email: &str) -> Result<OrderId, Problem> {
    const CANDIDATES_MAX: usize = 8;
    let read = read_state(&*state.backend, |view| {
        if !sales::is_complete(view)? {
            return Ok(None);
        }
        let found = sales::by_reference(view, reference, CANDIDATES_MAX)?;
        for (id, _) in &found {
            let Some(order) = orders::get(view, *id)? else { continue };
            let buyer = accounts::get(view, order.buyer_id)?;
            if found.len() == 1 || buyer.is_some_and(|buyer| buyer.email.eq_ignore_ascii_case(email)) {
                return Ok(Some(*id));
            }
        }
        Ok(Some(OrderId::from_u128(reference.into())))
    })?;
    // Just after the upgrade, earlier orders cannot be found by their reference yet.
    read.value.ok_or_else(|| Problem::new(&error_codes::WRONG_STATUS, text("detail-orders-indexing")))
}

/// Read the withdrawal notice of an order.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::WithdrawalNotice>, Problem> {
    let (order, stored, index) = read_order(&state, &caller.0, &id, &headers, disclosure::notice).await?;
    let stored = if disclosure::is_open_to(&caller.0, &order) { stored } else { None };
    let notice = decrypt(&state, &order, stored).await?;
    Ok(ApiResponse::ok(&notice.ok_or_else(|| Problem::missing("detail-no-withdrawal").at(index))?).at(index))
}

/// Revoke the withdrawal notice of an order.
pub async fn revoke(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let order_id = id.parse().map_err(|_| Problem::not_found("order"))?;
    state.count_mail_request(context.client).await?;
    let command = Revoke { order_id, buyer_id: caller.account_id(), creator_mail_id: state.new_mail_id() };
    let ((), index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// The notice of an order, if it has one. `stored` is its row, unless that has expired.
pub async fn decrypt(
    state: &AppState,
    order: &Order,
    stored: Option<Notice>,
) -> Result<Option<api::WithdrawalNotice>, Problem> {
    let Some(at) = order.withdrawn_at else { return Ok(None) };
    let plain = match stored {
        Some(stored) => state.address_keys.unseal(order.id.bytes(), &stored.content).await?,
        None => None,
    };
    Ok(Some(notice_shape(order.id, at, plain.and_then(|plain| serde_json::from_slice(&plain).ok()))))
}

fn notice_shape(order: OrderId, at: Timestamp, sender: Option<api::NewWithdrawalNotice>) -> api::WithdrawalNotice {
    let (name, email) = sender.map(|sender| (sender.name, sender.email)).unzip();
    let notice = api::WithdrawalNotice::builder().order_id(order.to_string()).received_at(format::time(at));
    notice.maybe_name(name).maybe_email(email).build()
}

/// Reads an order id as people copy it from a receipt or a packing slip. Ids have no I, L or O, which are misread digits.
fn parse_order_number(typed: &str) -> Option<OrderId> {
    let letters: String = typed.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_uppercase();
    let ulid = letters.strip_prefix("ORD").unwrap_or(&letters).replace(['I', 'L'], "1").replace('O', "0");
    format!("{}{ulid}", OrderId::PREFIX).parse().ok()
}

pub fn problem(rejection: withdrawals::Rejection) -> Problem {
    use withdrawals::Rejection::*;
    match rejection {
        Unsupported => Problem::new(&error_codes::WRONG_STATUS, text("detail-upgrade-first")),
        BadField => Problem::field("/name", text("field-is-out-of-range")),
        BadLine(line) => bad_line(line),
        NotFound => Problem::not_found("order"),
        TooLate => Problem::new(&error_codes::WRONG_STATUS, text("detail-withdrawal-too-late")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn order_numbers_are_read_as_people_copy_them() {
        let id = "ord_01MAQZ4BTTJJ4QKPS7M5GA84QW";
        for typed in [id, " #ORD_01maqz4bttjj4qkps7m5ga84qw.", "OlMA QZ4B TTJJ 4QKP S7M5 GA84 QW"] {
            assert_eq!(parse_order_number(typed).map(|id| id.to_string()).as_deref(), Some(id), "{typed}");
        }
        for typed in ["", "1042", &id[..29], "drp_01MAQZ4BTTJJ4QKPS7M5GA84QW"] {
            assert_eq!(parse_order_number(typed), None, "{typed}");
        }
    }
}
