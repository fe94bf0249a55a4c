//! Remembers that a node has run out of room, for long enough that monitoring sees it.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

const REMEMBERED: Duration = Duration::from_secs(10);

/// When there was last no room.
#[derive(Default)]
pub(crate) struct Fullness(Mutex<Option<Instant>>);

impl Fullness {
    pub fn note(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    }

    pub fn is_recent(&self) -> bool {
        let noted_at = *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        noted_at.is_some_and(|at| at.elapsed() < REMEMBERED)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_counts_as_full_for_ten_seconds() {
        let fullness = Fullness(Mutex::new(Instant::now().checked_sub(REMEMBERED)));
        assert!(!fullness.is_recent());

        fullness.note();
        assert!(fullness.is_recent());
    }
}
