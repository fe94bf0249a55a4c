//! The forms of an order's page: lines, address or pickup, payment and cancellation.

use std::ops::ControlFlow;

use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::lines::LineQuantity;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{ExpectedAmount, HowToPay, OrderStatus};
use livedrop_proto::rest::payment_methods::{CARD, NewPayment};
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::checkout::{Input, Refusal};
use super::quote::rates_version;
use super::show::render_page;
use super::{buyer, cart, discount, pickup};
use crate::forms::address::{self, TypedAddress};
use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The field with the [version](cart::version) of the lines that the form has shown.
pub(super) const CART: &str = "cart";
/// The field with the [units](cart::Cart::contents) of those lines.
const CONTENTS: &str = "contents";
/// The field with the [version](rates_version) of the rates for those lines.
pub(super) const RATES: &str = "rates";
/// The field with the version of the seller's own terms. It is their checkbox if they have one.
const TERMS: &str = "terms";
/// The field with that version even if it is not ticked.
const SHOWN_TERMS: &str = "shown_terms";

/// Saves the address or the pickup. With the field `update` it shows the form for the selected country instead. With
/// `check` it only says whether the form could be paid, which the script asks before it asks Stripe for a token.
pub async fn set_address(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    context.require_account()?;
    if typed.contains_key("update") {
        return show_again(&context, &id, typed, None).await;
    }
    let context = match buyer::identify(&context, &id, &typed).await? {
        ControlFlow::Continue(context) => context,
        ControlFlow::Break(page) => return Ok(page),
    };
    // A checkout without delivery is sent here only with its code.
    if typed.contains_key("email_code") && !has_address(&typed) {
        return Ok(to_order(&id));
    }

    // The total of a cart depends on its lines, and on whether the address is that of an earlier order. That of any
    // order depends on a postal code that is in another country, and can depend on the state. A slot may be gone.
    let needs_saving = typed.contains_key(CART)
        || typed.contains_key(address::BY_REGION)
        || pickup::is_submitted(&typed)
        || address::other_territory(&typed).is_some();
    if typed.contains_key("check") && (needs_saving || has_new_rates(&context, &id, &typed).await?) {
        if let Some(page) = prepare(&context, &id, &typed).await? {
            return Ok(page);
        }
        let total = context.api().get(op::ReadOrder::new(&id)).await?.amount.amount;
        return match typed.get("total") == Some(&total.to_string()) {
            true => Ok(to_order(&id)),
            false => show_again(&context, &id, typed, Some(Refusal::NewTotal)).await,
        };
    }
    let wrong = match typed.contains_key("check") {
        true => address::parse(&typed).err().unwrap_or_default(),
        false => match save_address(&context, &id, &typed).await {
            Ok(wrong) => wrong,
            Err(PageError::Refused(problem))
                if problem.code == code::SHARED_PARCEL
                    || problem.code == code::WRONG_STATUS && typed.contains_key(pickup::IS_PAID) =>
            {
                return show_again(&context, &id, typed, Some(Refusal::Other(problem.detail))).await;
            }
            Err(error) => return back_to_checkout(&context, &id, typed, Err(error)).await,
        },
    };
    if wrong.is_empty() { Ok(to_order(&id)) } else { ask_again(&context, &id, typed, wrong).await }
}

async fn has_new_rates(context: &RequestContext, id: &str, typed: &TypedAddress) -> Result<bool, PageError> {
    let Some(shown) = typed.get(RATES) else { return Ok(false) };
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    let drop = context.api().get_optional(op::ReadDrop::new(&order.drop_id)).await?;
    Ok(drop.is_some_and(|drop| *shown != rates_version(&order, &drop)))
}

