//! The forms of a drop's page.

use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::draws::Unlock;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::PlaceOrder;
use livedrop_proto::rest::problem::code;
use serde::{Deserialize, Serialize};

use super::guest::{self, Tap};
use super::identify::{Credentials, Identity, identify};
use super::intent::Intent;
use super::picks::{self, Outcome, PickEdit};
use super::public_form::{ClickForm, PublicForm, ask_for_cookie, browser_key};
use super::refusal::{render_notice, render_refusal};
use super::reserve::reserve;
use super::{cart, late, new_price};
use crate::drop_page::shown_prices::PRICES_SHOWN;
use crate::drop_page::{PICKS_SHOWN, SharedDrop};
use crate::forms::email_typos::ASKED_EMAIL;
use crate::forms::form::{EmptyForm, Form};
use crate::forms::resend::CLICK_FIELD;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::{ASKS_GUEST, Action, Choice};
use crate::shop::linked_code;
use crate::views::drop_view::awaits_room;

/// A button that was pressed, with what was chosen.
#[derive(Clone, Serialize, Deserialize)]
pub struct Press {
    pub drop_id: String,
    pub action: Action,
    pub choice: Choice,
    /// The idempotency key of a purchase.
    pub key: String,
    pub access_code: String,
    /// Whether the page was rendered for this browser. Otherwise it could not show a reservation that exists already.
    pub is_personal: bool,
    /// For the cart: the sku of the item whose view it was pressed on; absent on the grid.
    #[serde(default)]
    pub shown: Option<String>,
    /// For the cart: the order whose line is to have the chosen quantity; absent to add an item.
    #[serde(default)]
    pub order_id: Option<String>,
    /// For the cart bar: what to do with the picks, instead of reserving the item.
    #[serde(default)]
    pub edit: Option<PickEdit>,
    /// The fingerprint of the picks that the page showed.
    #[serde(default)]
    pub picks_shown: Option<String>,
    /// The minor units that the page showed for the item.
    #[serde(default)]
    pub shown_price: Option<u64>,
    /// For the cart: what stays the same when this click is sent again.
    #[serde(skip)]
    pub click: Option<String>,
}

impl Press {
    fn read(context: &RequestContext, drop_id: String, action: Action, form: &PublicForm) -> Self {
        let field = |name| form.fields.field(name).map(str::to_owned);

        // The API refuses 0, so that what is no number gets the same message beside the form.
        let quantity = form.fields.field("quantity").map(|typed| typed.trim().parse::<u32>().unwrap_or(0));
        let (choice, order_id) = cart::read_choice(&form.fields, Choice { sku: field("sku"), quantity });
        let (edit, choice) = match PickEdit::read(&form.fields, quantity) {
            Some((edit, choice)) if action == Action::Cart => (Some(edit), choice),
            _ => (None, choice),
        };

        // A shared page has no key without JavaScript.
        let mut key = field("key").unwrap_or_default();
        if !form.is_personal || key.is_empty() {
            key = browser_key(context, &[&key, &choice.url(&drop_id)]);
        }

        Press {
            drop_id,
            action,
            choice,
            key,
            access_code: field("code").unwrap_or_default(),
            is_personal: form.is_personal,
            shown: field("shown"),
            order_id,
            edit,
            picks_shown: field(PICKS_SHOWN),
            shown_price: None,
            click: field(CLICK_FIELD),
        }
    }

    /// Whether it is a purchase, or adds an item to the cart.
    pub fn asks_for_hold(&self) -> bool {
        match self.action {
            Action::Buy => true,
            Action::Cart => self.choice.sku.is_some() && self.order_id.is_none() && self.edit.is_none(),
            Action::Enter | Action::Wait | Action::Verify | Action::Unlock => false,
        }
    }

    /// Whether it asks for a place in line. Before an opening or a draw, the button of a drop with a cart does so too.
    pub fn adds_pick(&self) -> bool {
        self.action == Action::Wait || (self.action == Action::Cart && self.edit == Some(PickEdit::Add))
    }

    pub fn order(&self) -> PlaceOrder {
        PlaceOrder {
            drop_id: self.drop_id.clone(),
            sku: self.choice.sku.clone(),
            quantity: self.choice.quantity.unwrap_or(1),
            payment_method: None,
        }
    }

    /// The access code as a hidden field, if one was typed.
    pub fn access_code_field(&self) -> Vec<(&'static str, String)> {
        if self.access_code.is_empty() { Vec::new() } else { vec![("code", self.access_code.clone())] }
    }

    /// The hidden field that has the price checked again after a mailed code was typed.
    pub fn price_field(&self) -> Option<(&'static str, String)> {
        self.shown_price.map(|price| (PRICES_SHOWN, price.to_string()))
    }

