//! The table of a drop's items: a row for each product or variant, as it was typed.
//!
//! Unlike the other lists it shows all rows, because prices are compared and filled in down a column.

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::input::is_displayable;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::items::{ITEMS_MAX, ItemDetails, TaxClass};
use livedrop_proto::rest::models::{Drop, Product};
use livedrop_translations::{Language, t};

use super::descriptions;
use super::field::Field;
use super::form::PlanForm;
use super::shelf::RowShelf;
use super::tax::{self, ClassChoice};
use crate::render::format::plain_amount;
use crate::studio::added_units::Supply;
use crate::studio::field_errors::FieldErrors;
use crate::studio::products;
use crate::views::product_image::ProductImage;

/// The field that a form with the table has, and the key of errors of the table as a whole.
pub const TABLE: &str = "items";
/// The radio buttons that choose the cover. Their values are the indices of the rows, or `none`.
pub const COVER: &str = "cover_row";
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
    Description,
    Price,
    Units,
    /// The part of the units that early access has, in an edit.
    Early,
    /// An amount in place of the drop's rate, or the word for a download or for an item that is only picked up.
    Shipping,
    /// The name of its tax class. Empty if both it and its product have the standard one.
    Tax,
    Limit,
}

impl Cell {
    pub const ALL: [Cell; 9] = [
        Cell::Name,
        Cell::Variant,
        Cell::Description,
        Cell::Price,
        Cell::Units,
        Cell::Early,
        Cell::Shipping,
        Cell::Tax,
        Cell::Limit,
    ];

    /// The columns that appear together with that of the cover, once one of them has a value or they are asked for.
    const OPTIONAL: [Cell; 2] = [Cell::Shipping, Cell::Limit];

    /// The name of its column, the id of its label, and an attribute of its input.
    fn spec(self) -> (&'static str, &'static str, (&'static str, &'static str)) {
        match self {
            Cell::Name => ("name", "catalog-name", ("data-most", "200")),
            Cell::Variant => ("variant", "stock-variant", ("data-most", "64")),
            Cell::Description => ("description", "items-description", ("data-most", "20000")),
            Cell::Price => ("price", "catalog-price", ("inputmode", "decimal")),
            Cell::Units => ("units", "planner-quantity", ("inputmode", "numeric")),
            Cell::Early => ("early", "planner-early-part", ("inputmode", "numeric")),
            Cell::Shipping => ("shipping", "items-shipping", ("list", "no-shipping")),
            Cell::Tax => ("tax", "items-tax", ("autocomplete", "off")),
            Cell::Limit => ("limit", "items-limit", ("inputmode", "numeric")),
        }
    }

    /// The name of its field in a row.
    pub fn field(self, row: usize) -> String {
        format!("item_{}{row}", self.spec().0)
    }
}

/// The name, the description and the limit of a product are those of its first row.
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
    /// The digest of the description that its product had.
    pub described: String,
    /// Whether the description is in its cell. An earlier form has none, and a long one leaves some out.
    pub has_description: bool,
    pub is_cover: bool,
    pub shelf: RowShelf,
    /// The price that was filled in. Another one corrects that of its product.
    pub first_price: String,
    cells: [String; Cell::ALL.len()],
}

impl ItemRow {
    /// A row for the product itself, without a quantity.
    pub fn of(product: &Product) -> Self {
        let is_unfinished = products::is_unfinished(product);
        let image = Some(ProductImage::of(product).url(160));
        let mut row = ItemRow {
            product: product.id.clone(),
            origin: if is_unfinished { Origin::Draft } else { Origin::Catalog },
            pictures: product.pictures.clone(),
            image: image.filter(|url| product.pictures.is_empty() && url.len() <= IMAGE_URL_MAX).unwrap_or_default(),
            described: descriptions::digest(&product.description),
            has_description: true,
            ..ItemRow::default()
        };
        if !product.tax_class.is_standard() {
            row.set(Cell::Tax, product.tax_class.as_str());
        }
        row.set(Cell::Shipping, shipping_text(product.download, product.no_shipping, product.postage.as_ref()));
        let price = if is_unfinished { String::new() } else { plain_amount(&product.price) };
        row.with(Cell::Name, &product.name).with(Cell::Description, &product.description).with(Cell::Price, price)
    }

