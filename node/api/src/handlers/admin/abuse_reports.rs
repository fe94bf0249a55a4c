//! Operators list, read and decide abuse reports.

use axum::extract::{OriginalUri, Path, State};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::people::reports::{self, Decide, Report, Verdict};
use livedrop_domain::people::sellers::{self, REASON_MAX, TakeDown};
use livedrop_domain::{ReportId, View};
use livedrop_proto::input::format_day;
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::abuse_reports as api;
use livedrop_serializers::format;
use livedrop_translations::text;

use crate::body::{Json, Params};
use crate::context::Context;
use crate::handlers::abuse_reports::{checked_paragraphs, seal};
use crate::handlers::takedowns::ground_of;
use crate::middleware::identity::Operator;
use crate::pagination::PageRequest;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};

/// List abuse reports, newest first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::ListAbuseReports>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<api::AbuseReport>>, Problem> {
    let page = PageRequest::<ReportId>::new(query.limit, query.cursor.as_deref())?;
    let list = if query.include_decided == Some(true) { reports::list } else { reports::list_open };
    let get = |view: &dyn View| list(view, page.after, page.fetch_limit());
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let mut found = Vec::with_capacity(read.value.len());
    for report in &read.value {
        found.push((report.id, report_shape(&state, report).await?));
    }
    Ok(page.respond(&uri, found).at(read.index))
}

/// Read an abuse report.
pub async fn read(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::AbuseReport>, Problem> {
    let (report, index) = load(&state, &headers, &id).await?;
    Ok(ApiResponse::ok(&report_shape(&state, &report).await?).at(index))
}

/// Decide an abuse report.
pub async fn decide(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::ReportDecision>,
) -> Result<ApiResponse<api::AbuseReport>, Problem> {
    let (report, _) = load(&state, &headers, &id).await?;
    let mut details = decrypt(&state, &report).await?;
    let mut validator = Validator::default();
    let reason = checked_paragraphs(&mut validator, &body.reason, REASON_MAX, "/reason");
    let subject_id = body.subject_id.clone().or_else(|| details.as_ref()?.subject_id.clone());
    let takedown = match body.action {
        api::ReportAction::TakeDown => {
            let subject = existing_subject(&state, subject_id.as_deref())?;
            let subject = validator.require(subject, "/subject_id", text("field-report-subject"));
            let ground = validator.require(body.ground.map(ground_of), "/ground", text("field-report-ground"));
            subject.zip(ground).map(|(subject, ground)| TakeDown { subject, ground, reason: reason.clone() })
        }
        _ => {
            validator.ensure(body.subject_id.is_none(), "/subject_id", text("field-report-takedown-only"));
            validator.ensure(body.ground.is_none(), "/ground", text("field-report-takedown-only"));
            None
        }
    };
    validator.finish()?;
    if let Some(details) = &mut details {
        details.reason = Some(reason);
        details.subject_id = subject_id;
    }
    let has_email = details.as_ref().is_some_and(|details| details.email.is_some());
    let mail_id = state.new_mail_id().filter(|_| has_email && body.notify_reporter != Some(false));
    let content = seal(&state, report.id, details.as_ref()).await?;
    let command = Decide { id: report.id, takedown, content, mail_id };
    let ((), index) = state.propose_as(&context.request_id, Some(by), command).await?;
    let decided = consistency::read_own_change(&state, index, |view| reports::get(view, report.id)).await?;
    let shape = report_shape(&state, &decided.value.ok_or_else(not_found)?).await.map_err(Problem::after_change)?;
    Ok(ApiResponse::ok(&shape).at(index))
}

fn existing_subject(state: &AppState, id: Option<&str>) -> Result<Option<sellers::Subject>, Problem> {
    let Some(subject) = id.and_then(|id| id.parse().ok()) else { return Ok(None) };
    let creator = read_state(&*state.backend, |view| sellers::creator_of(view, subject))?;
    Ok(creator.value.map(|_| subject))
}

fn not_found() -> Problem {
    Problem::missing("detail-no-report")
}

/// A report, with the log index of the read.
async fn load(state: &AppState, headers: &HeaderMap, id: &str) -> Result<(Report, u64), Problem> {
    let id = id.parse().map_err(|_| not_found())?;
    let get = |view: &dyn View| reports::get(view, id);
    let read = consistency::read(state, headers, None, Consistency::Linearizable, get).await?;
    Ok((read.value.ok_or_else(|| not_found().at(read.index))?, read.index))
}

/// `None` if the key is lost.
async fn decrypt(state: &AppState, report: &Report) -> Result<Option<api::ReportDetails>, Problem> {
    let plain = state.address_keys.unseal(report.id.bytes(), &report.content).await?;
    Ok(plain.and_then(|plain| serde_json::from_slice(&plain).ok()))
}

async fn report_shape(state: &AppState, report: &Report) -> Result<api::AbuseReport, Problem> {
    let status = match report.decision.map(|decision| decision.verdict) {
        None => api::ReportStatus::Open,
        Some(Verdict::Dismissed) => api::ReportStatus::Dismissed,
        Some(Verdict::TakenDown) => api::ReportStatus::TakenDown,
    };
    let details = decrypt(state, report).await?;
    Ok(api::AbuseReport::builder()
        .id(report.id.to_string())
        .status(status)
        .received_at(format::time(report.received_at))
        .maybe_decided_at(report.decision.map(|decision| format::time(decision.at)))
        .kept_until(format_day(report.content.day))
        .maybe_details(details)
        .build())
}
