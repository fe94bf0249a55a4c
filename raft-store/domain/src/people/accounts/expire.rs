use super::{Event, SigningKey, table};
use crate::foundation::transaction::Tx;
use crate::{Entry, FatalError, SessionId, Timestamp, View};

/// Deletes an expired session. If it was refreshed in the meantime, its next expiry is scheduled instead.
pub(crate) fn expire_session(tx: &mut Tx, entry: &Entry, id: SessionId) -> Result<(), FatalError> {
    let Some(session) = table::session(tx, id)? else { return Ok(()) };
    if session.expires_at > entry.now {
        table::schedule_expiry(tx, entry, &session);
    } else {
        table::delete_session(tx, &session);
    }
    Ok(())
}

/// Whether a signing key has expired by `now`: all tokens that it signed have expired.
pub(crate) fn any_signing_key_expired(view: &dyn View, now: Timestamp) -> Result<bool, FatalError> {
    Ok(table::signing_keys(view)?.iter().any(|key| is_expired(key, now)))
}

/// Deletes at most `limit` expired signing keys and returns how many. Emits `SigningKeyRetired`.
pub(crate) fn delete_expired_signing_keys(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    let keys = table::signing_keys(tx)?.into_iter().filter(|key| is_expired(key, entry.now)).take(limit);
    let mut deleted = 0;
    for SigningKey { id, .. } in keys {
        tx.delete(table::signing_key_key(&id));
        tx.emit(Event::SigningKeyRetired { key_id: id });
        deleted += 1;
    }
    Ok(deleted)
}

fn is_expired(key: &SigningKey, now: Timestamp) -> bool {
    key.retires_at.is_some_and(|at| at <= now)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::accounts::{Command, Refresh, Role, SignIn, session};

    #[test]
    fn expired_session_is_deleted_and_a_refreshed_one_is_kept() {
        let mut machine = Machine::default();
        let opened = account(1, Role::Buyer);
        let account_id = opened.account_id;
        machine.run(Command::Register(opened)).expect("the address is free");
        for n in 1..=3 {
            let (session_id, refresh_hash, session_epoch, device) = (SessionId::from_u128(n), [1; 32], None, None);
            let sign_in = SignIn { session_id, account_id, refresh_hash, lifetime_ms: 1_000, session_epoch, device };
            machine.run(Command::SignIn(sign_in)).expect("the account exists");
        }
        machine.now.0 += 500;
        let (session_id, presented_hash, next_hash) = (SessionId::from_u128(2), [1; 32], [2; 32]);
        let refresh = Refresh { session_id, presented_hash, next_hash, lifetime_ms: 1_000 };
        machine.run(Command::Refresh(refresh)).expect("it has not expired");
        machine.now.0 += 500;
        let open = |machine: &Machine| {
            [1, 2, 3].map(|n| {
                session(&machine.view, SessionId::from_u128(n)).expect("in-memory reads do not fail").is_some()
            })
        };
        let mut left = Vec::new();
        while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(1);
            left.push(open(&machine));
        }
        assert_eq!(left, [[false, true, true], [false, true, true], [false, true, false]]);
        machine.now.0 += 500;
        machine.tick();
        assert_eq!(open(&machine), [false; 3]);
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
    }
}
