//! The one form for size, quantity and email address. Its buttons reserve, enter the draw or join the waitlist.

use askama::Template;
use askama::filters::{HtmlSafe, Safe};
use livedrop_proto::rest::models::Drop;

use super::{ItemView, Listing, Visitor};
use crate::drop_view::DropView;
use crate::html::{HtmlText, t};
use crate::request_context::{RequestContext, random_token};
use crate::shop::actions::needs_confirmed_email;
use crate::shop::feedback::{Action, Feedback};
use crate::text;

/// The most units that the API accepts for an order, and for a place on a waitlist or in a draw.
const ORDER_MAX: u32 = 1_000;
pub const PLACE_MAX: u32 = 10;
/// Up to so many, the quantity is selected from a list. Longer lists are awkward on a phone, so it is typed.
const LIST_MAX: u32 = 20;

#[derive(Template)]
#[template(path = "drop/purchase_form.html")]
pub struct PurchaseForm<'a> {
    feedback: &'a Feedback,
    url: String,
    sizes: Option<Safe<String>>,
    /// `None` if there is no choice.
    quantity: Option<Quantity>,
    asks_for_email: bool,
    buttons: Vec<Button>,
    /// Whether to say that the form can be filled in before the opening.
    can_prepare: bool,
    /// A visitor who is in line sees the form only while other sizes are on sale, or their entry can be changed.
    is_waiting: bool,
    /// The drop's page with the same choice.
    restart_url: String,
    is_signed_in: bool,
    /// A demo sends no email, so its visitors read the code on a page.
    has_outbox: bool,
    hidden: Vec<(&'static str, String)>,
}

impl HtmlSafe for PurchaseForm<'_> {}

struct Quantity {
    chosen: u32,
    most: u32,
}

impl Quantity {
    /// The quantities to choose from, and whether each is selected; empty if it is typed.
    fn options(&self) -> Vec<(u32, bool)> {
        let last = if self.most <= LIST_MAX { self.most } else { 0 };
        (1..=last).map(|quantity| (quantity, quantity == self.chosen)).collect()
    }
}

/// The most units that one press can ask for. Stock counts rather than what is left, which changes while the page is open.
fn most_units(drop: &Drop, view: &DropView) -> u32 {
    let takes_places = match view.class() {
        "upcoming" | "entering" => drop.draw.is_some() || drop.waiting_room.is_some(),
        status => status == "sold-out",
    };
    let stock = drop.items.iter().map(|item| u32::try_from(item.stock).unwrap_or(u32::MAX)).max().unwrap_or(1);
    let limit = if drop.per_customer_limit == 0 { u32::MAX } else { drop.per_customer_limit };
    let product_limit = drop.item_details.iter().filter_map(|item| item.product_limit).min().unwrap_or(u32::MAX);
    limit.min(product_limit).min(stock).min(if takes_places { PLACE_MAX } else { ORDER_MAX })
}

struct Button {
    /// The CSS classes of the statuses in which it is visible.
    statuses: &'static str,
    url: String,
    label: HtmlText,
    is_secondary: bool,
    note: String,
}

impl<'a> PurchaseForm<'a> {
    pub fn new(
        context: &RequestContext,
        listing: &Listing,
        item: Option<&ItemView>,
        view: &DropView,
        visitor: &Visitor,
        feedback: &'a Feedback,
    ) -> Self {
        let drop = item.map_or(&listing.drop, |item| &item.drop);
        let action = feedback.code.as_ref().map_or(Action::Buy, |step| step.action);
        let has_choice = action != Action::Unlock;
        let most = most_units(drop, view);
        let entry = visitor.pending_entry();
        let chosen = feedback.choice.quantity.or(entry.map(|entry| entry.quantity)).unwrap_or(1).clamp(1, most.max(1));
        let quantity = (most > 1 && has_choice && !visitor.is_creator).then_some(Quantity { chosen, most });
        let entered = entry.and_then(|entry| listing.drop.items.get(*entry.choices.first()?));
        let selected = feedback.choice.sku.as_deref().or(entered.map(|item| item.sku.as_str()));
        let sizes = match item {
            _ if !has_choice => None,
            Some(item) => Some(Safe(item.options_html(listing, selected))),
            None => (view.has_sizes() && !view.has_items).then(|| Safe(view.sizes_html(selected))),
        };
        let is_signed_in = context.account().is_some();
        let asks_for_email = !is_signed_in && context.offers_guests() && feedback.code.is_none();
        let mut hidden = hidden_fields(context, feedback);
        if quantity.is_none() {
            hidden.push(("quantity", "1".to_owned()));
        }
        hidden.extend(item.map(|item| ("shown", item.sku.clone())));
        let price = item.map_or_else(|| view.price_text(), |item| item.price.clone());
        let has_fields =
            (sizes.is_some() && (item.is_none() || drop.items.len() > 1)) || asks_for_email || quantity.is_some();
        let mut buttons = if visitor.is_creator { Vec::new() } else { buttons(context, drop, view, visitor, &price) };
        if let Some(button) = room_button(drop, view, visitor, has_fields) {
            buttons.insert(if view.is_room_open() || entry.is_some() { 0 } else { buttons.len() }, button);
        }
        PurchaseForm {
            feedback,
            url: action.url(&drop.id),
            sizes,
            quantity,
            asks_for_email,
            can_prepare: has_fields && !visitor.is_creator && view.class() == "upcoming" && view.room.is_none(),
            buttons,
            is_waiting: visitor.is_in_line() && feedback.code.is_none(),
            restart_url: feedback.choice.url(&drop.id),
            is_signed_in,
            has_outbox: context.has_outbox(),
            hidden,
        }
    }
}

