//! Rate limits per caller, enforced across the cluster.
//!
//! Each caller's bucket is owned by one node, chosen by hash ([`owners`]). The other nodes allow requests from a
//! [`lease`] that they take from the owner in advance, so a request hardly ever waits for another node:
//!
//! ```text
//!  request ──► owned here? ──yes──► bucket ─────────────────────────► allowed | denied
//!                   └──no──► lease ──available─────────────────────► allowed
//!                              │ └──used up──► waits for the owner ──► allowed | denied
//!                              └─ running low ─► lease client ══ Lease ══► owner's bucket
//! ```
//!
//! A caller can exceed its limit only by the credit of the leases: a twentieth of the bucket for all nodes together,
//! which is charged afterwards. If an owner does not respond, each node grants what the caller has left of that node's
//! share. Wrong passwords ([`login_throttle`]) and calls to Stripe ([`stripe`]) are counted by the same owners. This module
//! does not know HTTP.

mod bucket;
mod lease;
mod lease_client;
mod login_throttle;
mod owners;
mod stripe;
#[cfg(test)]
mod tests;

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use bytes::Bytes;
use livedrop_proto::limits as pb;
use quick_cache::sync::Cache;
use tokio::sync::{Notify, mpsc};

pub use bucket::Rate;
pub use lease_client::RefillRequests;
pub use login_throttle::Step;

use bucket::Bucket;
use lease::{Lease, LeaseDecision};
use login_throttle::LoginThrottle;
use owners::{OwnerUnresponsive, Owners};
use stripe::StripeBudget;

use livedrop_consensus::raft::{LeaseProvider, OwnerClient};

/// Number of tracked callers; the least recently used are evicted.
const CALLERS_MAX: usize = 100_000;
/// Capacity of the queue of refills.
const REFILL_QUEUE_MAX: usize = 10_000;
/// How long to wait for an owner before a node falls back to its own share.
const OWNER_TIMEOUT: Duration = Duration::from_millis(100);
/// All leases together give at most this fraction of a bucket on credit.
const CREDIT_DIVISOR: u32 = 20;
/// Start of the limiter's clock, in nanoseconds. It is not zero, so that times before the start can be represented.
const START_NS: u64 = 86_400_000_000_000;

/// The rate of an account's sign-ins, and separately of its changes. The burst lets it follow as many creators as it may.
pub const AUDITED_ACTIONS: Rate = Rate { per_minute: 10, burst: 3_000 };

/// The kind of caller that a limit applies to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Policy {
    Account,
    Address,
    /// The guest accounts that an address creates.
    Guests,
    /// The mails that an address requests. Each guest may need one, so the rate is the same.
    Mails,
    /// The payments from a network whose accounts have recently had a decline.
    Declines,
    /// The sessions that an account opens.
    SignIns,
    /// The changes of an account that leave an audit record.
    Changes,
    /// A key of a program, which has a bucket of its own: a sixth of its requests per minute at once, at least ten.
    Key {
        per_minute: u32,
    },
}

/// A caller under one policy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Subject {
    pub policy: Policy,
    pub name: u128,
}

/// Configured limits.
#[derive(Debug, Clone)]
pub struct Options {
    pub account: Rate,
    pub address: Rate,
    pub guests: Rate,
    pub declines: Rate,
    /// Consecutive wrong passwords for one account without a wait.
    pub free_failures: u32,
    /// Limit of wrong passwords per address.
    pub failures_per_address: Rate,
}

/// The decision for one request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Verdict {
    /// Time until the next request is allowed, in nanoseconds; `None` if this one is allowed.
    pub wait_ns: Option<u64>,
    /// Remaining requests, as far as known here.
    pub left: u32,
}

/// The rate limiter of a node: the buckets that it owns, and its leases on the others.
pub struct ClusterLimiter {
    options: Options,
    owners: Owners,
    callers: Cache<Subject, Arc<Caller>>,
    login_throttle: LoginThrottle,
    stripe: StripeBudget,
    started: Instant,
    /// How far a test has moved the clock ahead.
    skipped_ns: std::sync::atomic::AtomicU64,
    refills: mpsc::Sender<RefillRequest>,
    owner_client: Arc<dyn OwnerClient>,
}

struct Caller {
    /// The full bucket if this node is the owner; otherwise the share of this node, used while the owner is
    /// unresponsive.
    bucket: Bucket,
    lease: Mutex<Lease>,
    lease_updated: Notify,
}

