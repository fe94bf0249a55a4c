//! Gives the accounts from before state version 4 their standing: creators count as approved, and those who were
//! disabled or lost their role are suspended.

use minicbor::{Decode, Encode};

use super::standing::{follow_account, update};
use crate::catalogue::products;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Account, Role};
use crate::selling::drops;
use crate::storage::{keys, rows};
use crate::{AccountId, Entry, FatalError, Feature, View};

#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    /// The account that was processed last.
    #[n(0)]
    after: Option<AccountId>,
    #[n(1)]
    is_done: bool,
}

fn progress(view: &dyn View) -> Result<Progress, FatalError> {
    Ok(rows::read_row(view, &keys::SELLER_BACKFILL, "the backfill of sellers")?.unwrap_or_default())
}

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::SellerApproval.is_active(view)? && !progress(view)?.is_done)
}

/// Processes at most `limit` accounts, which must be at least 1, and returns their number, at least 1. Earlier writes
/// are flushed: only for ticks.
pub(crate) fn backfill(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    let page = accounts::list(tx, progress(tx)?.after, limit)?;
    let mut after = None;
    let mut done = 0;
    for account in &page {
        after = Some(account.id);
        done += 1;
        if account.closed_at.is_none() && has_sold(tx, account)? {
            let seller = update(tx, entry, account.id, |seller| follow_account(seller, account, false))?;
            tx.flush();
            // Suspending a creator also changes drops, so the step ends here.
            if seller.is_suspended {
                break;
            }
        }
    }
    tx.put(keys::SELLER_BACKFILL, &Progress { after, is_done: done == page.len() && done < limit });
    Ok(done.max(1))
}

fn has_sold(view: &dyn View, account: &Account) -> Result<bool, FatalError> {
    let own_drops = drops::Filter { creator: Some(account.id), ..drops::Filter::default() };
    Ok(account.role == Role::Creator
        || !products::list(view, products::Filter::ByCreator(account.id), None, 1)?.is_empty()
        || !drops::list(view, own_drops, None, 1)?.is_empty())
}
