//! Marks the selected orders as shipped, with one carrier and a tracking number for each parcel.

use std::collections::BTreeMap;

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::models::{NewParcel, ShipParcels};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::sales::Sale;

use super::carrier::{LastCarrier, is_one_line};
use super::list::PATH;
use super::parcels::{self, Parcel};
use super::queue::{OrderToShip, Selected, Selection, selection_url};
use crate::forms::form::UploadForm;
use crate::forms::form_errors::FormErrors;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::order::is_same_address;
use crate::studio::orders::row::{OrderRow, add_pictures};
use crate::studio::orders::scope::Scope;
use crate::{t, text};

/// The field that names an order in the parcel of a row.
const JOINED: &str = "joined";
const JOINED_MAX: usize = 1_000;

#[derive(Template)]
#[template(path = "studio/shipping/bulk.html")]
struct BulkPage {
    frame: Frame,
    scope: Scope,
    list_url: String,
    typed: Typed,
    /// One for each parcel.
    rows: Vec<OrderRow>,
    /// The ids of the orders besides the first of each parcel.
    joined: Vec<String>,
    /// The other orders of these parcels, which were not selected. They may have joined after the packing.
    unselected: Vec<OrderRow>,
    /// The references of selected orders that no longer wait for a shipment.
    left_out: Vec<String>,
    refused: Refused,
}

impl BulkPage {
    fn order_count(&self) -> usize {
        self.rows.len() + self.joined.len()
    }
}

/// The form. The field of a tracking number has the id of the parcel's first order as its name.
#[derive(Default)]
struct Typed {
    carrier: String,
    numbers: BTreeMap<String, String>,
}

impl Typed {
    fn number(&self, order_id: &str) -> &str {
        self.numbers.get(order_id).map_or("", String::as_str)
    }

    /// The number of an order, or else of another one in its parcel.
    fn number_in_parcel(&self, order_id: &str, same_parcel: &[String]) -> Option<&str> {
        let number = self.numbers.get(order_id).or_else(|| same_parcel.iter().find_map(|id| self.numbers.get(id)));
        number.map(String::as_str).filter(|number| !number.is_empty())
    }

    /// Whether a shipment as typed here was recorded already, because the form is submitted again.
    fn is_recorded(&self, sale: &Sale) -> bool {
        let number = self.number_in_parcel(&sale.id, &sale.same_parcel);
        sale.shipments.iter().any(|shipment| shipment.carrier == self.carrier && shipment.number.as_deref() == number)
    }
}

#[derive(Default)]
struct Refused {
    summary: Option<String>,
    carrier: Option<&'static str>,
    /// By order id.
    rows: BTreeMap<String, String>,
}

impl Refused {
    fn of(&self, order_id: &str) -> Option<&String> {
        self.rows.get(order_id)
    }
}

pub async fn show(
    context: RequestContext,
    Query(fields): Query<Vec<(String, String)>>,
    last_carrier: LastCarrier,
) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    let selection = Selection::new(&fields)?;
    if selection.is_empty() {
        return Ok(Page::redirect(&context.studio_url(selection.scope.url(PATH, &[("empty", "1")]))));
    }
    let selected = selection.load(&context).await?;
    let typed = Typed { carrier: last_carrier.name(&context).await, ..Typed::default() };
    render(&context, StatusCode::OK, selection.scope, selected, typed, Refused::default()).await
}

async fn render(
    context: &RequestContext,
    status: StatusCode,
    scope: Scope,
    selected: Selected,
    mut typed: Typed,
    mut refused: Refused,
) -> Result<Page, PageError> {
    let unselected = parcels::missing(context, &selected.to_ship).await?;
    let list_url = selection_url(&context.studio_url(PATH), &scope, selected.to_ship.iter());
    let parcels = parcels::group(selected.to_ship);
    // Another order of a parcel may be its first one now.
    for Parcel { first, others } in &parcels {
        let number = typed.number_in_parcel(&first.id, &first.same_parcel).map(str::to_owned);
        typed.numbers.extend(number.map(|number| (first.id.clone(), number)));
        if let Some(why) = others.iter().find_map(|order| refused.rows.remove(&order.id)) {
            refused.rows.entry(first.id.clone()).or_insert(why);
        }
    }

    let mut rows: Vec<OrderRow> = parcels.iter().map(|parcel| parcel.to_row(context.now())).collect();
    add_pictures(context, &mut rows).await;
    let page = BulkPage {
        frame: context.frame().with_linked_styles(),
        list_url,
        unselected: unselected.iter().map(|order| order.to_row(context.now())).collect(),
        left_out: selected.others.into_iter().map(|sale| sale.reference).collect(),
        joined: parcels.into_iter().flat_map(|parcel| parcel.others).map(|order| order.id).collect(),
        scope,
        typed,
        rows,
        refused,
    };
    Page::render_with_status(status, &page)
}

