//! Cookies: the session, the CSRF token, the language, and the log index of the browser's last write.

use std::net::IpAddr;

use cookie::time::Duration;
use cookie::{Cookie, CookieBuilder, SameSite};
use http::header::{COOKIE, HOST};
use http::{HeaderMap, HeaderValue};

/// The access and refresh token of a session.
pub const SESSION_COOKIE: &str = "livedrop_session";
/// The key of a helper's link, and how long it is kept, in seconds. The link can be opened again.
pub const HELPER_COOKIE: &str = "livedrop_helper";
pub const HELPER_TTL_S: u64 = 30 * 86_400;
/// The secret that the CSRF token of every form stands for.
pub const CSRF_COOKIE: &str = "livedrop_form";
/// The language that was chosen on this browser.
pub const LANGUAGE_COOKIE: &str = "livedrop_language";
/// How long it is kept, in seconds: a year.
pub const LANGUAGE_TTL_S: u64 = 365 * 86_400;
/// The page on which a password reset began, percent-encoded. It is kept as long as the link in the email lasts, in seconds.
pub const AFTER_RESET_COOKIE: &str = "livedrop_after_reset";
pub const AFTER_RESET_TTL_S: u64 = 3_600;
/// The carrier that a creator has last shipped with on this browser, and how long it is kept, in seconds.
pub const CARRIER_COOKIE: &str = "livedrop_carrier";
pub const CARRIER_TTL_S: u64 = 180 * 86_400;
/// The discount codes of the links that were opened in this browser, and how long they are kept, in seconds.
pub const DISCOUNT_COOKIE: &str = "livedrop_discount";
pub const DISCOUNT_TTL_S: u64 = 30 * 86_400;
/// What is unfinished in a checkout, and how long it is kept, in seconds. The order's id follows the name.
pub const DRAFT_COOKIE: &str = "livedrop_draft";
pub const DRAFT_TTL_S: u64 = 86_400;
/// The browser's time zone, which the studio's script sets.
pub const ZONE_COOKIE: &str = "livedrop_zone";
/// The log index of the browser's last write, so that the next page includes it even when another node serves it.
pub const MIN_INDEX_COOKIE: &str = "livedrop_made";
/// How long that index is requested from nodes, in seconds: many times the usual replication delay.
pub const MIN_INDEX_TTL_S: u64 = 5;
/// The longest value of a cookie that holds what somebody has typed. All headers of a response must fit into 3 KiB.
pub const COOKIE_BYTES_MAX: usize = 512;

/// The name prefix and the attributes of cookies for one request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CookieJar {
    /// Except on loopback, cookies are `Secure` and have the `__Host-` prefix.
    secure: bool,
}

impl CookieJar {
    /// The requested host decides, as the node may be behind a proxy that terminates TLS.
    pub fn for_request(headers: &HeaderMap) -> Self {
        let host = headers.get(HOST).and_then(|host| host.to_str().ok()).unwrap_or_default();
        CookieJar { secure: !is_loopback_host(host) }
    }

    fn prefix(self) -> &'static str {
        if self.secure { "__Host-" } else { "" }
    }

    pub fn read<'a>(self, headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
        CookieJar::find(headers, self.prefix(), name)
    }

    /// A cookie of [`CookieJar::set_for_path`].
    pub fn read_for_path<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
        CookieJar::find(headers, "", name)
    }

    fn find<'a>(headers: &'a HeaderMap, prefix: &str, name: &str) -> Option<&'a str> {
        // Other software on the same domain may set cookies that are not ASCII.
        let lines = headers.get_all(COOKIE).iter().filter_map(|line| std::str::from_utf8(line.as_bytes()).ok());

        // A view asks for several cookies, and parsing all of them each time would be a sixth of its work.
        let may_match = |pair: &&str| pair.strip_prefix(prefix).is_some_and(|rest| rest.starts_with(name));
        let pairs = lines.flat_map(|line| line.split(';')).map(str::trim_ascii_start);
        let mut cookies = pairs.filter(may_match).flat_map(Cookie::parse);
        let found = cookies.find(|cookie| cookie.name().strip_prefix(prefix) == Some(name))?;
        found.value_raw().filter(|value| !value.is_empty() && value.is_ascii())
    }

    /// The log index of the browser's last write.
    pub fn min_index(self, headers: &HeaderMap) -> Option<u64> {
        self.read(headers, MIN_INDEX_COOKIE)?.parse().ok()
    }

    /// An `HttpOnly` cookie. Without `max_age_s` it lasts until the browser is closed.
    pub fn set(self, name: &str, value: &str, max_age_s: Option<u64>) -> HeaderValue {
        let cookie = Cookie::build(([self.prefix(), name].concat(), value)).path("/").http_only(true);
        self.to_header(cookie, max_age_s)
    }

    /// A cookie that only the pages below `path` get, and that their scripts can write. Browsers allow the prefix only for
    /// the whole site, so the name must be one that other hosts of the domain cannot guess.
    pub fn set_for_path(self, name: &str, value: &str, path: &str, max_age_s: u64) -> HeaderValue {
        self.to_header(Cookie::build((name, value)).path(path), Some(max_age_s))
    }

    pub fn remove(self, name: &str) -> HeaderValue {
        self.set(name, "", Some(0))
    }

    fn to_header(self, cookie: CookieBuilder<'_>, max_age_s: Option<u64>) -> HeaderValue {
        let mut cookie = cookie.same_site(SameSite::Lax).secure(self.secure).build();
        cookie.set_max_age(max_age_s.map(|seconds| Duration::seconds(seconds.try_into().unwrap_or(i64::MAX))));
        HeaderValue::try_from(cookie.to_string()).expect("tokens, ids and encoded fields are visible ASCII")
    }
}

