//! Whether the owner of an account reads mail at its address.

use minicbor::Decode;

use super::{Account, Rejection, Reply, VerifyEmail, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::storage::rows;
use crate::{AccountId, ApplyError, Entry, FatalError, Timestamp, View};

/// Marks the address as read by its owner, who has opened a link in a mail.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`.
pub(super) fn verify_email(tx: &mut Tx, entry: &Entry, command: VerifyEmail) -> Result<Reply, ApplyError> {
    let account = table::get(tx, command.account_id)?.ok_or(Rejection::AccountNotFound)?;
    ensure(account.disabled_at.is_none(), Rejection::Disabled)?;
    Ok(Reply::Changed(verified(tx, entry, account)))
}

/// Marks the address as read by its owner, and as accepting mail. Writes nothing if it is.
pub(crate) fn mark_email_verified(tx: &mut Tx, entry: &Entry, id: AccountId) -> Result<(), FatalError> {
    if let Some(account) = table::get(tx, id)? {
        verified(tx, entry, account);
    }
    Ok(())
}

fn verified(tx: &mut Tx, entry: &Entry, account: Account) -> Account {
    if account.reads_mail() {
        return account;
    }
    let account = Account { version: entry.index, ..with_proven_address(entry, account) };
    tx.put(table::account_key(account.id), &account);
    account
}

/// The account of a person who reads mail at its address.
pub(super) fn with_proven_address(entry: &Entry, account: Account) -> Account {
    let email_verified_at = account.email_verified_at.or(Some(entry.now));
    Account { email_verified_at, email_refused_at: None, ..account }
}

/// Marks the address as refused by a relay for good. Writes nothing if it is, or if the account is closed.
pub(crate) fn mark_email_refused(tx: &mut Tx, entry: &Entry, id: AccountId) -> Result<(), FatalError> {
    let is_new = |account: &Account| account.email_refused_at.is_none() && account.closed_at.is_none();
    if let Some(account) = table::get(tx, id)?.filter(is_new) {
        let account = Account { email_refused_at: Some(entry.now), version: entry.index, ..account };
        tx.put(table::account_key(id), &account);
    }
    Ok(())
}

/// Lets mail go to the address again. Writes nothing unless it is marked as refused.
pub(crate) fn clear_email_refused(tx: &mut Tx, entry: &Entry, id: AccountId) -> Result<(), FatalError> {
    if let Some(account) = table::get(tx, id)?
        && account.email_refused_at.is_some()
    {
        tx.put(table::account_key(id), &Account { email_refused_at: None, version: entry.index, ..account });
    }
    Ok(())
}

/// The email address of an account, if it is confirmed. Purchases call this, so it decodes no other field.
pub(crate) fn confirmed_email(view: &dyn View, id: AccountId) -> Result<Option<String>, FatalError> {
    #[derive(Decode)]
    struct EmailOnly {
        #[n(1)]
        email: String,
        #[n(9)]
        email_verified_at: Option<Timestamp>,
    }
    let account: Option<EmailOnly> = rows::read_row(view, &table::account_key(id), "an account")?;
    Ok(account.filter(|account| account.email_verified_at.is_some()).map(|account| account.email))
}

/// Whether the owner has confirmed the address of the account.
pub fn is_email_verified(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    Ok(table::get(view, id)?.is_some_and(|account| account.email_verified_at.is_some()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::accounts::{Command, Disable, Role};

    #[test]
    fn address_is_confirmed_once_by_an_account_that_is_not_disabled() {
        let mut machine = Machine::default();
        let account_id = AccountId::from_u128(1);
        let verify = || Command::VerifyEmail(VerifyEmail { account_id });
        assert_eq!(machine.run(verify()), Err(Rejection::AccountNotFound.into()));
        machine.run(Command::Register(account(1, Role::Buyer))).expect("the address is free");
        assert_eq!(is_email_verified(&machine.view, account_id).ok(), Some(false));
        let first = machine.run(verify());
        machine.now.0 += 5;
        assert_eq!(machine.run(verify()), first, "the existing row");
        assert_eq!(is_email_verified(&machine.view, account_id).ok(), Some(true));
        machine.run(Command::Disable(Disable { account_id })).expect("it exists");
        assert_eq!(machine.run(verify()), Err(Rejection::Disabled.into()));
    }
}
