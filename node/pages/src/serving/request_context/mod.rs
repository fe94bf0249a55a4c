//! The context of a request.

mod facts;
mod middleware;
mod response_headers;
mod stand_in;
mod visitor;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

use axum::extract::FromRequestParts;
use http::HeaderValue;
use http::request::Parts;
use jiff::Timestamp;
use jiff::tz::TimeZone;
pub use livedrop_pages_interface::OffersGuests;
use livedrop_proto::input::display_email;
use livedrop_proto::input::is_local_path;
use livedrop_proto::rest::accounts::{Account, Role, Session};
use livedrop_proto::rest::api_keys::HELPER_PATH;
use livedrop_translations::Language;

use crate::api::ApiClient;
use crate::branding::Branding;
use crate::engine::{Helper, RunningCart};
use crate::render::clock::Clock;
use crate::render::layout::Frame;
use crate::render::stencil::{Marks, Slot};
use crate::serving::content_policy::InlineStyles;
use crate::serving::cookies::CookieJar;
use crate::serving::csrf;
use crate::serving::error_page::PageError;
use crate::serving::page_cache::{Cacheable, Subject};
use crate::serving::session::Tokens;
use crate::studio::helpers::is_for_helper;
use crate::{CardPayments, DemoAccount, Pages, Settings};
pub use facts::{has_cached_assets, requested_language};
pub use middleware::provide_context;

/// The context of one request: the visitor, their account, and access to the API.
#[derive(Clone)]
pub struct RequestContext(Arc<Inner>);

