//! The list of creators whom the user follows.

use std::collections::{BTreeMap, BTreeSet};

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
    /// The id of each creator's portrait or banner, by the id of the creator.
    pictures: BTreeMap<String, String>,
    /// The ids of the creators who may see the user's email address.
    shared_with: BTreeSet<String>,
    /// The ids of those whose emails the user has unsubscribed from.
    unsubscribed_from: BTreeSet<String>,
    is_news_suppressed: bool,
    links: Links,
    more: Option<String>,
}

pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    context.require_account()?;
    let list = |page| op::ListFollowing::new().with_query(page);
    let ListPage { items, more } = from.fetch(&context, list, 50, "/following").await?;
    let links = Links::load(&context, items.iter().map(|creator| creator.id.as_str())).await;
    let pictures = load_pictures(&context, &items).await;

    let shares = context.api().get(op::ListEmailShares::new()).await?;
    let shared_with = shares.items.into_iter().map(|share| share.creator_id).collect();
    let email = context.api().get(op::ReadEmailStatus::new()).await?;
    Page::render(&FollowingPage {
        frame: context.frame(),
        followed: items,
        pictures,
        shared_with,
        unsubscribed_from: email.unsubscribed_from.into_iter().collect(),
        is_news_suppressed: email.news_suppressed,
        links,
        more,
    })
}

/// A creator who cannot be read has no picture, and can still be unfollowed.
async fn load_pictures(context: &RequestContext, followed: &[Followed]) -> BTreeMap<String, String> {
    let mut pictures = BTreeMap::new();
    for Followed { id, .. } in followed {
        let Ok(creator) = context.api().get(op::ReadCreatorWithLook::new(id)).await else { continue };
        let banner = creator.look.banner.map(|banner| banner.picture_id);
        if let Some(picture) = creator.picture.or(banner) {
            pictures.insert(creator.id, picture);
        }
    }
    pictures
}
