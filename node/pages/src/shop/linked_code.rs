//! The discount code that a link brings along, until there is an order to keep it.
//!
//! A cookie has one for each seller. Her pages name it, and have it in their URL, because that is all that a social app hands
//! to another browser. Only an order can check a code, since anybody could otherwise guess without a limit.

use askama::Template;
use axum::extract::{Path, Query};
use http::HeaderValue;
use livedrop_proto::input::normalize_discount_code;
use serde::Deserialize;

use crate::drop_page::SharedDrop;
use crate::orders::discount;
use crate::render::format::percent_encode;
use crate::render::layout::Page;
use crate::serving::cookies::{DISCOUNT_COOKIE, DISCOUNT_TTL_S};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::render;
use crate::views::links;

/// The parameter of a page's URL.
const PARAMETER: &str = "discount";
/// Room for about ten sellers. Proxies limit the headers of a response.
const COOKIE_BYTES_MAX: usize = 640;
const CODE_CHARS: std::ops::RangeInclusive<usize> = 2..=40;

pub struct LinkedCode {
    creator_id: String,
    pub code: String,
}

impl LinkedCode {
    /// The cookie without this seller's code.
    pub fn removal(&self, context: &RequestContext) -> HeaderValue {
        cookie(context, &self.creator_id, None)
    }
}

/// The codes of the browser, the newest first.
fn all(context: &RequestContext) -> Vec<LinkedCode> {
    let pairs: Vec<(String, String)> = serde_urlencoded::from_str(context.linked_codes()).unwrap_or_default();
    let linked = |[(_, creator_id), (_, code)]: &[(String, String); 2]| {
        Some(LinkedCode { creator_id: creator_id.clone(), code: word(code)? })
    };
    pairs.as_chunks().0.iter().filter_map(linked).collect()
}

/// The cookie in which a seller has this code, or none. The oldest codes make room.
fn cookie(context: &RequestContext, creator_id: &str, code: Option<&str>) -> HeaderValue {
    let mut codes = all(context);
    codes.retain(|linked| linked.creator_id != creator_id);
    let newest = code.map(|code| LinkedCode { creator_id: creator_id.to_owned(), code: code.to_owned() });

    let mut entries: Vec<String> = Vec::new();
    let mut bytes = 0;
    for linked in newest.iter().chain(&codes) {
        let entry = format!("creator_id={}&code={}", percent_encode(&linked.creator_id), percent_encode(&linked.code));
        if bytes + entry.len() < COOKIE_BYTES_MAX {
            bytes += entry.len() + 1;
            entries.push(entry);
        }
    }

    if entries.is_empty() {
        return context.cookie_jar().remove(DISCOUNT_COOKIE);
    }
    context.cookie_jar().set(DISCOUNT_COOKIE, &entries.join("&"), Some(DISCOUNT_TTL_S))
}

/// `None` for a text that no code can be.
fn word(typed: &str) -> Option<String> {
    Some(normalize_discount_code(typed)).filter(|code| CODE_CHARS.contains(&code.chars().count()))
}

/// The text of the parameter, whether or not it can be a code.
fn parameter(query: &str) -> Option<String> {
    let pairs: Vec<(String, String)> = serde_urlencoded::from_str(query).ok()?;
    pairs.into_iter().find(|(name, _)| name == PARAMETER).map(|(_, value)| value)
}

pub fn in_query(query: &str) -> Option<String> {
    word(&parameter(query)?)
}

fn query_of(context: &RequestContext) -> &str {
    context.address().split_once('?').map_or("", |(_, query)| query)
}

pub fn add_to_url(url: &str, code: &str) -> String {
    let separator = if url.contains('?') { '&' } else { '?' };
    format!("{url}{separator}{PARAMETER}={}", percent_encode(code))
}

fn in_cookie(context: &RequestContext, creator_id: &str) -> Option<String> {
    all(context).into_iter().find(|linked| linked.creator_id == creator_id).map(|linked| linked.code)
}

/// The code that the visitor has for the seller whose page this is.
pub fn of_seller(context: &RequestContext, creator_id: &str) -> Option<String> {
    in_query(query_of(context)).or_else(|| in_cookie(context, creator_id))
}

/// The code that the browser has for the seller of a drop.
pub async fn for_drop(context: &RequestContext, drop_id: &str) -> Result<Option<LinkedCode>, PageError> {
    if context.linked_codes().is_empty() {
        return Ok(None);
    }
    let shared = match SharedDrop::get(context, drop_id).await {
        Ok(shared) => shared,
        // A drop that is taken down cannot be read, and its orders stay.
        Err(PageError::Refused(problem)) if problem.status < 500 && problem.status != 429 => return Ok(None),
        Err(error) => return Err(error),
    };
    Ok(all(context).into_iter().find(|linked| linked.creator_id == shared.listing.drop.creator_id))
}

/// Gives a new cart the code, so that the cart bar includes it. The checkout tries again, and says what is wrong.
pub async fn give_to_cart(context: &RequestContext, drop_id: &str, order_id: &str) {
    if let Ok(Some(linked)) = Box::pin(for_drop(context, drop_id)).await
        && let Err(error) = Box::pin(discount::apply(context, order_id, &linked.code)).await
    {
        tracing::debug!(%error, "a cart has not got the code of a link");
    }
}

/// Leads to the same page of a seller with the browser's code in its URL, if that lacks it.
pub fn redirect(context: &RequestContext, creator_id: &str) -> Option<Page> {
    let code = in_cookie(context, creator_id).filter(|_| parameter(query_of(context)).is_none())?;
    Some(Page::redirect(&add_to_url(context.address(), &code)))
}

/// Has a page of a seller give the browser the code in its URL.
pub fn remember(context: &RequestContext, creator_id: &str, page: Page) -> Page {
    match in_query(query_of(context)) {
        Some(code) if in_cookie(context, creator_id).as_ref() != Some(&code) => {
            page.with_cookie(cookie(context, creator_id, Some(&code)))
        }
        _ => page,
    }
}

#[derive(Template)]
#[template(
    ext = "html",
    source = r#"<p class="linked-code">{{ crate::render::html::t("discount-linked").with("code", code.as_str()) }}</p>"#
)]
struct Band {
    code: String,
}

/// The HTML that names the code at the top of a seller's page; empty without one.
pub fn band(context: &RequestContext, creator_id: &str) -> String {
    of_seller(context, creator_id).map(|code| render(&Band { code })).unwrap_or_default()
}

/// The path of the link that a seller shares.
pub fn link(creator_id: &str, code: &str, drop_id: Option<&str>) -> String {
    let drop = drop_id.map(|id| format!("&drop={id}")).unwrap_or_default();
    format!("/creators/{creator_id}/discount?code={}{drop}", percent_encode(code))
}

#[derive(Deserialize)]
pub struct LinkParams {
    #[serde(default)]
    code: String,
    drop: Option<String>,
}

pub async fn open(
    context: RequestContext,
    Path(creator_id): Path<String>,
    Query(LinkParams { code, drop }): Query<LinkParams>,
) -> Page {
    let url = match drop {
        Some(id) => format!("/drops/{}", percent_encode(&id)),
        None => links::path(&context, &percent_encode(&creator_id)).await,
    };
    match word(&code) {
        Some(code) => Page::redirect(&add_to_url(&url, &code)).with_cookie(cookie(&context, &creator_id, Some(&code))),
        None => Page::redirect(&url),
    }
}
