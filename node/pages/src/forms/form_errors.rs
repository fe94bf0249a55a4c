//! The errors of a form that shows each one at its field.

use http::StatusCode;
use livedrop_translations::t;

use crate::serving::error_page::PageError;

/// The name of each field in the API, and the id of its error text.
type ErrorTexts = [(&'static str, &'static str)];

#[derive(Default)]
pub struct FormErrors {
    fields: Vec<(&'static str, &'static str)>,
    /// What is shown above the form.
    pub summary: Option<String>,
}

impl FormErrors {
    pub fn of_fields(invalid: &[&str], texts: &ErrorTexts) -> Self {
        let fields = texts.iter().copied().filter(|(name, _)| invalid.contains(name)).collect();
        FormErrors { fields, summary: Some(t("notice-check-fields").to_owned()) }
    }

    /// Why the API refused a form, with the status of the page. Limits and outages are shown above the form too, so
    /// that the visitor keeps what they typed. Other errors are returned.
    pub fn of_refusal(error: PageError, texts: &ErrorTexts) -> Result<(StatusCode, Self), PageError> {
        let PageError::Refused(problem) = &error else { return Err(error) };
        let Ok(status) = StatusCode::from_u16(problem.status) else { return Err(error) };
        if !matches!(problem.status, 409 | 422 | 429 | 503) {
            return Err(error);
        }
        let invalid: Vec<&str> = problem.errors.iter().map(|error| error.pointer.trim_start_matches('/')).collect();
        let mut errors = FormErrors::of_fields(&invalid, texts);
        if errors.fields.is_empty() {
            errors.summary = Some(problem.detail.clone());
        }
        Ok((status, errors))
    }

    /// The error of a field.
    pub fn of(&self, field: &str) -> Option<&'static str> {
        self.fields.iter().find(|(name, _)| *name == field).map(|(_, id)| t(id))
    }
}
