//! Cache of rendered drops per log index.
//!
//! When a drop opens, thousands of clients read it between two log entries. Their responses differ only in the server
//! time, so the rest is rendered once.

use std::sync::Arc;

use bytes::Bytes;
use http::{HeaderMap, HeaderValue, StatusCode};
use livedrop_domain::{DropId, Timestamp};
use livedrop_proto::rest::models;
use quick_cache::sync::Cache;

use super::DropDetails;
use crate::body_cache::BodyCache;
use crate::caching::{Tags, cacheable};
use crate::response::{ApiResponse, Rendered};
use livedrop_serializers::format;

/// Few drops are read by many clients at a time; the others are read from the state.
const CACHED_DROPS: usize = 256;
/// The server time with which a drop is rendered. Each response has the current one in its place.
const PLACEHOLDER_TIME: &str = "1970-01-01T00:00:00.000Z";
/// The end of a drop's JSON without the server time, which is the last field.
const SUFFIX_WITHOUT_TIME: &[u8] = b"\"}";

/// A drop as of log index `index`.
pub struct CachedDrop {
    index: u64,
    etag: HeaderValue,
    tags: Tags,
    /// The JSON up to the server time.
    body: Bytes,
}

impl CachedDrop {
    pub(super) fn new(details: &DropDetails, body_cache: &BodyCache, index: u64) -> Self {
        let drop = &details.drop;
        let etag = details.etag();
        let key = u128::from_be_bytes(drop.id.bytes());
        let json = body_cache.get_or_render(key, &etag, || details.shape(Timestamp(0))).bytes;
        let body = json.slice(..json.len() - PLACEHOLDER_TIME.len() - SUFFIX_WITHOUT_TIME.len());

        let mut tags = vec![
            format!("drop-{}", drop.id),
            format!("product-{}", drop.product_id),
            format!("creator-{}", drop.creator_id),
        ];
        if details.items.is_some() {
            // A tag for each item's product would not fit into a header. This tag is purged when any product changes.
            tags.push("drops".to_owned());
        }

        CachedDrop { index, etag, tags: Tags::new(&tags), body }
    }

    pub fn respond(&self, headers: &HeaderMap, policy: &'static str, now: Timestamp) -> ApiResponse<models::Drop> {
        let response = || {
            let json = [&self.body, format::time(now).to_string().as_bytes(), SUFFIX_WITHOUT_TIME].concat();
            ApiResponse::rendered(StatusCode::OK, Rendered::new(json.into()))
        };
        cacheable(headers, self.etag.clone(), policy, &self.tags, response).at(self.index)
    }
}

/// The most recently read drops.
pub struct ResponseCache(Cache<DropId, Arc<CachedDrop>>);

impl Default for ResponseCache {
    fn default() -> Self {
        ResponseCache(Cache::new(CACHED_DROPS))
    }
}

impl ResponseCache {
    /// The cached drop, unless this node has applied another entry since. `applied` is its last applied index.
    pub fn get(&self, id: DropId, applied: u64) -> Option<Arc<CachedDrop>> {
        self.0.get(&id).filter(|cached| cached.index == applied)
    }

    pub fn insert(&self, id: DropId, cached: CachedDrop) -> Arc<CachedDrop> {
        let cached = Arc::new(cached);
        self.0.insert(id, cached.clone());
        cached
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_older_than_the_applied_index_are_not_served() {
        let cache = ResponseCache::default();
        let id = DropId::from_bytes([7; 16]);
        let tags = Tags::new(&[]);
        let cached = CachedDrop { index: 41, etag: HeaderValue::from_static("W/\"1\""), tags, body: Bytes::new() };
        assert!(cache.get(id, 41).is_none());
        cache.insert(id, cached);
        assert!(cache.get(id, 41).is_some());
        assert!(cache.get(id, 42).is_none());
    }
}
