//! Row keys and typed reads. All rows of a seller have one prefix, followed by their kind.

use super::{CODES_MAX, Code};
use crate::foundation::transaction::Tx;
use crate::selling::claims::Digest;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{AccountId, DiscountId, FatalError, Feature, View};

/// `code` → the code.
const CODE: u8 = 0;
/// `word` → the newest code with that word.
const WORD: u8 = 1;
/// `code` → nothing. Every code that has not ended is listed, and at most [`CODES_MAX`] in all.
const LISTED: u8 = 2;
/// `code, digest` → nothing, if that customer has used the code.
const CUSTOMER: u8 = 3;
/// `code, digest` → the number of unpaid uses that a customer or a network has.
pub(super) const HOLDER: u8 = 4;
/// `code` → nothing, from a restore until its seller resumes it. A restore writes this in any state version, so it is not in
/// the code's row, which a node of an older release would store without it.
const PAUSED: u8 = 5;

fn key(creator: AccountId, kind: u8, rest: &[u8]) -> Vec<u8> {
    keys::key(keys::DISCOUNT_CODE, &[&creator.bytes(), &[kind], rest])
}

pub(super) fn customer_key(creator: AccountId, id: DiscountId, customer: Digest) -> Vec<u8> {
    key(creator, CUSTOMER, &[id.bytes(), customer.0].concat())
}

pub(super) fn holder_key(creator: AccountId, id: DiscountId, holder: Digest) -> Vec<u8> {
    key(creator, HOLDER, &[id.bytes(), holder.0].concat())
}

pub fn get(view: &dyn View, creator: AccountId, id: DiscountId) -> Result<Option<Code>, FatalError> {
    let stored = rows::read_row(view, &key(creator, CODE, &id.bytes()), "a discount code")?;
    stored.map(|code| with_pause(view, code)).transpose()
}

pub(super) fn pause_key(code: &Code) -> Vec<u8> {
    key(code.creator_id, PAUSED, &code.id.bytes())
}

fn with_pause(view: &dyn View, code: Code) -> Result<Code, FatalError> {
    let is_paused = view.get(&pause_key(&code))?.is_some() && Feature::PausedCodes.is_active(view)?;
    Ok(Code { is_paused, ..code })
}

/// The newest code with exactly this word.
pub fn with_word(view: &dyn View, creator: AccountId, word: &str) -> Result<Option<Code>, FatalError> {
    match rows::read_row(view, &key(creator, WORD, word.as_bytes()), "the word of a discount code")? {
        Some(id) => get(view, creator, id),
        None => Ok(None),
    }
}

/// At most `limit` codes of a seller, newest first, that are older than `before`.
pub fn of_creator(
    view: &dyn View,
    creator: AccountId,
    before: Option<DiscountId>,
    limit: usize,
) -> Result<Vec<Code>, FatalError> {
    let prefix = key(creator, CODE, &[]);
    let end = before.map_or_else(|| keys::prefix_end(&prefix), |id| key(creator, CODE, &id.bytes()));
    let rows = view.scan(&prefix, &end, ScanOrder::Backward, limit)?;
    rows.iter().map(|(_, bytes)| with_pause(view, codec::decode(bytes, "a discount code")?)).collect()
}

/// The ids of the listed codes, newest first.
pub(super) fn listed(view: &dyn View, creator: AccountId) -> Result<Vec<DiscountId>, FatalError> {
    let prefix = key(creator, LISTED, &[]);
    let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Backward, CODES_MAX)?;
    Ok(rows.iter().filter_map(|(row, _)| keys::id_at(row, prefix.len())).map(DiscountId::from_bytes).collect())
}

/// All codes of a seller that have not ended, and the latest that have, newest first.
pub fn listed_codes(view: &dyn View, creator: AccountId) -> Result<Vec<Code>, FatalError> {
    let mut codes = Vec::new();
    for id in listed(view, creator)? {
        codes.extend(get(view, creator, id)?);
    }
    Ok(codes)
}

pub(super) fn put(tx: &mut Tx, code: &Code) {
    tx.put(key(code.creator_id, CODE, &code.id.bytes()), code);
}

pub(super) fn insert(tx: &mut Tx, code: &Code) {
    put(tx, code);
    tx.put(key(code.creator_id, WORD, code.terms.word.as_bytes()), &code.id);
    tx.put_empty(key(code.creator_id, LISTED, &code.id.bytes()));
}

pub(super) fn unlist(tx: &mut Tx, code: &Code) {
    tx.delete(key(code.creator_id, LISTED, &code.id.bytes()));
}

/// Deletes a code that has no uses, and so no customers.
pub(super) fn delete(tx: &mut Tx, code: &Code) -> Result<(), FatalError> {
    if with_word(tx, code.creator_id, &code.terms.word)?.is_some_and(|newest| newest.id == code.id) {
        tx.delete(key(code.creator_id, WORD, code.terms.word.as_bytes()));
    }
    if code.is_paused {
        tx.delete(pause_key(code));
    }
    unlist(tx, code);
    tx.delete(key(code.creator_id, CODE, &code.id.bytes()));
    Ok(())
}

/// Every code as it is stored, for restores and invariant checks.
pub(crate) fn all(view: &dyn View) -> Result<Vec<Code>, FatalError> {
    let rows = view.scan(&[keys::DISCOUNT_CODE], &[keys::DISCOUNT_CODE + 1], ScanOrder::Forward, usize::MAX)?;
    let codes = rows.iter().filter(|(row, _)| row.get(keys::SCAN_PREFIX_BYTES) == Some(&CODE));
    codes.map(|(_, bytes)| codec::decode(bytes, "a discount code")).collect()
}