    /// A row for each variant of the product, or else one for itself.
    pub fn all_of(product: &Product) -> Vec<Self> {
        let row = ItemRow::of(product);
        let variants = product.variants.iter().map(|variant| {
            let price = plain_amount(variant.price.as_ref().unwrap_or(&product.price));
            let mut own = row.clone().with(Cell::Variant, &variant.name).with(Cell::Price, price);
            let is_of_other = |url: &String| product.variants.iter().any(|other| other.image_url.as_ref() == Some(url));
            if variant.image_url.is_some() || is_of_other(&own.image) {
                own.show_link(variant.image_url.as_deref());
            }
            own
        });
        let mut rows: Vec<ItemRow> = variants.collect();

        // The shelf also has the sizes that were only typed into a drop.
        if let Some(shelf) = &product.shelf {
            for count in &shelf.counts {
                let name = count.variant.as_deref().unwrap_or_default();
                let is_worth_showing = count.on_shelf + count.available > 0 || shelf.one_off && count.made > 0;
                if is_worth_showing && product.variants.iter().all(|variant| variant.name != name) {
                    rows.push(row.clone().with(Cell::Variant, name));
                }
            }
        }
        if rows.is_empty() {
            rows.push(row);
        }
        rows
    }

    /// Shows the image of its variant, or none, in place of that of its product.
    pub fn show_link(&mut self, url: Option<&str>) {
        if let Some(url) = url.filter(|url| url.len() <= IMAGE_URL_MAX && is_displayable(url)) {
            url.clone_into(&mut self.image);
            self.pictures.clear();
        } else if !self.image.starts_with('/') {
            self.image.clear();
        }
    }

    /// A one-off piece that has yet to be named.
    pub fn piece(product: String, pictures: Vec<String>) -> Self {
        ItemRow { product, origin: Origin::Photo, pictures, ..ItemRow::default() }.with(Cell::Units, 1)
    }

    pub fn get(&self, cell: Cell) -> &str {
        self.cells[cell as usize].trim()
    }

    pub fn set(&mut self, cell: Cell, value: impl ToString) {
        self.cells[cell as usize] = value.to_string();
    }

    pub fn with(mut self, cell: Cell, value: impl ToString) -> Self {
        self.set(cell, value);
        self
    }

    /// A row for another variant of its product, which has yet to be named.
    pub fn sibling(&self) -> Self {
        let row = ItemRow { sku: String::new(), is_cover: false, shelf: RowShelf::default(), ..self.clone() };
        row.with(Cell::Variant, "").with(Cell::Early, "")
    }

    /// Whether both give the drop the same item. The description and the cover are no part of that.
    pub fn sells_same(&self, other: &ItemRow) -> bool {
        let has_same_cell = |cell: Cell| match cell {
            Cell::Description => true,
            Cell::Tax => self.tax_class().unwrap_or_default() == other.tax_class().unwrap_or_default(),
            _ => self.get(cell) == other.get(cell),
        };
        let is_same = self.product == other.product && self.sku == other.sku && self.picture == other.picture;
        is_same && Cell::ALL.into_iter().all(has_same_cell)
    }

    /// `Tee · M`
    pub fn full_name(&self) -> String {
        match self.get(Cell::Variant) {
            "" => self.get(Cell::Name).to_owned(),
            variant => format!("{} · {variant}", self.get(Cell::Name)),
        }
    }

    pub fn tax_class(&self) -> Option<TaxClass> {
        TaxClass::named(self.get(Cell::Tax))
    }

    pub fn image_url(&self, width: u32) -> String {
        match Some(&self.picture).filter(|id| !id.is_empty()).or(self.pictures.first()) {
            Some(id) => format!("/pictures/{id}/{width}"),
            None if self.image.is_empty() => crate::serving::assets::url("no-photo.svg").to_owned(),
            None => self.image.clone(),
        }
    }

    /// What is not typed, for one hidden field. `items.js` reads and writes it too.
    pub fn carried(&self) -> String {
        let origin = Origin::NAMES.into_iter().find(|(origin, _)| *origin == self.origin).map_or("", |(_, name)| name);
        let pictures = self.pictures.join(",");
        let on_shelf = self.shelf.carried();
        [
            self.product.as_str(),
            origin,
            &self.picture,
            &pictures,
            &self.image,
            &self.sku,
            &self.described,
            &on_shelf,
            &self.first_price,
        ]
        .join("\t")
    }

