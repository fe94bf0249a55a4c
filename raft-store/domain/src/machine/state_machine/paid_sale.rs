//! A sale that was paid before the shop knew of it, as at a market. One command makes its drop, its buyer, its order and
//! its payment, so that it is never half recorded.

use crate::books::payments::{self, RecordOutsidePayment};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops::{self, ChangeStatus, PaidSale, Rejection, Reply, Save};
use crate::selling::{orders, planning};
use crate::{ApplyError, Entry, Feature};

/// Applies a [`Save`] that schedules one unlisted drop without limits, sells all its units, and ends it.
///
/// Rejects: `BadField`, and what each of these steps rejects.
pub(super) fn apply(tx: &mut Tx, entry: &Entry, save: Save, sale: PaidSale) -> Result<Reply, ApplyError> {
    let Save { drop_id, creator_id, .. } = save;
    let is_one_drop = matches!(&save.steps[..], [drops::Command::Schedule(drop)] if drop.can_record_sale());
    let is_new = drops::get(tx, drop_id)?.is_none();
    ensure(tx.has(Feature::OutsidePayments) && is_one_drop && is_new, Rejection::BadField)?;

    planning::apply(tx, entry, drops::Command::Save(save))?;

    let PaidSale { order_id, buyer_id, method, reference, expected_amount } = sale;
    accounts::register_unknown_buyer(tx, entry, buyer_id)?;
    orders::hold_whole_drop(tx, entry, drop_id, order_id, buyer_id)?;
    let payment = RecordOutsidePayment { order_id, creator_id, method, reference, expected_amount };
    payments::record_outside_payment(tx, entry, payment)?;

    let end = drops::Command::End(ChangeStatus { drop_id, creator_id });
    let (Reply::Scheduled(drop, stock) | Reply::Changed(drop, stock)) = planning::apply(tx, entry, end)?;
    Ok(Reply::Changed(drop, stock))
}
