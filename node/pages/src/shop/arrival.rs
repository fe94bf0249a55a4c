//! The end of every sign-in, whichever way has opened the session: the browser's guest hands over what it has, and the
//! browser gets the new session.

use livedrop_proto::rest::accounts::Session;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;

use super::actions::purchases::{self, Moved};
use crate::engine::Belongings;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::serving::session::Tokens;

pub enum Arrival {
    /// The browser has the session. It goes on with what it was doing, unless there is a page that it should see first.
    SignedIn { detour: Option<String> },
    /// The browser would lose a purchase of its guest, so the session was closed again. The page at this URL says why.
    StaysGuest(String),
}

/// Ends a sign-in that leads on to `next`. After an error the browser stays its guest, and so loses nothing.
pub async fn finish(context: &RequestContext, tokens: &Tokens, next: &str) -> Result<Arrival, PageError> {
    if let Some(order_id) = purchases::claimed_by(context, next)
        && let Moved::GuestStays(url) = purchases::move_to(context, &tokens.access, &order_id).await?
    {
        close_session(&context.api().clone().with_token(&tokens.access)).await;
        return Ok(Arrival::StaysGuest(url));
    }

    let detour = take_carts_and_places(context, &tokens.access).await?;
    leave_session(context).await;
    context.keep_session(tokens);
    Ok(Arrival::SignedIn { detour })
}

/// Ends a sign-in whose page has nothing more to do.
pub async fn redirect(context: &RequestContext, tokens: &Tokens, next: &str) -> Result<Page, PageError> {
    Ok(match finish(context, tokens, next).await? {
        Arrival::SignedIn { detour } => Page::redirect(detour.as_deref().unwrap_or(next)),
        Arrival::StaysGuest(url) => Page::redirect(&url),
    })
}

/// Like [`redirect`], for a session that this request has opened.
pub async fn start_session(context: &RequestContext, session: &Session, next: &str) -> Result<Page, PageError> {
    redirect(context, &Tokens::new(session, context.now()), next).await
}

/// Returns the URL of an order that has lost units on the way.
async fn take_carts_and_places(context: &RequestContext, access_token: &str) -> Result<Option<String>, PageError> {
    if !context.is_unconfirmed_guest() {
        return Ok(None);
    }

    match context.api().take_over(access_token, Belongings::CartsAndPlaces).await {
        Ok(reduced) => Ok(reduced_url(&reduced)),
        // The sign-in was to the guest's own account, and has ended its former session.
        Err(error) if error.code() == Some(code::UNAUTHENTICATED) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Where to see the first of the orders that have lost units to an account's limits.
pub fn reduced_url(order_ids: &[String]) -> Option<String> {
    order_ids.first().map(|id| format!("/orders/{id}?reduced=1"))
}

/// Closes the session that the browser is about to replace, which would otherwise stay in the list of sessions. That of a
/// guest without an address stays, so that its checkout can be sent again after a lost response.
pub async fn leave_session(context: &RequestContext) {
    if context.account().is_some() && !context.lacks_address() {
        close_session(context.api()).await;
    }
}

/// Ends a session on the cluster, and leaves the cookie as it is.
pub async fn close_session(api: &crate::api::ApiClient) {
    if let Err(error) = api.request(op::EndCurrentSession::new()).execute().await {
        tracing::debug!(%error, "the session was not closed and will expire");
    }
}
