//! A press on a page whose price the seller has corrected since. Nothing is reserved or picked.
//!
//! A correction in the moment after this check is caught by the checkout, which shows the total and pays no other.

use http::StatusCode;
use livedrop_proto::rest::models::Drop;

use super::cart;
use super::drop::Press;
use super::picks::PickEdit;
use crate::drop_page::{SharedDrop, Visitor, item_label, shown_prices};
use crate::render::format;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::drop::render;
use crate::shop::feedback::{Action, Feedback};
use crate::text;

/// The [`refusal`] of a new press, which first gets the price that its page showed, from the form's list of prices.
pub async fn check_form(
    context: &RequestContext,
    press: &mut Press,
    list: Option<&str>,
    email: &str,
) -> Result<Option<Page>, PageError> {
    let asks_for_item = match press.action {
        Action::Buy | Action::Enter | Action::Wait => true,
        // The price of a line that is held cannot change.
        Action::Cart => press.order_id.is_none() && press.edit.is_none_or(|edit| edit == PickEdit::Add),
        Action::Verify | Action::Unlock => false,
    };
    let Some(list) = list.filter(|_| asks_for_item) else { return Ok(None) };
    let Ok(shared) = SharedDrop::get(context, &press.drop_id).await else { return Ok(None) };
    press.shown_price = pressed_item(&shared.listing.drop, press).and_then(|index| shown_prices::read(list, index));
    compare_prices(context, &shared, press, email).await
}

pub fn pressed_item(drop: &Drop, press: &Press) -> Option<usize> {
    match &press.choice.sku {
        Some(sku) => drop.items.iter().position(|item| item.sku == *sku),
        None => (drop.items.len() == 1 && press.action != Action::Cart).then_some(0),
    }
}

/// The page with the new price and what was chosen, if the item does not cost what the visitor saw.
pub async fn refusal(context: &RequestContext, press: &Press, email: &str) -> Result<Option<Page>, PageError> {
    if press.shown_price.is_none() {
        return Ok(None);
    }
    let shared = SharedDrop::get(context, &press.drop_id).await?;
    compare_prices(context, &shared, press, email).await
}

async fn compare_prices(
    context: &RequestContext,
    shared: &SharedDrop,
    press: &Press,
    email: &str,
) -> Result<Option<Page>, PageError> {
    let Some(shown) = press.shown_price else { return Ok(None) };
    let drop = &shared.listing.drop;
    let Some(index) = pressed_item(drop, press).filter(|index| shown_prices::price_at(drop, *index) != shown) else {
        return Ok(None);
    };
    let money = |amount| {
        let mut money = drop.product.price.clone();
        money.amount = amount;
        format::money(&money)
    };
    let notice = text("drop-price-changed")
        .with("item", shared.listing.items.get(index).map_or_else(|| drop.name().to_owned(), item_label))
        .with("price", money(shown_prices::price_at(drop, index)))
        .with("before", money(shown))
        .to_string();
    if press.action == Action::Cart {
        return Box::pin(cart::refuse_with(context, press, notice, email)).await.map(Some);
    }
    let mut feedback = Feedback { notice: Some(notice), choice: press.choice.clone(), ..Feedback::default() };
    email.clone_into(&mut feedback.cart.email);
    let visitor = Visitor::load(context, drop).await;
    Box::pin(render(context, shared, &visitor, StatusCode::CONFLICT, &feedback)).await.map(Some)
}
