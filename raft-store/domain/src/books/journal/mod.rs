//! A seller's journal: one row that never changes for each payment, refund, lost dispute and correction.
//!
//! No command writes a row itself. After each command, [`enter`] compares the paid orders that it has changed with their
//! rows, and adds the difference. The `sales` module calls it, and sums the rows into earnings. See
//! `docs/developers/design/journal.md`.

mod backfill;
mod calendar;
mod check;
mod dates;
mod enter;
mod numbers;
mod table;
#[cfg(test)]
mod tests;
mod types;
mod zones;

pub(crate) use backfill::{backfill, needs_backfill, skip_backfill_if_empty};
pub use backfill::{has_begun, is_complete};
pub(crate) use calendar::first_of_month;
pub(crate) use check::check;
pub(crate) use dates::rewind;
pub use dates::{POSTDATED_DAYS_MAX, time_zone, today};
pub(crate) use enter::{Charged, charges, enter};
pub use numbers::{Document, DocumentKind, Number};
pub use table::{of_order, rows, taxes};
pub use types::{Kind, Position, Row, TaxLine};
pub(crate) use zones::apply;
pub use zones::{Command, OFFSETS_MAX, Offset, Reply, SetZone, offsets};

pub use crate::books::earnings::Mode;
