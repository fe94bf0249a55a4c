//! Who sees what is hidden: drops, products and creators that are taken down or not approved. For everybody else they do
//! not exist.

use http::{HeaderMap, HeaderValue, header};
use livedrop_domain::people::accounts::{Right, Role};
use livedrop_domain::{AccountId, FatalError};

use super::AppState;
use super::caching::NO_STORE;
use super::middleware::identity::{bearer, identify};
use super::middleware::rights;
use super::problem::Problem;
use super::response::ApiResponse;

/// After so many omitted entries a page ends early, with a cursor.
const SKIPPED_MAX: usize = 1_000;
/// An id begins with the millisecond in which it was made, and these further bits are random.
const RANDOM_BITS: u32 = 80;

/// The caller of a public route.
#[derive(Debug, Clone, Copy)]
pub enum Viewer {
    Anonymous,
    Account(AccountId),
    Operator,
}

impl Viewer {
    /// Public routes accept any token, so an invalid one is anonymous. So is an API key that may not read.
    pub async fn of(state: &AppState, headers: &HeaderMap) -> Result<Viewer, Problem> {
        let Ok(token) = bearer(headers) else { return Ok(Viewer::Anonymous) };
        if state.is_operator_token(token) {
            return Ok(Viewer::Operator);
        }
        Ok(match identify(state, token).await {
            Ok(identity) if identity.role == Role::Operator => Viewer::Operator,
            Ok(identity) if rights::is_site_key(&identity) => Viewer::Anonymous,
            Ok(identity) if rights::holds(&identity, Right::Read) => Viewer::Account(identity.account_id),
            Ok(_) | Err(_) => Viewer::Anonymous,
        })
    }

    /// Whether the caller is this creator or an operator.
    pub fn is_insider(self, creator: AccountId) -> bool {
        match self {
            Viewer::Anonymous => false,
            Viewer::Account(id) => id == creator,
            Viewer::Operator => true,
        }
    }
}

/// Rejects the read of something hidden as if it did not exist, unless the caller is its creator or an operator.
pub async fn ensure_insider(
    state: &AppState,
    headers: &HeaderMap,
    creator: AccountId,
    what: &str,
) -> Result<(), Problem> {
    if Viewer::of(state, headers).await?.is_insider(creator) { Ok(()) } else { Err(Problem::not_found(what)) }
}

/// Keeps a response with something hidden out of caches.
pub fn private<T>(response: ApiResponse<T>) -> ApiResponse<T> {
    response.with(header::CACHE_CONTROL, HeaderValue::from_static(NO_STORE))
}

/// What an entry of a public list is for its reader.
pub enum Listing {
    Public,
    /// Hidden, but shown to this reader.
    Private,
    Omitted,
}

impl Listing {
    pub fn new(is_hidden: bool, viewer: Viewer, creator: AccountId) -> Self {
        match is_hidden {
            false => Listing::Public,
            true if viewer.is_insider(creator) => Listing::Private,
            true => Listing::Omitted,
        }
    }
}

/// A page of a list without the entries that its reader may not see.
pub struct VisiblePage<T> {
    pub items: Vec<T>,
    /// The id below which to continue, if there may be more. It is never that of an omitted entry.
    pub next: Option<[u8; 16]>,
    /// Whether it has hidden entries, and so must not be cached.
    pub is_private: bool,
}

/// Collects `limit` entries with ids below `before`. `fetch` returns at most so many entries below an id, newest first,
/// with their ids.
pub fn visible_page<T>(
    mut before: Option<[u8; 16]>,
    limit: usize,
    fetch: impl Fn(Option<[u8; 16]>, usize) -> Result<Vec<([u8; 16], T)>, FatalError>,
    listing: impl Fn(&T) -> Result<Listing, FatalError>,
) -> Result<VisiblePage<T>, FatalError> {
    let mut page = VisiblePage { items: Vec::new(), next: None, is_private: false };
    let mut last_shown = before;
    let mut skipped = 0;
    loop {
        let found = fetch(before, limit + 1)?;
        let is_last = found.len() <= limit;
        for (id, entry) in found {
            // A page that ends early does so between two milliseconds, so that its cursor is only a time.
            let boundary = before.map(start_of_millisecond);
            if skipped >= SKIPPED_MAX && Some(id) < boundary {
                return Ok(VisiblePage { next: boundary, ..page });
            }

            match listing(&entry)? {
                Listing::Omitted => skipped += 1,
                _ if page.items.len() == limit => return Ok(VisiblePage { next: last_shown, ..page }),
                shown => {
                    page.is_private |= matches!(shown, Listing::Private);
                    page.items.push(entry);
                    last_shown = Some(id);
                }
            }
            before = Some(id);
        }
        if is_last {
            return Ok(page);
        }
    }
}

fn start_of_millisecond(id: [u8; 16]) -> [u8; 16] {
    ((u128::from_be_bytes(id) >> RANDOM_BITS) << RANDOM_BITS).to_be_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cursors_name_no_omitted_entry_and_lose_no_shown_one() {
        // Seven ids share each millisecond.
        let id = |n: u128| (((n / 7) << RANDOM_BITS) + n % 7 + 1).to_be_bytes();
        let is_shown = |n: &u128| [0, 1, 2_399, 2_400, 2_401, 3_500].contains(n);
        let fetch = |before: Option<[u8; 16]>, count| {
            let older = (0..5_000).rev().filter(|n| before.is_none_or(|before| id(*n) < before));
            Ok(older.take(count).map(|n| (id(n), n)).collect())
        };
        let listing = |n: &u128| Ok(if is_shown(n) { Listing::Public } else { Listing::Omitted });

        for limit in [1, 2, 9, 100] {
            let mut page = visible_page(None, limit, fetch, listing).unwrap();
            assert!(page.items.is_empty(), "the page has not ended early");

            let mut shown = Vec::new();
            while let Some(cursor) = page.next {
                assert!((0..5_000).all(|n| is_shown(&n) || id(n) != cursor));
                page = visible_page(Some(cursor), limit, fetch, listing).unwrap();
                shown.append(&mut page.items);
            }
            assert_eq!(shown, [3_500, 2_401, 2_400, 2_399, 1, 0]);
        }
    }
}
