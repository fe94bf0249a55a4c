//! The top of a drop's page for somebody who takes part in it, or has yet to join: the verdict and the picks.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_pages_interface::statement::Statement;
use livedrop_proto::rest::entries::PICKS_MAX;

use super::pick_list::PickList;
use super::public_part::pickup_hours;
use super::sale::sale_kind;
use super::standing::Verdict;
use super::{CartBar, Listing, Standing, Visitor};
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::DropView;

#[derive(Template)]
#[template(path = "drop/statement.html")]
pub struct StatementBand<'a> {
    listing: &'a Listing,
    is_grid: bool,
    /// How to join from the grid. It is also there for an entrant, who may leave on another device.
    outside: Option<Statement>,
    is_room_open: bool,
    pickup_hours: Option<String>,
    verdict: Verdict<'a>,
    picks: Option<&'a PickList>,
}

impl HtmlSafe for StatementBand<'_> {}

impl<'a> StatementBand<'a> {
    pub fn new(
        context: &RequestContext,
        listing: &'a Listing,
        view: &DropView,
        visitor: &Visitor,
        standing: &'a Standing,
        cart: &'a CartBar<'a>,
    ) -> Self {
        let is_grid = cart.is_on_grid;
        StatementBand {
            listing,
            is_grid,
            outside: if is_grid { outside(listing, view, visitor) } else { None },
            is_room_open: view.is_room_open(),
            pickup_hours: if view.is_room_open() { pickup_hours(listing, context.now()) } else { None },
            verdict: standing.verdict(context, &listing.drop.id),
            picks: cart.pick_list.as_ref(),
        }
    }

    fn most_picks(&self) -> usize {
        self.listing.items.len().min(PICKS_MAX)
    }
}

/// What a visitor without picks is told, if they can join now or later.
pub fn outside(listing: &Listing, view: &DropView, visitor: &Visitor) -> Option<Statement> {
    let takes_entries = view.awaited_room().is_some() || view.awaited_draw().is_some();
    if !takes_entries || visitor.is_creator || visitor.allowance.has_access == Some(false) {
        return None;
    }
    Statement::outside(sale_kind(&listing.drop))
}
