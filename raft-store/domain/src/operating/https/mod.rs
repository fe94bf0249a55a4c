//! The certificate of the public ports, and the progress of ordering the next one from a CA.
//!
//! The leader records each step, so that any node can answer the CA's challenge and the next leader can go on:
//!
//! ```text
//!  Begin ──► Ordered ──► Issued
//!    ▲  └───────┴──────► Failed ──┐
//!    └──────── after a pause ─────┘
//! ```
//!
//! A certificate has one name, and one order runs at a time. Since state version 6 those of other names are kept.
//!
//! Private keys are here as ciphertext only, like addresses.

mod earlier;
mod messages;
#[cfg(test)]
mod tests;
mod types;

pub use messages::{Command, Record, Rejection, Renew, Reply, Revoke, Step};
pub use types::{Account, Cause, Certificate, Earlier, Failure, Order, SealedKey, State, TEXT_MAX, Target};

use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::write_buffer::{RowKey, WriteBuffer};
use crate::storage::{codec, rows};
use crate::values::time::Rewind;
use crate::{ApplyError, Entry, FatalError, Feature, Timestamp, View};

fn row_key() -> Vec<u8> {
    key(keys::HTTPS, &[])
}

/// The state; empty if no certificate was ever ordered.
pub fn state(view: &dyn View) -> Result<State, FatalError> {
    Ok(rows::read_row(view, &row_key(), "the state of the public certificate")?.unwrap_or_default())
}

/// Rejects, in this order: `BadField`, `OutOfOrder`.
pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    ensure(Feature::Https.is_active(tx)?, Rejection::BadField)?;
    let keeps_earlier = Feature::SeveralCertificates.is_active(tx)?;
    let mut state = state(tx)?;
    match command {
        Command::Renew(Renew {}) => {
            state.is_requested = true;
            if keeps_earlier {
                earlier::request_retries(&mut state);
            }
        }
        Command::Revoke(Revoke {}) => {
            ensure(keeps_earlier, Rejection::BadField)?;
            earlier::expose(&mut state);
            // The next step of an attempt that is under way is then rejected, since it has the exposed keys.
            state.revision += 1;
        }
        Command::Record(Record { revision, step }) => {
            ensure(step.is_within_limits(), Rejection::BadField)?;
            ensure(revision == state.revision, Rejection::OutOfOrder)?;
            if keeps_earlier {
                earlier::make_room(&mut state, &step, entry.now);
            }
            state = take_step(state, step, entry.now).ok_or(Rejection::OutOfOrder)?;
            state.revision += 1;
        }
    }
    tx.put(row_key(), &state);
    Ok(Reply::Recorded)
}

/// `None` if the step cannot follow the last one.
fn take_step(mut state: State, step: Step, now: Timestamp) -> Option<State> {
    match step {
        Step::Begin { target, account_key, key } => {
            state.account = Some(Account { directory: target.directory.clone(), key: account_key });
            // The CA may have issued a certificate for the key of an unfinished order.
            let unfinished = state.order.take().filter(|order| order.target == target && order.key == key);
            let order = unfinished.unwrap_or(Order { target, key, url: None, answer: None, is_running: true });
            state.order = Some(Order { is_running: true, ..order });
            state.is_requested = false;
        }
        Step::Ordered { url, answer } => {
            let order = state.order.take().filter(|order| order.is_running)?;
            state.order = Some(Order { url: Some(url), answer, ..order });
        }
        Step::Issued { chain, key, not_before, not_after } => {
            let target = state.order.take().filter(|order| order.is_running)?.target;
            let certificate =
                Certificate { target, chain, key, not_before, not_after, issued_at: now, advised: None, exposed: None };
            state = State { certificate: Some(certificate), failure: None, is_requested: false, ..state };
        }
        Step::Failed { cause, detail, retry_after_ms } => {
            let order = state.order.take().filter(|order| order.is_running)?;
            let earlier = state.failure_of(&order.target).map_or(0, |failure| failure.count);
            let (target, count) = (order.target.clone(), earlier.saturating_add(1));
            state.failure =
                Some(Failure { target, at: now, count, cause, detail, retry_after_ms, retry_requested: None });
            if matches!(cause, Cause::Unavailable | Cause::RateLimit) {
                state.order = Some(Order { is_running: false, ..order });
            } else if cause == Cause::Account {
                state.account = None;
            }
        }
        Step::Advised { renew_at, position } => {
            earlier::certificates(&mut state).nth(position.unwrap_or(0) as usize)?.advised = Some(renew_at);
        }
        Step::Revoked { position } => earlier::remove_exposed(&mut state, position as usize)?,
        Step::Deactivated { position } => {
            state.earlier.accounts.get(position as usize)?;
            state.earlier.accounts.remove(position as usize);
        }
    }
    Some(state)
}

/// Makes every certificate due at once, with a new key. Each is served until then, so that the shop also opens while
/// the CA is down. Nothing is marked as exposed, or a rehearsal of a restore would revoke the real shop's certificates.
pub(crate) fn renew_for_restore(view: &dyn View, writes: &mut WriteBuffer) -> Result<(), FatalError> {
    let mut state = state(view)?;
    if state == State::default() {
        return Ok(());
    }
    for certificate in earlier::certificates(&mut state) {
        certificate.advised = Some(Timestamp(0));
        // Advice is not followed for a certificate that was just issued.
        certificate.issued_at = Timestamp(0);
    }
    state.is_requested = true;
    state.order = None;
    state.failure = None;
    state.earlier.failures.clear();
    writes.put(RowKey::new(&row_key()), codec::encode(&state));
    Ok(())
}

/// Keeps the next order from waiting until the time that was wrong has come.
pub(crate) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    let before = state(tx)?;
    let mut state = before.clone();
    for certificate in earlier::certificates(&mut state) {
        certificate.issued_at = rewind.past(certificate.issued_at);
    }
    for failure in earlier::failures(&mut state) {
        failure.at = rewind.past(failure.at);
    }
    if state != before {
        tx.put(row_key(), &state);
    }
    Ok(())
}
