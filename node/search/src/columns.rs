//! Decompressed columns of the index segments.
//!
//! A search without terms matches every product. Then decoding tantivy's bit-packed columns for each value would
//! dominate its cost. Segments never change, so their columns are decoded once, before a snapshot is published, and are
//! shared by all later snapshots with the same segment. They take about fifty bytes per product and four per tag.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::Arc;

use livedrop_domain::{AccountId, Currency};
use tantivy::columnar::{ColumnValues, StrColumn};
use tantivy::fastfield::FastFieldReaders;
use tantivy::index::SegmentId;
use tantivy::{DocId, Searcher, SegmentReader};

use super::schema::{
    AVAILABILITY, CREATOR_HIGH, CREATOR_LOW, CURRENCY, DROP_STATUS, ID_HIGH, ID_LOW, NAME_WORDS, PRICE, STARTS_AT,
    STATUS, TAG,
};
use super::{Availability, document};

/// Longer names are not distinguished by their length.
pub(super) const NAME_WORDS_MAX: u64 = 15;

/// The columns of one segment, indexed by document id.
#[derive(Debug, Default)]
pub(super) struct SegmentColumns {
    /// The complement of the product's id: the newest product has the lowest value.
    pub ages: Box<[u128]>,
    pub prices: Box<[u64]>,
    /// Indexes into `currency_codes`.
    pub currencies: Box<[u32]>,
    pub currency_codes: Vec<Option<Currency>>,
    /// At most [`NAME_WORDS_MAX`].
    pub name_words: Box<[u8]>,
    /// `u64::MAX` without an upcoming drop.
    pub starts_at: Box<[u64]>,
    pub statuses: Box<[u8]>,
    pub drop_statuses: Box<[u8]>,
    pub availabilities: Box<[Availability]>,
    /// Indexes into `creator_ids`.
    pub creators: Box<[u32]>,
    pub creator_ids: Vec<AccountId>,
    pub tag_names: Vec<String>,
    tags: TagColumn,
}

/// The tag ordinals of each document: a slice of `ordinals` between two consecutive offsets.
#[derive(Debug, Default)]
struct TagColumn {
    offsets: Box<[u32]>,
    ordinals: Box<[u32]>,
}

/// The columns of all segments of an index.
pub(super) type Columns = HashMap<SegmentId, Arc<SegmentColumns>>;

/// Decodes all segments that are not in `previous`.
pub(super) fn columns(searcher: &Searcher, previous: Option<&Columns>) -> tantivy::Result<Columns> {
    let one = |segment: &SegmentReader| {
        let id = segment.segment_id();
        let unpacked = match previous.and_then(|before| before.get(&id)) {
            Some(there) => there.clone(),
            None => Arc::new(SegmentColumns::of(segment)?),
        };
        Ok((id, unpacked))
    };
    searcher.segment_readers().iter().map(one).collect()
}

impl SegmentColumns {
    pub fn of(segment: &SegmentReader) -> tantivy::Result<Self> {
        let (columns, documents) = (segment.fast_fields(), segment.max_doc() as usize);
        // A segment without any value has no column.
        let numbers = |name: &str, absent| -> tantivy::Result<Vec<u64>> {
            let mut values = vec![absent; documents];
            if let Some(column) = columns.column_opt::<u64>(name)? {
                column.first_or_default_col(absent).get_range(0, &mut values);
            }
            Ok(values)
        };
        let ids = |high, low| -> tantivy::Result<Vec<u128>> {
            let halves = numbers(high, 0)?.into_iter().zip(numbers(low, 0)?);
            Ok(halves.map(|(high, low)| document::from_halves(high, low)).collect())
        };
        let (creators, creator_ids) = enumerate_distinct(ids(CREATOR_HIGH, CREATOR_LOW)?, AccountId::from_u128);
        let (currencies, currency_codes) = enumerate_distinct(numbers(CURRENCY, 0)?, document::currency_from_number);
        let (tag_names, tags) = read_tags(columns, segment.max_doc())?;
        let words = numbers(NAME_WORDS, NAME_WORDS_MAX)?;
        let status = |number: u64| u8::try_from(number).unwrap_or(u8::MAX);
        let availability = |number: u64| Availability::ALL.get(number as usize).copied().unwrap_or(Availability::Gone);
        Ok(SegmentColumns {
            ages: ids(ID_HIGH, ID_LOW)?.into_iter().map(|id| !id).collect(),
            prices: numbers(PRICE, 0)?.into(),
            currencies,
            currency_codes,
            name_words: words.into_iter().map(|words| words.min(NAME_WORDS_MAX) as u8).collect(),
            starts_at: numbers(STARTS_AT, u64::MAX)?.into(),
            statuses: numbers(STATUS, 0)?.into_iter().map(status).collect(),
            drop_statuses: numbers(DROP_STATUS, 0)?.into_iter().map(status).collect(),
            availabilities: numbers(AVAILABILITY, 0)?.into_iter().map(availability).collect(),
            creators,
            creator_ids,
            tag_names,
            tags,
        })
    }

    /// The tags of a document, as indexes into `tag_names`.
    pub fn tags(&self, doc: DocId) -> &[u32] {
        let begins = &self.tags.offsets[doc as usize..];
        &self.tags.ordinals[begins[0] as usize..begins[1] as usize]
    }
}

/// Numbers distinct values in the order of their first occurrence.
fn enumerate_distinct<T: Copy + Eq + Hash, U>(all: Vec<T>, named: fn(T) -> U) -> (Box<[u32]>, Vec<U>) {
    let mut numbers: HashMap<T, u32, foldhash::fast::FixedState> = HashMap::default();
    let mut different = Vec::new();
    let number = |one| {
        *numbers.entry(one).or_insert_with(|| {
            different.push(named(one));
            different.len() as u32 - 1
        })
    };
    (all.into_iter().map(number).collect(), different)
}

fn read_tags(columns: &FastFieldReaders, documents: DocId) -> tantivy::Result<(Vec<String>, TagColumn)> {
    let Some(column) = columns.str(TAG)? else {
        return Ok((
            Vec::new(),
            TagColumn { offsets: vec![0; documents as usize + 1].into(), ordinals: Box::default() },
        ));
    };
    let (mut begins, mut all) = (Vec::with_capacity(documents as usize + 1), Vec::new());
    for doc in 0..documents {
        begins.push(all.len() as u32);
        all.extend(column.term_ords(doc).map(|tag| tag as u32));
    }
    begins.push(all.len() as u32);
    Ok((term_names(&column)?, TagColumn { offsets: begins.into(), ordinals: all.into() }))
}

fn term_names(column: &StrColumn) -> tantivy::Result<Vec<String>> {
    let every: Vec<u64> = (0..column.num_terms() as u64).collect();
    let mut names = Vec::with_capacity(every.len());
    column.dictionary().sorted_ords_to_term_cb(&every, |tag| names.push(String::from_utf8_lossy(tag).into_owned()))?;
    Ok(names)
}
