//! Row keys and typed reads.

use super::history::time_key;
use super::{Counts, Edge};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, FatalError, Feature, View};

pub const BUCKETS: u8 = 16;

/// The followers of a creator are partitioned into buckets of about the same size, which can be processed in
/// parallel. The last bytes of a ULID are random, so no hash is needed.
fn bucket(follower: AccountId) -> u8 {
    follower.bytes()[15] % BUCKETS
}

/// An id that comes before all followers of a bucket.
pub fn bucket_start(bucket: u8) -> AccountId {
    AccountId::from_u128(bucket.into())
}

/// Whether any other creator has a follower.
pub fn are_others_followed(view: &dyn View, creator: AccountId) -> Result<bool, FatalError> {
    let own = keys::of_id(keys::FOLLOWER, creator.bytes());
    let before = view.scan(&[keys::FOLLOWER], &own, ScanOrder::Forward, 1)?;
    let behind = view.scan(&keys::prefix_end(&own), &[keys::FOLLOWER + 1], ScanOrder::Forward, 1)?;
    Ok(!before.is_empty() || !behind.is_empty())
}

/// The place of a follower in the order of [`followers`]: the bucket and the id.
pub fn position(follower: AccountId) -> (u8, AccountId) {
    (bucket(follower), follower)
}

fn follower_key(creator: AccountId, follower: AccountId) -> Vec<u8> {
    key(keys::FOLLOWER, &[&creator.bytes(), &[bucket(follower)], &follower.bytes()])
}

fn following_key(follower: AccountId, creator: AccountId) -> [u8; 33] {
    keys::of_ids(keys::FOLLOWING, follower.bytes(), creator.bytes())
}

fn counts_key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::FOLLOW_COUNTS, account.bytes())
}

/// Stores the rows of a relationship. The caller updates the counts.
pub(super) fn put(tx: &mut Tx, follower: AccountId, creator: AccountId, edge: Edge) -> Result<(), FatalError> {
    tx.put_empty(follower_key(creator, follower));
    tx.put(following_key(follower, creator), &edge);
    if Feature::CreatorIndexes.is_active(tx)? {
        tx.put_empty(time_key(creator, edge.at, follower));
    }
    Ok(())
}

/// Deletes the rows of a relationship. The caller updates the counts.
pub(super) fn delete(tx: &mut Tx, follower: AccountId, creator: AccountId) -> Result<(), FatalError> {
    if Feature::CreatorIndexes.is_active(tx)?
        && let Some(edge) = edge(tx, follower, creator)?
    {
        tx.delete(time_key(creator, edge.at, follower));
    }
    tx.delete(follower_key(creator, follower));
    tx.delete(following_key(follower, creator));
    Ok(())
}

pub(super) fn put_counts(tx: &mut Tx, account: AccountId, counts: Counts) {
    if counts == Counts::default() {
        tx.delete(counts_key(account));
    } else {
        tx.put(counts_key(account), &counts);
    }
}

/// Since when `follower` follows `creator`, if they do. One read.
pub fn edge(view: &dyn View, follower: AccountId, creator: AccountId) -> Result<Option<Edge>, FatalError> {
    rows::read_row(view, &following_key(follower, creator), "a follow relationship")
}

/// The numbers of followers and of followed creators.
pub fn counts(view: &dyn View, account: AccountId) -> Result<Counts, FatalError> {
    Ok(rows::read_row(view, &counts_key(account), "follow counts")?.unwrap_or_default())
}

/// At most `limit` followers after `after`, who need not follow any more, in a stable but arbitrary order.
pub fn followers(
    view: &dyn View,
    creator: AccountId,
    after: Option<AccountId>,
    limit: usize,
) -> Result<Vec<AccountId>, FatalError> {
    let all = keys::of_id(keys::FOLLOWER, creator.bytes());
    let from = after.map_or(all.to_vec(), |after| next_after(follower_key(creator, after)));
    let rows = view.scan(&from, &keys::prefix_end(&all), ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, _)| account_at(row, 18)).collect()
}

/// At most `limit` creators that an account follows, ordered by id, after `after`.
pub fn following(
    view: &dyn View,
    follower: AccountId,
    after: Option<AccountId>,
    limit: usize,
) -> Result<Vec<(AccountId, Edge)>, FatalError> {
    let all = keys::of_id(keys::FOLLOWING, follower.bytes());
    let from = after.map_or(all.to_vec(), |after| next_after(following_key(follower, after).to_vec()));
    let rows = view.scan(&from, &keys::prefix_end(&all), ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, bytes)| Ok((account_at(row, 17)?, codec::decode(bytes, "a follow relationship")?))).collect()
}

/// All pairs of creator and follower from the rows by creator, for invariant checks.
pub(crate) fn all_followers(view: &dyn View) -> Result<Vec<(AccountId, AccountId)>, FatalError> {
    let rows = view.scan(&[keys::FOLLOWER], &[keys::FOLLOWER + 1], ScanOrder::Forward, usize::MAX)?;
    let mut all = Vec::with_capacity(rows.len());
    for (row, _) in rows {
        let follower = account_at(&row, 18)?;
        if row[17] != bucket(follower) {
            return Err(FatalError::new("reading followers", "a follower in the wrong bucket"));
        }
        all.push((account_at(&row, 1)?, follower));
    }
    Ok(all)
}

/// All pairs of creator and follower from the rows by follower, for invariant checks.
pub(crate) fn all_following(view: &dyn View) -> Result<Vec<(AccountId, AccountId)>, FatalError> {
    let rows = view.scan(&[keys::FOLLOWING], &[keys::FOLLOWING + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, _)| Ok((account_at(row, 17)?, account_at(row, 1)?))).collect()
}

/// All counts, for invariant checks.
pub(crate) fn all_counts(view: &dyn View) -> Result<Vec<(AccountId, Counts)>, FatalError> {
    let rows = view.scan(&[keys::FOLLOW_COUNTS], &[keys::FOLLOW_COUNTS + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, bytes)| Ok((account_at(row, 1)?, codec::decode(bytes, "follow counts")?))).collect()
}

pub(super) fn account_at(row: &[u8], at: usize) -> Result<AccountId, FatalError> {
    let id = keys::id_at(row, at).map(AccountId::from_bytes);
    id.ok_or_else(|| FatalError::new("reading follow relationships", "a key without an account id"))
}

/// The first key that sorts after this one.
fn next_after(mut key: Vec<u8>) -> Vec<u8> {
    key.push(0);
    key
}
