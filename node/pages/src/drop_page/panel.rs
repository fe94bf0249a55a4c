//! The personal part of a drop's page: the controls of a product, the dock, and what explains them.
//!
//! It has the actions for every status of the drop. The class of the status element selects the visible ones, so when a
//! drop opens or sells out, one small update is enough and what was typed stays.

use askama::Template;
use askama::filters::HtmlSafe;

use super::dock::Dock;
use super::{CartBar, ItemView, Listing, Visitor};
use crate::render::layout::Frame;
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::Feedback;

#[derive(Template)]
#[template(path = "drop/panel.html")]
pub struct Panel<'a> {
    frame: Frame,
    listing: &'a Listing,
    visitor: &'a Visitor,
    pub(super) dock: Dock<'a>,
}

impl HtmlSafe for Panel<'_> {}

impl<'a> Panel<'a> {
    pub fn new(
        context: &RequestContext,
        listing: &'a Listing,
        item: Option<&ItemView>,
        visitor: &'a Visitor,
        feedback: &'a Feedback,
        cart: &'a CartBar<'a>,
    ) -> Self {
        let dock = Dock::new(context, listing, item, visitor, feedback, cart);
        Panel { frame: context.frame(), listing, visitor, dock }
    }
}
