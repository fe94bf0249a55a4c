//! What an order was before the seller first moved it or swapped its units, so that its receipt never changes.

use minicbor::{Decode, Encode};

use super::{Bill, Order, Shipping, StoredLine};
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::{FatalError, View};

#[derive(Debug, Encode, Decode)]
struct AsPaid {
    #[n(0)]
    lines: Vec<StoredLine>,
    #[n(1)]
    shipping: Option<Box<Shipping>>,
    #[n(2)]
    stored_bill: Option<Box<Bill>>,
}

fn key(order: &Order) -> [u8; 17] {
    keys::of_id(keys::ORDER_AS_PAID, order.id.bytes())
}

/// The order with the lines, the place and the bill that were paid. `None` if it still has them.
pub fn as_paid(view: &dyn View, order: &Order) -> Result<Option<Order>, FatalError> {
    let stored: Option<AsPaid> = rows::read_row(view, &key(order), "an order as it was paid")?;
    let Some(AsPaid { lines, shipping, stored_bill }) = stored else { return Ok(None) };

    let mut paid = Order { shipping, stored_bill, ..order.clone() };
    paid.set_lines(lines);
    Ok(Some(paid))
}

/// Keeps an order that is about to get another bill, unless it was kept before.
pub(crate) fn keep_as_paid(tx: &mut Tx, order: &Order) -> Result<(), FatalError> {
    if as_paid(tx, order)?.is_none() {
        let lines = order.stored_lines();
        tx.put(key(order), &AsPaid { lines, shipping: order.shipping.clone(), stored_bill: order.stored_bill.clone() });
    }
    Ok(())
}
