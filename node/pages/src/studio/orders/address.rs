//! Corrects the shipping address of an order until it is shipped, or moves its pickup until it is collected.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::operations as op;

use super::order::SellerOrder;
use crate::forms::address::{self, AddressForm, TypedAddress};
use crate::forms::form::Form;
use crate::forms::form_errors::FormErrors;
use crate::forms::note::NoteField;
use crate::forms::pickup::{self, PickupFields};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

#[derive(Template)]
#[template(path = "studio/orders/address.html")]
struct AddressPage {
    frame: Frame,
    order: SellerOrder,
    fields: Fields,
    note: NoteField,
    summary: Option<String>,
}

enum Fields {
    Address(AddressForm),
    Pickup(PickupFields),
}

impl AddressPage {
    fn new(context: &RequestContext, order: SellerOrder, fields: Fields, typed: Option<&TypedAddress>) -> Self {
        let note = NoteField::new(typed, order.sale.note.clone());
        AddressPage { frame: context.frame().with_linked_styles(), order, fields, note, summary: None }
    }

    fn title(&self) -> &'static str {
        t(if matches!(self.fields, Fields::Pickup(_)) { "pickup-change" } else { "sales-address-edit" })
    }
}

/// `None` if the order does not wait for a pickup.
async fn pickup_fields(context: &RequestContext, order: &SellerOrder) -> Result<Option<PickupFields>, PageError> {
    let Some(own) = order.sale.pickup.as_ref().filter(|_| order.awaits_pickup()) else { return Ok(None) };
    let slots = pickup::slots(context, &order.sale.id).await?;
    Ok(Some(PickupFields::of_paid(&own.time_zone, slots, own.name.clone(), &own.slot)))
}

async fn save_pickup(context: &RequestContext, order: SellerOrder, typed: &TypedAddress) -> Result<Page, PageError> {
    let (status, wrong, summary) = match pickup::save(context, &order.sale.id, typed).await {
        Ok(wrong) if wrong.is_empty() => return Ok(Page::redirect(&format!("{}?done=pickup", order.url()))),
        Ok(wrong) => (StatusCode::UNPROCESSABLE_ENTITY, wrong, Some(t("notice-check-fields").to_owned())),
        Err(error) => {
            let (status, errors) = FormErrors::of_refusal(error, &[])?;
            (status, Vec::new(), errors.summary)
        }
    };
    let Some(mut fields) = pickup_fields(context, &order).await? else { return Ok(Page::redirect(&order.url())) };
    fields.refuse(typed, wrong);
    let page = AddressPage { summary, ..AddressPage::new(context, order, Fields::Pickup(fields), Some(typed)) };
    Page::render_with_status(status, &page)
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    if let Some(fields) = pickup_fields(&context, &order).await? {
        return Page::render(&AddressPage::new(&context, order, Fields::Pickup(fields), None));
    }
    let Some(known) = order.sale.address.clone().filter(|_| order.can_correct_address()) else {
        return Ok(Page::redirect(&order.url()));
    };
    Page::render(&AddressPage::new(&context, order, Fields::Address(AddressForm::fixed(known)), None))
}

pub async fn save(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    if pickup::is_submitted(&typed) {
        return save_pickup(&context, order, &typed).await;
    }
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
    fields.refuse(typed.clone(), wrong);
    let summary = summary.or_else(|| Some(t("notice-check-fields").to_owned()));
    let page = AddressPage { summary, ..AddressPage::new(&context, order, Fields::Address(fields), Some(&typed)) };
    Page::render_with_status(status, &page)
}
