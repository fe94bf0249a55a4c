//! Reads the table of items as the items of a request.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::input::parse_amount;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::items::NewDropItem;
use livedrop_translations::{t, text};

use super::check::Checker;
use super::field::Field;
use super::items::{Cell, ItemRow, Origin, TABLE, means_no_shipping, means_only_pickup};
use super::stock::Stock;

/// What a derived sku takes of a name and of a variant, in characters. That leaves room for a number within 64.
const SKU_MAX: usize = 58;
const SKU_VARIANT_MAX: usize = 30;

impl Checker<'_> {
    /// The items of the table. Those that get a new sku get none of `taken`.
    pub fn listing(&mut self, taken: &[&str]) -> Stock {
        let (form, mut stock) = (self.form, Stock::default());
        let is_edition = form.has(Field::Edition);
        // The first row of each product, and how many of its rows are on sale.
        let mut products = BTreeMap::<&str, (usize, usize)>::new();
        for (index, row) in form.items.iter().enumerate() {
            products.entry(&row.product).or_insert((index, 0)).1 += usize::from(is_edition || !is_left_out(row));
        }
        let mut skus = Skus::new(&form.items, taken, products.len() == 1 && taken.is_empty());
        let mut listed = BTreeSet::new();
        for (index, row) in form.items.iter().enumerate().filter(|(_, row)| is_edition || !is_left_out(row)) {
            if row.product.is_empty() {
                self.errors.add(&Cell::Name.field(index), t("items-error-no-photo"));
                continue;
            }
            let (first, count) = products[row.product.as_str()];
            let (name, variant) = (form.items[first].get(Cell::Name), row.get(Cell::Variant));
            if name.is_empty() && row.origin != Origin::Catalog {
                self.errors.add(&Cell::Name.field(first), t("catalog-error-name"));
            }
            if variant.is_empty() && count > 1 {
                self.errors.add(&Cell::Variant.field(index), t("items-error-variant"));
            } else if row.sku.is_empty() && is_list_of_sizes(variant) {
                self.errors.add(&Cell::Variant.field(index), t("items-error-several-sizes"));
            } else if !listed.insert((row.product.as_str(), variant)) {
                self.errors.add(&Cell::Variant.field(index), t("items-error-variant-twice"));
            }
            if row.get(Cell::Price).is_empty() {
                self.errors.add(&Cell::Price.field(index), t("items-error-price"));
            }
            let price =
                self.errors.parsed(&Cell::Price.field(index), parse_amount(row.get(Cell::Price), self.currency));
            let limit = Some(form.items[first].get(Cell::Limit)).filter(|typed| !typed.is_empty());
            let limit = limit.and_then(|typed| self.count(&Cell::Limit.field(first), typed, 0..=u64::from(u32::MAX)));
            let mut item = NewDropItem::builder()
                .sku(skus.of(row, name))
                .product_id(row.product.as_str())
                .maybe_price(price)
                .maybe_tax_class(row.tax_class())
                .maybe_variant(Some(variant).filter(|variant| !variant.is_empty()))
                .maybe_picture_id(Some(row.picture.as_str()).filter(|id| !id.is_empty()))
                .maybe_product_limit(limit.and_then(|limit| u32::try_from(limit).ok()))
                .build();
            item.corrects_price = self.corrects_price(row, &item);
            item.fresh = form.is_fresh(row) && !is_edition;
            item.renamed_from = row.shelf.is_renamed.then(|| row.shelf.variant.clone());
            self.set_shipping(&mut item, index);
            stock.rows.insert(item.sku.clone(), index);
            if row.is_cover {
                stock.cover = Some(item.sku.clone());
            }
            if is_edition {
                stock.main.push(item);
            } else {
                self.add_units(&mut stock, &item, index);
            }
        }
        let is_empty = !is_edition && form.items.iter().all(|row| row.get(Cell::Units) == "0");
        if is_empty || products.values().all(|(_, count)| *count == 0) {
            self.errors.add(TABLE, t("items-error-none"));
        }
        stock
    }

    /// As [`listing`](Self::listing), with the limits per product that belong to the automatic limit. A request needs them
    /// if it states that limit.
    pub fn listing_with_limits(&mut self) -> Stock {
        let mut stock = self.listing(&[]);
        let limited_to_one = self.form.products_limited_to_one();
        for item in &mut stock.main {
            if item.product_id.as_deref().is_some_and(|id| limited_to_one.contains(id)) {
                item.product_limit = Some(1);
            }
            item.product_limit.take_if(|limit| *limit == 0);
        }
        stock
    }

    /// Whether the price that was typed for a new item becomes that of its product.
    fn corrects_price(&self, row: &ItemRow, item: &NewDropItem) -> bool {
        // An edit says that once, for all of its items.
        let is_edit = self.form.has(Field::Version);
        if is_edit || row.origin != Origin::Catalog || self.form.has(Field::ThisDropOnly) {
            return false;
        }
        parse_amount(&row.first_price, self.currency).is_ok_and(|first| item.price != Some(first))
    }

    fn set_shipping(&mut self, item: &mut NewDropItem, index: usize) {
        let form = self.form;
        let typed = form.items[index].get(Cell::Shipping);
        if typed.is_empty() {
            return;
        }
        if means_no_shipping(typed) {
            item.download = !form.is(Field::Ships, "no") || form.has(Field::Pickup);
        } else if means_only_pickup(typed) {
            item.no_shipping = true;
            if !form.has(Field::Pickup) {
                self.errors.add(&Cell::Shipping.field(index), t("items-error-no-pickup"));
            }
        } else if !form.is(Field::Ships, "no") {
            item.postage = parse_amount(typed, self.currency).ok();
            if item.postage.is_none() {
                let reason = text("items-error-shipping").with("word", t("items-no-shipping"));
                self.errors.add(&Cell::Shipping.field(index), reason);
            }
        }
    }
}

