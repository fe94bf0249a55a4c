//! The context of a request, and the middleware that creates it.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

use axum::body::{Body, HttpBody};
use axum::extract::{FromRequestParts, Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures_util::stream::{self, StreamExt};
use http::header::{
    ACCEPT_LANGUAGE, CACHE_CONTROL, CONTENT_LANGUAGE, CONTENT_SECURITY_POLICY, CONTENT_TYPE, SET_COOKIE, VARY,
};
use http::request::Parts;
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, Uri};
use jiff::Timestamp;
use livedrop_proto::input::display_email;
use livedrop_proto::rest::accounts::{Account, Role, Session};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_texts::Language;

use crate::api::ApiClient;
use crate::branding::Branding;
use crate::cookies::{CSRF_COOKIE, CookieJar, LANGUAGE_COOKIE, MIN_INDEX_COOKIE, MIN_INDEX_TTL_S, SESSION_COOKIE};
use crate::error_page::{PageError, not_found};
use crate::form::UnreadForm;
use crate::layout::Frame;
use crate::session::{RefreshOutcome, Tokens};
use crate::{CardPayments, DemoAccount, Pages, Settings, assets};

/// For content delivery networks (RFC 9213): `s-maxage` would forbid them to serve a stale page when no node responds.
const CDN_CACHE_CONTROL: HeaderName = HeaderName::from_static("cdn-cache-control");
const CDN_CACHE_POLICY: &str = "public, max-age=1, stale-while-revalidate=2, stale-if-error=300";
/// For pages in other languages than English: most content delivery networks ignore that they vary by language.
const CDN_NO_STORE: &str = "no-store";
const SPECULATION_RULES: HeaderName = HeaderName::from_static("speculation-rules");

/// An extension of the request: the shop sends mail and the cluster supports guest accounts.
#[derive(Debug, Clone, Copy)]
pub struct OffersGuests;

/// An extension of the request: the cluster supports phone numbers in shipping addresses.
#[derive(Debug, Clone, Copy)]
pub struct StoresPhoneNumbers;

/// The context of one request: the visitor, their account, and access to the API.
#[derive(Clone)]
pub struct RequestContext(Arc<Inner>);

struct Inner {
    api: ApiClient,
    account: Option<Account>,
    /// Why the account is not known, though the browser has a session.
    obstacle: Option<PageError>,
    settings: Settings,
    now: Timestamp,
    /// Path and query of the requested page.
    address: String,
    /// Whether the request sends a form.
    is_form: bool,
    /// The CSRF token that the browser sent, or a new one that is set with the first form.
    csrf_cookie: Option<String>,
    new_csrf_token: OnceLock<String>,
    /// Whether the page contains such a form, and so must not be cached.
    has_form: AtomicBool,
    /// Whether the page may contain Stripe's card field, which needs a wider content security policy.
    has_card_field: AtomicBool,
    /// Whether the page uploads files into the bucket, which needs a wider content security policy.
    uploads: AtomicBool,
    /// Whether only a fragment of the page was requested.
    wants_fragment: bool,
    /// Whether the request comes from another page of this site, so that static files are cached.
    has_cached_assets: bool,
    /// Whether there are unread notifications.
    has_unread: bool,
    offers_guests: bool,
    stores_phone_numbers: bool,
    jar: CookieJar,
    /// The cookie of a session that was opened during the request. It is set whatever the response is.
    new_session: Arc<OnceLock<HeaderValue>>,
}

impl RequestContext {
    /// The API client of this visitor.
    pub fn api(&self) -> &ApiClient {
        &self.0.api
    }

    /// The node's time when the request arrived.
    pub fn now(&self) -> Timestamp {
        self.0.now
    }

    /// The node's current time, for live updates.
    pub fn current_time(&self) -> Timestamp {
        (self.0.settings.now)()
    }

    pub fn uses_test_gateway(&self) -> bool {
        self.0.settings.sandbox
    }

