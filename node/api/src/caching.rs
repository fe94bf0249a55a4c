//! HTTP caching of public responses: ETags, cache policies and purge tags.

use http::{HeaderMap, HeaderName, HeaderValue, header};

use livedrop_domain::AccountId;
use livedrop_proto::rest::{Consistency, MIN_INDEX_HEADER};
use livedrop_translations::text;

use super::error_codes;
use super::problem::Problem;
use super::response::ApiResponse;

const CACHE_TAG: HeaderName = HeaderName::from_static("cache-tag");
const SURROGATE_KEY: HeaderName = HeaderName::from_static("surrogate-key");
/// Takes precedence over `Cache-Control` in content delivery networks (RFC 9213). Without it, `s-maxage` would forbid
/// them to serve stale responses while no node answers.
const CDN_CACHE_CONTROL: HeaderName = HeaderName::from_static("cdn-cache-control");

/// For resources that change only when edited: shared caches may serve them for a minute.
pub const CACHE_MINUTE: &str = "public, max-age=0, s-maxage=60, stale-while-revalidate=30, stale-if-error=300";
/// For reads that must be current.
pub const NO_STORE: &str = "no-store";
/// For resources that change with each purchase, and for lists, which are not purged when an entry is added.
pub const CACHE_SECOND: &str = "public, max-age=0, s-maxage=1, stale-while-revalidate=1";

/// The ETag of a resource. Its version is the log index of its last change.
pub fn etag(version: u64) -> HeaderValue {
    HeaderValue::try_from(format!("\"{version}\"")).expect("a valid header value")
}

/// The ETag of a resource with parts that change without a new version; they are included as a digest. It is weak
/// because the body contains the time of the response.
pub fn weak_etag(version: u64, parts: &[u8]) -> HeaderValue {
    let digest = blake3::hash(parts).to_hex();
    HeaderValue::try_from(format!("W/\"{version}-{}\"", &digest[..16])).expect("a valid header value")
}

/// The tags by which a cached response can be purged.
pub struct Tags {
    cache_tag: HeaderValue,
    surrogate_key: HeaderValue,
}

impl Tags {
    /// `names` must be visible ASCII, as ids are.
    pub fn new(names: &[String]) -> Self {
        let joined = |by| HeaderValue::try_from(names.join(by)).expect("ids are visible ASCII");
        Tags { cache_tag: joined(","), surrogate_key: joined(" ") }
    }

    pub fn attach<T>(&self, response: ApiResponse<T>) -> ApiResponse<T> {
        response.with(CACHE_TAG, self.cache_tag.clone()).with(SURROGATE_KEY, self.surrogate_key.clone())
    }
}

/// Makes a response cacheable, or replaces it by 304 if the client's copy is current.
pub fn cacheable<T>(
    headers: &HeaderMap,
    etag: HeaderValue,
    policy: &'static str,
    tags: &Tags,
    response: impl FnOnce() -> ApiResponse<T>,
) -> ApiResponse<T> {
    let response = if is_known(headers, &etag) { ApiResponse::not_modified() } else { response() };
    with_cache_headers(response.with(header::ETAG, etag), policy, tags)
}

/// Makes a list cacheable for a second, unless a linearizable read was requested. `what` is the kind of resource;
/// `whose` is the creator if all entries have the same one.
pub fn cacheable_list<T>(
    response: ApiResponse<T>,
    requested: Option<Consistency>,
    what: &str,
    whose: Option<AccountId>,
) -> ApiResponse<T> {
    if requested == Some(Consistency::Linearizable) {
        return response;
    }
    let whose = whose.map(|creator| format!("creator-{creator}"));
    let names: Vec<String> = [Some(what.to_owned()), whose].into_iter().flatten().collect();
    with_cache_headers(response, CACHE_SECOND, &Tags::new(&names))
}

/// The policy for content delivery networks, which may serve stale responses for longer during an outage. `None` for
/// responses that are not cached.
fn cdn_policy(policy: &str) -> Option<HeaderValue> {
    match policy {
        CACHE_MINUTE => Some("public, max-age=60, stale-while-revalidate=30, stale-if-error=300"),
        CACHE_SECOND => Some("public, max-age=1, stale-while-revalidate=1, stale-if-error=60"),
        _ => None,
    }
    .map(HeaderValue::from_static)
}

