//! Makes the statement of where a buyer stands from the API's drop, with names and times as markup.

use jiff::Timestamp;
use livedrop_pages_interface::statement::{PickedItem, Sale, SaleKind, Statement};
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::models::Drop;
use livedrop_translations::{Text, Value};

use super::items;
use crate::engine::Picks;
use crate::render::format;
use crate::views::drop_view::has_items;
use crate::views::sale_terms;

pub fn statement_of(drop: &Drop, is_settled: bool, picks: &Picks, now: Timestamp) -> Option<Statement> {
    if drop.taken_down {
        return Some(Statement::taken_down());
    }
    let sale = Sale {
        kind: sale_kind(drop),
        status: drop.status,
        is_settled,
        has_items: has_items(drop),
        entrants_first_until: drop.entrants_first_until.as_ref().map(format::near),
        items: picks.picks.iter().filter_map(|pick| picked_item(drop, pick.item, now)).collect(),
    };
    Statement::new(&sale, picks)
}

pub fn sale_kind(drop: &Drop) -> SaleKind {
    if drop.waiting_room.is_some() {
        SaleKind::Room
    } else if drop.draw.is_some() {
        SaleKind::Draw
    } else {
        SaleKind::FirstCome
    }
}

/// The name of an item's product, with its variant or size.
pub fn full_name(drop: &Drop, index: usize) -> String {
    if let Some(details) = drop.item_details.get(index) {
        return items::label(details);
    }
    match drop.items.get(index) {
        Some(item) if item.sku != DEFAULT_SKU => format!("{} · {}", drop.product.name, item.sku),
        _ => drop.product.name.clone(),
    }
}

fn picked_item(drop: &Drop, index: usize, now: Timestamp) -> Option<PickedItem> {
    let item = drop.items.get(index)?;
    let details = drop.item_details.get(index);
    let escaped_name = Text::from(full_name(drop, index)).html();
    Some(PickedItem {
        index,
        sku: item.sku.clone(),
        name: Value::Html(format!("<bdi>{escaped_name}</bdi>")),
        price: details.map_or(&drop.product.price, |details| &details.price).clone(),
        stock: item.stock,
        held: item.held,
        sold: item.sold,
        is_withdrawn: item.stock == 0 || details.is_some_and(|details| details.taken_down),
        lacks_pickup_time: sale_terms::lacks_pickup_time(drop, index, now),
    })
}
