//! A creator's page, and following them.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::creators::Creator;
use livedrop_proto::rest::operations::{self as op, Operation};
use livedrop_proto::rest::search::{SearchProducts, SearchSort};
use serde::Deserialize;

use super::card::ProductCard;
use crate::error_page::PageError;
use crate::form::Form;
use crate::layout::{Frame, Page};
use crate::link_preview::LinkPreview;
use crate::live;
use crate::purchase_panel::is_following;
use crate::request_context::{RequestContext, local_redirect};

#[derive(Template)]
#[template(path = "shop/creator.html")]
struct CreatorPage {
    frame: Frame,
    preview: LinkPreview,
    creator: Creator,
    follows: bool,
    is_own: bool,
    cards: Vec<ProductCard>,
    more: Option<String>,
    live: Option<String>,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let creator = context.api().get(op::ReadCreator::new(&id)).await?;
    let is_own = context.account().is_some_and(|account| account.id == id);
    let follows = context.account().is_some() && !is_own && is_following(&context, &id).await;
    let newest = SearchProducts {
        creator_id: Some(id.clone()),
        sort: Some(SearchSort::Newest),
        limit: Some(24),
        ..SearchProducts::default()
    };
    let found = context.api().get(op::SearchProducts::new().with_query(newest)).await.ok();
    let products = found.as_ref().map(|page| page.items.as_slice()).unwrap_or_default();
    let cards: Vec<ProductCard> = products.iter().map(|found| ProductCard::new(found, context.now())).collect();
    let preview = LinkPreview::for_creator(context.branding(), &creator, products.first());
    let more = found.is_some_and(|page| page.has_more).then(|| format!("/search?creator_id={id}&sort=newest"));
    let live = live::stream_url(cards.iter().filter_map(ProductCard::open_drop_id));
    Page::render(&CreatorPage { frame: context.frame(), preview, creator, follows, is_own, cards, more, live })
}

/// A link as people read it: without its `https://`.
pub fn short_link(link: &str) -> &str {
    link.trim_start_matches("https://").trim_end_matches('/')
}

/// The page to return to.
#[derive(Deserialize)]
pub struct ReturnForm {
    next: Option<String>,
}

pub async fn follow(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<ReturnForm>,
) -> Result<Page, PageError> {
    set_following(&context, op::Follow::new(&id), &id, &form).await
}

pub async fn unfollow(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<ReturnForm>,
) -> Result<Page, PageError> {
    set_following(&context, op::Unfollow::new(&id), &id, &form).await
}

async fn set_following(
    context: &RequestContext,
    operation: impl Operation<Response = ()>,
    id: &str,
    form: &ReturnForm,
) -> Result<Page, PageError> {
    context.require_account()?;
    context.api().request(operation).execute().await?;
    let here = format!("/creators/{id}");
    Ok(Page::redirect(form.next.as_deref().map_or(&here, |next| local_redirect(Some(next)))))
}
