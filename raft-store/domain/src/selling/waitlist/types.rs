//! Stored rows and limits.

use minicbor::{Decode, Encode};

use crate::selling::claims::Sources;
use crate::selling::orders::Order;
use crate::{AccountId, OrderId, Timestamp};

/// The maximum number of people on the waitlist of a variant.
pub const WAITLIST_MAX: u64 = 1_000_000;
/// The maximum number of picks in a list.
pub const PICKS_MAX: usize = 10;
/// The maximum quantity of one pick.
pub const QUANTITY_MAX: u32 = 10;
/// The maximum number of offers made by one command; ticks make the others.
pub const OFFERS_PER_COMMAND: usize = 256;
/// The maximum number of waiters counted to determine a position.
pub const COUNTED_MAX: usize = 1_000;

/// The order in a waitlist: the rank of an entrant, or else the order of joining. While the waitlist exists, it passes to
/// another account only when a guest signs in.
pub type Sequence = u64;

/// Where a waiter is stored: the waitlist of an item, and the place in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Spot {
    /// The index of the item in the stock.
    pub item: u16,
    pub sequence: Sequence,
}

/// The waitlist of a variant. Deleted when it is empty.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Waitlist {
    /// The number of waiters, without parked ones.
    #[n(0)]
    pub waiting: u64,
    /// No waiter has a smaller sequence number.
    #[n(1)]
    pub first: Sequence,
    /// The next sequence number.
    #[n(2)]
    pub next: Sequence,
    /// The number of parked waiters; absent without any.
    #[n(3)]
    pub parked: Option<u64>,
    /// Whether a waiter was parked or moved behind the others, so that positions cannot be computed from the numbers above.
    #[n(4)]
    pub is_irregular: Option<bool>,
    /// The sum of [`Parked::kept`](super::Parked::kept); absent for 0.
    #[n(5)]
    pub kept: Option<u64>,
}

impl Waitlist {
    /// The number of waiters, parked or not.
    pub fn total(&self) -> u64 {
        self.waiting + self.parked.unwrap_or_default()
    }
}

/// A waiter for one item. Since state version 6 it stands for one pick, and its quantity is what that still lacks.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Waiter {
    #[n(0)]
    pub account_id: AccountId,
    /// The id of the order that will be offered.
    #[n(1)]
    pub order_id: OrderId,
    /// The requested quantity.
    #[n(2)]
    pub quantity: u32,
    #[n(3)]
    pub joined_at: Timestamp,
    /// All variants that they want, in order, if there are several. They are in each waitlist, with the same sequence
    /// number. Only in state version 5, which has added the next ones too.
    #[n(4)]
    pub choices: Option<Vec<u16>>,
    #[n(5)]
    pub sources: Option<Sources>,
    /// Present if their email address was not confirmed when they joined.
    #[n(6)]
    pub is_unconfirmed: Option<bool>,
}

impl Waiter {
    /// The variants of a waiter who was found in the waitlist of `item`.
    pub fn items(&self, item: u16) -> Vec<u16> {
        self.choices.clone().unwrap_or_else(|| vec![item])
    }
}

/// What an account waits for in a drop, and the order that it was offered last.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct WaitlistEntry {
    /// The index of the first variant that it waits for, in the stock of the drop.
    #[n(0)]
    pub item: u16,
    /// Its place there. With a list it is the rank of an entrant, and otherwise 0: see `drops::is_entrant`.
    #[n(1)]
    pub sequence: Sequence,
    #[n(2)]
    pub offered: Option<OrderId>,
    /// Read it through [`list_of`](super::list_of).
    #[n(3)]
    pub list: Option<Box<super::PickList>>,
}

impl WaitlistEntry {
    pub fn is_waiting(&self) -> bool {
        self.list.as_ref().map_or(self.offered.is_none(), |list| list.is_waiting())
    }
}

/// Where a waiting pick stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PickStanding {
    pub position: Position,
    /// Whether later waiters are served first, until a hold of the buyer's source ends.
    pub is_source_full: bool,
    /// Whether they are, because of the buyer's own limit or wait, or because no pickup time is left.
    pub is_held_back: bool,
}

/// The status of an account in a waitlist.
#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(clippy::large_enum_variant, reason = "it is read for one account at a time, and not kept")]
pub enum WaitlistStatus {
    Waiting {
        /// The index of the variant in the stock of the drop.
        item: u16,
        quantity: u32,
        position: Position,
        /// Whether they get no offer until a hold of their source ends.
        is_passed_over: bool,
    },
    /// The offered order is reserved or being paid.
    Offered(Order),
}

/// The position in a waitlist, starting at 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Position {
    Exact(u64),
    /// Others have left the waitlist, and it is too long to count whether they were before or behind.
    AtLeast(u64),
}
