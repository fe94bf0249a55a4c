//! Counts wrong passwords and delays further attempts.
//!
//! An attempt counts as wrong from its start, so that parallel attempts are not free. Accounts are never locked for
//! good, because anybody could then lock out anybody else. Attempts from one address on many accounts are limited by
//! address.

use std::sync::{Mutex, PoisonError};

use livedrop_proto::limits as pb;
use quick_cache::sync::Cache;

use super::bucket::{Bucket, Rate};
use super::{ClusterLimiter, OWNER_TIMEOUT, Policy, Subject, subject_from_pb, subject_to_pb};

/// The first wait, in milliseconds.
const FIRST_WAIT_MS: u64 = 4_000;
/// The longest wait, in milliseconds.
const LONGEST_WAIT_MS: u64 = 60_000;
/// Number of tracked accounts, and of tracked addresses; the least recently used are evicted.
const TRACKED_MAX: usize = 50_000;

pub use pb::guess_request::Step;

#[derive(Debug, Clone, Copy)]
struct Failures {
    count: u32,
    /// In nanoseconds on the limiter's clock.
    retry_at: u64,
}

/// Recent failures by account, whether or not it exists, and by address.
pub struct LoginThrottle {
    by_account: Cache<u128, Failures>,
    by_address: Cache<u128, std::sync::Arc<Bucket>>,
    /// Consecutive failures before the first wait.
    free_failures: u32,
    address_rate: Rate,
    /// Serializes updates, so that concurrent attempts all count. Verifying a password takes far longer.
    lock: Mutex<()>,
}

impl LoginThrottle {
    pub fn new(free: u32, from_rate: Rate) -> Self {
        let (at, from) = (Cache::new(TRACKED_MAX), Cache::new(TRACKED_MAX));
        LoginThrottle {
            by_account: at,
            by_address: from,
            free_failures: free,
            address_rate: from_rate,
            lock: Mutex::new(()),
        }
    }

    /// Records a step of a sign-in. Returns how many milliseconds to wait before the password is checked; 0 to
    /// continue. `now` is in nanoseconds.
    pub fn record(&self, step: Step, subject: Subject, now: u64) -> u64 {
        let _counting = self.lock.lock().unwrap_or_else(PoisonError::into_inner);
        match subject.policy {
            Policy::Account => self.record_for_account(step, subject.name, now),
            Policy::Address => self.record_for_address(step, subject.name, now),
            // Keys are too long to be guessed.
            Policy::Key { .. } | Policy::Guests | Policy::Mails | Policy::Declines => 0,
            Policy::SignIns | Policy::Changes => 0,
        }
    }

    fn record_for_account(&self, step: Step, account: u128, now: u64) -> u64 {
        let known = self.by_account.get(&account);
        let wait_ms = known.map_or(0, |failures| failures.retry_at.saturating_sub(now).div_ceil(1_000_000));
        let count = known.map_or(0, |failures| failures.count);
        match step {
            Step::Begin if wait_ms == 0 => self.set_failures(account, count.saturating_add(1), now),
            Step::Wrong => self.set_failures(account, count.saturating_add(1), now),
            Step::Dropped => {
                self.by_account.insert(account, Failures { count: count.saturating_sub(1), retry_at: now })
            }
            Step::Right => {
                self.by_account.remove(&account);
            }
            Step::Begin | Step::Look | Step::Unspecified => {}
        }
        wait_ms
    }

    /// After too many consecutive failures the wait doubles, up to a minute.
    fn set_failures(&self, account: u128, count: u32, now: u64) {
        let wait_ms = count
            .checked_sub(self.free_failures)
            .map_or(0, |beyond| (FIRST_WAIT_MS << beyond.min(10)).min(LONGEST_WAIT_MS));
        self.by_account.insert(account, Failures { count, retry_at: now + wait_ms * 1_000_000 });
    }

    fn record_for_address(&self, step: Step, address: u128, now: u64) -> u64 {
        let rate = self.address_rate;
        match (self.by_address.get(&address), step) {
            (None, Step::Wrong) => {
                self.by_address.insert(address, Bucket::with(rate.burst.saturating_sub(1), rate, now).into());
                0
            }
            (None, _) => 0,
            (Some(bucket), step) => {
                let wait_ns = bucket.wait_ns(rate, now);
                if step == Step::Wrong {
                    bucket.charge(1, rate, now);
                }
                wait_ns.div_ceil(1_000_000)
            }
        }
    }
}

