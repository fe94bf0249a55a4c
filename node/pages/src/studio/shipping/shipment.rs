//! One shipment of an order: recording, correcting and undoing it. The other orders of its parcel follow.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::delivery::NewShipment;
use livedrop_proto::rest::models::NewOrderShipment;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::sales::{Sale, SaleShipment};
use serde::Deserialize;

use super::carrier::LastCarrier;
use super::contents::{InvalidUnits, TypedUnits, UnitsField};
use crate::forms::form::{EmptyForm, Form, UploadForm};
use crate::forms::form_errors::FormErrors;
use crate::orders::lines::units_in;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::order::SellerOrder;
use crate::studio::orders::query::{given, order_url};
use crate::studio::orders::row::{Item, items};

const ERRORS: [(&str, &str); 5] = [
    ("carrier", "shipping-wrong-carrier"),
    ("number", "shipping-wrong-number"),
    ("link", "shipping-wrong-link"),
    ("lines", "shipping-wrong-units"),
    (USED_NUMBER, "shipping-number-used"),
];
/// The name of the error of a tracking number that another parcel of the order has.
const USED_NUMBER: &str = "used_number";

/// A shipment in a list.
pub struct ShipmentView {
    /// `DHL JD014600`
    pub label: String,
    pub link: Option<String>,
    pub sent_at: Time,
    pub edit_url: String,
    /// Empty if the order was shipped in one piece.
    pub contents: String,
}

