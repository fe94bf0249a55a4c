//! The buttons of the purchase form, for every status of the drop. They reserve, enter the draw or join the waitlist.

use livedrop_proto::rest::models::Drop;

use super::purchase_form::{PLACE_MAX, most_units};
use super::{ItemView, Listing, Visitor};
use crate::render::html::{HtmlText, t};
use crate::serving::request_context::RequestContext;
use crate::shop::actions::needs_confirmed_email;
use crate::shop::feedback::Action;
use crate::text;
use crate::views::drop_view::DropView;

#[derive(Default)]
pub struct Buttons {
    /// In the dock, where one at most is visible. That of the current status comes first, for the Enter key.
    pub main: Vec<Button>,
    /// Below the form.
    pub aside: Vec<Button>,
}

pub struct Button {
    /// The CSS classes of the statuses in which it is visible.
    pub statuses: &'static str,
    pub url: String,
    pub label: HtmlText,
    pub is_secondary: bool,
    pub note: String,
}

impl Buttons {
    /// `has_fields`: whether the form has anything to fill in.
    pub fn new(
        context: &RequestContext,
        listing: &Listing,
        item: Option<&ItemView>,
        view: &DropView,
        visitor: &Visitor,
        has_fields: bool,
    ) -> Self {
        let drop = item.map_or(&listing.drop, |item| &item.drop);
        let button = |statuses, action: Action, label, note| Button {
            statuses,
            url: action.url(&drop.id),
            label: t(label),
            is_secondary: !visitor.unpaid_orders.is_empty(),
            note,
        };
        let note = |id: &'static str| crate::t(id).to_owned();
        let (action, label) = if drop.has_cart() { (Action::Cart, "cart-add") } else { (Action::Buy, "drop-reserve") };
        let mut main = vec![button("live in-stock", action, label, terms(drop))];
        let mut aside = Vec::new();
        let has_options = listing.drop.items.len() > 1;
        let is_picked = item.is_some_and(|item| drop.items.len() == 1 && visitor.has_picked(item.index));
        let has_waitlist = drop.items.iter().any(|item| listing.is_waitlist_open(&item.sku));
        if has_waitlist && visitor.can_wait(&listing.drop) && !is_picked {
            let mut note = note("drop-wait-order");
            if most_units(drop, view) > PLACE_MAX {
                note = format!("{note} {}", text("drop-wait-most").with("count", PLACE_MAX));
            }
            if (visitor.is_on_waitlist() || visitor.has_pending_entry()) && !view.has_items {
                aside.push(button("sold-out waitlist", Action::Wait, "picks-add", note));
            } else {
                main.push(button("sold-out waitlist", Action::Wait, "drop-wait", note));
            }
        }
        let enter = |statuses, label, why| button(statuses, Action::Enter, label, note(why));
        if visitor.has_pending_entry() {
            // An entry in the waiting room can still be changed when the drop is postponed.
            let statuses = if drop.draw.is_some() { "entering" } else { "upcoming" };
            if drop.draw.is_some() {
                // After the draw, the button of an open page leads to the result.
                main.clear();
            }
            if view.has_items && !is_picked {
                main.push(enter(statuses, "picks-add", "picks-change-note"));
            } else if has_options && !view.has_items {
                aside.push(enter(statuses, "picks-add", "picks-change-note"));
            } else if has_fields {
                aside.push(enter(statuses, "picks-change", "picks-change-note"));
            }
        } else if drop.draw.is_some() {
            let price = item.map_or_else(|| view.price_text(), |item| item.price.clone());
            let note = text("drop-pay-if-drawn").with("price", price).to_string();
            main.push(button("entering", Action::Enter, "drop-enter", note));
        } else if view.awaited_room().is_some() {
            main.push(enter("entering", "room-page-join", "room-page-join-note"));
        }
        let is_confirmed = context.account().is_some_and(|account| account.email_verified_at.is_some());
        let is_guest = context.account().is_none_or(|account| account.is_guest());
        let needs_confirmation = needs_confirmed_email(drop) || (view.room.is_some() && is_guest);
        if view.class() == "upcoming" && needs_confirmation && context.offers_guests() && !is_confirmed {
            aside.push(button("upcoming early", Action::Verify, "drop-verify", note("drop-verify-why")));
        }
        let status = if view.is_room_open() { "entering" } else { view.class() };
        main.sort_by_key(|button| button.statuses != view.class() && !button.statuses.starts_with(status));
        Buttons { main, aside }
    }
}

/// The limit, and the time to pay.
fn terms(drop: &Drop) -> String {
    let product_limit = drop.item_details.iter().find_map(|item| item.product_limit);
    let minutes = text("drop-minutes").with("minutes", drop.hold_seconds.div_ceil(60).to_string());
    match product_limit.unwrap_or(drop.per_customer_limit) {
        0 => minutes.to_string(),
        limit => format!("{} · {minutes}", text("drop-limit").with("limit", limit.to_string())),
    }
}
