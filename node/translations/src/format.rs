//! Numbers, money and times, as the current language writes them.

use jiff::civil::{Date, Weekday};
use jiff::tz::TimeZone;
use jiff::{Timestamp, ZonedDateTime};

use crate::{Language, t, text};

/// `12,345`
pub fn number(number: u64) -> String {
    let separator = match Language::current() {
        Language::English => ',',
        Language::German => '.',
        Language::French => '\u{202f}',
        // Four digits stay together.
        Language::Spanish if number < 10_000 => return number.to_string(),
        Language::Spanish => '.',
    };
    let digits = number.to_string();
    let mut text = String::with_capacity(digits.len() * 2);
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push(separator);
        }
        text.push(digit);
    }
    text
}

/// A decimal number, as `8.1`, with the point of the language.
pub fn decimal(number: &str) -> String {
    match Language::current() {
        Language::English => number.to_owned(),
        _ => number.replace('.', ","),
    }
}

/// `€49`, `€49.50`, `¥5,000`, `CHF 20`. `amount` is in minor units, of which the currency has `digits` digits.
pub fn money(amount: u64, digits: u32, currency: &str) -> String {
    let sign = match currency {
        "EUR" => "€",
        "USD" => "$",
        "GBP" => "£",
        "JPY" => "¥",
        other => other,
    };
    let (language, one) = (Language::current(), 10_u64.pow(digits));
    let mut text = number(amount / one);
    if !amount.is_multiple_of(one) {
        let point = if language == Language::English { '.' } else { ',' };
        text = format!("{text}{point}{:0width$}", amount % one, width = digits as usize);
    }
    match language {
        Language::English if sign == currency => format!("{currency} {text}"),
        Language::English => format!("{sign}{text}"),
        _ => format!("{text}\u{a0}{sign}"),
    }
}

/// How much of a time is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TimeStyle {
    /// `Fri 5 Mar, 18:00`
    Short,
    /// `Friday, 5 March, 18:00`
    Long,
    /// `5 Mar`
    ShortDay,
    /// `5 March`
    Day,
    /// `5 March 2027`
    Date,
    /// `5. März 2027, 18:00 UTC`, but in English `2027-03-05T18:00:00.000Z`, since programs read that.
    Exact,
}

/// From Monday on.
const WEEKDAYS: [&str; 7] = ["weekday-1", "weekday-2", "weekday-3", "weekday-4", "weekday-5", "weekday-6", "weekday-7"];
const SHORT_WEEKDAYS: [&str; 7] = [
    "weekday-short-1",
    "weekday-short-2",
    "weekday-short-3",
    "weekday-short-4",
    "weekday-short-5",
    "weekday-short-6",
    "weekday-short-7",
];
const MONTHS: [&str; 12] = [
    "month-1", "month-2", "month-3", "month-4", "month-5", "month-6", "month-7", "month-8", "month-9", "month-10",
    "month-11", "month-12",
];
const SHORT_MONTHS: [&str; 12] = [
    "month-short-1",
    "month-short-2",
    "month-short-3",
    "month-short-4",
    "month-short-5",
    "month-short-6",
    "month-short-7",
    "month-short-8",
    "month-short-9",
    "month-short-10",
    "month-short-11",
    "month-short-12",
];

/// `Friday`, or `Fri` if `is_short`.
pub fn weekday(day: Weekday, is_short: bool) -> &'static str {
    let names = if is_short { &SHORT_WEEKDAYS } else { &WEEKDAYS };
    t(names[day.to_monday_zero_offset() as usize])
}

/// The month of a day: `March 2027`.
pub fn month(day: Date) -> String {
    let name = t(MONTHS[day.month() as usize - 1]);
    text("time-month").with("month", name).with("year", day.year().to_string()).to_string()
}

/// A period in the time zone of its start: `Sat 6 Mar, 09:00–12:00`.
pub fn period(from: &ZonedDateTime, until: jiff::Timestamp) -> String {
    let (start, until) = (time(from, TimeStyle::Short), until.to_zoned_datetime(from.time_zone().clone()));
    match until.date() == from.date() {
        true => format!("{start}–{:02}:{:02}", until.hour(), until.minute()),
        false => format!("{start} – {}", time(&until, TimeStyle::Short)),
    }
}

/// A time in its time zone.
pub fn time(at: &ZonedDateTime, style: TimeStyle) -> String {
    let is_short = matches!(style, TimeStyle::Short | TimeStyle::ShortDay);
    let months = if is_short { &SHORT_MONTHS } else { &MONTHS };
    let weekday = weekday(at.weekday(), is_short);
    let order = match style {
        TimeStyle::Short => text("time-short").with("weekday", weekday),
        TimeStyle::Long => text("time-long").with("weekday", weekday),
        TimeStyle::ShortDay => text("time-day-short"),
        TimeStyle::Day => text("time-day"),
        // A year has no separators.
        TimeStyle::Date => text("time-date").with("year", at.year().to_string()),
        TimeStyle::Exact => return exact_time(at.timestamp()),
    };
    let clock = format!("{:02}:{:02}", at.hour(), at.minute());
    let month = t(months[at.month() as usize - 1]);
    // A number, as the first of a month has a word of its own in French.
    let day = u32::from(at.day().unsigned_abs());
    order.with("day", day).with("month", month).with("time", clock).to_string()
}

