//! Exactly one signing key is active, if there are any, and the audit trail is complete. Nothing is left of closed accounts
//! but their rows, sessions are listed for their accounts, and no account asks for a second factor that it lacks.

use std::collections::{BTreeMap, BTreeSet};

use super::Violation;
use crate::notifying::notifications;
use crate::operating::audit;
use crate::people::accounts;
use crate::people::accounts::SigningKey;
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::{AccountId, FatalError, Timestamp, View};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let keys = accounts::signing_keys(view)?;
    let signers = keys.iter().filter(|key| SigningKey::signs(key)).count();
    if !keys.is_empty() && signers != 1 {
        return Err(Violation::ActiveSigningKeys { keys: keys.len(), signers });
    }
    let records = audit::after(view, 0, usize::MAX)?;
    let (newest, head) = (audit::verify(audit::chain_start(&records), &records)?, audit::head(view)?);
    if newest != head {
        return Err(Violation::AuditHead { newest: newest.number, head: head.number });
    }
    check_accounts(view)?;
    check_sessions(view)
}

/// An account is due while it has a former address, and until all is deleted that it left. An open one that asks for a
/// second factor has one.
fn check_accounts(view: &dyn View) -> Result<(), Violation> {
    let mut due: BTreeMap<AccountId, Timestamp> =
        accounts::all_due(view)?.into_iter().map(|due| (due.id, due.at)).collect();
    let with_address: BTreeSet<_> = accounts::all_addresses(view)?.into_iter().collect();
    for account in accounts::list(view, None, usize::MAX)? {
        let (id, due_at) = (account.id, due.remove(&account.id));
        let until = account.former_email.as_ref().map(|former| former.until);
        let what = match account.closed_at {
            None if account.disabled_at.is_none() && accounts::is_marked_disabled(view, id)? => {
                "is marked as disabled and is not"
            }
            None if due_at != until => "is not due when its former address ends",
            None if account.second_factor.is_some() && accounts::sign_in_methods(view, id)?.is_empty() => {
                "asks for a second factor that it does not have"
            }
            None if account.is_guest() && opens_without_mail(view, &account)? => "is a guest with a way in of its own",
            None if account.is_guest() && accounts::guest_id(id) != id => "is a guest, but its id does not say so",
            None if !is_found_by_external_id(view, &account)? => "is not found by its external id",
            None => continue,
            Some(_) if account.external_id.is_some() => "is closed and has an external id",
            Some(_) if !account.email.is_empty() || until.is_some() => "is closed and has an address",
            Some(_) if with_address.contains(&id) => "is closed, but an address leads to it",
            Some(at) if due_at.is_none() && has_rows(view, id, at)? => "is closed, and not all was deleted",
            Some(at) if due_at.is_some_and(|due_at| due_at != at) => "is not due since it was closed",
            Some(_) => continue,
        };
        return Err(Violation::Account { account: id, what });
    }
    match due.pop_first() {
        Some((account, _)) => Err(Violation::Account { account, what: "is due but does not exist" }),
        None => Ok(()),
    }
}

fn is_found_by_external_id(view: &dyn View, account: &accounts::Account) -> Result<bool, FatalError> {
    let Some(external_id) = &account.external_id else { return Ok(true) };
    Ok(accounts::by_external_id(view, external_id)?.is_some_and(|found| found.id == account.id))
}

fn opens_without_mail(view: &dyn View, account: &accounts::Account) -> Result<bool, FatalError> {
    let has_keys = !accounts::api_keys(view, account.id)?.is_empty();
    Ok(has_keys || !account.password_hash.is_empty() || !accounts::sign_in_methods(view, account.id)?.is_empty())
}

/// Whether there are rows that end with their account, or notifications from before it was closed.
fn has_rows(view: &dyn View, id: AccountId, closed_at: Timestamp) -> Result<bool, FatalError> {
    for prefix in keys::OF_ACCOUNT {
        let own = keys::of_id(prefix, id.bytes());
        if !view.scan(&own, &keys::prefix_end(&own), ScanOrder::Forward, 1)?.is_empty() {
            return Ok(true);
        }
    }
    Ok(!notifications::list_until(view, id, closed_at, 1)?.is_empty())
}

