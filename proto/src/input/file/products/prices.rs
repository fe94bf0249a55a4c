//! The price and the variants of a listed product.

use std::collections::HashMap;

use super::super::words::{is_yes, number};
use super::super::{InputError, Record, whole};
use super::columns::{DISCOUNT, ETSY, OPTION, PARENT, ROW_TYPE, SQUARE, VARIANT_IMAGE, VARIANTS};
use super::images;
use super::rows::{OPTIONS_MAX, ProductRows, REGULAR, VariantRow, choice, is_grouped_by_name, price};
use super::texts::without_formula_guard;
use crate::input::{parse_amount, parse_variants, trim_invisible};
use crate::rest::Money;
use crate::rest::models::NewVariant;

/// The limits of the API.
const VARIANTS_MAX: usize = 250;
const NAME_MAX: usize = 64;

pub(super) struct Prices {
    pub price: Money,
    pub variants: Vec<NewVariant>,
    /// Why the product must not be published before somebody has checked its prices.
    pub doubt: Option<InputError>,
}

/// `record` is the product's own row, and `name` its name.
pub(super) fn read(
    record: &Record,
    rows: &ProductRows,
    name: &str,
    currency: &str,
    notes: &mut Vec<InputError>,
) -> Result<Prices, InputError> {
    let mut prices = of_rows(record, &rows.variants, name, currency, notes)?;
    if prices.variants.is_empty() && rows.variants.iter().all(|row| row.name.is_empty()) {
        prices.variants = listed(record, currency, notes)?;
    }
    fit(&mut prices, notes)?;
    let own_prices = prices.variants.iter().filter_map(|variant| variant.price.as_ref());
    if own_prices.chain([&prices.price]).any(|price| price.amount == 0) {
        prices.doubt = Some(zero_price());
    }
    if let Some(text) = &rows.sale_price {
        notes.push(invalid!(
            "input-note-sale",
            "its regular price is imported, not its sale price of {text}; for that, assign the column to `price`",
            text
        ));
    }
    if record.get(DISCOUNT).is_some_and(|value| number(value) != Some(0.0)) {
        notes.push(invalid!("input-note-discount", "its regular price is imported, without its discount"));
    }
    if record.cells().any(|(heading, value)| heading.starts_with("modifierset") && is_yes(value)) {
        notes.push(invalid!("input-note-modifiers", "its modifiers are left out, with what they cost"));
    }
    Ok(prices)
}

fn zero_price() -> InputError {
    invalid!("input-note-zero-price", "it is imported as a draft, because it or one of its variants costs nothing")
}

fn unclear_price() -> InputError {
    invalid!("input-note-unclear-price", "it is imported as a draft, because it is unclear what each variant costs")
}

/// The product gets the lowest price of its variants. If they differ, each keeps its own, also the cheapest: it must not
/// follow when the product's price is changed for a drop of another one.
fn of_rows(
    record: &Record,
    rows: &[VariantRow],
    product_name: &str,
    currency: &str,
    notes: &mut Vec<InputError>,
) -> Result<Prices, InputError> {
    let base = price(record).map(|text| minor_units(text, currency)).transpose()?;
    let shown: Vec<&VariantRow> = rows.iter().filter(|row| !row.is_hidden).collect();
    let are_all_hidden = shown.is_empty() && !rows.is_empty();
    let shown = if are_all_hidden { rows.iter().collect() } else { shown };
    if let count @ 1.. = rows.len() - shown.len() {
        notes.push(invalid!("input-note-hidden-variants", "hidden variants are left out: {count}", count));
    }
    // Elsewhere the product's row is a variant, whose price says nothing about the others.
    let inherits = record.has(ROW_TYPE) || record.has(PARENT);
    let amounts = shown.iter().map(|row| amount(row, base, inherits, currency)).collect::<Result<Vec<_>, _>>()?;
    let known = || amounts.iter().flatten().copied();
    let lowest = known().filter(|amount| *amount > 0).min().or(known().next()).or(base);
    let lowest = lowest.ok_or_else(|| invalid!("input-product-price", "there is no price"))?;
    let differ = known().any(|amount| amount != lowest);

    let money = |amount| Money { amount, currency: currency.to_owned() };
    // A spreadsheet may have the product's image in only one of its rows.
    let first_image = shown.iter().find_map(|row| row.image.as_ref());
    let has_own_images = !is_grouped_by_name(record)
        || record.has(VARIANT_IMAGE)
        || shown.iter().any(|row| row.image.is_some() && row.image.as_ref() != first_image);
    let mut variants = Vec::new();
    let mut doubt = are_all_hidden.then(unclear_price);
    for (row, amount) in shown.iter().zip(&amounts) {
        // WooCommerce calls a variant `Shirt - M`.
        let label = row.label.as_deref().filter(|_| rows.len() > 1).unwrap_or_default();
        let label = label.strip_prefix(product_name).and_then(|rest| rest.strip_prefix(" - ")).unwrap_or(label);
        let name = if row.name.is_empty() { label } else { row.name.as_str() };
        if name.is_empty() && differ {
            doubt.get_or_insert_with(unclear_price);
        } else if amount.is_none() && known().next().is_some() {
            doubt.get_or_insert_with(|| no_price(name));
        }
        // Big Cartel and Square give a product without options one variant.
        let is_placeholder = rows.len() == 1 && (name == product_name || name == REGULAR && record.has(SQUARE));
        if !name.is_empty() && !is_placeholder {
            let image = row.image.as_deref().filter(|_| has_own_images);
            variants.push(NewVariant {
                name: name.to_owned(),
                price: amount.filter(|_| differ).map(money),
                image_url: image.and_then(|cell| images::of_variant(record, cell)),
            });
        }
    }
    Ok(Prices { price: money(lowest), variants, doubt })
}

