//! The part of the dock for a drop with items: what the visitor holds, the result of their last press, and the fields by
//! which a stranger says who they are. Its form is also that of the grid's buttons.

use std::collections::HashMap;

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::items::ItemDetails;

use super::dock::deadline;
use super::purchase_form::hidden_fields;
use super::room_choices::RoomChoices;
use super::{Listing, Visitor, items};
use crate::engine::UnpaidOrder;
use crate::render::format;
use crate::render::html::HtmlText;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::needs_confirmed_email;
use crate::shop::feedback::{Action, CartFeedback, Choice, Feedback};
use crate::views::drop_view::render;

/// The pictures that fit into the closed bar of a phone.
const PICTURES_MAX: usize = 3;

#[derive(Template)]
#[template(path = "drop/cart_bar.html")]
pub struct CartBar<'a> {
    url: String,
    /// The page that the bar is on.
    page_url: String,
    feedback: &'a CartFeedback,
    links_unpaid: bool,
    held: Option<Held>,
    /// Whether the visitor can have no more of the drop, or of the product that the page shows.
    is_at_limit: bool,
    /// The indexes of the items outside of the cart whose product's limit is reached, and what the grid shows for them.
    full_items: Vec<usize>,
    full_html: String,
    choices: Option<RoomChoices>,
    /// The fields with which a buyer whose source holds its share joins the waitlist.
    waitlist: Option<Vec<(&'static str, String)>>,
    wait_url: String,
    asks_for_email: bool,
    /// Whether to offer the confirmation of the visitor's address during the countdown.
    offers_confirmation: bool,
    is_signed_in: bool,
    has_outbox: bool,
    hidden: Vec<(&'static str, String)>,
}

impl HtmlSafe for CartBar<'_> {}

struct Held {
    order_id: String,
    units: u32,
    subtotal: String,
    deadline: HtmlText,
    expires_at: String,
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
    quantity: u32,
    url: String,
    /// Whether the drop has a cart, and no payment is under way.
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
        let mut hidden = hidden_fields(context, &Feedback::default());
        let waitlist = feedback.over_share.as_ref().map(|choice| [hidden.clone(), choice.fields()].concat());
        hidden.extend(shown.map(|sku| ("shown", sku.to_owned())));
        hidden.extend(cart.pending.clone().map(|pending| ("pending", pending)));
        hidden.extend(cart.pending_choice.clone().map(|sku| ("choose", sku)));
        hidden.extend(cart.code.as_ref().map(|_| ("email", cart.email.clone())));
        hidden.extend(cart.email_error.as_ref().map(|_| (crate::forms::email_typos::ASKED_EMAIL, cart.email.clone())));
        hidden.extend(cart.code.iter().flat_map(|step| step.hidden.iter().cloned()));
        // The purchase form has these, on an item's view and for an access code.
        let has_form = shown.is_some() || feedback.code.is_some() || (listing.has_code() && account.is_none());
        let identifies = !has_form && context.offers_guests() && !visitor.is_creator;
        let held = visitor.unpaid_order.as_ref().map(|order| Held::new(context, listing, visitor, order));
        let is_held = |index: &usize| held.iter().flat_map(|held| &held.lines).any(|line| line.index == *index);
        let full_items = visitor.allowance.items_at_limit.iter().copied().filter(|index| !is_held(index)).collect();
        let is_unconfirmed = account.is_some_and(|account| account.email_verified_at.is_none());
        CartBar {
            url: Action::Cart.url(&drop.id),
            page_url: Choice { sku: shown.map(str::to_owned), quantity: None }.url(&drop.id),
            feedback: cart,
            links_unpaid: feedback.links_unpaid,
            held,
            is_at_limit: visitor.is_at_limit(shown.and_then(|sku| listing.shown_item(sku))),
            full_items,
            full_html: render(&FullItem),
            choices: visitor.pending_entry().map(|entry| RoomChoices::new(listing, entry)),
            waitlist,
            wait_url: Action::Wait.url(&drop.id),
            asks_for_email: account.is_none() && (identifies || cart.email_error.is_some()),
            offers_confirmation: identifies && is_unconfirmed && needs_confirmed_email(drop),
            is_signed_in: account.is_some(),
            has_outbox: context.has_outbox(),
            hidden,
        }
    }

    /// The HTML of the visitor's lines or choices, by the indexes of their items.
    pub fn controls(&self) -> impl Iterator<Item = (usize, &str)> {
        let lines = self.held.iter().flat_map(|held| &held.lines).map(|line| (line.index, line.controls.as_str()));
        let full = self.full_items.iter().map(|index| (*index, self.full_html.as_str()));
        lines.chain(full).chain(self.choices.iter().flat_map(RoomChoices::controls))
    }
}

impl Held {
    fn new(context: &RequestContext, listing: &Listing, visitor: &Visitor, order: &UnpaidOrder) -> Self {
        let drop = &listing.drop;
        let by_sku: HashMap<&str, (usize, &ItemDetails)> =
            listing.items.iter().enumerate().map(|(index, item)| (item.sku.as_str(), (index, item))).collect();
        let money = |amount| format::money(&Money { amount, currency: drop.product.price.currency.clone() });
        let lines = order.lines.iter().filter_map(|line| {
            let (index, item) = *by_sku.get(line.sku.as_str())?;
            let label = items::label(item);
            let controls = render(&LineControls {
                order_id: &order.id,
                sku: &line.sku,
                label: &label,
                quantity: line.quantity,
                url: format!("{}{}", Action::Cart.url(&drop.id), listing.anchor(index)),
                can_change: drop.has_cart() && !order.is_paying,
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
        Held {
            order_id: order.id.clone(),
            units: order.quantity,
            subtotal: money(order.lines.iter().map(|line| line.amount).sum()),
            deadline: deadline(context, order),
            expires_at: order.hold_expires_at.clone(),
            is_paying: order.is_paying,
            lines: lines.collect(),
        }
    }

    /// Those of the newest lines.
    fn pictures(&self) -> Vec<&str> {
        self.lines.iter().rev().take(PICTURES_MAX).map(|line| line.picture.as_str()).collect()
    }
}
