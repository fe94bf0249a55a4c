//! The pending writes of an apply batch: written by its entries, read by later ones, not stored yet.
//!
//! Everything that entries write and reply is appended to one arena, from which their hashes are computed. The values
//! of rows stay in the arena, so writing a row does not allocate for its value. Rows that are read in order are in a
//! tree per key prefix. The rows of each purchase are not, so they are in a list, with a hash table of their positions.
//!
//! The arena also has every value that was overwritten since. So when it gets large, the entry hashes its part early, and
//! the rows move out.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::ops::{Bound, Range};

use crate::storage::keys;

/// A cleared buffer keeps its memory, unless its arena is larger than this after an unusual batch.
const ARENA_BYTES_KEPT: usize = 16 << 20;
/// The size of the smallest hash table, a power of two like all.
const SLOTS_MIN: usize = 1024;

/// The pending writes of an apply batch.
#[derive(Debug, Default)]
pub struct WriteBuffer {
    /// Everything that the entries of the batch wrote and replied since it was last emptied, concatenated.
    arena: Vec<u8>,
    /// The bytes that the arena had before that.
    emptied_bytes: usize,
    rows: Rows,
}

/// The latest value of each row.
#[derive(Debug, Default)]
struct Rows {
    /// One tree per key prefix.
    trees: Vec<BTreeMap<RowKey, Value>>,
    /// The prefixes whose trees have rows, in ascending order. An entry of purchases uses few of them.
    used_prefixes: Vec<usize>,
    /// The rows that need no order, as they came.
    listed: Vec<(RowKey, Value)>,
    /// An open hash table of positions in the list, each plus one; zero is a free slot.
    slots: Vec<u32>,
    seed: u64,
}

#[derive(Debug)]
enum Value {
    Deleted,
    /// The range of the value in the arena.
    InArena(Range<usize>),
    /// A value that is not contiguous in the arena.
    Owned(Vec<u8>),
}

impl Value {
    fn bytes<'a>(&'a self, arena: &'a [u8]) -> Option<&'a [u8]> {
        match self {
            Value::Deleted => None,
            Value::InArena(range) => Some(&arena[range.clone()]),
            Value::Owned(bytes) => Some(bytes),
        }
    }
}

impl WriteBuffer {
    /// A buffer that spreads its rows by a random number, so that no client can choose idempotency keys that collide.
    /// The number has no effect on results.
    pub fn with_seed(seed: u64) -> Self {
        WriteBuffer { rows: Rows { seed, ..Rows::default() }, ..WriteBuffer::default() }
    }

    /// Removes all rows. The next batch uses the same memory.
    pub fn clear(&mut self) {
        if self.arena.capacity() > ARENA_BYTES_KEPT {
            *self = WriteBuffer::with_seed(self.rows.seed);
        }
        self.arena.clear();
        self.emptied_bytes = 0;
        for prefix in self.rows.used_prefixes.drain(..) {
            self.rows.trees[prefix].clear();
        }
        self.rows.listed.clear();
        self.rows.slots.clear();
    }

    /// The pending rows, `None` for a deletion. The order is the same on every node.
    pub fn iter(&self) -> impl Iterator<Item = (&[u8], Option<&[u8]>)> {
        let listed = self.rows.listed.iter().map(|(key, value)| (key, value));
        let ordered = self.rows.used_prefixes.iter().flat_map(|prefix| &self.rows.trees[*prefix]);
        ordered.chain(listed).map(|(key, value)| (key.bytes(), value.bytes(&self.arena)))
    }

    /// Like [`WriteBuffer::iter`], copied. Leaves the buffer empty.
    pub fn drain(&mut self) -> impl Iterator<Item = (Vec<u8>, Option<Vec<u8>>)> + use<> {
        let rows: Vec<_> = self.iter().map(|(key, value)| (key.to_vec(), value.map(<[u8]>::to_vec))).collect();
        self.clear();
        rows.into_iter()
    }

    pub fn is_empty(&self) -> bool {
        self.iter().next().is_none()
    }

    /// The bytes that the entries of the batch wrote and replied, including values that were overwritten.
    pub fn bytes_written(&self) -> usize {
        self.emptied_bytes + self.arena.len()
    }

