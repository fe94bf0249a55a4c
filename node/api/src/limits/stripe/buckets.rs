//! The buckets of Stripe's budget: one for each endpoint, and one for all calls.

use std::collections::BTreeMap;
use std::time::Duration;

use livedrop_payments::stripe::budget::{Claim, Grant, Priority, Scope};

use crate::limits::bucket::{Bucket, Rate};

/// The part of the total limit that is used evenly. The rest is for bursts, and for calls that overtake each other.
const TOTAL_PERCENT: u64 = 90;
/// A bucket holds this fraction of a second's calls.
const BURST_DIVISOR: u32 = 10;
/// The smallest bucket that can tell the three priorities apart.
const BURST_MIN: u32 = 4;
/// What a refusal leaves of the current rate.
const CUT_PERCENT: u64 = 75;
/// The lowest rate, in percent of the configured one. A refusal may concern only one creator's account, and must not stop
/// the payments of the others.
const RATE_PERCENT_MIN: u64 = 25;
const SECOND_NS: u64 = 1_000_000_000;

/// Times are nanoseconds on the limiter's clock.
#[derive(Default)]
pub(super) struct Buckets {
    by_endpoint: BTreeMap<u8, Allowance>,
    total: Allowance,
}

/// A bucket whose rate falls when Stripe refuses calls, and recovers by one percentage point a second.
struct Allowance {
    bucket: Bucket,
    cut_at: u64,
    percent_after_cut: u64,
}

impl Buckets {
    /// Takes calls from both buckets of a claim, or from neither. They refill at the share of one of `nodes` nodes.
    pub fn take(&mut self, claim: Claim, wanted: u32, nodes: u32, now: u64) -> Grant {
        let endpoint = self.by_endpoint.entry(claim.endpoint).or_default();
        let total = &self.total;
        let endpoint_rate = endpoint.rate(claim, Scope::Endpoint, nodes, now);
        let total_rate = total.rate(claim, Scope::Total, nodes, now);
        let calls = wanted.min(endpoint.bucket.left(endpoint_rate, now)).min(total.bucket.left(total_rate, now));
        if calls == 0 {
            let wait_ns = endpoint.bucket.wait_ns(endpoint_rate, now).max(total.bucket.wait_ns(total_rate, now));
            return Grant::Wait(Duration::from_nanos(wait_ns));
        }
        endpoint.bucket.take(calls, endpoint_rate, now);
        total.bucket.take(calls, total_rate, now);
        Grant::Calls(calls)
    }

    /// Lowers the rate of a limit that Stripe has found exceeded.
    pub fn cut(&mut self, claim: Claim, scope: Scope, now: u64) {
        let allowance = match scope {
            Scope::Endpoint => self.by_endpoint.entry(claim.endpoint).or_default(),
            Scope::Total => &mut self.total,
        };
        // The calls that were under way are refused together, and count once.
        if now.saturating_sub(allowance.cut_at) < SECOND_NS {
            return;
        }
        let percent = allowance.percent(now);
        if percent == 100 {
            tracing::warn!(?scope, "Stripe admits fewer calls than payments.calls_per_second, so the shop slows down");
        }
        allowance.percent_after_cut = (percent * CUT_PERCENT / 100).max(RATE_PERCENT_MIN);
        allowance.cut_at = now;
    }
}

impl Default for Allowance {
    fn default() -> Self {
        Allowance { bucket: Bucket::full(), cut_at: 0, percent_after_cut: 100 }
    }
}

impl Allowance {
    fn percent(&self, now: u64) -> u64 {
        (self.percent_after_cut + now.saturating_sub(self.cut_at) / SECOND_NS).min(100)
    }

    /// The bucket as a claim sees it. A lower priority cannot take the last calls, so while more urgent ones keep the
    /// bucket empty, it gets none.
    fn rate(&self, claim: Claim, scope: Scope, nodes: u32, now: u64) -> Rate {
        let per_second = match scope {
            Scope::Endpoint => claim.limits.per_endpoint,
            Scope::Total => claim.limits.total,
        };
        let mut per_minute = u64::from(per_second) * 60 * self.percent(now) / 100 / u64::from(nodes.max(1));
        if scope == Scope::Total {
            per_minute = per_minute * TOTAL_PERCENT / 100;
        }
        let burst = (per_second / BURST_DIVISOR).max(BURST_MIN);
        let reserved = match claim.priority {
            Priority::Finish => 0,
            Priority::Start => burst / 4,
            Priority::Background => burst / 2,
        };
        Rate { per_minute: u32::try_from(per_minute).unwrap_or(u32::MAX), burst: burst - reserved }
    }
}