impl ShipmentView {
    pub fn new(sale: &Sale, shipment: &SaleShipment) -> Self {
        let label = format!("{} {}", shipment.carrier, shipment.number.as_deref().unwrap_or_default());
        let contents = items(&sale.lines, sale.lines.iter().map(|line| units_in(&shipment.lines, line)));
        let mut contents: Vec<String> = contents.iter().map(Item::label).collect();
        // A swap may have removed the line of an item that was in this parcel.
        for sent in shipment.lines.iter().filter(|sent| sale.lines.iter().all(|line| line.sku != sent.sku)) {
            let name = sale.swaps.iter().find(|swap| swap.sku == sent.sku).map_or(&sent.sku, |swap| &swap.name);
            contents.push(format!("{} × {name}", sent.units));
        }

        ShipmentView {
            label: label.trim_end().to_owned(),
            link: shipment.link.clone(),
            sent_at: shipment.sent_at,
            edit_url: format!("{}/shipments/{}", order_url(&sale.id), shipment.id),
            contents: contents.join(", "),
        }
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ShipmentForm {
    carrier: String,
    number: String,
    link: String,
    /// The number of shipments that the order had when the form was shown.
    after: String,
    #[serde(skip)]
    units: TypedUnits,
    /// The ids of the other orders that are marked as shipped with it.
    #[serde(skip)]
    joined: Vec<String>,
}

impl ShipmentForm {
    fn of(shipment: &SaleShipment) -> Self {
        ShipmentForm {
            carrier: shipment.carrier.clone(),
            number: shipment.number.clone().unwrap_or_default(),
            link: shipment.custom_link.clone().unwrap_or_default(),
            ..ShipmentForm::default()
        }
    }

    fn to_request(&self) -> NewShipment {
        NewShipment { carrier: self.carrier.trim().to_owned(), number: given(&self.number), link: given(&self.link) }
    }

    /// For all that an order has to ship.
    fn to_new_shipment(&self) -> NewOrderShipment {
        let NewShipment { carrier, number, link } = self.to_request();
        NewOrderShipment::builder().carrier(carrier).maybe_number(number).maybe_link(link).build()
    }
}

/// The fields of a shipment, without a `<form>` and a button.
#[derive(Template)]
#[template(path = "studio/shipping/shipment_fields.html")]
pub struct ShipmentFields {
    typed: ShipmentForm,
    errors: FormErrors,
    /// The id and reference of each other order of the parcel that is to be shipped.
    others: Vec<(String, String)>,
    units: Vec<UnitsField>,
    earlier_shipments: usize,
}

impl askama::filters::HtmlSafe for ShipmentFields {}

impl ShipmentFields {
    /// The orders of `same_parcel` that are to be shipped are ticked.
    pub fn new(carrier: String, order: &SellerOrder, same_parcel: &[SellerOrder]) -> Self {
        let joined = to_ship(same_parcel).into_iter().map(|(id, _)| id).collect();
        let typed = ShipmentForm { carrier, joined, ..ShipmentForm::default() };
        ShipmentFields::of_new(typed, FormErrors::default(), order, same_parcel)
    }

    fn of_new(typed: ShipmentForm, errors: FormErrors, order: &SellerOrder, same_parcel: &[SellerOrder]) -> Self {
        let units = if order.is_unshipped() { typed.units.fields(&order.sale) } else { Vec::new() };
        let earlier_shipments = order.sale.shipments.len();
        ShipmentFields { typed, errors, others: to_ship(same_parcel), units, earlier_shipments }
    }

    fn of_existing(typed: ShipmentForm, errors: FormErrors) -> Self {
        ShipmentFields { typed, errors, others: Vec::new(), units: Vec::new(), earlier_shipments: 0 }
    }

    fn offers_choice(&self) -> bool {
        self.units.iter().map(|field| field.most).sum::<u32>() > 1
    }

    fn shows_units(&self) -> bool {
        self.errors.of("lines").is_some() || self.units.iter().any(UnitsField::is_changed)
    }

    fn number_error(&self) -> Option<&'static str> {
        self.errors.of(USED_NUMBER).or_else(|| self.errors.of("number"))
    }

    fn is_ticked(&self, order_id: &str) -> bool {
        self.typed.joined.iter().any(|id| id == order_id)
    }
}

fn to_ship(orders: &[SellerOrder]) -> Vec<(String, String)> {
    let orders = orders.iter().filter(|order| order.is_to_ship());
    orders.map(|order| (order.sale.id.clone(), order.sale.reference.clone())).collect()
}

/// The ids of order and shipment for a shipment and for its copies in the other orders of the parcel. It comes last,
/// since the copies are found by it when a form is sent again.
async fn with_copies(
    context: &RequestContext,
    id: &str,
    shipment_id: &str,
) -> Result<Vec<(String, String)>, PageError> {
    let order = SellerOrder::load(context, id).await?;
    let mut all = Vec::new();
    if let Some(own) = find(&order, parse_id(shipment_id)?).filter(|_| order.can_correct()) {
        for other in order.same_parcel(context).await?.iter().filter(|other| other.can_correct()) {
            let copy =
                other.sale.shipments.iter().find(|sent| sent.carrier == own.carrier && sent.number == own.number);
            all.extend(copy.map(|copy| (other.sale.id.clone(), copy.id.to_string())));
        }
    }
    all.push((id.to_owned(), shipment_id.to_owned()));
    Ok(all)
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

fn done(context: &RequestContext, order_id: &str, form: &str) -> Page {
    Page::redirect(&context.studio_url(format!("{}?done={form}", order_url(order_id))))
}

pub async fn show_new(
    context: RequestContext,
    Path(id): Path<String>,
    last_carrier: LastCarrier,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    // Only the seller decides to ship in spite of a hold.
    if !order.can_ship() || (context.helper().is_some() && order.sale.shipping_hold.is_some()) {
        return Ok(Page::redirect(&context.studio_url(order.url())));
    }
    let fields = ShipmentFields::new(last_carrier.name(&context).await, &order, &order.same_parcel(&context).await?);
    Page::render(&ShipmentPage { frame: context.frame(), order, existing: None, fields })
}

/// The API records the same carrier and number once.
pub async fn create(
    context: RequestContext,
    Path(id): Path<String>,
    last_carrier: LastCarrier,
    form: UploadForm,
) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    let mut typed: ShipmentForm = form.parse()?;
    typed.units = TypedUnits::of(&form.fields);
    typed.joined = form.fields.into_iter().filter(|(name, _)| name == "joined").map(|(_, id)| id).collect();
    let mut own = typed.to_new_shipment();
    if !typed.units.is_empty() {
        let order = SellerOrder::load(&context, &id).await?;
        own.after = typed.after.parse().ok();
        let mut earlier = order.sale.shipments.iter().take(own.after.unwrap_or_default() as usize);
        if own.number.is_some() && earlier.any(|sent| sent.carrier == own.carrier && sent.number == own.number) {
            return render_invalid(&context, &id, typed, USED_NUMBER).await;
        }
        match typed.units.lines(&order.sale) {
            Ok(lines) => own.lines = lines,
            Err(InvalidUnits) => return render_invalid(&context, &id, typed, "lines").await,
        }
        own.after = own.after.filter(|_| own.lines.is_some());
    }
    for order_id in [vec![id.clone()], typed.joined.clone()].concat() {
        let shipment = if order_id == id { own.clone() } else { typed.to_new_shipment() };
        match context.api().request(op::RecordShipment::new(&order_id, shipment)).execute().await {
            Ok(()) => {}
            // It was refunded in the meantime.
            Err(error) if order_id != id && error.code() == Some(code::WRONG_STATUS) => {}
            Err(error) => return render_refusal(&context, &id, None, Some(typed), error).await,
        }
    }
    Ok(done(&context, &id, "ship").with_cookie(last_carrier.remember(&typed.carrier)))
}

pub async fn show(context: RequestContext, Path((id, shipment_id)): Path<(String, String)>) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let Some(shipment) = find(&order, parse_id(&shipment_id)?).filter(|_| order.can_correct()) else {
        return Ok(Page::redirect(&context.studio_url(order.url())));
    };
    let fields = ShipmentFields::of_existing(ShipmentForm::of(shipment), FormErrors::default());
    let existing = Some(ShipmentView::new(&order.sale, shipment));
    Page::render(&ShipmentPage { frame: context.frame(), order, existing, fields })
}

