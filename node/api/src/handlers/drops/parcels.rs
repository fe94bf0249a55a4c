//! The parcels of a drop, for its creator: what is to be sent, as a list or a table, and what was sent.

use std::collections::BTreeSet;

use axum::extract::{Path, State};
use http::{HeaderMap, Uri};
use livedrop_domain::books::payments::{self, Rehearsals};
use livedrop_domain::selling::drops;
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::orders::{self, Order, Position};
use livedrop_domain::selling::sales::{Dispatch, Hold};
use livedrop_domain::selling::shipping::{self, LabelRow, NewParcel, PARCELS_MAX, ShipResult, StoredAddress};
use livedrop_domain::{AccountId, ApiKeyId, DropId, FatalError, OrderId, View};
use livedrop_proto::input::InputError;
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::delivery as api;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::models;
use livedrop_proto::rest::operations::Raw;
use livedrop_proto::rest::order_reference::find_references;
use livedrop_spreadsheets::{EntryLocation, PARCEL_COLUMNS, shipment_row, shipments_csv};
use livedrop_translations::text;

use super::early::all_orders;
use super::orders::{CHUNK_ORDERS, csv_response, wants_csv};
use super::parse_id;
use super::status::ensure_owner;
use crate::AppState;
use crate::context::Context;
use crate::handlers::delivery::address::is_same_recipient;
use crate::handlers::delivery::{checked_parcel, decrypt, disclosure, refused_parcel};
use crate::handlers::sales::drop_cache::DropCache;
use crate::handlers::sales::named_orders;
use crate::middleware::identity::{Caller, Seller};
use crate::pagination::Paged;
use crate::problem::{Problem, input_detail, list_of, requested_language};
use crate::response::ApiResponse;
use crate::validation::ERRORS_MAX;
use crate::{body, consistency};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;

/// The most parcels of a list. A table may have more.
const LIST_MAX: usize = 1_000;
/// The most text of a command, in bytes.
const COMMAND_BYTES: usize = 32 << 10;
/// The longest text in which a reference is looked for, in bytes: `Bestellung #K7M2-9QXD` fits.
const REFERENCE_TEXT_MAX: usize = 40;

/// List the orders of a drop that are to be shipped, newest first.
pub async fn list(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    paged: Paged<Position>,
) -> Result<ApiResponse<rest::List<models::Parcel>>, Problem> {
    let id = parse_id(&id)?;
    let as_table = wants_csv(&paged.headers);
    let get = |view: &dyn View| {
        let Some(drop) = drops::get(view, id)? else { return Ok(None) };
        let (found, next) = match as_table {
            true => Default::default(),
            false => to_send(view, id, paged.request.after, paged.request.limit, is_due)?,
        };
        Ok(Some((drop, (OrderToSend::read_all(view, &mut DropCache::default(), found)?, next))))
    };
    // A parcel must not be sent twice, nor after a refund, because this node lags.
    let read = paged.read_latest(&state, get).await?;
    let (drop, (found, next)) = read.value.ok_or_else(|| Problem::not_found("drop"))?;
    ensure_owner(Some(drop), creator_id)?;
    if as_table {
        return Ok(csv(&state, id).declared_as().at(read.index));
    }
    Ok(paged.respond_until(parcel_shapes(&state, found).await?, next).at(read.index))
}

/// Download the orders of a drop that are to be shipped as CSV.
pub async fn export(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let id = parse_id(&id)?;
    let read =
        consistency::read(&state, &headers, None, Consistency::Linearizable, |view| drops::get(view, id)).await?;
    ensure_owner(read.value, creator_id)?;
    Ok(csv(&state, id).at(read.index))
}

/// An order that is to be sent, with its encrypted address.
pub struct OrderToSend {
    order: Order,
    lines: Vec<OrderLine>,
    address: Option<StoredAddress>,
    /// Whether a withdrawal notice is for units that were not refunded yet.
    is_withdrawn: bool,
    revision: u32,
}

impl OrderToSend {
    fn read_all(view: &dyn View, drops: &mut DropCache, orders: Vec<Order>) -> Result<Vec<Self>, FatalError> {
        let read = |order: Order| {
            let payment = if order.withdrawn_at.is_some() { payments::get(view, order.id)? } else { None };
            let is_withdrawn =
                payments::unrefunded_withdrawal(&order, payment.as_ref()).is_none_or(|open| !open.is_empty());
            let lines = drops.named_lines(view, &order)?;
            let address = disclosure::recipient(view, &order)?;
            let revision = shipping::revision(&shipping::corrections(view, order.id)?);
            Ok(OrderToSend { order, lines, address, is_withdrawn, revision })
        };
        orders.into_iter().map(read).collect()
    }
}

