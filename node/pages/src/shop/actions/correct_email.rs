//! Correcting a mistyped email address: from an order, or after following.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::accounts::NewEmail;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use crate::forms::form::Form;
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::shop::sign_in::NextParams;
use crate::t;

#[derive(Template)]
#[template(path = "shop/correct_email.html")]
struct CorrectEmailPage<'a> {
    frame: Frame,
    next: &'a str,
    email: &'a str,
    error: Option<String>,
}

#[derive(Deserialize)]
pub struct EmailForm {
    email: String,
    asked_email: Option<String>,
    next: Option<String>,
}

pub async fn show(context: RequestContext, Query(params): Query<NextParams>) -> Result<Page, PageError> {
    let (account, next) = (context.require_account()?, local_redirect(params.next.as_deref()));
    if account.email_verified_at.is_some() || !context.offers_guests() {
        return Ok(Page::redirect(next));
    }
    Page::render(&CorrectEmailPage { frame: context.frame(), next, email: &account.email, error: None })
}

pub async fn submit(context: RequestContext, Form(form): Form<EmailForm>) -> Result<Page, PageError> {
    correct(&context, &form.email, form.asked_email.as_deref(), local_redirect(form.next.as_deref())).await
}

/// The URL of an order's form, opened as a page.
pub async fn show_for_order(Path(id): Path<String>) -> Page {
    Page::redirect(&format!("/correct-email?next={}", percent_encode(&format!("/orders/{id}"))))
}

pub async fn submit_for_order(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<EmailForm>,
) -> Result<Page, PageError> {
    correct(&context, &form.email, form.asked_email.as_deref(), &format!("/orders/{id}")).await
}

/// Redirects to `next`, or shows the form with the reason why the address was refused.
pub async fn correct(
    context: &RequestContext,
    email: &str,
    asked: Option<&str>,
    next: &str,
) -> Result<Page, PageError> {
    context.require_account()?;
    let email = email.trim();
    let ask_again = |error| {
        let page = CorrectEmailPage { frame: context.frame(), next, email, error: Some(error) };
        Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
    };
    if let Some(question) = crate::forms::email_typos::question(email, asked) {
        return ask_again(question);
    }
    let correction = context.api().request(op::CorrectEmail::new(NewEmail { email: email.to_owned() }));
    let Err(error) = correction.execute().await else { return Ok(Page::redirect(next)) };
    let error = match (error.code(), &error) {
        (Some(code::INVALID_REQUEST), _) => t("account-wrong-email").to_owned(),
        (Some(code::EMAIL_TAKEN), _) => t("order-email-taken").to_owned(),
        (Some(code::WRONG_STATUS | code::TOO_MANY_REQUESTS), PageError::Refused(problem)) => problem.detail.clone(),
        _ => return Err(error),
    };
    ask_again(error)
}
