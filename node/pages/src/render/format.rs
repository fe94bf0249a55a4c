//! Formats numbers, money and times. Times are taken by reference, because templates borrow what they pass.

use std::borrow::Borrow;
use std::fmt::Display;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::money::minor_digits;
use livedrop_proto::rest::pickup::PickupSlot;
pub use livedrop_translations::decimal;
use livedrop_translations::{TimeStyle, Value, t, text, time};

/// `€49`, `€49.50`, `¥5,000`, `CHF 20`.
pub fn money(money: &Money) -> String {
    livedrop_translations::money(money.amount, minor_digits(&money.currency), &money.currency)
}

/// An amount as it is typed into a form field: `49.50`.
pub fn plain_amount(money: &Money) -> String {
    let digits = minor_digits(&money.currency);
    let one = 10_u64.pow(digits);
    match money.amount % one {
        0 => (money.amount / one).to_string(),
        rest => format!("{}.{rest:0width$}", money.amount / one, width = digits as usize),
    }
}

/// `12,345`
pub fn number(number: impl Borrow<u64>) -> String {
    livedrop_translations::number(*number.borrow())
}

/// `1 order`, `2 orders`
pub fn count(number: impl Borrow<u64>, one: &str) -> String {
    let number = *number.borrow();
    let s = if number == 1 { "" } else { "s" };
    format!("{} {one}{s}", self::number(number))
}

/// `1st`, `22nd`, `1,013th`
pub fn ordinal(number: u64) -> String {
    text("ordinal").with("number", number).to_string()
}

/// The time from `now` until an API timestamp: `04:12`, `3:04:12`, `2 days`. `00:00` when it has passed.
pub fn countdown(now: Timestamp, until: &Time) -> String {
    let seconds = (until.timestamp().as_second() - now.as_second()).max(0);
    let (hours, minutes, rest) = (seconds / 3_600, seconds / 60 % 60, seconds % 60);
    match hours {
        0 => format!("{minutes:02}:{rest:02}"),
        1..48 => format!("{hours}:{minutes:02}:{rest:02}"),
        _ => text("days").with("count", hours.unsigned_abs() / 24).to_string(),
    }
}

/// The age of an API timestamp: `just now`, `12 min ago`, `yesterday`, `17 Nov`.
pub fn ago(now: Timestamp, then: &Time) -> String {
    let then = then.timestamp();
    match u64::try_from(now.as_second() - then.as_second()).unwrap_or_default() {
        ..10 => t("ago-now").to_owned(),
        seconds @ 10..60 => text("ago-seconds").with("count", seconds).to_string(),
        seconds @ 60..3_600 => text("ago-minutes").with("count", seconds / 60).to_string(),
        seconds @ 3_600..86_400 => text("ago-hours").with("count", seconds / 3_600).to_string(),
        86_400..172_800 => t("ago-yesterday").to_owned(),
        _ => time(&then.to_zoned_datetime(TimeZone::UTC), TimeStyle::ShortDay),
    }
}

/// A date and time in UTC, which a script on the page converts to local time.
pub fn moment(at: &Time) -> String {
    format!("{} UTC", time(&at.timestamp().to_zoned_datetime(TimeZone::UTC), TimeStyle::Short))
}

/// [`moment`] as an element, for texts with markup. The script of the page writes `tomorrow` where that is right.
pub fn near(at: &Time) -> Value {
    near_as(at, &moment(at))
}

/// As [`near`], in other words.
pub fn near_as(at: &Time, words: &str) -> Value {
    Value::Html(format!("<time data-local=\"near\" datetime=\"{at}\">{words}</time>"))
}

/// [`countdown`] as an element that counts, for texts with markup.
pub fn timer(until: &Time, left: impl Display) -> Value {
    counting(until, &left.to_string(), "")
}

