//! Another address for an account, and the way back: the former one still works for a week, in case a thief has changed
//! it.

use super::api_keys::revoke_all;
use super::register::is_email;
use super::sessions::close_sessions;
use super::table::DueAccount;
use super::vouching::unlink;
use super::{
    Account, ChangeEmail, Event, FORMER_EMAIL_MS, FormerEmail, Rejection, Reply, RestoreEmail, SignInMethods, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError};

/// Changes the address of an account. Its sessions stay open. Of the same address only the spelling changes, if at all.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `BadField`, `EmailFollowsSite`, `EmailTaken`, `ChangedRecently`
/// (a thief could else change it twice). Emits `EmailChanged`.
pub(super) fn change_email(tx: &mut Tx, entry: &Entry, command: ChangeEmail) -> Result<Reply, ApplyError> {
    let ChangeEmail { account_id, email, verified, secret } = command;
    let account = table::get(tx, account_id)?.ok_or(Rejection::AccountNotFound)?;
    ensure(account.disabled_at.is_none(), Rejection::Disabled)?;
    ensure(is_email(&email), Rejection::BadField)?;
    if account.email == email {
        return Ok(Reply::Changed(account));
    }
    // Otherwise a customer could take somebody's address, and be vouched for again once its owner uses the account.
    ensure(!account.follows_site(), Rejection::EmailFollowsSite)?;
    tx.buyer_changed(account_id);
    if account.has_address(&email) {
        let account = Account { email, version: entry.index, ..account };
        tx.put(table::account_key(account_id), &account);
        return Ok(Reply::Changed(account));
    }
    let owner = table::by_email(tx, &email)?;
    ensure(owner.is_none_or(|owner| owner.id == account_id), Rejection::EmailTaken)?;
    if let Some(former) = &account.former_email {
        return Err(Rejection::ChangedRecently { until: former.until }.into());
    }
    // No rejections from here on.
    let until = entry.now.after_ms(FORMER_EMAIL_MS);
    let account = Account {
        email,
        former_email: Some(Box::new(FormerEmail { email: account.email, until, secret })),
        // The first proof counts, or what was added since would look as if a stranger had done it.
        email_verified_at: account.email_verified_at.or(Some(entry.now)).filter(|_| verified),
        email_refused_at: None,
        version: entry.index,
        ..account
    };
    table::insert(tx, &account);
    table::put_due(tx, DueAccount { at: until, id: account_id, after: None });
    tx.emit(Event::EmailChanged { account_id });
    Ok(Reply::Changed(account))
}

/// Brings the former address back, and frees the other one. A thief may know the password, and have sessions, API keys
/// and passkeys: all of them end, and the owner gets a new password by mail. No second factor is asked for then, since it
/// may be the thief's. So may the external id.
///
/// Rejects: `NotFound` (no account, no former address, another secret, or over). Emits `SessionClosed` for each API key,
/// and `SessionsClosed`.
pub(super) fn restore_email(tx: &mut Tx, entry: &Entry, command: RestoreEmail) -> Result<Reply, ApplyError> {
    let RestoreEmail { account_id, secret } = command;
    let mut account = table::get(tx, account_id)?.ok_or(Rejection::NotFound)?;
    let former = account.former_email.take();
    let former = former.filter(|former| former.secret == secret && former.until > entry.now);
    let former = former.ok_or(Rejection::NotFound)?;
    // No rejections from here on.
    tx.delete(table::email_key(&account.email));
    table::delete_due(tx, former.until, account_id);
    tx.buyer_changed(account_id);
    revoke_all(tx, account_id)?;
    unlink(tx, &account);
    table::put_sign_in_methods(tx, account_id, &SignInMethods::default());
    let account = Account {
        email: former.email,
        password_hash: String::new(),
        email_verified_at: Some(entry.now),
        email_refused_at: None,
        second_factor: None,
        external_id: None,
        ..account
    };
    Ok(Reply::Changed(close_sessions(tx, entry, account, None)?))
}

