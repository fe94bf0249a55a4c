//! The mail to a buyer who was refunded, or whose units were given up without money.

use livedrop_domain::Timestamp;
use livedrop_domain::books::payments;
use livedrop_domain::notifying::messaging::Mail;
use livedrop_domain::selling::drops::Phase;
use livedrop_domain::selling::orders::{LineUnits, Order, Status};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::Receipt;
use livedrop_serializers::format;
use livedrop_serializers::payment_methods::is_paid_late;
use livedrop_serializers::receipt_json::receipt_shape;
use livedrop_translations::{t, text};

use super::order_mails::{OrderMail, row};
use super::receipt::{dated, fine_print, net_row, tax_row};
use super::{MailContent, Occasion, Written, line_label};
use livedrop_workers::wording::money;

pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let Occasion { view, mail, .. } = *occasion;
    let Some(payment) = payments::get(view, order.id)? else { return Ok(None) };
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let mut cancellations = payment.refunds.iter().filter_map(payments::Refund::cancellation);
    if let Some(cancellation) = cancellations.find(|cancellation| cancellation.at == time_of_event(mail)) {
        return Ok(cancelled(&about, &payment, &cancellation.former));
    }
    if let Some(refund) = payment.refunds.iter().find(|refund| refund.pending_since == Some(time_of_event(mail)))
        && refund.done_at != refund.pending_since
    {
        return Ok(on_its_way(&about, &payment, refund));
    }

    let receipt = receipt_shape(view, order, &payment)?;
    let refunds = refunds_of(mail, &payment.refunds);
    if refunds.iter().all(|refund| refund.amount == 0) {
        return Ok(refunds.last().map(|last| without_money(&about, &receipt, &refunds, last.units.is_none())));
    }

    let is_by_bank = refunds.iter().any(|refund| refund.is_by_bank());
    let news = if is_by_bank {
        "mail-refund-by-bank"
    } else if payment.is_outside() {
        "order-refund-recorded"
    } else if refunds.iter().any(|refund| refund.is_paid_outside()) {
        "order-refunded-outside"
    } else {
        "mail-refund-text"
    };
    let mut paragraphs = vec![t(news).to_owned()];
    let mut subject = "mail-refund-subject";
    if about.drop.phase == Phase::Cancelled && order.status == Status::Refunded && !is_by_bank {
        subject = "mail-cancelled-subject";
        paragraphs.insert(0, t("mail-cancelled-drop").to_owned());
    } else if is_paid_late(&payment) {
        paragraphs.insert(0, t("mail-refund-late").to_owned());
    } else if refunds.iter().all(|refund| refund.is_for_free_shipping == Some(true)) {
        paragraphs.insert(0, t("mail-refund-free-shipping").to_owned());
    }

    let mut content = about.content(subject, paragraphs, rows(&receipt, &refunds));
    let credit_notes = credit_note_rows(&receipt, &refunds);
    if !credit_notes.is_empty() {
        content.rows.extend(credit_notes);
        content.rows.extend(fine_print(&receipt));
    }
    Ok(Some(content))
}

/// The mail about a refund that takes days. `None` if it is completed already, which has its own mail.
fn on_its_way(about: &OrderMail, payment: &payments::Payment, refund: &payments::Refund) -> Option<MailContent> {
    if refund.done_at.is_some() {
        return None;
    }

    let amount = money(&format::money(livedrop_domain::Money { amount: refund.amount, ..payment.amount }));
    let news = text("mail-refund-pending").with("amount", amount).with("method", payment.method_type().label());
    let mut paragraphs = vec![news.to_string()];
    if about.drop.phase == Phase::Cancelled {
        paragraphs.insert(0, t("mail-cancelled-drop").to_owned());
    }
    Some(about.content("mail-refund-subject", paragraphs, Vec::new()))
}

