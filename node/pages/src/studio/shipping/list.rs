//! What the list of orders shows of those that are to be shipped, and of those that were.

use std::collections::BTreeSet;

use axum::extract::Query;
use jiff::Timestamp;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::sales::{Sale, SaleFilter};

use super::parcels;
use super::queue::{self, BATCH};
use super::shipment::ShipmentView;
use crate::orders::lines::is_partly_delivered;
use crate::render::format;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::list::{self, ListParams};
use crate::studio::orders::query::Found;
use crate::studio::orders::row::{OrderRow, items};
use crate::studio::orders::scope::Scope;
use crate::t;

pub const PATH: &str = "/studio/shipping";

/// The list of orders, which opens on those to ship.
pub async fn show(
    context: RequestContext,
    Query(mut params): Query<ListParams>,
    fields: Query<Vec<(String, String)>>,
) -> Result<Page, PageError> {
    if params.filter().is_none() {
        SaleFilter::ToShip.name().clone_into(&mut params.status);
    }
    list::show(context, Query(params), fields).await
}

pub async fn rows_to_ship(context: &RequestContext, scope: &Scope) -> Result<Found<OrderRow>, PageError> {
    let found = queue::read(context, scope, BATCH).await?;
    // Only orders that are to be shipped go into the parcel.
    let unlisted = parcels::missing(context, &found.items).await?;
    let packed: BTreeSet<&String> = found.items.iter().chain(&unlisted).map(|order| &order.id).collect();

    let mut rows = Vec::new();
    for order in &found.items {
        let mut row = order.to_row(context.now());
        if is_partly_delivered(&order.lines) {
            row.notes.push(t("shipping-rest-of-order").to_owned());
        }
        let others = order.same_parcel.iter().filter(|id| packed.contains(id));
        let references: Vec<String> = others.map(|id| order_reference(id)).collect();
        if !references.is_empty() {
            row.notes.push(format!("{} {}", t("shipping-same-parcel"), references.join(", ")));
        }
        rows.push(row);
    }
    Ok(Found { items: rows, next_cursor: found.next_cursor })
}

/// An order with its latest shipment.
pub fn shipped_row(sale: &Sale, now: Timestamp) -> OrderRow {
    let mut row = OrderRow { badges: Vec::new(), ..OrderRow::new(sale, now) };
    if is_partly_delivered(&sale.lines) {
        row.items = items(&sale.lines, sale.lines.iter().map(|line| line.delivered_units.unwrap_or_default()));
    }
    if let Some(shipment) = sale.shipments.last() {
        let view = ShipmentView::new(sale, shipment);
        row.notes.push(format!("{} · {}", view.label, format::ago(now, &view.sent_at)));
        row.shipment_url = Some(view.edit_url);
    }
    row
}
