use std::collections::BTreeMap;

use super::steps::{self, Sender, StepKind};
use super::{
    NewParcel, PARCELS_MAX, Rejection, Reply, SHIPMENTS_MAX, Ship, ShipResult, Shipment, TRACKING_MAX, corrections,
    label_rows, shipment_ids, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::{self, LINES_MAX, LineUnits, Order, Status};
use crate::values::length;
use crate::{AccountId, ApiKeyId, ApplyError, Entry, FatalError, Feature, View};

/// Records parcels that were sent. Each has its own result, and the same parcel is recorded once, so that a list can be
/// imported again. A new link replaces the recorded one.
///
/// Rejects: `BadField`. Emits `orders::Shipped` for each recorded parcel.
pub(super) fn ship(tx: &mut Tx, entry: &Entry, command: Ship, api_key: Option<ApiKeyId>) -> Result<Reply, ApplyError> {
    let Ship { creator_id, parcels } = command;
    ensure((1..=PARCELS_MAX).contains(&parcels.len()), Rejection::BadField)?;
    for parcel in &parcels {
        ensure(is_well_formed(tx, parcel)?, Rejection::BadField)?;
        // Older programs do not know the field.
        let has_bad_count = parcel.lines.as_ref().is_some_and(|lines| !(1..=LINES_MAX).contains(&lines.len()));
        ensure(!has_bad_count || !Feature::ShipmentLines.is_active(tx)?, Rejection::BadField)?;
    }
    // No rejections from here on.
    let results: Result<_, FatalError> =
        parcels.into_iter().map(|parcel| record(tx, entry, Sender { creator_id, api_key }, parcel)).collect();
    Ok(Reply::Shipped(results?))
}

/// Texts that are neither empty nor too long.
pub(super) fn is_well_formed(view: &dyn View, parcel: &NewParcel) -> Result<bool, FatalError> {
    let texts = || [Some(&parcel.carrier), parcel.number.as_ref(), parcel.link.as_ref()].into_iter().flatten();
    Ok(!texts().any(|text| text.is_empty()) && length::each_at_most(view, TRACKING_MAX, texts().map(String::as_str))?)
}

fn record(tx: &mut Tx, entry: &Entry, sender: Sender, mut parcel: NewParcel) -> Result<ShipResult, FatalError> {
    let Some(mut order) = orders::get(tx, parcel.order_id)? else { return Ok(ShipResult::NotFound) };
    if drops::get_cached(tx, order.drop_id)?.is_none_or(|drop| drop.creator_id != sender.creator_id) {
        return Ok(ShipResult::NotFound);
    }
    let has_lines = Feature::ShipmentLines.is_active(tx)?;
    if !has_lines {
        parcel.lines = None;
        parcel.after = None;
    }
    let mut shipments = table::shipments(tx, order.id)?;
    match judge(tx, &order, &mut shipments, &parcel)? {
        Verdict::Nothing(result) => return Ok(result),
        Verdict::NewLink(known) => {
            known.link = parcel.link;
            tx.sale_changed(order.id);
            table::put_shipments(tx, order.id, shipments);
            return Ok(ShipResult::Known);
        }
        Verdict::NewShipment => {}
    }

    let id = shipment_ids(&corrections(tx, order.id)?).nth(shipments.len()).expect("ids do not end");
    steps::record(tx, entry, sender, order.id, StepKind::Shipped(id))?;

    let NewParcel { carrier, number, link, lines, .. } = parcel;
    let lines = has_lines.then(|| lines.unwrap_or_else(|| order.lines_to_deliver()));
    order.add_delivered(lines.as_deref().unwrap_or_default());
    shipments.push(Shipment { carrier, number, link, sent_at: entry.now, lines, kept_lines: None });
    table::put_shipments(tx, order.id, shipments);
    orders::mark_shipped(tx, entry, order);
    Ok(ShipResult::Recorded)
}

/// What a parcel changes.
enum Verdict<'a> {
    Nothing(ShipResult),
    NewLink(&'a mut Shipment),
    NewShipment,
}

fn judge<'a>(
    view: &dyn View,
    order: &Order,
    shipments: &'a mut [Shipment],
    parcel: &NewParcel,
) -> Result<Verdict<'a>, FatalError> {
    if let Some(row) = parcel.row
        && Feature::Parcels.is_active(view)?
        && label_rows::is_outdated(parcel, row, order, shipments, &corrections(view, order.id)?)
    {
        return Ok(Verdict::Nothing(ShipResult::Outdated));
    }

    let refused = refusal(order, shipments, parcel);
    let Some(known) = find_known(shipments, order, parcel) else {
        return Ok(refused.map_or(Verdict::NewShipment, Verdict::Nothing));
    };
    if !has_same_lines(known, parcel) {
        return Ok(Verdict::Nothing(ShipResult::NumberTaken));
    }
    if parcel.link.is_some() && known.link != parcel.link {
        return Ok(Verdict::NewLink(known));
    }
    Ok(Verdict::Nothing(ShipResult::Known))
}

