//! A creator's journal, as a list and as CSV.

use std::future::ready;

use axum::extract::{OriginalUri, Path, State};
use http::{HeaderMap, Uri};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::journal::{self, DocumentKind, Kind, Position, Row};
use livedrop_domain::books::payments::StripeModes;
use livedrop_domain::selling::orders;
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_pages_interface::periods::Period;
use livedrop_proto::input::format_day;
use livedrop_proto::rest::List;
use livedrop_proto::rest::earnings::{ListJournal, OfMonth, signed_decimal};
use livedrop_proto::rest::journal::JournalEntry;
use livedrop_proto::rest::operations::Raw;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_serializers::format;
use livedrop_spreadsheets::quoted_cell;

use super::csv::MEDIA_TYPE;
use super::{find_creator, find_period, taxes};
use crate::AppState;
use crate::body::Params;
use crate::handlers::sales;
use crate::long_reads::STEP_ORDERS;
use crate::middleware::identity::{Operator, Seller};
use crate::pagination::{Cursor, PageRequest};
use crate::problem::Problem;
use crate::response::ApiResponse;

/// Clients rely on the position of columns, so new ones are appended.
const HEADER: &str = "number,date,kind,receipt,credit_note,reference,currency,livemode,country,region,tax_percent,net,\
                      tax,gross,fee,earnings,paid_directly,order_id,recorded_at,discount_code\r\n";

impl Cursor for Position {
    const KIND: u8 = b'J';

    fn to_bytes(&self) -> Vec<u8> {
        [&self.day.to_be_bytes()[..], &self.sequence.to_be_bytes()].concat()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (day, sequence) = bytes.split_first_chunk()?;
        Some(Position { day: u32::from_be_bytes(*day), sequence: u64::from_be_bytes(sequence.try_into().ok()?) })
    }
}

/// List the caller's journal of a period, oldest first.
pub async fn list_own(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<List<JournalEntry>>, Problem> {
    respond_with_page(&state, &headers, creator_id, &uri).await
}

/// List a creator's journal of a period, oldest first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<List<JournalEntry>>, Problem> {
    respond_with_page(&state, &headers, find_creator(&state, &id).await?, &uri).await
}

/// Download the caller's journal of a period as CSV.
pub async fn export_own(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Params(query): Params<OfMonth>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    respond_with_table(&state, &headers, creator_id, &query).await
}

/// Download a creator's journal of a period as CSV.
pub async fn export(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    Params(query): Params<OfMonth>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    respond_with_table(&state, &headers, find_creator(&state, &id).await?, &query).await
}

/// A journal that still lacks older orders would give a wrong tax return.
pub(super) fn ensure_complete(state: &AppState) -> Result<(), Problem> {
    sales::ensure_complete(read_state(&*state.backend, journal::is_complete)?.value)
}

async fn respond_with_page(
    state: &AppState,
    headers: &HeaderMap,
    creator_id: AccountId,
    uri: &Uri,
) -> Result<ApiResponse<List<JournalEntry>>, Problem> {
    let Params(query) = Params::<ListJournal>::from_uri(uri)?;
    let request = PageRequest::<Position>::new(query.limit, query.cursor.as_deref())?;
    let (period, index) = find_period(state, headers, query.consistency, creator_id, &query.period()).await?;
    ensure_complete(state)?;

    let read = |view: &dyn View| entries(view, creator_id, period, request.after, request.fetch_limit());
    let found = read_state(&*state.backend, read)?.value;
    Ok(request.respond(uri, found).at(index))
}

async fn respond_with_table(
    state: &AppState,
    headers: &HeaderMap,
    creator_id: AccountId,
    query: &OfMonth,
) -> Result<ApiResponse<Raw>, Problem> {
    let (period, index) = find_period(state, headers, None, creator_id, query).await?;
    ensure_complete(state)?;

    let state = state.clone();
    let chunk = move |after: Option<Position>| {
        ready(read_chunk(&state, creator_id, period, after).map(|(rows, last)| (rows, last.map(Some))))
    };
    Ok(ApiResponse::file(MEDIA_TYPE, &format!("journal-{period}.csv"), None, chunk).at(index))
}

