//! The transaction of a command: reads its own writes, collects writes and events, and is rolled back on a rejection.

use std::collections::BTreeMap;
use std::ops::Range;

use minicbor::{Decode, Encode};

use crate::checking::fault_injection::{self, Bug};
use crate::foundation::commands::Event;
use crate::people::accounts;
use crate::selling::sales::Changed;
use crate::selling::{drops, orders};
use crate::storage::codec;
use crate::storage::keys;
use crate::storage::state_version::{self, Feature};
use crate::storage::view::{Row, ScanOrder, View};
use crate::storage::write_buffer::{RowKey, WriteBuffer};
use crate::{AccountId, DropId, FatalError, OrderId, Timestamp};

/// The length of the arena from which it is hashed and emptied. An apply batch of purchases stays below it.
const ARENA_BYTES_MAX: usize = 8 << 20;

/// The view of one entry: stored rows, overlaid by the pending writes of its batch, overlaid by those of the current
/// command.
pub struct Tx<'a> {
    view: &'a dyn View,
    /// Its arena has everything that the entry wrote and replied: the input of the entry's hash.
    writes: &'a mut WriteBuffer,
    /// Where the part of the arena begins that is of this entry, and not hashed yet.
    arena_start: usize,
    /// What the entry wrote and replied before that.
    hasher: blake3::Hasher,
    /// The events of the entry, in order.
    events: Vec<Event>,
    /// The writes of the current command; their values are in the arena.
    pending_writes: Vec<PendingWrite>,
    /// The last used drop, so that the next purchase does not decode it again.
    pub(crate) drop_cache: drops::DecodedDropCache,
    /// Drops whose waitlists are to be processed after the current operation.
    pub(crate) waitlists_to_serve: Vec<DropId>,
    /// The digests of sources in those drops that may hold more than before the operation.
    pub(crate) freed_sources: Vec<(DropId, [u8; 16])>,
    /// The buyers whose picks are looked at again before those waitlists are served.
    pub(crate) reviews: Vec<drops::Review>,
    /// The main drops that the shelf counts again after the operation.
    pub(crate) drops_to_count: Vec<DropId>,
    /// The sold units that these drops have got back. Their counts do not show that, since purchases may have evened it out.
    pub(crate) undone_sales: Vec<UndoneSale>,
    /// The orders that the journal looks at after the command.
    pub(crate) orders_to_enter: Vec<OrderId>,
    /// Those of them that the command has charged.
    pub(crate) new_charges: Vec<OrderId>,
    /// The greatest order ids, to avoid lookups of new ones.
    pub(crate) newest_order_ids: orders::NewestOrderIds,
    /// The accounts that were disabled lately, once they were read.
    pub(crate) recently_disabled: Option<accounts::RecentlyDisabled>,
    /// The length of the arena and the number of events when the current command began.
    savepoint: (usize, usize),
    /// How often writes were made irrevocable.
    flushes: u64,
    /// Whether purchases may share writes. An entry that activates [`Feature::SharedWrites`] does not use it yet.
    may_share_writes: bool,
    /// Whether takedowns may stop drops that are not marked yet: see `drops::Fence`.
    pub(crate) may_have_fences: bool,
    /// The active state version, which is read once for each entry.
    pub(crate) state_version: u32,
    /// The time for the rest of the entry, if the current command has set it back.
    pub(crate) rewound_to: Option<Timestamp>,
    /// What `sales::update` has to index at the end of the entry.
    sale_changes: Vec<Changed>,
    /// How many of them are committed.
    committed_sale_changes: usize,
    /// The drop whose purchases share writes now.
    sharing: Option<DropId>,
    /// What these purchases appended to rows: keys and bytes.
    shared_appends: Vec<(Vec<u8>, Vec<u8>)>,
}

/// Sold units that a refund or a swap has given back to a drop.
pub(crate) struct UndoneSale {
    pub main_id: DropId,
    pub sku: String,
    pub units: u64,
    /// Whether they had left the seller, who may then have counted their return already.
    pub was_delivered: bool,
    /// Whether she has done that, if the refund says so.
    pub came_back: Option<bool>,
}

