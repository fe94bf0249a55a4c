//! The price and the variants of a listed product, with their quantities.

use std::collections::HashMap;

use livedrop_proto::invalid;

use super::super::words::{is_yes, number};
use super::super::{InputError, Record, whole};
use super::columns::{DISCOUNT, ETSY, PARENT, ROW_TYPE, SQUARE, VARIANT_IMAGE};
use super::options::{self, NAME_MAX, REGULAR, VARIANTS_MAX, shortened};
use super::rows::{ProductRows, VariantRow, is_grouped_by_name, price};
use super::{images, quantities};
use livedrop_proto::input::parse_listed_amount;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::NewVariant;

pub(super) struct Prices {
    pub price: Money,
    pub variants: Vec<NewVariant>,
    /// The units of each variant, or else of the product, where the list states them.
    pub quantities: Vec<Option<u64>>,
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
    if prices.variants.is_empty() && !rows.variants.iter().any(VariantRow::is_named) {
        prices.variants = options::listed(record, currency)?;
        if !prices.variants.is_empty() && record.has(ETSY) {
            notes.push(invalid!(
                "input-note-variant-prices",
                "the file has no prices for its variants; check whether they all cost the same"
            ));
        }
    }

    let are_variants_counted = !prices.quantities.is_empty() && rows.variants.iter().any(|row| row.quantity.is_some());
    fit(&mut prices, notes)?;
    if !are_variants_counted && !rows.is_gone(record) {
        let cell = quantities::of_row(record).or_else(|| rows.variants.first()?.quantity.clone());
        let count = prices.variants.len().max(1);
        prices.quantities = vec![quantities::units(cell.as_deref(), count, notes); count];
    }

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
    // Other shops keep showing a size that has run out. In a spreadsheet, such a row is a piece that is gone.
    let hides_gone = rows.len() > 1 && is_grouped_by_name(record) && !rows.iter().all(|row| row.is_gone);
    let shown: Vec<&VariantRow> = rows.iter().filter(|row| !(row.is_hidden || row.is_gone && hides_gone)).collect();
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
    let mut counts = Vec::new();
    let mut doubt = are_all_hidden.then(unclear_price);
    for (row, amount) in shown.iter().zip(&amounts) {
        // WooCommerce calls a variant `Shirt - M`.
        let label = row.label.as_deref().filter(|_| rows.len() > 1).unwrap_or_default();
        let label = label.strip_prefix(product_name).and_then(|rest| rest.strip_prefix(" - ")).unwrap_or(label);
        let Some((first, others)) = row.names.split_first() else { continue };
        let name = if first.is_empty() { label } else { first.as_str() };
        if name.is_empty() && differ {
            doubt.get_or_insert_with(unclear_price);
        } else if amount.is_none() && known().next().is_some() {
            doubt.get_or_insert_with(|| no_price(name));
        }
        // Big Cartel and Square give a product without options one variant.
        let is_placeholder =
            rows.len() == 1 && others.is_empty() && (name == product_name || name == REGULAR && record.has(SQUARE));
        if !name.is_empty() && !is_placeholder {
            let image = row.image.as_deref().filter(|_| has_own_images);
            let image_url = image.and_then(|cell| images::of_variant(record, cell));
            let price = if differ { amount.map(money) } else { None };
            let units =
                if row.is_gone { Some(0) } else { quantities::units(row.quantity.as_deref(), row.names.len(), notes) };
            for name in std::iter::once(name).chain(others.iter().map(String::as_str)) {
                let variant = NewVariant::builder().name(name).maybe_sku(row.sku.clone()).maybe_price(price.clone());
                variants.push(variant.maybe_image_url(image_url.clone()).build());
                counts.push(units);
            }
        }
    }
    Ok(Prices { price: money(lowest), variants, quantities: counts, doubt })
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

fn minor_units(text: &str, currency: &str) -> Result<u64, InputError> {
    parse_listed_amount(text, currency).map(|price| price.amount)
}

/// Makes the variants what the API accepts: short names, each once, and not too many.
fn fit(prices: &mut Prices, notes: &mut Vec<InputError>) -> Result<(), InputError> {
    let mut known: HashMap<String, Option<Money>> = HashMap::new();
    let counts = std::mem::take(&mut prices.quantities).into_iter().chain(std::iter::repeat(None));
    for (mut variant, units) in std::mem::take(&mut prices.variants).into_iter().zip(counts) {
        let name = shortened(whole(&variant.name)?);
        match known.get(&name) {
            Some(first) if *first == variant.price => {}
            Some(_) => prices.doubt = Some(unclear_price()),
            None if known.len() == VARIANTS_MAX => {
                let most = VARIANTS_MAX;
                notes.push(invalid!("input-note-variants", "only its first {most} variants are imported", most));
                break;
            }
            None => {
                known.insert(name.clone(), variant.price.clone());
                variant.name = name;
                prices.variants.push(variant);
                prices.quantities.push(units);
            }
        }
    }
    let is_shortened = |name: &&String| name.chars().nth(NAME_MAX / 2) == Some('…');
    if let Some(text) = prices.variants.iter().map(|variant| &variant.name).find(is_shortened) {
        notes.push(invalid!("input-note-variant-names", "long names of variants are shortened, as in `{text}`", text));
    }
    Ok(())
}
