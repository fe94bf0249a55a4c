//! Sends mails again that have not arrived: when an operator asks for it, when the relay works again, and when the block
//! of an address ends.

use super::{
    BATCH_MAX, Mail, MailState, Rejection, Reply, Resend, ResendAll, WAKE_ACCOUNTS_MAX, Wake, failed, send, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature};

/// The failed mails of an account are looked for among so many newest ones. An operator can still send older ones.
const SEARCHED_MAX: usize = 2_000;
/// The maximum number of mails that one account gets when its block ends.
const UNBLOCKED_MAX: usize = 50;

/// Sends a mail again, at once and with the same id, and lifts the block of its address.
///
/// Rejects, in this order: `NotFound`, `WrongState` (it was sent, or is being sent). Before state version 10 it lifts no
/// block, and rejects a pending mail in place of a sent one.
pub(super) fn resend(tx: &mut Tx, entry: &Entry, command: &Resend) -> Result<Reply, ApplyError> {
    let before = table::mail(tx, command.id)?.ok_or(Rejection::NotFound)?;
    if !tx.has(Feature::MailAtLeastOnce) {
        ensure(!matches!(before.state, MailState::Pending | MailState::Sending), Rejection::WrongState)?;
        let mail = Mail { state: MailState::Pending, due_at: Some(entry.now), ..before.clone() };
        send::change_state(tx, entry, &before, &mail)?;
        return Ok(Reply::Resent(mail));
    }

    ensure(can_be_resent(&before), Rejection::WrongState)?;
    Ok(Reply::Resent(resend_one(tx, entry, &before)?))
}

/// Does the same for several mails, and skips those that [`resend`] rejects.
///
/// Rejects: `BadField`.
pub(super) fn resend_all(tx: &mut Tx, entry: &Entry, command: &ResendAll) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::MailAtLeastOnce) && command.ids.len() <= BATCH_MAX, Rejection::BadField)?;

    for &id in &command.ids {
        if let Some(before) = table::mail(tx, id)?
            && can_be_resent(&before)
        {
            resend_one(tx, entry, &before)?;
            tx.flush();
        }
    }
    Ok(Reply::Accepted)
}

/// Makes deferred and failed mails due, and counts that. Skips others, and those that fail alone. Lifts blocks.
///
/// Rejects: `BadField`.
pub(super) fn wake(tx: &mut Tx, entry: &Entry, command: &Wake) -> Result<Reply, ApplyError> {
    let are_few = command.ids.len() <= BATCH_MAX && command.unblocked.len() <= WAKE_ACCOUNTS_MAX;
    ensure(tx.has(Feature::MailAtLeastOnce) && are_few, Rejection::BadField)?;

    for &account in &command.unblocked {
        accounts::clear_email_refused(tx, entry, account)?;
        resend_if_unblocked(tx, entry, account)?;
    }
    for &id in &command.ids {
        let Some(before) = table::mail(tx, id)? else { continue };
        let is_deferred = before.state == MailState::Pending && before.due_at > Some(entry.now);
        if (is_deferred || before.state == MailState::Failed) && !before.fails_alone() {
            make_due(tx, entry, &before, Some(before.wakes.unwrap_or(0) + 1))?;
            tx.flush();
        }
    }
    Ok(Reply::Accepted)
}

fn can_be_resent(mail: &Mail) -> bool {
    !matches!(mail.state, MailState::Sending | MailState::Sent)
}

fn resend_one(tx: &mut Tx, entry: &Entry, before: &Mail) -> Result<Mail, FatalError> {
    if before.goes_to_own_address() {
        accounts::clear_email_refused(tx, entry, before.account_id)?;
    }
    make_due(tx, entry, before, None)
}

/// The relay's last response is forgotten, since it is no longer why the mail waits.
pub(super) fn make_due(tx: &mut Tx, entry: &Entry, before: &Mail, wakes: Option<u32>) -> Result<Mail, FatalError> {
    let mail = Mail { state: MailState::Pending, due_at: Some(entry.now), answer: None, wakes, ..before.clone() };
    send::change_state(tx, entry, before, &mail)?;
    Ok(mail)
}

/// The account, if its address is blocked.
pub(super) fn blocked(tx: &Tx, id: AccountId) -> Result<Option<AccountId>, FatalError> {
    let is_blocked = accounts::get(tx, id)?.is_some_and(|account| account.email_refused_at.is_some());
    Ok(is_blocked.then_some(id))
}

