//! Which requests are retried, and when.
//!
//! | Failure | Read, idempotent write, write with idempotency key | Other write |
//! |---|---|---|
//! | connection refused: nothing was sent | next node | next node |
//! | connection lost, or no response in time | next node, same key | never: it may have been applied |
//! | 503 `outcome_unknown`; any 5xx from a proxy | same key | never: it may have been applied |
//! | any other 503 from a node, 429: nothing was applied | retry | retry |
//! | any other response | never: it is final | never |
//!
//! The definition of each operation says [which column applies](crate::op::Repeat). The client generates an idempotency
//! key for every request that takes one, unless the caller gives it.
//!
//! The client tries nodes that this request has not tried yet without a delay, or after a second if one was overloaded.
//! After that it waits for the time in `Retry-After`, or with exponential backoff and jitter. When it gives up and any
//! attempt may have applied the write, the error says so, even if the last attempt certainly did not.

use std::time::Duration;

use livedrop_proto::rest::problem::code;

use crate::response::PROXY_ERROR_CODE;
use crate::{Error, ids};

/// How often and for how long a request is retried.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Policy {
    /// The most attempts, at least 1.
    pub attempts: u32,
    /// The longest first backoff; each later one may be twice as long.
    pub first_pause: Duration,
    /// The longest backoff.
    pub longest_pause: Duration,
    /// No attempt starts later than this after the first. A longer `Retry-After` ends the request.
    pub patience: Duration,
}

impl Default for Policy {
    /// Survives an election: 12 attempts in at most 15 seconds.
    fn default() -> Self {
        Policy {
            attempts: 12,
            first_pause: Duration::from_millis(100),
            longest_pause: Duration::from_secs(2),
            patience: Duration::from_secs(15),
        }
    }
}

impl Policy {
    /// No retries.
    pub fn never() -> Self {
        Policy { attempts: 1, ..Policy::default() }
    }

    /// The backoff before attempt `next` (the second is 1): random between half of its limit and the limit.
    pub fn pause(&self, next: u32) -> Duration {
        let doubled = self.first_pause.saturating_mul(1 << (next.saturating_sub(1)).min(16));
        let limit = doubled.min(self.longest_pause).as_micros() as u64;
        Duration::from_micros(limit / 2 + ids::random_below(limit / 2 + 1))
    }
}

/// Whether a request may be sent twice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Repeat {
    /// A read, a sign-in, an idempotent write, or one with an idempotency key.
    Safe,
    /// A write that would be applied twice.
    Unsafe,
}

/// Why a request failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Failure<'a> {
    /// The connection failed: nothing was sent.
    NotSent,
    /// The request was sent and no response came.
    Lost,
    Answered {
        status: u16,
        code: &'a str,
    },
}

impl<'a> Failure<'a> {
    pub fn of(error: &'a Error) -> Self {
        match error {
            Error::Unreachable { .. } => Failure::NotSent,
            Error::Unanswered { .. } => Failure::Lost,
            Error::Refused(refusal) => Failure::Answered { status: refusal.status, code: &refusal.problem.code },
            Error::Unreadable { .. } => Failure::Answered { status: 200, code: "" },
        }
    }
}

/// Whether a failed request is retried, as in the table of this module.
pub fn again(repeat: Repeat, failure: Failure<'_>) -> bool {
    let known_not_done = match failure {
        Failure::NotSent => true,
        Failure::Lost => false,
        // A proxy also responds with an error when a node received the request and did not respond. Cloudflare has its
        // own statuses for that, from 520 on.
        Failure::Answered { status: 500.., code: PROXY_ERROR_CODE } => false,
        Failure::Answered { status: 503, code } => code != code::OUTCOME_UNKNOWN,
        Failure::Answered { status: 429, .. } => true,
        Failure::Answered { status: 502 | 504, .. } => false,
        Failure::Answered { .. } => return false,
    };
    known_not_done || repeat == Repeat::Safe
}

/// Whether a write may have been applied in spite of the failure.
pub fn leaves_open(failure: Failure<'_>) -> bool {
    again(Repeat::Safe, failure) && !again(Repeat::Unsafe, failure)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answered(status: u16, code: &str) -> Failure<'_> {
        Failure::Answered { status, code }
    }

    #[test]
    fn a_request_that_was_not_sent_is_retried() {
        assert!(again(Repeat::Safe, Failure::NotSent));
        assert!(again(Repeat::Unsafe, Failure::NotSent));
    }

    #[test]
    fn a_write_without_a_key_is_not_retried_when_its_outcome_is_unknown() {
        let proxy = [500, 502, 503, 504, 524].map(|status| answered(status, PROXY_ERROR_CODE));
        for failure in [Failure::Lost, answered(503, code::OUTCOME_UNKNOWN)].into_iter().chain(proxy) {
            assert!(!again(Repeat::Unsafe, failure), "{failure:?}");
            assert!(again(Repeat::Safe, failure), "{failure:?}");
            assert!(leaves_open(failure), "{failure:?}");
        }
        for failure in [Failure::NotSent, answered(503, code::NO_QUORUM), answered(429, ""), answered(409, "")] {
            assert!(!leaves_open(failure), "{failure:?}");
        }
    }

    #[test]
    fn a_request_refused_for_lack_of_a_quorum_is_retried() {
        for failure in [answered(503, code::NO_QUORUM), answered(503, code::STOPPING), answered(429, "")] {
            assert!(again(Repeat::Unsafe, failure), "{failure:?}");
        }
    }

    #[test]
    fn client_errors_are_final() {
        for status in [400, 401, 403, 404, 409, 412, 422, 425, 500] {
            assert!(!again(Repeat::Safe, answered(status, code::SOLD_OUT)), "{status}");
        }
    }

    #[test]
    fn backoff_doubles_up_to_its_limit_with_jitter() {
        let policy = Policy::default();
        for (next, limit_ms) in [(1, 100), (2, 200), (3, 400), (6, 2_000), (40, 2_000)] {
            let pauses: Vec<u128> = (0..64).map(|_| policy.pause(next).as_millis()).collect();
            assert!(pauses.iter().all(|pause| (limit_ms / 2..=limit_ms).contains(pause)), "{next}: {pauses:?}");
            assert!(pauses.iter().any(|pause| pause != &pauses[0]), "{next}: {pauses:?}");
        }
    }
}
