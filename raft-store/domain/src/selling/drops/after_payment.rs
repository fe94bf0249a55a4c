//! The message that only those read who have paid.

use super::{Drop, DropOptions, Edit, Phase, Reply, early, is_taken_down, table};
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, FatalError, Feature, ProductId, View};

/// The message for the buyers of a drop; the caller checks that they have paid. Early access without one has that of
/// its main drop. A drop that is cancelled or taken down has none.
pub fn message_for(view: &dyn View, drop: &Drop) -> Result<Option<String>, FatalError> {
    let message = match (&drop.options.message_after_payment, drop.main_drop_id) {
        (None, Some(main_id)) => message_for(view, &early::get_linked(view, main_id)?)?,
        (own, _) => own.clone(),
    };
    let is_shown = message.is_some() && drop.phase != Phase::Cancelled && !is_taken_down(view, drop)?;
    Ok(message.filter(|_| is_shown))
}

/// The product whose buyers the message is for, unless it is for all. Early access takes it over with the message.
pub fn message_product(view: &dyn View, drop: &Drop) -> Result<Option<ProductId>, FatalError> {
    match (&drop.options.message_after_payment, drop.options.message_product_id, drop.main_drop_id) {
        (None, None, Some(main_id)) => Ok(early::get_linked(view, main_id)?.options.message_product_id),
        (_, own, _) => Ok(own),
    }
}

/// Whether an edit sets only what still matters to those who have paid: the message and, once the sale is over, the
/// pickup times and the rates, at which an order goes to another address. `options` are those that the state version knows.
pub(super) fn is_only_change(tx: &Tx, entry: &Entry, drop: &Drop, command: &Edit, options: &DropOptions) -> bool {
    let is_over = drop.phase == Phase::Ended || drop.ends_at <= entry.now;
    let sets_times = options.pickup.is_some() && is_over && tx.has(Feature::PickupChanges);
    let takes_rates = is_over && tx.has(Feature::Bills);
    let sets_tax = takes_rates && options.tax_added.is_some();
    let sets_terms = takes_rates && command.terms.as_ref().is_some_and(|terms| terms.only_correct(drop));

    let allowed = usize::from(options.message_after_payment.is_some())
        + usize::from(options.message_product_id.is_some())
        + usize::from(sets_times)
        + usize::from(sets_tax);
    (allowed > 0 || sets_terms)
        && options.rules().count() == allowed
        && command.starts_at.or(command.ends_at).is_none()
        && command.hold_ms.or(command.low_stock_threshold).is_none()
        && command.per_customer_limit.is_none()
        && command.items.is_none()
        && command.draw.is_none()
        && (command.terms.is_none() || sets_terms)
}

