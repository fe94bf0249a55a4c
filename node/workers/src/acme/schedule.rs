//! When a certificate is ordered. It depends on the state alone, so restarts and new leaders do not change it.

use livedrop_domain::operating::https::{Cause, Certificate, Failure, State, Target};
use livedrop_domain::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};

const AT_ONCE: Timestamp = Timestamp(0);
/// Certificates with a shorter lifetime are renewed after half of it, as Let's Encrypt recommends.
const SHORT_LIFETIME_MS: u64 = 10 * DAY_MS;
/// Let's Encrypt allows five failed validations an hour, and restores one every twelve minutes.
const SUSTAINED_PAUSE_MIN_MS: u64 = 15 * MINUTE_MS;

/// When the next attempt is due. `has_key` is whether the private key of the target's certificate can be read.
pub fn next_attempt(state: &State, target: &Target, has_key: bool) -> Timestamp {
    if state.order_of(target).is_some_and(|order| order.is_running) {
        return AT_ONCE;
    }
    let certificate = state.certificate_of(target).filter(|_| has_key);
    let is_requested = state.is_requested || certificate.is_some_and(Certificate::is_exposed);
    match (state.failure_of(target), certificate) {
        // Not even an operator overrules the CA.
        (Some(failure), _) if state.is_requested || failure.retry_requested.is_some() => {
            failure.at.after_ms(failure.retry_after_ms)
        }
        (Some(failure), _) => failure.at.after_ms(pause_ms(failure, certificate).max(failure.retry_after_ms)),
        (None, Some(certificate)) if !is_requested => renewal(certificate),
        (None, _) => AT_ONCE,
    }
}

/// With a third of the lifetime left, or when the CA advises if that is earlier.
fn renewal(certificate: &Certificate) -> Timestamp {
    let lifetime_ms = certificate.not_after.since_ms(certificate.not_before);
    let age_ms = if lifetime_ms < SHORT_LIFETIME_MS { lifetime_ms / 2 } else { lifetime_ms / 3 * 2 };
    // A wrong clock, or a CA that finds each new certificate due, must not cause a series of orders.
    let regular = certificate.not_before.after_ms(age_ms).max(certificate.issued_at.after_ms(lifetime_ms / 4));
    certificate.advised.map_or(regular, |advised| advised.max(certificate.issued_at.after_ms(HOUR_MS)).min(regular))
}

/// 1, 4, 16, 64 minutes and so on, up to a day: Let's Encrypt pauses an account that keeps failing more often.
fn pause_ms(failure: &Failure, certificate: Option<&Certificate>) -> u64 {
    let growing = MINUTE_MS.saturating_mul(4_u64.saturating_pow(failure.count.saturating_sub(1)));
    // A CA that is down counts nothing.
    let longest = if failure.cause == Cause::Unavailable { HOUR_MS } else { DAY_MS };
    let left_ms = certificate.map(|it| it.not_after.since_ms(failure.at)).filter(|left_ms| *left_ms > 0);
    let before_expiry = left_ms.map_or(u64::MAX, |left_ms| (left_ms / 2).max(SUSTAINED_PAUSE_MIN_MS));
    growing.min(longest).min(before_expiry)
}

#[cfg(test)]
mod tests {
    use livedrop_domain::operating::https::{Order, SealedKey};

    use super::*;

    const START: Timestamp = Timestamp(1_000 * DAY_MS);

    fn target() -> Target {
        Target { domain: "shop.example".to_owned(), directory: "https://ca.example".to_owned() }
    }

    fn key() -> SealedKey {
        SealedKey { day: 0, key_id: [0; 8], sealed: Vec::new() }
    }

    fn certificate(days: u64) -> Certificate {
        Certificate {
            target: target(),
            chain: String::new(),
            key: key(),
            not_before: START,
            not_after: START.after_ms(days * DAY_MS),
            issued_at: START,
            advised: None,
            exposed: None,
        }
    }

    fn with(certificate: Certificate) -> State {
        State { certificate: Some(certificate), ..State::default() }
    }

