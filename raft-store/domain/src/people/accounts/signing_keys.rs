//! The keys that sign access tokens: adding, rotating and revoking them.

use super::{
    AddSigningKey, Event, Rejection, Reply, RevokeSigningKey, RotateSigningKey, SIGNING_KEYS_MAX, SigningKey, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

/// Activates another signing key. The previous one verifies its tokens until they have expired.
///
/// Rejects: `TooManyKeys`. Emits `SigningKeyAdded`. The reply has the active key: nothing changes if the key exists
/// already, or if the active key is not the expected one.
pub(super) fn rotate_signing_key(tx: &mut Tx, entry: &Entry, command: RotateSigningKey) -> Result<Reply, ApplyError> {
    let keys = table::signing_keys(tx)?;
    if let Some(signer) = keys.iter().find(|key| key.signs()) {
        let is_current = command.expected_signer.as_ref().is_none_or(|expected| *expected == signer.id);
        if !is_current || keys.iter().any(|key| key.id == command.key.id) {
            return Ok(Reply::SigningKey(signer.clone()));
        }
    }
    ensure(keys.len() < SIGNING_KEYS_MAX, Rejection::TooManyKeys)?;
    // No rejections from here on.
    for old in keys.into_iter().filter(SigningKey::signs) {
        let old = SigningKey { retires_at: Some(entry.now.after_ms(command.old_valid_for_ms)), ..old };
        tx.put(table::signing_key_key(&old.id), &old);
    }
    Ok(Reply::SigningKey(activate_signing_key(tx, entry, command.key)))
}

/// Stores a key as the active one and notifies every node.
pub(super) fn activate_signing_key(tx: &mut Tx, entry: &Entry, key: SigningKey) -> SigningKey {
    let key = SigningKey { added_at: Some(entry.now), retires_at: None, ..key };
    tx.put(table::signing_key_key(&key.id), &key);
    tx.emit(Event::SigningKeyAdded { key_id: key.id.clone(), added_at: entry.now });
    key
}

/// Adds the first signing key. Several nodes may propose one when a cluster starts: the first in the log wins.
pub(super) fn add_signing_key(tx: &mut Tx, entry: &Entry, command: AddSigningKey) -> Result<Reply, ApplyError> {
    if let Some(signer) = table::signer(tx)? {
        return Ok(Reply::SigningKey(signer));
    }
    Ok(Reply::SigningKey(activate_signing_key(tx, entry, command.key)))
}

/// Deletes a key at once. If it is the active one, its replacement becomes active.
///
/// Rejects: `KeyNotFound`. Emits `SigningKeyAdded` if the active key changes, and `SigningKeyRevoked`, which makes
/// every node drop its cached tokens. The reply has the active key.
pub(super) fn revoke_signing_key(tx: &mut Tx, entry: &Entry, command: RevokeSigningKey) -> Result<Reply, ApplyError> {
    let keys = table::signing_keys(tx)?;
    let revoked = keys.iter().find(|key| key.id == command.key_id).ok_or(Rejection::KeyNotFound)?;
    let other_signer = keys.iter().find(|key| key.signs() && key.id != revoked.id);
    tx.delete(table::signing_key_key(&revoked.id));
    let signer = match other_signer {
        Some(signer) => signer.clone(),
        None => activate_signing_key(tx, entry, command.replacement),
    };
    tx.emit(Event::SigningKeyRevoked { key_id: command.key_id });
    Ok(Reply::SigningKey(signer))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Reply as AnyReply;
    use crate::foundation::commands;
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::{Machine, signing_key};
    use crate::people::accounts::{Command, signer, signing_keys};

    fn rotate(key: &str, expected_signer: Option<&str>) -> Command {
        let (key, expected_signer) = (signing_key(key), expected_signer.map(str::to_owned));
        Command::RotateSigningKey(RotateSigningKey { key, old_valid_for_ms: 1_000, expected_signer })
    }

    fn active_key_id(result: Result<AnyReply, commands::Rejection>) -> String {
        match result {
            Ok(AnyReply::Accounts(Reply::SigningKey(key))) => key.id,
            other => panic!("no key: {other:?}"),
        }
    }

    fn valid_keys(machine: &Machine) -> Vec<String> {
        let keys = signing_keys(&machine.view).expect("in-memory reads do not fail");
        keys.into_iter().map(|key| key.id).collect()
    }

    #[test]
    fn old_key_verifies_until_its_tokens_have_expired() {
        let mut machine = Machine::default();
        machine.run(Command::AddSigningKey(AddSigningKey { key: signing_key("b") })).expect("it is the first key");
        assert_eq!(active_key_id(machine.run(rotate("a", Some("b")))), "a");
        assert_eq!(valid_keys(&machine), ["a", "b"]);
        machine.now.0 += 999;
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
        machine.now.0 += 1;
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(true));
        machine.tick();
        assert_eq!((valid_keys(&machine), machine.event_count("SigningKeyRetired")), (vec!["a".to_owned()], 1));
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
    }

    #[test]
    fn concurrent_rotations_rotate_once() {
        let mut machine = Machine::default();
        assert_eq!(active_key_id(machine.run(rotate("a", None))), "a", "it is the first");
        assert_eq!(active_key_id(machine.run(rotate("b", Some("a")))), "b");
        assert_eq!(active_key_id(machine.run(rotate("c", Some("a")))), "b");
        assert_eq!(active_key_id(machine.run(rotate("a", None))), "b", "a key becomes active only once");
        assert_eq!(valid_keys(&machine), ["a", "b"]);
    }

    #[test]
    fn number_of_keys_is_limited_and_one_is_always_active() {
        let mut machine = Machine::default();
        for n in 0..SIGNING_KEYS_MAX {
            machine.run(rotate(&format!("key {n:02}"), None)).expect("the limit is not reached");
        }
        assert_eq!(machine.run(rotate("one more", None)), Err(Rejection::TooManyKeys.into()));
        let signer = signer(&machine.view).expect("in-memory reads do not fail").map(|key| key.id);
        assert_eq!(signer, Some(format!("key {:02}", SIGNING_KEYS_MAX - 1)));
        machine.now.0 += 1_000;
        machine.tick();
        machine.run(rotate("one more", None)).expect("the limit is not reached any more");
    }

    #[test]
    fn newly_active_key_never_has_an_expiry() {
        let mut machine = Machine::default();
        let key = SigningKey { retires_at: Some(machine.now), added_at: None, ..signing_key("a") };
        let rotate = RotateSigningKey { key, old_valid_for_ms: 1_000, expected_signer: None };
        assert_eq!(active_key_id(machine.run(Command::RotateSigningKey(rotate))), "a");
        let signer = signer(&machine.view).expect("in-memory reads do not fail").expect("it signs");
        assert_eq!((signer.retires_at, signer.added_at), (None, Some(machine.now)));
    }

    fn revoke(machine: &mut Machine, key_id: &str, replacement: &str) -> Result<crate::Reply, crate::Rejection> {
        let (key_id, replacement) = (key_id.to_owned(), signing_key(replacement));
        machine.run(Command::RevokeSigningKey(RevokeSigningKey { key_id, replacement }))
    }

    fn keys_with_state(machine: &Machine) -> Vec<(String, bool)> {
        let keys = signing_keys(&machine.view).expect("in-memory reads do not fail");
        keys.into_iter().map(|key| (key.id.clone(), key.signs())).collect()
    }

    #[test]
    fn revoked_key_is_deleted_at_once_and_replaced() {
        let mut machine = Machine::default();
        machine.run(Command::AddSigningKey(AddSigningKey { key: signing_key("a") })).expect("it is the first key");
        revoke(&mut machine, "a", "b").expect("it exists");
        assert_eq!(keys_with_state(&machine), [("b".to_owned(), true)]);
        assert_eq!(revoke(&mut machine, "a", "c"), Err(Rejection::KeyNotFound.into()));
        let key = signing_key("c");
        let rotate = RotateSigningKey { key, old_valid_for_ms: 1_000, expected_signer: None };
        machine.run(Command::RotateSigningKey(rotate)).expect("the limit is not reached");
        revoke(&mut machine, "b", "d").expect("it exists");
        assert_eq!(
            keys_with_state(&machine),
            [("c".to_owned(), true)],
            "a key that only verifies needs no replacement"
        );
        assert_eq!(machine.event_count("SigningKeyRevoked"), 2);
    }
}