impl ClusterLimiter {
    /// Records a step of a sign-in at the node that owns this subject, or here if that node does not respond. Returns
    /// how many milliseconds to wait; 0 to continue.
    pub async fn record_login(&self, step: Step, subject: Subject) -> u64 {
        if let Ok(Some(owner)) = self.owners.remote_owner(subject.name, self.now()) {
            let request = pb::GuessRequest { step: step.into(), subject: Some(subject_to_pb(subject)) };
            let response = tokio::time::timeout(OWNER_TIMEOUT, self.owner_client.guess(owner, request)).await;
            match response.ok().flatten() {
                Some(response) => return response.wait_ms,
                None => self.owners.mark_unresponsive(owner, self.now()),
            }
        }
        self.login_throttle.record(step, subject, self.now())
    }

    /// Handles a request of another node, as the owner of the subject.
    pub fn record_login_for_peer(&self, request: &pb::GuessRequest) -> pb::GuessResponse {
        let subject = request.subject.as_ref().and_then(subject_from_pb);
        let wait_ms = subject.map_or(0, |subject| self.login_throttle.record(request.step(), subject, self.now()));
        pb::GuessResponse { wait_ms }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: u64 = 1_000_000_000;
    const ADA: Subject = Subject { policy: Policy::Account, name: 1 };
    const HOME: Subject = Subject { policy: Policy::Address, name: 1 };

    fn throttle() -> LoginThrottle {
        LoginThrottle::new(3, Rate { per_minute: 60, burst: 5 })
    }

    #[test]
    fn after_three_failures_the_wait_doubles_up_to_a_minute() {
        let (throttle, mut now) = (throttle(), 0);
        let waits: Vec<_> = (0..10)
            .map(|_| {
                assert_eq!(throttle.record(Step::Begin, ADA, now), 0);
                let wait_ms = throttle.record(Step::Begin, ADA, now);
                now += wait_ms * 1_000_000;
                wait_ms
            })
            .collect();
        // In the first three rounds two attempts were allowed before the wait.
        assert_eq!(waits[1..], [4_000, 8_000, 16_000, 32_000, 60_000, 60_000, 60_000, 60_000, 60_000]);
        let bob = Subject { name: 2, ..ADA };
        assert_eq!(throttle.record(Step::Begin, bob, now), 0);
    }

    #[test]
    fn concurrent_attempts_all_count() {
        let throttle = LoginThrottle::new(100, Rate { per_minute: 60, burst: 5 });
        let allowed = std::sync::atomic::AtomicU32::new(0);
        std::thread::scope(|scope| {
            for _ in 0..8 {
                scope.spawn(|| {
                    for _ in 0..100 {
                        let is_allowed = u32::from(throttle.record(Step::Begin, ADA, 0) == 0);
                        allowed.fetch_add(is_allowed, std::sync::atomic::Ordering::Relaxed);
                    }
                });
            }
        });
        assert_eq!(allowed.into_inner(), 100);
    }

    #[test]
    fn success_resets_the_count_and_aborted_attempts_do_not_count() {
        let throttle = throttle();
        (0..3).for_each(|_| assert_eq!(throttle.record(Step::Begin, ADA, 0), 0));
        throttle.record(Step::Dropped, ADA, 0);
        assert_eq!(throttle.record(Step::Begin, ADA, 0), 0);
        assert_eq!(throttle.record(Step::Look, ADA, 0), 4_000);
        throttle.record(Step::Right, ADA, 0);
        assert_eq!(throttle.record(Step::Look, ADA, 0), 0);
    }

    #[test]
    fn an_address_failing_on_many_accounts_is_throttled() {
        let throttle = throttle();
        (0..5).for_each(|_| assert_eq!(throttle.record(Step::Wrong, HOME, 0), 0));
        assert_eq!(throttle.record(Step::Look, HOME, 0), 1_000);
        assert_eq!(throttle.record(Step::Look, HOME, SECOND), 0);
    }
}
