//! The emails of a creator's message that take the mail queue. One about an open order is sent like a receipt: a relay
//! for news may discard it, and the quota for news may be used up.

use livedrop_consensus::backend::read_state;
use livedrop_domain::notifying::creator_messages;
use livedrop_domain::notifying::messaging::{BATCH_MAX, Enqueue, Kind, Mail, RecordMessage};
use livedrop_domain::{AccountId, FatalError, MessageId, View};

use super::worker::MailWorker;
use super::{OutgoingMail, ShopIdentity, content};

impl MailWorker {
    /// Queues the messages that a command is about to broadcast for the buyers who wait for goods, whom the broadcast
    /// then skips. Returns `false` if it must be repeated.
    pub(super) async fn queue_for_open_orders(&self, command: &Enqueue) -> bool {
        for new in &command.broadcasts {
            if new.kind == Kind::Message
                && new.by_mail
                && !self.queue_message(MessageId::from_bytes(new.drop_id.bytes())).await
            {
                return false;
            }
        }
        true
    }

    async fn queue_message(&self, message_id: MessageId) -> bool {
        let mut after = None;
        loop {
            let (queue, next) = match read_state(&*self.backend, |view| waiting_buyers(view, message_id, after)) {
                Ok(seen) => seen.value,
                Err(fault) => {
                    tracing::error!(%fault, "the buyers of a message could not be read");
                    return false;
                }
            };
            if !queue.is_empty() && self.propose(RecordMessage { message_id, sent: Vec::new(), queue }).await.is_none()
            {
                return false;
            }

            if next.is_none() {
                return true;
            }
            after = next;
        }
    }

    /// `None` if the message was stopped, or does not reach this recipient any more.
    pub(super) fn write_queued_message(
        &self,
        shop: &ShopIdentity,
        mail: &Mail,
        id: MessageId,
    ) -> Result<Option<OutgoingMail>, FatalError> {
        let now = self.backend.now();
        let read = |view: &dyn View| content::creator_message(view, shop, id, mail.account_id, now);
        let Some(written) = read_state(&*self.backend, read)?.value else { return Ok(None) };
        Ok(Some(OutgoingMail {
            id: header_id(id, mail.account_id),
            to: written.to,
            content: written.content,
            written_at: now,
        }))
    }
}

/// The `Message-ID` is the same from the broadcast and from the queue.
pub(super) fn header_id(message: MessageId, account: AccountId) -> String {
    format!("{message}.{}.{account}", Kind::Message.name())
}

/// Those of the next buyers who wait for goods, and the buyer after whom there may be more.
fn waiting_buyers(
    view: &dyn View,
    id: MessageId,
    after: Option<AccountId>,
) -> Result<(Vec<AccountId>, Option<AccountId>), FatalError> {
    let to_buyers = creator_messages::get(view, id)?.filter(|message| !message.audience.is_followers());
    let Some(message) = to_buyers else { return Ok((Vec::new(), None)) };

    let buyers = creator_messages::recipients(view, &message, after, BATCH_MAX)?;
    let mut waiting = Vec::new();
    for &buyer in &buyers {
        if creator_messages::recipient(view, &message, buyer)?.is_some_and(|recipient| recipient.awaits_goods) {
            waiting.push(buyer);
        }
    }
    Ok((waiting, buyers.get(BATCH_MAX - 1).copied()))
}
