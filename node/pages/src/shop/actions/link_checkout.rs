//! The link of a sale by link: a page with its goods, and one button that reserves them all.
//!
//! Messengers open a link for its preview, and some run its scripts, so only the button holds anything.

use askama::Template;
use askama::filters::Safe;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::{DropStatus, Item};
use livedrop_proto::rest::lines::LineQuantity;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::PlaceOrder;
use livedrop_proto::rest::problem::code;

use super::guest::{self, Tap};
use super::public_form::browser_key;
use super::purchases;
use crate::drop_page::{SharedDrop, item_label};
use crate::engine::UnpaidOrder;
use crate::forms::form::{IDEMPOTENCY_KEY_FIELD, UploadForm};
use crate::orders::lines::Pictures;
use crate::render::format::{self, percent_encode};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::linked_code;
use crate::views::link_sale;

#[derive(Template)]
#[template(path = "shop/link_checkout.html")]
struct CheckoutPage<'a> {
    frame: Frame,
    drop: &'a Drop,
    preview: &'a Safe<String>,
    seller: &'a str,
    lines: Vec<Line>,
    total: String,
    refusal: Option<String>,
}

impl CheckoutPage<'_> {
    fn zone(&self) -> &str {
        self.drop.time_zone.as_deref().unwrap_or_default()
    }

    fn may_cost_more(&self) -> bool {
        !self.drop.ships_to.is_empty() || self.drop.adds_tax()
    }
}

struct Line {
    name: String,
    thumbnail: String,
    units: u64,
    amount: String,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let shared = SharedDrop::get(&context, &id).await?;
    let creator_id = &shared.listing.drop.creator_id;
    if let Some(order) = unpaid_order(&context, &id).await? {
        return Ok(linked_code::remember(&context, creator_id, Page::redirect(&order_url(&order.id))));
    }

    // To the buyer, "Sold out" would read as if somebody else had got it.
    if context.account().is_some() && free_items(&shared.listing.drop).is_empty() {
        let bought = purchases::list(&context).await?.into_iter().find(|order| order.drop_id == id);
        if let Some(order) = bought {
            return Ok(Page::redirect(&order_url(&order.id)));
        }
    }
    Ok(linked_code::remember(&context, creator_id, render(&context, &shared, None)?))
}

fn render(context: &RequestContext, shared: &SharedDrop, refusal: Option<String>) -> Result<Page, PageError> {
    let listing = &shared.listing;
    let drop = &listing.drop;
    let pictures = Pictures::of([drop]);

    let mut lines = Vec::new();
    let mut total = Money { amount: 0, ..drop.product.price.clone() };
    for (index, item) in free_items(drop) {
        let details = &listing.items[index];
        let amount = Money { amount: details.price.amount * item.available, ..details.price.clone() };
        total.amount += amount.amount;
        lines.push(Line {
            name: item_label(details),
            thumbnail: pictures.thumbnail(&drop.id, &item.sku),
            units: item.available,
            amount: format::money(&amount),
        });
    }
    // The drop's own page says why there is nothing to buy.
    if lines.is_empty() {
        return Ok(drop_page(drop));
    }

    let status = if refusal.is_some() { StatusCode::CONFLICT } else { StatusCode::OK };
    let page = CheckoutPage {
        frame: listing.frame(context),
        drop,
        preview: &shared.public.preview,
        seller: listing.creator_name(),
        lines,
        total: format::money(&total),
        refusal,
    };
    Page::render_with_status(status, &page)
}

/// What the button reserves, with the indexes of the items.
fn free_items(drop: &Drop) -> Vec<(usize, &Item)> {
    if !link_sale::is_one_order(drop) || drop.status != DropStatus::Live {
        return Vec::new();
    }
    let is_taken_down = |index: usize| drop.item_details.get(index).is_some_and(|details| details.taken_down);
    drop.items.iter().enumerate().filter(|(index, item)| item.available > 0 && !is_taken_down(*index)).collect()
}

pub async fn submit(context: RequestContext, Path(id): Path<String>, form: UploadForm) -> Result<Page, PageError> {
    let shared = SharedDrop::latest(&context, &id).await?;
    let key = browser_key(&context, &["checkout", &id, form.field(IDEMPOTENCY_KEY_FIELD).unwrap_or_default()]);

    match reserve(&context, &shared.listing.drop, &key).await {
        Ok(page) => Ok(page),
        // The drop's own page can ask for a mailed code.
        Err(error) if error.code() == Some(code::EMAIL_NOT_VERIFIED) => Ok(drop_page(&shared.listing.drop)),
        Err(error) if error.is_busy() || matches!(error.code(), None | Some(code::UNAUTHENTICATED)) => Err(error),
        Err(error) => render(&context, &*SharedDrop::latest(&context, &id).await?, Some(error.message())),
    }
}

/// Puts all free units into one order, and leads to its checkout.
async fn reserve(context: &RequestContext, drop: &Drop, key: &str) -> Result<Page, PageError> {
    let items = free_items(drop);
    let first = items.first().map(|(_, item)| order_of(drop, item));

    let mut context = context.clone();
    if context.account().is_none() {
        // If the first of two taps has taken everything, its response with the session is lost. Asking for those units
        // again finds the browser's guest.
        let is_held = |item: &&Item| item.held > 0 && link_sale::is_one_order(drop);
        let again = drop.items.iter().find(is_held).map(|item| order_of(drop, item));
        let Some(order) = first.clone().or(again) else { return Ok(drop_page(drop)) };
        context = match guest::hold(&context, order, None).await? {
            Tap::Held(held) => held.context,
            Tap::Resumed(context) => context,
            Tap::NeedsAddress => {
                let next = percent_encode(&link_sale::checkout_path(&drop.id));
                return Ok(Page::redirect(&format!("/sign-in?next={next}")));
            }
        };
    }

    let mut order = unpaid_order(&context, &drop.id).await?;
    if order.is_none()
        && let Some(first) = first
    {
        context.api().place_order(key, first).await?;
        order = unpaid_order(&context, &drop.id).await?;
    }
    let Some(order) = order else { return Ok(drop_page(drop)) };

    for (_, item) in items {
        if drop.has_cart() && !order.is_paying && order.units_of(&item.sku) == 0 {
            let line = LineQuantity::new(order_of(drop, item).quantity);
            context.api().request(op::SetOrderLine::new(&order.id, &item.sku, line)).execute().await?;
        }
    }
    Ok(Page::redirect(&order_url(&order.id)))
}

/// An order of the item's free units, or else of those that are held.
fn order_of(drop: &Drop, item: &Item) -> PlaceOrder {
    let units = if item.available > 0 { item.available } else { item.held };
    let quantity = u32::try_from(units).unwrap_or(u32::MAX);
    PlaceOrder { drop_id: drop.id.clone(), sku: Some(item.sku.clone()), quantity, payment_method: None }
}

async fn unpaid_order(context: &RequestContext, drop_id: &str) -> Result<Option<UnpaidOrder>, PageError> {
    if context.account().is_none() {
        return Ok(None);
    }
    Ok(context.api().read_participation(drop_id).await?.unpaid_orders.into_iter().find(|order| !order.is_early))
}

fn order_url(id: &str) -> String {
    format!("/orders/{id}")
}

fn drop_page(drop: &Drop) -> Page {
    Page::redirect(&format!("/drops/{}", drop.id))
}
