//! The periods that figures and charts cover.

use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use livedrop_translations::{TimeStyle, t, time};

use super::navigation::Tab;

/// The value of the query parameter `period`, and the id of its label.
const CHOICES: [(&str, &str); 4] =
    [("7", "period-7-days"), ("30", "period-30-days"), ("90", "period-90-days"), (MONTHS, "period-12-months")];
const MONTHS: &str = "12m";
const DEFAULT: &str = "30";

/// A range of days, with a column for each day or for each month.
pub struct Period {
    pub name: &'static str,
    pub first: Date,
    pub last: Date,
}

impl Period {
    /// The period of this name that ends today in UTC, or the default one.
    pub fn named(name: &str, now: Timestamp) -> Self {
        Period::until(name, now.to_zoned_datetime(TimeZone::UTC).date())
    }

    /// The same with another last day.
    pub fn until(name: &str, last: Date) -> Self {
        let name = CHOICES.iter().find(|(known, _)| *known == name).map_or(DEFAULT, |(known, _)| known);
        let first = match name.parse::<i32>() {
            Ok(days) => last.saturating_sub((days - 1).days()),
            Err(_) => last.first_of_month().saturating_sub(11.months()),
        };
        Period { name, first, last }
    }

    /// The days from `first` to `last`: at least a week, and at most the last 90.
    pub fn between(first: Date, last: Date) -> Self {
        let first = first.clamp(last.saturating_sub(89.days()), last.saturating_sub(6.days()));
        Period { name: "", first, last }
    }

    /// As many days, right before this period.
    pub fn previous(&self) -> Self {
        let last = self.first.saturating_sub(1.day());
        Period { name: "", first: self.first.saturating_sub(i64::from(self.days()).days()), last }
    }

    pub fn days(&self) -> u32 {
        (self.last - self.first).get_days().unsigned_abs() + 1
    }

    pub fn columns(&self) -> usize {
        if self.name == MONTHS { 12 } else { self.days() as usize }
    }

    /// The column of a day of the API, if it is in the period.
    pub fn column_of(&self, day: &str) -> Option<usize> {
        let day = day.parse::<Date>().ok().filter(|day| (self.first..=self.last).contains(day))?;
        let month = |day: Date| i32::from(day.year()) * 12 + i32::from(day.month());
        let column = if self.name == MONTHS { month(day) - month(self.first) } else { (day - self.first).get_days() };
        usize::try_from(column).ok()
    }

    pub fn column_label(&self, column: usize) -> String {
        if self.name == MONTHS {
            return self.first.saturating_add((column as i64).months()).strftime("%m/%y").to_string();
        }
        let day = self.first.saturating_add((column as i64).days()).to_zoned_datetime(TimeZone::UTC);
        day.map(|day| time(&day, TimeStyle::ShortDay)).unwrap_or_default()
    }

    /// Links to each period. `url` ends where a query parameter can follow.
    pub fn tabs(&self, url: &str) -> Vec<Tab> {
        let tab = |(name, id)| Tab::new(format!("{url}period={name}"), t(id), name == self.name);
        CHOICES.map(tab).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_fall_into_the_columns_of_a_period() {
        let now = "2026-03-02T23:59:00Z".parse().expect("a time");
        let week = Period::named("7", now);
        let columns = ["2026-02-23", "2026-02-24", "2026-03-02", "2026-03-03"].map(|day| week.column_of(day));
        assert_eq!(columns, [None, Some(0), Some(6), None]);
        assert_eq!(
            [week.previous().first, week.previous().last].map(|day| day.to_string()),
            ["2026-02-17", "2026-02-23"]
        );
        let year = Period::named("12m", now);
        let columns = ["2025-03-31", "2025-04-01", "2026-01-31", "2026-03-02"].map(|day| year.column_of(day));
        assert_eq!(columns, [None, Some(0), Some(9), Some(11)]);
        assert_eq!([year.column_label(11), week.column_label(0)], ["03/26", "24 Feb"]);
        assert_eq!(Period::named("0", now).columns(), 30);
    }
}