fn is_due(dispatch: Dispatch) -> bool {
    dispatch == Dispatch::Due
}

/// At most `limit` orders that are wanted, of a part of the drop's orders, and the position of the last one of that
/// part if there may be more.
fn to_send(
    view: &dyn View,
    drop: DropId,
    after: Option<Position>,
    limit: usize,
    is_wanted: fn(Dispatch) -> bool,
) -> Result<(Vec<Order>, Option<Position>), FatalError> {
    let (mut found, mut last) = (Vec::new(), None);
    let orders = all_orders(view, drop, after, CHUNK_ORDERS)?;
    let is_all = orders.len() < CHUNK_ORDERS;
    let rehearsals = Rehearsals::read(view)?;
    for (position, order) in orders {
        if found.len() == limit {
            return Ok((found, last));
        }
        last = Some(position);
        if is_wanted(Dispatch::read(view, &order, &rehearsals)?) {
            found.push(order);
        }
    }
    Ok((found, last.filter(|_| !is_all)))
}

/// Whether any order of a drop that is over is to be sent, now or after a dispute or a withdrawal, or may still be paid.
pub async fn has_parcels_to_send(state: &AppState, drop: &Drop) -> Result<bool, Problem> {
    if !drop.ships() {
        return Ok(false);
    }
    // Read first: an order that is paid meanwhile is found below.
    let stock = read_state(&*state.backend, |view| drops::stock(view, drop.id))?.value;
    if stock.0.iter().any(|item| item.held > 0) {
        return Ok(true);
    }
    let is_owed = |dispatch| !matches!(dispatch, Dispatch::Nothing | Dispatch::Held(Hold::TestPayment));
    let mut after = None;
    loop {
        let (found, next) = read_state(&*state.backend, |view| to_send(view, drop.id, after, 1, is_owed))?.value;
        if !found.is_empty() || next.is_none() {
            return Ok(!found.is_empty());
        }
        after = next;
        // Lets other tasks, such as applying, run between two reads.
        tokio::task::yield_now().await;
    }
}

/// Decrypts the addresses. Not done while the state is read, because a key may be on other nodes.
async fn parcel_shapes(state: &AppState, orders: Vec<OrderToSend>) -> Result<Vec<models::Parcel>, Problem> {
    let mut parcels = Vec::with_capacity(orders.len());
    for OrderToSend { order, lines, address, is_withdrawn, revision } in orders {
        let address = decrypt(state, order.id, address).await?;
        parcels.push(
            models::Parcel::builder()
                .order_id(order.id.to_string())
                .quantity(lines[0].units_to_deliver())
                .lines(lines)
                .maybe_ships_with(order.ships_with().map(|first| first.to_string()))
                .ordered_at(format::time(order.created_at))
                .maybe_withdrawn_at(order.withdrawn_at.filter(|_| is_withdrawn).map(format::time))
                .maybe_address(address.as_ref().map(models::ShippingAddress::postal))
                .maybe_note(address.as_ref().and_then(|address| address.note.clone()))
                .maybe_phone(address.and_then(|address| address.phone))
                .maybe_revision((revision > 0).then_some(revision))
                .sku(order.sku)
                .build(),
        );
    }
    Ok(parcels)
}

/// The parcels of these orders, each with all its orders that are to be sent, oldest first. A shared parcel counts for its
/// oldest one only, so that it is in a table once, whichever chunks have the others.
pub fn read_parcels(view: &dyn View, orders: Vec<Order>) -> Result<Vec<Vec<OrderToSend>>, FatalError> {
    let (rehearsals, mut drops, mut parcels) = (Rehearsals::read(view)?, DropCache::default(), Vec::new());
    for order in orders {
        let (id, mut together) = (order.id, Vec::new());
        for other in orders::same_parcel(view, &order)? {
            if is_due(Dispatch::read(view, &other, &rehearsals)?) {
                together.push(other);
            }
        }
        together.push(order);
        together.sort_by_key(|order| (order.placed_index, order.id));
        if together.first().is_some_and(|oldest| oldest.id == id) {
            parcels.push(OrderToSend::read_all(view, &mut drops, together)?);
        }
    }
    Ok(parcels)
}

