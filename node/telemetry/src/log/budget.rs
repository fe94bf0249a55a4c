//! Limits a log message that a crowd would repeat for every request.

use std::sync::{Mutex, PoisonError};

use crate::clock;

/// How often a message may be logged.
pub struct LogBudget {
    per_second: u32,
    used: Mutex<Used>,
}

struct Used {
    second: u64,
    count: u32,
}

impl LogBudget {
    pub const fn per_second(per_second: u32) -> Self {
        LogBudget { per_second, used: Mutex::new(Used { second: 0, count: 0 }) }
    }

    /// Counts a message. Returns `false` if there were enough in this second.
    pub fn admits(&self) -> bool {
        self.admits_in(clock::since_epoch().as_secs())
    }

    fn admits_in(&self, second: u64) -> bool {
        let mut used = self.used.lock().unwrap_or_else(PoisonError::into_inner);
        if used.second != second {
            *used = Used { second, count: 0 };
        }
        used.count = used.count.saturating_add(1);
        used.count <= self.per_second
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_second_has_its_own_budget() {
        let budget = LogBudget::per_second(2);
        assert_eq!([7, 7, 7, 8].map(|second| budget.admits_in(second)), [true, true, false, true]);
    }
}
