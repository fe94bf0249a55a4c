//! The withdrawal function: a form for anybody, and the page on which a buyer sees and revokes a notice.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::lines::LineUnits;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::withdrawals::{NewWithdrawalNotice, WithdrawalNotice};
use serde::Deserialize;

use super::frame;
use super::lines::{LineView, Pictures, photo_shape};
use super::names::NameLookup;
use crate::drop_page::TileShape;
use crate::forms::form::{EmptyForm, Form, UploadForm};
use crate::forms::form_errors::FormErrors;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

/// The id of the error text of each field.
const ERRORS: [(&str, &str); 3] =
    [("name", "notice-name-error"), ("order_id", "withdrawal-order-error"), ("email", "notice-email-error")];

#[derive(Template)]
#[template(path = "orders/withdrawal_form.html")]
struct FormPage {
    frame: Frame,
    typed: WithdrawalForm,
    errors: FormErrors,
    /// Empty unless the visitor is the buyer.
    lines: Vec<LineView>,
}

impl FormPage {
    fn photo_shape(&self) -> TileShape {
        photo_shape(&self.frame, &self.lines)
    }

    /// Whether the buyer can keep a part of the order.
    fn has_choice(&self) -> bool {
        self.lines.iter().map(|view| view.line.units_left()).sum::<u32>() > 1
    }

    /// As typed. At first all units, or those of an earlier notice for a part.
    fn units(&self, position: &usize) -> String {
        let line = &self.lines[*position].line;
        let first = match self.lines.iter().any(|view| view.line.withdrawn_units.is_some()) {
            true => line.withdrawn_units.unwrap_or_default().saturating_sub(line.refunded_units.unwrap_or_default()),
            false => line.units_left(),
        };
        self.typed.units.get(*position).cloned().unwrap_or_else(|| first.to_string())
    }
}

#[derive(Template)]
#[template(path = "orders/withdrawal_received.html")]
struct ReceivedPage {
    frame: Frame,
    notice: WithdrawalNotice,
    /// Only its buyer may learn that an order exists.
    is_own_order: bool,
    /// What it names; empty if it is for the whole order.
    items: Vec<String>,
}