    /// The memory that the arena and the values outside of it take. It looks at every row.
    pub fn bytes_held(&self) -> usize {
        let values = self.rows.trees.iter().flat_map(BTreeMap::values).chain(self.rows.listed.iter().map(|row| &row.1));
        let owned_bytes = |value: &Value| if let Value::Owned(bytes) = value { bytes.capacity() } else { 0 };
        self.arena.capacity() + values.map(owned_bytes).sum::<usize>()
    }

    /// Moves the values of the rows out of the arena, and empties it. No range of it stays valid.
    pub(crate) fn empty_arena(&mut self) {
        let ordered = self.rows.trees.iter_mut().flat_map(BTreeMap::values_mut);
        for value in ordered.chain(self.rows.listed.iter_mut().map(|row| &mut row.1)) {
            if let Value::InArena(range) = value {
                *value = Value::Owned(self.arena[range.clone()].to_vec());
            }
        }
        self.emptied_bytes += self.arena.len();
        self.arena.clear();
    }

    /// The arena. Callers may truncate what they appended.
    pub(crate) fn arena_mut(&mut self) -> &mut Vec<u8> {
        &mut self.arena
    }

    /// A part of the arena.
    pub(crate) fn arena_slice(&self, range: Range<usize>) -> &[u8] {
        &self.arena[range]
    }

    /// The pending value of a row, `Some(None)` if it is deleted.
    pub(crate) fn get(&self, key: &RowKey) -> Option<Option<&[u8]>> {
        self.rows.get(key).map(|value| value.bytes(&self.arena))
    }

    /// The pending rows with `from <= key < to`, in no particular order.
    pub(crate) fn range(&self, from: &[u8], to: &[u8]) -> impl Iterator<Item = (&[u8], Option<&[u8]>)> {
        let (first, end) = (RowKey::new(from), RowKey::new(to));
        let trees = self.rows.trees.get(first.prefix()..).unwrap_or_default();
        let ordered = trees
            .iter()
            .take(1 + end.prefix() - first.prefix())
            .flat_map(move |rows| rows.range((Bound::Included(first.clone()), Bound::Excluded(end.clone()))));
        // Hardly any scan covers the list, which is long.
        let is_covered = |prefix: &u8| from < &[prefix + 1][..] && to > &[*prefix][..];
        let is_covered = keys::POINT_LOOKUP.iter().chain(&keys::PREFIX_SCAN).any(is_covered);
        let listed = if is_covered { &self.rows.listed[..] } else { &[] };
        let listed = listed.iter().map(|(key, value)| (key, value));
        let listed = listed.filter(move |(key, _)| (from..to).contains(&key.bytes()));
        ordered.chain(listed).map(|(key, value)| (key.bytes(), value.bytes(&self.arena)))
    }

    /// Puts a row whose value is in the arena.
    pub(crate) fn put_from_arena(&mut self, key: RowKey, range: Range<usize>) {
        *self.rows.value_mut(key) = Value::InArena(range);
    }

    /// Puts a row whose value is not in the arena.
    pub(crate) fn put(&mut self, key: RowKey, value: Vec<u8>) {
        *self.rows.value_mut(key) = Value::Owned(value);
    }

    pub(crate) fn delete(&mut self, key: RowKey) {
        *self.rows.value_mut(key) = Value::Deleted;
    }

    /// Appends a part of the arena to a pending row, or creates the row.
    pub(crate) fn append_from_arena(&mut self, key: RowKey, range: Range<usize>) {
        let row = self.rows.value_mut(key);
        if !matches!(row, Value::Owned(_)) {
            *row = Value::Owned(row.bytes(&self.arena).unwrap_or_default().to_vec());
        }
        if let Value::Owned(bytes) = row {
            bytes.extend_from_slice(&self.arena[range]);
        }
    }
}

impl Rows {
    fn get(&self, key: &RowKey) -> Option<&Value> {
        if !key.is_listed() {
            return self.trees.get(key.prefix())?.get(key);
        }
        if self.listed.is_empty() {
            return None;
        }
        let position = self.slots[self.slot(key)].checked_sub(1)?;
        Some(&self.listed[position as usize].1)
    }

