//! An order as the link in a mail shows it to any browser.
//!
//! Mails are forwarded. So the page says what was bought and how far it is, but not by whom or where to. That also rules out
//! the tracking link, and the seller's message to those who have paid.

use askama::Template;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::OrderStatus;

use super::lines::{LineView, Pictures, photo_shape};
use super::sums::Sums;
use super::timeline::{Step, steps};
use super::{confirmation, frame, show};
use crate::drop_page::TileShape;
use crate::render::format;
use crate::render::html::HtmlText;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::sale_terms;

/// What the page offers besides the order.
pub enum Onward {
    /// Signing in with a code, which leads to this path.
    SignIn(String),
    /// Confirming the guest's address, by a form to the page's own URL.
    Confirm,
}

#[derive(Template)]
#[template(path = "orders/mailed.html")]
struct MailedPage {
    frame: Frame,
    order: Order,
    reference: String,
    title: HtmlText,
    /// When it ships, or when and where it is picked up.
    delivery: Vec<String>,
    lines: Vec<LineView>,
    photo_shape: TileShape,
    sums: Sums,
    steps: Vec<Step>,
    onward: Onward,
}

pub async fn render(context: &RequestContext, order: Order, onward: Onward) -> Result<Page, PageError> {
    // A drop that is taken down cannot be read, and its orders stay.
    let drop = context.api().get_optional(op::ReadDrop::new(&order.drop_id)).await?;
    let frame = frame::of_creator(context, drop.as_ref().map(|drop| drop.creator_id.as_str())).await;
    let lines = Pictures::of(&drop).views(&order.drop_id, &order.lines);

    let mut delivery = Vec::new();
    if let Some(drop) = &drop
        && order.status == OrderStatus::Confirmed
    {
        if let Some(slot) = order.pickup.as_ref().and_then(|pickup| pickup.slot.as_ref()) {
            delivery.push(format::slot_in(sale_terms::zone(drop), slot));
            delivery.extend(drop.pickup.as_ref().map(|pickup| pickup.place.clone()));
        }
        delivery.extend(confirmation::promise(context, &order, drop));
    }

    let may_have_own_checkout = drop.as_ref().is_none_or(|drop| drop.checkout_url.is_some());
    Page::render(&MailedPage {
        frame,
        reference: order_reference(&order.id),
        title: show::title(&order, None, None),
        delivery,
        photo_shape: photo_shape(context, &lines),
        lines,
        sums: Sums::without_country(&order),
        steps: steps(&order, may_have_own_checkout, context.current_time()),
        onward,
        order,
    })
}
