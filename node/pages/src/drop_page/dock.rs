//! The part of a drop's page that is always in view: the result of the last action, where the visitor stands, and the
//! timer with the main button.

use askama::Template;
use askama::filters::{HtmlSafe, Safe};
use jiff::Timestamp;
use livedrop_bridge::statement::Statement;
use livedrop_proto::rest::drops::DropAccess;
use livedrop_proto::rest::models::Drop;
use livedrop_texts::Value;

use super::buttons::Button;
use super::code_form::CodeForm;
use super::{CartBar, ItemView, Listing, Standing, Visitor, statement_band};
use crate::engine::UnpaidOrder;
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::render::layout::Frame;
use crate::render::stencil::Slot;
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::Feedback;
use crate::views::drop_view::{DropView, render};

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
    /// HTML, for everybody who is signed in: they may join on another device.
    standing_line: Option<String>,
    pub standing: Standing,
    /// For a visitor who has yet to join the waiting room or to enter the draw.
    pub outside: Option<Statement>,
    pub is_on_grid: bool,
    /// How long an offer lasts at most while the waiter's address is unconfirmed, if that is less than usual.
    short_offer_minutes: Option<u32>,
    refresh_after_s: Option<String>,
    /// Who may buy, if that is not everybody and the visitor is not known to be among them.
    restriction: Option<HtmlText>,
    /// Whether the visitor is known to have the early access that the drop needs.
    has_access: bool,
    /// Whether the visitor is known to lack it.
    pub is_locked_out: bool,
    pub asks_for_access_code: bool,
    /// Whether the code also needs the email address, whose field is elsewhere on the page.
    unlocks_with_email: bool,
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
    deadline: Safe<String>,
    checkout_url: String,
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
        let standing = visitor.standing(&listing.drop, context.now());
        let offer_id = standing.order_id();
        // The cart bar shows the orders of a drop with items.
        let hold = visitor.unpaid_orders.iter().find(|order| cart.is_none() && offer_id != Some(order.id.as_str()));
        let frame = context.frame();
        let access = listing.drop.access.as_ref().filter(|_| drop.is_open() && feedback.code.is_none());
        let is_admitted = visitor.allowance.has_access == Some(true);
        let is_refused = visitor.allowance.has_access == Some(false);
        let needed = access.filter(|_| !is_admitted && !visitor.is_creator);
        let early_access = listing.early_access.as_ref();
        let refresh_after_s = visitor.refresh_after_s(context.now());

        // A winner has to pay first, and is not distracted by advice about a later turn.
        let advises_confirmation = frame.has_unconfirmed_address() && offer_id.is_none();
        Dock {
            short_offer_minutes: if advises_confirmation { short_offer_minutes(&listing.drop) } else { None },
            frame,
            listing,
            visitor,
            feedback,
            cart,
            code_form: CodeForm::new(context, &drop.id, item, feedback),
            hold: hold.map(|order| Hold::new(context, order)),
            standing_line: is_signed_in.then(|| render(&standing.line(context, &drop.id, cart.is_some()))),
            standing,
            outside: statement_band::outside(listing, &drop, visitor),
            is_on_grid: listing.has_items() && item.is_none(),
            refresh_after_s: refresh_after_s
                .map(|seconds| context.personal(Slot::RefreshAfterS, || seconds.to_string())),
            restriction: access.filter(|_| !is_admitted).map(|access| who_may_buy("drop-only-for", listing, access)),
            has_access: access.is_some() && is_admitted,
            // A stranger may turn out to be a follower.
            is_locked_out: needed.is_some_and(|access| is_refused || access.followers_since.is_none()),
            asks_for_access_code: needed.is_some_and(|access| access.code),
            unlocks_with_email: !is_signed_in && context.offers_guests(),
            early_access: early_access
                .map(|(id, access)| who_may_buy("drop-early-access", listing, access).with("drop", id)),
            offers_notification: drop.class() == "upcoming" && !visitor.is_creator && feedback.code.is_none(),
            buttons: Vec::new(),
            can_prepare: false,
            drop,
        }
    }

    /// A grid has the button in its head.
    fn has_follow_button(&self) -> bool {
        let is_known = self.visitor.notified_by.is_some() || self.visitor.has_pending_entry();
        self.offers_notification && !is_known && !self.is_on_grid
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
    fn new(context: &RequestContext, order: &UnpaidOrder) -> Self {
        let headline = t("drop-in-checkout").with("count", order.quantity);
        let deadline = Safe(context.personal(Slot::HoldDeadline, || deadline(context, order).to_string()));
        let order_id = context.personal(Slot::HeldOrderId, || order.id.clone());
        Hold { headline, deadline, checkout_url: format!("/orders/{order_id}") }
    }
}

/// How long an order is held.
pub fn deadline(context: &RequestContext, order: &UnpaidOrder) -> HtmlText {
    deadline_at(context.now(), &order.hold_expires_at)
}

pub fn deadline_at(now: Timestamp, until: &str) -> HtmlText {
    match format::deadline(now, until) {
        Some(date) => t("drop-held-until").with("time", format::near_as(until, &date)),
        None => t("drop-held-for").with("time", format::time_left(now, until)),
    }
}
