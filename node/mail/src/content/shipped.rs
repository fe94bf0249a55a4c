//! The mail to a buyer whose order, or a part of it, was shipped.

use livedrop_domain::selling::orders::{Order, Status};
use livedrop_domain::selling::shipping::{self, Shipment};
use livedrop_proto::input::single_line;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_serializers::order_json::{named_lines, shipment_lines, tracking_link};
use livedrop_translations::{t, text};

use super::order_mails::{OrderMail, row};
use super::{Head, Layout, MailContent, Occasion, Written, line_label, name};

pub(super) fn content(occasion: &Occasion, order: &Order) -> Written {
    let view = occasion.view;
    let shipments = shipping::shipments(view, order.id)?;
    if order.status != Status::Confirmed || shipments.is_empty() {
        return Ok(None);
    }
    let Some(about) = OrderMail::read(view, order)? else { return Ok(None) };
    let lines = named_lines(view, order, &about.drop)?;
    let mut rows = parcel_rows(order, &lines, &shipments);
    let is_in_parts = rows.len() > shipments.len();
    // The subject names a single line.
    if order.has_several_lines() && !is_in_parts {
        let sent = lines.iter().filter(|line| line.units_left() > 0 && !line.no_shipping);
        rows.extend(sent.map(|line| row(t("withdrawal-item"), line_label(line.units_left(), line))));
    }
    let (subject, paragraph) = if order.awaits_parcel() {
        ("mail-partly-shipped-subject", "mail-partly-shipped-text")
    } else if shipments.len() > 1 && is_in_parts {
        ("mail-shipped-subject", "mail-rest-shipped-text")
    } else {
        ("mail-shipped-subject", "mail-shipped-text")
    };

    let content = about.content(subject, Vec::new(), rows);
    let head = Head {
        lead: Some(t(paragraph).to_owned()),
        in_words: vec![t(paragraph).to_owned()],
        ..Head::of_subject(Layout::Confirmation, &content.subject)
    };
    Ok(Some(MailContent {
        head: Some(head),
        // The photos of the whole order would promise more than a part of it has.
        thumbnails: if is_in_parts { Vec::new() } else { about.thumbnails(view)? },
        links: tracking_links(order, &shipments),
        ..content
    }))
}

/// A row for each shipment. If the order is shipped in parts, its units follow each, and those still to ship come last.
pub(super) fn parcel_rows(order: &Order, lines: &[OrderLine], shipments: &[Shipment]) -> Vec<(String, String)> {
    let mut rows = Vec::new();
    for (position, contents) in shipment_lines(order, shipments).into_iter().enumerate() {
        let number = shipments[position].number.clone().unwrap_or_else(|| t("mail-shipped-no-number").to_owned());
        rows.push(row(&carrier_label(shipments, position), number));
        for named in contents {
            let line = lines.iter().find(|line| line.sku == named.sku);
            rows.extend(line.map(|line| row(t("mail-shipped-in-parcel"), line_label(named.units, line))));
        }
    }
    if !shipments.is_empty() {
        let rest = lines.iter().filter(|line| line.units_to_deliver() > 0);
        rows.extend(rest.map(|line| row(t("mail-shipped-follows"), line_label(line.units_to_deliver(), line))));
    }
    rows
}

/// The last of several shipments is marked, so that a replacement can be told from the parcel that was lost.
fn carrier_label(shipments: &[Shipment], position: usize) -> String {
    let carrier = &shipments[position].carrier;
    if position > 0 && position + 1 == shipments.len() {
        text("mail-shipped-latest").with("carrier", name(carrier)).to_string()
    } else {
        carrier.clone()
    }
}

pub(super) fn tracking_links(order: &Order, shipments: &[Shipment]) -> Vec<(String, String)> {
    let link = |position: usize| {
        let label = text("mail-shipped-track").with("carrier", name(&carrier_label(shipments, position)));
        Some((label.to_string(), single_line(&tracking_link(order, &shipments[position])?)))
    };
    (0..shipments.len()).filter_map(link).collect()
}
