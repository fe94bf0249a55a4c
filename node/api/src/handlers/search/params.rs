//! Search parameters and cursors.

use livedrop_domain::ProductId;
use livedrop_proto::rest::search::{FoundStatus, SearchProducts, SearchSort};
use livedrop_translations::text;

use crate::error_codes;
use crate::pagination;
use crate::problem::Problem;
use livedrop_search::{Bookmark, Filters, Leniency, Rest, Shown, Sort, SortKey, Status};

/// The flags of a cursor.
const ALLOWS_TYPOS: u8 = 1;
const HAS_SHOWN: u8 = 2;

/// A parsed search request.
pub struct ParsedSearch {
    pub text: String,
    pub filters: Filters,
    pub sort: Sort,
    /// Identifies the search, so that its cursors are rejected by others.
    fingerprint: [u8; 8],
}

/// The end of a page of search results.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SearchCursor {
    pub bookmark: Bookmark,
    fingerprint: [u8; 8],
}

impl ParsedSearch {
    pub fn new(query: &SearchProducts, after: Option<&SearchCursor>) -> Result<Self, Problem> {
        let creator = query.creator_id.as_deref().map(str::parse);
        let creator = creator.transpose().map_err(|_| Problem::field("creator_id", text("field-account-id")))?;
        let currency = query.currency.as_deref().map(str::parse);
        let currency = currency.transpose().map_err(|_| Problem::field("currency", text("field-currency")))?;
        if let (Some(min), Some(max)) = (query.price_min, query.price_max)
            && max < min
        {
            return Err(Problem::field("price_max", text("field-price-order")));
        }
        let filters = Filters {
            creator,
            tag: query.tag.clone(),
            status: query.status.map(status),
            price_min: query.price_min,
            price_max: query.price_max,
            currency,
            in_stock: query.in_stock,
            mix_creators: query.mix_creators.unwrap_or_default(),
        };
        if filters.mix_creators && after.is_some() {
            return Err(Problem::new(&error_codes::BAD_REQUEST, text("detail-other-search")));
        }
        let sort = sort(query.sort.unwrap_or_default());
        let typed = query.q.clone().unwrap_or_default();
        let fingerprint = fingerprint(&typed, &filters, sort);
        if after.is_some_and(|after| after.fingerprint != fingerprint) {
            return Err(Problem::new(&error_codes::BAD_REQUEST, text("detail-other-search")));
        }
        Ok(ParsedSearch { text: typed, filters, sort, fingerprint })
    }

    pub fn cursor(&self, bookmark: Bookmark) -> SearchCursor {
        SearchCursor { bookmark, fingerprint: self.fingerprint }
    }
}

/// During an upgrade, nodes of two releases serve pages of one search. So the fingerprint of a search without a
/// currency must stay the same as in releases without that filter.
fn fingerprint(text: &str, filters: &Filters, sort: Sort) -> [u8; 8] {
    let Filters { creator, tag, status, price_min, price_max, currency, in_stock, mix_creators: _ } = filters;
    let mut canonical = format!(
        "{text:?} Filters {{ creator: {creator:?}, tag: {tag:?}, status: {status:?}, price_min: {price_min:?}, \
         price_max: {price_max:?}, in_stock: {in_stock:?} }} {sort:?}"
    );
    canonical.extend(currency.map(|currency| format!(" {currency}")));
    *blake3::hash(canonical.as_bytes()).as_bytes().first_chunk().expect("a digest has 32 bytes")
}

impl pagination::Cursor for SearchCursor {
    const KIND: u8 = b's';

