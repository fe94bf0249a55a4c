//! Why a buyer's place, hold or pickup has ended or moved without their doing.
//!
//! Drops, orders and waitlists each know some of the reasons, and all tell buyers through this file.

use minicbor::{Decode, Encode};

use crate::foundation::transaction::Tx;
use crate::notifying::notifications;
/// Modules that the inbox reads from emit its events under this name.
pub(crate) use crate::notifying::notifications::Event;
use crate::people::accounts;
use crate::{AccountId, DropId, FatalError, OrderId};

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
    /// The pickup time of a paid order is no longer offered, and all others are over.
    #[n(8)]
    PickupRemoved,
    /// An item that the buyer has picked has another price. Their place is kept.
    #[n(9)]
    PriceChanged,
    /// The seller has moved a paid order to another pickup time.
    #[n(10)]
    PickupMoved,
    /// The pickup time of a paid order begins within a day.
    #[n(11)]
    PickupSoon,
    /// The buyer's picks have gone behind all others, because of the unpaid holds of their source.
    #[n(12)]
    MovedBack,
    /// Held units have gone back unpaid, which has ended the buyer's wait for more of that item.
    #[n(13)]
    UnitsGivenBack,
    /// The seller has closed the waitlist of an item that the buyer has picked.
    #[n(14)]
    WaitlistClosed,
    /// The entries of a draw close earlier or later. Entries are kept.
    #[n(15)]
    DrawMoved,
}

impl Reason {
    /// By number.
    pub const ALL: [Reason; 16] = [
        Reason::DropCancelled,
        Reason::DropEnded,
        Reason::DrawCalledOff,
        Reason::StartMoved,
        Reason::DropTakenDown,
        Reason::PicksGone,
        Reason::HoldCancelled,
        Reason::HoldExpired,
        Reason::PickupRemoved,
        Reason::PriceChanged,
        Reason::PickupMoved,
        Reason::PickupSoon,
        Reason::MovedBack,
        Reason::UnitsGivenBack,
        Reason::WaitlistClosed,
        Reason::DrawMoved,
    ];

    /// Whether it is about the pickup of a paid order.
    pub fn is_about_pickup(self) -> bool {
        matches!(self, Reason::PickupRemoved | Reason::PickupMoved | Reason::PickupSoon)
    }
}

/// Tells a buyer about their place, or about an order, unless the account is disabled.
pub(crate) fn tell(
    tx: &mut Tx,
    drop_id: DropId,
    account_id: AccountId,
    order_id: Option<OrderId>,
    reason: Reason,
) -> Result<(), FatalError> {
    if !accounts::is_marked_disabled(tx, account_id)? {
        tx.emit(notifications::Event::ForBuyer { reason, drop_id, account_id, order_id });
    }
    Ok(())
}

/// Tells a creator that the offers of an item keep ending unpaid, unless the account is disabled.
pub(crate) fn tell_of_unpaid_offers(tx: &mut Tx, drop_id: DropId, creator_id: AccountId) -> Result<(), FatalError> {
    if !accounts::is_disabled(tx, creator_id)? {
        tx.emit(notifications::Event::ForCreator { kind: notifications::Kind::OffersUnpaid, drop_id, creator_id });
    }
    Ok(())
}
