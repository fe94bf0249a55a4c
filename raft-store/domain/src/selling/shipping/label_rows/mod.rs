//! Recognises rows of old label files, which would ship an exchange that nobody has packed, or undo a correction.
//!
//! Only a correction can add to what an order has to ship, or change where it goes. So the number of its corrections names
//! what was to ship when a row was exported. A row without it is compared with all that was ever recorded for the order.

use super::{Correction, CorrectionKind, LabelRow, NewParcel, Shipment};
use crate::selling::orders::{Order, Status};

pub(super) fn is_outdated(
    parcel: &NewParcel,
    row: LabelRow,
    order: &Order,
    shipments: &[Shipment],
    corrections: &[Correction],
) -> bool {
    if corrections.is_empty() || order.status != Status::Confirmed {
        return false;
    }

    let has_units_to_ship = order.units_to_deliver() > 0;
    let recorded = shipments.iter().find(|sent| sent.carrier == parcel.carrier && sent.number == parcel.number);
    let was_replaced = corrections.iter().any(|correction| has_replaced(correction, parcel, has_units_to_ship));
    if let Some(recorded) = recorded
        && (parcel.number.is_some() || !has_units_to_ship)
    {
        // The row ships nothing, but its link would replace the recorded one.
        return was_replaced && parcel.link.is_some() && parcel.link != recorded.link;
    }

    if let Some(revision) = row.revision {
        let last_change = corrections.iter().rposition(changes_label);
        if last_change.is_some_and(|index| revision < super::revision(&corrections[..=index])) {
            return true;
        }
        // Had the row been imported before, nothing would be left.
        if has_units_to_ship {
            return false;
        }
    }
    let is_followed_by_more = |sent: &Shipment| corrections.iter().any(|it| it.at >= sent.sent_at && adds_units(it));
    was_replaced || shipments.iter().any(|sent| is_same_label(sent, parcel) && is_followed_by_more(sent))
}

fn adds_units(correction: &Correction) -> bool {
    matches!(correction.kind, CorrectionKind::Swap { .. } | CorrectionKind::Undone { .. })
}

fn changes_label(correction: &Correction) -> bool {
    adds_units(correction) || matches!(correction.kind, CorrectionKind::Address | CorrectionKind::ByBuyer { .. })
}

/// Whether a correction has changed or removed the shipment that this parcel would record again.
fn has_replaced(correction: &Correction, parcel: &NewParcel, has_units_to_ship: bool) -> bool {
    match &correction.kind {
        CorrectionKind::Shipment { former: Some(shipment), .. } | CorrectionKind::Undone { shipment, .. } => {
            is_same_label(shipment, parcel)
        }
        // Earlier state versions did not keep the wrong number, so any further one may be it.
        CorrectionKind::Shipment { former: None, .. } => !has_units_to_ship,
        CorrectionKind::Address
        | CorrectionKind::ByBuyer { .. }
        | CorrectionKind::Swap { .. }
        | CorrectionKind::Rates => false,
    }
}

/// Ignores case, spaces and leading zeros, which change when a spreadsheet saves a file again.
fn is_same_label(sent: &Shipment, parcel: &NewParcel) -> bool {
    let plain = |text: &str| text.replace(' ', "").trim_start_matches('0').to_ascii_lowercase();
    match (&sent.number, &parcel.number) {
        (Some(one), Some(other)) => plain(one) == plain(other),
        (None, None) => plain(&sent.carrier) == plain(&parcel.carrier),
        _ => false,
    }
}

#[cfg(test)]
mod tests;
