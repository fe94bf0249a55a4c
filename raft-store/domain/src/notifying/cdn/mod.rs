//! The progress of purging the caches (CDN) in front of the cluster.
//!
//! A node reads the events after the cursor, purges what they changed from the CDN, and then advances the cursor. The
//! next leader continues from there, so content may be purged twice but is never skipped.

use minicbor::{Decode, Encode};

use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::foundation::typed::replies;
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{ApplyError, Entry, FatalError, View};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    AdvanceCursor(#[n(0)] AdvanceCursor),
}

/// Records that the CDN was purged for the events after `from`, up to `through`.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct AdvanceCursor {
    /// The cursor that the caller saw.
    #[n(0)]
    pub from: u64,
    /// The new cursor, a log index.
    #[n(1)]
    pub through: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    /// The cursor after the command.
    #[n(0)]
    CursorAdvanced {
        #[n(0)]
        cursor: u64,
    },
}

replies! {
    Cdn:
    AdvanceCursor(AdvanceCursor) -> u64 { Reply::CursorAdvanced { cursor } => cursor }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// The cursor was advanced since the caller read it.
    #[n(0)]
    OtherCursor {
        #[n(0)]
        cursor: u64,
    },
    /// The cursor would not advance, or would pass the log.
    #[n(1)]
    BadField,
}

/// The progress of the purges.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Cursor {
    /// The log index up to which all events were purged for; 0 at first.
    #[n(0)]
    pub through: u64,
}

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::AdvanceCursor(command) => advance_cursor(tx, entry, &command),
    }
}

/// Advances the cursor if it is where the caller read it: of two leaders that purged for the same events one is
/// rejected and reads it again.
///
/// Rejects, in this order: `BadField`, `OtherCursor`. Emits nothing, since the event would be purged for again.
fn advance_cursor(tx: &mut Tx, entry: &Entry, command: &AdvanceCursor) -> Result<Reply, ApplyError> {
    let AdvanceCursor { from, through } = *command;
    ensure(through > from && through < entry.index, Rejection::BadField)?;
    let cursor = cursor(tx)?.through;
    ensure(from == cursor, Rejection::OtherCursor { cursor })?;
    // No rejections from here on.
    put(tx, Cursor { through });
    Ok(Reply::CursorAdvanced { cursor: through })
}

fn cursor_key() -> Vec<u8> {
    key(keys::CDN_CURSOR, &[])
}

fn put(tx: &mut Tx, cursor: Cursor) {
    tx.put(cursor_key(), &cursor);
}

/// The progress of the purges.
pub fn cursor(view: &dyn View) -> Result<Cursor, FatalError> {
    Ok(rows::read_row(view, &cursor_key(), "the CDN cursor")?.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;

    fn advance(machine: &mut Machine, from: u64, through: u64) -> Result<u64, crate::Rejection> {
        machine.run(Command::AdvanceCursor(AdvanceCursor { from, through })).map(|reply| match reply {
            crate::Reply::Cdn(Reply::CursorAdvanced { cursor }) => cursor,
            other => panic!("unexpected reply: {other:?}"),
        })
    }

    /// A state after five entries.
    fn shop() -> Machine {
        let mut machine = Machine::with_drop(2);
        machine.tick();
        machine.tick();
        machine
    }

    #[test]
    fn of_two_leaders_that_advance_the_same_cursor_one_is_rejected() {
        let mut machine = shop();
        assert_eq!(advance(&mut machine, 0, 2), Ok(2));
        assert_eq!(advance(&mut machine, 0, 4), Err(Rejection::OtherCursor { cursor: 2 }.into()));
        assert_eq!(cursor(&machine.view).ok(), Some(Cursor { through: 2 }));
        assert_eq!(advance(&mut machine, 2, 4), Ok(4), "the cursor is current");
    }

    #[test]
    fn cursor_must_advance_and_not_pass_the_log() {
        let mut machine = shop();
        assert_eq!(advance(&mut machine, 0, 3), Ok(3));
        for (from, through) in [(3, 3), (3, 2), (3, machine.index + 4), (3, u64::MAX)] {
            assert_eq!(advance(&mut machine, from, through), Err(Rejection::BadField.into()), "{from} to {through}");
        }
        assert_eq!(cursor(&machine.view).ok(), Some(Cursor { through: 3 }));
    }
}
