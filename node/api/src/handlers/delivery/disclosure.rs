//! Who reads the name, the address and the note of an order. Every route that returns one of them asks here.

use livedrop_domain::books::payments;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::orders::{Order, Status};
use livedrop_domain::selling::sales;
use livedrop_domain::selling::shipping::{self, StoredAddress};
use livedrop_domain::selling::withdrawals::{self, Notice};
use livedrop_domain::{FatalError, View};

use crate::auth::Identity;
use crate::handlers::orders::read::may_see;

/// Whether a caller who may read the order may also read who its buyer is. A seller who is taken down may not.
pub fn is_open_to(caller: &Identity, order: &Order) -> bool {
    may_see(caller, order) || !caller.is_taken_down
}

/// The address of an order, or the name for its pickup. That of a closed account is shown only until the order is handed
/// over.
pub fn recipient(view: &dyn View, order: &Order) -> Result<Option<StoredAddress>, FatalError> {
    if !awaits_delivery(order) && is_buyer_closed(view, order)? {
        return Ok(None);
    }
    shipping::address(view, order)
}

/// The sender of an order's withdrawal notice. That of a closed account is shown only until the seller has refunded it.
pub fn notice(view: &dyn View, order: &Order) -> Result<Option<Notice>, FatalError> {
    if is_buyer_closed(view, order)? && !awaits_refund(view, order)? {
        return Ok(None);
    }
    withdrawals::get(view, order.id)
}

fn is_buyer_closed(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    Ok(accounts::get(view, order.buyer_id)?.is_none_or(|buyer| buyer.closed_at.is_some()))
}

fn awaits_delivery(order: &Order) -> bool {
    order.status == Status::Confirmed && (order.awaits_parcel() || order.awaits_pickup())
}

fn awaits_refund(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    Ok(payments::get(view, order.id)?.is_some_and(|payment| sales::awaits_refund(order, &payment)))
}
