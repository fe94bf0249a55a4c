//! Checkers, one property per file. Each examines a whole history and returns whether the property holds, is broken
//! (with examples), or is unproven because the history is insufficient. Unproven fails a run just as broken does.

pub mod attempts;
pub mod carts;
pub mod charged_once;
pub mod conservation;
pub mod coverage;
pub mod event_order;
pub mod followers;
pub mod linearizable;
pub mod memory_plateau;
pub mod no_lost_order;
pub mod no_oversell;
pub mod no_unexpected_exit;
pub mod one_outcome_per_key;
pub mod progress;
pub mod recovers;
pub mod replay;
pub mod replica_hash;
pub mod waitlist_order;

#[cfg(test)]
pub(crate) mod sample;

use std::fmt;

use anyhow::{Result, bail};
use livedrop_harness::history::History;

/// The result of a checker.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict {
    /// The property holds for `examined` cases.
    Holds { examined: usize },
    /// It is violated; each line describes a case.
    Broken { violations: Vec<String> },
    /// The history is insufficient.
    Unproven { why: String },
}

impl Verdict {
    pub fn holds(&self) -> bool {
        matches!(self, Self::Holds { .. })
    }

    /// The verdict for these violations; unproven if nothing was examined.
    pub fn from_violations(violations: Vec<String>, examined: usize, of_what: &str) -> Self {
        if !violations.is_empty() {
            Self::Broken { violations }
        } else if examined == 0 {
            Self::Unproven { why: format!("the history has no {of_what}") }
        } else {
            Self::Holds { examined }
        }
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Holds { examined } => write!(f, "holds ({examined} examined)"),
            Self::Unproven { why } => write!(f, "UNPROVEN: {why}"),
            Self::Broken { violations } => {
                writeln!(f, "BROKEN in {} places:", violations.len())?;
                violations.iter().take(10).try_for_each(|line| writeln!(f, "    {line}"))
            }
        }
    }
}

/// A checker with its name.
pub type Checker = (&'static str, fn(&History) -> Verdict);

/// The checkers of a plain sale.
pub const ALL: [Checker; 5] = [
    ("no oversell", no_oversell::check),
    ("one outcome per key", one_outcome_per_key::check),
    ("no lost order", no_lost_order::check),
    ("conservation", conservation::check),
    ("replica hash", replica_hash::check),
];

/// The checkers of a run under faults.
pub const UNDER_FAULTS: [Checker; 11] = [
    ("linearizable drops", linearizable::drops::check),
    ("linearizable registers", linearizable::registers::check),
    ("replay in log order", replay::check),
    ("no oversell", no_oversell::check),
    ("one outcome per key", one_outcome_per_key::check),
    ("no lost order", no_lost_order::check),
    ("conservation", conservation::check),
    ("replica hash", replica_hash::check),
    ("alive after healing", recovers::check),
    ("no unexpected exit", no_unexpected_exit::check),
    ("worth something", coverage::check),
];

/// Runs the checkers and returns a line for each; fails unless all of them hold.
pub fn require(checkers: &[Checker], history: &History) -> Result<Vec<String>> {
    let verdicts: Vec<_> = checkers.iter().map(|(name, check)| (name, check(history))).collect();
    let lines: Vec<String> = verdicts.iter().map(|(name, verdict)| format!("{name}: {verdict}")).collect();
    if !verdicts.iter().all(|(_, verdict)| matches!(verdict, Verdict::Holds { .. })) {
        bail!("the history violates the guarantees:\n  {}", lines.join("\n  "));
    }
    Ok(lines)
}
