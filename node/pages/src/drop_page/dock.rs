//! The part of a drop's page that is always in view: the result of the last action, where the visitor stands, and the
//! timer with the main button.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_pages_interface::statement::Statement;
use livedrop_proto::rest::drops::DropAccess;
use livedrop_proto::rest::models::Drop;
use livedrop_translations::Value;

use super::controls::Controls;
use super::{CartBar, ItemView, Listing, Standing, Visitor, statement_band};
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::render::layout::Frame;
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
    cart: &'a CartBar<'a>,
    /// Absent on a grid, and once the drop is over.
    pub controls: Option<Controls<'a>>,
    /// HTML, for everybody who is signed in: they may join on another device.
    standing_line: Option<String>,
    pub standing: Standing,
    /// For a visitor who has yet to join the waiting room or to enter the draw.
    pub outside: Option<Statement>,
    pub is_on_grid: bool,
    /// How long an offer lasts at most while the waiter's address is unconfirmed, if that is less than usual.
    short_offer_minutes: Option<u32>,
    refresh_after_s: Option<i64>,
    /// Who may buy, if that is not everybody and the visitor is not known to be among them.
    restriction: Option<HtmlText>,
    /// Whether the visitor is known to have the early access that the drop needs.
    has_access: bool,
    /// Whether the visitor is known to lack it.
    is_locked_out: bool,
    asks_for_access_code: bool,
    /// Another drop of the product, in which some can buy already.
    early_access: Option<HtmlText>,
    /// Whether to offer a notification of the opening, or to say how it will come.
    pub offers_notification: bool,
}

impl HtmlSafe for Dock<'_> {}

impl<'a> Dock<'a> {
    pub fn new(
        context: &RequestContext,
        listing: &'a Listing,
        item: Option<&ItemView>,
        visitor: &'a Visitor,
        feedback: &'a Feedback,
        cart: &'a CartBar<'a>,
    ) -> Self {
        let drop = DropView::new(&listing.drop, context.now());
        let is_signed_in = context.account().is_some();
        let standing = visitor.standing(&listing.drop, context.now());
        let offer_id = standing.order_id();
        let mut controls = None;
        if drop.is_open() && !cart.is_on_grid {
            controls = Controls::new(listing, item, &drop, visitor, &feedback.choice, cart);
        }

        let frame = context.frame();
        let shows_access = drop.is_open() && !cart.has_question();
        let access = if shows_access { listing.drop.access.as_ref() } else { None };
        let is_admitted = visitor.allowance.has_access == Some(true);
        let is_refused = visitor.allowance.has_access == Some(false);
        let needed = access.filter(|_| !is_admitted && !visitor.is_creator);
        let early_access = listing.early_access.as_ref();

        // A winner has to pay first, and is not distracted by advice about a later turn.
        let advises_confirmation = frame.has_unconfirmed_address() && offer_id.is_none();
        Dock {
            short_offer_minutes: if advises_confirmation { short_offer_minutes(&listing.drop) } else { None },
            frame,
            listing,
            visitor,
            feedback,
            cart,
            controls,
            standing_line: is_signed_in.then(|| render(&standing.line(context, &drop.id, listing.has_items()))),
            standing,
            outside: statement_band::outside(listing, &drop, visitor),
            is_on_grid: cart.is_on_grid,
            refresh_after_s: visitor.refresh_after_s(context.now()),
            restriction: access.filter(|_| !is_admitted).map(|access| who_may_buy("drop-only-for", listing, access)),
            has_access: access.is_some() && is_admitted,
            // A stranger may turn out to be a follower.
            is_locked_out: needed.is_some_and(|access| is_refused || access.followers_since.is_none()),
            asks_for_access_code: needed.is_some_and(|access| access.code),
            early_access: early_access
                .map(|(id, access)| who_may_buy("drop-early-access", listing, access).with("drop", id)),
            offers_notification: drop.class() == "upcoming" && !visitor.is_creator,
            drop,
        }
    }

    /// A grid has the button in its head.
    fn has_follow_button(&self) -> bool {
        let is_known = self.visitor.notified_by.is_some() || self.visitor.has_pending_entry();
        self.offers_notification && !is_known && !self.is_on_grid
    }
}

fn who_may_buy(sentence: &'static str, listing: &Listing, access: &DropAccess) -> HtmlText {
    let who = match (&access.followers_since, access.code) {
        (None, _) => "code",
        (Some(_), false) => "followers",
        (Some(_), true) => "both",
    };
    let since = access.followers_since.as_ref();
    let since = since.map(|at| format!("<time data-local datetime=\"{at}\">{}</time>", format::date(at)));
    let sentence = t(sentence).with("who", who).with("creator", listing.creator_name());
    sentence.with("since", Value::Html(since.unwrap_or_default()))
}

fn short_offer_minutes(drop: &Drop) -> Option<u32> {
    let seconds = drop.hold_seconds.max(OFFER_MIN_S);
    drop.offer_seconds.is_some_and(|usual| usual > seconds).then(|| seconds.div_ceil(60))
}
