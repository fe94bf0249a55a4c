//! In state version 6, each rule that changes an entrant's list marks them for verifiers. Since then `exceptions` derives
//! the mark, and these functions do nothing.

use super::{Pick, PickList, Sequence, exceptions, places};
use crate::foundation::transaction::Tx;
use crate::selling::drops::Drop;
use crate::{AccountId, Feature};

/// Marks an entrant who does not get at this place what the published entry says.
pub(super) fn note_exception(tx: &mut Tx, drop: &Drop, account: AccountId, sequence: Sequence) {
    if !tx.has(Feature::DerivedExceptions) {
        exceptions::mark_held_back(tx, drop, account, sequence);
    }
}

/// An entrant who changes what they have entered for is no longer served as the published entry says.
pub(super) fn note_changed_entry(tx: &mut Tx, drop: &Drop, account: AccountId, before: &PickList, list: &PickList) {
    let is_entered = |pick: &&Pick| pick.sequence.is_some_and(|sequence| places::is_entered(drop, sequence));
    let Some(first) = before.picks.iter().find(is_entered).and_then(Pick::spot) else { return };

    let entered_before = before.picks.iter().filter(is_entered);
    let entered_now = list.picks.iter().filter(is_entered);
    if entered_before.ne(entered_now) || list.turns_left < before.turns_left {
        note_exception(tx, drop, account, first.sequence);
    }
}
