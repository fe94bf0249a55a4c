//! Corrects the shipping address of an order until it is shipped, or moves its pickup until it is collected.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::models::ShippingAddress;
use livedrop_proto::rest::operations as op;

use super::address_difference;
use super::order::SellerOrder;
use crate::forms::address::{self, AddressForm, TypedAddress};
use crate::forms::form::Form;
use crate::forms::form_errors::FormErrors;
use crate::forms::note::NoteField;
use crate::forms::pickup::{self, PickupFields};
use crate::orders::countries;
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
    if !order.can_correct_address() {
        return Ok(Page::redirect(&order.url()));
    }
    let fields = Fields::Address(address_form(&order));
    Page::render(&AddressPage::new(&context, order, fields, None))
}

/// Once a part is shipped, the rest stays in its country.
fn address_form(order: &SellerOrder) -> AddressForm {
    match order.sale.address.clone() {
        Some(known) if !order.sale.shipments.is_empty() => AddressForm::fixed(known),
        known => AddressForm::new(known, countries::all()),
    }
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
    if typed.contains_key("update") {
        return show_again(&context, order, &typed, StatusCode::OK, Vec::new(), None);
    }
    match address::parse(&typed) {
        Ok(corrected) => save_address(&context, order, &typed, corrected).await,
        Err(wrong) => show_again(&context, order, &typed, StatusCode::UNPROCESSABLE_ENTITY, wrong, None),
    }
}

async fn save_address(
    context: &RequestContext,
    order: SellerOrder,
    typed: &TypedAddress,
    corrected: ShippingAddress,
) -> Result<Page, PageError> {
    let accepted = address_difference::accepted(typed);
    let was_shown = accepted.difference.is_some();
    let correction = op::CorrectAddress::new(&order.sale.id, corrected.clone()).with_query(accepted);
    let Err(error) = context.api().request(correction).execute().await else {
        return Ok(Page::redirect(&format!("{}?done=address", order.url())));
    };
    let wrong = match &error {
        PageError::Refused(problem) => address::refused_fields(problem),
        _ => Vec::new(),
    };
    let (status, errors) = FormErrors::of_refusal(error, &[])?;

    // A place with other rates is refused until the seller has seen the difference.
    let quote = context.api().request(op::QuoteAddress::new(&order.sale.id, corrected.clone())).send().await;
    match quote {
        Ok(quote) if quote.changes_bill => {
            let refusal = if was_shown { errors.summary } else { None };
            address_difference::render(context, order, typed, Some(&corrected), quote, refusal)
        }
        Ok(_) | Err(PageError::Refused(_)) => show_again(context, order, typed, status, wrong, errors.summary),
        Err(error) => Err(error),
    }
}

fn show_again(
    context: &RequestContext,
    order: SellerOrder,
    typed: &TypedAddress,
    status: StatusCode,
    wrong: Vec<String>,
    refusal: Option<String>,
) -> Result<Page, PageError> {
    let summary = if wrong.is_empty() { refusal } else { Some(t("notice-check-fields").to_owned()) };
    let mut fields = address_form(&order);
    fields.refuse(typed.clone(), wrong);
    let page = AddressPage { summary, ..AddressPage::new(context, order, Fields::Address(fields), Some(typed)) };
    Page::render_with_status(status, &page)
}
