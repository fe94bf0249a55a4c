//! What a request says about itself, before its visitor is known.

use axum::extract::Request;
use http::header::ACCEPT_LANGUAGE;
use http::{HeaderMap, Method};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::accounts::Account;
use livedrop_translations::Language;

use super::OffersGuests;
use crate::forms::resend;
use crate::serving::cookies::{CSRF_COOKIE, CookieJar, DISCOUNT_COOKIE, LANGUAGE_COOKIE, ZONE_COOKIE};
use crate::studio::helpers::is_for_helper;

/// The fields that the context takes over are described there.
pub(super) struct RequestFacts {
    pub now: Timestamp,
    pub reader_zone: Option<TimeZone>,
    pub jar: CookieJar,
    pub min_index: Option<u64>,
    pub csrf_cookie: Option<String>,
    pub linked_codes: String,
    pub address: String,
    pub is_form: bool,
    /// Whether it is for one of the helpers' pages, where the cookie of a link counts and the session does not.
    pub is_for_helper: bool,
    pub is_from_script: bool,
    pub wants_fragment: bool,
    pub has_cached_assets: bool,
    pub accepts_gzip: bool,
    pub offers_guests: bool,
    /// Whether the response has the header of a page, which shows unread notifications and a running cart.
    pub checks_inbox: bool,
    requested_language: Language,
}

impl RequestFacts {
    pub fn read(request: &Request, now: Timestamp) -> Self {
        let headers = request.headers();
        let jar = CookieJar::for_request(headers);
        let wants_fragment = headers.contains_key("hx-request") && !headers.contains_key("hx-history-restore-request");
        RequestFacts {
            now,
            reader_zone: reader_zone(jar, request),
            jar,
            min_index: jar.min_index(headers),
            csrf_cookie: jar.read(headers, CSRF_COOKIE).map(str::to_owned),
            linked_codes: jar.read(headers, DISCOUNT_COOKIE).unwrap_or_default().to_owned(),
            address: request.uri().path_and_query().map_or("/", |address| address.as_str()).to_owned(),
            is_form: !request.method().is_safe(),
            is_for_helper: is_for_helper(request.uri().path()),
            is_from_script: resend::is_from_script(headers),
            wants_fragment,
            has_cached_assets: has_cached_assets(headers),
            accepts_gzip: livedrop_pages_interface::accepts_gzip(headers),
            offers_guests: request.extensions().get::<OffersGuests>().is_some(),
            checks_inbox: !wants_fragment && has_header(request),
            requested_language: requested_language(jar, headers),
        }
    }

    /// The pages of operators are in English. On the others, the account's choice comes before the browser's.
    pub fn language(&self, account: Option<&Account>) -> Language {
        if self.address.starts_with("/ops") || self.address.starts_with("/live?cluster") {
            return Language::English;
        }
        let chosen = account.and_then(|account| Language::from_code(account.language.as_deref()?));
        chosen.unwrap_or(self.requested_language)
    }
}

/// The forms of a drop and of an order do without, because a crowd sends them and their pages show the cart themselves.
fn has_header(request: &Request) -> bool {
    let path = request.uri().path();
    if request.method() == Method::POST {
        return !path.starts_with("/drops/") && !path.starts_with("/orders/");
    }
    request.method() == Method::GET && path != "/live"
}

/// Only the studio and its live updates use it, so the pages of a crowd do not look for it.
fn reader_zone(jar: CookieJar, request: &Request) -> Option<TimeZone> {
    let path = request.uri().path();
    if !path.starts_with("/studio") && !is_for_helper(path) && path != "/live" {
        return None;
    }
    jar.read(request.headers(), ZONE_COOKIE).and_then(find_time_zone)
}

/// Whether the browser has been here before, so that its page links the stylesheets.
pub fn has_cached_assets(headers: &HeaderMap) -> bool {
    let is_from_shop = match headers.get("sec-fetch-site") {
        Some(site) => site == "same-origin",
        // Safari before 16.4 does not say so. But a page that a script fetches is shown under the content security policy
        // of the page before it, which would forbid other inline styles.
        None => resend::is_from_script(headers) || headers.contains_key("hx-request"),
    };

    // A page may set this cookie again, and a long one would not fit into the headers beside the hashes of all its styles.
    is_from_shop || CookieJar::for_request(headers).read(headers, crate::serving::cookies::DISCOUNT_COOKIE).is_some()
}

/// What the browser asks for: the choice at the foot of a page, else what it is set to.
pub fn requested_language(jar: CookieJar, headers: &HeaderMap) -> Language {
    let accepted = || headers.get(ACCEPT_LANGUAGE)?.to_str().ok().map(Language::negotiate);
    jar.read(headers, LANGUAGE_COOKIE).and_then(Language::from_code).or_else(accepted).unwrap_or_default()
}
