//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::{Inbox, Kind, Position, Reason};
use crate::foundation::typed::replies;
use crate::{AccountId, DropId, MessageId, OrderId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    MarkRead(#[n(0)] MarkRead),
    #[n(1)]
    SetPreferences(#[n(0)] SetPreferences),
}

/// Marks all notifications up to a position as read.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct MarkRead {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub through: Position,
}

/// Replaces the notification preferences of the account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetPreferences {
    #[n(0)]
    pub account_id: AccountId,
    /// At most [`super::MUTED_MAX`] creators, in any order.
    #[n(1)]
    pub muted: Vec<AccountId>,
    #[n(2)]
    pub disabled_kinds: Vec<Kind>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    /// The inbox state after the command.
    #[n(0)]
    Changed(#[n(0)] Inbox),
}

replies! {
    Notifications:
    MarkRead(MarkRead) -> Inbox { Reply::Changed(inbox) => inbox }
    SetPreferences(SetPreferences) -> Inbox { Reply::Changed(inbox) => inbox }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// Too many creators or kinds.
    #[n(0)]
    BadField,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    /// A creator is told about one of their drops. Only the inbox shows it, not streams or webhooks.
    #[n(0)]
    ForCreator {
        #[n(0)]
        kind: Kind,
        #[n(1)]
        drop_id: DropId,
        #[n(2)]
        creator_id: AccountId,
    },
    /// A buyer is told that their place or order has ended or moved. Streams and webhooks do not show it.
    #[n(1)]
    ForBuyer {
        #[n(0)]
        reason: Reason,
        #[n(1)]
        drop_id: DropId,
        #[n(2)]
        account_id: AccountId,
        /// Absent if it is about a place.
        #[n(3)]
        order_id: Option<OrderId>,
    },
    /// A creator has written to the account. Its notification in the inbox has the same id, and the text.
    #[n(10)]
    MessageToFollowers {
        #[n(0)]
        message_id: MessageId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// A creator has written to the account. Its notification in the inbox has the same id, and the text.
    #[n(11)]
    MessageToBuyer {
        #[n(0)]
        message_id: MessageId,
        #[n(1)]
        creator_id: AccountId,
        #[n(2)]
        account_id: AccountId,
    },
    /// All recipients of a message are known, so its emails and pushes can begin.
    #[n(12)]
    MessageStarted {
        #[n(0)]
        message_id: MessageId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// All units of a drop are paid for, for the first time. Its followers and chats are told, but not streams or other
    /// webhooks.
    #[n(13)]
    AllSold {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
    },
}

impl Event {
    /// The message of a creator that this event puts into inboxes.
    pub fn message_id(&self) -> Option<MessageId> {
        match self {
            Event::MessageToFollowers { message_id, .. } | Event::MessageToBuyer { message_id, .. } => {
                Some(*message_id)
            }
            Event::ForCreator { .. }
            | Event::ForBuyer { .. }
            | Event::MessageStarted { .. }
            | Event::AllSold { .. } => None,
        }
    }
}
