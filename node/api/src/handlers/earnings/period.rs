//! The period that a request asks for.

use livedrop_domain::Timestamp;
use livedrop_pages_interface::periods::{Length, Period};
use livedrop_proto::rest::earnings::OfMonth;
use livedrop_translations::text;

use crate::problem::Problem;

/// `None` if the query names no period.
pub fn named(query: &OfMonth) -> Result<Option<Period>, Problem> {
    match (&query.month, &query.quarter, &query.year) {
        (None, None, None) => Ok(None),
        (Some(month), None, None) => parse(month, Length::Month).map(Some),
        (None, Some(quarter), None) => parse(quarter, Length::Quarter).map(Some),
        (None, None, Some(year)) => parse(year, Length::Year).map(Some),
        (_, _, Some(_)) => Err(Problem::field("year", text("field-one-period"))),
        (Some(_), Some(_), None) => Err(Problem::field("quarter", text("field-one-period"))),
    }
}

/// For all creators at once. They have different time zones, so the default is the quarter in UTC.
pub fn quarter(typed: Option<&str>, now: Timestamp) -> Result<Period, Problem> {
    match typed {
        Some(typed) => parse(typed, Length::Quarter),
        None => Ok(Period::of_day(now.day(), Length::Quarter)),
    }
}

fn parse(typed: &str, length: Length) -> Result<Period, Problem> {
    if let Some(period) = Period::parse(typed)
        && period.length() == length
    {
        return Ok(period);
    }

    let expected = match length {
        Length::Month => text("field-month"),
        Length::Quarter => text("field-quarter"),
        Length::Year => text("field-year"),
    };
    Err(Problem::field(length.parameter(), expected))
}
