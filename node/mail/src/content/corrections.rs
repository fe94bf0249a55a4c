//! The mails to a buyer whose seller has corrected a shipment or the address, or swapped an item. They say how the order
//! stands now, which may be several corrections later.

use livedrop_domain::View;
use livedrop_domain::selling::orders::{Order, Status};
use livedrop_domain::selling::{drops, shipping};
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_serializers::order_json::{named_lines, order_name};
use livedrop_serializers::seller_contact::seller_email;
use livedrop_serializers::swaps::named_swaps;
use livedrop_translations::{t, text};

use super::shipped::{parcel_rows, tracking_links};
use super::{MailContent, Occasion, Written, name};

pub(super) fn address(occasion: &Occasion, order: &Order) -> Written {
    correction(occasion.view, order, "mail-address-corrected-subject", "mail-address-corrected-text")
}

pub(super) fn swap(occasion: &Occasion, order: &Order) -> Written {
    let view = occasion.view;
    let content = correction(view, order, "mail-swapped-subject", "mail-swapped-text")?;
    let Some((mut content, drop)) = content.zip(drops::get(view, order.drop_id)?) else { return Ok(None) };
    for swap in named_swaps(view, order, &drop, &shipping::corrections(view, order.id)?)? {
        let words = if swap.sku == swap.new_sku { "swap-replaced" } else { "swap-made" };
        let items = text(words).with("count", swap.units).with("old", name(&swap.name));
        content.rows.push((t("swap-event").to_owned(), items.with("new", name(&swap.new_name)).to_string()));
    }
    Ok(Some(content))
}

pub(super) fn shipment(occasion: &Occasion, order: &Order) -> Written {
    let view = occasion.view;
    let content = if order.is_shipped() {
        correction(view, order, "mail-shipment-corrected-subject", "mail-shipment-corrected-text")?
    } else {
        correction(view, order, "mail-shipment-undone-subject", "mail-shipment-undone-text")?
    };
    let Some(mut content) = content else { return Ok(None) };
    let shipments = shipping::shipments(view, order.id)?;
    let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
    content.rows.extend(parcel_rows(order, &named_lines(view, order, &drop)?, &shipments));
    content.links = tracking_links(order, &shipments);
    Ok(Some(content))
}

/// `subject` and `paragraph` are the ids of texts.
fn correction(view: &dyn View, order: &Order, subject: &'static str, paragraph: &'static str) -> Written {
    let drop = drops::get(view, order.drop_id)?.filter(|_| order.status == Status::Confirmed);
    let Some(drop) = drop else { return Ok(None) };
    Ok(Some(MailContent {
        subject: text(subject).with("product", name(&order_name(view, order, &drop)?)).to_string(),
        paragraphs: vec![t(paragraph).to_owned()],
        rows: vec![(t("mail-correction-order").to_owned(), order_reference(&order.id.to_string()))],
        button: Some((t("mail-order-button"), format!("/orders/{}", order.id))),
        reason: t("mail-correction-reason").to_owned(),
        reply_to: seller_email(view, &drop)?,
        ..MailContent::default()
    }))
}
