//! The orders that are to be shipped, and those that were.

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::sales::SaleFilter;
use serde::Deserialize;

use super::parcels;
use super::queue::{self, BATCH, Scope};
use super::shipment::ShipmentView;
use crate::orders::lines::is_partly_delivered;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::drop_picker::DropPicker;
use crate::studio::orders::list::{Tab, read_counts};
use crate::studio::orders::query::{read_up_to, url};
use crate::studio::orders::row::{OrderRow, items};

pub const PATH: &str = "/studio/shipping";
const SHIPPED: &str = "shipped";

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ListParams {
    status: String,
    /// How many orders the last form has marked as shipped.
    shipped: Option<u32>,
    /// Whether a bulk action was chosen without any orders.
    empty: String,
}

#[derive(Template)]
#[template(path = "studio/shipping/list.html")]
struct ShippingPage {
    frame: Frame,
    scope: Scope,
    params: ListParams,
    picker: DropPicker,
    tabs: Vec<Tab>,
    to_ship: Vec<OrderRow>,
    /// By the id of an order to ship, the references of the others in its parcel.
    same_parcel: BTreeMap<String, String>,
    /// The ids of the orders to ship of which a part was shipped.
    partly_shipped: BTreeSet<String>,
    /// Each with its latest shipment.
    shipped: Vec<(OrderRow, ShipmentView)>,
    more: Option<String>,
    /// How many orders are left out because they are on hold.
    on_hold: u64,
    is_upgrading: bool,
}

impl ShippingPage {
    /// A page for the same drop.
    fn url_of(&self, page: &str) -> String {
        url(&format!("{PATH}/{page}"), &[("drop", &self.scope.drop)])
    }

    fn listed_ids(&self) -> String {
        self.to_ship.iter().map(|row| row.id.as_str()).collect::<Vec<_>>().join(" ")
    }

    fn on_hold_url(&self) -> String {
        url("/studio/orders", &[("status", SaleFilter::OnHold.name()), ("drop", &self.scope.drop)])
    }

    fn slips_url(&self) -> String {
        url("/studio/shipping/slips", &[("drop", &self.scope.drop), ("slips", "page")])
    }
}

pub async fn show(
    context: RequestContext,
    Query(mut scope): Query<Scope>,
    Query(mut params): Query<ListParams>,
) -> Result<Page, PageError> {
    let mut picker = DropPicker::load(&context, &scope.drop).await?;
    picker.keep_those_that_ship();
    let counts = read_counts(&context, &scope.drop).await?;
    if counts.is_none() {
        picker.select_one();
        scope = Scope { drop: picker.selected_id.clone(), q: String::new(), cursor: scope.cursor };
    }
    if counts.is_none() || params.status != SHIPPED {
        params.status.clear();
    }

    let (mut to_ship, mut shipped, mut same_parcel) = (Vec::new(), Vec::new(), BTreeMap::new());
    let mut partly_shipped = BTreeSet::new();
    let next_cursor = if params.status == SHIPPED {
        let list = |page| op::ListSales::new().with_query(page).with_extra_query(scope.to_query(SaleFilter::Shipped));
        let found = read_up_to(&context, list, &scope.cursor, BATCH).await?;
        for sale in &found.items {
            let mut row = OrderRow::new(sale, context.now());
            if is_partly_delivered(&sale.lines) {
                row.items = items(&sale.lines, sale.lines.iter().map(|line| line.delivered_units.unwrap_or_default()));
            }
            shipped.extend(sale.shipments.last().map(|shipment| (row, ShipmentView::new(sale, shipment))));
        }
        found.next_cursor
    } else {
        let found = queue::read(&context, &scope, BATCH).await?;
        to_ship.extend(found.items.iter().map(|order| order.to_row(context.now())));
        // Only orders that are to be shipped go into the parcel.
        let unlisted = parcels::missing(&context, &found.items).await?;
        let packed: BTreeSet<&String> = found.items.iter().chain(&unlisted).map(|order| &order.id).collect();
        for order in &found.items {
            if is_partly_delivered(&order.lines) {
                partly_shipped.insert(order.id.clone());
            }
            let others = order.same_parcel.iter().filter(|id| packed.contains(id));
            let references: Vec<String> = others.map(|id| order_reference(id)).collect();
            if !references.is_empty() {
                same_parcel.insert(order.id.clone(), references.join(", "));
            }
        }
        found.next_cursor
    };
    // The rest of a later page was shipped, and earlier pages may still have orders.
    if to_ship.is_empty() && shipped.is_empty() && next_cursor.is_none() && !scope.cursor.is_empty() {
        let count = params.shipped.map(|count| count.to_string()).unwrap_or_default();
        return Ok(Page::redirect(&scope.at("").url(PATH, &[("status", &params.status), ("shipped", &count)])));
    }

    let tab = |status: &str, label, count: u64| {
        let count = Some(count).filter(|_| scope.q.is_empty());
        Tab::new(scope.at("").url(PATH, &[("status", status)]), label, count, params.status == status)
    };
    let tabs = counts.map(|counts| {
        vec![tab("", "sales-tab-to-ship", counts.to_ship), tab(SHIPPED, "sales-tab-shipped", counts.shipped)]
    });
    Page::render(&ShippingPage {
        frame: context.frame().with_linked_styles(),
        more: next_cursor.map(|cursor| scope.at(&cursor).url(PATH, &[("status", &params.status)])),
        on_hold: counts.map_or(0, |counts| counts.on_hold),
        is_upgrading: tabs.is_none(),
        tabs: tabs.unwrap_or_default(),
        scope,
        params,
        picker,
        to_ship,
        same_parcel,
        partly_shipped,
        shipped,
    })
}

/// The former URL of a drop's list.
pub async fn show_of_drop(Path(id): Path<String>) -> Page {
    Page::redirect(&url(PATH, &[("drop", &id)]))
}
