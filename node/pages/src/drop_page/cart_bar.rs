//! The cart in the dock: what the visitor holds, the result of their last press, and the fields by which a stranger says
//! who they are. Its form is that of all items' buttons.

use std::collections::{BTreeMap, HashMap};

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::items::ItemDetails;
use livedrop_proto::rest::models::Drop;

use super::pick_list::PickList;
use super::shown_prices::PRICES_SHOWN;
use super::tile::add_action;
use super::{Listing, PICKS_SHOWN, Visitor, items, list_fingerprint};
use crate::render::format;
use crate::render::html::HtmlText;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::needs_confirmed_email;
use crate::shop::feedback::{Action, CartFeedback, Choice, Feedback};
use crate::shop::linked_code;
use crate::text;
use crate::views::bill;
use crate::views::drop_view::{awaits_room, render};
use crate::views::running_cart::deadline;

/// The pictures that fit into the closed bar.
const PICTURES_MAX: usize = 3;

#[derive(Template)]
#[template(path = "drop/cart_bar.html")]
pub struct CartBar<'a> {
    url: String,
    /// Where the form goes unless its button says otherwise: to the click that waits for an answer, or to a purchase.
    form_url: String,
    page_url: String,
    /// The page without the question.
    dismiss_url: String,
    feedback: &'a CartFeedback,
    links_unpaid: bool,
    held: Option<Held>,
    /// Whether the visitor can have no more of the drop, or of the product that the page shows.
    is_at_limit: bool,
    /// The indexes of the items outside of the cart whose product's limit is reached, and what the grid shows for them.
    full_items: Vec<usize>,
    full_html: String,
    /// The statement shows it, and the grid its hearts.
    pub(super) pick_list: Option<PickList>,
    pub(super) is_on_grid: bool,
    is_entrant: bool,
    /// The fields with which a buyer who has to let others go first joins the waitlist.
    waitlist: Option<Vec<(&'static str, String)>>,
    wait_url: String,
    asks_for_email: bool,
    /// Whether that field is visible, because the visitor has clicked something.
    shows_email: bool,
    /// The item that the question is about.
    asked_item: Option<AskedItem>,
    /// Whether to offer the confirmation of the visitor's address during the countdown.
    offers_confirmation: bool,
    is_signed_in: bool,
    has_outbox: bool,
    has_late_mail: bool,
    hidden: Vec<(&'static str, String)>,
}

impl HtmlSafe for CartBar<'_> {}

struct AskedItem {
    label: String,
    picture: String,
    /// Whether the visitor has a place in line for it already.
    is_awaited: bool,
}

/// All unpaid orders. The timer and the button are those of the most urgent one.
struct Held {
    order_id: String,
    other_order_ids: Vec<String>,
    units: u32,
    /// The price of the items, less their discounts.
    subtotal: String,
    /// Names each discount code, and what it does.
    discounts: Vec<String>,
    /// What is missing for free shipping, or that nothing is.
    free_shipping: Option<String>,
    deadline: HtmlText,
    expires_at: Time,
    is_paying: bool,
    lines: Vec<HeldLine>,
}

struct HeldLine {
    index: usize,
    label: String,
    picture: String,
    amount: String,
    /// HTML, which the grid shows too.
    controls: String,
}

#[derive(Template)]
#[template(path = "drop/line_controls.html")]
struct LineControls<'a> {
    order_id: &'a str,
    sku: &'a str,
    label: &'a str,
    /// What is asked before the line is removed.
    question: String,
    quantity: u32,
    url: String,
    /// Whether the order is a cart of this drop, and no payment is under way.
    can_change: bool,
    /// Whether a buyer can have more than one at all.
    has_more: bool,
    is_at_limit: bool,
}

#[derive(Template)]
#[template(
    ext = "html",
    source = r#"<span class="mine full"><small>{{ crate::render::html::t("item-at-limit") }}</small></span>"#
)]
struct FullItem;

