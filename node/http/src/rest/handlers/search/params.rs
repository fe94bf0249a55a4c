//! Search parameters and cursors.

use livedrop_proto::rest::search::{FoundStatus, SearchAlso, SearchProducts, SearchSort};
use livedrop_texts::text;

use crate::rest::error_codes;
use crate::rest::pagination;
use crate::rest::problem::Problem;
use livedrop_workers::search::{Filters, Leniency, Sort, SortKey, Status};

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
    pub position: SortKey,
    pub leniency: Leniency,
    fingerprint: [u8; 8],
}

impl ParsedSearch {
    pub fn new(query: &SearchProducts, also: &SearchAlso, after: Option<&SearchCursor>) -> Result<Self, Problem> {
        let creator = query.creator_id.as_deref().map(str::parse);
        let creator = creator.transpose().map_err(|_| Problem::field("creator_id", text("field-account-id")))?;
        let currency = also.currency.as_deref().map(str::parse);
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
            mix_creators: also.mix_creators.unwrap_or_default(),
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

    pub fn cursor(&self, place: SortKey, leniency: Leniency) -> SearchCursor {
        SearchCursor { position: place, leniency, fingerprint: self.fingerprint }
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
        let SortKey { rank, age } = self.position;
        let Leniency { allows_typos, ignored } = self.leniency;
        let mut bytes =
            [&self.fingerprint[..], &[u8::from(allows_typos)], &rank.to_be_bytes(), &age.to_be_bytes()].concat();
        // Without ignored words, nodes of older releases can read it.
        if ignored != 0 {
            bytes.extend(ignored.to_be_bytes());
        }
        bytes
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (fingerprint, rest) = bytes.split_first_chunk()?;
        let (allows_typos, rest) = rest.split_first()?;
        let (rank, rest) = rest.split_first_chunk()?;
        let (age, rest) = rest.split_first_chunk()?;
        let ignored = if rest.is_empty() { 0 } else { u16::from_be_bytes(rest.try_into().ok()?) };
        Some(SearchCursor {
            position: SortKey { rank: u64::from_be_bytes(*rank), age: u128::from_be_bytes(*age) },
            leniency: Leniency { allows_typos: *allows_typos == 1, ignored },
            fingerprint: *fingerprint,
        })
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
    use crate::rest::pagination::Cursor as _;

    #[test]
    fn a_cursor_round_trips_and_belongs_to_one_search() {
        let query = SearchProducts { q: Some("poster".into()), ..SearchProducts::default() };
        let also = SearchAlso::default();
        let read = ParsedSearch::new(&query, &also, None).unwrap_or_else(|_| panic!("the input is well-formed"));
        let place = read.cursor(SortKey { rank: 7, age: 1 << 100 }, Leniency { allows_typos: true, ignored: 2 });
        assert_eq!(SearchCursor::from_bytes(&place.to_bytes()), Some(place.clone()));
        assert!(ParsedSearch::new(&query, &also, Some(&place)).is_ok());
        assert!(ParsedSearch::new(&query, &SearchAlso::in_currency("EUR"), Some(&place)).is_err());
        assert!(ParsedSearch::new(&query, &SearchAlso::mixing_creators(), Some(&place)).is_err());
        let other = SearchProducts { q: Some("posters".into()), ..query };
        assert!(ParsedSearch::new(&other, &also, Some(&place)).is_err());
        assert_eq!(SearchCursor::from_bytes(&place.to_bytes()[1..]), None);
    }

    #[test]
    fn cursors_of_older_releases_stay_valid() {
        // The format of the first release: the `Debug` output of its filters.
        let canonical = "\"poster\" Filters { creator: None, tag: Some(\"art\"), status: None, price_min: Some(5), \
                    price_max: None, in_stock: None } Cheapest";
        let filters = Filters { tag: Some("art".into()), price_min: Some(5), ..Filters::default() };
        assert_eq!(fingerprint("poster", &filters, Sort::Cheapest), blake3::hash(canonical.as_bytes()).as_bytes()[..8]);
    }
}
