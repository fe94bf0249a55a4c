//! Row keys and typed reads.

use minicbor::{Decode, Encode};

use super::types::{Lot, Record, Tally, Units};
use super::{DROPS_MAX, Good, stocked};
use crate::catalogue::products::{self, Product};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{AccountId, DropId, FatalError, Feature, ProductId, View};

/// The most variants of a product that are listed. Drops can name more than the product does.
const VARIANTS_MAX: usize = 1_000;

/// The two lists of drops that a good has.
#[derive(Clone, Copy)]
pub(super) enum DropList {
    /// Those in which a purchase can change its counts.
    Open = 0,
    /// Those that are over, and have units of it left.
    Leftovers = 1,
}

/// A record without its names. Those are much larger and seldom change, so they have a row of their own.
#[derive(Default, Encode, Decode)]
struct RecordRow {
    /// The units of each item, and how many of them came from the shelf.
    #[n(0)]
    lots: Vec<(Units, u64)>,
    #[n(1)]
    is_unsettled: bool,
    /// The batch of each item, if any has one.
    #[n(2)]
    batches: Option<Vec<u64>>,
}

pub(super) fn tally_key(good: &Good) -> Vec<u8> {
    [&keys::SHELF_TALLY[..], &good.product_id.bytes(), good.variant.as_bytes()].concat()
}

fn record_key(id: DropId) -> Vec<u8> {
    [&keys::SHELF_RECORD[..], &id.bytes()].concat()
}

fn names_key(id: DropId) -> Vec<u8> {
    [&keys::SHELF_RECORD_NAMES[..], &id.bytes()].concat()
}

/// The byte 0xff ends the variant, since no text contains it.
fn list_prefix(good: &Good, list: DropList) -> Vec<u8> {
    [&keys::SHELF_DROP[..], &good.product_id.bytes(), good.variant.as_bytes(), &[0xff, list as u8]].concat()
}

pub(super) fn list_key(good: &Good, list: DropList, id: DropId) -> Vec<u8> {
    [&list_prefix(good, list)[..], &id.bytes()].concat()
}

pub(super) fn check_key(creator: AccountId, good: &Good) -> Vec<u8> {
    [&keys::SHELF_CHECK[..], &creator.bytes(), &good.product_id.bytes(), good.variant.as_bytes()].concat()
}

pub(super) fn unsettled_key(drop: &Drop) -> Vec<u8> {
    [&keys::SHELF_UNSETTLED[..], &drop.creator_id.bytes(), &drop.id.bytes()].concat()
}

/// Writes or deletes an index row, if that changes it.
pub(super) fn set_listed(tx: &mut Tx, key: Vec<u8>, was_listed: bool, is_listed: bool) {
    match (was_listed, is_listed) {
        (false, true) => tx.put_empty(key),
        (true, false) => tx.delete(key),
        _ => {}
    }
}

pub(super) fn tally(view: &dyn View, good: &Good) -> Result<Tally, FatalError> {
    Ok(rows::read_row(view, &tally_key(good), "the tally of a good")?.unwrap_or_default())
}

pub(super) fn change_tally(
    tx: &mut Tx,
    creator: AccountId,
    good: &Good,
    change: impl FnOnce(&mut Tally),
) -> Result<(), FatalError> {
    let before = tally(tx, good)?;
    let mut after = before.clone();
    change(&mut after);
    if let Some(name) = &after.renamed_to {
        let units = after.on_shelf() as i64;
        after.loose -= units;
        add_loose(tx, creator, &good.named(name), units)?;
    }
    if after == before {
        return Ok(());
    }

    if after == Tally::default() {
        tx.delete(tally_key(good));
    } else {
        tx.put(tally_key(good), &after);
    }
    set_listed(tx, check_key(creator, good), before.needs_check, after.needs_check);
    stocked::update(tx, creator, good, &before, &after);
    Ok(())
}

fn add_loose(tx: &mut Tx, creator: AccountId, good: &Good, units: i64) -> Result<(), FatalError> {
    change_tally(tx, creator, good, |tally| tally.loose += units)
}

/// The good under its present name.
pub(super) fn current(view: &dyn View, good: &Good) -> Result<Good, FatalError> {
    Ok(tally(view, good)?.present_name(good))
}

/// The good under its present name, and then under its former ones, which drops may still use.
pub(super) fn spellings(view: &dyn View, good: &Good) -> Result<Vec<Good>, FatalError> {
    spellings_by(good, |good| tally(view, good))
}

/// The same for a caller that has some of the tallies already.
pub(super) fn spellings_by(
    good: &Good,
    tally_of: impl Fn(&Good) -> Result<Tally, FatalError>,
) -> Result<Vec<Good>, FatalError> {
    let mut all = vec![tally_of(good)?.present_name(good)];
    let former = tally_of(&all[0])?.former_names.unwrap_or_default();
    all.extend(former.iter().map(|name| good.named(name)));
    Ok(all)
}

/// The goods of a product that have a row, ordered by variant.
pub(super) fn tallies(view: &dyn View, product_id: ProductId) -> Result<Vec<(Good, Tally)>, FatalError> {
    let prefix = tally_key(&Good { product_id, variant: String::new() });
    scan_tallies(view, &prefix, &keys::prefix_end(&prefix), VARIANTS_MAX)
}

/// At most `limit` of the shop's tallies, ordered by product and variant.
pub(super) fn tallies_after(
    view: &dyn View,
    last: Option<&Good>,
    limit: usize,
) -> Result<Vec<(Good, Tally)>, FatalError> {
    // A key followed by a zero byte is its direct successor.
    let from = last.map_or(keys::SHELF_TALLY.to_vec(), |good| [tally_key(good), vec![0]].concat());
    scan_tallies(view, &from, &keys::prefix_end(&keys::SHELF_TALLY), limit)
}

