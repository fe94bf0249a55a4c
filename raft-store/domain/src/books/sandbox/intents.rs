//! Commands for intents: create, confirm, cancel, refund.

use super::types::{CARD_DECLINED, CARD_INSUFFICIENT_FUNDS, SHARED_CARD};
use super::{Cancel, Confirm, Create, Intent, Kind, METHODS, Refund, Rejection, Reply, RequestRefund, Status, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, Feature};

/// Creates an intent. With the same key it returns the existing one, in any status.
///
/// Rejects, in this order: `UnknownMethod`, `KeyReused`, `AccountInactive`.
pub(super) fn create(tx: &mut Tx, entry: &Entry, command: Create) -> Result<Reply, ApplyError> {
    let Create { id, order_id, amount, method, direct } = command;
    let is_known = METHODS.contains(&method.as_str()) || method == SHARED_CARD && Feature::Claims.is_active(tx)?;
    let is_bank = super::method_of(&method).has_redirect() && tx.has(Feature::PaymentMethods);
    ensure(is_known || is_bank, Rejection::UnknownMethod)?;
    if let Some(existing) = table::get(tx, id)? {
        let is_same = (existing.order_id, existing.amount, &existing.method) == (order_id, amount, &method);
        ensure(is_same && existing.direct == direct, Rejection::KeyReused)?;
        return Ok(Reply::Intent(existing));
    }
    if let Some(direct) = &direct {
        let status = super::account(tx, &direct.account_id)?.status;
        ensure(status == crate::books::connect::Status::Active, Rejection::AccountInactive)?;
    }
    // No rejections from here on.
    let intent = Intent {
        direct,
        id,
        order_id,
        amount,
        method,
        status: Status::RequiresConfirmation,
        declined: None,
        refunds: Vec::new(),
        created_at: entry.now,
        changed_at: entry.now,
    };
    table::put(tx, &intent);
    Ok(Reply::Intent(intent))
}

/// Confirms an intent: it is charged, declined or sent to the bank, depending on its method. Idempotent.
///
/// Rejects, in this order: `NotFound`, `Canceled`.
pub(super) fn confirm(tx: &mut Tx, entry: &Entry, command: Confirm) -> Result<Reply, ApplyError> {
    let intent = table::get(tx, command.id)?.ok_or(Rejection::NotFound)?;
    ensure(intent.status != Status::Canceled, Rejection::Canceled)?;
    if intent.status != Status::RequiresConfirmation {
        return Ok(Reply::Intent(intent));
    }
    // No rejections from here on.
    if super::method_of(&intent.method).has_redirect() {
        return advance(tx, entry, intent, Status::AtBank, None);
    }
    let declined = match intent.method.as_str() {
        CARD_DECLINED => Some("card_declined".to_owned()),
        CARD_INSUFFICIENT_FUNDS => Some("insufficient_funds".to_owned()),
        _ => None,
    };
    let status = if declined.is_some() { Status::Declined } else { Status::Succeeded };
    advance(tx, entry, intent, status, declined)
}

/// Gives an uncharged intent its next status, and books its charge if it has succeeded.
pub(super) fn advance(
    tx: &mut Tx,
    entry: &Entry,
    before: Intent,
    status: Status,
    declined: Option<String>,
) -> Result<Reply, ApplyError> {
    let intent = Intent { status, declined, changed_at: entry.now, ..before.clone() };
    table::put(tx, &intent);
    if status == Status::Succeeded {
        table::append_ledger_entry(tx, entry, &intent, Kind::Charge, intent.amount.amount);
        super::direct::book(tx, &before, &intent)?;
    }
    Ok(Reply::Intent(intent))
}

/// Cancels an intent that was not charged. Idempotent.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`.
pub(super) fn cancel(tx: &mut Tx, entry: &Entry, command: Cancel) -> Result<Reply, ApplyError> {
    let intent = table::get(tx, command.id)?.ok_or(Rejection::NotFound)?;
    ensure(intent.status != Status::Succeeded, Rejection::WrongStatus { status: intent.status })?;
    if matches!(intent.status, Status::Canceled | Status::CanceledAtBank) {
        return Ok(Reply::Intent(intent));
    }
    // No rejections from here on.
    let status = if intent.is_at_bank() { Status::CanceledAtBank } else { Status::Canceled };
    let intent = Intent { status, changed_at: entry.now, ..intent };
    table::put(tx, &intent);
    Ok(Reply::Intent(intent))
}

