//! What the rows of a product say together: its own, and those of its variants and images. The rows themselves are not
//! kept, since they take many times the memory of their text.

use serde_json::Value;

use super::super::Record;
use super::super::json::scalar;
use super::super::words::{is_no, is_one_of, number};
use super::columns::{
    IMAGE, NAME, ON_SALE, OPTION, PARENT, PRICE, PUBLISHED, ROW_TYPE, SALE_PRICE, SKU, SURCHARGE, VISIBILITY,
};
use super::images::IMAGES_MAX;
use super::texts;

/// What Shopify calls the only variant of a product.
const NO_VARIANT: &str = "Default Title";
/// The most options of a variant. No shop has more.
pub(super) const OPTIONS_MAX: usize = 6;

#[derive(Default)]
pub(super) struct ProductRows {
    pub variants: Vec<VariantRow>,
    pub sale_price: Option<String>,
    /// The main image cell of each row.
    pub images: Vec<String>,
    /// Other cells with images, which come after those.
    pub more_images: Vec<String>,
}

#[derive(Default)]
pub(super) struct VariantRow {
    /// Its options, as in `Black / M`. Empty without any.
    pub name: String,
    /// The name or the SKU of its row.
    pub label: Option<String>,
    pub price: Option<String>,
    pub surcharge: Option<String>,
    pub is_hidden: bool,
}

impl ProductRows {
    pub fn of_product(record: &Record) -> Self {
        let mut rows = Self::without_variants(record);
        if let Some(json) = &record.json {
            // Shopify has `variants`, and `options` without prices. Big Cartel has `options`.
            let listed = json["variants"].as_array().or(json["options"].as_array());
            rows.variants.extend(listed.into_iter().flatten().filter_map(json_variant));
            let url = |image: &Value| ["secure_url", "url", "src"].iter().find_map(|name| scalar(&image[*name]));
            rows.images.extend(json["images"].as_array().into_iter().flatten().filter_map(url));
        }
        // In Shopify and Squarespace, the row of a product is also that of its first variant.
        let lists_choices = record.has(ROW_TYPE) || texts::is_woocommerce(record) || record.has(PARENT);
        if rows.variants.is_empty() && !lists_choices {
            rows.variants.extend(variant(record).map(|row| VariantRow { label: owned(record, SKU), ..row }));
        }
        rows
    }

    pub fn of_variant(record: &Record) -> Self {
        // Elsewhere these columns are about the product, also if they are repeated.
        let has_own_status = record.has(ROW_TYPE) || record.has(PARENT);
        let is_hidden = has_own_status && record.all(VISIBILITY).chain(record.all(PUBLISHED)).any(is_no);
        let is_image = record.get(ROW_TYPE).is_some_and(|kind| is_one_of(kind, &["media"]));
        let row = variant(record).filter(|_| !is_image).map(|row| VariantRow { is_hidden, ..row });
        ProductRows { variants: Vec::from_iter(row), ..Self::without_variants(record) }
    }

    fn without_variants(record: &Record) -> Self {
        let main = record.get(IMAGE);
        // Squarespace has a sale price for everything, mostly 0.00.
        let applies = |price: &String| number(price) != Some(0.0) && !record.get(ON_SALE).is_some_and(is_no);
        ProductRows {
            variants: Vec::new(),
            sale_price: owned(record, SALE_PRICE).filter(applies),
            images: Vec::from_iter(main.map(str::to_owned)),
            more_images: record
                .all(IMAGE)
                .filter(|cell| Some(*cell) != main)
                .take(IMAGES_MAX)
                .map(str::to_owned)
                .collect(),
        }
    }

    pub fn add(&mut self, other: ProductRows) {
        self.variants.extend(other.variants);
        self.sale_price = self.sale_price.take().or(other.sale_price);
        self.images.extend(other.images);
        self.more_images.extend(other.more_images);
    }
}

fn owned(record: &Record, names: &[&str]) -> Option<String> {
    record.get(names).map(str::to_owned)
}

/// None for a row that only has an image.
fn variant(record: &Record) -> Option<VariantRow> {
    let options = record
        .all(OPTION)
        .filter(|option| *option != NO_VARIANT)
        .take(OPTIONS_MAX)
        .map(|option| choice(record, option));
    let row = VariantRow {
        name: options.collect::<Vec<_>>().join(" / "),
        label: record.get(NAME).filter(|_| record.has(PARENT)).or(record.get(SKU)).map(|it| texts::line(record, it)),
        price: owned(record, PRICE),
        surcharge: owned(record, SURCHARGE),
        is_hidden: false,
    };
    (!row.name.is_empty() || row.price.is_some() || row.surcharge.is_some()).then_some(row)
}

/// The value of an option. Wix writes a colour before its name, as in `#000000:Black`, and WooCommerce a comma as `\,`.
pub(super) fn choice(record: &Record, text: &str) -> String {
    let is_colour =
        |(code, _): &(&str, &str)| record.has(ROW_TYPE) && (code.starts_with('#') || code.starts_with("rgb"));
    let text = text.split_once(':').filter(is_colour).map_or(text, |(_, name)| name);
    texts::line(record, &text.replace(r"\,", ","))
}

fn json_variant(json: &Value) -> Option<VariantRow> {
    let name = json.as_str().or(json["name"].as_str()).or(json["title"].as_str())?;
    let name = if name == NO_VARIANT { String::new() } else { crate::input::single_line(name) };
    let price = json.get("price").filter(|price| !price.is_null());
    // A price in an unknown form is reported when it is parsed.
    let price = price.map(|price| scalar(price).unwrap_or_else(|| price.to_string()));
    Some(VariantRow { name, price, ..VariantRow::default() })
}
