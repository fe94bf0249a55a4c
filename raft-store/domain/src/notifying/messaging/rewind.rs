//! Mails and codes when the time is set back.

use super::{Mail, Requests, table, usage};
use crate::FatalError;
use crate::foundation::transaction::{self, Tx};
use crate::storage::keys;
use crate::values::time::Rewind;

/// Moves the mails that wait, the requests for codes and links, and the count for the relay's quota.
pub(crate) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    for (_, at, id) in table::all_due(tx)? {
        if let Some(before) = table::mail(tx, id)? {
            table::put(tx, &Mail { due_at: Some(rewind.deadline(at)), ..before.clone() }, Some(&before));
            tx.flush();
        }
    }
    transaction::visit_rows(tx, keys::MAIL_REQUESTS, "requests for mails", |tx, row, requests: Requests| {
        if requests.last_at > rewind.to {
            let last_at = rewind.past(requests.last_at);
            tx.put(row, &Requests { last_at, day: last_at.day(), ..requests });
        }
    })?;
    usage::rewind(tx, rewind)
}