/// Saves the address, if the form has one, and pays the lines and the total that the form has shown.
pub async fn pay(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    let context = match buyer::identify(&context, &id, &typed).await? {
        ControlFlow::Continue(context) => context,
        ControlFlow::Break(page) => return Ok(page),
    };
    let field = |name: &str| typed.get(name).cloned().ok_or_else(|| PageError::InvalidForm(format!("no `{name}`")));
    let (key, payment_method) = (field("key")?, field("payment_method")?);
    // Forms of earlier versions have neither an address nor a total.
    let total = match has_address(&typed) || typed.contains_key("total") {
        true => Some(field("total")?.parse::<u64>().map_err(|error| PageError::InvalidForm(error.to_string()))?),
        false => None,
    };
    if let Some(page) = prepare(&context, &id, &typed).await? {
        return Ok(page);
    }

    let types = |name: &str| -> Option<Vec<String>> {
        let types = typed.get(name).filter(|types| types.as_str() != CARD)?;
        Some(types.split(' ').map(str::to_owned).collect())
    };
    let payment = NewPayment::builder()
        .payment_method(payment_method)
        .maybe_payment_methods(types("listed"))
        .maybe_allowed_payment_methods(types("allowed"))
        .maybe_accepted_terms(typed.get(TERMS).and_then(|version| version.parse::<u64>().ok()))
        .build();
    let pay = op::StartPayment::new(&id, payment)
        .with_query(HowToPay { hold_on_decline: Some(true) })
        .with_extra_query(total.map(ExpectedAmount::new).unwrap_or_default());
    match context.api().request(pay).idempotency_key(&key).send().await {
        Err(error) if error.code() == Some(code::AMOUNT_CHANGED) => {
            show_again(&context, &id, typed, Some(Refusal::NewTotal)).await
        }
        Err(error) if error.code() == Some(code::TERMS_NOT_ACCEPTED) => {
            let input = Input { lacks_consent: true, ..input_of(&context, typed) };
            render_page(&context, &id, StatusCode::CONFLICT, input).await
        }
        Err(PageError::Refused(problem)) if problem.code == code::DISCOUNT_CODE_UNAVAILABLE => {
            discount::give_up(&context, &id, typed, problem.detail).await
        }
        Err(PageError::Refused(problem))
            if [code::ITEM_UNAVAILABLE, code::SHARED_PARCEL, code::MAILBOX_LIMIT_REACHED, code::EMAIL_NOT_VERIFIED]
                .contains(&problem.code.as_str()) =>
        {
            if let Some(page) = buyer::ask_for_proof(&context, &id, &typed, &problem).await? {
                return Ok(page);
            }
            show_again(&context, &id, typed, Some(Refusal::Other(problem.detail))).await
        }
        result => back_to_checkout(&context, &id, typed, result).await,
    }
}

/// Saves the address of a checkout. Returns the page to show if it cannot be paid as it was shown.
async fn prepare(context: &RequestContext, id: &str, typed: &TypedAddress) -> Result<Option<Page>, PageError> {
    if !has_address(typed) && !typed.contains_key(CART) {
        return Ok(None);
    }
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    // A form that is sent again, as after the back button, must not change the address of a paid order.
    if order.status != OrderStatus::Reserved {
        return show_with_typed(context, &order, typed.clone()).await.map(Some);
    }
    if typed.get(CART).is_some_and(|shown| *shown != cart::version(&order)) {
        return show_again(context, id, typed.clone(), Some(Refusal::NewLines)).await.map(Some);
    }
    if !has_address(typed) {
        return Ok(None);
    }
    match save_address(context, id, typed).await {
        Ok(wrong) if wrong.is_empty() => Ok(None),
        Ok(wrong) => ask_again(context, id, typed.clone(), wrong).await.map(Some),
        Err(error) => back_to_checkout(context, id, typed.clone(), Err(error)).await.map(Some),
    }
}

#[derive(Deserialize)]
pub struct LineParams {
    sku: Option<String>,
}

