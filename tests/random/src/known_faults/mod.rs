//! The faults that the shop is known to have. The random test passes over a finding that one of them explains.
//!
//! Each has a story that shows it. A test fails once that story no longer does, and the entry is then removed. Its
//! story moves to those of the mended faults, which must give no finding.

mod checkouts;
mod closed_month;
mod injected;
mod mended;
mod restricted_seller;
mod stories;
mod waiting;

use crate::rules::{Expectation, Finding, Moment};
use crate::steps::Step;

pub use mended::MENDED_FAULTS;

pub struct KnownFault {
    pub behaviour: &'static str,
    breaks: &'static [Expectation],
    /// Whether a finding has the circumstances of this fault, so that it hides no other.
    explains: fn(&Finding, &Moment) -> bool,
    pub story: fn() -> Vec<Step>,
}

pub const KNOWN_FAULTS: &[KnownFault] = &[];

/// The behaviour of the first known fault that explains a finding.
pub fn explanation(finding: &Finding, moment: &Moment) -> Option<&'static str> {
    let mut candidates = KNOWN_FAULTS.iter().filter(|known| known.breaks.contains(&finding.expectation));
    candidates.find(|known| (known.explains)(finding, moment)).map(|known| known.behaviour)
}