/// What [`Ship`] would make of a parcel now. A new link counts as recorded, since there is something to import.
pub fn preview_parcel(view: &dyn View, creator: AccountId, parcel: &NewParcel) -> Result<ShipResult, FatalError> {
    let Some(order) = orders::get(view, parcel.order_id)? else { return Ok(ShipResult::NotFound) };
    if drops::get(view, order.drop_id)?.is_none_or(|drop| drop.creator_id != creator) {
        return Ok(ShipResult::NotFound);
    }

    let mut shipments = table::shipments(view, order.id)?;
    Ok(match judge(view, &order, &mut shipments, parcel)? {
        Verdict::Nothing(result) => result,
        Verdict::NewLink(_) | Verdict::NewShipment => ShipResult::Recorded,
    })
}

/// The recorded shipment that a parcel repeats. A tracking number identifies it. An order can have several shipments by one
/// carrier without a number, so these are told apart by their units, and by `after`.
fn find_known<'a>(shipments: &'a mut [Shipment], order: &Order, parcel: &NewParcel) -> Option<&'a mut Shipment> {
    let is_same = |sent: &Shipment| sent.carrier == parcel.carrier && sent.number == parcel.number;
    if parcel.number.is_some() {
        return shipments.iter_mut().find(|sent| is_same(sent));
    }
    // If the rest had been recorded, nothing would be left.
    if parcel.lines.is_none() && order.units_to_deliver() > 0 {
        return None;
    }
    let earlier = parcel.after.unwrap_or_default() as usize;
    shipments.iter_mut().skip(earlier).find(|sent| is_same(sent) && has_same_lines(sent, parcel))
}

/// A parcel that names no lines matches any.
fn has_same_lines(sent: &Shipment, parcel: &NewParcel) -> bool {
    let (Some(sent), Some(named)) = (&sent.lines, &parcel.lines) else { return true };
    sent.len() == named.len() && sent.iter().all(|line| named.contains(line))
}

fn refusal(order: &Order, shipments: &[Shipment], parcel: &NewParcel) -> Option<ShipResult> {
    if order.shipping.is_none() {
        Some(ShipResult::NeedsNoParcel)
    } else if order.status != Status::Confirmed || !order.is_shipped() && !order.awaits_parcel() {
        Some(ShipResult::WrongStatus)
    } else if shipments.len() >= SHIPMENTS_MAX {
        Some(ShipResult::TooMany)
    } else if let Some(lines) = &parcel.lines {
        refusal_of_lines(order, lines, shipments.len())
    } else {
        None
    }
}

fn refusal_of_lines(order: &Order, lines: &[LineUnits], earlier_shipments: usize) -> Option<ShipResult> {
    let mut unnamed: BTreeMap<&str, u32> = order.lines().map(|line| (line.sku, line.units_to_deliver())).collect();
    for named in lines {
        if !unnamed.remove(named.sku.as_str()).is_some_and(|open| (1..=open).contains(&named.units)) {
            return Some(ShipResult::BadLines);
        }
    }
    // The last shipment that an order can have must take the rest, which could not be shipped otherwise.
    let leaves_units = lines.iter().map(|named| named.units).sum::<u32>() < order.units_to_deliver();
    (leaves_units && earlier_shipments + 1 == SHIPMENTS_MAX).then_some(ShipResult::TooMany)
}

#[cfg(test)]
mod tests;
