//! Lists of products, exported by this shop or others.

mod by_name;
mod columns;
mod images;
mod options;
mod own_export;
mod prices;
mod quantities;
mod rows;
mod skus;
mod tax;
mod texts;
mod unknown;

use std::collections::HashMap;

pub use columns::PRODUCT_COLUMNS;
pub(super) use columns::{AMOUNT_COLUMNS, COUNT_COLUMNS, FIELDS, NAME, PARENT_COLUMNS};
pub(super) use quantities::counts_disagree;

use livedrop_proto::invalid;

use super::error_values::is_error_value;
use super::words::{currency_codes, is_no, is_one_of, is_yes};
use super::{Entry, ImportFile, InputError, ListKind, Record, normalize_column};
use by_name::ProductsByName;
use columns::{
    ARCHIVED, CURRENCY, DRAFT, HANDLE, ID, PARENT, PUBLISHED, SAFETY_INFORMATION, SKU, SQUARE, SQUARESPACE, STATUS,
    VISIBILITY,
};
use livedrop_proto::input::other_currency;
use livedrop_proto::rest::models::NewProduct;
use prices::Prices;
use rows::ProductRows;

/// What says that everybody can see a product, besides the words for yes. Anything else makes it a draft.
const PUBLIC: &[&str] = &[
    "active",
    "published",
    "publish",
    "public",
    "enabled",
    "visible",
    "catalog",
    "search",
    "aktiv",
    "veröffentlicht",
    "sichtbar",
    "actif",
    "publié",
    "activo",
    "publicado",
    "available",
    "instock",
    "forsale",
    "verfügbar",
    "disponible",
];

/// The variants of a file that is sent to a node. A short row can list choices that make hundreds.
const UPLOAD_VARIANTS_MAX: usize = 100_000;

/// A product in a list.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct CatalogProduct {
    /// Its id, `prd_…`, if it was exported here.
    pub id: Option<String>,
    pub product: NewProduct,
    /// Whether the list says if the product is a draft. If not, `product.draft` is `false`.
    pub has_status: bool,
    /// Whether a price is zero or unclear. Then it is a draft, and changes no price of a product that exists.
    pub is_price_in_doubt: bool,
    /// The units of each of its variants, or else of the product. They are 0 where the list does not state them.
    pub quantities: Vec<u64>,
    /// The same with `None` there, since an empty cell must not replace a count.
    pub stated_quantities: Vec<Option<u64>>,
    /// What is imported differently than the list has it.
    pub notes: Vec<InputError>,
}

impl ImportFile {
    /// The products of a list, each with its variants. `currency` applies to prices without one.
    pub fn catalog(&self, currency: Option<&str>) -> Vec<Entry<CatalogProduct>> {
        let currency = self.currency_of_prices(currency);
        let mut by_name = ProductsByName::default();
        let mut grouped = self.grouped_rows(&mut by_name);
        let unknown = unknown::Columns::of(self);
        let agreement = self.ensure_columns_agree(ListKind::Products);
        grouped.sort_by_key(|entry| entry.position);
        let mut records = self.raw_records();
        let (mut variants, most) = (0, UPLOAD_VARIANTS_MAX);
        let with_own_row = |entry: Entry<ProductRows>| {
            let own = records.find(|record| record.position == entry.position).expect("the same text was read before");
            entry.and_then(|rows| {
                if self.is_upload && variants >= most {
                    return Err(invalid!(
                        "input-product-many-variants",
                        "the products before it have {most} variants or more; send the file in parts",
                        most
                    ));
                }
                if let Some(why) = &rows.error_value {
                    return Err(why.clone());
                }
                let own = own.result?;
                unknown.check(&own)?;
                let currency = currency.clone()?;
                agreement.clone()?;
                product(&own, rows, by_name.is_split(&own), currency)
                    .inspect(|listed| variants += listed.product.variants.len())
            })
        };
        grouped.into_iter().map(with_own_row).collect()
    }

    /// Whether prices may have a currency of their own.
    pub fn names_currencies(&self) -> bool {
        self.has_column(CURRENCY) || self.currency_of_prices(None) != Ok(None)
    }

    /// Asks for the currency if a price shows another one than `currency`, and the list does not name its own.
    pub fn currency_question(&self, currency: &str) -> Option<InputError> {
        if self.names_currencies() {
            return None;
        }
        self.records().filter_map(|entry| entry.result.ok()).find_map(|record| {
            let price = rows::price(&record)?;
            let shown = other_currency(price, &currency.to_uppercase())?;
            let text: String = price.chars().take(60).collect();
            Some(invalid!(
                "input-product-which-currency",
                "the price `{text}` is not in {currency}; if you sell in {shown}, choose that currency",
                text,
                currency,
                shown
            ))
        })
    }