    /// The drop's page, with the same choice.
    pub fn page_url(&self) -> String {
        match self.action {
            Action::Cart => Choice { sku: self.shown.clone(), quantity: None }.url(&self.drop_id),
            _ => self.choice.url(&self.drop_id),
        }
    }
}

/// Whether a stranger has to enter a mailed code before they can order.
pub fn needs_confirmed_email(drop: &Drop) -> bool {
    // For a free item among others, the API asks when it is ordered.
    let highest = drop.item_details.iter().map(|item| item.price.amount).max();
    drop.verified_email == Some(true) || drop.draw.is_some() || highest.unwrap_or(drop.product.price.amount) == 0
}

/// Reserves units, and redirects to the checkout.
pub async fn buy(context: RequestContext, Path(id): Path<String>, form: ClickForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Buy, form).await
}

pub async fn change_cart(context: RequestContext, Path(id): Path<String>, form: ClickForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Cart, form).await
}

pub async fn enter(context: RequestContext, Path(id): Path<String>, form: ClickForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Enter, form).await
}

pub async fn wait(context: RequestContext, Path(id): Path<String>, form: ClickForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Wait, form).await
}

/// Opens an early access for a visitor who knows its code.
pub async fn unlock(context: RequestContext, Path(id): Path<String>, form: ClickForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Unlock, form).await
}

/// Confirms the email address during the countdown, so that no code is needed at the opening.
pub async fn verify(context: RequestContext, Path(id): Path<String>, form: ClickForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Verify, form).await
}

/// All but the answer to a late click is boxed, so that the future of such a click stays small.
async fn submit(context: &RequestContext, drop_id: String, action: Action, form: ClickForm) -> Result<Page, PageError> {
    let ClickForm { form, needs_cookie } = form;
    let mut press = Press::read(context, drop_id, action, &form);
    let field = |name| form.fields.field(name).map(str::to_owned);
    let credentials = Credentials {
        // A page hides its email field until it is needed, so an empty one is no mistake.
        email: field("email").filter(|email| !email.is_empty()),
        email_code: field("email_code"),
        resend: field("resend"),
        asked_email: field(ASKED_EMAIL),
        other_email: field("other_email"),
    };

    // A code is used even if nothing is left, since the waitlist needs it too.
    let has_code = credentials.wants_code(false) || !press.access_code.trim().is_empty();
    let is_plain_hold = press.asks_for_hold() && !has_code;
    if is_plain_hold && let Some(page) = late::answer(context, &press).await? {
        return Ok(page);
    }
    if needs_cookie {
        return ask_for_cookie(context);
    }

    let email = credentials.email.as_deref();
    let prices = form.fields.field(PRICES_SHOWN);
    if let Some(page) = Box::pin(new_price::check_form(context, &mut press, prices, email.unwrap_or_default())).await? {
        return Ok(page);
    }

    let changes_own_list = press.order_id.is_some() || press.edit.is_some_and(|edit| edit != PickEdit::Add);
    let needs_no_address = is_plain_hold || (action == Action::Cart && changes_own_list && !has_code);
    let gives_address = context.lacks_address() && email.is_some() && form.fields.field(ASKS_GUEST).is_some();
    if needs_no_address && context.account().is_some() && !gives_address {
        return Box::pin(carry_out(context, &press)).await;
    }

    let needs_proof = match action {
        Action::Verify => true,
        // For those who are signed in, the API decides. That saves the crowd a read.
        _ if action == Action::Unlock || context.account().is_some() => false,
        _ => {
            let drop = &SharedDrop::get(context, &press.drop_id).await?.listing.drop;
            needs_confirmed_email(drop) || awaits_room(drop)
        }
    };
    if is_plain_hold
        && !needs_proof
        && context.account().is_none()
        && let Some(page) = Box::pin(hold_for_stranger(context, &press, email)).await?
    {
        return Ok(page);
    }

    match Box::pin(identify(context, credentials, needs_proof, &Intent::Drop(press.clone()))).await? {
        Identity::Known(context) => Box::pin(carry_out(&context, &press)).await,
        Identity::Incomplete(prompt) if press.adds_pick() && !needs_proof && !has_code => {
            let guest = Box::pin(join_first(context, &press)).await?;
            Box::pin(cart::ask(&guest, &press, prompt)).await
        }
        Identity::Incomplete(prompt) => Box::pin(cart::ask(context, &press, prompt)).await,
        Identity::Elsewhere(url) => Ok(Page::redirect(&url)),
    }
}

