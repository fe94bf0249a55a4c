//! When a creator's followers came: their number by day, and the list of them by time.

use minicbor::{Decode, Encode};

use super::{Edge, table};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, index_progress, rows};
use crate::{AccountId, Entry, FatalError, Feature, Timestamp, View};

/// A day (UTC) on which the followers of a creator changed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct FollowerDay {
    /// At the end of the day.
    #[n(0)]
    pub followers: u64,
    #[n(1)]
    pub gained: u64,
    #[n(2)]
    pub lost: u64,
}

fn day_key(creator: AccountId, day: u32) -> [u8; 25] {
    keys::of_id_at(keys::FOLLOWER_DAY, creator.bytes(), day.into())
}

pub(crate) fn time_key(creator: AccountId, at: Timestamp, follower: AccountId) -> Vec<u8> {
    key(keys::FOLLOWER_BY_TIME, &[&creator.bytes(), &at.0.to_be_bytes(), &follower.bytes()])
}

/// Counts a change of today. Called after the creator's counts are stored.
pub(super) fn record(tx: &mut Tx, entry: &Entry, creator: AccountId, gained: u64, lost: u64) -> Result<(), FatalError> {
    if Feature::CreatorIndexes.is_active(tx)? {
        let row = day_key(creator, entry.now.day());
        let before: FollowerDay = rows::read_row(tx, &row, "a day of followers")?.unwrap_or_default();
        let followers = table::counts(tx, creator)?.followers;
        tx.put(row, &FollowerDay { followers, gained: before.gained + gained, lost: before.lost + lost });
    }
    Ok(())
}

/// Deletes at most `limit` days of a closed account, and returns how many.
pub(crate) fn forget_history(tx: &mut Tx, _: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    tx.delete_rows(&keys::of_id(keys::FOLLOWER_DAY, account.bytes()), limit)
}

/// At most `limit` days with changes from `first` on, oldest first: see [`Timestamp::day`].
pub fn days(
    view: &dyn View,
    creator: AccountId,
    first: u32,
    limit: usize,
) -> Result<Vec<(u32, FollowerDay)>, FatalError> {
    let end = keys::prefix_end(&keys::of_id(keys::FOLLOWER_DAY, creator.bytes()));
    let day = |row: &[u8]| {
        let day = keys::u64_at(row, 17).and_then(|day| u32::try_from(day).ok());
        day.ok_or_else(|| FatalError::new("reading days of followers", "a key without a day"))
    };
    let rows = view.scan(&day_key(creator, first), &end, ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, bytes)| Ok((day(row)?, codec::decode(bytes, "a day of followers")?))).collect()
}

/// At most `limit` followers with the time since when they follow, after the one at `after`. They are listed newest
/// first, except while older rows are not indexed yet.
pub fn newest_followers(
    view: &dyn View,
    creator: AccountId,
    after: Option<(Timestamp, AccountId)>,
    limit: usize,
) -> Result<Vec<(Timestamp, AccountId)>, FatalError> {
    let error = || FatalError::new("listing followers", "a follower without a time");
    if !index_progress::has_creator_indexes(view)? {
        let followers = table::followers(view, creator, after.map(|(_, follower)| follower), limit)?;
        let with_time = |follower| Ok((table::edge(view, follower, creator)?.ok_or_else(error)?.at, follower));
        return followers.into_iter().map(with_time).collect();
    }
    let prefix = keys::of_id(keys::FOLLOWER_BY_TIME, creator.bytes());
    let cursor = after.map(|(at, follower)| time_key(creator, at, follower).split_off(prefix.len()));
    let parse = |row: &[u8]| Some((Timestamp(keys::u64_at(row, 17)?), AccountId::from_bytes(keys::id_at(row, 25)?)));
    let rows = rows::rows_before(view, &prefix, cursor.as_deref(), limit)?;
    rows.iter().map(|(row, _)| parse(row).ok_or_else(error)).collect()
}

/// The key in the index by time that belongs to a stored row of [`keys::FOLLOWING`].
pub(crate) fn time_key_of_row(row: &[u8], value: &[u8]) -> Result<Vec<u8>, FatalError> {
    let edge: Edge = codec::decode(value, "a follow relationship")?;
    Ok(time_key(table::account_at(row, 17)?, edge.at, table::account_at(row, 1)?))
}
