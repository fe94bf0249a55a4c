//! What a visitor has pressed, kept while they sign in or sign up.
//!
//! It is sealed into the URL that they return to. Only the browser that sent the form can open it, so a link from anybody
//! else carries out nothing.

use axum::extract::Query;
use serde::{Deserialize, Serialize};

use super::drop::{self, Press};
use super::follow::{self, Follow};
use super::new_price;
use crate::render::format::percent_encode;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::serving::sealed;

/// How long after the press it is still carried out, in seconds.
const LIFETIME_S: i64 = 3_600;

#[derive(Clone, Serialize, Deserialize)]
pub enum Intent {
    Drop(Press),
    Follow(Follow),
    /// Allowing a creator's site to order. The page at this URL asks again, once the account is known.
    Connect(String),
}

impl Intent {
    /// The URL that carries it out.
    pub fn url(&self, context: &RequestContext) -> String {
        let json = serde_json::to_string(&(context.now().as_second() + LIFETIME_S, self)).expect("it has only text");
        let page = match self {
            Intent::Drop(press) => press.page_url(),
            Intent::Follow(follow) => follow.next.clone(),
            Intent::Connect(url) => url.clone(),
        };
        format!("/continue?intent={}&page={}", sealed::seal(context.csrf_secret(), &json), percent_encode(&page))
    }

    pub fn joins_waitlist(&self) -> bool {
        matches!(self, Intent::Drop(press) if press.adds_pick())
    }

    pub fn sign_in_url(&self, context: &RequestContext) -> String {
        format!("/sign-in?next={}", percent_encode(&self.url(context)))
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ResumeParams {
    intent: String,
    /// Where to go if the intent is too old, or another browser's.
    page: Option<String>,
}

pub async fn resume(context: RequestContext, Query(params): Query<ResumeParams>) -> Result<Page, PageError> {
    context.require_account()?;
    let opened = sealed::open(context.csrf_secret(), &params.intent);
    let intent = opened.and_then(|json| serde_json::from_str::<(i64, Intent)>(&json).ok());
    match intent.filter(|(expires_s, _)| context.now().as_second() < *expires_s) {
        Some((_, Intent::Drop(press))) => match new_price::refusal(&context, &press, "").await? {
            Some(page) => Ok(page),
            None => drop::carry_out(&context, &press).await,
        },
        Some((_, Intent::Follow(follow))) => follow::carry_out(&context, &follow).await,
        Some((_, Intent::Connect(url))) => Ok(Page::redirect(&url)),
        None => Ok(Page::redirect(local_redirect(params.page.as_deref()))),
    }
}
