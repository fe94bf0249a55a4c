//! A creator's archive: their drops that are sold out or have ended.
//!
//! The cursor of a later page is part of its path, because pages are cached by their paths.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::list;
use livedrop_proto::rest::models::Creator;
use livedrop_proto::rest::operations as op;

use super::card::ProductCard;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::read_some;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::links;

const PAGE_SIZE: u32 = 24;

#[derive(Template)]
#[template(path = "shop/archive.html")]
struct ArchivePage {
    frame: Frame,
    creator: Creator,
    creator_url: String,
    cards: Vec<ProductCard>,
    /// The URL of the next page.
    more: Option<String>,
}

pub fn url(creator_id: &str) -> String {
    format!("/creators/{creator_id}/archive")
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    view(&context, &id, None).await
}

pub async fn show_older(
    context: RequestContext,
    Path((id, cursor)): Path<(String, String)>,
) -> Result<Page, PageError> {
    view(&context, &id, Some(cursor)).await
}

async fn view(context: &RequestContext, id: &str, cursor: Option<String>) -> Result<Page, PageError> {
    let creator = context.api().get(op::ReadCreatorWithLook::new(id)).await?;
    let page = list::Page { cursor, ..list::Page::first(PAGE_SIZE) };
    let archive = read_some(context, |page| op::ListArchive::new(id).with_query(page), page).await?;
    let creator_url = links::path(context, id).await;
    Page::render(&ArchivePage {
        frame: context.frame().with_creator(&creator, &creator_url),
        creator,
        creator_url,
        cards: archive.items.iter().map(|drop| ProductCard::of_archived(drop, context.now())).collect(),
        more: archive.next_cursor.map(|cursor| format!("{}/{cursor}", url(id))),
    })
}
