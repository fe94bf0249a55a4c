//! The queue of disabled and closed accounts whose units ticks give to others.

use minicbor::{Decode, Encode};

use crate::foundation::transaction::Tx;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys};
use crate::{AccountId, DropId, FatalError, OrderId, View};

/// What is done next for an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub(crate) enum Release {
    /// Its unpaid orders are cancelled, newest first.
    #[n(0)]
    Orders {
        #[n(0)]
        before: Option<OrderId>,
    },
    /// It leaves the waitlists. Only for closed accounts.
    #[n(1)]
    Waitlists {
        #[n(0)]
        after: Option<DropId>,
    },
}

/// Stores what is done next for an account; `None` removes it from the queue.
pub(crate) fn put_release(tx: &mut Tx, account: AccountId, next: Option<Release>) {
    let key = keys::of_id(keys::ACCOUNT_RELEASE, account.bytes());
    match next {
        Some(next) => tx.put(key, &next),
        None => tx.delete(key),
    }
}

/// At most `limit` accounts of the queue.
pub(crate) fn pending_releases(view: &dyn View, limit: usize) -> Result<Vec<(AccountId, Release)>, FatalError> {
    view.scan(&[keys::ACCOUNT_RELEASE], &[keys::ACCOUNT_RELEASE + 1], ScanOrder::Forward, limit)?
        .iter()
        .map(|(key, bytes)| {
            let account = keys::id_at(key, 1).map(AccountId::from_bytes);
            let account = account.ok_or_else(|| FatalError::new("reading releases", "a key without an account"))?;
            Ok((account, codec::decode(bytes, "the progress of a release")?))
        })
        .collect()
}
