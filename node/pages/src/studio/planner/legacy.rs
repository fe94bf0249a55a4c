//! Links and open forms of the released planner, which had lists in text fields: `S 40, M 60` and `DE 4.90, EU 9`.

use livedrop_proto::input::{parse_ships_to, parse_sizes};
use livedrop_proto::rest::delivery::Destination;

use super::field::Field;
use super::form::{PlanForm, submitted};
use super::rates;

/// Turns the old fields into today's. A list that cannot be read goes into the first cell, where it gets an error.
pub fn convert(form: &mut PlanForm, fields: &[(String, String)], currency: &str, known: &[Destination]) {
    if submitted(fields, "other_sizes").is_some() {
        return;
    }
    let unreadable = |text: &str| vec![[text.to_owned(), String::new(), String::new()]];
    if let Some(text) = submitted(fields, "sizes") {
        let early = parse_sizes(form.get(Field::Early)).unwrap_or_default();
        let part = |name: &str| early.iter().find(|size| size.name == name).map(|size| size.stock.to_string());
        form.set(Field::HasSizes, if text.is_empty() { "" } else { "on" });
        form.sizes.rows = parse_sizes(text).map_or_else(
            |_| unreadable(text),
            |sizes| {
                let sizes = sizes.iter();
                sizes
                    .map(|size| [size.name.clone(), size.stock.to_string(), part(&size.name).unwrap_or_default()])
                    .collect()
            },
        );
    }
    if let Some(text) = submitted(fields, "ships_to") {
        form.set(Field::Ships, if text.is_empty() { "no" } else { "yes" });
        // The old form did not show the tax rates of single countries.
        let with_tax = |to: Destination| {
            let tax_percent = known.iter().find(|it| it.country == to.country).and_then(|it| it.tax_percent.clone());
            Destination { tax_percent, ..to }
        };
        form.rates.rows = parse_ships_to(text, currency).map_or_else(
            |_| unreadable(text),
            |ships_to| rates::rows_of(&ships_to.into_iter().map(with_tax).collect::<Vec<_>>(), currency),
        );
    }
    // Its last step left out the fields that were empty.
    let is_last_step = submitted(fields, "step") == Some("3") || submitted(fields, "start").is_some();
    if is_last_step && !form.has(Field::Ships) {
        form.set(Field::Ships, "no");
    }
    if submitted(fields, "step") == Some("3") && submitted(fields, "protection").is_none() {
        form.set(Field::Protection, "open");
    }
    if !form.has(Field::Version)
        && ["early", "code", "since"].iter().any(|name| submitted(fields, name).is_some_and(|it| !it.is_empty()))
    {
        form.set(Field::Access, "early");
    }
}
