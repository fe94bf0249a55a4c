//! The audit trail.

use axum::extract::{OriginalUri, State};
use http::HeaderMap;
use livedrop_domain::View;
use livedrop_domain::operating::audit::{self, Record};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::audit as api;

use crate::AppState;
use crate::body::Params;
use crate::consistency;
use crate::middleware::identity::Operator;
use crate::pagination::{AuditCursor, PageRequest};
use crate::problem::Problem;
use crate::response::ApiResponse;
use livedrop_serializers::format;

/// Records scanned per page when a filter is set.
const SCAN_MAX: usize = 1_000;

/// List the audit trail.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::ReadAudit>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<api::AuditRecord>>, Problem> {
    let page_request = PageRequest::<AuditCursor>::new(query.limit, query.cursor.as_deref())?;
    let cursor = page_request.after.map(|AuditCursor(number)| number);
    let after = query.after.unwrap_or(0);
    let is_filtered = query.actor.is_some() || query.subject.is_some() || query.involving.is_some();
    let look_at = if is_filtered { SCAN_MAX } else { page_request.fetch_limit() };

    let get = |view: &dyn View| match query.sort.unwrap_or_default() {
        api::AuditSort::Oldest => audit::after(view, cursor.unwrap_or(0).max(after), look_at),
        api::AuditSort::Newest => {
            let mut records = audit::before(view, cursor.unwrap_or(u64::MAX), look_at)?;
            records.retain(|record| record.number > after);
            Ok(records)
        }
    };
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
        if is_selected(record, query) {
            items.push(record_shape(record));
        }
    }
    (items, last.filter(|_| records.len() == looked_for))
}

fn is_selected(record: &Record, query: &api::ReadAudit) -> bool {
    query.actor.as_ref().is_none_or(|actor| *actor == record.actor.to_string())
        && query.subject.as_ref().is_none_or(|subject| *subject == record.subject)
        && query.involving.as_ref().is_none_or(|id| involves(record, id))
}

/// A detail consists of pairs such as `account=usr_…`.
fn involves(record: &Record, id: &str) -> bool {
    let mut values = record.detail.split(' ').filter_map(|pair| Some(pair.split_once('=')?.1));
    record.subject == id || values.any(|value| value == id) || record.actor.to_string() == id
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
