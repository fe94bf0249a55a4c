//! The last restore or recovery, of which operators are reminded until they dismiss the notice.
//!
//! The offline command writes the row, so no log entry and no state hash depends on it until it is dismissed.

use minicbor::{Decode, Encode};

use super::Reply;
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::write_buffer::{RowKey, WriteBuffer};
use crate::storage::{codec, rows};
use crate::{DAY_MS, FatalError, Feature, Timestamp, View};

/// The stored row. Releases up to 0.5.0 did not write it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct LastRestore {
    /// The index after which the log has continued. No other restore or recovery has the same.
    #[n(0)]
    pub id: u64,
    #[n(1)]
    pub source: RestoreSource,
    /// When the command ran, by the clock of its machine.
    #[n(2)]
    pub at: Timestamp,
    /// The term, the index and the time of the last entry that was kept.
    #[n(3)]
    pub kept_term: u64,
    #[n(4)]
    pub kept_index: u64,
    #[n(5)]
    pub kept_until: Timestamp,
    #[n(6)]
    pub is_dismissed: bool,
}

/// Where the data came from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum RestoreSource {
    #[n(0)]
    Backup,
    #[n(1)]
    Survivor,
}

impl LastRestore {
    /// From when on payments may be lost. One that ended after the last entry may have begun long before it.
    pub fn audit_since(&self) -> Timestamp {
        Timestamp(self.kept_until.0.saturating_sub(DAY_MS))
    }

    /// Replaces the row of an earlier restore or recovery.
    pub fn write(&self, writes: &mut WriteBuffer) {
        writes.put(RowKey::new(&row_key()), codec::encode(self));
    }
}

fn row_key() -> Vec<u8> {
    key(keys::META, &[&[16]])
}

/// The last restore or recovery, if there was one.
pub fn last_restore(view: &dyn View) -> Result<Option<LastRestore>, FatalError> {
    rows::read_row(view, &row_key(), "the last restore")
}

/// Ends the notice, if there is one.
pub(super) fn dismiss(tx: &mut Tx) -> Result<Reply, FatalError> {
    if tx.has(Feature::RestoreNotices)
        && let Some(restore) = last_restore(tx)?
        && !restore.is_dismissed
    {
        tx.put(row_key(), &LastRestore { is_dismissed: true, ..restore });
    }
    Ok(Reply::RestoreDismissed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::operating::members::DismissRestore;

    fn dismissed(machine: &mut Machine) -> Option<bool> {
        machine.run(DismissRestore {}).expect("it is never rejected");
        last_restore(&machine.view).expect("in-memory reads do not fail").map(|restore| restore.is_dismissed)
    }

    #[test]
    fn the_notice_of_a_restore_is_dismissed_from_state_version_7_on() {
        let mut machine = Machine::at_version(1).and_creator();
        assert_eq!(dismissed(&mut machine), None);

        let restore = LastRestore {
            id: 900,
            source: RestoreSource::Backup,
            at: machine.now,
            kept_term: 1,
            kept_index: machine.index,
            kept_until: machine.now,
            is_dismissed: false,
        };
        let mut writes = WriteBuffer::default();
        restore.write(&mut writes);
        machine.view.apply_writes(&mut writes);
        assert_eq!(dismissed(&mut machine), Some(false));

        machine.activate_latest_version();
        assert_eq!(dismissed(&mut machine), Some(true));
    }
}