    fn take_over(&mut self, carried: &str) {
        let mut parts = carried.splitn(9, '\t').map(str::to_owned);
        let [product, origin, picture, pictures, image, sku, described, on_shelf, first_price] =
            std::array::from_fn(|_| parts.next().unwrap_or_default());
        let origin = Origin::NAMES.into_iter().find(|(_, name)| *name == origin).map(|(origin, _)| origin);
        self.pictures = pictures.split(',').filter(|id| !id.is_empty()).map(str::to_owned).collect();
        self.origin = origin.unwrap_or_default();
        self.product = product;
        self.picture = picture;
        self.image = image;
        self.sku = sku;
        self.described = described;
        self.shelf.take_over(&on_shelf);
        self.first_price = first_price;
    }
}

/// What the cell for shipping shows for an item of a drop.
pub fn shipping_of(drop: &Drop, item: &ItemDetails) -> String {
    let is_download = item.download || (item.no_shipping && drop.pickup.is_none());
    shipping_text(is_download, item.no_shipping, item.postage.as_ref())
}

fn shipping_text(is_download: bool, no_shipping: bool, postage: Option<&Money>) -> String {
    if is_download {
        t("items-no-shipping").to_owned()
    } else if no_shipping {
        t("items-only-pickup").to_owned()
    } else {
        postage.map(plain_amount).unwrap_or_default()
    }
}

/// Whether the cell for shipping has the word for none.
pub fn means_no_shipping(typed: &str) -> bool {
    is_word(typed, "items-no-shipping")
}

pub fn means_only_pickup(typed: &str) -> bool {
    is_word(typed, "items-only-pickup")
}

/// The language can change while a form is open.
fn is_word(typed: &str, id: &'static str) -> bool {
    let is_in = |language: Language| language.within(|| t(id)).eq_ignore_ascii_case(typed);
    !typed.is_empty() && Language::ALL.into_iter().any(is_in)
}

/// Whether the seller has chosen that no row is the cover.
pub fn has_automatic_cover(fields: &[(String, String)]) -> bool {
    super::form::submitted(fields, COVER) == Some("none")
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
            let row = rows.entry(index).or_default();
            if cell == Cell::Description {
                row.set(cell, value.replace("\r\n", "\n"));
                row.has_description = true;
            } else {
                row.set(cell, value.replace(['\t', '\r', '\n'], " "));
            }
        }
    }
    let cover = super::form::submitted(fields, COVER).and_then(|index| index.parse::<usize>().ok());
    if let Some(row) = cover.and_then(|index| rows.get_mut(&index)) {
        row.is_cover = true;
    }
    let mut rows: Vec<ItemRow> = rows.into_values().collect();
    descriptions::share(&mut rows);
    rows
}

/// Whether the submitted table had its optional columns.
pub fn had_all_columns(fields: &[(String, String)]) -> bool {
    super::form::submitted(fields, &Cell::Limit.field(0)).is_some()
}

/// Adds a row for another variant of the last product, as `items.js` does in a browser with scripts.
pub fn add_variant(rows: &mut Vec<ItemRow>) {
    let last = rows.last().filter(|row| !row.product.is_empty() && rows.len() < ITEMS_MAX);
    let added = last.map(ItemRow::sibling);
    rows.extend(added);
}

#[derive(Template)]
#[template(path = "studio/planner/items.html")]
pub struct ItemsView {
    /// The last one is blank: the model for the rows that `items.js` adds.
    rows: Vec<RowView>,
    columns: Vec<ColumnView>,
    rows_max: usize,
    currency: String,
    has_bucket: bool,
    offers_cover: bool,
    has_all_columns: bool,
    /// Whether the box is ticked that keeps prices from the products. Absent if no price can reach one.
    pub this_drop_only: Option<bool>,
    error: Option<String>,
}

impl HtmlSafe for ItemsView {}

struct ColumnView {
    name: &'static str,
    label: &'static str,
}

struct RowView {
    /// Its index and its position. Both are empty in the model.
    index: String,
    number: String,
    carried: String,
    product: String,
    sku: String,
    image: String,
    /// Whether its product has an earlier row.
    is_further: bool,
    has_variant: bool,
    is_download: bool,
    is_cover: bool,
    cells: Vec<CellView>,
    supply: Supply,
    in_drop: u64,
    first_price: String,
    split: String,
    error: String,
}

struct CellView {
    column: &'static str,
    label: &'static str,
    attribute: (&'static str, &'static str),
    value: String,
    /// Empty for a cell that is typed in.
    choices: Vec<ClassChoice>,
    has_lines: bool,
    is_fixed: bool,
    is_invalid: bool,
}

