//! Cursor pagination. A cursor holds the position of the last entry, so pages are stable while entries are added, and
//! the last page costs as much as the first. Where entries change their places, it holds
//! [those that were shown](livedrop_search::Shown) instead.

use axum::extract::{FromRequestParts, OriginalUri};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::request::Parts;
use http::{HeaderMap, Uri, header};
use livedrop_domain::{FatalError, View};
use livedrop_proto::rest::list::{LIMIT_DEFAULT, LIMIT_MAX, Page};
use livedrop_proto::rest::{Consistency, List};
use livedrop_translations::text;
use serde::Serialize;

use super::body::Params;
use super::problem::{Problem, from_to};
use super::response::ApiResponse;
use super::{AppState, consistency, error_codes};
use livedrop_consensus::backend::Versioned;

/// The position of an entry in its list.
pub trait Cursor: Sized {
    /// Identifies the kind of list. Cursors of other lists are rejected.
    const KIND: u8;

    fn to_bytes(&self) -> Vec<u8>;

    fn from_bytes(bytes: &[u8]) -> Option<Self>;
}

macro_rules! cursor_for_id {
    ($($id:ty = $kind:literal),+ $(,)?) => {
        $(impl Cursor for $id {
            const KIND: u8 = $kind;

            fn to_bytes(&self) -> Vec<u8> {
                self.bytes().to_vec()
            }

            fn from_bytes(bytes: &[u8]) -> Option<Self> {
                bytes.try_into().ok().map(Self::from_bytes)
            }
        })+
    };
}

cursor_for_id!(
    livedrop_domain::ProductId = b'p',
    livedrop_domain::DropId = b'd',
    livedrop_domain::OrderId = b'o',
    livedrop_domain::AccountId = b'u',
    livedrop_domain::MailId = b'm',
    livedrop_domain::MessageId = b'M',
    livedrop_domain::DiscountId = b'D',
    livedrop_domain::ReportId = b'R',
    livedrop_domain::SessionId = b'N',
);

impl Cursor for livedrop_domain::selling::orders::Position {
    const KIND: u8 = b'i';

    fn to_bytes(&self) -> Vec<u8> {
        [&self.0.to_be_bytes()[..], &self.1.to_be_bytes()].concat()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (index, ordinal) = bytes.split_first_chunk()?;
        Some((u64::from_be_bytes(*index), u32::from_be_bytes(ordinal.try_into().ok()?)))
    }
}

/// The number of an audit record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AuditCursor(pub u64);

impl Cursor for AuditCursor {
    const KIND: u8 = b'a';

    fn to_bytes(&self) -> Vec<u8> {
        self.0.to_be_bytes().to_vec()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(|bytes| AuditCursor(u64::from_be_bytes(bytes)))
    }
}

/// The requested page.
pub struct PageRequest<P> {
    pub limit: usize,
    pub after: Option<P>,
}

impl<P: Cursor> PageRequest<P> {
    pub fn new(limit: Option<u32>, cursor: Option<&str>) -> Result<Self, Problem> {
        let limit = limit.unwrap_or(LIMIT_DEFAULT);
        if !(1..=LIMIT_MAX).contains(&limit) {
            return Err(Problem::field("limit", from_to(1, LIMIT_MAX)));
        }
        let after = cursor.map(|cursor| {
            let bytes = BASE64_URL_SAFE_NO_PAD.decode(cursor).ok()?;
            let (kind, place) = bytes.split_first()?;
            P::from_bytes(place).filter(|_| *kind == P::KIND)
        });
        match after {
            Some(None) => Err(Problem::new(&error_codes::BAD_REQUEST, text("detail-other-list"))),
            after => Ok(PageRequest { limit: limit as usize, after: after.flatten() }),
        }
    }

    /// One more entry than the page has, to find out whether there are more.
    pub fn fetch_limit(&self) -> usize {
        self.limit + 1
    }

    /// Builds the page from the entries found, given with their positions.
    pub fn respond<T: Serialize>(&self, uri: &Uri, mut found: Vec<(P, T)>) -> ApiResponse<List<T>> {
        let has_more = found.len() > self.limit;
        found.truncate(self.limit);
        let next = found.last().filter(|_| has_more).map(|(place, _)| place.to_bytes());
        page_response(uri, found.into_iter().map(|(_, item)| item).collect(), next.map(|place| (P::KIND, place)))
    }

    /// The cursor of a page that starts after `place`.
    pub fn cursor_for(&self, place: &P) -> String {
        encode_cursor(P::KIND, &place.to_bytes())
    }

    /// Builds a page from selected items. `next` is the last position scanned, if there may be more.
    pub fn respond_until<T: Serialize>(&self, uri: &Uri, items: Vec<T>, next: Option<P>) -> ApiResponse<List<T>> {
        page_response(uri, items, next.map(|place| (P::KIND, place.to_bytes())))
    }
}

/// Extractor for lists without other query parameters. They are read locally unless the client requests more.
pub struct Paged<P> {
    pub request: PageRequest<P>,
    pub headers: HeaderMap,
    pub consistency: Option<Consistency>,
    uri: Uri,
    has_limit: bool,
}

impl<P: Cursor, S: Send + Sync> FromRequestParts<S> for Paged<P> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let Params(Page { limit, cursor, consistency }) = Params::from_request_parts(parts, state).await?;
        let Ok(OriginalUri(uri)) = OriginalUri::from_request_parts(parts, state).await;
        let request = PageRequest::new(limit, cursor.as_deref())?;
        Ok(Paged { request, headers: parts.headers.clone(), consistency, uri, has_limit: limit.is_some() })
    }
}

