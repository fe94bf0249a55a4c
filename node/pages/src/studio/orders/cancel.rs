//! Cancels a buyer's unpaid order.

use axum::extract::Path;
use livedrop_proto::rest::operations as op;

use super::order::SellerOrder;
use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    if let Err(error) = context.api().request(op::CancelOrder::new(&id)).execute().await {
        // An order that was paid or has ended in the meantime is explained by its page.
        if error.is_busy() || SellerOrder::load(&context, &id).await?.is_unpaid() {
            return Err(error);
        }
    }
    Ok(Page::redirect(&format!("{}?done=cancel", order.url())))
}
