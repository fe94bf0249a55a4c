//! The mail to a creator whose account at the gateway, or one of whose refunds, needs attention.

use livedrop_domain::books::connect::{self, Status};
use livedrop_domain::books::payments;
use livedrop_domain::{AccountId, Money, OrderId, View};
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_translations::{t, text};

use super::{MailContent, Occasion, Written};
use livedrop_workers::wording::money;

pub(super) fn content(occasion: &Occasion) -> Written {
    match occasion.mail.order_id {
        Some(order_id) => stuck_refund(occasion.view, order_id),
        None => account_problem(occasion.view, occasion.account.id),
    }
}

/// Describes the problem that the account has now; `None` if it was solved before the mail is sent.
fn account_problem(view: &dyn View, creator: AccountId) -> Written {
    let Some(account) = connect::account_of(view, &connect::seller(view, creator)?)? else { return Ok(None) };
    let stopped = |reason| ("connect-mail-stopped-subject", [reason, "connect-mail-stopped-text"]);
    let (subject, paragraphs) = match account.status {
        Status::Active if payments::refunding_on_account(view, &account.id, 1)?.is_empty() => return Ok(None),
        Status::Active => ("connect-mail-refunds-subject", ["connect-mail-refunds-text", "connect-refunds-help"]),
        Status::Incomplete => stopped("connect-about-incomplete"),
        Status::Pending => stopped("connect-about-pending"),
        Status::Restricted => stopped("connect-about-restricted"),
        Status::Rejected => stopped("connect-about-rejected"),
        Status::Disconnected => stopped("connect-about-disconnected"),
    };
    Ok(Some(MailContent {
        subject: t(subject).to_owned(),
        paragraphs: paragraphs.map(|id| t(id).to_owned()).into(),
        button: Some((t("connect-open"), "/studio/payments".to_owned())),
        reason: t("connect-mail-reason").to_owned(),
        ..MailContent::default()
    }))
}

/// Describes a refund that was cancelled, given up or is overdue; `None` if that is over before the mail is sent.
fn stuck_refund(view: &dyn View, order_id: OrderId) -> Written {
    let Some(payment) = payments::get(view, order_id)? else { return Ok(None) };
    let about = |id: &'static str, amount| {
        text(id)
            .with("amount", money(&livedrop_serializers::format::money(Money { amount, ..payment.amount })))
            .to_string()
    };

    let mut subject = None;
    let mut paragraphs = Vec::new();
    if payment.cancelled_refunds() > 0 {
        subject = Some("sales-refund-cancelled-subject");
        paragraphs.push(about("sales-refund-cancelled", payment.cancelled_refunds()));
        if payment.undeliverable() == 0 {
            paragraphs.push(t("sales-refund-anew").to_owned());
        }
    }
    if payment.undeliverable() > 0 {
        subject = subject.or(Some("sales-refund-mail-subject"));
        paragraphs.push(about("sales-refund-undeliverable", payment.undeliverable()));
    } else if payment.overdue() > 0 {
        subject = subject.or(Some("sales-refund-overdue-subject"));
        paragraphs.push(about("sales-refund-overdue", payment.overdue()));
    }
    let Some(subject) = subject else { return Ok(None) };

    if payment.all_refunds().any(payments::Refund::is_in_doubt) {
        paragraphs.push(t("sales-refund-in-doubt").to_owned());
    }

    // An order can owe the refund of a late approval without being a sale, and then the studio has no page for it.
    let mut button = None;
    if payment.stage == payments::Stage::Charged {
        button = Some((t("sales-refund-mail-open"), format!("/studio/orders/{order_id}")));
    } else {
        paragraphs.push(text("late-refund-without-sale").with("id", order_id.to_string()).to_string());
    }

    Ok(Some(MailContent {
        subject: text(subject).with("reference", order_reference(&order_id.to_string())).to_string(),
        paragraphs,
        button,
        reason: t("connect-mail-reason").to_owned(),
        ..MailContent::default()
    }))
}
