//! What a mail is written from, and the rules that several kinds share: who gets them, the greeting and the byline.

use livedrop_domain::notifying::messaging::{self, Channel, Mail};
use livedrop_domain::people::accounts::{Account, Role};
use livedrop_domain::selling::orders::{self, Order};
use livedrop_domain::{FatalError, Timestamp, View};
use livedrop_translations::t;

use super::{Addressed, Head, Layout, MailContent, Recipient, Written, greeting};
use crate::byline::Byline;
use livedrop_workers::links::{self, Purpose};

#[derive(Clone, Copy)]
pub(super) struct Occasion<'a> {
    pub view: &'a dyn View,
    pub mail: &'a Mail,
    /// The recipient; for an invitation, the creator who asks.
    pub account: &'a Account,
    pub now: Timestamp,
}

/// The function that writes one kind of mail.
#[derive(Clone, Copy)]
pub(super) enum Writer {
    /// The mail goes to the account's address, unless the account has switched this kind off.
    ToAccount(fn(&Occasion) -> Written),
    /// As `ToAccount`, for a mail that names an order.
    AboutOrder(fn(&Occasion, &Order) -> Written),
    /// The function chooses the recipient and the greeting.
    ToOtherAddress(fn(&Occasion) -> Addressed),
    /// The mail says whether an account may sell. It also goes to a disabled account, whose owner must be told why.
    AboutStanding(fn(&Occasion) -> Written),
}

impl Writer {
    pub fn write(self, occasion: &Occasion) -> Addressed {
        match self {
            Writer::ToAccount(write) => occasion.for_account(|| write(occasion)),
            Writer::AboutOrder(write) => occasion.for_account(|| {
                let Some(order_id) = occasion.mail.order_id else { return Ok(None) };
                let Some(order) = orders::get(occasion.view, order_id)? else { return Ok(None) };
                write(occasion, &order)
            }),
            Writer::ToOtherAddress(write) if occasion.is_reachable() => write(occasion),
            Writer::ToOtherAddress(_) => Ok(None),
            Writer::AboutStanding(write) => occasion.about_standing(write),
        }
    }
}

impl Occasion<'_> {
    /// Whether the link or the code in the mail would have ended by now.
    pub fn has_expired(&self) -> bool {
        self.mail.kind.lifetime_ms().is_none_or(|lifetime_ms| self.now.since_ms(self.mail.created_at) >= lifetime_ms)
    }

    /// The token of a link for the account.
    pub fn token(&self, purpose: Purpose) -> Result<Option<String>, FatalError> {
        links::token(self.view, purpose, self.account, self.now)
    }

    /// A guest has no address after its owner has disowned the account.
    fn is_reachable(&self) -> bool {
        self.account.disabled_at.is_none() && !self.account.email.is_empty()
    }

    fn for_account(&self, write: impl FnOnce() -> Written) -> Addressed {
        let Occasion { view, mail, account, .. } = *self;
        if !self.is_reachable() || !messaging::channels(view, account.id)?.wants(Channel::Mail, mail.kind) {
            return Ok(None);
        }

        let Some(mut content) = write()? else { return Ok(None) };
        // Mail apps open links in a browser of their own, where nobody is signed in.
        if let Some(order_id) = mail.order_id
            && let Some((_, path)) = &mut content.button
            && *path == format!("/orders/{order_id}")
        {
            *path = links::order_path(view, account, order_id, self.now)?;
        }

        content.byline = Byline::for_mail(view, mail)?;
        if content.byline.is_some() && content.head.is_none() {
            content.head = Some(Head::of_subject(Layout::Notice, &content.subject));
        }
        Ok(Some(self.address(content)))
    }

    fn about_standing(&self, write: fn(&Occasion) -> Written) -> Addressed {
        let account = self.account;
        if account.closed_at.is_some() {
            return Ok(None);
        }
        let Some(content) = write(self)? else { return Ok(None) };
        let can_open_studio = account.disabled_at.is_none() && account.role == Role::Creator;
        Ok(Some(self.address(MailContent {
            button: can_open_studio.then(|| (t("mail-seller-button"), "/studio".to_owned())),
            reason: t("mail-seller-reason").to_owned(),
            ..content
        })))
    }

    fn address(&self, content: MailContent) -> (Recipient, MailContent) {
        // A stranger may have typed both the name and the address.
        let is_known = self.account.email_verified_at.is_some();
        let greeting = if is_known { greeting(self.account) } else { t("mail-greeting-unknown").to_owned() };
        (Recipient::Known(self.account.email.clone()), MailContent { greeting, ..content })
    }
}
