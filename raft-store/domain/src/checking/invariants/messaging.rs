//! Exactly the mails that are pending or being sent are in the due index, each mail expires once, and exactly the
//! broadcasts that are not complete are open.

use std::collections::{BTreeMap, BTreeSet};

use super::Violation;
use crate::notifying::messaging::{self, Broadcast, Channel, RETENTION_MS};
use crate::{MailId, View};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let mut due: BTreeMap<MailId, _> =
        messaging::all_due(view)?.into_iter().map(|(urgency, at, id)| (id, (urgency, at))).collect();
    let mut expiries: BTreeSet<_> = messaging::all_expiries(view)?.into_iter().collect();
    for mail in messaging::mails(view, None, usize::MAX)? {
        let what = match () {
            () if due.remove(&mail.id) != mail.due_at.map(|at| (mail.urgency(), at)) => "does not match the due index",
            () if !expiries.remove(&(mail.created_at.after_ms(RETENTION_MS), mail.id)) => "never expires",
            () => continue,
        };
        return Err(Violation::Mail { mail: mail.id, what });
    }
    if let Some((mail, _)) = due.pop_first() {
        return Err(Violation::Mail { mail, what: "is due but does not exist" });
    }
    if let Some((_, mail)) = expiries.pop_first() {
        return Err(Violation::Mail { mail, what: "expires but does not exist" });
    }
    if let Some(mail) = messaging::wrongly_indexed(view)? {
        return Err(Violation::Mail { mail, what: "does not match the index of failed mails" });
    }
    check_broadcasts(view)
}

fn check_broadcasts(view: &dyn View) -> Result<(), Violation> {
    let key = |broadcast: &Broadcast| (broadcast.drop_id, broadcast.kind);
    let mut open: BTreeSet<_> = messaging::open_broadcasts(view, None, usize::MAX)?.iter().map(key).collect();
    for broadcast in messaging::all_broadcasts(view)? {
        let is_doubled = |channel| {
            let ranges = &broadcast.progress(channel).ranges;
            ranges.iter().map(|range| range.after).collect::<BTreeSet<_>>().len() < ranges.len()
        };
        let what = match () {
            () if open.remove(&key(&broadcast)) != broadcast.is_open() => "is open although it is complete, or not",
            () if is_doubled(Channel::Mail) || is_doubled(Channel::Push) => "has a range twice",
            () => continue,
        };
        return Err(Violation::Broadcast { drop: broadcast.drop_id, what });
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::notifying::messaging::{Kind, Mail, TakenRange};
    use crate::storage::{codec, keys};

    /// Creates a mail and a broadcast, corrupts the state and checks it.
    fn violation_after(bug: impl FnOnce(&mut Machine)) -> Option<&'static str> {
        let mut machine = Machine::with_followers(3);
        machine.request_mail(1, 2, Kind::SignInCode);
        machine.announce(Kind::Opening);
        bug(&mut machine);
        match check(&machine.view) {
            Ok(()) => None,
            Err(Violation::Mail { what, .. } | Violation::Broadcast { what, .. }) => Some(what),
            other => panic!("another violation: {other:?}"),
        }
    }

    fn change_row<T>(machine: &mut Machine, prefix: u8, change: impl FnOnce(&mut T))
    where
        T: for<'b> minicbor::Decode<'b, ()> + minicbor::Encode<()>,
    {
        let mut rows = machine.view.0.iter_mut().filter(|(key, _)| key[0] == prefix);
        let row = rows.next().expect("there is one").1;
        let mut value = codec::decode(row, "a row").expect("the stored value is valid");
        change(&mut value);
        *row = codec::encode(&value);
    }

    #[test]
    fn missing_and_stale_rows_are_detected() {
        assert_eq!(violation_after(|_| ()), None);
        let without = |prefix: u8| violation_after(|machine| machine.view.0.retain(|key, _| key[0] != prefix));
        assert_eq!(without(keys::MAIL_DUE), Some("does not match the due index"));
        assert_eq!(without(keys::MAIL_EXPIRY), Some("never expires"));
        assert_eq!(without(keys::MAIL), Some("is due but does not exist"));
        assert_eq!(without(keys::BROADCAST_OPEN), Some("is open although it is complete, or not"));
        let sent = |mail: &mut Mail| mail.due_at = None;
        let sent = violation_after(|machine| change_row(machine, keys::MAIL, sent));
        assert_eq!(sent, Some("does not match the due index"));
        let both = violation_after(|machine| {
            machine.view.0.retain(|key, _| ![keys::MAIL, keys::MAIL_DUE].contains(&key[0]));
        });
        assert_eq!(both, Some("expires but does not exist"));
    }

    #[test]
    fn range_that_two_nodes_have_is_detected() {
        let twice = violation_after(|machine| {
            let range = |node| TakenRange { node, after: None, through: None, recipients: 3 };
            change_row(machine, keys::BROADCAST, |broadcast: &mut Broadcast| {
                assert_eq!(broadcast.drop_id, drop(1).drop_id);
                broadcast.push.ranges = vec![range(1), range(2)];
            });
        });
        assert_eq!(twice, Some("has a range twice"));
    }
}
