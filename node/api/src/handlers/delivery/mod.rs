//! Delivery of orders: addresses, pickups, shipments and receipts.

pub mod address;
pub mod disclosure;
pub mod pickup;
pub mod recipient;
pub mod region;
pub mod territory;

pub use address::{checked_address, decrypt, decrypt_postal, seal_address};
use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::books::payments;
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, LINES_MAX, Order, Status};
use livedrop_domain::selling::shipping::{self, NewParcel, Ship, ShipResult, TRACKING_MAX};
use livedrop_domain::{FatalError, OrderId, View};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::delivery as api;
use livedrop_proto::rest::lines::LineUnits;
use livedrop_proto::rest::{Consistency, List, models};
use livedrop_translations::{Text, text};

use super::orders::read::may_see;
use crate::auth::Identity;
use crate::body::Json;
use crate::consistency;
use crate::context::Context;
use crate::middleware::identity::{Caller, Seller};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, error_codes};
use livedrop_serializers::format;
use livedrop_serializers::order_json::{shipment_lines, tracking_link};
use livedrop_serializers::receipt_json::receipt_shape;

/// Record a shipment.
pub async fn ship(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<models::NewOrderShipment>,
) -> Result<ApiResponse<List<models::Shipment>>, Problem> {
    let order_id = parse_id(&id)?;
    let models::NewOrderShipment { carrier, number, link, lines, after, .. } = body;
    let mut parcel = checked_parcel(&id, api::NewShipment { carrier, number, link })?;
    if let Some(lines) = lines {
        parcel.lines = Some(checked_lines(lines)?);
        parcel.after = after;
    }
    let names_lines = parcel.lines.is_some();
    let command = Ship { creator_id, parcels: vec![parcel] };
    let (results, index) = state.propose_by(&context.request_id, caller.0.api_key_id(), command).await?;
    match results[..] {
        [ShipResult::Recorded | ShipResult::Known] => {}
        [] | [ShipResult::NotFound] => return Err(Problem::not_found("order").at(index)),
        [ShipResult::BadLines] => return Err(Problem::field("/lines", text("field-shipment-lines")).at(index)),
        [ShipResult::NumberTaken] => return Err(Problem::field("/number", text("field-shipment-exists")).at(index)),
        [ShipResult::TooMany] if names_lines => {
            let detail = text("detail-last-shipment").with("most", shipping::SHIPMENTS_MAX);
            return Err(Problem::new(&error_codes::WRONG_STATUS, detail).at(index));
        }
        [refused, ..] => {
            let detail = refused_parcel("detail-nothing-recorded", refused);
            return Err(Problem::new(&error_codes::WRONG_STATUS, detail).at(index));
        }
    }
    let get = |view: &dyn View| Ok((orders::get(view, order_id)?, shipping::shipments(view, order_id)?));
    let (order, sent) = consistency::read_own_change(&state, index, get).await?.value;
    Ok(shipments_response(&order.ok_or_else(|| Problem::not_found("order"))?, sent).at(index))
}

