//! A guest's purchases, when the guest gives another address. A correction concerns one order, because a family shares a browser.

use livedrop_proto::rest::guests::NewGuest;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::problem::code;

use super::public_form::browser_key;
use crate::engine::Belongings;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::serving::sealed;
use crate::shop::arrival;

/// How many of a guest's newest orders are looked at.
const ORDERS_SEARCHED: u32 = 20;
const CLAIM: &str = "?claim=";

/// The visitor's orders that are paid, or are being paid.
pub async fn list(context: &RequestContext) -> Result<Vec<Order>, PageError> {
    use OrderStatus::{Cancelled, Expired, Failed, Reserved};
    let mut orders = own_orders(context).await?;
    orders.retain(|order| !matches!(order.status, Reserved | Expired | Cancelled | Failed));
    Ok(orders)
}

async fn own_orders(context: &RequestContext) -> Result<Vec<Order>, PageError> {
    Ok(context.api().get(op::ListOwnOrders::new().with_query(Page::first(ORDERS_SEARCHED))).await?.items)
}

/// The URL of a paid order, for a sign-in that is to take the order along. Only this browser can make it, so a link from
/// anybody else moves nothing.
pub fn claim_url(context: &RequestContext, order_id: &str) -> String {
    format!("/orders/{order_id}{CLAIM}{}", sealed::seal(context.csrf_secret(), order_id))
}

/// The order that a sign-in takes along, if it leads to a [`claim_url`].
pub fn claimed_by(context: &RequestContext, next: &str) -> Option<String> {
    if !context.is_unconfirmed_guest() {
        return None;
    }

    let (_, sealed_id) = next.split_once(CLAIM)?;
    sealed::open(context.csrf_secret(), sealed_id)
}

pub enum Moved {
    /// The guest has no other purchase, so the browser can leave it.
    All,
    /// The page at this URL says what has become of the order.
    GuestStays(String),
}

/// Moves a paid order to the account with this token.
pub async fn move_to(context: &RequestContext, access_token: &str, order_id: &str) -> Result<Moved, PageError> {
    let stays = |outcome: &str| Ok(Moved::GuestStays(format!("/orders/{order_id}/email?outcome={outcome}")));

    match context.api().take_over(access_token, Belongings::Purchase(order_id)).await {
        Ok(_) => {}
        Err(error) => match error.code() {
            // A second press finds that the first one has moved it, or that it has closed the guest's session.
            Some(code::NOT_FOUND) => {}
            Some(code::UNAUTHENTICATED) => return Ok(Moved::All),
            Some(code::LIMIT_REACHED | code::PRODUCT_LIMIT_REACHED) => return stays("limit"),
            Some(code::WRONG_STATUS) => return stays("status"),
            _ => return Err(error),
        },
    }

    if list(context).await?.is_empty() { Ok(Moved::All) } else { stays("moved") }
}

/// Moves a paid order to a new guest with this address. Returns the URL to go on at.
///
/// Errors: as for creating a guest.
pub async fn move_to_new_address(context: &RequestContext, order_id: &str, email: &str) -> Result<String, PageError> {
    let guest = context.api().request(op::CreateGuest::new(NewGuest::new(email)));
    let session = guest.idempotency_key(&browser_key(context, &["guest", order_id])).send().await?;

    if let Moved::GuestStays(url) = move_to(context, &session.access_token, order_id).await? {
        return Ok(url);
    }
    if own_orders(context).await?.iter().any(|order| order.status == OrderStatus::Reserved) {
        return Ok(format!("/orders/{order_id}/email?outcome=moved"));
    }

    arrival::leave_session(context).await;
    context.sign_in(&session);
    Ok(format!("/orders/{order_id}"))
}