    /// Stripe's card field, for the page of an order: from now on the page's policy allows it.
    pub fn card_payments(&self) -> Option<&'static CardPayments> {
        self.0.has_card_field.store(true, Ordering::Relaxed);
        self.0.settings.card_payments
    }

    /// How the shop presents itself.
    pub fn branding(&self) -> &'static Branding {
        self.0.settings.branding
    }

    /// The origin of the bucket that browsers upload into, for pages that do: from now on the page's policy allows it.
    pub fn bucket(&self) -> Option<&'static str> {
        self.0.uploads.store(true, Ordering::Relaxed);
        self.0.settings.bucket
    }

    /// How long after the closing of its entries a draw takes place, in seconds.
    pub fn draw_delay_s(&self) -> u64 {
        self.0.settings.draw_delay_s
    }

    /// The demo accounts that anybody may sign in to.
    pub fn demo_accounts(&self) -> &'static [DemoAccount] {
        self.0.settings.demo_accounts
    }

    /// Whether the shop sends mail.
    pub fn sends_mail(&self) -> bool {
        self.0.settings.mail
    }

    pub fn stores_phone_numbers(&self) -> bool {
        self.0.stores_phone_numbers
    }

    /// Whether an email address is enough to buy or follow.
    pub fn offers_guests(&self) -> bool {
        self.0.offers_guests
    }

    /// Signs the browser in, and returns the context for the rest of the request. The browser must have sent its CSRF
    /// cookie.
    pub fn sign_in(&self, session: &Session) -> RequestContext {
        let Inner { settings, now, jar, .. } = *self.0;
        self.0.new_session.get_or_init(|| Tokens::new(session, now).to_cookie(jar, &settings));
        RequestContext(Arc::new(Inner {
            api: self.0.api.clone().with_token(&session.access_token),
            account: Some(Account { email: display_email(&session.account.email), ..session.account.clone() }),
            obstacle: None,
            address: self.0.address.clone(),
            csrf_cookie: self.0.csrf_cookie.clone(),
            new_csrf_token: OnceLock::new(),
            has_form: AtomicBool::new(false),
            has_card_field: AtomicBool::new(false),
            uploads: AtomicBool::new(false),
            has_unread: false,
            new_session: self.0.new_session.clone(),
            ..*self.0
        }))
    }

    /// Whether the browser was signed in during this request.
    pub fn has_new_session(&self) -> bool {
        self.0.new_session.get().is_some()
    }

    /// Whether this is a demo, whose mails are a page.
    pub fn has_outbox(&self) -> bool {
        self.0.settings.outbox
    }

    pub fn account(&self) -> Option<&Account> {
        self.0.account.as_ref()
    }

    /// The account; `SignInRequired` without one, or why it is not known.
    pub fn require_account(&self) -> Result<&Account, PageError> {
        self.account().ok_or_else(|| self.0.obstacle.clone().unwrap_or(PageError::SignInRequired))
    }

    /// An error if the browser has a session that cannot be checked now: to sign in again would not help.
    pub fn ensure_known(&self) -> Result<(), PageError> {
        self.0.obstacle.clone().map_or(Ok(()), Err)
    }

    /// The account, if it is a creator's.
    pub fn require_creator(&self) -> Result<&Account, PageError> {
        match self.require_account()? {
            account if account.role == Role::Creator => Ok(account),
            _ => Err(PageError::NotACreator),
        }
    }

    /// Products and drops are public, so the API returns those of other creators. In the studio they are not found.
    pub fn require_owner(&self, creator_id: &str) -> Result<(), PageError> {
        if self.require_creator()?.id == creator_id { Ok(()) } else { Err(PageError::not_found()) }
    }

    pub fn address(&self) -> &str {
        &self.0.address
    }

    /// Whether the request sends a form, which a reload sends again as it was.
    pub fn is_form(&self) -> bool {
        self.0.is_form
    }

    pub fn wants_fragment(&self) -> bool {
        self.0.wants_fragment
    }

    pub fn has_cached_assets(&self) -> bool {
        self.0.has_cached_assets
    }

    /// The CSRF token for a form on the page.
    pub fn csrf_token(&self) -> &str {
        self.0.has_form.store(true, Ordering::Relaxed);
        match &self.0.csrf_cookie {
            Some(token) => token,
            None => self.0.new_csrf_token.get_or_init(random_token),
        }
    }

    /// Whether the browser has sent a CSRF cookie.
    pub fn has_csrf_cookie(&self) -> bool {
        self.0.csrf_cookie.is_some()
    }

    /// Whether a form's token matches the browser's cookie.
    pub fn is_csrf_token_valid(&self, token: &str) -> bool {
        self.0.csrf_cookie.as_deref().is_some_and(|ours| !ours.is_empty() && ours == token)
    }

    pub fn has_unread(&self) -> bool {
        self.0.has_unread
    }

    pub fn frame(&self) -> Frame {
        Frame::new(self.clone())
    }
}

impl<S: Sync> FromRequestParts<S> for RequestContext {
    type Rejection = PageError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, PageError> {
        let context = parts.extensions.get::<RequestContext>().cloned();
        context.ok_or_else(|| PageError::Internal("the request has no context: provide_context did not run".into()))
    }
}

/// 128 random bits, as hex.
pub fn random_token() -> String {
    let mut random = [0; 16];
    getrandom::fill(&mut random).expect("the operating system provides random bytes");
    format!("{:032x}", u128::from_be_bytes(random))
}

