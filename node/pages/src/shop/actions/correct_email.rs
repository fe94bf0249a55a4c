//! Giving a first email address, or correcting a mistyped one: from an order, or after following.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::orders::OrderStatus;
use serde::Deserialize;

use super::identify::{Credentials, Identity, Prompt, for_cart, give_address};
use super::purchases;
use crate::account::NoticePage;
use crate::forms::form::Form;
use crate::orders::frame;
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::t;

#[derive(Template)]
#[template(path = "shop/correct_email.html")]
struct CorrectEmailPage<'a> {
    frame: Frame,
    subject: Subject<'a>,
    title: &'static str,
    prompt: Prompt,
}

/// What the address is for.
#[derive(Clone, Copy)]
struct Subject<'a> {
    /// Where the visitor goes on.
    next: &'a str,
    /// The order that it is for, or else it is for the account.
    order_id: Option<&'a str>,
    /// Whose look the page has, if it is for no order.
    creator_id: Option<&'a str>,
}

impl Subject<'_> {
    fn form_url(&self) -> String {
        self.order_id.map_or_else(|| "/correct-email".to_owned(), |id| format!("/orders/{}/email", percent_encode(id)))
    }
}

#[derive(Deserialize)]
pub struct EmailParams {
    next: Option<String>,
    creator: Option<String>,
    /// A sealed [`Prompt`].
    prompt: Option<String>,
}

#[derive(Deserialize)]
pub struct EmailForm {
    #[serde(flatten)]
    credentials: Credentials,
    next: Option<String>,
    creator: Option<String>,
}

#[derive(Deserialize)]
pub struct OrderParams {
    /// What has become of a paid order that was to move.
    outcome: Option<String>,
}

pub async fn show(context: RequestContext, Query(params): Query<EmailParams>) -> Result<Page, PageError> {
    let next = local_redirect(params.next.as_deref());
    let prompt = params.prompt.and_then(|sealed| Prompt::open(&context, &sealed));
    open(&context, prompt, Subject { next, order_id: None, creator_id: params.creator.as_deref() }).await
}

pub async fn show_for_order(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<OrderParams>,
) -> Result<Page, PageError> {
    let next = format!("/orders/{}", percent_encode(&id));
    let (title, text) = match params.outcome.as_deref() {
        Some("moved") => (t("order-email-moved"), t("order-email-moved-text")),
        Some("limit") => (t("order-email-not-moved"), t("order-email-over-limit")),
        Some("status") => (t("order-email-not-moved"), t("order-email-too-late")),
        _ => return open(&context, None, Subject { next: &next, order_id: Some(&id), creator_id: None }).await,
    };

    let frame = frame::of_own_order(&context, &id).await;
    Page::render(&NoticePage { frame, title, text, button: t("layout-orders"), next: "/orders" })
}

async fn open(context: &RequestContext, prompt: Option<Prompt>, subject: Subject<'_>) -> Result<Page, PageError> {
    let account = context.require_account()?;
    if account.email_verified_at.is_some() || !context.offers_guests() {
        return Ok(Page::redirect(subject.next));
    }

    let prompt = prompt.unwrap_or_else(|| Prompt { email: account.email.clone(), ..Prompt::default() });
    ask(context, prompt, subject).await
}

pub async fn submit(context: RequestContext, Form(form): Form<EmailForm>) -> Result<Page, PageError> {
    let next = local_redirect(form.next.as_deref());
    change(&context, form.credentials, Subject { next, order_id: None, creator_id: form.creator.as_deref() }).await
}

pub async fn submit_for_order(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<EmailForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let mut next = format!("/orders/{}", percent_encode(&id));
    let context = for_cart(&context, &id, &form.credentials).await?;
    if context.is_unconfirmed_guest() {
        let purchases = purchases::list(&context).await?;
        if purchases.iter().any(|order| order.id == id && order.status == OrderStatus::Confirmed) {
            next = purchases::claim_url(&context, &id);
        }
    }
    change(&context, form.credentials, Subject { next: &next, order_id: Some(&id), creator_id: None }).await
}

/// Changes the address of the account. Redirects to `next`, or shows the form with what is missing.
pub async fn correct(context: &RequestContext, credentials: Credentials, next: &str) -> Result<Page, PageError> {
    change(context, credentials, Subject { next, order_id: None, creator_id: None }).await
}

async fn change(context: &RequestContext, credentials: Credentials, subject: Subject<'_>) -> Result<Page, PageError> {
    context.require_account()?;
    match give_address(context, credentials, subject.next).await? {
        Identity::Known(_) => match subject.order_id {
            Some(id) => Ok(Page::redirect(&format!("/orders/{}", percent_encode(id)))),
            None => Ok(Page::redirect(subject.next)),
        },
        Identity::Incomplete(prompt) => ask(context, prompt, subject).await,
        Identity::Elsewhere(url) => Ok(Page::redirect(&url)),
    }
}

async fn ask(context: &RequestContext, prompt: Prompt, subject: Subject<'_>) -> Result<Page, PageError> {
    let title = if prompt.awaits_code {
        t("standing-check-email")
    } else if context.lacks_address() {
        t("order-email-title")
    } else {
        t("order-email-change")
    };
    let frame = match (subject.order_id, subject.creator_id) {
        (Some(id), _) => frame::of_own_order(context, id).await,
        (None, Some(id)) if !id.is_empty() => frame::of_creator(context, Some(id)).await,
        _ => context.frame(),
    };
    Page::render_with_status(prompt.status(), &CorrectEmailPage { frame, subject, title, prompt })
}
