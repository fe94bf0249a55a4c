//! The waitlists of a drop whose entrants are ordered by a draw or a waiting room.

use super::lists::Lists;
use super::{Sequence, Waiter};
use crate::drops::Drop;
use crate::transaction::Tx;
use crate::{Entry, FatalError};

/// The first sequence number of those who join after a draw or an opening. The places of entrants are smaller.
pub const FIRST_AFTER_DRAW: Sequence = 1 << 63;
/// The first sequence number of those whose source has let many holds lapse.
pub const FIRST_BEHIND: Sequence = 3 << 62;

/// Puts entrants at their places, or at the next free ones. The drop keeps its units until `drops::finish_draw`, or until
/// it opens. Earlier writes are flushed: the command cannot be rejected any more.
pub(crate) fn add_entrants(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    entrants: impl IntoIterator<Item = (u16, Sequence, Waiter)>,
) -> Result<(), FatalError> {
    let mut lists = Lists::new(drop);
    for (item, place, waiter) in entrants {
        lists.add_entrant(tx, (item, place), &waiter)?;
        // Reads search all pending writes.
        tx.flush();
    }
    lists.store(tx, entry)?;
    Ok(())
}
