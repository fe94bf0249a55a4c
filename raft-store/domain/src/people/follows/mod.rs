//! Who follows whom.
//!
//! A follow relationship is stored in two rows: one by creator, to list the followers of a creator, and one by
//! follower, to look up whether A follows B with one read. Counts are stored separately, so nothing gets slower with
//! the number of followers.
//!
//! ```text
//!  not following ──follow, import──► following ──unfollow──► not following
//! ```

mod changed;
mod follow;
mod history;
mod messages;
mod share_email;
mod table;
mod types;

pub use changed::is_unchanged_after;
pub(crate) use follow::{follow, forget, unfollow};
pub use history::{FollowerDay, days, newest_followers};
pub(crate) use history::{forget_history, time_key_of_row};
pub use messages::{Command, Event, Follow, Import, ImportCounts, Rejection, Reply, ShareEmail, Unfollow};
pub(crate) use share_email::stop_sharing_email;
pub use table::{BUCKETS, are_others_followed, bucket_start, counts, edge, followers, following, position};
pub(crate) use table::{all_counts, all_followers, all_following};
pub use types::{Counts, Edge, FOLLOWING_MAX, IMPORT_MAX};

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Follow(command) => follow::follow(tx, entry, &command),
        Command::Unfollow(command) => follow::unfollow(tx, entry, &command),
        Command::Import(command) => follow::import(tx, entry, &command),
        Command::ShareEmail(command) => share_email::share_email(tx, entry, &command),
    }
}