/// A CSV row for each parcel.
pub async fn parcel_rows(state: &AppState, parcels: Vec<Vec<OrderToSend>>) -> Result<String, Problem> {
    let mut rows = String::new();
    for orders in parcels {
        // Addresses differ while a correction has reached only some of the orders.
        let mut left = parcel_shapes(state, orders).await?;
        while let Some(first) = left.first() {
            let address = first.address.clone().map(models::ShippingAddress::from);
            let is_same = |order: &models::Parcel| match (&address, order.address.clone()) {
                (Some(address), Some(other)) => is_same_recipient(address, &other.into()),
                _ => true,
            };
            let (together, others): (Vec<_>, Vec<_>) = left.into_iter().partition(is_same);
            rows += &shipment_row(&together);
            left = others;
        }
    }
    Ok(rows)
}

fn csv(state: &AppState, drop: DropId) -> ApiResponse<Raw> {
    let state = state.clone();
    csv_response(format!("{drop}-parcels.csv"), move |after| {
        let state = state.clone();
        async move {
            let read = read_state(&*state.backend, |view| {
                let (found, next) = to_send(view, drop, after, CHUNK_ORDERS, is_due)?;
                Ok((read_parcels(view, found)?, next))
            })?;
            let (parcels, next) = read.value;
            // The header, before the first chunk.
            let rows = shipments_csv("", &[], after.is_none()) + &parcel_rows(&state, parcels).await?;
            Ok::<_, Problem>((rows, next))
        }
    })
}

