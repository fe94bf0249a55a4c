use super::register::is_well_formed;
use super::{Account, IMPORT_MAX, Import, ImportedAccount, Rejection, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, FatalError, Feature};

/// Imports accounts from elsewhere. An account whose id or address is taken is counted and skipped, so an import can be
/// repeated.
///
/// Rejects: `BadField`. Emits nothing.
pub(super) fn import(tx: &mut Tx, entry: &Entry, command: Import) -> Result<Reply, ApplyError> {
    ensure(command.accounts.len() <= IMPORT_MAX, Rejection::BadField)?;
    for new in &command.accounts {
        ensure(is_well_formed(tx, &new.email, &new.display_name)?, Rejection::BadField)?;
    }
    // No rejections from here on.
    let is_verified = command.verified == Some(true) && Feature::Mail.is_active(tx)?;
    let (mut added, mut taken) = (0, 0);
    for new in command.accounts {
        if is_taken(tx, &new)? {
            taken += 1;
            continue;
        }
        let account = Account {
            id: new.account_id,
            email: new.email,
            display_name: new.display_name,
            role: new.role,
            password_hash: new.password_hash,
            created_at: entry.now,
            version: entry.index,
            disabled_at: None,
            session_epoch: None,
            email_verified_at: is_verified.then_some(entry.now),
            email_refused_at: None,
            former_email: None,
            closed_at: None,
            sites: None,
            second_factor: None,
            password_mailed_at: None,
            guest: None,
            email_corrections: None,
            external_id: None,
            language: None,
        };
        table::insert(tx, &account);
        tx.flush();
        added += 1;
    }
    Ok(Reply::Imported { added, taken })
}

fn is_taken(tx: &Tx, new: &ImportedAccount) -> Result<bool, FatalError> {
    Ok(table::exists(tx, new.account_id)? || table::by_email(tx, &new.email)?.is_some())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::AccountId;
    use crate::foundation::commands;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::accounts::{Command, Register, Role, by_email, get};

    fn imported(n: u128, email: &str) -> ImportedAccount {
        ImportedAccount {
            account_id: AccountId::from_u128(n),
            email: email.into(),
            display_name: format!("Account {n}"),
            role: Role::Buyer,
            password_hash: String::new(),
        }
    }

    fn import(machine: &mut Machine, accounts: &[(u128, &str)]) -> Result<commands::Reply, commands::Rejection> {
        let accounts = accounts.iter().map(|(n, email)| imported(*n, email)).collect();
        machine.run(Command::Import(Import { accounts, verified: None }))
    }

    #[test]
    fn imported_addresses_can_be_known_to_be_right_since_state_version_3() {
        let mut machine = Machine::at_version(1);
        let mut verified_at = |n, verified| {
            let accounts = vec![imported(n, &format!("{n}@example.com"))];
            machine.run(Command::Import(Import { accounts, verified })).expect("the address is free");
            machine.activate_latest_version();
            let account = get(&machine.view, AccountId::from_u128(n)).expect("in-memory reads do not fail");
            account.and_then(|account| account.email_verified_at)
        };
        let at = [(1, Some(true)), (2, Some(true)), (3, Some(false)), (4, None)].map(|(n, is)| verified_at(n, is));
        assert_eq!(at, [None, Some(machine.now), None, None]);
    }

    #[test]
    fn import_is_idempotent_and_keeps_existing_accounts() {
        let mut machine = Machine::default();
        machine.run(Command::Register(account(1, Role::Creator))).expect("the address is free");
        let list = [(1, "a@b"), (2, "ACCOUNT-1@example.com"), (3, "c@d"), (4, "C@d"), (5, "e@f"), (5, "g@h")];
        assert_eq!(import(&mut machine, &list), Ok(Reply::Imported { added: 2, taken: 4 }.into()));
        assert_eq!(import(&mut machine, &list), Ok(Reply::Imported { added: 0, taken: 6 }.into()));
        let found = by_email(&machine.view, "E@F").expect("in-memory reads do not fail");
        assert_eq!(found.map(|found| (found.id, found.created_at)), Some((AccountId::from_u128(5), machine.now)));
        let first =
            get(&machine.view, AccountId::from_u128(1)).expect("in-memory reads do not fail").expect("it exists");
        assert_eq!((first.email.as_str(), first.role), ("account-1@example.com", Role::Creator));
        assert_eq!(machine.event_count("Registered"), 1);
    }

    #[test]
    fn import_with_too_many_accounts_or_one_bad_address_is_rejected() {
        let mut machine = Machine::default();
        assert_eq!(import(&mut machine, &[(1, "a@b"), (2, "nobody")]), Err(Rejection::BadField.into()));
        assert_eq!(import(&mut machine, &[(1, "a@b"); IMPORT_MAX + 1]), Err(Rejection::BadField.into()));
        assert_eq!(get(&machine.view, AccountId::from_u128(1)).ok(), Some(None));
        machine.run(Command::Register(Register { ..account(1, Role::Buyer) })).expect("the id is free");
    }
}