/// `5. März 2027`, but in English `5 Mar 2027`, which is how the command line reports the same invalid input.
pub(crate) fn day(day: Date) -> String {
    if Language::current() == Language::English {
        return day.strftime("%-d %b %Y").to_string();
    }
    let month = t(MONTHS[day.month() as usize - 1]);
    let date = text("time-date").with("year", day.year().to_string()).with("month", month);
    date.with("day", u32::from(day.day().unsigned_abs())).to_string()
}

fn exact_time(at: Timestamp) -> String {
    if Language::current() == Language::English {
        return format!("{at:.3}");
    }
    let at = at.to_zoned_datetime(TimeZone::UTC);
    format!("{}, {} UTC", time(&at, TimeStyle::Date), at.strftime("%H:%M"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn in_all<T>(written: impl Fn() -> T) -> [T; 4] {
        Language::ALL.map(|language| language.within(&written))
    }

    #[test]
    fn numbers_have_the_separators_of_the_language() {
        assert_eq!(in_all(|| number(999)), ["999"; 4]);
        assert_eq!(in_all(|| number(1_234)), ["1,234", "1.234", "1\u{202f}234", "1234"]);
        assert_eq!(in_all(|| number(1_234_567)), ["1,234,567", "1.234.567", "1\u{202f}234\u{202f}567", "1.234.567"]);
    }

    #[test]
    fn decimal_numbers_have_the_point_of_the_language() {
        assert_eq!(in_all(|| decimal("8.1")), ["8.1", "8,1", "8,1", "8,1"]);
    }

    #[test]
    fn money_has_its_sign_where_people_expect_it() {
        assert_eq!(in_all(|| money(4_950, 2, "EUR")), ["€49.50", "49,50\u{a0}€", "49,50\u{a0}€", "49,50\u{a0}€"]);
        assert_eq!(in_all(|| money(4_900, 2, "USD")), ["$49", "49\u{a0}$", "49\u{a0}$", "49\u{a0}$"]);
        assert_eq!(in_all(|| money(2_000, 2, "CHF")), ["CHF 20", "20\u{a0}CHF", "20\u{a0}CHF", "20\u{a0}CHF"]);
        let yen = ["¥12,345", "12.345\u{a0}¥", "12\u{202f}345\u{a0}¥", "12.345\u{a0}¥"];
        assert_eq!(in_all(|| money(12_345, 0, "JPY")), yen);
        assert_eq!(in_all(|| money(4_005, 3, "KWD"))[..2], ["KWD 4.005", "4,005\u{a0}KWD"]);
    }

    #[test]
    fn times_have_the_order_of_the_language() {
        let at: ZonedDateTime = "2027-03-05T18:00[Europe/Berlin]".parse().expect("a time");
        for (style, written) in [
            (TimeStyle::Short, ["Fri 5 Mar, 18:00", "Fr., 5. März, 18:00", "ven. 5 mars, 18:00", "vie, 5 mar, 18:00"]),
            (
                TimeStyle::Long,
                [
                    "Friday, 5 March, 18:00",
                    "Freitag, 5. März, 18:00",
                    "vendredi 5 mars, 18:00",
                    "viernes, 5 de marzo, 18:00",
                ],
            ),
            (TimeStyle::ShortDay, ["5 Mar", "5. März", "5 mars", "5 mar"]),
            (TimeStyle::Day, ["5 March", "5. März", "5 mars", "5 de marzo"]),
            (TimeStyle::Date, ["5 March 2027", "5. März 2027", "5 mars 2027", "5 de marzo de 2027"]),
        ] {
            assert_eq!(in_all(|| time(&at, style)), written);
        }
    }

    #[test]
    fn the_first_of_a_month_is_an_ordinal_in_french() {
        let at: ZonedDateTime = "2027-03-01T18:00[Europe/Berlin]".parse().expect("a time");
        let french = [TimeStyle::Short, TimeStyle::Long, TimeStyle::ShortDay, TimeStyle::Day, TimeStyle::Date]
            .map(|style| Language::French.within(|| time(&at, style)));
        let written = ["lun. 1er mars, 18:00", "lundi 1er mars, 18:00", "1er mars", "1er mars", "1er mars 2027"];
        assert_eq!(french, written);
    }

    #[test]
    fn an_exact_time_is_for_programs_in_english() {
        let at: ZonedDateTime = "2027-03-05T18:00[Europe/Berlin]".parse().expect("a time");
        let written = in_all(|| time(&at, TimeStyle::Exact));
        assert_eq!(written[..3], ["2027-03-05T17:00:00.000Z", "5. März 2027, 17:00 UTC", "5 mars 2027, 17:00 UTC"]);
    }
}
