//! Reads the planner's fields, and records all that cannot be read. Whether the plan makes sense is left to the API.

use std::ops::RangeInclusive;

use jiff::Timestamp;
use livedrop_proto::input;
use livedrop_proto::rest::models::DropOptions;
use livedrop_translations::text;

use super::field::{Field, MINUTE_SECONDS};
use super::form::PlanForm;
use super::items::{Cell, TABLE};
use super::rates::Rates;
use super::stock::Stock;
use crate::studio::field_errors::FieldErrors;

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
    pub fn given(&self, field: Field) -> Option<&'a str> {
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

    fn small_count(&mut self, field: Field, range: RangeInclusive<u64>) -> Option<u32> {
        self.count(field.name(), self.given(field)?, range).and_then(|count| count.try_into().ok())
    }

    /// The limit per customer, if one is typed; 0 is none.
    pub fn typed_limit(&mut self) -> Option<u32> {
        self.small_count(Field::Limit, 0..=u64::from(u32::MAX))
    }

    /// The limit that the form shows.
    pub fn limit(&mut self) -> u32 {
        self.typed_limit().unwrap_or_else(|| self.form.automatic_limit())
    }

    /// A duration that is typed as a whole number of units. Unit, range and result are in seconds.
    pub fn seconds(&mut self, field: Field, unit: u32, range: RangeInclusive<u32>) -> Option<u32> {
        let units = u64::from(range.start().div_ceil(unit))..=u64::from(range.end() / unit);
        self.small_count(field, units).map(|count| count * unit)
    }

    pub fn hold_seconds(&mut self) -> Option<u32> {
        self.seconds(Field::Hold, MINUTE_SECONDS, DropOptions::HOLD_SECONDS)
    }

    /// The options of a new drop that have one field each.
    pub fn options(&mut self) -> DropOptions {
        let mut options = DropOptions::default();
        for field in Field::ALL {
            (field.spec().send)(self, &mut options);
        }
        options
    }

    /// The [`options`](Self::options) whose field differs from `current`.
    pub fn changed_options(&mut self, current: &PlanForm) -> DropOptions {
        let form = self.form;
        let mut options = DropOptions::default();
        for &field in Field::ALL.iter().filter(|&&field| !form.is(field, current.get(field))) {
            let spec = field.spec();
            match spec.remove {
                Some(remove) if !form.has(field) => remove(&mut options),
                _ => (spec.send)(self, &mut options),
            }
        }
        options
    }

    /// A tax rate as the API takes it.
    pub fn percent(&mut self, field: &str, typed: &str) -> Option<String> {
        let typed = Some(typed).filter(|typed| !typed.is_empty())?;
        self.errors.parsed(field, input::parse_percent(typed)).map(input::format_percent)
    }

    pub fn tax(&mut self) -> Option<String> {
        self.percent(Field::Tax.name(), self.form.get(Field::Tax))
    }

    pub fn reduced_tax(&mut self) -> Option<String> {
        self.percent(Field::ReducedTax.name(), self.form.get(Field::ReducedTax))
    }

    pub fn ships_by(&mut self) -> Option<String> {
        let typed = self.given(Field::ShipsBy).filter(|_| self.form.is(Field::Ships, "yes"))?;
        let day = self.errors.parsed(Field::ShipsBy.name(), input::parse_day(typed))?;
        Some(input::format_day(day))
    }

    pub fn code(&self) -> Option<String> {
        self.given(Field::Code).map(str::to_owned)
    }

    /// Whether the drop is protected. A drop that was so from elsewhere ceases to be when its limit is removed, since the
    /// form has no other way to say that.
    pub fn is_protected(&self, limit: u32) -> bool {
        self.form.wants_protection() && (limit > 0 || self.form.demand().is_some())
    }
}

/// The field for the segments of a JSON pointer into a request that had this stock and these rates.
pub fn field_of(form: &PlanForm, stock: &Stock, rates: &Rates, pointer: &[&str]) -> Option<String> {
    let (name, rest) = pointer.split_first()?;
    match *name {
        "items" => Some(stock.field_of(rest)),
        "price" => stock.by_row().keys().next().map(|row| Cell::Price.field(*row)),
        "skus" => Some(TABLE.to_owned()),
        "pickup" if matches!(rest, ["place"]) => Some(Field::Place.name().to_owned()),
        "pickup" if form.has(Field::Pickup) => Some(super::pickup::field_of(form, rest)),
        "early_access" if matches!(rest, ["starts_at"]) => Some(Field::EarlyStarts.name().to_owned()),
        "early_access" => Some(Field::Code.name().to_owned()),
        "ships_to" => Some(rates.field_of(form, rest)),
        name => Field::for_api_name(name).map(|field| field.name().to_owned()),
    }
}
