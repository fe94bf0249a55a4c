//! The receipt of an order, for printing.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::{Order, Receipt};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::OrderStatus;

use super::lines::{LineView, Pictures, photo_shape};
use crate::drop_page::TileShape;
use crate::forms::address;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "orders/receipt.html")]
struct ReceiptPage {
    frame: Frame,
    receipt: Receipt,
    reference: String,
    lines: Vec<LineView>,
    photo_shape: TileShape,
    /// The lines of the shipping address, as long as it is kept.
    address: Vec<String>,
    /// When, where and by whom it is picked up; empty if it is not.
    pickup: Vec<String>,
}

impl ReceiptPage {
    /// What was not refunded. The tax below it is the tax in this amount.
    fn kept_amount(&self) -> String {
        let Receipt { amount, refunded, .. } = &self.receipt;
        crate::views::earnings::exact(&Money {
            amount: amount.amount.saturating_sub(refunded.amount),
            ..amount.clone()
        })
    }

    /// The tax in what was not refunded, unless the row of the added tax says the same.
    fn kept_tax(&self) -> Option<&Money> {
        let added = self.receipt.added_tax.as_ref().map(|added| &added.amount);
        self.receipt.tax.as_ref().filter(|tax| Some(*tax) != added)
    }
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    context.require_account()?;
    let api = context.api();
    let (receipt, address) =
        tokio::join!(api.get(op::ReadOrderReceipt::new(&id)), api.get_optional(op::ReadOrderAddress::new(&id)));
    let receipt = receipt?;
    let order = api.get(op::ReadOrder::new(&id)).await?;
    let drop = api.get_optional(op::ReadDrop::new(&order.drop_id)).await?;
    let pickup = super::pickup::lines(&context, &order, drop.as_ref()).await?;
    let creator_id = drop.as_ref().map(|drop| drop.creator_id.as_str());
    let frame = super::frame::of_creator(&context, creator_id).await;
    let lines = Pictures::of(&drop).views(&order.drop_id, &receipt.lines);

    Page::render(&ReceiptPage {
        frame,
        reference: order_reference(&receipt.order_id),
        photo_shape: photo_shape(&context, &lines),
        lines,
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
