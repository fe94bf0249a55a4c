//! Swaps units of a paid order for another item of the same price, or replaces them.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::shelf::{ShelfQuery, Shelves};
use livedrop_proto::rest::swaps::NewSwap;
use serde::Deserialize;

use super::dearer::{self, DearerItem};
use super::item::item_name;
use super::order::SellerOrder;
use super::row::product_with_variant;
use crate::forms::form::Form;
use crate::orders::lines::Pictures;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::{t, text};

#[derive(Template)]
#[template(path = "studio/orders/swap.html")]
struct SwapPage {
    frame: Frame,
    order: SellerOrder,
    line: OrderLine,
    name: String,
    choices: Vec<Choice>,
    dearer: Vec<DearerItem>,
    pictures: Pictures,
    /// Whether some of the line's units can be swapped without the others.
    asks_for_units: bool,
    typed: SwapForm,
    refusal: Option<String>,
}

/// An item that costs the same.
struct Choice {
    sku: String,
    name: String,
    /// How many units are free, in words. Empty if they are made to order.
    supply: String,
    is_sold_out: bool,
    is_other_product: bool,
    /// Whether it is another unit of the same item.
    is_replacement: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct SwapForm {
    sku: String,
    new_sku: String,
    units: String,
    restock: String,
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(typed): Query<SwapForm>,
) -> Result<Page, PageError> {
    render(&context, &id, typed, None).await
}

pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<SwapForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let Ok(units) = typed.units.trim().parse() else {
        return render(&context, &id, typed, Some(t("swap-units-needed").to_owned())).await;
    };
    let restock = !typed.restock.is_empty();
    let swap = NewSwap::builder().sku(&typed.sku).new_sku(&typed.new_sku).units(units).restock(restock).build();
    match context.api().request(op::SwapItem::new(&id, swap)).idempotent().execute().await {
        Ok(()) => Ok(Page::redirect(&format!("{}?done=swap", super::query::order_url(&id)))),
        Err(PageError::Refused(problem)) if matches!(problem.status, 409 | 422) => {
            let reason = problem.errors.first().map_or(&problem.detail, |error| &error.detail).clone();
            render(&context, &id, typed, Some(reason)).await
        }
        Err(error) => Err(error),
    }
}

async fn render(
    context: &RequestContext,
    id: &str,
    mut typed: SwapForm,
    refusal: Option<String>,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(context, id).await?;
    let Some(line) = order.sale.lines.iter().find(|line| line.sku == typed.sku && line.units_left() > 0).cloned()
    else {
        return Ok(Page::redirect(&order.url()));
    };
    let drop = context.api().get(op::ReadDrop::new(&order.sale.drop_id)).await?;
    let main_drop = match &drop.main_drop_id {
        Some(main_id) => context.api().get_optional(op::ReadDrop::new(main_id)).await?,
        None => None,
    };
    let shelves = context.api().get(op::ListShelves::new().with_query(ShelfQuery::of_drop(&drop.id))).await?;

    let asks_for_units = drop.has_cart() && line.units_left() > 1;
    if typed.units.is_empty() || !asks_for_units {
        typed.units = if asks_for_units { 1 } else { line.units_left() }.to_string();
    }

    let choices = choices(&drop, main_drop.as_ref(), &shelves, &line);
    if let Some(first) = choices.first()
        && typed.new_sku.is_empty()
    {
        typed.new_sku.clone_from(&first.sku);
    }

    let status = if refusal.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let product = line.product.as_deref().unwrap_or(&line.sku);
    let page = SwapPage {
        frame: context.frame(),
        name: product_with_variant(product, line.variant.as_deref().unwrap_or_default()),
        pictures: Pictures::of([&drop]),
        choices,
        dearer: dearer::items(&drop, &shelves, &line),
        order,
        line,
        asks_for_units,
        typed,
        refusal,
    };
    Page::render_with_status(status, &page)
}

/// Other sizes come first. Sold-out items are listed last and marked, so that the seller does not look for them.
fn choices(drop: &Drop, main_drop: Option<&Drop>, shelves: &Shelves, line: &OrderLine) -> Vec<Choice> {
    let price = |index: usize| drop.item_details.get(index).map_or(&drop.product.price, |details| &details.price);
    let current_price = drop.items.iter().position(|item| item.sku == line.sku).map(price);
    let mut choices = Vec::new();
    for (index, item) in drop.items.iter().enumerate() {
        let details = drop.item_details.get(index);
        let costs_the_same = *price(index) == line.unit_price || Some(price(index)) == current_price;
        let is_replacement = item.sku == line.sku;
        if is_replacement && !shelves.counted {
            continue;
        }
        if !costs_the_same || details.is_some_and(|details| details.taken_down) {
            continue;
        }

        // What early access has not sold is in its main drop by now.
        let in_main_drop = main_drop.and_then(|main| main.items.iter().find(|other| other.sku == item.sku));
        let in_drop = item.available.max(in_main_drop.map_or(0, |other| other.available));
        let free = in_drop + shelves.drop_items.get(index).map_or(0, |found| found.free_elsewhere);

        let is_sold_out = free == 0 && !drop.is_timed_edition();
        let supply = if is_sold_out {
            t("swap-sold-out").to_owned()
        } else if drop.is_timed_edition() || item.is_unlimited() {
            String::new()
        } else {
            text("swap-free").with("count", free).to_string()
        };
        let is_other_product = details.is_some_and(|details| details.product_id != line.product_id);
        choices.push(Choice {
            sku: item.sku.clone(),
            name: item_name(drop, &item.sku),
            supply,
            is_sold_out,
            is_other_product,
            is_replacement,
        });
    }
    choices.sort_by_key(|choice| (choice.is_sold_out, choice.is_other_product, choice.is_replacement));
    choices
}
