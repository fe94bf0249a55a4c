use super::types::{DISPLAY_NAME_MAX, EMAIL_MAX, LANGUAGE_MAX};
use super::{Account, Event, Register, Rejection, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::values::length;
use crate::{ApplyError, Entry, FatalError, Feature, View};

/// Registers an account.
///
/// Rejects, in this order: `BadField`, `EmailTaken`. Emits `Registered`. Registering the same account id again returns
/// the existing account.
pub(crate) fn register(tx: &mut Tx, entry: &Entry, command: Register) -> Result<Reply, ApplyError> {
    ensure(is_well_formed(tx, &command.email, &command.display_name)?, Rejection::BadField)?;
    let language = if Feature::AccountLanguage.is_active(tx)? { command.language.clone() } else { None };
    ensure(language.as_deref().is_none_or(is_language), Rejection::BadField)?;
    if let Some(existing) = table::get(tx, command.account_id)? {
        return Ok(Reply::Registered(existing));
    }
    ensure(table::by_email(tx, &command.email)?.is_none(), Rejection::EmailTaken)?;
    // No rejections from here on.
    let account = new_account(entry, Register { language, ..command });
    table::insert(tx, &account);
    tx.emit(Event::Registered { account_id: account.id, role: account.role });
    Ok(Reply::Registered(account))
}

pub(super) fn new_account(entry: &Entry, command: Register) -> Account {
    Account {
        id: command.account_id,
        email: command.email,
        display_name: command.display_name,
        role: command.role,
        password_hash: command.password_hash,
        created_at: entry.now,
        version: entry.index,
        session_epoch: None,
        disabled_at: None,
        email_verified_at: None,
        email_refused_at: None,
        former_email: None,
        closed_at: None,
        sites: None,
        second_factor: None,
        password_mailed_at: None,
        guest: None,
        email_corrections: None,
        external_id: None,
        language: command.language,
    }
}

pub(super) fn is_well_formed(view: &dyn View, email: &str, display_name: &str) -> Result<bool, FatalError> {
    Ok(is_email(email) && is_name(view, display_name)?)
}

/// Whether a text can be the address of an account.
pub(crate) fn is_email(text: &str) -> bool {
    text.contains('@') && text.len() <= EMAIL_MAX
}

/// Whether a text can be the name of an account.
pub(super) fn is_name(view: &dyn View, text: &str) -> Result<bool, FatalError> {
    Ok(!text.is_empty() && length::at_most(view, DISPLAY_NAME_MAX, text)?)
}

/// Whether a text can be the code of a language. Which ones the shop speaks is known elsewhere.
pub(super) fn is_language(text: &str) -> bool {
    (1..=LANGUAGE_MAX).contains(&text.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Reply as AnyReply;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::accounts::{Command, Role, by_email};

    #[test]
    fn email_addresses_are_unique_case_insensitively() {
        let mut machine = Machine::default();
        machine.run(Command::Register(account(1, Role::Buyer))).expect("the address is free");
        let again = Register { email: "Account-1@Example.COM".into(), ..account(2, Role::Creator) };
        assert_eq!(machine.run(Command::Register(again)), Err(Rejection::EmailTaken.into()));
        let found = by_email(&machine.view, "ACCOUNT-1@example.com").expect("in-memory reads do not fail");
        assert_eq!(found.map(|found| found.id), Some(account(1, Role::Buyer).account_id));
    }

    #[test]
    fn registering_again_returns_the_same_account() {
        let mut machine = Machine::default();
        let first = machine.run(Command::Register(account(1, Role::Buyer)));
        assert_eq!(machine.run(Command::Register(account(1, Role::Buyer))), first);
    }

    #[test]
    fn registering_again_does_not_change_the_address() {
        let mut machine = Machine::default();
        let first = machine.run(Command::Register(account(1, Role::Buyer)));
        let moved = Register { email: "elsewhere@example.com".into(), ..account(1, Role::Buyer) };
        assert_eq!(machine.run(Command::Register(moved)), first);
        assert_eq!(by_email(&machine.view, "elsewhere@example.com").expect("in-memory reads do not fail"), None);
    }

    #[test]
    fn malformed_address_or_name_is_rejected() {
        let mut machine = Machine::default();
        for invalid in [
            Register { email: "nobody".into(), ..account(1, Role::Buyer) },
            Register { display_name: String::new(), ..account(1, Role::Buyer) },
            Register { display_name: "x".repeat(201), ..account(1, Role::Buyer) },
        ] {
            assert_eq!(machine.run(Command::Register(invalid)), Err(Rejection::BadField.into()));
        }
    }

    #[test]
    fn language_is_stored_since_state_version_3() {
        let mut machine = Machine::at_version(1);
        let mut register = |n, language: &str| {
            let register = Register { language: Some(language.into()), ..account(n, Role::Buyer) };
            let reply = machine.run(Command::Register(register));
            machine.activate_latest_version();
            reply.map(|reply| match reply {
                AnyReply::Accounts(Reply::Registered(account)) => account.language,
                other => panic!("{other:?}"),
            })
        };
        assert_eq!(register(1, "de"), Ok(None));
        assert_eq!(register(2, "de"), Ok(Some("de".into())));
        assert_eq!(register(3, "de-AT-xyz"), Err(Rejection::BadField.into()));
    }
}
