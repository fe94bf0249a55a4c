//! The part of a drop's page that is always in view: the result of the last action, where the visitor stands, and the
//! countdown, which becomes the button.

use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use livedrop_proto::rest::drops::DropAccess;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::waitlist::WaitlistPlace;
use livedrop_texts::Value;

use super::buttons::Button;
use super::code_form::CodeForm;
use super::{CartBar, ItemView, Listing, RoomFragment, RoomStanding, Visitor, items};
use crate::engine::UnpaidOrder;
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::render::layout::Frame;
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::Feedback;
use crate::views::draw_result::position_in_line;
use crate::views::drop_view::DropView;

/// An offer to an unconfirmed address lasts as long as a hold, or this long if that is more.
const OFFER_MIN_S: u32 = 600;

#[derive(Template)]
#[template(path = "drop/dock.html")]
pub struct Dock<'a> {
    frame: Frame,
    listing: &'a Listing,
    pub drop: DropView,
    visitor: &'a Visitor,
    feedback: &'a Feedback,
    cart: Option<&'a CartBar<'a>>,
    code_form: Option<CodeForm<'a>>,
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
    refresh_after_s: Option<i64>,
    /// Who may buy, if that is not everybody and the visitor is not known to be among them.
    restriction: Option<HtmlText>,
    /// Whether the visitor is known to have the early access that the drop needs.
    has_access: bool,
    /// Whether the visitor is known to lack it.
    pub is_locked_out: bool,
    pub asks_for_access_code: bool,
    /// Another drop of the product, in which some can buy already.
    early_access: Option<HtmlText>,
    /// Whether to offer a notification of the opening, or to say how it will come.
    pub offers_notification: bool,
    pub buttons: Vec<Button>,
    /// Whether the form can be filled in before the opening.
    pub can_prepare: bool,
}

impl HtmlSafe for Dock<'_> {}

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

impl<'a> Dock<'a> {
    /// It has no buttons yet.
    pub fn new(
        context: &RequestContext,
        listing: &'a Listing,
        item: Option<&ItemView>,
        visitor: &'a Visitor,
        feedback: &'a Feedback,
        cart: Option<&'a CartBar<'a>>,
    ) -> Self {
        let drop = DropView::new(&listing.drop, context.now());
        let is_signed_in = context.account().is_some();
        let label = |sku: &str| listing.items.iter().find(|item| item.sku == sku).map(items::label);
        // The cart bar shows an order, but not that it is an offer.
        let hold = visitor.unpaid_order.as_ref().filter(|order| !listing.has_items() || is_offer(visitor, order));
        let has_room = listing.drop.waiting_room.is_some() && is_signed_in;
        let room = has_room.then(|| visitor.room_standing(&listing.drop));
        let hold = hold.filter(|order| room.as_ref().and_then(RoomStanding::order_id) != Some(&order.id));
        let frame = context.frame();
        let entry = visitor.entry.as_ref().filter(|_| drop.has_sizes());
        let access = listing.drop.access.as_ref().filter(|_| drop.is_open() && feedback.code.is_none());
        let is_admitted = visitor.allowance.has_access == Some(true);
        let is_refused = visitor.allowance.has_access == Some(false);
        let needed = access.filter(|_| !is_admitted && !visitor.is_creator);
        let early_access = listing.early_access.as_ref();
        Dock {
            short_offer_minutes: short_offer_minutes(&listing.drop).filter(|_| frame.has_unconfirmed_address()),
            frame,
            room,
            listing,
            visitor,
            feedback,
            cart,
            code_form: CodeForm::new(context, &drop.id, item, feedback),
            hold: hold.map(|order| Hold::new(context, visitor, order)),
            standing: Standing::new(&drop, visitor),
            awaited: visitor.waiting.as_ref().and_then(|place| label(&place.sku)),
            entered: entry.map(|entry| label(&entry.sku).unwrap_or_else(|| entry.sku.clone())),
            refresh_after_s: visitor.refresh_after_s(context.now()),
            restriction: access.filter(|_| !is_admitted).map(|access| who_may_buy("drop-only-for", listing, access)),
            has_access: access.is_some() && is_admitted,
            // A stranger may turn out to be a follower.
            is_locked_out: needed.is_some_and(|access| is_refused || access.followers_since.is_none()),
            asks_for_access_code: needed.is_some_and(|access| access.code),
            early_access: early_access
                .map(|(id, access)| who_may_buy("drop-early-access", listing, access).with("drop", id)),
            offers_notification: drop.class() == "upcoming" && !visitor.is_creator && feedback.code.is_none(),
            buttons: Vec::new(),
            can_prepare: false,
            drop,
        }
    }

    fn room_html(&self) -> Option<RoomFragment<'_>> {
        Some(RoomFragment::new(&self.frame, &self.drop.id, self.room.as_ref()?))
    }

    /// The cart bar says it for a drop with items, since a press there can change it.
    fn is_at_limit(&self) -> bool {
        self.cart.is_none() && self.drop.is_open() && self.visitor.is_at_limit(None)
    }
}

fn who_may_buy(sentence: &'static str, listing: &Listing, access: &DropAccess) -> HtmlText {
    let who = match (&access.followers_since, access.code) {
        (None, _) => "code",
        (Some(_), false) => "followers",
        (Some(_), true) => "both",
    };
    let since = access.followers_since.as_deref();
    let since = since.map(|at| format!("<time data-local datetime=\"{at}\">{}</time>", format::date(at)));
    let sentence = t(sentence).with("who", who).with("creator", listing.creator_name());
    sentence.with("since", Value::Html(since.unwrap_or_default()))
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
