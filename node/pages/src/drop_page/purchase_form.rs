//! The one form for size, quantity and email address. Its `Buttons` stand outside of it.

use askama::Template;
use askama::filters::{HtmlSafe, Safe};
use livedrop_proto::rest::models::Drop;

use super::{ItemView, Listing, PICKS_SHOWN, Visitor, list_fingerprint, open_picks};
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::{Action, Feedback};
use crate::views::drop_view::DropView;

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
    /// Whether there is anything to fill in.
    pub has_fields: bool,
    /// A visitor who can wait for nothing more sees the form only while other sizes are on sale, or their entry can be changed.
    is_waiting: bool,
    hidden: Vec<(&'static str, String)>,
    drop_id: String,
    /// See [`super::shown_prices`].
    prices: String,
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
pub fn most_units(drop: &Drop, view: &DropView) -> u32 {
    let takes_places = match view.class() {
        "upcoming" | "entering" => drop.draw.is_some() || drop.waiting_room.is_some(),
        status => status == "sold-out",
    };
    let stock = drop.items.iter().map(|item| u32::try_from(item.stock).unwrap_or(u32::MAX)).max().unwrap_or(1);
    let limit = if drop.per_customer_limit == 0 { u32::MAX } else { drop.per_customer_limit };
    let product_limit = drop.item_details.iter().filter_map(|item| item.product_limit).min().unwrap_or(u32::MAX);
    limit.min(product_limit).min(stock).min(if takes_places { PLACE_MAX } else { ORDER_MAX })
}

impl<'a> PurchaseForm<'a> {
    /// On a grid it has only the email address, for the access code.
    pub fn new(
        context: &RequestContext,
        listing: &Listing,
        item: Option<&ItemView>,
        view: &DropView,
        visitor: &Visitor,
        feedback: &'a Feedback,
    ) -> Self {
        let drop = item.map_or(&listing.drop, |item| &item.drop);
        let is_grid = listing.has_items() && item.is_none();
        // The quantity of a cart's line includes the units that it has.
        let allowed = visitor.allowance.units.filter(|_| !drop.has_cart()).unwrap_or(u32::MAX);
        let most = most_units(drop, view).min(allowed);
        let mut pending = visitor.picks.iter().filter(|picks| picks.is_pending).flat_map(open_picks);
        let entry = pending.find(|pick| item.is_none_or(|item| item.index == pick.item));
        let chosen = feedback.choice.quantity.or(entry.map(|entry| entry.quantity)).unwrap_or(1).clamp(1, most.max(1));
        let has_button = item.is_none_or(|item| !item.lacks_pickup_time(listing));
        let quantity = (most > 1 && has_button && !is_grid && !visitor.is_creator).then_some(Quantity { chosen, most });
        let entered = entry.and_then(|entry| listing.drop.items.get(entry.item));
        let selected = feedback.choice.sku.as_deref().or(entered.map(|item| item.sku.as_str()));
        let sizes = match item {
            Some(item) => Some(Safe(item.options_html(listing, selected))),
            None => (view.has_sizes() && !view.has_items).then(|| Safe(view.sizes_html(selected))),
        };
        // The button for an access code also sends this form.
        let needs_account = has_button || drop.access.is_some();
        let asks_for_email = needs_account && context.account().is_none() && context.offers_guests();
        let mut hidden = hidden_fields(context, feedback);
        if quantity.is_none() {
            hidden.push(("quantity", "1".to_owned()));
        }
        hidden.extend(item.map(|item| ("shown", item.sku.clone())));
        if context.account().is_some() && listing.drop.items.len() > 1 {
            hidden.push((PICKS_SHOWN, list_fingerprint(visitor.picks.as_ref())));
        }
        let has_options = sizes.is_some() && (item.is_none() || drop.items.len() > 1);
        PurchaseForm {
            feedback,
            url: if is_grid { Action::Unlock } else { Action::Buy }.url(&drop.id),
            has_fields: has_options || asks_for_email || quantity.is_some(),
            sizes,
            quantity,
            asks_for_email,
            is_waiting: !visitor.can_wait(&listing.drop),
            hidden,
            drop_id: drop.id.clone(),
            prices: listing.prices.clone(),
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
        ("press", context.idempotency_key()),
        ("key", feedback.key.clone().unwrap_or_else(|| context.idempotency_key())),
    ];
    if let Some(step) = &feedback.code {
        fields.push(("email", feedback.email.clone()));
        fields.extend(step.hidden.iter().cloned());
    }
    fields.extend(
        feedback.email_error.as_ref().map(|_| (crate::forms::email_typos::ASKED_EMAIL, feedback.email.clone())),
    );
    fields
}
