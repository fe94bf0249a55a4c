use super::*;
use crate::books::payments::RequestRefund;
use crate::machine::state_machine::testing::{Machine, drop};
use crate::selling::shipping::SealedAddress;
use crate::{AccountId, DAY_MS, OrderId, Rejection as AnyRejection, Reply as AnyReply};

const ORDER: OrderId = OrderId::from_u128(1);

fn mail_id(machine: &Machine, n: u128) -> Option<MailId> {
    Some(MailId::from_u128(10 * u128::from(machine.index) + n))
}

fn withdraw(machine: &mut Machine, order: u128) -> Result<AnyReply, AnyRejection> {
    withdraw_as(machine, order, None)
}

fn withdraw_as(machine: &mut Machine, order: u128, sender_id: Option<AccountId>) -> Result<AnyReply, AnyRejection> {
    let content = SealedAddress { day: machine.now.day() + 30, key_id: [3; 8], sealed: vec![4; 60] };
    let (buyer_mail_id, creator_mail_id) = (mail_id(machine, 0), mail_id(machine, 1));
    machine.run(Submit {
        order_id: OrderId::from_u128(order),
        content,
        buyer_mail_id,
        creator_mail_id,
        lines: None,
        sender_id,
    })
}

fn revoke_as(machine: &mut Machine, buyer: u128) -> Result<AnyReply, AnyRejection> {
    machine.run(Revoke { order_id: ORDER, buyer_id: machine.buyer(buyer), creator_mail_id: mail_id(machine, 0) })
}

/// Oldest first.
fn mails(machine: &Machine) -> Vec<(Kind, AccountId)> {
    let mails = messaging::mails(&machine.view, None, 99).expect("in-memory reads do not fail");
    mails.iter().rev().map(|mail| (mail.kind, mail.account_id)).collect()
}

fn with_paid_order() -> Machine {
    let mut machine = Machine::with_parcels(5);
    machine.paid_parcel(1, 1, 1);
    machine
}

#[test]
fn notices_wait_for_state_version_4() {
    assert_eq!(withdraw(&mut Machine::at_version(3).and_drop(5), 1), Err(Rejection::Unsupported.into()));
}

#[test]
fn the_first_notice_counts_however_late_and_every_reply_is_alike() {
    let mut machine = with_paid_order();
    machine.now.0 += 400 * DAY_MS;
    machine.place(2, 2, 1).expect("there are five");
    let first = machine.now;
    // Paid, repeated, only reserved, missing.
    for order in [1, 1, 2, 3] {
        assert_eq!(withdraw(&mut machine, order), Ok(Reply::Received { at: machine.now }.into()));
        machine.now.0 += 1;
    }
    assert_eq!([1, 2].map(|order| machine.order(order).withdrawn_at), [Some(first), None]);
    assert_eq!((machine.order(1).status, machine.event_count("Withdrawn")), (Status::Confirmed, 1));
    let expected = [(Kind::WithdrawalReceived, machine.buyer(1)), (Kind::OrderWithdrawn, drop(1).creator_id)];
    assert_eq!(mails(&machine), expected);
}

#[test]
fn a_notice_that_names_no_purchase_is_answered_only_to_somebody_with_orders() {
    let mut machine = with_paid_order();
    machine.activate_latest_version();
    let buyer = machine.buyer(1);
    for sender in [None, Some(machine.buyer(2)), Some(buyer)] {
        assert_eq!(withdraw_as(&mut machine, 9, sender), Ok(Reply::Received { at: machine.now }.into()));
    }
    assert_eq!(mails(&machine), [(Kind::WithdrawalReceived, buyer)]);
}

#[test]
fn only_the_buyer_revokes_a_notice_and_only_before_the_refund() {
    let mut machine = with_paid_order();
    withdraw(&mut machine, 1).expect("notices are not rejected");
    assert_eq!(revoke_as(&mut machine, 2), Err(Rejection::NotFound.into()));
    for _ in 0..2 {
        revoke_as(&mut machine, 1).expect("it is the buyer");
    }
    assert_eq!((machine.order(1).withdrawn_at, get(&machine.view, ORDER).ok()), (None, Some(None)));
    assert_eq!(mails(&machine)[2..], [(Kind::WithdrawalRevoked, drop(1).creator_id)]);

    withdraw(&mut machine, 1).expect("notices are not rejected");
    let requested_by = drop(1).creator_id;
    let refund =
        RequestRefund { order_id: ORDER, requested_by, is_operator: false, amount: None, restock: false, units: None };
    machine.run(refund).expect("it is paid");
    assert_eq!(revoke_as(&mut machine, 1), Err(Rejection::TooLate.into()));
    assert!(machine.order(1).withdrawn_at.is_some());
}

#[test]
fn the_content_expires_and_the_flag_stays() {
    let mut machine = with_paid_order();
    withdraw(&mut machine, 1).expect("notices are not rejected");
    for (day, is_kept) in [(30, true), (31, false)] {
        machine.now.0 = day * DAY_MS;
        machine.tick();
        assert_eq!(get(&machine.view, ORDER).expect("in-memory reads do not fail").is_some(), is_kept, "day {day}");
    }
    assert!(machine.order(1).withdrawn_at.is_some());
    revoke_as(&mut machine, 1).expect("the content is not needed");
}
