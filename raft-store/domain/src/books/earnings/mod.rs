//! What creators have earned, and the payouts that operators have recorded.
//!
//! The journal enters what each order is worth. The `sales` module sums its rows by day and month, and makes [`Books`] of that.

mod books;
mod figures;
mod messages;
mod mode;
mod payouts;
mod proceeds;
mod table;
#[cfg(test)]
mod tests;
mod totals;
mod types;
mod version_6;

pub use books::{Balance, Books};
pub use figures::DayFigures;
pub use messages::{Command, RecordPayout, Rejection, Reply, VoidPayout};
pub use mode::Mode;
pub(crate) use proceeds::Proceeds;
pub(crate) use table::{all_payouts, all_summaries};
pub use table::{creators_with_drops, has_drops, payouts, summary};
pub use totals::Totals;
pub(crate) use totals::signed;
pub use types::{Funds, PAYOUT_MAX, PaidOut, Payout, PayoutSummary, REFERENCE_MAX};
pub(crate) use version_6::figures_by_day;

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::RecordPayout(command) => payouts::record(tx, entry, command),
        Command::VoidPayout(command) => payouts::void(tx, entry, command),
    }
}
