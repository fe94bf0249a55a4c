//! Makes this node's calls wait for the cluster's [budget](super::budget), and pauses them after a 429.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use http::HeaderMap;
use tokio::time::{Instant, sleep, timeout};

use super::budget::{Budget, Claim, Grant, Limits, Priority, Scope};
use crate::gateway::GatewayError;
use crate::payee::{self, Payee};
use livedrop_consensus::turns::Permits;
use livedrop_http_client::http_response::retry_after;

/// The pause after a 429 without `Retry-After`.
const DEFAULT_RETRY_AFTER: Duration = Duration::from_secs(1);
/// The longest `Retry-After` that is honoured.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(3_600);
/// How long a poll waits. It is repeated anyway.
const POLL_WAIT_MAX: Duration = Duration::from_secs(1);
/// How long a new payment waits. If it gives up, it loses its place to all that came later.
const NEW_PAYMENT_WAIT_MAX: Duration = Duration::from_secs(60);
/// How long granted calls may be used. Older ones would come on top of what was granted since.
const LEASE_TIME: Duration = Duration::from_millis(250);

/// The kinds of calls. Each has its own queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Endpoint {
    Card,
    Create,
    Confirm,
    Cancel,
    /// Reads a payment that may have its result.
    Retrieve,
    /// Reads a payment without a sign that it has changed.
    Poll,
    /// Reads a payment for a refund or a dispute.
    Lookup,
    Intents,
    Refund,
    Refunds,
    Disputes,
    Accounts,
    Domains,
    /// Reads settings of an account, which a restricted key need not be allowed to.
    Settings,
    Events,
}

/// The number of endpoints.
pub(super) const ENDPOINTS: usize = Endpoint::Events as usize + 1;

impl Endpoint {
    /// The limit that the call counts towards.
    fn limit_id(self) -> u8 {
        match self {
            Endpoint::Card => 0,
            // A payment causes at most one read, and its cancellation another. With one limit for both, payments are
            // started no faster than their results can be read.
            Endpoint::Create | Endpoint::Cancel => 1,
            Endpoint::Confirm => 2,
            Endpoint::Retrieve | Endpoint::Poll | Endpoint::Lookup => 3,
            Endpoint::Intents => 4,
            Endpoint::Refund => 5,
            Endpoint::Refunds => 6,
            Endpoint::Disputes => 7,
            Endpoint::Accounts | Endpoint::Settings => 8,
            Endpoint::Domains => 9,
            Endpoint::Events => 10,
        }
    }

    fn priority(self) -> Priority {
        match self {
            Endpoint::Confirm | Endpoint::Cancel | Endpoint::Retrieve => Priority::Finish,
            Endpoint::Card | Endpoint::Create | Endpoint::Accounts | Endpoint::Domains => Priority::Start,
            Endpoint::Poll
            | Endpoint::Lookup
            | Endpoint::Intents
            | Endpoint::Refund
            | Endpoint::Refunds
            | Endpoint::Disputes
            | Endpoint::Settings
            | Endpoint::Events => Priority::Background,
        }
    }
}

/// This node's side of the budget.
pub(super) struct RateLimiter {
    budget: Option<Arc<dyn Budget>>,
    limits: Limits,
    queues: [Queue; ENDPOINTS],
    pauses: Mutex<Pauses>,
    wait_max: Duration,
}

/// The calls of one kind, by turns among creators. The first one asks the budget for all of them.
struct Queue {
    first_place: Permits<Payee>,
    lease: tokio::sync::Mutex<Option<Lease>>,
}

/// Calls that were granted to a queue.
struct Lease {
    calls: u32,
    until: Instant,
}

impl Default for Queue {
    fn default() -> Self {
        Queue { first_place: Permits::new(1), lease: Default::default() }
    }
}

/// Until when Stripe wants no calls.
struct Pauses {
    /// The index is [`Endpoint::limit_id`].
    by_limit: [Instant; ENDPOINTS],
    all: Instant,
}

impl RateLimiter {
    /// Most calls fail if they would wait longer than `wait_max`. Without a budget, only pauses delay them.
    pub fn new(budget: Option<Arc<dyn Budget>>, limits: Limits, wait_max: Duration) -> Self {
        let now = Instant::now();
        let pauses = Mutex::new(Pauses { by_limit: [now; ENDPOINTS], all: now });
        RateLimiter { budget, limits, queues: Default::default(), pauses, wait_max }
    }

