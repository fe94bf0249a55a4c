//! The receipt of an order, for printing.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::delivery::Receipt;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::OrderStatus;

use crate::address;
use crate::error_page::PageError;
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;

#[derive(Template)]
#[template(path = "orders/receipt.html")]
struct ReceiptPage {
    frame: Frame,
    receipt: Receipt,
    reference: String,
    /// The price of all units.
    units: String,
    /// The lines of the shipping address, as long as it is kept.
    address: Vec<String>,
    /// When, where and by whom it is picked up; empty if it is not.
    pickup: Vec<String>,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    context.require_account()?;
    let api = context.api();
    let (receipt, address) =
        tokio::join!(api.get(op::ReadReceipt::new(&id)), api.get_optional(op::ReadOrderAddress::new(&id)));
    let receipt = receipt?;
    let mut pickup = Vec::new();
    if receipt.postage.is_none() {
        let order = api.get(op::ReadOrder::new(&id)).await?;
        if order.pickup.is_some() {
            let drop = api.get_optional(op::ReadDrop::new(&order.drop_id)).await?;
            pickup = super::pickup::lines(&context, &order, drop.as_ref()).await?;
        }
    }
    let mut units = receipt.unit_price.clone();
    units.amount *= u64::from(receipt.quantity);
    Page::render(&ReceiptPage {
        frame: context.frame(),
        reference: order_reference(&receipt.order_id),
        units: crate::earnings::exact(&units),
        address: address?.as_ref().map(|it| address::lines(&it.postal())).unwrap_or_default(),
        pickup,
        receipt,
    })
}

/// Whether an order was paid, and so has a receipt.
pub fn has_receipt(order: &Order) -> bool {
    let paid = [OrderStatus::Confirmed, OrderStatus::Refunding, OrderStatus::Refunded];
    order.amount.amount > 0 && paid.contains(&order.status)
}
