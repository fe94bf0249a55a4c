//! The dates of a drop, which are typed in the creator's time zone.

use jiff::{SignedDuration, Timestamp};
use livedrop_proto::input::{self, find_time_zone, moment_with_zone};
use livedrop_translations::t;

use super::check::Checker;
use super::field::Field;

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
        let draws = match (self.form.is(Field::Mode, "draw"), self.form.has(Field::Draws)) {
            (true, true) => self.time(Field::Draws),
            (true, false) => self.refuse(Field::Draws, "planner-error-no-time"),
            (false, true) => self.refuse(Field::Draws, "planner-error-time-without-draw"),
            (false, false) => None,
        };
        let ends = self.time(Field::Ends);
        let early_starts = if self.form.is(Field::Access, "early") { self.time(Field::EarlyStarts) } else { None };
        Times { starts, early_starts, draws, ends }
    }

    pub fn start(&mut self) -> Option<Timestamp> {
        self.check_zone();
        match (self.form.get(Field::Start), self.form.has(Field::Starts)) {
            // A sale that has opened cannot be taken back, so a leftover time is not ignored.
            ("now", true) => self.refuse(Field::Starts, "planner-error-now-and-time"),
            ("later", false) => self.refuse(Field::Starts, "planner-error-no-time"),
            _ => self.time(Field::Starts),
        }
    }

    /// The time in a field, unless it is empty.
    pub fn time(&mut self, field: Field) -> Option<Timestamp> {
        let (typed, zone) = (self.given(field)?, self.check_zone()?);
        self.errors.parsed(field.name(), input::parse_timestamp(typed, Some(&zone)))
    }

    /// Since when people must have followed the creator, as the API takes it. Those who followed on that day count.
    pub fn followers_since(&mut self) -> Option<String> {
        let (typed, zone) = (self.given(Field::Since)?, self.check_zone()?);
        let end_of = |day| input::parse_timestamp(&format!("{}T23:59:59", input::format_day(day)), Some(&zone));
        let at = self.errors.parsed(Field::Since.name(), input::parse_day(typed).and_then(end_of))?;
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
            None => self.refuse(Field::Zone, "planner-error-zone"),
        }
    }

    fn refuse<T>(&mut self, field: Field, error: &'static str) -> Option<T> {
        self.errors.add(field.name(), t(error));
        None
    }
}