fn scan_tallies(view: &dyn View, from: &[u8], to: &[u8], limit: usize) -> Result<Vec<(Good, Tally)>, FatalError> {
    let mut all = Vec::new();
    for (key, bytes) in view.scan(from, to, ScanOrder::Forward, limit)? {
        let product_id = ProductId::from_bytes(id_at(&key, keys::SHELF_TALLY.len())?);
        let variant = String::from_utf8_lossy(&key[keys::SHELF_TALLY.len() + 16..]).into_owned();
        all.push((Good { product_id, variant }, codec::decode(&bytes, "the tally of a good")?));
    }
    Ok(all)
}

/// Empty for a drop that was never counted.
pub(super) fn record(view: &dyn View, id: DropId) -> Result<Record, FatalError> {
    let row: RecordRow = rows::read_row(view, &record_key(id), "the record of a drop")?.unwrap_or_default();
    let names: Vec<(String, Good)> = rows::read_row(view, &names_key(id), "the names in a record")?.unwrap_or_default();

    let mut batches = row.batches.into_iter().flatten();
    let mut lots = Vec::new();
    for ((sku, good), (units, from_shelf)) in names.into_iter().zip(row.lots) {
        lots.push(Lot { sku, good, units, from_shelf, batch: batches.next().unwrap_or_default() });
    }
    Ok(Record { lots, is_unsettled: row.is_unsettled })
}

fn names_of(record: &Record) -> Vec<(&String, &Good)> {
    record.lots.iter().map(|lot| (&lot.sku, &lot.good)).collect()
}

pub(super) fn put_record(tx: &mut Tx, drop: &Drop, before: &Record, record: &Record) {
    let names = names_of(record);
    if names != names_of(before) {
        tx.put(names_key(drop.id), &names);
    }

    let lots = record.lots.iter().map(|lot| (lot.units, lot.from_shelf)).collect();
    let has_batches = record.lots.iter().any(|lot| lot.batch > 0);
    let batches = has_batches.then(|| record.lots.iter().map(|lot| lot.batch).collect());
    tx.put(record_key(drop.id), &RecordRow { lots, is_unsettled: record.is_unsettled, batches });
    set_listed(tx, unsettled_key(drop), before.is_unsettled, record.is_unsettled);
}

/// How many open drops a command or a count may read.
pub(super) fn open_drops_max(view: &dyn View) -> Result<usize, FatalError> {
    Ok(if Feature::AllOpenDrops.is_active(view)? { usize::MAX } else { DROPS_MAX })
}

/// The drops in one of a good's lists, newest first. Of those with leftovers only the newest are needed.
pub(super) fn drop_ids(view: &dyn View, good: &Good, list: DropList) -> Result<Vec<DropId>, FatalError> {
    let prefix = list_prefix(good, list);
    let limit = match list {
        DropList::Open => open_drops_max(view)?,
        DropList::Leftovers => DROPS_MAX,
    };
    let rows = rows::rows_before(view, &prefix, None, limit)?;
    rows.iter().map(|(key, _)| id_at(key, prefix.len()).map(DropId::from_bytes)).collect()
}

/// A creator's oldest drops that were last counted with held units after their end.
pub(super) fn unsettled(view: &dyn View, creator: AccountId, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let prefix = [&keys::SHELF_UNSETTLED[..], &creator.bytes()].concat();
    let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, limit)?;
    rows.iter().map(|(key, _)| id_at(key, prefix.len()).map(DropId::from_bytes)).collect()
}

/// At most `limit` of a creator's products that have a count to check, newest first, without retired ones.
pub fn to_check(view: &dyn View, creator: AccountId, limit: usize) -> Result<Vec<ProductId>, FatalError> {
    let prefix = [&keys::SHELF_CHECK[..], &creator.bytes()].concat();
    Ok(listed_products(view, &prefix, None, limit)?.iter().map(|product| product.id).collect())
}

/// At most `limit` products of an index whose keys have a good after `prefix`, newest first, without retired ones.
pub(super) fn listed_products(
    view: &dyn View,
    prefix: &[u8],
    before: Option<ProductId>,
    limit: usize,
) -> Result<Vec<Product>, FatalError> {
    let mut found = Vec::new();
    let mut before = before.map(|id| id.bytes());
    while found.len() < limit {
        // The next scan passes over the remaining variants of the last product.
        let wanted = limit - found.len();
        let rows = rows::rows_before(view, prefix, before.as_ref().map(|id| &id[..]), wanted)?;
        for (key, _) in &rows {
            let id = id_at(key, prefix.len())?;
            if before.replace(id) != Some(id) {
                found.extend(products::get(view, ProductId::from_bytes(id))?.filter(|product| !product.retired));
            }
        }
        if rows.len() < wanted {
            break;
        }
    }
    Ok(found)
}

/// The drop with this id, or its main drop if it is early access.
pub(super) fn main_drop(view: &dyn View, id: DropId) -> Result<Drop, FatalError> {
    let drop =
        drops::get(view, id)?.ok_or_else(|| FatalError::new("counting a drop", format!("{id} does not exist")))?;
    match drop.main_drop_id {
        Some(main_id) => main_drop(view, main_id),
        None => Ok(drop),
    }
}

fn id_at(key: &[u8], offset: usize) -> Result<[u8; 16], FatalError> {
    keys::id_at(key, offset).ok_or_else(|| FatalError::new("reading the shelf", "a key without an id"))
}
