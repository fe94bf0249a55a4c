//! The keys and values that other systems attach to an order.
//!
//! The shop never interprets them. They may be about a person, so they end with the buyer's account.

use std::collections::BTreeMap;

use minicbor::{Decode, Encode};

use super::{Order, Rejection, SetMetadata, Status, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops;
use crate::{ApplyError, Entry, FatalError, Feature, View};

/// Values by key. In a change, an empty value removes its key.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
#[cbor(transparent)]
pub struct Metadata(#[n(0)] pub BTreeMap<String, String>);

impl Metadata {
    /// The maximum number of keys.
    pub const KEYS_MAX: usize = 50;
    /// The maximum number of characters of a key.
    pub const KEY_MAX: usize = 40;
    /// The maximum number of characters of a value.
    pub const VALUE_MAX: usize = 500;
    /// The maximum bytes of all keys and values. Any buyer can write them, and orders are kept for good.
    pub const BYTES_MAX: usize = 2_048;

    /// The metadata of an order after these changes; `None` if no key is left.
    pub fn applied_to(self, before: Option<&Metadata>) -> Option<Box<Metadata>> {
        let mut values = before.map(|before| before.0.clone()).unwrap_or_default();
        values.extend(self.0);
        values.retain(|_, value| !value.is_empty());
        (!values.is_empty()).then(|| Box::new(Metadata(values)))
    }

    /// Whether an order can have it.
    pub fn is_within_limits(&self) -> bool {
        let bytes: usize = self.0.iter().map(|(key, value)| key.len() + value.len()).sum();
        self.0.len() <= Self::KEYS_MAX
            && bytes <= Self::BYTES_MAX
            && self.0.keys().all(|key| (1..=Self::KEY_MAX).contains(&key.chars().count()))
            && self.0.values().all(|value| value.chars().count() <= Self::VALUE_MAX)
    }
}

/// The metadata to store after these changes. Rejects: `BadMetadata`, also before state version 6.
pub(super) fn changed(
    tx: &Tx,
    before: Option<&Metadata>,
    changes: Metadata,
) -> Result<Option<Box<Metadata>>, ApplyError> {
    let after = changes.applied_to(before);
    let fits = after.as_deref().is_none_or(Metadata::is_within_limits);
    ensure(fits && tx.has(Feature::OrderMetadata), Rejection::BadMetadata)?;
    Ok(after)
}

/// The buyer can change the metadata only while the order is reserved, so what a seller reads after the payment stays as it
/// is. Repeating the command changes nothing.
///
/// Rejects, in this order: `NotFound` (also for others than the buyer and the seller), `WrongStatus`, `BuyerDeleted`,
/// `BadMetadata`. Emits nothing.
pub(super) fn set_metadata(tx: &mut Tx, entry: &Entry, command: SetMetadata) -> Result<Order, ApplyError> {
    let SetMetadata { order_id, account_id, changes } = command;
    let order = table::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    let is_seller = drops::get_cached(tx, order.drop_id)?.is_some_and(|drop| drop.creator_id == account_id);
    if !is_seller {
        ensure(order.buyer_id == account_id, Rejection::NotFound)?;
        ensure(order.status == Status::Reserved, Rejection::WrongStatus { status: order.status })?;
    }
    ensure(!is_buyer_deleted(tx, &order)?, Rejection::BuyerDeleted)?;
    let metadata = changed(tx, order.metadata.as_deref(), changes)?;
    if metadata == order.metadata {
        return Ok(order);
    }
    let order = Order { metadata, version: entry.index, ..order };
    table::put(tx, &order);
    Ok(order)
}

/// Deletes the metadata of an order if its buyer's account is closed. The caller marks a paid order as changed.
pub(crate) fn forget_metadata(tx: &mut Tx, entry: &Entry, order: Order) -> Result<(), FatalError> {
    if order.metadata.is_some() && is_buyer_deleted(tx, &order)? {
        table::put_internal_change(tx, &Order { metadata: None, version: entry.index, ..order });
    }
    Ok(())
}

fn is_buyer_deleted(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    Ok(accounts::get(view, order.buyer_id)?.is_some_and(|buyer| buyer.closed_at.is_some()))
}

#[cfg(test)]
mod tests;
