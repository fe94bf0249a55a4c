//! The dates of a drop, which are typed in the creator's time zone.

use jiff::{SignedDuration, Timestamp};
use livedrop_proto::input::{self, find_time_zone, moment_with_zone};
use livedrop_proto::rest::drop_warnings;
use livedrop_proto::rest::models::DropOptions;
use livedrop_texts::{t, text};

use super::check::Checker;
use super::field::Field;
use crate::render::clock::Clock;
use crate::studio::wording::duration;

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
            (true, true) => self.future_time(Field::Draws),
            (true, false) => self.refuse(Field::Draws, "planner-error-no-time"),
            (false, true) => self.refuse(Field::Draws, "planner-error-time-without-draw"),
            (false, false) => None,
        };
        let ends = self.future_time(Field::Ends);
        self.ensure_order(starts, draws, Field::Draws, "planner-error-before-start");
        self.ensure_order(starts, ends, Field::Ends, "planner-error-before-start");
        self.ensure_order(draws, ends, Field::Ends, "planner-error-before-draw");
        let mut early_starts = None;
        if self.form.is(Field::Access, "early") {
            early_starts = self.future_time(Field::EarlyStarts);
            if self.form.opens_now() {
                self.errors.add(Field::Starts.name(), t("planner-error-early-needs-later"));
            }
            self.ensure_order(early_starts, starts, Field::EarlyStarts, "planner-error-early-too-late");
        }
        Times { starts, early_starts, draws, ends }
    }

    /// The time to pay for an offer in a drop that is given none.
    pub fn default_offer_seconds(&mut self) -> u32 {
        if self.form.lacks_mail {
            drop_warnings::seconds_to_pay(None, self.hold_seconds())
        } else {
            DropOptions::MAILED_OFFER_SECONDS
        }
    }

    /// Refuses an end that comes before the winners' time to pay is over, since no runner-up could then get a turn.
    /// A drop that ships nothing ends with its last pickup time.
    pub fn check_time_for_runners_up(
        &mut self,
        round_at: Option<Timestamp>,
        ends: Option<Timestamp>,
        offer_seconds: u32,
    ) {
        let Some(round_at) = round_at else { return };
        let is_too_early = |ends: Timestamp| {
            drop_warnings::lacks_time_for_runners_up(round_at.as_millisecond(), ends.as_millisecond(), offer_seconds)
        };
        let time_to_pay = duration(offer_seconds.into());

        if let Some((field, last_pickup)) = self.form.last_pickup()
            && is_too_early(last_pickup)
        {
            self.errors.add(&field, text("planner-error-pickup-before-winners").with("time", time_to_pay));
        } else if ends.is_some_and(is_too_early) {
            self.errors.add(Field::Ends.name(), text("planner-error-before-runners-up").with("time", time_to_pay));
        }
    }

    pub fn start(&mut self) -> Option<Timestamp> {
        self.check_zone();
        match (self.form.get(Field::Start), self.form.has(Field::Starts)) {
            // A sale that has opened cannot be taken back, so a leftover time is not ignored.
            ("now", true) => self.refuse(Field::Starts, "planner-error-now-and-time"),
            ("later", false) => self.refuse(Field::Starts, "planner-error-no-time"),
            _ => self.future_time(Field::Starts),
        }
    }

    /// The time in a field, unless it is empty.
    pub fn future_time(&mut self, field: Field) -> Option<Timestamp> {
        let (typed, zone) = (self.given(field)?, self.check_zone()?);
        let at = self.errors.parsed(field.name(), input::parse_timestamp(typed, Some(&zone)))?;
        if at <= self.now {
            let time = Clock::new(self.now, None).with_dates().time_in(at.to_string(), &zone);
            self.errors.add(field.name(), text("planner-error-past").with("time", time));
        }
        Some(at).filter(|at| *at > self.now)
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

    fn ensure_order(&mut self, first: Option<Timestamp>, second: Option<Timestamp>, field: Field, error: &'static str) {
        if first.zip(second).is_some_and(|(first, second)| second <= first) {
            self.errors.add(field.name(), t(error));
        }
    }

    fn refuse<T>(&mut self, field: Field, error: &'static str) -> Option<T> {
        self.errors.add(field.name(), t(error));
        None
    }
}