struct PendingWrite {
    kind: WriteKind,
    key: RowKey,
    value: Range<usize>,
}

/// The byte before a write in the hash input.
#[derive(Clone, Copy)]
enum WriteKind {
    Put = b'p' as isize,
    Delete = b'd' as isize,
    Append = b'a' as isize,
}

impl<'a> Tx<'a> {
    /// Begins an entry that will add about `capacity` bytes to the arena, and reads the active state version.
    pub fn new(
        view: &'a dyn View,
        writes: &'a mut WriteBuffer,
        capacity: usize,
        newest_order_ids: orders::NewestOrderIds,
    ) -> Result<Self, FatalError> {
        writes.arena_mut().reserve(capacity);
        let start = writes.arena_mut().len();
        let mut tx = Tx {
            view,
            writes,
            arena_start: start,
            hasher: blake3::Hasher::new(),
            events: Vec::new(),
            pending_writes: Vec::with_capacity(16),
            drop_cache: drops::DecodedDropCache::default(),
            waitlists_to_serve: Vec::new(),
            freed_sources: Vec::new(),
            reviews: Vec::new(),
            drops_to_count: Vec::new(),
            undone_sales: Vec::new(),
            orders_to_enter: Vec::new(),
            new_charges: Vec::new(),
            newest_order_ids,
            recently_disabled: None,
            savepoint: (start, 0),
            flushes: 0,
            may_share_writes: false,
            may_have_fences: true,
            state_version: state_version::INITIAL,
            rewound_to: None,
            sale_changes: Vec::new(),
            committed_sale_changes: 0,
            sharing: None,
            shared_appends: Vec::new(),
        };

        // The row is read through the transaction, because an earlier entry of the apply batch may have changed it.
        let active = state_version::read(&tx)?;
        tx.state_version = active.version;
        tx.may_share_writes = tx.has(Feature::SharedWrites);
        tx.may_have_fences = active.has_fences();
        Ok(tx)
    }

    /// Whether the cluster has activated the feature. Unlike [`Feature::is_active`], it reads no row.
    pub(crate) fn has(&self, feature: Feature) -> bool {
        feature.is_in(self.state_version)
    }

    /// Called before each command, with the drop if it is a purchase, and after the last one.
    ///
    /// Consecutive purchases of a drop all change its stock, and append to the same rows. If the drop is plain or protected,
    /// they write that once, after the last of them. They do not read these rows, and they are rejected before they
    /// change anything, so there is nothing to roll back. Every other command finds the rows written.
    pub(crate) fn share_writes(&mut self, purchases_of: Option<DropId>) -> Result<(), FatalError> {
        let mut next = purchases_of.filter(|_| self.may_share_writes);
        // Purchases do not change whether a drop shares writes, so this is asked for the first one.
        if let Some(id) = next
            && self.sharing != next
            && drops::get_cached(self, id)?.is_none_or(|drop| !drop.shares_writes() || self.may_bring_units(&drop))
        {
            next = None;
        }
        if self.sharing == next {
            return Ok(());
        }
        self.sharing = next;
        drops::write_stock(self);
        for (key, bytes) in std::mem::take(&mut self.shared_appends) {
            self.write(WriteKind::Append, &key, |tail| tail.extend_from_slice(&bytes));
        }
        self.flush();
        Ok(())
    }

    /// Whether a purchase may first bring in the units that the drop awaits, which a rejection has to roll back.
    fn may_bring_units(&self, drop: &drops::Drop) -> bool {
        drop.phase == drops::Phase::Scheduled && self.has(Feature::StatedCounts)
    }

    pub(crate) fn shares_writes(&self) -> bool {
        self.sharing.is_some()
    }

    /// Adds bytes to the entry's hash that are neither a row nor an outcome, between two commands.
    pub(crate) fn add_to_hash(&mut self, bytes: &[u8]) {
        self.writes.arena_mut().extend_from_slice(bytes);
        self.savepoint.0 = self.writes.arena_mut().len();
    }