/// Sends what an account has missed, if its block has just ended.
pub(super) fn resend_if_unblocked(tx: &mut Tx, entry: &Entry, account: AccountId) -> Result<(), FatalError> {
    if blocked(tx, account)?.is_some() {
        return Ok(());
    }

    for mail in failed_of(tx, account)? {
        make_due(tx, entry, &mail, None)?;
        tx.flush();
    }
    Ok(())
}

/// Gives up the failed mails of an account whose mistyped address was corrected, since it gets new ones.
pub(super) fn drop_failed(tx: &mut Tx, entry: &Entry, account: AccountId) -> Result<(), FatalError> {
    for before in failed_of(tx, account)? {
        send::change_state(tx, entry, &before, &Mail { state: MailState::Dropped, ..before.clone() })?;
        tx.flush();
    }
    Ok(())
}

/// Empty before state version 10, which has no index.
fn failed_of(tx: &Tx, account: AccountId) -> Result<Vec<Mail>, FatalError> {
    let mut mails = Vec::new();
    for (id, account_id) in failed::failed_mails(tx, None, SEARCHED_MAX)? {
        if account_id == account
            && mails.len() < UNBLOCKED_MAX
            && let Some(mail) = table::mail(tx, id)?
            && mail.goes_to_own_address()
        {
            mails.push(mail);
        }
    }
    Ok(mails)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MailId;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::messaging::testing::{FOLLOWER, receipt};
    use crate::notifying::messaging::{MarkUnreachable, WAKES_MAX};
    use crate::people::accounts::ConfirmEmail;

    const FIRST: MailId = MailId::from_u128(1);

    /// The relay has refused the first receipt, and the follower's address is blocked.
    fn refused() -> Machine {
        let mut machine = Machine::with_followers(1);
        machine.create_messages(vec![receipt(1), receipt(2)], vec![]);
        machine.begin_mail(1);
        machine.run(MarkUnreachable { devices: vec![], emails: vec![FOLLOWER] }).expect("it is never rejected");
        machine.report_mail(1, 1, MailState::Failed);
        machine
    }

    fn is_blocked(machine: &Machine) -> bool {
        let account = accounts::get(&machine.view, FOLLOWER).expect("in-memory reads do not fail");
        account.expect("it exists").email_refused_at.is_some()
    }

    #[test]
    fn resending_lifts_the_block_and_sends_no_mail_that_has_arrived() {
        let mut machine = refused();
        assert_eq!(machine.run(Resend { id: MailId::from_u128(9) }), Err(Rejection::NotFound.into()));
        machine.run(Resend { id: FIRST }).expect("it has failed");
        assert!(!is_blocked(&machine));

        assert_eq!(machine.begin_mail(1), Some(2));
        assert_eq!(machine.run(Resend { id: FIRST }), Err(Rejection::WrongState.into()));
        machine.report_mail(1, 2, MailState::Sent);
        assert_eq!(machine.run(Resend { id: FIRST }), Err(Rejection::WrongState.into()));
        machine.run(ResendAll { ids: vec![FIRST] }).expect("it skips that one");
        assert_eq!(machine.mail(1).state, MailState::Sent);
    }

    #[test]
    fn deferred_and_failed_mails_are_resent_together() {
        let mut machine = refused();
        machine.begin_mail(2);
        machine.report_mail(2, 1, MailState::Pending);
        assert_eq!(machine.begin_mail(2), None);

        machine.run(ResendAll { ids: vec![FIRST, MailId::from_u128(2)] }).expect("they are few");
        assert_eq!([1, 2].map(|id| machine.begin_mail(id)), [Some(2), Some(2)]);
    }

    #[test]
    fn an_owner_who_confirms_the_address_gets_what_has_failed() {
        let mut machine = refused();
        let account = accounts::get(&machine.view, FOLLOWER).expect("in-memory reads do not fail");
        let email = account.expect("it exists").email;
        machine.run(ConfirmEmail { account_id: FOLLOWER, email }).expect("it is her address");
        assert!(!is_blocked(&machine));
        assert_eq!(machine.begin_mail(1), Some(2));
    }

    #[test]
    fn a_mail_that_fails_alone_is_woken_no_more() {
        let mut machine = Machine::with_followers(1);
        machine.create_messages(vec![receipt(1)], vec![]);
        for number in 1..=WAKES_MAX + 1 {
            assert_eq!(machine.begin_mail(1), Some(number));
            machine.report_mail(1, number, MailState::Pending);
            machine.run(Wake { ids: vec![FIRST], unblocked: vec![] }).expect("it is one");
        }
        assert_eq!(machine.begin_mail(1), None);

        machine.run(Resend { id: FIRST }).expect("it is deferred");
        assert!(!machine.mail(1).fails_alone(), "the operator may have removed its cause");
    }
}
