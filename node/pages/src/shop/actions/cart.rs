//! The cart: the visitor's newest reserved order of a drop that is not being paid. The first press places it, and later ones set its lines.
//!
//! `cart.js` gets the cart bar and the statement as the response. Without it, a press leads back to the page.

use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::lines::LineQuantity;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::drop::Press;
use super::identify::{Prompt, send_code};
use super::intent::Intent;
use super::late;
use super::picks::{self, Outcome, PickEdit};
use super::public_form::browser_key;
use super::refusal::offer_way_out;
use crate::drop_page::{ItemState, Listing, SharedDrop, Visitor, cart_update, item_label, item_labels};
use crate::engine::UnpaidOrder;
use crate::forms::form::UploadForm;
use crate::forms::resend::default_click;
use crate::render::format::percent_encode;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::drop::render;
use crate::shop::feedback::{Action, CartFeedback, Choice, CodeStep, Feedback, PendingField};
use crate::shop::linked_code;
use crate::views::drop_view::{DropView, awaits_room};
use crate::{t, text};

/// What a form asks of the cart, and the order whose line it changes, if it is for one.
pub fn read_choice(form: &UploadForm, choice: Choice) -> (Choice, Option<String>) {
    let units_of = |units: &str| {
        let (quantity, sku) = units.split_once(':')?;
        Some(Choice { sku: Some(sku.to_owned()), quantity: Some(quantity.parse().ok()?) })
    };
    let line = form.field("line").and_then(|line| line.split_once(':'));
    match line.and_then(|(order_id, units)| Some((units_of(units)?, Some(order_id.to_owned())))) {
        Some(line) => line,
        None if choice.sku.is_some() => (choice, None),
        None => (form.field("pending").and_then(units_of).unwrap_or(choice), None),
    }
}

pub async fn carry_out(context: &RequestContext, press: &Press) -> Result<Page, PageError> {
    match change(context, press).await {
        Ok(notice) => accept(context, press, notice).await,
        Err(error) => refuse(context, press, error).await,
    }
}

/// Shows the cart after a press that was carried out.
pub async fn accept(context: &RequestContext, press: &Press, notice: Option<String>) -> Result<Page, PageError> {
    if notice.is_none() && !context.wants_fragment() {
        return Ok(Page::redirect(&press.page_url()));
    }
    let cart = CartFeedback { notice, is_accepted: true, ..CartFeedback::default() };
    respond(context, &press.drop_id, StatusCode::OK, feedback(press.shown.clone(), cart)).await
}

