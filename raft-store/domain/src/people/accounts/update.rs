//! Changes of role and password, disabling and enabling, and signing in by a mailed code.

use super::api_keys::revoke_older;
use super::guests::hand_over;
use super::recently_disabled::record_disabled;
use super::sessions::{account_of, close_sessions, open_session, sign_in};
use super::verify_email::with_proven_address;
use super::{
    Account, ChangePassword, Disable, Enable, Event, Rejection, Reply, Session, SetRole, SignIn, mark_email_verified,
    table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, Timestamp};

/// An account that is not closed.
///
/// Rejects: `AccountNotFound`.
fn open_account(tx: &Tx, id: AccountId) -> Result<Account, ApplyError> {
    let account = table::get(tx, id)?.filter(|account| account.closed_at.is_none());
    account.ok_or_else(|| Rejection::AccountNotFound.into())
}

/// Disables an account. For an account that is already disabled, `disabled_at` does not change.
///
/// Rejects: `AccountNotFound`. Emits `SessionsClosed`.
pub(super) fn disable(tx: &mut Tx, entry: &Entry, command: Disable) -> Result<Reply, ApplyError> {
    let account = table::get(tx, command.account_id)?.ok_or(Rejection::AccountNotFound)?;
    if account.disabled_at.is_some() {
        return Ok(Reply::Changed(account));
    }
    let account = Account { disabled_at: Some(entry.now), ..account };
    record_disabled(tx, entry, account.id)?;
    Ok(Reply::Changed(close_sessions(tx, entry, account, None)?))
}

/// Enables an account again. Its closed sessions stay closed.
///
/// Rejects: `AccountNotFound`.
pub(super) fn enable(tx: &mut Tx, entry: &Entry, command: Enable) -> Result<Reply, ApplyError> {
    let account = open_account(tx, command.account_id)?;
    if account.disabled_at.is_none() {
        return Ok(Reply::Changed(account));
    }
    if Feature::DisabledAccountList.is_active(tx)? {
        table::unmark_disabled(tx, account.id);
    }
    let account = Account { disabled_at: None, version: entry.index, ..account };
    tx.put(table::account_key(account.id), &account);
    Ok(Reply::Changed(account))
}

/// Sets the role of an account. Its sessions are closed because their tokens carry the old role, and a former creator has
/// no sites: only creators can remove them. Setting the same role changes nothing.
///
/// Rejects: `AccountNotFound`. Emits `SessionsClosed`.
pub(super) fn set_role(tx: &mut Tx, entry: &Entry, command: SetRole) -> Result<Reply, ApplyError> {
    let account = open_account(tx, command.account_id)?;
    if account.role == command.role {
        return Ok(Reply::Changed(account));
    }
    table::put_sites(tx, account.id, account.sites(), &[]);
    let account = Account { role: command.role, sites: None, ..account };
    Ok(Reply::Changed(close_sessions(tx, entry, account, None)?))
}

/// Makes a buyer a creator at its own request. Its sessions are closed like after [`set_role`], except the one to keep,
/// which must be refreshed. Emits `SessionsClosed`.
pub(crate) fn make_creator(
    tx: &mut Tx,
    entry: &Entry,
    account: Account,
    keep: Option<crate::SessionId>,
) -> Result<Account, ApplyError> {
    close_sessions(tx, entry, Account { role: super::Role::Creator, ..account }, keep)
}