/// Whether a `Host` header names the loopback interface.
fn is_loopback_host(host: &str) -> bool {
    let name = match host.strip_prefix('[') {
        Some(rest) => rest.split(']').next().unwrap_or_default(),
        None => host.rsplit_once(':').map_or(host, |(name, _)| name),
    };
    name == "localhost" || name.ends_with(".localhost") || name.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(host: &'static str, cookie: &'static str) -> HeaderMap {
        HeaderMap::from_iter([(HOST, HeaderValue::from_static(host)), (COOKIE, HeaderValue::from_static(cookie))])
    }

    #[test]
    fn cookies_are_secure_unless_the_host_is_loopback() {
        for near in ["localhost", "localhost:8081", "127.0.0.1:8081", "[::1]:8081", "127.8.8.8"] {
            let cookie = CookieJar::for_request(&headers(near, "")).set(SESSION_COOKIE, "a", None);
            assert_eq!(cookie, "livedrop_session=a; HttpOnly; SameSite=Lax; Path=/", "{near}");
        }
        for far in ["shop.example", "10.0.0.4:8080", "localhost.example", "127.0.0.1.example:80", ""] {
            let cookie = CookieJar::for_request(&headers(far, "")).set(SESSION_COOKIE, "a", Some(9));
            let marked = "__Host-livedrop_session=a; HttpOnly; SameSite=Lax; Secure; Path=/; Max-Age=9";
            assert_eq!(cookie, marked, "{far}");
        }
    }

    #[test]
    fn cookies_without_the_host_prefix_are_ignored_unless_the_host_is_loopback() {
        let cookies = "livedrop_session=planted; __Host-livedrop_session=ours; other=1";
        let far = headers("shop.example", cookies);
        assert_eq!(CookieJar::for_request(&far).read(&far, SESSION_COOKIE), Some("ours"));
        let near = headers("localhost", cookies);
        assert_eq!(CookieJar::for_request(&near).read(&near, SESSION_COOKIE), Some("planted"));
        assert_eq!(CookieJar::for_request(&near).read(&near, CSRF_COOKIE), None);
    }

    #[test]
    fn a_cookie_is_found_only_by_its_whole_name() {
        let mut sent = headers("shop.example", "");
        let cookies = "__Host-livedrop_form_2=longer; \u{2000}__Host-livedrop_form=planted;__Host-livedrop_form=ours";
        sent.insert(COOKIE, HeaderValue::from_bytes(cookies.as_bytes()).expect("headers may have UTF-8"));
        assert_eq!(CookieJar::for_request(&sent).read(&sent, CSRF_COOKIE), Some("ours"));
    }

    #[test]
    fn a_cookie_that_is_not_ascii_does_not_hide_the_others() {
        let mut sent = headers("localhost", "");
        let cookies = "city=Köln; livedrop_session=ours; livedrop_form=é";
        sent.insert(COOKIE, HeaderValue::from_bytes(cookies.as_bytes()).expect("headers may have UTF-8"));
        assert_eq!(CookieJar::for_request(&sent).read(&sent, SESSION_COOKIE), Some("ours"));
        assert_eq!(CookieJar::for_request(&sent).read(&sent, CSRF_COOKIE), None);
    }
}