    /// Waits until a call is allowed.
    ///
    /// Errors: `Unavailable` when the wait would be too long.
    pub async fn acquire(&self, endpoint: Endpoint) -> Result<(), GatewayError> {
        let Some(budget) = &self.budget else { return self.wait_out_pause(endpoint).await };
        let wait_max = match endpoint {
            Endpoint::Poll => POLL_WAIT_MAX,
            Endpoint::Card | Endpoint::Create => NEW_PAYMENT_WAIT_MAX,
            _ => self.wait_max,
        };
        match timeout(wait_max, self.wait_in_queue(&**budget, endpoint)).await {
            Ok(result) => result,
            Err(_) => Err(GatewayError::Unavailable("other calls use up Stripe's rate limit".to_owned())),
        }
    }

    async fn wait_in_queue(&self, budget: &dyn Budget, endpoint: Endpoint) -> Result<(), GatewayError> {
        let queue = &self.queues[endpoint as usize];
        let _first_place = queue.first_place.acquire(payee::current()).await;
        let mut lease = queue.lease.lock().await;
        loop {
            self.wait_out_pause(endpoint).await?;
            if let Some(lease) = lease.as_mut().filter(|lease| lease.calls > 0 && Instant::now() < lease.until) {
                lease.calls -= 1;
                return Ok(());
            }
            match budget.take(self.claim(endpoint), 1 + queue.first_place.waiting() as u32).await {
                Grant::Calls(calls) => *lease = Some(Lease { calls, until: Instant::now() + LEASE_TIME }),
                Grant::Wait(time) => sleep(time).await,
            }
        }
    }

    async fn wait_out_pause(&self, endpoint: Endpoint) -> Result<(), GatewayError> {
        let pause = self.pause(endpoint);
        if pause > self.wait_max {
            return Err(GatewayError::Unavailable(format!("calls are paused for another {} s", pause.as_secs())));
        }
        if !pause.is_zero() {
            sleep(pause).await;
        }
        Ok(())
    }

    /// Whether no other node reads the payment of this event.
    pub async fn claim_event(&self, event_id: &str) -> bool {
        let Some(budget) = &self.budget else { return true };
        let mut digest = [0; 8];
        digest.copy_from_slice(&blake3::hash(event_id.as_bytes()).as_bytes()[..8]);
        budget.claim_event(u64::from_be_bytes(digest)).await
    }

    /// Pauses this node's calls after a 429, and reports it to the budget.
    pub async fn back_off(&self, endpoint: Endpoint, headers: &HeaderMap) {
        let scope = exceeded_limit(headers);
        self.begin_pause(endpoint, scope, retry_after(headers).unwrap_or(DEFAULT_RETRY_AFTER).min(RETRY_AFTER_MAX));
        if let (Some(budget), Some(scope)) = (&self.budget, scope) {
            budget.report_refusal(self.claim(endpoint), scope).await;
        }
    }

    fn begin_pause(&self, endpoint: Endpoint, scope: Option<Scope>, time: Duration) {
        let mut pauses = self.pauses();
        let until = match scope {
            Some(Scope::Total) => &mut pauses.all,
            Some(Scope::Endpoint) | None => &mut pauses.by_limit[usize::from(endpoint.limit_id())],
        };
        *until = (*until).max(Instant::now() + time);
    }

    /// What is left of the pause that applies to a call.
    fn pause(&self, endpoint: Endpoint) -> Duration {
        let pauses = self.pauses();
        let until = pauses.by_limit[usize::from(endpoint.limit_id())].max(pauses.all);
        until.saturating_duration_since(Instant::now())
    }

    fn claim(&self, endpoint: Endpoint) -> Claim {
        Claim { endpoint: endpoint.limit_id(), priority: endpoint.priority(), limits: self.limits }
    }

    fn pauses(&self) -> MutexGuard<'_, Pauses> {
        self.pauses.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The limit that a 429 names. `None` if it names neither.
fn exceeded_limit(headers: &HeaderMap) -> Option<Scope> {
    let reason = headers.get("stripe-rate-limited-reason")?.as_bytes();
    if reason.starts_with(b"global") {
        return Some(Scope::Total);
    }
    reason.starts_with(b"endpoint").then_some(Scope::Endpoint)
}

/// Whether a 429 is about the total limit, and asks for no more than the default pause.
pub(super) fn is_brief_and_global(headers: &HeaderMap) -> bool {
    exceeded_limit(headers) == Some(Scope::Total)
        && retry_after(headers).is_none_or(|pause| pause <= DEFAULT_RETRY_AFTER)
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU32, Ordering};