    fn to_bytes(&self) -> Vec<u8> {
        let Bookmark { leniency, index, rest } = &self.bookmark;
        let flags = if leniency.allows_typos { ALLOWS_TYPOS } else { 0 };

        let mut bytes = self.fingerprint.to_vec();
        match rest {
            Rest::After(SortKey { rank, age }) => {
                bytes.push(flags);
                bytes.extend(rank.to_be_bytes());
                bytes.extend(age.to_be_bytes());
            }
            Rest::Except { newest, .. } => {
                bytes.push(flags | HAS_SHOWN);
                bytes.extend(newest.bytes());
            }
        }

        bytes.extend(leniency.ignored.to_be_bytes());
        match rest {
            // Without a log index, nodes of the previous release can read it.
            Rest::After(_) if *index == 0 => {}
            Rest::After(_) => bytes.extend(index.to_be_bytes()),
            Rest::Except { shown, .. } => bytes.extend(index.to_be_bytes().into_iter().chain(shown.to_bytes())),
        }
        bytes
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (fingerprint, bytes) = bytes.split_first_chunk()?;
        let (flags, bytes) = bytes.split_first()?;

        let (ignored, index, rest) = if flags & HAS_SHOWN == 0 {
            let (rank, bytes) = bytes.split_first_chunk()?;
            let (age, bytes) = bytes.split_first_chunk()?;
            let (ignored, bytes) = if bytes.is_empty() { (&[0; 2], bytes) } else { bytes.split_first_chunk()? };
            let index: [u8; 8] = if bytes.is_empty() { [0; 8] } else { bytes.try_into().ok()? };
            (*ignored, index, Rest::After(SortKey { rank: u64::from_be_bytes(*rank), age: u128::from_be_bytes(*age) }))
        } else {
            let (newest, bytes) = bytes.split_first_chunk()?;
            let (ignored, bytes) = bytes.split_first_chunk()?;
            let (index, bytes) = bytes.split_first_chunk()?;
            (
                *ignored,
                *index,
                Rest::Except { shown: Shown::from_bytes(bytes)?, newest: ProductId::from_bytes(*newest) },
            )
        };

        let leniency = Leniency { allows_typos: flags & ALLOWS_TYPOS != 0, ignored: u16::from_be_bytes(ignored) };
        let bookmark = Bookmark { leniency, index: u64::from_be_bytes(index), rest };
        Some(SearchCursor { bookmark, fingerprint: *fingerprint })
    }
}

fn sort(sort: SearchSort) -> Sort {
    match sort {
        SearchSort::Relevance => Sort::Relevance,
        SearchSort::Newest => Sort::Newest,
        SearchSort::Price => Sort::Cheapest,
        SearchSort::PriceDescending => Sort::Dearest,
        SearchSort::StartsAt => Sort::Soonest,
    }
}

fn status(status: FoundStatus) -> Status {
    match status {
        FoundStatus::None => Status::None,
        FoundStatus::Upcoming => Status::Upcoming,
        FoundStatus::Live => Status::Live,
        FoundStatus::Paused => Status::Paused,
        FoundStatus::SoldOut => Status::SoldOut,
        FoundStatus::Ended => Status::Ended,
    }
}

pub fn status_shape(status: Status) -> FoundStatus {
    match status {
        Status::None => FoundStatus::None,
        Status::Upcoming => FoundStatus::Upcoming,
        Status::Live => FoundStatus::Live,
        Status::Paused => FoundStatus::Paused,
        Status::SoldOut => FoundStatus::SoldOut,
        Status::Ended => FoundStatus::Ended,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pagination::Cursor as _;

    #[test]
    fn a_cursor_round_trips_and_belongs_to_one_search() {
        let query = SearchProducts { q: Some("poster".into()), ..SearchProducts::default() };
        let read = ParsedSearch::new(&query, None).unwrap_or_else(|_| panic!("the input is well-formed"));
        let leniency = Leniency { allows_typos: true, ignored: 2 };
        let place = read.cursor(Bookmark { leniency, index: 9, rest: Rest::After(SortKey { rank: 7, age: 1 << 100 }) });
        assert_eq!(SearchCursor::from_bytes(&place.to_bytes()), Some(place.clone()));
        assert!(ParsedSearch::new(&query, Some(&place)).is_ok());
        let in_euros = SearchProducts { currency: Some("EUR".into()), ..query.clone() };
        assert!(ParsedSearch::new(&in_euros, Some(&place)).is_err());
        let mixed = SearchProducts { mix_creators: Some(true), ..query.clone() };
        assert!(ParsedSearch::new(&mixed, Some(&place)).is_err());
        let other = SearchProducts { q: Some("posters".into()), ..query };
        assert!(ParsedSearch::new(&other, Some(&place)).is_err());
        assert_eq!(SearchCursor::from_bytes(&place.to_bytes()[1..]), None);

        let mut shown = Shown::default();
        shown.add(7);
        let rest = Rest::Except { shown, newest: ProductId::from_u128(8) };
        let place = read.cursor(Bookmark { leniency, index: 9, rest });
        assert_eq!(SearchCursor::from_bytes(&place.to_bytes()), Some(place));
    }

    #[test]
    fn cursors_of_older_releases_stay_valid() {
        // Cursors that clients hold depend on this exact text.
        let canonical = "\"poster\" Filters { creator: None, tag: Some(\"art\"), status: None, price_min: Some(5), \
                    price_max: None, in_stock: None } Cheapest";
        let filters = Filters { tag: Some("art".into()), price_min: Some(5), ..Filters::default() };
        assert_eq!(fingerprint("poster", &filters, Sort::Cheapest), blake3::hash(canonical.as_bytes()).as_bytes()[..8]);
    }
}
