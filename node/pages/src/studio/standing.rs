//! What the shop's operator has decided about a creator: its application, and takedowns.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::list::Page as ApiPage;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::{Application, ApplicationStatus, Ground, Takedown};

use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// How many takedowns the overview names.
const NOTICES_MAX: u32 = 3;
const TAKEDOWNS_PER_PAGE: usize = 20;
/// How long the overview announces an approval, in seconds.
const APPROVAL_SHOWN_S: i64 = 3 * 86_400;

/// The notices at the top of the overview.
#[derive(Template)]
#[template(path = "studio/standing.html")]
pub struct SellerNotices {
    /// Absent if there is nothing to say about it.
    application: Option<Application>,
    takedowns: Vec<Takedown>,
}

impl askama::filters::HtmlSafe for SellerNotices {}

/// Whether the operator lets the seller take payments outside the shop.
pub async fn takes_outside_payments(context: &RequestContext) -> Result<bool, PageError> {
    Ok(context.api().get(op::ReadOwnApplication::new()).await?.outside_payments)
}

impl SellerNotices {
    pub fn is_approved(&self) -> bool {
        self.application.as_ref().is_none_or(|application| application.status == ApplicationStatus::Approved)
    }

    pub async fn load(context: &RequestContext) -> Result<Self, PageError> {
        let (application, takedowns) = tokio::join!(
            context.api().get(op::ReadOwnApplication::new()),
            context.api().get(op::ListOwnTakedowns::new().with_query(ApiPage::first(NOTICES_MAX))),
        );
        let is_news = |application: &Application| {
            let decided_at = application.decided_at.map(|at| at.timestamp());
            application.status != ApplicationStatus::Approved
                || decided_at.is_some_and(|at| context.now().as_second() - at.as_second() < APPROVAL_SHOWN_S)
        };
        Ok(SellerNotices { application: Some(application?).filter(is_news), takedowns: takedowns?.items })
    }
}

#[derive(Template)]
#[template(path = "studio/takedowns.html")]
struct TakedownsPage {
    frame: Frame,
    takedowns: Vec<Takedown>,
    more: Option<String>,
}

/// The statements of reasons.
pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    context.require_account()?;
    let list = |page| op::ListOwnTakedowns::new().with_query(page);
    let ListPage { items: takedowns, more } =
        from.fetch(&context, list, TAKEDOWNS_PER_PAGE, "/studio/takedowns").await?;
    Page::render(&TakedownsPage { frame: context.frame(), takedowns, more })
}
