//! Stored rows, and positions in lists.

use minicbor::{Decode, Encode};

use crate::books::earnings::{DayFigures, Mode};
use crate::books::payments::Payment;
use crate::selling::orders::{Order, Status};
use crate::{AccountId, Currency, DropId, OrderId, Timestamp};

/// The position of an order in a list: when it was paid, and its id.
pub type Position = (Timestamp, OrderId);
/// The position of an order among the changes: the log index of its last change, and its id.
pub type ChangePosition = (u64, OrderId);

/// Whose orders are listed and summed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    Creator(AccountId),
    /// With its early access.
    Drop(DropId),
}

/// A list of orders. The numbers are stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Filter {
    All = 0,
    /// Not refunded in full.
    Confirmed = 1,
    /// Confirmed, with units that are still to be shipped. [`Dispatch`](super::Dispatch) says which of them are to be shipped.
    ToShip = 2,
    Shipped = 3,
    /// With a completed or pending refund, of all or of a part.
    Refunded = 4,
    /// With an open or closed dispute.
    Disputed = 5,
    /// With a withdrawal notice whose units are not refunded yet.
    Withdrawn = 6,
    /// With a dispute that is not decided yet.
    OpenDispute = 7,
}

impl Filter {
    pub const ALL: [Filter; 8] = [
        Self::All,
        Self::Confirmed,
        Self::ToShip,
        Self::Shipped,
        Self::Refunded,
        Self::Disputed,
        Self::Withdrawn,
        Self::OpenDispute,
    ];

    /// Its bit in [`Sale::lists`].
    pub const fn bit(self) -> u8 {
        1 << self as u8
    }

    pub(super) fn accepts(self, order: &Order, payment: &Payment) -> bool {
        let is_confirmed = order.status == Status::Confirmed;
        match self {
            Filter::All => true,
            Filter::Confirmed => is_confirmed,
            Filter::ToShip => is_confirmed && order.awaits_parcel(),
            Filter::Shipped => order.is_shipped(),
            Filter::Refunded => payment.valid_refunds().any(|refund| !refund.is_by_bank()),
            Filter::Disputed => payment.dispute.is_some(),
            Filter::OpenDispute => payment.dispute == Some(crate::books::payments::Dispute::Open),
            Filter::Withdrawn => crate::books::payments::is_withdrawal_open(order, payment),
        }
    }
}

/// Where a paid order is listed, and what it adds to the sums.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Sale {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub drop_id: DropId,
    /// On the day of the charge, but not always at its time: see `payments::PaymentHistory`.
    #[n(2)]
    pub paid_at: Timestamp,
    /// The log index of the last change of the order, its payment, its shipping, its buyer or its drop's title.
    #[n(3)]
    pub changed_index: u64,
    /// A bit for each [`Filter`] that lists it.
    #[n(4)]
    pub lists: u8,
    #[n(5)]
    pub currency: Currency,
    #[n(6)]
    pub mode: Mode,
    /// Empty for a free order.
    #[n(7)]
    pub days: Vec<(u32, DayFigures)>,
    /// Present if it was ordered in an early access.
    #[n(8)]
    pub main_drop_id: Option<DropId>,
    /// The start of its slot, if it is picked up and not refunded in full.
    #[n(9)]
    pub pickup_at: Option<Timestamp>,
    /// What it adds to the sales of its items. Absent until it was counted there and for its customer.
    #[n(10)]
    pub items: Option<Vec<super::ItemSales>>,
    /// Present once `days` are the sums of its rows in the journal, and count in the sums of months. Before that they are
    /// UTC days.
    #[n(11)]
    pub is_in_journal: Option<bool>,
}

impl Sale {
    pub fn is_in(&self, filter: Filter) -> bool {
        self.lists & filter.bit() != 0
    }

    /// The scopes that have it.
    pub fn scopes(&self) -> impl Iterator<Item = Scope> + use<> {
        [Scope::Creator(self.creator_id), Scope::Drop(self.drop_id)]
            .into_iter()
            .chain(self.main_drop_id.map(Scope::Drop))
    }
}

/// The lengths of the lists of a scope.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
#[cbor(transparent)]
pub struct Counts(#[n(0)] Vec<u64>);

impl Counts {
    pub fn of(&self, filter: Filter) -> u64 {
        self.0.get(filter as usize).copied().unwrap_or_default()
    }

    pub(super) fn add(&mut self, filter: Filter, more: i64) {
        self.0.resize(self.0.len().max(Filter::ALL.len()), 0);
        self.0[filter as usize] = self.of(filter).saturating_add_signed(more);
    }
}
