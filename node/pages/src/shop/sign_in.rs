//! Signing in and out.

use askama::Template;
use axum::Extension;
use axum::extract::{Query, State};
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::accounts::SignIn;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::passkeys::PasskeyAnswer;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use crate::account::second_step;
use crate::branding::OwnSite;
use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::{Frame, Page};
use crate::serving::cookies::{CookieJar, SESSION_COOKIE};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::shop::arrival::{close_session, start_session};
use crate::shop::sign_in_queue::{self, SessionOutcome, SessionRequest};
use crate::{DemoAccount, ExistingDemoAccounts, Pages, t};

#[derive(Template)]
#[template(path = "shop/sign_in.html")]
struct SignInPage<'a> {
    frame: Frame,
    next: &'a str,
    email: &'a str,
    wrong: Option<&'static str>,
    /// Where the visitor probably signs in instead.
    site: Option<&'static OwnSite>,
    /// Whether the visitor is signed in, and has to prove who they are.
    is_again: bool,
    /// Whether the visitor has just chosen a new password.
    has_new_password: bool,
    /// Whether the visitor comes from a page whose session has ended.
    was_signed_out: bool,
    demo_accounts: Vec<DemoAccount>,
}

/// Only the requests of a demo have the extension.
type Demo = Option<Extension<ExistingDemoAccounts>>;

fn demo_accounts(demo: Demo) -> Vec<DemoAccount> {
    demo.map(|Extension(ExistingDemoAccounts(accounts))| accounts).unwrap_or_default()
}

/// The page to go to afterwards.
#[derive(Deserialize)]
pub struct NextParams {
    pub next: Option<String>,
}

#[derive(Deserialize)]
pub struct SignInParams {
    next: Option<String>,
    new_password: Option<String>,
    signed_out: Option<String>,
    /// Given if people who are signed in have to prove who they are.
    again: Option<String>,
}

#[derive(Deserialize)]
pub struct SignInForm {
    email: String,
    password: String,
    next: Option<String>,
}

#[derive(Deserialize)]
pub struct PasskeyForm {
    /// What the browser gave to the script, as JSON.
    answer: String,
    next: Option<String>,
}

pub async fn show(context: RequestContext, demo: Demo, Query(params): Query<SignInParams>) -> Result<Page, PageError> {
    context.ensure_known()?;
    let next = local_redirect(params.next.as_deref());
    let account = context.account();
    if account.is_some() && !context.is_unconfirmed_guest() && params.again.is_none() {
        return Ok(Page::redirect(next));
    }
    // A guest who comes here by choice has another account in mind.
    let is_again = account.is_some() && !context.lacks_address() && params.again.is_some();
    let email = if is_again { account.map_or("", |account| account.email.as_str()) } else { "" };
    // The site cannot vouch for what needs a recent sign-in.
    let site = if is_again { None } else { context.branding().sign_in_site(next) };
    Page::render(&SignInPage {
        frame: context.frame(),
        site,
        next,
        email,
        wrong: None,
        is_again,
        has_new_password: params.new_password.is_some(),
        was_signed_out: params.signed_out.is_some(),
        demo_accounts: demo_accounts(demo),
    })
}

pub async fn submit(
    State(pages): State<Pages>,
    context: RequestContext,
    demo: Demo,
    Form(form): Form<SignInForm>,
) -> Result<Response, PageError> {
    let (next, email) = (local_redirect(form.next.as_deref()), form.email.trim());
    let wrong_password = |error| refusal(error, t("sign-in-wrong"));
    let sign_in = SignIn { email: email.to_owned(), password: form.password };
    match sign_in_queue::open_session(&context, SessionRequest::SignIn(sign_in)).await {
        Ok(SessionOutcome::Session(session)) => Ok(start_session(&context, &session, next).await?.into_response()),
        Ok(SessionOutcome::Queued(waiting)) => waiting.respond(&pages, &context, next, wrong_password),
        Err(error) => match second_step::address(&context, &error, next) {
            Some(address) => Ok(Page::redirect(&address).into_response()),
            None => Ok(render_refused(&context, demo, next, email, wrong_password(error)?)?.into_response()),
        },
    }
}

fn render_refused(
    context: &RequestContext,
    demo: Demo,
    next: &str,
    email: &str,
    wrong: &'static str,
) -> Result<Page, PageError> {
    let page = SignInPage {
        frame: context.frame(),
        next,
        email,
        wrong: Some(wrong),
        site: None,
        is_again: context.account().is_some() && !context.is_unconfirmed_guest(),
        has_new_password: false,
        was_signed_out: false,
        demo_accounts: demo_accounts(demo),
    };
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}

/// The address of a form, opened as a page.
pub async fn back() -> Page {
    Page::redirect("/sign-in")
}

/// Signs in with a passkey, which is both steps in one.
pub async fn submit_passkey(
    context: RequestContext,
    demo: Demo,
    Form(form): Form<PasskeyForm>,
) -> Result<Page, PageError> {
    let wrong_passkey = t("sign-in-wrong-passkey");
    let next = local_redirect(form.next.as_deref());
    let wrong = match serde_json::from_str::<PasskeyAnswer>(&form.answer) {
        Ok(answer) => {
            let call = context.api().request(op::SignInByPasskey::new(answer));
            match call.send().await {
                Ok(session) => return start_session(&context, &session, next).await,
                Err(error) => refusal(error, wrong_passkey)?,
            }
        }
        // The script submits the form without an answer if the browser cannot give one.
        Err(_) => wrong_passkey,
    };
    render_refused(&context, demo, next, context.account().map_or("", |account| &account.email), wrong)
}

/// Why a form to sign in was refused: `if_wrong` for input that is not right. Other errors are returned.
pub fn refusal(error: PageError, if_wrong: &'static str) -> Result<&'static str, PageError> {
    match error.code() {
        Some(code::BAD_CREDENTIALS | code::INVALID_REQUEST) => Ok(if_wrong),
        Some(code::TOO_MANY_REQUESTS) => Ok(t("sign-in-too-often")),
        _ => Err(error),
    }
}

pub async fn sign_out(context: RequestContext, headers: HeaderMap, Form(EmptyForm {}): Form<EmptyForm>) -> Page {
    end_session(&context, &headers, "/").await
}

/// Ends the session on the cluster, removes the cookie even if that fails, and redirects.
pub async fn end_session(context: &RequestContext, headers: &HeaderMap, next: &str) -> Page {
    close_session(context.api()).await;
    Page::redirect(next).with_cookie(CookieJar::for_request(headers).remove(SESSION_COOKIE))
}
