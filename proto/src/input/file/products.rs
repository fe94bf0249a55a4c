//! Lists of products, exported by this shop or others.

#![allow(deprecated, reason = "the released `ListedProduct` contains a `CreateProduct`")]

mod columns;
mod own_export;
mod texts;

use std::collections::HashMap;

pub(super) use columns::FIELDS;
pub use columns::PRODUCT_COLUMNS;

use super::words::{is_no, is_one_of, is_yes};
use super::{Entry, ImportFile, InputError, Record};
use crate::input::parse_amount;
use crate::rest::Money;
use crate::rest::models::NewProduct;
use crate::rest::products::CreateProduct;
use columns::{
    CURRENCY, DRAFT, HANDLE, ID, IMAGE, NAME, PARENT, PRICE, PUBLISHED, SAFETY_INFORMATION, SALE_PRICE, SKU, STATUS,
    VISIBILITY,
};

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
];
/// Currencies whose codes are no common words, sizes or initials.
const CURRENCY_CODES: &str = "AUD BRL CAD CHF CNY CZK DKK EUR GBP HKD HUF INR JPY KRW MXN NOK NZD PLN SEK SGD USD ZAR";

/// A product in a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedProduct {
    /// Its id, `prd_…`, if it was exported here.
    pub id: Option<String>,
    pub product: CreateProduct,
}

/// A product in a list, with the fields that [`ListedProduct`] lacks.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct CatalogProduct {
    /// Its id, `prd_…`, if it was exported here.
    pub id: Option<String>,
    pub product: NewProduct,
    /// Whether the list says if the product is a draft. If not, `product.draft` is `false`.
    pub has_status: bool,
    /// What is imported differently than the list has it.
    pub notes: Vec<InputError>,
}

/// What the rows of a product say together: its own, and those of its variants. The rows themselves are not kept,
/// since they take many times the memory of their text.
struct ProductRows {
    /// One for each variant that has a price.
    prices: Vec<String>,
    sale_price: Option<String>,
    images: Vec<String>,
}

impl ProductRows {
    fn new(record: &Record) -> Self {
        let get = |names| record.get(names).map(str::to_owned);
        ProductRows {
            prices: Vec::from_iter(get(PRICE)),
            sale_price: get(SALE_PRICE),
            images: Vec::from_iter(get(IMAGE)),
        }
    }

    fn add(&mut self, variant: ProductRows) {
        self.prices.extend(variant.prices);
        self.sale_price = self.sale_price.take().or(variant.sale_price);
        self.images.extend(variant.images);
    }
}

impl ImportFile {
    /// Like [`catalog`](Self::catalog), without safety information and notes. Drafts are errors, so that none is published
    /// by accident.
    pub fn products(&self, currency: Option<&str>) -> Vec<Entry<ListedProduct>> {
        let published = |CatalogProduct { id, product, .. }| {
            let NewProduct { name, description, image_url, price, tags, draft, .. } = product;
            if draft {
                return Err(InputError::new("it is not published in the other shop"));
            }
            Ok(ListedProduct { id, product: CreateProduct { name, description, image_url, price, tags } })
        };
        self.catalog(currency).into_iter().map(|entry| entry.and_then(published)).collect()
    }

    /// The products of a list, with all variants merged. `currency` applies to prices without one.
    pub fn catalog(&self, currency: Option<&str>) -> Vec<Entry<CatalogProduct>> {
        let mut grouped = self.grouped_rows();
        grouped.sort_by_key(|entry| entry.position);
        let mut records = self.records();
        let with_own_row = |entry: Entry<ProductRows>| {
            let own = records.find(|record| record.position == entry.position).expect("the same text was read before");
            entry.and_then(|rows| product(&own.result?, &rows, currency))
        };
        grouped.into_iter().map(with_own_row).collect()
    }

    /// Whether prices may have a currency of their own.
    pub fn names_currencies(&self) -> bool {
        self.has_column(CURRENCY)
    }

