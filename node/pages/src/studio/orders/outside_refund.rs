//! Records that a refund which was given up was paid in another way, or tries it again.

use axum::extract::Path;

use super::order::SellerOrder;
use crate::forms::form::Form;
use crate::forms::outside_refund::OutsideRefundForm;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<OutsideRefundForm>,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    form.submit(&context, &id, order.sale.undeliverable_refund.is_some()).await?;
    Ok(Page::redirect(&order.url()))
}
