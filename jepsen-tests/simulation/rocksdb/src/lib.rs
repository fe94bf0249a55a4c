//! A replacement for the `rocksdb` crate in simulations, with the part of its API that the store uses.
//!
//! Rows are in memory. A write to a column family is durable after the next synced write; [`cut_power`] drops the
//! others. SST files are real files, because snapshots link, copy and hash them.

mod database;
mod options;
mod rows;

pub use database::{AsColumnFamilyRef, ColumnFamily, ColumnFamilyDescriptor, DB, WriteBatch, cut_power};
pub use options::{
    BlockBasedOptions, Cache, DBCompactionStyle, DBCompressionType, DBRecoveryMode, InfoLogger,
    IngestExternalFileOptions, LogLevel, Options, ReadOptions, UniversalCompactOptions, WriteOptions,
};
pub use rows::{DBRawIterator, Direction, IteratorMode, Rows, SstFileWriter};

/// Consistent copies of a database.
pub mod checkpoint {
    pub use crate::database::Checkpoint;
}

/// An error with its message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Error(String);

impl std::fmt::Display for Error {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Error {}

/// The kind of error. The simulated disk loses unsynced data, and never corrupts any.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ErrorKind {
    Corruption,
    NotFound,
    InvalidArgument,
    NotSupported,
    IOError,
}

impl Error {
    pub fn kind(&self) -> ErrorKind {
        ErrorKind::IOError
    }
}

impl From<std::io::Error> for Error {
    fn from(error: std::io::Error) -> Self {
        Error(error.to_string())
    }
}