/// Without JavaScript a countdown stands still, and `19:50` reads as a time of day. The stylesheet then adds its unit.
fn counting(until: &Time, left: &str, flag: &str) -> Value {
    let unit = match left.matches(':').count() {
        0 => "",
        1 => " data-unit=\"min\"",
        _ => " data-unit=\"h\"",
    };
    Value::Html(format!("<time role=\"timer\"{unit} data-until=\"{until}\"{flag} datetime=\"{until}\">{left}</time>"))
}

/// A countdown without a leading zero: `9:57`.
pub fn time_left(now: Timestamp, until: &Time) -> Value {
    let left = countdown(now, until);
    let left = left.strip_prefix('0').filter(|rest| !rest.starts_with(':')).unwrap_or(&left);
    counting(until, left, " data-short")
}

/// As [`timer`], until a drop opens: screen readers say when there are ten minutes left.
pub fn opening(at: &Time, left: impl Display) -> Value {
    counting(at, &left.to_string(), " data-opens")
}

/// The end of a wait that is longer than an hour, when a countdown says less than a time: `tomorrow, 18:00 UTC`. A script
/// on the page converts it to local time.
pub fn deadline(now: Timestamp, until: &Time) -> Option<String> {
    let at = until.timestamp();
    if at.as_second() - now.as_second() <= 3_600 {
        return None;
    }
    let day_of = |at: Timestamp| at.as_second() / 86_400;
    let clock = at.strftime("%H:%M UTC").to_string();
    Some(match day_of(at) - day_of(now) {
        0 => text("today-at").with("time", clock).to_string(),
        1 => text("tomorrow-at").with("time", clock).to_string(),
        _ => moment(until),
    })
}

/// A day of the API, as `2027-03-14`: `14 March`, with the year if it is far away.
pub fn day(now: Timestamp, day: &str) -> String {
    let Ok(at) = day.parse::<Date>().and_then(|date| date.to_zoned_datetime(TimeZone::UTC)) else {
        return day.to_owned();
    };
    let distance = at.date() - now.to_zoned_datetime(TimeZone::UTC).date();
    time(&at, if distance.get_days().abs() < 300 { TimeStyle::Day } else { TimeStyle::Date })
}

/// The day of an API timestamp: `14 March 2027`.
pub fn date(at: &Time) -> String {
    time(&at.timestamp().to_zoned_datetime(TimeZone::UTC), TimeStyle::Date)
}

/// The same where the day matters, as for taxes: `1 January 2028 (Europe/Berlin)`, by the clocks there.
pub fn date_in(zone: &str, at: &Time) -> String {
    let there = find_time_zone(zone).unwrap_or(TimeZone::UTC);
    let place = there.iana_name().unwrap_or("UTC").to_owned();
    format!("{} ({place})", time(&at.timestamp().to_zoned_datetime(there), TimeStyle::Date))
}

/// A pickup slot by the clocks of its place, which no script converts: `Sat 6 Mar, 09:00–12:00`.
pub fn slot(zone: &str, slot: &PickupSlot) -> String {
    let there = find_time_zone(zone).unwrap_or(TimeZone::UTC);
    let times = parse_time(&slot.starts_at).zip(parse_time(&slot.ends_at));
    times.map(|(from, until)| livedrop_translations::period(&from.to_zoned_datetime(there), until)).unwrap_or_default()
}

/// [`slot`] with the name of the time zone.
pub fn slot_in(zone: &str, at: &PickupSlot) -> String {
    format!("{} ({zone})", slot(zone, at))
}

/// Reads a time that is text: that of a pickup slot, a trace or a query.
pub fn parse_time(text: &str) -> Option<Timestamp> {
    text.parse().ok()
}

/// The first letter of a name, in upper case.
pub fn initial(name: &str) -> String {
    name.trim().chars().next().map(|letter| letter.to_uppercase().collect()).unwrap_or_default()
}

