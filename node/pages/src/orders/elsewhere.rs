//! The link of an order in a browser that does not have it, as after "Open in browser" in a social app.
//!
//! Links are shared, so the page says how far the order is and nothing about its buyer. A guest's cart can be brought along,
//! with its discount code but without her addresses. That takes a button, because a messenger's preview opens the link too.

use askama::Template;
use axum::extract::Path;
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;

use super::actions::to_order;
use super::{draft, frame};
use crate::engine::{GuestOrderStage, LinkedOrder};
use crate::forms::form::{EmptyForm, Form};
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::ensure_guest;
use crate::shop::arrival;
use crate::t;
use crate::views::link_sale;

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
    /// What somebody else can do, who has opened the link of a sale.
    note: Option<String>,
}

/// What the page's button does.
enum WayOn {
    BringHere,
    SignIn,
    Nothing,
}

pub async fn explain(context: &RequestContext, id: &str) -> Result<Page, PageError> {
    let order = context.api().find_order(id).await?;
    let (title, text, way) = match &order {
        LinkedOrder::OfAccount if context.account().is_none() => return Err(PageError::SignInRequired),
        LinkedOrder::OfAccount => ("elsewhere-account", "elsewhere-account-text", WayOn::SignIn),
        LinkedOrder::Unknown => ("elsewhere-unknown", "elsewhere-unknown-text", WayOn::Nothing),
        LinkedOrder::OfGuest { stage, .. } => words_for_guest(context, *stage),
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
        note: None,
    };
    Page::render_with_status(status, &page)
}

/// The ids of the title and the text, and the button.
fn words_for_guest(context: &RequestContext, stage: GuestOrderStage) -> (&'static str, &'static str, WayOn) {
    let can_move = context.offers_guests();
    match stage {
        GuestOrderStage::Reserved if can_move => ("elsewhere-cart", "elsewhere-cart-text", WayOn::BringHere),
        GuestOrderStage::Reserved => ("elsewhere-cart", "elsewhere-go-back", WayOn::Nothing),
        GuestOrderStage::Paying => ("elsewhere-paying", "elsewhere-go-back", WayOn::Nothing),
        GuestOrderStage::Paid => ("elsewhere-paid", "elsewhere-paid-text", WayOn::SignIn),
        GuestOrderStage::Released => ("elsewhere-released", "elsewhere-released-text", WayOn::Nothing),
    }
}

/// The page of a sale by link, if another browser has reserved all of it. The link was sent to one buyer, so that is most
/// likely the visitor's own reservation, and the link proves as much as that of the order would.
pub async fn explain_sale(context: &RequestContext, drop: &Drop) -> Result<Option<Page>, PageError> {
    if !link_sale::is_one_order(drop) || drop.items.iter().any(|item| item.held < item.stock) {
        return Ok(None);
    }
    let units = drop.items.iter().map(|item| item.held).sum();
    let Some(id) = context.api().find_holder(&drop.id, units).await? else { return Ok(None) };

    let (title, text, way) = match context.api().find_order(&id).await? {
        LinkedOrder::OfGuest { stage, .. } => words_for_guest(context, stage),
        LinkedOrder::OfAccount => ("elsewhere-cart", "elsewhere-account-text", WayOn::SignIn),
        LinkedOrder::Unknown => return Ok(None),
    };
    let page = ElsewherePage {
        frame: frame::of_creator(context, Some(&drop.creator_id)).await,
        order_url: format!("/orders/{id}"),
        title: t(title),
        text: t(text),
        way,
        drop: None,
        note: Some(crate::text("elsewhere-sale").with("name", drop.name()).to_string()),
    };
    Page::render(&page).map(Some)
}

/// Gives this browser the cart of another browser's guest.
pub async fn bring_here(
    context: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    let visitor = ensure_guest(&context).await?;
    match visitor.api().take_linked_cart(&id).await {
        Ok(reduced) => {
            let page = arrival::reduced_url(&reduced).map_or_else(|| to_order(&id), |url| Page::redirect(&url));
            // What this browser has from an earlier visit of the cart may have been corrected in the other one.
            Ok(page.with_cookie(draft::removal(&headers, &id)))
        }
        // The cart is here already, or its page says what has become of it.
        Err(error) if matches!(error.code(), Some(code::NOT_FOUND | code::WRONG_STATUS)) => Ok(to_order(&id)),
        Err(error) => Err(error),
    }
}
