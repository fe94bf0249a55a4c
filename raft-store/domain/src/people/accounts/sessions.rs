//! Sessions: signing in and out, and refresh tokens.

use std::net::IpAddr;

use super::{
    Account, DEVICE_MAX, Event, Refresh, Rejection, Reply, Session, SignIn, SignOut, SignOutEverywhere, Vouching, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, FatalError, Feature, SessionId};

/// Closes every session of an account, except `except`.
///
/// Rejects: `AccountNotFound`. Emits `SessionsClosed`.
pub(super) fn sign_out_everywhere(tx: &mut Tx, entry: &Entry, command: SignOutEverywhere) -> Result<Reply, ApplyError> {
    let account = table::get(tx, command.account_id)?.ok_or(Rejection::AccountNotFound)?;
    Ok(Reply::Changed(close_sessions(tx, entry, account, command.except)?))
}

/// Stores a changed account with its next session epoch, which closes all sessions of earlier epochs except `except`.
/// The event makes every node drop its cached tokens.
pub(super) fn close_sessions(
    tx: &mut Tx,
    entry: &Entry,
    account: Account,
    except: Option<SessionId>,
) -> Result<Account, ApplyError> {
    let kept_session = match except {
        Some(id) => table::session(tx, id)?.filter(|session| account.accepts_session(session)),
        None => None,
    };
    let except = kept_session.as_ref().map(|session| session.id);
    let account =
        Account { session_epoch: Some(account.session_epoch.unwrap_or(0) + 1), version: entry.index, ..account };
    if let Some(mut session) = kept_session {
        session.session_epoch = account.session_epoch;
        tx.put(table::session_key(session.id), &session);
    }
    tx.put(table::account_key(account.id), &account);
    tx.emit(Event::SessionsClosed { account_id: account.id, except });
    Ok(account)
}

/// Opens a session by a password or a mailed code.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `ChangedSince`, `SecondFactorNeeded`.
pub(crate) fn sign_in(tx: &mut Tx, entry: &Entry, command: SignIn) -> Result<Reply, ApplyError> {
    let account = account_of(tx, &command)?;
    ensure(account.second_factor != Some(true), Rejection::SecondFactorNeeded)?;
    Ok(Reply::SignedIn(open_session(tx, entry, command)?))
}

/// The account that signs in.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `ChangedSince`.
pub(super) fn account_of(tx: &Tx, command: &SignIn) -> Result<Account, ApplyError> {
    let account = table::get(tx, command.account_id)?.ok_or(Rejection::AccountNotFound)?;
    ensure(account.disabled_at.is_none(), Rejection::Disabled)?;
    ensure(account.session_epoch == command.session_epoch, Rejection::ChangedSince)?;
    Ok(account)
}

/// Opens a session. The caller has checked the [account](account_of).
pub(super) fn open_session(tx: &mut Tx, entry: &Entry, command: SignIn) -> Result<Session, FatalError> {
    open(tx, entry, command, None)
}

/// Like [`open_session`], on the word of the operator's site.
pub(super) fn open_vouched_session(
    tx: &mut Tx,
    entry: &Entry,
    command: SignIn,
    ip_address: Option<IpAddr>,
) -> Result<Session, FatalError> {
    open(tx, entry, command, Some(Box::new(Vouching::Tokens { ip_address })))
}

fn open(tx: &mut Tx, entry: &Entry, command: SignIn, vouching: Option<Box<Vouching>>) -> Result<Session, FatalError> {
    // Ids are random, but a repeated one must not leave a row.
    if let Some(replaced) = table::session(tx, command.session_id)? {
        table::unlist_session(tx, &replaced);
    }
    let session = Session {
        id: command.session_id,
        account_id: command.account_id,
        refresh_hash: command.refresh_hash,
        opened_at: entry.now,
        expires_at: entry.now.after_ms(command.lifetime_ms),
        session_epoch: command.session_epoch,
        device: None,
        vouching,
    };
    let session = listed(tx, session, command.device)?;
    tx.put(table::session_key(session.id), &session);
    table::schedule_expiry(tx, entry, &session);
    Ok(session)
}

