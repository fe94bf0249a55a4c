//! The seller creates, lists and revokes helpers' links.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::api_keys::{ApiKey, NewApiKey, Right};
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use crate::account;
use crate::forms::form::{EmptyForm, Form, refusal};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "studio/helpers/links.html")]
struct LinksPage {
    frame: Frame,
    /// Newest first.
    links: Vec<ApiKey>,
    /// The URL of a new link, which is shown only once.
    fresh: Option<String>,
    typed: LinkForm,
    refused: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct LinkForm {
    name: String,
}

impl LinksPage {
    async fn load(context: &RequestContext) -> Result<Self, PageError> {
        context.require_creator()?;
        let keys = context.api().get(op::ListApiKeys::new()).await?.items;
        let links = keys.into_iter().rev().filter(|key| key.helper).collect();
        Ok(LinksPage { frame: context.frame(), links, fresh: None, typed: LinkForm::default(), refused: None })
    }
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    Page::render(&LinksPage::load(&context).await?)
}

pub async fn create(context: RequestContext, Form(typed): Form<LinkForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let name = Some(typed.name.trim().to_owned());
    let new = NewApiKey { name, rights: vec![Right::Fulfil], helper: true, ..NewApiKey::default() };

    match context.api().request(op::CreateApiKey::new(new)).send().await {
        Ok(link) => Page::render(&LinksPage { fresh: link.url, ..LinksPage::load(&context).await? }),
        Err(error) => {
            let refused = Some(refusal(error, &[("name", "account-field-name")])?);
            let page = LinksPage { typed, refused, ..LinksPage::load(&context).await? };
            Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
        }
    }
}

/// The address of a form, opened as a page.
pub async fn back() -> Page {
    Page::redirect("/studio/helpers")
}

pub async fn revoke(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    account::delete(&context, op::RevokeApiKey::new(&id)).await?;
    Ok(back().await)
}
