//! The checkout asks a guest who she is. The field stays until her address is confirmed, so she can always correct it.

use livedrop_proto::input::normalize_email;
use livedrop_proto::rest::problem::{Problem, code};

use super::checkout::Refusal;
use super::saving::{SavedForm, Stage};
use crate::forms::address::TypedAddress;
use crate::forms::email_typos::ASKED_EMAIL;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::{Credentials, Identity, Prompt, for_cart, give_address, send_code};

pub(super) const EMAIL: &str = "email";
/// A form has this field while it asks for a mailed code.
pub(super) const EMAIL_CODE: &str = "email_code";
/// The field with the id of the account that those two were shown for.
pub(super) const ACCOUNT: &str = "account";

/// Saves the email address of a form, or checks its mailed code. Also returns the context of the cart's buyer until then.
pub async fn identify(
    context: &RequestContext,
    id: &str,
    form: &TypedAddress,
    stage: Stage,
) -> Result<(RequestContext, Identity), PageError> {
    let field = |name: &str| form.get(name).cloned();
    let credentials = Credentials {
        email: field(EMAIL),
        email_code: field(EMAIL_CODE),
        resend: field("resend"),
        // Only paying answers the question about a likely typo. Other actions would dismiss it unread.
        asked_email: field(ASKED_EMAIL).filter(|_| stage == Stage::Complete),
        other_email: field("other_email"),
    };
    if !has_news(context, form, &credentials, stage)? {
        return Ok((context.clone(), Identity::Known(context.clone())));
    }

    // The response gets its security policy from the request's first context.
    context.card_payments();
    let context = Box::pin(for_cart(context, id, &credentials)).await?;
    let identity = Box::pin(give_address(&context, credentials, &format!("/orders/{id}"))).await?;
    Ok((context, identity))
}

/// Whether the form says something about the buyer that her account does not know.
fn has_news(
    context: &RequestContext,
    form: &TypedAddress,
    credentials: &Credentials,
    stage: Stage,
) -> Result<bool, PageError> {
    let account = context.require_account()?;
    if account.email_verified_at.is_some() {
        return Ok(false);
    }
    // What she has typed as a guest must not become the address with which she signs in.
    if !account.is_guest() && has_signed_in_since(context, form) {
        return Ok(false);
    }
    if credentials.resend.is_some() || credentials.other_email.is_some() {
        return Ok(true);
    }
    if credentials.email_code.is_some() {
        return Ok(stage == Stage::Complete || has_mailed_code(form));
    }

    match &credentials.email {
        Some(email) if email.trim().is_empty() => Ok(stage == Stage::Complete),
        // Another tab may have given an address since. The receipt goes to the one that this form shows.
        Some(_) => Ok(!has_address_of(context, form)),
        None => Ok(stage == Stage::Complete && context.lacks_address()),
    }
}

/// Whether a form was filled in for another account than the visitor has now.
pub fn has_signed_in_since(context: &RequestContext, form: &TypedAddress) -> bool {
    form.get(ACCOUNT).zip(context.account()).is_some_and(|(id, account)| *id != account.id)
}

pub fn has_mailed_code(form: &TypedAddress) -> bool {
    form.get(EMAIL_CODE).is_some_and(|code| !code.trim().is_empty())
}

/// Whether the form has the email address of the visitor's account.
pub fn has_address_of(context: &RequestContext, form: &TypedAddress) -> bool {
    let typed = form.get(EMAIL).and_then(|email| normalize_email(email).ok());
    typed.is_some() && typed == context.account().and_then(|account| normalize_email(&account.email).ok())
}

/// Gives a form the fields that it has while it asks this question.
pub fn note_question(context: &RequestContext, form: &mut TypedAddress, prompt: &Prompt) {
    form.extend(context.account().map(|account| (ACCOUNT.to_owned(), account.id.clone())));
    form.insert(EMAIL.to_owned(), prompt.email.clone());
    if prompt.awaits_code {
        form.insert(EMAIL_CODE.to_owned(), String::new());
    } else {
        form.remove(EMAIL_CODE);
    }
}

/// The question as a form has left it. `None` once the address is confirmed, or if it cannot be changed here.
pub fn open_prompt(context: &RequestContext, form: &TypedAddress) -> Option<Prompt> {
    let account = context.account()?;
    let can_correct = account.email_verified_at.is_none() && context.offers_guests();
    if !can_correct && !context.lacks_address() {
        return None;
    }

    // A member who types another address for her receipt must not thereby change the one with which she signs in. So she
    // has the field only after the shop has asked her to confirm her address.
    let was_asked = form.contains_key(EMAIL) && !has_signed_in_since(context, form);
    if !account.is_guest() && !was_asked {
        return None;
    }

    if has_signed_in_since(context, form) {
        return Some(Prompt { email: account.email.clone(), ..Prompt::default() });
    }

    let email = form.get(EMAIL).unwrap_or(&account.email).clone();
    Some(Prompt { email, awaits_code: form.contains_key(EMAIL_CODE), error: None })
}

/// Explains a refused payment. It asks for a code if a confirmed address would let it pass: its owner has a limit of her own,
/// and can have an order that a discount makes free.
pub async fn explain(saved: &mut SavedForm, problem: &Problem) -> Result<Refusal, PageError> {
    let context = &saved.context;
    let request = match problem.code.as_str() {
        code::MAILBOX_LIMIT_REACHED => crate::t("checkout-prove-address"),
        code::EMAIL_NOT_VERIFIED if !context.lacks_address() => crate::t("discount-prove-address"),
        _ => return Ok(Refusal::Other(problem.detail.clone())),
    };
    let account = context.require_account()?;
    if account.email_verified_at.is_some() || !context.offers_guests() {
        return Ok(Refusal::Other(problem.detail.clone()));
    }

    saved.prompt = Some(send_code(context, &account.email).await?);
    Ok(Refusal::Other(format!("{} {request}", problem.detail)))
}
