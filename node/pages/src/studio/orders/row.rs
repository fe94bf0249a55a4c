//! An order in a list.

use std::collections::BTreeSet;

use jiff::Timestamp;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::sales::Sale;

use super::status::{Badge, badges};
use crate::orders::lines::{Pictures, distinct_names};
use crate::render::format;
use crate::serving::request_context::RequestContext;
use crate::text;

/// The lines that a row of a list names. The page of the order has all.
const LINES_PER_ROW: usize = 5;

#[derive(Default)]
pub struct OrderRow {
    pub id: String,
    pub reference: String,
    pub drop_id: String,
    /// The thumbnail of its first item, after [`add_pictures`].
    pub picture: String,
    /// Empty if it is not known.
    pub buyer: String,
    pub items: Vec<Item>,
    pub country: String,
    pub total: String,
    pub age: String,
    pub badges: Vec<Badge>,
    /// Further lines below its items.
    pub notes: Vec<String>,
    /// What to check before it is shipped.
    pub warning: Option<&'static str>,
    /// The page of its latest shipment, in the list of shipped orders.
    pub shipment_url: Option<String>,
}

impl OrderRow {
    pub fn new(sale: &Sale, now: Timestamp) -> Self {
        OrderRow {
            id: sale.id.clone(),
            reference: sale.reference.clone(),
            drop_id: sale.drop_id.clone(),
            buyer: sale.buyer_label().unwrap_or_default().to_owned(),
            items: items(&sale.lines, sale.lines.iter().map(|line| line.quantity)),
            country: sale.country.clone().unwrap_or_default(),
            total: format::money(&sale.amount),
            age: format::ago(now, &sale.paid_at),
            badges: badges(sale),
            ..OrderRow::default()
        }
    }

    /// The rows of these orders, with their pictures.
    pub async fn all(context: &RequestContext, sales: &[Sale]) -> Vec<Self> {
        let mut rows: Vec<OrderRow> = sales.iter().map(|sale| OrderRow::new(sale, context.current_time())).collect();
        add_pictures(context, &mut rows).await;
        rows
    }

    pub fn title(&self) -> &str {
        if self.buyer.is_empty() { &self.reference } else { &self.buyer }
    }

    pub fn buyer_or_dash(&self) -> &str {
        if self.buyer.is_empty() { "—" } else { &self.buyer }
    }

    /// `2 × Heron Tee · L, 1 × Cap and 3 more`
    pub fn item(&self) -> String {
        let (named, others) = self.items.split_at(self.items.len().min(LINES_PER_ROW));
        let named = named.iter().map(Item::label).collect::<Vec<_>>().join(", ");
        match others.iter().map(|item| item.units).sum::<u32>() {
            0 => named,
            count => text("sales-and-more").with("items", named).with("count", count).to_string(),
        }
    }
}

pub async fn add_pictures(context: &RequestContext, rows: &mut [OrderRow]) {
    let drop_ids: BTreeSet<&str> = rows.iter().map(|row| row.drop_id.as_str()).collect();
    let pictures = Pictures::load(context, drop_ids).await;
    for row in rows {
        let sku = row.items.first().map_or("", |item| item.sku.as_str());
        row.picture = pictures.thumbnail(&row.drop_id, sku);
    }
}

/// Some units of a line.
pub struct Item {
    pub units: u32,
    pub sku: String,
    product: String,
    variant: String,
}

impl Item {
    /// `2 × Heron Tee · L`
    pub fn label(&self) -> String {
        format!("{} × {}", self.units, product_with_variant(&self.product, &self.variant))
    }
}

/// The lines with these units, without those that have none.
pub fn items(lines: &[OrderLine], units: impl Iterator<Item = u32>) -> Vec<Item> {
    let mut items = Vec::new();
    for ((line, (product, variant)), units) in lines.iter().zip(distinct_names(lines)).zip(units) {
        if units > 0 {
            items.push(Item { units, sku: line.sku.clone(), product, variant });
        }
    }
    items
}

/// What was not refunded.
pub fn items_left(lines: &[OrderLine]) -> Vec<Item> {
    items(lines, lines.iter().map(OrderLine::units_left))
}

/// What was neither refunded nor delivered, and needs shipping.
pub fn items_to_deliver(lines: &[OrderLine]) -> Vec<Item> {
    items(lines, lines.iter().map(OrderLine::units_to_deliver))
}

pub fn product_with_variant(product: &str, variant: &str) -> String {
    if variant.is_empty() { product.to_owned() } else { format!("{product} · {variant}") }
}
