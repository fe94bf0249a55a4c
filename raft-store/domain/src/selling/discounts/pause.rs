//! Pauses codes when a backup is restored or a survivor is recovered. The old cluster may have ended them or used them up
//! since, and only their seller can know that.

use super::{Code, Rejection, ResumeCode, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, FatalError, Feature};

/// Pauses every code that its seller has not ended. A restore reads no clock, so that includes those whose time is over.
pub(crate) fn pause_for_restore(tx: &mut Tx) -> Result<(), FatalError> {
    for code in table::all(tx)? {
        if code.ended_at.is_none() {
            tx.put_empty(table::pause_key(&code));
            tx.flush();
        }
    }
    Ok(())
}

/// Repeating the command changes nothing, and a code that has ended stays so. Rejects: `NotFound`.
pub(super) fn resume(tx: &mut Tx, command: ResumeCode) -> Result<Code, ApplyError> {
    ensure(tx.has(Feature::PausedCodes), Rejection::NotFound)?;
    let code = table::get(tx, command.creator_id, command.id)?.ok_or(Rejection::NotFound)?;
    if code.is_paused {
        tx.delete(table::pause_key(&code));
    }
    Ok(Code { is_paused: false, ..code })
}
