//! Rate limiting of requests, and the headers that report it (draft-ietf-httpapi-ratelimit-headers-10).
//!
//! Authenticated requests count towards the account, or the API key that they use, and the address; others towards the
//! address only. The limit of an address is high, because many people may share it. Requests with the node's operator
//! token do not count, nor those to routes whose policy exempts them.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Instant;

use http::{HeaderMap, HeaderName, HeaderValue};
use livedrop_domain::people::accounts::Right;
use livedrop_translations::text;

use super::client_address::subnet;
use super::identity::bearer;
use crate::AppState;
use crate::auth::{Identity, KnownCaller};
use crate::error_codes;
use crate::limits::{ClusterLimiter, Policy, Subject, Verdict};
use crate::problem::Problem;
use livedrop_serializers::text::Text;

pub const RATE_LIMIT: HeaderName = HeaderName::from_static("ratelimit");
const RATE_LIMIT_POLICY: HeaderName = HeaderName::from_static("ratelimit-policy");

/// What the limits of a request depend on.
#[derive(Clone, Copy)]
pub struct IncomingRequest {
    pub at: Instant,
    pub client: IpAddr,
    /// Absent if the token was not verified before.
    pub caller: Option<KnownCaller>,
}

/// Enforces the rate limits on this node's requests.
pub struct RateLimiter {
    limits: Arc<ClusterLimiter>,
    /// The policy headers, rendered once. Those of keys differ.
    account: HeaderValue,
    address: HeaderValue,
}

/// The rate limit headers of a response.
pub struct RateLimitStatus {
    policy: HeaderValue,
    remaining: HeaderValue,
}

impl RateLimiter {
    pub fn new(limits: Arc<ClusterLimiter>) -> Self {
        let [account, address] = [Policy::Account, Policy::Address].map(|policy| policy_header(&limits, policy));
        RateLimiter { account, address, limits }
    }

    /// Counts a request. Returns `None` for requests that are not limited.
    ///
    /// Rejects with 429 `rate_limited`, by account or key and then by address.
    pub async fn admit(
        &self,
        state: &AppState,
        headers: &HeaderMap,
        IncomingRequest { at, client, caller }: IncomingRequest,
    ) -> Result<Option<RateLimitStatus>, Problem> {
        // The first request with a token that this node has not signed counts towards its address only.
        if caller.is_none() && bearer(headers).is_ok_and(|token| state.is_operator_token(token)) {
            return Ok(None);
        }
        let of_caller = match caller {
            Some(caller) => {
                let subject = subject_of(&caller.identity);
                Some((subject.policy, self.count(subject, at).await?))
            }
            None => None,
        };
        let address = Subject { policy: Policy::Address, name: address_key(client) };
        let of_address = self.count(address, at).await?;
        let (policy, left) = of_caller.unwrap_or((Policy::Address, of_address));
        Ok(Some(self.status_after(policy, left)))
    }

    /// Counts a write that a web page sends for an account. The page itself has counted towards its address.
    ///
    /// Rejects with 429 `rate_limited`.
    pub async fn admit_account(&self, identity: &Identity) -> Result<(), Problem> {
        self.count(subject_of(identity), Instant::now()).await.map(drop)
    }

    /// Counts a request that arrived at this moment, and returns how many remain.
    pub(super) async fn count(&self, subject: Subject, at: Instant) -> Result<u32, Problem> {
        let (policy, Verdict { wait_ns, left }) = (subject.policy, self.limits.check(subject, at).await);
        let Some(wait_ns) = wait_ns else { return Ok(left) };
        let wait_s = wait_ns.div_ceil(1_000_000_000).max(1);
        let status = self.status(policy, 0, wait_s);
        metrics::counter!("livedrop_limits_refused_total", "policy" => self::policy_name(policy)).increment(1);
        let detail = text("detail-rate-limited").with("who", self::policy_name(policy));
        Err(Problem::new(&error_codes::RATE_LIMITED, detail)
            .retry_after(wait_s)
            .violates(self::policy_name(policy))
            .with(RATE_LIMIT_POLICY, status.policy)
            .with(RATE_LIMIT, status.remaining))
    }

    /// The status after an allowed request.
    fn status_after(&self, policy: Policy, left: u32) -> RateLimitStatus {
        let rate = self.limits.rate(policy);
        let wait_s = if left == 0 { rate.next_seconds() } else { 0 };
        // Leases of other nodes can make the sum slightly larger than the limit.
        self.status(policy, left.min(rate.burst), wait_s)
    }

    /// `wait_s` is the time until the next request is allowed.
    fn status(&self, policy: Policy, left: u32, wait_s: u64) -> RateLimitStatus {
        let mut text = Text::with_capacity(32);
        text.raw("\"").raw(policy_name(policy)).raw("\";r=").value(&left).raw(";t=").value(&wait_s);
        let left = HeaderValue::from_maybe_shared(text.into_bytes()).expect("a valid header value");
        let policy = match policy {
            Policy::Account => self.account.clone(),
            Policy::Address => self.address.clone(),
            _ => policy_header(&self.limits, policy),
        };
        RateLimitStatus { policy, remaining: left }
    }
}

impl RateLimitStatus {
    pub fn write_headers(self, headers: &mut HeaderMap) {
        headers.entry(RATE_LIMIT_POLICY).or_insert(self.policy);
        headers.entry(RATE_LIMIT).or_insert(self.remaining);
    }
}

/// Whose bucket an authenticated request is taken from.
fn subject_of(identity: &Identity) -> Subject {
    let (policy, id) = match identity.key {
        None => (Policy::Account, identity.account_id.bytes()),
        // It signs in a whole crowd, as an address may.
        Some(key) if key.has(Right::Customers) => (Policy::Address, identity.session_id.bytes()),
        Some(key) => (Policy::Key { per_minute: key.per_minute }, identity.session_id.bytes()),
    };
    Subject { policy, name: u128::from_be_bytes(id) }
}

fn policy_header(limits: &ClusterLimiter, policy: Policy) -> HeaderValue {
    let rate = limits.rate(policy);
    let text = format!("\"{}\";q={};w={}", policy_name(policy), rate.burst, rate.full_again_seconds(0));
    HeaderValue::try_from(text).expect("a valid header value")
}

/// The rate limit key of an address: that of its subnet.
pub fn address_key(client: IpAddr) -> u128 {
    match subnet(client) {
        IpAddr::V4(address) => address.to_bits().into(),
        IpAddr::V6(address) => address.to_bits(),
    }
}

pub(super) fn policy_name(policy: Policy) -> &'static str {
    match policy {
        Policy::Account => "account",
        Policy::Address => "address",
        Policy::Guests => "guests",
        Policy::Mails => "mails",
        Policy::Declines => "declines",
        Policy::SignIns => "sign_ins",
        Policy::Changes => "changes",
        Policy::Key { .. } => "key",
    }
}