#[derive(Template)]
#[template(path = "orders/withdrawal.html")]
struct NoticePage {
    frame: Frame,
    order_id: String,
    notice: Option<WithdrawalNotice>,
    /// What it names; empty if it is for the whole order.
    items: Vec<String>,
    can_revoke: bool,
    error: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct WithdrawalForm {
    name: String,
    order_id: String,
    email: String,
    /// Of each line, if the form has shown them.
    #[serde(skip)]
    units: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct FormParams {
    order: String,
}

/// `5 March 2027, 18:00:12 UTC`: a record needs the year, and must not change with the reader's time zone.
pub fn date_and_time(at: &Time) -> String {
    format!("{}, {} UTC", format::date(at), at.timestamp().strftime("%H:%M:%S"))
}

/// The reference of an order. A notice that was sent with one has no id.
fn order_number(id: &str) -> String {
    if id.starts_with("ord_") { order_reference(id) } else { id.to_owned() }
}

pub async fn show_form(context: RequestContext, Query(params): Query<FormParams>) -> Result<Page, PageError> {
    let name = context.account().filter(|account| !account.is_guest()).map(|account| account.display_name.clone());
    let email = context.account().map(|account| account.email.clone());
    let frame = frame::of_own_order(&context, &params.order).await;
    let lines = own_lines(&context, &params.order).await;
    let (name, email) = (name.unwrap_or_default(), email.unwrap_or_default());
    let typed = WithdrawalForm { name, order_id: params.order, email, units: Vec::new() };
    // The form must work even if the order cannot be read.
    let lines = lines.unwrap_or_default();
    Page::render(&FormPage { frame, typed, errors: FormErrors::default(), lines })
}

pub async fn submit(context: RequestContext, form: UploadForm) -> Result<Page, PageError> {
    let mut typed: WithdrawalForm = form.parse()?;
    typed.units = form.fields.into_iter().filter(|(name, _)| name == "units").map(|(_, units)| units).collect();
    let mut lines = Vec::new();
    if !typed.units.is_empty() {
        // Otherwise a notice for some units would be taken for one for the whole order.
        context.require_account()?;
        lines = own_lines(&context, &typed.order_id).await?;
    }

    let frame = frame::of_own_order(&context, &typed.order_id).await;
    let Some(part) = chosen_part(&lines, &typed.units) else {
        let mut errors = FormErrors::default();
        errors.summary = Some(t("withdrawal-units-error").to_owned());
        let page = FormPage { frame, typed, errors, lines };
        return Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page);
    };
    let items = part.iter().map(|(view, units)| item(view, *units)).collect();
    let part: Vec<LineUnits> = part.iter().map(|(view, units)| LineUnits::new(&view.line.sku, *units)).collect();
    let notice = NewWithdrawalNotice::builder().name(&typed.name).order_id(&typed.order_id).email(&typed.email);
    let notice = notice.maybe_lines((!part.is_empty()).then_some(part)).build();
    match context.api().request(op::CreateWithdrawalNotice::new(notice)).send().await {
        Ok(notice) => {
            let is_own_order = own_lines(&context, &typed.order_id).await.is_ok_and(|own| !own.is_empty());
            Page::render(&ReceivedPage { frame, notice, is_own_order, items })
        }
        Err(error) => {
            let (status, errors) = FormErrors::of_refusal(error, &ERRORS)?;
            Page::render_with_status(status, &FormPage { frame, typed, errors, lines })
        }
    }
}

/// The lines with their chosen units; empty for the whole order. `None` if a number is wrong, or all are 0.
fn chosen_part<'a>(lines: &'a [LineView], typed: &[String]) -> Option<Vec<(&'a LineView, u32)>> {
    if lines.len() != typed.len() {
        return None;
    }
    let mut part = Vec::new();
    for (view, units) in lines.iter().zip(typed) {
        let units = if units.trim().is_empty() { 0 } else { units.trim().parse::<u32>().ok()? };
        part.push((units <= view.line.units_left()).then_some((view, units))?);
    }
    if part.iter().all(|(view, units)| *units == view.line.units_left()) {
        return Some(Vec::new());
    }
    part.retain(|(_, units)| *units > 0);
    (!part.is_empty()).then_some(part)
}

/// `1 × Heron Tee, L`
fn item(view: &LineView, units: u32) -> String {
    format!("{units} × {}", view.name())
}

/// Empty unless `id` is that of a confirmed order of the visitor.
async fn own_lines(context: &RequestContext, id: &str) -> Result<Vec<LineView>, PageError> {
    let Some(account) = context.account().filter(|_| id.starts_with("ord_")) else { return Ok(Vec::new()) };
    match context.api().get_optional(op::ReadOrder::new(id)).await? {
        Some(order) if order.buyer_id == account.id && order.status == OrderStatus::Confirmed => {
            load_lines(context, &order).await
        }
        _ => Ok(Vec::new()),
    }
}

async fn load_lines(context: &RequestContext, order: &Order) -> Result<Vec<LineView>, PageError> {
    let names = NameLookup::load(context, &[order.id.as_str()]).await?;
    let pictures = Pictures::load(context, [order.drop_id.as_str()].into()).await;
    Ok(pictures.views(&order.drop_id, &names.lines(order)))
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
    let frame = frame::of_own_order(context, id).await;
    let can_revoke = matches!(order.status, OrderStatus::Paying | OrderStatus::Confirmed);
    let lines = load_lines(context, &order).await?;
    let items = lines.iter().filter_map(|view| Some(item(view, view.line.withdrawn_units?))).collect();
    let page = NoticePage { frame, order_id: order.id, notice, items, can_revoke, error };
    Page::render_with_status(status, &page)
}
