//! What work costs of the budget of a tick.
//!
//! An operation costs one unit. Since state version 6 an order costs one for each of its lines, and work that writes large
//! rows costs more, so that no tick is much larger or slower than one with small rows.

use crate::Feature;
use crate::foundation::transaction::Tx;

/// The written bytes that one unit pays for. An operation on small rows writes fewer.
const BYTES_PER_UNIT: usize = 4096;

/// Measures the work from one point of an entry on.
#[derive(Clone, Copy)]
pub(crate) struct Meter {
    written_before: usize,
}

impl Meter {
    pub(crate) fn start(tx: &Tx) -> Meter {
        Meter { written_before: tx.bytes_written() }
    }

    /// The cost of the work since the start, which was `units` without regard to its bytes.
    pub(crate) fn cost(self, tx: &Tx, units: usize) -> usize {
        if !tx.has(Feature::BoundedEntries) {
            return units;
        }
        units.max((tx.bytes_written() - self.written_before) / BYTES_PER_UNIT)
    }
}
