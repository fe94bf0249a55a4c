//! The receipt of an order that was paid or is free.

use livedrop_domain::drops::Drop;
use livedrop_domain::messaging::{self, Channel, Kind};
use livedrop_domain::orders::{Order, Status};
use livedrop_domain::payments;
use livedrop_proto::input::single_line;
use livedrop_proto::rest::models::Receipt;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_schema::order_json::{message_of, receipt_shape};
use livedrop_texts::{TimeStyle, decimal, t, text};

use super::order_mails::{OrderMail, row};
use super::{MailContent, Occasion, Written, date, line_label, quoted};
use crate::mail::links::Purpose;
use crate::wording::{self, money};

pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let view = occasion.view;
    let payment = payments::get(view, order.id)?.filter(|_| order.status == Status::Confirmed);
    let Some(payment) = payment else { return Ok(None) };
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let receipt = receipt_shape(view, order, &payment)?;

    // The day decides about the tax year, so it is that of the seller.
    let day = wording::moment(payment.started_at, &about.drop, TimeStyle::Date);
    let mut paragraphs = vec![text("mail-receipt-text").with("date", day).to_string()];
    let channels = messaging::channels(view, order.buyer_id)?;
    if order.awaits_parcel() && channels.wants(Channel::Mail, Kind::Shipped) {
        paragraphs.push(t("mail-receipt-parcel").to_owned());
    }
    if let Some(message) = message_of(view, order, Some(&payment))? {
        paragraphs.push(t("mail-receipt-message").to_owned());
        paragraphs.extend(quoted(&message));
    }

    let mut rows = amount_rows(&receipt);
    rows.extend(delivery_rows(order, &about.drop));
    let seller = receipt.seller.lines().collect::<Vec<_>>().join(", ");
    rows.extend([row(t("mail-receipt-seller"), seller), row(t("mail-receipt-number"), receipt.order_id)]);

    let mut content = MailContent { has_terms: true, ..about.content("mail-receipt-subject", paragraphs, rows) };
    // A guest gets no mail when the account is created, so this one confirms the address. Its page leads on to the order.
    if occasion.account.is_unconfirmed_guest()
        && let Some(token) = occasion.token(Purpose::VerifyEmail)?
    {
        content.paragraphs.push(t("mail-guest-confirm").to_owned());
        content.button = Some((t("mail-guest-button"), format!("/confirm/{token}?order={}", order.id)));
        content.reason = t("mail-guest-reason").to_owned();
    }
    Ok(Some(content))
}

fn amount_rows(receipt: &Receipt) -> Vec<(String, String)> {
    let lines = receipt.lines.iter().map(|line| (line_label(line.quantity, line), money(&line.amount())));
    let mut rows: Vec<_> = lines.collect();
    rows.extend(receipt.postage.as_ref().map(|postage| row(t("mail-receipt-postage"), money(postage))));
    if let Some(added) = &receipt.added_tax {
        let label = text("order-added-tax").with("rate", decimal(&added.percent));
        rows.push((label.to_string(), money(&added.amount)));
    }
    rows.push(row(t("mail-receipt-total"), money(&receipt.amount)));
    if let (Some(tax), Some(rate), None) = (&receipt.tax, &receipt.tax_percent, &receipt.added_tax) {
        let label = text("mail-receipt-tax").with("percent", decimal(rate));
        rows.push((label.to_string(), money(tax)));
    }
    rows
}

fn delivery_rows(order: &Order, drop: &Drop) -> Vec<(String, String)> {
    let mut rows = Vec::new();
    let ships_by = drop.terms.as_ref().and_then(|terms| terms.ships_by).filter(|_| order.awaits_parcel());
    rows.extend(ships_by.map(|day| row(t("mail-receipt-ships-by"), date(day))));
    if let Some(first) = order.ships_with() {
        rows.push(row(t("mail-receipt-joins"), order_reference(&first.to_string())));
    }
    if let Some((slot, pickup)) = order.slot().zip(drop.pickup()) {
        rows.push(row(t("pickup-title"), wording::pickup_time(slot, drop)));
        rows.push(row(t("pickup-place"), single_line(&pickup.place)));
    }
    rows
}
