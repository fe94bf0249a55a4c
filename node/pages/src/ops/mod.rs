//! The pages of operators. *Now*, *Errors* and *Cluster* show all nodes from any node, also without a leader.
//!
//! Everything on them is also available through `livedropctl`; each action shows its command.

pub mod accounts;
pub mod applications;
mod attention;
pub mod audit;
pub mod checklist;
pub mod cluster;
pub mod drops;
pub mod earnings;
pub mod errors;
pub mod find;
pub mod mail;
pub mod navigation;
pub mod now;
pub mod orders;
pub mod payments;
pub mod reports;
pub mod takedowns;
pub mod trace;
pub mod updates;
pub mod words;