impl<'a> CartBar<'a> {
    /// `shown`: the sku of the item whose view the bar is on; `None` on the grid.
    pub fn new(
        context: &RequestContext,
        listing: &Listing,
        visitor: &Visitor,
        feedback: &'a Feedback,
        shown: Option<&str>,
    ) -> Self {
        let (drop, cart, account) = (&listing.drop, &feedback.cart, context.account());
        let shown = if listing.has_items() { shown } else { None };
        let shown_index = if listing.has_items() { shown.and_then(|sku| listing.shown_item(sku)) } else { Some(0) };

        let mut hidden = token_fields(context);
        hidden.push((PRICES_SHOWN, listing.prices.clone()));
        let waitlist = feedback.over_share.as_ref().map(|choice| [hidden.clone(), choice.fields()].concat());
        hidden.extend(shown.map(|sku| ("shown", sku.to_owned())));
        // With one item on the page, the Enter key needs no button to name it.
        if let Some([only]) = shown_index.and_then(|index| listing.tile_of(index)) {
            hidden.push(("sku", listing.items[*only].sku.clone()));
        }
        hidden.extend(cart.pending.clone().map(|pending| (pending.name, pending.value)));
        if cart.asks_again && !feedback.access_code.is_empty() {
            hidden.push(("code", feedback.access_code.clone()));
        }
        hidden.extend(cart.code.as_ref().map(|_| ("email", cart.email.clone())));
        hidden.extend(cart.email_error.as_ref().map(|_| (crate::forms::email_typos::ASKED_EMAIL, cart.email.clone())));
        hidden.extend(cart.code.iter().flat_map(|step| step.hidden.iter().cloned()));

        let identifies = context.offers_guests() && !visitor.is_creator;
        let held = Held::new(context, listing, visitor);
        let asks_for_email = cart.asks_again || (account.is_none() && identifies);
        if cart.asks_again && account.is_some() {
            hidden.push((crate::shop::feedback::ASKS_GUEST, String::new()));
        }
        let picks = visitor.picks.as_ref();
        if account.is_some() {
            hidden.push((PICKS_SHOWN, list_fingerprint(picks)));
        }
        let is_held = |index: &usize| held.iter().flat_map(|held| &held.lines).any(|line| line.index == *index);
        let full_items = visitor.allowance.items_at_limit.iter().copied().filter(|index| !is_held(index)).collect();
        let usual_action = if cart.pending.is_some() { Action::Cart } else { add_action(drop) };
        let is_over = matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled);

        CartBar {
            url: Action::Cart.url(&drop.id),
            page_url: format!("/drops/{}", drop.id),
            form_url: cart.action.unwrap_or(usual_action).url(&drop.id),
            dismiss_url: Choice { sku: shown.map(str::to_owned), quantity: None }.url(&drop.id),
            feedback: cart,
            links_unpaid: feedback.links_unpaid,
            held,
            is_at_limit: !is_over && visitor.is_at_limit(shown_index),
            full_items,
            full_html: render(&FullItem),
            pick_list: picks.and_then(|picks| PickList::new(listing, picks)),
            is_on_grid: shown_index.is_none(),
            is_entrant: visitor.is_entrant(),
            waitlist,
            wait_url: Action::Wait.url(&drop.id),
            asks_for_email,
            shows_email: cart.asks_again || !cart.email.is_empty(),
            asked_item: AskedItem::new(listing, visitor, cart),
            offers_confirmation: identifies && will_need_code(context, drop),
            is_signed_in: account.is_some() && !context.lacks_address(),
            has_outbox: context.has_outbox(),
            has_late_mail: cart.code.is_some() && context.api().has_late_mail(),
            hidden,
        }
    }

    /// Whether the bar waits for an email address or a mailed code.
    pub fn has_question(&self) -> bool {
        self.feedback.code.is_some() || self.feedback.asks_again
    }

    /// The HTML of the visitor's picks and lines, by the indexes of their items. Of two for one item, the last counts.
    pub fn controls(&self) -> BTreeMap<usize, &str> {
        let lines = self.held.iter().flat_map(|held| &held.lines).map(|line| (line.index, line.controls.as_str()));
        let full = self.full_items.iter().map(|index| (*index, self.full_html.as_str()));
        self.pick_list.iter().flat_map(PickList::controls).chain(full).chain(lines).collect()
    }
}

/// A page that a stranger has only opened has no token and no key, so that caches can share it.
fn token_fields(context: &RequestContext) -> Vec<(&'static str, String)> {
    if context.account().is_none() && !context.is_form() {
        return vec![("key", String::new())];
    }
    vec![
        ("form_token", context.csrf_token().to_owned()),
        ("press", context.idempotency_key()),
        ("key", context.idempotency_key()),
    ]
}

