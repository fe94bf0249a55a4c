//! The mail to a buyer whose order ships later than promised.

use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::Order;
use livedrop_proto::input::format_day;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_serializers::format;
use livedrop_serializers::order_json::order_name;
use livedrop_serializers::seller_contact::seller_email;
use livedrop_translations::{t, text};

use super::{MailContent, Occasion, Written, date, name, quoted};
use crate::delays;

/// Names the latest promise. `None` if the order was delivered or refunded meanwhile.
pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let view = occasion.view;
    if !delays::is_waiting(order) {
        return Ok(None);
    }
    let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
    let delay = drop.terms.as_ref().and_then(|terms| terms.ships_by.zip(terms.delay_reason.as_ref()));
    let Some((ships_by, reason)) = delay else { return Ok(None) };

    let (subject, news) = if order.awaits_pickup() {
        (text("mail-delay-pickup-subject"), text("mail-delay-pickup-text"))
    } else if order.is_shipped() {
        (text("mail-delay-subject"), text("mail-delay-rest-text"))
    } else {
        (text("mail-delay-subject"), text("mail-delay-text"))
    };
    let mut paragraphs = vec![news.with("date", date(ships_by)).to_string()];
    // The shop does not lend its name to what a seller writes about a drop that is taken down.
    if !drops::is_taken_down(view, &drop)? {
        paragraphs.extend(quoted(reason));
    }
    let (_, zone) = format::time_zone(&drop);
    if order.slot().is_some_and(|slot| format::slot(slot).is_too_early_for(&format_day(ships_by), &zone)) {
        paragraphs.push(t("mail-delay-pickup-early").to_owned());
    }

    let reply_to = seller_email(view, &drop)?;
    paragraphs.push(if reply_to.is_some() { t("mail-delay-next") } else { t("mail-delay-withdraw") }.to_owned());
    let (product, reference) = (name(&order_name(view, order, &drop)?), order_reference(&order.id.to_string()));
    Ok(Some(MailContent {
        subject: subject.with("product", product).with("reference", reference).to_string(),
        paragraphs,
        button: Some((t("mail-order-button"), format!("/orders/{}", order.id))),
        reason: t("mail-correction-reason").to_owned(),
        reply_to,
        ..MailContent::default()
    }))
}
