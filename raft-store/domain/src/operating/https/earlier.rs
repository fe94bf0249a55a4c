//! The upkeep of the lists in [`Earlier`].

use super::{Certificate, Earlier, Failure, State, Step, Target};
use crate::Timestamp;

pub(super) fn certificates(state: &mut State) -> impl Iterator<Item = &mut Certificate> {
    state.certificate.iter_mut().chain(&mut state.earlier.certificates)
}

pub(super) fn failures(state: &mut State) -> impl Iterator<Item = &mut Failure> {
    state.failure.iter_mut().chain(&mut state.earlier.failures)
}

/// Moves what the step is about to overwrite into the lists.
pub(super) fn make_room(state: &mut State, step: &Step, now: Timestamp) {
    let Some(target) = state.order.as_ref().map(|order| order.target.clone()) else { return };
    if matches!(step, Step::Issued { .. } | Step::Failed { .. }) {
        select_failure(state, &target);
    }
    if matches!(step, Step::Issued { .. }) {
        keep_certificate(state, now);
    }
}

/// Makes `state.failure` that of the target, or none.
fn select_failure(state: &mut State, target: &Target) {
    let failures = &mut state.earlier.failures;
    if let Some(last) = state.failure.take() {
        failures.insert(0, last);
    }
    let position = failures.iter().position(|failure| failure.target == *target);
    state.failure = position.map(|position| failures.remove(position));
    failures.truncate(Earlier::MAX);
}

fn keep_certificate(state: &mut State, now: Timestamp) {
    let kept = &mut state.earlier.certificates;
    if let Some(newest) = state.certificate.take() {
        kept.insert(0, newest);
    }
    kept.retain(|certificate| certificate.not_after > now);
    if kept.len() > Earlier::MAX {
        // A series of renewals must not displace the only certificate of a name, or one that is yet to be revoked.
        let is_spare = |position: &usize| {
            let certificate = &kept[*position];
            !certificate.is_exposed() && kept[..*position].iter().any(|newer| newer.target == certificate.target)
        };
        let dropped = (0..kept.len()).rfind(is_spare).unwrap_or(Earlier::MAX);
        kept.remove(dropped);
    }
}

/// Ends the pause after each failure.
pub(super) fn request_retries(state: &mut State) {
    for failure in failures(state) {
        failure.retry_requested = Some(true);
    }
}

/// Takes the keys of the account and the order out of use. Certificates stay in use until they are replaced.
pub(super) fn expose(state: &mut State) {
    for certificate in certificates(state) {
        certificate.exposed = Some(true);
    }
    if let Some(account) = state.account.take() {
        state.earlier.accounts.insert(0, account);
        state.earlier.accounts.truncate(Earlier::MAX);
    }
    state.order = None;
    request_retries(state);
}

/// `None` if there is no exposed certificate at this position.
pub(super) fn remove_exposed(state: &mut State, position: usize) -> Option<()> {
    state.certificates().nth(position).filter(|certificate| certificate.is_exposed())?;
    let mut all: Vec<Certificate> = state.certificates().cloned().collect();
    all.remove(position);
    let mut left = all.into_iter();
    state.certificate = left.next();
    state.earlier.certificates = left.collect();
    Some(())
}
