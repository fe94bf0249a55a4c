//! Abuse reports for operators: the list, and the page on which one is decided.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::abuse_reports::{
    AbuseReport, ListAbuseReports, ReportAction, ReportCategory, ReportDecision, ReportStatus,
};
use livedrop_proto::rest::list::Page as ApiPage;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::Ground;
use serde::Deserialize;

use crate::forms::form::Form;
use crate::forms::form_errors::FormErrors;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const SECTION: &str = "/ops/reports";
const PAGE_SIZE: usize = 30;

/// The id of the error text of each field.
const ERRORS: [(&str, &str); 3] = [
    ("reason", "ops-report-reason-error"),
    ("subject_id", "ops-report-subject-error"),
    ("ground", "ops-report-ground-error"),
];

#[derive(Template)]
#[template(path = "ops/reports.html")]
struct ReportsPage {
    frame: Frame,
    section: &'static str,
    include_decided: bool,
    reports: Vec<AbuseReport>,
    more: Option<String>,
}

#[derive(Template)]
#[template(path = "ops/report.html")]
struct ReportPage {
    frame: Frame,
    section: &'static str,
    report: AbuseReport,
    /// What can be taken down, from the narrowest to the widest.
    subjects: Vec<Subject>,
    typed: DecisionForm,
    errors: FormErrors,
}

struct Subject {
    id: String,
    kind: &'static str,
    name: String,
    path: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct DecisionForm {
    /// The button that was pressed.
    action: String,
    reason: String,
    subject_id: String,
    ground: String,
    no_mail: Option<String>,
}

fn status_text(status: &ReportStatus) -> &'static str {
    match status {
        ReportStatus::Dismissed => "Dismissed",
        ReportStatus::TakenDown => "Taken down",
        _ => "Open",
    }
}

pub async fn list_open(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    render_list(&context, &from, SECTION, false).await
}

pub async fn list_all(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    render_list(&context, &from, "/ops/reports/all", true).await
}

async fn render_list(
    context: &RequestContext,
    from: &PageParams,
    path: &str,
    include_decided: bool,
) -> Result<Page, PageError> {
    context.require_account()?;
    let list = |page: ApiPage| {
        let query = ListAbuseReports::builder().include_decided(include_decided);
        op::ListAbuseReports::new().with_query(query.maybe_limit(page.limit).maybe_cursor(page.cursor).build())
    };
    let ListPage { items, more } = from.fetch(context, list, PAGE_SIZE, path).await?;
    Page::render(&ReportsPage { frame: context.frame(), section: SECTION, include_decided, reports: items, more })
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    render_report(&context, &id, StatusCode::OK, DecisionForm::default(), FormErrors::default()).await
}

pub async fn decide(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<DecisionForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let action = match typed.action.as_str() {
        "take_down" => ReportAction::TakeDown,
        "dismiss" => ReportAction::Dismiss,
        other => return Err(PageError::InvalidForm(format!("unknown action {other:?}"))),
    };
    let mut decision =
        ReportDecision::builder().action(action).reason(&typed.reason).notify_reporter(typed.no_mail.is_none()).build();
    if action == ReportAction::TakeDown {
        decision.subject_id = Some(typed.subject_id.trim().to_owned());
        decision.ground = match typed.ground.as_str() {
            "illegal" => Some(Ground::Illegal),
            "terms" => Some(Ground::Terms),
            _ => None,
        };
    }
    match context.api().request(op::DecideAbuseReport::new(&id, decision)).send().await {
        Ok(report) => Ok(Page::redirect(&format!("{SECTION}/{}", report.id))),
        Err(error) => {
            let (status, errors) = FormErrors::of_refusal(error, &ERRORS)?;
            render_report(&context, &id, status, typed, errors).await
        }
    }
}

async fn render_report(
    context: &RequestContext,
    id: &str,
    status: StatusCode,
    mut typed: DecisionForm,
    errors: FormErrors,
) -> Result<Page, PageError> {
    context.require_account()?;
    let report = context.api().get(op::ReadAbuseReport::new(id)).await?;
    let subjects = match report.details.as_ref().and_then(|details| details.subject_id.clone()) {
        Some(id) => subjects(context, id).await?,
        None => Vec::new(),
    };
    // After a takedown of the drop alone, its product would stay public, and could be scheduled again.
    if typed.subject_id.is_empty()
        && let Some(product) = subjects.iter().find(|subject| subject.id.starts_with("prd_"))
    {
        typed.subject_id.clone_from(&product.id);
    }
    let page = ReportPage { frame: context.frame(), section: SECTION, report, subjects, typed, errors };
    Page::render_with_status(status, &page)
}

/// The drop, product or creator with this id, followed by what it belongs to.
async fn subjects(context: &RequestContext, mut id: String) -> Result<Vec<Subject>, PageError> {
    let (api, mut subjects) = (context.api(), Vec::new());
    let mut add = |id: &str, kind, folder: &str, name| {
        subjects.push(Subject { id: id.to_owned(), kind, name, path: format!("/{folder}/{id}") });
    };
    if id.starts_with("drp_")
        && let Some(drop) = api.get_optional(op::ReadDrop::new(&id)).await?
    {
        add(&drop.id, "Drop", "drops", drop.name().to_owned());
        id = drop.product.id;
    }
    if id.starts_with("prd_")
        && let Some(product) = api.get_optional(op::ReadProduct::new(&id)).await?
    {
        add(&product.id, "Product", "products", product.name);
        id = product.creator_id;
    }
    if id.starts_with("usr_")
        && let Some(creator) = api.get_optional(op::ReadCreatorWithLook::new(&id)).await?
    {
        add(&creator.id, "Creator", "creators", creator.display_name);
    }
    Ok(subjects)
}