    /// Says so if a table of products has no quantities.
    pub fn quantities_note(&self) -> Option<InputError> {
        let has_quantity = |record: Record| record.json.is_some() || quantities::of_row(&record).is_some();
        if self.raw_records().filter_map(|entry| entry.result.ok()).any(has_quantity) {
            return None;
        }
        Some(invalid!(
            "input-note-no-quantities",
            "no column of quantities was found, so new products have nothing on the shelf"
        ))
    }

    /// The currency that a heading such as `Price (CAD)` names, or else `default`.
    fn currency_of_prices<'a>(&self, default: Option<&'a str>) -> Result<Option<&'a str>, InputError> {
        let mut currencies: Vec<Option<&'a str>> = Vec::new();
        for column in self.columns(ListKind::Products).into_iter().filter(|column| column.field == Some("price")) {
            let heading = normalize_column(&column.heading.replace('€', "EUR").replace('£', "GBP")).to_uppercase();
            // French words such as `valeur` end like a code.
            let is_word = column.heading.ends_with("eur") && !column.heading.contains([' ', '_']);
            let named: Option<&'a str> = currency_codes().find(|code| heading.ends_with(*code) && !is_word);
            currencies.push(named.or(default));
        }

        currencies.dedup_by_key(|currency| currency.map(str::to_uppercase));
        match currencies[..] {
            [] => Ok(default),
            [currency] => Ok(currency),
            _ => Err(invalid!(
                "input-product-currencies",
                "it has prices in several currencies; ignore all of those columns but one"
            )),
        }
    }

    /// Merges variants into their products, wherever they are in the list: it may have been sorted.
    fn grouped_rows(&self, by_name: &mut ProductsByName) -> Vec<Entry<ProductRows>> {
        let (mut all, mut variants) = (Vec::<Entry<ProductRows>>::new(), Vec::new());
        let mut indexes: HashMap<String, usize> = HashMap::new();
        let mut above: Option<usize> = None;
        for entry in self.raw_records() {
            if let Ok(record) = &entry.result
                && !record.get(NAME).is_some_and(is_error_value)
                && let Some(found) = by_name.add(record, all.len())
            {
                above = Some(found.index);
                if found.is_own_row {
                    all[found.index].position = entry.position;
                }
                if let Ok(rows) = &mut all[found.index].result {
                    rows.add(ProductRows::of_variant(record));
                }
                continue;
            }

            if let (Ok(record), Some(index)) = (&entry.result, above)
                && continues_above(record)
            {
                if let Ok(rows) = &mut all[index].result {
                    rows.add(ProductRows::of_variant(record));
                } else {
                    let why =
                        invalid!("input-product-unread-parent", "it is a variant, and a row above it cannot be read");
                    all.push(entry.and_then(|_| Err(why)));
                }
                continue;
            }

            if let Some(parent) = entry.result.as_ref().ok().and_then(|record| parent_key(record, &indexes)) {
                variants.push((parent, entry.and_then(|record| Ok(ProductRows::of_variant(&record)))));
                continue;
            }

            above = Some(all.len());
            all.push(entry.and_then(|record| {
                record.get(NAME).ok_or_else(no_name)?;
                for (prefix, names) in [("handle:", HANDLE), ("id:", ID), ("sku:", SKU)] {
                    if let Some(value) = record.get(names) {
                        indexes.entry(format!("{prefix}{value}")).or_insert(all.len());
                    }
                }
                Ok(ProductRows::of_product(&record))
            }));
        }
        for (parent, Entry { location, position, result }) in variants {
            let index = indexes.get(&parent).or_else(|| indexes.get(&parent.replacen("sku:", "id:", 1))).copied();
            match (index.map(|index| &mut all[index].result), result) {
                (Some(Ok(rows)), Ok(variant)) => rows.add(variant),
                _ => {
                    let parent = parent.split_once(':').map_or("", |(_, name)| name);
                    let orphan = invalid!(
                        "input-product-orphan",
                        "it is a variant of `{parent}`, which is not in the file",
                        parent
                    );
                    all.push(Entry { location, position, result: Err(orphan) });
                }
            }
        }
        all
    }
}

/// Whether a row is a variant of the product above it, as in Squarespace and in spreadsheets with merged cells.
fn continues_above(record: &Record) -> bool {
    if record.get(NAME).is_some() || record.get(HANDLE).is_some() || !record.has(NAME) {
        return false;
    }
    record.has(SQUARESPACE) || rows::is_grouped_by_name(record) && !rows::variant_name(record).is_empty()
}

/// The key in `indexes` of the product that a row is a variant of.
fn parent_key(record: &Record, indexes: &HashMap<String, usize>) -> Option<String> {
    // Some exports have 0 for "none".
    if let Some(parent) = record.get(PARENT).filter(|parent| !matches!(*parent, "0" | "id:0")) {
        return Some(if parent.starts_with("id:") { parent.to_owned() } else { format!("sku:{parent}") });
    }
    let handle = format!("handle:{}", record.get(HANDLE)?);
    (record.get(NAME).is_none() || indexes.contains_key(&handle)).then_some(handle)
}

