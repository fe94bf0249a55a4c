//! The link of an order in a browser that does not have it, as after "Open in browser" in a social app.
//!
//! Links are shared, so the page says how far the order is and nothing about its buyer. A guest's cart can be brought along,
//! without what was typed. That takes a button, because a messenger's preview opens the link too.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;

use super::actions::to_order;
use super::frame;
use crate::engine::{GuestOrderStage, LinkedOrder};
use crate::forms::form::{EmptyForm, Form};
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::ensure_guest;
use crate::shop::arrival;
use crate::t;

#[derive(Template)]
#[template(path = "orders/elsewhere.html")]
struct ElsewherePage {
    frame: Frame,
    order_url: String,
    title: &'static str,
    text: &'static str,
    way: WayOn,
    /// The path and the name of the order's drop, if it is a guest's.
    drop: Option<(String, String)>,
}

/// What the page's button does.
enum WayOn {
    BringHere,
    SignIn,
    Nothing,
}

pub async fn explain(context: &RequestContext, id: &str) -> Result<Page, PageError> {
    let order = context.api().find_order(id).await?;
    let can_move = context.api().moves_guest_places() && context.offers_guests();

    let (title, text, way) = match &order {
        LinkedOrder::OfAccount if context.account().is_none() => return Err(PageError::SignInRequired),
        LinkedOrder::OfAccount => ("elsewhere-account", "elsewhere-account-text", WayOn::SignIn),
        LinkedOrder::Unknown => ("elsewhere-unknown", "elsewhere-unknown-text", WayOn::Nothing),
        LinkedOrder::OfGuest { stage, .. } => match stage {
            GuestOrderStage::Reserved if can_move => ("elsewhere-cart", "elsewhere-cart-text", WayOn::BringHere),
            GuestOrderStage::Reserved => ("elsewhere-cart", "elsewhere-go-back", WayOn::Nothing),
            GuestOrderStage::Paying => ("elsewhere-paying", "elsewhere-go-back", WayOn::Nothing),
            GuestOrderStage::Paid => ("elsewhere-paid", "elsewhere-paid-text", WayOn::SignIn),
            GuestOrderStage::Released => ("elsewhere-released", "elsewhere-released-text", WayOn::Nothing),
        },
    };

    let (status, drop) = match &order {
        LinkedOrder::OfGuest { drop_id, .. } => {
            (StatusCode::OK, context.api().get_optional(op::ReadDrop::new(drop_id)).await?)
        }
        LinkedOrder::OfAccount | LinkedOrder::Unknown => (StatusCode::NOT_FOUND, None),
    };
    let page = ElsewherePage {
        frame: frame::of_creator(context, drop.as_ref().map(|drop| drop.creator_id.as_str())).await,
        order_url: format!("/orders/{}", percent_encode(id)),
        title: t(title),
        text: t(text),
        way,
        drop: drop.map(|drop| (format!("/drops/{}", drop.id), drop.name().to_owned())),
    };
    Page::render_with_status(status, &page)
}

/// Gives this browser the cart of another browser's guest.
pub async fn bring_here(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    let visitor = ensure_guest(&context).await?;
    match visitor.api().take_linked_cart(&id).await {
        Ok(reduced) => Ok(arrival::reduced_url(&reduced).map_or_else(|| to_order(&id), |url| Page::redirect(&url))),
        // The cart is here already, or its page says what has become of it.
        Err(error) if matches!(error.code(), Some(code::NOT_FOUND | code::WRONG_STATUS)) => Ok(to_order(&id)),
        Err(error) => Err(error),
    }
}
