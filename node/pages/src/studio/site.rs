//! Selling on a creator's own site: which pages may, and what to copy into them.

use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use http::header::CONTENT_DISPOSITION;
use http::{HeaderValue, StatusCode};
use livedrop_proto::rest::api_keys::Sites;
use livedrop_proto::rest::drops::{DropStage, ListDrops};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;

use crate::error_page::PageError;
use crate::form::{Form, refusal};
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;

/// As many sites as a creator can have.
const SITES: usize = 5;

#[derive(Template)]
#[template(path = "studio/site.html")]
struct SitePage {
    frame: Frame,
    origins: Vec<String>,
    wrong: Option<String>,
    /// Those that sell or are planned.
    drops: Vec<Drop>,
}

/// A whole page for the creator's own server.
#[derive(Template)]
#[template(path = "studio/example.html")]
struct ExamplePage<'a> {
    shop: &'a str,
    creator: &'a str,
    drop: Drop,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    context.require_creator()?;
    let sites = context.api().get(op::ReadSites::new()).await?;
    render_page(&context, sites.origins, None).await
}

async fn render_page(
    context: &RequestContext,
    mut origins: Vec<String>,
    wrong: Option<String>,
) -> Result<Page, PageError> {
    let (api, creator) = (context.api(), &context.require_creator()?.id);
    let list = |stage| {
        let query = ListDrops {
            status: Some(stage),
            creator_id: Some(creator.clone()),
            limit: Some(100),
            ..ListDrops::default()
        };
        api.get(op::ListDrops::new().with_query(query))
    };
    let (planned, on_sale) = tokio::try_join!(list(DropStage::Upcoming), list(DropStage::Live))?;
    if origins.len() < SITES {
        origins.push(String::new());
    }
    let status = if wrong.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let drops = [planned.items, on_sale.items].concat();
    Page::render_with_status(status, &SitePage { frame: context.frame(), origins, wrong, drops })
}

pub async fn save(context: RequestContext, Form(fields): Form<Vec<(String, String)>>) -> Result<Page, PageError> {
    context.require_creator()?;
    let typed = fields.iter().filter(|(name, address)| name == "origin" && !address.trim().is_empty());
    let sites = Sites { origins: typed.map(|(_, address)| origin_of(address)).collect() };
    match context.api().request(op::SetSites::new(sites.clone())).execute().await {
        Ok(()) => Ok(Page::redirect("/studio/site")),
        Err(error) => {
            let wrong = refusal(error, &[("origins", "studio-each-address")])?;
            render_page(&context, sites.origins, Some(wrong)).await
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