/// A page that a stranger has only opened has no token and no key, so that caches can share it.
/// `drop.js` makes the key.
pub fn hidden_fields(context: &RequestContext, feedback: &Feedback) -> Vec<(&'static str, String)> {
    if context.account().is_none() && !context.is_form() {
        return vec![("key", String::new())];
    }
    let mut fields = vec![
        ("form_token", context.csrf_token().to_owned()),
        ("press", random_token()),
        ("key", feedback.key.clone().unwrap_or_else(random_token)),
    ];
    if let Some(step) = &feedback.code {
        fields.push(("email", feedback.email.clone()));
        fields.extend(step.hidden.iter().cloned());
    }
    fields
}

/// Joins the waiting room, or changes the entry. That stays possible when a drop is postponed.
fn room_button(drop: &Drop, view: &DropView, visitor: &Visitor, has_fields: bool) -> Option<Button> {
    view.awaited_room().filter(|_| !visitor.is_creator)?;
    let (statuses, label, note) = match visitor.pending_entry() {
        None => ("entering", "room-page-join", "room-page-join-note"),
        Some(_) if view.has_items => ("upcoming", "room-page-add", "room-page-change-note"),
        Some(_) if has_fields => ("upcoming", "room-page-change", "room-page-change-note"),
        Some(_) => return None,
    };
    Some(Button {
        statuses,
        url: Action::Enter.url(&drop.id),
        label: t(label),
        is_secondary: visitor.pending_entry().is_some() && !view.has_items,
        note: crate::t(note).to_owned(),
    })
}

/// The button of the current status comes first, since the Enter key presses the first one.
fn buttons(context: &RequestContext, drop: &Drop, view: &DropView, visitor: &Visitor, price: &str) -> Vec<Button> {
    let button = |statuses, action: Action, label, note| Button {
        statuses,
        url: action.url(&drop.id),
        label: t(label),
        is_secondary: action == Action::Verify || visitor.unpaid_order.is_some(),
        note,
    };
    let product_limit = drop.item_details.iter().find_map(|item| item.product_limit);
    let limit = match product_limit.unwrap_or(drop.per_customer_limit) {
        0 => String::new(),
        limit => format!("{} · ", text("drop-limit").with("limit", limit.to_string())),
    };
    let minutes = text("drop-minutes").with("minutes", drop.hold_seconds.div_ceil(60).to_string());
    let (action, label) = if drop.has_cart() { (Action::Cart, "cart-add") } else { (Action::Buy, "drop-reserve") };
    let mut buttons = vec![button("live in-stock", action, label, format!("{limit}{minutes}"))];
    if !visitor.is_in_line() {
        let mut note = crate::t("drop-wait-order").to_owned();
        if most_units(drop, view) > PLACE_MAX {
            note = format!("{note} {}", text("drop-wait-most").with("count", PLACE_MAX));
        }
        buttons.push(button("sold-out waitlist", Action::Wait, "drop-wait", note));
    }
    if drop.draw.is_some() {
        let note = text("drop-pay-if-drawn").with("price", price).to_string();
        buttons.push(button("entering", Action::Enter, "drop-enter", note));
    }
    let is_confirmed = context.account().is_some_and(|account| account.email_verified_at.is_some());
    let is_guest = context.account().is_none_or(|account| account.is_guest());
    let needs_confirmation = needs_confirmed_email(drop) || (view.room.is_some() && is_guest);
    if view.class() == "upcoming" && needs_confirmation && context.offers_guests() && !is_confirmed {
        buttons.push(button("upcoming early", Action::Verify, "drop-verify", crate::t("drop-verify-why").to_owned()));
    }
    buttons.sort_by_key(|button| !button.statuses.starts_with(view.class()));
    buttons
}