/// Joins the waitlist for a visitor who has yet to say who they are, so that their place counts from the tap. A refusal is
/// not shown yet, since the press is carried out again once they are known.
async fn join_first(context: &RequestContext, press: &Press) -> Result<RequestContext, PageError> {
    let guest = match guest::ensure_guest(context).await {
        Ok(guest) => guest,
        // A network that has made too many guests can still sign in.
        Err(error) if error.code() == Some(code::TOO_MANY_REQUESTS) => return Ok(context.clone()),
        Err(error) => return Err(error),
    };
    if let Err(error) = picks::edit(&guest, press, PickEdit::Add).await {
        tracing::debug!(%error, "a guest got no place before giving an address");
    }
    Ok(guest)
}

/// `None` if the visitor has to say who they are first.
async fn hold_for_stranger(
    context: &RequestContext,
    press: &Press,
    email: Option<&str>,
) -> Result<Option<Page>, PageError> {
    let has_cart = press.action == Action::Cart;
    let page = match guest::hold(context, press.order(), email).await {
        Ok(Tap::NeedsAddress) => return Ok(None),
        Ok(Tap::Held(held)) if has_cart => {
            linked_code::give_to_cart(&held.context, &press.drop_id, &held.order_id).await;
            cart::accept(&held.context, press, None).await?
        }
        Ok(Tap::Held(held)) => Page::redirect(&held.checkout_url().await),
        Ok(Tap::Resumed(context)) => carry_out(&context, press).await?,
        Err(error) if has_cart => cart::refuse(context, press, error).await?,
        Err(error) => render_refusal(context, press, error).await?,
    };
    Ok(Some(page))
}

/// Does what was pressed, for a visitor who is signed in.
pub async fn carry_out(context: &RequestContext, press: &Press) -> Result<Page, PageError> {
    // The access code is a field of the purchase form, so it may come with any of its buttons.
    if !press.access_code.trim().is_empty() {
        let unlock = op::UnlockDrop::new(&press.drop_id, Unlock { code: press.access_code.clone() });
        if let Err(error) = context.api().request(unlock).execute().await {
            return Box::pin(render_refusal(context, &Press { action: Action::Unlock, ..press.clone() }, error)).await;
        }
    }
    match press.action {
        Action::Buy => check_out(context, press).await,
        Action::Cart => Box::pin(cart::carry_out(context, press)).await,
        Action::Enter | Action::Wait => Box::pin(add_pick(context, press)).await,
        Action::Verify | Action::Unlock => Ok(Page::redirect(&press.page_url())),
    }
}

async fn check_out(context: &RequestContext, press: &Press) -> Result<Page, PageError> {
    match reserve(context, press).await {
        Ok(order_id) => Ok(Page::redirect(&format!("/orders/{order_id}"))),
        Err(error) => Box::pin(render_refusal(context, press, error)).await,
    }
}

/// Adds what the purchase form has selected to the visitor's picks.
async fn add_pick(context: &RequestContext, press: &Press) -> Result<Page, PageError> {
    let id = &press.drop_id;
    let outcome = match picks::edit(context, press, PickEdit::Add).await {
        Ok(Outcome::Offered(order_id)) => return Ok(Page::redirect(&format!("/orders/{order_id}"))),
        Ok(outcome) => outcome,
        // The drop has opened while the visitor typed their code, and the item is for sale.
        Err(error) if press.action == Action::Enter && error.code() == Some(code::UNITS_AVAILABLE) => {
            if SharedDrop::get(context, id).await?.listing.drop.has_cart() {
                return cart::carry_out(context, &Press { action: Action::Cart, ..press.clone() }).await;
            }
            return check_out(context, &Press { action: Action::Buy, ..press.clone() }).await;
        }
        Err(error) => return render_refusal(context, press, error).await,
    };
    let status = if matches!(outcome, Outcome::Refused(_)) { StatusCode::CONFLICT } else { StatusCode::OK };
    match outcome.notice() {
        Some(notice) => render_notice(context, id, status, press.choice.clone(), notice).await,
        None => Ok(Page::redirect(&format!("/drops/{id}"))),
    }
}

/// Leaves the waiting room or the draw.
pub async fn quit(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    match context.api().request(op::LeaveDraw::new(&id)).execute().await {
        Ok(()) => Ok(Page::redirect(&format!("/drops/{id}"))),
        Err(error) => super::refusal::render_problem(&context, &id, error).await,
    }
}

/// Leaves the waitlist.
pub async fn leave(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    context.api().request(op::LeaveWaitlist::new(&id)).execute().await?;
    Ok(Page::redirect(&format!("/drops/{id}")))
}
