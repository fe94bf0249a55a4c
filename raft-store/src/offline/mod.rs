//! Changes to a data directory while no node runs: restoring a backup, and recovering the last surviving node.

mod index;
mod recover;
mod restore;

pub use self::index::INDEX_JUMP;
pub use self::recover::{RaftStatus, SurvivingNode};
pub use self::restore::{RestoreRequest, RestoreSummary, TERM_JUMP, restore};