impl ItemsView {
    pub fn new(form: &PlanForm, errors: &FieldErrors, currency: &str, has_bucket: bool) -> Self {
        let rows = &form.items;
        let mut counts = BTreeMap::<&str, usize>::new();
        for row in rows.iter().filter(|row| !row.product.is_empty()) {
            *counts.entry(&row.product).or_default() += 1;
        }
        let is_used = |cell: Cell| rows.iter().any(|row| !row.get(cell).is_empty());
        let has_cover = form.has(Field::Cover) || rows.iter().any(|row| row.is_cover);
        let has_all_columns = form.wants_all_columns || has_cover || Cell::OPTIONAL.into_iter().any(is_used);
        let is_shown = |cell: &Cell| match cell {
            Cell::Early => is_used(Cell::Early),
            Cell::Tax => form.shows_tax_classes(),
            _ => has_all_columns || !Cell::OPTIONAL.contains(cell),
        };
        let cells: Vec<Cell> = Cell::ALL.into_iter().filter(is_shown).collect();
        let names_standard = is_used(Cell::Tax);
        let undescribed = descriptions::left_out(rows);
        let model = ItemRow::piece(String::new(), Vec::new());
        let mut seen = BTreeSet::new();
        let indexed = rows.iter().enumerate().map(|(index, row)| (Some(index), row)).chain([(None, &model)]);
        let views = indexed.map(|(index, row)| {
            let error_of = |cell: Cell| match &row.shelf.change {
                Some(change) if cell == Cell::Units => Some(change.as_str()),
                _ => index.and_then(|index| errors.of(&cell.field(index))),
            };
            let has_siblings = counts.get(row.product.as_str()).is_some_and(|count| *count > 1);
            let is_further = has_siblings && !seen.insert(row.product.clone());
            let cell = |cell: Cell| {
                let (column, label, attribute) = cell.spec();
                let has_lines = cell == Cell::Description;
                let is_left_out = has_lines && undescribed.contains(row.product.as_str());
                let is_blank = is_left_out || has_lines && is_further;
                CellView {
                    column,
                    label: t(label),
                    attribute,
                    value: if is_blank { String::new() } else { row.cells[cell as usize].clone() },
                    choices: if cell == Cell::Tax {
                        tax::class_choices(row.get(cell), names_standard)
                    } else {
                        Vec::new()
                    },
                    has_lines,
                    is_fixed: is_left_out || cell == Cell::Name && row.origin == Origin::Catalog,
                    is_invalid: error_of(cell).is_some(),
                }
            };
            RowView {
                index: index.map(|index| index.to_string()).unwrap_or_default(),
                number: index.map(|index| (index + 1).to_string()).unwrap_or_default(),
                carried: row.carried(),
                product: row.product.clone(),
                sku: row.sku.clone(),
                image: row.image_url(160),
                is_further,
                has_variant: has_siblings || !row.get(Cell::Variant).is_empty() || error_of(Cell::Variant).is_some(),
                is_download: means_no_shipping(row.get(Cell::Shipping)),
                is_cover: row.is_cover,
                cells: cells.iter().copied().map(cell).collect(),
                supply: row.shelf.shown(),
                in_drop: row.shelf.in_drop,
                first_price: row.first_price.clone(),
                split: row.split(),
                error: Cell::ALL.into_iter().filter_map(error_of).collect::<Vec<_>>().join(" "),
            }
        });
        let column = |cell: &Cell| {
            let (name, label, _) = cell.spec();
            ColumnView { name, label: t(label) }
        };
        let has_priced_products = rows.iter().any(|row| !row.first_price.is_empty());
        ItemsView {
            rows: views.collect(),
            columns: cells.iter().map(column).collect(),
            rows_max: ITEMS_MAX,
            currency: currency.to_owned(),
            has_bucket,
            offers_cover: false,
            has_all_columns,
            this_drop_only: has_priced_products.then(|| form.has(Field::ThisDropOnly)),
            error: errors.of(TABLE).map(str::to_owned),
        }
    }

    fn has_cover(&self) -> bool {
        self.rows.iter().any(|row| row.is_cover)
    }

    /// Lets the seller choose the cover among the rows. Until they do, it is the item with `sku`, if there is one.
    pub fn with_cover(mut self, sku: &str) -> Self {
        self.offers_cover = true;
        if !sku.is_empty() && !self.has_cover() {
            for row in &mut self.rows {
                row.is_cover = row.sku == sku;
            }
        }
        self
    }
}
