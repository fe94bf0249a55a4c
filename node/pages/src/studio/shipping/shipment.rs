//! One shipment of an order: recording, correcting and undoing it.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::delivery::NewShipment;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::SaleShipment;
use serde::Deserialize;

use super::carrier::LastCarrier;
use crate::error_page::PageError;
use crate::form::{EmptyForm, Form};
use crate::form_errors::FormErrors;
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;
use crate::studio::orders::order::SellerOrder;
use crate::studio::orders::query::{given, order_url};
use crate::studio::orders::row::shortened;

const ERRORS: [(&str, &str); 3] =
    [("carrier", "shipping-wrong-carrier"), ("number", "shipping-wrong-number"), ("link", "shipping-wrong-link")];
/// A carrier with its tracking number, in bytes.
const LABEL_BYTES: usize = 80;

/// A shipment in a list.
pub struct ShipmentView {
    /// `DHL JD014600`
    pub label: String,
    pub link: Option<String>,
    pub sent_at: String,
    pub edit_url: String,
}

impl ShipmentView {
    pub fn new(order_id: &str, shipment: &SaleShipment) -> Self {
        let label = format!("{} {}", shipment.carrier, shipment.number.as_deref().unwrap_or_default());
        ShipmentView {
            label: shortened(label.trim_end(), LABEL_BYTES),
            link: shipment.link.clone(),
            sent_at: shipment.sent_at.clone(),
            edit_url: format!("{}/shipments/{}", order_url(order_id), shipment.id),
        }
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ShipmentForm {
    carrier: String,
    number: String,
    link: String,
}

impl ShipmentForm {
    fn of(shipment: &SaleShipment) -> Self {
        ShipmentForm {
            carrier: shipment.carrier.clone(),
            number: shipment.number.clone().unwrap_or_default(),
            link: shipment.custom_link.clone().unwrap_or_default(),
        }
    }

    fn to_request(&self) -> NewShipment {
        NewShipment { carrier: self.carrier.trim().to_owned(), number: given(&self.number), link: given(&self.link) }
    }
}

/// The fields of a shipment, without a `<form>` and a button.
#[derive(Template)]
#[template(path = "studio/shipping/shipment_fields.html")]
pub struct ShipmentFields {
    typed: ShipmentForm,
    errors: FormErrors,
}

impl askama::filters::HtmlSafe for ShipmentFields {}

impl ShipmentFields {
    pub fn new(carrier: String) -> Self {
        ShipmentFields { typed: ShipmentForm { carrier, ..ShipmentForm::default() }, errors: FormErrors::default() }
    }
}

#[derive(Template)]
#[template(path = "studio/shipping/shipment.html")]
struct ShipmentPage {
    frame: Frame,
    order: SellerOrder,
    /// The shipment that is corrected; `None` for a new one.
    existing: Option<ShipmentView>,
    fields: ShipmentFields,
}

impl ShipmentPage {
    fn title(&self) -> &'static str {
        crate::t(if self.existing.is_some() { "shipping-edit-title" } else { "shipping-add-title" })
    }
}

fn find(order: &SellerOrder, shipment_id: u32) -> Option<&SaleShipment> {
    order.sale.shipments.iter().find(|shipment| shipment.id == shipment_id)
}

fn parse_id(shipment_id: &str) -> Result<u32, PageError> {
    shipment_id.parse().map_err(|_| PageError::not_found())
}

fn done(order_id: &str, form: &str) -> Page {
    Page::redirect(&format!("{}?done={form}", order_url(order_id)))
}

pub async fn show_new(
    context: RequestContext,
    Path(id): Path<String>,
    last_carrier: LastCarrier,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    if !order.can_ship() {
        return Ok(Page::redirect(&order.url()));
    }
    let fields = ShipmentFields::new(last_carrier.name(&context).await);
    Page::render(&ShipmentPage { frame: context.frame(), order, existing: None, fields })
}

/// The API records the same carrier and number once.
pub async fn create(
    context: RequestContext,
    Path(id): Path<String>,
    last_carrier: LastCarrier,
    Form(typed): Form<ShipmentForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    match context.api().request(op::ShipOrder::new(&id, typed.to_request())).execute().await {
        Ok(()) => Ok(done(&id, "ship").with_cookie(last_carrier.remember(&typed.carrier))),
        Err(error) => render_refusal(&context, &id, None, Some(typed), error).await,
    }
}

pub async fn show(context: RequestContext, Path((id, shipment_id)): Path<(String, String)>) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let Some(shipment) = find(&order, parse_id(&shipment_id)?).filter(|_| order.can_correct()) else {
        return Ok(Page::redirect(&order.url()));
    };
    let fields = ShipmentFields { typed: ShipmentForm::of(shipment), errors: FormErrors::default() };
    let existing = Some(ShipmentView::new(&id, shipment));
    Page::render(&ShipmentPage { frame: context.frame(), order, existing, fields })
}

pub async fn correct(
    context: RequestContext,
    Path((id, shipment_id)): Path<(String, String)>,
    Form(typed): Form<ShipmentForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    match context.api().request(op::CorrectShipment::new(&id, &shipment_id, typed.to_request())).execute().await {
        Ok(()) => Ok(done(&id, "shipment")),
        Err(error) => render_refusal(&context, &id, Some(parse_id(&shipment_id)?), Some(typed), error).await,
    }
}

pub async fn undo(
    context: RequestContext,
    Path((id, shipment_id)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    match context.api().request(op::UndoShipment::new(&id, &shipment_id)).execute().await {
        Ok(()) => Ok(done(&id, "undo")),
        Err(error) => render_refusal(&context, &id, Some(parse_id(&shipment_id)?), None, error).await,
    }
}

async fn render_refusal(
    context: &RequestContext,
    id: &str,
    shipment_id: Option<u32>,
    typed: Option<ShipmentForm>,
    error: PageError,
) -> Result<Page, PageError> {
    let (status, errors) = FormErrors::of_refusal(error, &ERRORS)?;
    let order = SellerOrder::load(context, id).await?;
    let shipment = shipment_id.and_then(|shipment_id| find(&order, shipment_id));
    let typed = typed.or_else(|| shipment.map(ShipmentForm::of)).unwrap_or_default();
    let existing = shipment.map(|shipment| ShipmentView::new(id, shipment));
    let page = ShipmentPage { frame: context.frame(), order, existing, fields: ShipmentFields { typed, errors } };
    Page::render_with_status(status, &page)
}