fn check_sessions(view: &dyn View) -> Result<(), Violation> {
    let listed: BTreeSet<_> = accounts::all_listed_sessions(view)?.into_iter().collect();
    let sessions = accounts::sessions_after(view, None, usize::MAX)?.into_iter();
    let to_list = sessions.filter(|session| session.device.is_some());
    let expected: BTreeSet<_> = to_list.map(|session| (session.account_id, session.id)).collect();
    if let Some((account, _)) = listed.symmetric_difference(&expected).next() {
        return Err(Violation::Account { account: *account, what: "does not list its sessions" });
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::SessionId;
    use crate::machine::state_machine::testing::{Machine, account, signing_key};
    use crate::people::accounts::{
        AddSigningKey, ChangeEmail, Close, Command, Disable, Enable, Role, SetSecondFactor, SignIn, Totp,
    };
    use crate::storage::codec;

    fn machine() -> Machine {
        let mut machine = Machine::default();
        machine.run(Command::Register(account(1, Role::Buyer))).expect("the address is free");
        machine.run(Command::AddSigningKey(AddSigningKey { key: signing_key("a") })).expect("it is the first");
        machine
    }

    #[test]
    fn zero_or_two_active_signing_keys_are_detected() {
        let mut machine = machine();
        let key = |id: &str, retires_at| SigningKey { retires_at, ..signing_key(id) };
        let row = |id: &str| keys::key(keys::SIGNING_KEY, &[id.as_bytes()]);
        machine.view.0.insert(row("b"), codec::encode(&key("b", None)));
        assert!(matches!(check(&machine.view), Err(Violation::ActiveSigningKeys { keys: 2, signers: 2 })));
        machine.view.0.insert(row("b"), codec::encode(&key("b", Some(Timestamp(1)))));
        check(&machine.view).expect("one key is active");
        machine.view.0.remove(&row("a"));
        assert!(matches!(check(&machine.view), Err(Violation::ActiveSigningKeys { keys: 1, signers: 0 })));
    }

    #[test]
    fn missing_audit_record_is_detected_even_the_last() {
        for number in [1_u64, 2] {
            let mut machine = machine();
            machine.view.0.remove(&keys::key(keys::AUDIT, &[&number.to_be_bytes()])).expect("there are two records");
            assert!(matches!(check(&machine.view), Err(Violation::Audit(_) | Violation::AuditHead { .. })));
        }
    }

    const ADA: AccountId = AccountId::from_u128(1);

    /// An account with a session and a former address, closed and forgotten or not, with a corrupted state.
    fn violation_after(is_closed: bool, bug: impl FnOnce(&mut Machine)) -> Option<&'static str> {
        let mut machine = machine();
        machine.activate_latest_version();
        let (session_id, refresh_hash, session_epoch, device) = (SessionId::from_u128(1), [1; 32], None, None);
        let sign_in = SignIn { session_id, account_id: ADA, refresh_hash, lifetime_ms: 1_000, session_epoch, device };
        machine.run(Command::SignIn(sign_in)).expect("the account exists");
        let email = "ada@new.example".into();
        let change = ChangeEmail { account_id: ADA, email, verified: true, secret: [7; 16] };
        machine.run(Command::ChangeEmail(change)).expect("the address is free");
        if is_closed {
            machine.run(Command::Close(Close { account_id: ADA })).expect("it exists");
            machine.tick();
        }
        bug(&mut machine);
        match check(&machine.view) {
            Ok(()) => None,
            Err(Violation::Account { account: ADA, what }) => Some(what),
            other => panic!("another violation: {other:?}"),
        }
    }

    fn without(prefix: u8) -> impl FnOnce(&mut Machine) {
        move |machine| machine.view.0.retain(|key, _| key[0] != prefix)
    }

    #[test]
    fn sessions_and_former_addresses_without_their_rows_are_detected() {
        assert_eq!(violation_after(false, |_| ()), None);
        let unlisted = violation_after(false, without(keys::SESSION_BY_ACCOUNT));
        assert_eq!(unlisted, Some("does not list its sessions"));
        assert_eq!(violation_after(false, without(keys::SESSION)), Some("does not list its sessions"));
        let endless = violation_after(false, without(keys::ACCOUNT_DUE));
        assert_eq!(endless, Some("is not due when its former address ends"));
    }

    #[test]
    fn account_that_can_never_be_entered_again_is_detected() {
        let locked_out = violation_after(false, |machine| {
            let totp = Some(Totp { secret: [7; 20], last_step: 0 });
            let set = SetSecondFactor { account_id: ADA, required: true, totp };
            machine.run(Command::SetSecondFactor(set)).expect("there is an app");
            without(keys::SIGN_IN_METHODS)(machine);
        });
        assert_eq!(locked_out, Some("asks for a second factor that it does not have"));
    }

    #[test]
    fn account_that_would_be_left_out_of_draws_for_no_reason_is_detected() {
        let marked = violation_after(false, |machine| {
            machine.view.0.insert(keys::of_id(keys::DISABLED_ACCOUNT, ADA.bytes()).to_vec(), vec![]);
        });
        assert_eq!(marked, Some("is marked as disabled and is not"));
        let enabled = violation_after(false, |machine| {
            machine.run(Command::Disable(Disable { account_id: ADA })).expect("it exists");
            machine.run(Command::Enable(Enable { account_id: ADA })).expect("it exists");
        });
        assert_eq!(enabled, None);
    }

    #[test]
    fn anything_that_is_left_of_a_closed_account_is_detected() {
        assert_eq!(violation_after(true, |_| ()), None);
        for prefix in keys::OF_ACCOUNT {
            let left = violation_after(true, |machine| {
                machine.view.0.insert(keys::of_id(prefix, ADA.bytes()).to_vec(), vec![]);
            });
            assert_eq!(left, Some("is closed, and not all was deleted"), "{prefix:#x}");
        }
        let address = violation_after(true, |machine| {
            machine.view.0.insert(keys::key(keys::ACCOUNT_BY_EMAIL, &[b"a@b"]), codec::encode(&ADA));
        });
        assert_eq!(address, Some("is closed, but an address leads to it"));
    }
}
