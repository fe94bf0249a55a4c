//! One value of each type of the `sandbox` module.

use livedrop_domain::books::sandbox::{
    Cancel, Command, Confirm, Create, Intent, IntentId, Kind, LedgerEntry, Refund, RefundId, Rejection, Reply,
    RequestRefund, Status,
};
use livedrop_domain::{self as domain, Currency, Money};

use crate::golden::values::{NOW, ORDER};

const ID: IntentId = IntentId::from_bytes([0x99; 16]);
const REFUND: RefundId = RefundId::from_bytes([0xaa; 16]);
const AMOUNT: Money = Money { amount: 9_998, currency: Currency::EUR };

pub fn commands() -> Vec<domain::Command> {
    vec![
        Command::Create(create()).into(),
        Command::Confirm(confirm()).into(),
        Command::Cancel(Cancel { id: ID }).into(),
        Command::Refund(request_refund()).into(),
    ]
}

pub fn replies() -> Vec<domain::Reply> {
    vec![Reply::Intent(intent()).into()]
}

pub fn rejections() -> Vec<domain::Rejection> {
    vec![
        Rejection::NotFound.into(),
        Rejection::UnknownMethod.into(),
        Rejection::KeyReused.into(),
        Rejection::Canceled.into(),
        Rejection::WrongStatus { status: Status::Declined }.into(),
        Rejection::MoreThanCharged { left: 8_998 }.into(),
    ]
}

pub fn statuses() -> Vec<Status> {
    vec![
        Status::RequiresConfirmation,
        Status::Succeeded,
        Status::Declined,
        Status::Canceled,
        Status::AtBank,
        Status::CanceledAtBank,
    ]
}

pub fn kinds() -> Vec<Kind> {
    vec![Kind::Charge, Kind::Refund]
}

pub fn create() -> Create {
    Create { id: ID, order_id: ORDER, amount: AMOUNT, method: "pm_card_ok".into(), direct: None }
}

pub fn confirm() -> Confirm {
    Confirm { id: ID }
}

pub fn request_refund() -> RequestRefund {
    RequestRefund { id: ID, refund_id: REFUND, amount: 1_000 }
}

pub fn intent() -> Intent {
    Intent {
        id: ID,
        order_id: ORDER,
        amount: AMOUNT,
        method: "pm_card_ok".into(),
        status: Status::Succeeded,
        declined: None,
        refunds: vec![Refund { id: REFUND, amount: 1_000, at: NOW }],
        created_at: NOW,
        changed_at: NOW,
        direct: None,
    }
}

pub fn declined_intent() -> Intent {
    Intent { status: Status::Declined, declined: Some("card_declined".into()), refunds: vec![], ..intent() }
}

pub fn ledger_entry() -> LedgerEntry {
    LedgerEntry { at: NOW, intent: ID, order_id: ORDER, kind: Kind::Charge, amount: AMOUNT }
}
