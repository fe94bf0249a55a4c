//! A click for what is gone, as nearly all clicks of a race are. It writes nothing, and a script gets only a notice.

use askama::Template;
use http::StatusCode;
use livedrop_proto::rest::problem::code;

use super::cart;
use super::drop::Press;
use super::new_price::pressed_item;
use super::public_form::browser_key;
use super::refusal::{shows_gone, sold_out_notice};
use crate::drop_page::{Availability, SharedDrop, Visitor};
use crate::engine::ClickCheck;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::drop::render;
use crate::shop::feedback::{Action, Feedback, LatePress};

/// It has the state of the item too, for a page whose live updates are behind.
#[derive(Template)]
#[template(path = "drop/late.html")]
struct LateNotice<'a> {
    drop_id: &'a str,
    index: usize,
    availability: Availability,
    notice: String,
    late: LatePress,
}

/// The response to a click that asks for a hold, if no unit is left. `None` if it has to be carried out.
pub async fn answer(context: &RequestContext, press: &Press) -> Result<Option<Page>, PageError> {
    let guest_secret = context.account().is_none().then(|| browser_key(context, &["guest"]));
    let key = guest_secret.as_deref().unwrap_or(&press.key);

    match context.api().check_click(key, &press.order()).await? {
        ClickCheck::Late { ticket } => respond(context, press, ticket).await.map(Some),
        ClickCheck::Held { order_id } if press.action == Action::Buy => {
            context.api().keep_up_with_last_response();
            Ok(Some(Page::redirect(&format!("/orders/{order_id}"))))
        }
        // The cart says that it has the item already.
        ClickCheck::Held { .. } | ClickCheck::Undecided => Ok(None),
    }
}

/// The same response for a click whose command was on its way while the last unit went.
pub async fn after_refusal(context: &RequestContext, press: &Press, error: &PageError) -> Option<Page> {
    if error.code() != Some(code::SOLD_OUT) || !press.asks_for_hold() {
        return None;
    }
    answer(context, press).await.ok()?
}

async fn respond(context: &RequestContext, press: &Press, ticket: String) -> Result<Page, PageError> {
    let mut shared = SharedDrop::get(context, &press.drop_id).await?;
    if !shows_gone(&shared.listing.drop, &press.choice) {
        context.api().keep_up_with_last_response();
        shared = Box::pin(SharedDrop::latest(context, &press.drop_id)).await?;
    }

    let listing = &shared.listing;
    let late = LatePress { key: ticket, choice: press.choice.clone() };
    if context.is_from_script()
        && let Some(index) = pressed_item(&listing.drop, press)
    {
        let notice = match press.action {
            Action::Cart => {
                cart::explain_shortage(listing, &Visitor::default(), &press.choice).notice.unwrap_or_default()
            }
            _ => sold_out_notice(listing, &press.choice),
        };
        let availability = Availability::of(&listing.drop, index, context.now());
        let fragment = LateNotice { drop_id: &listing.drop.id, index, availability, notice, late };
        return Page::render_with_status(StatusCode::CONFLICT, &fragment);
    }
    if press.action == Action::Cart {
        return Box::pin(cart::refuse_shortage(context, press)).await;
    }

    let visitor = Visitor::load(context, &listing.drop).await;
    let feedback = Feedback {
        notice: Some(sold_out_notice(listing, &press.choice)),
        choice: press.choice.clone(),
        sold_out: Some(late),
        ..Feedback::default()
    };
    Box::pin(render(context, &shared, &visitor, StatusCode::CONFLICT, &feedback)).await
}
