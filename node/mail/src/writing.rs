//! Writes a queued mail from the current state, and finds its recipient.

use livedrop_consensus::backend::read_state;
use livedrop_domain::notifying::messaging::{Kind, Mail};
use livedrop_domain::people::accounts;
use livedrop_domain::{FatalError, View};

use super::content::{self, Recipient};
use super::worker::MailWorker;
use super::{OutgoingMail, ShopIdentity, news_mails, notices, receipt_address};

/// What there is to send.
pub(super) enum Written {
    Mail(Box<OutgoingMail>),
    /// There is nothing to say any more.
    Needless,
    /// It is not true at the moment, and may be again.
    NotNow,
    /// The relay has refused its address before.
    Blocked,
}

impl From<Option<OutgoingMail>> for Written {
    fn from(mail: Option<OutgoingMail>) -> Self {
        mail.map_or(Written::Needless, |mail| Written::Mail(Box::new(mail)))
    }
}

impl MailWorker {
    pub(super) async fn write(&self, shop: &ShopIdentity, mail: &Mail) -> anyhow::Result<Written> {
        let now = self.backend.now();
        if let Some(id) = mail.message_id {
            return Ok(self.write_queued_message(shop, mail, id)?.into());
        }
        if let Some(news) = read_state(&*self.backend, |view| news_mails::write(view, mail, now))?.value {
            return Ok(news);
        }

        // A creator can move the day again and again, and anybody can send a notice with a buyer's address.
        let is_limited = mail.kind == Kind::Delayed || notices::is_unmatched_withdrawal(mail);
        if is_limited && mail.tries == 1 && !self.count_mail(mail.account_id, mail.kind) {
            return Ok(Written::Needless);
        }

        let written = if notices::is_notice(mail.kind) {
            let written = notices::write(&*self.backend, &self.address_keys, mail).await?;
            written.map(|(to, content)| (Recipient::Known(to), content))
        } else {
            read_state(&*self.backend, |view| content::content(view, mail, now))?.value
        };
        let Some((recipient, mut content)) = written else { return Ok(Written::Needless) };
        if read_state(&*self.backend, |view| is_blocked(view, mail))?.value {
            return Ok(Written::Blocked);
        }
        if let Some(order_id) = mail.order_id
            && mail.kind == Kind::Receipt
        {
            receipt_address::add(&*self.backend, &self.address_keys, order_id, &mut content).await?;
        }

        let to = match recipient {
            Recipient::Known(address) => address,
            Recipient::Invited(id, address) => match self.address_keys.unseal(id.bytes(), &address).await? {
                Some(plain) => String::from_utf8(plain)?,
                // It has ended with its key.
                None => return Ok(Written::Needless),
            },
        };
        if !read_state(&*self.backend, |view| self.unproven.admit(view, mail, &to, now))?.value {
            tracing::info!(mail = %mail.id, "dropped an email: its mailbox got too many without confirming its address");
            return Ok(Written::Needless);
        }
        Ok(Some(OutgoingMail { id: mail.id.to_string(), to, content, written_at: now }).into())
    }
}

/// The relay may have refused the address by mistake, so its owner can still ask for links and codes. The law requires
/// notices.
fn is_blocked(view: &dyn View, mail: &Mail) -> Result<bool, FatalError> {
    if !mail.goes_to_own_address() || mail.kind.is_about_access() || notices::is_notice(mail.kind) {
        return Ok(false);
    }
    Ok(accounts::get(view, mail.account_id)?.is_some_and(|account| account.email_refused_at.is_some()))
}
