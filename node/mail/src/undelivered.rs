//! The mails that have not arrived, and why. The page *Mail*, the doctor and the leader's wakes all read them here.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging::{self, Kind, Mail, MailState};
use livedrop_domain::{FatalError, MailId, Timestamp, View};

use super::replies;

/// What stands for the relay's response in a mail that was not given to it.
pub(super) const BLOCKED: &str = "the address is blocked, because the relay has rejected it before";
pub(super) const NOT_COMPOSED: &str = "the shop could not write it";

/// A mail that has not arrived after this time is late.
pub const LATE_MS: u64 = 30_000;
/// So many failed mails are read, and as many deferred and due ones of each urgency.
const READ_MAX: usize = 2_000;
/// Applying waits for a read.
const MAILS_PER_READ: usize = 100;

/// Why a mail has not arrived.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// The relay has responded with this code and, if it gave one, enhanced status code, as in `451 4.3.0`.
    Response(String),
    NoResponse,
    NotComposed,
    WrongAddress,
    FullMailbox,
    /// It has no result yet.
    Queued,
}

impl Cause {
    pub fn of(mail: &Mail) -> Cause {
        let Some(answer) = mail.answer.as_deref() else { return Cause::Queued };
        let code = answer.get(..3).unwrap_or_default();
        let status = replies::status(answer);
        let is_status = status.contains('.') && status.chars().all(|it| it.is_ascii_digit() || it == '.');

        if answer == BLOCKED || answer == super::INVALID_ADDRESS || replies::is_wrong_address(answer) {
            Cause::WrongAddress
        } else if answer == NOT_COMPOSED {
            Cause::NotComposed
        } else if code.parse::<u16>().is_err() {
            Cause::NoResponse
        } else if replies::is_about_mailbox(answer) {
            Cause::FullMailbox
        } else if is_status {
            Cause::Response(format!("{code} {status}"))
        } else {
            Cause::Response(code.to_owned())
        }
    }
}

/// Whether the relay is why a mail has not arrived, as far as the shop can tell, and not its recipient.
pub fn is_held_by_relay(mail: &Mail) -> bool {
    let is_about_recipient = match Cause::of(mail) {
        // Such a mail is deferred only while the relay refuses everybody.
        Cause::WrongAddress => mail.state == MailState::Failed,
        Cause::FullMailbox => true,
        _ => false,
    };
    !is_about_recipient && !mail.fails_alone()
}

/// Whether another try is likely to succeed once the relay accepts other mails.
pub(super) fn waits_for_relay(mail: &Mail) -> bool {
    let Some(answer) = &mail.answer else { return false };
    let is_rejected = mail.state == MailState::Failed && replies::is_about_content(answer);
    is_held_by_relay(mail) && !is_rejected
}

/// Whether it should have arrived by now. Bulk mails may wait for hours, for the rate or the quota, until they have a try.
pub fn is_late(mail: &Mail, now: Timestamp) -> bool {
    let had_its_turn = !mail.is_bulk() || mail.answer.is_some();
    had_its_turn && is_held_by_relay(mail) && now.since_ms(mail.created_at) >= LATE_MS
}

/// Visits the mails that have failed or wait for another try. Returns `false` if there are more than it reads.
pub(super) async fn visit_tried(
    backend: &dyn Backend,
    mut visitor: impl FnMut(&Mail) + Send,
) -> Result<bool, FatalError> {
    let now = backend.now();
    let failed = |view: &dyn View| {
        let failed = messaging::failed_mails(view, None, READ_MAX)?;
        Ok(failed.into_iter().map(|(id, _)| id).collect())
    };

    let mut is_complete = visit_ids(backend, failed, &mut visitor).await?;
    for urgency in Kind::URGENCIES {
        let deferred = |view: &dyn View| messaging::deferred_mails(view, urgency, now, READ_MAX);
        is_complete &= visit_ids(backend, deferred, &mut visitor).await?;
    }
    Ok(is_complete)
}

/// Visits all mails that have not arrived and are still wanted. Returns `false` if there are more than it reads. A mail
/// whose state changes meanwhile is visited at most once.
pub async fn visit(backend: &dyn Backend, mut visitor: impl FnMut(&Mail) + Send) -> Result<bool, FatalError> {
    let now = backend.now();
    let mut seen = std::collections::BTreeSet::new();
    let mut visit_once = |mail: &Mail| {
        if seen.insert(mail.id) {
            visitor(mail);
        }
    };

    let mut is_complete = visit_tried(backend, &mut visit_once).await?;
    for urgency in Kind::URGENCIES {
        let due = |view: &dyn View| {
            let due = messaging::due_from(view, urgency, (Timestamp(0), MailId::from_u128(0)), now, READ_MAX)?;
            Ok(due.into_iter().map(|(_, id)| id).collect())
        };
        is_complete &= visit_ids(backend, due, &mut visit_once).await?;
    }
    Ok(is_complete)
}

async fn visit_ids(
    backend: &dyn Backend,
    read_ids: impl Fn(&dyn View) -> Result<Vec<MailId>, FatalError> + Send,
    visitor: &mut (impl FnMut(&Mail) + Send),
) -> Result<bool, FatalError> {
    let ids = read_state(backend, read_ids)?.value;
    for ids in ids.chunks(MAILS_PER_READ) {
        let read = |view: &dyn View| ids.iter().map(|id| messaging::mail(view, *id)).collect::<Result<Vec<_>, _>>();
        for mail in read_state(backend, read)?.value.into_iter().flatten() {
            if !matches!(mail.state, MailState::Sent | MailState::Dropped) {
                visitor(&mail);
            }
        }
        tokio::task::yield_now().await;
    }
    Ok(ids.len() < READ_MAX)
}
