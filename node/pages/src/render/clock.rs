//! The short times of the studio, such as `Thu 8 pm`. A time zone is named only where it differs from the reader's.

use jiff::tz::TimeZone;
use jiff::{Timestamp, ZonedDateTime};
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::pickup::PickupSlot;
use livedrop_translations::{Language, TimeStyle, t, text, weekday};

/// A day that is further away than this has its year.
const DAYS_WITHOUT_YEAR: i32 = 180;

/// Writes timestamps of the API for one reader.
#[derive(Clone)]
pub struct Clock {
    now: Timestamp,
    /// Absent until the browser has named it, which takes JavaScript.
    reader_zone: Option<TimeZone>,
    always_has_date: bool,
}

impl Clock {
    pub fn new(now: Timestamp, reader_zone: Option<TimeZone>) -> Self {
        Clock { now, reader_zone, always_has_date: false }
    }

    /// A clock that writes the date of near days too: for paper, and where a date is being confirmed.
    pub fn with_dates(&self) -> Self {
        Clock { always_has_date: true, ..self.clone() }
    }

    /// A clock that takes the reader to be in the zone of their drop, unless their browser has named one.
    pub fn or_in(self, zone: Option<&str>) -> Self {
        let chosen = zone.filter(|zone| *zone != "UTC").and_then(find_time_zone);
        Clock { reader_zone: self.reader_zone.or(chosen), ..self }
    }

    /// The zone that the browser has named, such as `Europe/Berlin`.
    pub fn reader_zone_name(&self) -> Option<String> {
        self.reader_zone.as_ref()?.iana_name().map(str::to_owned)
    }

    /// By the reader's clocks: `today 3:50 pm`, `Thu 8 pm`, `Sat 16 Jan, 8 pm`.
    pub fn time(&self, at: &Time) -> String {
        self.time_in(at, "")
    }

    /// By the clocks of `zone`, or the reader's if it is empty: `Thu 8 pm (Chicago)`.
    pub fn time_in(&self, at: &Time, zone: impl AsRef<str>) -> String {
        let at = self.locate(at, zone.as_ref());
        self.day_and_hour(&at) + &self.zone_suffix(&at)
    }

    /// `today`, `Thu`, `16 Jan`
    pub fn day(&self, at: &Time) -> String {
        self.day_in(at, "")
    }

    pub fn day_in(&self, at: &Time, zone: impl AsRef<str>) -> String {
        let at = self.locate(at, zone.as_ref());
        match self.near_day(&at) {
            Some(day) => day.to_owned(),
            None => self.date(&at),
        }
    }

    /// `Sat 16 Jan`
    pub fn date_in(&self, at: &Time, zone: impl AsRef<str>) -> String {
        let at = self.locate(at, zone.as_ref());
        with_weekday(weekday(at.weekday(), true), self.date(&at))
    }

    /// `Sat 9 am–12 pm`
    pub fn slot_in(&self, slot: &PickupSlot, zone: impl AsRef<str>) -> String {
        let (Some(from), Some(until)) = (slot.start(), slot.end()) else { return String::new() };
        self.period_in(&from, &until, zone)
    }

    fn period_in(&self, from: &Time, until: &Time, zone: impl AsRef<str>) -> String {
        let from = self.locate(from, zone.as_ref());
        let until = self.locate(until, zone.as_ref());
        let start = self.day_and_hour(&from);
        let suffix = self.zone_suffix(&from);

        if from.date() == until.date() {
            return format!("{start}–{}{suffix}", hour_of(&until));
        }
        format!("{start} – {}{suffix}", self.day_and_hour(&until))
    }

    /// `Monday 4 January`, if the reader's time zone is known.
    pub fn today(&self) -> Option<String> {
        let now = self.now.to_zoned_datetime(self.reader_zone.clone()?);
        let date = livedrop_translations::time(&now, TimeStyle::Day);
        Some(with_weekday(weekday(now.weekday(), false), date))
    }

    fn locate(&self, at: &Time, zone: &str) -> ZonedDateTime {
        let zone = if zone.is_empty() { self.reader_zone.clone() } else { find_time_zone(zone) };
        at.timestamp().to_zoned_datetime(zone.unwrap_or(TimeZone::UTC))
    }

    fn days_until(&self, at: &ZonedDateTime) -> i32 {
        let today = self.now.to_zoned_datetime(at.time_zone().clone()).date();
        (at.date() - today).get_days()
    }