/// Record shipments.
pub async fn ship(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    caller: Caller,
    Path(id): Path<String>,
    uri: Uri,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<api::ParcelsShipped>, Problem> {
    let id = parse_id(&id)?;
    ensure_owner(consistency::read_existing(&state, |view| drops::get(view, id)).await?, creator_id)?;
    ship_any(State(state), Seller(creator_id), caller, uri, headers, context).await
}

/// Record shipments of orders of any of the caller's drops.
pub async fn ship_any(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    caller: Caller,
    uri: Uri,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<api::ParcelsShipped>, Problem> {
    let language = requested_language(&headers);
    let parcels = language.within(|| SentParcels::read(&state, creator_id, &uri, &headers, &context))?;
    let (summary, index) = language.scope(record(&state, &context, creator_id, caller.0.api_key_id(), parcels)).await?;
    Ok(ApiResponse::ok(&summary).at(index))
}

/// The parcels of a request. Errors are in the language of this task, here and in [`record`].
#[derive(Default)]
struct SentParcels {
    /// Each with its place in the request, and the order id that it has there.
    valid: Vec<(NewParcel, (EntryLocation, String))>,
    invalid: Failures,
    /// What is known before they are recorded.
    summary: api::ParcelsShipped,
    is_dry_run: bool,
}

/// The first parcels that were not recorded.
#[derive(Default)]
struct Failures(Vec<(EntryLocation, api::ParcelError)>);

impl Failures {
    /// Texts are only made for those that the answer may name.
    fn add(&mut self, place: EntryLocation, order_id: Option<String>, detail: impl FnOnce() -> String) {
        if self.0.len() < ERRORS_MAX {
            self.0.push((place, api::ParcelError { place: body::place(place), order_id, detail: detail() }));
        }
    }
}

impl SentParcels {
    fn read(
        state: &AppState,
        creator_id: AccountId,
        uri: &Uri,
        headers: &HeaderMap,
        context: &Context,
    ) -> Result<Self, Problem> {
        let mut read = SentParcels::default();
        let find = |typed: &str| own_order(state, creator_id, typed);
        if body::is_csv(headers) {
            let file = body::parse_table(uri, headers, &context.body, PARCEL_COLUMNS)?;
            file.shipments().try_for_each(|row| read.add(row.location, row.result, find))?;
            read.summary.sheet = file.sheet().map(Into::into);
            return Ok(read);
        }
        let models::ShipParcels { parcels, dry_run, .. } = body::parse(headers, &context.body)?;
        read.is_dry_run = dry_run;
        if parcels.len() > LIST_MAX {
            return Err(Problem::field("/parcels", list_of(LIST_MAX)));
        }
        for (at, parcel) in parcels.into_iter().enumerate() {
            read.add(EntryLocation::Entry(at as u64 + 1), Ok(Some(parcel)), find)?;
        }
        Ok(read)
    }

    /// `None` is a row of a parcel that was not sent yet.
    fn add(
        &mut self,
        place: EntryLocation,
        row: Result<Option<models::NewParcel>, InputError>,
        find: impl Fn(&str) -> Result<Option<String>, Problem>,
    ) -> Result<(), Problem> {
        match row {
            Ok(None) => self.summary.skipped += 1,
            Ok(Some(parcel)) => {
                let order_id = parcel.order_id.clone();
                let Some(found) = find(&order_id)? else {
                    self.invalid.add(place, Some(order_id), || text("detail-parcel-reference").to_string());
                    return Ok(());
                };
                let row = Some(LabelRow { revision: parcel.revision });
                let tracking = api::NewShipment { carrier: parcel.carrier, number: parcel.number, link: parcel.link };
                match checked_parcel(&found, tracking) {
                    Ok(parcel) => self.valid.push((NewParcel { row, ..parcel }, (place, order_id))),
                    Err(why) => self.invalid.add(place, Some(order_id), || why.summary()),
                }
            }
            Err(why) => self.invalid.add(place, None, || input_detail(&why).to_string()),
        }
        Ok(())
    }
}

/// The id for what a row names its order by. `None` for a reference that no order of the creator has, or several have.
fn own_order(state: &AppState, creator_id: AccountId, typed: &str) -> Result<Option<String>, Problem> {
    if typed.starts_with("ord_") || typed.len() > REFERENCE_TEXT_MAX || find_references(typed).is_empty() {
        return Ok(Some(typed.to_owned()));
    }
    let mut found = read_state(&*state.backend, |view| named_orders(view, typed))?.value;
    found.retain(|(_, sale)| sale.creator_id == creator_id);
    Ok(if let [(id, _)] = &found[..] { Some(id.to_string()) } else { None })
}

/// Records the parcels with as few commands as possible, in order. Returns the log index of the last command.
async fn record(
    state: &AppState,
    context: &Context,
    creator_id: AccountId,
    api_key: Option<ApiKeyId>,
    SentParcels { valid, invalid: Failures(mut failed), mut summary, is_dry_run }: SentParcels,
) -> Result<(api::ParcelsShipped, u64), Problem> {
    let (mut refused, mut index) = (Failures::default(), state.backend.applied());
    let mut valid = valid.into_iter().peekable();
    let mut previewed = BTreeSet::new();
    while valid.peek().is_some() {
        let (mut parcels, mut places, mut bytes) = (Vec::new(), Vec::new(), 0);
        while let Some((parcel, place)) = valid.next_if(|(parcel, _)| {
            parcels.is_empty() || parcels.len() < PARCELS_MAX && bytes + text_bytes(parcel) <= COMMAND_BYTES
        }) {
            bytes += text_bytes(&parcel);
            parcels.push(parcel);
            places.push(place);
        }
        let failed = |problem: Problem| if summary.shipped == 0 { problem } else { problem.after_change() };
        let (results, applied) = if is_dry_run {
            state.backend.linearizable().await?;
            let read = read_state(&*state.backend, |view| preview(view, creator_id, parcels, &mut previewed))?;
            (read.value, read.index)
        } else {
            state
                .propose_by(&context.request_id, api_key, shipping::Ship { creator_id, parcels })
                .await
                .map_err(failed)?
        };
        index = applied;
        for (result, (place, order_id)) in results.into_iter().zip(places) {
            match result {
                ShipResult::Recorded => summary.shipped += 1,
                ShipResult::Known => summary.known += 1,
                other => {
                    let why = || refused_parcel("detail-parcel-refused", other).to_string();
                    refused.add(place, Some(order_id), why);
                }
            }
        }
    }
    failed.extend(refused.0);
    failed.sort_by_key(|(place, _)| *place);
    summary.failed = failed.into_iter().map(|(_, failure)| failure).take(ERRORS_MAX).collect();
    Ok((summary, index))
}

/// The results that these parcels would have. `earlier` has order, carrier and number of the rows before them.
fn preview(
    view: &dyn View,
    creator_id: AccountId,
    parcels: Vec<NewParcel>,
    earlier: &mut BTreeSet<(OrderId, String, Option<String>)>,
) -> Result<Vec<ShipResult>, FatalError> {
    let mut results = Vec::new();
    for parcel in parcels {
        let result = shipping::preview_parcel(view, creator_id, &parcel)?;
        let is_repeated =
            result == ShipResult::Recorded && !earlier.insert((parcel.order_id, parcel.carrier, parcel.number));
        results.push(if is_repeated { ShipResult::Known } else { result });
    }
    Ok(results)
}

fn text_bytes(parcel: &NewParcel) -> usize {
    let optional = [&parcel.number, &parcel.link].into_iter().flatten().map(String::len);
    parcel.carrier.len() + optional.sum::<usize>()
}
