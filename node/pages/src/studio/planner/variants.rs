//! A product's variants as the rows of a new drop, and the step from one product to a table of items.

use livedrop_proto::input::parse_amount;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::models::{Product, Variant};

use super::field::Field;
use super::form::PlanForm;
use super::items::{Cell, ItemRow, Origin};
use super::stock::{SIZES, suggested_rows};
use crate::render::format::plain_amount;

fn has_own_prices(product: &Product) -> bool {
    product.variants.iter().any(|variant| variant.price.as_ref().is_some_and(|price| *price != product.price))
}

/// Fills in the rows of a new form. Variants with prices of their own need a table, unless the form has a price.
pub fn fill_in(form: &mut PlanForm, product: &Product) {
    let is_blank = !form.has(Field::From) && !form.has(Field::Stock) && form.sizes.rows == suggested_rows();
    let price = parse_amount(form.get(Field::Price), &product.price.currency).ok();
    let needs_table = price.is_none() && (has_own_prices(product) || product.variants.len() > SIZES.rows_max);
    if is_blank && needs_table {
        form.begin_table(ItemRow::all_of(product), &product.price.currency);
    } else if needs_table && form.has(Field::From) && form.has(Field::HasSizes) {
        spread(form, product);
    } else if is_blank && !product.variants.is_empty() {
        let has_price = |variant: &&Variant| Some(variant.price.as_ref().unwrap_or(&product.price)) == price.as_ref();
        let fitting = product.variants.iter().filter(|variant| !has_own_prices(product) || has_price(variant));
        form.set(Field::HasSizes, "on");
        form.sizes.rows =
            fitting.take(SIZES.rows_max).map(|variant| [variant.name.clone(), String::new(), String::new()]).collect();
    }
}

/// Lets a submitted form leave out the variants that got no quantity.
pub fn make_optional(form: &mut PlanForm, product: &Product) {
    form.sizes.suggested = product.variants.iter().map(|variant| variant.name.clone()).collect();
}

/// Turns the form of one product into a table with the same quantities, at its price or else at those of the variants.
pub fn spread(form: &mut PlanForm, product: &Product) {
    let row = |[size, units, early]: [&str; 3]| {
        let variant = product.variants.iter().find(|variant| variant.name == size);
        let usual = plain_amount(variant.and_then(|variant| variant.price.as_ref()).unwrap_or(&product.price));
        let mut row = ItemRow::of(product);
        row.origin = Origin::Catalog;
        // Links and early access know the items of an existing drop by these.
        if form.has(Field::Version) && (!units.is_empty() || form.has(Field::Edition)) {
            row.sku = if size.is_empty() { DEFAULT_SKU } else { size }.to_owned();
        }
        row.with(Cell::Variant, size)
            .with(Cell::Price, if form.has(Field::Price) { form.get(Field::Price) } else { &usual })
            .with(Cell::Units, units)
            .with(Cell::Early, early)
    };
    let rows = if form.has(Field::HasSizes) {
        form.sizes.filled().map(|(_, cells)| row(cells)).collect()
    } else {
        vec![row(["", form.get(Field::Stock), form.get(Field::Early)])]
    };
    form.begin_table(rows, &product.price.currency);
}
