//! The time that an operator has confirmed, until a tick has acted on it.

use super::{ConfirmTime, Reply};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{Entry, FatalError, Timestamp, View};

fn row_key() -> Vec<u8> {
    key(keys::META, &[&[5]])
}

pub(super) fn confirm(tx: &mut Tx, entry: &Entry, command: &ConfirmTime) -> Reply {
    tx.put(row_key(), &command.now);
    Reply::TimeConfirmed(entry.now.since_ms(command.now))
}

/// The confirmed time that waits for a tick.
pub fn confirmed_time(view: &dyn View) -> Result<Option<Timestamp>, FatalError> {
    rows::read_row(view, &row_key(), "the confirmed time")
}

pub(crate) fn delete_confirmed_time(tx: &mut Tx) {
    tx.delete(row_key());
}
