//! Brings a paid order to the corrected rates of its drop.

use axum::extract::Path;
use livedrop_proto::rest::address_changes::AddressQuote;
use livedrop_proto::rest::operations as op;

use super::address_difference;
use super::order::SellerOrder;
use super::query::unless_upgrading;
use crate::forms::address::TypedAddress;
use crate::forms::form::Form;
use crate::forms::form_errors::FormErrors;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// `None` if there is nothing to correct.
pub(super) async fn quote(context: &RequestContext, order: &SellerOrder) -> Result<Option<AddressQuote>, PageError> {
    if !order.can_correct() {
        return Ok(None);
    }
    let quote = unless_upgrading(context.api().get(op::QuoteRates::new(&order.sale.id)).await)?;
    Ok(quote.filter(|quote| quote.changes_bill))
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    preview(&context, order, None).await
}

pub async fn save(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let correction = op::CorrectRates::new(&order.sale.id).with_query(address_difference::accepted(&typed));
    let Err(error) = context.api().request(correction).execute().await else {
        return Ok(Page::redirect(&format!("{}?done=rates", order.url())));
    };

    let (_, errors) = FormErrors::of_refusal(error, &[])?;
    preview(&context, order, errors.summary).await
}

async fn preview(context: &RequestContext, order: SellerOrder, refusal: Option<String>) -> Result<Page, PageError> {
    let Some(quote) = quote(context, &order).await? else { return Ok(Page::redirect(&order.url())) };
    address_difference::render(context, order, &TypedAddress::new(), None, quote, refusal)
}