    /// A weekday alone always means the next one, so that last Saturday cannot be taken for this Saturday.
    fn near_day(&self, at: &ZonedDateTime) -> Option<&'static str> {
        if self.always_has_date {
            return None;
        }
        match self.days_until(at) {
            -1 => Some(t("ago-yesterday")),
            0 => Some(t("clock-today")),
            1..=6 => Some(weekday(at.weekday(), true)),
            _ => None,
        }
    }

    fn date(&self, at: &ZonedDateTime) -> String {
        let is_far = self.days_until(at).abs() > DAYS_WITHOUT_YEAR;
        livedrop_translations::time(at, if is_far { TimeStyle::Date } else { TimeStyle::ShortDay })
    }

    fn day_and_hour(&self, at: &ZonedDateTime) -> String {
        match self.near_day(at) {
            Some(day) => format!("{day} {}", hour_of(at)),
            None => format!("{}, {}", with_weekday(weekday(at.weekday(), true), self.date(at)), hour_of(at)),
        }
    }

    fn zone_suffix(&self, at: &ZonedDateTime) -> String {
        let name = at.time_zone().iana_name().unwrap_or("UTC");
        let is_readers = match &self.reader_zone {
            Some(zone) => zone.to_offset(at.timestamp()) == at.offset(),
            // The seller has chosen the zone of a drop, whereas UTC is what remains without a choice.
            None => name != "UTC",
        };
        if is_readers {
            return String::new();
        }

        // A name such as Etc/GMT+5 has no city, and its sign is the reverse of its offset's.
        if name.starts_with("Etc/") {
            return format!(" (UTC{})", at.strftime("%:z"));
        }
        let city = name.rsplit('/').next().unwrap_or(name);
        format!(" ({})", city.replace('_', " "))
    }
}

fn with_weekday(name: &'static str, date: String) -> String {
    text("clock-date").with("weekday", name).with("date", date).to_string()
}

/// `8 pm` or `8:30 pm` in English, and `20:00` in the other languages.
fn hour_of(at: &ZonedDateTime) -> String {
    let pattern = match Language::current() {
        Language::English if at.minute() == 0 => "%-I %P",
        Language::English => "%-I:%M %P",
        _ => "%H:%M",
    };
    at.strftime(pattern).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHICAGO: &str = "America/Chicago";
    const THURSDAY_EVENING: &str = "2027-01-08T02:00:00Z";

    fn parsed(at: &str) -> Time {
        at.parse().expect("a time")
    }

    /// It is Monday evening in Chicago, and already Tuesday in UTC.
    fn reader_in(zone: &str) -> Clock {
        Clock::new("2027-01-05T01:00:00Z".parse().expect("a time"), find_time_zone(zone))
    }

    #[test]
    fn the_zone_of_a_drop_stands_in_for_an_unknown_one_of_the_reader() {
        let at = "2027-01-05T00:30:00Z";
        let chicago = Some("America/Chicago");
        assert_eq!(reader_in("").or_in(chicago).time(&parsed(at)), reader_in("America/Chicago").time(&parsed(at)));
        assert_eq!(reader_in("Asia/Tokyo").or_in(chicago).time(&parsed(at)), reader_in("Asia/Tokyo").time(&parsed(at)));
    }

    #[test]
    fn a_time_is_as_short_as_it_can_be_without_doubt() {
        for (at, written) in [
            ("2027-01-02T18:00:00Z", "Sat 2 Jan, 12 pm"),
            ("2027-01-03T06:00:00Z", "yesterday 12 am"),
            ("2027-01-04T21:05:00Z", "today 3:05 pm"),
            (THURSDAY_EVENING, "Thu 8 pm"),
            ("2027-01-11T15:00:00Z", "Mon 11 Jan, 9 am"),
            ("2028-01-07T02:00:00Z", "Thu 6 January 2028, 8 pm"),
        ] {
            assert_eq!(reader_in(CHICAGO).time(&parsed(at)), written);
        }
        assert_eq!(reader_in(CHICAGO).today().as_deref(), Some("Monday 4 January"));
    }

    #[test]
    fn a_zone_is_named_where_the_readers_clocks_differ() {
        for (reader, zone, written) in [
            ("America/Menominee", CHICAGO, "Thu 8 pm"),
            (CHICAGO, "America/New_York", "Thu 9 pm (New York)"),
            (CHICAGO, "Etc/GMT+5", "Thu 9 pm (UTC-05:00)"),
            ("Mars/Olympus", CHICAGO, "Thu 8 pm"),
            ("Mars/Olympus", "", "Fri 2 am (UTC)"),
        ] {
            assert_eq!(reader_in(reader).time_in(&parsed(THURSDAY_EVENING), zone), written);
        }
    }

    #[test]
    fn a_period_names_a_second_day_only_if_it_has_one() {
        let until = |end: &str| reader_in(CHICAGO).period_in(&parsed(THURSDAY_EVENING), &parsed(end), CHICAGO);
        assert_eq!(until("2027-01-08T03:30:00Z"), "Thu 8 pm–9:30 pm");
        assert_eq!(until("2027-01-08T07:00:00Z"), "Thu 8 pm – Fri 1 am");
    }

    #[test]
    fn each_language_has_its_own_way() {
        let clock = reader_in(CHICAGO).with_dates();
        assert_eq!(
            Language::ALL.map(|language| language.within(|| clock.time(&parsed(THURSDAY_EVENING)))),
            ["Thu 7 Jan, 8 pm", "Do., 7. Jan., 20:00", "jeu. 7 janv., 20:00", "jue, 7 ene, 20:00"]
        );
    }
}