/// `Vary` on the minimum index, because a cached response may be older than what the client has seen.
fn with_cache_headers<T>(response: ApiResponse<T>, policy: &'static str, tags: &Tags) -> ApiResponse<T> {
    let response = match cdn_policy(policy) {
        Some(policy) => response.with(CDN_CACHE_CONTROL, policy),
        None => response,
    };
    tags.attach(response)
        .with(header::CACHE_CONTROL, HeaderValue::from_static(policy))
        .with(header::VARY, HeaderValue::from_static(MIN_INDEX_HEADER))
}

/// Whether the client has the version with this ETag.
pub fn is_known(headers: &HeaderMap, etag: &HeaderValue) -> bool {
    headers.get_all(header::IF_NONE_MATCH).iter().any(|header| contains_etag(header, etag))
}

/// Whether a list of ETags contains this one, by weak comparison (RFC 9110, section 8.8.3.2).
fn contains_etag(list: &HeaderValue, etag: &HeaderValue) -> bool {
    list == "*" || etag_values(etag).any(|own| etag_values(list).any(|tag| tag == own))
}

/// The quoted part of each ETag in a list. It may contain commas.
fn etag_values(list: &HeaderValue) -> impl Iterator<Item = &str> {
    let text = list.to_str().unwrap_or_default();
    let is_whole = text.bytes().filter(|byte| *byte == b'"').count().is_multiple_of(2);
    text.split('"').skip(1).step_by(2).filter(move |_| is_whole)
}

/// A precondition of a change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Precondition {
    /// `*`: any version.
    Any,
    /// One of these versions. Never empty.
    Versions(Vec<u64>),
}

impl Precondition {
    /// The version that the state machine has to find. `current` is read only if it is needed.
    pub async fn version(self, current: impl Future<Output = Result<u64, Problem>>) -> Result<u64, Problem> {
        let versions = match self {
            Precondition::Any => return current.await,
            Precondition::Versions(versions) => versions,
        };
        match versions[..] {
            [only] => Ok(only),
            _ => {
                let current = current.await?;
                Ok(if versions.contains(&current) { current } else { versions[0] })
            }
        }
    }
}

/// Parses `If-Match`. Rejects ETags that cannot match because they are not ours.
pub fn if_match(headers: &HeaderMap) -> Result<Option<Precondition>, Problem> {
    let header = || headers.get_all(header::IF_MATCH).iter();
    if header().next().is_none() {
        return Ok(None);
    }
    let version = |tag: &str| tag.split('-').next()?.parse().ok();
    let versions: Vec<u64> = header().flat_map(etag_values).filter_map(version).collect();
    match versions.is_empty() {
        _ if header().any(|list| list == "*") => Ok(Some(Precondition::Any)),
        false => Ok(Some(Precondition::Versions(versions))),
        true => Err(Problem::new(&error_codes::CHANGED_SINCE, text("detail-other-etag"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(name: HeaderName, value: &'static str) -> HeaderMap {
        HeaderMap::from_iter([(name, HeaderValue::from_static(value))])
    }

    #[test]
    fn an_etag_is_found_in_a_list_weak_or_not() {
        let etag = weak_etag(7, b"parts");
        let text = etag.to_str().expect("it is ASCII").to_owned();
        for (list, found) in [
            (format!("\"1\", {text}"), true),
            (text[2..].to_owned(), true),
            ("*".into(), true),
            ("\"7\"".into(), false),
            (format!("\"a, \\b\" , W/\"c\",{text}"), true),
            (format!("\"{text}"), false),
        ] {
            let list = HeaderValue::try_from(list).expect("it is ASCII");
            assert_eq!(contains_etag(&list, &etag), found, "{list:?}");
        }
        assert_ne!(weak_etag(7, b"others"), etag);
    }

    #[test]
    fn if_match_accepts_strong_and_weak_etags() {
        let read = |value| if_match(&headers(header::IF_MATCH, value)).ok().flatten();
        assert_eq!(read("\"7\""), Some(Precondition::Versions(vec![7])));
        assert_eq!(read("W/\"7-0123456789abcdef\""), Some(Precondition::Versions(vec![7])));
        assert_eq!(read("\"8\", \"of, another\",W/\"7-0\""), Some(Precondition::Versions(vec![8, 7])));
        assert_eq!(read("*"), Some(Precondition::Any));
        for wrong in ["seven", "7", "\"7", "\"seven\"", ""] {
            assert!(if_match(&headers(header::IF_MATCH, wrong)).is_err(), "{wrong}");
        }
        assert!(if_match(&HeaderMap::new()).is_ok_and(|none| none.is_none()));
    }
}
