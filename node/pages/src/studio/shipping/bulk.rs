//! Marks the selected orders as shipped, with one carrier and a tracking number each.

use std::collections::BTreeMap;

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::delivery::{NewParcel, ShipParcels};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::Sale;

use super::carrier::{LastCarrier, is_one_line};
use super::list::PATH;
use super::queue::{Scope, Selected, Selection};
use crate::error_page::PageError;
use crate::form::UploadForm;
use crate::form_errors::FormErrors;
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;
use crate::studio::orders::row::{OrderRow, fit_rows};
use crate::{t, text};

/// The names in all rows, in bytes.
const NAMES_BYTES: usize = 4_000;

#[derive(Template)]
#[template(path = "studio/shipping/bulk.html")]
struct BulkPage {
    frame: Frame,
    scope: Scope,
    list_url: String,
    typed: Typed,
    rows: Vec<OrderRow>,
    /// The references of selected orders that no longer wait for a shipment.
    left_out: Vec<String>,
    refused: Refused,
}

/// The form. The field of a tracking number has the id of its order as its name.
#[derive(Default)]
struct Typed {
    carrier: String,
    numbers: BTreeMap<String, String>,
}

impl Typed {
    fn number(&self, order_id: &str) -> &str {
        self.numbers.get(order_id).map_or("", String::as_str)
    }

    /// Whether a shipment as typed here was recorded already, because the form is submitted again.
    fn is_recorded(&self, sale: &Sale) -> bool {
        let number = Some(self.number(&sale.id)).filter(|number| !number.is_empty());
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
    context.require_creator()?;
    let selection = Selection::new(&fields)?;
    if selection.is_empty() {
        return Ok(Page::redirect(&selection.scope.url(PATH, &[("empty", "1")])));
    }
    let selected = selection.load(&context).await?;
    let typed = Typed { carrier: last_carrier.name(&context).await, ..Typed::default() };
    render(&context, StatusCode::OK, selection.scope, selected, typed, Refused::default())
}

fn render(
    context: &RequestContext,
    status: StatusCode,
    scope: Scope,
    selected: Selected,
    typed: Typed,
    refused: Refused,
) -> Result<Page, PageError> {
    let mut rows: Vec<OrderRow> = selected.to_ship.iter().map(|order| order.to_row(context.now())).collect();
    fit_rows(&mut rows, NAMES_BYTES);
    let page = BulkPage {
        frame: context.frame().with_linked_styles(),
        list_url: scope.url(PATH, &[]),
        left_out: selected.others.into_iter().map(|sale| sale.reference).collect(),
        scope,
        typed,
        rows,
        refused,
    };
    Page::render_with_status(status, &page)
}

pub async fn submit(context: RequestContext, last_carrier: LastCarrier, form: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let (mut typed, mut fields) = (Typed::default(), Vec::new());
    for (name, value) in form.fields {
        if name == "carrier" {
            typed.carrier = trim_invisible(&value).to_owned();
        } else if name.starts_with("ord_") {
            typed.numbers.insert(name.clone(), trim_invisible(&value).to_owned());
            fields.push(("order".to_owned(), name));
        } else if name != "all" {
            fields.push((name, value));
        }
    }
    let selection = Selection::new(&fields)?;
    let mut selected = selection.load(&context).await?;
    let (scope, repeated) = (selection.scope, selected.others.iter().filter(|sale| typed.is_recorded(sale)).count());
    selected.others.retain(|sale| !typed.is_recorded(sale));

    if let Some(refused) = check(&typed) {
        return render(&context, StatusCode::UNPROCESSABLE_ENTITY, scope, selected, typed, refused);
    }
    // The seller decides again when some of the orders were shipped or refunded elsewhere.
    if !selected.others.is_empty() {
        let refused = Refused { summary: Some(t("shipping-changed").to_owned()), ..Refused::default() };
        return render(&context, StatusCode::CONFLICT, scope, selected, typed, refused);
    }
    let parcel = |order_id: &String| NewParcel {
        order_id: order_id.clone(),
        carrier: typed.carrier.clone(),
        number: Some(typed.number(order_id).to_owned()).filter(|number| !number.is_empty()),
        link: None,
    };
    let parcels = selected.to_ship.iter().map(|order| parcel(&order.id)).collect();
    let done = match context.api().request(op::ShipOrders::new(ShipParcels { parcels })).send().await {
        Ok(done) => done,
        Err(error) => {
            let (status, errors) = FormErrors::of_refusal(error, &[])?;
            let refused = Refused { summary: errors.summary, ..Refused::default() };
            return render(&context, status, scope, selected, typed, refused);
        }
    };

    let (count, cookie) = (repeated + (done.shipped + done.known) as usize, last_carrier.remember(&typed.carrier));
    if done.failed.is_empty() {
        return Ok(Page::redirect(&scope.url(PATH, &[("shipped", &count.to_string())])).with_cookie(cookie));
    }
    let refused = Refused {
        summary: Some(text("shipping-partly-done").with("count", count).to_string()),
        rows: done.failed.into_iter().filter_map(|row| Some((row.order_id?, row.detail))).collect(),
        carrier: None,
    };
    selected.to_ship.retain(|order| refused.rows.contains_key(&order.id));
    Ok(render(&context, StatusCode::CONFLICT, scope, selected, typed, refused)?.with_cookie(cookie))
}

/// Finds wrong input before anything is recorded.
fn check(typed: &Typed) -> Option<Refused> {
    let carrier = (typed.carrier.is_empty() || !is_one_line(&typed.carrier)).then(|| t("shipping-wrong-carrier"));
    let wrong = typed.numbers.iter().filter(|(_, number)| !is_one_line(number));
    let rows: BTreeMap<_, _> = wrong.map(|(id, _)| (id.clone(), t("shipping-wrong-number").to_owned())).collect();
    let summary = Some(t("notice-check-fields").to_owned());
    (carrier.is_some() || !rows.is_empty()).then_some(Refused { summary, carrier, rows })
}
