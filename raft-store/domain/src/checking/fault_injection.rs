//! Injected faults: deliberate bugs that prove that the tests find them. Without the feature `fault-injection`, which no
//! release has, all of this is compiled out.

#[cfg(feature = "fault-injection")]
pub use self::switch::{activate, clock_override, is_active, maybe_shuffle};

macro_rules! bugs {
    ($($(#[$what:meta])+ $name:ident,)+) => {
        /// An injected fault.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Bug {
            $($(#[$what])+ $name,)+
        }

        impl Bug {
            pub const ALL: &[Bug] = &[$(Bug::$name),+];
        }
    };
}

bugs! {
    /// Log entries are reported as durable before they are synced.
    UnsyncedEntries,
    /// A vote is reported as durable before it is synced.
    UnsyncedVotes,
    /// The log is purged of entries whose rows were not flushed.
    PurgeBeforeFlush,
    /// The state on disk may be labelled with an older log index.
    LabelBehind,
    /// Idempotency keys are not part of snapshots.
    KeysNotInSnapshot,
    /// Linearizable reads are served from the local state.
    LocalReads,
    /// A leader serves reads without confirming its leadership.
    UncheckedLeader,
    /// A command that may have been proposed is reported as not proposed.
    UnknownIsRefused,
    /// A charge with an unknown result is treated as declined, and the units are released.
    UnknownIsDeclined,
    /// A charge with an unknown result is made again.
    ChargedAgain,
    /// A late charge, after the units were released, is not refunded.
    LateChargeKept,
    /// A redirect that the bank approves after its cancellation is not refunded.
    LateApprovalKept,
    /// A refund is reported as done without calling the gateway.
    RefundNotAsked,
    /// A payment that belongs on a creator's account is made on the shop's.
    WrongAccount,
    /// Entries of an apply batch do not see each other's stock.
    BlindBatch,
    /// Entries are applied with the local clock.
    LocalClock,
    /// The events of an entry are in hash order.
    HashOrder,
    /// The last units of a drop are sold without being taken from the stock.
    OneTooMany,
    /// Rejections are not stored under their idempotency key.
    ForgottenRejections,
    /// Released units still count against the per-customer limit.
    WrongCount,
    /// A repeated request gets the current order instead of the original outcome.
    ReplayAsItIsNow,
    /// A hold never expires if no other one expires with it.
    ForgottenHold,
    /// The filter of the keys that the database has lacks some of them.
    ForgottenKey,
    /// What a leader computed for its entry is written for another one in the same place.
    ResultOfAnother,
    /// Entrants are taken after the closing of a draw.
    LateEntrant,
    /// The first entrant is removed while a draw is sealed.
    LostEntrant,
    /// The root of a draw has another last bit than that of its list.
    ChangedRoot,
    /// Any round of the beacon decides a draw, also a second one afterwards.
    SecondBeacon,
    /// Released units still count against their mailbox.
    ClaimKept,
    /// A node uses its system clock although the others contradict it.
    UncheckedClock,
    /// The first line of an order with several is not released.
    LineNotReleased,
    /// The second waiter is served before the first.
    Overtaking,
    /// An entrant who was served keeps their place for the next pick.
    SecondHelping,
    /// A request for a vote is abandoned before a slow disk has synced the vote.
    ShortVoteTimeout,
    /// A follower is ready as long as it hears the leader, even if it cannot call it.
    ReadyWithoutRoundTrip,
}

/// Whether the fault is active: never, in this build.
#[cfg(not(feature = "fault-injection"))]
#[inline(always)]
pub const fn is_active(_: Bug) -> bool {
    false
}

/// Replaces the time of an entry, if the fault is active.
#[cfg(not(feature = "fault-injection"))]
#[inline(always)]
pub(crate) const fn clock_override() -> Option<crate::Timestamp> {
    None
}

/// Shuffles the events of an entry, if the fault is active.
#[cfg(not(feature = "fault-injection"))]
#[inline(always)]
pub(crate) fn maybe_shuffle<T>(events: Vec<T>) -> Vec<T> {
    events
}

#[cfg(feature = "fault-injection")]
#[allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "the injected faults need what is forbidden elsewhere"
)]
mod switch {
    use std::collections::HashMap;
    use std::sync::OnceLock;
    use std::time::{SystemTime, UNIX_EPOCH};

    use super::Bug;
    use crate::Timestamp;

    static ACTIVE: OnceLock<Option<Bug>> = OnceLock::new();

    fn named(name: &str) -> Option<Bug> {
        Bug::ALL.iter().copied().find(|bug| format!("{bug:?}") == name)
    }

    /// Activates the fault with this name; `false` if there is none. Only the first call has an effect.
    pub fn activate(name: &str) -> bool {
        named(name).is_some_and(|bug| ACTIVE.set(Some(bug)).is_ok())
    }

    /// Programs that do not call [`activate`], such as real nodes, take the name from the variable `INJECTED_BUG`.
    pub fn is_active(bug: Bug) -> bool {
        *ACTIVE.get_or_init(|| named(&std::env::var("INJECTED_BUG").ok()?)) == Some(bug)
    }

    pub fn clock_override() -> Option<Timestamp> {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        is_active(Bug::LocalClock).then(|| Timestamp(now.as_millis() as u64))
    }

    pub fn maybe_shuffle<T>(events: Vec<T>) -> Vec<T> {
        match is_active(Bug::HashOrder) {
            true => events.into_iter().enumerate().collect::<HashMap<_, _>>().into_values().collect(),
            false => events,
        }
    }
}
