//! The mails to a buyer whose seller has corrected a shipment or the address.

use livedrop_domain::messaging::Kind;
use livedrop_domain::orders::{Order, Status};
use livedrop_domain::{FatalError, View, drops, shipping};
use livedrop_proto::input::single_line;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_schema::order_json::{order_name, tracking_link};
use livedrop_schema::seller_contact::seller_email;
use livedrop_texts::{t, text};

use super::{MailContent, name};

pub(super) fn is_correction(kind: Kind) -> bool {
    matches!(kind, Kind::ShipmentChanged | Kind::AddressCorrected)
}

/// Says how the order stands now, which may be several corrections later.
pub(super) fn content(view: &dyn View, kind: Kind, order: &Order) -> Result<Option<MailContent>, FatalError> {
    let drop = drops::get(view, order.drop_id)?.filter(|_| order.status == Status::Confirmed);
    let Some(drop) = drop else { return Ok(None) };
    let (subject, paragraph) = match kind {
        Kind::AddressCorrected => ("mail-address-corrected-subject", "mail-address-corrected-text"),
        _ if order.is_shipped() => ("mail-shipment-corrected-subject", "mail-shipment-corrected-text"),
        _ => ("mail-shipment-undone-subject", "mail-shipment-undone-text"),
    };
    let mut rows = vec![(t("mail-correction-order").to_owned(), order_reference(&order.id.to_string()))];
    let mut links = Vec::new();
    if kind == Kind::ShipmentChanged {
        for sent in shipping::shipments(view, order.id)? {
            let label = text("mail-shipped-track").with("carrier", name(&sent.carrier)).to_string();
            links.extend(tracking_link(order, &sent).map(|link| (label, single_line(&link))));
            rows.push((sent.carrier, sent.number.unwrap_or_else(|| t("mail-shipped-no-number").to_owned())));
        }
    }
    Ok(Some(MailContent {
        subject: text(subject).with("product", name(&order_name(view, order, &drop)?)).to_string(),
        paragraphs: vec![t(paragraph).to_owned()],
        rows,
        links,
        button: Some((t("mail-order-button"), format!("/orders/{}", order.id))),
        reason: t("mail-correction-reason").to_owned(),
        reply_to: seller_email(view, &drop)?,
        ..MailContent::default()
    }))
}