    pub(crate) fn put<T: Encode<()>>(&mut self, key: impl AsRef<[u8]>, value: &T) {
        self.put_with(key, |row| codec::encode_into(value, row));
    }

    /// Puts a row whose value is appended by the closure.
    pub(crate) fn put_with(&mut self, key: impl AsRef<[u8]>, value: impl FnOnce(&mut Vec<u8>)) {
        self.write(WriteKind::Put, key.as_ref(), value);
    }

    /// Puts a row with an empty value.
    pub(crate) fn put_empty(&mut self, key: impl AsRef<[u8]>) {
        self.put_bytes(key, &[]);
    }

    pub(crate) fn put_bytes(&mut self, key: impl AsRef<[u8]>, value: &[u8]) {
        self.put_with(key, |row| row.extend_from_slice(value));
    }

    /// Appends to a row. Many commands of an entry share one row this way, instead of writing one each. The key must
    /// contain the log index of the entry, so that no stored row exists. A command cannot read what it appended.
    pub(crate) fn append(&mut self, key: impl AsRef<[u8]>, bytes: &[u8]) {
        let key = key.as_ref();
        if !self.shares_writes() {
            return self.write(WriteKind::Append, key, |tail| tail.extend_from_slice(bytes));
        }
        match self.shared_appends.iter_mut().find(|(known, _)| known == key) {
            Some((_, shared)) => shared.extend_from_slice(bytes),
            None => self.shared_appends.push((key.to_vec(), bytes.to_vec())),
        }
    }

    pub(crate) fn delete(&mut self, key: impl AsRef<[u8]>) {
        self.write(WriteKind::Delete, key.as_ref(), |_| {});
    }

    /// Lengths come first, so that different writes never have the same hash input.
    fn write(&mut self, kind: WriteKind, key: &[u8], value: impl FnOnce(&mut Vec<u8>)) {
        let length_of = |bytes: usize| (bytes as u32).to_be_bytes();
        let record = self.writes.arena_mut();
        record.push(kind as u8);
        record.extend_from_slice(&length_of(key.len()));
        let length_at = record.len();
        record.extend_from_slice(&length_of(0));
        record.extend_from_slice(key);
        let start = record.len();
        value(record);
        let value = start..record.len();
        record[length_at..length_at + 4].copy_from_slice(&length_of(value.len()));
        self.pending_writes.push(PendingWrite { kind, key: RowKey::new(key), value });
    }

    /// Deletes at most `limit` rows whose keys begin with `prefix`, and returns how many. Flushes them with all earlier
    /// writes.
    pub(crate) fn delete_rows(&mut self, prefix: &[u8], limit: usize) -> Result<usize, FatalError> {
        let rows = self.scan(prefix, &keys::prefix_end(prefix), ScanOrder::Forward, limit)?;
        for (key, _) in &rows {
            self.delete(key);
        }
        self.flush();
        Ok(rows.len())
    }

    /// Increases with every write.
    pub(crate) fn bytes_written(&self) -> usize {
        self.writes.bytes_written()
    }

    /// Increases whenever a rollback can no longer undo the earlier writes.
    pub(crate) fn flushes(&self) -> u64 {
        self.flushes
    }

    /// By how many bytes the unflushed writes grow the keys and values of the tables with these prefixes.
    pub(crate) fn pending_growth(&self, tables: &[u8]) -> Result<i64, FatalError> {
        let mut growth = 0;
        let mut new_sizes = BTreeMap::new();
        for PendingWrite { kind, key, value } in &self.pending_writes {
            if !tables.contains(&key.bytes()[0]) {
                continue;
            }
            let size = (key.bytes().len() + value.len()) as i64;
            match kind {
                WriteKind::Put => _ = new_sizes.insert(key, size),
                WriteKind::Delete => _ = new_sizes.insert(key, 0),
                WriteKind::Append => growth += size,
            }
        }

        for (key, new_size) in new_sizes {
            let mut old_length = None;
            match self.writes.get(key) {
                Some(value) => old_length = value.map(<[u8]>::len),
                None => self.view.read(key.bytes(), &mut |value| old_length = Some(value.len()))?,
            }
            growth += new_size - old_length.map_or(0, |length| (key.bytes().len() + length) as i64);
        }
        Ok(growth)
    }