/// Middleware for all pages: authenticates the visitor, decides on the language, renders errors, and sets cookies and cache
/// headers.
pub async fn provide_context(State(pages): State<Pages>, mut request: Request, next: Next) -> Response {
    let unread_form = request.extensions_mut().remove::<UnreadForm>();
    let stores_phone_numbers = request.extensions().get::<StoresPhoneNumbers>().is_some();
    let offers_guests = request.extensions().get::<OffersGuests>().is_some();
    let headers = request.headers();
    let (jar, now) = (CookieJar::for_request(headers), (pages.0.settings.now)());
    let min_index = jar.read(headers, MIN_INDEX_COOKIE).and_then(|index| index.parse().ok());
    let api = ApiClient::for_request(pages.0.api.clone(), headers, request.extensions().clone(), min_index);
    let csrf_cookie = jar.read(headers, CSRF_COOKIE).map(str::to_owned);
    let wants_fragment = headers.contains_key("hx-request") && !headers.contains_key("hx-history-restore-request");
    let has_cached_assets = headers.get("sec-fetch-site").is_some_and(|site| site == "same-origin");
    let address = request.uri().path_and_query().map_or("/", |address| address.as_str()).to_owned();
    let requested_language = requested_language(jar, headers);
    let is_for_operators = address.starts_with("/ops") || address.starts_with("/live?cluster");
    let (is_read, checks_inbox) = (request.method().is_safe(), request.method() == Method::GET && !wants_fragment);
    let (authenticated, obstacle) = match authenticate(&pages, jar, headers, &api, now).await {
        // Without a majority no session is renewed, but the shop can be read. The browser keeps the cookie.
        Err((PageError::Refused(problem), cookie)) if is_read && problem.status >= 500 => {
            let anonymous = Authenticated { api: api.clone(), account: None, cookie };
            (Ok(anonymous), Some(PageError::Refused(problem)))
        }
        authenticated => (authenticated, None),
    };
    let new_context = |api, account, has_unread| {
        RequestContext(Arc::new(Inner {
            api,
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
        Ok(Authenticated { api, account, cookie }) => {
            let unread = checks_inbox && account.is_some() && has_unread(&api).await;
            let context = new_context(api, account, unread);
            request.extensions_mut().insert(context.clone());
            let response = match unread_form {
                Some(form) => PageError::UnreadForm(form).into_response(),
                None if has_escaped_delimiter(context.address()) => {
                    not_found(request.uri().clone(), request.headers().clone()).await
                }
                None => language.scope(next.run(request)).await,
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
        let policy = if language == Language::English { CDN_CACHE_POLICY } else { CDN_NO_STORE };
        headers.insert(CDN_CACHE_CONTROL, HeaderValue::from_static(policy));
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

/// What the browser asks for: the choice at the foot of a page, else what it is set to.
fn requested_language(jar: CookieJar, headers: &HeaderMap) -> Language {
    let accepted = || headers.get(ACCEPT_LANGUAGE)?.to_str().ok().map(Language::negotiate);
    jar.read(headers, LANGUAGE_COOKIE).and_then(Language::from_code).or_else(accepted).unwrap_or_default()
}

/// The result of checking the session cookie.
struct Authenticated {
    api: ApiClient,
    account: Option<Account>,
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
) -> Result<Authenticated, (PageError, Option<HeaderValue>)> {
    let anonymous = |cookie| Ok(Authenticated { api: api.clone(), account: None, cookie });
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
    match signed_in.get(op::ReadMe::new()).await {
        Ok(account) => {
            // The API stores internationalised domains in ASCII form.
            let account = Account { email: display_email(&account.email), ..account };
            Ok(Authenticated { api: signed_in, account: Some(account), cookie })
        }
        Err(PageError::Refused(problem)) if problem.status == 401 => anonymous(forget()),
        Err(error) => Err((error, cookie)),
    }
}

/// Whether the newest notification is unread. An error counts as no.
async fn has_unread(api: &ApiClient) -> bool {
    let newest = api.get(op::ListNotifications::new().with_query(Page::first(1))).await;
    newest.is_ok_and(|list| list.items.first().is_some_and(|newest| !newest.read))
}

/// `next` if it is a path on this site, else `/`.
pub fn local_redirect(next: Option<&str>) -> &str {
    let here = |next: &&str| {
        next.starts_with('/')
            && !next.starts_with("//")
            && !next.contains(['\\', '\r', '\n'])
            && next.parse::<Uri>().is_ok()
    };
    next.filter(here).unwrap_or("/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redirects_never_leave_this_site() {
        assert_eq!(local_redirect(Some("/drops/drp_1?size=L")), "/drops/drp_1?size=L");
        for elsewhere in
            ["https://evil.example", "//evil.example", "/\\evil.example", "javascript:alert(1)", "", "/a\r\nb"]
        {
            assert_eq!(local_redirect(Some(elsewhere)), "/", "{elsewhere}");
        }
        assert_eq!(local_redirect(None), "/");
    }
}