fn no_name() -> InputError {
    invalid!("input-product-name", "there is no name")
}

/// `is_split` says that other variants with its name have become another product.
fn product(
    record: &Record,
    mut rows: ProductRows,
    is_split: bool,
    currency: Option<&str>,
) -> Result<CatalogProduct, InputError> {
    if let Some(own) = record.json.as_ref().filter(|json| json["price"].is_object()) {
        return own_export::product(own.clone());
    }
    let mut notes = Vec::new();
    let name = texts::name(record)?;

    if is_split && !record.has(SQUARE) {
        notes.push(invalid!(
            "input-note-split",
            "the rows with its name make several products, because they repeat a variant or differ in status"
        ));
    } else if let [only] = &mut rows.variants[..]
        && options::only_describe(record)
        && options::has_list(&only.choices)
    {
        only.choices.clear();
    }
    options::name_variants(record, &mut rows.variants, &mut notes);
    let Prices { price, mut variants, quantities, doubt } =
        prices::read(record, &rows, &name, &currency_of(record, currency)?, &mut notes)?;
    let sku = skus::read(record, &rows, &mut variants, &mut notes)?;

    // This shop's own export says what is public, also if it is free.
    let doubt = doubt.filter(|_| !record.get(DRAFT).is_some_and(is_no));
    let is_price_in_doubt = doubt.is_some();
    notes.extend(doubt);
    let is_public = |value: &&str| is_yes(value) || is_one_of(value, PUBLIC);
    let hidden =
        [STATUS, PUBLISHED, VISIBILITY].into_iter().flat_map(|names| record.all(names)).find(|it| !is_public(it));
    if let Some(value) = hidden {
        let text: String = value.chars().take(60).collect();
        notes.push(invalid!("input-note-draft", "it is imported as a draft, because its status is `{text}`", text));
    }
    let is_archived = record.all(ARCHIVED).any(|value| !is_no(value));
    if is_archived && hidden.is_none() {
        notes.push(invalid!("input-note-archived", "it is imported as a draft, because it is archived or hidden"));
    }
    let is_gone = rows.is_gone(record) && !record.get(DRAFT).is_some_and(is_no);
    if is_gone && hidden.is_none() {
        notes.push(invalid!("input-note-sold", "it is imported as a draft, because it is sold or unavailable"));
    }

    let stated_quantities = if is_gone { vec![Some(0); variants.len().max(1)] } else { quantities.clone() };
    let quantities = quantities.into_iter().map(Option::unwrap_or_default).collect();

    let safety_information = record.get(SAFETY_INFORMATION).map(texts::without_formula_guard).transpose()?;
    let mut urls = images::usable(record, &rows, &mut notes).into_iter();
    let product = NewProduct::builder()
        .maybe_tax_class(tax::class(record, &mut notes))
        .name(name)
        .maybe_sku(sku)
        .description(texts::description(record, &mut notes)?)
        .maybe_image_url(urls.next())
        .more_image_urls(urls.collect())
        .variants(variants)
        .price(price)
        .tags(texts::tags(record, &mut notes)?)
        .maybe_safety_information(safety_information.map(|text| text.replace("\r\n", "\n")))
        // Anything but a clear "no" keeps the product hidden.
        .draft(
            is_price_in_doubt
                || hidden.is_some()
                || is_archived
                || is_gone
                || record.get(DRAFT).is_some_and(|value| !is_no(value)),
        )
        .build();
    let id = record.get(ID).filter(|id| id.starts_with("prd_")).map(str::to_owned);
    Ok(CatalogProduct {
        id,
        has_status: record.get(DRAFT).is_some(),
        is_price_in_doubt,
        product,
        quantities,
        stated_quantities,
        notes,
    })
}

fn currency_of(record: &Record, default: Option<&str>) -> Result<String, InputError> {
    if let Some(own) = record.get(CURRENCY) {
        return Ok(own.to_uppercase());
    }
    let currency = default.ok_or_else(|| invalid!("input-product-currency", "there is no currency"))?.to_uppercase();
    let is_other = |value: &&str| *value != currency && currency_codes().any(|code| code == *value);
    match record.unknown_cells(PRODUCT_COLUMNS).map(|(_, value)| value).find(is_other) {
        Some(text) => Err(invalid!(
            "input-product-other-currency",
            "`{text}` may be its currency, but its column is not known; assign or ignore that column",
            text
        )),
        None => Ok(currency),
    }
}

#[cfg(test)]
mod tests;
#[cfg(test)]
mod variant_tests;
