//! What follows for mails and subscriptions when an account's address is corrected, or the account is handed over.

use super::{Kind, Mail, resend, table};
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Account, GUEST_FOLLOWING_MAX};
use crate::people::{follows, sellers};
use crate::selling::orders::{self, Status};
use crate::{ApplyError, Entry, FatalError, Feature, MailId};

/// How many of the newest orders get their receipt again.
const RECEIPTS_MAX: usize = 10;

/// Applies a command of the `accounts` module, which cannot call this one.
pub(crate) fn apply_to_account(
    tx: &mut Tx,
    entry: &Entry,
    command: accounts::Command,
) -> Result<accounts::Reply, ApplyError> {
    if let accounts::Command::Vouch(vouch) = command {
        return apply_vouch(tx, entry, vouch);
    }

    let (before, mail_id) = match &command {
        accounts::Command::CorrectEmail(it) => (accounts::get(tx, it.account_id)?, Some(it.mail_id)),
        accounts::Command::ChangePassword(it) => (accounts::get(tx, it.account_id)?, None),
        _ => (None, None),
    };
    let blocked = match &command {
        accounts::Command::VerifyEmail(it) => resend::blocked(tx, it.account_id)?,
        accounts::Command::ConfirmEmail(it) => resend::blocked(tx, it.account_id)?,
        accounts::Command::RestoreEmail(it) => resend::blocked(tx, it.account_id)?,
        accounts::Command::ChangeEmail(it) => resend::blocked(tx, it.account_id)?,
        accounts::Command::ChangePassword(it) => resend::blocked(tx, it.account_id)?,
        _ => None,
    };
    let is_reset = matches!(&command, accounts::Command::ChangePassword(it) if it.by_mail == Some(true));
    let reply = sellers::apply_to_account(tx, entry, command)?;
    if let Some(account) = blocked {
        resend::resend_if_unblocked(tx, entry, account)?;
    }
    if let (Some(before), accounts::Reply::Changed(after)) = (before, &reply) {
        match mail_id {
            Some(mail_id) if after.email != before.email => mail_again(tx, entry, after, mail_id)?,
            None if !after.is_guest() && (before.is_guest() || is_reset) => hand_over(tx, entry, &before)?,
            _ => {}
        }
    }
    Ok(reply)
}

/// The operator's site proves an address as a mailed code does.
fn apply_vouch(tx: &mut Tx, entry: &Entry, vouch: Box<accounts::Vouch>) -> Result<accounts::Reply, ApplyError> {
    let before = accounts::find_customer(tx, &vouch)?.account;
    let reply = accounts::apply(tx, entry, accounts::Command::Vouch(vouch))?;

    if let (Some(before), accounts::Reply::Vouched(_)) = (before, &reply) {
        hand_over(tx, entry, &before)?;
        if before.email_refused_at.is_some() {
            resend::resend_if_unblocked(tx, entry, before.id)?;
        }
    }
    Ok(reply)
}

/// Forgets what a stranger may have left in a guest or an unconfirmed account that the reader of its mail gets: shipping
/// addresses to offer, declines, unpaid holds, and consents to show an unconfirmed address to creators.
/// A guest also loses its devices and mail settings. If its address was
/// confirmed, it got news and stays unsubscribed from them. Otherwise it unfollows everybody: the reader has not asked for
/// those mails. Does nothing for other accounts.
pub(super) fn hand_over(tx: &mut Tx, entry: &Entry, before: &Account) -> Result<(), ApplyError> {
    if before.is_guest() || before.email_verified_at.is_none() {
        orders::record_hand_over(tx, entry, before)?;
    }
    if before.email_verified_at.is_none() {
        follows::stop_sharing_email(tx, before.id)?;
    }
    if before.is_guest() {
        let mut channels = super::Channels::default();
        if before.email_verified_at.is_some() && Feature::HandOver.is_active(tx)? {
            let news = Kind::Opening.bit() | Kind::Reminder.bit() | Kind::Draw.bit();
            channels.mail_off = table::channels(tx, before.id)?.mail_off & news;
        }
        table::put_channels(tx, before.id, &channels);
    }
    if before.is_unconfirmed_guest() {
        for (creator_id, _) in follows::following(tx, before.id, None, GUEST_FOLLOWING_MAX as usize)? {
            follows::unfollow(tx, entry, &follows::Unfollow { follower_id: before.id, creator_id })?;
        }
    }
    Ok(())
}

/// Queues the mails that went to the wrong address, with the ids from `first` on.
fn mail_again(tx: &mut Tx, entry: &Entry, account: &Account, first: MailId) -> Result<(), FatalError> {
    resend::drop_failed(tx, entry, account.id)?;

    let orders = orders::of_buyer(tx, account.id, None, RECEIPTS_MAX)?;
    let paid = orders.iter().filter(|order| order.status == Status::Confirmed);
    let mut mails: Vec<_> = paid.map(|order| (Kind::Receipt, Some(order.id))).collect();
    // A guest's receipt has the link, and a guest who has not asked for one waits for that.
    let has_asked = table::requests(tx, account.id, Kind::VerifyEmail)?.is_some();
    if !account.is_guest() || has_asked && mails.is_empty() {
        mails.push((Kind::VerifyEmail, None));
    }
    for (offset, (kind, order_id)) in (0..).zip(mails) {
        let id = MailId::from_u128(u128::from_be_bytes(first.bytes()).wrapping_add(offset));
        table::insert(tx, entry, &Mail { order_id, ..Mail::new(entry, id, kind, account.id) })?;
    }
    // Otherwise the pause after a code to the old address would hold back the first one to the new address.
    table::delete_requests(tx, account.id, Kind::SignInCode);
    Ok(())
}
