//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::{Counts, Good};
use crate::foundation::typed::replies;
use crate::{AccountId, DropId, OrderId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Adjust(#[n(0)] Adjust),
}

/// Records what has happened to units outside the shop. No money moves.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Adjust {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub good: Good,
    #[n(2)]
    pub change: Change,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub enum Change {
    /// Takes units from the shelf, and then from drops. Since state version 9, fresh goods leave the drop that is being
    /// sold or handed over, and no other.
    #[n(0)]
    SoldElsewhere {
        #[n(0)]
        units: u64,
        /// Whether an unpaid order is cancelled if too few units are free without it.
        #[n(1)]
        cancels_holds: bool,
    },
    /// Puts units on the shelf that were gone, or else sold.
    #[n(1)]
    CameBack {
        #[n(0)]
        units: u64,
    },
    #[n(2)]
    MadeMore {
        #[n(0)]
        units: u64,
    },
    /// Corrects or confirms the units on the shelf, and with them the units that were made.
    #[n(3)]
    Counted {
        #[n(0)]
        units: u64,
        /// The units that the seller was shown.
        #[n(1)]
        expected: Option<u64>,
    },
    /// As `CameBack`, but the units go on sale in the drop that sold them, if that still sells them.
    #[n(4)]
    Returned {
        #[n(0)]
        units: u64,
        /// Without it, gone units return to where they were, and sold ones to the newest open drop that has sold any.
        /// Before state version 10, the former stayed on the shelf, and the latter went to the drop that sold last.
        #[n(1)]
        drop_id: Option<DropId>,
    },
    /// As `SoldElsewhere`, but the units leave this drop first. Fresh goods leave no other.
    #[n(5)]
    SoldFromDrop {
        #[n(0)]
        units: u64,
        #[n(1)]
        cancels_holds: bool,
        #[n(2)]
        drop_id: DropId,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Adjusted(#[n(0)] Counts),
}

replies! {
    Shelf:
    Adjust(Adjust) -> Counts { Reply::Adjusted(counts) => counts }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// The drops from before state version 7 are not counted yet.
    #[n(0)]
    NotReady,
    /// No such product or variant, or it belongs to another creator.
    #[n(1)]
    NotFound,
    /// A quantity is out of range, or is given twice or for something unknown.
    #[n(2)]
    BadUnits,
    #[n(3)]
    NoneFree {
        #[n(0)]
        free: u64,
    },
    /// Enough units would be free if this unpaid order were cancelled.
    #[n(4)]
    InCart {
        #[n(0)]
        order_id: OrderId,
    },
    /// The missing units are in an order whose card may be charged at any moment.
    #[n(5)]
    BeingPaid {
        #[n(0)]
        order_id: OrderId,
    },
    /// Fewer units are sold or gone than would come back.
    #[n(6)]
    NoneAway {
        #[n(0)]
        away: u64,
    },
    /// The shelf has neither the expected nor the counted units.
    #[n(7)]
    Changed {
        #[n(0)]
        on_shelf: u64,
    },
    /// An item of a drop would take more units than the shelf has.
    #[n(8)]
    NotOnShelf {
        #[n(0)]
        sku: String,
        #[n(1)]
        left: u64,
    },
    /// Another variant of the product has this name, or had it.
    #[n(9)]
    NameTaken {
        #[n(0)]
        variant: String,
    },
    /// The drop has fewer free units of a fresh good.
    #[n(10)]
    NoneInBatch {
        #[n(0)]
        free: u64,
    },
    /// Units that were to stay on sale would leave their drops at once, for entries or early access.
    #[n(11)]
    MovesAtOnce,
}
