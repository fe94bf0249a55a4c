//! Where the log continues after a restore or recovery.
//!
//! Clients keep log indices in cursors and event ids, also those of entries that are lost. The same data may be restored
//! several times, and nothing in it tells how far the earlier attempts went. So the index comes from the clock, and runs
//! faster than any log: it is above all that the shop has used before. It is also the suffix that keeps the numbers of
//! receipts unique.

use livedrop_domain::Timestamp;

/// Releases up to 0.5.0 advanced the index by this much in each restore, and not at all in a recovery.
pub const INDEX_JUMP: u64 = 1_000_000_000;
/// The start of 2026.
const EPOCH: Timestamp = Timestamp(1_767_225_600_000);
/// Each entry waits for a sync, so no log keeps up with this. Indices stay exact in a double for 2,800 years.
const INDICES_PER_MS: u64 = 100;

/// The index that follows data which ends at `last`. At least one index between the two is left out.
pub(super) fn continue_after(last: u64, now: Timestamp) -> u64 {
    let by_clock = INDEX_JUMP + now.0.saturating_sub(EPOCH.0) * INDICES_PER_MS;
    if by_clock > last + 1 {
        return by_clock;
    }

    // This clock is behind, or that of an earlier restore was ahead. Later attempts still get higher indices.
    last + by_clock
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);

    #[test]
    fn a_later_restore_continues_above_an_earlier_one_whichever_backup_it_takes() {
        let first = continue_after(5_000, NOW);
        let a_busy_minute_later = first + 600_000;
        for backup in [40, 5_000, first + 10] {
            assert!(continue_after(backup, NOW.after_ms(60_000)) > a_busy_minute_later, "{backup}");
        }
    }

    #[test]
    fn a_restore_with_a_clock_that_is_behind_still_moves_forward() {
        let last = continue_after(5_000, NOW);
        assert_eq!(continue_after(last, Timestamp(0)), last + INDEX_JUMP);
        assert!(continue_after(last, EPOCH.after_ms(2)) > continue_after(last, EPOCH.after_ms(1)));
    }
}
