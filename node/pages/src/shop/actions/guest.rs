//! The cart belongs to the browser: a stranger's tap holds the units, before anybody asks who they are.

use livedrop_proto::rest::accounts::Session;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::PlaceOrder;
use livedrop_proto::rest::problem::code;
use livedrop_translations::Language;

use super::identify::{Credentials, Identity, give_address};
use super::public_form::browser_key;
use crate::engine::{Belongings, GuestHold, GuestTap};
use crate::forms::email_typos;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::arrival;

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
        order: Some(order),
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

/// The context of a visitor who may have no address yet. A stranger becomes the browser's guest.
pub async fn ensure_guest(context: &RequestContext) -> Result<RequestContext, PageError> {
    context.ensure_known()?;
    if context.account().is_some() {
        return Ok(context.clone());
    }

    let session = register(context, &browser_key(context, &["guest"])).await?;
    Ok(context.sign_in(&session))
}

/// Gives a guest's cart to a new guest, for somebody else at the same browser. All else stays with the former one.
pub async fn start_afresh(context: &RequestContext, order_id: &str) -> Result<RequestContext, PageError> {
    let former_id = &context.require_account()?.id;
    let session = register(context, &browser_key(context, &["guest", former_id, order_id])).await?;
    let newcomer = context.api().clone().with_token(&session.access_token);

    if let Err(error) = context.api().take_over(&session.access_token, Belongings::Cart(order_id)).await {
        // A second press finds that the first one has moved the cart.
        if newcomer.get_optional(op::ReadOrder::new(order_id)).await?.is_none() {
            return Err(error);
        }
    }

    arrival::leave_session(context).await;
    Ok(context.sign_in(&session))
}

async fn register(context: &RequestContext, secret: &str) -> Result<Session, PageError> {
    let tap = GuestTap { secret, order: None, email: "", language: Language::current().code(), user_agent: None };
    Ok(context.api().hold_as_guest(tap).await?.session)
}
