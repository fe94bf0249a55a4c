//! Credentials when the time is set back.

use super::table::DueAccount;
use super::{Account, Session, SignInMethods, SigningKey, Totp, table};
use crate::foundation::transaction::{self, Tx};
use crate::storage::keys;
use crate::values::time::Rewind;
use crate::{Entry, FatalError};

/// Moves sessions, second factors, former addresses and signing keys, so that none lasts longer or counts as newer than it is.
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
        let before = methods.clone();
        // Otherwise every new challenge and code would count as used.
        for passkey in &mut methods.passkeys {
            passkey.added_at = rewind.past(passkey.added_at);
            passkey.challenged_at = passkey.challenged_at.min(rewind.to);
        }
        if let Some(totp) = &mut methods.totp {
            totp.last_step = totp.last_step.min(rewind.to.0 / Totp::STEP_MS);
        }
        if methods != before {
            tx.put(row, &methods);
        }
    })?;
    transaction::visit_rows(tx, keys::ACCOUNT, "an account", |tx, row, mut account: Account| {
        let mailed_at = account.password_mailed_at.map(|at| rewind.past(at));
        if mailed_at == account.password_mailed_at && account.former_email.is_none() {
            return;
        }
        account.password_mailed_at = mailed_at;
        // A closed account's place in the index is that of its deletion.
        if let Some(former) = account.former_email.as_mut().filter(|_| account.closed_at.is_none()) {
            table::delete_due(tx, former.until, account.id);
            former.until = rewind.deadline(former.until);
            table::put_due(tx, DueAccount { at: former.until, id: account.id, after: None });
        }
        tx.put(row, &account);
    })?;
    for key in table::signing_keys(tx)? {
        let added_at = key.added_at.map(|at| rewind.past(at));
        let key = SigningKey { added_at, retires_at: key.retires_at.map(|at| rewind.deadline(at)), ..key };
        tx.put(table::signing_key_key(&key.id), &key);
    }
    Ok(())
}