/// Lists a session for its account, with what signed in: since state version 3. An older session is listed when it is
/// used.
fn listed(tx: &mut Tx, session: Session, device: Option<String>) -> Result<Session, FatalError> {
    if session.device.is_some() || !Feature::SessionList.is_active(tx)? {
        return Ok(session);
    }
    let mut device = device.unwrap_or_default();
    device.truncate(device.floor_char_boundary(DEVICE_MAX));
    table::list_session(tx, &session);
    Ok(Session { device: Some(device), ..session })
}

/// Exchanges the current refresh token of a session for the next one.
///
/// Rejects: `SessionEnded`. An outdated token was copied or replayed: the session is closed and the reply is
/// `ReuseDetected` (RFC 9700, section 4.14.2). It is a reply and no rejection because a rejection writes nothing.
pub(super) fn refresh(tx: &mut Tx, entry: &Entry, command: Refresh) -> Result<Reply, ApplyError> {
    let (session, _) = table::active_session(tx, command.session_id)?.ok_or(Rejection::SessionEnded)?;
    ensure(session.expires_at > entry.now && !session.is_link(), Rejection::SessionEnded)?;
    if session.refresh_hash != command.presented_hash {
        close_session(tx, &session);
        return Ok(Reply::ReuseDetected);
    }
    let session =
        Session { refresh_hash: command.next_hash, expires_at: entry.now.after_ms(command.lifetime_ms), ..session };
    let session = listed(tx, session, None)?;
    tx.put(table::session_key(session.id), &session);
    Ok(Reply::Refreshed(session))
}

/// Closes a session. Idempotent.
pub(super) fn sign_out(tx: &mut Tx, command: SignOut) -> Result<Reply, ApplyError> {
    if let Some(session) = table::session(tx, command.session_id)? {
        close_session(tx, &session);
    }
    Ok(Reply::SignedOut)
}

