//! Corrects the shipping address of an order until it is shipped.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::operations as op;

use super::order::SellerOrder;
use crate::forms::address::{self, AddressForm, TypedAddress};
use crate::forms::form::Form;
use crate::forms::form_errors::FormErrors;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

#[derive(Template)]
#[template(path = "studio/orders/address.html")]
struct AddressPage {
    frame: Frame,
    order: SellerOrder,
    fields: AddressForm,
    summary: Option<String>,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let Some(known) = order.sale.address.clone().filter(|_| order.can_correct_address()) else {
        return Ok(Page::redirect(&order.url()));
    };
    let frame = context.frame().with_linked_styles();
    Page::render(&AddressPage { frame, order, fields: AddressForm::fixed(known), summary: None })
}

pub async fn save(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let Some(known) = order.sale.address.clone() else { return Ok(Page::redirect(&order.url())) };
    let (status, wrong, summary) = match address::parse(&typed) {
        Err(wrong) => (StatusCode::UNPROCESSABLE_ENTITY, wrong, None),
        Ok(corrected) => match context.api().request(op::CorrectAddress::new(&id, corrected)).execute().await {
            Ok(()) => return Ok(Page::redirect(&format!("{}?done=address", order.url()))),
            Err(error) => {
                let wrong = match &error {
                    PageError::Refused(problem) => address::refused_fields(problem),
                    _ => Vec::new(),
                };
                let (status, errors) = FormErrors::of_refusal(error, &[])?;
                let summary = errors.summary.filter(|_| wrong.is_empty());
                (status, wrong, summary)
            }
        },
    };
    let mut fields = AddressForm::fixed(known);
    fields.refuse(typed, wrong);
    let summary = summary.or_else(|| Some(t("notice-check-fields").to_owned()));
    Page::render_with_status(
        status,
        &AddressPage { frame: context.frame().with_linked_styles(), order, fields, summary },
    )
}