impl<P: Cursor> Paged<P> {
    /// The page size of a list that is by default as long as it can be.
    pub fn limit_or_most(&self) -> usize {
        if self.has_limit { self.request.limit } else { LIMIT_MAX as usize }
    }

    /// Reads the state with the requested consistency, by default locally.
    pub async fn read<T>(
        &self,
        state: &AppState,
        what: impl FnOnce(&dyn View) -> Result<T, FatalError>,
    ) -> Result<Versioned<T>, Problem> {
        consistency::read(state, &self.headers, self.consistency, Consistency::Local, what).await
    }

    /// As [`read`](Paged::read), but linearizable by default: for lists from which parcels are sent.
    pub async fn read_latest<T>(
        &self,
        state: &AppState,
        what: impl FnOnce(&dyn View) -> Result<T, FatalError>,
    ) -> Result<Versioned<T>, Problem> {
        consistency::read(state, &self.headers, self.consistency, Consistency::Linearizable, what).await
    }

    /// Builds the page from the entries found, given with their positions.
    pub fn respond<T: Serialize>(&self, found: Vec<(P, T)>) -> ApiResponse<List<T>> {
        self.request.respond(&self.uri, found)
    }

    /// Builds a page from selected items. `next` is the last position scanned, if there may be more.
    pub fn respond_until<T: Serialize>(&self, items: Vec<T>, next: Option<P>) -> ApiResponse<List<T>> {
        self.request.respond_until(&self.uri, items, next)
    }
}

fn page_response<T: Serialize>(uri: &Uri, items: Vec<T>, next: Option<(u8, Vec<u8>)>) -> ApiResponse<List<T>> {
    let next_cursor = next.map(|(kind, place)| encode_cursor(kind, &place));
    let link = next_cursor.as_deref().map(|cursor| next_link(uri, cursor));
    let response = ApiResponse::ok(&List { items, has_more: next_cursor.is_some(), next_cursor });
    match link {
        Some(link) => response.with_text(header::LINK, link),
        None => response,
    }
}

/// For a list whose order has changed so much that its next page could repeat or skip entries.
pub fn cursor_expired() -> Problem {
    Problem::new(&error_codes::CURSOR_EXPIRED, text("detail-cursor-expired"))
}

fn encode_cursor(kind: u8, place: &[u8]) -> String {
    BASE64_URL_SAFE_NO_PAD.encode([&[kind][..], place].concat())
}

/// The `Link` to the next page: this address with another cursor.
pub fn next_link(uri: &Uri, cursor: &str) -> String {
    let others = uri.query().unwrap_or_default().split('&');
    let others = others.filter(|pair| !pair.is_empty() && !pair.starts_with("cursor="));
    let mut link = format!("<{}?", uri.path());
    for pair in others {
        link.push_str(pair);
        link.push('&');
    }
    format!("{link}cursor={cursor}>; rel=\"next\"")
}

#[cfg(test)]
mod tests {
    use livedrop_domain::selling::orders::Position;
    use livedrop_domain::{DropId, OrderId};

    use super::*;

    #[test]
    fn a_cursor_round_trips_and_is_rejected_by_other_lists() {
        let place = OrderId::from_u128(7 << 90);
        let cursor = BASE64_URL_SAFE_NO_PAD.encode([&[OrderId::KIND][..], &place.to_bytes()].concat());
        let page_request = PageRequest::<OrderId>::new(None, Some(&cursor));
        assert!(page_request.is_ok_and(|request| (request.limit, request.after) == (20, Some(place))));
        assert!(PageRequest::<DropId>::new(None, Some(&cursor)).is_err());
        assert!(PageRequest::<Position>::new(None, Some("!!")).is_err());
    }

    proptest::proptest! {
        #[test]
        fn arbitrary_cursors_round_trip_or_are_rejected(kind: u8, place: Vec<u8>) {
            let cursor = encode_cursor(kind, &place);
            if let Ok(PageRequest { after: Some(found), .. }) = PageRequest::<OrderId>::new(None, Some(&cursor)) {
                proptest::prop_assert_eq!((OrderId::KIND, found.to_bytes().to_vec()), (kind, place.clone()));
            }
            if let Ok(PageRequest { after: Some(found), .. }) = PageRequest::<Position>::new(None, Some(&cursor)) {
                proptest::prop_assert_eq!((Position::KIND, found.to_bytes().to_vec()), (kind, place));
            }
        }
    }

    #[test]
    fn a_limit_is_one_to_a_hundred() {
        for (limit, good) in [(0, false), (1, true), (100, true), (101, false)] {
            assert_eq!(PageRequest::<OrderId>::new(Some(limit), None).is_ok(), good, "{limit}");
        }
    }

    #[test]
    fn the_next_link_keeps_the_other_parameters() {
        let uri = Uri::from_static("/v1/drops?status=live&cursor=old&limit=2");
        assert_eq!(next_link(&uri, "new"), "</v1/drops?status=live&limit=2&cursor=new>; rel=\"next\"");
        assert_eq!(next_link(&Uri::from_static("/v1/drops"), "new"), "</v1/drops?cursor=new>; rel=\"next\"");
    }
}