    /// Whether the apply batch has written or deleted the row.
    pub(crate) fn is_pending(&self, key: &[u8]) -> bool {
        let key = RowKey::new(key);
        self.pending_writes.iter().any(|write| write.key == key) || self.writes.get(&key).is_some()
    }

    /// Notes that a paid order, its payment, its address or its shipments have changed.
    pub(crate) fn sale_changed(&mut self, order: OrderId) {
        self.sale_changes.push(Changed::Order(order));
        if self.has(Feature::Journal) {
            self.orders_to_enter.push(order);
        }
    }

    /// Notes that an order was charged just now, so that it gets a numbered receipt.
    pub(crate) fn order_charged(&mut self, order: OrderId) {
        if self.has(Feature::Journal) {
            self.new_charges.push(order);
        }
    }

    /// Notes that the name, the email address or the external id of an existing account has changed.
    pub(crate) fn buyer_changed(&mut self, account: AccountId) {
        self.sale_changes.push(Changed::Buyer(account));
    }

    /// Notes that the title or the pickup place of a drop has changed.
    pub(crate) fn drop_renamed(&mut self, drop: DropId) {
        self.sale_changes.push(Changed::Drop(drop));
    }

    /// Notes that the units of a main drop or its early access have changed, other than by a purchase.
    pub(crate) fn count_again(&mut self, main_id: DropId) {
        if self.has(Feature::Shelf) && !self.drops_to_count.contains(&main_id) {
            self.drops_to_count.push(main_id);
        }
    }

    /// Notes that a refund or a swap has undone the sale of these units.
    pub(crate) fn sale_undone(&mut self, main_id: DropId, sku: &str, units: u64, was_delivered: bool) {
        if self.has(Feature::Shelf) {
            self.undone_sales.push(UndoneSale { main_id, sku: sku.to_owned(), units, was_delivered, came_back: None });
            self.count_again(main_id);
        }
    }

    /// Notes for the sales that `undo` undoes whether the seller has recorded their return before.
    pub(crate) fn undo_sales<T>(&mut self, came_back: Option<bool>, undo: impl FnOnce(&mut Self) -> T) -> T {
        let earlier = self.undone_sales.len();
        let result = undo(self);
        for sale in self.undone_sales.iter_mut().skip(earlier) {
            sale.came_back = came_back;
        }
        result
    }

    pub(crate) fn take_sale_changes(&mut self) -> Vec<Changed> {
        self.committed_sale_changes = 0;
        std::mem::take(&mut self.sale_changes)
    }

    /// Emits an event.
    pub(crate) fn emit(&mut self, event: impl Into<Event>) {
        self.events.push(event.into());
    }

    /// The events of the entry so far.
    pub(crate) fn events(&self) -> &[Event] {
        &self.events
    }

    /// Removes events of the current command that its later steps have made untrue. Returns whether there were any.
    pub(crate) fn retract_events(&mut self, is_untrue: impl Fn(&Event) -> bool) -> bool {
        let count = self.events.len();
        let own = self.events.split_off(self.savepoint.1);
        self.events.extend(own.into_iter().filter(|event| !is_untrue(event)));
        self.events.len() < count
    }

    /// Rolls back the writes and events of the command.
    ///
    /// # Panics
    ///
    /// If a purchase that shares writes has made some: the stock would lose what earlier ones took from it.
    pub(crate) fn rollback(&mut self) {
        let has_changed_stock = self.drop_cache.has_unwritten_stock() && !self.shares_writes();
        if !self.pending_writes.is_empty() || has_changed_stock {
            assert!(!self.shares_writes(), "a purchase is rejected before it changes anything");
            self.drop_cache = drops::DecodedDropCache::default();
            self.recently_disabled = None;
        }
        self.pending_writes.clear();
        self.waitlists_to_serve.clear();
        self.freed_sources.clear();
        self.reviews.clear();
        self.drops_to_count.clear();
        self.undone_sales.clear();
        self.orders_to_enter.clear();
        self.new_charges.clear();
        self.writes.arena_mut().truncate(self.savepoint.0);
        self.events.truncate(self.savepoint.1);
        self.sale_changes.truncate(self.committed_sale_changes);
    }