impl Caller {
    fn lease(&self) -> MutexGuard<'_, Lease> {
        self.lease.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A lease that needs a refill.
struct RefillRequest {
    owner: u64,
    subject: Subject,
    caller: Arc<Caller>,
}

impl ClusterLimiter {
    /// The second value must be passed to [`ClusterLimiter::run_lease_client`].
    pub fn new(own: u64, options: Options, owner_client: Arc<dyn OwnerClient>) -> (Arc<Self>, RefillRequests) {
        let (refills, receiver) = mpsc::channel(REFILL_QUEUE_MAX);
        let limits = ClusterLimiter {
            login_throttle: LoginThrottle::new(options.free_failures, options.failures_per_address),
            owners: Owners::new(own, START_NS),
            stripe: StripeBudget::new(own, START_NS),
            callers: Cache::new(CALLERS_MAX),
            started: Instant::now(),
            skipped_ns: Default::default(),
            options,
            refills,
            owner_client,
        };
        (Arc::new(limits), RefillRequests(receiver))
    }

    pub fn rate(&self, policy: Policy) -> Rate {
        match policy {
            Policy::Account => self.options.account,
            Policy::Address => self.options.address,
            Policy::Guests | Policy::Mails => self.options.guests,
            Policy::Declines => self.options.declines,
            Policy::SignIns | Policy::Changes => AUDITED_ACTIONS,
            Policy::Key { per_minute } => {
                // The limit of accounts may have been lowered since the key was made.
                let per_minute = per_minute.min(self.options.account.per_minute);
                Rate { per_minute, burst: (per_minute / 6).max(10) }
            }
        }
    }

    /// Counts one request that arrived `at` this moment. Waits for another node only if the lease is used up.
    pub async fn check(&self, subject: Subject, at: Instant) -> Verdict {
        let (now, rate) = (self.time(at), self.rate(subject.policy));
        let caller = self.caller(subject, rate, now);
        match self.owners.remote_owner(subject.name, now) {
            Ok(None) => check_bucket(&caller.bucket, rate, now),
            Ok(Some(owner)) => match self.check_lease(owner, subject, &caller, now) {
                Some(verdict) => verdict,
                None => self.wait_for_lease(owner, subject, &caller, rate).await,
            },
            Err(OwnerUnresponsive) => self.check_share(&caller, rate, now),
        }
    }

    /// Grants leases to another node, as the owner of the buckets.
    pub fn grant_leases(&self, request: pb::LeaseRequest) -> pb::LeaseResponse {
        let now = self.now();
        pb::LeaseResponse { grants: request.wants.into_iter().map(|want| self.grant(want, now)).collect() }
    }

    fn grant(&self, want: pb::Want, now: u64) -> pb::Grant {
        if let Some(grant) = self.stripe.grant(&want, now) {
            return grant;
        }
        // A policy unknown to this version is not enforced.
        let Some(subject) = want.subject.as_ref().and_then(subject_from_pb) else {
            return pb::Grant { granted: want.wanted, ..pb::Grant::default() };
        };
        let rate = self.rate(subject.policy);
        let bucket = &self.caller(subject, rate, now).bucket;
        bucket.charge(want.owed, rate, now);
        bucket.refund(want.returned, rate);
        // What is leased to one node is not available to the others.
        let part = (bucket.left(rate, now) / self.owners.members()).max(1);
        let granted = bucket.take(want.wanted.min(part), rate, now);
        let empty_ms = if granted == 0 { bucket.wait_ns(rate, now).div_ceil(1_000_000) } else { 0 };
        pb::Grant { granted, left: bucket.left(rate, now), empty_ms: u32::try_from(empty_ms).unwrap_or(u32::MAX) }
    }

    fn check_lease(&self, owner: u64, subject: Subject, caller: &Arc<Caller>, now: u64) -> Option<Verdict> {
        let (decision, needs_refill) = {
            let mut lease = caller.lease();
            (lease.take(now), lease.needs_refill(now))
        };
        if needs_refill {
            let refill = RefillRequest { owner, subject, caller: caller.clone() };
            if self.refills.try_send(refill).is_err() {
                caller.lease().request_dropped();
            }
        }
        let verdict = match decision {
            LeaseDecision::Allowed { left } => Verdict { wait_ns: None, left },
            LeaseDecision::Denied { until } => Verdict { wait_ns: Some(until - now), left: 0 },
            LeaseDecision::AskOwner => return None,
        };
        // Otherwise one late response of the owner would give a caller at its limit a full share on every node.
        caller.bucket.take(1, self.rate(subject.policy).shared_by(self.owners.members()), now);
        Some(verdict)
    }

    /// Waits until the lease allows or denies the request, or the owner times out.
    async fn wait_for_lease(&self, owner: u64, subject: Subject, caller: &Arc<Caller>, rate: Rate) -> Verdict {
        let give_up_at = tokio::time::Instant::now() + OWNER_TIMEOUT;
        loop {
            // Register before the lease is checked, so that an update in between is not missed.
            let updated = caller.lease_updated.notified();
            if let Some(verdict) = self.check_lease(owner, subject, caller, self.now()) {
                return verdict;
            }
            let late = tokio::time::timeout_at(give_up_at, updated).await.is_err();
            if late || self.owners.remote_owner(subject.name, self.now()).is_err() {
                return self.check_share(caller, rate, self.now());
            }
        }
    }

