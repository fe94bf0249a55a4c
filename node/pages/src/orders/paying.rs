//! The pay button. It charges the lines and the total that its form has shown, or nothing.

use std::ops::ControlFlow::{Break, Continue};

use axum::extract::Path;
use http::HeaderMap;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{HowToPay, OrderStatus};
use livedrop_proto::rest::payment_methods::{CARD, NewPayment};
use livedrop_proto::rest::problem::code;

use super::checkout::Refusal;
use super::input::{CART, TERMS, TOTAL};
use super::saving::{SavedForm, Stage, is_too_late, save};
use super::{buyer, cart, discount};
use crate::forms::address::TypedAddress;
use crate::forms::form::Form;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::bill;

/// The refusals that the checkout shows in the words of the API.
const EXPLAINED: [&str; 4] =
    [code::ITEM_UNAVAILABLE, code::SHARED_PARCEL, code::MAILBOX_LIMIT_REACHED, code::EMAIL_NOT_VERIFIED];

pub async fn pay(
    context: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
    Form(form): Form<TypedAddress>,
) -> Result<Page, PageError> {
    let mut saved = match save(&context, &id, &headers, form, Stage::Complete).await? {
        Continue(saved) => saved,
        Break(page) => return Ok(page),
    };
    if !is_ready(&mut saved) {
        return saved.show_here().await;
    }

    let form = &saved.form;
    let types = |name: &str| -> Option<Vec<String>> {
        let types = form.get(name).filter(|types| types.as_str() != CARD)?;
        Some(types.split(' ').map(str::to_owned).collect())
    };
    let payment = NewPayment::builder()
        .payment_method(field(form, "payment_method")?)
        .maybe_payment_methods(types("listed"))
        .maybe_allowed_payment_methods(types("allowed"))
        .maybe_accepted_terms(form.get(TERMS).and_then(|version| version.parse::<u64>().ok()))
        .build();
    let pay = op::StartPayment::new(&id, payment)
        .with_query(HowToPay { hold_on_decline: Some(true), expected_amount: Some(shown_total(form)?) });

    let result = saved.context.api().request(pay).idempotency_key(field(form, "key")?).send().await;
    match result {
        Ok(_) => Ok(saved.finish(&format!("/orders/{id}"))),
        Err(error) => Box::pin(explain(saved, error)).await,
    }
}

/// Shows the checkout, with the status 200 if paying it would charge the total that the form has shown.
pub(super) async fn check(mut saved: SavedForm) -> Result<Page, PageError> {
    if !is_ready(&mut saved) {
        return saved.show_here().await;
    }
    if bill::read(&saved.context, &saved.order.id).await?.total.amount != shown_total(&saved.form)? {
        return saved.refuse(Refusal::NewTotal).await;
    }
    saved.show().await
}

/// Whether the form is complete, and has shown what the order is now. Otherwise it gets the reason.
fn is_ready(saved: &mut SavedForm) -> bool {
    if saved.order.status != OrderStatus::Reserved || saved.refusal.is_some() {
        return false;
    }

    if saved.form.get(CART).is_some_and(|shown| *shown != cart::version(&saved.order)) {
        saved.refusal = Some(Refusal::NewLines);
    } else if saved.code.error.is_some() {
        saved.refusal = Some(Refusal::WrongCode);
    } else if saved.code.is_new {
        saved.refusal = Some(Refusal::NewDiscount);
    }
    !saved.is_unfinished()
}

async fn explain(mut saved: SavedForm, error: PageError) -> Result<Page, PageError> {
    if is_too_late(&error) || matches!(error.code(), Some(code::ADDRESS_REQUIRED | code::NOT_FOUND)) {
        let url = format!("/orders/{}", saved.order.id);
        return saved.leave_for(&url).await;
    }

    let PageError::Refused(problem) = &error else { return Err(error) };
    let refusal = match problem.code.as_str() {
        code::AMOUNT_CHANGED => Refusal::NewTotal,
        code::TERMS_NOT_ACCEPTED => {
            saved.lacks_consent = true;
            return saved.show().await;
        }
        code::DISCOUNT_CODE_UNAVAILABLE => {
            // Before state version 10 a bill includes the order's code even after that has ended.
            let bill = bill::read(&saved.context, &saved.order.id).await?;
            if bill.discount.is_some_and(|discount| discount.applies()) {
                discount::remove(&saved.context, &saved.order.id).await?;
            }
            Refusal::LostCode(problem.detail.clone())
        }
        other if EXPLAINED.contains(&other) => buyer::explain(&mut saved, problem).await?,
        _ => return Err(error),
    };
    saved.refuse(refusal).await
}

fn field<'a>(form: &'a TypedAddress, name: &str) -> Result<&'a str, PageError> {
    form.get(name).map(String::as_str).ok_or_else(|| PageError::InvalidForm(format!("no `{name}`")))
}

fn shown_total(form: &TypedAddress) -> Result<u64, PageError> {
    field(form, TOTAL)?.parse().map_err(|_| PageError::InvalidForm("`total` is no number".to_owned()))
}
