//! Reads the orders that are to be shipped, and those of them that a creator has selected.

use jiff::Timestamp;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::lines::{LineUnits, OrderLine};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::{Parcel, ShippingAddress};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::sales::{ListSales, Sale, SaleFilter};

use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::order::{SellerOrder, change_warning};
use crate::studio::orders::query::{Found, read_up_to, unless_upgrading};
use crate::studio::orders::row::{OrderRow, items_to_deliver};
use crate::studio::orders::scope::Scope;

/// The orders on a page of the list.
pub const BATCH: usize = 50;
/// The most orders that are selected at once. Their ids are in the URL, of which proxies commonly take 8 KiB.
pub const SELECTED_MAX: usize = 3 * BATCH;

pub struct OrderToShip {
    pub id: String,
    pub buyer: String,
    pub address: Option<ShippingAddress>,
    pub note: Option<String>,
    pub drop_id: String,
    pub lines: Vec<OrderLine>,
    /// The ids of the other orders of its parcel.
    pub same_parcel: Vec<String>,
    pub ordered_at: Time,
    /// Withdrawn units that cost nothing. Others put the order on hold until they are refunded.
    pub withdrawn_lines: Vec<LineUnits>,
    /// The tracking numbers of its earlier parcels.
    pub used_numbers: Vec<String>,
    pub revision: u32,
    pub warning: Option<&'static str>,
}

impl OrderToShip {
    pub fn of_sale(sale: Sale) -> Self {
        OrderToShip {
            buyer: sale.buyer_label().unwrap_or_default().to_owned(),
            warning: change_warning(&sale),
            id: sale.id,
            address: sale.address,
            note: sale.note,
            drop_id: sale.drop_id,
            lines: sale.lines,
            same_parcel: sale.same_parcel,
            ordered_at: sale.paid_at,
            withdrawn_lines: sale.withdrawn_lines.unwrap_or_default(),
            used_numbers: sale.shipments.into_iter().filter_map(|shipment| shipment.number).collect(),
            revision: sale.revision,
        }
    }

    fn of_parcel(parcel: Parcel, drop_id: &str) -> Self {
        OrderToShip {
            id: parcel.order_id,
            buyer: parcel.address.as_ref().map(|address| address.name.clone()).unwrap_or_default(),
            address: parcel.address.map(ShippingAddress::from),
            note: parcel.note,
            drop_id: drop_id.to_owned(),
            lines: parcel.lines,
            same_parcel: Vec::new(),
            ordered_at: parcel.ordered_at,
            withdrawn_lines: Vec::new(),
            used_numbers: Vec::new(),
            revision: parcel.revision.unwrap_or_default(),
            warning: None,
        }
    }

    pub fn to_row(&self, now: Timestamp) -> OrderRow {
        OrderRow {
            id: self.id.clone(),
            reference: order_reference(&self.id),
            drop_id: self.drop_id.clone(),
            buyer: self.buyer.clone(),
            items: items_to_deliver(&self.lines),
            country: self.address.as_ref().map(|address| address.country.clone()).unwrap_or_default(),
            age: format::ago(now, &self.ordered_at),
            warning: self.warning,
            ..OrderRow::default()
        }
    }
}

/// At most `limit` orders, newest first. During an upgrade only those of a drop can be read.
pub async fn read(context: &RequestContext, scope: &Scope, limit: usize) -> Result<Found<OrderToShip>, PageError> {
    // An order must not be shipped twice, nor after a refund, because this node lags.
    let list = |page| {
        let latest = Page { consistency: Some(Consistency::Linearizable), ..page };
        op::ListSales::new().with_query(ListSales::new(latest, scope.to_query(Some(SaleFilter::ToShip))))
    };
    if let Some(found) = unless_upgrading(read_up_to(context, list, &scope.cursor, limit).await)? {
        let items = found.items.into_iter().map(OrderToShip::of_sale).collect();
        return Ok(Found { items, next_cursor: found.next_cursor });
    }
    if scope.drop.is_empty() {
        return Ok(Found::default());
    }
    let found = read_up_to(context, |page| op::ListParcels::new(&scope.drop).with_query(page), &scope.cursor, limit);
    let found = found.await?;
    let items = found.items.into_iter().map(|parcel| OrderToShip::of_parcel(parcel, &scope.drop)).collect();
    Ok(Found { items, next_cursor: found.next_cursor })
}

/// The URL of a page at `path` on which these orders are selected. None are if they are too many.
pub fn selection_url<'a>(path: &str, scope: &Scope, orders: impl Iterator<Item = &'a OrderToShip>) -> String {
    let mut ticked: Vec<(&str, &str)> = orders.map(|order| ("order", order.id.as_str())).collect();
    if ticked.len() > SELECTED_MAX {
        ticked.clear();
    }
    scope.url(path, &ticked)
}

/// The orders that were ticked in the list.
pub struct Selection {
    pub scope: Scope,
    pub ids: Vec<String>,
    /// Whether the URL asks for the whole page of the list, as it is now.
    pub is_all: bool,
}

#[derive(Default)]
pub struct Selected {
    pub to_ship: Vec<OrderToShip>,
    /// Those that were shipped, refunded or put on hold in the meantime.
    pub others: Vec<Sale>,
}

impl Selection {
    pub fn new(fields: &[(String, String)]) -> Result<Self, PageError> {
        let values = |name: &'static str| fields.iter().filter(move |(other, _)| other == name).map(|(_, value)| value);
        let mut ids: Vec<String> = Vec::new();
        // Without a script the box above all rows does not tick the others, so it has their ids. So has the box that
        // stands for the orders that were ticked on other pages.
        let listed = values("all").flat_map(|all| all.split(' ')).filter(|id| id.starts_with("ord_"));
        for id in values("order").map(String::as_str).chain(listed) {
            if !ids.iter().any(|known| known == id) {
                ids.push(id.to_owned());
            }
            if ids.len() > SELECTED_MAX {
                return Err(PageError::InvalidForm(
                    crate::text("shipping-too-many").with("count", SELECTED_MAX).to_string(),
                ));
            }
        }
        Ok(Selection { scope: Scope::of_fields(fields), ids, is_all: values("all").any(|all| all == "on") })
    }

    pub fn is_empty(&self) -> bool {
        self.ids.is_empty() && !self.is_all
    }

    pub async fn load(&self, context: &RequestContext) -> Result<Selected, PageError> {
        // New orders push the selected ones down the list.
        let limit = if self.is_all { BATCH } else { self.ids.len().clamp(BATCH, SELECTED_MAX) + BATCH };
        let mut to_ship = read(context, &self.scope, limit).await?.items;
        to_ship.retain(|order| self.is_all || self.ids.contains(&order.id));
        let mut selected = Selected { to_ship, others: Vec::new() };
        for id in &self.ids {
            if selected.to_ship.iter().all(|order| order.id != *id) {
                let order = SellerOrder::load(context, id).await?;
                match order.is_to_ship() {
                    true => selected.to_ship.push(OrderToShip::of_sale(order.sale)),
                    false => selected.others.push(order.sale),
                }
            }
        }
        if self.is_all {
            selected.to_ship.truncate(BATCH);
        }
        Ok(selected)
    }
}