/// Sets the `quantity` of the line `sku`, or with `more` leads back to the drop. The buttons for both submit the whole
/// checkout, so that what was typed stays. A button has only one value, so they put the sku into the query.
pub async fn set_line(
    context: RequestContext,
    Path(id): Path<String>,
    Query(LineParams { sku }): Query<LineParams>,
    Form(mut typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    context.require_account()?;
    if typed.contains_key("more") {
        return back_to_drop(&context, &id, &typed).await;
    }
    let quantity = typed.get("quantity").and_then(|quantity| quantity.trim().parse::<u32>().ok());
    let Some((sku, quantity)) = sku.or_else(|| typed.get("sku").cloned()).zip(quantity) else {
        return Err(PageError::InvalidForm("`sku` and `quantity` are needed".to_owned()));
    };
    // A change that the buyer has asked for is no news to them.
    typed.remove(CART);
    typed.remove(RATES);
    let refusal =
        match context.api().request(op::SetOrderLine::new(&id, &sku, LineQuantity::new(quantity))).send().await {
            Ok(order) if order.status == OrderStatus::Cancelled => return Ok(to_drop(&order)),
            Ok(_) => None,
            Err(error) if error.code() == Some(code::HOLD_ENDED) => {
                return back_to_checkout(&context, &id, typed, Err(error)).await;
            }
            Err(PageError::Refused(problem)) if matches!(problem.status, 403 | 409 | 422 | 429) => {
                Some(Refusal::Other(problem.detail))
            }
            Err(error) => return Err(error),
        };
    show_again(&context, &id, typed, refusal).await
}

/// Saves the address or the pickup if it is complete. The script keeps one that is not.
async fn back_to_drop(context: &RequestContext, id: &str, typed: &TypedAddress) -> Result<Page, PageError> {
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    if order.status == OrderStatus::Reserved
        && has_address(typed)
        && let Err(error) = save_address(context, id, typed).await
    {
        return back_to_order(id, Err(error));
    }
    Ok(to_drop(&order))
}

pub async fn cancel(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    back_to_order(&id, context.api().request(op::CancelOrder::new(&id)).send().await)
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

fn has_address(typed: &TypedAddress) -> bool {
    typed.contains_key("country") || pickup::is_submitted(typed)
}

/// Returns the names of the wrong fields, or none if the address or the pickup was saved.
async fn save_address(context: &RequestContext, id: &str, typed: &TypedAddress) -> Result<Vec<String>, PageError> {
    if pickup::is_submitted(typed) {
        return pickup::save(context, id, typed).await;
    }
    let address = match address::parse(typed) {
        Ok(address) => address,
        Err(wrong) => return Ok(wrong),
    };
    match context.api().request(op::SetOrderAddress::new(id, address)).execute().await {
        Err(PageError::Refused(problem)) if !address::refused_fields(&problem).is_empty() => {
            Ok(address::refused_fields(&problem))
        }
        result => result.map(|()| Vec::new()),
    }
}

/// The order as it is now, with what was typed.
pub(super) async fn show_again(
    context: &RequestContext,
    id: &str,
    typed: TypedAddress,
    refusal: Option<Refusal>,
) -> Result<Page, PageError> {
    let status = if refusal.is_some() { StatusCode::CONFLICT } else { StatusCode::OK };
    render_page(context, id, status, Input { refusal, ..input_of(context, typed) }).await
}

/// Shows an order that a form could not change. If it is still unpaid, the address or the pickup stays in the form.
async fn show_with_typed(context: &RequestContext, order: &Order, typed: TypedAddress) -> Result<Page, PageError> {
    if has_address(&typed) && is_unpaid(order) {
        return render_page(context, &order.id, StatusCode::CONFLICT, input_of(context, typed)).await;
    }
    Ok(to_order(&order.id))
}

/// Whether the order's page can have a checkout.
pub(super) fn is_unpaid(order: &Order) -> bool {
    matches!(order.status, OrderStatus::Reserved | OrderStatus::Expired)
}

pub(super) fn input_of(context: &RequestContext, typed: TypedAddress) -> Input {
    let prompt = buyer::open_prompt(context, &typed);
    let shown_lines = typed.get(CART).cloned();
    let shown_total = typed.get("total").and_then(|total| total.parse::<u64>().ok());
    let shown_rates = typed.get(RATES).cloned().zip(shown_total);
    let version = |name: &str| typed.get(name).and_then(|version| version.parse::<u64>().ok());
    Input {
        accepted_terms: version(TERMS),
        shown_terms: version(SHOWN_TERMS),
        shown_contents: typed.get(CONTENTS).cloned(),
        typed: has_address(&typed).then_some((typed, Vec::new())),
        shown_lines,
        shown_rates,
        prompt,
        ..Input::default()
    }
}

async fn ask_again(
    context: &RequestContext,
    id: &str,
    typed: TypedAddress,
    wrong: Vec<String>,
) -> Result<Page, PageError> {
    let input = Input { typed: Some((typed.clone(), wrong)), ..input_of(context, typed) };
    render_page(context, id, StatusCode::UNPROCESSABLE_ENTITY, input).await
}

pub(super) fn to_order(id: &str) -> Page {
    Page::redirect(&format!("/orders/{id}"))
}

fn to_drop(order: &Order) -> Page {
    Page::redirect(&format!("/drops/{}", order.drop_id))
}

/// As [`back_to_order`], but keeps what was typed if the hold has ended in the meantime.
pub(super) async fn back_to_checkout(
    context: &RequestContext,
    id: &str,
    typed: TypedAddress,
    result: Result<Order, PageError>,
) -> Result<Page, PageError> {
    let code = result.as_ref().err().and_then(PageError::code);
    if !matches!(code, Some(code::HOLD_ENDED | code::WRONG_STATUS)) {
        return back_to_order(id, result);
    }
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    show_with_typed(context, &order, typed).await
}

/// Redirects to the order. If its status has changed in the meantime, the page shows that.
fn back_to_order(id: &str, result: Result<Order, PageError>) -> Result<Page, PageError> {
    let shown = [code::WRONG_STATUS, code::HOLD_ENDED, code::ADDRESS_REQUIRED];
    match result {
        Err(error) if !error.code().is_some_and(|code| shown.contains(&code)) => Err(error),
        _ => Ok(to_order(id)),
    }
}
