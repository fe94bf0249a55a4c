//! One count for each product or variant.
//!
//! ```text
//!  made = on the shelf + in drops (available or held) + sold + gone
//! ```
//!
//! Each main drop has a *record* of its counts, and each good a *tally*, which sums the records. Purchases update neither:
//! they only move units between available, held and sold, so readers add what has happened in the open drops since. Any
//! other change makes the entry count the drop again. See `docs/developers/design/shelf.md`.

mod adjust;
mod awaited;
mod backfill;
mod check;
mod elsewhere;
mod fresh;
mod loans;
mod marks;
mod messages;
mod origins;
mod pieces;
mod prices;
mod read;
mod recount;
mod renames;
mod returns;
mod skus;
mod spoilage;
mod stock_drop;
mod stocked;
mod swap;
mod table;
mod take;
mod takeover;
#[cfg(test)]
mod tests;
mod types;

pub(crate) use adjust::{apply, apply_to_product};
pub use awaited::may_have_units;
pub(crate) use awaited::{bring_in_if_due, ensure_units_stay_on_sale, follow_plan};
pub(crate) use backfill::{backfill, needs_backfill, skip_backfill_if_empty};
pub(crate) use check::check;
pub use messages::{Adjust, Change, Command, Rejection, Reply};
pub use read::{Reader, batches, goods, leftovers};
pub(crate) use recount::update;
pub use returns::may_have_come_back;
pub(crate) use skus::{copy_skus, sku_of_item};
pub(crate) use stock_drop::apply_to_drop;
pub use stocked::{Stocked, has_stocked_index, stocked_products};
pub(crate) use stocked::{backfill_stocked, needs_stocked_backfill, skip_stocked_backfill_if_empty};
pub(crate) use swap::provide_for_swap;
pub use swap::units_elsewhere;
pub use table::to_check;
pub use types::{Counts, Good};

pub use crate::storage::index_progress::has_shelves as is_ready;

/// The most ended drops that one step of a command reads or changes, which bounds the work however often a product was sold.
/// Before state version 10 it also limited the open drops.
const DROPS_MAX: usize = 32;
