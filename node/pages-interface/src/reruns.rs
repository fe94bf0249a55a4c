//! How the dates of a drop move when it is run again. The API and the planner move them alike.
//!
//! All times are those of the clock in the drop's time zone, so that 20:00 stays 20:00 when daylight saving time begins.

use jiff::civil::{Date, DateTime};
use jiff::{SignedDuration, Span};

const WEEK_DAYS: i64 = 7;
/// Buyers need some time to order before a cutoff.
const SHORTEST_SALE: SignedDuration = SignedDuration::from_hours(1);
/// How late a run without a pickup can still open.
const LATEST_OPENING: SignedDuration = SignedDuration::from_hours(48);

/// The dates of a run that decide when the next one can be.
#[derive(Debug, Clone, Copy)]
pub struct RunDates {
    pub start: DateTime,
    /// Whether it was scheduled for later, instead of opening at once.
    pub was_planned: bool,
    /// The opening of the last run before it that was.
    pub usual_start: Option<DateTime>,
    /// The earliest of its end, the closing of its draw and its first pickup.
    pub cutoff: Option<DateTime>,
    pub has_pickup: bool,
    /// Whether it cannot open at once: early access, or a waiting room without a pickup, comes before its opening.
    pub needs_lead: bool,
}

impl RunDates {
    /// When it was meant to open. A menu that opened at once has the usual opening of its series, in the nearest week.
    pub fn opening(&self) -> Option<DateTime> {
        if self.was_planned {
            return Some(self.start);
        }
        if !self.has_pickup {
            return None;
        }

        let usual = self.usual_start?;
        let days = Shift::between_days(usual.date(), self.start.date()).days;
        let weeks = (days + WEEK_DAYS / 2).div_euclid(WEEK_DAYS);
        let nearest = Shift::of_days(weeks * WEEK_DAYS).same_time(usual);
        Some(if nearest < self.cutoff? { nearest } else { Shift::of_days(-WEEK_DAYS).same_time(nearest) })
    }

    /// The shift to the next dates that can be reached. If it leaves the opening in the past, the run opens at once.
    pub fn next(&self, now: DateTime) -> Shift {
        let soon = now.saturating_add(SHORTEST_SALE);
        if self.has_pickup
            && !self.needs_lead
            && let Some(cutoff) = self.cutoff
        {
            return Shift::weeks_ahead(cutoff, soon);
        }
        let Some(opening) = self.opening() else { return Shift::between_starts(self.start, now) };

        // Somebody who has just missed next week's opening still means that week, if at least half of its sale is ahead.
        let next_week = Shift::of_days(WEEK_DAYS);
        let delay = now.duration_since(next_week.same_time(opening));
        let has_time = self.cutoff.is_some_and(|cutoff| delay <= cutoff.duration_since(opening) / 2);
        if has_time && delay <= LATEST_OPENING && !self.needs_lead {
            return next_week;
        }
        Shift::weeks_ahead(opening, now)
    }
}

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
    fn weeks_ahead(first: DateTime, now: DateTime) -> Self {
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

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    fn march(day: i8, hour: i8) -> DateTime {
        date(2027, 3, day).at(hour, 0, 0, 0)
    }

    /// It opens on Monday morning, and closes on Thursday evening.
    fn menu() -> RunDates {
        let cutoff = Some(march(4, 20));
        RunDates {
            start: march(1, 9),
            was_planned: true,
            usual_start: None,
            cutoff,
            has_pickup: true,
            needs_lead: false,
        }
    }

    #[test]
    fn week_is_skipped_only_once_it_cannot_be_reached() {
        let times = [march(2, 9), march(9, 9), march(11, 18), march(11, 20), march(16, 9)];
        for (dates, expected) in [
            (menu(), [7, 7, 7, 14, 14]),
            (RunDates { has_pickup: false, ..menu() }, [7, 7, 14, 14, 21]),
            (RunDates { needs_lead: true, ..menu() }, [7, 14, 14, 14, 21]),
        ] {
            assert_eq!(times.map(|now| dates.next(now).days()), expected, "{dates:?}");
        }
    }

    #[test]
    fn menu_returns_to_its_usual_opening_after_an_early_or_late_run() {
        let usual =
            RunDates { was_planned: false, usual_start: Some(march(1, 9)), cutoff: Some(march(11, 20)), ..menu() };
        for start in [march(6, 12), march(9, 15), march(11, 18)] {
            assert_eq!(RunDates { start, ..usual }.opening(), Some(march(8, 9)), "{start}");
        }
    }
}
