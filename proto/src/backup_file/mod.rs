//! The format of backup files: one state of one cluster, protected against corruption, truncation and mix-ups.
//!
//! ```text
//!  "LDBACKUP" | format (4)                                          numbers are big-endian
//!  record     length of the rest without the checksum (4) | CRC32C of the rest (4) | kind (1) | content
//!    kind 1   the manifest, JSON: the first record. Its field `needs` lists address keys and pictures
//!    kind 2   a part of the state, as the store sends snapshots: any number of records
//!    kind 3   total length of all parts (8) | BLAKE3 of the file before this record (32): the last record
//! ```
//!
//! The last hash is keyed with the cluster's id, so changing the manifest does not turn a file into another cluster's.
//! The key is no secret: every program that can write the file can create a valid one. Keep backups where only
//! operators can write, or sign them.

mod decoder;
mod encoder;
mod key_file;
mod manifest;
mod needs;

pub use self::decoder::{Decoder, Part, read, read_with_needs};
pub use self::encoder::Encoder;
pub use self::key_file::{FIRST_KEY_DAY_HEADER, KeyFile};
pub use self::manifest::Manifest;
pub use self::needs::{Count, NeededKey, Needs};

/// The newest format that this program reads, and the one that it writes.
pub const FORMAT: u32 = 1;
/// The gRPC request header that lets a node in poor health decline a backup, because the caller can ask another.
pub const MAY_DECLINE_HEADER: &str = "livedrop-may-decline";

const MAGIC: &[u8; 8] = b"LDBACKUP";
/// Magic bytes and format.
const HEADER_BYTES: usize = 12;
/// Length and checksum of a record.
const RECORD_HEADER_BYTES: usize = 8;
/// The maximum length of a record; a larger length means corruption.
const RECORD_BYTES_MAX: usize = 1024 * 1024;

const MANIFEST: u8 = 1;
const CONTENT: u8 = 2;
const END: u8 = 3;

/// Why a backup file cannot be used, with what to do where that helps.
#[derive(Debug, thiserror::Error)]
pub enum BackupFileError {
    #[error("this is not a backup file of Live Drops")]
    NotABackup,
    #[error("the backup has format {found}, and this binary reads up to {FORMAT}: use a newer binary")]
    UnsupportedFormat { found: u32 },
    #[error("the backup is damaged: {0}; use another copy of it, or an older backup")]
    Damaged(String),
    #[error("the backup is truncated after {0} bytes; use another copy of it, or an older backup")]
    Truncated(u64),
    #[error("the backup is of cluster {found:?}, not of cluster {expected:?}")]
    ClusterMismatch { found: String, expected: String },
    #[error("reading the backup: {0}")]
    Read(#[from] std::io::Error),
    /// The consumer of the parts failed.
    #[error("{0}")]
    Rejected(String),
}

fn damaged(why: impl Into<String>) -> BackupFileError {
    BackupFileError::Damaged(why.into())
}

/// The hasher for a whole file of this cluster.
fn hasher(cluster_id: &str) -> blake3::Hasher {
    blake3::Hasher::new_keyed(&blake3::derive_key("livedrop backup file 1", cluster_id.as_bytes()))
}

#[cfg(test)]
mod tests;