/// The mail that takes back the news of a refund. `None` if the seller has refunded again since, which has its own mail.
fn cancelled(about: &OrderMail, payment: &payments::Payment, refund: &payments::Refund) -> Option<MailContent> {
    if payment.cancelled_refunds() == 0 {
        return None;
    }

    let amount = money(&format::money(livedrop_domain::Money { amount: refund.amount, ..payment.amount }));
    let news = text("mail-refund-cancelled").with("amount", amount).to_string();
    Some(about.content("mail-refund-subject", vec![news], Vec::new()))
}

fn credit_note_rows(receipt: &Receipt, refunds: &[&payments::Refund]) -> Vec<(String, String)> {
    let mut rows = Vec::new();
    for refund in refunds {
        let Some(note) = receipt.credit_notes.iter().rfind(|note| note.refund == refund.number) else { continue };
        rows.push(row(t("credit-note-title"), dated(&note.number, &note.date)));
        if let Some(overpaid) = &note.overpaid {
            rows.push(row(t("bill-overpaid"), money(overpaid)));
        }
        for rate in &note.taxes {
            rows.push(net_row(rate));
            rows.extend(tax_row("order-added-tax", rate));
        }
    }
    rows
}

/// The mail about units that were given up although no money went back, or none was left.
fn without_money(about: &OrderMail, receipt: &Receipt, refunds: &[&payments::Refund], ends_order: bool) -> MailContent {
    let text = match (ends_order, receipt.amount.amount) {
        (true, 0) => "mail-cancelled-text",
        (true, _) => "mail-cancelled-after-refund",
        (false, _) => "mail-removed-text",
    };
    let mut rows = item_rows(receipt, refunds);
    if let [only] = &receipt.lines[..] {
        let units = refunds.iter().filter_map(|refund| refund.units);
        rows.extend(units.map(|units| row(t("withdrawal-item"), line_label(units, only))));
    }
    if receipt.refunded.amount > 0 {
        rows.push(row(t("mail-refund-total"), money(&receipt.refunded)));
    }
    let subject = if ends_order { "mail-cancelled-subject" } else { "mail-removed-subject" };
    about.content(subject, vec![t(text).to_owned()], rows)
}

/// The units that refunds of an order with several lines name.
fn item_rows(receipt: &Receipt, refunds: &[&payments::Refund]) -> Vec<(String, String)> {
    let refunded_lines = refunds.iter().flat_map(|refund| refund.lines.iter().flatten());
    let item = |named: &LineUnits| {
        let line = receipt.lines.iter().find(|line| line.sku == named.sku)?;
        Some(row(t("withdrawal-item"), line_label(named.units, line)))
    };
    refunded_lines.filter_map(item).collect()
}

fn rows(receipt: &Receipt, refunds: &[&payments::Refund]) -> Vec<(String, String)> {
    let refunded_now: u64 = refunds.iter().map(|refund| refund.amount).sum();
    let mut rows = item_rows(receipt, refunds);
    rows.push(row(t("mail-refund-paid"), money(&receipt.amount)));
    if (1..receipt.refunded.amount).contains(&refunded_now) {
        let this_refund = Money { amount: refunded_now, currency: receipt.refunded.currency.clone() };
        rows.push(row(t("mail-refund-now"), money(&this_refund)));
        rows.push(row(t("mail-refund-total"), money(&receipt.refunded)));
    } else {
        rows.push(row(t("mail-refund-refunded"), money(&receipt.refunded)));
    }
    rows
}

fn time_of_event(mail: &Mail) -> Timestamp {
    Timestamp((u128::from_be_bytes(mail.id.bytes()) >> 80) as u64)
}

/// The refunds that a mail is about: those of its event.
fn refunds_of<'a>(mail: &Mail, refunds: &'a [payments::Refund]) -> Vec<&'a payments::Refund> {
    let event_at = time_of_event(mail);
    let valid = || refunds.iter().filter(|refund| !refund.is_void());
    let times = || valid().filter_map(|refund| refund.done_at);
    let done_at = times().filter(|at| *at <= event_at).max().or_else(|| times().max());
    valid().filter(|refund| done_at.is_some() && refund.done_at == done_at).collect()
}
