//! Lets a creator's own page place orders for the visitor. `embed.js` opens this in a window of its own.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::api_keys::{KeySite, NewApiKey, Right};
use livedrop_proto::rest::creators::Creator;
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use crate::forms::form::{EmptyForm, Form};
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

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
        context.api().get(op::ReadCreator::new(&drop.creator_id)).await
    }
}

impl ConnectPage {
    /// Whether the creator has named the site as their own.
    fn may_sell(&self) -> bool {
        self.creator.sites.contains(&self.params.origin)
    }

    fn respond(self) -> Result<Page, PageError> {
        let status = if self.may_sell() { StatusCode::OK } else { StatusCode::FORBIDDEN };
        Page::render_with_status(status, &self)
    }
}

pub async fn show(context: RequestContext, Query(params): Query<ConnectParams>) -> Result<Page, PageError> {
    context.require_account()?;
    let creator = params.creator(&context).await?;
    ConnectPage { frame: context.frame(), params, creator, key: None }.respond()
}

/// Creates a key that does what a buyer does in this creator's drops up to the checkout, and nothing else.
pub async fn allow(
    context: RequestContext,
    Query(params): Query<ConnectParams>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let creator = params.creator(&context).await?;
    let mut page = ConnectPage { frame: context.frame(), params, creator, key: None };
    if page.may_sell() {
        let site = KeySite { creator_id: page.creator.id.clone(), origin: page.params.origin.clone() };
        let new = NewApiKey {
            rights: vec![Right::Buy],
            expires_in_days: Some(DAYS),
            site: Some(site),
            ..NewApiKey::default()
        };
        let key = context.api().request(op::CreateApiKey::new(new)).send().await?;
        page.key = key.key;
    }
    page.respond()
}