/// Whether the drop is still to open, and the visitor's first click would then have to wait for a mailed code.
fn will_need_code(context: &RequestContext, drop: &Drop) -> bool {
    let is_confirmed = context.account().is_some_and(|account| account.email_verified_at.is_some());
    if is_confirmed || drop.status != DropStatus::Upcoming {
        return false;
    }
    let is_guest = context.account().is_none_or(|account| account.is_guest());
    needs_confirmed_email(drop) || (is_guest && awaits_room(drop))
}

impl AskedItem {
    fn new(listing: &Listing, visitor: &Visitor, cart: &CartFeedback) -> Option<Self> {
        let index = listing.shown_item(cart.asked_sku.as_deref()?)?;
        let item = listing.items.get(index)?;
        let is_awaited = visitor.is_on_waitlist() && visitor.has_picked(index);
        Some(AskedItem { label: items::label(item), picture: items::picture_url(item, 160), is_awaited })
    }
}

impl Held {
    fn new(context: &RequestContext, listing: &Listing, visitor: &Visitor) -> Option<Self> {
        let drop = &listing.drop;
        let orders = &visitor.unpaid_orders;
        let urgent = orders.iter().min_by_key(|order| (order.is_paying, order.hold_expires_at))?;
        let by_sku: HashMap<&str, (usize, &ItemDetails)> =
            listing.items.iter().enumerate().map(|(index, item)| (item.sku.as_str(), (index, item))).collect();
        let money = |amount| format::money(&Money { amount, currency: drop.product.price.currency.clone() });
        let all_lines = orders.iter().rev().flat_map(|order| order.lines.iter().map(move |line| (order, line)));
        let lines = all_lines.filter_map(|(order, line)| {
            let (index, item) = *by_sku.get(line.sku.as_str())?;
            let label = items::label(item);
            let controls = render(&LineControls {
                order_id: &order.id,
                sku: &line.sku,
                label: &label,
                question: text("cart-confirm-remove").with("item", &label).to_string(),
                quantity: line.quantity,
                url: format!("{}{}", Action::Cart.url(&drop.id), listing.anchor(index)),
                can_change: drop.has_cart() && !order.is_paying && !order.is_early,
                has_more: drop.items.get(index).is_some_and(|counts| counts.stock > 1)
                    && drop.per_customer_limit != 1
                    && item.product_limit != Some(1),
                is_at_limit: visitor.is_at_limit(Some(index)),
            });
            Some(HeldLine {
                index,
                label,
                picture: items::picture_url(item, 160),
                amount: money(line.amount),
                controls,
            })
        });
        let others = orders.iter().filter(|order| order.id != urgent.id);
        let free_shipping = urgent.free_shipping.as_ref().map(|offer| {
            let words = match offer.missing {
                0 => text("cart-ships-free"),
                missing => text("cart-free-shipping").with("amount", money(missing)),
            };
            format!("{words} ({})", bill::place_name(&offer.country, offer.region.as_deref()))
        });
        let price: u64 = orders.iter().flat_map(|order| &order.lines).map(|line| line.amount).sum();
        let reduction: u64 = visitor.discounts.iter().map(|discount| discount.amount).sum();
        let mut discounts: Vec<String> = visitor.discounts.iter().map(|discount| discount.words.clone()).collect();
        if discounts.is_empty()
            && !urgent.is_paying
            && let Some(code) = linked_code::of_seller(context, &drop.creator_id)
        {
            discounts.push(text("discount-linked").with("code", code).to_string());
        }
        Some(Held {
            discounts,
            free_shipping,
            order_id: urgent.id.clone(),
            other_order_ids: others.map(|order| order.id.clone()).collect(),
            units: orders.iter().map(|order| order.quantity).sum(),
            subtotal: money(price.saturating_sub(reduction)),
            deadline: deadline(context.now(), &urgent.hold_expires_at),
            expires_at: urgent.hold_expires_at,
            is_paying: urgent.is_paying,
            lines: lines.collect(),
        })
    }

    /// Those of the newest lines.
    fn pictures(&self) -> Vec<&str> {
        self.lines.iter().rev().take(PICTURES_MAX).map(|line| line.picture.as_str()).collect()
    }
}