/// Returns what the visitor should know beyond what the cart then shows.
async fn change(context: &RequestContext, press: &Press) -> Result<Option<String>, PageError> {
    if let Some(edit) = press.edit {
        let outcome = picks::edit(context, press, edit).await;
        // An item that is picked while it is for sale, as with a code that was typed across the opening, goes into the cart.
        let is_for_sale = outcome.as_ref().is_err_and(|error| error.code() == Some(code::UNITS_AVAILABLE));
        if !is_for_sale || !SharedDrop::get(context, &press.drop_id).await?.listing.drop.has_cart() {
            return outcome.map(Outcome::notice);
        }
    }
    // Without an item, the visitor has only said who they are.
    let Some(sku) = &press.choice.sku else {
        return next_step(context, &press.drop_id).await;
    };
    let quantity = press.choice.quantity.unwrap_or(1);
    let mut orders = context.api().read_participation(&press.drop_id).await?.unpaid_orders;
    orders.retain(|order| !order.is_early);
    let set_line = |order: &UnpaidOrder| {
        context.api().request(op::SetOrderLine::new(&order.id, sku, LineQuantity::new(quantity))).execute()
    };
    if let Some(shown_id) = &press.order_id {
        return match orders.iter().find(|order| order.id == *shown_id) {
            Some(order) if order.is_paying => Ok(Some(t("cart-locked").to_owned())),
            Some(order) => set_line(order).await.map(|()| None),
            None => Ok(Some(what_became_of(context, shown_id).await)),
        };
    }
    if quantity == 0 {
        return Ok(Some(t("cart-no-quantity").to_owned()));
    }
    let cart = orders.iter().find(|order| order.units_of(sku) >= quantity);
    let cart = cart.or_else(|| orders.iter().find(|order| !order.is_paying)).or(orders.first());
    let notice = match cart {
        None => None,
        // Another tab has added it, or this press has arrived before.
        Some(order) if order.units_of(sku) >= quantity => {
            return Ok(Some(text("cart-has-already").with("count", order.units_of(sku)).to_string()));
        }
        Some(order) if order.is_paying => Some(t("cart-new-while-paying")),
        Some(order) => match set_line(order).await {
            Ok(()) => return Ok(None),
            Err(error) if error.code() == Some(code::HOLD_ENDED) => Some(t("cart-new-after-expiry")),
            Err(error) if matches!(error.code(), Some(code::WRONG_STATUS | code::NO_CART)) => Some(t("cart-new")),
            Err(error) => return Err(error),
        },
    };
    // A shared page has no key, and one page serves many presses.
    let click = press.click.clone().unwrap_or_else(|| default_click(context));
    let moment = format!("{quantity} {click}");
    let key = browser_key(context, &["cart", &press.drop_id, sku, &moment]);
    let order_id = context.api().place_order(&key, press.order()).await?;
    linked_code::give_to_cart(context, &press.drop_id, &order_id).await;
    Ok(notice.map(str::to_owned))
}

/// What is left to do after signing in, which joins nothing. `None` for an entrant, whose bar says that they are in.
async fn next_step(context: &RequestContext, drop_id: &str) -> Result<Option<String>, PageError> {
    let shared = SharedDrop::get(context, drop_id).await?;
    let drop = &shared.listing.drop;
    if Visitor::load(context, drop).await.has_pending_entry() {
        return Ok(None);
    }
    let view = DropView::new(drop, context.now());
    let step = if view.is_room_open() {
        t("room-page-not-in")
    } else if awaits_room(drop) {
        t("room-page-ready")
    } else if view.class() == "entering" {
        t("picks-not-in-draw")
    } else {
        t("cart-ready")
    };
    Ok(Some(step.to_owned()))
}

/// Why an order that a page shows is not the cart any more.
async fn what_became_of(context: &RequestContext, order_id: &str) -> String {
    let order = match context.api().get_optional(op::ReadOrder::new(order_id)).await {
        Ok(Some(order)) => order,
        Ok(None) => return t("cart-moved").to_owned(),
        Err(_) => return t("cart-changed").to_owned(),
    };
    match order.status {
        OrderStatus::Expired => t("cart-expired").to_owned(),
        OrderStatus::Confirmed => t("cart-ordered").to_owned(),
        OrderStatus::Reserved | OrderStatus::Paying => t("cart-changed").to_owned(),
        _ => {
            let Ok(shared) = SharedDrop::get(context, &order.drop_id).await else {
                return t("cart-changed").to_owned();
            };
            let mut items = item_labels(&shared.listing.drop);
            items.retain(|(sku, _)| order.lines.iter().any(|line| line.sku == *sku));
            let labels: Vec<String> = items.into_iter().map(|(_, label)| label).collect();
            text("cart-emptied").with("items", labels.join(", ")).to_string()
        }
    }
}

