//! Preferences and the read position of an account.

use super::{KINDS, MUTED_MAX, MarkRead, Rejection, Reply, SetPreferences, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::storage::state_version;
use crate::{ApplyError, Entry};

/// Replaces the notification preferences of an account.
///
/// Rejects: `BadField`. Emits nothing.
pub(super) fn set_preferences(tx: &mut Tx, command: SetPreferences) -> Result<Reply, ApplyError> {
    let SetPreferences { account_id, mut muted, mut disabled_kinds } = command;
    let version = state_version::current(tx)?;
    let kinds_max = KINDS.iter().filter(|kind| kind.feature().is_none_or(|feature| feature.is_in(version))).count();
    ensure(muted.len() <= MUTED_MAX && disabled_kinds.len() <= kinds_max, Rejection::BadField)?;
    let before = table::inbox(tx, account_id)?;
    // No rejections from here on.
    muted.sort();
    muted.dedup();
    disabled_kinds.sort();
    disabled_kinds.dedup();
    let inbox = super::Inbox { muted, disabled_kinds, ..before.clone() };
    if inbox != before {
        table::put_inbox(tx, account_id, &inbox);
    }
    Ok(Reply::Changed(inbox))
}

/// Marks all notifications up to a position as read. The position never goes back, nor past the log. Never rejected;
/// emits nothing.
pub(super) fn mark_read(tx: &mut Tx, entry: &Entry, command: &MarkRead) -> Result<Reply, ApplyError> {
    let mut inbox = table::inbox(tx, command.account_id)?;
    let previous = (entry.index.saturating_sub(1), u32::MAX);
    let through = command.through.min(previous);
    if !inbox.is_read(through) {
        inbox.read_through = Some(through);
        table::put_inbox(tx, command.account_id, &inbox);
    }
    Ok(Reply::Changed(inbox))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::notifications;
    use crate::notifying::notifications::{Command, Kind, Position, inbox, wants};
    use crate::{AccountId, Reply as AnyReply};

    const ACCOUNT: AccountId = AccountId::from_u128(7);
    const ONE: AccountId = AccountId::from_u128(1);
    const TWO: AccountId = AccountId::from_u128(2);

    #[test]
    fn preferences_are_sorted_and_deduplicated() {
        let mut machine = Machine::default();
        let (muted, disabled_kinds) =
            (vec![TWO, ONE, TWO], vec![Kind::DropLowStock, Kind::DropScheduled, Kind::DropLowStock]);
        let set = SetPreferences { account_id: ACCOUNT, muted, disabled_kinds };
        machine.run(Command::SetPreferences(set)).expect("there are few");
        let stored = inbox(&machine.view, ACCOUNT).expect("in-memory reads do not fail");
        assert_eq!(
            (stored.muted, stored.disabled_kinds),
            (vec![ONE, TWO], vec![Kind::DropScheduled, Kind::DropLowStock])
        );
        let wants = |creator, kind| wants(&machine.view, ACCOUNT, creator, kind).expect("in-memory reads do not fail");
        assert!(!wants(Some(ONE), Kind::DropLive) && wants(Some(ACCOUNT), Kind::DropLive));
        assert!(!wants(Some(ACCOUNT), Kind::DropLowStock) && wants(None, Kind::OrderConfirmed));
    }

    #[test]
    fn muting_too_many_creators_is_rejected() {
        let mut machine = Machine::default();
        let muted = (0..=MUTED_MAX as u128).map(AccountId::from_u128).collect();
        let set = SetPreferences { account_id: ACCOUNT, muted, disabled_kinds: vec![] };
        assert_eq!(machine.run(Command::SetPreferences(set)), Err(Rejection::BadField.into()));
    }

    fn read(machine: &mut Machine, through: Position) -> Option<Position> {
        let result = machine.run(Command::MarkRead(MarkRead { account_id: ACCOUNT, through }));
        let Ok(AnyReply::Notifications(notifications::Reply::Changed(inbox))) = result else { panic!("{result:?}") };
        inbox.read_through
    }

    #[test]
    fn read_position_never_goes_back_nor_past_the_log() {
        let mut machine = Machine::with_drop(5);
        machine.index = 10;
        assert_eq!(read(&mut machine, (5, 1)), Some((5, 1)));
        assert_eq!(read(&mut machine, (4, 9)), Some((5, 1)));
        assert_eq!(read(&mut machine, (5, 2)), Some((5, 2)));
        assert_eq!(read(&mut machine, (u64::MAX, 0)), Some((13, u32::MAX)), "the previous entry");
        assert_eq!(inbox(&machine.view, ACCOUNT).map(|inbox| inbox.read_through).ok(), Some(Some((13, u32::MAX))));
    }
}