/// Whether a variant is like `M, L` or `38, 40`. `Blue, large` and `1,5` each name one.
fn is_list_of_sizes(variant: &str) -> bool {
    let is_lettered = |part: &str| {
        let size = part.trim().to_ascii_uppercase();
        matches!(size.trim_start_matches(['2', '3', '4', '5', 'X']), "S" | "M" | "L")
    };
    let is_number = |part: &str| part.parse::<u16>().is_ok();
    variant.contains(',') && (variant.split(',').all(is_lettered) || variant.split(", ").all(is_number))
}

/// A product brings all its variants, of which those without a quantity are not sold. An item that a drop has had
/// stays with a quantity of 0, so that the next run has it again.
fn is_left_out(row: &ItemRow) -> bool {
    let is_skipped = row.get(Cell::Units) == "0" && row.sku.is_empty();
    let is_suggested = row.origin == Origin::Catalog && !row.get(Cell::Variant).is_empty() && row.sku.is_empty();
    let lacks_quantity = row.get(Cell::Units).is_empty() && !row.is_unlimited();
    row.get(Cell::Early).is_empty() && (is_skipped || lacks_quantity && is_suggested)
}

/// Gives new items the SKUs of their products, or else derives skus that people can read in exports. The same table always
/// gives the same ones.
struct Skus {
    /// The SKUs of products that no item has yet. They are also in `used`, so that none is derived for another item.
    reserved: BTreeSet<String>,
    used: BTreeSet<String>,
    /// The last number that each name was given.
    numbers: BTreeMap<String, usize>,
    has_one_product: bool,
}

impl Skus {
    fn new(rows: &[ItemRow], taken: &[&str], has_one_product: bool) -> Self {
        let mut used: BTreeSet<String> = rows.iter().map(|row| row.sku.clone()).collect();
        used.extend(taken.iter().map(|sku| (*sku).to_owned()));

        let of_products = rows.iter().filter_map(|row| row.shelf.product_sku.clone());
        let reserved = of_products.filter(|sku| used.insert(sku.clone())).collect();
        Skus { reserved, used, numbers: BTreeMap::new(), has_one_product }
    }

    fn of(&mut self, row: &ItemRow, name: &str) -> String {
        if !row.sku.is_empty() {
            return row.sku.clone();
        }
        if let Some(sku) = row.shelf.product_sku.as_ref().and_then(|sku| self.reserved.take(sku)) {
            return sku;
        }

        let cut = |text: &str, most: usize| text.chars().take(most).collect::<String>().trim().to_owned();
        let base = match row.get(Cell::Variant) {
            "" if self.has_one_product => DEFAULT_SKU.to_owned(),
            "" => cut(name, SKU_MAX),
            variant if self.has_one_product => cut(variant, SKU_MAX),
            variant => {
                let ending = format!(" / {}", cut(variant, SKU_VARIANT_MAX));
                cut(name, SKU_MAX - ending.chars().count()) + &ending
            }
        };
        let (mut sku, number) = (base.clone(), self.numbers.entry(base.clone()).or_insert(1));
        while !self.used.insert(sku.clone()) {
            *number += 1;
            sku = format!("{base} {number}");
        }
        sku
    }
}

/// The cell that a field of an item in a request comes from.
pub fn cell_of(api_name: Option<&str>) -> Cell {
    match api_name {
        Some("stock") => Cell::Units,
        Some("price") => Cell::Price,
        Some("variant") => Cell::Variant,
        Some("postage" | "no_shipping") => Cell::Shipping,
        Some("product_limit") => Cell::Limit,
        Some("tax_class") => Cell::Tax,
        _ => Cell::Name,
    }
}
