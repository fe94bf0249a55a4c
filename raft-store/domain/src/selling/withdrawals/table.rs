//! The stored row, its keys and typed reads.

use minicbor::{Decode, Encode};

use crate::foundation::transaction::Tx;
use crate::selling::shipping::SealedAddress;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{FatalError, OrderId, Timestamp, View};

/// What the sender of a notice entered. The time of the notice is in the order.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Notice {
    #[n(0)]
    pub order_id: OrderId,
    /// The row is deleted after the last day of its key.
    #[n(1)]
    pub content: SealedAddress,
}

fn notice_key(order: OrderId) -> [u8; 17] {
    keys::of_id(keys::WITHDRAWAL, order.bytes())
}

fn expiry_key(notice: &Notice) -> Vec<u8> {
    key(keys::WITHDRAWAL_EXPIRY, &[&notice.content.day.to_be_bytes(), &notice.order_id.bytes()])
}

pub(super) fn insert(tx: &mut Tx, notice: &Notice) {
    tx.put(notice_key(notice.order_id), notice);
    tx.put_empty(expiry_key(notice));
}

pub(super) fn delete(tx: &mut Tx, notice: &Notice) {
    tx.delete(notice_key(notice.order_id));
    tx.delete(expiry_key(notice));
}

/// The notice of an order, unless it was revoked or has expired.
pub fn get(view: &dyn View, order: OrderId) -> Result<Option<Notice>, FatalError> {
    rows::read_row(view, &notice_key(order), "a withdrawal notice")
}

/// The notice whose key expired first, if any has expired by `now`.
pub(crate) fn first_expired(view: &dyn View, now: Timestamp) -> Result<Option<Notice>, FatalError> {
    let today = key(keys::WITHDRAWAL_EXPIRY, &[&now.day().to_be_bytes()]);
    let first = view.scan(&[keys::WITHDRAWAL_EXPIRY], &today, ScanOrder::Forward, 1)?.pop();
    first.map(|(row, _)| get_by_expiry(view, &row)).transpose()
}

/// Deletes one expired notice. Returns `false` if there is none.
pub(crate) fn expire(tx: &mut Tx, now: Timestamp) -> Result<bool, FatalError> {
    let Some(notice) = first_expired(tx, now)? else { return Ok(false) };
    delete(tx, &notice);
    Ok(true)
}

/// Every notice, for invariant checks.
pub(crate) fn all(view: &dyn View) -> Result<Vec<Notice>, FatalError> {
    let rows = view.scan(&[keys::WITHDRAWAL], &[keys::WITHDRAWAL + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a withdrawal notice")).collect()
}

/// The order of every row of the expiry index, and whether the row has the day of its notice. For invariant checks.
pub(crate) fn all_expiries(view: &dyn View) -> Result<Vec<(OrderId, bool)>, FatalError> {
    let rows = view.scan(&[keys::WITHDRAWAL_EXPIRY], &[keys::WITHDRAWAL_EXPIRY + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter()
        .map(|(row, _)| get_by_expiry(view, row).map(|notice| (notice.order_id, expiry_key(&notice) == *row)))
        .collect()
}

fn get_by_expiry(view: &dyn View, row: &[u8]) -> Result<Notice, FatalError> {
    let error = || FatalError::new("reading expired withdrawal notices", "a row without a notice");
    get(view, keys::id_at(row, 5).map(OrderId::from_bytes).ok_or_else(error)?)?.ok_or_else(error)
}