/// Frees the former address of an account.
pub(crate) fn end_former_email(tx: &mut Tx, entry: &Entry, id: AccountId) -> Result<(), FatalError> {
    if let Some(mut account) = table::get(tx, id)?
        && let Some(former) = account.former_email.take()
    {
        tx.delete(table::email_key(&former.email));
        account.version = entry.index;
        tx.put(table::account_key(id), &account);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::accounts;
    use crate::people::accounts::{
        AddApiKey, ChangePassword, Command, Disable, Right, Role, SignIn, api_keys, by_email, get,
    };
    use crate::{ApiKeyId, Rejection as AnyRejection, Reply as AnyReply, SessionId};

    const ADA: AccountId = AccountId::from_u128(1);
    const BEN: AccountId = AccountId::from_u128(2);
    const OLD: &str = "account-1@example.com";

    /// Two accounts with state version 3.
    fn machine() -> Machine {
        let mut machine = Machine::with_creator();
        machine.run(Command::Register(account(2, Role::Buyer))).expect("the address is free");
        machine
    }

    fn change(machine: &mut Machine, account_id: AccountId, email: &str) -> Result<AnyReply, AnyRejection> {
        machine.run(Command::ChangeEmail(ChangeEmail {
            account_id,
            email: email.into(),
            verified: true,
            secret: [7; 16],
        }))
    }

    fn restore(machine: &mut Machine, byte: u8) -> Result<AnyReply, AnyRejection> {
        machine.run(Command::RestoreEmail(RestoreEmail { account_id: ADA, secret: [byte; 16] }))
    }

    fn ada(machine: &Machine) -> Account {
        get(&machine.view, ADA).expect("in-memory reads do not fail").expect("it exists")
    }

    /// Whose address this is.
    fn owner(machine: &Machine, email: &str) -> Option<AccountId> {
        by_email(&machine.view, email).expect("in-memory reads do not fail").map(|account| account.id)
    }

    #[test]
    fn both_addresses_work_for_a_week_and_then_the_former_one_is_free() {
        let mut machine = machine();
        let (new, changed_at) = ("Ada@new.example", machine.now);
        for _ in 0..2 {
            change(&mut machine, ADA, new).expect("the address is free");
        }
        assert_eq!((ada(&machine).email.as_str(), ada(&machine).email_verified_at), (new, Some(changed_at)));
        assert_eq!([OLD, new].map(|email| owner(&machine, email)), [Some(ADA); 2]);
        assert_eq!(change(&mut machine, BEN, OLD), Err(Rejection::EmailTaken.into()));
        machine.now.0 += FORMER_EMAIL_MS - 1;
        machine.tick();
        assert_eq!(owner(&machine, OLD), Some(ADA));
        machine.now.0 += 1;
        machine.tick();
        assert_eq!((owner(&machine, OLD), ada(&machine).former_email), (None, None));
        change(&mut machine, BEN, OLD).expect("it is free");
        assert_eq!(change(&mut machine, ADA, OLD), Err(Rejection::EmailTaken.into()));
        change(&mut machine, ADA, "ada@third.example").expect("a week is over");
        assert_eq!(machine.event_count("EmailChanged"), 3);
    }

    #[test]
    fn address_changes_once_a_week_but_its_spelling_at_any_time() {
        let mut machine = machine();
        change(&mut machine, ADA, "ada@new.example").expect("the address is free");
        let until = machine.now.after_ms(FORMER_EMAIL_MS);
        for email in ["ada@third.example", OLD] {
            assert_eq!(change(&mut machine, ADA, email), Err(Rejection::ChangedRecently { until }.into()));
        }
        change(&mut machine, ADA, "Ada@New.example").expect("it is the same address");
        assert_eq!((ada(&machine).email.as_str(), machine.event_count("EmailChanged")), ("Ada@New.example", 1));
        assert_eq!(owner(&machine, "ada@new.example"), Some(ADA));
    }

    #[test]
    fn address_that_no_link_has_proven_is_not_confirmed() {
        let mut machine = machine();
        let verify = accounts::VerifyEmail { account_id: ADA };
        machine.run(Command::VerifyEmail(verify)).expect("it exists");
        let email = "ada@new.example".to_owned();
        let change = ChangeEmail { account_id: ADA, email, verified: false, secret: [7; 16] };
        assert!(!format!("{change:?}").contains("[7"), "the secret is not in debug output");
        machine.run(Command::ChangeEmail(change)).expect("the address is free");
        assert_eq!(ada(&machine).email_verified_at, None);
        assert!(!format!("{:?}", ada(&machine)).contains("[7"));
    }

    #[test]
    fn missing_and_disabled_accounts_and_bad_addresses_are_rejected() {
        let mut machine = machine();
        let missing = change(&mut machine, AccountId::from_u128(9), "a@b");
        assert_eq!(missing, Err(Rejection::AccountNotFound.into()));
        assert_eq!(change(&mut machine, ADA, "ada"), Err(Rejection::BadField.into()));
        machine.run(Command::Disable(Disable { account_id: ADA })).expect("it exists");
        assert_eq!(change(&mut machine, ADA, "ada"), Err(Rejection::Disabled.into()));
    }

    #[test]
    fn undoing_a_change_ends_everything_that_lets_anybody_in() {
        let mut machine = machine();
        change(&mut machine, ADA, "thief@new.example").expect("the address is free");
        let (password_hash, keep, password_check, by_mail) = ("new".into(), None, None, None);
        let password = ChangePassword { account_id: ADA, password_hash, keep, password_check, by_mail };
        machine.run(Command::ChangePassword(password)).expect("it exists");
        let session_id = SessionId::from_u128(5);
        let sign_in = SignIn {
            session_id,
            account_id: ADA,
            refresh_hash: [1; 32],
            lifetime_ms: 60_000,
            session_epoch: Some(1),
            device: None,
        };
        machine.run(Command::SignIn(sign_in)).expect("the session epoch is current");
        let key = AddApiKey {
            account_id: ADA,
            key_id: ApiKeyId::from_u128(6),
            name: "Till".into(),
            secret_hash: [1; 32],
            rights: Right::Read.bit(),
            per_minute: 60,
            lifetime_ms: None,
            creator_id: None,
            helper: None,
        };
        machine.run(Command::AddApiKey(key)).expect("it is the first");
        assert_eq!(restore(&mut machine, 8), Err(Rejection::NotFound.into()), "another secret");
        restore(&mut machine, 7).expect("the link is valid");
        let restored = ada(&machine);
        assert_eq!((restored.email.as_str(), restored.password_hash.as_str()), (OLD, ""));
        assert_eq!(restored.email_verified_at, Some(machine.now));
        assert_eq!(accounts::active_session(&machine.view, session_id).ok(), Some(None));
        assert_eq!(api_keys(&machine.view, ADA).ok(), Some(vec![]));
        let closed = accounts::Event::SessionClosed { session_id: ApiKeyId::from_u128(6).session() };
        assert!(machine.events.contains(&closed.into()));
        assert_eq!(owner(&machine, "thief@new.example"), None);
        assert_eq!(restore(&mut machine, 7), Err(Rejection::NotFound.into()), "it is done");
        change(&mut machine, ADA, "ada@new.example").expect("there is no former address");
    }

    #[test]
    fn change_can_be_undone_for_a_week() {
        for (waited_ms, is_possible) in [(FORMER_EMAIL_MS - 1, true), (FORMER_EMAIL_MS, false)] {
            let mut machine = machine();
            change(&mut machine, ADA, "ada@new.example").expect("the address is free");
            machine.now.0 += waited_ms;
            assert_eq!(restore(&mut machine, 7).is_ok(), is_possible);
        }
    }
}
