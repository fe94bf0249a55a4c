//! The second step of signing in, for accounts that ask for one: a code of an app, or a passkey.
//!
//! The API answers a right first step with a ticket. It is sealed in the address of this page, because a visitor may get
//! here after a wait in line, and then each form sends it.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::passkeys::{SecondFactor, Ticket};
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::notice;
use crate::forms::form::Form;
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::serving::sealed;
use crate::shop::arrival::start_session;
use crate::shop::sign_in::refusal;
use crate::t;

#[derive(Template)]
#[template(path = "account/second_step.html")]
struct SecondStepPage<'a> {
    frame: Frame,
    ticket: &'a str,
    next: &'a str,
    wrong: Option<String>,
}

/// Where to go on if the API asks for the second step; `None` for other errors.
pub fn address(context: &RequestContext, error: &PageError, next: &str) -> Option<String> {
    let PageError::Refused(problem) = error else { return None };
    let key = sealed::seal(context.csrf_secret(), problem.ticket.as_deref()?);
    Some(format!("/second-step?key={key}&next={}", percent_encode(next)))
}

#[derive(Deserialize)]
pub struct StepParams {
    #[serde(default)]
    key: String,
    next: Option<String>,
}

/// Without a ticket, as at the address of a form or in another browser, people begin with the first step.
pub async fn show(context: RequestContext, Query(params): Query<StepParams>) -> Result<Page, PageError> {
    let next = local_redirect(params.next.as_deref());
    match sealed::open(context.csrf_secret(), &params.key) {
        Some(ticket) => Page::render(&SecondStepPage { frame: context.frame(), ticket: &ticket, next, wrong: None }),
        None => Ok(first_step(next)),
    }
}

fn first_step(next: &str) -> Page {
    Page::redirect(&format!("/sign-in?again=yes&next={}", percent_encode(next)))
}

/// Has a code, or the answer of a passkey as JSON.
#[derive(Deserialize)]
pub struct StepForm {
    ticket: String,
    #[serde(default)]
    code: String,
    #[serde(default)]
    answer: String,
    next: Option<String>,
}

pub async fn submit(context: RequestContext, Form(form): Form<StepForm>) -> Result<Page, PageError> {
    let next = local_redirect(form.next.as_deref());
    let code = Some(form.code).filter(|code| !code.is_empty());
    let if_wrong = match code {
        Some(_) => t("account-second-wrong-code"),
        None => t("account-second-wrong-passkey"),
    };
    let second = SecondFactor { ticket: form.ticket, code, passkey: serde_json::from_str(&form.answer).ok() };
    let call = context.api().request(op::SignInBySecondFactor::new(second.clone()));
    match call.send().await {
        Ok(session) => start_session(&context, &session, next).await,
        Err(error) => refuse(&context, &second.ticket, next, error, if_wrong),
    }
}

/// The page again, with the reason. When the ticket has ended, people begin with the first step.
fn refuse(
    context: &RequestContext,
    ticket: &str,
    next: &str,
    error: PageError,
    if_wrong: &'static str,
) -> Result<Page, PageError> {
    let wrong = match error.code() {
        Some(code::UNAUTHENTICATED) => return Ok(first_step(next)),
        // No link can be mailed: the first step was a mailed code, or the password was set by mail a short time ago.
        Some(code::WRONG_STATUS) => error.message(),
        _ => refusal(error, if_wrong)?.to_owned(),
    };
    let page = SecondStepPage { frame: context.frame(), ticket, next, wrong: Some(wrong) };
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}

#[derive(Deserialize)]
pub struct LostForm {
    ticket: String,
    next: Option<String>,
}

/// Mails a link that switches the second step off.
pub async fn send_link(context: RequestContext, Form(form): Form<LostForm>) -> Result<Page, PageError> {
    let (next, ticket) = (local_redirect(form.next.as_deref()), Ticket { ticket: form.ticket });
    match context.api().request(op::RequestSecondFactorReset::new(ticket.clone())).execute().await {
        Ok(()) => {
            let button = (t("account-to-sign-in"), "/sign-in");
            notice(&context, t("account-check-mail"), t("account-second-mailed"), button)
        }
        Err(error) => refuse(&context, &ticket.ticket, next, error, t("account-second-ended")),
    }
}
