//! A creator's customers and followers as lists and CSV exports, and the consent that shows a follower's email address.

pub mod customers;
pub mod email_shares;
pub mod followers;

use livedrop_domain::notifying::messaging;
use livedrop_domain::people::accounts::Account;
use livedrop_domain::people::follows;
use livedrop_domain::{AccountId, FatalError, Timestamp, View};
use livedrop_spreadsheets::quoted_cell;

use super::orders::buyer_email;
use crate::middleware::identity::{Caller, Seller};

const CSV: &str = "text/csv; charset=utf-8";
/// People per chunk of an export. Applying waits while a chunk is read.
const CHUNK_PEOPLE: usize = 100;

/// A creator who reads about their customers or followers.
#[derive(Clone, Copy)]
struct Reader {
    creator_id: AccountId,
    /// Whether email addresses are shown, and the names in shipping addresses.
    sees_addresses: bool,
}

impl Reader {
    fn new(Seller(creator_id): Seller, caller: &Caller) -> Self {
        Reader { creator_id, sees_addresses: buyer_email::is_visible_to(&caller.0) }
    }
}

/// One page of a list.
struct Found<T, P> {
    items: Vec<T>,
    /// The last position that was read, if there are more.
    next: Option<P>,
}

/// When a follower agreed to share their email address, if that counts. Anybody can type a stranger's address, so it
/// counts only once the address is confirmed. It does not count while they are unsubscribed from the creator's news.
fn consent(view: &dyn View, follower: &Account, creator: AccountId) -> Result<Option<Timestamp>, FatalError> {
    let shared_at = follows::edge(view, follower.id, creator)?.and_then(|edge| edge.email_shared_at);
    if shared_at.is_none()
        || follower.email_verified_at.is_none()
        || follower.disabled_at.is_some()
        || messaging::subscriptions(view, follower.id)?.has_left(creator)
    {
        return Ok(None);
    }
    Ok(shared_at)
}

/// A cell with what a person has typed, which a spreadsheet does not run as a formula.
fn text_cell(text: Option<&str>) -> String {
    text.map(quoted_cell).unwrap_or_default()
}