struct Inner {
    pages: Pages,
    api: ApiClient,
    /// The log index of the visitor's last write before this request.
    min_index_before: Option<u64>,
    account: Option<Account>,
    /// Only on a helper's pages, which have no `account`.
    helper: Option<Helper>,
    /// Why the account is not known, though the browser has a session.
    obstacle: Option<PageError>,
    unrenewed_token: Option<String>,
    settings: Settings,
    now: Timestamp,
    /// The time zone of a browser that is in the studio.
    reader_zone: Option<TimeZone>,
    /// The cookie with the discount codes of links, or nothing.
    linked_codes: String,
    /// Path and query of the requested page.
    address: String,
    /// Whether the request sends a form.
    is_form: bool,
    /// Whether `retry.js` has sent the request, so that the page stays where it is.
    is_from_script: bool,
    /// The CSRF secret that the browser sent, or a new one that is set with the first form.
    csrf_cookie: Option<String>,
    new_csrf_secret: OnceLock<String>,
    /// The token that the forms of this response have.
    csrf_token: OnceLock<String>,
    /// Whether the page contains such a form, and so must not be cached.
    has_form: AtomicBool,
    /// Whether the page may contain Stripe's card field, which needs a wider content security policy.
    has_card_field: AtomicBool,
    /// Whether the page uploads files into the bucket, which needs a wider content security policy.
    uploads: AtomicBool,
    /// It is shared with the context that a sign-in returns.
    inline_styles: Arc<InlineStyles>,
    /// Whether only a fragment of the page was requested.
    wants_fragment: bool,
    /// Whether the request comes from another page of this site, so that static files are cached.
    has_cached_assets: bool,
    accepts_gzip: bool,
    /// Whether there are unread notifications.
    has_unread: bool,
    carts: Arc<[RunningCart]>,
    offers_guests: bool,
    jar: CookieJar,
    /// The cookie of a session that was opened during the request. It is set whatever the response is.
    new_session: Arc<OnceLock<HeaderValue>>,
    /// Present for a stand-in, which has these marks in place of personal values.
    marks: Option<Marks>,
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
        self.0.pages.now()
    }

    /// Writes times for this reader.
    pub fn clock(&self) -> Clock {
        Clock::new(self.current_time(), self.0.reader_zone.clone())
    }

    /// The time zone of a browser that is in the studio, or UTC if it has not told one.
    pub fn reader_zone(&self) -> TimeZone {
        self.0.reader_zone.clone().unwrap_or(TimeZone::UTC)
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

    /// From now on, the page's policy allows the `<style>` with this source.
    pub fn allow_style(&self, source: &str) {
        self.0.inline_styles.allow(source);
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

    /// Whether an email address is enough to buy or follow.
    pub fn offers_guests(&self) -> bool {
        self.0.offers_guests
    }

    /// Signs the browser in, and returns the context for the rest of the request. The browser must have its CSRF
    /// secret.
    pub fn sign_in(&self, session: &Session) -> RequestContext {
        self.keep_session(&Tokens::new(session, self.now()));
        self.with_account(self.0.api.clone().with_token(&session.access_token), &session.account)
    }

    /// Has the response set the cookie of a new session.
    pub fn keep_session(&self, tokens: &Tokens) {
        let Inner { settings, jar, .. } = *self.0;
        self.0.new_session.get_or_init(|| tokens.to_cookie(jar, &settings));
    }

    /// Whether the visitor is a guest whose address is missing or not confirmed, and who may well have an account.
    pub fn is_unconfirmed_guest(&self) -> bool {
        self.account().is_some_and(|account| account.is_guest() && account.email_verified_at.is_none())
    }

    /// The context for the rest of a request that has changed the visitor's account.
    pub fn with_account(&self, api: ApiClient, account: &Account) -> RequestContext {
        RequestContext(Arc::new(Inner {
            api,
            account: Some(Account { email: display_email(&account.email), ..account.clone() }),
            linked_codes: self.0.linked_codes.clone(),
            address: self.0.address.clone(),
            csrf_cookie: self.0.csrf_cookie.clone().or_else(|| self.0.new_csrf_secret.get().cloned()),
            new_session: self.0.new_session.clone(),
            inline_styles: self.0.inline_styles.clone(),
            ..self.without_visitor()
        }))
    }

    /// The same moment and settings, with nothing that the visitor has sent.
    fn without_visitor(&self) -> Inner {
        Inner {
            pages: self.0.pages.clone(),
            api: self.0.api.for_everybody(),
            account: None,
            helper: None,
            obstacle: None,
            unrenewed_token: None,
            reader_zone: None,
            linked_codes: String::new(),
            address: String::new(),
            csrf_cookie: None,
            new_csrf_secret: OnceLock::new(),
            csrf_token: OnceLock::new(),
            has_form: AtomicBool::new(false),
            has_card_field: AtomicBool::new(false),
            uploads: AtomicBool::new(false),
            inline_styles: Arc::default(),
            has_unread: false,
            carts: Arc::default(),
            new_session: Arc::default(),
            marks: None,
            ..*self.0
        }
    }

    /// The part of a page that is the same for everybody, from the cache. It includes the log index `min_index`.
    ///
    /// What is cached is loaded without the visitor, so nothing personal can get into it. What that does not find may be
    /// hidden, and is loaded again for this visitor alone.
    pub async fn shared<T: Cacheable, F: Future<Output = Result<T, PageError>>>(
        &self,
        subject: Subject,
        min_index: Option<u64>,
        load: impl Fn(RequestContext) -> F,
    ) -> Result<Arc<T>, PageError> {
        let lookup = self.0.pages.lookup(min_index);
        // A stranger's page is cached as a whole, but the redirect of a series is not.
        let is_wanted = self.account().is_some() || self.is_form() || matches!(subject, Subject::Series(_));
        if is_wanted && !lookup.is_ahead() {
            let for_everybody = async { Box::pin(load(RequestContext(Arc::new(self.without_visitor())))).await };
            match self.0.pages.0.cache.get_or_render((Language::current(), subject), lookup, for_everybody).await {
                Err(PageError::Refused(problem)) if problem.status == 404 => {}
                result => return result,
            }
        }
        Box::pin(load(self.clone())).await.map(Arc::new)
    }

    /// What is made of the shared value with the number `source`, from the cache. It is loaded without the visitor too.
    pub async fn derived<T: Cacheable, F: Future<Output = Result<Option<T>, PageError>>>(
        &self,
        subject: Subject,
        source: u64,
        load: impl FnOnce(RequestContext) -> F,
    ) -> Result<Option<Arc<T>>, PageError> {
        let key = (Language::current(), subject);
        let cache = &self.0.pages.0.cache;
        if let Some(value) = cache.get_derived(&key, source) {
            return Ok(Some(value));
        }
        let value = Box::pin(load(RequestContext(Arc::new(self.without_visitor())))).await?;
        Ok(value.map(|value| cache.insert_derived(key, source, value)))
    }

    pub fn min_index_before(&self) -> Option<u64> {
        self.0.min_index_before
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

    /// Whether the visitor is a guest who has yet to give an email address.
    pub fn lacks_address(&self) -> bool {
        self.account().is_some_and(|account| account.email.is_empty())
    }

    /// The account; `SignInRequired` without one, or why it is not known.
    pub fn require_account(&self) -> Result<&Account, PageError> {
        self.account().ok_or_else(|| self.0.obstacle.clone().unwrap_or(PageError::SignInRequired))
    }

    /// Reads an operator's figures, errors or traces. While no session can be renewed, the API gives those for the
    /// refresh token.
    pub async fn watch<T>(&self, read: impl AsyncFnOnce(ApiClient) -> Result<T, PageError>) -> Result<T, PageError> {
        let Some(token) = &self.0.unrenewed_token else {
            self.require_account()?;
            return read(self.api().clone()).await;
        };
        let outcome = read(self.api().clone().with_token(token)).await;
        // The session may well be valid, so the visitor is told of the outage instead of being asked to sign in.
        outcome.map_err(|error| self.ensure_known().err().unwrap_or(error))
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

    pub fn helper(&self) -> Option<&Helper> {
        self.0.helper.as_ref()
    }

    /// The name of the seller, on a page that her helpers have too.
    pub fn require_seller_or_helper(&self) -> Result<&str, PageError> {
        if !is_for_helper(self.address()) {
            return Ok(&self.require_creator()?.display_name);
        }

        self.ensure_known()?;
        self.helper().map(|helper| helper.seller_name.as_str()).ok_or(PageError::NotAHelper)
    }

    /// The URL at which this visitor has a page of the studio.
    pub fn studio_url(&self, url: impl AsRef<str>) -> String {
        match url.as_ref().strip_prefix("/studio") {
            Some(rest) if self.helper().is_some() => format!("{HELPER_PATH}{rest}"),
            _ => url.as_ref().to_owned(),
        }
    }

    /// Products and drops are public, so the API returns those of other creators. In the studio they are not found.
    pub fn require_owner(&self, creator_id: &str) -> Result<(), PageError> {
        if self.require_creator()?.id == creator_id { Ok(()) } else { Err(PageError::not_found()) }
    }

    pub fn address(&self) -> &str {
        &self.0.address
    }

    pub fn linked_codes(&self) -> &str {
        &self.0.linked_codes
    }

    pub fn cookie_jar(&self) -> CookieJar {
        self.0.jar
    }

    /// Whether the request sends a form, which a reload sends again as it was.
    pub fn is_form(&self) -> bool {
        self.0.is_form
    }

    pub fn is_from_script(&self) -> bool {
        self.0.is_from_script
    }

    pub fn wants_fragment(&self) -> bool {
        self.0.wants_fragment
    }

    pub fn has_cached_assets(&self) -> bool {
        self.0.has_cached_assets
    }

    pub fn accepts_gzip(&self) -> bool {
        self.0.accepts_gzip
    }

    /// A new idempotency key for a form.
    pub fn idempotency_key(&self) -> String {
        self.personal(Slot::NewKey, random_token)
    }

    /// The CSRF token for a form on the page.
    pub fn csrf_token(&self) -> &str {
        let secret = self.csrf_secret();
        // A stand-in has a mark, which must stay as it is.
        if self.0.marks.is_some() {
            return secret;
        }
        self.0.csrf_token.get_or_init(|| csrf::mask(secret))
    }

    /// The secret of this browser, which is the same in every request. It does not belong into a page.
    pub fn csrf_secret(&self) -> &str {
        self.0.has_form.store(true, Ordering::Relaxed);
        match &self.0.csrf_cookie {
            Some(secret) => secret,
            None => self.0.new_csrf_secret.get_or_init(random_token),
        }
    }

    /// Gives a browser without a CSRF cookie this secret instead of a random one.
    pub fn adopt_csrf_secret(&self, secret: String) {
        self.0.new_csrf_secret.get_or_init(|| secret);
    }

    /// Whether the browser has sent a CSRF cookie.
    pub fn has_csrf_cookie(&self) -> bool {
        self.0.csrf_cookie.is_some()
    }

    /// Whether a form's token matches the browser's cookie.
    pub fn is_csrf_token_valid(&self, token: &str) -> bool {
        self.0.csrf_cookie.as_deref().is_some_and(|secret| csrf::is_token_of(secret, token))
    }

    pub fn has_unread(&self) -> bool {
        self.0.has_unread
    }

    /// The most urgent comes first. They are read only for a request that opens a whole page.
    pub fn carts(&self) -> &[RunningCart] {
        &self.0.carts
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

/// 128 bits of a cryptographically secure generator, as hex.
pub fn random_token() -> String {
    format!("{:032x}", rand::random::<u128>())
}

/// `next` if it is a path on this site, else `/`.
pub fn local_redirect(next: Option<&str>) -> &str {
    next.filter(|next| is_local_path(next)).unwrap_or("/")
}

#[cfg(test)]
mod tests {
    use axum::response::IntoResponse;

    use super::*;
    use crate::render::layout::Page;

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

    #[test]
    fn a_redirect_keeps_letters_beyond_ascii() {
        let page = Page::redirect(local_redirect(Some("/search?q=käse")));
        assert_eq!(page.into_response().headers()["location"].as_bytes(), "/search?q=käse".as_bytes());
    }
}
