//! What creators have earned, and the payouts that operators have recorded. Since state version 4.
//!
//! The `sales` module stores the sums of each day, from which it makes [`Books`]. Until it has those of older orders,
//! [`OrderScan`] sums the orders themselves.

mod books;
mod figures;
mod messages;
mod payouts;
mod table;
#[cfg(test)]
mod tests;
mod totals;
mod types;

pub use books::{Balance, Books, OrderScan};
pub use figures::{DayFigures, figures_by_day, tax_rate};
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
