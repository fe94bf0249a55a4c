//! What creators have earned, and the payouts that operators have recorded. Since state version 4.
//!
//! Earnings are not stored: [`Books`] sums them from orders and payments when they are read. Only payouts have rows.

mod books;
mod messages;
mod payouts;
mod table;
#[cfg(test)]
mod tests;
mod totals;
mod types;

pub use books::{Balance, Books, OrderScan};
pub use messages::{Command, RecordPayout, Rejection, Reply, VoidPayout};
pub(crate) use table::{all_payouts, all_summaries};
pub use table::{creators_with_drops, has_drops, payouts, summary};
pub use totals::Totals;
pub use types::{Funds, PAYOUT_MAX, PaidOut, Payout, PayoutSummary, REFERENCE_MAX};

use crate::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::RecordPayout(command) => payouts::record(tx, entry, command),
        Command::VoidPayout(command) => payouts::void(tx, entry, command),
    }
}
