//! The months, quarters and years of a creator's books. They have no time zone, since the journal stores local dates.

use std::fmt;
use std::ops::Range;

use jiff::ToSpan;
use jiff::civil::{Date, date};

const EPOCH: Date = date(1970, 1, 1);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Length {
    Month,
    Quarter,
    Year,
}

impl Length {
    pub const ALL: [Length; 3] = [Length::Month, Length::Quarter, Length::Year];

    /// The query parameter that takes a period of this length.
    pub fn parameter(self) -> &'static str {
        match self {
            Length::Month => "month",
            Length::Quarter => "quarter",
            Length::Year => "year",
        }
    }

    fn months(self) -> i8 {
        match self {
            Length::Month => 1,
            Length::Quarter => 3,
            Length::Year => 12,
        }
    }
}

/// Written as `2026-11`, `2026-Q4` or `2026`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Period {
    first_day: Date,
    length: Length,
}

impl Period {
    pub fn parse(typed: &str) -> Option<Period> {
        let (year, number, length) = match typed.split_once('-') {
            None => (typed, "1", Length::Year),
            Some((year, rest)) => match rest.strip_prefix(['Q', 'q']) {
                Some(quarter) => (year, quarter, Length::Quarter),
                None => (year, rest, Length::Month),
            },
        };

        let year: i16 = year.parse().ok()?;
        let number: i8 = number.parse().ok()?;
        if !(1970..9999).contains(&year) || !(1..=12 / length.months()).contains(&number) {
            return None;
        }
        Some(Period { first_day: date(year, (number - 1) * length.months() + 1, 1), length })
    }

    pub fn containing(day: Date, length: Length) -> Period {
        let first_month = (day.month() - 1) / length.months() * length.months() + 1;
        Period { first_day: date(day.year(), first_month, 1), length }
    }

    /// The same for a day that is counted from 1970.
    pub fn of_day(day: u32, length: Length) -> Period {
        Period::containing(EPOCH.saturating_add(i64::from(day).days()), length)
    }

    pub fn length(self) -> Length {
        self.length
    }

    pub fn first_day(self) -> Date {
        self.first_day
    }

    pub fn last_day(self) -> Date {
        self.following().first_day.saturating_sub(1.day())
    }

    /// The quarter of the year in which it begins, from 1.
    pub fn quarter(self) -> i8 {
        (self.first_day.month() - 1) / 3 + 1
    }

    pub fn preceding(self) -> Period {
        Period { first_day: self.first_day.saturating_sub(self.length.months().months()), ..self }
    }

    pub fn following(self) -> Period {
        Period { first_day: self.first_day.saturating_add(self.length.months().months()), ..self }
    }

    /// Its days, counted from 1970.
    pub fn days(self) -> Range<u32> {
        let number = |day: Date| (day - EPOCH).get_days().unsigned_abs();
        number(self.first_day)..number(self.following().first_day)
    }
}

impl fmt::Display for Period {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let year = self.first_day.year();
        match self.length {
            Length::Month => write!(f, "{year}-{:02}", self.first_day.month()),
            Length::Quarter => write!(f, "{year}-Q{}", self.quarter()),
            Length::Year => write!(f, "{year}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2028-02-29
    const TODAY: u32 = 21_243;

    #[test]
    fn a_period_has_its_days_and_its_name() {
        let [month, quarter, year] = Length::ALL.map(|length| Period::of_day(TODAY, length));
        assert_eq!((month.to_string(), month.days()), ("2028-02".into(), TODAY - 28..TODAY + 1));
        assert_eq!((quarter.to_string(), quarter.days().len()), ("2028-Q1".into(), 91));
        assert_eq!((year.to_string(), year.days().len()), ("2028".into(), 366));

        let last = Period::parse("2027-q4").unwrap();
        assert_eq!((last.to_string(), last.last_day()), ("2027-Q4".into(), date(2027, 12, 31)));
        assert_eq!((last.following(), quarter.preceding()), (quarter, last));
        assert_eq!(last.days().end, Period::parse("2028-01").unwrap().days().start);
    }

    #[test]
    fn other_texts_are_no_periods() {
        for typed in ["", "28", "2026-13", "2026-00", "26-11", "2026-11-01", "9999-12", "2026-Q5", "2026-Q0"] {
            assert_eq!(Period::parse(typed), None, "{typed}");
        }
    }
}
