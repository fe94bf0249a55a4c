//! The faults that the shop is known to have. The random test passes over a finding that one of them explains.
//!
//! Each has a story that shows it. A test fails once that story no longer does, and the entry is then removed. Its
//! story moves to those of the mended faults, which must give no finding.

mod mended;
mod stories;

use crate::rules::{Expectation, Finding, Moment, pages, refusals};
use crate::steps::Step;

pub use mended::MENDED_FAULTS;

pub struct KnownFault {
    pub behaviour: &'static str,
    breaks: &'static [Expectation],
    /// Whether a finding has the circumstances of this fault, so that it hides no other. `None` is no.
    explains: fn(&Case) -> Option<bool>,
    pub story: fn() -> Vec<Step>,
}

pub const KNOWN_FAULTS: &[KnownFault] = &[
    KnownFault {
        behaviour: "The list of pickups names no places",
        breaks: &[pages::PICKUPS_HAVE_PLACES],
        explains: |_| Some(true),
        story: stories::seller_has_two_places,
    },
    KnownFault {
        behaviour: "Prices cannot be corrected once a drop has opened",
        breaks: &[refusals::PRICE_CAN_BE_CORRECTED],
        explains: |case| Some(case.is_refused_with("wrong_status")),
        story: stories::price_is_wrong,
    },
];

/// The behaviour of the first known fault that explains a finding.
pub fn explanation(finding: &Finding, moment: &Moment) -> Option<&'static str> {
    let case = Case { moment };
    let mut candidates = KNOWN_FAULTS.iter().filter(|known| known.breaks.contains(&finding.expectation));
    candidates.find(|known| (known.explains)(&case) == Some(true)).map(|known| known.behaviour)
}

/// The circumstances of a finding.
struct Case<'a> {
    moment: &'a Moment<'a>,
}

impl Case<'_> {
    fn is_refused_with(&self, code: &str) -> bool {
        self.moment.act.refusal.as_deref() == Some(code)
    }
}
