//! The commands, replies and rejections of this module. Its events are those of the inbox.

use minicbor::{Decode, Encode};

use super::{Audience, Content, Message};
use crate::foundation::typed::replies;
use crate::{AccountId, MessageId, Timestamp};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Send(#[n(0)] SendMessage),
    #[n(1)]
    Stop(#[n(0)] StopMessage),
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SendMessage {
    #[n(0)]
    pub message_id: MessageId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub audience: Audience,
    #[n(3)]
    pub content: Content,
    #[n(4)]
    pub is_test: bool,
    /// How long it waits before anybody gets it.
    #[n(5)]
    pub delay_ms: u64,
}

/// Sends no more emails and pushes of a message, and takes it out of the inboxes.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct StopMessage {
    #[n(0)]
    pub message_id: MessageId,
    #[n(1)]
    pub creator_id: AccountId,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    /// The message after the command.
    #[n(0)]
    Message(#[n(0)] Box<Message>),
}

replies! {
    CreatorMessages:
    Send(SendMessage) -> Message { Reply::Message(message) => *message }
    Stop(StopMessage) -> Message { Reply::Message(message) => *message }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// A length or the delay is out of range.
    #[n(0)]
    BadField,
    #[n(1)]
    NotFound,
    /// The creator has no such drop.
    #[n(2)]
    DropNotFound,
    /// A test needs a confirmed email address.
    #[n(3)]
    NotVerified,
    /// See [`super::TO_FOLLOWERS_PER_WEEK`].
    #[n(4)]
    TooManyToFollowers {
        #[n(0)]
        next_at: Timestamp,
    },
    /// See [`super::PER_AUDIENCE_AND_DAY`].
    #[n(5)]
    TooManyToBuyers {
        #[n(0)]
        next_at: Timestamp,
    },
    /// See [`super::PER_DAY`].
    #[n(6)]
    TooMany {
        #[n(0)]
        next_at: Timestamp,
    },
    /// See [`super::is_news_stopped`].
    #[n(7)]
    Reported,
}
