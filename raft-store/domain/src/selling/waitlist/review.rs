//! Looks at a buyer's picks again when their units go back, their wait ends, or the limit or the pickup times change.

use super::lists::Lists;
use super::{Pick, picks, setbacks, table};
use crate::foundation::transaction::Tx;
use crate::notifying::updates::{self, Reason};
use crate::selling::drops::{self, Review};
use crate::storage::codec;
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::values::time::Rewind;
use crate::{AccountId, DropId, Entry, FatalError, Feature, Timestamp, View};

/// Does the reviews of a drop that the last operation has queued.
///
/// Giving units back ends the pick of that item. Otherwise a buyer could prolong a hold by queueing for their own units.
pub(super) fn run_queued(tx: &mut Tx, entry: &Entry, lists: &mut Lists) -> Result<(), FatalError> {
    let drop_id = lists.drop().id;
    let reviews: Vec<Review> = tx.reviews.extract_if(.., |review| review.drop_id == drop_id).collect();

    for Review { account_id, given_back, .. } in reviews {
        let Some(list) = picks::list_of(tx, drop_id, account_id)? else { continue };

        for spot in list.picks.iter().filter_map(Pick::spot) {
            lists.unpark_at_limit(tx, spot)?;
        }

        // Not all units come back from an offer: the buyer may also have ordered them without waiting.
        for units in &given_back {
            if let Some(pick) = list.pick(units.item)
                && pick.order_id == Some(units.order_id)
            {
                drops::count_unpaid_offer(tx, entry, drop_id, pick.item, pick.offered)?;
            }
        }

        let is_given_back = |pick: &Pick| given_back.iter().any(|units| units.item == pick.item);
        if list.waiting().any(is_given_back) {
            picks::end_picks(tx, lists, account_id, &list, is_given_back)?;
            if tx.has(Feature::FurtherUnits) {
                updates::tell(tx, drop_id, account_id, None, Reason::UnitsGivenBack)?;
            }
        } else if setbacks::are_due(tx, lists.drop(), &list)? {
            picks::save(tx, lists, account_id, Some(&list), list.clone())?;
        }
        tx.flush();
    }
    Ok(())
}

/// Schedules a review of one account's picks.
pub(super) fn schedule(tx: &mut Tx, drop: DropId, account: AccountId, at: Timestamp) {
    tx.put(drops::review_key(at, drop, account), &false);
}

/// A review that waits for its time.
struct ScheduledReview {
    key: Vec<u8>,
    at: Timestamp,
    drop_id: DropId,
    account_id: AccountId,
    /// Whether it is for all accounts after this one instead.
    is_for_rest: bool,
}

/// At most `limit` reviews whose time is before `before`, the earliest first.
fn scheduled(view: &dyn View, before: Timestamp, limit: usize) -> Result<Vec<ScheduledReview>, FatalError> {
    let end = keys::key(keys::PICKS_REVIEW, &[&before.0.to_be_bytes()]);
    let short_key = || FatalError::new("reading reviews of picks", "a short key");

    let mut found = Vec::new();
    for (key, value) in view.scan(&[keys::PICKS_REVIEW], &end, ScanOrder::Forward, limit)? {
        found.push(ScheduledReview {
            at: Timestamp(keys::u64_at(&key, 1).ok_or_else(short_key)?),
            drop_id: DropId::from_bytes(keys::id_at(&key, 9).ok_or_else(short_key)?),
            account_id: AccountId::from_bytes(keys::id_at(&key, 25).ok_or_else(short_key)?),
            is_for_rest: codec::decode(&value, "a review of picks")?,
            key,
        });
    }
    Ok(found)
}

fn first_due(view: &dyn View, now: Timestamp) -> Result<Option<ScheduledReview>, FatalError> {
    Ok(scheduled(view, now.after_ms(1), 1)?.pop())
}

pub(crate) fn is_review_due(view: &dyn View, now: Timestamp) -> Result<bool, FatalError> {
    Ok(first_due(view, now)?.is_some())
}

/// Queues the first review that is due, for at most `limit` accounts. Returns its cost, or 0 if none is due.
pub(crate) fn queue_due_review(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    let Some(review) = first_due(tx, entry.now)? else { return Ok(0) };
    tx.delete(&review.key);

    if !review.is_for_rest {
        drops::queue_review(tx, review.drop_id, review.account_id, &[])?;
        return Ok(1);
    }

    let accounts = table::accounts(tx, review.drop_id, Some(review.account_id), limit)?;
    for (account, awaited_item) in &accounts {
        if awaited_item.is_some() {
            drops::queue_review(tx, review.drop_id, *account, &[])?;
        }
    }

    // More accounts may follow a full page.
    if accounts.len() == limit
        && let Some((last, _)) = accounts.last()
    {
        tx.put(drops::review_key(review.at, review.drop_id, *last), &true);
    }
    Ok(accounts.len().max(1))
}

/// Makes all reviews due when the time is set back. One that finds a wait still running is scheduled again.
pub(crate) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    for review in scheduled(tx, Timestamp::NEVER, usize::MAX)? {
        if review.at <= rewind.to {
            continue;
        }

        tx.delete(&review.key);
        tx.put(drops::review_key(rewind.to, review.drop_id, review.account_id), &review.is_for_rest);
        tx.flush();
    }
    Ok(())
}
