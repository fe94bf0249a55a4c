//! Closing an account for good.

use super::api_keys::revoke_all;
use super::recently_disabled::record_disabled;
use super::sessions::close_sessions;
use super::table::DueAccount;
use super::vouching::unlink;
use super::{Account, Close, Rejection, Reply, Role, SignInMethods, table};
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError};

/// Closes an account. Its row stays, without the person: orders and drops refer to it. A creator keeps the name, which is
/// on receipts, but not the role, so that no account can follow any more. Ticks release the units that it holds, and
/// delete what belongs to it. Closing again changes nothing.
///
/// Rejects: `AccountNotFound`. Emits `SessionClosed` for each API key, and `SessionsClosed`.
pub(super) fn close(tx: &mut Tx, entry: &Entry, command: Close) -> Result<Reply, ApplyError> {
    let account = table::get(tx, command.account_id)?.ok_or(Rejection::AccountNotFound)?;
    if account.closed_at.is_some() {
        return Ok(Reply::Changed(account));
    }
    tx.delete(table::email_key(&account.email));
    if let Some(former) = &account.former_email {
        tx.delete(table::email_key(&former.email));
        table::delete_due(tx, former.until, account.id);
    }
    table::put_sites(tx, account.id, account.sites(), &[]);
    unlink(tx, &account);
    revoke_all(tx, account.id)?;
    table::put_sign_in_methods(tx, account.id, &SignInMethods::default());
    tx.buyer_changed(account.id);
    record_disabled(tx, entry, account.id)?;
    table::put_due(tx, DueAccount { at: entry.now, id: account.id, after: None });
    let account = Account {
        email: String::new(),
        display_name: if account.role == Role::Creator { account.display_name } else { String::new() },
        role: Role::Buyer,
        password_hash: String::new(),
        disabled_at: Some(entry.now),
        email_verified_at: None,
        email_refused_at: None,
        former_email: None,
        closed_at: Some(entry.now),
        sites: None,
        second_factor: None,
        password_mailed_at: None,
        guest: None,
        email_corrections: None,
        external_id: None,
        language: None,
        ..account
    };
    Ok(Reply::Changed(close_sessions(tx, entry, account, None)?))
}

/// Deletes at most `limit` sessions of a closed account, and returns how many.
pub(crate) fn forget(tx: &mut Tx, _entry: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    let sessions = table::listed_sessions(tx, account, limit)?;
    for session in &sessions {
        tx.delete(table::session_key(*session));
        tx.delete(table::session_by_account_key(account, *session));
    }
    tx.flush();
    Ok(sessions.len())
}
