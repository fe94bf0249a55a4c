//! What happens before and after every page: authentication, language, error pages, cookies and cache headers.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

use axum::body::{Body, HttpBody};
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use futures_util::stream::{self, StreamExt};
use http::header::{
    ACCEPT_LANGUAGE, CACHE_CONTROL, CONTENT_LANGUAGE, CONTENT_SECURITY_POLICY, CONTENT_TYPE, SET_COOKIE, VARY,
};
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode};
use jiff::Timestamp;
use livedrop_proto::input::display_email;
use livedrop_proto::rest::accounts::Account;
use livedrop_texts::Language;

use super::{Inner, OffersGuests, RequestContext, StoresPhoneNumbers};
use crate::api::ApiClient;
use crate::cookies::{CSRF_COOKIE, CookieJar, LANGUAGE_COOKIE, MIN_INDEX_COOKIE, MIN_INDEX_TTL_S, SESSION_COOKIE};
use crate::dispatch::Handler;
use crate::engine::SignedIn;
use crate::error_page::{PageError, not_found};
use crate::form::UnreadForm;
use crate::session::{RefreshOutcome, Tokens};
use crate::{Pages, assets};

/// For content delivery networks (RFC 9213): `s-maxage` would forbid them to serve a stale page when no node responds.
const CDN_CACHE_CONTROL: HeaderName = HeaderName::from_static("cdn-cache-control");
const CDN_CACHE_POLICY: &str = "public, max-age=1, stale-while-revalidate=2, stale-if-error=300";
const SPECULATION_RULES: HeaderName = HeaderName::from_static("speculation-rules");

/// Runs a page: authenticates the visitor, decides on the language, renders errors, and sets cookies and cache
/// headers.
pub async fn provide_context(pages: &Pages, mut request: Request, handler: Handler) -> Response {
    let unread_form = request.extensions_mut().remove::<UnreadForm>();
    let stores_phone_numbers = request.extensions().get::<StoresPhoneNumbers>().is_some();
    let offers_guests = request.extensions().get::<OffersGuests>().is_some();
    let headers = request.headers();
    let (jar, now) = (CookieJar::for_request(headers), pages.now());
    let min_index = jar.min_index(headers);
    let api = ApiClient::for_request(pages.0.api.clone(), headers, request.extensions().clone(), min_index);
    let csrf_cookie = jar.read(headers, CSRF_COOKIE).map(str::to_owned);
    let wants_fragment = headers.contains_key("hx-request") && !headers.contains_key("hx-history-restore-request");
    let has_cached_assets = has_cached_assets(headers);
    let address = request.uri().path_and_query().map_or("/", |address| address.as_str()).to_owned();
    let requested_language = requested_language(jar, headers);
    let is_for_operators = address.starts_with("/ops") || address.starts_with("/live?cluster");
    let is_read = request.method().is_safe();
    let checks_inbox = request.method() == Method::GET && !wants_fragment && request.uri().path() != "/live";
    let (authenticated, obstacle) = match authenticate(pages, jar, headers, &api, now, checks_inbox).await {
        // Without a majority no session is renewed, but the shop can be read. The browser keeps the cookie.
        Err((PageError::Refused(problem), cookie)) if is_read && problem.status >= 500 => {
            let anonymous = Authenticated { api: api.clone(), account: None, has_unread: false, cookie };
            (Ok(anonymous), Some(PageError::Refused(problem)))
        }
        authenticated => (authenticated, None),
    };
    let new_context = |api, account, has_unread| {
        RequestContext(Arc::new(Inner {
            pages: pages.clone(),
            api,
            min_index_before: min_index,
            account,
            obstacle,
            settings: pages.0.settings,
            now,
            address,
            is_form: !is_read,
            csrf_cookie,
            new_csrf_token: OnceLock::new(),
            has_form: AtomicBool::new(false),
            has_card_field: AtomicBool::new(false),
            uploads: AtomicBool::new(false),
            wants_fragment,
            has_cached_assets,
            has_unread,
            offers_guests,
            stores_phone_numbers,
            jar,
            new_session: Arc::default(),
        }))
    };
    let account = authenticated.as_ref().ok().and_then(|visitor| visitor.account.as_ref());
    let chosen = account.and_then(|account| Language::from_code(account.language.as_deref()?));
    let language = if is_for_operators { Language::English } else { chosen.unwrap_or(requested_language) };
    let (context, cookie, mut response) = match authenticated {
        Ok(Authenticated { api, account, has_unread, cookie }) => {
            let context = new_context(api, account, has_unread);
            let response = match unread_form {
                // Only creators may send a large form.
                Some(form) if matches!(form.status, StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN) => {
                    context.require_creator().err().unwrap_or(PageError::StaleForm).into_response()
                }
                Some(form) => PageError::UnreadForm(form).into_response(),
                None if has_escaped_delimiter(context.address()) => {
                    not_found(request.uri().clone(), request.headers().clone()).await
                }
                None => language.scope(handler.run(context.clone(), request)).await,
            };
            (context, cookie, response)
        }
        Err((error, cookie)) => (new_context(api, None, false), cookie, error.into_response()),
    };
    if let Some(error) = response.extensions_mut().remove::<PageError>() {
        response = language.within(|| error.into_response_for(&context));
    }
    if response.body().size_hint().exact().is_none() {
        // What is yet to come of the response is written in the same language.
        response = response.map(|body| {
            let mut chunks = body.into_data_stream();
            Body::from_stream(stream::poll_fn(move |task| language.within(|| chunks.poll_next_unpin(task))))
        });
    }
    // Some caches ignore `Vary` and would serve a fragment as the page.
    let personal = context.account().is_some() || context.0.has_form.load(Ordering::Relaxed) || wants_fragment;
    let headers = response.headers_mut();
    // For those below, and those that the node adds.
    headers.reserve(16);
    let cookie = context.0.new_session.get().cloned().or(cookie);
    // A page that signs in or out sets the session cookie itself.
    let is_session = |cookie: &HeaderValue| cookie.to_str().is_ok_and(|cookie| cookie.contains(SESSION_COOKIE));
    if let Some(cookie) = cookie.filter(|_| !headers.get_all(SET_COOKIE).iter().any(is_session)) {
        headers.append(SET_COOKIE, cookie);
    }
    if let Some(token) = context.0.new_csrf_token.get() {
        headers.append(SET_COOKIE, jar.set(CSRF_COOKIE, token, None));
    }
    if let Some(index) = context.api().min_index().filter(|index| Some(*index) != min_index) {
        headers.append(SET_COOKIE, jar.set(MIN_INDEX_COOKIE, &index.to_string(), Some(MIN_INDEX_TTL_S)));
    }
    let keep = match personal || headers.contains_key(SET_COOKIE) || response.status() != StatusCode::OK {
        true => "private, no-store",
        false => "public, max-age=0, s-maxage=1, stale-while-revalidate=2",
    };
    let headers = response.headers_mut();
    if !keep.starts_with("private") && !headers.contains_key(CACHE_CONTROL) {
        headers.insert(CDN_CACHE_CONTROL, HeaderValue::from_static(CDN_CACHE_POLICY));
    }
    headers.entry(CACHE_CONTROL).or_insert(HeaderValue::from_static(keep));
    headers.insert(VARY, HeaderValue::from_static("Cookie, HX-Request, Accept-Language"));
    assets::set_security_headers(headers);
    if let Some(cards) = context.0.settings.card_payments
        && context.0.has_card_field.load(Ordering::Relaxed)
    {
        headers.insert(CONTENT_SECURITY_POLICY, cards.policy());
    }
    if let Some(bucket) = context.0.settings.bucket
        && context.0.uploads.load(Ordering::Relaxed)
    {
        headers.insert(CONTENT_SECURITY_POLICY, assets::wider_policy(&[("connect-src", bucket)]));
    }
    let is_page = headers.get(CONTENT_TYPE).is_some_and(|media_type| media_type.as_bytes().starts_with(b"text/html"));
    if is_page {
        headers.insert(CONTENT_LANGUAGE, HeaderValue::from_static(language.code()));
    }
    if is_page && !wants_fragment {
        headers.insert(SPECULATION_RULES, assets::PREFETCH_RULES.clone());
    }
    response
}

