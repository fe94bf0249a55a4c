//! Credentials when the time is set back.

use super::{Session, SignInMethods, SigningKey, table};
use crate::time::Rewind;
use crate::transaction::{self, Tx};
use crate::{Entry, FatalError, keys};

/// Moves sessions, passkeys and signing keys, so that none lasts longer or counts as newer than it is.
pub(crate) fn rewind(tx: &mut Tx, entry: &Entry, rewind: Rewind) -> Result<(), FatalError> {
    transaction::visit_rows(tx, keys::SESSION, "a session", |tx, row, mut session: Session| {
        if session.opened_at > rewind.to {
            session.opened_at = rewind.past(session.opened_at);
            session.expires_at = rewind.deadline(session.expires_at);
            tx.put(row, &session);
            table::schedule_expiry(tx, entry, &session);
        }
    })?;
    transaction::visit_rows(tx, keys::SIGN_IN_METHODS, "sign-in methods", |tx, row, mut methods: SignInMethods| {
        if methods.passkeys.iter().any(|passkey| passkey.added_at > rewind.to) {
            methods.passkeys.iter_mut().for_each(|passkey| passkey.added_at = rewind.past(passkey.added_at));
            tx.put(row, &methods);
        }
    })?;
    for key in table::signing_keys(tx)? {
        let added_at = key.added_at.map(|at| rewind.past(at));
        let key = SigningKey { added_at, retires_at: key.retires_at.map(|at| rewind.deadline(at)), ..key };
        tx.put(table::signing_key_key(&key.id), &key);
    }
    Ok(())
}
