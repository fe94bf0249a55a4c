//! A guest gets no mail when the account is created, so its first mail has the link that confirms the address.

use livedrop_domain::accounts::Account;
use livedrop_domain::messaging::{Kind, Mail};
use livedrop_domain::{FatalError, Timestamp, View};
use livedrop_texts::t;

use super::MailContent;
use crate::mail::links::{self, Purpose};

/// Puts the link into the receipt of a guest whose address is not confirmed. Its page leads on to the order.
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
    Ok(content)
}
