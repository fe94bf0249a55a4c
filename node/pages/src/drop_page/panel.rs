//! The personal part of a drop's page: the purchase form, the dock, and what explains them.
//!
//! It has the actions for every status of the drop. The class of the status element selects the visible ones, so when a
//! drop opens or sells out, one small update is enough and what was typed stays.

use askama::Template;
use askama::filters::HtmlSafe;

use super::buttons::{Button, Buttons};
use super::dock::Dock;
use super::purchase_form::PurchaseForm;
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
    form: Option<PurchaseForm<'a>>,
    pub(super) dock: Dock<'a>,
    /// The buttons that are not the next step for most.
    aside: Vec<Button>,
}

impl HtmlSafe for Panel<'_> {}

impl<'a> Panel<'a> {
    pub fn new(
        context: &RequestContext,
        listing: &'a Listing,
        item: Option<&ItemView>,
        visitor: &'a Visitor,
        feedback: &'a Feedback,
        cart: Option<&'a CartBar<'a>>,
    ) -> Self {
        let mut dock = Dock::new(context, listing, item, visitor, feedback, cart);
        let can_choose = dock.drop.is_open() && !dock.is_on_grid && feedback.code.is_none();
        let has_form = can_choose || dock.asks_for_access_code;
        let form = has_form.then(|| PurchaseForm::new(context, listing, item, &dock.drop, visitor, feedback));
        let has_fields = form.as_ref().is_some_and(|form| form.has_fields);
        // Removing a line from a cart does not load the page, so there the styles hide the button.
        let is_at_limit = !listing.drop.has_cart() && visitor.is_at_limit(item.map(|item| item.index));
        let lacks_pickup_time = item.is_some_and(|item| item.lacks_pickup_time(listing));
        let can_order = can_choose && !visitor.is_creator && !dock.is_locked_out && !is_at_limit && !lacks_pickup_time;
        let Buttons { main, aside } = match can_order {
            true => Buttons::new(context, listing, item, &dock.drop, visitor, has_fields),
            false => Buttons::default(),
        };
        dock.buttons = main;
        dock.can_prepare = can_order && has_fields && dock.drop.class() == "upcoming" && dock.drop.room.is_none();
        Panel { frame: context.frame(), listing, visitor, form, dock, aside }
    }
}
