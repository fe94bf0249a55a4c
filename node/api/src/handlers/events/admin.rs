//! Committed events as a list, for operators and for tests that compare streams with it.

use axum::extract::State;
use livedrop_domain::FatalError;
use livedrop_proto::rest::events as api;
use livedrop_telemetry::spawn_blocking;

use crate::AppState;
use crate::body::Params;
use crate::error_codes;
use crate::event_streams::Position;
use crate::middleware::identity::Operator;
use crate::problem::Problem;
use crate::response::ApiResponse;
use livedrop_consensus::backend::read_event_log;
use livedrop_serializers::event_schema;

/// Default page size.
const LIMIT: u32 = 100;
/// Entries read at once. Applying waits while their bytes are copied.
const LOG_PAGE_ENTRIES: usize = 16;
/// Entries scanned per page: many may have no public events.
const SCANNED_ENTRIES_MAX: usize = 10_000;

/// The events after a position.
struct EventPage {
    items: Vec<serde_json::Value>,
    has_more: bool,
    through: Position,
    oldest_index: u64,
}

/// List all public events, oldest first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::ListEvents>,
) -> Result<ApiResponse<api::Events>, Problem> {
    let limit = query.limit.unwrap_or(LIMIT);
    if !(1..=api::PAGE_MAX).contains(&limit) {
        return Err(Problem::field("limit", format!("must be 1 to {}", api::PAGE_MAX)));
    }
    let after = match query.after.as_deref() {
        None => (0, 0),
        Some(id) => event_schema::parse_id(id).ok_or_else(|| {
            Problem::new(&error_codes::BAD_REQUEST, "`after` must be the id of an event: `<index>-<ordinal>`.")
        })?,
    };
    let index = state.backend.applied();
    let read = spawn_blocking(move || read_page(&state, after, limit as usize)).await;
    let page = read.unwrap_or_else(|error| Err(FatalError::new("reading the event log", error)))?;
    Ok(ApiResponse::ok(&api::Events {
        items: page.items,
        has_more: page.has_more,
        next_after: event_schema::id(page.through),
        oldest_index: page.oldest_index.into(),
    })
    .at(index))
}

fn read_page(state: &AppState, after: Position, limit: usize) -> Result<EventPage, FatalError> {
    let (mut page, mut from) =
        (EventPage { items: Vec::new(), has_more: true, through: after, oldest_index: 0 }, after.0);
    for _ in 0..SCANNED_ENTRIES_MAX / LOG_PAGE_ENTRIES {
        // The last entry may have been read only in part.
        let read = read_event_log(&*state.backend, from.saturating_sub(1), LOG_PAGE_ENTRIES)?.value;
        page.oldest_index = read.floor;
        let last = read.records.len() < LOG_PAGE_ENTRIES;
        for (index, entry) in read.records {
            for (ordinal, event) in entry.events.iter().enumerate() {
                let position = (index, u32::try_from(ordinal).unwrap_or(u32::MAX));
                if position <= after || event_schema::kind(event).is_none() {
                    continue;
                }
                if page.items.len() == limit {
                    return Ok(page);
                }
                page.items.push(event_schema::data(position, entry.at, event));
                page.through = position;
            }
            let ordinal = u32::try_from(entry.events.len().saturating_sub(1)).unwrap_or(u32::MAX);
            page.through = page.through.max((index, ordinal));
            from = index + 1;
        }
        if last {
            page.has_more = false;
            break;
        }
    }
    Ok(page)
}