pub async fn refuse(context: &RequestContext, press: &Press, error: PageError) -> Result<Page, PageError> {
    if let Some(page) = late::after_refusal(context, press, &error).await {
        return Ok(page);
    }

    let mut feedback = feedback(press.shown.clone(), CartFeedback::default());
    match error.code() {
        Some(code::EMAIL_NOT_VERIFIED) if context.offers_guests() => return ask_for_code(context, press).await,
        Some(code::SOLD_OUT) => return refuse_shortage(context, press).await,
        Some(code::SHARE_REACHED | code::TOO_MANY_UNPAID | code::ENTRANTS_FIRST) => {
            let shared = SharedDrop::get(context, &press.drop_id).await?;
            let drop = &shared.listing.drop;
            let visitor = Visitor::load(context, drop).await;
            // The quantity of a line includes the units that it has.
            let quantity = press.choice.quantity.filter(|_| press.order_id.is_none());
            offer_way_out(&mut feedback, drop, &visitor, &Choice { sku: press.choice.sku.clone(), quantity }, &error);
            feedback.cart.notice = Some(error.message());
        }
        Some(code::DROP_NOT_OPEN | code::DRAW_CLOSED) if press.edit.is_some() => {
            let shared = SharedDrop::get(context, &press.drop_id).await?;
            feedback.cart.notice = picks::room_refusal(&shared.listing.drop, &error).or_else(|| Some(error.message()));
        }
        Some(code::HOLD_ENDED) => feedback.cart.notice = Some(t("cart-expired").to_owned()),
        // The outcome is not known, or the visitor has to sign in.
        None | Some(code::UNAUTHENTICATED) => return Err(error),
        Some(_) if error.is_busy() && error.code() != Some(code::TOO_MANY_UNPAID_HOLDS) => return Err(error),
        Some(other) => {
            feedback.needs_access_code = other == code::ACCESS_NEEDED;
            feedback.cart.notice = Some(error.message());
        }
    }
    respond(context, &press.drop_id, StatusCode::CONFLICT, feedback).await
}

/// Shows why nothing was done, and keeps the email address that a stranger has typed.
pub async fn refuse_with(
    context: &RequestContext,
    press: &Press,
    notice: String,
    email: &str,
) -> Result<Page, PageError> {
    // The button beside a stranger's email address repeats the press.
    let has_strangers_email = context.account().is_none() && !email.is_empty();
    let pending = if has_strangers_email { pending_field(press) } else { None };
    let cart = CartFeedback { notice: Some(notice), email: email.to_owned(), pending, ..CartFeedback::default() };
    respond(context, &press.drop_id, StatusCode::CONFLICT, feedback(press.shown.clone(), cart)).await
}

pub async fn refuse_shortage(context: &RequestContext, press: &Press) -> Result<Page, PageError> {
    let shared = SharedDrop::latest(context, &press.drop_id).await?;
    let visitor = Visitor::load(context, &shared.listing.drop).await;
    let cart = explain_shortage(&shared.listing, &visitor, &press.choice);
    respond(context, &press.drop_id, StatusCode::CONFLICT, feedback(press.shown.clone(), cart)).await
}

pub fn explain_shortage(listing: &Listing, visitor: &Visitor, choice: &Choice) -> CartFeedback {
    let sku = choice.sku.as_deref().unwrap_or_default();
    let Some(index) = listing.shown_item(sku) else {
        return CartFeedback { notice: Some(t("item-not-found").to_owned()), ..CartFeedback::default() };
    };
    let own = u64::from(visitor.held_units(sku));
    let most = own + listing.drop.items.get(index).map_or(0, |item| item.available);
    let (notice, can_wait) = match listing.availability(index).state {
        ItemState::Free if most >= u64::from(choice.quantity.unwrap_or(1)) => (text("cart-back-again"), false),
        ItemState::Free => (text("cart-only-so-many").with("count", most), false),
        ItemState::NoPickupTime => (text("detail-no-pickup-time"), false),
        _ if own > 0 => (text("cart-no-more"), false),
        ItemState::Held => (text("cart-lost-to-cart"), true),
        ItemState::Sold | ItemState::Removed => (text("cart-lost-sold"), true),
    };
    let item_url = Choice { sku: choice.sku.clone(), quantity: None }.url(&listing.drop.id);
    CartFeedback {
        notice: Some(notice.with("item", item_label(&listing.items[index])).to_string()),
        waitlist_url: (can_wait && visitor.can_wait(&listing.drop) && !visitor.has_picked(index)).then_some(item_url),
        ..CartFeedback::default()
    }
}

