//! Collects one page of results and counts all of them.
//!
//! Sort keys depend on the documents' content only, never on their position in the index. So two indexes of the same
//! products return the same pages, however they were built.

use std::collections::{BinaryHeap, HashMap};
use std::sync::Arc;

use livedrop_domain::{AccountId, ProductId};
use tantivy::collector::{Collector, SegmentCollector};
use tantivy::{DocId, Score, SegmentOrdinal, SegmentReader};

use super::columns::{Columns, NAME_WORDS_MAX, SegmentColumns};
use super::facets::{Counts, SegmentCounts};
use super::query::worth;
use super::{Availability, Sort};

/// The position of a result; lower keys come first. Unique per product.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SortKey {
    /// The value to sort by.
    pub rank: u64,
    /// Newest first: the complement of the product's id.
    pub age: u128,
}

impl SortKey {
    pub fn product_id(&self) -> ProductId {
        ProductId::from_u128(!self.age)
    }
}

/// Collects the first `limit` results after `after`.
pub(super) struct PageCollector {
    pub columns: Arc<Columns>,
    pub sort: Sort,
    /// Whether there are words or phrases, without which all products match equally.
    pub has_terms: bool,
    /// Whether a product stands for its whole drop.
    pub lists_drops: bool,
    pub after: Option<SortKey>,
    /// Newer products are only counted.
    pub newest: Option<ProductId>,
    pub limit: usize,
    pub count_facets: bool,
    /// Whether creators take turns.
    pub mix_creators: bool,
}

/// The collected results.
#[derive(Debug, Clone, Default)]
pub(super) struct Page {
    pub keys: Vec<SortKey>,
    /// The number of all results, on any page.
    pub total: u64,
    pub counts: Counts,
    /// The newest of all results.
    pub newest: Option<ProductId>,
}

/// The best results of a segment for each creator, or for `None` if creators take no turns.
type Groups = Vec<(Option<AccountId>, Vec<SortKey>)>;

/// What was collected from one segment.
pub(super) struct SegmentResults {
    groups: Groups,
    total: u64,
    counts: Counts,
    newest: Option<ProductId>,
}

/// Collects the results of one segment.
pub(super) struct SegmentPage {
    sort: Sort,
    has_terms: bool,
    after: Option<SortKey>,
    age_min: u128,
    limit: usize,
    columns: Arc<SegmentColumns>,
    mix_creators: bool,
    /// Max-heaps, with the last of the best results on top: one for each creator if they take turns, else one for all.
    keys: Vec<BinaryHeap<SortKey>>,
    total: u64,
    counts: Option<SegmentCounts>,
    lowest_age: u128,
}

impl Collector for PageCollector {
    type Fruit = Page;
    type Child = SegmentPage;

    fn for_segment(&self, _: SegmentOrdinal, segment: &SegmentReader) -> tantivy::Result<SegmentPage> {
        let columns = match self.columns.get(&segment.segment_id()) {
            Some(unpacked) => unpacked.clone(),
            None => Arc::new(SegmentColumns::of(segment)?),
        };
        Ok(SegmentPage {
            sort: self.sort,
            has_terms: self.has_terms,
            after: self.after,
            age_min: self.newest.map_or(0, |id| !u128::from_be_bytes(id.bytes())),
            lowest_age: u128::MAX,
            limit: self.limit,
            mix_creators: self.mix_creators,
            keys: vec![BinaryHeap::new(); if self.mix_creators { columns.creator_ids.len() } else { 1 }],
            total: 0,
            counts: self.count_facets.then(|| SegmentCounts::new(columns.clone(), self.lists_drops)),
            columns,
        })
    }

    fn requires_scoring(&self) -> bool {
        self.sort == Sort::Relevance && self.has_terms
    }

    fn merge_fruits(&self, segments: Vec<SegmentResults>) -> tantivy::Result<Page> {
        let mut all = Page::default();
        let mut merged: HashMap<Option<AccountId>, Vec<SortKey>> = HashMap::new();
        for SegmentResults { groups, total, counts, newest } in segments {
            for (creator, keys) in groups {
                merged.entry(creator).or_default().extend(keys);
            }
            all.total += total;
            all.newest = all.newest.max(newest);
            all.counts.add(counts);
        }
        let mut turns: Vec<(usize, SortKey)> = Vec::new();
        for mut keys in merged.into_values() {
            keys.sort_unstable();
            turns.extend(keys.into_iter().take(self.limit).enumerate());
        }
        turns.sort_unstable();
        all.keys = turns.into_iter().take(self.limit).map(|(_, key)| key).collect();
        Ok(all)
    }
}

impl SegmentPage {
    fn sort_key(&self, doc: DocId, score: Score) -> SortKey {
        let (columns, key) = (&*self.columns, doc as usize);
        let rank = match self.sort {
            Sort::Relevance if self.has_terms => {
                u64::MAX - relevance(score, columns.availabilities[key], columns.name_words[key])
            }
            Sort::Relevance => columns.availabilities[key] as u64,
            Sort::Newest => 0,
            Sort::Cheapest => columns.prices[key],
            Sort::Dearest => u64::MAX - columns.prices[key],
            Sort::Soonest => columns.starts_at[key],
        };
        SortKey { rank, age: columns.ages[key] }
    }
}

/// Orders results by the words that match without a typo, then by whether they can still be had, then by their scores, and
/// last by the length of their names. Each has 16 bits.
fn relevance(score: Score, availability: Availability, name_words: u8) -> u64 {
    let score = score as u32;
    let exact_words = score / worth::EXACT as u32;
    let is_obtainable = availability != Availability::Gone;
    let bonus = if availability == Availability::OnSale { worth::ON_SALE as u32 } else { 0 };
    let points = score % worth::EXACT as u32 + bonus;
    let closeness = NAME_WORDS_MAX - u64::from(name_words);
    u64::from(exact_words) << 48 | u64::from(is_obtainable) << 32 | u64::from(points) << 16 | closeness
}

impl SegmentCollector for SegmentPage {
    type Fruit = SegmentResults;

    fn collect(&mut self, doc: DocId, score: Score) {
        self.total += 1;
        if let Some(counts) = &mut self.counts {
            counts.count(doc);
        }
        let key = self.sort_key(doc, score);
        self.lowest_age = self.lowest_age.min(key.age);
        if key.age < self.age_min || self.after.is_some_and(|after| key <= after) {
            return;
        }
        let group = if self.mix_creators { self.columns.creators[doc as usize] as usize } else { 0 };
        let keys = &mut self.keys[group];
        if keys.len() < self.limit {
            keys.push(key);
        } else if let Some(mut last) = keys.peek_mut()
            && key < *last
        {
            *last = key;
        }
    }

    fn harvest(self) -> Self::Fruit {
        let counts = self.counts.map(SegmentCounts::finish).unwrap_or_default();
        let creator = |group: usize| self.mix_creators.then(|| self.columns.creator_ids[group]);
        let groups = self.keys.into_iter().enumerate().filter(|(_, keys)| !keys.is_empty());
        SegmentResults {
            groups: groups.map(|(group, keys)| (creator(group), keys.into_vec())).collect(),
            total: self.total,
            counts,
            newest: (self.total > 0).then(|| ProductId::from_u128(!self.lowest_age)),
        }
    }
}
