//! Shares the recipients of a broadcast out among the nodes.

use super::{
    Advance, Channel, Cutoff, FinishedRange, NextRange, Progress, RANGES_MAX, Rejection, Reply, TakenRange, table,
    usage,
};
use crate::foundation::transaction::Tx;
use crate::notifying::creator_messages;
use crate::people::follows;
use crate::{ApplyError, Entry, Feature};

/// Counts a range that was sent to, and takes the next one. Of two nodes that take the same one, the second gets none.
/// A node that repeats its command gets the same answer.
///
/// Rejects: `NotFound`.
pub(super) fn advance(tx: &mut Tx, entry: &Entry, command: Advance) -> Result<Reply, ApplyError> {
    let Advance { drop_id, kind, channel, finished, next, close, by_quota } = command;
    let before = table::broadcast(tx, drop_id, kind)?.ok_or(Rejection::NotFound)?;
    if let Some(id) = before.message_id().filter(|_| close && !before.progress(channel).is_complete) {
        creator_messages::stop_if_obstructed(tx, entry, id)?;
    }
    let mut broadcast = before.clone();
    if close && channel == Channel::Mail && !before.mail.is_complete && tx.has(Feature::FairNews) {
        let followers = follows::counts(tx, before.creator_id)?.followers;
        broadcast.cutoff = Some(Cutoff { followers, by_quota: by_quota == Some(true) });
    }

    let progress = broadcast.progress_mut(channel);
    if let Some(finished) = finished {
        finish(progress, &finished);
    }
    progress.is_complete |= close;
    let is_taken = next.is_some_and(|next| take(progress, next));
    if broadcast != before {
        let accepted = |progress: &Progress| progress.sent + progress.unknown;
        if channel == Channel::Mail {
            usage::count(tx, entry.now, Some(before.creator_id), accepted(&broadcast.mail) - accepted(&before.mail))?;
        }
        table::put_broadcast(tx, &broadcast, before.is_open());
    }
    Ok(Reply::Advanced { is_taken })
}

/// Ignores a range that another node has taken over, or that was reported before.
fn finish(progress: &mut Progress, finished: &FinishedRange) {
    let is_it = |range: &TakenRange| (range.node, range.after) == (finished.node, finished.after);
    let Some(at) = progress.ranges.iter().position(is_it) else { return };
    let range = progress.ranges.remove(at);
    progress.sent += u64::from(finished.sent);
    progress.failed += u64::from(finished.failed);
    progress.unknown += u64::from(finished.unknown);
    let Some(given_back) = &finished.given_back else { return };
    // Behind it there may be a range of the next leader, or the broadcast was closed.
    let is_last = (progress.after, progress.is_complete) == (range.through.or(range.after), range.through.is_none());
    if is_last {
        (progress.after, progress.is_complete) = (given_back.after, false);
    }
    if given_back.left > 0 {
        progress.ranges.push(TakenRange { through: given_back.after, recipients: given_back.left, ..range });
    }
}

