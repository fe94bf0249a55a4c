//! Whole pages for visitors who are not signed in: rendered and compressed once, and served without the router.
//!
//! Only responses that a CDN may share are cached. They have no cookie, token or key, so compressing them reveals nothing.

use std::sync::Arc;

use axum::body::{Body, to_bytes};
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use flate2::Compression;
use http::header::{CACHE_CONTROL, CONTENT_ENCODING, CONTENT_LENGTH, VARY};
use http::request::Parts;
use http::{HeaderMap, HeaderValue, Method, StatusCode, Uri};

use crate::Pages;
use crate::drop_page::GridFilter;
use crate::serving::assets;
use crate::serving::cookies::{CookieJar, DISCOUNT_COOKIE, SESSION_COOKIE};
use crate::serving::dispatch::Handler;
use crate::serving::page_cache::{Cacheable, Key, Lookup, Subject};
use crate::serving::request_context::{has_cached_assets, provide_context, requested_language};
use crate::shop::feedback::Choice;
use crate::shop::linked_code;

/// Estimated size of the headers.
const HEADER_BYTES: usize = 3_072;
/// Most pages are looked at once, so a fast level pays. With the fastest, a drop's page would take a second round trip.
const GZIP_LEVEL: u32 = 3;

struct PublicPage {
    headers: HeaderMap,
    body: Bytes,
}

impl Cacheable for PublicPage {
    fn bytes(&self) -> usize {
        HEADER_BYTES + self.body.len()
    }
}

impl Pages {
    /// The response to a request, if it is cached. Otherwise the request goes to the router.
    pub fn cached_response(&self, request: &Parts) -> Option<Response> {
        let (key, lookup) = self.key_of(request)?;
        self.0.cache.get::<PublicPage>(&key, lookup).map(PublicPage::respond)
    }

    /// `None` for a request whose response cannot be shared.
    fn key_of(&self, request: &Parts) -> Option<(Key, Lookup)> {
        let Parts { method, uri, headers, .. } = request;
        if method != Method::GET || !is_shop_page(uri.path()) || headers.contains_key("hx-request") {
            return None;
        }
        // Few visitors type the same filter, so its page would only displace others.
        if uri.query().and_then(GridFilter::from_query).is_some() {
            return None;
        }
        let jar = CookieJar::for_request(headers);
        if jar.read(headers, SESSION_COOKIE).is_some() {
            return None;
        }
        let lookup = self.lookup(jar.min_index(headers));
        let (links_styles, gzip) = (has_cached_assets(headers), assets::accepts_gzip(headers));
        let mut url = without_tracking(uri);
        // Those who have followed the same discount link share their pages.
        if let Some(codes) = jar.read(headers, DISCOUNT_COOKIE) {
            url.extend(["#", codes]);
        }
        let subject = Subject::Page { url, links_styles, gzip };
        (!lookup.is_ahead()).then(|| ((requested_language(jar, headers), subject), lookup))
    }

    /// Serves from the cache what can be shared, and renders the rest.
    pub(crate) async fn serve(&self, request: Request, handler: Handler) -> Response {
        let (mut head, body) = request.into_parts();
        let Some((key, lookup)) = self.key_of(&head) else {
            return provide_context(self, Request::from_parts(head, body), handler).await;
        };
        let gzip = assets::accepts_gzip(&head.headers);
        if head.uri.query().is_some() {
            head.uri = without_tracking(&head.uri).parse().expect("the path was valid, and the query is encoded");
        }
        let has_code = head.uri.query().is_some_and(|query| linked_code::in_query(query).is_some());
        let render = async {
            let response = provide_context(self, Request::from_parts(head, body), handler).await;
            let mut page = PublicPage::from_response(response, gzip).await?;
            // A CDN that ignores cookies would serve it to a browser that has yet to get the cookie with its code.
            if has_code {
                page.headers.remove("cdn-cache-control");
                page.headers.insert(CACHE_CONTROL, HeaderValue::from_static("private, no-cache"));
            }
            Ok(page)
        };
        self.0.cache.get_or_render(key, lookup, Box::pin(render)).await.map_or_else(|own| own, PublicPage::respond)
    }
}

/// The pages that a crowd opens.
fn is_shop_page(path: &str) -> bool {
    let is_one_of = |folder| path.strip_prefix(folder).is_some_and(|id: &str| !id.contains('/'));
    let is_express = path.starts_with("/drops/") && path.ends_with("/express");
    let is_archive = path.starts_with("/creators/") && path.split('/').nth(3) == Some("archive");
    path == "/" || path.starts_with("/@") || is_one_of("/drops/") || is_one_of("/creators/") || is_express || is_archive
}

/// The URL with only the parameters that these pages read. Apps and newsletters add others that differ for each visitor.
fn without_tracking(uri: &Uri) -> String {
    let choice = uri.query().map(|query| Choice::from_query(query).query()).unwrap_or_default();
    let url = [uri.path(), &choice].concat();
    match uri.query().and_then(linked_code::in_query) {
        Some(code) => linked_code::add_to_url(&url, &code),
        None => url,
    }
}

impl PublicPage {
    /// Returns a response that cannot be shared as the error.
    async fn from_response(response: Response, gzip: bool) -> Result<Self, Response> {
        let is_public = |policy: &HeaderValue| policy.as_bytes().starts_with(b"public");
        if response.status() != StatusCode::OK || !response.headers().get(CACHE_CONTROL).is_some_and(is_public) {
            return Err(response);
        }
        let (head, body) = response.into_parts();
        let html = to_bytes(body, usize::MAX).await.map_err(|_| StatusCode::INTERNAL_SERVER_ERROR.into_response())?;
        let mut headers = head.headers;
        headers.remove(CONTENT_LENGTH);
        headers.append(VARY, HeaderValue::from_static("Accept-Encoding"));
        let compressed = gzip.then(|| assets::gzip(&html, Compression::new(GZIP_LEVEL)).ok()).flatten();
        if compressed.is_some() {
            headers.insert(CONTENT_ENCODING, HeaderValue::from_static("gzip"));
        }
        // For the headers that the node adds to each copy.
        headers.reserve(8);
        // The copy has no spare capacity, which the cache would not count.
        Ok(PublicPage { headers, body: Bytes::copy_from_slice(&compressed.unwrap_or(html)) })
    }

    fn respond(self: Arc<Self>) -> Response {
        let mut response = Response::new(Body::from(self.body.clone()));
        *response.headers_mut() = self.headers.clone();
        response
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_choice_and_a_discount_code_remain_of_a_query() {
        let cleaned = |url: &'static str| without_tracking(&Uri::from_static(url));
        assert_eq!(cleaned("/@nora/tee?fbclid=1&quantity=2&sku=X%20L&utm_source=a"), "/@nora/tee?sku=X+L&quantity=2");
        assert_eq!(cleaned("/?fbclid=1"), "/");
        assert_eq!(cleaned("/@nora?fbclid=1&discount=ten"), "/@nora?discount=TEN");
    }
}
