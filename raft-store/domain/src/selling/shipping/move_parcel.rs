//! A seller sends a parcel to another address, which may have other postage and tax.

use minicbor::{Decode, Encode};

use super::corrections::{self, own_order};
use super::postage::{self, Member};
use super::{CorrectionKind, Rejection, Reply, SEALED_MAX, SealedAddress, StoredAddress, table};
use crate::books::payments::{self, Move, Payment};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::{self, Event, Order, Parcel, Status};
use crate::{AccountId, ApplyError, Country, Entry, FatalError, Feature, Location, OrderId, View};

/// Replaces the address of a paid order, and of the other [`waiting_orders`] of its parcel.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct MoveParcel {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub order_id: OrderId,
    #[n(2)]
    pub location: Location,
    /// One for each waiting order, in their order.
    #[n(3)]
    pub addresses: Vec<NewAddress>,
    /// The [`MoveQuote::difference`] that the seller has seen. Without it, the country and the rates must stay.
    #[n(4)]
    pub difference: Option<i64>,
    /// Whether the buyer gets back what the orders cost less.
    #[n(5)]
    pub refunds: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NewAddress {
    #[n(0)]
    pub order_id: OrderId,
    /// The version of the stored address with which the node has compared the new one.
    #[n(1)]
    pub replaces: Option<u64>,
    /// Absent if they are the same.
    #[n(2)]
    pub address: Option<SealedAddress>,
}

impl NewAddress {
    /// Rejects, in this order: `AddressChanged`, `KeyDestroyed`, `BadField`.
    pub(super) fn check(&self, view: &dyn View, before: Option<&StoredAddress>) -> Result<(), ApplyError> {
        ensure(before.map(|stored| stored.version) == self.replaces, Rejection::AddressChanged)?;
        let Some(address) = &self.address else { return Ok(()) };
        ensure(address.day >= table::first_key_day(view)?, Rejection::KeyDestroyed)?;
        ensure(address.sealed.len() <= SEALED_MAX, Rejection::BadField)
    }
}

/// The paid orders that get a new address together with this one, including it, as they have joined its parcel. One
/// whose units were all refunded may still pay for the parcel, so its tax moves too.
pub fn waiting_orders(view: &dyn View, order: &Order) -> Result<Vec<Order>, FatalError> {
    let mut waiting = Vec::new();
    for member in Parcel::of(view, order)?.map(|parcel| parcel.orders).unwrap_or_default() {
        let Some(other) = orders::get(view, member.id)? else { continue };
        if other.id == order.id || other.status == Status::Confirmed && !other.is_fully_shipped() {
            waiting.push(other);
        }
    }
    Ok(waiting)
}

/// What the orders of a parcel cost at another location.
pub struct MoveQuote {
    /// Whether the drop ships there. Otherwise the postage stays as it was paid.
    pub is_served: bool,
    /// The new bill of each waiting order. Empty if the country and the rates stay.
    pub moves: Vec<Move>,
    /// How much more tax is in what the seller keeps, in minor units.
    pub tax_difference: i64,
}

impl MoveQuote {
    /// Rejects, in this order: `NeedsNoParcel`, `WrongStatus`, `AlreadySent`, `BadField`, `SharedParcel`, and
    /// `OtherCountry` or `OtherRates` if a part was shipped, whose tax belongs to the old place.
    pub fn new(view: &dyn View, order: &Order, location: Location, refunds: bool) -> Result<Self, ApplyError> {
        ensure(order.shipping.is_some(), Rejection::NeedsNoParcel)?;
        ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
        ensure(!order.is_fully_shipped(), Rejection::AlreadySent)?;
        ensure(location.country != Country::OTHER, Rejection::BadField)?;
        let charged = order.location().ok_or(Rejection::NeedsNoParcel)?;

        // An unpaid order would stay at the wrong address, and get a parcel of its own for the postage of a shared one.
        let has_parcel_balance = Feature::ParcelBalance.is_active(view)?;
        let is_unpaid = |other: &Order| matches!(other.status, Status::Reserved | Status::Paying);
        if has_parcel_balance && orders::same_parcel(view, order)?.iter().any(is_unpaid) {
            return Err(Rejection::SharedParcel.into());
        }

        let drop = drops::get(view, order.drop_id)?.ok_or(Rejection::NotFound)?;
        let is_served = drop.terms.as_ref().is_some_and(|terms| terms.destination(location).is_some());
        // Mending a street must not apply rates that were corrected since the payment.
        if location == charged || location.country == charged.country && order.costs_the_same_at(&drop, location) {
            return Ok(MoveQuote { is_served, moves: Vec::new(), tax_difference: 0 });
        }

        let waiting = waiting_orders(view, order)?;
        ensure(!waiting.iter().any(Order::is_shipped), other_place(order, location))?;
        let mut members = Vec::new();
        for order in waiting {
            let status = order.status;
            members.push(Member::read(view, order)?.ok_or(Rejection::WrongStatus { status })?);
        }
        let postages = if has_parcel_balance {
            postage::at_place(&members, location)
        } else {
            postage::version_7::at_place(&members, location)
        };

        let mut moves = Vec::new();
        let mut tax_difference = 0;
        for (Member { drop, order, payment }, postage) in members.iter().zip(postages) {
            let moved = Move::new(drop, order, payment, location, postage, refunds);
            tax_difference += kept_tax(drop, &moved.order, &moved.payment) - kept_tax(drop, order, payment);
            moves.push(moved);
        }
        Ok(MoveQuote { is_served, moves, tax_difference })
    }

