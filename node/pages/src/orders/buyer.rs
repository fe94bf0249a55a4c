//! The checkout asks a guest who she is, before anything else of its form is looked at.

use std::ops::ControlFlow::{self, Break, Continue};

use http::StatusCode;
use livedrop_proto::rest::problem::{Problem, code};

use super::actions::{input_of, to_order};
use super::checkout::{Input, Refusal};
use super::show::render_page;
use crate::forms::address::TypedAddress;
use crate::forms::email_typos::ASKED_EMAIL;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::{Credentials, Identity, Prompt, for_cart, give_address, send_code};

/// The buttons that are only about the buyer.
const BUTTONS: [&str; 3] = ["identify", "resend", "other_email"];

/// Goes on with a context whose account has an address and the order, or else has the page to show.
pub async fn identify(
    context: &RequestContext,
    id: &str,
    typed: &TypedAddress,
) -> Result<ControlFlow<Page, RequestContext>, PageError> {
    let account = context.require_account()?;
    let field = |name: &str| typed.get(name).cloned();
    let credentials = Credentials {
        email: field("email"),
        email_code: field("email_code"),
        resend: field("resend"),
        asked_email: field(ASKED_EMAIL),
        other_email: field("other_email"),
    };

    // Another tab may have given an address since. The receipt goes to the one that this form shows.
    let has_other_address = credentials.email.as_ref().is_some_and(|email| email.trim() != account.email);
    let is_about_address = has_other_address || credentials.wants_code(false) || credentials.other_email.is_some();
    let mut buyer = context.clone();
    if context.lacks_address() || (is_about_address && account.email_verified_at.is_none()) {
        // The response gets its security policy from the request's first context.
        context.card_payments();
        let context = &Box::pin(for_cart(context, id, &credentials)).await?;
        buyer = match Box::pin(give_address(context, credentials, &format!("/orders/{id}"))).await? {
            Identity::Known(buyer) => buyer,
            Identity::Elsewhere(url) => return Ok(Break(Page::redirect(&url))),
            Identity::Incomplete(prompt) => {
                let status = prompt.status();
                let input = Input { prompt: Some(prompt), ..input_of(context, typed.clone()) };
                return Box::pin(render_page(context, id, status, input)).await.map(Break);
            }
        };
    }
    if !BUTTONS.iter().any(|name| typed.contains_key(*name)) {
        return Ok(Continue(buyer));
    }

    // A new checkout offers the account's last shipping address.
    if typed.get("line1").is_some_and(String::is_empty) {
        return Ok(Break(to_order(id)));
    }
    let input = Input { names_buyer: true, ..input_of(&buyer, typed.clone()) };
    Box::pin(render_page(&buyer, id, StatusCode::OK, input)).await.map(Break)
}

/// Asks for a code if a confirmed address would let a refused payment pass: its owner has a limit of her own, and can have an
/// order that a discount makes free. `None` for other refusals, and if the address is confirmed already.
pub async fn ask_for_proof(
    context: &RequestContext,
    id: &str,
    typed: &TypedAddress,
    problem: &Problem,
) -> Result<Option<Page>, PageError> {
    let request = match problem.code.as_str() {
        code::MAILBOX_LIMIT_REACHED => crate::t("checkout-prove-address"),
        code::EMAIL_NOT_VERIFIED if !context.lacks_address() => crate::t("discount-prove-address"),
        _ => return Ok(None),
    };
    let account = context.require_account()?;
    if account.email_verified_at.is_some() || !context.offers_guests() || !context.api().moves_guest_places() {
        return Ok(None);
    }

    let prompt = Some(send_code(context, &account.email).await?);
    let refusal = Some(Refusal::Other(format!("{} {request}", problem.detail)));
    let input = Input { prompt, refusal, ..input_of(context, typed.clone()) };
    Ok(Some(Box::pin(render_page(context, id, StatusCode::CONFLICT, input)).await?))
}

/// The question as the form has left it, if it is still open.
pub fn open_prompt(context: &RequestContext, typed: &TypedAddress) -> Option<Prompt> {
    let awaits_code = typed.contains_key("email_code");
    let is_unconfirmed = context.account().is_some_and(|account| account.email_verified_at.is_none());
    let is_open = context.lacks_address() || (awaits_code && is_unconfirmed);
    if !is_open {
        return None;
    }

    let email = typed.get("email")?;
    Some(Prompt { email: email.clone(), awaits_code, error: None })
}
