//! Creators' names that do not look alike.

use super::standing::{apply_to_account, update};
use super::types::UNINDEXED;
use super::{CreatorName, IndexNames, NAMES_MAX, NameKeys, Rejection, Rename, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Account};
use crate::{AccountId, ApplyError, Entry, FatalError};

/// Rejects, in this order: `BadField`, `NameTaken`. A creator may respell its name although an older one looks like it.
pub(super) fn ensure_free(tx: &Tx, id: AccountId, keys: NameKeys) -> Result<(), ApplyError> {
    ensure(!keys.contains(&UNINDEXED[0]), Rejection::BadField)?;
    ensure(is_name_free(tx, id, keys)?, Rejection::NameTaken)
}

/// Whether a name looks like the creator's own, or like that of no other creator.
pub(crate) fn is_name_free(tx: &Tx, id: AccountId, keys: NameKeys) -> Result<bool, FatalError> {
    Ok(table::seller(tx, id)?.name_keys == Some(keys) || !table::is_name_taken(tx, id, keys)?)
}

/// Rejects `BadField` without a name, then like [`ensure_free`], then like editing an account.
pub(super) fn rename(tx: &mut Tx, entry: &Entry, command: Rename) -> Result<Reply, ApplyError> {
    let Rename { edit, name_keys } = command;
    ensure(edit.display_name.is_some(), Rejection::BadField)?;
    ensure_free(tx, edit.account_id, name_keys)?;
    let account = edit_account(tx, entry, edit)?;
    update(tx, entry, account.id, |seller| seller.name_keys = seller.name_keys.and(Some(name_keys)))?;
    Ok(Reply::Account(account))
}

pub(super) fn edit_account(tx: &mut Tx, entry: &Entry, edit: accounts::Edit) -> Result<Account, ApplyError> {
    let (id, command) = (edit.account_id, accounts::Command::Edit(edit));
    crate::catalogue::names::keep_creator_name(tx, entry, &command)?;
    apply_to_account(tx, entry, command)?;
    Ok(accounts::get(tx, id)?.ok_or_else(|| FatalError::new("renaming a creator", format!("{id} does not exist")))?)
}

/// Stores the keys of names that have none, even if they look alike. Skips creators who were renamed meanwhile.
///
/// Rejects: `BadField`.
pub(super) fn index(tx: &mut Tx, entry: &Entry, command: IndexNames) -> Result<Reply, ApplyError> {
    let are_valid = command.names.iter().all(|name| !name.keys.contains(&UNINDEXED[0]));
    ensure(are_valid && command.names.len() <= NAMES_MAX, Rejection::BadField)?;
    // No rejections from here on.
    for CreatorName { account_id, name, keys } in command.names {
        if accounts::get(tx, account_id)?.is_some_and(|account| account.display_name == name) {
            update(tx, entry, account_id, |seller| {
                if seller.name_keys == Some(UNINDEXED) {
                    seller.name_keys = Some(keys);
                }
            })?;
            tx.flush();
        }
    }
    Ok(Reply::Done)
}
