//! The mails of a broadcast that the relay did not accept at the first try. They move to the mail queue, where they outlive
//! a leader and an outage, and where operators see them.

use super::{BATCH_MAX, Broadcast, Kind, Mail, MailState, QueueNews, Rejection, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::sellers::Subject;
use crate::{ApplyError, Entry, FatalError, Feature, View};

/// Queues a mail for each account. Repeating it changes nothing.
///
/// Rejects, in this order: `BadField`, `NotFound`.
pub(super) fn queue(tx: &mut Tx, entry: &Entry, command: QueueNews) -> Result<Reply, ApplyError> {
    let QueueNews { drop_id, kind, accounts, retry_in_ms } = command;
    let is_news = kind.is_broadcast() && kind != Kind::Message;
    ensure(tx.has(Feature::MailAtLeastOnce) && is_news && accounts.len() <= BATCH_MAX, Rejection::BadField)?;
    let broadcast = table::broadcast(tx, drop_id, kind)?.ok_or(Rejection::NotFound)?;

    for account in accounts {
        let mut mail = Mail::new(entry, broadcast.mail_id(account), kind, account);
        mail.subject = Some(Subject::Drop(drop_id));
        mail.due_at = Some(entry.now.after_ms(retry_in_ms));
        table::insert(tx, entry, &mail)?;
        tx.flush();
    }
    Ok(Reply::Accepted)
}

/// The broadcast that a queued mail belongs to. `None` for other mails, and once the broadcast has begun anew.
pub fn broadcast_of(view: &dyn View, mail: &Mail) -> Result<Option<Broadcast>, FatalError> {
    let Some(Subject::Drop(drop_id)) = mail.subject else { return Ok(None) };
    if !mail.kind.is_broadcast() {
        return Ok(None);
    }

    let broadcast = table::broadcast(view, drop_id, mail.kind)?;
    Ok(broadcast.filter(|broadcast| broadcast.mail_id(mail.account_id) == mail.id))
}

/// Updates the counts of a broadcast when one of its mails gets a new state. Does nothing for other mails.
pub(super) fn count_change(tx: &mut Tx, before: &Mail, state: MailState) -> Result<(), FatalError> {
    let Some(stored) = broadcast_of(tx, before)? else { return Ok(()) };
    let is_missed = |state| matches!(state, MailState::Failed | MailState::Dropped);

    let mut broadcast = stored.clone();
    let counts = &mut broadcast.mail;
    counts.sent += u64::from(state == MailState::Sent);
    counts.failed = (counts.failed + u64::from(is_missed(state))).saturating_sub(is_missed(before.state).into());
    if broadcast != stored {
        table::put_broadcast(tx, &broadcast, stored.is_open());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::notifying::messaging::Resend;
    use crate::notifying::messaging::testing::{FOLLOWER, RETRY_MS};

    #[test]
    fn queued_news_counts_for_its_broadcast_once_it_has_a_result() {
        let mut machine = Machine::with_followers(1);
        machine.announce(Kind::Opening);
        let id = machine.broadcast(Kind::Opening).mail_id(FOLLOWER);
        let number = u128::from_be_bytes(id.bytes());
        let counts = |machine: &Machine| {
            let progress = machine.broadcast(Kind::Opening).mail;
            (progress.sent, progress.failed)
        };

        for _ in 0..2 {
            let accounts = vec![FOLLOWER];
            let queue = QueueNews { drop_id: drop(1).drop_id, kind: Kind::Opening, accounts, retry_in_ms: RETRY_MS };
            machine.run(queue).expect("the broadcast exists");
        }
        assert!(machine.mail(number).is_bulk());
        assert_eq!(machine.begin_mail(number), None, "it has just had a try");

        machine.now.0 += RETRY_MS;
        machine.begin_mail(number);
        machine.report_mail(number, 1, MailState::Failed);
        assert_eq!(counts(&machine), (0, 1));

        machine.run(Resend { id }).expect("it has failed");
        machine.begin_mail(number);
        machine.report_mail(number, 2, MailState::Sent);
        assert_eq!(counts(&machine), (1, 0));
    }
}
