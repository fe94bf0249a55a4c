//! Giving a first email address, or correcting a mistyped one: from an order, or after following.

use askama::Template;
use axum::extract::{Path, Query};
use serde::Deserialize;

use super::identify::{Credentials, Identity, Prompt, give_address};
use crate::forms::form::Form;
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::t;

#[derive(Template)]
#[template(path = "shop/correct_email.html")]
struct CorrectEmailPage<'a> {
    frame: Frame,
    next: &'a str,
    title: &'static str,
    prompt: Prompt,
}

#[derive(Deserialize)]
pub struct EmailParams {
    next: Option<String>,
    /// A sealed [`Prompt`].
    prompt: Option<String>,
}

#[derive(Deserialize)]
pub struct EmailForm {
    #[serde(flatten)]
    credentials: Credentials,
    next: Option<String>,
}

pub async fn show(context: RequestContext, Query(params): Query<EmailParams>) -> Result<Page, PageError> {
    let (account, next) = (context.require_account()?, local_redirect(params.next.as_deref()));
    if account.email_verified_at.is_some() || !context.offers_guests() {
        return Ok(Page::redirect(next));
    }
    let prompt = params.prompt.and_then(|sealed| Prompt::open(&context, &sealed));
    ask(&context, prompt.unwrap_or_else(|| Prompt { email: account.email.clone(), ..Prompt::default() }), next)
}

pub async fn submit(context: RequestContext, Form(form): Form<EmailForm>) -> Result<Page, PageError> {
    correct(&context, form.credentials, local_redirect(form.next.as_deref())).await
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
    correct(&context, form.credentials, &format!("/orders/{id}")).await
}

/// Redirects to `next`, or shows the form with what is missing.
pub async fn correct(context: &RequestContext, credentials: Credentials, next: &str) -> Result<Page, PageError> {
    context.require_account()?;
    match give_address(context, credentials, next).await? {
        Identity::Known(_) => Ok(Page::redirect(next)),
        Identity::Incomplete(prompt) => ask(context, prompt, next),
        Identity::Elsewhere(url) => Ok(Page::redirect(&url)),
    }
}

fn ask(context: &RequestContext, prompt: Prompt, next: &str) -> Result<Page, PageError> {
    let title = if context.lacks_address() { t("order-email-title") } else { t("order-email-change") };
    Page::render_with_status(prompt.status(), &CorrectEmailPage { frame: context.frame(), next, title, prompt })
}
