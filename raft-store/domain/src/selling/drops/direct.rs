//! Drops whose buyers pay the creator directly. They sell only while the creator's account is active.

use super::{Drop, Event, Phase, table};
use crate::books::connect;
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::{DropId, Entry, FatalError, View};

/// The most drops that one command pauses.
const PAUSES_MAX: usize = 100;

impl Drop {
    /// The creator's account that buyers pay; `None` for the shop's own.
    pub fn stripe_account(&self) -> Option<&str> {
        self.settlement.as_ref()?.stripe_account.as_deref()
    }

    /// Whether its buyers can be charged, for units or shipping.
    pub(super) fn is_paid(&self) -> bool {
        let has_price = match self.item_terms() {
            [] => self.unit_price.amount > 0,
            items => items.iter().any(|terms| terms.price.amount > 0),
        };
        let mut destinations = self.terms.iter().flat_map(|terms| &terms.ships_to);
        let has_own_postage = self.ships() && self.item_terms().iter().any(|terms| terms.postage > Some(0));
        has_price || has_own_postage || destinations.any(|to| to.postage > 0 || to.additional_postage.is_some())
    }
}

/// Whether the account that buyers pay can take payments.
pub(crate) fn is_payable(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(connect::can_charge(view, drop.stripe_account())?.is_ok())
}

fn account_prefix(account_id: &str) -> Vec<u8> {
    key(keys::DIRECT_DROP_LIVE, &[account_id.as_bytes(), &[0]])
}

fn live_key(drop: &Drop) -> Option<Vec<u8>> {
    let account_id = drop.stripe_account().filter(|_| drop.phase == Phase::Live)?;
    Some([&account_prefix(account_id)[..], &drop.id.bytes()].concat())
}

/// Updates the index of live drops by account.
pub(super) fn index(tx: &mut Tx, drop: &Drop, before: Option<&Drop>) {
    match (before.and_then(live_key), live_key(drop)) {
        (None, Some(row)) => tx.put_empty(row),
        (Some(row), None) => tx.delete(row),
        (Some(old), Some(new)) if old != new => {
            tx.delete(old);
            tx.put_empty(new);
        }
        _ => {}
    }
}

/// At most `limit` live drops whose buyers pay this account.
pub fn live_on_account(view: &dyn View, account_id: &str, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let prefix = account_prefix(account_id);
    let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, limit)?;
    Ok(rows.iter().filter_map(|(row, _)| keys::id_at(row, prefix.len())).map(DropId::from_bytes).collect())
}

/// Pauses a limited number of the account's live drops. The caller reports the status again while more are left.
pub(crate) fn pause_on_account(tx: &mut Tx, entry: &Entry, account_id: &str) -> Result<(), FatalError> {
    for id in live_on_account(tx, account_id, PAUSES_MAX)? {
        let before =
            table::get(tx, id)?.ok_or_else(|| FatalError::new("pausing a drop", format!("{id} is missing")))?;
        let mut drop = before.clone();
        pause(tx, entry, &mut drop);
        table::put(tx, &drop, Some(&before));
    }
    Ok(())
}

/// Emits `Paused`.
pub(super) fn pause(tx: &mut Tx, entry: &Entry, drop: &mut Drop) {
    drop.phase = Phase::Paused;
    drop.version = entry.index;
    tx.emit(Event::Paused { drop_id: drop.id, creator_id: drop.creator_id });
}