/// Whether a part of the path has an escaped `/`, `?` or `#`. No id has one, and pages put ids into their links and
/// redirects, where it would lead to another page. Names of legal pages are not put there.
fn has_escaped_delimiter(address: &str) -> bool {
    let path = address.split('?').next().unwrap_or_default().to_ascii_lowercase();
    !path.starts_with("/pages/") && ["%2f", "%3f", "%23"].iter().any(|delimiter| path.contains(delimiter))
}

/// Whether the request comes from another page of this site.
pub fn has_cached_assets(headers: &HeaderMap) -> bool {
    headers.get("sec-fetch-site").is_some_and(|site| site == "same-origin")
}

/// What the browser asks for: the choice at the foot of a page, else what it is set to.
pub fn requested_language(jar: CookieJar, headers: &HeaderMap) -> Language {
    let accepted = || headers.get(ACCEPT_LANGUAGE)?.to_str().ok().map(Language::negotiate);
    jar.read(headers, LANGUAGE_COOKIE).and_then(Language::from_code).or_else(accepted).unwrap_or_default()
}

/// The result of checking the session cookie.
struct Authenticated {
    api: ApiClient,
    account: Option<Account>,
    has_unread: bool,
    /// The session cookie to set, if it has changed.
    cookie: Option<HeaderValue>,
}

/// Errors come with the cookie of a session that was renewed before: its former tokens are used up.
async fn authenticate(
    pages: &Pages,
    jar: CookieJar,
    headers: &HeaderMap,
    api: &ApiClient,
    now: Timestamp,
    checks_inbox: bool,
) -> Result<Authenticated, (PageError, Option<HeaderValue>)> {
    let anonymous = |cookie| Ok(Authenticated { api: api.clone(), account: None, has_unread: false, cookie });
    let forget = || Some(jar.remove(SESSION_COOKIE));
    let Some(tokens) = Tokens::from_cookie(jar, headers) else { return anonymous(None) };
    // Without this header a page load is assumed.
    let whole_page = headers.get("sec-fetch-dest").is_none_or(|what| what == "document");
    let refreshed = pages.0.sessions.refresh_if_due(api, &tokens, now, whole_page).await;
    let (tokens, cookie) = match refreshed.map_err(|error| (error, None))? {
        RefreshOutcome::Unchanged => (tokens, None),
        RefreshOutcome::Renewed(next) => {
            let cookie = next.to_cookie(jar, &pages.0.settings);
            (next, Some(cookie))
        }
        RefreshOutcome::Ended => return anonymous(forget()),
    };
    let signed_in = api.clone().with_token(&tokens.access);
    match signed_in.read_account(checks_inbox).await {
        Ok(SignedIn { mut account, has_unread }) => {
            // The API stores internationalised domains in ASCII form.
            if account.email.contains("xn--") {
                account.email = display_email(&account.email);
            }
            Ok(Authenticated { api: signed_in, account: Some(account), has_unread, cookie })
        }
        Err(PageError::Refused(problem)) if problem.status == 401 => anonymous(forget()),
        Err(error) => Err((error, cookie)),
    }
}
