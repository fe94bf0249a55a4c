//! Cache of rendered bodies of public responses, bounded in bytes.
//!
//! A body is used only with its ETag, which changes with everything in the body. The ETag is computed from the rows at the
//! time of the read, so a cached body is never older than the read. Nothing needs to be invalidated: a new version
//! replaces the old one, so that a drop that changes with each purchase does not fill the cache.

use bytes::Bytes;
use http::HeaderValue;
use metrics::Counter;
use quick_cache::sync::{Cache, DefaultLifecycle};
use quick_cache::{DefaultHashBuilder, Lifecycle, Weighter};
use serde::Serialize;

use super::response::Rendered;
use livedrop_telemetry::exposition::Exposition;

/// Estimated overhead per entry.
const ENTRY_BYTES: usize = 128;
/// Estimated body size, used to size the cache.
const TYPICAL_BYTES: usize = 1_024;

/// The id of a resource.
type Key = u128;

#[derive(Clone)]
struct Version {
    etag: HeaderValue,
    body: Bytes,
}

/// The cached bodies.
pub struct BodyCache {
    bodies: Cache<Key, Version, ByteWeighter, DefaultHashBuilder, EvictionCounter>,
    hits: Counter,
    misses: Counter,
}

impl BodyCache {
    /// Caches at most `bytes` bytes, including keys and overhead.
    pub fn new(bytes: usize) -> Self {
        let evicted = EvictionCounter(metrics::counter!("livedrop_cache_evictions_total"));
        BodyCache {
            bodies: Cache::with(
                bytes / TYPICAL_BYTES,
                bytes as u64,
                ByteWeighter,
                DefaultHashBuilder::default(),
                evicted,
            ),
            hits: metrics::counter!("livedrop_cache_hits_total"),
            misses: metrics::counter!("livedrop_cache_misses_total"),
        }
    }

    /// Returns the cached JSON, or renders `shape`.
    pub fn get_or_render<T: Serialize>(&self, id: u128, etag: &HeaderValue, shape: impl FnOnce() -> T) -> Rendered<T> {
        if let Some(cached) = self.bodies.get(&id)
            && cached.etag == etag
        {
            self.hits.increment(1);
            return Rendered::new(cached.body);
        }
        self.misses.increment(1);
        // Spare capacity would take memory that the cache does not count.
        let body = Bytes::from(serde_json::to_vec(&shape()).expect("API types serialize to JSON").into_boxed_slice());
        self.bodies.insert(id, Version { etag: etag.clone(), body: body.clone() });
        Rendered::new(body)
    }

    /// Adds the gauges of the cache.
    pub fn collect(&self, to: &mut Exposition) {
        let (bytes, most) = (self.bodies.weight() as f64, self.bodies.capacity() as f64);
        to.gauge("livedrop_cache_bytes", "Memory held by cached response bodies.", bytes);
        to.gauge("livedrop_cache_limit_bytes", "Memory limit of cached response bodies.", most);
    }
}

#[derive(Clone)]
struct ByteWeighter;

impl Weighter<Key, Version> for ByteWeighter {
    fn weight(&self, _: &Key, Version { etag, body }: &Version) -> u64 {
        (ENTRY_BYTES + etag.len() + body.len()) as u64
    }
}

/// Counts evicted entries.
#[derive(Clone)]
struct EvictionCounter(Counter);

impl Lifecycle<Key, Version> for EvictionCounter {
    type RequestState = <DefaultLifecycle<Key, Version> as Lifecycle<Key, Version>>::RequestState;

    fn on_evict(&self, _: &mut Self::RequestState, _: Key, _: Version) {
        self.0.increment(1);
    }
}

#[cfg(test)]
mod tests {
    use super::super::caching::etag;
    use super::*;

    #[test]
    fn a_body_is_rendered_once_per_version() {
        let cache = BodyCache::new(1 << 20);
        assert_eq!(cache.get_or_render(7, &etag(1), || "first").bytes, "\"first\"");
        assert_eq!(cache.get_or_render(7, &etag(1), || "not rendered").bytes, "\"first\"");
        assert_eq!(cache.get_or_render(7, &etag(2), || "second").bytes, "\"second\"");
        assert_eq!(cache.get_or_render(8, &etag(1), || "other").bytes, "\"other\"");
        assert_eq!(cache.bodies.len(), 2, "an old version is not kept");
    }

    #[test]
    fn the_cache_stays_within_its_byte_limit() {
        const LIMIT: usize = 256 << 10;
        let cache = BodyCache::new(LIMIT);
        let product = "x".repeat(900);
        let fit = LIMIT / (ENTRY_BYTES + 3 + product.len() + 2);
        for id in 0..10 * fit as u128 {
            cache.get_or_render(id, &etag(1), || &product);
            assert!(cache.bodies.weight() <= LIMIT as u64);
        }
        assert!(cache.bodies.weight() > LIMIT as u64 / 2, "most of the limit is used");
        assert!(cache.bodies.len() <= fit);
    }
}
