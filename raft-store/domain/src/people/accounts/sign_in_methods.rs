//! Passkeys, authenticator apps, and the second factor. A node verifies each proof before it proposes the command, and
//! the state remembers the newest challenge or time step: so a proof opens one session, without a row of its own.

use super::sessions::{account_of, open_session};
use super::vouching::close_vouched_sessions;
use super::{
    Account, AddPasskey, CREDENTIAL_ID_MAX, Event, KEY_NAME_MAX, PASSKEYS_MAX, PUBLIC_KEY_MAX, Passkey, Proof,
    Rejection, RemovePasskey, Reply, SetSecondFactor, SignInByProof, SignInMethods, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::values::length;
use crate::{AccountId, ApplyError, Entry};

/// Adds a passkey, or replaces the one with the same id.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `BadField` (an id, a key or a name is empty or too long),
/// `TooMany`. Emits `SignInChanged`.
pub(super) fn add_passkey(tx: &mut Tx, entry: &Entry, command: AddPasskey) -> Result<Reply, ApplyError> {
    let AddPasskey { account_id, id, public_key, name, sign_count, challenged_at } = command;
    let account = enabled_account(tx, account_id)?;
    let has_key = (1..=CREDENTIAL_ID_MAX).contains(&id.len()) && (1..=PUBLIC_KEY_MAX).contains(&public_key.len());
    let is_named = !name.is_empty() && length::at_most(tx, KEY_NAME_MAX, &name)?;
    ensure(has_key && is_named, Rejection::BadField)?;
    let mut methods = table::sign_in_methods(tx, account_id)?;
    methods.passkeys.retain(|passkey| passkey.id != id);
    ensure(methods.passkeys.len() < PASSKEYS_MAX, Rejection::TooMany)?;
    // No rejections from here on.
    let (added_at, last_used_at) = (entry.now, None);
    methods.passkeys.push(Passkey { id, public_key, name, added_at, last_used_at, sign_count, challenged_at });
    let second_factor = account.second_factor;
    Ok(change(tx, entry, account, &methods, second_factor))
}

/// Removes a passkey. No second factor is asked for any more if it was the last one.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `NotFound`. Emits `SignInChanged`.
pub(super) fn remove_passkey(tx: &mut Tx, entry: &Entry, command: &RemovePasskey) -> Result<Reply, ApplyError> {
    let account = enabled_account(tx, command.account_id)?;
    let mut methods = table::sign_in_methods(tx, account.id)?;
    let at = methods.passkeys.iter().position(|passkey| passkey.id == command.id).ok_or(Rejection::NotFound)?;
    methods.passkeys.remove(at);
    let second_factor = account.second_factor.filter(|_| !methods.is_empty());
    Ok(change(tx, entry, account, &methods, second_factor))
}

/// Sets whether a second factor is asked for, and the app. Writes nothing if nothing changes.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `NotFound` (there is neither an app nor a passkey). Emits
/// `SignInChanged`, and `SessionClosed` for the vouched sessions that a second factor ends.
pub(super) fn set_second_factor(tx: &mut Tx, entry: &Entry, command: SetSecondFactor) -> Result<Reply, ApplyError> {
    let SetSecondFactor { account_id, required, totp } = command;
    let account = enabled_account(tx, account_id)?;
    let before = table::sign_in_methods(tx, account_id)?;
    let totp = if required { totp.or_else(|| before.totp.clone()) } else { None };
    let methods = SignInMethods { passkeys: before.passkeys.clone(), totp };
    ensure(!required || !methods.is_empty(), Rejection::NotFound)?;
    // No rejections from here on.
    let second_factor = required.then_some(true);
    if second_factor == account.second_factor && methods == before {
        return Ok(Reply::Changed(account));
    }
    if required && account.external_id.is_some() {
        close_vouched_sessions(tx, account_id)?;
    }
    Ok(change(tx, entry, account, &methods, second_factor))
}

/// Opens a session and uses up the proof.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `ChangedSince`, `NotFound` (no such passkey, or no app),
/// `ProofUsed`.
pub(super) fn sign_in_by_proof(tx: &mut Tx, entry: &Entry, command: SignInByProof) -> Result<Reply, ApplyError> {
    let SignInByProof { sign_in, proof } = command;
    let account = account_of(tx, &sign_in)?;
    let mut methods = table::sign_in_methods(tx, account.id)?;
    match proof {
        Proof::Passkey { id, challenged_at, sign_count } => {
            let passkey = methods.passkeys.iter_mut().find(|passkey| passkey.id == id).ok_or(Rejection::NotFound)?;
            // Many authenticators do not count: then both are 0.
            let is_counted = sign_count > passkey.sign_count || (sign_count == 0 && passkey.sign_count == 0);
            ensure(challenged_at > passkey.challenged_at && is_counted, Rejection::ProofUsed)?;
            (passkey.challenged_at, passkey.sign_count) = (challenged_at, sign_count);
            passkey.last_used_at = Some(entry.now);
        }
        Proof::Totp { step } => {
            let totp = methods.totp.as_mut().ok_or(Rejection::NotFound)?;
            ensure(step > totp.last_step, Rejection::ProofUsed)?;
            totp.last_step = step;
        }
    }
    // No rejections from here on.
    table::put_sign_in_methods(tx, account.id, &methods);
    Ok(Reply::SignedIn(open_session(tx, entry, sign_in)?))
}

/// Rejects, in this order: `AccountNotFound`, `Disabled`.
fn enabled_account(tx: &Tx, id: AccountId) -> Result<Account, ApplyError> {
    let account = table::get(tx, id)?.ok_or(Rejection::AccountNotFound)?;
    ensure(account.disabled_at.is_none(), Rejection::Disabled)?;
    Ok(account)
}

/// Stores what signs an account in. Emits `SignInChanged`.
fn change(
    tx: &mut Tx,
    entry: &Entry,
    mut account: Account,
    methods: &SignInMethods,
    second_factor: Option<bool>,
) -> Reply {
    table::put_sign_in_methods(tx, account.id, methods);
    if account.second_factor != second_factor {
        account = Account { second_factor, version: entry.index, ..account };
        tx.put(table::account_key(account.id), &account);
    }
    tx.emit(Event::SignInChanged { account_id: account.id });
    Reply::Changed(account)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::accounts::{
        ChangeEmail, Close, Command, Disable, RestoreEmail, Role, SignIn, SignOutEverywhere, Totp, get, sessions_of,
        sign_in_methods,
    };
    use crate::{Rejection as AnyRejection, Reply as AnyReply, SessionId, Timestamp};

    const ADA: AccountId = AccountId::from_u128(1);
    const TOTP: Totp = Totp { secret: [7; 20], last_step: 100 };

    fn machine() -> Machine {
        let mut machine = Machine::at_version(1);
        machine.run(Command::Register(account(1, Role::Buyer))).expect("the address is free");
        machine.activate_latest_version();
        machine
    }

    /// Its challenge was made at 1,000.
    fn new_passkey(n: u8) -> AddPasskey {
        let (name, challenged_at) = (format!("Phone {n}"), Timestamp(1_000));
        AddPasskey { account_id: ADA, id: vec![n; 16], public_key: vec![n; 77], name, sign_count: 0, challenged_at }
    }

    fn add(machine: &mut Machine, passkey: AddPasskey) -> Result<AnyReply, AnyRejection> {
        machine.run(Command::AddPasskey(passkey))
    }

    fn remove(machine: &mut Machine, n: u8) -> Result<AnyReply, AnyRejection> {
        machine.run(Command::RemovePasskey(RemovePasskey { account_id: ADA, id: vec![n; 16] }))
    }

    fn require(machine: &mut Machine, required: bool, totp: Option<Totp>) -> Result<AnyReply, AnyRejection> {
        machine.run(Command::SetSecondFactor(SetSecondFactor { account_id: ADA, required, totp }))
    }

    fn new_session(n: u128) -> SignIn {
        let (session_id, refresh_hash) = (SessionId::from_u128(n), [1; 32]);
        SignIn { session_id, account_id: ADA, refresh_hash, lifetime_ms: 60_000, session_epoch: None, device: None }
    }

    fn sign_in(machine: &mut Machine, n: u128, proof: Proof) -> Result<AnyReply, AnyRejection> {
        machine.run(Command::SignInByProof(SignInByProof { sign_in: new_session(n), proof }))
    }

    fn answer(n: u8, challenged_at: u64, sign_count: u32) -> Proof {
        Proof::Passkey { id: vec![n; 16], challenged_at: Timestamp(challenged_at), sign_count }
    }

    /// The first bytes of the ids of the passkeys, whether there is an app, and whether a second factor is asked for.
    fn stored(machine: &Machine) -> (Vec<u8>, bool, Option<bool>) {
        let methods = sign_in_methods(&machine.view, ADA).expect("in-memory reads do not fail");
        let account = get(&machine.view, ADA).expect("in-memory reads do not fail").expect("it exists");
        let passkeys = methods.passkeys.iter().map(|passkey| passkey.id[0]).collect();
        (passkeys, methods.totp.is_some(), account.second_factor)
    }

    #[test]
    fn each_answer_of_a_passkey_opens_one_session() {
        let mut machine = machine();
        add(&mut machine, new_passkey(1)).expect("it is the first");
        let used = Err(Rejection::ProofUsed.into());
        assert_eq!(sign_in(&mut machine, 1, answer(1, 1_000, 0)), used, "that challenge was for adding it");
        machine.now.0 += 5;
        sign_in(&mut machine, 1, answer(1, 1_001, 0)).expect("the challenge is newer");
        for challenged_at in [1_001, 1_000] {
            assert_eq!(sign_in(&mut machine, 2, answer(1, challenged_at, 0)), used);
        }
        sign_in(&mut machine, 2, answer(1, 1_002, 0)).expect("the challenge is newer");
        assert_eq!(sign_in(&mut machine, 3, answer(2, 1_003, 0)), Err(Rejection::NotFound.into()));
        let methods = sign_in_methods(&machine.view, ADA).expect("in-memory reads do not fail");
        assert_eq!(methods.passkeys[0].last_used_at, Some(machine.now));
        let open = sessions_of(&machine.view, ADA, 9).expect("in-memory reads do not fail");
        assert_eq!(open.len(), 2);
    }

    #[test]
    fn counter_of_a_passkey_never_goes_back() {
        for (before, after, is_good) in [(0, 0, true), (0, 7, true), (7, 8, true), (7, 7, false), (7, 0, false)] {
            let mut machine = machine();
            add(&mut machine, AddPasskey { sign_count: before, ..new_passkey(1) }).expect("it is the first");
            let result = sign_in(&mut machine, 1, answer(1, 2_000, after));
            assert_eq!(result.is_ok(), is_good, "{after} after {before}: {result:?}");
        }
    }

    #[test]
    fn each_code_of_an_app_opens_one_session() {
        let mut machine = machine();
        assert_eq!(sign_in(&mut machine, 1, Proof::Totp { step: 101 }), Err(Rejection::NotFound.into()));
        require(&mut machine, true, Some(TOTP)).expect("there is an app");
        let steps = [100, 101, 101, 99, 103, 102];
        let opened = steps.map(|step| sign_in(&mut machine, 1, Proof::Totp { step }).is_ok());
        assert_eq!(opened, [false, true, false, false, true, false]);
        assert!(!format!("{TOTP:?}").contains('7'), "the secret is not in debug output");
    }

    #[test]
    fn password_alone_does_not_sign_in_while_a_second_factor_is_asked_for() {
        let mut machine = machine();
        assert_eq!(require(&mut machine, true, None), Err(Rejection::NotFound.into()), "there is nothing to ask for");
        add(&mut machine, new_passkey(1)).expect("it is the first");
        machine.run(Command::SignIn(new_session(1))).expect("a passkey alone changes nothing");
        require(&mut machine, true, None).expect("there is a passkey");
        assert_eq!(machine.run(Command::SignIn(new_session(2))), Err(Rejection::SecondFactorNeeded.into()));
        sign_in(&mut machine, 2, answer(1, 2_000, 0)).expect("the passkey is known");
        require(&mut machine, false, None).expect("it always works");
        machine.run(Command::SignIn(new_session(3))).expect("the password is enough again");
    }

    #[test]
    fn second_factor_ends_with_the_last_proof_and_the_app_with_the_second_factor() {
        let mut machine = machine();
        for n in [1, 2, 1] {
            add(&mut machine, new_passkey(n)).expect("there are few");
        }
        require(&mut machine, true, Some(TOTP)).expect("there is an app");
        require(&mut machine, true, None).expect("nothing changes");
        assert_eq!((stored(&machine), machine.event_count("SignInChanged")), ((vec![2, 1], true, Some(true)), 4));
        for n in [1, 2] {
            remove(&mut machine, n).expect("it exists");
        }
        assert_eq!(stored(&machine), (vec![], true, Some(true)), "the app is left");
        for _ in 0..2 {
            require(&mut machine, false, Some(TOTP)).expect("it always works");
        }
        assert_eq!((stored(&machine), machine.event_count("SignInChanged")), ((vec![], false, None), 7));
        add(&mut machine, new_passkey(1)).expect("it is the first");
        require(&mut machine, true, None).expect("there is a passkey");
        remove(&mut machine, 1).expect("it exists");
        assert_eq!(stored(&machine), (vec![], false, None));
        assert_eq!(remove(&mut machine, 1), Err(Rejection::NotFound.into()));
    }

    #[test]
    fn invalid_passkeys_and_more_than_ten_are_rejected() {
        let mut machine = machine();
        for invalid in [
            AddPasskey { id: vec![], ..new_passkey(1) },
            AddPasskey { id: vec![1; CREDENTIAL_ID_MAX + 1], ..new_passkey(1) },
            AddPasskey { public_key: vec![], ..new_passkey(1) },
            AddPasskey { public_key: vec![1; PUBLIC_KEY_MAX + 1], ..new_passkey(1) },
            AddPasskey { name: String::new(), ..new_passkey(1) },
            AddPasskey { name: "x".repeat(KEY_NAME_MAX + 1), ..new_passkey(1) },
        ] {
            assert_eq!(add(&mut machine, invalid), Err(Rejection::BadField.into()));
        }
        for n in 1..=PASSKEYS_MAX as u8 {
            add(&mut machine, new_passkey(n)).expect("there are few");
        }
        assert_eq!(add(&mut machine, new_passkey(99)), Err(Rejection::TooMany.into()));
        add(&mut machine, new_passkey(1)).expect("it replaces the other one");
    }

    #[test]
    fn missing_and_disabled_accounts_and_older_sign_ins_are_rejected() {
        let mut machine = machine();
        let missing = AddPasskey { account_id: AccountId::from_u128(9), ..new_passkey(1) };
        assert_eq!(add(&mut machine, missing), Err(Rejection::AccountNotFound.into()));
        add(&mut machine, new_passkey(1)).expect("it is the first");
        let everywhere = SignOutEverywhere { account_id: ADA, except: None };
        machine.run(Command::SignOutEverywhere(everywhere)).expect("it exists");
        assert_eq!(sign_in(&mut machine, 1, answer(1, 2_000, 0)), Err(Rejection::ChangedSince.into()));
        machine.run(Command::Disable(Disable { account_id: ADA })).expect("it exists");
        let disabled = Err(Rejection::Disabled.into());
        assert_eq!(add(&mut machine, new_passkey(2)), disabled);
        assert_eq!(remove(&mut machine, 1), disabled);
        assert_eq!(require(&mut machine, false, None), disabled);
        assert_eq!(sign_in(&mut machine, 1, answer(1, 2_000, 0)), disabled);
    }

    #[test]
    fn undoing_a_changed_address_and_closing_remove_what_signs_in() {
        let restore = vec![
            Command::ChangeEmail(ChangeEmail {
                account_id: ADA,
                email: "thief@new.example".into(),
                verified: true,
                secret: [7; 16],
            }),
            Command::RestoreEmail(RestoreEmail { account_id: ADA, secret: [7; 16] }),
        ];
        for commands in [restore, vec![Command::Close(Close { account_id: ADA })]] {
            let mut machine = machine();
            add(&mut machine, new_passkey(1)).expect("it is the first");
            require(&mut machine, true, Some(TOTP)).expect("there is an app");
            for command in commands {
                machine.run(command).expect("the account exists");
            }
            assert_eq!(stored(&machine), (vec![], false, None));
        }
    }
}
