//! How the dates of a drop move when it is run again. The API and the planner move them alike.
//!
//! All times are those of the clock in the drop's time zone, so that 20:00 stays 20:00 when daylight saving time begins.

use jiff::civil::{Date, DateTime};
use jiff::{SignedDuration, Span};

const WEEK_DAYS: i64 = 7;

/// How far dates move.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Shift {
    days: i64,
    /// How much later in the day the start is.
    time_of_day: SignedDuration,
}

impl Shift {
    pub fn of_days(days: i64) -> Self {
        Shift { days, time_of_day: SignedDuration::ZERO }
    }

    pub fn between_days(old: Date, new: Date) -> Self {
        Shift::of_days(new.duration_since(old).as_hours() / 24)
    }

    pub fn between_starts(old: DateTime, new: DateTime) -> Self {
        Shift { time_of_day: new.time().duration_since(old.time()), ..Shift::between_days(old.date(), new.date()) }
    }

    /// The fewest whole weeks, at least one, after which `first` is still ahead.
    pub fn weeks_ahead(first: DateTime, now: DateTime) -> Self {
        let weeks_past = (now.duration_since(first).as_hours() / 24 / WEEK_DAYS).max(0);
        Shift::of_days((weeks_past + 1) * WEEK_DAYS)
    }

    pub fn days(self) -> i64 {
        self.days
    }

    /// Moves a day. One that would leave the calendar stays.
    pub fn day(self, day: Date) -> Date {
        Span::new().try_days(self.days).and_then(|span| day.checked_add(span)).unwrap_or(day)
    }

    /// Moves a time that keeps its time of day, such as a pickup or the cutoff before it.
    pub fn same_time(self, at: DateTime) -> DateTime {
        self.day(at.date()).to_datetime(at.time())
    }

    /// Moves a time that keeps its distance from the start.
    pub fn with_start(self, at: DateTime) -> DateTime {
        self.same_time(at).saturating_add(self.time_of_day)
    }

    /// Moves the end of a sale, which belongs to its pickup if it has one.
    pub fn end(self, at: DateTime, has_pickup: bool) -> DateTime {
        if has_pickup { self.same_time(at) } else { self.with_start(at) }
    }
}
