//! A new password for people who have forgotten theirs.

use askama::Template;
use axum::extract::Path;
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::messaging::NewPassword;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::{link_ended, notice, request_mail};
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::sign_in::end_session;
use crate::shop::sign_up::{PASSWORD_TOO_SHORT, PASSWORD_TOO_WEAK};
use crate::t;

#[derive(Template)]
#[template(path = "account/forgotten.html")]
struct ForgottenPage<'a> {
    frame: Frame,
    email: &'a str,
    wrong: Option<&'static str>,
}

#[derive(Template)]
#[template(path = "account/new_password.html")]
struct NewPasswordPage {
    frame: Frame,
    wrong: Option<&'static str>,
}

pub async fn show_forgotten(context: RequestContext) -> Result<Page, PageError> {
    Page::render(&ForgottenPage { frame: context.frame(), email: "", wrong: None })
}

#[derive(Deserialize)]
pub struct EmailForm {
    email: String,
}

pub async fn send_link(context: RequestContext, Form(form): Form<EmailForm>) -> Result<Page, PageError> {
    let email = form.email.trim();
    match request_mail(&context, op::RequestPasswordReset::new, email).await? {
        None => {
            let button = (t("account-to-sign-in"), "/sign-in");
            notice(&context, t("account-check-mail"), t("account-mail-sent"), button)
        }
        wrong => {
            let page = ForgottenPage { frame: context.frame(), email, wrong };
            Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
        }
    }
}

pub async fn show_new(context: RequestContext) -> Result<Page, PageError> {
    Page::render(&NewPasswordPage { frame: context.frame(), wrong: None })
}

#[derive(Deserialize)]
pub struct PasswordForm {
    password: String,
}

/// Sets the password, which closes all sessions of the account.
pub async fn reset(
    context: RequestContext,
    headers: HeaderMap,
    Path(token): Path<String>,
    Form(form): Form<PasswordForm>,
) -> Result<Page, PageError> {
    let body = NewPassword { new_password: form.password };
    let call = context.api().request(op::ResetPassword::new(&token, body));
    let Err(error) = call.execute().await else {
        // A guest keeps its session, so that the sign-in that follows takes its cart and its places along.
        let next = "/sign-in?new_password=yes";
        if context.is_unconfirmed_guest() {
            return Ok(Page::redirect(next));
        }
        return Ok(end_session(&context, &headers, next).await);
    };
    let wrong = match error.code() {
        Some(code::WEAK_PASSWORD) => t(PASSWORD_TOO_WEAK),
        Some(code::INVALID_REQUEST) => t(PASSWORD_TOO_SHORT),
        _ => return link_ended(&context, error, t("account-reset-ended"), (t("account-forgot"), "/forgot")),
    };
    let page = NewPasswordPage { frame: context.frame(), wrong: Some(wrong) };
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}
