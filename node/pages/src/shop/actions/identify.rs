//! Finds the account for a form: the one that is signed in, a new guest, or the one that a mailed code opens.

use http::StatusCode;
use livedrop_proto::rest::accounts::{Account, NewEmail, Session};
use livedrop_proto::rest::guests::NewGuest;
use livedrop_proto::rest::messaging::{MailRequest, SignInByCode};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::{Deserialize, Serialize};

use super::intent::Intent;
use super::public_form::browser_key;
use super::{guest, purchases};
use crate::account::second_step;
use crate::render::format::percent_encode;
use crate::render::layout::Frame;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::serving::sealed;
use crate::serving::session::Tokens;
use crate::shop::arrival::{self, Arrival};
use crate::shop::sign_in::refusal;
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
    /// The visitor goes on at this URL, mostly to sign in before the intent is carried out.
    Elsewhere(String),
}

/// What the form asks for next.
#[derive(Default, Serialize, Deserialize)]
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

    /// Whether it is about the address that the visitor's account has already.
    pub fn has_own_address(&self, frame: &Frame) -> bool {
        frame.known_account().is_some_and(|account| account.email == self.email)
    }

    /// For a URL, which then shows the address only in this browser.
    pub(super) fn seal(&self, context: &RequestContext) -> String {
        sealed::seal(context.csrf_secret(), &serde_json::to_string(self).expect("it has only text"))
    }

    pub fn open(context: &RequestContext, text: &str) -> Option<Self> {
        serde_json::from_str(&sealed::open(context.csrf_secret(), text)?).ok()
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
    if context.lacks_address() {
        return ask_guest(context, credentials, needs_proof, intent).await;
    }

    let wants_code = credentials.wants_code(needs_proof);
    let Credentials { email, email_code, resend, asked_email, other_email } = credentials;
    let email = match (context.account(), &email) {
        (Some(account), _) if !is_proven(account, intent) && wants_code && context.offers_guests() => {
            account.email.as_str()
        }
        (Some(_), _) => return Ok(Identity::Known(context.clone())),
        (None, Some(email)) if context.offers_guests() => email.trim(),
        (None, None) if context.offers_guests() && matches!(intent, Intent::Drop(_)) => {
            return Ok(Identity::Incomplete(Prompt::default()));
        }
        (None, _) => return Ok(Identity::Elsewhere(intent.sign_in_url(context))),
    };
    if context.account().is_none() && other_email.is_some() {
        return Ok(Identity::Incomplete(Prompt { email: email.to_owned(), ..Prompt::default() }));
    }
    if let Some(code) = email_code.filter(|_| resend.is_none()) {
        return check_code(context, email, &code, &intent.url(context)).await;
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

/// Has a guest give the address that it lacks. A drop's page asks in its own sheet, and other forms lead to a page for it.
async fn ask_guest(
    context: &RequestContext,
    credentials: Credentials,
    needs_proof: bool,
    intent: &Intent,
) -> Result<Identity, PageError> {
    let mut prompt = Prompt::default();
    if credentials.email.as_deref().is_some_and(|email| !email.is_empty()) {
        prompt = match give_address(context, credentials, &intent.url(context)).await? {
            Identity::Known(context) => {
                if intent.joins_waitlist() {
                    request_confirmation(&context).await;
                }
                return Box::pin(identify(&context, Credentials::default(), needs_proof, intent)).await;
            }
            Identity::Incomplete(prompt) => prompt,
            Identity::Elsewhere(url) => return Ok(Identity::Elsewhere(url)),
        };
    }

    let creator_id = match intent {
        Intent::Drop(_) => return Ok(Identity::Incomplete(prompt)),
        Intent::Follow(follow) => follow.creator_id.as_str(),
        Intent::Connect(_) => "",
    };
    let next = percent_encode(&intent.url(context));
    let creator = percent_encode(creator_id);
    Ok(Identity::Elsewhere(format!("/correct-email?next={next}&creator={creator}&prompt={}", prompt.seal(context))))
}

/// The buyer of a cart for which this address was typed. If a guest has bought something under another address, that stays
/// as it is, and the cart gets a new guest.
pub async fn for_cart(
    context: &RequestContext,
    order_id: &str,
    credentials: &Credentials,
) -> Result<RequestContext, PageError> {
    let account = context.require_account()?;
    let has_other_address = credentials.email.as_ref().is_some_and(|email| email.trim() != account.email);
    if !has_other_address || !context.is_unconfirmed_guest() {
        return Ok(context.clone());
    }

    let purchases = purchases::list(context).await?;
    if purchases.is_empty() || purchases.iter().any(|order| order.id == order_id) {
        return Ok(context.clone());
    }
    guest::start_afresh(context, order_id).await
}

/// Gives the visitor's unconfirmed account an address. That of another account needs its code, which signs the browser in
/// with its carts and places, and with a purchase if `next` [claims](purchases::claim_url) one. That is where the visitor
/// goes on after a second factor.
pub async fn give_address(
    context: &RequestContext,
    credentials: Credentials,
    next: &str,
) -> Result<Identity, PageError> {
    let Credentials { email, email_code, resend, asked_email, other_email } = credentials;
    let email = email.as_deref().unwrap_or_default().trim();
    if other_email.is_some() {
        return Ok(Identity::Incomplete(Prompt { email: email.to_owned(), ..Prompt::default() }));
    }
    if resend.is_some() {
        return send_code(context, email).await.map(Identity::Incomplete);
    }
    if let Some(code) = email_code {
        return check_code(context, email, &code, next).await;
    }
    if let Some(question) = crate::forms::email_typos::question(email, asked_email.as_deref()) {
        return Ok(Identity::Incomplete(Prompt::for_email(email, question)));
    }

    let claimed_id = purchases::claimed_by(context, next);
    let error = match change_address(context, email, claimed_id.as_deref()).await {
        Ok(identity) => return Ok(identity),
        Err(error) if error.code() == Some(code::EMAIL_TAKEN) => {
            // A guest's other purchases would be left behind, under an address that may be wrong.
            let is_guest = context.require_account()?.is_guest();
            if is_guest && (claimed_id.is_some() || purchases::list(context).await?.is_empty()) {
                return send_code(context, email).await.map(Identity::Incomplete);
            }
            t(if is_guest { "order-email-taken" } else { "order-email-of-other" }).to_owned()
        }
        Err(PageError::Refused(problem)) if problem.code == code::WRONG_STATUS => problem.detail,
        Err(error) => email_error(error)?,
    };
    Ok(Identity::Incomplete(Prompt::for_email(email, error)))
}

/// Changes the address of the visitor's account. A guest with several purchases changes that of the claimed one only.
async fn change_address(
    context: &RequestContext,
    email: &str,
    claimed_id: Option<&str>,
) -> Result<Identity, PageError> {
    if let Some(order_id) = claimed_id
        && email != context.require_account()?.email
        && purchases::list(context).await?.len() > 1
    {
        return Ok(Identity::Elsewhere(purchases::move_to_new_address(context, order_id, email).await?));
    }

    let account = context.api().request(op::CorrectEmail::new(NewEmail { email: email.to_owned() })).send().await?;
    Ok(Identity::Known(context.with_account(context.api().clone(), &account)))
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

async fn check_code(context: &RequestContext, email: &str, code: &str, next: &str) -> Result<Identity, PageError> {
    match sign_in_by_code(context, email, code).await {
        Ok(session) => Ok(match arrival::finish(context, &Tokens::new(&session, context.now()), next).await? {
            Arrival::SignedIn { detour: None } => Identity::Known(context.sign_in(&session)),
            Arrival::SignedIn { detour: Some(url) } | Arrival::StaysGuest(url) => Identity::Elsewhere(url),
        }),
        Err(error) => Ok(match second_step::address(context, &error, next) {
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
    if context.is_unconfirmed_guest()
        && !context.lacks_address()
        && let Err(error) = context.api().request(op::RequestEmailVerification::new()).execute().await
    {
        tracing::debug!(%error, "no confirmation link was sent");
    }
}
