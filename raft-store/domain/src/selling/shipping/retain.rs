use super::{AddressChange, Rejection, Reply, Retain, StoredAddress, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders;
use crate::{ApplyError, Entry};

/// Renews or deletes addresses whose keys end. Once none is left, the keys of those days must be destroyed, and
/// addresses are not accepted under them any more.
///
/// Rejects: `BadField` (a new key of a day that ends, too, or has ended). Emits nothing.
pub(super) fn retain(tx: &mut Tx, entry: &Entry, command: Retain) -> Result<Reply, ApplyError> {
    let Retain { through, changes } = command;
    let (before, next_day) = (table::first_key_day(tx)?, through.saturating_add(1));
    let earliest = before.max(next_day);
    let mut renewed = changes.iter().filter_map(|change| change.address.as_ref());
    ensure(renewed.all(|address| address.day >= earliest), Rejection::BadField)?;
    // No rejections from here on.
    for AddressChange { order_id, version, address } in changes {
        let Some(order) = orders::get(tx, order_id)? else { continue };
        // The buyer may have given another address since.
        let Some(stored) = table::address(tx, &order)?.filter(|stored| stored.version == version) else { continue };
        if address.is_none() && order.status.is_paid() {
            tx.sale_changed(order_id);
        }
        let address = address.map(|address| StoredAddress { version: entry.index, address });
        table::put_address(tx, &order, Some(&stored), address.as_ref());
    }
    let is_complete = table::due_addresses(tx, through, 1)?.is_empty();
    let first_day = if is_complete { earliest } else { before };
    if first_day != before {
        table::put_first_key_day(tx, first_day);
    }
    Ok(Reply::Retained { first_day })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::foundation::commands;
    use crate::machine::state_machine::testing::Machine;
    use crate::selling::shipping::{Command, SealedAddress, address, due_addresses, first_key_day, latest_address};
    use crate::{OrderId, Rejection as AnyRejection};

    fn retain(
        machine: &mut Machine,
        through: u32,
        changes: Vec<AddressChange>,
    ) -> Result<commands::Reply, AnyRejection> {
        machine.run(Command::Retain(Retain { through, changes }))
    }

    fn retained(first_day: u32) -> Result<commands::Reply, AnyRejection> {
        Ok(Reply::Retained { first_day }.into())
    }

    /// The stored address of an order.
    fn stored(machine: &Machine, order: u128) -> Option<StoredAddress> {
        address(&machine.view, &machine.order(order)).expect("in-memory reads do not fail")
    }

    /// Seals the current address of an order with the key of a later day, or deletes it.
    fn change(machine: &Machine, order: u128, day: Option<u32>) -> AddressChange {
        let version = stored(machine, order).expect("it has an address").version;
        let address = day.map(|day| SealedAddress { day, key_id: [5; 8], sealed: vec![6; 60] });
        AddressChange { order_id: OrderId::from_u128(order), version, address }
    }

    /// Three orders of buyer 1 with addresses under the key of day 30.
    fn with_addresses() -> Machine {
        let mut machine = Machine::with_parcels(5);
        for order in 1..=3 {
            machine.place(order, 1, 1).expect("there are five");
            machine.set_address(order, 1, "DE").expect("it is reserved");
        }
        machine
    }

    #[test]
    fn keys_end_once_every_address_was_renewed_or_deleted() {
        let mut machine = with_addresses();
        assert_eq!(retain(&mut machine, 29, vec![]), retained(30), "no key ends earlier");
        let due = due_addresses(&machine.view, 30, 2).expect("in-memory reads do not fail");
        assert_eq!(due.iter().map(|(order, _)| order.id).collect::<Vec<_>>(), [1, 2].map(OrderId::from_u128));
        let first = vec![change(&machine, 1, Some(90)), change(&machine, 2, None)];
        assert_eq!(retain(&mut machine, 30, first), retained(30), "an address is left");
        let last = vec![change(&machine, 3, None)];
        assert_eq!(retain(&mut machine, 30, last), retained(31));
        assert_eq!(first_key_day(&machine.view).ok(), Some(31));
        assert_eq!([1, 2, 3].map(|order| stored(&machine, order).map(|it| it.address.day)), [Some(90), None, None]);
        let latest = latest_address(&machine.view, machine.buyer(1)).expect("in-memory reads do not fail");
        assert_eq!(latest.map(|(order, _)| order), Some(OrderId::from_u128(1)), "that of the others was deleted");
    }

    #[test]
    fn newer_address_is_not_replaced() {
        let mut machine = with_addresses();
        let outdated: Vec<_> = (1..=3).map(|order| change(&machine, order, None)).collect();
        machine.set_address(2, 1, "DE").expect("it is reserved");
        assert_eq!(retain(&mut machine, 30, outdated), retained(0));
        assert_eq!([1, 2, 3].map(|order| stored(&machine, order).is_some()), [false, true, false]);
    }

    #[test]
    fn address_cannot_be_renewed_with_a_key_that_ends() {
        let mut machine = with_addresses();
        let change = change(&machine, 1, Some(30));
        assert_eq!(retain(&mut machine, 30, vec![change.clone()]), Err(Rejection::BadField.into()));
        assert_eq!(retain(&mut machine, 29, vec![change]), retained(30));
    }
}
