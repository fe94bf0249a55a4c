//! Who has used a code that is once per customer: accounts, mailboxes and cards, as keyed digests.

use super::{AppliedCode, Code, table};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims::{self, Digest, Key, Kind};
use crate::{AccountId, DiscountId, FatalError, View};

/// Separates the keys of codes from everything else that is derived from the cluster's secret.
const KEY_CONTEXT: &str = "livedrop 2027-01-04 discount codes";

pub(super) fn new_key(view: &dyn View, id: DiscountId) -> Result<Key, FatalError> {
    claims::derive_key(view, KEY_CONTEXT, id.bytes()).map(Key)
}

/// A buyer, as one code knows them. It is empty if the code does not count customers.
#[derive(Default)]
pub(crate) struct Customer {
    /// What a use by this buyer counts as.
    own: Vec<Digest>,
    /// The mailbox of an address that is not confirmed. Anybody can type that, so its use takes nothing from the owner.
    unproved_mailbox: Option<Digest>,
}

impl Customer {
    pub(crate) fn read(view: &dyn View, code: &Code, account_id: AccountId) -> Result<Customer, FatalError> {
        let mut customer = Customer::default();
        if !code.terms.is_once_per_customer {
            return Ok(customer);
        }

        customer.own.push(code.key.digest(Kind::Account, &account_id.bytes()));
        let Some(account) = accounts::get(view, account_id)? else { return Ok(customer) };
        if account.email.is_empty() {
            return Ok(customer);
        }

        let address = claims::canonical_user(&account.email);
        let mailbox = code.key.digest(Kind::Mailbox, &address);
        if account.email_verified_at.is_some() {
            customer.own.push(mailbox);
        } else {
            customer.own.push(code.key.digest(Kind::UnprovedAddress, &address));
            customer.unproved_mailbox = Some(mailbox);
        }
        Ok(customer)
    }

    pub(crate) fn has_used(&self, view: &dyn View, code: &Code) -> Result<bool, FatalError> {
        for digest in self.own.iter().chain(&self.unproved_mailbox) {
            if view.get(&table::customer_key(code.creator_id, code.id, *digest))?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Counts the buyer, and returns the digests that were not counted before.
    pub(crate) fn claim(self, tx: &mut Tx, code: &Code) -> Result<Vec<Digest>, FatalError> {
        let mut claimed = Vec::new();
        for digest in self.own {
            let key = table::customer_key(code.creator_id, code.id, digest);
            if tx.get(&key)?.is_none() {
                claimed.push(digest);
            }
            tx.put_empty(key);
        }
        Ok(claimed)
    }

    pub(super) fn release(self, tx: &mut Tx, code: &Code) {
        for digest in self.own {
            tx.delete(table::customer_key(code.creator_id, code.id, digest));
        }
    }
}

/// The digest of a card's fingerprint for the code of an order. `None` if that does not count customers.
pub fn card_digest(view: &dyn View, applied: &AppliedCode, fingerprint: &str) -> Result<Option<Digest>, FatalError> {
    if !applied.terms.is_once_per_customer || !applied.has_use() {
        return Ok(None);
    }

    let code = table::get(view, applied.creator_id, applied.id)?;
    Ok(code.map(|code| code.key.digest(Kind::Card, fingerprint.as_bytes())))
}

/// Counts the card of a payment. Returns `false`, and changes nothing, if the card has used the code.
pub(crate) fn claim_card(tx: &mut Tx, applied: &mut AppliedCode, card: Digest) -> Result<bool, FatalError> {
    // The rows of a closed account must stay deleted.
    if table::get(tx, applied.creator_id, applied.id)?.is_none() {
        return Ok(true);
    }

    let key = table::customer_key(applied.creator_id, applied.id, card);
    if tx.get(&key)?.is_some() {
        return Ok(false);
    }
    tx.put_empty(key);
    applied.customers.push(card);
    Ok(true)
}

/// Releases the customers of a payment that has failed or was refunded.
pub(crate) fn release_customers(tx: &mut Tx, applied: &mut AppliedCode) {
    for digest in std::mem::take(&mut applied.customers) {
        tx.delete(table::customer_key(applied.creator_id, applied.id, digest));
    }
}
