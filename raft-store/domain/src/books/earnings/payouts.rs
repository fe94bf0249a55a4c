//! Recording and voiding payouts.

use super::{PAYOUT_MAX, Payout, REFERENCE_MAX, RecordPayout, Rejection, Reply, VoidPayout, table};
use crate::books::payments;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, Feature};

/// How many of a creator's newest payouts are searched for a duplicate.
const DUPLICATE_SEARCH: usize = 100;

/// Records a payout, also for a closed account. It is not compared with the balance, which would take all the creator's
/// orders; the API does that.
///
/// Rejects, in this order: `BadField`, `NoDrops`, `ChangedSince`, `Duplicate`. Emits `PaidOut`.
pub(super) fn record(tx: &mut Tx, entry: &Entry, command: RecordPayout) -> Result<Reply, ApplyError> {
    let RecordPayout { creator_id, amount, livemode, reference, expected_version } = command;
    let is_reference = (1..=REFERENCE_MAX).contains(&reference.chars().count());
    ensure(is_reference && (1..=PAYOUT_MAX).contains(&amount.amount), Rejection::BadField)?;
    ensure(table::has_drops(tx, creator_id)?, Rejection::NoDrops)?;
    let mut summary = table::summary(tx, creator_id)?;
    ensure(summary.version == expected_version, Rejection::ChangedSince { version: summary.version })?;
    let payout =
        Payout { number: summary.count + 1, amount, livemode, reference, recorded_at: entry.now, voided_at: None };
    let newest = table::payouts(tx, creator_id, None, DUPLICATE_SEARCH)?;
    if let Some(first) = newest.iter().find(|other| other.voided_at.is_none() && is_same_transfer(other, &payout)) {
        return Err(Rejection::Duplicate { number: first.number }.into());
    }
    let paid_out = summary.paid_out_mut(payout.funds());
    *paid_out = paid_out.checked_add(amount.amount).ok_or(Rejection::BadField)?;
    // No rejections from here on.
    (summary.count, summary.version) = (payout.number, summary.version + 1);
    table::put(tx, creator_id, &payout, &summary);
    if Feature::MoneyMails.is_active(tx)? {
        tx.emit(payments::Event::PaidOut { creator_id });
    }
    Ok(Reply::Payout(payout))
}

fn is_same_transfer(one: &Payout, other: &Payout) -> bool {
    (one.amount, one.livemode) == (other.amount, other.livemode) && one.reference.eq_ignore_ascii_case(&other.reference)
}

/// Voids a payout: it stays listed, and its amount is owed again. Voiding it again changes nothing.
///
/// Rejects: `PayoutNotFound`.
pub(super) fn void(tx: &mut Tx, entry: &Entry, command: VoidPayout) -> Result<Reply, ApplyError> {
    let VoidPayout { creator_id, number } = command;
    let mut payout = table::payout(tx, creator_id, number)?.ok_or(Rejection::PayoutNotFound)?;
    if payout.voided_at.is_none() {
        payout.voided_at = Some(entry.now);
        let mut summary = table::summary(tx, creator_id)?;
        *summary.paid_out_mut(payout.funds()) -= payout.amount.amount;
        summary.version += 1;
        table::put(tx, creator_id, &payout, &summary);
    }
    Ok(Reply::Payout(payout))
}