fn no_price(variant: &str) -> InputError {
    let text = shortened(variant);
    invalid!("input-note-no-price", "it is imported as a draft, because its variant `{text}` has no price", text)
}

/// What a variant costs, if that is known. `inherits` gives the price of the product to one without its own.
fn amount(row: &VariantRow, base: Option<u64>, inherits: bool, currency: &str) -> Result<Option<u64>, InputError> {
    let parse = |text: &str| minor_units(text, currency);
    Ok(match (&row.price, row.surcharge.as_deref().map(|text| text.trim_start_matches(['\'', '+']))) {
        (Some(price), _) => Some(parse(price)?),
        (None, Some(surcharge)) => match surcharge.strip_prefix('-') {
            Some(less) => parse(less).map(|less| base.map(|base| base.saturating_sub(less)))?,
            None => parse(surcharge).map(|more| base.map(|base| base.saturating_add(more)))?,
        },
        (None, None) => base.filter(|_| inherits),
    })
}

/// Wix and Squarespace write `1500.0` and `1500.00` also in currencies without a fraction.
fn minor_units(text: &str, currency: &str) -> Result<u64, InputError> {
    let whole = text.strip_suffix(".00").or(text.strip_suffix(".0")).filter(|whole| whole.parse::<u64>().is_ok());
    parse_amount(whole.unwrap_or(text), currency).map(|price| price.amount)
}

/// The variants that the product's own row lists.
fn listed(record: &Record, currency: &str, notes: &mut Vec<InputError>) -> Result<Vec<NewVariant>, InputError> {
    if record.has(ROW_TYPE) {
        return Ok(combinations(record, OPTION, ';'));
    }
    if record.has(ETSY) {
        let variants = combinations(record, VARIANTS, ',');
        if !variants.is_empty() {
            notes.push(invalid!(
                "input-note-variant-prices",
                "the file has no prices for its variants; check whether they all cost the same"
            ));
        }
        return Ok(variants);
    }
    parse_variants(without_formula_guard(record.get(VARIANTS).unwrap_or_default())?, currency)
}

/// A variant for each combination of the choices in these columns. It stops at one more than fits.
fn combinations(record: &Record, columns: &[&str], separator: char) -> Vec<NewVariant> {
    let mut names = vec![String::new()];
    for cell in record.all(columns).take(OPTIONS_MAX) {
        let choices = cell.split(separator).map(trim_invisible).filter(|text| !text.is_empty());
        // Longer ones are shortened anyway, and would be copied into every combination.
        let choices: Vec<String> =
            choices.take(VARIANTS_MAX + 1).map(|text| shortened(&choice(record, text))).collect();
        let join = |name: &str, last: &str| if name.is_empty() { last.to_owned() } else { format!("{name} / {last}") };
        let longer = names.iter().flat_map(|name| choices.iter().map(move |last| shortened(&join(name, last))));
        names = longer.take(VARIANTS_MAX + 1).collect();
    }
    names
        .into_iter()
        .filter(|name| !name.is_empty())
        .map(|name| NewVariant { name, price: None, image_url: None })
        .collect()
}

/// Leaves out the middle of a long name: variants differ at its beginning or its end.
fn shortened(name: &str) -> String {
    match name.chars().count() {
        ..=NAME_MAX => name.to_owned(),
        length => {
            let end = name.chars().skip(length - (NAME_MAX / 2 - 1));
            name.chars().take(NAME_MAX / 2).chain(['…']).chain(end).collect()
        }
    }
}

/// Makes the variants what the API accepts: short names, each once, and not too many.
fn fit(prices: &mut Prices, notes: &mut Vec<InputError>) -> Result<(), InputError> {
    let mut known: HashMap<String, Option<Money>> = HashMap::new();
    for NewVariant { name, price, image_url } in std::mem::take(&mut prices.variants) {
        let name = shortened(whole(&name)?);
        match known.get(&name) {
            Some(first) if *first == price => {}
            Some(_) => prices.doubt = Some(unclear_price()),
            None if known.len() == VARIANTS_MAX => {
                let most = VARIANTS_MAX;
                notes.push(invalid!("input-note-variants", "only its first {most} variants are imported", most));
                break;
            }
            None => {
                known.insert(name.clone(), price.clone());
                prices.variants.push(NewVariant { name, price, image_url });
            }
        }
    }
    let is_shortened = |name: &&String| name.chars().nth(NAME_MAX / 2) == Some('…');
    if let Some(text) = prices.variants.iter().map(|variant| &variant.name).find(is_shortened) {
        notes.push(invalid!("input-note-variant-names", "long names of variants are shortened, as in `{text}`", text));
    }
    Ok(())
}
