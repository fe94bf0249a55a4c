//! Which SKUs of a list belong to a product, and which to its variants.

use livedrop_proto::invalid;
use livedrop_proto::rest::models::NewVariant;

use super::super::{InputError, Record};
use super::columns::{ETSY, SKU, VARIANT_SKUS};
use super::rows::ProductRows;
use super::texts;

/// Exports put a `'` before a SKU that a spreadsheet would take for a number or a formula.
pub(super) fn of_row(record: &Record) -> Option<String> {
    let cell = record.get(SKU)?;
    Some(cell.strip_prefix('\'').unwrap_or(cell).to_owned()).filter(|sku| !sku.is_empty())
}

/// Returns the SKU of the product, and completes those of its variants. `record` is its own row.
pub(super) fn read(
    record: &Record,
    rows: &ProductRows,
    variants: &mut [NewVariant],
    notes: &mut Vec<InputError>,
) -> Result<Option<String>, InputError> {
    let mut own = of_row(record);
    if variants.is_empty() {
        return Ok(own.or_else(|| rows.variants.first()?.sku.clone()));
    }

    // Etsy lists the SKUs of all variants in one cell, and does not say which is whose.
    if let Some(text) = own.take_if(|sku| record.has(ETSY) && sku.contains(',')) {
        notes.push(unmatched(&text));
    }

    if let [first, others @ ..] = &*variants
        && !others.is_empty()
        && first.sku.is_some()
        && others.iter().all(|other| other.sku == first.sku)
    {
        // A SKU that all sizes share is that of their product.
        own = own.or_else(|| first.sku.clone());
        for variant in variants.iter_mut() {
            variant.sku.take_if(|sku| own.as_ref() == Some(&*sku));
        }
    } else if variants.iter().any(|variant| variant.sku == own) && own.is_some()
        || rows.variants.iter().any(|row| row.is_named() && row.sku == own)
    {
        // The row of the product is also that of a variant.
        own = None;
    }

    for line in texts::without_formula_guard(record.get(VARIANT_SKUS).unwrap_or_default())?.lines().map(str::trim) {
        let sku_of = |variant: &NewVariant| Some(line.strip_prefix(&variant.name)?.strip_prefix(':')?.trim());
        let named = variants.iter_mut().filter(|variant| sku_of(variant).is_some());
        // A name can begin with another one and a colon.
        match named.max_by_key(|variant| variant.name.len()) {
            Some(variant) => variant.sku = sku_of(variant).filter(|sku| !sku.is_empty()).map(str::to_owned),
            None if line.is_empty() => {}
            None => notes.push(unmatched(line)),
        }
    }
    Ok(own)
}

fn unmatched(skus: &str) -> InputError {
    let text: String = skus.chars().take(60).collect();
    invalid!("input-note-sku-unmatched", "`{text}` is left out, because it is unclear which variant has that SKU", text)
}
