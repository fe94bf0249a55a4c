//! Bounces and spam complaints. Relays suspend a shop that causes too many, so they end the mail to an address, and the
//! invitations or messages of a creator whose list is bad. All of it needs state version 4.

use minicbor::{Decode, Encode};

use super::{
    BATCH_MAX, Bounce, Kind, Mail, MailState, NewsChange, Rejection, Reply, ReportBounces, ResumeInvitations,
    subscriptions, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::notifying::creator_messages;
use crate::people::accounts;
use crate::storage::{keys, rows};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, InvitationId, View};

/// Amazon SES reviews an account at 5 % bounces.
const BOUNCES_PER_MILLE: u64 = 50;
/// Fewer than these say nothing about a list.
const BOUNCES_MIN: u64 = 10;

/// What became of a creator's invitations since an operator last resumed them.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct InvitationDelivery {
    /// Including those that bounced.
    #[n(0)]
    pub sent: u64,
    #[n(1)]
    pub bounced: u64,
    #[n(2)]
    pub complaints: u64,
    /// No more are sent until an operator resumes them.
    #[n(3)]
    pub is_stopped: bool,
}

/// The creator whose invitation a person got last.
#[derive(Debug, Encode, Decode)]
struct LastInviter {
    #[n(0)]
    creator_id: AccountId,
}

fn delivery_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::INVITATION_DELIVERY, creator.bytes())
}

fn inviter_key(anyone: InvitationId) -> [u8; 17] {
    keys::of_id(keys::LAST_INVITER, anyone.bytes())
}

pub fn invitation_delivery(view: &dyn View, creator: AccountId) -> Result<InvitationDelivery, FatalError> {
    Ok(rows::read_row(view, &delivery_key(creator), "the delivery of invitations")?.unwrap_or_default())
}

fn update(tx: &mut Tx, creator: AccountId, change: impl FnOnce(&mut InvitationDelivery)) -> Result<(), FatalError> {
    if accounts::get(tx, creator)?.is_none_or(|account| account.closed_at.is_some()) {
        return Ok(());
    }
    let mut delivery = invitation_delivery(tx, creator)?;
    change(&mut delivery);
    delivery.is_stopped |=
        delivery.bounced >= BOUNCES_MIN && delivery.bounced * 1_000 >= delivery.sent * BOUNCES_PER_MILLE;
    delivery.is_stopped |= creator_messages::are_too_many_complaints(delivery.complaints, delivery.sent);
    tx.put(delivery_key(creator), &delivery);
    Ok(())
}

/// Counts the result that the worker reports for the mail of an invitation.
pub(super) fn count_result(tx: &mut Tx, mail: &Mail, state: MailState) -> Result<(), FatalError> {
    let Some(id) = mail.invitation_id else { return Ok(()) };
    if !Feature::Bounces.is_active(tx)? {
        return Ok(());
    }
    let Some(invitation) = table::invitation(tx, id)? else { return Ok(()) };
    let creator_id = invitation.creator_id;
    match state {
        MailState::Sent | MailState::Unknown => {
            tx.put(inviter_key(invitation.anyone), &LastInviter { creator_id });
            update(tx, creator_id, |delivery| delivery.sent += 1)
        }
        MailState::Failed => update(tx, creator_id, |delivery| {
            delivery.sent += 1;
            delivery.bounced += 1;
        }),
        // The person was never asked, so a cleaned list may have them again.
        MailState::Dropped if mail.tries == 1 && invitation_delivery(tx, creator_id)?.is_stopped => {
            table::delete_invitation(tx, id);
            let mut counts = table::invitation_counts(tx, creator_id)?;
            counts.asked = counts.asked.saturating_sub(1);
            table::put_invitation_counts(tx, creator_id, &counts);
            Ok(())
        }
        _ => Ok(()),
    }
}

/// Nobody is invited at these addresses again. After a bounce an account gets only the mails that it asks for, and after
/// a complaint no news. Repeating a report changes nothing.
///
/// Rejects: `BadField`.
pub(super) fn report(tx: &mut Tx, entry: &Entry, command: ReportBounces) -> Result<Reply, ApplyError> {
    let ReportBounces { addresses, are_complaints } = command;
    ensure(addresses.len() <= BATCH_MAX && Feature::Bounces.is_active(tx)?, Rejection::BadField)?;
    // No rejections from here on.
    for Bounce { anyone, account_id } in addresses {
        table::put_no_invitations(tx, anyone);
        let inviter: Option<LastInviter> = rows::read_row(tx, &inviter_key(anyone), "the last inviter")?;
        if let Some(LastInviter { creator_id }) = inviter {
            tx.delete(inviter_key(anyone));
            update(tx, creator_id, |delivery| {
                delivery.complaints += u64::from(are_complaints);
                delivery.bounced += u64::from(!are_complaints);
            })?;
        }
        match account_id {
            Some(id) if are_complaints => unsubscribe(tx, entry, id)?,
            Some(id) => accounts::mark_email_refused(tx, entry, id)?,
            None => {}
        }
        tx.flush();
    }
    Ok(Reply::Accepted)
}

fn unsubscribe(tx: &mut Tx, entry: &Entry, id: AccountId) -> Result<(), FatalError> {
    if accounts::get(tx, id)?.is_some_and(|account| account.closed_at.is_none()) {
        let mut channels = table::channels(tx, id)?;
        channels.mail_off |= Kind::Opening.bit() | Kind::Reminder.bit();
        table::put_channels(tx, id, &channels);

        // Emails about open orders keep coming, and one person's complaints about them must not stop a creator.
        if !subscriptions::subscriptions(tx, id)?.is_suppressed {
            creator_messages::count_complaint(tx, entry, id)?;
        }
        subscriptions::change_one(tx, id, NewsChange::Suppress)?;
    }
    Ok(())
}

/// Lets a creator invite and write again. The counts begin anew.
///
/// Rejects: `NotFound` (neither is stopped).
pub(super) fn resume(tx: &mut Tx, command: ResumeInvitations) -> Result<Reply, ApplyError> {
    let are_invitations_stopped = invitation_delivery(tx, command.creator_id)?.is_stopped;
    let is_news_stopped = creator_messages::is_news_stopped(tx, command.creator_id)?;
    ensure(are_invitations_stopped || is_news_stopped, Rejection::NotFound)?;

    if are_invitations_stopped {
        tx.delete(delivery_key(command.creator_id));
    }
    if is_news_stopped {
        creator_messages::resume_news(tx, command.creator_id);
    }
    Ok(Reply::Accepted)
}

#[cfg(test)]
mod tests;