    /// Commits the command with its outcome.
    pub(crate) fn commit(&mut self, encode_outcome: impl FnOnce(&mut Vec<u8>)) {
        if !self.shares_writes() {
            drops::write_stock(self);
        }
        self.flush();
        encode_outcome(self.writes.arena_mut());
        self.savepoint.0 = self.writes.arena_mut().len();
    }

    /// Moves the writes so far to the batch, irrevocably. A read searches all pending writes of the command, so a
    /// command with many steps that cannot be rejected flushes after each.
    pub(crate) fn flush(&mut self) {
        self.flushes += 1;
        for PendingWrite { kind, key, value } in self.pending_writes.drain(..) {
            match kind {
                WriteKind::Put => self.writes.put_from_arena(key, value),
                WriteKind::Delete => self.writes.delete(key),
                WriteKind::Append => self.writes.append_from_arena(key, value),
            }
        }
        if self.writes.arena_mut().len() > ARENA_BYTES_MAX {
            self.hash_arena();
            self.writes.empty_arena();
            self.arena_start = 0;
        }
        self.savepoint = (self.writes.arena_mut().len(), self.events.len());
        self.committed_sale_changes = self.sale_changes.len();
    }

    fn hash_arena(&mut self) {
        self.hasher.update(&self.writes.arena_mut()[self.arena_start..]);
    }

    /// Calls `visit` for each event of the entry with its ordinal, after all of its commands. The writes of `visit`
    /// belong to the entry.
    pub(crate) fn for_each_event(
        &mut self,
        mut visit: impl FnMut(&mut Self, u32, &Event) -> Result<(), FatalError>,
    ) -> Result<(), FatalError> {
        let events = std::mem::take(&mut self.events);
        for (ordinal, event) in events.iter().enumerate() {
            visit(self, ordinal as u32, event)?;
        }
        self.events = events;
        self.flush();
        Ok(())
    }

    /// The hash of what the entry wrote and replied, and its events.
    pub(crate) fn finish(mut self) -> (blake3::Hasher, Vec<Event>) {
        self.hash_arena();
        (self.hasher, self.events)
    }
}

impl View for Tx<'_> {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, FatalError> {
        let mut value = None;
        self.read(key, &mut |bytes| value = Some(bytes.to_vec()))?;
        Ok(value)
    }

    fn read(&self, key: &[u8], visit: &mut dyn FnMut(&[u8])) -> Result<(), FatalError> {
        if self.has(Feature::BoundedEntries)
            && key.first() == Some(&keys::STOCK)
            && let Some(stock) = self.drop_cache.unwritten_row(key)
        {
            visit(&codec::encode(stock));
            return Ok(());
        }
        let own = RowKey::new(key);
        let pending =
            self.pending_writes.iter().rev().find(|write| write.key == own && !matches!(write.kind, WriteKind::Append));
        match pending {
            Some(PendingWrite { kind: WriteKind::Put, value, .. }) => visit(self.writes.arena_slice(value.clone())),
            Some(_) => {}
            None if fault_injection::is_active(Bug::BlindBatch) && key.first() == Some(&keys::STOCK) => {
                return self.view.read(key, visit);
            }
            None => match self.writes.get(&own) {
                Some(Some(value)) => visit(value),
                Some(None) => {}
                None => return self.view.read(key, visit),
            },
        }
        Ok(())
    }

    fn scan(&self, from: &[u8], to: &[u8], order: ScanOrder, limit: usize) -> Result<Vec<Row>, FatalError> {
        if from >= to {
            return Ok(Vec::new());
        }
        debug_assert!(!keys::is_within_point_lookups(from, to), "the rows at {from:02x?} must be read by key");
        let mut pending: BTreeMap<&[u8], Option<&[u8]>> = self.writes.range(from, to).collect();
        for PendingWrite { kind, key, value } in &self.pending_writes {
            let key = key.bytes();
            match kind {
                _ if !(from..to).contains(&key) => None,
                WriteKind::Put => pending.insert(key, Some(self.writes.arena_slice(value.clone()))),
                WriteKind::Delete => pending.insert(key, None),
                WriteKind::Append => None,
            };
        }
        // Each pending key hides at most one stored row, so this many rows are enough.
        let stored = self.view.scan(from, to, order, limit.saturating_add(pending.len()))?;
        let mut rows: BTreeMap<Vec<u8>, Vec<u8>> =
            stored.into_iter().filter(|(key, _)| !pending.contains_key(key.as_slice())).collect();
        rows.extend(pending.into_iter().filter_map(|(key, value)| Some((key.to_vec(), value?.to_vec()))));
        Ok(match order {
            ScanOrder::Forward => rows.into_iter().take(limit).collect(),
            ScanOrder::Backward => rows.into_iter().rev().take(limit).collect(),
        })
    }
}

