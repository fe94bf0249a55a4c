//! The band at the top of every page that leads back to a cart while its time runs.

use askama::Template;
use jiff::Timestamp;
use livedrop_proto::rest::Time;

use super::drop_view::render;
use crate::engine::RunningCart;
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::render::stencil::Slot;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "layout/running_cart.html")]
struct Band<'a> {
    cart: &'a RunningCart,
    deadline: HtmlText,
}

/// The HTML for the most urgent cart; empty without one. `shown` has the ids of the drops or orders whose carts the page
/// shows itself.
pub fn band(context: &RequestContext, shown: &[&str]) -> String {
    let is_shown = |cart: &RunningCart| shown.iter().any(|id| *id == cart.drop_id || *id == cart.order_id);
    context.personal(Slot::RunningCart, || {
        let Some(cart) = context.carts().iter().find(|cart| !is_shown(cart)) else { return String::new() };
        render(&Band { cart, deadline: deadline(context.now(), &cart.hold_expires_at) })
    })
}

/// How long an order is held.
pub fn deadline(now: Timestamp, until: &Time) -> HtmlText {
    match format::deadline(now, until) {
        Some(date) => t("drop-held-until").with("time", format::near_as(until, &date)),
        None => t("drop-held-for").with("time", format::time_left(now, until)),
    }
}
