//! Following a creator. A stranger gives an email address, and gets no news there before confirming it.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::models::Creator;
use livedrop_proto::rest::operations as op;
use serde::{Deserialize, Serialize};

use super::identify::{Identity, Prompt, identify, request_confirmation};
use super::intent::Intent;
use super::public_form::PublicForm;
use crate::forms::form::Form;
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::shop::sign_in::NextParams;
use crate::views::links;

/// Whom to follow, and the page to return to.
#[derive(Clone, Serialize, Deserialize)]
pub struct Follow {
    pub creator_id: String,
    pub next: String,
    /// Whether the visitor has agreed that the creator sees their email address.
    #[serde(default)]
    shares_email: bool,
}

impl Follow {
    fn new(creator_id: String, NextParams { next }: NextParams) -> Self {
        let next =
            next.map_or_else(|| format!("/creators/{creator_id}"), |next| local_redirect(Some(&next)).to_owned());
        Follow { creator_id, next, shares_email: false }
    }

    fn page_url(&self) -> String {
        format!("/creators/{}/follow?next={}", self.creator_id, percent_encode(&self.next))
    }
}

#[derive(Template)]
#[template(path = "shop/follow.html")]
struct FollowPage<'a> {
    frame: Frame,
    creator: Creator,
    follow: &'a Follow,
    follows: bool,
    /// Whether the follower has unsubscribed from this creator's emails.
    has_left: bool,
    is_news_suppressed: bool,
    prompt: Prompt,
    /// The URL that follows after signing in or up, percent-encoded.
    resume: String,
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<NextParams>,
) -> Result<Page, PageError> {
    render(&context, &Follow::new(id, params), Prompt::default()).await
}

async fn render(context: &RequestContext, follow: &Follow, prompt: Prompt) -> Result<Page, PageError> {
    context.ensure_known()?;
    let (api, id) = (context.api(), &follow.creator_id);
    let creator = api.get(op::ReadCreatorWithLook::new(id)).await?;
    if context.account().is_some_and(|account| account.id == creator.id) {
        return Ok(Page::redirect(&follow.next));
    }
    let follows = context.account().is_some() && api.request(op::CheckFollowing::new(id)).execute().await.is_ok();
    let email = if follows { Some(api.get(op::ReadEmailStatus::new()).await?) } else { None };
    let has_left = email.as_ref().is_some_and(|email| email.unsubscribed_from.contains(&creator.id));
    let is_news_suppressed = email.is_some_and(|email| email.news_suppressed);

    let path = links::path(context, id).await;
    let frame = context.frame().with_creator(&creator, &path);
    let status = prompt.status();
    let resume = percent_encode(&Intent::Follow(follow.clone()).url(context));
    Page::render_with_status(
        status,
        &FollowPage { frame, creator, follow, follows, has_left, is_news_suppressed, prompt, resume },
    )
}

pub async fn follow(context: RequestContext, Path(id): Path<String>, form: PublicForm) -> Result<Page, PageError> {
    let shares_email = form.fields.field("share_email").is_some();
    let follow = Follow { shares_email, ..Follow::new(id, form.fields.parse()?) };
    if context.account().is_none() {
        // No account is created for following nobody.
        context.api().get(op::ReadCreatorWithLook::new(&follow.creator_id)).await?;
    }
    match identify(&context, form.fields.parse()?, false, &Intent::Follow(follow.clone())).await? {
        Identity::Known(context) => carry_out(&context, &follow).await,
        Identity::Incomplete(prompt) => render(&context, &follow, prompt).await,
        Identity::Elsewhere(url) => Ok(Page::redirect(&url)),
    }
}

/// Follows, for a visitor who is signed in. Whoever would get no emails is told what is left to do.
pub async fn carry_out(context: &RequestContext, follow: &Follow) -> Result<Page, PageError> {
    let account = context.require_account()?;
    if account.id != follow.creator_id {
        if follow.shares_email {
            context.api().request(op::ShareEmail::new(&follow.creator_id)).execute().await?;
        } else {
            context.api().request(op::Follow::new(&follow.creator_id)).execute().await?;
        }
    }
    if account.is_guest() && account.email_verified_at.is_none() {
        request_confirmation(context).await;
        return Ok(Page::redirect(&follow.page_url()));
    }
    if context.api().get(op::ReadEmailStatus::new()).await.is_ok_and(|email| email.news_suppressed) {
        return Ok(Page::redirect(&follow.page_url()));
    }
    Ok(Page::redirect(&follow.next))
}

pub async fn unfollow(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<NextParams>,
) -> Result<Page, PageError> {
    context.require_account()?;
    context.api().request(op::Unfollow::new(&id)).execute().await?;
    Ok(Page::redirect(&Follow::new(id, form).next))
}

pub async fn stop_sharing_email(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<NextParams>,
) -> Result<Page, PageError> {
    context.require_account()?;
    context.api().request(op::StopSharingEmail::new(&id)).execute().await?;
    Ok(Page::redirect(&Follow::new(id, form).next))
}