/// Visits every row of a table, a page at a time, and flushes what each visit writes: only for ticks.
pub(crate) fn visit_rows<T: for<'b> Decode<'b, ()>>(
    tx: &mut Tx,
    table: u8,
    what: &str,
    mut visit: impl FnMut(&mut Tx, &[u8], T),
) -> Result<(), FatalError> {
    const PAGE: usize = 1_000;
    let mut from = vec![table];
    loop {
        let rows = tx.scan(&from, &keys::prefix_end(&[table]), ScanOrder::Forward, PAGE)?;
        let Some((last, _)) = rows.last() else { return Ok(()) };
        from = [&last[..], &[0]].concat();
        for (key, bytes) in &rows {
            visit(tx, key, codec::decode(bytes, what)?);
            tx.flush();
        }
    }
}

/// The work that is due at one time: the row key, the time, and the concatenated ids.
pub(crate) type DueRow = (Vec<u8>, Timestamp, Vec<u8>);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, draw_terms, drop};
    use crate::selling::drops::Schedule;
    use crate::storage::view::MemView;

    fn begin_tx<'a>(stored: &'a MemView, writes: &'a mut WriteBuffer) -> Tx<'a> {
        let none = crate::OrderId::from_u128(0);
        Tx::new(stored, writes, 0, orders::NewestOrderIds { stored: none, applied: none })
            .expect("in-memory reads do not fail")
    }

    fn view(rows: &[(&[u8], &[u8])]) -> MemView {
        MemView(rows.iter().map(|(key, value)| (key.to_vec(), value.to_vec())).collect())
    }

    #[test]
    fn scan_merges_stored_batch_and_own_rows() {
        let stored = view(&[(b"a1", b"stored"), (b"a2", b"stored"), (b"a3", b"stored"), (b"b", b"stored")]);
        let mut writes = WriteBuffer::default();
        writes.put(RowKey::new(b"a2"), b"batch".to_vec());
        writes.delete(RowKey::new(b"a1"));
        let mut tx = begin_tx(&stored, &mut writes);
        tx.put_bytes(b"a4", b"own");
        tx.delete(b"a3");
        let rows = tx.scan(b"a", b"b", ScanOrder::Forward, 10).expect("in-memory reads do not fail");
        assert_eq!(rows, [(b"a2".to_vec(), b"batch".to_vec()), (b"a4".to_vec(), b"own".to_vec())]);
        let last = tx.scan(b"a", b"b", ScanOrder::Backward, 1).expect("in-memory reads do not fail");
        assert_eq!(last, [(b"a4".to_vec(), b"own".to_vec())]);
    }

    #[test]
    fn appends_of_several_commands_make_one_row() {
        let stored = view(&[]);
        let mut writes = WriteBuffer::default();
        let mut tx = begin_tx(&stored, &mut writes);
        for bytes in [b"1", b"2"] {
            tx.append(b"k", bytes);
            tx.commit(|record| record.extend_from_slice(b"answer"));
        }
        assert_eq!(writes.drain().collect::<Vec<_>>(), [(b"k".to_vec(), Some(b"12".to_vec()))]);
    }

    #[test]
    fn rolled_back_command_leaves_nothing() {
        let stored = view(&[]);
        let mut writes = WriteBuffer::default();
        let mut tx = begin_tx(&stored, &mut writes);
        tx.add_to_hash(b"before");
        tx.put_bytes(b"k", b"v");
        tx.emit(crate::catalogue::products::Event::Created { product_id: crate::ProductId::from_u128(1) });
        tx.rollback();
        tx.commit(|record| record.extend_from_slice(b"no"));
        let (hasher, events) = tx.finish();
        assert_eq!((hasher.finalize(), events), (blake3::hash(b"beforeno"), vec![]));
        assert!(writes.is_empty());
    }

    #[test]
    fn overwritten_values_are_hashed_and_not_kept() {
        let stored = view(&[]);
        let mut writes = WriteBuffer::default();
        let mut tx = begin_tx(&stored, &mut writes);
        let mut expected = blake3::Hasher::new();
        let mut put = |key: &[u8; 1], value: &[u8]| {
            tx.put_bytes(key, value);
            tx.flush();
            expected.update(b"p\0\0\0\x01").update(&(value.len() as u32).to_be_bytes()).update(key).update(value);
        };
        put(b"a", b"first");
        for round in 0..50 {
            put(b"b", &vec![round; 1 << 20]);
        }
        assert_eq!(tx.finish().0.finalize(), expected.finalize());
        assert!(writes.bytes_held() < 3 * ARENA_BYTES_MAX, "{} bytes", writes.bytes_held());
        let rows: Vec<_> = writes.drain().collect();
        assert!(rows == [(b"a".to_vec(), Some(b"first".to_vec())), (b"b".to_vec(), Some(vec![49; 1 << 20]))]);
    }

    #[test]
    fn unwritten_stock_is_read_by_its_command_and_rolled_back_with_it() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 2).expect("there are five");
        let mut writes = WriteBuffer::default();
        let mut tx = begin_tx(&machine.view, &mut writes);
        tx.state_version = Feature::BoundedEntries.version();
        let id = drop(1).drop_id;
        let sold = |tx: &Tx| drops::stock(tx, id).expect("it exists").0[0].sold;
        drops::sell_held(&mut tx, id, "default", 1).expect("two are held");
        tx.commit(|_| {});
        drops::sell_held(&mut tx, id, "default", 1).expect("one is held");
        assert_eq!(sold(&tx), 2);
        tx.rollback();
        tx.commit(|_| {});
        assert_eq!(sold(&tx), 1);
    }

    #[test]
    fn only_purchases_of_a_plain_drop_share_writes() {
        let mut machine = Machine::with_parcels(5);
        let draw = Some(Box::new(draw_terms(machine.now)));
        let drawn = Schedule { draw, ..drop(2) };
        for schedule in [drawn, drop(3)] {
            machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
        }
        let mut writes = WriteBuffer::default();
        let mut tx = begin_tx(&machine.view, &mut writes);
        tx.may_share_writes = true;
        let shares = [3, 3, 1, 2, 3].map(|n| {
            tx.share_writes(Some(drop(n).drop_id)).expect("in-memory reads do not fail");
            tx.shares_writes()
        });
        assert_eq!(shares, [true, true, false, false, true]);
    }

    #[test]
    fn row_written_earlier_in_the_batch_is_pending() {
        let stored = view(&[(b"stored", b"1")]);
        let mut writes = WriteBuffer::default();
        writes.put(RowKey::new(b"earlier"), b"1".to_vec());
        let mut tx = begin_tx(&stored, &mut writes);
        tx.put_bytes(b"own", b"1");
        let pending = [&b"own"[..], b"earlier", b"stored"].map(|key| tx.is_pending(key));
        assert_eq!(pending, [true, true, false]);
    }
}
