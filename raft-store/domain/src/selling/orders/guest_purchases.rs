//! A purchase that a guest has made with a wrong address moves to the account of the right one.

use super::guest_carts::{change_buyer, order_to_take_over};
use super::{Order, Rejection, Reply, Status, TakeOver, discount, parcel};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::{AccountId, ApplyError, Entry, FatalError};

/// Moves a paid order with the others of its parcel. Its units count against the account from now on.
///
/// Rejects, in this order: `NotFound` (also for other buyers), `WrongStatus` (also for another order of the parcel),
/// `LimitReached`, `ProductLimitReached`. Emits nothing.
pub(super) fn take_over(tx: &mut Tx, entry: &Entry, command: TakeOver) -> Result<Reply, ApplyError> {
    let order = order_to_take_over(tx, &command)?;
    let mut orders = parcel::same_parcel(tx, &order)?;
    orders.insert(0, order);

    for order in &orders {
        ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
    }

    // A rejection rolls back what has moved so far.
    for mut order in orders {
        move_units(tx, &order, command.account_id)?;
        discount::count_new_buyer(tx, &mut order, command.account_id)?;
        change_buyer(tx, entry, order, command.account_id);
    }
    Ok(Reply::TakenOver { released_units: 0 })
}

fn move_units(tx: &mut Tx, order: &Order, account_id: AccountId) -> Result<(), ApplyError> {
    let drop = drops::get_cached(tx, order.drop_id)?.ok_or(Rejection::NotFound)?;

    for line in order.lines() {
        let item = drops::item_index(tx, drop.id, Some(line.sku))?;
        let item = item.ok_or_else(|| FatalError::new("taking over an order", "a line of no item"))?;
        drops::change_holder(tx, &drop, item, line.quantity - line.restocked_units, order.buyer_id, account_id)?;

        let limit = drop.per_customer_limit;
        if limit != 0 {
            let units = drops::units_of(tx, drop.limit_drop_id(), account_id)?;
            ensure(units <= limit, Rejection::LimitReached { limit })?;
        }
        if let Some(limit) = drop.product_limit(item.into()) {
            let (product_id, _) = drop.product_and_price(item.into());
            let units = drops::product_units_of(tx, &drop, account_id, product_id)?;
            ensure(units <= limit, Rejection::ProductLimitReached { limit })?;
        }
    }
    Ok(())
}
