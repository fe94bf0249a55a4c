//! How sequence numbers order the waiters of a drop with a draw or a waiting room.
//!
//! ```text
//!  0 ── entrants, by rank ── rounds 2 to 10, by rank ── added in the head start ── latecomers ── sources with many lapses
//! ```
//!
//! Other drops have only the last two kinds, and count from 0.

use super::{Sequence, Waitlist};
use crate::selling::drops::Drop;

/// All ranks are smaller. Before state version 6, latecomers begin here.
pub const FIRST_AFTER_DRAW: Sequence = 1 << 63;
/// The first sequence number of those who join after a draw or an opening.
pub(super) const FIRST_LATE: Sequence = FIRST_AFTER_DRAW + (1 << 61);
/// The first sequence number of those whose source has let many holds lapse.
pub const FIRST_BEHIND: Sequence = 3 << 62;
/// A later round has room for this many bits of a rank.
const ROUND_BITS: u32 = 57;
/// The first sequence number of the picks that entrants add during the head start.
const FIRST_ADDED: Sequence = FIRST_LATE - (1 << ROUND_BITS);

/// The place of an entrant who has had this many turns, at least one.
pub(super) fn in_round(rank: Sequence, turns: u32) -> Sequence {
    FIRST_AFTER_DRAW + (u64::from(turns) << ROUND_BITS) + (rank >> (63 - ROUND_BITS))
}

/// The place of a pick that an entrant adds during the head start, from the place that a latecomer would get.
pub(super) fn added_by_entrant(late: Sequence) -> Sequence {
    // The gaps keep these places apart when `behind` scales them down.
    FIRST_ADDED + ((late - FIRST_LATE) << 2)
}

pub(super) fn is_added_by_entrant(sequence: Sequence) -> bool {
    (FIRST_ADDED..FIRST_LATE).contains(&sequence)
}

/// Whether this place follows from the published entry to a draw or a waiting room.
pub(super) fn is_entered(drop: &Drop, sequence: Sequence) -> bool {
    is_of_entrant(drop, sequence) && !is_added_by_entrant(sequence)
}

/// Whether this place comes before all latecomers: it was entered, or added by an entrant during the head start.
pub(crate) fn is_of_entrant(drop: &Drop, sequence: Sequence) -> bool {
    let is_in_first_round = sequence < FIRST_AFTER_DRAW;
    let is_in_later_round = (in_round(0, 1)..FIRST_LATE).contains(&sequence);
    drop.has_entrants() && (is_in_first_round || is_in_later_round)
}

/// The place of a waiter who goes behind all others. Those who go there keep their order.
pub(super) fn behind(drop: &Drop, sequence: Sequence) -> Sequence {
    // Only a quarter of all numbers is left there, so the places of entrants are scaled down. Latecomers follow them.
    if sequence >= FIRST_LATE {
        return FIRST_BEHIND + (FIRST_LATE >> 2) + (sequence - FIRST_LATE);
    }
    if drop.has_entrants() {
        return FIRST_BEHIND + (sequence >> 2);
    }
    FIRST_BEHIND + sequence
}

impl Waitlist {
    /// About the position of an entrant in the first round, without reading a waiter. Ranks are hashes, so they are spread
    /// evenly, and the error is about the square root of the position.
    pub fn estimated_position(&self, rank: Sequence) -> u64 {
        let first_late = if self.next >= FIRST_LATE { FIRST_LATE } else { FIRST_AFTER_DRAW };
        let latecomers = self.next.saturating_sub(first_late);
        let entrants = self.waiting.saturating_sub(latecomers);

        let ranks_before = u128::from(rank.min(FIRST_AFTER_DRAW).saturating_sub(self.first));
        let ranks = u128::from(FIRST_AFTER_DRAW.saturating_sub(self.first).max(1));
        (u128::from(entrants) * ranks_before / ranks) as u64 + 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_estimated_position_leaves_out_winners_and_latecomers() {
        let quarter = FIRST_AFTER_DRAW / 4;
        // The first quarter of 4,000 entrants was served, and 500 have joined later.
        for first_late in [FIRST_AFTER_DRAW, FIRST_LATE] {
            let waitlist = Waitlist { waiting: 3_500, first: quarter, next: first_late + 500, ..Waitlist::default() };
            let positions = [0, quarter, 2 * quarter, 3 * quarter].map(|rank| waitlist.estimated_position(rank));
            assert_eq!(positions, [1, 1, 1_001, 2_001]);
        }
        assert_eq!(Waitlist::default().estimated_position(quarter), 1);
    }
}
