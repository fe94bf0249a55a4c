//! The cart belongs to the browser: a stranger's tap holds the units, and a sign-in takes them along.

use livedrop_proto::rest::orders::PlaceOrder;
use livedrop_proto::rest::problem::code;
use livedrop_texts::Language;

use super::identify::{Credentials, Identity, give_address};
use super::public_form::browser_key;
use crate::engine::{GuestHold, GuestTap};
use crate::forms::email_typos;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// What has become of a stranger's tap.
pub enum Tap {
    Held(Held),
    /// The browser had its guest already, who does not hold the units. The context is signed in.
    Resumed(RequestContext),
    /// The visitor has to say who they are first.
    NeedsAddress,
}

pub struct Held {
    /// Signed in as the guest.
    pub context: RequestContext,
    pub order_id: String,
    /// The address that came with the tap, or nothing.
    email: String,
}

impl Held {
    /// If an address came with the tap and the guest could not have it, the checkout goes on with its code or its error.
    pub async fn checkout_url(&self) -> String {
        let url = format!("/orders/{}", self.order_id);
        if self.email.is_empty() || !self.context.lacks_address() {
            return url;
        }

        let credentials = Credentials { email: Some(self.email.clone()), ..Credentials::default() };
        match Box::pin(give_address(&self.context, credentials, &url)).await {
            Ok(Identity::Incomplete(prompt)) => format!("{url}?prompt={}", prompt.seal(&self.context)),
            // The units are held, so a failure only means that the checkout asks again.
            _ => url,
        }
    }
}

/// Holds units for a visitor who is not signed in.
pub async fn hold(context: &RequestContext, order: PlaceOrder, email: Option<&str>) -> Result<Tap, PageError> {
    context.ensure_known()?;
    if !context.offers_guests() {
        return Ok(Tap::NeedsAddress);
    }

    let email = email.unwrap_or_default().trim();
    let secret = browser_key(context, &["guest"]);
    let tap = GuestTap {
        secret: &secret,
        order,
        email: if email_typos::question(email, None).is_none() { email } else { "" },
        language: Language::current().code(),
        user_agent: None,
    };
    match context.api().hold_as_guest(tap).await {
        Ok(GuestHold { session, order_id: Some(order_id) }) => {
            Ok(Tap::Held(Held { context: context.sign_in(&session), order_id, email: email.to_owned() }))
        }
        Ok(GuestHold { session, order_id: None }) => Ok(Tap::Resumed(context.sign_in(&session))),
        Err(error) if matches!(error.code(), Some(code::EMAIL_NOT_VERIFIED | code::ACCESS_NEEDED)) => {
            Ok(Tap::NeedsAddress)
        }
        Err(error) => Err(error),
    }
}

/// Gives the carts of the browser's guest to the account that it is signing in to. After an error the browser has to stay
/// that guest, or it would lose them. Returns the URL of an order that has lost units, which the visitor should see next.
pub async fn take_carts_along(context: &RequestContext, access_token: &str) -> Result<Option<String>, PageError> {
    if context.account().is_none_or(|account| account.email_verified_at.is_some()) {
        return Ok(None);
    }
    match context.api().take_over_carts(access_token).await {
        Ok(reduced) => Ok(reduced.first().map(|id| format!("/orders/{id}?reduced=1"))),
        // The sign-in was to the guest's own account, and has ended its former session.
        Err(error) if error.code() == Some(code::UNAUTHENTICATED) => Ok(None),
        Err(error) => Err(error),
    }
}
