//! Stored rows and their limits.

use minicbor::{Decode, Encode};

use crate::selling::orders::ItemFilter;
use crate::selling::sales;
use crate::{AccountId, DAY_MS, DropId, HOUR_MS, MessageId, OrderId, ProductId, Timestamp};

/// The longest subject, in characters.
pub const SUBJECT_MAX: usize = 100;
/// The longest text, in characters.
pub const TEXT_MAX: usize = 5_000;
/// The longest wait before a message starts.
pub const DELAY_MAX_MS: u64 = HOUR_MS;
/// Emails that the relay has not taken within this time are not sent any more.
pub const SENDING_MS: u64 = 3 * DAY_MS;
/// A message is kept as long as the inbox keeps its notification.
const RETENTION_MS: u64 = 90 * DAY_MS;

/// Whom a message is for: the buyers whose orders match all fields, or without any field the creator's followers.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Audience {
    /// A drop, with its early access.
    #[n(0)]
    pub drop_id: Option<DropId>,
    /// The start of a pickup slot.
    #[n(1)]
    pub pickup_at: Option<Timestamp>,
    /// The place of that pickup.
    #[n(2)]
    pub place: Option<String>,
    /// An item of the drop.
    #[n(3)]
    pub sku: Option<String>,
    #[n(4)]
    pub product_id: Option<ProductId>,
}

impl Audience {
    pub fn is_followers(&self) -> bool {
        self.drop_id.is_none() && self.pickup_at.is_none() && self.sku.is_none() && self.product_id.is_none()
    }

    pub fn item(&self) -> ItemFilter {
        ItemFilter { sku: self.sku.clone(), product_id: self.product_id }
    }
}

/// What the creator wrote. It has its own row, because workers read the [`Message`] far more often.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Content {
    #[n(0)]
    pub subject: String,
    #[n(1)]
    pub text: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Status {
    #[n(0)]
    Waiting,
    /// Ticks go through the orders of its buyers.
    #[n(1)]
    Collecting,
    /// It is in the inboxes. Its broadcast tells how far emails and pushes have come.
    #[n(2)]
    Started,
    /// The creator has stopped it.
    #[n(3)]
    Withdrawn,
    /// Its creator or its drop was hidden before it had reached everybody.
    #[n(4)]
    TakenDown,
    /// The shop was restored from a backup, and the former cluster may have sent the rest.
    #[n(5)]
    Restored,
    /// It had not reached everybody after [`SENDING_MS`].
    #[n(6)]
    Outdated,
    /// Complaints stopped its creator's news before it had reached everybody.
    #[n(7)]
    Reported,
}

impl Status {
    pub fn is_stopped(self) -> bool {
        !matches!(self, Status::Waiting | Status::Collecting | Status::Started)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Message {
    #[n(0)]
    pub id: MessageId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub audience: Audience,
    /// A test goes only to its creator, and looks as it would to the audience.
    #[n(3)]
    pub is_test: bool,
    #[n(4)]
    pub status: Status,
    #[n(5)]
    pub created_at: Timestamp,
    #[n(6)]
    pub starts_at: Timestamp,
    /// When a tick next works on it: to start it, to collect more buyers, or to delete it.
    #[n(7)]
    pub due_at: Timestamp,
    /// Whether anybody may have got it.
    #[n(8)]
    pub has_started: bool,
    /// The followers at its start, or the buyers that were collected.
    #[n(9)]
    pub recipients: u64,
    /// The last order that was looked at while collecting.
    #[n(10)]
    pub collected_through: Option<sales::Position>,
    /// The log index at which the cluster had last been restored when the message was written.
    #[n(11)]
    pub last_restore: Option<u64>,
    /// The buyers whom it is withheld from, if any.
    #[n(12)]
    pub left_out: Option<u64>,
    /// Its emails in the mail queue, if any. Its broadcast counts the others.
    #[n(13)]
    pub queued: Option<QueuedMails>,
    /// For a message to a pickup time, until it has started.
    #[n(14)]
    pub bookings: Option<Bookings>,
}

/// Who had booked a pickup time when a message to it was written. The seller may move or remove that time before the
/// message starts, and another slot may take it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Bookings {
    /// The orders whose buyers are still to be collected, wherever they are by then.
    #[n(0)]
    pub orders: Vec<OrderId>,
    /// The slots that had the time. Later orders for it count only in these.
    #[n(1)]
    pub slot_ids: Vec<u64>,
}

/// What became of the emails of a message that went through the mail queue.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct QueuedMails {
    #[n(0)]
    pub pending: u64,
    #[n(1)]
    pub sent: u64,
    #[n(2)]
    pub failed: u64,
    #[n(3)]
    pub unknown: u64,
}

impl Message {
    /// Whether it is in the inbox of all followers.
    pub fn is_for_followers(&self) -> bool {
        self.audience.is_followers() && !self.is_test
    }

    pub(super) fn expires_at(&self) -> Timestamp {
        self.starts_at.after_ms(RETENTION_MS)
    }
}

/// Why an account gets a message. It is stored for buyers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Recipient {
    /// One of the buyer's orders.
    #[n(0)]
    pub order_id: Option<OrderId>,
    /// Whether the buyer still waits for goods. The message is then about their order, and no news that they can
    /// unsubscribe from.
    #[n(1)]
    pub awaits_goods: bool,
    /// Present for a buyer who does not get the message, and is stored only to be counted once.
    #[n(2)]
    pub is_left_out: Option<bool>,
}
