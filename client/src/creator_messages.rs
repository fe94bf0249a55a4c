//! What creators write to their followers, or to the buyers of a drop or a pickup time.

use livedrop_proto::rest::creator_messages::{CreatorMessage, MessageAudience, MessageReach, NewMessage};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::notifications::InboxEntry;
use livedrop_proto::rest::{List, operations as op};

use crate::request::Call;
use crate::{Client, Error, IdempotencyKey};

impl Client {
    /// Sends a message after its delay, or a test to this account at once.
    ///
    /// Refused with `too_many_messages`, `seller_not_approved`, `taken_down`, `invalid_request`.
    pub async fn send_message(&self, message: &NewMessage, key: &IdempotencyKey) -> Result<CreatorMessage, Error> {
        Ok(self.execute(Call::new(op::SendMessage::new(message.clone())).with_key(key)).await?.body)
    }

    /// Sends no more of a message, and takes it out of all inboxes. Emails that were sent cannot be recalled.
    pub async fn stop_message(&self, id: &str) -> Result<CreatorMessage, Error> {
        Ok(self.execute(Call::new(op::StopMessage::new(id)).idempotent()).await?.body)
    }

    /// A message of this account, and how far it has come.
    pub async fn message(&self, id: &str) -> Result<CreatorMessage, Error> {
        Ok(self.execute(Call::new(op::ReadMessage::new(id))).await?.body)
    }

    /// One page of this account's messages, newest first. It may have fewer entries than requested although there is a
    /// next page.
    pub async fn messages(&self, page: &Page) -> Result<List<CreatorMessage>, Error> {
        Ok(self.execute(Call::new(op::ListMessages::new().with_query(page.clone()))).await?.body)
    }

    /// How many people a message would reach, and whether this account may send one now.
    pub async fn message_reach(&self, to: &MessageAudience) -> Result<MessageReach, Error> {
        Ok(self.execute(Call::new(op::ReadMessageReach::new().with_query(to.clone()))).await?.body)
    }

    /// [`Client::notifications`] with the messages that this account has received.
    pub async fn inbox(&self, page: &Page) -> Result<List<InboxEntry>, Error> {
        Ok(self.execute(Call::new(op::ListInbox::new().with_query(page.clone()))).await?.body)
    }
}
