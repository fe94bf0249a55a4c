//! Mails about abuse reports and withdrawal notices. They are created by the command that they report, not from events.

use super::{Kind, Mail, table};
use crate::foundation::transaction::Tx;
use crate::{AccountId, Entry, FatalError, MailId, OrderId, ReportId};

/// Queues a mail to the email address in a report. A reporter needs no account, so the mail's account id is zero.
pub(crate) fn mail_reporter(
    tx: &mut Tx,
    entry: &Entry,
    id: MailId,
    kind: Kind,
    report: ReportId,
) -> Result<(), FatalError> {
    let mail = Mail { report_id: Some(report), ..Mail::new(entry, id, kind, AccountId::from_u128(0)) };
    table::insert(tx, entry, &mail).map(|_| ())
}

/// Queues the answer to a withdrawal notice that names no purchase: an acknowledgement without an order.
pub(crate) fn mail_about_unmatched_withdrawal(
    tx: &mut Tx,
    entry: &Entry,
    id: MailId,
    sender: AccountId,
) -> Result<(), FatalError> {
    table::insert(tx, entry, &Mail::new(entry, id, Kind::WithdrawalReceived, sender)).map(|_| ())
}

/// Queues a mail about an order, to its buyer or to the creator of its drop.
pub(crate) fn mail_about_order(
    tx: &mut Tx,
    entry: &Entry,
    id: MailId,
    kind: Kind,
    recipient: AccountId,
    order: OrderId,
) -> Result<(), FatalError> {
    let mail = Mail { order_id: Some(order), ..Mail::new(entry, id, kind, recipient) };
    table::insert(tx, entry, &mail).map(|_| ())
}
