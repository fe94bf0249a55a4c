//! The dates of a drop, which are typed in the creator's time zone.

use jiff::{SignedDuration, Timestamp};
use livedrop_proto::input::{self, find_time_zone, moment_with_zone};
use livedrop_texts::{t, text};

use super::check::Checker;
use crate::studio::wording::local_time;

/// What starts without a time starts at once.
pub struct Times {
    pub starts: Option<Timestamp>,
    pub early_starts: Option<Timestamp>,
    /// When entries close, if the units are drawn.
    pub draws: Option<Timestamp>,
    pub ends: Option<Timestamp>,
}

impl Checker<'_> {
    pub fn times(&mut self) -> Times {
        let starts = self.start();
        let draws = match (self.form.is("mode", "draw"), self.form.has("draws")) {
            (true, true) => self.future_time("draws"),
            (true, false) => self.refuse("draws", "planner-error-no-time"),
            (false, true) => self.refuse("draws", "planner-error-time-without-draw"),
            (false, false) => None,
        };
        let ends = self.future_time("ends");
        self.ensure_order(starts, draws, "draws", "planner-error-before-start");
        self.ensure_order(starts, ends, "ends", "planner-error-before-start");
        self.ensure_order(draws, ends, "ends", "planner-error-before-draw");
        let mut early_starts = None;
        if self.form.is("access", "early") {
            early_starts = self.future_time("early_starts");
            if self.form.is("start", "now") && !self.form.is("mode", "draw") {
                self.errors.add("start", t("planner-error-early-needs-later"));
            }
            self.ensure_order(early_starts, draws.or(starts), "early_starts", "planner-error-early-too-late");
        }
        Times { starts, early_starts, draws, ends }
    }

    pub fn start(&mut self) -> Option<Timestamp> {
        self.check_zone();
        match (self.form.get("start"), self.form.has("starts")) {
            ("later", true) => self.future_time("starts"),
            ("later", false) => self.refuse("starts", "planner-error-no-time"),
            ("now", false) => None,
            // A sale that has opened cannot be taken back, so a leftover time is not ignored.
            ("now", true) => self.refuse("starts", "planner-error-now-and-time"),
            _ => self.refuse("start", "planner-error-no-start"),
        }
    }

    /// The time in a field, unless it is empty.
    pub fn future_time(&mut self, field: &str) -> Option<Timestamp> {
        let (typed, zone) = (self.given(field)?, self.check_zone()?);
        let at = self.errors.parsed(field, input::parse_timestamp(typed, Some(&zone)))?;
        if at <= self.now {
            self.errors.add(field, text("planner-error-past").with("time", local_time(at, &zone)));
        }
        Some(at).filter(|at| *at > self.now)
    }

    /// Since when people must have followed the creator, as the API takes it. Those who followed on that day count.
    pub fn followers_since(&mut self) -> Option<String> {
        let (typed, zone) = (self.given("since")?, self.check_zone()?);
        let end_of = |day| input::parse_timestamp(&format!("{}T23:59:59", input::format_day(day)), Some(&zone));
        let at = self.errors.parsed("since", input::parse_day(typed).and_then(end_of))?;
        // Today counts from its beginning, or everyone who follows now could buy.
        Some(if at > self.now { at - SignedDuration::from_secs(86_399) } else { at }.to_string())
    }

    /// A time as the API takes it.
    pub fn with_zone(&self, at: Option<Timestamp>) -> Option<String> {
        at.map(|at| moment_with_zone(at, self.form.zone()))
    }

    fn check_zone(&mut self) -> Option<String> {
        match find_time_zone(self.form.zone()) {
            Some(_) => Some(self.form.zone().to_owned()),
            None => self.refuse("zone", "planner-error-zone"),
        }
    }

    fn ensure_order(&mut self, first: Option<Timestamp>, second: Option<Timestamp>, field: &str, error: &'static str) {
        if first.zip(second).is_some_and(|(first, second)| second <= first) {
            self.errors.add(field, t(error));
        }
    }

    fn refuse<T>(&mut self, field: &str, error: &'static str) -> Option<T> {
        self.errors.add(field, t(error));
        None
    }
}
