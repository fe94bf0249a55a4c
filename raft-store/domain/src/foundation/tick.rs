//! The command by which time passes. [The scheduler](crate::machine::scheduler) carries it out.

use minicbor::{Decode, Encode};

use crate::Timestamp;

/// Does at most `budget` units of due work: one drop, order, offer or deleted row each. Large ones cost more: see
/// `budget.rs`.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Tick {
    #[n(0)]
    pub budget: u32,
    /// The retention of the event log, as configured on the leader: see [`Retention`].
    #[n(1)]
    pub event_log_entries: Option<u64>,
    /// In milliseconds.
    #[n(2)]
    pub event_log_ms: Option<u64>,
    /// The retention of audit records, in milliseconds; unlimited if absent.
    #[n(3)]
    pub audit_retention_ms: Option<u64>,
    /// Whether to backfill rows that older versions did not write.
    #[n(4)]
    pub backfill: Option<bool>,
    /// Without it, deletions go by the time of the entry.
    #[n(5)]
    pub clock: Option<LeaderClock>,
    /// Whether to act on a [confirmed time](crate::operating::members::ConfirmTime), and do nothing else. The leader sets it once it
    /// has stopped stamping entries with the time that the state has reached.
    #[n(6)]
    pub follows_confirmation: Option<bool>,
    /// Present while the leader has not stored the time zones of all drops, for which the journal's backfill waits.
    #[n(7)]
    pub lacks_zones: Option<bool>,
}

impl Tick {
    /// A tick with the default retention of the event log.
    pub fn new(budget: u32) -> Self {
        Tick {
            budget,
            event_log_entries: None,
            event_log_ms: None,
            audit_retention_ms: None,
            backfill: None,
            clock: None,
            follows_confirmation: None,
            lacks_zones: None,
        }
    }

    /// A tick with this retention of the event log.
    pub fn with_event_log_retention(budget: u32, retention: Retention) -> Self {
        Tick {
            budget,
            event_log_entries: Some(retention.entries),
            event_log_ms: Some(retention.ms),
            ..Tick::new(budget)
        }
    }

    /// The same tick with this retention of audit records.
    pub fn with_audit_retention(self, audit_ms: u64) -> Self {
        Tick { audit_retention_ms: Some(audit_ms), ..self }
    }

    /// The same tick with backfilling: see [`needs_backfill`](crate::machine::scheduler::needs_backfill).
    pub fn with_backfill(self) -> Self {
        Tick { backfill: Some(true), ..self }
    }

    /// The same tick with the leader's clock: see [`deletion_time`](crate::machine::scheduler::deletion_time).
    pub fn with_clock(self, clock: LeaderClock) -> Self {
        Tick { clock: Some(clock), ..self }
    }

    /// The tick that acts on a confirmed time.
    pub fn after_confirmation(clock: LeaderClock) -> Self {
        Tick { follows_confirmation: Some(true), ..Tick::new(1).with_clock(clock) }
    }

    pub(crate) fn event_log_retention(&self) -> Retention {
        let default = Retention::default();
        Retention {
            entries: self.event_log_entries.unwrap_or(default.entries),
            ms: self.event_log_ms.unwrap_or(default.ms),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct TickReport {
    #[n(0)]
    pub done: u32,
    /// The budget was used up: the next tick is due at once.
    #[n(1)]
    pub more: bool,
}

/// The leader's clock. Unlike the time of entries, it goes back when it is corrected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct LeaderClock {
    #[n(0)]
    pub now: Timestamp,
    /// The running time after a jump until deletions follow it.
    #[n(1)]
    pub deletion_delay_ms: u64,
}

/// The retention of the event log: a row expires beyond the maximum count or the maximum age.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Retention {
    /// The maximum count, in log indices.
    pub entries: u64,
    /// The maximum age, in milliseconds.
    pub ms: u64,
}

/// 100,000 entries and a week.
impl Default for Retention {
    fn default() -> Self {
        Retention { entries: 100_000, ms: 7 * 86_400_000 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::storage::codec;

    #[test]
    fn tick_without_retention_uses_the_default() {
        let older = codec::encode(&Tick::new(7));
        assert_eq!(older, [0x81, 7], "absent fields take no bytes");
        let tick: Tick = codec::decode(&older, "a tick").expect("it is a tick command");
        assert_eq!((tick.budget, tick.event_log_retention()), (7, Retention::default()));
        let retention = Retention { entries: 50_000, ms: 86_400_000 };
        let newer: Tick = codec::decode(&codec::encode(&Tick::with_event_log_retention(7, retention)), "a tick")
            .expect("it is a tick command");
        assert_eq!(newer.event_log_retention(), retention);
    }
}
