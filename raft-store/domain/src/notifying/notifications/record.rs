use super::types::{Recipient, classify};
use super::{Kind, Notification, table};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops;
use crate::{DropId, Entry, Event, FatalError, Feature};

/// Records the events of an entry that accounts are notified of, after all of its commands.
///
/// Events of purchases and started payments are skipped without a write. Emits nothing.
pub(crate) fn record(tx: &mut Tx, entry: &Entry) -> Result<(), FatalError> {
    let waits_for_payments = tx.has(Feature::PaidSellOuts);
    tx.for_each_event(|tx, ordinal, event| {
        // The last hold is no news for followers. They are told by `AllSold`.
        if waits_for_payments && matches!(event, Event::Drops(drops::Event::SoldOut { .. })) {
            return Ok(());
        }
        if is_opening_without_units(tx, event)? {
            return Ok(());
        }
        let Some((kind, recipient)) = classify(event) else { return Ok(()) };
        if matches!(recipient, Recipient::Followers(_))
            && let Some(id) = advertised_drop(event)
            && drops::is_unlisted(tx, id)?
        {
            return Ok(());
        }
        if should_record(tx, kind, recipient)? {
            let notification = Notification { at: entry.now, event: event.clone() };
            table::insert(tx, entry, recipient, ordinal, &notification);
        }
        Ok(())
    })
}

/// The drop that news for followers is about.
fn advertised_drop(event: &Event) -> Option<DropId> {
    use drops::Event::*;
    match event {
        Event::Drops(
            Scheduled { drop_id, .. }
            | Live { drop_id, .. }
            | LowStock { drop_id, .. }
            | SoldOut { drop_id, .. }
            | Restocked { drop_id, .. }
            | Cancelled { drop_id, .. }
            | Delayed { drop_id, .. }
            | Edited { drop_id, .. }
            | Paused { drop_id, .. }
            | Ended { drop_id, .. },
        )
        | Event::Notifications(super::Event::AllSold { drop_id, .. }) => Some(*drop_id),
        _ => None,
    }
}

fn is_opening_without_units(tx: &Tx, event: &Event) -> Result<bool, FatalError> {
    let Event::Drops(drops::Event::Live { drop_id, .. }) = event else { return Ok(false) };
    match drops::get(tx, *drop_id)? {
        Some(drop) if tx.has(Feature::StatedCounts) => drops::has_no_units(tx, &drop),
        _ => Ok(false),
    }
}