    /// What the orders cost more there than was paid, in minor units; negative if they cost less.
    pub fn difference(&self) -> i64 {
        self.moves.iter().map(|moved| moved.difference).sum()
    }

    /// What can go back for the orders that cost less.
    pub fn refundable(&self) -> u64 {
        self.moves.iter().map(|moved| moved.difference.min(0).unsigned_abs()).sum()
    }
}

pub(super) fn kept_tax(drop: &drops::Drop, order: &Order, payment: &Payment) -> i64 {
    payments::kept_rates(&order.bill(drop), &payment.refunds).iter().map(|sum| sum.tax as i64).sum()
}

fn other_place(order: &Order, location: Location) -> Rejection {
    match order.location() {
        Some(charged) if charged.country != location.country => Rejection::OtherCountry { country: charged.country },
        _ => Rejection::OtherRates,
    }
}

/// Rejects, in this order: `NotFound`, as [`MoveQuote::new`] does, `OtherCountry`, `OtherRates`, `DifferenceChanged`,
/// `payments::Disputed`, `payments::TooManyRefunds`, `AddressChanged`, `KeyDestroyed`, `BadField`, `TooManyCorrections`.
/// Emits `AddressCorrected` for each order with a new address, after the events of its refund.
pub(super) fn move_parcel(tx: &mut Tx, entry: &Entry, command: MoveParcel) -> Result<Reply, ApplyError> {
    let MoveParcel { creator_id, order_id, location, addresses, difference, refunds } = command;
    ensure(tx.has(Feature::Parcels), Rejection::NotFound)?;
    let order = own_order(tx, creator_id, order_id)?;
    let quote = MoveQuote::new(tx, &order, location, refunds)?;
    match difference {
        Some(seen) => ensure(seen == quote.difference(), Rejection::DifferenceChanged)?,
        None => ensure(quote.moves.is_empty(), other_place(&order, location))?,
    }
    for moved in &quote.moves {
        moved.check()?;
    }

    let waiting = waiting_orders(tx, &order)?;
    let names_all = waiting.iter().map(|order| order.id).eq(addresses.iter().map(|new| new.order_id));
    ensure(names_all, Rejection::AddressChanged)?;
    for (order, new) in waiting.iter().zip(&addresses) {
        replace_address(tx, entry, order, new)?;
    }

    // No rejections from here on.
    let mut moves = quote.moves.into_iter();
    for (order, new) in waiting.into_iter().zip(&addresses) {
        let order = match moves.next() {
            Some(moved) => moved.apply(tx, entry)?,
            None => orders::with_region(tx, order, location.region)?,
        };
        if new.address.is_some() {
            orders::record_correction(tx, entry, order, Event::AddressCorrected);
        } else {
            orders::renew(tx, entry, order);
        }
    }

    let mut order = own_order(tx, creator_id, order_id)?;
    orders::move_parcel(tx, entry, &mut order)?;
    orders::renew(tx, entry, order);
    Ok(Reply::Corrected)
}

fn replace_address(tx: &mut Tx, entry: &Entry, order: &Order, new: &NewAddress) -> Result<(), ApplyError> {
    let before = table::address(tx, order)?;
    new.check(tx, before.as_ref())?;
    let Some(address) = new.address.clone() else { return Ok(()) };

    let earlier = corrections::corrections(tx, order.id)?;
    corrections::record(tx, entry, order.id, earlier, CorrectionKind::Address)?;
    table::put_address(tx, order, before.as_ref(), Some(&StoredAddress { version: entry.index, address }));
    Ok(())
}
