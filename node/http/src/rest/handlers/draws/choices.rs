//! The items that an entry names.

use livedrop_domain::draws::CHOICES_MAX;
use livedrop_domain::drops::SKU_MAX;
use livedrop_texts::text;

use crate::rest::problem::Problem;

/// The choices of an entry, as the command takes them.
pub struct Choices {
    pub first: Option<String>,
    /// Never empty.
    pub further: Option<Vec<String>>,
}

/// Checks what can be checked without the drop.
pub fn checked(sku: Option<String>, choices: Option<Vec<String>>) -> Result<Choices, Problem> {
    let Some(mut choices) = choices else { return Ok(Choices { first: sku, further: None }) };
    if sku.is_some() {
        return Err(Problem::field("/choices", text("field-choices-or-sku")));
    }
    let is_valid = |(at, sku): (usize, &String)| sku.chars().count() <= SKU_MAX && !choices[..at].contains(sku);
    if !(1..=CHOICES_MAX).contains(&choices.len()) || !choices.iter().enumerate().all(is_valid) {
        return Err(invalid());
    }
    let first = choices.remove(0);
    Ok(Choices { first: Some(first), further: Some(choices).filter(|further| !further.is_empty()) })
}

pub fn invalid() -> Problem {
    Problem::field("/choices", text("field-choices").with("most", CHOICES_MAX))
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::entries::{self, NewEntry};
    use serde_json::json;
    use utoipa::PartialSchema;

    use super::*;

    #[test]
    fn the_number_of_choices_agrees_with_the_domain_and_the_schema() {
        assert_eq!(entries::CHOICES_MAX, CHOICES_MAX);
        assert_eq!(json!(NewEntry::schema())["properties"]["choices"]["maxItems"], CHOICES_MAX);
    }
}
