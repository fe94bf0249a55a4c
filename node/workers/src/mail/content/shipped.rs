//! The mail to a buyer whose order was shipped.

use livedrop_domain::orders::{Order, Status};
use livedrop_domain::shipping::{self, Shipment};
use livedrop_proto::input::single_line;
use livedrop_schema::order_json::{named_lines, tracking_link};
use livedrop_texts::{t, text};

use super::order_mails::{OrderMail, row};
use super::{MailContent, Occasion, Written, line_label, name};

pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let view = occasion.view;
    let shipments = shipping::shipments(view, order.id)?;
    if order.status != Status::Confirmed || shipments.is_empty() {
        return Ok(None);
    }
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let mut rows: Vec<_> = shipments.iter().map(shipment_row).collect();
    // The subject names a single line.
    if order.has_several_lines() {
        let lines = named_lines(view, order, &about.drop)?;
        let sent = lines.iter().filter(|line| line.units_left() > 0);
        rows.extend(sent.map(|line| row(t("withdrawal-item"), line_label(line.units_left(), line))));
    }
    Ok(Some(MailContent {
        links: tracking_links(order, &shipments),
        ..about.content("mail-shipped-subject", vec![t("mail-shipped-text").to_owned()], rows)
    }))
}

pub(super) fn shipment_row(sent: &Shipment) -> (String, String) {
    row(&sent.carrier, sent.number.clone().unwrap_or_else(|| t("mail-shipped-no-number").to_owned()))
}

pub(super) fn tracking_links(order: &Order, shipments: &[Shipment]) -> Vec<(String, String)> {
    let link = |sent: &Shipment| {
        let label = text("mail-shipped-track").with("carrier", name(&sent.carrier));
        Some((label.to_string(), single_line(&tracking_link(order, sent)?)))
    };
    shipments.iter().filter_map(link).collect()
}