pub async fn correct(
    context: RequestContext,
    Path((id, shipment_id)): Path<(String, String)>,
    Form(typed): Form<ShipmentForm>,
) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    for (order, shipment) in with_copies(&context, &id, &shipment_id).await? {
        let correction = op::CorrectShipment::new(&order, &shipment, typed.to_request());
        if let Err(error) = context.api().request(correction).execute().await {
            return render_refusal(&context, &id, Some(parse_id(&shipment_id)?), Some(typed), error).await;
        }
    }
    Ok(done(&context, &id, "shipment"))
}

pub async fn undo(
    context: RequestContext,
    Path((id, shipment_id)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    for (order, shipment) in with_copies(&context, &id, &shipment_id).await? {
        if let Err(error) = context.api().request(op::UndoShipment::new(&order, &shipment)).execute().await {
            return render_refusal(&context, &id, Some(parse_id(&shipment_id)?), None, error).await;
        }
    }
    Ok(done(&context, &id, "undo"))
}

async fn render_refusal(
    context: &RequestContext,
    id: &str,
    shipment_id: Option<u32>,
    typed: Option<ShipmentForm>,
    error: PageError,
) -> Result<Page, PageError> {
    let (status, errors) = FormErrors::of_refusal(error, &ERRORS)?;
    Page::render_with_status(status, &page_with_errors(context, id, shipment_id, typed, errors).await?)
}

async fn render_invalid(
    context: &RequestContext,
    id: &str,
    typed: ShipmentForm,
    field: &str,
) -> Result<Page, PageError> {
    let page = page_with_errors(context, id, None, Some(typed), FormErrors::of_fields(&[field], &ERRORS)).await?;
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}

async fn page_with_errors(
    context: &RequestContext,
    id: &str,
    shipment_id: Option<u32>,
    typed: Option<ShipmentForm>,
    errors: FormErrors,
) -> Result<ShipmentPage, PageError> {
    let order = SellerOrder::load(context, id).await?;
    let shipment = shipment_id.and_then(|shipment_id| find(&order, shipment_id));
    let typed = typed.or_else(|| shipment.map(ShipmentForm::of)).unwrap_or_default();
    let existing = shipment.map(|shipment| ShipmentView::new(&order.sale, shipment));
    let fields = if existing.is_some() {
        ShipmentFields::of_existing(typed, errors)
    } else {
        ShipmentFields::of_new(typed, errors, &order, &order.same_parcel(context).await?)
    };
    Ok(ShipmentPage { frame: context.frame(), order, existing, fields })
}