pub async fn submit(context: RequestContext, last_carrier: LastCarrier, form: UploadForm) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    let (mut typed, mut fields, mut joined) = (Typed::default(), Vec::new(), Vec::new());
    for (name, value) in form.fields {
        if name == "carrier" {
            typed.carrier = trim_invisible(&value).to_owned();
        } else if name.starts_with("ord_") {
            typed.numbers.insert(name.clone(), trim_invisible(&value).to_owned());
            fields.push(("order".to_owned(), name));
        } else if name == JOINED {
            joined.push(value);
        } else if name != "all" {
            fields.push((name, value));
        }
    }
    // Only the orders that the form has shown: one that has joined a parcel since was not packed.
    let mut selection = Selection::new(&fields)?;
    selection.ids.extend(joined.into_iter().take(JOINED_MAX));
    let mut selected = selection.load(&context).await?;
    let (scope, repeated) = (selection.scope, selected.others.iter().filter(|sale| typed.is_recorded(sale)).count());
    selected.others.retain(|sale| !typed.is_recorded(sale));

    if let Some(refused) = check(&typed, &selected.to_ship) {
        return render(&context, StatusCode::UNPROCESSABLE_ENTITY, scope, selected, typed, refused).await;
    }
    // The seller decides again when some of the orders were shipped or refunded elsewhere.
    if !selected.others.is_empty() {
        let refused = Refused { summary: Some(t("shipping-changed").to_owned()), ..Refused::default() };
        return render(&context, StatusCode::CONFLICT, scope, selected, typed, refused).await;
    }
    let parcel = |order: &OrderToShip| {
        let number = typed.number_in_parcel(&order.id, &order.same_parcel);
        NewParcel::builder()
            .order_id(order.id.as_str())
            .carrier(typed.carrier.as_str())
            .maybe_number(number)
            .revision(order.revision)
            .build()
    };
    let parcels = selected.to_ship.iter().map(parcel).collect();
    let done = match context.api().request(op::RecordShipments::new(ShipParcels::new(parcels))).send().await {
        Ok(done) => done,
        Err(error) => {
            let (status, errors) = FormErrors::of_refusal(error, &[])?;
            let refused = Refused { summary: errors.summary, ..Refused::default() };
            return render(&context, status, scope, selected, typed, refused).await;
        }
    };

    let (count, cookie) = (repeated + (done.shipped + done.known) as usize, last_carrier.remember(&typed.carrier));
    if done.failed.is_empty() {
        let list_url = context.studio_url(scope.url(PATH, &[("shipped", &count.to_string())]));
        return Ok(Page::redirect(&list_url).with_cookie(cookie));
    }
    let refused = Refused {
        summary: Some(text("shipping-partly-done").with("count", count).to_string()),
        rows: done.failed.into_iter().filter_map(|row| Some((row.order_id?, row.detail))).collect(),
        carrier: None,
    };
    selected.to_ship.retain(|order| refused.rows.contains_key(&order.id));
    Ok(render(&context, StatusCode::CONFLICT, scope, selected, typed, refused).await?.with_cookie(cookie))
}

/// Finds wrong input before anything is recorded.
fn check(typed: &Typed, orders: &[OrderToShip]) -> Option<Refused> {
    let carrier = (typed.carrier.is_empty() || !is_one_line(&typed.carrier)).then(|| t("shipping-wrong-carrier"));
    let wrong = typed.numbers.iter().filter(|(_, number)| !is_one_line(number));
    let mut rows: BTreeMap<_, _> = wrong.map(|(id, _)| (id.clone(), t("shipping-wrong-number").to_owned())).collect();
    let mut first_with_number: BTreeMap<&str, &OrderToShip> = BTreeMap::new();
    for order in orders {
        let Some(number) = typed.number_in_parcel(&order.id, &order.same_parcel) else { continue };

        // The API would take it for the earlier parcel, and leave the rest to ship.
        if order.used_numbers.iter().any(|used| used == number) {
            rows.insert(order.id.clone(), t("shipping-number-used").to_owned());
        }

        // One parcel cannot go to two addresses, so a label was probably scanned twice.
        let first = *first_with_number.entry(number).or_insert(order);
        if !is_same_address(first.address.as_ref(), order.address.as_ref()) {
            for (own, other) in [(first, order), (order, first)] {
                let why = text("shipping-number-twice").with("reference", order_reference(&other.id));
                rows.insert(own.id.clone(), why.to_string());
            }
        }
    }
    let summary = Some(t("notice-check-fields").to_owned());
    (carrier.is_some() || !rows.is_empty()).then_some(Refused { summary, carrier, rows })
}
