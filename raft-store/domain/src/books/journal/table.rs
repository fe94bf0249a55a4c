//! Row keys and typed reads.

use std::collections::BTreeMap;
use std::ops::Range;

use super::types::{Head, OrderRows, TaxSum};
use super::{Charged, Position, Row, TaxLine, first_of_month};
use crate::books::earnings::Funds;
use crate::books::payments::StripeModes;
use crate::foundation::transaction::Tx;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{AccountId, FatalError, OrderId, View};

/// The length of a key's prefix, creator and day.
const DAY_END: usize = 22;

fn day_key(table: [u8; 2], creator: AccountId, day: u32) -> Vec<u8> {
    [&table[..], &creator.bytes(), &day.to_be_bytes()].concat()
}

fn row_key(creator: AccountId, position: Position) -> Vec<u8> {
    let mut key = day_key(keys::JOURNAL_ROW, creator, position.day);
    key.extend(position.sequence.to_be_bytes());
    key
}

fn head_key(creator: AccountId) -> Vec<u8> {
    [&keys::JOURNAL_HEAD[..], &creator.bytes()].concat()
}

fn order_key(id: OrderId, left_attempt: Option<u32>) -> Vec<u8> {
    let mut key = [&keys::JOURNAL_ORDER[..], &id.bytes()].concat();
    if let Some(attempt) = left_attempt {
        key.extend(attempt.to_be_bytes());
    }
    key
}

pub(super) fn tax_key(creator: AccountId, row: &Row, line: &TaxLine) -> Vec<u8> {
    let mut key = day_key(keys::JOURNAL_TAX, creator, first_of_month(row.day));
    codec::encode_into(&(row.currency, row.mode, line.location, line.rate), &mut key);
    key
}

pub(super) fn head(view: &dyn View, creator: AccountId) -> Result<Head, FatalError> {
    Ok(rows::read_row(view, &head_key(creator), "the head of a journal")?.unwrap_or_default())
}

fn order_rows(view: &dyn View, id: OrderId, left_attempt: Option<u32>) -> Result<Option<OrderRows>, FatalError> {
    rows::read_row(view, &order_key(id, left_attempt), "the journal's rows of an order")
}

/// Stores a new row, and the head that has counted it. Flushes them with all earlier writes.
pub(super) fn append(tx: &mut Tx, charged: Charged, head: &Head, row: &Row) -> Result<(), FatalError> {
    let creator_id = charged.drop.creator_id;
    let position = Position { day: row.day, sequence: head.rows() };
    tx.put(row_key(creator_id, position), row);
    tx.put(head_key(creator_id), head);

    let mut of_order =
        order_rows(tx, row.order_id, charged.left_attempt)?.unwrap_or(OrderRows { creator_id, positions: Vec::new() });
    of_order.positions.push(position);
    tx.put(order_key(row.order_id, charged.left_attempt), &of_order);

    for line in &row.taxes {
        let key = tax_key(creator_id, row, line);
        let empty = TaxSum { currency: row.currency, mode: row.mode, line: line.emptied() };
        let mut sum = rows::read_row::<TaxSum>(tx, &key, "a sum of taxes")?.unwrap_or(empty);
        sum.line.add(line, 1);
        tx.put(key, &sum);
    }

    tx.flush();
    Ok(())
}

/// The rows of an order, beginning with its charge. A free order has none, nor has one that awaits the backfill.
pub fn of_order(view: &dyn View, id: OrderId) -> Result<Vec<Row>, FatalError> {
    of_charge(view, id, None)
}

/// The rows of an order's payment, or those of one of its cancelled redirects.
pub(super) fn of_charge(view: &dyn View, id: OrderId, left_attempt: Option<u32>) -> Result<Vec<Row>, FatalError> {
    let Some(OrderRows { creator_id, positions }) = order_rows(view, id, left_attempt)? else { return Ok(Vec::new()) };

    let mut rows = Vec::with_capacity(positions.len());
    for position in positions {
        let row = rows::read_row(view, &row_key(creator_id, position), "a row of the journal")?;
        rows.push(row.ok_or_else(|| FatalError::new("reading the journal", format!("{id} lacks a row")))?);
    }
    Ok(rows)
}

/// At most `limit` of a seller's rows of these days after `after`, by date and then as they were entered.
pub fn rows(
    view: &dyn View,
    creator: AccountId,
    days: Range<u32>,
    after: Option<Position>,
    limit: usize,
) -> Result<Vec<(Position, Row)>, FatalError> {
    let mut from = day_key(keys::JOURNAL_ROW, creator, days.start);
    if let Some(after) = after {
        // A key followed by a zero byte is its direct successor.
        from = from.max([row_key(creator, after), vec![0]].concat());
    }
    let to = day_key(keys::JOURNAL_ROW, creator, days.end);
    if from >= to {
        return Ok(Vec::new());
    }

    let mut rows = Vec::new();
    for (key, value) in view.scan(&from, &to, ScanOrder::Forward, limit)? {
        let row: Row = codec::decode(&value, "a row of the journal")?;
        let sequence = keys::u64_at(&key, DAY_END);
        let sequence = sequence.ok_or_else(|| FatalError::new("reading the journal", "a malformed key"))?;
        rows.push((Position { day: row.day, sequence }, row));
    }
    Ok(rows)
}

/// A seller's sums by funds, place and rate, in that order, of the months that begin within `days`. Sums of zero are left
/// out.
pub fn taxes(view: &dyn View, creator: AccountId, days: Range<u32>) -> Result<Vec<(Funds, TaxLine)>, FatalError> {
    if days.is_empty() {
        return Ok(Vec::new());
    }

    let modes = StripeModes::read(view)?;
    let from = day_key(keys::JOURNAL_TAX, creator, days.start);
    let to = day_key(keys::JOURNAL_TAX, creator, days.end);
    let mut sums = BTreeMap::new();
    for (_, value) in view.scan(&from, &to, ScanOrder::Forward, usize::MAX)? {
        let TaxSum { currency, mode, line } = codec::decode(&value, "a sum of taxes")?;
        let funds = Funds { currency, livemode: mode.is_live(&modes) };
        sums.entry((funds, line.location, line.rate)).or_insert(line.emptied()).add(&line, 1);
    }

    sums.retain(|_, line| line.net != 0 || line.tax != 0);
    Ok(sums.into_iter().map(|((funds, ..), line)| (funds, line)).collect())
}