/// Takes the next range, or one of a dead node, and returns whether the node has it now.
fn take(progress: &mut Progress, next: NextRange) -> bool {
    let NextRange { node, after, through, recipients, taken_from } = next;
    if let Some(owner) = taken_from {
        let Some(range) = progress.ranges.iter_mut().find(|range| (range.node, range.after) == (owner, after)) else {
            return false;
        };
        (range.node, range.recipients) = (node, recipients);
        return true;
    }
    let next = TakenRange { node, after, through, recipients };
    // `after` names a range, so no two begin at the same place.
    if let Some(range) = progress.ranges.iter().find(|range| range.after == after) {
        return *range == next;
    }
    if progress.is_complete || after != progress.after || progress.ranges.len() >= RANGES_MAX {
        return false;
    }
    progress.after = through.or(after);
    progress.is_complete = through.is_none();
    progress.ranges.push(next);
    true
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::notifying::messaging::{Command, GivenBack, Kind, open_broadcasts};
    use crate::{AccountId, DropId};

    /// A command about the pushes for the opening of drop 1.
    fn advance(machine: &mut Machine, finished: Option<FinishedRange>, next: Option<NextRange>) -> bool {
        let (drop_id, kind, channel) = (drop(1).drop_id, Kind::Opening, Channel::Push);
        let command =
            Command::Advance(Advance { drop_id, kind, channel, finished, next, close: false, by_quota: None });
        match machine.messaging(command) {
            Ok(Reply::Advanced { is_taken }) => is_taken,
            other => panic!("the broadcast exists: {other:?}"),
        }
    }

    fn next(node: u64, after: Option<u128>, through: Option<u128>) -> Option<NextRange> {
        let (after, through) = (after.map(AccountId::from_u128), through.map(AccountId::from_u128));
        Some(NextRange { node, after, through, recipients: 1, taken_from: None })
    }

    fn finished(node: u64, after: Option<u128>) -> Option<FinishedRange> {
        let after = after.map(AccountId::from_u128);
        Some(FinishedRange { node, after, sent: 1, failed: 0, unknown: 0, given_back: None })
    }

    /// Node 1 gives back all who follow `from` in its range after `after`, and goes on with those who are left.
    fn give_back(machine: &mut Machine, after: Option<u128>, from: Option<u128>, left: u32) {
        let given_back = Some(GivenBack { after: from.map(AccountId::from_u128), left });
        let finished = finished(1, after).map(|finished| FinishedRange { sent: 0, given_back, ..finished });
        advance(machine, finished, None);
    }

    fn announced(followers: u128) -> Machine {
        let mut machine = Machine::with_followers(followers);
        machine.announce(Kind::Opening);
        machine
    }

    #[test]
    fn broadcast_is_complete_when_all_ranges_are_reported() {
        for ends in [vec![None], vec![Some(2), None], vec![Some(2), Some(3), None]] {
            let mut machine = announced(3);
            let mut after = None;
            for through in &ends {
                assert!(advance(&mut machine, None, next(1, after, *through)));
                after = *through;
            }
            assert!(!advance(&mut machine, None, next(2, after, None)), "no follower is left");
            let starts = std::iter::once(None).chain(ends.iter().copied()).take(ends.len());
            for after in starts {
                assert!(machine.broadcast(Kind::Opening).push.is_complete);
                advance(&mut machine, finished(1, after), None);
                advance(&mut machine, finished(1, after), None);
            }
            let progress = machine.broadcast(Kind::Opening).push;
            assert_eq!((progress.sent, progress.ranges), (ends.len() as u64, vec![]), "each range is counted once");
        }
    }

    #[test]
    fn broadcast_without_followers_is_not_open_any_more_after_one_range_each() {
        let mut machine = announced(0);
        for (channel, open) in [(Channel::Mail, 1), (Channel::Push, 0)] {
            let (drop_id, kind) = (drop(1).drop_id, Kind::Opening);
            for (finished, next) in [(None, next(1, None, None)), (finished(1, None), None)] {
                let advance = Advance { drop_id, kind, channel, finished, next, close: false, by_quota: None };
                machine.messaging(Command::Advance(advance)).expect("it exists");
            }
            assert_eq!(open_broadcasts(&machine.view, None, 9).expect("in-memory reads do not fail").len(), open);
        }
    }

    #[test]
    fn of_two_nodes_that_take_the_same_range_the_second_gets_nothing() {
        let mut machine = announced(3);
        assert!(advance(&mut machine, None, next(1, None, Some(3))));
        let before = machine.broadcast(Kind::Opening);
        assert!(!advance(&mut machine, None, next(2, None, Some(2))));
        assert!(advance(&mut machine, None, next(1, None, Some(3))), "it has asked before, and got no answer");
        assert_eq!(machine.broadcast(Kind::Opening), before);
        assert!(advance(&mut machine, None, next(2, Some(3), None)));
    }

    #[test]
    fn no_two_ranges_begin_at_the_same_place() {
        let mut machine = announced(3);
        assert!(advance(&mut machine, None, next(1, None, Some(3))));
        assert!(advance(&mut machine, None, next(1, Some(3), Some(3))), "it has no follower");
        assert!(!advance(&mut machine, None, next(1, Some(3), None)));
        assert!(advance(&mut machine, finished(1, Some(3)), next(1, Some(3), None)));
    }

    #[test]
    fn those_whom_a_node_gives_back_are_taken_again() {
        for end in [Some(4), None] {
            let mut machine = announced(3);
            advance(&mut machine, None, next(1, None, end));
            for _ in 0..2 {
                // The first answer may have been lost.
                give_back(&mut machine, None, Some(2), 1);
            }
            let push = machine.broadcast(Kind::Opening).push;
            assert_eq!((push.ranges.len(), push.ranges[0].recipients, push.is_complete), (1, 1, false));
            assert!(advance(&mut machine, finished(1, None), next(2, Some(2), None)));
        }
    }

    #[test]
    fn a_range_of_which_all_are_given_back_is_gone() {
        let mut machine = announced(3);
        let before = machine.broadcast(Kind::Opening);
        advance(&mut machine, None, next(1, None, None));
        give_back(&mut machine, None, None, 0);
        assert_eq!(machine.broadcast(Kind::Opening), before);
    }

    #[test]
    fn followers_behind_a_later_range_are_taken_once() {
        let mut machine = announced(3);
        advance(&mut machine, None, next(1, None, Some(3)));
        advance(&mut machine, None, next(2, Some(3), None));
        give_back(&mut machine, None, Some(2), 0);
        let push = machine.broadcast(Kind::Opening).push;
        assert_eq!((push.ranges.len(), push.is_complete), (1, true));
    }

    #[test]
    fn range_of_a_dead_node_is_taken_over_once() {
        let mut machine = announced(3);
        advance(&mut machine, None, next(1, None, None));
        let take_over = |node| next(node, None, None).map(|next| NextRange { taken_from: Some(1), ..next });
        assert!(advance(&mut machine, None, take_over(2)));
        assert!(!advance(&mut machine, None, take_over(3)));
        advance(&mut machine, finished(1, None), None);
        assert_eq!(machine.broadcast(Kind::Opening).push.sent, 0, "it was not dead, but the range is another node's");
        advance(&mut machine, finished(2, None), None);
        assert_eq!(machine.broadcast(Kind::Opening).push.sent, 1);
    }

    #[test]
    fn number_of_open_ranges_is_limited() {
        let mut machine = announced(0);
        let follower = |n: usize| (n > 0).then_some(n as u128);
        for n in 0..RANGES_MAX {
            assert!(advance(&mut machine, None, next(1, follower(n), follower(n + 1))));
        }
        let last = || next(1, follower(RANGES_MAX), None);
        assert!(!advance(&mut machine, None, last()));
        assert!(advance(&mut machine, finished(1, None), last()), "one was reported");
    }

    #[test]
    fn closed_broadcast_gives_no_more_ranges() {
        let mut machine = announced(3);
        let close = |drop_id| {
            let (kind, channel, next) = (Kind::Opening, Channel::Push, next(1, None, None));
            Command::Advance(Advance { drop_id, kind, channel, finished: None, next, close: true, by_quota: None })
        };
        assert_eq!(machine.messaging(close(drop(1).drop_id)), Ok(Reply::Advanced { is_taken: false }));
        assert_eq!(machine.messaging(close(DropId::from_u128(9))), Err(Rejection::NotFound.into()));
    }
}
