//! Abuse reports: anybody reports content, and an operator decides.
//!
//! ```text
//!  Submit ──► open ──Decide──► dismissed ──Decide──► taken down
//!               └────────────Decide──────────────────────┘
//! ```
//!
//! The text of a report and the reporter's details are encrypted with the keys of shipping addresses, so the state
//! machine cannot read them. A tick deletes a report when its key expires. Only an operator's decision takes anything
//! down; the number of reports has no effect.

mod decide;
mod messages;
mod submit;
mod table;
#[cfg(test)]
mod tests;
mod types;

pub use messages::{Command, Decide, Rejection, Reply, Submit};
pub(crate) use table::{all_expiries, expire, first_expired};
pub use table::{get, list, list_open, open_count};
pub use types::{
    CONTENT_MAX, Decision, OPEN_MAX, PER_MAILBOX_PER_DAY, PER_NETWORK_PER_DAY, RETENTION_DAYS, Report, Verdict,
};

use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, Feature};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    ensure(Feature::AbuseReports.is_active(tx)?, Rejection::Unsupported)?;
    match command {
        Command::Submit(command) => submit::submit(tx, entry, command),
        Command::Decide(command) => decide::decide(tx, entry, command),
    }
}