    fn check_share(&self, caller: &Caller, rate: Rate, now: u64) -> Verdict {
        check_bucket(&caller.bucket, rate.shared_by(self.owners.members()), now)
    }

    fn caller(&self, subject: Subject, rate: Rate, now: u64) -> Arc<Caller> {
        if let Some(caller) = self.callers.get(&subject) {
            return caller;
        }
        // After a change of owners the caller may have used up its bucket elsewhere, so it starts with a share.
        let moved = self.owners.changed_within(rate.full_ns(), now);
        let full = if moved { rate.shared_by(self.owners.members()).burst } else { rate.burst };
        let fresh = || {
            let (bucket, lease) = (Bucket::with(full, rate, now), Mutex::new(Lease::on_credit(self.credit(rate))));
            Ok::<_, std::convert::Infallible>(Arc::new(Caller { bucket, lease, lease_updated: Notify::new() }))
        };
        let Ok(caller) = self.callers.get_or_insert_with(&subject, fresh);
        caller
    }

    /// What a node allows before it reports to the owner.
    fn credit(&self, rate: Rate) -> u32 {
        rate.burst / CREDIT_DIVISOR / self.owners.members().saturating_sub(1).max(1)
    }

    /// Maximum size of a lease.
    fn lease_max(&self, rate: Rate) -> u32 {
        (rate.burst / 4 / self.owners.members()).max(1)
    }

    /// The present on the limiter's clock.
    fn now(&self) -> u64 {
        self.time(Instant::now())
    }

    /// Nanoseconds on the limiter's clock, which starts at `START_NS`.
    fn time(&self, at: Instant) -> u64 {
        let uptime = at.saturating_duration_since(self.started).as_nanos();
        let now = START_NS + u64::try_from(uptime).expect("the uptime is below 584 years");
        now + self.skipped_ns.load(std::sync::atomic::Ordering::Relaxed)
    }

    /// Advances the clock, for tests.
    pub fn advance(&self, ms: u64) {
        self.skipped_ns.fetch_add(ms * 1_000_000, std::sync::atomic::Ordering::Relaxed);
    }
}

impl LeaseProvider for ClusterLimiter {
    fn set_owners(&self, members: usize, answering: &[u64], owns: bool) {
        self.owners.set(members, answering.iter().copied(), owns, self.now());
        self.stripe.owners.set(members, answering.iter().copied(), owns, self.now());
    }

    fn lease(&self, request: pb::LeaseRequest) -> pb::LeaseResponse {
        ClusterLimiter::grant_leases(self, request)
    }

    fn record_login_attempt(&self, request: &pb::GuessRequest) -> pb::GuessResponse {
        ClusterLimiter::record_login_for_peer(self, request)
    }
}

fn check_bucket(bucket: &Bucket, rate: Rate, now: u64) -> Verdict {
    match bucket.take(1, rate, now) {
        0 => Verdict { wait_ns: Some(bucket.wait_ns(rate, now)), left: 0 },
        _ => Verdict { wait_ns: None, left: bucket.left(rate, now) },
    }
}

/// Marks an API key in [`pb::Subject`]. The other bits are its requests per minute, so that the owner of its bucket need
/// not read them from the state.
const KEY_POLICY: u32 = 1 << 31;

fn subject_to_pb(subject: Subject) -> pb::Subject {
    let policy = match subject.policy {
        Policy::Account => 1,
        Policy::Address => 2,
        Policy::Guests => 3,
        Policy::Mails => 4,
        Policy::Declines => 5,
        // Stripe's budget has the numbers 6 and 7.
        Policy::SignIns => 8,
        Policy::Changes => 9,
        Policy::Key { per_minute } => KEY_POLICY | per_minute,
    };
    pb::Subject { policy, name: Bytes::copy_from_slice(&subject.name.to_be_bytes()) }
}

fn subject_from_pb(subject: &pb::Subject) -> Option<Subject> {
    let policy = match subject.policy {
        1 => Policy::Account,
        2 => Policy::Address,
        3 => Policy::Guests,
        4 => Policy::Mails,
        5 => Policy::Declines,
        8 => Policy::SignIns,
        9 => Policy::Changes,
        key if key >= KEY_POLICY => Policy::Key { per_minute: key - KEY_POLICY },
        _ => return None,
    };
    Some(Subject { policy, name: u128::from_be_bytes(subject.name[..].try_into().ok()?) })
}
