//! Reads the planner's fields, and records all errors at once.

use std::ops::RangeInclusive;

use jiff::Timestamp;
use livedrop_proto::input;
use livedrop_proto::rest::drops::NewItem;
use livedrop_texts::{t, text};

use super::form::PlanForm;
use super::rates::Rates;
use super::stock;
use crate::studio::field_errors::FieldErrors;

/// The API allows a day for a hold, and a week for an offer of the waitlist.
const HOLD_MINUTES: RangeInclusive<u64> = 1..=1_440;
const OFFER_HOURS: RangeInclusive<u64> = 1..=168;
const CODE_LENGTH: RangeInclusive<usize> = 6..=64;

/// Its methods return `None`, or a stand-in, for input that is empty or invalid: nothing is sent if there are errors.
pub struct Checker<'a> {
    pub form: &'a PlanForm,
    pub currency: &'a str,
    pub now: Timestamp,
    pub errors: FieldErrors,
}

impl<'a> Checker<'a> {
    pub fn new(form: &'a PlanForm, currency: &'a str, now: Timestamp) -> Self {
        Checker { form, currency, now, errors: FieldErrors::default() }
    }

    /// The text of a field, unless it is empty.
    pub fn given(&self, field: &str) -> Option<&'a str> {
        Some(self.form.get(field)).filter(|typed| !typed.is_empty())
    }

    /// A whole number in a range.
    pub fn count(&mut self, field: &str, typed: &str, range: RangeInclusive<u64>) -> Option<u64> {
        let count = input::parse_count(typed).ok().filter(|count| range.contains(count));
        if count.is_none() {
            self.errors
                .add(field, text("planner-error-range").with("least", *range.start()).with("most", *range.end()));
        }
        count
    }

    fn small_count(&mut self, field: &str, range: RangeInclusive<u64>) -> Option<u32> {
        self.count(field, self.given(field)?, range).and_then(|count| count.try_into().ok())
    }

    /// The limit per customer; 0 is none. Released forms that leave the field out mean 1.
    pub fn limit(&mut self) -> u32 {
        self.small_count("limit", 0..=u64::from(u32::MAX)).unwrap_or(1)
    }

    pub fn hold_seconds(&mut self) -> u32 {
        self.small_count("hold", HOLD_MINUTES).unwrap_or(10) * 60
    }

    pub fn offer_seconds(&mut self) -> Option<u32> {
        self.small_count("offer", OFFER_HOURS).map(|hours| hours * 3_600)
    }

    /// A tax rate as the API takes it.
    pub fn percent(&mut self, field: &str, typed: &str) -> Option<String> {
        let typed = Some(typed).filter(|typed| !typed.is_empty())?;
        self.errors.parsed(field, input::parse_percent(typed)).map(input::format_percent)
    }

    pub fn tax(&mut self) -> Option<String> {
        self.percent("tax", self.form.get("tax"))
    }

    pub fn ships_by(&mut self) -> Option<String> {
        let typed = self.given("ships_by").filter(|_| self.form.is("ships", "yes"))?;
        let day = self.errors.parsed("ships_by", input::parse_day(typed))?;
        // Somewhere yesterday in UTC is not over yet.
        if i64::from(day) + 1 < self.now.as_second() / 86_400 {
            self.errors.add("ships_by", t("planner-error-past-day"));
        }
        Some(input::format_day(day))
    }

    pub fn code(&mut self) -> Option<String> {
        let code = self.given("code")?;
        if !CODE_LENGTH.contains(&code.chars().count()) {
            self.errors.add("code", t("planner-error-code"));
        }
        Some(code.to_owned())
    }

    /// Whether the drop is protected. That needs a limit.
    pub fn is_protected(&self, limit: u32) -> bool {
        self.form.is("protection", "protected") && limit > 0
    }
}

/// The field for the segments of a JSON pointer into a request that had these variants and rates.
pub fn field_of(form: &PlanForm, items: &[NewItem], rates: &Rates, pointer: &[&str]) -> Option<String> {
    let (name, rest) = pointer.split_first()?;
    let field = match *name {
        "items" => return Some(stock::field_of(form, items, rest)),
        "ships_to" => return Some(rates.field_of(form, rest)),
        "starts_at" => "starts",
        "ends_at" => "ends",
        "draw_at" => "draws",
        "access_code" => "code",
        "followers_since" => "since",
        "per_customer_limit" => "limit",
        "hold_seconds" => "hold",
        "offer_seconds" => "offer",
        "ships_by" => "ships_by",
        "tax_percent" => "tax",
        "seller" => "seller",
        _ => return None,
    };
    Some(field.to_owned())
}
