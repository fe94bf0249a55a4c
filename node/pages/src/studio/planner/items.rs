//! The table of a drop with many items: a row for each product or variant, as it was typed.
//!
//! Unlike the other lists it shows all rows, because prices are compared and filled in down a column.

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::items::ITEMS_MAX;
use livedrop_proto::rest::models::Product;
use livedrop_texts::t;

use crate::render::format::plain_amount;
use crate::studio::field_errors::FieldErrors;
use crate::studio::products;
use crate::views::product_image::ProductImage;

/// The key of errors of the table as a whole.
pub const TABLE: &str = "items";
/// Longer image URLs are not shown, since the form carries them.
const IMAGE_URL_MAX: usize = 250;

/// Where the product of a row comes from.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Origin {
    /// The form leaves it as it is.
    #[default]
    Catalog,
    /// A draft without a price. It gets the name and price of its row.
    Draft,
    /// Such a draft that this form has created, and deletes with its row.
    Photo,
}

impl Origin {
    const NAMES: [(Origin, &str); 3] = [(Origin::Catalog, ""), (Origin::Draft, "draft"), (Origin::Photo, "photo")];
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Cell {
    Name,
    Variant,
    Price,
    Units,
    Early,
    Limit,
}

impl Cell {
    const ALL: [Cell; 6] = [Cell::Name, Cell::Variant, Cell::Price, Cell::Units, Cell::Early, Cell::Limit];

    /// The name of its column, the id of its label, and an attribute of its input.
    fn spec(self) -> (&'static str, &'static str, (&'static str, &'static str)) {
        match self {
            Cell::Name => ("name", "catalog-name", ("maxlength", "200")),
            Cell::Variant => ("variant", "stock-variant", ("maxlength", "64")),
            Cell::Price => ("price", "catalog-price", ("inputmode", "decimal")),
            Cell::Units => ("units", "planner-quantity", ("inputmode", "numeric")),
            Cell::Early => ("early", "planner-early-part", ("inputmode", "numeric")),
            Cell::Limit => ("limit", "items-limit", ("inputmode", "numeric")),
        }
    }

    /// The name of its field in a row.
    pub fn field(self, row: usize) -> String {
        format!("item_{}{row}", self.spec().0)
    }
}

/// The name and the limit of a product are those of its first row.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct ItemRow {
    /// Empty if its photo was not stored.
    pub product: String,
    pub origin: Origin,
    /// The one of `pictures` that it shows instead of the first.
    pub picture: String,
    pub pictures: Vec<String>,
    /// The URL of its thumbnail if it has no pictures.
    image: String,
    /// Empty until it is in a drop.
    pub sku: String,
    cells: [String; Cell::ALL.len()],
}

impl ItemRow {
    /// A row for the product itself, without a quantity.
    pub fn of(product: &Product) -> Self {
        let is_unfinished = products::is_unfinished(product);
        let image = Some(ProductImage::of(product).url(160));
        let row = ItemRow {
            product: product.id.clone(),
            origin: if is_unfinished { Origin::Draft } else { Origin::Catalog },
            pictures: product.pictures.clone(),
            image: image.filter(|url| product.pictures.is_empty() && url.len() <= IMAGE_URL_MAX).unwrap_or_default(),
            ..ItemRow::default()
        };
        let price = if is_unfinished { String::new() } else { plain_amount(&product.price) };
        row.with(Cell::Name, &product.name).with(Cell::Price, price)
    }

    /// A row for each variant of the product, or else one for itself.
    pub fn all_of(product: &Product) -> Vec<Self> {
        let row = ItemRow::of(product);
        if product.variants.is_empty() {
            return vec![row];
        }
        let variants = product.variants.iter().map(|variant| {
            let price = plain_amount(variant.price.as_ref().unwrap_or(&product.price));
            row.clone().with(Cell::Variant, &variant.name).with(Cell::Price, price)
        });
        variants.collect()
    }

    /// A one-off piece that has yet to be named.
    pub fn piece(product: String, pictures: Vec<String>) -> Self {
        ItemRow { product, origin: Origin::Photo, pictures, ..ItemRow::default() }.with(Cell::Units, 1)
    }

    pub fn get(&self, cell: Cell) -> &str {
        self.cells[cell as usize].trim()
    }

    pub fn with(mut self, cell: Cell, value: impl ToString) -> Self {
        self.cells[cell as usize] = value.to_string();
        self
    }

    pub fn image_url(&self, width: u32) -> String {
        match Some(&self.picture).filter(|id| !id.is_empty()).or(self.pictures.first()) {
            Some(id) => format!("/pictures/{id}/{width}"),
            None if self.image.is_empty() => crate::serving::assets::url("no-photo.svg").to_owned(),
            None => self.image.clone(),
        }
    }

