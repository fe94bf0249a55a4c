//! Who reads the name, the address and the note of an order. Every route that returns one of them asks here.

use livedrop_domain::orders::Order;
use livedrop_domain::sales::{self, Filter};
use livedrop_domain::shipping::{self, StoredAddress};
use livedrop_domain::withdrawals::{self, Notice};
use livedrop_domain::{FatalError, View, accounts, payments};

use crate::auth::Identity;
use crate::rest::handlers::orders::read::may_see;

/// Whether a caller who may read the order may also read who its buyer is. A seller who is taken down may not.
pub fn is_open_to(caller: &Identity, order: &Order) -> bool {
    may_see(caller, order) || !caller.is_taken_down
}

/// The address of an order, or the name for its pickup. That of a closed account is shown only until the order is handed
/// over.
pub fn recipient(view: &dyn View, order: &Order) -> Result<Option<StoredAddress>, FatalError> {
    if is_buyer_closed(view, order)? && !awaits_delivery(view, order)? {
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

fn awaits_delivery(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    let Some(sale) = sales::get(view, order.id)? else { return Ok(false) };
    let awaits_pickup = sale.pickup_at.is_some() && order.collected_at().is_none() && order.no_show_at().is_none();
    Ok(sale.is_in(Filter::ToShip) || awaits_pickup)
}

fn awaits_refund(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    Ok(payments::get(view, order.id)?.is_some_and(|payment| sales::awaits_refund(order, &payment)))
}