    /// Merges variants into their products, wherever they are in the list: it may have been sorted.
    fn grouped_rows(&self) -> Vec<Entry<ProductRows>> {
        let (mut all, mut variants) = (Vec::new(), Vec::new());
        let mut indexes: HashMap<String, usize> = HashMap::new();
        for entry in self.records() {
            let parent = entry.result.as_ref().ok().and_then(|record| parent_key(record, &indexes));
            if let Some(parent) = parent {
                variants.push((parent, entry.and_then(|record| Ok(ProductRows::new(&record)))));
                continue;
            }
            all.push(entry.and_then(|record| {
                record.get(NAME).ok_or_else(no_name)?;
                for (prefix, names) in [("handle:", HANDLE), ("id:", ID), ("sku:", SKU)] {
                    if let Some(value) = record.get(names) {
                        indexes.entry(format!("{prefix}{value}")).or_insert(all.len());
                    }
                }
                Ok(ProductRows::new(&record))
            }));
        }
        for (parent, Entry { location, position, result }) in variants {
            let index = indexes.get(&parent).or_else(|| indexes.get(&parent.replacen("sku:", "id:", 1)));
            match (index.map(|index| &mut all[*index].result), result) {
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

fn product(record: &Record, rows: &ProductRows, currency: Option<&str>) -> Result<CatalogProduct, InputError> {
    if let Some(own) = record.json.as_ref().filter(|json| json["price"].is_object()) {
        return own_export::product(own.clone());
    }
    let mut notes = Vec::new();
    let price = price(rows, &currency_of(record, currency)?, &mut notes)?;
    let is_public = |value: &&str| is_yes(value) || is_one_of(value, PUBLIC);
    let hidden =
        [STATUS, PUBLISHED, VISIBILITY].into_iter().flat_map(|names| record.all(names)).find(|it| !is_public(it));
    if let Some(value) = hidden {
        let text: String = value.chars().take(60).collect();
        notes.push(invalid!("input-note-draft", "it is imported as a draft, because its status is `{text}`", text));
    }
    let safety_information = record.get(SAFETY_INFORMATION).map(texts::without_formula_guard).transpose()?;
    let product = NewProduct {
        name: texts::name(record)?,
        description: texts::description(record, &mut notes)?,
        image_url: texts::image_url(&rows.images, &mut notes),
        price,
        tags: texts::tags(record, &mut notes)?,
        pictures: Vec::new(),
        safety_information: safety_information.map(|text| text.replace("\r\n", "\n")),
        // Anything but a clear "no" keeps the product hidden.
        draft: hidden.is_some() || record.get(DRAFT).is_some_and(|value| !is_no(value)),
    };
    let id = record.get(ID).filter(|id| id.starts_with("prd_")).map(str::to_owned);
    Ok(CatalogProduct { id, has_status: record.get(DRAFT).is_some(), product, notes })
}

fn currency_of(record: &Record, default: Option<&str>) -> Result<String, InputError> {
    if let Some(own) = record.get(CURRENCY) {
        return Ok(own.to_uppercase());
    }
    let currency = default.ok_or_else(|| invalid!("input-product-currency", "there is no currency"))?.to_uppercase();
    let is_other = |value: &&str| *value != currency && CURRENCY_CODES.split(' ').any(|code| code == *value);
    match record.unknown_cells(PRODUCT_COLUMNS).map(|(_, value)| value).find(is_other) {
        Some(text) => Err(invalid!(
            "input-product-other-currency",
            "`{text}` may be its currency, but its column is not known; assign or ignore that column",
            text
        )),
        None => Ok(currency),
    }
}

fn price(rows: &ProductRows, currency: &str, notes: &mut Vec<InputError>) -> Result<Money, InputError> {
    let one = rows.prices.first().ok_or_else(|| invalid!("input-product-price", "there is no price"))?;
    let price = parse_amount(one, currency)?;
    for other in &rows.prices[1..] {
        if parse_amount(other, currency)? != price {
            return Err(invalid!(
                "input-product-prices",
                "its variants cost {one} and {other}, but products have a single price here",
                one,
                other
            ));
        }
    }
    if let count @ 2.. = rows.prices.len() {
        notes.push(invalid!(
            "input-note-variants",
            "its {count} variants become one product; a drop has the sizes",
            count
        ));
    }
    if let Some(text) = &rows.sale_price {
        notes.push(invalid!(
            "input-note-sale",
            "its regular price is imported, not its sale price of {text}; for that, assign the column to `price`",
            text
        ));
    }
    Ok(price)
}

#[cfg(test)]
mod tests;
