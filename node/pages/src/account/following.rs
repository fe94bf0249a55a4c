//! The list of creators whom the user follows.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::follows::Followed;
use livedrop_proto::rest::operations as op;

use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::links::Links;

#[derive(Template)]
#[template(path = "following.html")]
struct FollowingPage {
    frame: Frame,
    followed: Vec<Followed>,
    links: Links,
    more: Option<String>,
}

pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    context.require_account()?;
    let list = |page| op::ListFollowing::new().with_query(page);
    let ListPage { items, more } = from.fetch(&context, list, 50, "/following").await?;
    let links = Links::load(&context, items.iter().map(|creator| creator.id.as_str())).await;
    Page::render(&FollowingPage { frame: context.frame(), followed: items, links, more })
}
