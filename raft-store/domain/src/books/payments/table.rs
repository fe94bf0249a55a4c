//! Row keys and typed reads.

use super::{Payment, Stage};
use crate::foundation::transaction::Tx;
use crate::selling::orders::{self, Order};
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{Entry, FatalError, OrderId, View};

fn payment_key(id: OrderId) -> [u8; 17] {
    keys::of_id(keys::PAYMENT, id.bytes())
}

/// Stores a payment and its entries in the indexes of payments; `before` is the stored version. Writes nothing if it
/// did not change.
pub(super) fn put(tx: &mut Tx, entry: &Entry, payment: Payment, before: Option<&Payment>) -> Payment {
    if before == Some(&payment) {
        return payment;
    }

    let mut payment = Payment { version: entry.index, ..payment };
    if payment.stall.is_some() && before.is_some_and(|before| super::stall::is_over(before, &payment)) {
        payment.stall = None;
    }

    tx.put(payment_key(payment.order_id), &payment);
    super::direct::index(tx, &payment, before);
    if payment.stage == Stage::Charged {
        tx.sale_changed(payment.order_id);
        if before.is_none_or(|before| before.stage != Stage::Charged) {
            tx.order_charged(payment.order_id);
        }
    } else if payment.late_charges().next().is_some() {
        tx.sale_changed(payment.order_id);
    }

    let mut index = |prefix: u8, is_listed: fn(&Payment) -> bool| {
        let key = keys::of_id(prefix, payment.order_id.bytes());
        match (before.is_some_and(is_listed), is_listed(&payment)) {
            (false, true) => tx.put_empty(key),
            (true, false) => tx.delete(key),
            _ => {}
        }
    };
    index(keys::PAYMENT_OPEN, Payment::needs_gateway);
    index(keys::REFUND_UNDELIVERABLE, |payment| payment.undeliverable() > 0);
    index(keys::PAYMENT_WATCHED, Payment::is_watched);
    index(keys::LATE_REFUND_OPEN, Payment::has_late_refund);
    payment
}

/// The payment of an order, if there is one.
pub fn get(view: &dyn View, id: OrderId) -> Result<Option<Payment>, FatalError> {
    rows::read_row(view, &payment_key(id), "a payment")
}

/// The payment of an order that must have one.
pub(super) fn get_existing(view: &dyn View, order: &Order) -> Result<Payment, FatalError> {
    get(view, order.id)?.ok_or_else(|| FatalError::new("reading a payment", format!("{} has none", order.id)))
}

/// At most `limit` payments that require a call of the gateway, oldest order first, after `after`.
pub fn open(view: &dyn View, after: Option<OrderId>, limit: usize) -> Result<Vec<Payment>, FatalError> {
    indexed(view, keys::PAYMENT_OPEN, after, limit)
}

/// The same for payments with a refund that has to be paid in another way.
pub fn with_undeliverable_refund(
    view: &dyn View,
    after: Option<OrderId>,
    limit: usize,
) -> Result<Vec<Payment>, FatalError> {
    indexed(view, keys::REFUND_UNDELIVERABLE, after, limit)
}

/// The same for payments with a cancelled redirect that is watched or being refunded.
pub fn watched(view: &dyn View, after: Option<OrderId>, limit: usize) -> Result<Vec<Payment>, FatalError> {
    indexed(view, keys::PAYMENT_WATCHED, after, limit)
}

/// Only those of them with such a refund.
pub fn with_late_refund(view: &dyn View, after: Option<OrderId>, limit: usize) -> Result<Vec<Payment>, FatalError> {
    indexed(view, keys::LATE_REFUND_OPEN, after, limit)
}

fn indexed(view: &dyn View, index: u8, after: Option<OrderId>, limit: usize) -> Result<Vec<Payment>, FatalError> {
    view.scan(&start(index, after), &[index + 1], ScanOrder::Forward, limit)?
        .iter()
        .map(|(row, _)| {
            let id = keys::id_at(row, 1).map(OrderId::from_bytes);
            let id = id.ok_or_else(|| FatalError::new("reading open payments", "a key without an order id"))?;
            get(view, id)?.ok_or_else(|| FatalError::new("reading open payments", format!("{id} has none")))
        })
        .collect()
}

/// At most `limit` payments with their orders, oldest order first, after `after`.
pub fn list(view: &dyn View, after: Option<OrderId>, limit: usize) -> Result<Vec<(Payment, Order)>, FatalError> {
    view.scan(&start(keys::PAYMENT, after), &[keys::PAYMENT + 1], ScanOrder::Forward, limit)?
        .iter()
        .map(|(_, bytes)| {
            let payment: Payment = codec::decode(bytes, "a payment")?;
            let order = orders::get(view, payment.order_id)?;
            let order = order
                .ok_or_else(|| FatalError::new("listing payments", format!("{} does not exist", payment.order_id)))?;
            Ok((payment, order))
        })
        .collect()
}

/// Every payment, for invariant checks.
pub(crate) fn all(view: &dyn View) -> Result<Vec<Payment>, FatalError> {
    view.scan(&[keys::PAYMENT], &[keys::PAYMENT + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(_, bytes)| codec::decode(bytes, "a payment"))
        .collect()
}

/// The first key after that of `after`, or the first one with the prefix.
fn start(prefix: u8, after: Option<OrderId>) -> Vec<u8> {
    match after {
        // A key followed by a zero byte is its direct successor.
        Some(id) => keys::key(prefix, &[&id.bytes(), &[0]]),
        None => vec![prefix],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::Outcome;
    use crate::machine::state_machine::testing::Machine;

    fn ids(payments: impl IntoIterator<Item = Payment>) -> Vec<u128> {
        payments.into_iter().map(|payment| u128::from_be_bytes(payment.order_id.bytes())).collect()
    }

    #[test]
    fn payments_are_paged_oldest_first_and_open_ones_separately() {
        let mut machine = Machine::with_drop(9);
        for order in [4, 2, 5, 3, 1] {
            machine.confirming(order, order, 1);
        }
        machine.report(2, Outcome::Succeeded).expect("the attempt is current");
        machine.report(4, Outcome::Canceled).expect("the attempt is current");
        machine.place(6, 6, 1).expect("there are nine");
        let page = |after: Option<u128>| {
            let after = after.map(OrderId::from_u128);
            let all = list(&machine.view, after, 2).expect("in-memory reads do not fail");
            let open = open(&machine.view, after, 2).expect("in-memory reads do not fail");
            (ids(all.into_iter().map(|(payment, _)| payment)), ids(open))
        };
        assert_eq!(page(None), (vec![1, 2], vec![1, 3]));
        assert_eq!(page(Some(1)), (vec![2, 3], vec![3, 5]));
        assert_eq!(page(Some(3)), (vec![4, 5], vec![5]));
        assert_eq!(page(Some(5)), (vec![], vec![]));
    }
}
