//! One creator's orders by the hashes of their buyers' terms. It has no text, and its hash function a random key.

use std::collections::HashMap;
use std::hash::{BuildHasher, RandomState};
use std::ops::Range;

use livedrop_domain::selling::sales::{ChangePosition, Filter, Position, Sale, Scope};
use livedrop_domain::{DropId, OrderId, Timestamp};

use crate::handlers::sales::NO_ORDER;

pub struct Index {
    /// The last change that it has.
    pub changed_through: ChangePosition,
    /// Older orders were left out to stay within `orders_max`.
    floor: Position,
    orders_max: usize,
    hasher: RandomState,
    entries: Vec<Entry>,
    /// The number of each order in `entries`.
    numbers: HashMap<OrderId, u32>,
    /// The numbers of the orders with each hash, oldest first.
    postings: HashMap<u32, Vec<u32>>,
}

struct Entry {
    position: Position,
    drops: [DropId; 2],
    lists: u8,
    /// Sorted.
    hashes: Box<[u32]>,
}

impl Index {
    pub fn new(orders_max: usize) -> Self {
        Index {
            changed_through: (0, NO_ORDER),
            floor: (Timestamp(0), NO_ORDER),
            orders_max,
            hasher: RandomState::new(),
            entries: Vec::new(),
            numbers: HashMap::new(),
            postings: HashMap::new(),
        }
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Adds or replaces an order. Changes must come in their order.
    pub fn update(&mut self, id: OrderId, sale: &Sale, terms: &[String]) {
        self.changed_through = (sale.changed_index, id);
        let (position, drops) = ((sale.paid_at, id), [sale.drop_id, sale.main_drop_id.unwrap_or(sale.drop_id)]);
        if position >= self.floor {
            self.put(Entry { position, drops, lists: sale.lists, hashes: self.hashes(terms) });
        }
        if self.len() > self.orders_max {
            self.forget_oldest();
        }
    }

    /// At most `limit` orders within `range` that may have all `terms`, newest first, and the position down to which there
    /// are no others. `None` if the whole range is older than the orders that it has.
    pub fn suggest(
        &self,
        terms: &[String],
        scope: Scope,
        filter: Filter,
        range: Range<Position>,
        limit: usize,
    ) -> Option<(Vec<Position>, Position)> {
        if range.end <= self.floor {
            return None;
        }
        let hashes = self.hashes(terms);
        let postings = hashes.iter().map(|hash| self.postings.get(hash).map_or(&[][..], Vec::as_slice));
        let rarest = postings.min_by_key(|numbers| numbers.len()).unwrap_or_default();
        let older = &rarest[..rarest.partition_point(|number| self.entries[*number as usize].position < range.end)];
        let is_wanted = |entry: &&Entry| {
            let is_in_scope = match scope {
                Scope::Creator(_) => true,
                Scope::Drop(id) => entry.drops.contains(&id),
            };
            is_in_scope && entry.lists & filter.bit() != 0 && hashes.iter().all(|hash| entry.hashes.contains(hash))
        };
        let newest_first = older.iter().rev().map(|number| &self.entries[*number as usize]);
        let wanted = newest_first.take_while(|entry| entry.position >= range.start).filter(is_wanted);
        let found: Vec<Position> = wanted.map(|entry| entry.position).take(limit).collect();
        let reached = found.last().copied().filter(|_| found.len() == limit).unwrap_or(range.start.max(self.floor));
        Some((found, reached))
    }

    fn hashes(&self, terms: &[String]) -> Box<[u32]> {
        let mut hashes: Vec<u32> = terms.iter().map(|term| self.hasher.hash_one(term) as u32).collect();
        hashes.sort_unstable();
        hashes.dedup();
        hashes.into()
    }

    fn put(&mut self, entry: Entry) {
        let (position, next) = (entry.position, self.entries.len() as u32);
        let number = *self.numbers.entry(position.1).or_insert(next);
        let before = match self.entries.get_mut(number as usize) {
            Some(known) => std::mem::replace(known, entry).hashes,
            None => {
                self.entries.push(entry);
                Box::default()
            }
        };
        let (entries, postings) = (&self.entries, &mut self.postings);
        let after = &entries[number as usize].hashes;
        let place = |numbers: &[u32]| numbers.partition_point(|other| entries[*other as usize].position < position);
        for hash in before.iter().filter(|hash| !after.contains(hash)) {
            let Some(numbers) = postings.get_mut(hash) else { continue };
            numbers.remove(place(numbers));
            if numbers.is_empty() {
                postings.remove(hash);
            }
        }
        for hash in after.iter().filter(|hash| !before.contains(hash)) {
            let numbers = postings.entry(*hash).or_default();
            numbers.insert(place(numbers), number);
        }
    }

    /// Leaves out the oldest quarter.
    fn forget_oldest(&mut self) {
        let mut entries = std::mem::take(&mut self.entries);
        entries.sort_unstable_by_key(|entry| entry.position);
        let kept = entries.split_off(entries.len().div_ceil(4));
        self.floor = kept.first().map_or(self.floor, |oldest| oldest.position);
        self.numbers.clear();
        self.postings.clear();
        kept.into_iter().for_each(|entry| self.put(entry));
    }
}

#[cfg(test)]
mod tests {
    use livedrop_domain::selling::sales::Mode;
    use livedrop_domain::{AccountId, Currency};

    use super::*;

    const CREATOR: AccountId = AccountId::from_u128(1);

    fn position(n: u64) -> Position {
        (Timestamp(n), OrderId::from_u128(n.into()))
    }

    fn update(index: &mut Index, n: u64, terms: &[&str]) {
        let (paid_at, id) = position(n);
        let sale = Sale {
            creator_id: CREATOR,
            drop_id: DropId::from_u128(1),
            paid_at,
            changed_index: index.changed_through.0 + 1,
            lists: Filter::All.bit(),
            currency: Currency::EUR,
            mode: Mode::Test,
            days: Vec::new(),
            main_drop_id: None,
            pickup_at: None,
            is_in_journal: None,
            items: None,
        };
        index.update(id, &sale, &terms.iter().map(|term| term.to_string()).collect::<Vec<_>>());
    }

    fn suggest(index: &Index, term: &str, before: u64, limit: usize) -> Option<(Vec<u64>, u64)> {
        let range = position(0)..position(before);
        let (found, reached) = index.suggest(&[term.to_owned()], Scope::Creator(CREATOR), Filter::All, range, limit)?;
        Some((found.iter().map(|(at, _)| at.0).collect(), reached.0.0))
    }

    #[test]
    fn nothing_is_left_of_terms_that_an_order_loses() {
        let mut index = Index::new(100);
        [3, 1, 2].into_iter().for_each(|n| update(&mut index, n, &["kim", "vogel"]));
        assert_eq!(suggest(&index, "kim", 9, 2), Some((vec![3, 2], 2)));
        update(&mut index, 2, &["kim"]);
        assert_eq!(suggest(&index, "vogel", 9, 9), Some((vec![3, 1], 0)));
        (1..=3).for_each(|n| update(&mut index, n, &[]));
        assert!(index.postings.is_empty() && index.entries.iter().all(|entry| entry.hashes.is_empty()));
    }

    #[test]
    fn a_full_index_says_where_it_ends() {
        let mut index = Index::new(7);
        (1..=8).chain([1]).for_each(|n| update(&mut index, n, &["kim"]));
        assert_eq!(suggest(&index, "kim", 6, 9), Some((vec![5, 4, 3], 3)));
        assert_eq!((suggest(&index, "kim", 3, 9), index.len()), (None, 6));
    }
}
