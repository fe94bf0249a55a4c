//! Messages to people outside of the shop's pages: mails, pushes to their devices, and invitations.
//!
//! What one person must get exactly (a code, a receipt, an offer) is a mail. What all followers of a creator hear is
//! one broadcast, whatever their number. The leader creates both from events behind a cursor, so a purchase writes
//! nothing for them.
//!
//! ```text
//!  enqueue, request ──► pending ──begin──► sending ──► sent, failed, dropped
//!                          ▲  ▲               │                  │
//!                          │  └─later, lost───┘                  │
//!                          └────────────resend, wake─────────────┘
//!
//!  followers of a broadcast, for each channel: ──take──► range of a node ──finish──► counted
//!                                               ▲               │
//!                                               └───give back───┘
//! ```
//!
//! The state has the intent before a recipient is named to the relay, and the outcome after it. A mail whose outcome is
//! lost is sent again with the same id, because a duplicate does less harm than a loss.
//!
//! A mail row has neither an address nor a text: both are looked up when it is sent. The addresses of invited people are
//! sealed with keys that end, like those of parcels.

mod advance;
mod bounces;
mod creator_alerts;
mod devices;
mod failed;
mod guests;
mod invite;
mod message_mails;
mod messages;
mod news_mails;
mod notices;
mod recipients;
mod request_mail;
mod resend;
mod rewind;
mod send;
mod senders;
mod subscriptions;
mod table;
mod types;
mod unsent_offers;
mod usage;

pub use bounces::{InvitationDelivery, invitation_delivery};
pub use creator_alerts::may_alert_creator;
pub use failed::failed_mails;
pub(crate) use failed::{backfill, needs_backfill, skip_backfill_if_empty, wrongly_indexed};
pub(crate) use guests::apply_to_account;
pub use messages::{
    AddDevice, AddKeys, Advance, AnswerInvitation, Bounce, ChangeNews, Command, Enqueue, ExtendOffers, FinishedRange,
    GivenBack, GoneDevice, Invite, InviteCounts, MailResult, MarkUnreachable, NewBroadcast, NewFollower, NewInvitation,
    NewMail, NewsChange, NextRange, QueueNews, RecordMail, RecordMessage, Rejection, RemoveDevices, ReplaceSecret,
    Reply, ReportBounces, RequestMail, Resend, ResendAll, ResumeInvitations, SetChannels, SetCreatorChannels,
    SignInByCode, Wake,
};
pub use news_mails::broadcast_of;
pub(crate) use notices::{mail_about_order, mail_about_unmatched_withdrawal, mail_reporter};
pub use recipients::{audience, creator_of, mail_recipient, message_recipient, push_recipient};
pub(crate) use request_mail::forget;
pub(crate) use rewind::rewind;
pub use senders::{Sender, SenderId};
pub(crate) use subscriptions::apply_to_follows;
pub use subscriptions::{Subscriptions, channels_for, subscriptions};
pub(crate) use table::{all_broadcasts, all_due, all_expiries, expire_mail, first_expired};
pub use table::{
    broadcast, channels, cursor, deferred_mails, due_from, due_mails, invitation, invitation_counts, keys, mail, mails,
    may_invite, open_broadcasts, requests,
};
pub use types::{
    ANSWER_MAX, BATCH_MAX, Broadcast, CODE_GUESSES, Channel, Channels, Cutoff, DEVICES_MAX, Device, ENDPOINT_MAX,
    INVITATIONS_MAX, Invitation, InvitationCounts, InvitationStatus, Keys, Kind, Mail, MailState, OFFER_URGENCY,
    Progress, RANGES_MAX, RETENTION_MS, Requests, SENDING_MS, TRIES_MAX, TRIES_MS, TakenRange, WAKE_ACCOUNTS_MAX,
    WAKES_MAX,
};
pub use unsent_offers::offer_to_extend;
pub use usage::{CreatorUsage, Usage, creator_usage, usage};

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, Feature};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::AddKeys(keys) => add_keys(tx, keys),
        Command::ReplaceSecret(command) => replace_secret(tx, &command),
        Command::RequestMail(command) => request_mail::request_mail(tx, entry, command),
        Command::Enqueue(command) => send::enqueue(tx, entry, command),
        Command::RecordMail(command) => send::record_mail(tx, entry, command),
        Command::Resend(command) => resend::resend(tx, entry, &command),
        Command::ResendAll(command) => resend::resend_all(tx, entry, &command),
        Command::Wake(command) => resend::wake(tx, entry, &command),
        Command::ExtendOffers(command) => unsent_offers::extend(tx, entry, &command),
        Command::QueueNews(command) => news_mails::queue(tx, entry, command),
        Command::Advance(command) => advance::advance(tx, entry, command),
        Command::ReportBounces(command) => bounces::report(tx, entry, command),
        Command::ResumeInvitations(command) => bounces::resume(tx, command),
        Command::RecordMessage(command) => message_mails::record(tx, entry, command),
        Command::ChangeNews(command) => subscriptions::change(tx, command),
        Command::MarkUnreachable(command) => devices::mark_unreachable(tx, entry, command),
        Command::SetChannels(command) => devices::set_channels(tx, command),
        Command::SetCreatorChannels(command) => devices::set_creator_channels(tx, command),
        Command::AddDevice(command) => devices::add_device(tx, entry, command),
        Command::RemoveDevices(command) => devices::remove_devices(tx, command),
        Command::SignInByCode(command) => request_mail::sign_in_by_code(tx, entry, command),
        Command::Invite(command) => invite::invite(tx, entry, command),
        Command::AnswerInvitation(command) => invite::answer(tx, entry, command),
    }
}

/// Adds the first keys. Two leaders may propose some: the first in the log win.
fn add_keys(tx: &mut Tx, new: Keys) -> Result<Reply, ApplyError> {
    if let Some(first) = table::keys(tx)? {
        return Ok(Reply::Keys(first));
    }
    table::put_keys(tx, &new);
    Ok(Reply::Keys(new))
}

/// A cluster without keys has signed nothing, so it has nothing to replace.
fn replace_secret(tx: &mut Tx, command: &ReplaceSecret) -> Result<Reply, ApplyError> {
    if tx.has(Feature::ReplacedSecrets)
        && let Some(keys) = table::keys(tx)?
    {
        table::put_keys(tx, &Keys { replacement: Some(command.secret), ..keys });
    }
    Ok(Reply::Accepted)
}

#[cfg(test)]
mod testing;
