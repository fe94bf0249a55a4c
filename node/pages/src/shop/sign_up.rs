//! Creating an account.
//!
//! An address that a guest has used gets a mailed code, with which the guest account becomes the new one. So its orders
//! stay, and somebody who only typed the address cannot keep its owner out.

use askama::Template;
use axum::extract::{Query, State};
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use livedrop_proto::rest::accounts::{ChangePassword, CreateAccount, EditAccount, PublicRole, Session};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::actions::{send_code, sign_in_by_code};
use super::arrival::{self, Arrival, start_session};
use super::sign_in::{NextParams, refusal};
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::serving::session::Tokens;
use crate::shop::sign_in_queue::{self, SessionOutcome, SessionRequest};
use crate::{Pages, t};

/// The ids of texts: what to do about a password that was refused.
pub const PASSWORD_TOO_SHORT: &str = "sign-up-password-short";
pub const PASSWORD_TOO_WEAK: &str = "sign-up-password-weak";

#[derive(Template)]
#[template(path = "shop/sign_up.html")]
struct SignUpPage<'a> {
    frame: Frame,
    next: &'a str,
    name: &'a str,
    email: &'a str,
    sells: bool,
    awaits_code: bool,
    /// The error of each field.
    wrong: FieldErrors,
}

#[derive(Default)]
struct FieldErrors {
    name: Option<String>,
    email: Option<String>,
    password: Option<&'static str>,
    code: Option<String>,
}

#[derive(Deserialize)]
pub struct SignUpForm {
    name: String,
    email: String,
    password: String,
    sells: Option<String>,
    #[serde(default)]
    email_code: String,
    asked_email: Option<String>,
    next: Option<String>,
}

pub async fn show(context: RequestContext, Query(NextParams { next }): Query<NextParams>) -> Result<Page, PageError> {
    context.ensure_known()?;
    let next = local_redirect(next.as_deref());
    if context.account().is_some() && !context.is_unconfirmed_guest() {
        return Ok(Page::redirect(next));
    }
    let sells = next.starts_with("/studio");
    Page::render(&SignUpPage {
        frame: context.frame(),
        next,
        name: "",
        email: "",
        sells,
        awaits_code: false,
        wrong: FieldErrors::default(),
    })
}

pub async fn submit(
    State(pages): State<Pages>,
    context: RequestContext,
    Form(form): Form<SignUpForm>,
) -> Result<Response, PageError> {
    let (name, email, sells) = (form.name.trim(), form.email.trim(), form.sells.is_some());
    let account = CreateAccount {
        email: email.to_owned(),
        password: form.password,
        display_name: name.to_owned(),
        role: if sells { PublicRole::Creator } else { PublicRole::Buyer },
    };
    let next = match local_redirect(form.next.as_deref()) {
        "/" if sells => "/studio",
        next => next,
    };
    if let Some(question) = crate::forms::email_typos::question(email, form.asked_email.as_deref()) {
        let wrong = FieldErrors { email: Some(question), ..FieldErrors::default() };
        let page = SignUpPage { frame: context.frame(), next, name, email, sells, awaits_code: false, wrong };
        return Ok(Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)?.into_response());
    }
    match sign_in_queue::open_session(&context, SessionRequest::SignUp(account.clone())).await {
        Ok(SessionOutcome::Session(session)) => Ok(start_session(&context, &session, next).await?.into_response()),
        Ok(SessionOutcome::Queued(waiting)) => waiting.respond(&pages, &context, next, late_refusal),
        Err(error) => {
            let awaits_code = is_of_guest(&error) && context.offers_guests();
            let with_code = |code| FieldErrors { code, ..FieldErrors::default() };
            let wrong = match form.email_code.trim() {
                _ if !awaits_code => field_errors(error)?,
                "" => with_code(send_code(&context, email).await?.error),
                code => match sign_in_by_code(&context, email, code).await {
                    Ok(session) => return complete(&context, &session, account, next).await,
                    Err(error) => with_code(Some(refusal(error, t("sign-up-code-wrong"))?.to_owned())),
                },
            };
            let page = SignUpPage { frame: context.frame(), next, name, email, sells, awaits_code, wrong };
            Ok(Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)?.into_response())
        }
    }
}

/// Whether the API has refused an address because a guest has it. Name and password were accepted before that.
fn is_of_guest(error: &PageError) -> bool {
    matches!(error, PageError::Refused(problem) if problem.detail == t("detail-email-of-guest"))
}

/// Gives a former guest the name and the password of the form. Selling needs an application, as for every buyer.
async fn complete(
    context: &RequestContext,
    session: &Session,
    account: CreateAccount,
    next: &str,
) -> Result<Response, PageError> {
    let detour = match arrival::finish(context, &Tokens::new(session, context.now()), next).await? {
        Arrival::SignedIn { detour } => detour,
        Arrival::StaysGuest(url) => return Ok(Page::redirect(&url).into_response()),
    };
    let next = detour.as_deref().unwrap_or(next);
    let context = context.sign_in(session);

    let name = EditAccount { display_name: Some(account.display_name), ..EditAccount::default() };
    context.api().request(op::EditMe::new(name)).execute().await?;
    let password = ChangePassword { current_password: String::new(), new_password: account.password };
    context.api().request(op::ChangePassword::new(password)).execute().await?;
    Ok(Page::redirect(if account.role == PublicRole::Creator { "/sell" } else { next }).into_response())
}

/// Why there is no account after a wait, when the form is gone. Other errors are returned.
fn late_refusal(error: PageError) -> Result<&'static str, PageError> {
    match error.code() {
        _ if is_of_guest(&error) => Ok(t("detail-email-of-guest")),
        Some(code::EMAIL_TAKEN) => Ok(t("sign-up-email-taken")),
        Some(code::WEAK_PASSWORD) => Ok(t(PASSWORD_TOO_WEAK)),
        _ => Err(error),
    }
}

/// The error of each field; an error that no field explains is returned.
fn field_errors(error: PageError) -> Result<FieldErrors, PageError> {
    let PageError::Refused(problem) = &error else { return Err(error) };
    let mut wrong = FieldErrors::default();
    match problem.code.as_str() {
        code::EMAIL_TAKEN => wrong.email = Some(t("sign-up-email-taken").to_owned()),
        code::WEAK_PASSWORD => wrong.password = Some(t(PASSWORD_TOO_WEAK)),
        code::INVALID_REQUEST => {
            for field in &problem.errors {
                match field.pointer.as_str() {
                    "/email" => wrong.email = Some(t("sign-up-wrong-email").to_owned()),
                    "/password" => wrong.password = Some(t(PASSWORD_TOO_SHORT)),
                    _ => {
                        wrong.name =
                            crate::forms::form::taken_name(&error).or_else(|| Some(t("sign-up-wrong-name").to_owned()))
                    }
                }
            }
        }
        _ => return Err(error),
    }
    Ok(wrong)
}
