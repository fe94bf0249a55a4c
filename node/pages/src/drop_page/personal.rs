//! The parts of a drop's page that depend on the visitor, rendered from one [`Standing`](super::Standing).

use askama::Template;

use super::standing::StandingLine;
use super::statement_band::StatementBand;
use super::{CartBar, ItemView, Listing, Panel, Visitor};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::Feedback;
use crate::views::drop_view::{DropView, render};

/// HTML for three places of the page.
#[derive(Default)]
pub struct PersonalHtml {
    pub statement: String,
    pub reminder: String,
    pub panel: String,
}

/// The button in the head of a grid that is still to open. Other pages have it in the dock.
#[derive(Template)]
#[template(path = "drop/reminder.html")]
struct Reminder<'a> {
    frame: Frame,
    listing: &'a Listing,
    visitor: &'a Visitor,
}

#[derive(Template)]
#[template(ext = "html", source = "{{ bar }}{{ line }}{{ statement }}")]
struct CartUpdate<'a> {
    bar: &'a CartBar<'a>,
    line: StandingLine<'a>,
    statement: StatementBand<'a>,
}

impl PersonalHtml {
    pub fn new(
        context: &RequestContext,
        listing: &Listing,
        item: Option<&ItemView>,
        visitor: &Visitor,
        feedback: &Feedback,
        cart: &CartBar,
    ) -> Self {
        let panel = Panel::new(context, listing, item, visitor, feedback, cart);
        let dock = &panel.dock;
        let mut html = PersonalHtml { panel: render(&panel), ..PersonalHtml::default() };

        // Somebody who opens one item of a grid wants to see that item.
        let is_whole_drop = item.is_none_or(|item| item.grid_url.is_none());
        let has_statement = context.account().is_some() || (dock.is_on_grid && dock.outside.is_some());
        if is_whole_drop && has_statement {
            html.statement = render(&StatementBand::new(context, listing, &dock.drop, visitor, &dock.standing, cart));
        }
        if dock.is_on_grid && dock.offers_notification && !dock.drop.is_room_open() {
            html.reminder = render(&Reminder { frame: context.frame(), listing, visitor });
        }
        html
    }
}

/// The parts that `cart.js` replaces after a click.
pub fn cart_update(
    context: &RequestContext,
    listing: &Listing,
    visitor: &Visitor,
    status: http::StatusCode,
    feedback: &Feedback,
) -> Result<Page, PageError> {
    let bar = CartBar::new(context, listing, visitor, feedback, feedback.choice.sku.as_deref());
    let view = DropView::new(&listing.drop, context.now());
    let standing = visitor.standing(&listing.drop, context.now());
    let update = CartUpdate {
        bar: &bar,
        line: standing.line(context, &listing.drop.id, listing.has_items()),
        statement: StatementBand::new(context, listing, &view, visitor, &standing, &bar),
    };
    Page::render_with_status(status, &update)
}
