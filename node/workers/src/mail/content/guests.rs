//! A guest gets no mail when the account is created, so its first mail has the link that confirms the address.

use livedrop_domain::accounts::{self, Account, GUEST_FOLLOWING_MAX};
use livedrop_domain::messaging::{Kind, Mail};
use livedrop_domain::{FatalError, Timestamp, View, follows, sellers};
use livedrop_texts::{t, text};

use super::{MailContent, name};
use crate::mail::links::{self, Purpose};

/// Puts the link into the receipt of a guest whose address is not confirmed. Its page leads on to the order. A request
/// to confirm names the creator whom the guest has asked to follow.
pub fn with_confirmation(
    view: &dyn View,
    mail: &Mail,
    account: &Account,
    now: Timestamp,
    mut content: MailContent,
) -> Result<MailContent, FatalError> {
    if mail.kind == Kind::Receipt
        && account.is_unconfirmed_guest()
        && let Some(order_id) = mail.order_id
        && let Some(token) = links::token(view, Purpose::VerifyEmail, account, now)?
    {
        content.paragraphs.push(t("mail-guest-confirm").to_owned());
        content.button = Some((t("mail-guest-button"), format!("/confirm/{token}?order={order_id}")));
        content.reason = t("mail-guest-reason").to_owned();
    }
    if mail.kind == Kind::VerifyEmail
        && account.is_unconfirmed_guest()
        && let Some(creator) = last_followed(view, account)?
    {
        let say = |id: &'static str| text(id).with("creator", name(&creator.display_name)).to_string();
        content.subject = say("mail-follow-subject");
        content.paragraphs = vec![say("mail-follow-text")];
        content.button = content.button.map(|(label, path)| (label, format!("{path}?creator={}", creator.id)));
        content.reason = say("mail-follow-reason");
    }
    Ok(content)
}

fn last_followed(view: &dyn View, guest: &Account) -> Result<Option<Account>, FatalError> {
    let following = follows::following(view, guest.id, None, GUEST_FOLLOWING_MAX as usize)?;
    match following.into_iter().max_by_key(|(_, edge)| edge.index) {
        Some((creator, _)) if !sellers::is_creator_hidden(view, creator)? => accounts::get(view, creator),
        _ => Ok(None),
    }
}
