//! Why a settings form was refused, in the API's words and by field.

use livedrop_proto::rest::Problem;

use crate::forms::form;
use crate::serving::error_page::PageError;
use crate::t;

#[derive(Default)]
pub struct Refusal {
    /// What is shown above the form; `None` if nothing was refused.
    pub summary: Option<String>,
    fields: Vec<(&'static str, String)>,
}

impl Refusal {
    pub fn of_form(summary: String) -> Self {
        Refusal { summary: Some(summary), fields: Vec::new() }
    }

    pub fn of_field(field: &'static str, sentence: String) -> Self {
        Refusal { summary: Some(t("settings-check-fields").to_owned()), fields: vec![(field, sentence)] }
    }

    /// `labels` has the API's fields, each with the id of the words that begin its sentence. An error that has nothing
    /// to do with the form is returned.
    pub fn of_error(error: PageError, labels: &[(&'static str, &'static str)]) -> Result<Self, PageError> {
        let mut fields = Vec::new();
        if let PageError::Refused(problem) = &error {
            for (field, _) in labels {
                let mut own = Problem::clone(problem);
                own.errors.retain(|error| error.pointer.trim_start_matches('/') == *field);
                if !own.errors.is_empty() {
                    fields.push((*field, form::field_error_text(&own, labels)));
                }
            }
        }
        let summary = if fields.is_empty() { form::refusal(error, labels)? } else { t("settings-check-fields").into() };
        Ok(Refusal { summary: Some(summary), fields })
    }

    /// The error of a field, by its name in the API.
    pub fn of(&self, field: &str) -> Option<&str> {
        self.fields.iter().find(|(name, _)| *name == field).map(|(_, sentence)| sentence.as_str())
    }
}