    fn failure(cause: Cause, count: u32, at: Timestamp) -> Failure {
        Failure { target: target(), at, count, cause, detail: String::new(), retry_after_ms: 0, retry_requested: None }
    }

    fn due_ms(state: &State) -> u64 {
        next_attempt(state, &target(), true).since_ms(START)
    }

    #[test]
    fn a_certificate_is_renewed_by_its_lifetime_or_earlier_advice() {
        let advised = |days: u64| Certificate { advised: Some(START.after_ms(days * DAY_MS)), ..certificate(90) };
        for (certificate, expected) in [
            (certificate(90), 60 * DAY_MS),
            (certificate(45), 30 * DAY_MS),
            (certificate(6), 3 * DAY_MS),
            (advised(10), 10 * DAY_MS),
            (advised(89), 60 * DAY_MS),
            (advised(0), HOUR_MS),
            (Certificate { issued_at: START.after_ms(100 * DAY_MS), ..certificate(40) }, 110 * DAY_MS),
        ] {
            assert_eq!(due_ms(&with(certificate.clone())), expected, "{certificate:?}");
        }
    }

    #[test]
    fn an_order_is_due_at_once_for_another_target_a_lost_key_a_request_and_a_new_leader() {
        let state = State { failure: Some(failure(Cause::Dns, 9, START)), ..with(certificate(90)) };
        let other_domain = Target { domain: "other.example".to_owned(), ..target() };
        let other_ca = Target { directory: "https://other.example".to_owned(), ..target() };
        for other in [other_domain, other_ca] {
            assert_eq!(next_attempt(&state, &other, true), AT_ONCE);
        }
        assert_eq!(next_attempt(&State::default(), &target(), false), AT_ONCE);
        assert_eq!(next_attempt(&with(certificate(90)), &target(), false), AT_ONCE);
        assert_eq!(due_ms(&State { is_requested: true, ..with(certificate(90)) }), 0);
        assert_eq!(due_ms(&State { is_requested: true, ..state.clone() }), 0);
        for (is_running, expected) in [(true, 0), (false, DAY_MS)] {
            let order = Some(Order { target: target(), key: key(), url: None, answer: None, is_running });
            assert_eq!(due_ms(&State { order, ..state.clone() }), expected);
        }
    }

    #[test]
    fn pauses_grow_and_never_undercut_the_cas() {
        let minutes = |cause, count| pause_ms(&failure(cause, count, START), None) / MINUTE_MS;
        assert_eq!([1, 2, 3, 4, 7, u32::MAX].map(|count| minutes(Cause::Dns, count)), [1, 4, 16, 64, 1_440, 1_440]);
        assert_eq!([1, 3, 4, 99].map(|count| minutes(Cause::Unavailable, count)), [1, 16, 60, 60]);
        for is_requested in [false, true] {
            let failure = Some(Failure { retry_after_ms: 34 * HOUR_MS, ..failure(Cause::RateLimit, 1, START) });
            assert_eq!(due_ms(&State { failure, is_requested, ..State::default() }), 34 * HOUR_MS);
        }
    }

    /// Let's Encrypt's two token buckets: 5 failures with one more every 12 minutes, and 1,152 with one more a day.
    #[test]
    fn years_of_failed_validations_stay_within_the_limits_and_go_on_until_the_expiry() {
        for first in [None, Some(certificate(1)), Some(certificate(90))] {
            let mut state = State { certificate: first.clone(), ..State::default() };
            let mut times = Vec::new();
            for count in 1..=3_000 {
                let at = next_attempt(&state, &target(), true).max(START);
                state.failure = Some(failure(Cause::Connection, count, at));
                times.push(at);
            }
            for (burst, refill_ms) in [(5, 12 * MINUTE_MS), (1_152, DAY_MS)] {
                let mut full_at = START;
                for at in &times {
                    full_at = full_at.max(*at).after_ms(refill_ms);
                    assert!(full_at.since_ms(*at) <= burst * refill_ms, "{at:?} with {first:?}");
                }
            }
            if let Some(Certificate { not_after, .. }) = first {
                assert!(times.iter().any(|at| (1..=HOUR_MS).contains(&not_after.since_ms(*at))));
            }
        }
    }
}