    /// The value of a row. A new row counts as deleted until it is set.
    fn value_mut(&mut self, key: RowKey) -> &mut Value {
        if !key.is_listed() {
            let prefix = key.prefix();
            if self.trees.len() <= prefix {
                self.trees.resize_with(prefix + 1, BTreeMap::new);
            }
            if self.trees[prefix].is_empty() {
                let position = self.used_prefixes.partition_point(|used| *used < prefix);
                self.used_prefixes.insert(position, prefix);
            }
            return self.trees[prefix].entry(key).or_insert(Value::Deleted);
        }
        if 2 * self.listed.len() >= self.slots.len() {
            self.grow();
        }
        let slot = self.slot(&key);
        if self.slots[slot] == 0 {
            self.listed.push((key, Value::Deleted));
            self.slots[slot] = self.listed.len() as u32;
        }
        let position = self.slots[slot] as usize - 1;
        &mut self.listed[position].1
    }

    /// The slot of a listed row: the one with its position, or the free one where it belongs.
    fn slot(&self, key: &RowKey) -> usize {
        let mask = self.slots.len() - 1;
        let mut slot = key.hash(self.seed) as usize & mask;
        while self.slots[slot] != 0 && self.listed[self.slots[slot] as usize - 1].0 != *key {
            slot = (slot + 1) & mask;
        }
        slot
    }

    fn grow(&mut self) {
        let size = (2 * self.slots.len()).max(SLOTS_MIN);
        self.slots.clear();
        self.slots.resize(size, 0);
        for position in 0..self.listed.len() {
            let slot = self.slot(&self.listed[position].0);
            self.slots[slot] = position as u32 + 1;
        }
    }
}

/// The length of keys that are stored inline: a prefix and two ids.
const INLINE_BYTES: usize = 33;

/// A row key that sorts like its bytes. All keys but those with text are stored inline.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RowKey {
    /// The first bytes, padded with zeros.
    inline: [u8; INLINE_BYTES],
    /// The length, or one more than fits inline.
    len: u8,
    /// All bytes, if they do not fit inline.
    heap: Option<Box<[u8]>>,
}

impl RowKey {
    #[inline]
    pub fn new(bytes: &[u8]) -> RowKey {
        let mut head = [0; INLINE_BYTES];
        let inline_len = bytes.len().min(INLINE_BYTES);
        head[..inline_len].copy_from_slice(&bytes[..inline_len]);
        let heap = (bytes.len() > INLINE_BYTES).then(|| bytes.into());
        RowKey { inline: head, len: bytes.len().min(INLINE_BYTES + 1) as u8, heap }
    }

    #[inline]
    pub fn bytes(&self) -> &[u8] {
        match &self.heap {
            Some(heap) => heap,
            None => &self.inline[..usize::from(self.len)],
        }
    }

    /// The first byte.
    fn prefix(&self) -> usize {
        usize::from(self.inline[0])
    }

    /// Whether rows with this prefix need no order.
    fn is_listed(&self) -> bool {
        keys::needs_no_order(self.inline[0])
    }

    /// A hash of the last eight bytes, which are random in all keys of the list. Two keys with the same ones only take
    /// longer to find.
    fn hash(&self, seed: u64) -> u64 {
        let end = usize::from(self.len).clamp(8, INLINE_BYTES);
        let last = u64::from_le_bytes(self.inline[end - 8..end].try_into().expect("eight bytes"));
        let product = u128::from(last ^ seed) * 0x9e37_79b9_7f4a_7c15;
        (product >> 64) as u64 ^ product as u64
    }

    /// The inline bytes as three numbers, which compare much faster.
    #[inline]
    fn sort_key(&self) -> (u8, u128, u128) {
        let [prefix, rest @ ..] = &self.inline;
        let (first, second) = rest.split_at(16);
        let number = |bytes: &[u8]| u128::from_be_bytes(bytes.try_into().expect("two halves of 32 bytes"));
        (*prefix, number(first), number(second))
    }
}

impl Ord for RowKey {
    /// With equal inline bytes, the shorter key comes first.
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        let heads = self.sort_key().cmp(&other.sort_key());
        heads.then(self.len.cmp(&other.len)).then_with(|| self.heap.cmp(&other.heap))
    }
}

