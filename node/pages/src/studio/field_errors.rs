//! The errors of a form whose fields and messages depend on the input, such as one with rows.

use std::collections::BTreeMap;
use std::fmt::Display;

use http::StatusCode;
use livedrop_proto::input::InputError;
use livedrop_proto::rest::problem::code;
use livedrop_translations::t;

use super::added_units::{MADE_MORE, MOVE_NOW};
use super::wording::translated;
use crate::serving::error_page::PageError;

#[derive(Default)]
pub struct FieldErrors {
    by_field: BTreeMap<String, String>,
    /// An error that belongs to no field.
    general: Option<String>,
}

impl FieldErrors {
    /// The error of one field.
    pub fn at(field: &str, error: impl Display) -> Self {
        let mut errors = FieldErrors::default();
        errors.add(field, error);
        errors
    }

    /// Why the API refused a form whose `fields` have the API's names: see [`add_refusal`](Self::add_refusal).
    pub fn of_refusal(error: PageError, fields: &[&str]) -> Result<Self, PageError> {
        let mut errors = FieldErrors::default();
        let field_of =
            |pointer: &[&str]| pointer.first().filter(|name| fields.contains(name)).map(|name| (*name).to_owned());
        errors.add_refusal(error, field_of)?;
        Ok(errors)
    }

    /// Records the error of a field, unless it has one already.
    pub fn add(&mut self, field: &str, error: impl Display) {
        self.by_field.entry(field.to_owned()).or_insert_with(|| sentence(&error.to_string()));
    }

    pub fn add_general(&mut self, error: impl Display) {
        self.general = Some(error.to_string());
    }

    /// Returns a parsed value, or records why there is none.
    pub fn parsed<T>(&mut self, field: &str, result: Result<T, InputError>) -> Option<T> {
        result.map_err(|error| self.add(field, translated(error))).ok()
    }

    /// Records why the API refused a form. `field_of` names the field for the segments of a JSON pointer.
    ///
    /// Returns errors that the input does not explain. After an outage the browser must repeat the same request, with the
    /// same idempotency key, which a new form would not have.
    pub fn add_refusal(
        &mut self,
        error: PageError,
        field_of: impl Fn(&[&str]) -> Option<String>,
    ) -> Result<(), PageError> {
        let PageError::Refused(problem) = &error else { return Err(error) };
        if !matches!(problem.status, 403 | 409 | 412 | 422 | 429) {
            return Err(error);
        }
        if error.code() == Some(code::MOVES_AT_ONCE) {
            self.add(MOVE_NOW, t("items-error-move-now"));
            return Ok(());
        }
        if problem.errors.is_empty() {
            self.add_general(error.message());
        }
        for invalid in &problem.errors {
            let segments: Vec<&str> = invalid.pointer.trim_start_matches('/').split('/').collect();
            match field_of(&segments) {
                Some(field) => self.add(&field, &invalid.detail),
                None => self.add_general(error.message()),
            }
        }
        Ok(())
    }

    pub fn of(&self, field: &str) -> Option<&str> {
        self.by_field.get(field).map(String::as_str)
    }

    /// The names of the fields that have an error.
    pub fn fields(&self) -> impl Iterator<Item = &str> {
        self.by_field.keys().map(String::as_str)
    }

    pub fn is_empty(&self) -> bool {
        self.by_field.is_empty() && self.general.is_none()
    }

    /// What is shown above the form.
    pub fn summary(&self) -> Option<&str> {
        let only_question = if self.by_field.len() == 1 { self.of(MADE_MORE).or(self.of(MOVE_NOW)) } else { None };
        self.general.as_deref().or(only_question).or((!self.is_empty()).then(|| t("planner-check-fields")))
    }

    /// The status of the page with the form.
    pub fn status(&self) -> StatusCode {
        if self.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY }
    }
}

/// The API and the parsers give reasons without a capital letter and a full stop.
pub fn sentence(reason: &str) -> String {
    let mut letters = reason.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).chain((!reason.ends_with('.')).then_some('.')).collect()
}
