//! How many bytes a seller's catalogue may take.
//!
//! The rows that a command writes are measured, so that indexes count too, and a new field needs no rule. Rows from before
//! that version are not counted: nobody is over their quota because of an upgrade.

use super::{ApplicationState, Rejection, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::storage::{keys, rows};
use crate::{AccountId, ApplyError, FatalError, View};

/// The quota of a seller who [has the full one](has_full_quota).
pub const QUOTA_BYTES: u64 = 1 << 30;
/// The quota of any other seller. Anybody can open such an account in a second.
pub const SMALL_QUOTA_BYTES: u64 = 16 << 20;

/// The tables that grow with a seller's commands, and that no retention empties.
const COUNTED_TABLES: [u8; 23] = [
    keys::PRODUCT,
    keys::PRODUCT_BY_CREATOR,
    keys::PRODUCT_BY_TAG,
    keys::PRODUCT_BY_WORD,
    keys::PRODUCT_BY_SKU,
    keys::DRAFT_BY_CREATOR,
    keys::FORMER_PRODUCT_NAME,
    keys::FORMER_SELLER,
    keys::SHELF_TALLY[0],
    keys::SHELF_LOANS,
    keys::DROP,
    keys::DROP_BY_CREATOR,
    keys::DROP_BY_CREATOR_STAGE,
    keys::DROP_BY_PRODUCT,
    keys::DROP_BY_STAGE,
    keys::STOCK,
    keys::STOCK_CHANGE,
    keys::SERIES,
    keys::SLUG,
    keys::SLUG_OF_PRODUCT[0],
    keys::DISCOUNT_CODE,
    keys::SELLER_DETAILS,
    keys::OWN_TERMS,
];

/// What a command does to a seller's catalogue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// It is refused if it grows the catalogue beyond the quota.
    Adding,
    /// It runs or corrects what is on sale. A full catalogue must not stop that, so it has room up to twice the quota.
    Managing,
}

fn usage_key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::STORED_BYTES, account.bytes())
}

/// The bytes that count against the quota of an account.
pub fn stored_bytes(view: &dyn View, account: AccountId) -> Result<u64, FatalError> {
    Ok(rows::read_row(view, &usage_key(account), "the stored bytes of an account")?.unwrap_or(0))
}

/// Whether an operator has approved the seller, or else the seller needed no approval and has confirmed its address.
pub fn has_full_quota(view: &dyn View, account: AccountId) -> Result<bool, FatalError> {
    match table::seller(view, account)?.application {
        Some(application) => Ok(application.state == ApplicationState::Approved),
        None => Ok(accounts::get(view, account)?.is_some_and(|account| account.email_verified_at.is_some())),
    }
}

/// By how many bytes the unflushed writes grow the counted tables.
pub(crate) fn pending_growth(tx: &Tx) -> Result<i64, FatalError> {
    tx.pending_growth(&COUNTED_TABLES)
}

/// Rejects: `OverQuota`. What frees bytes is always allowed.
pub(crate) fn ensure_room(tx: &Tx, account: AccountId, purpose: Purpose, growth: i64) -> Result<(), ApplyError> {
    let Ok(growth) = u64::try_from(growth) else { return Ok(()) };
    let used_bytes = stored_bytes(tx, account)?;
    let quota_bytes = if has_full_quota(tx, account)? { QUOTA_BYTES } else { SMALL_QUOTA_BYTES };

    // A command that grows nothing still stores its response for its idempotency key, so it has a limit too.
    let most = if purpose == Purpose::Adding && growth > 0 { quota_bytes } else { 2 * quota_bytes };
    ensure(used_bytes + growth <= most, Rejection::OverQuota { used_bytes, quota_bytes })
}

/// Adds to the stored bytes of an account. They stay at 0 if more is freed than was counted.
pub(crate) fn add_stored_bytes(tx: &mut Tx, account: AccountId, growth: i64) -> Result<(), FatalError> {
    let before = stored_bytes(tx, account)?;
    let bytes = before.saturating_add_signed(growth);
    if bytes == before {
        return Ok(());
    }

    if bytes == 0 {
        tx.delete(usage_key(account));
    } else {
        tx.put(usage_key(account), &bytes);
    }
    Ok(())
}

#[cfg(test)]
mod tests;
