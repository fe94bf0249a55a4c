//! The mail with what a creator has written to followers or buyers.

use livedrop_domain::notifying::creator_messages::{self, Content, Message, Recipient};
use livedrop_domain::notifying::messaging;
use livedrop_domain::people::accounts::{self, Account};
use livedrop_domain::{AccountId, FatalError, MessageId, Timestamp, View};
use livedrop_proto::input::single_line;
use livedrop_proto::rest::messaging::MailingList;
use livedrop_translations::{t, text};

use super::showcase::Showcase;
use super::{MailContent, greeting, name};
use crate::ShopIdentity;
use crate::byline::Byline;
use livedrop_workers::creator_messages::{reply_address, sendable};
use livedrop_workers::links;
use livedrop_workers::wording::language_of;

pub struct MessageMail {
    pub to: String,
    pub content: MailContent,
    /// Whether it counts towards the recipient's daily cap. Followers get two a week at most anyway, and a buyer who
    /// waits for goods must miss none.
    pub is_capped: bool,
}

/// What a mail is written from.
struct Parts {
    message: Message,
    words: Content,
    creator: Account,
    account: Account,
    recipient: Recipient,
}

/// Writes to one recipient in their language. `None` if they do not want it, or the message was stopped.
pub fn creator_message(
    view: &dyn View,
    shop: &ShopIdentity,
    message_id: MessageId,
    account: AccountId,
    now: Timestamp,
) -> Result<Option<MessageMail>, FatalError> {
    let Some(parts) = Parts::read(view, message_id, account, now)? else { return Ok(None) };
    let language = language_of(&parts.account);
    let content = language.within(|| parts.write(view, shop, now))?;
    let is_capped = parts.recipient.order_id.is_some() && !parts.recipient.awaits_goods;
    Ok(Some(MessageMail { to: parts.account.email, content: MailContent { language, ..content }, is_capped }))
}

impl Parts {
    fn read(view: &dyn View, message_id: MessageId, id: AccountId, now: Timestamp) -> Result<Option<Self>, FatalError> {
        let Some(message) = sendable(view, message_id, now)? else { return Ok(None) };
        let Some(account) = messaging::message_recipient(view, id, message_id)? else { return Ok(None) };
        let Some(recipient) = creator_messages::recipient(view, &message, id)? else { return Ok(None) };
        let Some(words) = creator_messages::content(view, message_id)? else { return Ok(None) };
        let Some(creator) = accounts::get(view, message.creator_id)? else { return Ok(None) };
        Ok(Some(Parts { message, words, creator, account, recipient }))
    }

    fn write(&self, view: &dyn View, shop: &ShopIdentity, now: Timestamp) -> Result<MailContent, FatalError> {
        let Parts { message, words, creator, account, recipient } = self;
        let say = |id: &'static str| text(id).with("creator", name(&creator.display_name)).to_string();
        let is_news = message.audience.is_followers();
        let reason = match () {
            () if message.is_test => "message-mail-reason-test",
            () if is_news => "mail-news-reason",
            () if recipient.awaits_goods => "message-mail-reason-open-order",
            () => "message-mail-reason-buyer",
        };
        let button = match recipient.order_id {
            Some(order) => (t("mail-order-button"), links::order_path(view, account, order, now)?),
            None if is_news => (t("mail-news-button-all"), format!("/creators/{}", creator.id)),
            // A test has no order.
            None => (t("mail-order-button"), "/orders".to_owned()),
        };
        let can_leave = !message.is_test && !recipient.awaits_goods;
        let creator_id = creator.id.to_string();
        let list = MailingList::Creator(&creator_id);
        let leave = if can_leave { links::leave_path(view, account, list, now)? } else { None };
        let is_known = account.email_verified_at.is_some();
        let mut content = MailContent {
            byline: Byline::of(view, creator.id)?,
            // Mail programs would decode `=?…?=`, and show other words than the shop has checked.
            subject: single_line(&words.subject).replace("=?", "=\u{2060}?"),
            // A stranger may have typed both the name and the address.
            greeting: if is_known { greeting(account) } else { t("mail-greeting-unknown").to_owned() },
            paragraphs: vec![say(if is_news { "message-mail-to-followers" } else { "message-mail-to-buyers" })],
            showcase: Showcase { lines: words.text.lines().map(single_line).collect(), ..Showcase::default() },
            button: Some(button),
            reason: say(reason),
            leave,
            reply_to: reply_address(view, creator.id)?,
            ..MailContent::default()
        };
        // The shop alone is the sender then, and a creator must not choose the subject of its mails.
        if content.lead(shop).is_none() {
            content.showcase.lines.splice(..0, [content.subject.clone(), String::new()]);
            t("message-mail-subject-unsigned").clone_into(&mut content.subject);
        } else if is_news {
            content.showcase.banner.extend(content.byline.as_ref().and_then(Byline::banner));
        }
        if message.is_test {
            content.subject = text("message-mail-subject-test").with("subject", &content.subject).to_string();
        }
        Ok(content)
    }
}
