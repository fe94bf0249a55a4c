//! The mail to a buyer who approved a payment after it was cancelled, and has got it back.

use livedrop_domain::books::payments::{self, Payment, Refund};
use livedrop_domain::selling::orders::{Order, Status};
use livedrop_serializers::format;
use livedrop_translations::{t, text};

use super::order_mails::OrderMail;
use super::{MailContent, Occasion, Written};
use livedrop_workers::wording::money;

pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let Some(payment) = payments::get(occasion.view, order.id)? else { return Ok(None) };
    let Some(about) = OrderMail::read(occasion.view, order)? else { return Ok(None) };

    // An order seldom has several. Naming all of them is true whichever has caused this mail.
    let is_refunded = |charge: &&Payment| charge.refunded() > 0 && !charge.refunds.iter().any(Refund::is_paid_outside);
    let mut paragraphs = Vec::new();
    for charge in payment.late_charges().filter(is_refunded) {
        let amount = money(&format::money(charge.amount));
        let reason = text("late-charge").with("method", charge.method_type().label()).with("amount", amount);
        paragraphs.push(reason.to_string());
    }
    if paragraphs.is_empty() {
        return Ok(None);
    }

    paragraphs.push(t("mail-refund-text").to_owned());
    if order.status == Status::Confirmed {
        paragraphs.push(t("late-order-stands").to_owned());
    }
    Ok(Some(MailContent { is_optional: false, ..about.content("mail-refund-subject", paragraphs, Vec::new()) }))
}
