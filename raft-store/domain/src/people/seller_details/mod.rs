//! Who a creator is as a seller: legal name, address and contact.
//!
//! Drops have a copy. A change reaches those that are not over, and does not alter who sold an order: see `drops::corrections`.

mod messages;
mod own_terms;
#[cfg(test)]
mod tests;
mod types;

pub use messages::{Command, Rejection, Reply, Set, SetTerms};
pub use own_terms::{OwnTerms, STATEMENT_MAX, TERMS_MAX, TermsVersion, own_terms, terms_version};
pub(crate) use own_terms::{has_terms, keep_terms};
pub use types::{ADDRESS_MAX, NAME_MAX, PHONE_MAX, REGISTRATION_MAX, SellerDetails};

use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, View};

fn key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::SELLER_DETAILS, creator.bytes())
}

/// The current details of a creator.
pub fn get(view: &dyn View, creator: AccountId) -> Result<Option<SellerDetails>, FatalError> {
    rows::read_row(view, &key(creator), "seller details")
}

/// The details to store with a drop of this creator: `None` before state version 4.
pub(crate) fn for_drop(view: &dyn View, creator: AccountId) -> Result<Option<Box<SellerDetails>>, FatalError> {
    if !Feature::SellerDetails.is_active(view)? {
        return Ok(None);
    }
    Ok(get(view, creator)?.map(Box::new))
}

/// Rejects: `BadField`.
pub(crate) fn apply(tx: &mut Tx, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Set(command) => set(tx, command),
        Command::SetTerms(command) => own_terms::set(tx, command),
    }
}

fn set(tx: &mut Tx, command: Set) -> Result<Reply, ApplyError> {
    let Set { creator_id, details } = command;
    ensure(details.is_well_formed(), Rejection::BadField)?;
    tx.put(key(creator_id), &details);
    Ok(Reply::Set(details))
}

/// Deletes the details of a closed account, and returns how many rows that were. Drops keep their copy for receipts.
pub(crate) fn forget(tx: &mut Tx, _entry: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    if limit == 0 || get(tx, account)?.is_none() {
        return Ok(0);
    }
    tx.delete(key(account));
    tx.flush();
    Ok(1)
}
