//! The whole text of a seller's own terms. A drop's page has only the beginning of long ones.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::models::Creator;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::seller_details::OwnTerms;

use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::links;

#[derive(Template)]
#[template(path = "shop/seller_terms.html")]
struct TermsPage {
    frame: Frame,
    creator: Creator,
    terms: OwnTerms,
}

pub fn url(creator_id: &str) -> String {
    format!("/creators/{creator_id}/terms")
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let creator = context.api().get(op::ReadCreatorWithLook::new(&id)).await?;
    let terms = context.api().get(op::ReadOwnTerms::new(&id)).await?;
    let creator_url = links::path(&context, &id).await;
    Page::render(&TermsPage { frame: context.frame().with_creator(&creator, &creator_url), creator, terms })
}