/// Deletes a session. The event makes every node drop its cached tokens.
pub(super) fn close_session(tx: &mut Tx, session: &Session) {
    table::delete_session(tx, session);
    tx.emit(Event::SessionClosed { session_id: session.id });
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::foundation::commands;
    use crate::machine::batch::BatchBuilder;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::accounts;
    use crate::people::accounts::{Command, Role};
    use crate::storage::codec;
    use crate::{AccountId, Request, WriteBuffer, apply};

    const ADA: AccountId = AccountId::from_u128(1);
    const BOB: AccountId = AccountId::from_u128(2);

    fn sign_in(account_id: AccountId, n: u128, session_epoch: Option<u64>) -> Command {
        let (session_id, refresh_hash, device) = (SessionId::from_u128(n), [n as u8; 32], None);
        Command::SignIn(SignIn { session_id, account_id, refresh_hash, lifetime_ms: 60_000, session_epoch, device })
    }

    fn refresh(n: u128) -> Command {
        let (presented_hash, next_hash) = ([n as u8; 32], [n as u8; 32]);
        Command::Refresh(Refresh {
            session_id: SessionId::from_u128(n),
            presented_hash,
            next_hash,
            lifetime_ms: 60_000,
        })
    }

    /// Ada with sessions 1 to 3, Bob with session 4.
    fn signed_in() -> Machine {
        sign_in_both(Machine::default())
    }

    fn sign_in_both(mut machine: Machine) -> Machine {
        machine.run(Command::Register(account(1, Role::Buyer))).expect("the address is free");
        machine.run(Command::Register(account(2, Role::Buyer))).expect("the address is free");
        for n in 1..=3 {
            machine.run(sign_in(ADA, n, None)).expect("the account exists");
        }
        machine.run(sign_in(BOB, 4, None)).expect("the account exists");
        machine
    }

    fn is_active(machine: &Machine, n: u128) -> bool {
        accounts::active_session(&machine.view, SessionId::from_u128(n)).expect("in-memory reads do not fail").is_some()
    }

    #[test]
    fn signing_out_everywhere_closes_all_sessions_but_the_excepted_one() {
        let mut machine = signed_in();
        let except = Some(SessionId::from_u128(2));
        machine.run(Command::SignOutEverywhere(SignOutEverywhere { account_id: ADA, except })).expect("it exists");
        assert_eq!([1, 2, 3, 4].map(|n| is_active(&machine, n)), [false, true, false, true]);
        assert_eq!(machine.run(refresh(1)), Err(Rejection::SessionEnded.into()));
        machine.run(refresh(2)).expect("it was kept");
        machine.run(sign_in(ADA, 5, Some(1))).expect("the session epoch is current");
        assert!(is_active(&machine, 5));
        machine.run(Command::SignOutEverywhere(SignOutEverywhere { account_id: ADA, except: None })).expect("again");
        assert_eq!([2, 5, 4].map(|n| is_active(&machine, n)), [false, false, true]);
    }

    #[test]
    fn foreign_or_closed_sessions_cannot_be_excepted() {
        let mut machine = signed_in();
        for except in
            [Some(SessionId::from_u128(4)), Some(SessionId::from_u128(9)), None, Some(SessionId::from_u128(1))]
        {
            machine.run(Command::SignOutEverywhere(SignOutEverywhere { account_id: ADA, except })).expect("it exists");
            assert_eq!([1, 2, 3, 4].map(|n| is_active(&machine, n)), [false, false, false, true]);
        }
        let unknown_account = SignOutEverywhere { account_id: AccountId::from_u128(9), except: None };
        assert_eq!(machine.run(Command::SignOutEverywhere(unknown_account)), Err(Rejection::AccountNotFound.into()));
    }

    #[test]
    fn password_checked_before_signing_out_everywhere_opens_no_session() {
        let mut machine = signed_in();
        machine
            .run(Command::SignOutEverywhere(SignOutEverywhere { account_id: ADA, except: None }))
            .expect("it exists");
        assert_eq!(machine.run(sign_in(ADA, 6, None)), Err(Rejection::ChangedSince.into()));
    }

    #[test]
    fn order_within_a_log_entry_decides_which_sessions_are_closed() {
        let mut machine = signed_in();
        let mut batch = BatchBuilder::new();
        let everywhere = Command::SignOutEverywhere(SignOutEverywhere { account_id: ADA, except: None });
        for command in [sign_in(ADA, 6, None), everywhere, sign_in(ADA, 7, Some(1))] {
            batch.push(&codec::encode(&Request::new("test", command)));
        }
        let mut writes = WriteBuffer::default();
        machine.index += 1;
        let applied = apply(&machine.view, &mut writes, machine.index, &batch.finish(machine.now)).expect("no fault");
        machine.view.apply_writes(&mut writes);
        assert!(applied.outcomes.iter().all(|outcome| outcome.result.is_ok()));
        assert_eq!([6, 7].map(|n| is_active(&machine, n)), [false, true]);
    }

    /// The listed sessions of an account with their devices, newest first.
    fn devices(machine: &Machine, account: AccountId, limit: usize) -> Vec<(u128, String)> {
        let sessions = accounts::sessions_of(&machine.view, account, limit).expect("in-memory reads do not fail");
        let listed = sessions.into_iter().map(|session| (session.id, session.device.expect("it is listed")));
        listed.map(|(id, device)| (u128::from_be_bytes(id.bytes()), device)).collect()
    }

    #[test]
    fn sessions_are_listed_since_state_version_3_and_older_ones_when_they_are_used() {
        let mut machine = sign_in_both(Machine::at_version(2));
        machine.activate_latest_version();
        assert_eq!(devices(&machine, ADA, 9), vec![]);
        machine.run(refresh(2)).expect("it is open");
        let Command::SignIn(new) = sign_in(ADA, 5, None) else { unreachable!("it is a sign-in") };
        let device = Some("ä".repeat(DEVICE_MAX));
        machine.run(Command::SignIn(SignIn { device, ..new })).expect("the account exists");
        let (long, unknown) = ("ä".repeat(DEVICE_MAX / 2), String::new());
        assert_eq!(devices(&machine, ADA, 9), [(5, long.clone()), (2, unknown.clone())]);
        assert_eq!(devices(&machine, ADA, 1), [(5, long)]);
        machine.run(Command::SignOut(SignOut { session_id: SessionId::from_u128(5) })).expect("it always works");
        assert_eq!(devices(&machine, ADA, 9), [(2, unknown)]);
        machine
            .run(Command::SignOutEverywhere(SignOutEverywhere { account_id: ADA, except: None }))
            .expect("it exists");
        assert_eq!(devices(&machine, ADA, 9), vec![]);
    }

    #[test]
    fn session_id_that_is_used_again_is_listed_once() {
        let mut machine = sign_in_both(Machine::at_version(2));
        machine.activate_latest_version();
        machine.run(sign_in(ADA, 7, None)).expect("the account exists");
        machine.run(sign_in(BOB, 7, None)).expect("the account exists");
        assert_eq!((devices(&machine, ADA, 9).len(), devices(&machine, BOB, 9).len()), (0, 1));
    }

    const SESSION: SessionId = SessionId::from_u128(9);

    fn with_session() -> Machine {
        let mut machine = Machine::default();
        let account = account(1, Role::Buyer);
        let account_id = account.account_id;
        machine.run(Command::Register(account)).expect("the address is free");
        let (session_id, refresh_hash, lifetime_ms, session_epoch, device) = (SESSION, [1; 32], 1_000, None, None);
        let sign_in = SignIn { session_id, account_id, refresh_hash, lifetime_ms, session_epoch, device };
        machine.run(Command::SignIn(sign_in)).expect("the account exists");
        machine
    }

    fn exchange(machine: &mut Machine, presented: u8, next: u8) -> Result<commands::Reply, commands::Rejection> {
        machine.run(Command::Refresh(Refresh {
            session_id: SESSION,
            presented_hash: [presented; 32],
            next_hash: [next; 32],
            lifetime_ms: 1_000,
        }))
    }

    #[test]
    fn reused_refresh_token_closes_the_session() {
        let mut machine = with_session();
        assert!(matches!(
            exchange(&mut machine, 1, 2),
            Ok(commands::Reply::Accounts(Reply::Refreshed(session))) if session.refresh_hash == [2; 32]
        ));
        assert_eq!(exchange(&mut machine, 1, 3), Ok(Reply::ReuseDetected.into()));
        assert_eq!(exchange(&mut machine, 2, 3), Err(Rejection::SessionEnded.into()));
    }

    /// Every old refresh token, replayed after every number of exchanges.
    #[test]
    fn replaying_any_old_refresh_token_closes_the_session() {
        for (replayed, at) in (1..=5_u8).flat_map(|at| (0..at).map(move |replayed| (replayed, at))) {
            let mut machine = with_session();
            for token in 1..=at {
                exchange(&mut machine, token, token + 1).expect("the newest token is valid");
            }
            let reuse = exchange(&mut machine, replayed, 99);
            assert_eq!(reuse, Ok(Reply::ReuseDetected.into()), "token {replayed} after {at} exchanges");
            assert_eq!(exchange(&mut machine, at + 1, at + 2), Err(Rejection::SessionEnded.into()));
            assert_eq!(machine.event_count("SessionClosed"), 1);
        }
    }

    #[test]
    fn concurrent_refreshes_succeed_once() {
        for concurrent in [2, 10, 50] {
            let mut machine = with_session();
            let results: Vec<_> = (0..concurrent).map(|n| exchange(&mut machine, 1, 100 + n)).collect();
            let refreshed = |result: &&Result<commands::Reply, commands::Rejection>| {
                matches!(result, Ok(commands::Reply::Accounts(Reply::Refreshed(_))))
            };
            assert_eq!(results.iter().filter(refreshed).count(), 1);
        }
    }

    #[test]
    fn expired_or_closed_session_cannot_be_refreshed() {
        let mut machine = with_session();
        machine.now.0 += 1_000;
        assert_eq!(exchange(&mut machine, 1, 2), Err(Rejection::SessionEnded.into()));
        let mut machine = with_session();
        machine.run(Command::SignOut(SignOut { session_id: SESSION })).expect("signing out always works");
        assert_eq!(exchange(&mut machine, 1, 2), Err(Rejection::SessionEnded.into()));
    }
}
