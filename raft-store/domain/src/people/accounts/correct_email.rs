//! An email address that is not confirmed yet may be mistyped, or somebody else's.

use minicbor::{Decode, Encode};

use super::register::is_email;
use super::sessions::close_sessions;
use super::{Account, Rejection, Reply, VerifyEmail, table, verify_email};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, MailId, SessionId};

/// How often an address can be corrected. Each correction sends mail to an address that nobody has proven.
pub const CORRECTIONS_MAX: u8 = 5;

/// Replaces an address that is not confirmed.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CorrectEmail {
    #[n(0)]
    pub account_id: AccountId,
    /// Normalized by the node that takes the request.
    #[n(1)]
    pub email: String,
    /// The session that stays open.
    #[n(2)]
    pub keep: SessionId,
    /// The id of the first mail to the new address. Further mails get the ids after it.
    #[n(3)]
    pub mail_id: MailId,
}

/// Like [`VerifyEmail`], but only if the account still has the address that the link was sent to.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ConfirmEmail {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub email: String,
}

/// Takes an address from a guest, because its owner says that the account is not theirs.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct DisownEmail {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub email: String,
}

/// Replaces the address, and frees the old one at once; `messaging` sends the receipts again. The other sessions end, and with their
/// epoch every code and link in the old mailbox. The same address again changes nothing.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `BadField`, `EmailConfirmed`, `ChangedRecently`,
/// `TooManyCorrections`, `EmailTaken`. Emits `SessionsClosed`.
pub(super) fn correct_email(tx: &mut Tx, entry: &Entry, command: CorrectEmail) -> Result<Reply, ApplyError> {
    let CorrectEmail { account_id, email, keep, .. } = command;
    let account = table::get(tx, account_id)?.ok_or(Rejection::AccountNotFound)?;
    ensure(account.disabled_at.is_none(), Rejection::Disabled)?;
    ensure(is_email(&email), Rejection::BadField)?;
    if account.has_address(&email) {
        return Ok(Reply::Changed(account));
    }
    ensure(account.email_verified_at.is_none(), Rejection::EmailConfirmed)?;
    if let Some(former) = &account.former_email {
        return Err(Rejection::ChangedRecently { until: former.until }.into());
    }
    let corrections = account.email_corrections.unwrap_or(0);
    ensure(corrections < CORRECTIONS_MAX, Rejection::TooManyCorrections)?;
    ensure(table::by_email(tx, &email)?.is_none(), Rejection::EmailTaken)?;
    // No rejections from here on.
    tx.delete(table::email_key(&account.email));
    tx.put(table::email_key(&email), &account_id);
    let account = Account { email, email_refused_at: None, email_corrections: Some(corrections + 1), ..account };
    tx.buyer_changed(account_id);
    Ok(Reply::Changed(close_sessions(tx, entry, account, Some(keep))?))
}

/// Rejects, in this order: `NotFound` (the account has another address), `Disabled`.
pub(super) fn confirm_email(tx: &mut Tx, entry: &Entry, command: ConfirmEmail) -> Result<Reply, ApplyError> {
    let ConfirmEmail { account_id, email } = command;
    with_address(tx, account_id, &email)?;
    verify_email::verify_email(tx, entry, VerifyEmail { account_id })
}

/// Frees the address for its owner. The guest keeps its session and its orders, and can enter the right address.
///
/// Rejects: `NotFound` (the account has another address, or is no unconfirmed guest).
pub(super) fn disown_email(tx: &mut Tx, entry: &Entry, command: DisownEmail) -> Result<Reply, ApplyError> {
    let account = with_address(tx, command.account_id, &command.email)?;
    ensure(account.is_unconfirmed_guest(), Rejection::NotFound)?;
    // No rejections from here on.
    tx.delete(table::email_key(&account.email));
    tx.buyer_changed(account.id);
    let account = Account { email: String::new(), version: entry.index, ..account };
    tx.put(table::account_key(account.id), &account);
    Ok(Reply::Changed(account))
}

fn with_address(tx: &Tx, id: AccountId, email: &str) -> Result<Account, ApplyError> {
    let account = table::get(tx, id)?.filter(|account| is_email(email) && account.has_address(email));
    account.ok_or_else(|| Rejection::NotFound.into())
}
