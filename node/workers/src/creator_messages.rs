//! What the senders of emails and pushes share about the message of a creator.

use livedrop_domain::notifying::creator_messages::{self, Message, SENDING_MS};
use livedrop_domain::people::{accounts, seller_details};
use livedrop_domain::{AccountId, FatalError, MessageId, Timestamp, View};
use livedrop_proto::input::single_line;
use serde_json::{Value, json};

use crate::push::Relevance;

/// How long a push service keeps a message for a device that is off.
pub(crate) const PUSH_SECONDS: u64 = 86_400;
/// The characters of the text that a push shows. The inbox has all of it.
const PUSH_TEXT_MAX: usize = 200;

/// The message, if it may be sent now.
pub fn sendable(view: &dyn View, id: MessageId, now: Timestamp) -> Result<Option<Message>, FatalError> {
    let Some(message) = creator_messages::get(view, id)? else { return Ok(None) };
    Ok(creator_messages::obstacle(view, &message, now)?.is_none().then_some(message))
}

/// A message never pauses: what stops it ends it for good.
pub(crate) fn relevance(view: &dyn View, id: MessageId, now: Timestamp) -> Result<Relevance, FatalError> {
    let until = |message: Message| Relevance::Until(message.starts_at.after_ms(SENDING_MS));
    Ok(sendable(view, id, now)?.map_or(Relevance::Over, until))
}

/// Where replies go: to the address in the seller details. The one that a creator signs in with is private.
pub fn reply_address(view: &dyn View, creator: AccountId) -> Result<Option<String>, FatalError> {
    Ok(seller_details::get(view, creator)?.map(|details| details.email))
}

/// The JSON for the service worker. A test is in no inbox, so it has none.
pub(crate) fn push_content(view: &dyn View, id: MessageId, now: Timestamp) -> Result<Option<Value>, FatalError> {
    let Some(message) = sendable(view, id, now)?.filter(|message| !message.is_test) else { return Ok(None) };
    let Some(content) = creator_messages::content(view, id)? else { return Ok(None) };
    let Some(creator) = accounts::get(view, message.creator_id)? else { return Ok(None) };
    let title = format!("{} · {}", single_line(&creator.display_name), single_line(&content.subject));
    let mut body = single_line(&content.text);
    if let Some((end, _)) = body.char_indices().nth(PUSH_TEXT_MAX) {
        body.replace_range(end.., "…");
    }
    Ok(Some(json!({ "title": title, "body": body, "url": "/inbox", "tag": id.to_string(), "silent": false })))
}
