//! What a seller can put right: a shipment, and the address until the order is shipped.
//!
//! The buyer is told of each correction, so an order can have only a few.

use minicbor::{Decode, Encode};

use super::ship::is_well_formed;
use super::steps::{self, Sender, StepKind};
use super::{
    CorrectAddress, CorrectShipment, NewParcel, Rejection, Reply, SEALED_MAX, Shipment, StoredAddress, UndoShipment,
    closed_buyers, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::{self, Event, Order, Status};
use crate::storage::{keys, rows};
use crate::{AccountId, ApiKeyId, ApplyError, Entry, FatalError, Feature, OrderId, Timestamp, View};

/// The maximum number of corrections of an order.
pub const CORRECTIONS_MAX: usize = 10;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Correction {
    #[n(0)]
    pub at: Timestamp,
    #[n(1)]
    pub kind: CorrectionKind,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum CorrectionKind {
    #[n(0)]
    Shipment {
        #[n(0)]
        id: u32,
        /// The shipment as it was.
        #[n(1)]
        former: Option<Shipment>,
    },
    #[n(1)]
    Undone {
        #[n(0)]
        id: u32,
        #[n(1)]
        shipment: Shipment,
    },
    #[n(2)]
    Address,
    #[n(6)]
    Swap {
        #[n(0)]
        sku: String,
        #[n(1)]
        new_sku: String,
        #[n(2)]
        units: u32,
    },
    /// The buyer has changed the address or the note of the paid order, so many times in a row. This uses up none of the
    /// seller's corrections.
    #[n(7)]
    ByBuyer {
        #[n(0)]
        times: u32,
    },
    /// The order has got the corrected rates of its drop.
    #[n(8)]
    Rates,
}

/// How often an order was changed after its payment.
pub fn revision(corrections: &[Correction]) -> u32 {
    let times = |correction: &Correction| match correction.kind {
        CorrectionKind::ByBuyer { times } => times,
        // Labels and packing slips stay valid.
        CorrectionKind::Rates => 0,
        _ => 1,
    };
    corrections.iter().map(times).fold(0, u32::saturating_add)
}

/// How many more corrections the seller can make.
pub fn corrections_left(corrections: &[Correction]) -> usize {
    let by_seller = corrections.iter().filter(|it| !matches!(it.kind, CorrectionKind::ByBuyer { .. }));
    CORRECTIONS_MAX.saturating_sub(by_seller.count())
}

/// Changes in a row share one entry, so that a buyer cannot make the list grow.
pub(super) fn record_by_buyer(tx: &mut Tx, entry: &Entry, order: OrderId) -> Result<(), FatalError> {
    let mut all = corrections(tx, order)?;
    if let Some(Correction { at, kind: CorrectionKind::ByBuyer { times } }) = all.last_mut() {
        *at = entry.now;
        *times = times.saturating_add(1);
    } else {
        all.push(Correction { at: entry.now, kind: CorrectionKind::ByBuyer { times: 1 } });
    }
    tx.put(corrections_key(order), &all);
    Ok(())
}

fn corrections_key(order: OrderId) -> [u8; 17] {
    keys::of_id(keys::SHIPPING_CORRECTIONS, order.bytes())
}

/// The corrections of an order, oldest first.
pub fn corrections(view: &dyn View, order: OrderId) -> Result<Vec<Correction>, FatalError> {
    Ok(rows::read_row(view, &corrections_key(order), "the corrections of an order")?.unwrap_or_default())
}

/// The ids of an order's shipments, in their order. Undone ones keep theirs, so a repeated request never affects another.
pub fn shipment_ids(corrections: &[Correction]) -> impl Iterator<Item = u32> {
    (1..).filter(move |id| !was_undone(corrections, *id))
}

fn was_undone(corrections: &[Correction], shipment: u32) -> bool {
    corrections.iter().any(|it| matches!(it.kind, CorrectionKind::Undone { id, .. } if id == shipment))
}

/// Replaces carrier, number and link of a shipment. The same ones change nothing.
///
/// Rejects, in this order: `NotFound`, `ShipmentNotFound`, `BadField`, `WrongStatus`, `DuplicateShipment`,
/// `TooManyCorrections`. Emits `ShipmentCorrected`.
pub(super) fn correct_shipment(
    tx: &mut Tx,
    entry: &Entry,
    command: CorrectShipment,
    api_key: Option<ApiKeyId>,
) -> Result<Reply, ApplyError> {
    let CorrectShipment { creator_id, shipment_id, parcel } = command;
    let order = own_order(tx, creator_id, parcel.order_id)?;
    let (earlier, mut shipments) = (corrections(tx, order.id)?, table::shipments(tx, order.id)?);
    let at = position(&earlier, &shipments, shipment_id)?;
    ensure(is_well_formed(tx, &parcel)?, Rejection::BadField)?;
    let NewParcel { carrier, number, link, .. } = parcel;
    let corrected = Shipment { carrier, number, link, ..shipments[at].clone() };
    let former = shipments.remove(at);
    if former == corrected {
        return Ok(Reply::Corrected);
    }
    ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
    let is_same = |other: &Shipment| other.carrier == corrected.carrier && other.number == corrected.number;
    let differs_by_units = corrected.number.is_none() && corrected.lines.is_some();
    ensure(differs_by_units || !shipments.iter().any(is_same), Rejection::DuplicateShipment)?;
    let former = tx.has(Feature::Parcels).then_some(former);
    record(tx, entry, order.id, earlier, CorrectionKind::Shipment { id: shipment_id, former })?;
    // No rejections from here on.
    steps::record(tx, entry, Sender { creator_id, api_key }, order.id, StepKind::ShipmentCorrected(shipment_id))?;
    shipments.insert(at, corrected);
    table::put_shipments(tx, order.id, shipments);
    orders::record_correction(tx, entry, order, Event::ShipmentCorrected);
    Ok(Reply::Corrected)
}

/// Removes a shipment, whose units are to be shipped again. If the next shipment is only a further tracking number, that one
/// takes them over. Undoing it again changes nothing.
///
/// Rejects, in this order: `NotFound`, `ShipmentNotFound`, `WrongStatus` (also if all units were refunded),
/// `TooManyCorrections`. Emits `ShipmentUndone`.
pub(super) fn undo_shipment(
    tx: &mut Tx,
    entry: &Entry,
    command: UndoShipment,
    api_key: Option<ApiKeyId>,
) -> Result<Reply, ApplyError> {
    let UndoShipment { creator_id, order_id, shipment_id } = command;
    let mut order = own_order(tx, creator_id, order_id)?;
    let (earlier, mut shipments) = (corrections(tx, order_id)?, table::shipments(tx, order_id)?);
    if was_undone(&earlier, shipment_id) {
        return Ok(Reply::Corrected);
    }
    let at = position(&earlier, &shipments, shipment_id)?;
    let shipment = shipments.remove(at);
    ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
    ensure(order.units_left() > 0, Rejection::WrongStatus { status: Status::Refunded })?;
    record(tx, entry, order_id, earlier, CorrectionKind::Undone { id: shipment_id, shipment: shipment.clone() })?;
    // No rejections from here on.
    steps::record(tx, entry, Sender { creator_id, api_key }, order_id, StepKind::ShipmentUndone(shipment_id))?;
    closed_buyers::forget_recipient(tx, entry, &order)?;
    match shipments.get_mut(at).filter(|next| next.lines.as_ref().is_some_and(Vec::is_empty)) {
        Some(next) => {
            next.lines = shipment.lines;
            next.kept_lines = shipment.kept_lines;
        }
        None => order.remove_delivered(shipment.delivered_lines()),
    }
    if shipments.is_empty() {
        order.clear_delivered();
    }
    if let Some(shipping) = &mut order.shipping {
        shipping.shipped_at = shipments.first().map(|first| first.sent_at);
    }
    table::put_shipments(tx, order_id, shipments);
    orders::record_correction(tx, entry, order, Event::ShipmentUndone);
    Ok(Reply::Corrected)
}

/// Replaces the address of a paid order that is not shipped in full. The country and the rates stay, since shipping cost
/// and tax were charged for them.
///
/// Rejects, in this order: `NotFound`, `NeedsNoParcel`, `WrongStatus`, `AlreadySent`, `OtherCountry`, `NotServed`,
/// `OtherRates`, `AddressChanged`, `KeyDestroyed`, `BadField`, `TooManyCorrections`. Emits `AddressCorrected`.
pub(super) fn correct_address(tx: &mut Tx, entry: &Entry, command: CorrectAddress) -> Result<Reply, ApplyError> {
    let CorrectAddress { creator_id, order_id, country, address, replaces, region } = command;
    let mut order = own_order(tx, creator_id, order_id)?;
    let shipping = order.shipping.as_deref().ok_or(Rejection::NeedsNoParcel)?;
    let charged = shipping.country.filter(|_| order.status == Status::Confirmed);
    let charged = charged.ok_or(Rejection::WrongStatus { status: order.status })?;
    ensure(!order.is_fully_shipped(), Rejection::AlreadySent)?;
    ensure(country == charged, Rejection::OtherCountry { country: charged })?;
    let drop = drops::get_cached(tx, order.drop_id)?;
    let terms = drop.as_ref().and_then(|drop| drop.terms.as_ref()).ok_or(Rejection::NotServed)?;
    let location = terms.served_location(country, region).ok_or(Rejection::NotServed)?;
    ensure(order.location().is_some_and(|paid_for| terms.charges_alike(paid_for, location)), Rejection::OtherRates)?;
    let before = table::address(tx, &order)?;
    ensure(before.as_ref().map(|stored| &stored.address) == replaces.as_ref(), Rejection::AddressChanged)?;
    ensure(address.day >= table::first_key_day(tx)?, Rejection::KeyDestroyed)?;
    ensure(address.sealed.len() <= SEALED_MAX, Rejection::BadField)?;
    let earlier = corrections(tx, order_id)?;
    record(tx, entry, order_id, earlier, CorrectionKind::Address)?;
    // No rejections from here on.
    table::put_address(tx, &order, before.as_ref(), Some(&StoredAddress { version: entry.index, address }));
    order = orders::with_region(tx, order, location.region)?;
    // The node corrects the other paid orders that wait for this parcel. An unpaid one has the address that its buyer sees.
    orders::move_parcel(tx, entry, &mut order)?;
    orders::record_correction(tx, entry, order, Event::AddressCorrected);
    Ok(Reply::Corrected)
}

/// Rejects: `NotFound`, also for the order of another creator and before state version 4.
pub(super) fn own_order(tx: &mut Tx, creator: AccountId, id: OrderId) -> Result<Order, ApplyError> {
    ensure(Feature::ShipmentCorrections.is_active(tx)?, Rejection::NotFound)?;
    let order = orders::get(tx, id)?.ok_or(Rejection::NotFound)?;
    ensure(drops::get_cached(tx, order.drop_id)?.is_some_and(|drop| drop.creator_id == creator), Rejection::NotFound)?;
    Ok(order)
}

fn position(corrections: &[Correction], shipments: &[Shipment], id: u32) -> Result<usize, Rejection> {
    shipment_ids(corrections).take(shipments.len()).position(|other| other == id).ok_or(Rejection::ShipmentNotFound)
}

/// Rejects: `TooManyCorrections`.
pub(super) fn record(
    tx: &mut Tx,
    entry: &Entry,
    order: OrderId,
    mut corrections: Vec<Correction>,
    kind: CorrectionKind,
) -> Result<(), ApplyError> {
    ensure(corrections_left(&corrections) > 0, Rejection::TooManyCorrections)?;
    corrections.push(Correction { at: entry.now, kind });
    tx.put(corrections_key(order), &corrections);
    Ok(())
}

#[cfg(test)]
mod tests;