impl PartialOrd for RowKey {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn keys_sort_like_their_bytes() {
        let mut keys: Vec<Vec<u8>> = Vec::new();
        for len in [0, 1, 2, 31, 32, 33, 34, 35, 70] {
            for last in [0, 1, 255] {
                for rest in [0, 7] {
                    let mut key = vec![rest; len];
                    key.pop();
                    key.push(last);
                    keys.push(key);
                }
            }
        }
        for one in &keys {
            assert_eq!(RowKey::new(one).bytes(), one);
            for other in &keys {
                assert_eq!(RowKey::new(one).cmp(&RowKey::new(other)), one.cmp(other), "{one:?} and {other:?}");
            }
        }
    }

    #[test]
    fn rows_of_all_prefixes_are_iterated_in_key_order() {
        let mut writes = WriteBuffer::default();
        for key in [&b"c"[..], b"a2", b"b", b"a1"] {
            writes.put(RowKey::new(key), key.to_vec());
        }
        writes.delete(RowKey::new(b"a1"));
        let seen = |from: &[u8], to: &[u8]| -> Vec<u8> { writes.range(from, to).map(|(key, _)| key[0]).collect() };
        assert_eq!((seen(b"a", b"d"), seen(b"a2", b"c"), seen(b"x", b"z")), (b"aabc".to_vec(), b"ab".to_vec(), vec![]));
        let borrowed: Vec<_> = writes.iter().map(|(key, value)| (key.to_vec(), value.map(<[u8]>::to_vec))).collect();
        let taken: Vec<_> = writes.drain().collect();
        assert_eq!(borrowed, taken);
        let rows: Vec<_> = taken.into_iter().map(|(key, value)| (key, value.is_some())).collect();
        let keys = [&b"a1"[..], b"a2", b"b", b"c"].map(<[u8]>::to_vec);
        assert_eq!(rows, keys.into_iter().zip([false, true, true, true]).collect::<Vec<_>>());
        assert!(writes.is_empty());
    }

    /// One change of a row, by its prefix and two ids. Keys with the same second id have the same hash.
    fn change() -> impl Strategy<Value = (Vec<u8>, Option<Vec<u8>>)> {
        let prefixes = vec![keys::META, keys::IDEMPOTENCY, keys::DROP, keys::CUSTOMER_UNITS, keys::ORDER_BY_BUYER];
        let key = (prop::sample::select(prefixes), 0..3u8, 0..9u8);
        let key = key.prop_map(|(prefix, first, second)| keys::of_ids(prefix, [first; 16], [second; 16]).to_vec());
        (key, prop::option::of(prop::collection::vec(any::<u8>(), 0..3)))
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(28), ..ProptestConfig::default() })]

        #[test]
        fn rows_read_like_a_sorted_map(
            batches in prop::collection::vec(prop::collection::vec(change(), 0..60), 1..4),
            (from, _) in change(),
            (to, _) in change(),
            seed: u64,
        ) {
            let mut writes = WriteBuffer::with_seed(seed);
            for batch in batches {
                writes.clear();
                let mut model = BTreeMap::new();
                for (key, value) in batch {
                    match value.clone() {
                        Some(value) => writes.put(RowKey::new(&key), value),
                        None => writes.delete(RowKey::new(&key)),
                    }
                    model.insert(key, value);
                }
                let copied = |(key, value): (&[u8], Option<&[u8]>)| (key.to_vec(), value.map(<[u8]>::to_vec));
                prop_assert_eq!(writes.iter().count(), model.len());
                prop_assert_eq!(&writes.iter().map(copied).collect::<BTreeMap<_, _>>(), &model);
                for (key, value) in &model {
                    prop_assert_eq!(writes.get(&RowKey::new(key)), Some(value.as_deref()));
                }
                let (from, to) = (from.clone().min(to.clone()), from.clone().max(to.clone()));
                let range: BTreeMap<_, _> = writes.range(&from, &to).map(copied).collect();
                model.retain(|key, _| (&from..&to).contains(&key));
                prop_assert_eq!(range, model);
            }
        }
    }

    #[test]
    fn a_list_of_many_rows_is_found_again() {
        let mut writes = WriteBuffer::default();
        let key = |number: u32| RowKey::new(&keys::key(keys::ORDER, &[&[0; 12], &number.to_be_bytes()]));
        for number in 0..5_000u32 {
            writes.put(key(number), number.to_be_bytes().to_vec());
        }
        assert!((0..5_000u32).all(|number| writes.get(&key(number)) == Some(Some(&number.to_be_bytes()[..]))));
        assert_eq!(writes.get(&key(5_000)), None);
    }
}
