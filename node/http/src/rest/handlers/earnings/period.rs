//! Months, quarters and years, in UTC.

use std::fmt;
use std::ops::Range;

use jiff::ToSpan;
use jiff::civil::{Date, date};
use livedrop_domain::Timestamp;
use livedrop_texts::text;

use crate::rest::problem::Problem;

const EPOCH: Date = date(1970, 1, 1);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Period {
    first_day: Date,
    /// 1, 3 or 12.
    months: i8,
}

impl Period {
    /// Parses the parameter `month`, such as `2026-11`. The current one if it is absent.
    pub fn month(typed: Option<&str>, now: Timestamp) -> Result<Period, Problem> {
        let Some(typed) = typed else { return Ok(Period::month_of(now.day())) };
        Period::parse(typed, "-", 1).ok_or_else(|| Problem::field("month", text("field-month")))
    }

    /// Parses the parameter `quarter`, such as `2026-Q4`. The current one if it is absent.
    pub fn quarter(typed: Option<&str>, now: Timestamp) -> Result<Period, Problem> {
        let Some(typed) = typed else { return Ok(Period::containing(now.day(), 3)) };
        let quarter = Period::parse(&typed.to_ascii_uppercase(), "-Q", 3);
        quarter.ok_or_else(|| Problem::field("quarter", text("field-quarter")))
    }

    /// Parses the parameter `year`, such as `2026`.
    pub fn year(typed: &str) -> Result<Period, Problem> {
        Period::parse(&format!("{typed}-1"), "-", 12).ok_or_else(|| Problem::field("year", text("field-year")))
    }

    /// The month of a day, as [`Timestamp::day`] counts them.
    pub fn month_of(day: u32) -> Period {
        Period::containing(day, 1)
    }

    fn containing(day: u32, months: i8) -> Period {
        let day = EPOCH.saturating_add(i64::from(day).days());
        Period { first_day: date(day.year(), (day.month() - 1) / months * months + 1, 1), months }
    }

    fn parse(typed: &str, separator: &str, months: i8) -> Option<Period> {
        let (year, number) = typed.split_once(separator)?;
        let year = year.parse().ok().filter(|year| (1970..9999).contains(year))?;
        let number = number.parse::<i8>().ok().filter(|number| (1..=12 / months).contains(number))?;
        Some(Period { first_day: date(year, (number - 1) * months + 1, 1), months })
    }

    /// Its days, as [`Timestamp::day`] counts them.
    pub fn days(self) -> Range<u32> {
        let number = |day: Date| (day - EPOCH).get_days().unsigned_abs();
        number(self.first_day)..number(self.first_day.saturating_add(self.months.months()))
    }
}

impl fmt::Display for Period {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (year, month) = (self.first_day.year(), self.first_day.month());
        match self.months {
            1 => write!(f, "{year}-{month:02}"),
            3 => write!(f, "{year}-Q{}", month / 3 + 1),
            _ => write!(f, "{year}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2028-02-29T23:59:59.999Z
    const NOW: Timestamp = Timestamp(1_835_481_599_999);

    #[test]
    fn a_period_has_its_days_and_its_name() {
        let (month, quarter) = (Period::month(None, NOW).unwrap(), Period::quarter(None, NOW).unwrap());
        assert_eq!((month.to_string(), month.days()), ("2028-02".into(), NOW.day() - 28..NOW.day() + 1));
        assert_eq!((quarter.to_string(), quarter.days().len()), ("2028-Q1".into(), 91));
        let year = Period::year("2028").unwrap();
        assert_eq!((year.to_string(), year.days().len()), ("2028".into(), 366));
        assert!(["", "28", "2028-1"].iter().all(|typed| Period::year(typed).is_err()));
        let last = Period::quarter(Some("2026-q4"), NOW).unwrap();
        assert_eq!(last.to_string(), "2026-Q4");
        assert_eq!(last.days().end, Period::month(Some("2027-01"), NOW).unwrap().days().start);
    }

    #[test]
    fn other_texts_are_no_periods() {
        for typed in ["", "2026", "2026-13", "2026-00", "26-11", "2026-11-01", "9999-12", "2026-Q5", "2026-Q0"] {
            assert!(Period::month(Some(typed), NOW).is_err() && Period::quarter(Some(typed), NOW).is_err(), "{typed}");
        }
    }
}
