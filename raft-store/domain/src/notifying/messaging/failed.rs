//! The index of failed mails, which operators read instead of all mails of thirty days.

use std::collections::BTreeSet;

use minicbor::{Decode, Encode};

use super::{Mail, MailState, resend, table};
use crate::foundation::transaction::Tx;
use crate::storage::{codec, keys, rows};
use crate::{AccountId, Entry, FatalError, Feature, MailId, View};

/// How far the backfill has come. It reads the newest mails first.
#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    #[n(0)]
    last: Option<MailId>,
    #[n(1)]
    is_done: bool,
}

fn index_key(id: MailId) -> Vec<u8> {
    [&keys::FAILED_MAIL[..], &id.bytes()].concat()
}

fn progress(view: &dyn View) -> Result<Progress, FatalError> {
    Ok(rows::read_row(view, &keys::FAILED_MAIL_BACKFILL, "the backfill of failed mails")?.unwrap_or_default())
}

/// Follows a change of a mail. `before` is absent for a new one, and `after` for one that is deleted.
pub(super) fn update_index(tx: &mut Tx, before: Option<&Mail>, after: Option<&Mail>) {
    if !tx.has(Feature::MailAtLeastOnce) {
        return;
    }

    match (before, after) {
        (_, Some(mail)) if mail.state == MailState::Failed => tx.put(index_key(mail.id), &mail.account_id),
        (Some(mail), _) if mail.state == MailState::Failed => tx.delete(index_key(mail.id)),
        _ => {}
    }
}

/// At most `limit` failed mails with their accounts, newest first, older than `before`.
pub fn failed_mails(
    view: &dyn View,
    before: Option<MailId>,
    limit: usize,
) -> Result<Vec<(MailId, AccountId)>, FatalError> {
    const WHAT: &str = "the index of failed mails";
    let before = before.map(|id| id.bytes());

    let mut failed = Vec::new();
    for (key, account) in rows::rows_before(view, &keys::FAILED_MAIL, before.as_ref().map(|id| &id[..]), limit)? {
        let id = keys::id_at(&key, keys::FAILED_MAIL.len()).ok_or_else(|| FatalError::new(WHAT, "a short key"))?;
        failed.push((MailId::from_bytes(id), codec::decode(&account, WHAT)?));
    }
    Ok(failed)
}

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::MailAtLeastOnce.is_active(view)? && !progress(view)?.is_done)
}

/// Called when a state version is activated, so that a new shop need not wait for a tick.
pub(crate) fn skip_backfill_if_empty(tx: &mut Tx) -> Result<(), FatalError> {
    if needs_backfill(tx)? && table::mails(tx, None, 1)?.is_empty() {
        tx.put(keys::FAILED_MAIL_BACKFILL, &Progress { last: None, is_done: true });
    }
    Ok(())
}

/// Reads at most `limit` mails of older state versions. It indexes those that have failed, and sends those again whose
/// result was lost. Returns the number of operations, at least 1.
pub(crate) fn backfill(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    let mails = table::mails(tx, progress(tx)?.last, limit)?;
    for mail in &mails {
        match mail.state {
            MailState::Failed => update_index(tx, None, Some(mail)),
            // The creator's counts have such an invitation as sent, and nobody is invited twice.
            MailState::Unknown if mail.invitation_id.is_none() => drop(resend::make_due(tx, entry, mail, None)?),
            _ => {}
        }
        tx.flush();
    }

    let progress = Progress { last: mails.last().map(|mail| mail.id), is_done: mails.len() < limit };
    tx.put(keys::FAILED_MAIL_BACKFILL, &progress);
    Ok(mails.len().max(1))
}

/// A mail that is in the index and has not failed, or that is missing although the backfill is done. For invariant checks.
pub(crate) fn wrongly_indexed(view: &dyn View) -> Result<Option<MailId>, FatalError> {
    let is_done = progress(view)?.is_done;
    let mut indexed: BTreeSet<_> = failed_mails(view, None, usize::MAX)?.into_iter().collect();
    for mail in table::mails(view, None, usize::MAX)? {
        if mail.state == MailState::Failed && !indexed.remove(&(mail.id, mail.account_id)) && is_done {
            return Ok(Some(mail.id));
        }
    }
    Ok(indexed.pop_first().map(|(id, _)| id))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::scheduler::Tick;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::messaging::RETENTION_MS;
    use crate::notifying::messaging::testing::{FOLLOWER, receipt};

    #[test]
    fn an_upgrade_indexes_failed_mails_and_sends_those_whose_result_was_lost() {
        let mut machine = Machine::at_version(9).and_followers(1);
        machine.create_messages((1..=3).map(receipt).collect(), vec![]);
        for (id, state) in (1..).zip([MailState::Failed, MailState::Unknown, MailState::Sent]) {
            machine.begin_mail(id);
            machine.report_mail(id, 1, state);
        }

        machine.activate_latest_version();
        while needs_backfill(&machine.view).expect("in-memory reads do not fail") {
            machine.run(Tick::new(2).with_backfill()).expect("ticks succeed");
        }
        let failed = |machine: &Machine| failed_mails(&machine.view, None, 9).expect("in-memory reads do not fail");
        assert_eq!(failed(&machine), [(MailId::from_u128(1), FOLLOWER)]);
        assert_eq!([2, 3].map(|id| machine.mail(id).state), [MailState::Pending, MailState::Sent]);

        machine.now.0 += RETENTION_MS;
        machine.tick();
        assert_eq!(failed(&machine), []);
    }
}
