//! Records that a refund which the card could not receive was paid in another way.

use axum::extract::Path;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::refunds::OutsideRefund;
use serde::Deserialize;

use super::order::SellerOrder;
use crate::forms::form::Form;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Deserialize)]
pub struct OutsideRefundForm {
    /// As the page showed it, in minor units.
    amount: String,
}

pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<OutsideRefundForm>,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    // Otherwise the form was sent twice.
    if order.sale.undeliverable_refund.is_some() {
        let refund = OutsideRefund::builder().amount(form.amount.parse().unwrap_or_default()).build();
        context.api().request(op::RecordOutsideRefund::new(&id, refund)).execute().await?;
    }
    Ok(Page::redirect(&order.url()))
}
