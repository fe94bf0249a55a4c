//! Links, open forms and saved drafts of earlier releases. The first had lists in text fields, such as `S 40, M 60` and
//! `DE 4.90, EU 9`. Later ones had a form for one product, with a quantity or a row for each size.

use std::collections::BTreeMap;

use livedrop_proto::input::{parse_ships_to, parse_sizes};
use livedrop_proto::rest::delivery::Destination;
use livedrop_proto::rest::items::ShippingRate;

use super::field::Field;
use super::form::{PlanForm, submitted};
use super::items::{Cell, ItemRow, Origin, TABLE};
use super::rates;
use super::rows::Row;

/// Turns the old fields into today's. A list that cannot be read goes into the first cell, where it gets an error.
pub fn convert(form: &mut PlanForm, fields: &[(String, String)], currency: &str, known: &[ShippingRate]) {
    convert_stock(form, fields);
    if submitted(fields, Field::Cart.name()) == Some("") {
        form.set(Field::Cart, "off");
    }
    if ["other_sizes", "other_rates", TABLE].iter().any(|name| submitted(fields, name).is_some()) {
        return;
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
    if !form.has(Field::Version)
        && ["early", "code", "since"].iter().any(|name| submitted(fields, name).is_some_and(|it| !it.is_empty()))
    {
        form.set(Field::Access, "early");
    }
}

fn unreadable<const N: usize>(text: &str) -> Vec<Row<N>> {
    vec![std::array::from_fn(|column| if column == 0 { text.to_owned() } else { String::new() })]
}

/// A row of the form for one product, as it was typed. Without sizes, the one row has no name.
#[derive(Default)]
struct Size {
    name: String,
    units: String,
    early: String,
}

/// Puts the quantities and the price of the form for one product into the table.
fn convert_stock(form: &mut PlanForm, fields: &[(String, String)]) {
    let Some(first) = form.items.first().cloned() else { return };
    let is_one_product = form.items.iter().all(|row| row.product == first.product);
    let has_one_price = form.items.iter().all(|row| row.get(Cell::Price) == first.get(Cell::Price));
    // That form could not have shown several products without sizes.
    let sizes = sizes(fields).filter(|sizes| is_one_product || sizes.iter().all(|size| !size.name.is_empty()));
    let takes_price = is_one_product && (has_one_price || sizes.is_some());
    if let Some(sizes) = sizes {
        let is_edition = form.has(Field::Edition);
        let row = |size: Size| {
            let is_meant = |row: &&ItemRow| {
                row.get(Cell::Variant) == size.name && is_one_product || !size.name.is_empty() && row.sku == size.name
            };
            let known = form.items.iter().find(is_meant).cloned();
            let mut row = known.unwrap_or_else(|| first.sibling().with(Cell::Variant, &size.name));
            row.origin = Origin::Catalog;
            // A size without a quantity is left out, unless it is in a drop.
            if size.units.is_empty() && !size.name.is_empty() && !is_edition {
                row.sku.clear();
            }
            row.with(Cell::Units, size.units).with(Cell::Early, size.early)
        };
        form.items = sizes.into_iter().map(row).collect();
    }
    if let Some(price) = submitted(fields, "price").filter(|price| takes_price && !price.is_empty()) {
        for row in &mut form.items {
            row.set(Cell::Price, price);
        }
    }
}

/// `None` if the form says nothing about the stock.
fn sizes(fields: &[(String, String)]) -> Option<Vec<Size>> {
    let typed = |name: &str| submitted(fields, name).unwrap_or_default();
    let has_rows = submitted(fields, "other_sizes").is_some();
    if has_rows && typed("has_sizes") == "on" {
        return Some(size_rows(fields)).filter(|sizes| !sizes.is_empty());
    }
    if !typed("sizes").is_empty() {
        return Some(size_list(typed("sizes"), typed("early")));
    }
    let only = Size { name: String::new(), units: typed("stock").to_owned(), early: typed("early").to_owned() };
    (has_rows || !only.units.is_empty()).then(|| vec![only])
}

fn size_list(list: &str, early: &str) -> Vec<Size> {
    let Ok(sizes) = parse_sizes(list) else { return vec![Size { units: list.to_owned(), ..Size::default() }] };
    let early = parse_sizes(early).unwrap_or_default();
    let part = |name: &str| early.iter().find(|size| size.name == name).map(|size| size.stock.to_string());
    let sizes = sizes.into_iter();
    sizes
        .map(|size| Size {
            early: part(&size.name).unwrap_or_default(),
            units: size.stock.to_string(),
            name: size.name,
        })
        .collect()
}

fn size_rows(fields: &[(String, String)]) -> Vec<Size> {
    let mut rows = BTreeMap::<usize, Size>::new();
    // Forms of version 0.3 show some rows at a time, and carry the others: index and cells between tabs.
    for line in submitted(fields, "other_sizes").unwrap_or_default().lines() {
        let mut cells = line.split('\t');
        let Some(index) = cells.next().and_then(|index| index.parse().ok()) else { continue };
        let [name, units, early] = std::array::from_fn(|_| cells.next().unwrap_or_default().trim().to_owned());
        rows.insert(index, Size { name, units, early });
    }
    for (field, value) in fields {
        let column = field.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let Ok(index) = field[column.len()..].parse() else { continue };
        let cell = match column {
            "size" => &mut rows.entry(index).or_default().name,
            "units" => &mut rows.entry(index).or_default().units,
            "early" => &mut rows.entry(index).or_default().early,
            _ => continue,
        };
        value.trim().clone_into(cell);
    }
    rows.into_values().filter(|size| !size.name.is_empty() || !size.units.is_empty()).collect()
}
