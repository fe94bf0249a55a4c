//! How a node treats clocks that differ or jump.

use crate::parser::section;
use crate::value::milliseconds;

const DAY_MS: u64 = 86_400_000;

section! {
    /// Clocks that differ or jump.
    Clock = "clock", own {
        /// A node uses its system clock while that is this close to the time that most voters agree on. At twice this
        /// difference it raises an alarm and avoids leadership.
        tolerance_ms: u64 = 2_000, milliseconds(500..=3_650 * DAY_MS);
        /// How long a jump of most voters' clocks, or of a single node's, must last until the cluster follows it.
        settle_ms: u64 = 300_000, milliseconds(0..=DAY_MS);
        /// How long the cluster must run after a stop or jump of over three hours until deletions catch up with it. The
        /// leader's value applies to the cluster, so all nodes should have the same.
        deletion_delay_ms: u64 = 3 * DAY_MS, milliseconds(0..=30 * DAY_MS);
    }
}
