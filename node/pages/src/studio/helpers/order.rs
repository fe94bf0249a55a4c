//! One order as a helper sees it: what to pack, where it goes, and its shipments.

use askama::Template;
use axum::extract::Path;

use crate::forms::address;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::order::{SellerOrder, change_warning};
use crate::studio::orders::row::{Item, items_left};
use crate::studio::orders::status::{Badge, delivery_badges};
use crate::studio::shipping::shipment::ShipmentView;

#[derive(Template)]
#[template(path = "studio/helpers/order.html")]
struct OrderPage {
    frame: Frame,
    order: SellerOrder,
    list_url: &'static str,
    badges: Vec<Badge>,
    warning: Option<&'static str>,
    items: Vec<Item>,
    address: Vec<String>,
    shipments: Vec<ShipmentView>,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let sale = &order.sale;
    Page::render(&OrderPage {
        frame: context.frame(),
        list_url: if sale.pickup.is_some() { "/staff/shipping/pickups" } else { "/staff/shipping" },
        badges: delivery_badges(sale),
        warning: change_warning(sale),
        items: items_left(&sale.lines),
        address: sale.address.as_ref().map(|known| address::lines(&known.postal())).unwrap_or_default(),
        shipments: sale.shipments.iter().map(|shipment| ShipmentView::new(sale, shipment)).collect(),
        order,
    })
}
