//! Timestamps and durations, in milliseconds. There is no `now` here: the time comes with the log entry.

use minicbor::{Decode, Encode};

pub const MINUTE_MS: u64 = 60_000;
pub const HOUR_MS: u64 = 60 * MINUTE_MS;
pub const DAY_MS: u64 = 24 * HOUR_MS;

/// Milliseconds since the Unix epoch, UTC.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode)]
#[cbor(transparent)]
pub struct Timestamp(#[n(0)] pub u64);

impl Timestamp {
    /// Never, as for the end of a drop without one.
    pub const NEVER: Timestamp = Timestamp(u64::MAX);

    /// Saturating.
    pub const fn after_ms(self, ms: u64) -> Timestamp {
        Timestamp(self.0.saturating_add(ms))
    }

    /// Milliseconds since `earlier`; 0 if it is not earlier.
    pub const fn since_ms(self, earlier: Timestamp) -> u64 {
        self.0.saturating_sub(earlier.0)
    }

    /// Days since 1970-01-01, UTC.
    pub const fn day(self) -> u32 {
        (self.0 / DAY_MS) as u32
    }
}

/// A step of the state's time back to the right one.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Rewind {
    pub to: Timestamp,
    pub by_ms: u64,
}

impl Rewind {
    /// The new time of something that has happened: it moves only if it would be in the future.
    pub fn past(self, at: Timestamp) -> Timestamp {
        if at > self.to { Timestamp(at.0.saturating_sub(self.by_ms)) } else { at }
    }

    /// The new time of a deadline, which keeps the time that it had left.
    pub fn deadline(self, at: Timestamp) -> Timestamp {
        Timestamp(at.0.saturating_sub(self.by_ms)).max(self.to)
    }
}
