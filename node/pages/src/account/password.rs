//! A new password for people who have forgotten theirs.

use askama::Template;
use axum::extract::{Path, Query};
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::messaging::NewPassword;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::{link_ended, notice, request_mail};
use crate::forms::form::Form;
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::cookies::{AFTER_RESET_COOKIE, AFTER_RESET_TTL_S, CookieJar};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::shop::sign_in::{NextParams, end_session};
use crate::shop::sign_up::{PASSWORD_TOO_SHORT, PASSWORD_TOO_WEAK};
use crate::t;

#[derive(Template)]
#[template(path = "account/forgotten.html")]
struct ForgottenPage<'a> {
    frame: Frame,
    next: &'a str,
    email: &'a str,
    wrong: Option<&'static str>,
}

#[derive(Template)]
#[template(path = "account/new_password.html")]
struct NewPasswordPage {
    frame: Frame,
    wrong: Option<&'static str>,
}

pub async fn show_forgotten(context: RequestContext, Query(params): Query<NextParams>) -> Result<Page, PageError> {
    let next = local_redirect(params.next.as_deref());
    Page::render(&ForgottenPage { frame: context.frame(), next, email: "", wrong: None })
}

#[derive(Deserialize)]
pub struct EmailForm {
    email: String,
    next: Option<String>,
}

/// The link in the email is the same wherever it was asked for, so the browser remembers where to go afterwards.
pub async fn send_link(
    context: RequestContext,
    headers: HeaderMap,
    Form(form): Form<EmailForm>,
) -> Result<Page, PageError> {
    let (next, email) = (local_redirect(form.next.as_deref()), form.email.trim());
    match request_mail(&context, op::RequestPasswordReset::new, email).await? {
        None => {
            let encoded = percent_encode(next);
            let sign_in = format!("/sign-in?next={encoded}");
            let button = (t("account-to-sign-in"), sign_in.as_str());
            let page = notice(&context, t("account-check-mail"), t("account-mail-sent"), button)?;

            // Somebody who asks again from an expired link is still on the way to the earlier page.
            if next == "/" {
                return Ok(page);
            }
            let cookies = CookieJar::for_request(&headers);
            Ok(page.with_cookie(cookies.set(AFTER_RESET_COOKIE, &encoded, Some(AFTER_RESET_TTL_S))))
        }
        wrong => {
            let page = ForgottenPage { frame: context.frame(), next, email, wrong };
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
        return Ok(on_to_sign_in(&context, &headers).await);
    };
    let wrong = match error.code() {
        Some(code::WEAK_PASSWORD) => t(PASSWORD_TOO_WEAK),
        Some(code::INVALID_REQUEST) => t(PASSWORD_TOO_SHORT),
        _ => return link_ended(&context, error, t("account-reset-ended"), (t("account-forgot"), "/forgot")),
    };
    let page = NewPasswordPage { frame: context.frame(), wrong: Some(wrong) };
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}

/// Leads to the sign-in, and from there to the page on which the reset began.
async fn on_to_sign_in(context: &RequestContext, headers: &HeaderMap) -> Page {
    let cookies = CookieJar::for_request(headers);
    let sign_in = match cookies.read(headers, AFTER_RESET_COOKIE) {
        Some(next) => format!("/sign-in?new_password=yes&next={next}"),
        None => "/sign-in?new_password=yes".to_owned(),
    };

    // A guest keeps its session, so that the sign-in that follows takes its cart and its places along.
    let page = if context.is_unconfirmed_guest() {
        Page::redirect(&sign_in)
    } else {
        end_session(context, headers, &sign_in).await
    };
    page.with_cookie(cookies.remove(AFTER_RESET_COOKIE))
}
