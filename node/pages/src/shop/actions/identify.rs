//! Finds the account for a form: the one that is signed in, a new guest, or the one that a mailed code opens.

use http::StatusCode;
use livedrop_proto::rest::accounts::{Account, Session};
use livedrop_proto::rest::guests::NewGuest;
use livedrop_proto::rest::messaging::{MailRequest, SignInByCode};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::intent::Intent;
use super::public_form::browser_key;
use crate::account::second_step;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::sign_in::{close_session, refusal};
use crate::t;

/// The fields by which a visitor says who they are.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Credentials {
    pub email: Option<String>,
    pub email_code: Option<String>,
    pub resend: Option<String>,
    pub asked_email: Option<String>,
    /// Present if the visitor goes back from the code to the address.
    pub other_email: Option<String>,
}

impl Credentials {
    pub fn wants_code(&self, needs_proof: bool) -> bool {
        needs_proof || self.email_code.is_some() || self.resend.is_some()
    }
}

pub enum Identity {
    /// The context has an account.
    Known(RequestContext),
    /// The form is shown again.
    Incomplete(Prompt),
    /// The visitor signs in at this URL, and the intent is carried out afterwards.
    Elsewhere(String),
}

/// What the form asks for next.
#[derive(Default)]
pub struct Prompt {
    pub email: String,
    /// Whether it asks for the code. Otherwise it asks for the address again.
    pub awaits_code: bool,
    pub error: Option<String>,
}

impl Prompt {
    pub fn status(&self) -> StatusCode {
        if self.error.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK }
    }

    fn for_email(email: &str, error: String) -> Self {
        Prompt { email: email.to_owned(), awaits_code: false, error: Some(error) }
    }

    fn for_code(email: &str, error: Option<String>) -> Self {
        Prompt { email: email.to_owned(), awaits_code: true, error }
    }
}

/// With `needs_proof`, a new address needs a code like a known one. A visitor who is signed in stays who they are, whatever
/// address the form has: it may come from a cached page, or from a creator's site.
pub async fn identify(
    context: &RequestContext,
    credentials: Credentials,
    needs_proof: bool,
    intent: &Intent,
) -> Result<Identity, PageError> {
    context.ensure_known()?;
    let wants_code = credentials.wants_code(needs_proof);
    let Credentials { email, email_code, resend, asked_email, other_email } = credentials;
    let email = match (context.account(), &email) {
        (Some(account), _) if !is_proven(account, intent) && wants_code && context.offers_guests() => {
            account.email.as_str()
        }
        (Some(_), _) => return Ok(Identity::Known(context.clone())),
        (None, Some(email)) if context.offers_guests() => email.trim(),
        (None, _) => return Ok(Identity::Elsewhere(intent.sign_in_url(context))),
    };
    if context.account().is_none() && other_email.is_some() {
        return Ok(Identity::Incomplete(Prompt { email: email.to_owned(), ..Prompt::default() }));
    }
    if let Some(code) = email_code.filter(|_| resend.is_none()) {
        return check_code(context, email, &code, intent).await;
    }
    if context.account().is_none() && resend.is_none() {
        if let Some(question) = crate::forms::email_typos::question(email, asked_email.as_deref()) {
            return Ok(Identity::Incomplete(Prompt::for_email(email, question)));
        }
        let guest = context.api().request(op::CreateGuest::new(NewGuest::new(email)));
        match guest.idempotency_key(&browser_key(context, &["guest"])).send().await {
            // The session is left unused, so that the visitor can still choose another address.
            Ok(_) if needs_proof => {}
            Ok(session) => return Ok(Identity::Known(context.sign_in(&session))),
            Err(error) if error.code() == Some(code::EMAIL_TAKEN) => {}
            Err(error) => return Ok(Identity::Incomplete(Prompt::for_email(email, email_error(error)?))),
        }
    }
    send_code(context, email).await.map(Identity::Incomplete)
}

/// A link confirms the address of a guest, but only a code allows a key, which outlasts the guest's session.
fn is_proven(account: &Account, intent: &Intent) -> bool {
    account.email_verified_at.is_some() && !matches!(intent, Intent::Connect(_))
}

/// Asks for a code to be mailed.
pub async fn send_code(context: &RequestContext, email: &str) -> Result<Prompt, PageError> {
    if email.is_empty() {
        return Ok(Prompt::for_email(email, t("guest-no-email").to_owned()));
    }
    let request = op::RequestSignInCode::new(MailRequest { email: email.to_owned() });
    let error = context.api().request(request).execute().await.err();
    // An earlier code may have arrived, so the field is shown even if no other one is sent now.
    Ok(Prompt::for_code(email, error.map(email_error).transpose()?))
}

/// Why an address was refused. Other errors are returned.
fn email_error(error: PageError) -> Result<String, PageError> {
    match error {
        PageError::Refused(problem) if problem.code == code::TOO_MANY_REQUESTS => Ok(problem.detail),
        error if error.code() == Some(code::INVALID_REQUEST) => Ok(t("account-wrong-email").to_owned()),
        error => Err(error),
    }
}

async fn check_code(context: &RequestContext, email: &str, code: &str, intent: &Intent) -> Result<Identity, PageError> {
    match sign_in_by_code(context, email, code).await {
        Ok(session) => {
            if context.account().is_some() {
                close_session(context).await;
            }
            Ok(Identity::Known(context.sign_in(&session)))
        }
        Err(error) => Ok(match second_step::address(context, &error, &intent.url(context)) {
            Some(url) => Identity::Elsewhere(url),
            None => {
                let error = refusal(error, t("account-code-wrong"))?.to_owned();
                Identity::Incomplete(Prompt::for_code(email, Some(error)))
            }
        }),
    }
}

/// Opens a session by a mailed code. A second press gets the same session, although a code works only once.
pub async fn sign_in_by_code(context: &RequestContext, email: &str, code: &str) -> Result<Session, PageError> {
    let operation = op::SignInByCode::new(SignInByCode { email: email.to_owned(), code: code.to_owned() });
    context.api().request(operation).idempotency_key(&browser_key(context, &["code"])).send().await
}

/// Asks a guest to confirm the address, after an action that no receipt follows. A failure is no reason to report that
/// action as failed: the settings offer the link too.
pub async fn request_confirmation(context: &RequestContext) {
    if context.account().is_some_and(|account| account.is_guest() && account.email_verified_at.is_none())
        && let Err(error) = context.api().request(op::RequestEmailVerification::new()).execute().await
    {
        tracing::debug!(%error, "no confirmation link was sent");
    }
}