/// Whether to record the event. Drops of disabled creators are not advertised, but their cancellation is still
/// recorded. The orders that closing an account cancels leave no new rows of that account.
fn should_record(tx: &Tx, kind: Kind, recipient: Recipient) -> Result<bool, FatalError> {
    match recipient {
        Recipient::Followers(creator) if kind != Kind::DropCancelled => Ok(!accounts::is_disabled(tx, creator)?),
        Recipient::Account(buyer) if kind == Kind::OrderCancelled && accounts::is_marked_disabled(tx, buyer)? => {
            Ok(!Feature::ReleaseOnClosing.is_active(tx)? || accounts::is_open(tx, buyer)?)
        }
        _ => Ok(true),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::AccountId;
    use crate::machine::state_machine::testing::{Machine, drop, empty_edit};
    use crate::notifying::notifications::{Position, all};
    use crate::selling::drops::{self, ChangeStatus, NewItem, Restock, Schedule};
    use crate::storage::keys;

    /// The kinds and recipients of all notifications, in the order of their events.
    fn recorded(machine: &Machine) -> Vec<(Kind, AccountId)> {
        let position = |name: &[u8]| -> Position {
            let ordinal = u32::from_be_bytes(name[25..].try_into().expect("four bytes"));
            (keys::u64_at(name, 17).expect("an index"), ordinal)
        };
        let mut all: Vec<_> = all(&machine.view)
            .expect("in-memory reads do not fail")
            .into_iter()
            .map(|(name, notification)| {
                let recipient = keys::id_at(&name, 1).map(AccountId::from_bytes).expect("an id");
                (position(&name), (Kind::of(&notification.event).expect("only those are recorded"), recipient))
            })
            .collect();
        all.sort();
        all.into_iter().map(|(_, recorded)| recorded).collect()
    }

    #[test]
    fn each_event_of_a_drop_is_recorded_once() {
        let mut machine = Machine::with_product();
        let creator = AccountId::from_u128(1);
        let later = Schedule {
            starts_at: Some(machine.now.after_ms(10)),
            items: vec![NewItem { sku: "default".into(), stock: 5 }],
            low_stock_threshold: 2,
            ..drop(1)
        };
        machine.run(drops::Command::Schedule(later)).expect("the creator is allowed");
        machine.now.0 += 10;
        machine.tick();
        for order in 1..=5 {
            machine.paid(order, order, 1);
        }
        let (drop_id, creator_id) = (drop(1).drop_id, creator);
        let restock = Restock { drop_id, creator_id, sku: "default".into(), quantity: 2 };
        machine.run(drops::Command::Restock(restock)).expect("the creator is allowed");
        machine.place(6, 6, 1).expect("there are two");
        machine.cancel(6, 6).expect("it is reserved");
        machine.place(7, 7, 1).expect("there are two");
        machine.now.0 += drop(1).hold_ms;
        machine.tick();
        machine.confirming(8, 8, 1);
        machine
            .report(8, crate::books::payments::Outcome::Declined { code: "card_declined".into() })
            .expect("the attempt is current");
        machine.report(8, crate::books::payments::Outcome::Canceled).expect("it is being cancelled");
        machine.run(drops::Command::Cancel(ChangeStatus { drop_id, creator_id })).expect("the creator is allowed");
        use Kind::*;
        let buyer = |machine: &Machine, n| machine.buyer(n);
        let mut expected = vec![(DropScheduled, creator), (DropLive, creator)];
        expected.extend((1..=3).map(|n| (OrderConfirmed, buyer(&machine, n))));
        expected.insert(4, (DropLowStock, creator));
        let records = recorded(&machine);
        let count = |kind: Kind| records.iter().filter(|(recorded_kind, _)| *recorded_kind == kind).count();
        let counts: Vec<_> = crate::notifying::notifications::KINDS[..16].iter().map(|kind| count(*kind)).collect();
        assert_eq!(counts, [1, 1, 1, 1, 1, 1, 5, 1, 1, 1, 0, 0, 0, 0, 0, 0], "{records:?}");
        assert_eq!(&records[..expected.len()], expected, "in the order of the events");
        let of_drops = records.iter().filter(|(kind, _)| *kind <= DropCancelled);
        assert!(of_drops.map(|(_, recipient)| recipient).all(|recipient| *recipient == creator));
    }

    #[test]
    fn purchases_and_started_payments_are_not_recorded() {
        let mut machine = Machine::with_drop(5);
        let before = recorded(&machine).len();
        machine.place(1, 1, 1).expect("there are five");
        machine.pay(1, 1).expect("it is reserved");
        assert_eq!(recorded(&machine).len(), before);
    }

    #[test]
    fn only_cancellations_are_recorded_for_drops_of_a_disabled_creator_before_state_version_4() {
        let mut machine = Machine::at_version(3).and_drop(5);
        let creator = AccountId::from_u128(1);
        let before = recorded(&machine).len();
        machine.run(accounts::Command::Disable(accounts::Disable { account_id: creator })).expect("it exists");
        machine.paid(1, 1, 5);
        let records: Vec<_> = recorded(&machine).split_off(before).into_iter().map(|(kind, _)| kind).collect();
        assert_eq!(records, [Kind::OrderConfirmed], "no notification of the sold-out drop");
        machine.now.0 += accounts::TOKEN_LIFETIME_MAX_MS;
        let change = ChangeStatus { drop_id: drop(1).drop_id, creator_id: creator };
        machine.run(drops::Command::Cancel(change)).expect("it is live");
        assert_eq!(recorded(&machine).pop().map(|(kind, _)| kind), Some(Kind::DropCancelled));
    }

    #[test]
    fn only_edits_that_matter_to_buyers_are_recorded() {
        let mut machine = Machine::at_version(1).and_product();
        let soon = Schedule { starts_at: Some(machine.now.after_ms(10)), ..drop(1) };
        machine.run(drops::Command::Schedule(soon)).expect("the creator is allowed");
        let edit = |starts_at, hold_ms| drops::Edit { starts_at, hold_ms, ..empty_edit() };
        machine.run(drops::Command::Edit(edit(None, Some(2_000)))).expect("it has not started");
        assert_eq!(recorded(&machine).len(), 1, "the scheduled drop");
        machine.run(drops::Command::Edit(edit(Some(machine.now.after_ms(99)), None))).expect("it has not started");
        assert_eq!(recorded(&machine).pop(), Some((Kind::DropRescheduled, AccountId::from_u128(1))));
        machine.activate_latest_version();
        let before = recorded(&machine).len();
        machine.run(drops::Command::Edit(edit(None, Some(3_000)))).expect("it has not started");
        let limited = drops::Edit { per_customer_limit: Some(2), ..edit(None, None) };
        machine.run(drops::Command::Edit(limited)).expect("it has not started");
        assert_eq!(recorded(&machine).len(), before + 1, "the limit, but not how long units are held");
    }
}
