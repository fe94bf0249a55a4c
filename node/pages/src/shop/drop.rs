//! A drop's page. Its forms are handled in `actions`, and its parts are in `drop_page`.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;

use super::feedback::{Choice, Feedback};
use crate::drop_page::{Panel, PublicPart, SharedDrop, Visitor};
use crate::error_page::PageError;
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;

#[derive(Template)]
#[template(path = "shop/drop.html")]
struct DropPage<'a> {
    frame: Frame,
    drop_id: &'a str,
    public: &'a PublicPart,
    panel: Panel<'a>,
    feedback: &'a Feedback,
    /// Screen readers interrupt for an `alert`.
    notice_role: &'static str,
}

/// The window that `embed.js` opens: the purchase form alone, which the embed fills in and sends.
#[derive(Template)]
#[template(path = "shop/express.html")]
struct ExpressPage<'a> {
    frame: Frame,
    public: &'a PublicPart,
    panel: Panel<'a>,
    /// The origins that may do so, separated by spaces.
    sites: String,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    view(&context, &id).await
}

/// The page as it is opened by a link, whose query may preselect a size and a quantity.
pub async fn view(context: &RequestContext, id: &str) -> Result<Page, PageError> {
    let shared = SharedDrop::get(context, id).await?;
    if let Some(main_id) = &shared.opened_main_id {
        return Ok(Page::redirect(&format!("/drops/{main_id}")));
    }
    let visitor = Visitor::load(context, &shared.listing.drop).await;
    let feedback = Feedback { choice: Choice::from_url(context.address()), ..Feedback::default() };
    render(context, &shared, &visitor, StatusCode::OK, &feedback)
}

/// The page with the outcome of one of its forms.
pub fn render(
    context: &RequestContext,
    shared: &SharedDrop,
    visitor: &Visitor,
    status: StatusCode,
    feedback: &Feedback,
) -> Result<Page, PageError> {
    let page = DropPage {
        frame: context.frame(),
        drop_id: &shared.listing.drop.id,
        public: &shared.public,
        panel: Panel::new(context, &shared.listing, visitor, feedback),
        feedback,
        notice_role: if status == StatusCode::OK { "status" } else { "alert" },
    };
    Page::render_with_status(status, &page)
}

pub async fn express(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let SharedDrop { listing, public, .. } = &*SharedDrop::get(&context, &id).await?;
    let visitor = Visitor::load(&context, &listing.drop).await;
    let feedback = Feedback { choice: Choice::from_url(context.address()), ..Feedback::default() };
    // A visitor who has closed the checkout and presses again gets back to it, and no second order.
    let sites = listing.creator.as_ref().filter(|_| visitor.unpaid_order.is_none());
    Page::render(&ExpressPage {
        frame: context.frame(),
        public,
        panel: Panel::new(&context, listing, &visitor, &feedback),
        sites: sites.map(|creator| creator.sites.join(" ")).unwrap_or_default(),
    })
}

/// The URL of a form, opened as a page.
pub async fn back(Path(id): Path<String>) -> Page {
    Page::redirect(&format!("/drops/{id}"))
}
