//! Mails to the buyer of an order: offers, receipts, shipments and refunds.

use livedrop_domain::drops::{self, Phase};
use livedrop_domain::messaging::{self, Channel, Kind, Mail};
use livedrop_domain::orders::{LineUnits, Order, Status};
use livedrop_domain::{FatalError, Timestamp, View, payments, shipping};
use livedrop_proto::input::single_line;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_schema::order_json::{message_of, order_name, receipt_shape, tracking_link};
use livedrop_schema::seller_contact::seller_email;
use livedrop_texts::{TimeStyle, decimal, period, t, text};

use super::{MailContent, date, line_label, moment, name, quoted};
use crate::wording::{self, money};

pub fn about_order(
    view: &dyn View,
    mail: &Mail,
    order: &Order,
    now: Timestamp,
) -> Result<Option<MailContent>, FatalError> {
    let kind = mail.kind;
    let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
    let product = name(&order_name(view, order, &drop)?);
    let payment = payments::get(view, order.id)?;
    let refunds = refunds_of(mail, payment.as_ref().map_or(&[], |payment| &payment.refunds));
    let is_by_bank = refunds.iter().any(|refund| refund.is_by_bank());
    let is_paid_outside = refunds.iter().any(|refund| refund.is_paid_outside());
    let refunded_now: u64 = refunds.iter().map(|refund| refund.amount).sum();
    let refunded_lines: Vec<LineUnits> =
        refunds.iter().flat_map(|refund| refund.lines.iter().flatten()).cloned().collect();
    let message = if kind == Kind::Receipt { message_of(view, order, payment.as_ref())? } else { None };
    let paid = match payment {
        Some(payment) => Some((receipt_shape(view, order, &payment)?, payment.started_at)),
        None => None,
    };
    let row = |label: &str, value: String| (label.to_owned(), value);
    let (reference, mut links) = (order_reference(&order.id.to_string()), Vec::new());
    let (subject, paragraphs, mut rows) = match (kind, paid) {
        (Kind::WaitlistOffer, _) if order.status == Status::Reserved && order.held_until() > now => {
            let until = moment(order.held_until(), &drop);
            let held = text("mail-offer-text").with("count", order.units()).with("product", &product);
            let paragraphs = vec![held.with("time", until).to_string(), t("mail-offer-next").to_owned()];
            ("mail-offer-subject", paragraphs, vec![])
        }
        (Kind::Receipt, Some((receipt, paid_at))) if order.status == Status::Confirmed => {
            let lines = receipt.lines.iter().map(|line| (line_label(line.quantity, line), money(&line.amount())));
            let mut rows: Vec<_> = lines.collect();
            rows.extend(receipt.postage.map(|postage| row(t("mail-receipt-postage"), money(&postage))));
            rows.push(row(t("mail-receipt-total"), money(&receipt.amount)));
            if let (Some(tax), Some(rate)) = (receipt.tax, receipt.tax_percent) {
                let label = text("mail-receipt-tax").with("percent", decimal(&rate));
                rows.push((label.to_string(), money(&tax)));
            }
            let seller = receipt.seller.lines().collect::<Vec<_>>().join(", ");
            // The day decides about the tax year, so it is that of the seller.
            let day = wording::moment(paid_at, &drop, TimeStyle::Date);
            let mut paragraphs = vec![text("mail-receipt-text").with("date", day).to_string()];
            let channels = messaging::channels(view, order.buyer_id)?;
            if order.awaits_parcel() && channels.wants(Channel::Mail, Kind::Shipped) {
                paragraphs.push(t("mail-receipt-parcel").to_owned());
            }
            let ships_by = drop.terms.as_ref().and_then(|terms| terms.ships_by).filter(|_| order.awaits_parcel());
            rows.extend(ships_by.map(|day| row(t("mail-receipt-ships-by"), date(day))));
            if let Some(first) = order.ships_with() {
                rows.push(row(t("mail-receipt-joins"), order_reference(&first.to_string())));
            }
            if let Some((slot, pickup)) = order.slot().zip(drop.pickup()) {
                let (zone, zone_name) = livedrop_schema::format::time_zone(&drop);
                let when = period(&wording::instant(slot.starts_at).to_zoned(zone), wording::instant(slot.ends_at));
                rows.push(row(t("pickup-title"), format!("{when} ({zone_name})")));
                rows.push(row(t("pickup-place"), single_line(&pickup.place)));
            }
            if let Some(message) = message {
                paragraphs.push(t("mail-receipt-message").to_owned());
                paragraphs.extend(quoted(&message));
            }
            rows.extend([row(t("mail-receipt-seller"), seller), row(t("mail-receipt-number"), receipt.order_id)]);
            ("mail-receipt-subject", paragraphs, rows)
        }
        (Kind::Shipped, paid) if order.status == Status::Confirmed => {
            let shipments = shipping::shipments(view, order.id)?;
            if shipments.is_empty() {
                return Ok(None);
            }
            links.extend(shipments.iter().filter_map(|sent| {
                let label = text("mail-shipped-track").with("carrier", name(&sent.carrier));
                Some((label.to_string(), single_line(&tracking_link(order, sent)?)))
            }));
            let no_number = || t("mail-shipped-no-number").to_owned();
            let rows = shipments.into_iter().map(|sent| (sent.carrier, sent.number.unwrap_or_else(no_number)));
            // The subject names a single line.
            let lines =
                paid.filter(|_| order.has_several_lines()).map(|(receipt, _)| receipt.lines).unwrap_or_default();
            let lines = lines.iter().filter(|line| line.units_left() > 0);
            let items = lines.map(|line| row(t("withdrawal-item"), line_label(line.units_left(), line)));
            ("mail-shipped-subject", vec![t("mail-shipped-text").to_owned()], rows.chain(items).collect())
        }
        (Kind::Refunded, Some((receipt, _))) if receipt.refunded.amount > 0 => {
            let item = |named: &LineUnits| {
                let line = receipt.lines.iter().find(|line| line.sku == named.sku)?;
                Some(row(t("withdrawal-item"), line_label(named.units, line)))
            };
            let mut rows: Vec<_> = refunded_lines.iter().filter_map(item).collect();
            rows.push(row(t("mail-refund-paid"), money(&receipt.amount)));
            if (1..receipt.refunded.amount).contains(&refunded_now) {
                let this_refund = Money { amount: refunded_now, currency: receipt.refunded.currency.clone() };
                rows.push(row(t("mail-refund-now"), money(&this_refund)));
                rows.push(row(t("mail-refund-total"), money(&receipt.refunded)));
            } else {
                rows.push(row(t("mail-refund-refunded"), money(&receipt.refunded)));
            }
            let by_shop = if is_paid_outside { "order-refunded-outside" } else { "mail-refund-text" };
            let text = t(if is_by_bank { "mail-refund-by-bank" } else { by_shop }).to_owned();
            if drop.phase == Phase::Cancelled && order.status == Status::Refunded && !is_by_bank {
                ("mail-cancelled-subject", vec![t("mail-cancelled-drop").to_owned(), text], rows)
            } else {
                ("mail-refund-subject", vec![text], rows)
            }
        }
        // A free order.
        (Kind::Refunded, Some((receipt, _))) if receipt.amount.amount == 0 && order.status == Status::Refunded => {
            ("mail-cancelled-subject", vec![t("mail-cancelled-text").to_owned()], vec![])
        }
        _ => return Ok(None),
    };
    if !rows.is_empty() {
        rows.insert(0, row(t("mail-receipt-order"), reference.clone()));
    }
    let [button, reason] = match kind {
        Kind::WaitlistOffer => ["mail-offer-button", "mail-offer-reason"],
        _ => ["mail-order-button", "mail-order-reason"],
    }
    .map(t);
    Ok(Some(MailContent {
        subject: text(subject).with("product", product).with("reference", reference).to_string(),
        links,
        paragraphs,
        rows,
        button: Some((button, format!("/orders/{}", order.id))),
        reason: reason.to_owned(),
        is_optional: true,
        reply_to: seller_email(view, &drop)?,
        has_terms: kind == Kind::Receipt,
        ..MailContent::default()
    }))
}

/// The refunds that a mail is about: those of its event, whose time is in its id.
fn refunds_of<'a>(mail: &Mail, refunds: &'a [payments::Refund]) -> Vec<&'a payments::Refund> {
    let event_at = Timestamp((u128::from_be_bytes(mail.id.bytes()) >> 80) as u64);
    let times = || refunds.iter().filter_map(|refund| refund.done_at);
    let done_at = times().filter(|at| *at <= event_at).max().or_else(|| times().max());
    refunds.iter().filter(|refund| done_at.is_some() && refund.done_at == done_at).collect()
}