/// Rows of CSV and, if there may be more, the position of the last entry.
fn read_chunk(
    state: &AppState,
    creator_id: AccountId,
    period: Period,
    after: Option<Position>,
) -> Result<(String, Option<Position>), Problem> {
    let found = read_state(&*state.backend, |view| entries(view, creator_id, period, after, STEP_ORDERS))?.value;

    let mut chunk = if after.is_none() { HEADER.to_owned() } else { String::new() };
    chunk.extend(found.iter().map(|(_, entry)| csv_rows(entry)));
    Ok((chunk, found.get(STEP_ORDERS - 1).map(|(position, _)| *position)))
}

fn entries(
    view: &dyn View,
    creator_id: AccountId,
    period: Period,
    after: Option<Position>,
    limit: usize,
) -> Result<Vec<(Position, JournalEntry)>, FatalError> {
    let modes = StripeModes::read(view)?;

    let mut entries = Vec::new();
    for (position, row) in journal::rows(view, creator_id, period.days(), after, limit)? {
        entries.push((position, shape(view, &modes, &row)?));
    }
    Ok(entries)
}

fn shape(view: &dyn View, modes: &StripeModes, row: &Row) -> Result<JournalEntry, FatalError> {
    // A late charge has no receipt, even if its order is paid in another way.
    let receipt = if row.kind == Kind::Payment || row.is_late() {
        row.document
    } else {
        journal::of_order(view, row.order_id)?.first().and_then(|payment| payment.document)
    };
    let credit_note = row.document.filter(|document| matches!(document.kind, DocumentKind::CreditNote));
    let order_id = row.order_id.to_string();
    let discount = if row.is_late() { None } else { orders::get(view, row.order_id)?.and_then(|order| order.discount) };

    Ok(JournalEntry::builder()
        .number(row.number.to_string())
        .date(format_day(row.day))
        .recorded_at(format::time(row.at))
        .kind(row.kind.as_str().to_owned())
        .maybe_receipt(receipt.map(|document| document.to_string()))
        .maybe_credit_note(credit_note.map(|document| document.to_string()))
        .reference(order_reference(&order_id))
        .order_id(order_id)
        .maybe_discount_code(discount.map(|applied| applied.terms.word))
        .currency(row.currency.to_string())
        .livemode(row.mode.is_live(modes))
        .gross(row.amount)
        .taxes(row.taxes.iter().map(taxes::shape).collect())
        .fee(row.totals.fee)
        .earnings(row.totals.net())
        .paid_directly(row.totals.paid_directly)
        .build())
}

/// A row for each place and rate. The amounts of the whole entry are in the first, so that every column adds up.
fn csv_rows(entry: &JournalEntry) -> String {
    let JournalEntry { number, date, kind, reference, currency, livemode, order_id, recorded_at, .. } = entry;
    let receipt = entry.receipt.as_deref().unwrap_or_default();
    let credit_note = entry.credit_note.as_deref().unwrap_or_default();
    // The reference is quoted, since spreadsheets take some for dates.
    let start = format!("{number},{date},{kind},{receipt},{credit_note},\"{reference}\",{currency},{livemode}");

    let mut parts: Vec<String> = entry.taxes.iter().map(|part| taxes::cells(part, currency)).collect();
    if parts.is_empty() {
        parts.push(format!(",,,,,{}", signed_decimal(entry.gross, currency)));
    }

    let code = entry.discount_code.as_deref().map(quoted_cell).unwrap_or_default();
    let mut rows = String::new();
    for (index, part) in parts.iter().enumerate() {
        let amounts = if index == 0 { [entry.fee, entry.earnings, entry.paid_directly] } else { [0; 3] };
        let amounts = amounts.map(|amount| signed_decimal(amount, currency)).join(",");
        rows += &format!("{start},{part},{amounts},{order_id},{recorded_at},{code}\r\n");
    }
    rows
}
