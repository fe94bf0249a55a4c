//! What the rows of a product say together: its own, and those of its variants and images. The rows themselves are not
//! kept, since they take many times the memory of their text.

use serde_json::Value;

use super::super::Record;
use super::super::json::scalar;
use super::super::words::{is_no, is_one_of, number};
use super::columns::{
    HANDLE, IMAGE, NAME, ON_SALE, OPTION, PARENT, PRICE, PUBLISHED, ROW_TYPE, SALE_PRICE, SKU, SURCHARGE,
    VARIANT_IMAGE, VARIATION, VISIBILITY,
};
use super::images::IMAGES_MAX;
use super::texts;

/// What Shopify calls the only variant of a product.
const NO_VARIANT: &str = "Default Title";
/// What Square calls it.
pub(super) const REGULAR: &str = "Regular";
/// What Square has in place of a price that is typed at each sale.
const VARIABLE_PRICE: &[&str] = &["variable", "variabel"];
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
    /// The cell with its own image.
    pub image: Option<String>,
    pub is_hidden: bool,
}

impl ProductRows {
    pub fn of_product(record: &Record) -> Self {
        let mut rows = Self::without_variants(record);
        if let Some(json) = &record.json {
            // Shopify has `variants`, and `options` without prices. Big Cartel has `options`.
            let listed = json["variants"].as_array().or(json["options"].as_array());
            rows.variants.extend(listed.into_iter().flatten().filter_map(|variant| json_variant(variant, json)));
            rows.images.extend(json["images"].as_array().into_iter().flatten().filter_map(json_image));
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
                .chain(record.all(VARIANT_IMAGE))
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

/// The price in a row, if it has one.
pub(super) fn price(record: &Record) -> Option<&str> {
    record.get(PRICE).filter(|price| !is_one_of(price, VARIABLE_PRICE))
}

/// None for a row that only has an image.
fn variant(record: &Record) -> Option<VariantRow> {
    // Shopify lists the images of the product down the rows, whichever variants those have.
    let is_image_own = record.has(ROW_TYPE) || record.has(PARENT) || is_grouped_by_name(record);
    let row = VariantRow {
        name: variant_name(record),
        label: record.get(NAME).filter(|_| record.has(PARENT)).or(record.get(SKU)).map(|it| texts::line(record, it)),
        price: price(record).map(str::to_owned),
        surcharge: owned(record, SURCHARGE),
        image: owned(record, VARIANT_IMAGE).or_else(|| owned(record, IMAGE).filter(|_| is_image_own)),
        is_hidden: false,
    };
    (!row.name.is_empty() || row.price.is_some() || row.surcharge.is_some()).then_some(row)
}

/// Whether the rows of a product have nothing in common but its name, as in Square.
pub(super) fn is_grouped_by_name(record: &Record) -> bool {
    record.has(VARIATION) && !record.has(HANDLE) && !record.has(PARENT)
}

/// Empty if the row has no options.
pub(super) fn variant_name(record: &Record) -> String {
    let options = record.all(OPTION).filter(|option| *option != NO_VARIANT).take(OPTIONS_MAX);
    let options: Vec<String> = options.map(|option| choice(record, option)).collect();
    // Square names a variant after its options, unless the seller has named it.
    let own = record.get(VARIATION).filter(|name| *name != NO_VARIANT && *name != options.join(", "));
    match own {
        Some(name) if options.is_empty() || name != REGULAR => texts::line(record, name),
        _ => options.join(" / "),
    }
}

/// The value of an option. Wix writes a colour before its name, and WooCommerce a comma as `\,`.
pub(super) fn choice(record: &Record, text: &str) -> String {
    let colour = text.split_once(':').filter(|(code, name)| record.has(ROW_TYPE) && is_colour(code, name));
    texts::line(record, &colour.map_or(text, |(_, name)| name).replace(r"\,", ","))
}

/// Whether the parts around a colon are a colour of CSS and its name, as in `#000000:Black` and `black:Black`. Those of
/// `16:9` and `Gold: 14k` are not.
fn is_colour(code: &str, name: &str) -> bool {
    let is_keyword = !code.is_empty() && code.bytes().all(|byte| byte.is_ascii_lowercase()) && !name.starts_with(' ');
    let is_code = ["#", "rgb", "hsl"].iter().any(|begin| code.starts_with(begin));
    !name.is_empty()
        && (is_code || is_keyword || code.starts_with(char::is_alphabetic) && code.eq_ignore_ascii_case(name))
}

fn json_image(image: &Value) -> Option<String> {
    ["secure_url", "url", "src"].iter().find_map(|name| scalar(&image[*name]))
}

fn json_variant(json: &Value, product: &Value) -> Option<VariantRow> {
    let name = json.as_str().or(json["name"].as_str()).or(json["title"].as_str())?;
    let name = if name == NO_VARIANT { String::new() } else { crate::input::single_line(name) };
    let price = json.get("price").filter(|price| !price.is_null());
    // A price in an unknown form is reported when it is parsed.
    let price = price.map(|price| scalar(price).unwrap_or_else(|| price.to_string()));
    // Shopify's shop has the image in the variant, and its admin API the id of one of the product's.
    let image = json_image(&json["featured_image"]).or_else(|| {
        let id = json.get("image_id").filter(|id| !id.is_null())?;
        json_image(product["images"].as_array()?.iter().find(|image| image["id"] == *id)?)
    });
    Some(VariantRow { name, price, image, ..VariantRow::default() })
}
