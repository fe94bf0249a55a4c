//! Drafts that exist only for a drop that is still being planned.
//!
//! They are in no list. A drop publishes them like any draft, and ticks delete those whose plan was abandoned.

use super::{Product, Retire, Settings, retire, table};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::{AccountId, ApplyError, DAY_MS, Entry, FatalError, Feature, ProductId, Timestamp, View};

/// A browser keeps an unfinished plan for 30 days after its last change, so this leaves another 30 to work on it.
const KEPT_MS: u64 = 60 * DAY_MS;

/// The value of [`Product::expires_at`] for a new product.
pub(super) fn expiry(tx: &Tx, product: &Product, settings: Option<&Settings>) -> Option<Timestamp> {
    let is_asked = settings.is_some_and(|settings| settings.provisional == Some(true));
    let is_provisional = is_asked && product.is_draft() && tx.has(Feature::ProvisionalDrafts);
    is_provisional.then(|| product.created_at.after_ms(KEPT_MS))
}

pub(crate) fn first_expired(view: &dyn View, now: Timestamp) -> Result<Option<ProductId>, FatalError> {
    let end = key(keys::PROVISIONAL_DRAFT_DUE, &[&now.after_ms(1).0.to_be_bytes()]);
    let rows = view.scan(&[keys::PROVISIONAL_DRAFT_DUE], &end, ScanOrder::Forward, 1)?;
    Ok(rows.first().and_then(|(row, _)| keys::id_at(row, 9)).map(ProductId::from_bytes))
}

/// Retires the first draft that has expired by `deleting`, and returns its creator. Emits `Retired`.
pub(crate) fn expire(tx: &mut Tx, entry: &Entry, deleting: Timestamp) -> Result<Option<AccountId>, FatalError> {
    let Some(product_id) = first_expired(tx, deleting)? else { return Ok(None) };
    let missing = || FatalError::new("deleting a provisional draft", format!("{product_id} does not exist"));
    let creator_id = table::get(tx, product_id)?.ok_or_else(missing)?.creator_id;

    // A draft was never in a drop.
    match retire::retire(tx, entry, Retire { product_id, creator_id }, |_, _| Ok(false)) {
        Ok(_) => Ok(Some(creator_id)),
        Err(ApplyError::Rejected(_)) => Err(missing()),
        Err(ApplyError::Fatal(fault)) => Err(fault),
    }
}
