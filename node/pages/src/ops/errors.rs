//! The page *Errors*: what has failed on any node or in background work, by its cause.

use askama::Template;
use askama::filters::HtmlSafe;
use axum::extract::Query;
use jiff::Timestamp;
use livedrop_proto::rest::now::ErrorCause;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;
use serde::Deserialize;

use super::words;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "ops/errors.html")]
struct ErrorsPage {
    frame: Frame,
    section: &'static str,
    /// The one whose errors are shown, if not all are.
    component: Option<&'static str>,
    causes: CauseList,
    unknown_nodes: Vec<String>,
}

#[derive(Template)]
#[template(path = "ops/causes.html")]
pub struct CauseList {
    pub causes: Vec<ErrorCause>,
    now: Timestamp,
    /// How many of its correlation ids each cause shows.
    ids_shown: usize,
}

impl HtmlSafe for CauseList {}

impl CauseList {
    pub fn brief(causes: Vec<ErrorCause>, now: Timestamp) -> Self {
        CauseList { causes, now, ids_shown: 1 }
    }
}

#[derive(Deserialize)]
pub struct ErrorsParams {
    #[serde(default)]
    component: String,
}

pub async fn show(context: RequestContext, Query(params): Query<ErrorsParams>) -> Result<Page, PageError> {
    let errors = context.watch(async |api| api.get(op::ListErrors::new()).await).await?;
    let component = Component::ALL.map(Component::name).into_iter().find(|name| *name == params.component);

    let mut causes = errors.causes;
    causes.retain(|cause| component.is_none_or(|name| cause.component == name));
    Page::render(&ErrorsPage {
        frame: context.frame(),
        section: "/ops/errors",
        component,
        causes: CauseList { causes, now: context.current_time(), ids_shown: usize::MAX },
        unknown_nodes: errors.unknown_nodes,
    })
}
