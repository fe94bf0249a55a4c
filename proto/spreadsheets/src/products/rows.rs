//! What the rows of a product say together: its own, and those of its variants and images. The rows themselves are not
//! kept, since they take many times the memory of their text.

use serde_json::Value;

use super::super::json::scalar;
use super::super::words::{is_no, is_one_of, number};
use super::super::{InputError, Record};
use super::columns::{
    HANDLE, IMAGE, NAME, ON_SALE, OPTION, PARENT, PRICE, PUBLISHED, ROW_TYPE, SALE_PRICE, SKU, SURCHARGE,
    VARIANT_IMAGE, VARIATION, VISIBILITY,
};
use super::images::IMAGES_MAX;
use super::options::{self, Choice};
use super::{quantities, skus, texts};

/// What Square has in place of a price that is typed at each sale.
const VARIABLE_PRICE: &[&str] = &["variable", "variabel"];

#[derive(Default)]
pub(super) struct ProductRows {
    pub variants: Vec<VariantRow>,
    pub sale_price: Option<String>,
    /// The main image cell of each row.
    pub images: Vec<String>,
    /// Other cells with images, which come after those.
    pub more_images: Vec<String>,
    /// The first error value or unclear count in its rows. It stops the whole product, which would otherwise lack a variant.
    pub error_value: Option<InputError>,
}

#[derive(Default)]
pub(super) struct VariantRow {
    pub choices: Vec<Choice>,
    /// Whether it leaves out the name of its product.
    pub continues: bool,
    /// The variants that it stands for, as in `Black / M`, once all rows are known. Without options the name is empty.
    pub names: Vec<String>,
    /// The name or the SKU of its row.
    pub label: Option<String>,
    pub sku: Option<String>,
    pub price: Option<String>,
    pub surcharge: Option<String>,
    /// The cell with its own image.
    pub image: Option<String>,
    pub quantity: Option<String>,
    pub is_hidden: bool,
    /// Whether it is marked as sold or unavailable.
    pub is_gone: bool,
}

impl VariantRow {
    pub fn is_named(&self) -> bool {
        self.names.iter().any(|name| !name.is_empty())
    }
}

impl ProductRows {
    pub fn of_product(record: &Record) -> Self {
        let mut rows = Self::without_variants(record);
        if let Some(json) = &record.json {
            // Shopify has `variants`, and `options` without prices. Big Cartel has `options`.
            let listed = json["variants"].as_array().or(json["options"].as_array());
            rows.variants
                .extend(listed.into_iter().flatten().filter_map(|variant| json_variant(record, variant, json)));
            rows.images.extend(json["images"].as_array().into_iter().flatten().filter_map(json_image));
        }
        if rows.variants.is_empty()
            && !options::lists_choices(record)
            && let Some(row) = variant(record)
        {
            rows.variants = vec![VariantRow { label: owned(record, SKU), ..row }];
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
            error_value: record.error_value().or_else(|| quantities::sold_piece_question(record)),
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

    /// Whether the whole product is marked as sold or unavailable. `record` is its own row.
    pub fn is_gone(&self, record: &Record) -> bool {
        if self.variants.is_empty() || record.json.is_some() && !is_grouped_by_name(record) {
            return quantities::is_gone(record);
        }
        self.variants.iter().all(|row| row.is_gone)
    }

    pub fn add(&mut self, other: ProductRows) {
        self.variants.extend(other.variants);
        self.sale_price = self.sale_price.take().or(other.sale_price);
        self.error_value = self.error_value.take().or(other.error_value);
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
        choices: options::of_row(record),
        continues: record.get(NAME).is_none(),
        names: Vec::new(),
        label: record.get(NAME).filter(|_| record.has(PARENT)).or(record.get(SKU)).map(|it| texts::line(record, it)),
        sku: skus::of_row(record),
        price: price(record).map(str::to_owned),
        surcharge: owned(record, SURCHARGE),
        image: owned(record, VARIANT_IMAGE).or_else(|| owned(record, IMAGE).filter(|_| is_image_own)),
        quantity: quantities::of_row(record),
        is_hidden: false,
        is_gone: quantities::is_gone(record),
    };
    (!row.choices.is_empty() || row.price.is_some() || row.surcharge.is_some()).then_some(row)
}

/// Whether the rows of a product have nothing in common but its name, as in Square.
pub(super) fn is_grouped_by_name(record: &Record) -> bool {
    (record.has(VARIATION) || record.has(OPTION) && !options::lists_choices(record))
        && !record.has(HANDLE)
        && !record.has(PARENT)
}

/// Empty if the row has no options.
pub(super) fn variant_name(record: &Record) -> String {
    options::joined(&options::of_row(record))
}

fn json_image(image: &Value) -> Option<String> {
    ["secure_url", "url", "src"].iter().find_map(|name| scalar(&image[*name]))
}

fn json_variant(record: &Record, json: &Value, product: &Value) -> Option<VariantRow> {
    let name = json.as_str().or(json["name"].as_str()).or(json["title"].as_str())?;
    let price = json.get("price").filter(|price| !price.is_null());
    // A price in an unknown form is reported when it is parsed.
    let price = price.map(|price| scalar(price).unwrap_or_else(|| price.to_string()));
    // Shopify's shop has the image in the variant, and its admin API the id of one of the product's.
    let image = json_image(&json["featured_image"]).or_else(|| {
        let id = json.get("image_id").filter(|id| !id.is_null())?;
        json_image(product["images"].as_array()?.iter().find(|image| image["id"] == *id)?)
    });
    let quantity = scalar(&json["inventory_quantity"]).or_else(|| scalar(&json["quantity"]));
    let sku = scalar(&json["sku"]).map(|sku| sku.trim().to_owned()).filter(|sku| !sku.is_empty());
    Some(VariantRow { choices: options::of_name(record, name), sku, quantity, price, image, ..VariantRow::default() })
}
