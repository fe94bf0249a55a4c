//! The buttons of an order's page. Those of a checkout all send its one form, which is [saved](super::saving) first.

use std::ops::ControlFlow::{Break, Continue};

use axum::extract::{Path, Query};
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::lines::LineQuantity;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::checkout::Refusal;
use super::draft::{self, DELIVERY};
use super::input::{CART, Input, RATES, TOTAL};
use super::saving::{Stage, is_too_late, save, save_delivery};
use super::show::render_page;
use super::{discount, paying, pickup};
use crate::forms::address::TypedAddress;
use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::start_afresh;

/// The buttons with which the buyer goes on filling in the form.
const FILLING_BUTTONS: [&str; 7] = ["update", "identify", "resend", "other_email", "sign_in", "not_you", DELIVERY];

/// Saves a checkout, or the address or the pickup of a paid order. The script has two more requests: `preview` shows the
/// checkout for these fields without saving them, and `check` says whether it could be paid, before Stripe makes a token.
pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
    Form(form): Form<TypedAddress>,
) -> Result<Page, PageError> {
    context.require_account()?;
    if !form.contains_key(TOTAL) {
        return change_delivery(&context, &id, form).await;
    }
    if form.contains_key("preview") {
        return match render_page(&context, &id, StatusCode::OK, Input::of_form(form)).await {
            Err(error) if error.code() == Some(code::NOT_FOUND) => Ok(to_order(&id)),
            page => page,
        };
    }
    // What the form says is about the former guest.
    if form.contains_key("not_you") {
        return match start_afresh(&context, &id).await {
            Ok(_) => Ok(to_order(&id).with_cookie(draft::removal(&headers, &id))),
            Err(error) => back_to_order(&id, Err(error)),
        };
    }

    let is_filling = FILLING_BUTTONS.iter().any(|name| form.contains_key(*name));
    let stage = if is_filling { Stage::Filling } else { Stage::Complete };
    let saved = match save(&context, &id, &headers, form, stage).await? {
        Continue(saved) => saved,
        Break(page) => return Ok(page),
    };

    if saved.form.contains_key("check") {
        return paying::check(saved).await;
    }
    if saved.form.contains_key("sign_in") {
        return saved.leave_for(&format!("/sign-in?next=/orders/{id}")).await;
    }
    if saved.form.contains_key(DELIVERY) {
        return saved.leave_for(&format!("/orders/{id}")).await;
    }
    saved.show().await
}

async fn change_delivery(context: &RequestContext, id: &str, form: TypedAddress) -> Result<Page, PageError> {
    match save_delivery(context, id, &form).await {
        Ok(wrong) if wrong.is_empty() => Ok(to_order(id)),
        Ok(wrong) => {
            let input = Input { typed: Some((form.clone(), wrong)), ..Input::of_form(form) };
            render_page(context, id, StatusCode::UNPROCESSABLE_ENTITY, input).await
        }
        Err(PageError::Refused(problem))
            if problem.code == code::SHARED_PARCEL
                || (problem.code == code::WRONG_STATUS && form.contains_key(pickup::IS_PAID)) =>
        {
            let input = Input { refusal: Some(Refusal::Other(problem.detail)), ..Input::of_form(form) };
            render_page(context, id, StatusCode::CONFLICT, input).await
        }
        Err(error) => back_to_order(id, Err(error)),
    }
}

/// The buttons that apply and remove a discount code.
pub async fn change_code(
    context: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
    Form(mut form): Form<TypedAddress>,
) -> Result<Page, PageError> {
    // The buyer asks for another attempt.
    form.remove(discount::UNKNOWN_CODE);
    match save(&context, &id, &headers, form, Stage::Filling).await? {
        Continue(saved) => saved.show().await,
        Break(page) => Ok(page),
    }
}

#[derive(Deserialize)]
pub struct LineParams {
    sku: Option<String>,
}

/// Sets the `quantity` of the line `sku`, or with `more` leads back to the drop. A button has only one value, so the sku
/// is in the query.
pub async fn set_line(
    context: RequestContext,
    Path(id): Path<String>,
    Query(LineParams { sku }): Query<LineParams>,
    headers: HeaderMap,
    Form(form): Form<TypedAddress>,
) -> Result<Page, PageError> {
    let mut saved = match save(&context, &id, &headers, form, Stage::Filling).await? {
        Continue(saved) => saved,
        Break(page) => return Ok(page),
    };
    let drop_url = format!("/drops/{}", saved.order.drop_id);
    if saved.form.contains_key("more") {
        return saved.leave_for(&drop_url).await;
    }

    let quantity = saved.form.get("quantity").and_then(|quantity| quantity.trim().parse::<u32>().ok());
    let Some((sku, quantity)) = sku.or_else(|| saved.form.get("sku").cloned()).zip(quantity) else {
        return Err(PageError::InvalidForm("`sku` and `quantity` are needed".to_owned()));
    };
    // A change that the buyer has asked for is no news to them.
    saved.form.remove(CART);
    saved.form.remove(RATES);

    let line = op::SetOrderLine::new(&id, &sku, LineQuantity::new(quantity));
    let result = saved.context.api().request(line).send().await;
    match result {
        Ok(order) if order.status == OrderStatus::Cancelled => Ok(saved.finish(&drop_url)),
        Ok(_) => saved.show().await,
        Err(error) if is_too_late(&error) => saved.show_here().await,
        Err(PageError::Refused(problem)) if matches!(problem.status, 403 | 409 | 422 | 429) => {
            saved.refuse(Refusal::Other(problem.detail)).await
        }
        Err(error) => Err(error),
    }
}

pub async fn cancel(
    context: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    match context.api().request(op::CancelOrder::new(&id)).send().await {
        Ok(order) => Ok(to_order(&id).with_cookie(draft::removal(&headers, &order.id))),
        result => back_to_order(&id, result),
    }
}

/// Cancels the payment that waits at a bank. The order's page then gets its checkout back.
pub async fn pay_another_way(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    back_to_order(&id, context.api().request(op::CancelPayment::new(&id)).send().await)
}

/// The URL of a form, opened as a page.
pub async fn back(Path(id): Path<String>) -> Page {
    to_order(&id)
}

pub(super) fn to_order(id: &str) -> Page {
    Page::redirect(&format!("/orders/{id}"))
}

/// Redirects to the order. If its status has changed in the meantime, or another browser has it, the page shows that.
fn back_to_order(id: &str, result: Result<Order, PageError>) -> Result<Page, PageError> {
    match result {
        Err(error) if !is_too_late(&error) && error.code() != Some(code::NOT_FOUND) => Err(error),
        _ => Ok(to_order(id)),
    }
}
