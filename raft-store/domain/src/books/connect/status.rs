//! What the gateway reports about an account after it was created.

use super::{OnProblem, Rejection, RemindOfRefunds, Reply, ReportStatus, Status, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

/// Records a status. While it is not active, `on_problem` pauses the account's drops; the creator is told once.
///
/// Rejects, in this order: `NotFound`, `Stale`.
pub(super) fn report(
    tx: &mut Tx,
    entry: &Entry,
    command: ReportStatus,
    on_problem: OnProblem,
) -> Result<Reply, ApplyError> {
    let mut account = table::account(tx, &command.account_id)?.ok_or(Rejection::NotFound)?;
    ensure(account.checks == command.checks, Rejection::Stale)?;
    // No rejections from here on.
    let has_stopped = account.is_active() && command.status != Status::Active;
    account.status = account.status_after(command.status);
    account.was_active |= account.is_active();
    account.checks = account.checks.wrapping_add(1);
    account.checked_at = entry.now;
    account.wallet_domain = command.wallet_domain.or(account.wallet_domain);
    table::put_account(tx, &account);
    if !account.is_active() {
        on_problem(tx, entry, &account, has_stopped)?;
    }
    Ok(Reply::Account(account))
}

/// Tells the creator of waiting refunds, unless that was done lately. Rejects: `NotFound`.
pub(super) fn remind_of_refunds(
    tx: &mut Tx,
    entry: &Entry,
    command: &RemindOfRefunds,
    on_problem: OnProblem,
) -> Result<Reply, ApplyError> {
    let mut account = table::account(tx, &command.account_id)?.ok_or(Rejection::NotFound)?;
    if account.is_reminder_due(entry.now) {
        account.reminded_at = Some(entry.now);
        table::put_account(tx, &account);
        on_problem(tx, entry, &account, true)?;
    }
    Ok(Reply::Account(account))
}
