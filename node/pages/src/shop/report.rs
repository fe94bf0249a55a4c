//! The form for abuse reports. It has a page of its own, because a form makes a page uncacheable.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::abuse_reports::{AbuseReportReceipt, NewAbuseReport, ReportCategory};
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use crate::forms::form::Form;
use crate::forms::form_errors::FormErrors;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The id of the error text of each field.
const ERRORS: [(&str, &str); 6] = [
    ("url", "report-url-error"),
    ("category", "report-category-error"),
    ("explanation", "report-explanation-error"),
    ("name", "notice-name-error"),
    ("email", "notice-email-error"),
    ("good_faith", "report-good-faith-error"),
];

#[derive(Template)]
#[template(path = "shop/report.html")]
struct ReportPage {
    frame: Frame,
    typed: ReportForm,
    errors: FormErrors,
}

#[derive(Template)]
#[template(path = "shop/report_received.html")]
struct ReceivedPage {
    frame: Frame,
    receipt: AbuseReportReceipt,
    gets_mail: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ReportForm {
    url: String,
    category: String,
    explanation: String,
    name: String,
    email: String,
    good_faith: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ReportParams {
    /// The path of the page to report.
    page: String,
}

/// The id of a category's text.
pub fn category_text(category: &ReportCategory) -> &'static str {
    match category {
        ReportCategory::IntellectualProperty => "report-category-intellectual-property",
        ReportCategory::Fraud => "report-category-fraud",
        ReportCategory::UnsafeProduct => "report-category-unsafe-product",
        ReportCategory::ChildAbuse => "report-category-child-abuse",
        _ => "report-category-other",
    }
}

pub async fn show(context: RequestContext, Query(params): Query<ReportParams>) -> Result<Page, PageError> {
    let mut typed = ReportForm::default();
    if params.page.starts_with('/') {
        typed.url = format!("{}{}", context.branding().public_url(), params.page);
    }
    if let Some(account) = context.account() {
        typed.name.clone_from(&account.display_name);
        typed.email.clone_from(&account.email);
    }
    Page::render(&ReportPage { frame: context.frame(), typed, errors: FormErrors::default() })
}

pub async fn submit(context: RequestContext, Form(typed): Form<ReportForm>) -> Result<Page, PageError> {
    let Some(category) = ReportCategory::from_name(&typed.category) else {
        let errors = FormErrors::of_fields(&["category"], &ERRORS);
        let page = ReportPage { frame: context.frame(), typed, errors };
        return Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page);
    };
    let given = |typed: &str| Some(typed.trim().to_owned()).filter(|typed| !typed.is_empty());
    let report = NewAbuseReport::builder()
        .url(&typed.url)
        .category(category)
        .explanation(&typed.explanation)
        .maybe_name(given(&typed.name))
        .maybe_email(given(&typed.email))
        .good_faith(typed.good_faith.is_some())
        .build();
    let gets_mail = context.sends_mail() && report.email.is_some();
    match context.api().request(op::CreateAbuseReport::new(report)).idempotent().send().await {
        Ok(receipt) => Page::render(&ReceivedPage { frame: context.frame(), receipt, gets_mail }),
        Err(error) => {
            let (status, errors) = FormErrors::of_refusal(error, &ERRORS)?;
            Page::render_with_status(status, &ReportPage { frame: context.frame(), typed, errors })
        }
    }
}
