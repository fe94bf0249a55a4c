//! Client-side rate limiting. Stripe limits calls per endpoint and in total (<https://docs.stripe.com/rate-limits>);
//! above that it returns 429, sometimes with `Retry-After`.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use http::HeaderMap;
use tokio::time::{Instant, sleep_until};

use crate::gateway::GatewayError;
use livedrop_outbound::http_response::retry_after;

/// The pause after a 429 without `Retry-After`.
const DEFAULT_RETRY_AFTER: Duration = Duration::from_secs(1);
/// The longest `Retry-After` that is honoured.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(3_600);
/// The longest queue that a call joins if it can as well be made later.
const SPARE_WAIT_MAX: Duration = Duration::from_millis(250);

/// Endpoints with their own rate limits.
#[derive(Debug, Clone, Copy)]
pub(super) enum Endpoint {
    Card,
    Create,
    Confirm,
    Cancel,
    Retrieve,
    Intents,
    Refund,
    Refunds,
    Disputes,
    Accounts,
    Domains,
    Events,
}

/// The number of endpoints.
pub(super) const ENDPOINTS: usize = Endpoint::Events as usize + 1;
/// The slot of the global limit, after those of the endpoints.
const GLOBAL: usize = ENDPOINTS;

/// The earliest time of the next call, per endpoint and globally.
pub(super) struct RateLimiter {
    next: Mutex<[Instant; GLOBAL + 1]>,
    /// Minimum interval between calls of the same endpoint.
    gap: Duration,
    /// Minimum interval between any two calls.
    global_gap: Duration,
    wait_max: Duration,
}

impl RateLimiter {
    /// `per_second` applies to each endpoint. The global limit is three times as high, or the same in test mode: the
    /// last quarter of Stripe's is for the webhooks of other nodes. A call that would wait longer than `wait_max` fails.
    pub fn new(per_second: u32, test_mode: bool, wait_max: Duration) -> Self {
        let gap = Duration::from_secs(1) / per_second.max(1);
        let gap_of_all = if test_mode { gap } else { gap / 3 };
        RateLimiter { next: Mutex::new([Instant::now(); GLOBAL + 1]), gap, global_gap: gap_of_all, wait_max }
    }

    /// Waits until a call is allowed.
    ///
    /// Errors: `Unavailable` when the wait would be too long.
    pub async fn acquire(&self, endpoint: Endpoint) -> Result<(), GatewayError> {
        // In this order, so that a long queue for one endpoint does not block the others.
        sleep_until(self.reserve(endpoint as usize, self.gap)?).await;
        sleep_until(self.reserve(GLOBAL, self.global_gap)?).await;
        Ok(())
    }

    /// Errors: `Unavailable` while other calls queue for the endpoint, or for the global limit.
    pub fn ensure_spare(&self, endpoint: Endpoint) -> Result<(), GatewayError> {
        let (next, now) = (self.next(), Instant::now());
        match next[endpoint as usize].max(next[GLOBAL]) <= now + SPARE_WAIT_MAX {
            true => Ok(()),
            false => Err(GatewayError::Unavailable("more urgent calls are waiting".to_owned())),
        }
    }

    /// Pauses calls after a 429.
    pub fn back_off(&self, endpoint: Endpoint, headers: &HeaderMap) {
        let until = Instant::now() + retry_after(headers).unwrap_or(DEFAULT_RETRY_AFTER).min(RETRY_AFTER_MAX);
        let mut next = self.next();
        let slot = if is_global(headers) { GLOBAL } else { endpoint as usize };
        next[slot] = next[slot].max(until);
    }

    fn reserve(&self, slot: usize, gap: Duration) -> Result<Instant, GatewayError> {
        let (mut next, now) = (self.next(), Instant::now());
        let at = next[slot].max(now);
        if at - now > self.wait_max {
            return Err(GatewayError::Unavailable(format!("calls are paused for another {} s", (at - now).as_secs())));
        }
        next[slot] = at + gap;
        Ok(at)
    }

    fn next(&self) -> MutexGuard<'_, [Instant; GLOBAL + 1]> {
        self.next.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Whether a 429 is about the total limit of the account.
fn is_global(headers: &HeaderMap) -> bool {
    headers.get("stripe-rate-limited-reason").is_some_and(|reason| reason.as_bytes().starts_with(b"global"))
}

/// Whether a 429 is about the total limit, and asks for no more than the default pause.
pub(super) fn is_brief_and_global(headers: &HeaderMap) -> bool {
    is_global(headers) && retry_after(headers).is_none_or(|pause| pause <= DEFAULT_RETRY_AFTER)
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;
    use http::header::RETRY_AFTER;

    use super::*;

    fn rate_limiter() -> RateLimiter {
        RateLimiter::new(25, false, Duration::from_secs(10))
    }

    #[test]
    fn calls_are_limited_per_endpoint_and_globally() {
        let limiter = rate_limiter();
        for (index, gap) in [(Endpoint::Create as usize, limiter.gap), (GLOBAL, limiter.global_gap)] {
            let first = limiter.reserve(index, gap).unwrap();
            let last = (0..25).map(|_| limiter.reserve(index, gap).unwrap()).last().unwrap();
            assert!(last - first >= gap * 25, "{:?}", last - first);
        }
        assert_eq!((limiter.gap, limiter.global_gap), (Duration::from_millis(40), Duration::from_millis(40) / 3));
        assert_eq!(RateLimiter::new(25, true, Duration::ZERO).global_gap, Duration::from_millis(40));
    }

    #[tokio::test]
    async fn a_429_pauses_one_endpoint_or_all() {
        let limiter = rate_limiter();
        let mut headers = HeaderMap::from_iter([(RETRY_AFTER, HeaderValue::from_static("30"))]);
        limiter.back_off(Endpoint::Create, &headers);
        assert!(matches!(limiter.acquire(Endpoint::Create).await, Err(GatewayError::Unavailable(_))));
        limiter.acquire(Endpoint::Confirm).await.unwrap();
        headers.insert("stripe-rate-limited-reason", HeaderValue::from_static("global-rate"));
        limiter.back_off(Endpoint::Create, &headers);
        assert!(matches!(limiter.acquire(Endpoint::Confirm).await, Err(GatewayError::Unavailable(_))));
    }

    #[test]
    fn an_endpoint_with_a_queue_has_no_spare_calls() {
        let limiter = rate_limiter();
        assert_eq!(limiter.ensure_spare(Endpoint::Retrieve), Ok(()));
        limiter.reserve(Endpoint::Retrieve as usize, Duration::from_secs(3_600)).unwrap();
        assert!(matches!(limiter.ensure_spare(Endpoint::Retrieve), Err(GatewayError::Unavailable(_))));
        assert_eq!(limiter.ensure_spare(Endpoint::Confirm), Ok(()));
        limiter.reserve(GLOBAL, Duration::from_secs(3_600)).unwrap();
        assert!(matches!(limiter.ensure_spare(Endpoint::Confirm), Err(GatewayError::Unavailable(_))));
    }
}
