//! The personal part of a drop's page: where the visitor stands, and what they can do.
//!
//! It has the actions for every status of the drop. The class of the status element selects the visible ones, so when a
//! drop opens or sells out, one small update is enough and what was typed stays.

use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::waitlist::WaitlistPlace;

use super::purchase_form::PurchaseForm;
use super::{ItemView, Listing, RoomFragment, RoomStanding, Visitor, items};
use crate::draw_result::position_in_line;
use crate::drop_view::DropView;
use crate::engine::UnpaidOrder;
use crate::format;
use crate::html::{HtmlText, t};
use crate::layout::Frame;
use crate::request_context::RequestContext;
use crate::shop::feedback::Feedback;

/// An offer to an unconfirmed address lasts as long as a hold, or this long if that is more.
const OFFER_MIN_S: u32 = 600;

#[derive(Template)]
#[template(path = "drop/panel.html")]
pub struct Panel<'a> {
    frame: Frame,
    listing: &'a Listing,
    drop: DropView,
    visitor: &'a Visitor,
    feedback: &'a Feedback,
    hold: Option<Hold>,
    /// For everybody who is signed in, if the drop has a waiting room: they may join on another device.
    room: Option<RoomStanding>,
    /// How long an offer lasts at most while the waiter's address is unconfirmed, if that is less than usual.
    short_offer_minutes: Option<u32>,
    /// The place on the waitlist or the result of the draw.
    standing: Option<Standing>,
    /// The item that the visitor waits for, if the drop has several.
    awaited: Option<String>,
    /// The item or size that the visitor has entered the draw for, if there is a choice.
    entered: Option<String>,
    form: Option<PurchaseForm<'a>>,
    asks_for_email: bool,
    has_access_code: bool,
}

impl HtmlSafe for Panel<'_> {}

/// Units that are reserved until the visitor pays.
struct Hold {
    headline: HtmlText,
    deadline: HtmlText,
    checkout_url: String,
}

struct Standing {
    headline: HtmlText,
    explanation: HtmlText,
    is_waiting: bool,
}

impl<'a> Panel<'a> {
    pub fn new(
        context: &RequestContext,
        listing: &'a Listing,
        item: Option<&ItemView>,
        visitor: &'a Visitor,
        feedback: &'a Feedback,
    ) -> Self {
        let drop = DropView::new(&listing.drop, context.now());
        let is_grid = listing.has_items() && item.is_none();
        let has_form = drop.is_open() && !visitor.awaits_draw() && (!is_grid || feedback.code.is_some());
        let label = |sku: &str| listing.items.iter().find(|item| item.sku == sku).map(items::label);
        // The cart bar shows an order, but not that it is an offer.
        let hold = visitor.unpaid_order.as_ref().filter(|order| !listing.has_items() || is_offer(visitor, order));
        let has_room = listing.drop.waiting_room.is_some() && context.account().is_some();
        let room = has_room.then(|| visitor.room_standing(&listing.drop));
        let hold = hold.filter(|order| room.as_ref().and_then(RoomStanding::order_id) != Some(&order.id));
        let frame = context.frame();
        let entry = visitor.entry.as_ref().filter(|_| drop.has_sizes());
        let has_access_code = listing.drop.access.as_ref().is_some_and(|access| access.code);
        Panel {
            short_offer_minutes: short_offer_minutes(&listing.drop).filter(|_| frame.has_unconfirmed_address()),
            frame,
            room,
            listing,
            visitor,
            feedback,
            hold: hold.map(|order| Hold::new(context, visitor, order)),
            standing: Standing::new(&drop, visitor),
            awaited: visitor.waiting.as_ref().and_then(|place| label(&place.sku)),
            entered: entry.map(|entry| label(&entry.sku).unwrap_or_else(|| entry.sku.clone())),
            form: has_form.then(|| PurchaseForm::new(context, listing, item, &drop, visitor, feedback)),
            asks_for_email: context.account().is_none() && context.offers_guests(),
            has_access_code: has_access_code && !visitor.is_creator && feedback.code.is_none(),
            drop,
        }
    }

    fn room_html(&self) -> Option<RoomFragment<'_>> {
        Some(RoomFragment::new(&self.frame, &self.drop.id, self.room.as_ref()?))
    }
}

fn short_offer_minutes(drop: &Drop) -> Option<u32> {
    let seconds = drop.hold_seconds.max(OFFER_MIN_S);
    drop.offer_seconds.is_some_and(|usual| usual > seconds).then(|| seconds.div_ceil(60))
}

impl Hold {
    fn new(context: &RequestContext, visitor: &Visitor, order: &UnpaidOrder) -> Self {
        let headline = match (is_offer(visitor, order), &visitor.entry) {
            (true, Some(_)) => t("drop-won"),
            (true, None) => t("shop-your-turn"),
            (false, _) => t("drop-in-checkout").with("count", order.quantity),
        };
        Hold { headline, deadline: deadline(context, order), checkout_url: format!("/orders/{}", order.id) }
    }
}

fn is_offer(visitor: &Visitor, order: &UnpaidOrder) -> bool {
    visitor.waiting.as_ref().is_some_and(|place| place.order_id.as_ref() == Some(&order.id))
}

/// How long an order is held.
pub fn deadline(context: &RequestContext, order: &UnpaidOrder) -> HtmlText {
    deadline_at(context.now(), &order.hold_expires_at)
}

pub fn deadline_at(now: Timestamp, until: &str) -> HtmlText {
    match format::deadline(now, until) {
        Some(date) => t("drop-held-until").with("time", format::near_as(until, &date)),
        None => t("drop-held-for").with("time", format::timer(until, format::countdown(now, until))),
    }
}

impl Standing {
    fn new(drop: &DropView, visitor: &Visitor) -> Option<Self> {
        let drawn_as = visitor.entry.as_ref().and_then(|entry| entry.place);
        let (headline, explanation) = match (&visitor.waiting, drawn_as) {
            // The hold says it.
            (Some(WaitlistPlace { order_id: Some(_), .. }), _) => return None,
            (Some(place), Some(_)) if has_units_to_offer(drop, place) => {
                (t("drop-draw-over"), t("drop-offers-pending"))
            }
            (Some(place), Some(_)) => match position_in_line(place) {
                Some(position) => (t("drop-lost-in-line").with("place", position), t("drop-moves-up")),
                None => (t("drop-lost"), t("drop-moves-up")),
            },
            (Some(place), None) => match position_in_line(place) {
                Some(position) => (t("drop-waiting-as").with("place", position), t("drop-at-your-turn")),
                None => (t("drop-waiting"), t("drop-at-your-turn")),
            },
            (None, Some(place)) => (t("drop-draw-over"), t("drop-was-drawn").with("place", format::ordinal(place))),
            (None, None) => return None,
        };
        Some(Standing { headline, explanation, is_waiting: visitor.waiting.is_some() })
    }
}

/// Offers take a moment after a large draw, and wait while a drop is paused. Until then an entrant has not lost.
fn has_units_to_offer(drop: &DropView, place: &WaitlistPlace) -> bool {
    drop.items.iter().any(|item| item.sku == place.sku && item.held + item.sold < item.stock)
}
