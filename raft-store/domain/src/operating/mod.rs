//! What operators manage: the cluster, its certificates, the audit trail and backups.

pub mod audit;
pub mod backup_contents;
pub mod backup_needs;
pub mod backups;
pub mod https;
pub mod members;
pub mod restore_marker;
