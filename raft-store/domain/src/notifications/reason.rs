//! Why a buyer's place, hold or pickup has ended or moved without their doing. Since state version 6.

use minicbor::{Decode, Encode};

use super::{Event, Kind};
use crate::orders::{Order, Status};
use crate::transaction::Tx;
use crate::{AccountId, DropId, FatalError, OrderId, accounts, drops};

/// The numbers are stored, also in keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Reason {
    #[n(0)]
    DropCancelled,
    #[n(1)]
    DropEnded,
    /// The drop is over, and its draw has not taken place.
    #[n(2)]
    DrawCalledOff,
    /// The drop opens earlier or later. Places are kept.
    #[n(3)]
    StartMoved,
    /// Places are kept, since the takedown may be lifted.
    #[n(4)]
    DropTakenDown,
    /// No unit that the buyer waits for is free or held. Their place is kept, since the seller may add units.
    #[n(5)]
    PicksGone,
    /// The seller or the shop has cancelled an unpaid order.
    #[n(6)]
    HoldCancelled,
    /// Only emails have this reason. It follows from `orders::Event::Expired`.
    #[n(7)]
    HoldExpired,
    /// The pickup time of a paid order is no longer offered.
    #[n(8)]
    PickupRemoved,
}

impl Reason {
    /// By number.
    pub const ALL: [Reason; 9] = [
        Reason::DropCancelled,
        Reason::DropEnded,
        Reason::DrawCalledOff,
        Reason::StartMoved,
        Reason::DropTakenDown,
        Reason::PicksGone,
        Reason::HoldCancelled,
        Reason::HoldExpired,
        Reason::PickupRemoved,
    ];

    /// Its kind in the inbox. The end of a hold has none, because the order's own event is there.
    pub fn kind(self) -> Option<Kind> {
        match self {
            Reason::DropCancelled => Some(Kind::PlaceCancelled),
            Reason::DropEnded => Some(Kind::PlaceEnded),
            Reason::DrawCalledOff => Some(Kind::DrawCalledOff),
            Reason::StartMoved => Some(Kind::PlaceMoved),
            Reason::DropTakenDown => Some(Kind::PlaceSuspended),
            Reason::PicksGone => Some(Kind::PlaceLost),
            Reason::HoldCancelled | Reason::HoldExpired => None,
            Reason::PickupRemoved => Some(Kind::PickupRemoved),
        }
    }
}

/// Emits `ForBuyer` about a place, unless the account is disabled.
pub(super) fn tell_waiter(tx: &mut Tx, drop: DropId, waiter: AccountId, reason: Reason) -> Result<(), FatalError> {
    tell(tx, drop, waiter, None, reason)
}

/// Emits `ForBuyer` about an order, unless the account is disabled.
pub(super) fn tell_buyer(tx: &mut Tx, order: &Order, reason: Reason) -> Result<(), FatalError> {
    tell(tx, order.drop_id, order.buyer_id, Some(order.id), reason)
}

fn tell(
    tx: &mut Tx,
    drop_id: DropId,
    account_id: AccountId,
    order_id: Option<OrderId>,
    reason: Reason,
) -> Result<(), FatalError> {
    if !accounts::is_marked_disabled(tx, account_id)? {
        tx.emit(Event::ForBuyer { reason, drop_id, account_id, order_id });
    }
    Ok(())
}

/// Tells the buyer of an unpaid order that is about to get this status, if somebody else has cancelled it.
pub(crate) fn tell_of_released_hold(tx: &mut Tx, order: &Order, status: Status) -> Result<(), FatalError> {
    if !tx.has_picks || status != Status::Cancelled {
        return Ok(());
    }
    let is_excused = order.unpaid.as_ref().is_some_and(|unpaid| unpaid.is_excused.is_some());
    if is_excused || drops::get_cached(tx, order.drop_id)?.is_some_and(|drop| drop.phase == drops::Phase::Cancelled) {
        tell_buyer(tx, order, Reason::HoldCancelled)?;
    }
    Ok(())
}