    use futures_util::future::{BoxFuture, join_all};
    use http::HeaderValue;
    use http::header::RETRY_AFTER;

    use super::*;

    /// Grants everything but background calls.
    #[derive(Default)]
    struct FakeBudget {
        granted: AtomicU32,
        refusals: Mutex<Vec<Scope>>,
    }

    impl Budget for FakeBudget {
        fn take(&self, claim: Claim, wanted: u32) -> BoxFuture<'_, Grant> {
            Box::pin(async move {
                tokio::task::yield_now().await;
                if claim.priority == Priority::Background {
                    return Grant::Wait(Duration::from_secs(3_600));
                }
                self.granted.fetch_max(wanted, Ordering::Relaxed);
                Grant::Calls(wanted)
            })
        }

        fn claim_event(&self, _: u64) -> BoxFuture<'_, bool> {
            Box::pin(std::future::ready(true))
        }

        fn report_refusal(&self, _: Claim, scope: Scope) -> BoxFuture<'_, ()> {
            self.refusals.lock().unwrap().push(scope);
            Box::pin(std::future::ready(()))
        }
    }

    fn rate_limiter(budget: &Arc<FakeBudget>, wait_max: Duration) -> RateLimiter {
        RateLimiter::new(Some(budget.clone()), Limits::new(25, false), wait_max)
    }

    #[tokio::test]
    async fn the_first_call_of_a_queue_asks_for_those_behind_it() {
        let budget = Arc::default();
        let limiter = rate_limiter(&budget, Duration::from_secs(60));
        let results = join_all((0..10).map(|_| limiter.acquire(Endpoint::Confirm))).await;
        assert!(results.iter().all(Result::is_ok), "{results:?}");
        // The very first one has asked before the others arrived.
        assert_eq!(budget.granted.load(Ordering::Relaxed), 9);
    }

    #[tokio::test]
    async fn a_creators_call_does_not_wait_for_the_crowd_of_another() {
        let limiter = rate_limiter(&Arc::default(), Duration::from_secs(60));
        let served = Mutex::new(Vec::new());
        let call = async |creator: u128| {
            let payee = Some(livedrop_domain::AccountId::from_u128(creator));
            payee::on_behalf_of(payee, limiter.acquire(Endpoint::Create)).await.unwrap();
            served.lock().unwrap().push(creator);
        };

        join_all([call(1), call(1), call(1), call(1), call(2)]).await;
        assert_eq!(*served.lock().unwrap(), [1, 1, 2, 1, 1]);
    }

    #[tokio::test]
    async fn a_call_without_budget_fails_and_leaves_its_queue() {
        let limiter = rate_limiter(&Arc::default(), Duration::from_millis(1));
        assert!(matches!(limiter.acquire(Endpoint::Refund).await, Err(GatewayError::Unavailable(_))));
        assert_eq!(limiter.queues[Endpoint::Refund as usize].first_place.available(), 1);
    }

    #[tokio::test]
    async fn a_429_pauses_one_endpoint_or_all_and_is_reported_if_it_names_a_limit() {
        let budget = Arc::default();
        let limiter = rate_limiter(&budget, Duration::from_secs(60));
        let mut headers = HeaderMap::from_iter([(RETRY_AFTER, HeaderValue::from_static("3000"))]);
        limiter.back_off(Endpoint::Create, &headers).await;
        headers.insert("stripe-rate-limited-reason", HeaderValue::from_static("endpoint-rate"));
        limiter.back_off(Endpoint::Create, &headers).await;
        assert!(matches!(limiter.acquire(Endpoint::Create).await, Err(GatewayError::Unavailable(_))));
        limiter.acquire(Endpoint::Confirm).await.unwrap();
        headers.insert("stripe-rate-limited-reason", HeaderValue::from_static("global-rate"));
        limiter.back_off(Endpoint::Create, &headers).await;
        assert!(matches!(limiter.acquire(Endpoint::Confirm).await, Err(GatewayError::Unavailable(_))));
        assert_eq!(*budget.refusals.lock().unwrap(), [Scope::Endpoint, Scope::Total]);
    }
}
