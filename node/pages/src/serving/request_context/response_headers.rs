//! The headers of a page that follow from its context: cookies, caching, the content security policy and the language.

use std::sync::atomic::Ordering;

use axum::response::Response;
use http::header::{CACHE_CONTROL, CONTENT_LANGUAGE, CONTENT_SECURITY_POLICY, CONTENT_TYPE, SET_COOKIE, VARY};
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use livedrop_translations::Language;

use super::RequestContext;
use crate::Settings;
use crate::serving::assets;
use crate::serving::content_policy::{self, OtherSites};
use crate::serving::cookies::{CSRF_COOKIE, MIN_INDEX_COOKIE, MIN_INDEX_TTL_S, SESSION_COOKIE};

/// For content delivery networks (RFC 9213): `s-maxage` would forbid them to serve a stale page when no node responds.
const CDN_CACHE_CONTROL: HeaderName = HeaderName::from_static("cdn-cache-control");
const CDN_CACHE_POLICY: &str = "public, max-age=1, stale-while-revalidate=2, stale-if-error=300";
const PUBLIC_CACHE_POLICY: &str = "public, max-age=0, s-maxage=1, stale-while-revalidate=2";
const SPECULATION_RULES: HeaderName = HeaderName::from_static("speculation-rules");

/// `session_cookie` is that of a session which was renewed or had ended before the page ran.
pub(super) fn set(
    response: &mut Response,
    context: &RequestContext,
    session_cookie: Option<HeaderValue>,
    language: Language,
) {
    let status = response.status();
    let headers = response.headers_mut();
    // This makes room for the headers below, and for those that the node adds.
    headers.reserve(16);
    set_cookies(headers, context, session_cookie);
    // Cookies come first, because a response that sets one is not cached.
    set_caching(headers, context, status);
    set_security_policy(headers, context);
    let is_page = headers.get(CONTENT_TYPE).is_some_and(|media_type| media_type.as_bytes().starts_with(b"text/html"));
    if is_page {
        headers.insert(CONTENT_LANGUAGE, HeaderValue::from_static(language.code()));
    }
    if is_page && !context.wants_fragment() {
        headers.insert(SPECULATION_RULES, assets::PREFETCH_RULES.clone());
    }
}

fn set_cookies(headers: &mut HeaderMap, context: &RequestContext, session_cookie: Option<HeaderValue>) {
    let jar = context.0.jar;
    let cookie = context.0.new_session.get().cloned().or(session_cookie);
    // A page that signs in or out sets the session cookie itself.
    let is_session = |cookie: &HeaderValue| cookie.to_str().is_ok_and(|cookie| cookie.contains(SESSION_COOKIE));
    if let Some(cookie) = cookie.filter(|_| !headers.get_all(SET_COOKIE).iter().any(is_session)) {
        headers.append(SET_COOKIE, cookie);
    }
    if let Some(secret) = context.0.new_csrf_secret.get() {
        headers.append(SET_COOKIE, jar.set(CSRF_COOKIE, secret, None));
    }
    if let Some(index) = context.api().min_index().filter(|index| Some(*index) != context.min_index_before()) {
        headers.append(SET_COOKIE, jar.set(MIN_INDEX_COOKIE, &index.to_string(), Some(MIN_INDEX_TTL_S)));
    }
}

fn set_caching(headers: &mut HeaderMap, context: &RequestContext, status: StatusCode) {
    headers.insert(VARY, HeaderValue::from_static("Cookie, HX-Request, Accept-Language"));
    if headers.contains_key(CACHE_CONTROL) {
        return;
    }
    // Some caches ignore `Vary` and would serve a fragment as the page.
    let is_personal = context.account().is_some()
        || context.helper().is_some()
        || context.0.has_form.load(Ordering::Relaxed)
        || context.wants_fragment();
    if is_personal || headers.contains_key(SET_COOKIE) || status != StatusCode::OK {
        headers.insert(CACHE_CONTROL, HeaderValue::from_static("private, no-store"));
    } else {
        headers.insert(CDN_CACHE_CONTROL, HeaderValue::from_static(CDN_CACHE_POLICY));
        headers.insert(CACHE_CONTROL, HeaderValue::from_static(PUBLIC_CACHE_POLICY));
    }
}

fn set_security_policy(headers: &mut HeaderMap, context: &RequestContext) {
    assets::set_security_headers(headers);

    let styles = context.0.inline_styles.sources();
    let Settings { bucket, card_payments, .. } = context.0.settings;
    let policy = if let Some(bucket) = bucket
        && context.0.uploads.load(Ordering::Relaxed)
    {
        content_policy::build(&styles, OtherSites { connections: &format!(" {bucket}"), ..OtherSites::default() })
    } else if let Some(cards) = card_payments
        && context.0.has_card_field.load(Ordering::Relaxed)
    {
        content_policy::build(&styles, cards.sites())
    } else if !styles.is_empty() {
        content_policy::build(&styles, OtherSites::default())
    } else {
        return;
    };
    headers.insert(CONTENT_SECURITY_POLICY, policy);
}
