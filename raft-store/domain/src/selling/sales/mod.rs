//! Paid orders by creator and by drop: lists by status, their lengths, sums by day, item and customer, and the
//! order of their last changes.
//!
//! All rows are derived from orders and payments, and have no names or addresses. Commands only note which paid orders they
//! have changed, and [`update`] writes the rows once, at the end of the log entry. An unpaid order has none.

mod backfill;
mod buyers;
mod customers;
mod entering;
mod items;
mod renamed;
mod table;
#[cfg(test)]
mod tests;
mod to_collect;
mod to_do;
mod types;
mod update;

pub use backfill::is_complete;
pub(crate) use backfill::{backfill, needs_backfill, skip_backfill_if_empty};
pub(crate) use buyers::{continue_with_buyer, has_changed_buyers};
pub(crate) use customers::recount_customer;
pub use customers::{Customer, Spent, customers, has_all_customers};
pub(crate) use entering::enter_in_journal;
pub use items::{ItemSales, by_item};
pub(crate) use renamed::{continue_with_drop, has_renamed_drops};
pub(crate) use table::stored_rows;
pub use table::{books, by_reference, changes, counts, get, list, monthly_books, pickups};
pub use to_collect::{is_expected_for_pickup, pickup_units};
pub use to_do::{Backlog, Dispatch, Hold, awaits_refund, backlog, has_due, open_withdrawals};
pub use types::{ChangePosition, Counts, Filter, Position, Sale, Scope};
pub(crate) use update::{Changed, expected_rows, update};

pub use crate::books::earnings::Mode;
