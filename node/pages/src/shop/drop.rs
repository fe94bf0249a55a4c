//! A drop's page. Its forms are handled in `actions`, and its parts are in `drop_page`.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::ReadDrop;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;

use super::feedback::{Choice, Feedback};
use crate::drop_page::{Listing, Panel, PublicPart, Visitor};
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
    view(&context, load_drop(&context, &id).await?).await
}

/// The page as it is opened by a link, whose query may preselect a size and a quantity.
pub async fn view(context: &RequestContext, drop: Drop) -> Result<Page, PageError> {
    if let Some(main_id) = crate::early_access::opened_main_drop(context, &drop).await {
        return Ok(Page::redirect(&format!("/drops/{main_id}")));
    }
    let feedback = Feedback { choice: Choice::from_url(context.address()), ..Feedback::default() };
    render(context, drop, StatusCode::OK, feedback).await
}

/// The page with the outcome of one of its forms.
pub async fn render(
    context: &RequestContext,
    drop: Drop,
    status: StatusCode,
    feedback: Feedback,
) -> Result<Page, PageError> {
    let (listing, visitor) = tokio::join!(Listing::load(context, &drop), Visitor::load(context, &drop));
    let listing = listing?;
    let page = DropPage {
        frame: context.frame(),
        drop_id: &drop.id,
        public: &PublicPart::render(&listing, context.branding(), context.now()),
        panel: Panel::new(context, &listing, &visitor, &feedback),
        feedback: &feedback,
        notice_role: if status == StatusCode::OK { "status" } else { "alert" },
    };
    Page::render_with_status(status, &page)
}

pub async fn express(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let drop = load_drop(&context, &id).await?;
    let (listing, visitor) = tokio::join!(Listing::load(&context, &drop), Visitor::load(&context, &drop));
    let (listing, feedback) =
        (listing?, Feedback { choice: Choice::from_url(context.address()), ..Feedback::default() });
    // A visitor who has closed the checkout and presses again gets back to it, and no second order.
    let sites = listing.creator.as_ref().filter(|_| visitor.unpaid_order.is_none());
    Page::render(&ExpressPage {
        frame: context.frame(),
        public: &PublicPart::render(&listing, context.branding(), context.now()),
        panel: Panel::new(&context, &listing, &visitor, &feedback),
        sites: sites.map(|creator| creator.sites.join(" ")).unwrap_or_default(),
    })
}

/// A drop as this node knows it, so that it can also be seen without a majority. One that this node does not know may
/// be new.
pub async fn load_drop(context: &RequestContext, id: &str) -> Result<Drop, PageError> {
    let local = op::ReadDrop::new(id).with_query(ReadDrop::new(Some(Consistency::Local)));
    match context.api().get_optional(local).await? {
        Some(drop) => Ok(drop),
        None => context.api().get(op::ReadDrop::new(id)).await,
    }
}

/// The URL of a form, opened as a page.
pub async fn back(Path(id): Path<String>) -> Page {
    Page::redirect(&format!("/drops/{id}"))
}
