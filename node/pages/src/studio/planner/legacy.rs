//! Links and open forms of the released planner, which had lists in text fields: `S 40, M 60` and `DE 4.90, EU 9`.

use livedrop_proto::input::{parse_ships_to, parse_sizes};
use livedrop_proto::rest::delivery::Destination;
use livedrop_proto::rest::items::ShippingRate;

use super::field::Field;
use super::form::{PlanForm, submitted};
use super::rates;
use super::rows::Row;

/// Turns the old fields into today's. A list that cannot be read goes into the first cell, where it gets an error.
pub fn convert(form: &mut PlanForm, fields: &[(String, String)], currency: &str, known: &[ShippingRate]) {
    if ["other_sizes", "other_rates", Field::Items.name()].iter().any(|name| submitted(fields, name).is_some()) {
        return;
    }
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
        // The old form did not show the tax rates of single countries, nor the rates for further units.
        let completed = |to: Destination| {
            let mut rate =
                known.iter().find(|it| it.country == to.country).cloned().unwrap_or_else(|| to.clone().into());
            rate.postage = to.postage;
            rate
        };
        form.rates.rows = parse_ships_to(text, currency).map_or_else(
            |_| unreadable(text),
            |ships_to| rates::rows_of(&ships_to.into_iter().map(completed).collect::<Vec<_>>(), currency),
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

fn unreadable<const N: usize>(text: &str) -> Vec<Row<N>> {
    vec![std::array::from_fn(|column| if column == 0 { text.to_owned() } else { String::new() })]
}
