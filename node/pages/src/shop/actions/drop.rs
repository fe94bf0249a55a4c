//! The forms of a drop's page.

use axum::extract::Path;
use livedrop_proto::rest::draws::{EnterDraw, Unlock};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::waitlist::JoinWaitlist;
use serde::{Deserialize, Serialize};

use super::cart;
use super::identify::{Credentials, Identity, identify, request_confirmation};
use super::intent::Intent;
use super::public_form::{PublicForm, browser_key};
use super::refusal::{render_notice, render_prompt, render_refusal};
use super::reserve::reserve;
use super::room::{self, ChoiceEdit};
use crate::drop_page::SharedDrop;
use crate::forms::email_typos::ASKED_EMAIL;
use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::{Action, Choice};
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
    /// For the cart bar: what to do with the item among the choices for a waiting room, instead of reserving it.
    #[serde(default)]
    pub edit: Option<ChoiceEdit>,
}

impl Press {
    /// The access code as a hidden field, if one was typed.
    pub fn access_code_field(&self) -> Vec<(&'static str, String)> {
        if self.access_code.is_empty() { Vec::new() } else { vec![("code", self.access_code.clone())] }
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
pub async fn buy(context: RequestContext, Path(id): Path<String>, form: PublicForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Buy, form).await
}

pub async fn change_cart(context: RequestContext, Path(id): Path<String>, form: PublicForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Cart, form).await
}

pub async fn enter(context: RequestContext, Path(id): Path<String>, form: PublicForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Enter, form).await
}

pub async fn wait(context: RequestContext, Path(id): Path<String>, form: PublicForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Wait, form).await
}

/// Opens an early access for a visitor who knows its code.
pub async fn unlock(context: RequestContext, Path(id): Path<String>, form: PublicForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Unlock, form).await
}

/// Confirms the email address during the countdown, so that no code is needed at the opening.
pub async fn verify(context: RequestContext, Path(id): Path<String>, form: PublicForm) -> Result<Page, PageError> {
    submit(&context, id, Action::Verify, form).await
}

async fn submit(
    context: &RequestContext,
    drop_id: String,
    action: Action,
    form: PublicForm,
) -> Result<Page, PageError> {
    let field = |name| form.fields.field(name).map(str::to_owned);
    let (key, code) = (field("key").unwrap_or_default(), field("code").unwrap_or_default());
    // The API refuses 0, so that what is no number gets the same message beside the form.
    let quantity = form.fields.field("quantity").map(|typed| typed.trim().parse::<u32>().unwrap_or(0));
    let choice = Choice { sku: field("sku"), quantity };
    let (choice, order_id) =
        if action == Action::Cart { cart::read_choice(&form.fields, choice) } else { (choice, None) };
    let (edit, choice) = match ChoiceEdit::read(&form.fields).filter(|_| action == Action::Cart) {
        Some((edit, sku)) => (Some(edit), Choice { sku: Some(sku), quantity: None }),
        None => (None, choice),
    };
    let credentials = Credentials {
        email: field("email"),
        email_code: field("email_code"),
        resend: field("resend"),
        asked_email: field(ASKED_EMAIL),
    };
    let key = match form.is_personal && !key.is_empty() {
        true => key,
        // A shared page has no key without JavaScript, and an embed's key is known to its site.
        false => browser_key(context, &[&key, &choice.url(&drop_id)]),
    };
    let press = Press {
        drop_id,
        action,
        choice,
        key,
        access_code: code,
        is_personal: form.is_personal,
        shown: field("shown"),
        order_id,
        edit,
    };
    let needs_proof = match action {
        Action::Verify => true,
        // For those who are signed in, the API decides. That saves the crowd a read.
        _ if action == Action::Unlock || context.account().is_some() => false,
        _ => {
            let drop = &SharedDrop::get(context, &press.drop_id).await?.listing.drop;
            needs_confirmed_email(drop) || awaits_room(drop)
        }
    };
    // The rare paths are boxed, so that the future of a press stays small.
    let identity = match context.account().is_some() && !credentials.wants_code(needs_proof) {
        true => Identity::Known(context.clone()),
        false => Box::pin(identify(context, credentials, needs_proof, &Intent::Drop(press.clone()))).await?,
    };
    match identity {
        Identity::Known(context) => carry_out(&context, &press).await,
        Identity::Incomplete(prompt) if action == Action::Cart => Box::pin(cart::ask(context, &press, prompt)).await,
        Identity::Incomplete(prompt) => Box::pin(render_prompt(context, &press, prompt)).await,
        Identity::Elsewhere(url) => Ok(Page::redirect(&url)),
    }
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
    if press.action == Action::Cart {
        return Box::pin(cart::carry_out(context, press)).await;
    }
    if press.action == Action::Enter {
        return Box::pin(enter_drop(context, press)).await;
    }
    match next_url(context, press).await {
        Ok(url) => Ok(Page::redirect(&url)),
        Err(error) => Box::pin(render_refusal(context, press, error)).await,
    }
}

/// The view of an item adds a choice for the waiting room. Other forms replace the entry.
async fn enter_drop(context: &RequestContext, press: &Press) -> Result<Page, PageError> {
    let (id, Choice { sku, quantity }) = (&press.drop_id, press.choice.clone());
    let shared = SharedDrop::get(context, id).await?;
    let notice = match shared.listing.has_items() && shared.listing.drop.waiting_room.is_some() {
        true => room::edit(context, press, ChoiceEdit::Add).await,
        false => {
            context.api().request(op::EnterDraw::new(id, EnterDraw { sku, quantity })).execute().await.map(|()| None)
        }
    };
    match notice {
        Ok(None) => Ok(Page::redirect(&format!("/drops/{id}"))),
        Ok(Some(notice)) => render_notice(context, id, press.choice.clone(), notice).await,
        Err(error) => render_refusal(context, press, error).await,
    }
}

async fn next_url(context: &RequestContext, press: &Press) -> Result<String, PageError> {
    let (api, id, Choice { sku, quantity }) = (context.api(), &press.drop_id, press.choice.clone());
    match press.action {
        Action::Buy => return Ok(format!("/orders/{}", reserve(context, press).await?)),
        Action::Verify | Action::Unlock | Action::Cart | Action::Enter => return Ok(press.page_url()),
        Action::Wait => {
            let place = api.request(op::JoinWaitlist::new(id, JoinWaitlist { sku, quantity })).send().await?;
            // Units became available at that moment.
            if let Some(order_id) = place.order_id {
                return Ok(format!("/orders/{order_id}"));
            }
            request_confirmation(context).await;
        }
    }
    Ok(format!("/drops/{id}"))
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