    /// What is not typed, for one hidden field. `items.js` reads and writes it too.
    fn carried(&self) -> String {
        let origin = Origin::NAMES.into_iter().find(|(origin, _)| *origin == self.origin).map_or("", |(_, name)| name);
        let pictures = self.pictures.join(",");
        [self.product.as_str(), origin, &self.picture, &pictures, &self.image, &self.sku].join("\t")
    }

    fn take_over(&mut self, carried: &str) {
        let mut parts = carried.splitn(6, '\t').map(str::to_owned);
        let [product, origin, picture, pictures, image, sku] =
            std::array::from_fn(|_| parts.next().unwrap_or_default());
        let origin = Origin::NAMES.into_iter().find(|(_, name)| *name == origin).map(|(origin, _)| origin);
        self.pictures = pictures.split(',').filter(|id| !id.is_empty()).map(str::to_owned).collect();
        self.origin = origin.unwrap_or_default();
        (self.product, self.picture, self.image, self.sku) = (product, picture, image, sku);
    }
}

/// The rows of a submitted table.
pub fn receive(fields: &[(String, String)]) -> Vec<ItemRow> {
    let mut rows = BTreeMap::<usize, ItemRow>::new();
    for (name, value) in fields {
        let Some(rest) = name.strip_prefix("item") else { continue };
        let column = rest.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let Ok(index) = rest[column.len()..].parse() else { continue };
        if column.is_empty() {
            rows.entry(index).or_default().take_over(value);
        } else if let Some(cell) = Cell::ALL.into_iter().find(|cell| column.strip_prefix('_') == Some(cell.spec().0)) {
            rows.entry(index).or_default().cells[cell as usize] = value.replace(['\t', '\r', '\n'], " ");
        }
    }
    rows.into_values().collect()
}

#[derive(Template)]
#[template(path = "studio/planner/items.html")]
pub struct ItemsView {
    /// The last one is blank: the model for the rows that `items.js` adds.
    rows: Vec<RowView>,
    rows_max: usize,
    currency: String,
    has_bucket: bool,
    error: Option<String>,
}

impl HtmlSafe for ItemsView {}

struct RowView {
    /// Its index and its position. Both are empty in the model.
    index: String,
    number: String,
    carried: String,
    product: String,
    image: String,
    /// Whether its product has an earlier row.
    is_further: bool,
    has_variant: bool,
    cells: Vec<CellView>,
    error: String,
}

struct CellView {
    column: &'static str,
    label: &'static str,
    attribute: (&'static str, &'static str),
    value: String,
    is_fixed: bool,
    is_invalid: bool,
}

impl ItemsView {
    pub fn new(rows: &[ItemRow], errors: &FieldErrors, currency: &str, has_bucket: bool) -> Self {
        let mut counts = BTreeMap::<&str, usize>::new();
        for row in rows.iter().filter(|row| !row.product.is_empty()) {
            *counts.entry(&row.product).or_default() += 1;
        }
        let (model, mut seen) = (ItemRow::piece(String::new(), Vec::new()), BTreeSet::new());
        let indexed = rows.iter().enumerate().map(|(index, row)| (Some(index), row)).chain([(None, &model)]);
        let views = indexed.map(|(index, row)| {
            let error_of = |cell: Cell| index.and_then(|index| errors.of(&cell.field(index)));
            let cell = |cell: Cell| {
                let (column, label, attribute) = cell.spec();
                CellView {
                    column,
                    label: t(label),
                    attribute,
                    value: row.cells[cell as usize].clone(),
                    is_fixed: cell == Cell::Name && row.origin == Origin::Catalog,
                    is_invalid: error_of(cell).is_some(),
                }
            };
            let has_siblings = counts.get(row.product.as_str()).is_some_and(|count| *count > 1);
            RowView {
                index: index.map(|index| index.to_string()).unwrap_or_default(),
                number: index.map(|index| (index + 1).to_string()).unwrap_or_default(),
                carried: row.carried(),
                product: row.product.clone(),
                image: row.image_url(160),
                is_further: has_siblings && !seen.insert(row.product.clone()),
                has_variant: has_siblings || !row.get(Cell::Variant).is_empty() || error_of(Cell::Variant).is_some(),
                cells: Cell::ALL.map(cell).into(),
                error: Cell::ALL.into_iter().filter_map(error_of).collect::<Vec<_>>().join(" "),
            }
        });
        ItemsView {
            rows: views.collect(),
            rows_max: ITEMS_MAX,
            currency: currency.to_owned(),
            has_bucket,
            error: errors.of(TABLE).map(str::to_owned),
        }
    }
}