/// Changes the password of an account and closes its sessions, except the one to keep. A link in a mail also
/// [keeps strangers out](end_unproven_access), and proves the address. Without a password it proves nothing: then its
/// reader has said that the account is not theirs.
///
/// Rejects, in this order: `AccountNotFound`; if the old password was checked, `Disabled` and `ChangedSince`: of two
/// concurrent changes the second was checked against an outdated password. Emits `SessionsClosed`.
pub(super) fn change_password(tx: &mut Tx, entry: &Entry, command: ChangePassword) -> Result<Reply, ApplyError> {
    let mut account = open_account(tx, command.account_id)?;
    if let Some(checked) = command.password_check {
        ensure(account.disabled_at.is_none(), Rejection::Disabled)?;
        ensure(account.session_epoch == checked.session_epoch, Rejection::ChangedSince)?;
    }
    // No rejections from here on.
    if !command.password_hash.is_empty() {
        // A guest has no password, so it is set by mail or by an operator.
        account = hand_over(account);
    }
    if command.by_mail == Some(true) && Feature::Mail.is_active(tx)? {
        account = end_unproven_access(tx, account)?;
        if !command.password_hash.is_empty() {
            account = Account { password_mailed_at: Some(entry.now), ..with_proven_address(entry, account) };
        }
    }
    let account = Account { password_hash: command.password_hash, ..account };
    Ok(Reply::Changed(close_sessions(tx, entry, account, command.keep)?))
}

/// Opens a session by a mailed code, which also proves the address. If nothing has proven it before, the password, all
/// other sessions and [what else opens the account](end_unproven_access) go: they may be a stranger's. So does a
/// guest's session, even if a link has proven the address. A guest is [handed over](hand_over). Nothing goes if the code is
/// entered in a session of the account: then it is no stranger's.
///
/// Rejects what [`sign_in`] rejects, but asks for no second factor of a stranger. Emits `SessionsClosed` with the first
/// proof.
pub(crate) fn sign_in_by_mail(
    tx: &mut Tx,
    entry: &Entry,
    command: SignIn,
    is_own_session: bool,
) -> Result<Reply, ApplyError> {
    let account = account_of(tx, &command)?;
    if account.email_verified_at.is_some() && !account.is_guest() {
        mark_email_verified(tx, entry, account.id)?;
        return sign_in(tx, entry, command);
    }
    // No rejections from here on.
    if is_own_session {
        let account = Account { guest: None, version: entry.index, ..with_proven_address(entry, account) };
        tx.put(table::account_key(account.id), &account);
        return Ok(Reply::SignedIn(open_session(tx, entry, command)?));
    }
    let account = hand_over(account);
    let session = open_session(tx, entry, command)?;
    let account = with_proven_address(entry, end_unproven_access(tx, account)?);
    let account = Account { password_hash: String::new(), ..account };
    let account = close_sessions(tx, entry, account, Some(session.id))?;
    Ok(Reply::SignedIn(Session { session_epoch: account.session_epoch, ..session }))
}

