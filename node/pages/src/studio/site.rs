//! Selling on a creator's own site: which pages may, and what to copy into them. Its page also has the webhooks.

use askama::Template;
use axum::extract::{Path, Query};
use axum::response::{IntoResponse, Response};
use http::HeaderValue;
use http::header::CONTENT_DISPOSITION;
use livedrop_proto::rest::api_keys::Sites;
use livedrop_proto::rest::drops::DropStage;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;

use super::field_errors::FieldErrors;
use super::navigation::SavedParams;
use super::webhooks::WebhooksSection;
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// As many sites as a creator can have.
const SITES: usize = 5;
/// How many live drops are shown with their code, and how many scheduled ones. Each drop's own page has it too.
const DROPS_PER_STAGE: u32 = 4;

#[derive(Template)]
#[template(path = "studio/site.html")]
struct SitePage {
    frame: Frame,
    origins: Vec<String>,
    was_saved: bool,
    errors: FieldErrors,
    /// The newest that are live or scheduled.
    drops: Vec<Drop>,
    webhooks: WebhooksSection,
    begins_with_webhooks: bool,
}

/// A whole page for the creator's own server.
#[derive(Template)]
#[template(path = "studio/example.html")]
struct ExamplePage<'a> {
    shop: &'a str,
    creator: &'a str,
    drop: Drop,
}

impl SitePage {
    async fn load(
        context: &RequestContext,
        typed: Option<Vec<String>>,
        webhooks: WebhooksSection,
    ) -> Result<Self, PageError> {
        let mut origins = match typed {
            Some(typed) => typed,
            None => context.api().get(op::ReadSites::new()).await?.origins,
        };
        if origins.len() < SITES {
            origins.push(String::new());
        }

        let list = |stage| super::open_drops::newest_public(context, Some(stage), DROPS_PER_STAGE);
        let (scheduled, live) = tokio::try_join!(list(DropStage::Upcoming), list(DropStage::Live))?;

        Ok(SitePage {
            frame: context.frame(),
            origins,
            was_saved: false,
            errors: FieldErrors::default(),
            drops: [scheduled, live].concat(),
            webhooks,
            begins_with_webhooks: false,
        })
    }

    /// Each origin with the id of its field and its error. An error of the whole list stands at the first.
    fn fields(&self) -> Vec<(&str, String, Option<&str>)> {
        let of_list = self.errors.of("origins");
        let error = |index: usize| self.errors.of(&format!("origins/{index}")).or(of_list.filter(|_| index == 0));
        let origins = self.origins.iter().enumerate();
        origins.map(|(index, origin)| (origin.as_str(), format!("origin-{index}"), error(index))).collect()
    }
}

pub async fn show(context: RequestContext, Query(params): Query<SavedParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let page = SitePage::load(&context, None, WebhooksSection::load(&context).await?).await?;
    Page::render(&SitePage { was_saved: params.saved.is_some(), ..page })
}

/// The same page for a request about webhooks.
pub async fn show_webhooks(context: &RequestContext, webhooks: WebhooksSection) -> Result<Page, PageError> {
    let page = SitePage { begins_with_webhooks: true, ..SitePage::load(context, None, webhooks).await? };
    Page::render_with_status(page.webhooks.errors.status(), &page)
}

pub async fn save(context: RequestContext, Form(fields): Form<Vec<(String, String)>>) -> Result<Page, PageError> {
    context.require_creator()?;
    let typed = fields.into_iter().filter(|(name, address)| name == "origin" && !address.trim().is_empty());
    let typed: Vec<String> = typed.map(|(_, address)| address).collect();
    let sites = Sites { origins: typed.iter().map(|address| origin_of(address)).collect() };
    match context.api().request(op::SetSites::new(sites)).execute().await {
        Ok(()) => Ok(Page::redirect("/studio/site?saved=1")),
        Err(error) => {
            let mut errors = FieldErrors::default();
            errors.add_refusal(error, |pointer| Some(pointer.join("/")))?;
            let page = SitePage::load(&context, Some(typed), WebhooksSection::load(&context).await?).await?;
            Page::render_with_status(errors.status(), &SitePage { errors, ..page })
        }
    }
}

/// The origin of an address, which people often copy with its path, or type without `https://`.
fn origin_of(address: &str) -> String {
    let address = address.trim();
    let (scheme, page) = address.split_once("://").unwrap_or(match address.starts_with("localhost") {
        true => ("http", address),
        false => ("https", address),
    });
    let host = page.split(['/', '?', '#']).next().unwrap_or_default();
    format!("{scheme}://{host}")
}

/// Downloads a page with the drop, to try it or to begin with.
pub async fn example(context: RequestContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let creator = &context.require_creator()?.display_name;
    let drop = context.api().get(op::ReadDrop::new(&id)).await?;
    context.require_owner(&drop.creator_id)?;
    let page = Page::render(&ExamplePage { shop: context.branding().public_url(), creator, drop })?;
    let mut response = page.into_response();
    let file = HeaderValue::from_static("attachment; filename=\"index.html\"");
    response.headers_mut().insert(CONTENT_DISPOSITION, file);
    Ok(response)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_may_be_copied_as_it_is() {
        for (typed, origin) in [
            ("https://cora.example", "https://cora.example"),
            (" cora.example/shop?from=mail#lamps ", "https://cora.example"),
            ("https://cora.example:8443/", "https://cora.example:8443"),
            ("localhost:8000/site.html", "http://localhost:8000"),
            ("http://localhost:8000", "http://localhost:8000"),
        ] {
            assert_eq!(origin_of(typed), origin);
        }
    }
}
