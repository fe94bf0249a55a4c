//! Lets a creator's own page place orders for the visitor. That page opens this in a window of its own.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::api_keys::{KeySite, NewApiKey, Right};
use livedrop_proto::rest::models::Creator;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use crate::forms::form::Form;
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::{Credentials, Identity, Intent, Prompt, identify};
use crate::views::links;

/// How long a page can place orders before it has to ask again.
const DAYS: u32 = 90;

/// What a page wants to sell, and its origin.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ConnectParams {
    drop: String,
    origin: String,
}

#[derive(Template)]
#[template(path = "account/connect.html")]
struct ConnectPage {
    frame: Frame,
    params: ConnectParams,
    creator: Creator,
    creator_url: String,
    prompt: Prompt,
    /// For the page, once the visitor has allowed it.
    key: Option<String>,
}

impl ConnectParams {
    /// The page that asks the visitor; `None` if no drop is named.
    pub fn address(&self) -> Option<String> {
        let (drop, origin) = (percent_encode(&self.drop), percent_encode(&self.origin));
        (!drop.is_empty()).then(|| format!("/connect?drop={drop}&origin={origin}"))
    }

    /// The origin as people know it: `cora.example`.
    fn host(&self) -> &str {
        self.origin.split_once("://").map_or(self.origin.as_str(), |(_, host)| host)
    }

    async fn creator(&self, context: &RequestContext) -> Result<Creator, PageError> {
        let drop = context.api().get(op::ReadDrop::new(&self.drop)).await?;
        context.api().get(op::ReadCreatorWithLook::new(&drop.creator_id)).await
    }
}

impl ConnectPage {
    async fn load(context: &RequestContext, params: ConnectParams) -> Result<Self, PageError> {
        context.ensure_known()?;
        if !context.offers_guests() {
            context.require_account()?;
        }

        let creator = params.creator(context).await?;
        let creator_url = links::path(context, &creator.id).await;
        let frame = context.frame().with_creator(&creator, &creator_url);
        Ok(ConnectPage { frame, params, creator, creator_url, prompt: Prompt::default(), key: None })
    }

    /// Whether the creator has named the site as their own.
    fn may_sell(&self) -> bool {
        self.creator.sites.contains(&self.params.origin)
    }

    /// A key that does what a buyer does in this creator's drops up to the checkout, and nothing else.
    fn new_key(&self) -> op::CreateApiKey {
        let site = KeySite { creator_id: self.creator.id.clone(), origin: self.params.origin.clone() };
        op::CreateApiKey::new(NewApiKey {
            rights: vec![Right::Buy],
            expires_in_days: Some(DAYS),
            site: Some(site),
            ..NewApiKey::default()
        })
    }

    fn respond(self) -> Result<Page, PageError> {
        let status = if self.may_sell() { self.prompt.status() } else { StatusCode::FORBIDDEN };
        Page::render_with_status(status, &self)
    }
}

pub async fn show(context: RequestContext, Query(params): Query<ConnectParams>) -> Result<Page, PageError> {
    ConnectPage::load(&context, params).await?.respond()
}

/// Gives the site a key. Newcomers and guests first enter a mailed code, because anybody can type any address.
pub async fn allow(
    context: RequestContext,
    Query(params): Query<ConnectParams>,
    Form(credentials): Form<Credentials>,
) -> Result<Page, PageError> {
    let page = ConnectPage::load(&context, params).await?;
    if !page.may_sell() {
        return page.respond();
    }

    if context.account().is_some() {
        match context.api().request(page.new_key()).send().await {
            Ok(created) => return ConnectPage { key: created.key, ..page }.respond(),
            // Only the API knows for certain who is a guest.
            Err(error) if error.code() == Some(code::SIGN_IN_AGAIN) => {}
            Err(error) => return Err(error),
        }
    }

    let intent = Intent::Connect(context.address().to_owned());
    match identify(&context, credentials, true, &intent).await? {
        Identity::Known(context) => {
            let created = context.api().request(page.new_key()).send().await?;
            let frame = context.frame().with_creator(&page.creator, &page.creator_url);
            ConnectPage { frame, key: created.key, ..page }.respond()
        }
        Identity::Incomplete(prompt) => ConnectPage { prompt, ..page }.respond(),
        Identity::Elsewhere(url) => Ok(Page::redirect(&url)),
    }
}