/// Percent-encodes a query parameter.
pub fn percent_encode(text: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b'~');
    text.bytes().fold(String::with_capacity(text.len()), |mut all, byte| {
        match plain(byte) {
            true => all.push(char::from(byte)),
            false => all += &format!("%{byte:02X}"),
        }
        all
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn money_is_formatted_by_currency() {
        let written = |amount, currency: &str| money(&Money { amount, currency: currency.to_owned() });
        assert_eq!(written(4_900, "EUR"), "€49");
        assert_eq!(written(4_905, "EUR"), "€49.05");
        assert_eq!(written(123_456_789, "USD"), "$1,234,567.89");
        assert_eq!(written(5_000, "JPY"), "¥5,000");
        assert_eq!(written(2_000, "CHF"), "CHF 20");
        assert_eq!(written(5_000, "GNF"), "GNF 5,000");
        assert_eq!(written(0, "EUR"), "€0");
    }

    #[test]
    fn places_are_written_as_people_say_them() {
        for (place, text) in [(1, "1st"), (2, "2nd"), (3, "3rd"), (11, "11th"), (61, "61st"), (1_013, "1,013th")] {
            assert_eq!(ordinal(place), text);
        }
    }

    #[test]
    fn a_plain_amount_can_be_parsed_again() {
        for (amount, currency, text) in [(123_450, "EUR", "1234.50"), (4_900, "EUR", "49"), (18_600, "KWD", "18.600")] {
            let money = Money { amount, currency: currency.into() };
            assert_eq!(plain_amount(&money), text);
            assert_eq!(livedrop_proto::input::parse_amount(text, currency), Ok(money));
        }
    }

    #[test]
    fn times_are_rounded_to_what_matters() {
        let now = parse_time("2026-11-23T13:18:00.000Z").expect("a time");
        let left = |until: &str| countdown(now, &until.parse().expect("a time"));
        assert_eq!(left("2026-11-23T13:22:12.000Z"), "04:12");
        assert_eq!(left("2026-11-23T16:22:12.000Z"), "3:04:12");
        assert_eq!(left("2026-11-27T13:18:00.000Z"), "4 days");
        assert_eq!(left("2026-11-22T13:18:00.000Z"), "00:00");
        let ago = |then: &str| ago(now, &then.parse().expect("a time"));
        assert_eq!(ago("2026-11-23T13:17:58.000Z"), "just now");
        assert_eq!(ago("2026-11-23T13:06:00.000Z"), "12 min ago");
        assert_eq!(ago("2026-11-22T12:00:00.000Z"), "yesterday");
        assert_eq!(ago("2026-11-17T12:00:00.000Z"), "17 Nov");
    }

    #[test]
    fn only_a_long_wait_has_a_deadline_in_words() {
        let now = parse_time("2026-11-23T13:18:00.000Z").expect("a time");
        for (until, text) in [
            ("2026-11-23T14:18:00.000Z", None),
            ("2026-11-23T18:00:00.000Z", Some("today, 18:00 UTC")),
            ("2026-11-24T18:00:00.000Z", Some("tomorrow, 18:00 UTC")),
            ("2026-11-25T18:00:00.000Z", Some("Wed 25 Nov, 18:00 UTC")),
        ] {
            assert_eq!(deadline(now, &until.parse().expect("a time")).as_deref(), text, "{until}");
        }
    }

    #[test]
    fn days_have_a_year_when_they_are_far_away() {
        let now = parse_time("2026-11-23T13:18:00.000Z").expect("a time");
        for (at, text) in [("2027-03-14", "14 March"), ("2026-11-01", "1 November"), ("2028-03-14", "14 March 2028")] {
            assert_eq!(day(now, at), text);
        }
        assert_eq!(date(&"2026-11-17T12:00:00.000Z".parse().expect("a time")), "17 November 2026");
    }

    #[test]
    fn any_text_can_be_percent_encoded() {
        assert_eq!(percent_encode("/drops/a?b=c&d=é"), "%2Fdrops%2Fa%3Fb%3Dc%26d%3D%C3%A9");
    }
}
