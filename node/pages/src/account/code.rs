//! Signing in by a code that is mailed.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use super::{request_mail, second_step};
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::shop::actions::sign_in_by_code;
use crate::shop::arrival::start_session;
use crate::shop::sign_in::refusal;
use crate::t;

#[derive(Template)]
#[template(path = "account/code.html")]
struct CodePage<'a> {
    frame: Frame,
    next: &'a str,
    email: &'a str,
    /// What was typed; `None` in the first step, which asks for the mail.
    code: Option<&'a str>,
    wrong: Option<&'static str>,
}

#[derive(Deserialize)]
pub struct CodeParams {
    next: Option<String>,
    /// Given if the visitor has a code already.
    sent: Option<String>,
}

pub async fn show(context: RequestContext, Query(params): Query<CodeParams>) -> Result<Page, PageError> {
    let next = local_redirect(params.next.as_deref());
    let code = params.sent.map(|_| "");
    // People who are signed in come here to prove who they are.
    let email = context.account().filter(|_| code.is_none()).map_or("", |account| account.email.as_str());
    Page::render(&CodePage { frame: context.frame(), next, email, code, wrong: None })
}

#[derive(Deserialize)]
pub struct CodeForm {
    email: String,
    code: Option<String>,
    next: Option<String>,
}

/// Without a code, one is sent; with it, the visitor is signed in.
pub async fn submit(context: RequestContext, Form(form): Form<CodeForm>) -> Result<Page, PageError> {
    let (next, email) = (local_redirect(form.next.as_deref()), form.email.trim());
    let (code, wrong) = match &form.code {
        None => {
            let wrong = request_mail(&context, op::RequestSignInCode::new, email).await?;
            (wrong.is_none().then_some(""), wrong)
        }
        Some(code) => match sign_in_by_code(&context, email, code).await {
            Ok(session) => return start_session(&context, &session, next).await,
            Err(error) => match second_step::address(&context, &error, next) {
                Some(address) => return Ok(Page::redirect(&address)),
                None => (Some(code.as_str()), Some(refusal(error, t("account-code-wrong"))?)),
            },
        },
    };
    let status = if wrong.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    Page::render_with_status(status, &CodePage { frame: context.frame(), next, email, code, wrong })
}
