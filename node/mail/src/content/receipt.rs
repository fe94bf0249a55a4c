//! The receipt of an order that was paid or is free.

use livedrop_domain::books::payments;
use livedrop_domain::notifying::messaging::{self, Channel, Kind};
use livedrop_domain::people::accounts::{Account, GUEST_NAME};
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::orders::{Order, Status};
use livedrop_proto::input::{parse_day, single_line};
use livedrop_proto::rest::bills::{Bill, TaxAtRate};
use livedrop_proto::rest::models::Receipt;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_serializers::order_json::message_of;
use livedrop_serializers::receipt_json::receipt_shape;
use livedrop_translations::{TimeStyle, decimal, t, text};

use super::order_mails::{OrderMail, row};
use super::{Head, Items, Layout, MailContent, Occasion, Written, date, name, quoted};
use livedrop_workers::links::{self, Purpose};
use livedrop_workers::wording::{self, money};

/// What an order costs besides its items, and in total. Each has a label and an amount.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sums {
    pub charges: Vec<(String, String)>,
    pub total: String,
    /// The net amount at each rate, and the tax if it is included.
    pub rates: Vec<(String, String)>,
}

pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let view = occasion.view;
    let payment = payments::get(view, order.id)?.filter(|_| order.status == Status::Confirmed);
    let Some(payment) = payment else { return Ok(None) };
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let receipt = receipt_shape(view, order, &payment)?;

    // The day decides about the tax year, so it is that of the seller's books, even if the payment began on another.
    let begun = wording::moment(payment.started_at, &about.drop, TimeStyle::Date);
    let day = match receipt.date.as_deref().and_then(|day| parse_day(day).ok()).map(date) {
        Some(entered) if !begun.starts_with(&entered) => entered,
        _ => begun,
    };

    let mut head = Head::new(Layout::Confirmation, thanks(occasion.account));
    head.in_words.push(text("mail-receipt-text").with("date", &day).to_string());
    head.lines.push(t("push-confirmed").to_owned());
    let channels = messaging::channels(view, order.buyer_id)?;
    if order.awaits_parcel() && channels.wants(Channel::Mail, Kind::Shipped) {
        head.in_words.push(t("mail-receipt-parcel").to_owned());
        head.lines.push(t("mail-receipt-parcel").to_owned());
    }
    if let Some(slot) = order.slot() {
        let label = text("mail-label").with("label", t("pickup-title"));
        head.lead = Some(format!("{label} {}", wording::pickup_time(slot, &about.drop)));
    }

    let mut paragraphs = Vec::new();
    if let Some(message) = message_of(view, order, Some(&payment))? {
        paragraphs.push(t("mail-receipt-message").to_owned());
        paragraphs.extend(quoted(&message));
    }

    if let Some(terms) = &receipt.own_terms {
        if let Some(policy) = &terms.text {
            paragraphs.push(t("mail-receipt-own-terms").to_owned());
            paragraphs.extend(quoted(policy));
        }
        if let Some(statement) = &terms.statement {
            paragraphs.push(t("own-terms-ticked").to_owned());
            paragraphs.extend(quoted(statement));
        }
    }

    let delivery = delivery_rows(order, &about.drop);
    let mut records: Vec<_> = delivery.into_iter().map(|(label, value)| (label, vec![value])).collect();
    records.push((t("mail-receipt-order").to_owned(), vec![order_reference(&receipt.order_id), day]));
    if let Some(method) = &receipt.payment_method {
        records.push((t("method-paid-with").to_owned(), vec![method.brand().unwrap_or(t("method-card")).to_owned()]));
    }
    let fine_print = fine_print(&receipt);

    let mut content = MailContent {
        head: Some(head),
        items: Items::of_lines(view, &about.drop, receipt.lines_as_paid())?,
        sums: receipt.bill.as_ref().map(sums),
        records,
        fine_print,
        has_terms: true,
        ..about.content("mail-receipt-subject", paragraphs, Vec::new())
    };
    // A guest gets no mail when the account is created, so this one confirms the address. Its page shows the order.
    if occasion.account.is_unconfirmed_guest()
        && let Some(token) = occasion.token(Purpose::VerifyEmail)?
        && let Some(shown) = links::order_token(view, occasion.account, order.id, occasion.now)?
    {
        content.paragraphs.push(t("mail-guest-confirm").to_owned());
        content.button = Some((t("mail-guest-button"), format!("/confirm/{token}?order={}&view={shown}", order.id)));
        content.reason = t("mail-guest-reason").to_owned();
    }
    Ok(Some(content))
}

/// The name is left out while a stranger may have typed both it and the address.
fn thanks(account: &Account) -> String {
    if account.email_verified_at.is_none() || account.display_name == GUEST_NAME {
        return t("mail-thanks").to_owned();
    }
    text("mail-thanks-name").with("name", name(&account.display_name)).to_string()
}

fn sums(bill: &Bill) -> Sums {
    let mut sums = Sums { charges: Vec::new(), total: money(&bill.total), rates: Vec::new() };
    if let Some(discount) = &bill.discount {
        let label = text("bill-discount").with("code", discount.code.as_str()).to_string();
        let value = if discount.free_shipping {
            t("discount-free-shipping").to_owned()
        } else {
            format!("−{}", money(&discount.amount))
        };
        sums.charges.push((label, value));
    }
    sums.charges.extend(bill.shipping.as_ref().map(|postage| row(t("mail-receipt-postage"), money(postage))));

    for rate in &bill.taxes {
        sums.rates.push(net_row(rate));
        if bill.tax_added {
            sums.charges.extend(tax_row("order-added-tax", rate));
        } else {
            sums.rates.extend(tax_row("receipt-tax-rate", rate));
        }
    }

    if !sums.charges.is_empty() {
        sums.charges.insert(0, row(t("mail-receipt-subtotal"), money(&bill.subtotal)));
    }
    sums
}

pub(super) fn net_row(rate: &TaxAtRate) -> (String, String) {
    (text("mail-receipt-net").with("rate", decimal(&rate.percent)).to_string(), money(&rate.net))
}

pub(super) fn tax_row(label: &'static str, rate: &TaxAtRate) -> Option<(String, String)> {
    rate.is_taxed().then(|| (text(label).with("rate", decimal(&rate.percent)).to_string(), money(&rate.tax)))
}

/// The seller and the number of a receipt.
pub(super) fn fine_print(receipt: &Receipt) -> Vec<(String, String)> {
    let seller: Vec<String> = receipt.seller.lines().map(single_line).collect();
    let number = match (&receipt.number, &receipt.date) {
        (Some(number), Some(day)) => dated(number, day),
        _ => receipt.order_id.clone(),
    };
    vec![row(t("mail-receipt-seller"), seller.join(", ")), row(t("mail-receipt-number"), number)]
}

/// `R-12, 14 March 2027`
pub(super) fn dated(number: &str, day: &str) -> String {
    format!("{number}, {}", parse_day(day).map(date).unwrap_or_default())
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
