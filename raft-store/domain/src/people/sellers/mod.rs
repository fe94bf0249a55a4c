//! Who may sell: approval of creators, their names, their storage quota, and takedowns.
//!
//! ```text
//!  sign up, apply ──► pending ──approve──► approved        a creator without an application is approved
//!                      ▲   └────decline──► declined
//!                      └───────apply──────────┘
//! ```
//!
//! A creator is hidden while it is not approved, taken down, or suspended: disabled, or no creator any more. A product
//! is hidden with its creator or by its own takedown, and a drop with either or by its own. What is hidden is not sold,
//! and only its creator and operators see it.
//!
//! Everything here begins with state version 4.

mod approval;
mod backfill;
mod messages;
mod names;
mod quota;
mod standing;
mod sweep;
mod table;
mod takedown;
#[cfg(test)]
mod tests;
mod types;

pub(crate) use approval::count_product;
pub(crate) use backfill::{backfill, needs_backfill};
pub use messages::{
    Apply, CancelDrop, Command, CreatorName, Decide, Event, IndexNames, Register, Rejection, Rename, Reply, Restore,
    TakeDown,
};
pub(crate) use names::is_name_free;
pub(crate) use quota::{Purpose, add_stored_bytes, ensure_room, pending_growth};
pub use quota::{QUOTA_BYTES, SMALL_QUOTA_BYTES, has_full_quota, stored_bytes};
pub(crate) use standing::{apply_to_account, is_product_blocked};
pub use standing::{is_creator_hidden, is_picture_hidden, is_product_hidden, is_product_listed};
pub(crate) use sweep::{has_work, mark_copied_items, must_be_down, must_item_be_down, sweep};
pub(crate) use table::{all_sellers, index_rows};
pub use table::{pending_applications, seller, takedown, takedowns, unindexed_creators};
pub use takedown::creator_of;
pub(crate) use takedown::take_down;
pub use types::{
    Application, ApplicationState, Ground, MESSAGE_MAX, NAMES_MAX, NameKeys, Position, REASON_MAX, Seller, Subject,
    Takedown,
};

use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
pub use crate::selling::drops::is_taken_down as is_drop_hidden;
use crate::{ApplyError, Entry, Feature};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    ensure(Feature::SellerApproval.is_active(tx)?, Rejection::BadField)?;
    match command {
        Command::Register(command) => approval::register(tx, entry, command),
        Command::Apply(command) => approval::apply(tx, entry, command),
        Command::Decide(command) => approval::decide(tx, entry, command),
        Command::Rename(command) => names::rename(tx, entry, command),
        Command::IndexNames(command) => names::index(tx, entry, command),
        Command::TakeDown(command) => take_down(tx, entry, command).map(Reply::TakenDown),
        Command::Restore(command) => takedown::restore(tx, entry, &command),
        Command::CancelDrop(CancelDrop { drop_id }) => {
            let (drop, stock) = drops::cancel_any(tx, entry, drop_id)?;
            Ok(Reply::DropCancelled(drop, stock))
        }
    }
}
