//! The sellers who wait for approval.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::{Application, ApplicationDecision};
use serde::Deserialize;

use super::navigation::require_operator;
use crate::forms::form::{self, Form};
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "ops/applications.html")]
struct ApplicationsPage {
    frame: Frame,
    section: &'static str,
    applications: Vec<Application>,
    more: Option<String>,
    refusal: Option<String>,
    /// The account and the reason of a decision that was refused.
    typed: (String, String),
}

impl ApplicationsPage {
    fn typed_reason(&self, account_id: &str) -> &str {
        if self.typed.0 == account_id { &self.typed.1 } else { "" }
    }
}

#[derive(Deserialize)]
pub struct DecisionForm {
    decision: String,
    reason: String,
}

async fn load(context: &RequestContext, from: &PageParams) -> Result<ApplicationsPage, PageError> {
    require_operator(context)?;
    let (section, list) = ("/ops/sellers", |page| op::ListApplications::new().with_query(page));
    let ListPage { items: applications, more } = from.fetch(context, list, 25, section).await?;
    Ok(ApplicationsPage {
        frame: context.frame(),
        section,
        applications,
        more,
        refusal: None,
        typed: Default::default(),
    })
}

pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    Page::render(&load(&context, &from).await?)
}

pub async fn decide(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<DecisionForm>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    let decision = ApplicationDecision::new(typed.decision == "approve", Some(typed.reason.clone()));
    let Err(error) = context.api().request(op::DecideApplication::new(&id, decision)).execute().await else {
        return Ok(Page::redirect("/ops/sellers"));
    };
    let refusal = Some(form::refusal(error, &[("reason", "application-the-message")])?);
    let page = ApplicationsPage { refusal, typed: (id, typed.reason), ..load(&context, &PageParams::default()).await? };
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}
