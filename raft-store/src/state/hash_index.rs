//! Finds the items of an append-only list by their hash.
//!
//! The index is much larger than the processor's caches, so its cost is the wait for memory. Chains need no comparison to
//! add an item, so the buckets of a whole batch are fetched at the same time. Each bucket has a small Bloom filter of its
//! chain, so that a look for something new ends there.

/// The end of a chain, and an empty bucket. Positions are stored plus one, so that new buckets are zeroed pages, which take
/// no memory until they are used.
const NONE: u32 = 0;

#[derive(Debug)]
pub(super) struct HashIndex {
    /// The newest item and the filter. Their number is a power of two, and fixed: growing would block apply.
    buckets: Vec<(u32, u32)>,
    /// One for each item of the list.
    links: Vec<Link>,
}

#[derive(Debug)]
struct Link {
    hash: u32,
    /// The item before it in the same bucket.
    previous: u32,
}

/// Items for each bucket at the expected size: about one look in sixty for a new hash reads a chain then.
const ITEMS_PER_BUCKET: usize = 2;

impl HashIndex {
    /// It takes more items than expected too, and gets slower.
    pub(super) fn with_capacity(items: usize) -> Self {
        let buckets = vec![(NONE, 0); (items / ITEMS_PER_BUCKET).next_power_of_two()];
        HashIndex { buckets, links: Vec::with_capacity(items) }
    }

    /// Adds the next items of the list.
    pub(super) fn extend(&mut self, hashes: impl Iterator<Item = u32>) {
        let first = self.links.len();
        self.links.extend(hashes.map(|hash| Link { hash, previous: NONE }));
        let last = u32::try_from(self.links.len()).expect("a list has far fewer than 2³² items");
        let mask = self.buckets.len() - 1;
        // In a loop of its own, which is short enough for the processor to wait for many buckets at once.
        for (at, link) in (first as u32..last).zip(&mut self.links[first..]) {
            let (newest, filter) = &mut self.buckets[link.hash as usize & mask];
            link.previous = std::mem::replace(newest, at + 1);
            *filter |= filter_bits(link.hash);
        }
    }

    /// The positions of the items with this hash, newest first.
    pub(super) fn find(&self, hash: u32) -> impl Iterator<Item = usize> {
        let (newest, filter) = self.buckets[hash as usize & (self.buckets.len() - 1)];
        let position = |stored: u32| (stored != NONE).then(|| stored as usize - 1);
        let first = position(newest).filter(|_| filter_bits(hash) & !filter == 0);
        std::iter::successors(first, move |at| position(self.links[*at].previous))
            .filter(move |at| self.links[*at].hash == hash)
    }

    /// Removes all items and keeps the memory.
    pub(super) fn clear(&mut self) {
        self.buckets.fill((NONE, 0));
        self.links.clear();
    }
}

/// Two bits, chosen by the highest of the hash. The lowest choose the bucket.
fn filter_bits(hash: u32) -> u32 {
    1 << (hash >> 27) | 1 << (hash >> 22 & 31)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    /// Few different ones, which share buckets, bits of the filter, or both.
    fn any_hash() -> impl Strategy<Value = u32> {
        (0..3u32, 0..3u32, 0..2u32, 0..5u32)
            .prop_map(|(one, other, rest, low)| one << 27 | other << 22 | rest << 10 | low)
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(28), ..ProptestConfig::default() })]

        #[test]
        fn an_index_finds_what_a_search_of_the_list_finds(
            capacity in 0..20_usize,
            batches in prop::collection::vec(prop::collection::vec(any_hash(), 0..20), 0..5),
            other in any_hash(),
        ) {
            let mut index = HashIndex::with_capacity(capacity);
            index.extend([other].into_iter());
            index.clear();
            batches.iter().for_each(|batch| index.extend(batch.iter().copied()));
            let list = batches.concat();
            for hash in list.iter().copied().chain([other]) {
                let expected: Vec<usize> = (0..list.len()).rev().filter(|at| list[*at] == hash).collect();
                prop_assert_eq!(index.find(hash).collect::<Vec<_>>(), expected);
            }
        }
    }
}