/// List the shipments of an order, oldest first.
pub async fn shipments(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<List<models::Shipment>>, Problem> {
    let get = |view: &dyn View, order: &Order| shipping::shipments(view, order.id);
    let (order, sent, index) = read_order(&state, &caller.0, &id, &headers, get).await?;
    Ok(shipments_response(&order, sent).at(index))
}

/// Read the receipt of an order.
pub async fn receipt(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<models::Receipt>, Problem> {
    let get = |view: &dyn View, order: &Order| match payments::get(view, order.id)? {
        Some(payment) if is_paid(order) => receipt_shape(view, order, &payment).map(Some),
        _ => Ok(None),
    };
    let (order, receipt, index) = read_order(&state, &caller.0, &id, &headers, get).await?;
    let not_paid = || {
        let detail = text("detail-no-receipt").with("status", format::order_status(order.status));
        Problem::new(&error_codes::WRONG_STATUS, detail).at(index)
    };
    Ok(ApiResponse::ok(&receipt.ok_or_else(not_paid)?).at(index))
}

/// Whether an order was paid, even if the money went back since.
fn is_paid(order: &Order) -> bool {
    matches!(order.status, Status::Confirmed | Status::Refunding | Status::Refunded)
}

fn parse_id(id: &str) -> Result<OrderId, Problem> {
    id.parse().map_err(|_| Problem::not_found("order"))
}

/// Reads an order and something of it, if the caller is its buyer, the creator of its drop or an operator. Returns both
/// with the log index of the read.
pub async fn read_order<T>(
    state: &AppState,
    caller: &Identity,
    id: &str,
    headers: &HeaderMap,
    get: impl FnOnce(&dyn View, &Order) -> Result<T, FatalError>,
) -> Result<(Order, T, u64), Problem> {
    let id = parse_id(id)?;
    let get = |view: &dyn View| {
        let Some(order) = orders::get(view, id)? else { return Ok(None) };
        let is_creator = |drop: drops::Drop| drop.creator_id == caller.account_id;
        if !may_see(caller, &order) && !drops::get(view, order.drop_id)?.is_some_and(is_creator) {
            return Ok(None);
        }
        let value = get(view, &order)?;
        Ok(Some((order, value)))
    };
    let read = consistency::read(state, headers, None, Consistency::Linearizable, get).await?;
    let (order, value) = read.value.ok_or_else(|| Problem::not_found("order").at(read.index))?;
    Ok((order, value, read.index))
}

/// Trims and checks a parcel that was sent.
pub fn checked_parcel(order_id: &str, tracking: api::NewShipment) -> Result<NewParcel, Problem> {
    let trimmed = |text: Option<String>| text.map(|text| trim_invisible(&text).to_owned());
    let api::NewShipment { carrier, number, link } = tracking;
    let (carrier, number, link) = (trim_invisible(&carrier).to_owned(), trimmed(number), trimmed(link));
    let mut validator = Validator::default();
    let order_id = validator.require(order_id.parse().ok(), "/order_id", text("field-order-id"));
    for (pointer, text) in [("/carrier", Some(&carrier)), ("/number", number.as_ref()), ("/link", link.as_ref())] {
        if let Some(text) = text {
            validator.line(text, 1..=TRACKING_MAX, pointer);
        }
    }
    // Pages show it as a link, so it must not be a script.
    let is_web = |link: &String| {
        let scheme = link.split_once("://").map(|(scheme, _)| scheme.to_ascii_lowercase());
        matches!(scheme.as_deref(), Some("http" | "https"))
    };
    validator.ensure(link.as_ref().is_none_or(is_web), "/link", text("field-tracking-link"));
    validator.finish()?;
    Ok(NewParcel { link, ..NewParcel::new(order_id.expect("invalid ids were rejected"), carrier, number) })
}

/// Whether the order has these units to ship is left to the domain: a repetition must get its first response.
fn checked_lines(lines: Vec<LineUnits>) -> Result<Vec<orders::LineUnits>, Problem> {
    let has_long_sku = lines.iter().any(|named| named.sku.chars().count() > drops::SKU_MAX);
    if has_long_sku || !(1..=LINES_MAX).contains(&lines.len()) {
        return Err(Problem::field("/lines", text("field-shipment-lines")));
    }
    Ok(lines.into_iter().map(|named| orders::LineUnits { sku: named.sku, units: named.units }).collect())
}

/// Why a parcel was not recorded. The text is `detail-parcel-refused`, or contains that.
pub fn refused_parcel(detail: &'static str, result: ShipResult) -> Text {
    let why = match result {
        ShipResult::NotFound => "order",
        ShipResult::WrongStatus => "status",
        ShipResult::NeedsNoParcel => "needless",
        ShipResult::Outdated => "outdated",
        // Only parcels that name their lines get the last two, and these have errors of their own.
        ShipResult::TooMany
        | ShipResult::Recorded
        | ShipResult::Known
        | ShipResult::BadLines
        | ShipResult::NumberTaken => "full",
    };
    text(detail).with("why", why).with("most", shipping::SHIPMENTS_MAX)
}

fn shipments_response(order: &Order, sent: Vec<shipping::Shipment>) -> ApiResponse<List<models::Shipment>> {
    let lines = shipment_lines(order, &sent);
    let shipment = |(sent, lines): (shipping::Shipment, Vec<LineUnits>)| {
        models::Shipment::builder()
            .maybe_link(tracking_link(order, &sent))
            .carrier(sent.carrier)
            .maybe_number(sent.number)
            .sent_at(format::time(sent.sent_at))
            .lines(lines)
            .build()
    };
    ApiResponse::ok(&List {
        items: sent.into_iter().zip(lines).map(shipment).collect(),
        has_more: false,
        next_cursor: None,
    })
}
