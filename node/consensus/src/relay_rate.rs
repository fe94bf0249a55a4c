//! The rate at which the mail relay was last seen to take mails.
//!
//! Only a leader measures it, but any node forecasts. So each node passes on the newest measurement that it knows, in its
//! status, and the measurement outlives the node that made it.

use std::sync::{Mutex, MutexGuard, PoisonError};

use livedrop_proto::admin as pb;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Measurement {
    /// One more than that of the measurement before, so that no clock decides which is newer.
    number: u64,
    /// A digest of the options with which it was made.
    setup: u64,
    per_minute: u64,
}

#[derive(Debug, Default)]
pub struct RelayRate(Mutex<Option<Measurement>>);

impl RelayRate {
    /// Mails per minute, if they were measured with this setup.
    pub fn get(&self, setup: u64) -> Option<u64> {
        self.newest().filter(|newest| newest.setup == setup).map(|newest| newest.per_minute)
    }

    pub fn set(&self, setup: u64, per_minute: u64) {
        let mut newest = self.newest();
        let number = newest.map_or(0, |before| before.number.saturating_add(1));
        *newest = Some(Measurement { number, setup, per_minute });
    }

    pub(crate) fn to_pb(&self) -> Option<pb::RelayRate> {
        let Measurement { number, setup, per_minute } = (*self.newest())?;
        Some(pb::RelayRate { number, setup, per_minute })
    }

    /// Takes the measurement of another node if it is newer.
    pub(crate) fn merge(&self, other: Option<pb::RelayRate>) {
        let Some(pb::RelayRate { number, setup, per_minute }) = other else { return };
        let mut newest = self.newest();
        *newest = (*newest).max(Some(Measurement { number, setup, per_minute }));
    }

    fn newest(&self) -> MutexGuard<'_, Option<Measurement>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tell(from: &RelayRate, to: &RelayRate) {
        to.merge(from.to_pb());
    }

    #[test]
    fn the_newest_measurement_spreads_and_counts_only_for_its_setup() {
        let [first, second] = [RelayRate::default(), RelayRate::default()];
        first.set(7, 2_400);
        tell(&second, &first);
        tell(&first, &second);
        assert_eq!((second.get(7), second.get(8)), (Some(2_400), None));

        second.set(7, 480);
        tell(&first, &second);
        tell(&second, &first);
        assert_eq!((first.get(7), second.get(7)), (Some(480), Some(480)));
    }
}
