//! Row keys and typed reads.

use minicbor::Decode;

use super::{Payout, PayoutSummary};
use crate::foundation::transaction::Tx;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{AccountId, FatalError, View};

fn payout_key(creator: AccountId, number: u64) -> [u8; 25] {
    keys::of_id_at(keys::PAYOUT, creator.bytes(), number)
}

fn summary_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::PAYOUT_SUMMARY, creator.bytes())
}

pub(super) fn put(tx: &mut Tx, creator: AccountId, payout: &Payout, summary: &PayoutSummary) {
    tx.put(payout_key(creator, payout.number), payout);
    tx.put(summary_key(creator), summary);
}

pub(super) fn payout(view: &dyn View, creator: AccountId, number: u64) -> Result<Option<Payout>, FatalError> {
    rows::read_row(view, &payout_key(creator, number), "a payout")
}

/// The payouts of a creator in sum; empty before the first one.
pub fn summary(view: &dyn View, creator: AccountId) -> Result<PayoutSummary, FatalError> {
    Ok(rows::read_row(view, &summary_key(creator), "a summary of payouts")?.unwrap_or_default())
}

/// At most `limit` payouts of a creator, newest first, with numbers below `before`.
pub fn payouts(
    view: &dyn View,
    creator: AccountId,
    before: Option<u64>,
    limit: usize,
) -> Result<Vec<Payout>, FatalError> {
    let (from, to) = (payout_key(creator, 0), payout_key(creator, before.unwrap_or(u64::MAX)));
    let rows = view.scan(&from, &to, ScanOrder::Backward, limit)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a payout")).collect()
}

/// Whether an account has ever had a drop, whatever its role is now.
pub fn has_drops(view: &dyn View, creator: AccountId) -> Result<bool, FatalError> {
    let prefix = keys::of_id(keys::DROP_BY_CREATOR, creator.bytes());
    Ok(!rows::rows_before(view, &prefix, None, 1)?.is_empty())
}

/// At most `limit` accounts that have ever had a drop, oldest first, after `after`.
pub fn creators_with_drops(
    view: &dyn View,
    mut after: Option<AccountId>,
    limit: usize,
) -> Result<Vec<AccountId>, FatalError> {
    let mut creators = Vec::new();
    while creators.len() < limit {
        let behind = |id: AccountId| keys::prefix_end(&keys::of_id(keys::DROP_BY_CREATOR, id.bytes()));
        let from = after.map_or(vec![keys::DROP_BY_CREATOR], behind);
        let next = view.scan(&from, &[keys::DROP_BY_CREATOR + 1], ScanOrder::Forward, 1)?.pop();
        let Some((row, _)) = next else { break };
        after = Some(creator_of(&row)?);
        creators.extend(after);
    }
    Ok(creators)
}

/// Every payout with its creator, for invariant checks.
pub(crate) fn all_payouts(view: &dyn View) -> Result<Vec<(AccountId, Payout)>, FatalError> {
    all(view, keys::PAYOUT, "a payout")
}

/// Every summary with its creator, for invariant checks.
pub(crate) fn all_summaries(view: &dyn View) -> Result<Vec<(AccountId, PayoutSummary)>, FatalError> {
    all(view, keys::PAYOUT_SUMMARY, "a summary of payouts")
}

fn all<T: for<'b> Decode<'b, ()>>(view: &dyn View, prefix: u8, what: &str) -> Result<Vec<(AccountId, T)>, FatalError> {
    let rows = view.scan(&[prefix], &[prefix + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, bytes)| Ok((creator_of(row)?, codec::decode(bytes, what)?))).collect()
}

fn creator_of(row: &[u8]) -> Result<AccountId, FatalError> {
    let id = keys::id_at(row, 1).map(AccountId::from_bytes);
    id.ok_or_else(|| FatalError::new("reading earnings", "a key without an account id"))
}
