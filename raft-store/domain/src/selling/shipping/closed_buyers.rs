//! The address of a closed account is shown only until its order is handed over, and no correction brings it back.

use super::table;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::orders::Order;
use crate::{Entry, FatalError, Feature};

/// For how long a seller can undo a wrong click and still deliver to a buyer who has closed their account while waiting.
const MISTAKE_MS: u64 = 60 * 60 * 1_000;

/// Deletes the hidden address or pickup name of an order that may be about to await delivery again.
pub(super) fn forget_recipient(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<(), FatalError> {
    if !tx.has(Feature::Parcels) || order.awaits_parcel() || order.awaits_pickup() {
        return Ok(());
    }

    let Some(closed_at) = accounts::get(tx, order.buyer_id)?.and_then(|buyer| buyer.closed_at) else { return Ok(()) };
    let shipments = table::shipments(tx, order.id)?;
    // A further tracking number can be added at any time, so it must not count.
    let last_sent = shipments.iter().rfind(|sent| sent.lines.as_ref().is_some_and(|lines| !lines.is_empty()));
    let hidden_at = last_sent.map(|sent| sent.sent_at).or(order.collected_at()).or(order.no_show_at());
    if let Some(hidden_at) = hidden_at
        && closed_at < hidden_at
        && entry.now < hidden_at.after_ms(MISTAKE_MS)
    {
        return Ok(());
    }

    if let Some(stored) = table::address(tx, order)? {
        table::put_address(tx, order, Some(&stored), None);
    }
    Ok(())
}
