//! The audit trail.

use axum::extract::{OriginalUri, State};
use http::HeaderMap;
use livedrop_domain::View;
use livedrop_domain::operating::audit::{self, Record};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::audit as api;

use crate::rest::AppState;
use crate::rest::body::Params;
use crate::rest::consistency;
use crate::rest::middleware::identity::Operator;
use crate::rest::pagination::{AuditCursor, PageRequest};
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use livedrop_schema::format;

/// Records scanned per page when a filter is set.
const SCAN_MAX: usize = 1_000;

/// List the audit trail, oldest record first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::ReadAudit>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<api::AuditRecord>>, Problem> {
    let page_request = PageRequest::<AuditCursor>::new(query.limit, query.cursor.as_deref())?;
    let from = page_request.after.map_or(0, |AuditCursor(number)| number).max(query.after.unwrap_or(0));
    let all = query.actor.is_none() && query.subject.is_none();
    let look_at = if all { page_request.fetch_limit() } else { SCAN_MAX };
    let get = |view: &dyn View| audit::after(view, from, look_at);
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Linearizable, get).await?;
    let (items, next) = page(&read.value, &query, page_request.limit, look_at);
    Ok(page_request.respond_until(&uri, items, next).at(read.index))
}

/// The matching records of a page, and the last record scanned if there may be more.
fn page(
    records: &[Record],
    query: &api::ReadAudit,
    limit: usize,
    looked_for: usize,
) -> (Vec<api::AuditRecord>, Option<AuditCursor>) {
    let (mut items, mut last) = (Vec::new(), None);
    for record in records {
        if items.len() == limit {
            return (items, last);
        }
        last = Some(AuditCursor(record.number));
        let by = query.actor.as_ref().is_none_or(|actor| *actor == record.actor.to_string());
        if by && query.subject.as_ref().is_none_or(|subject| *subject == record.subject) {
            items.push(record_shape(record));
        }
    }
    (items, last.filter(|_| records.len() == looked_for))
}

fn record_shape(record: &Record) -> api::AuditRecord {
    let hex = |hash: [u8; 32]| blake3::Hash::from(hash).to_hex().to_string();
    api::AuditRecord {
        number: record.number.into(),
        at: format::time(record.at),
        at_ms: record.at.0,
        log_index: record.index.into(),
        request_id: record.request_id.clone(),
        actor: record.actor.to_string(),
        action: record.action.name().to_owned(),
        subject: record.subject.clone(),
        detail: record.detail.clone(),
        previous: hex(record.previous),
        hash: hex(record.hash),
    }
}
