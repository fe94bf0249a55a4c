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

/// The maximum number of omitted entries that a page skips. It then ends early, with a cursor.
const SKIPPED_MAX: usize = 1_000;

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
pub struct VisiblePage<T, P> {
    pub items: Vec<T>,
    /// Where to continue, if there may be more.
    pub next: Option<P>,
    /// Whether it has hidden entries, and so must not be cached.
    pub is_private: bool,
}

/// Collects `limit` entries after `after`. `fetch` returns at most so many entries after a position, with their positions.
pub fn visible_page<T, P: Copy>(
    (mut after, limit): (Option<P>, usize),
    fetch: impl Fn(Option<P>, usize) -> Result<Vec<(P, T)>, FatalError>,
    listing: impl Fn(&T) -> Result<Listing, FatalError>,
) -> Result<VisiblePage<T, P>, FatalError> {
    let (mut page, mut skipped) = (VisiblePage { items: Vec::new(), next: None, is_private: false }, 0);
    // The cursor of a full page is not the position of an omitted entry, since the id of an unlisted drop is its link.
    let mut last_shown = after;
    while skipped < SKIPPED_MAX {
        let found = fetch(after, limit + 1)?;
        let is_last = found.len() <= limit;
        for (position, entry) in found {
            match listing(&entry)? {
                Listing::Omitted => skipped += 1,
                _ if page.items.len() == limit => return Ok(VisiblePage { next: last_shown, ..page }),
                shown => {
                    page.is_private |= matches!(shown, Listing::Private);
                    page.items.push(entry);
                    last_shown = Some(position);
                }
            }
            after = Some(position);
        }
        if is_last {
            return Ok(page);
        }
    }
    Ok(VisiblePage { next: after, ..page })
}
