use super::{CONTENT_MAX, Decide, Decision, Rejection, Reply, Report, Verdict, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::notifying::messaging::{self, Kind};
use crate::people::sellers;
use crate::{ApplyError, Entry};

/// Dismisses a report, or takes its subject down, and queues the mail to the reporter. The same verdict again changes
/// nothing. A dismissal can be replaced by a takedown.
///
/// Rejects, in this order: `BadField`, `NotFound`, `AlreadyTakenDown`, and what [`sellers::take_down`] rejects.
pub(super) fn decide(tx: &mut Tx, entry: &Entry, command: Decide) -> Result<Reply, ApplyError> {
    let Decide { id, takedown, content, mail_id } = command;
    ensure((1..=CONTENT_MAX).contains(&content.sealed.len()), Rejection::BadField)?;
    let before = table::get(tx, id)?.ok_or(Rejection::NotFound)?;
    let verdict = if takedown.is_some() { Verdict::TakenDown } else { Verdict::Dismissed };
    match before.decision.map(|decision| decision.verdict) {
        Some(earlier) if earlier == verdict => return Ok(Reply::Decided),
        Some(Verdict::TakenDown) => return Err(Rejection::AlreadyTakenDown.into()),
        Some(Verdict::Dismissed) | None => {}
    }
    // Many people may report the same thing. Its creator gets one statement of reasons.
    if let Some(takedown) = takedown
        && sellers::takedown(tx, takedown.subject)?.is_none()
    {
        sellers::take_down(tx, entry, takedown)?;
    }
    table::delete(tx, &before)?;
    table::insert(tx, &Report { content, decision: Some(Decision { verdict, at: entry.now }), ..before })?;
    if let Some(mail_id) = mail_id {
        messaging::mail_reporter(tx, entry, mail_id, Kind::ReportDecided, id)?;
    }
    Ok(Reply::Decided)
}