/// Refunds a part of a charge, or all of it. Idempotent.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `KeyReused`, `MoreThanCharged`.
pub(super) fn refund(tx: &mut Tx, entry: &Entry, command: RequestRefund) -> Result<Reply, ApplyError> {
    let RequestRefund { id, refund_id, amount } = command;
    let mut intent = table::get(tx, id)?.ok_or(Rejection::NotFound)?;
    ensure(intent.status == Status::Succeeded, Rejection::WrongStatus { status: intent.status })?;
    if let Some(existing) = intent.refunds.iter().find(|refund| refund.id == refund_id) {
        ensure(existing.amount == amount, Rejection::KeyReused)?;
        return Ok(Reply::Intent(intent));
    }
    let left = intent.charged() - intent.refunded();
    ensure(amount <= left, Rejection::MoreThanCharged { left })?;
    // No rejections from here on.
    let before = intent.clone();
    intent.refunds.push(Refund { id: refund_id, amount, at: entry.now });
    intent.changed_at = entry.now;
    table::put(tx, &intent);
    table::append_ledger_entry(tx, entry, &intent, Kind::Refund, amount);
    super::direct::book(tx, &before, &intent)?;
    Ok(Reply::Intent(intent))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::sandbox::testing::{AMOUNT, confirmed, create, intent, run};
    use crate::books::sandbox::{Command, RefundId, get, ledger};
    use crate::machine::state_machine::testing::Machine;
    use crate::{Money, OrderId};

    #[test]
    fn creating_an_intent_charges_nothing() {
        let mut machine = Machine::default();
        let created = run(&mut machine, Command::Create(create("pm_card_ok"))).expect("the method is known");
        assert_eq!(
            (created.status, created.charged(), created.created_at),
            (Status::RequiresConfirmation, 0, machine.now)
        );
        assert_eq!(get(&machine.view, created.id).expect("in-memory reads do not fail"), Some(created));
    }

    #[test]
    fn same_key_returns_the_existing_intent() {
        let mut machine = Machine::default();
        run(&mut machine, Command::Create(create("pm_card_ok"))).expect("the method is known");
        run(&mut machine, Command::Confirm(Confirm { id: create("pm_card_ok").id })).expect("it exists");
        machine.now.0 += 1_000;
        let again = run(&mut machine, Command::Create(create("pm_card_ok"))).expect("the parameters are the same");
        assert_eq!((again.status, again), (Status::Succeeded, intent(&machine)));
    }

    #[test]
    fn same_key_with_other_parameters_is_rejected() {
        let mut machine = Machine::default();
        run(&mut machine, Command::Create(create("pm_card_ok"))).expect("the method is known");
        let first = create("pm_card_ok");
        for other in [
            create("pm_card_slow"),
            Create { order_id: OrderId::from_u128(99), ..first.clone() },
            Create { amount: Money { amount: 1, ..first.amount }, ..first.clone() },
        ] {
            assert_eq!(run(&mut machine, Command::Create(other)), Err(Rejection::KeyReused.into()));
        }
    }

    #[test]
    fn unknown_payment_method_is_rejected() {
        let mut machine = Machine::default();
        let result = run(&mut machine, Command::Create(create("pm_card_visa")));
        assert_eq!(result, Err(Rejection::UnknownMethod.into()));
    }

    fn confirm(machine: &mut Machine) -> Result<Intent, crate::Rejection> {
        run(machine, Command::Confirm(Confirm { id: create("pm_card_ok").id }))
    }

    #[test]
    fn each_test_card_has_its_outcome_and_confirming_is_idempotent() {
        for method in METHODS {
            let mut machine = Machine::default();
            run(&mut machine, Command::Create(create(method))).expect("the method is known");
            machine.now.0 += 1_000;
            let first = confirm(&mut machine).expect("it exists");
            assert_eq!(first.changed_at, machine.now);
            machine.now.0 += 1_000;
            assert_eq!(confirm(&mut machine), Ok(first.clone()));
            let charges = ledger(&machine.view, None, 10).expect("in-memory reads do not fail");
            let expected = match method {
                "pm_card_declined" => (Status::Declined, Some("card_declined"), 0),
                "pm_card_insufficient_funds" => (Status::Declined, Some("insufficient_funds"), 0),
                _ => (Status::Succeeded, None, 1),
            };
            assert_eq!((first.status, first.declined.as_deref(), charges.len()), expected, "{method}");
        }
    }

    #[test]
    fn charge_is_recorded_in_the_ledger() {
        let mut machine = Machine::default();
        run(&mut machine, Command::Create(create("pm_card_ok"))).expect("the method is known");
        let intent = confirm(&mut machine).expect("it exists");
        let entries = ledger(&machine.view, None, 10).expect("in-memory reads do not fail");
        let [(position, entry)] = &entries[..] else { panic!("one ledger entry: {entries:?}") };
        assert_eq!(*position, (machine.index, 0));
        assert_eq!((entry.at, entry.intent, entry.order_id), (machine.now, intent.id, intent.order_id));
        assert_eq!((entry.kind, entry.amount), (Kind::Charge, intent.amount));
    }

    #[test]
    fn canceled_intent_is_never_charged() {
        let mut machine = Machine::default();
        assert_eq!(confirm(&mut machine), Err(Rejection::NotFound.into()));
        run(&mut machine, Command::Create(create("pm_card_ok"))).expect("the method is known");
        run(&mut machine, Command::Cancel(Cancel { id: create("pm_card_ok").id })).expect("it is not charged");
        assert_eq!(confirm(&mut machine), Err(Rejection::Canceled.into()));
        assert_eq!(ledger(&machine.view, None, 10).expect("in-memory reads do not fail"), []);
    }

    fn cancel(machine: &mut Machine) -> Result<Intent, crate::Rejection> {
        run(machine, Command::Cancel(Cancel { id: create("pm_card_ok").id }))
    }

    #[test]
    fn canceling_an_intent_is_idempotent() {
        let mut machine = Machine::default();
        assert_eq!(cancel(&mut machine), Err(Rejection::NotFound.into()));
        run(&mut machine, Command::Create(create("pm_card_ok"))).expect("the method is known");
        machine.now.0 += 1_000;
        let first = cancel(&mut machine).expect("it is not charged");
        assert_eq!(first.changed_at, machine.now);
        machine.now.0 += 1_000;
        assert_eq!((first.status, cancel(&mut machine)), (Status::Canceled, Ok(first)));
    }

    #[test]
    fn declined_intent_can_be_canceled_and_a_charged_one_cannot() {
        let mut declined = confirmed("pm_card_declined");
        let intent = cancel(&mut declined).expect("it is not charged");
        assert_eq!((intent.status, intent.declined.as_deref()), (Status::Canceled, Some("card_declined")));
        let mut charged = confirmed("pm_card_ok");
        let wrong_status = Rejection::WrongStatus { status: Status::Succeeded };
        assert_eq!(cancel(&mut charged), Err(wrong_status.into()));
    }

    fn refund(machine: &mut Machine, n: u8, amount: u64) -> Result<Intent, crate::Rejection> {
        let (id, refund_id) = (create("pm_card_ok").id, RefundId::from_bytes([n; 16]));
        run(machine, Command::Refund(RequestRefund { id, refund_id, amount }))
    }

    #[test]
    fn partial_refunds_cannot_exceed_the_charge() {
        let mut machine = confirmed("pm_card_ok");
        refund(&mut machine, 1, 1_000).expect("more was charged than refunded");
        let left = AMOUNT - 1_000;
        assert_eq!(refund(&mut machine, 2, left + 1), Err(Rejection::MoreThanCharged { left }.into()));
        let intent = refund(&mut machine, 3, left).expect("the remainder can be refunded");
        assert_eq!((intent.refunded(), intent.status), (AMOUNT, Status::Succeeded));
        assert_eq!(refund(&mut machine, 4, 1), Err(Rejection::MoreThanCharged { left: 0 }.into()));
        let entries = ledger(&machine.view, None, 10).expect("in-memory reads do not fail");
        let entries: Vec<_> = entries.into_iter().map(|(_, entry)| (entry.kind, entry.amount.amount)).collect();
        assert_eq!(entries, [(Kind::Charge, AMOUNT), (Kind::Refund, 1_000), (Kind::Refund, left)]);
    }

    #[test]
    fn refunding_is_idempotent() {
        let mut machine = confirmed("pm_card_ok");
        let first = refund(&mut machine, 1, AMOUNT).expect("it is the charged amount");
        machine.now.0 += 1_000;
        assert_eq!(refund(&mut machine, 1, AMOUNT), Ok(first));
        assert_eq!(refund(&mut machine, 1, 1), Err(Rejection::KeyReused.into()));
        assert_eq!(ledger(&machine.view, None, 10).expect("in-memory reads do not fail").len(), 2);
    }

    #[test]
    fn uncharged_intent_cannot_be_refunded() {
        assert_eq!(refund(&mut Machine::default(), 1, 1), Err(Rejection::NotFound.into()));
        let wrong_status = Rejection::WrongStatus { status: Status::Declined };
        assert_eq!(refund(&mut confirmed("pm_card_declined"), 1, 1), Err(wrong_status.into()));
    }

    #[test]
    fn ledger_is_paged() {
        let mut machine = confirmed("pm_card_ok");
        for n in 1..=5 {
            refund(&mut machine, n, 1).expect("more was charged than refunded");
        }
        let all = ledger(&machine.view, None, 10).expect("in-memory reads do not fail");
        let mut paged = Vec::new();
        loop {
            let after = paged.last().map(|(position, _)| *position);
            let page = ledger(&machine.view, after, 2).expect("in-memory reads do not fail");
            assert!(page.len() <= 2);
            if page.is_empty() {
                break;
            }
            paged.extend(page);
        }
        assert_eq!((paged.len(), paged), (6, all));
    }
}
