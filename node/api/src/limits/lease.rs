//! A lease on a bucket that another node owns.
//!
//! The first requests of a caller are allowed on credit and reported to the owner at once. More are leased in advance;
//! the size of a lease doubles each time one is used up quickly. Unused requests are returned.

use livedrop_proto::limits as pb;

/// Requests beyond the credit are returned after they were unused for this long, in nanoseconds.
const UNUSED_NS: u64 = 1_000_000_000;

/// Times are nanoseconds on the limiter's clock.
#[derive(Debug, Default)]
pub struct Lease {
    /// Requests that may be allowed now.
    available: u32,
    /// Requests on credit that were not reported to the owner yet.
    owed: u32,
    /// Size of the next request to the owner.
    next_size: u32,
    request_in_flight: bool,
    /// The owner's bucket is empty until then.
    empty_until: u64,
    /// What the owner had left at the last request.
    left_at_owner: u32,
    used_at: u64,
    granted_at: u64,
}

/// The decision for one request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LeaseDecision {
    /// Allowed. `left` is the number of remaining requests, as far as known here.
    Allowed { left: u32 },
    /// Denied until this time.
    Denied { until: u64 },
    /// The lease is used up; the owner must be asked.
    AskOwner,
}

impl Lease {
    /// A lease with this credit.
    pub fn on_credit(credit: u32) -> Self {
        Lease { available: credit, owed: credit, next_size: credit.max(1), ..Lease::default() }
    }

    pub fn take(&mut self, now: u64) -> LeaseDecision {
        if self.available > 0 {
            self.available -= 1;
            self.used_at = now;
            return LeaseDecision::Allowed { left: self.left_at_owner.saturating_add(self.available) };
        }
        if now < self.empty_until { LeaseDecision::Denied { until: self.empty_until } } else { LeaseDecision::AskOwner }
    }

    /// Whether to ask the owner now, because little is left or credit was not reported yet. After `true`, the caller
    /// must send a request or call `request_dropped`.
    pub fn needs_refill(&mut self, now: u64) -> bool {
        let low = self.owed > 0 || self.available < self.next_size.div_ceil(2);
        let ask = low && !self.request_in_flight && now >= self.empty_until;
        self.request_in_flight |= ask;
        ask
    }

    /// The request to the owner could not be queued.
    pub fn request_dropped(&mut self) {
        self.request_in_flight = false;
    }

    /// The request to send to the owner.
    pub fn build_request(&mut self, subject: pb::Subject) -> pb::Want {
        let owed = std::mem::take(&mut self.owed);
        pb::Want { subject: Some(subject), wanted: self.next_size, owed, returned: 0 }
    }

    /// Applies the owner's response. A lease has at most `size_max` requests.
    pub fn granted(&mut self, grant: &pb::Grant, size_max: u32, now: u64) {
        self.request_in_flight = false;
        self.available += grant.granted;
        self.left_at_owner = grant.left;
        self.empty_until = now + u64::from(grant.empty_ms) * 1_000_000;
        let used_up_at_once = now.saturating_sub(self.granted_at) < UNUSED_NS;
        self.next_size =
            if used_up_at_once { self.next_size.saturating_mul(2) } else { self.next_size }.clamp(1, size_max.max(1));
        self.granted_at = now;
    }

    /// The owner did not respond: what was reported is reported again.
    pub fn request_failed(&mut self, want: &pb::Want) {
        self.request_in_flight = false;
        self.owed += want.owed;
        self.available += want.returned;
    }

    /// Takes out the requests beyond the credit that were unused for a while, to return them.
    pub fn take_unused(&mut self, credit: u32, now: u64) -> u32 {
        let over = self.available.saturating_sub(credit);
        if over == 0 || self.request_in_flight || now.saturating_sub(self.used_at.max(self.granted_at)) < UNUSED_NS {
            return 0;
        }
        self.available -= over;
        self.next_size = credit.max(1);
        over
    }

    /// Whether there is nothing to return.
    pub fn is_idle(&self, credit: u32) -> bool {
        self.available <= credit && !self.request_in_flight
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: u64 = 1_000_000;

    fn grant(granted: u32, empty_ms: u32) -> pb::Grant {
        pb::Grant { granted, left: 50, empty_ms }
    }

    #[test]
    fn the_first_requests_are_allowed_on_credit_and_reported_to_the_owner() {
        let mut lease = Lease::on_credit(2);
        assert_eq!(lease.take(5), LeaseDecision::Allowed { left: 1 });
        assert!(lease.needs_refill(5) && !lease.needs_refill(5), "one request at a time");
        let want = lease.build_request(pb::Subject::default());
        assert_eq!((want.wanted, want.owed), (2, 2));
        assert_eq!((lease.take(5), lease.take(5)), (LeaseDecision::Allowed { left: 0 }, LeaseDecision::AskOwner));
        lease.granted(&grant(2, 0), 100, 6);
        assert_eq!(lease.take(6), LeaseDecision::Allowed { left: 51 });
        assert_eq!(lease.build_request(pb::Subject::default()).wanted, 4, "used up quickly, so doubled");
    }

    #[test]
    fn an_empty_bucket_is_not_asked_again_before_it_refills() {
        let mut lease = Lease::on_credit(0);
        assert_eq!(lease.take(0), LeaseDecision::AskOwner);
        assert!(lease.needs_refill(0));
        lease.granted(&grant(0, 100), 100, 0);
        assert_eq!(lease.take(99 * MS), LeaseDecision::Denied { until: 100 * MS });
        assert!(!lease.needs_refill(99 * MS));
        assert_eq!(lease.take(100 * MS), LeaseDecision::AskOwner);
        assert!(lease.needs_refill(100 * MS));
    }

    #[test]
    fn unused_requests_beyond_the_credit_are_returned() {
        let mut lease = Lease::on_credit(3);
        assert!(lease.needs_refill(0));
        lease.build_request(pb::Subject::default());
        lease.granted(&grant(8, 0), 100, 0);
        assert_eq!(lease.take_unused(3, 999 * MS), 0);
        assert_eq!(lease.take_unused(3, 1_000 * MS), 8);
        assert!(lease.is_idle(3));
        assert_eq!(lease.take_unused(3, 5_000 * MS), 0);
    }

    #[test]
    fn debt_is_reported_again_after_a_failed_request() {
        let mut lease = Lease::on_credit(3);
        assert!(lease.needs_refill(0));
        let want = lease.build_request(pb::Subject::default());
        lease.request_failed(&want);
        assert!(lease.needs_refill(0));
        assert_eq!(lease.build_request(pb::Subject::default()).owed, 3);
    }
}