/// Changes only the message, the pickup times or the rates, in any phase: orders are often collected after the end.
///
/// Rejects: `PickupFixed`, `NoSlotLeft`, `BadTerms`. Emits `Edited`.
pub(super) fn change(
    tx: &mut Tx,
    entry: &Entry,
    before: &Drop,
    command: Edit,
    options: DropOptions,
) -> Result<Reply, ApplyError> {
    let stock = table::stock(tx, before.id)?;
    let mut drop =
        Drop { options: before.options.clone().changed_by(options.clone()), version: entry.index, ..before.clone() };
    super::slot_changes::after_end(tx, entry, before, &mut drop, &options)?;
    if command.terms.is_some() || options.tax_added.is_some() {
        super::corrections::after_end(tx, entry, before, &mut drop, command)?;
    }
    table::put(tx, &drop, Some(before));
    early::emit_edited(tx, &drop, None);
    Ok(Reply::Changed(drop, stock))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::DropId;
    use crate::machine::state_machine::testing::{Machine, change_status, drop, empty_edit};
    use crate::people::sellers::{Ground, Restore, Subject, TakeDown};
    use crate::selling::drops::{self, MESSAGE_MAX, NewTerms, Rejection, Schedule, Status};
    use crate::storage::keys;

    fn saying(message: &str) -> DropOptions {
        DropOptions::default().message_after_payment(Some(message.into()))
    }

    fn say(message: &str) -> Edit {
        Edit { options: saying(message), ..empty_edit() }
    }

    fn shop(schedule: Schedule) -> Machine {
        let mut machine = Machine::with_product();
        machine.run(Schedule { options: saying("Orchard Lane"), ..schedule }).expect("the creator may sell");
        machine
    }

    fn message(machine: &Machine, n: u128) -> Option<String> {
        let drop = drops::get(&machine.view, DropId::from_u128(n)).expect("reads succeed").expect("it exists");
        message_for(&machine.view, &drop).expect("reads succeed")
    }

    #[test]
    fn message_can_change_during_and_after_the_sale() {
        let mut machine = shop(drop(1));
        machine.run(Edit { hold_ms: Some(5_000), ..say("Mill Road") }).expect("it is live");
        assert_eq!(message(&machine, 1).as_deref(), Some("Mill Road"));
        assert_eq!(machine.run(say(&"ü".repeat(MESSAGE_MAX + 1))), Err(Rejection::BadField.into()));
        machine.run(drops::End(change_status())).expect("it is live");
        machine.run(say("Side porch")).expect("orders are collected after the end");
        assert_eq!(message(&machine, 1).as_deref(), Some("Side porch"));
        let more = Edit { hold_ms: Some(9_000), ..say("Mill Road") };
        assert_eq!(machine.run(more), Err(Rejection::WrongStatus { status: Status::Ended }.into()));
        machine.run(say("")).expect("it can be removed");
        assert_eq!(message(&machine, 1), None);
    }

    #[test]
    fn message_is_stored_only_with_its_drop() {
        let mut machine = shop(drop(1));
        machine.run(say("Orchard Lane 2")).expect("it is live");
        let has_message = |value: &[u8]| value.windows(7).any(|part| part == b"Orchard");
        let tables: Vec<u8> = machine.view.0.iter().filter(|row| has_message(row.1)).map(|row| row.0[0]).collect();
        assert_eq!(tables, [keys::DROP], "not in events or the audit trail");
    }

    #[test]
    fn takedown_hides_the_message_and_prevents_a_new_one() {
        let Schedule { drop_id, product_id, creator_id, .. } = drop(1);
        for subject in [Subject::Drop(drop_id), Subject::Product(product_id), Subject::Creator(creator_id)] {
            let mut machine = shop(drop(1));
            machine.run(drops::End(change_status())).expect("it is live");
            machine.run(TakeDown { subject, ground: Ground::Terms, reason: "Fraud".into() }).expect("it exists");
            machine.tick();
            assert_eq!(message(&machine, 1), None);
            assert_eq!(machine.run(say("Pay again here")), Err(Rejection::TakenDown.into()));
            machine.run(Restore { subject }).expect("it exists");
            machine.tick();
            assert_eq!(message(&machine, 1).as_deref(), Some("Orchard Lane"));
        }
    }

    #[test]
    fn cancelled_drop_has_no_message() {
        let mut machine = shop(drop(1));
        machine.run(drops::Cancel(change_status())).expect("it is live");
        assert_eq!(message(&machine, 1), None);
        assert_eq!(machine.run(say("Mill Road")), Err(Rejection::WrongStatus { status: Status::Cancelled }.into()));
    }

    #[test]
    fn early_access_has_the_message_of_its_main_drop() {
        let mut machine = shop(Schedule { starts_at: Some(crate::Timestamp(2_000_000)), ..drop(1) });
        let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
        machine.run(Schedule { terms, main_drop_id: Some(drop(1).drop_id), ..drop(2) }).expect("they fit");
        assert_eq!(message(&machine, 2).as_deref(), Some("Orchard Lane"));

        let product_id = Some(drop(1).product_id);
        let options = DropOptions::default().message_product_id(product_id);
        machine.run(Edit { options, ..empty_edit() }).expect("it is upcoming");
        let early = drops::get(&machine.view, drop(2).drop_id).expect("reads succeed").expect("it exists");
        assert_eq!(message_product(&machine.view, &early).expect("reads succeed"), product_id);

        machine.run(Edit { drop_id: drop(2).drop_id, ..say("Mill Road") }).expect("it is live");
        assert_eq!(message(&machine, 2).as_deref(), Some("Mill Road"));
    }
}