/// Takes from an account what others than the reader of its mail may have added. A stranger may have opened it with that
/// address, so passkeys and API keys from before the address was first proven go. The authenticator app goes if it never
/// was: later, the mailbox alone must not remove it, and it opens nothing by itself.
///
/// Emits `SessionClosed` for each API key, and `SignInChanged` if passkeys or the app go.
pub(super) fn end_unproven_access(tx: &mut Tx, account: Account) -> Result<Account, FatalError> {
    let proven_at = account.email_verified_at.unwrap_or(Timestamp::NEVER);
    revoke_older(tx, account.id, proven_at)?;
    let before = table::sign_in_methods(tx, account.id)?;
    let mut methods = before.clone();
    methods.passkeys.retain(|passkey| passkey.added_at >= proven_at);
    if account.email_verified_at.is_none() {
        methods.totp = None;
    }
    if methods != before {
        table::put_sign_in_methods(tx, account.id, &methods);
        tx.emit(Event::SignInChanged { account_id: account.id });
    }
    Ok(Account { second_factor: account.second_factor.filter(|_| !methods.is_empty()), ..account })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::products;
    use crate::machine::state_machine::testing::{Machine, account, product};
    use crate::notifying::messaging::{self, Kind, SignInByCode};
    use crate::people::accounts::{
        AddApiKey, AddPasskey, ChangeEmail, Command, PasswordCheck, Refresh, Right, Role, SetSecondFactor,
        TOKEN_LIFETIME_MAX_MS, Totp, VerifyEmail, active_session, api_keys, get, sign_in_methods,
    };
    use crate::{ApiKeyId, Reply as AnyReply, SessionId};

    #[test]
    fn disabled_account_can_do_nothing_until_enabled_and_signed_in_again() {
        let mut machine = Machine::default();
        let opened = account(1, Role::Creator);
        let account_id = opened.account_id;
        machine.run(Command::Register(opened)).expect("the address is free");
        let session = |n: u128, session_epoch| {
            let (session_id, refresh_hash, device) = (SessionId::from_u128(n), [1; 32], None);
            Command::SignIn(SignIn { session_id, account_id, refresh_hash, lifetime_ms: 60_000, session_epoch, device })
        };
        let refresh = |n: u128| {
            let (session_id, presented_hash, next_hash) = (SessionId::from_u128(n), [1; 32], [2; 32]);
            Command::Refresh(Refresh { session_id, presented_hash, next_hash, lifetime_ms: 60_000 })
        };
        let password_check = Some(PasswordCheck { session_epoch: Some(1) });
        let (password_hash, keep, by_mail) = ("other".into(), None, None);
        let password = ChangePassword { account_id, password_hash, keep, password_check, by_mail };
        machine.run(session(1, None)).expect("it is not disabled");
        for _ in 0..2 {
            machine.run(Command::Disable(Disable { account_id })).expect("it exists");
        }
        assert_eq!(machine.event_count("SessionsClosed"), 1);
        assert_eq!(machine.run(session(2, Some(1))), Err(Rejection::Disabled.into()));
        assert_eq!(machine.run(refresh(1)), Err(Rejection::SessionEnded.into()));
        assert_eq!(machine.run(Command::ChangePassword(password)), Err(Rejection::Disabled.into()));
        let create = products::Command::Create(product(1, 1));
        assert_eq!(machine.run(create.clone()), Err(Rejection::Disabled.into()));
        machine.now.0 += TOKEN_LIFETIME_MAX_MS;
        assert_eq!(machine.run(create.clone()), Err(products::Rejection::NotACreator.into()));
        machine.run(Command::Enable(Enable { account_id })).expect("it exists");
        assert_eq!(machine.run(refresh(1)), Err(Rejection::SessionEnded.into()), "closed sessions stay closed");
        machine.run(session(2, Some(1))).expect("it is enabled");
        machine.run(refresh(2)).expect("it is open");
        machine.run(create).expect("the creator is allowed");
    }

    #[test]
    fn changing_the_role_closes_sessions_and_setting_the_same_one_does_not() {
        let mut machine = Machine::default();
        let opened = account(1, Role::Buyer);
        let account_id = opened.account_id;
        machine.run(Command::Register(opened)).expect("the address is free");
        for (role, closed) in [(Role::Creator, 1), (Role::Creator, 1), (Role::Operator, 2)] {
            machine.run(Command::SetRole(SetRole { account_id, role })).expect("it exists");
            assert_eq!(machine.event_count("SessionsClosed"), closed);
            assert_eq!(get(&machine.view, account_id).ok().flatten().map(|account| account.role), Some(role));
        }
    }

    #[test]
    fn concurrent_password_changes_succeed_once() {
        let mut machine = Machine::default();
        let opened = account(1, Role::Buyer);
        let account_id = opened.account_id;
        machine.run(Command::Register(opened)).expect("the address is free");
        let change = |password: &str, checked| {
            let (password_hash, keep, password_check, by_mail) = (password.to_owned(), None, checked, None);
            Command::ChangePassword(ChangePassword { account_id, password_hash, keep, password_check, by_mail })
        };
        let hash =
            |machine: &Machine| get(&machine.view, account_id).ok().flatten().map(|account| account.password_hash);
        machine.run(change("first", Some(PasswordCheck { session_epoch: None }))).expect("the password is current");
        assert_eq!(
            machine.run(change("second", Some(PasswordCheck { session_epoch: None }))),
            Err(Rejection::ChangedSince.into())
        );
        assert_eq!(hash(&machine).as_deref(), Some("first"));
        machine.run(change("by an operator", None)).expect("an operator needs no password");
        assert_eq!(hash(&machine).as_deref(), Some("by an operator"));
    }

    #[test]
    fn time_of_the_last_password_by_mail_is_known_since_state_version_3() {
        let mut machine = Machine::at_version(1).and_creator();
        let account_id = AccountId::from_u128(1);
        let mailed_at = |by_mail| {
            machine.now.0 += 1;
            let (password_hash, keep, password_check) = ("new".into(), None, None);
            let change = ChangePassword { account_id, password_hash, keep, password_check, by_mail };
            machine.run(Command::ChangePassword(change)).expect("it exists");
            machine.activate_latest_version();
            let changed = get(&machine.view, account_id).expect("in-memory reads do not fail").expect("it exists");
            changed.password_mailed_at.map(|at| machine.now.since_ms(at))
        };
        let ago = [Some(true), None, Some(true), Some(false), None].map(mailed_at);
        assert_eq!(ago, [None, None, Some(0), Some(1), Some(2)]);
    }

    const ADA: AccountId = AccountId::from_u128(1);

    /// Adds a passkey, an API key and an authenticator app, later than all before and earlier than all that follows.
    fn add_ways_in(machine: &mut Machine, n: u8) {
        machine.now.0 += 1;
        let (id, public_key, name) = (vec![n; 16], vec![n; 77], format!("Phone {n}"));
        let passkey = AddPasskey { account_id: ADA, id, public_key, name, sign_count: 0, challenged_at: machine.now };
        machine.run(Command::AddPasskey(passkey)).expect("there are few");
        let key = AddApiKey {
            account_id: ADA,
            key_id: ApiKeyId::from_u128(n.into()),
            name: "Till".into(),
            secret_hash: [n; 32],
            rights: Right::Read.bit(),
            per_minute: 60,
            lifetime_ms: None,
            creator_id: None,
            helper: None,
        };
        machine.run(Command::AddApiKey(key)).expect("there are few");
        let totp = Some(Totp { secret: [n; 20], last_step: 0 });
        let require = SetSecondFactor { account_id: ADA, required: true, totp };
        machine.run(Command::SetSecondFactor(require)).expect("there is an app");
        machine.now.0 += 1;
    }

    fn ada(machine: &Machine) -> Account {
        get(&machine.view, ADA).expect("in-memory reads do not fail").expect("it exists")
    }

    /// The first bytes of the passkeys, the number of API keys, and whether a second factor is asked for.
    fn ways_in(machine: &Machine) -> (Vec<u8>, usize, bool) {
        let methods = sign_in_methods(&machine.view, ADA).expect("in-memory reads do not fail");
        let keys = api_keys(&machine.view, ADA).expect("in-memory reads do not fail");
        let passkeys = methods.passkeys.iter().map(|passkey| passkey.id[0]).collect();
        (passkeys, keys.len(), ada(machine).second_factor == Some(true))
    }

    /// Sets a password by mail, or none.
    fn ways_in_after_reset(machine: &mut Machine, password: &str) -> (Vec<u8>, usize, bool) {
        let (password_hash, keep, password_check, by_mail) = (password.into(), None, None, Some(true));
        let change = ChangePassword { account_id: ADA, password_hash, keep, password_check, by_mail };
        machine.run(Command::ChangePassword(change)).expect("it exists");
        ways_in(machine)
    }

    /// Session `n`, as it would be opened now.
    fn new_session(machine: &Machine, n: u128) -> SignIn {
        SignIn {
            session_id: SessionId::from_u128(n),
            account_id: ADA,
            refresh_hash: [1; 32],
            lifetime_ms: 60_000,
            session_epoch: ada(machine).session_epoch,
            device: None,
        }
    }

    fn is_open(machine: &Machine, n: u128) -> bool {
        active_session(&machine.view, SessionId::from_u128(n)).expect("in-memory reads do not fail").is_some()
    }

    /// Opens session `n` by a mailed code.
    fn sign_in_by_code(machine: &mut Machine, n: u128) -> Session {
        machine.request_mail(n, 1, Kind::SignInCode);
        let requests = messaging::requests(&machine.view, ADA, Kind::SignInCode).expect("in-memory reads do not fail");
        let (sign_in, code) = (new_session(machine, n), requests.expect("there was a request").code());
        match machine.run(messaging::Command::SignInByCode(SignInByCode {
            sign_in,
            code,
            session: None,
            is_repeatable: None,
            sender: None,
        })) {
            Ok(AnyReply::Messaging(messaging::Reply::SignedIn(session))) => session,
            other => panic!("not signed in: {other:?}"),
        }
    }

    #[test]
    fn first_mailed_code_ends_everything_that_opened_the_account_before() {
        let mut machine = Machine::with_creator();
        let of_stranger = new_session(&machine, 7);
        machine.run(Command::SignIn(of_stranger)).expect("the password is enough");
        add_ways_in(&mut machine, 1);
        let session = sign_in_by_code(&mut machine, 8);
        assert_eq!(ways_in(&machine), (vec![], 0, false));
        assert_eq!((ada(&machine).password_hash.as_str(), ada(&machine).email_verified_at), ("", Some(machine.now)));
        assert_eq!([7, 8].map(|n| is_open(&machine, n)), [false, true]);
        let stored = active_session(&machine.view, session.id).expect("in-memory reads do not fail");
        assert_eq!(stored.map(|(stored, _)| stored), Some(session));
    }

    #[test]
    fn mailed_code_changes_nothing_else_of_an_account_with_a_confirmed_address() {
        let mut machine = Machine::with_creator();
        machine.run(Command::VerifyEmail(VerifyEmail { account_id: ADA })).expect("it exists");
        add_ways_in(&mut machine, 1);
        let without = SetSecondFactor { account_id: ADA, required: false, totp: None };
        machine.run(Command::SetSecondFactor(without)).expect("it always works");
        let other = new_session(&machine, 7);
        machine.run(Command::SignIn(other)).expect("the password is enough");
        let before = (ada(&machine), ways_in(&machine));
        sign_in_by_code(&mut machine, 8);
        assert_eq!((ada(&machine), ways_in(&machine)), before);
        assert_eq!((before.1, [7, 8].map(|n| is_open(&machine, n))), ((vec![1], 1, false), [true; 2]));
    }

    #[test]
    fn disowned_account_is_closed_to_the_stranger_and_stays_unconfirmed() {
        let mut machine = Machine::with_creator();
        let of_stranger = new_session(&machine, 7);
        machine.run(Command::SignIn(of_stranger)).expect("the password is enough");
        add_ways_in(&mut machine, 1);
        assert_eq!(ways_in_after_reset(&mut machine, ""), (vec![], 0, false));
        let left = ada(&machine);
        assert_eq!((left.password_hash.as_str(), left.email_verified_at, left.password_mailed_at), ("", None, None));
        assert!(!is_open(&machine, 7));
    }

    #[test]
    fn password_by_mail_ends_what_a_stranger_has_added() {
        let mut machine = Machine::with_creator();
        add_ways_in(&mut machine, 1);
        assert_eq!(ways_in_after_reset(&mut machine, "new"), (vec![], 0, false), "the address was never confirmed");
        assert_eq!((machine.event_count("SignInChanged"), machine.event_count("SessionClosed")), (3, 1));
        add_ways_in(&mut machine, 2);
        assert_eq!(ways_in_after_reset(&mut machine, "new"), (vec![2], 1, true), "the first mail has confirmed it");
    }

    #[test]
    fn password_by_mail_keeps_what_is_newer_than_the_first_proof_of_an_address() {
        let mut machine = Machine::with_creator();
        add_ways_in(&mut machine, 1);
        machine.run(Command::VerifyEmail(VerifyEmail { account_id: ADA })).expect("it exists");
        add_ways_in(&mut machine, 2);
        let (email, verified, secret) = ("ada@new.example".into(), true, [7; 16]);
        let change = ChangeEmail { account_id: ADA, email, verified, secret };
        machine.run(Command::ChangeEmail(change)).expect("the address is free");
        assert_eq!(ways_in_after_reset(&mut machine, "new"), (vec![2], 1, true));
    }
}