/// Has the visitor confirm their address, or give one first.
pub async fn ask_for_code(context: &RequestContext, press: &Press) -> Result<Page, PageError> {
    let prompt = match context.account() {
        Some(account) if !context.lacks_address() => send_code(context, &account.email).await?,
        _ => Prompt::default(),
    };
    ask(context, press, prompt).await
}

/// Asks for the email address, or for the mailed code. The bar remembers what was pressed.
pub async fn ask(context: &RequestContext, press: &Press, prompt: Prompt) -> Result<Page, PageError> {
    let status = prompt.status();
    let Prompt { email, awaits_code, error } = prompt;
    let cart =
        CartFeedback { email, pending: pending_field(press), action: Some(press.action), ..CartFeedback::default() };
    let mut feedback = feedback(press.shown.clone(), cart);
    feedback.choice.quantity = press.choice.quantity;
    feedback.cart.asked_sku.clone_from(&press.choice.sku);
    if awaits_code {
        let mut hidden = press.access_code_field();
        if press.action != Action::Cart {
            hidden.extend(press.price_field());
        }
        let resume = percent_encode(&Intent::Drop(press.clone()).url(context));
        feedback.cart.code = Some(CodeStep { error, hidden, resume });
    } else if context.account().is_some() && !context.lacks_address() {
        feedback.cart.notice = error;
    } else {
        feedback.cart.asks_again = true;
        feedback.cart.email_error = error;
        feedback.access_code.clone_from(&press.access_code);
    }
    respond(context, &press.drop_id, status, feedback).await
}

/// The hidden field that repeats a press which adds an item to the cart or to the picks.
fn pending_field(press: &Press) -> Option<PendingField> {
    let sku = press.choice.sku.as_ref().filter(|_| press.order_id.is_none())?;
    match press.edit {
        None => Some(PendingField { name: "pending", value: format!("{}:{sku}", press.choice.quantity.unwrap_or(1)) }),
        Some(PickEdit::Add) => Some(PendingField { name: "choose", value: sku.clone() }),
        Some(_) => None,
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct CartParams {
    /// The sku of the item whose view the bar is on.
    shown: Option<String>,
    /// The order that the bar shows.
    order: Option<String>,
}

/// The current bar, for a page whose cart may have changed elsewhere or expired.
pub async fn show_cart(
    context: RequestContext,
    Path(id): Path<String>,
    Query(CartParams { shown, order }): Query<CartParams>,
) -> Result<Page, PageError> {
    if !context.wants_fragment() {
        return Ok(Page::redirect(&format!("/drops/{id}")));
    }
    context.ensure_known()?;
    let mut cart = CartFeedback::default();
    if let Some(shown_id) = order.filter(|_| context.account().is_some())
        && context.api().read_participation(&id).await?.unpaid_orders.is_empty()
    {
        cart.notice = Some(what_became_of(&context, &shown_id).await);
    }
    respond(&context, &id, StatusCode::OK, feedback(shown, cart)).await
}

fn feedback(shown: Option<String>, cart: CartFeedback) -> Feedback {
    Feedback { choice: Choice { sku: shown, quantity: None }, cart, ..Feedback::default() }
}

async fn respond(
    context: &RequestContext,
    drop_id: &str,
    status: StatusCode,
    feedback: Feedback,
) -> Result<Page, PageError> {
    let shared = SharedDrop::get(context, drop_id).await?;
    let visitor = Visitor::load(context, &shared.listing.drop).await;
    if !context.wants_fragment() {
        return render(context, &shared, &visitor, status, &feedback).await;
    }
    cart_update(context, &shared.listing, &visitor, status, &feedback)
}
