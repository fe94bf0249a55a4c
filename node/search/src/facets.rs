//! Facets: counts the results by creator, tag, status and price. Counts are exact as of the index.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use livedrop_domain::{AccountId, Currency};
use tantivy::DocId;

use super::Status;
use super::columns::SegmentColumns;

/// Most creators and tags that are returned, by number of products.
const FACET_VALUES_MAX: usize = 20;

/// The lower bounds of the price ranges, in minor units; the last range is open.
pub const PRICE_RANGES: [u64; 6] = [0, 1_000, 2_500, 5_000, 10_000, 25_000];

/// Products per price range.
type RangeTotals = [u64; PRICE_RANGES.len()];

/// Facet counts of the results.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Counts {
    creators: HashMap<AccountId, u64>,
    tags: BTreeMap<String, u64>,
    statuses: [u64; Status::ALL.len()],
    prices: BTreeMap<Currency, RangeTotals>,
}

/// Products per price range, by index into [`PRICE_RANGES`].
pub type RangeCounts = Vec<(usize, u64)>;

/// The facets to return, ordered by count, then by name.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Facets {
    pub creators: Vec<(AccountId, u64)>,
    pub tags: Vec<(String, u64)>,
    pub statuses: Vec<(Status, u64)>,
    /// By index into [`PRICE_RANGES`], for all currencies together.
    pub prices: RangeCounts,
    /// For each currency: its total, and the count per range.
    pub currencies: Vec<(Currency, u64, RangeCounts)>,
}

impl Counts {
    pub(super) fn add(&mut self, other: Counts) {
        for (creator, count) in other.creators {
            *self.creators.entry(creator).or_default() += count;
        }
        for (tag, count) in other.tags {
            *self.tags.entry(tag).or_default() += count;
        }
        for (sum, count) in self.statuses.iter_mut().zip(other.statuses) {
            *sum += count;
        }
        for (currency, ranges) in other.prices {
            add(self.prices.entry(currency).or_default(), &ranges);
        }
    }

    pub(super) fn facets(self) -> Facets {
        let mut prices = RangeTotals::default();
        self.prices.values().for_each(|ranges| add(&mut prices, ranges));
        let totals = self.prices.iter().map(|(currency, ranges)| (*currency, ranges.iter().sum::<u64>()));
        let currencies = most_frequent(totals.collect()).into_iter();
        Facets {
            creators: most_frequent(self.creators.into_iter().collect()),
            tags: most_frequent(self.tags.into_iter().collect()),
            statuses: Status::ALL.into_iter().zip(self.statuses).filter(|(_, count)| *count > 0).collect(),
            prices: counted_ranges(&prices),
            currencies: currencies.map(|(one, count)| (one, count, counted_ranges(&self.prices[&one]))).collect(),
        }
    }
}

fn add(sums: &mut RangeTotals, ranges: &RangeTotals) {
    for (sum, count) in sums.iter_mut().zip(ranges) {
        *sum += count;
    }
}

/// The non-empty ranges with their indexes.
fn counted_ranges(ranges: &RangeTotals) -> Vec<(usize, u64)> {
    ranges.iter().copied().enumerate().filter(|(_, count)| *count > 0).collect()
}

fn most_frequent<T: Ord>(mut counts: Vec<(T, u64)>) -> Vec<(T, u64)> {
    counts.sort_unstable_by(|(one, count), (other, others)| others.cmp(count).then_with(|| one.cmp(other)));
    counts.truncate(FACET_VALUES_MAX);
    counts
}

/// The counts of one segment, by the ordinals of its columns.
pub(super) struct SegmentCounts {
    columns: Arc<SegmentColumns>,
    /// Whether a product counts with the status of its whole drop.
    lists_drops: bool,
    creators: Vec<u32>,
    tags: Vec<u32>,
    statuses: [u64; Status::ALL.len()],
    /// By ordinal of the currency.
    prices: Vec<RangeTotals>,
}

impl SegmentCounts {
    pub(super) fn new(columns: Arc<SegmentColumns>, lists_drops: bool) -> Self {
        SegmentCounts {
            lists_drops,
            creators: vec![0; columns.creator_ids.len()],
            tags: vec![0; columns.tag_names.len()],
            prices: vec![RangeTotals::default(); columns.currency_codes.len()],
            columns,
            statuses: Default::default(),
        }
    }

    pub(super) fn count(&mut self, doc: DocId) {
        let (columns, row) = (&*self.columns, doc as usize);
        self.creators[columns.creators[row] as usize] += 1;
        for tag in columns.tags(doc) {
            self.tags[*tag as usize] += 1;
        }
        let statuses = if self.lists_drops { &columns.drop_statuses } else { &columns.statuses };
        if let Some(count) = self.statuses.get_mut(usize::from(statuses[row])) {
            *count += 1;
        }
        let price = columns.prices[row];
        let range = PRICE_RANGES.iter().rposition(|from| *from <= price).unwrap_or_default();
        self.prices[columns.currencies[row] as usize][range] += 1;
    }

    pub(super) fn finish(self) -> Counts {
        let SegmentColumns { creator_ids, tag_names, currency_codes, .. } = &*self.columns;
        let priced = currency_codes.iter().zip(self.prices);
        Counts {
            creators: nonzero(creator_ids, &self.creators).collect(),
            tags: nonzero(tag_names, &self.tags).collect(),
            statuses: self.statuses,
            prices: priced.filter_map(|(currency, ranges)| Some(((*currency)?, ranges))).collect(),
        }
    }
}

/// The values with a count above zero.
fn nonzero<T: Clone>(list: &[T], counts: &[u32]) -> impl Iterator<Item = (T, u64)> {
    let counted = list.iter().zip(counts).filter(|(_, count)| **count > 0);
    counted.map(|(one, count)| (one.clone(), u64::from(*count)))
}
