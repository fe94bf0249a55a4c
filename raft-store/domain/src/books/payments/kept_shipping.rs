//! Shipping that a refund has kept for the other orders of a parcel goes back with their last unit.

use super::refund::begin_refund;
use super::{RefundItems, Refundable, table};
use crate::foundation::transaction::Tx;
use crate::selling::orders::{self, Order, Status};
use crate::{Entry, FatalError, Feature};

/// Refunds it if nothing is left to ship in the parcel of an order that has just had a refund. Emits `Due` for each refund.
pub(super) fn release(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<(), FatalError> {
    if !tx.has(Feature::Bills) || uses_postage(order) {
        return Ok(());
    }
    let others = orders::same_parcel(tx, order)?;
    if others.iter().any(uses_postage) {
        return Ok(());
    }

    for other in others {
        let Some(before) = table::get(tx, other.id)? else { continue };
        // What the seller has chosen to keep stays hers.
        if !before.refunds.iter().any(|refund| refund.keeps_shipping == Some(true)) {
            continue;
        }

        let refundable = Refundable::read(tx, other, before.clone())?;
        let shipping = RefundItems { shipping: true, ..RefundItems::default() };
        let Ok(quote) = refundable.quote(shipping, &[]) else { continue };
        let (_, payment) = begin_refund(tx, entry, refundable.order, refundable.payment, quote, false)?;
        table::put(tx, entry, payment, Some(&before));
    }
    Ok(())
}

fn uses_postage(order: &Order) -> bool {
    order.is_shipped() || order.status != Status::Reserved && order.awaits_parcel()
}
