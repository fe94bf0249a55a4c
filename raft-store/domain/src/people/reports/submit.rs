use super::types::{Quota, Source};
use super::{CONTENT_MAX, OPEN_MAX, PER_MAILBOX_PER_DAY, PER_NETWORK_PER_DAY, Rejection, Reply, Report, Submit, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::notifying::messaging::{self, Kind};
use crate::{ApplyError, Entry};

/// Records a report, and queues the mail that confirms it.
///
/// Rejects, in this order: `BadField`, `IdTaken`, `QuotaUsed`, `TooManyOpen`. Emits nothing.
pub(super) fn submit(tx: &mut Tx, entry: &Entry, command: Submit) -> Result<Reply, ApplyError> {
    let Submit { id, content, network, mailbox, mail_id } = command;
    ensure((1..=CONTENT_MAX).contains(&content.sealed.len()), Rejection::BadField)?;
    ensure(table::get(tx, id)?.is_none(), Rejection::IdTaken)?;
    use_quota(tx, entry, Source::Network, network, PER_NETWORK_PER_DAY)?;
    if let Some(mailbox) = mailbox {
        use_quota(tx, entry, Source::Mailbox, mailbox, PER_MAILBOX_PER_DAY)?;
    }
    ensure(table::open_count(tx)? < OPEN_MAX, Rejection::TooManyOpen)?;
    table::insert(tx, &Report { id, received_at: entry.now, content, decision: None })?;
    // Without a mailbox, no quota would limit the mails.
    if let Some(mail_id) = mail_id.filter(|_| mailbox.is_some()) {
        messaging::mail_reporter(tx, entry, mail_id, Kind::ReportReceived, id)?;
    }
    Ok(Reply::Received { id, at: entry.now })
}

fn use_quota(tx: &mut Tx, entry: &Entry, source: Source, digest: u16, per_day: u32) -> Result<(), ApplyError> {
    let day = entry.now.day();
    let used = table::quota_used(tx, source, digest, day)?;
    ensure(used < per_day, Rejection::QuotaUsed)?;
    table::put_quota(tx, source, digest, &Quota { day, used: used + 1 });
    Ok(())
}
