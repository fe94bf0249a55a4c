//! Mails and broadcasts that follow from events, and the tries to send mails.

use super::{
    ANSWER_MAX, BATCH_MAX, Broadcast, Enqueue, Kind, Mail, MailResult, MailState, NewBroadcast, NewMail, Progress,
    RecordMail, Rejection, Reply, SENDING_MS, TRIES_MAX, TRIES_MS, bounces, creator_alerts, message_mails, news_mails,
    table, usage,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::{draws, drops};
use crate::{ApplyError, Entry, FatalError, Feature, HOUR_MS};

/// Like [`SENDING_MS`], for the mails that state versions before 10 do not send twice. It is longer than any try.
const SINGLE_SENDING_MS: u64 = 120_000;
/// Among so many first tries, one whose result is lost is repeated at once.
const PROMPT_TRIES: u32 = 3;
/// The least time between two corrections of one drop. Further moves within it share the second one.
const CORRECTION_GAP_MS: u64 = HOUR_MS;

/// Creates the mails and broadcasts that follow from events, and advances the cursor. Skips what exists, so that two
/// leaders create each once; news of disabled creators; and the end of a sale without a word about its opening. Entrants
/// hear of a draw also if its creator is disabled, and a broadcast about one begins anew once they have heard of it: who
/// knows of the closing must also hear of a failure. A reminder begins anew once it is outdated.
///
/// Rejects, in this order: `BadField`, `Stale`.
pub(super) fn enqueue(tx: &mut Tx, entry: &Entry, command: Enqueue) -> Result<Reply, ApplyError> {
    let Enqueue { from, through, mails, broadcasts } = command;
    let is_mail = |new: &NewMail| !new.kind.is_broadcast() && new.kind != Kind::Invitation;
    let mails_fit = mails.len() <= BATCH_MAX && mails.iter().all(is_mail);
    let is_broadcast = |new: &NewBroadcast| new.kind.is_broadcast() || new.kind.is_creator_alert();
    let broadcasts_fit = broadcasts.len() <= BATCH_MAX && broadcasts.iter().all(is_broadcast);
    ensure(from.is_none_or(|from| through >= from) && mails_fit && broadcasts_fit, Rejection::BadField)?;
    ensure(from == table::cursor(tx)?, Rejection::Stale)?;
    // No rejections from here on.
    for NewMail { id, kind, account_id, order_id, subject, reason } in mails {
        let mut mail = Mail { order_id, subject, reason, ..Mail::new(entry, id, kind, account_id) };
        if kind == Kind::WaitlistOffer && tx.has(Feature::OfferMailsFirst) {
            mail.goes_first = Some(true);
        }
        table::insert(tx, entry, &mail)?;
        tx.flush();
    }
    for new in broadcasts {
        add_broadcast(tx, entry, new)?;
        tx.flush();
    }
    if from != Some(through) {
        table::put_cursor(tx, through);
    }
    Ok(Reply::Enqueued { cursor: through })
}

fn add_broadcast(tx: &mut Tx, entry: &Entry, new: NewBroadcast) -> Result<(), FatalError> {
    let NewBroadcast { drop_id, creator_id, kind, by_mail, starts_after } = new;
    if kind.is_creator_alert() {
        return creator_alerts::raise(tx, entry, drop_id, kind);
    }
    let before = table::broadcast(tx, drop_id, kind)?;
    let drop = drops::get(tx, drop_id)?;
    let is_outdated = match (&before, &drop) {
        (Some(before), Some(drop)) => before.is_outdated(tx, drop, entry.now)?,
        _ => false,
    };
    let results_at = if kind == Kind::Draw { draws::get(tx, drop_id)?.and_then(|draw| draw.results_at) } else { None };
    let is_known = |before: &Broadcast| match kind {
        // Each entrant who did not win causes a command, but they share one broadcast.
        Kind::Draw => results_at.map_or(before.mail == Progress::default(), |at| before.created_at >= at),
        Kind::Correction => before.is_open() && before.created_at > entry.now,
        _ => !is_outdated,
    };
    let is_needless = before.as_ref().is_some_and(is_known)
        || kind != Kind::Draw && accounts::is_disabled(tx, creator_id)?
        || kind == Kind::SoldOut && table::broadcast(tx, drop_id, Kind::Opening)?.is_none();
    if !is_needless {
        let mail = Progress { is_complete: !by_mail || kind == Kind::SoldOut, ..Progress::default() };
        let push = Progress { is_complete: kind == Kind::Draw, ..Progress::default() };
        let created_at = match &before {
            Some(before) if kind == Kind::Correction => {
                before.created_at.min(entry.now).after_ms(CORRECTION_GAP_MS).max(entry.now)
            }
            _ => entry.now,
        };
        let mut broadcast = Broadcast {
            drop_id,
            kind,
            creator_id,
            created_at,
            mail,
            push,
            starts_after: None,
            reminds_of: None,
            cutoff: None,
        };
        if tx.has(Feature::FairNews) {
            broadcast.starts_after = starts_after;
            if kind == Kind::Reminder {
                broadcast.reminds_of = drop.map(|drop| drop.starts_at);
            }
            if starts_after.is_some() {
                usage::count_broadcast(tx, creator_id, kind)?;
            }
        }
        table::put_broadcast(tx, &broadcast, before.is_some_and(|before| before.is_open()));
    }
    Ok(())
}

/// Records the results of tries, and begins others. Results of earlier tries are ignored, and so are mails to begin that
/// are not due any more.
///
/// Rejects: `BadField`.
pub(super) fn record_mail(tx: &mut Tx, entry: &Entry, command: RecordMail) -> Result<Reply, ApplyError> {
    let RecordMail { results, begin } = command;
    let is_valid = |result: &MailResult| {
        let answer_bytes = result.answer.as_ref().map_or(0, String::len);
        result.state != MailState::Sending && answer_bytes <= ANSWER_MAX
    };
    let are_few = results.len() <= BATCH_MAX && begin.len() <= BATCH_MAX;
    ensure(are_few && results.iter().all(is_valid), Rejection::BadField)?;
    // No rejections from here on.
    for result in results {
        record_result(tx, entry, result)?;
        tx.flush();
    }
    let mut begun = Vec::new();
    for id in begin {
        let is_due = |mail: &Mail| mail.state == MailState::Pending && mail.due_at.is_some_and(|at| at <= entry.now);
        let Some(before) = table::mail(tx, id)?.filter(is_due) else { continue };
        let may_come_twice = before.kind.is_about_access() || tx.has(Feature::MailAtLeastOnce);
        let sending_ms = if may_come_twice { SENDING_MS } else { SINGLE_SENDING_MS };
        let (state, due_at) = (MailState::Sending, Some(entry.now.after_ms(sending_ms)));
        let mail = Mail { state, due_at, tries: before.tries + 1, ..before.clone() };
        table::put(tx, &mail, Some(&before));
        tx.flush();
        begun.push(mail);
    }
    Ok(Reply::Recorded(begun))
}

fn record_result(tx: &mut Tx, entry: &Entry, result: MailResult) -> Result<(), FatalError> {
    let MailResult { id, try_number, state, retry_in_ms, answer } = result;
    let Some(before) = table::mail(tx, id)?.filter(|mail| mail.tries == try_number) else { return Ok(()) };
    // A leader that was taken for dead may still know what became of its try.
    let is_late = before.state == MailState::Unknown && matches!(state, MailState::Sent | MailState::Failed);
    if before.state != MailState::Sending && !is_late {
        return Ok(());
    }
    let is_lost = state == MailState::Unknown;
    let state = if is_lost && tx.has(Feature::MailAtLeastOnce) { MailState::Pending } else { state };
    if !is_late {
        let creator = if before.is_bulk() { super::creator_of(tx, &before)? } else { None };
        usage::count(tx, entry.now, creator, (is_lost || state == MailState::Sent).into())?;
        bounces::count_result(tx, &before, state)?;
    }

    // Nothing makes up for a lost message of a creator, so it is tried until the message itself is outdated.
    let is_message = before.message_id.is_some();
    let may_come_twice = before.kind.is_about_access() || is_message || tx.has(Feature::MailAtLeastOnce);
    let is_young = entry.now.since_ms(before.created_at) < TRIES_MS && Feature::MailQuota.is_active(tx)?;
    let (state, due_at) = match state {
        _ if is_lost && may_come_twice && try_number < PROMPT_TRIES => (MailState::Pending, Some(entry.now)),
        MailState::Pending if try_number < TRIES_MAX || is_young || is_message => {
            (state, Some(entry.now.after_ms(retry_in_ms)))
        }
        MailState::Pending => (MailState::Failed, None),
        _ => (state, None),
    };
    change_state(tx, entry, &before, &Mail { state, due_at, answer, ..before.clone() })
}

/// Stores a mail with another state, and updates the counts of the message or the broadcast that it belongs to.
pub(super) fn change_state(tx: &mut Tx, entry: &Entry, before: &Mail, after: &Mail) -> Result<(), FatalError> {
    table::put(tx, after, Some(before));
    news_mails::count_change(tx, before, after.state)?;
    message_mails::count_change(tx, entry, before, after.state)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::{Machine, drop, empty_edit};
    use crate::notifying::messaging::testing::{CREATOR, RETRY_MS, receipt};
    use crate::notifying::messaging::{Advance, Channel, Command, NextRange, RETENTION_MS, due_mails, open_broadcasts};
    use crate::{DAY_MS, MailId, Rejection as AnyRejection};

    fn enqueue(from: Option<u64>, through: u64, mails: Vec<NewMail>) -> Command {
        Command::Enqueue(Enqueue { from, through, mails, broadcasts: vec![] })
    }

    fn due(machine: &Machine) -> Vec<MailId> {
        let due = due_mails(&machine.view, machine.now, 99).expect("in-memory reads do not fail");
        due.into_iter().map(|mail| mail.id).collect()
    }

    #[test]
    fn of_two_leaders_that_enqueue_the_same_events_each_mail_is_created_once() {
        let mut machine = Machine::with_followers(1);
        let enqueued = |cursor| -> Result<Reply, AnyRejection> { Ok(Reply::Enqueued { cursor }) };
        assert_eq!(machine.messaging(enqueue(None, 7, vec![receipt(1)])), enqueued(7));
        assert_eq!(machine.messaging(enqueue(None, 9, vec![receipt(1), receipt(2)])), Err(Rejection::Stale.into()));
        assert_eq!(machine.messaging(enqueue(Some(7), 7, vec![receipt(2)])), enqueued(7), "the first part of a batch");
        assert_eq!(machine.messaging(enqueue(Some(7), 9, vec![receipt(2), receipt(3)])), enqueued(9));
        assert_eq!(due(&machine), [1, 2, 3].map(MailId::from_u128));
    }

    #[test]
    fn malformed_batches_are_rejected() {
        let mut machine = Machine::with_followers(1);
        let of_kind = |kind| vec![NewMail { kind, ..receipt(1) }];
        let broadcast = NewBroadcast {
            drop_id: drop(1).drop_id,
            creator_id: CREATOR,
            kind: Kind::Receipt,
            by_mail: true,
            starts_after: None,
        };
        let result = |state, answer: String| {
            let (id, answer) = (MailId::from_u128(1), Some(answer));
            let results = vec![MailResult { id, try_number: 1, state, retry_in_ms: 0, answer }];
            Command::RecordMail(RecordMail { results, begin: vec![] })
        };
        for invalid in [
            enqueue(Some(1), 0, vec![]),
            enqueue(None, 1, vec![receipt(1); BATCH_MAX + 1]),
            enqueue(None, 1, of_kind(Kind::Invitation)),
            enqueue(None, 1, of_kind(Kind::Opening)),
            Command::Enqueue(Enqueue { from: None, through: 1, mails: vec![], broadcasts: vec![broadcast] }),
            result(MailState::Sending, String::new()),
            result(MailState::Sent, "x".repeat(ANSWER_MAX + 1)),
            Command::RecordMail(RecordMail { results: vec![], begin: vec![MailId::from_u128(1); BATCH_MAX + 1] }),
        ] {
            assert_eq!(machine.messaging(invalid), Err(Rejection::BadField.into()));
        }
    }

    #[test]
    fn each_broadcast_is_created_once_and_openings_come_first() {
        let mut machine = Machine::with_followers(1);
        let open = |machine: &Machine| -> Vec<Kind> {
            let open = open_broadcasts(&machine.view, None, 9).expect("in-memory reads do not fail");
            open.into_iter().map(|broadcast| broadcast.kind).collect()
        };
        machine.announce(Kind::SoldOut);
        assert_eq!(open(&machine), [], "the opening was not announced");
        for kind in [Kind::Reminder, Kind::Opening, Kind::SoldOut, Kind::Opening] {
            machine.announce(kind);
        }
        assert_eq!(open(&machine), [Kind::Opening, Kind::Reminder, Kind::SoldOut]);
        let sold_out = machine.broadcast(Kind::SoldOut);
        assert!(sold_out.mail.is_complete && !sold_out.push.is_complete, "no mail is sent about it");
        let mut machine = Machine::with_followers(1);
        machine.run(accounts::Command::Disable(accounts::Disable { account_id: CREATOR })).expect("it exists");
        machine.announce(Kind::Opening);
        assert_eq!(open(&machine), [], "the creator is disabled");
        machine.announce(Kind::Draw);
        assert_eq!(open(&machine), [Kind::Draw], "entrants must hear that it has failed");
    }

    #[test]
    fn broadcast_of_a_draw_is_only_by_mail_and_begins_anew_once_entrants_have_heard_of_it() {
        let range = NextRange { node: 1, after: None, through: None, recipients: 3, taken_from: None };
        for (next, close) in [(Some(range), false), (None, true)] {
            let mut machine = Machine::with_followers(0);
            machine.announce(Kind::Draw);
            let first = machine.broadcast(Kind::Draw);
            assert!(!first.mail.is_complete && first.push.is_complete);
            machine.now.0 += 5;
            machine.announce(Kind::Draw);
            assert_eq!(machine.broadcast(Kind::Draw), first);
            let (drop_id, kind, channel) = (first.drop_id, Kind::Draw, Channel::Mail);
            let advance = Advance { drop_id, kind, channel, finished: None, next, close, by_quota: None };
            machine.messaging(Command::Advance(advance)).expect("it exists");
            machine.announce(Kind::Draw);
            assert_eq!(machine.broadcast(Kind::Draw), Broadcast { created_at: machine.now, ..first });
        }
    }

    #[test]
    fn further_corrections_within_an_hour_wait_and_are_one() {
        let mut machine = Machine::with_followers(0);
        let first_at = machine.now;
        for due_at in [first_at, first_at.after_ms(HOUR_MS), first_at.after_ms(HOUR_MS)] {
            machine.announce(Kind::Correction);
            assert_eq!(machine.broadcast(Kind::Correction).created_at, due_at);
            machine.now.0 += 5;
        }
    }

    #[test]
    fn reminder_begins_anew_once_the_start_was_moved_by_more_than_a_day() {
        let mut machine = Machine::with_product();
        let tomorrow = machine.now.after_ms(DAY_MS);
        let planned = drops::Schedule { starts_at: Some(tomorrow), ..drop(1) };
        machine.run(drops::Command::Schedule(planned)).expect("the creator is allowed");
        machine.announce(Kind::Reminder);
        for (moved_ms, begins_anew) in [(0, false), (DAY_MS, false), (DAY_MS + 1, true)] {
            machine.now.0 += 5;
            let edit = drops::Edit { starts_at: Some(tomorrow.after_ms(moved_ms)), ..empty_edit() };
            machine.run(drops::Command::Edit(edit)).expect("it has not started");
            machine.announce(Kind::Reminder);
            assert_eq!(machine.broadcast(Kind::Reminder).created_at == machine.now, begins_anew, "{moved_ms} ms");
        }
    }

    #[test]
    fn reminder_begins_anew_once_when_the_waiting_room_opens() {
        for (version, begins_anew) in [(5, false), (6, true)] {
            let mut machine = Machine::at_version(version).and_product();
            let options = drops::DropOptions::default().waiting_room(Some(true));
            let planned = drops::Schedule { starts_at: Some(machine.now.after_ms(DAY_MS)), options, ..drop(1) };
            machine.run(planned).expect("the creator is allowed");
            machine.announce(Kind::Reminder);
            machine.now.0 += DAY_MS - drops::ROOM_MS;
            let opened_at = machine.now;
            for _ in 0..2 {
                machine.announce(Kind::Reminder);
                assert_eq!(machine.broadcast(Kind::Reminder).created_at == opened_at, begins_anew, "{version}");
                machine.now.0 += 5;
            }
        }
    }

    #[test]
    fn code_is_due_before_the_confirmations_of_many_new_accounts() {
        let mut machine = Machine::with_followers(1);
        let confirm = |n| NewMail { kind: Kind::VerifyEmail, order_id: None, ..receipt(n) };
        machine.create_messages((1..=100).map(confirm).collect(), vec![]);
        machine.now.0 += 5;
        machine.request_mail(101, 2, Kind::SignInCode);
        assert_eq!(due(&machine)[..2], [101, 1].map(MailId::from_u128));
    }

    #[test]
    fn urgent_mails_are_due_first() {
        let mut machine = Machine::with_followers(1);
        machine.create_messages(vec![receipt(1), NewMail { kind: Kind::WaitlistOffer, ..receipt(2) }], vec![]);
        machine.now.0 += 5;
        machine.request_mail(3, 2, Kind::SignInCode);
        machine.create_messages(vec![receipt(4)], vec![]);
        assert_eq!(due(&machine), [3, 2, 1, 4].map(MailId::from_u128));
        let first = due_mails(&machine.view, machine.now, 2).expect("in-memory reads do not fail");
        assert_eq!(first.len(), 2);
    }

    #[test]
    fn mail_is_tried_again_later_and_fails_after_the_last_try() {
        let mut machine = Machine::with_followers(1);
        machine.create_messages(vec![receipt(1)], vec![]);
        for number in 1..=2 * TRIES_MAX {
            // Until the mail is two days old, it gets any number of tries.
            let is_last = number == 2 * TRIES_MAX;
            machine.now.0 += if is_last { TRIES_MS } else { 0 };
            assert_eq!(machine.begin_mail(1), Some(number));
            assert_eq!(machine.begin_mail(1), None, "it is being sent");
            assert_eq!(machine.report_mail(1, number, MailState::Pending) == MailState::Failed, is_last);
            assert_eq!(machine.begin_mail(1), None, "it is not due");
            machine.now.0 += RETRY_MS;
        }
        assert_eq!((machine.mail(1).answer.as_deref(), due(&machine)), (Some("250 queued"), vec![]));
    }

    #[test]
    fn result_of_an_earlier_try_is_ignored_and_a_late_one_settles_a_doubt() {
        let mut machine = Machine::at_version(9).and_followers(1);
        machine.create_messages(vec![receipt(1)], vec![]);
        machine.begin_mail(1);
        machine.report_mail(1, 1, MailState::Pending);
        machine.now.0 += RETRY_MS;
        machine.begin_mail(1);
        use MailState::*;
        for (number, reported, then) in [
            (1, Sent, Sending),
            (2, Unknown, Unknown),
            (2, Pending, Unknown),
            (1, Sent, Unknown),
            (2, Sent, Sent),
            (2, Failed, Sent),
        ] {
            assert_eq!(machine.report_mail(1, number, reported), then, "{reported:?} of try {number}");
        }
    }

    #[test]
    fn mail_whose_result_is_lost_is_sent_again() {
        let mut machine = Machine::with_followers(1);
        machine.create_messages(vec![receipt(1)], vec![]);
        for (number, pause_ms) in (1..).zip([0, 0, RETRY_MS, RETRY_MS]) {
            assert_eq!(machine.begin_mail(1), Some(number));
            machine.now.0 += SENDING_MS;
            assert_eq!(due(&machine), [MailId::from_u128(1)], "the next leader finds it");

            assert_eq!(machine.report_mail(1, number, MailState::Unknown), MailState::Pending);
            machine.now.0 += pause_ms;
            assert_eq!(machine.mail(1).due_at, Some(machine.now), "try {number}");
        }
    }

    #[test]
    fn state_version_9_repeats_only_mails_that_a_person_waits_for() {
        let mut machine = Machine::at_version(9).and_followers(1);
        machine.create_messages(vec![receipt(1)], vec![]);
        machine.request_mail(2, 2, Kind::SignInCode);
        machine.request_mail(3, 1, Kind::VerifyEmail);
        let repeated = || vec![MailState::Pending, MailState::Pending, MailState::Unknown];
        for (id, sending_ms, states) in
            [(1, SINGLE_SENDING_MS, vec![MailState::Unknown]), (2, SENDING_MS, repeated()), (3, SENDING_MS, repeated())]
        {
            for (number, state) in (1..).zip(states) {
                assert_eq!(machine.begin_mail(id), Some(number));
                machine.now.0 += sending_ms - 1;
                assert!(!due(&machine).contains(&MailId::from_u128(id)));
                machine.now.0 += 1;
                assert!(due(&machine).contains(&MailId::from_u128(id)), "it is in doubt");
                assert_eq!(machine.report_mail(id, number, MailState::Unknown), state);
            }
        }
    }

    #[test]
    fn mails_expire_after_thirty_days_whatever_their_state() {
        let mut machine = Machine::with_followers(1);
        machine.create_messages((1..=3).map(receipt).collect(), vec![]);
        machine.begin_mail(1);
        machine.report_mail(1, 1, MailState::Sent);
        machine.now.0 += RETENTION_MS - 1;
        machine.tick();
        assert_eq!((due(&machine).len(), is_due(&machine.view, machine.now).ok()), (2, Some(false)));
        machine.now.0 += 1;
        let mut left = Vec::new();
        while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(2);
            left.push(due(&machine).len());
        }
        assert_eq!(left, [1, 0]);
    }
}
