//! The withdrawal function: a form for anybody, and the page on which a buyer sees and revokes a notice.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::withdrawals::{NewWithdrawalNotice, WithdrawalNotice};
use serde::Deserialize;

use crate::error_page::PageError;
use crate::form::{EmptyForm, Form};
use crate::form_errors::FormErrors;
use crate::format;
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;

/// The id of the error text of each field.
const ERRORS: [(&str, &str); 3] =
    [("name", "notice-name-error"), ("order_id", "withdrawal-order-error"), ("email", "notice-email-error")];

#[derive(Template)]
#[template(path = "orders/withdrawal_form.html")]
struct FormPage {
    frame: Frame,
    typed: WithdrawalForm,
    errors: FormErrors,
}

#[derive(Template)]
#[template(path = "orders/withdrawal_received.html")]
struct ReceivedPage {
    frame: Frame,
    notice: WithdrawalNotice,
}

#[derive(Template)]
#[template(path = "orders/withdrawal.html")]
struct NoticePage {
    frame: Frame,
    order_id: String,
    notice: Option<WithdrawalNotice>,
    can_revoke: bool,
    error: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct WithdrawalForm {
    name: String,
    order_id: String,
    email: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct FormParams {
    order: String,
}

/// `5 March 2027, 18:00:12 UTC`: a record needs the year, and must not change with the reader's time zone.
pub fn date_and_time(at: &str) -> String {
    let time = format::parse_time(at).map(|at| at.strftime("%H:%M:%S").to_string());
    format!("{}, {} UTC", format::date(at), time.unwrap_or_default())
}

/// The reference of an order. A notice that was sent with one has no id.
fn order_number(id: &str) -> String {
    if id.starts_with("ord_") { order_reference(id) } else { id.to_owned() }
}

pub async fn show_form(context: RequestContext, Query(params): Query<FormParams>) -> Result<Page, PageError> {
    let name = context.account().filter(|account| !account.is_guest()).map(|account| account.display_name.clone());
    let email = context.account().map(|account| account.email.clone());
    let typed =
        WithdrawalForm { name: name.unwrap_or_default(), order_id: params.order, email: email.unwrap_or_default() };
    Page::render(&FormPage { frame: context.frame(), typed, errors: FormErrors::default() })
}

pub async fn submit(context: RequestContext, Form(typed): Form<WithdrawalForm>) -> Result<Page, PageError> {
    let notice = NewWithdrawalNotice::builder().name(&typed.name).order_id(&typed.order_id).email(&typed.email).build();
    match context.api().request(op::CreateWithdrawalNotice::new(notice)).send().await {
        Ok(notice) => Page::render(&ReceivedPage { frame: context.frame(), notice }),
        Err(error) => {
            let (status, errors) = FormErrors::of_refusal(error, &ERRORS)?;
            Page::render_with_status(status, &FormPage { frame: context.frame(), typed, errors })
        }
    }
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    render_notice(&context, &id, StatusCode::OK, None).await
}

pub async fn revoke(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    match context.api().request(op::RevokeWithdrawalNotice::new(&id)).execute().await {
        Ok(_) => Ok(Page::redirect(&format!("/orders/{id}/withdrawal"))),
        Err(PageError::Refused(problem)) if problem.code == code::WRONG_STATUS => {
            render_notice(&context, &id, StatusCode::CONFLICT, Some(problem.detail)).await
        }
        Err(error) => Err(error),
    }
}

async fn render_notice(
    context: &RequestContext,
    id: &str,
    status: StatusCode,
    error: Option<String>,
) -> Result<Page, PageError> {
    let account = context.require_account()?;
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    if order.buyer_id != account.id {
        return Err(PageError::not_found());
    }
    let notice = context.api().get_optional(op::ReadWithdrawalNotice::new(id)).await?;
    let can_revoke = matches!(order.status, OrderStatus::Paying | OrderStatus::Confirmed);
    let page = NoticePage { frame: context.frame(), order_id: order.id, notice, can_revoke, error };
    Page::render_with_status(status, &page)
}
