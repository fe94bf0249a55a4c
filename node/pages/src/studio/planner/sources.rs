//! Where the rows of a table of items come from: photos, ticked products, and a drop.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use futures_util::future::try_join_all;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::Item;
use livedrop_proto::rest::items::{ITEMS_MAX, ItemDetails};
use livedrop_proto::rest::models::{Drop, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_proto::rest::shelf::ShelfPlace;
use livedrop_translations::text;

use super::drafts;
use super::form::{PlanForm, submitted};
use super::items::{Cell, ItemRow, Origin, TABLE};
use crate::render::format::plain_amount;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::wording::item_details;

/// The name of the checkboxes of products.
pub const PICK: &str = "pick";
/// The parameter of a link, and the intent of a button, that picks everything on the shelf.
pub const WHOLE_SHELF: &str = "shelf";
/// How many pages of products are searched for those on the shelf.
const SHELF_PAGES_MAX: usize = 200;

/// The visitor's products that are ticked in a form or a link.
pub async fn picked(context: &RequestContext, fields: &[(String, String)]) -> Result<Vec<Product>, PageError> {
    let ids: Vec<&str> = fields
        .iter()
        .filter(|(name, id)| name == PICK && !id.is_empty())
        .map(|(_, id)| id.as_str())
        .take(ITEMS_MAX)
        .collect();
    let mut products = load_all(context, ids).await?;
    if submitted(fields, WHOLE_SHELF).is_some() || submitted(fields, "intent") == Some(WHOLE_SHELF) {
        products.extend(all_on_shelf(context).await?);
    }
    Ok(products.into_iter().filter(|product| !product.retired).collect())
}

/// Oldest first, as an imported file had them. It stops once there are more than a drop can have.
async fn all_on_shelf(context: &RequestContext) -> Result<Vec<Product>, PageError> {
    let mut products = Vec::new();
    let mut cursor: Option<String> = None;
    for _ in 0..SHELF_PAGES_MAX {
        let query = ListOwnProducts::builder().place(ShelfPlace::OnShelf).maybe_cursor(cursor).limit(100).build();
        let page = context.api().get(op::ListOwnProducts::new().with_query(query)).await?;
        products.extend(page.items);
        cursor = page.next_cursor;
        if cursor.is_none() || products.len() > ITEMS_MAX {
            break;
        }
    }
    // One more than fits is enough for the message that says so.
    products.truncate(ITEMS_MAX + 1);
    products.reverse();
    Ok(products)
}

/// Gives products their shelves, which know variants that they do not list.
pub async fn add_shelves(context: &RequestContext, products: &mut [Product]) -> Result<(), PageError> {
    let ids: Vec<String> = products.iter().map(|product| product.id.clone()).collect();
    let shelves = crate::studio::shelf::load(context, &ids).await?;
    for product in products {
        product.shelf = shelves.get(&product.id).cloned();
    }
    Ok(())
}

async fn load_all(context: &RequestContext, ids: Vec<&str>) -> Result<Vec<Product>, PageError> {
    let reads: Vec<_> = ids.into_iter().map(|id| context.api().get_optional(op::ReadProduct::new(id))).collect();
    let found = try_join_all(reads).await?.into_iter().flatten();
    Ok(found.filter(|product| context.require_owner(&product.creator_id).is_ok()).collect())
}

/// Adds the variants that the table does not have yet.
pub fn add_products(form: &mut PlanForm, products: &[Product], currency: &str, errors: &mut FieldErrors) {
    let key = |row: &ItemRow| (row.product.clone(), row.get(Cell::Variant).to_owned());
    let mut listed: BTreeSet<_> = form.items.iter().map(key).collect();
    for product in products {
        if product.price.currency != currency {
            errors.add(TABLE, text("items-error-currency").with("name", &product.name).with("currency", currency));
            continue;
        }
        for row in ItemRow::all_of(product).into_iter().filter(|row| listed.insert(key(row))) {
            if has_room(form, errors) {
                form.items.push(row);
            }
        }
    }
}

fn has_room(form: &PlanForm, errors: &mut FieldErrors) -> bool {
    if form.items.len() >= ITEMS_MAX {
        errors.add(TABLE, text("items-error-many").with("count", ITEMS_MAX));
    }
    form.items.len() < ITEMS_MAX
}

/// Adds and removes rows as a submitted table asks, and returns whether it has asked for any. Browsers with scripts send
/// their photos beforehand.
pub async fn update(
    context: &RequestContext,
    form: &mut PlanForm,
    (fields, files): (&[(String, String)], Vec<Bytes>),
    currency: &str,
    errors: &mut FieldErrors,
) -> Result<bool, PageError> {
    let intent = submitted(fields, "intent").unwrap_or_default();
    let removed = intent.strip_prefix("remove-").and_then(|index| index.parse::<usize>().ok());
    if let Some(row) = removed.filter(|index| *index < form.items.len()).map(|index| form.items.remove(index))
        && row.origin == Origin::Photo
        && !row.product.is_empty()
        && form.items.iter().all(|other| other.product != row.product)
    {
        drafts::discard(context, &row.product).await?;
    }
    let mut products = picked(context, fields).await?;
    add_shelves(context, &mut products).await?;
    add_products(form, &products, currency, errors);
    let has_new_rows = !products.is_empty() || !files.is_empty();
    let photos: Vec<Option<Bytes>> = files.into_iter().map(Some).chain((intent == "piece").then_some(None)).collect();
    for photo in photos {
        if !has_room(form, errors) {
            break;
        }
        let index = form.items.len();
        let row = add_piece(context, photo, currency, index).await.unwrap_or_else(|error| {
            errors.add(&Cell::Name.field(index), error.message());
            ItemRow::piece(String::new(), Vec::new())
        });
        form.items.push(row);
    }
    Ok(has_new_rows)
}

async fn add_piece(
    context: &RequestContext,
    photo: Option<Bytes>,
    currency: &str,
    index: usize,
) -> Result<ItemRow, PageError> {
    let mut pictures = Vec::new();
    if let Some(file) = photo {
        pictures.push(context.api().request(op::UploadPicture::new(file)).send().await?.id);
    }
    let product = drafts::create(context, "", pictures.clone(), currency, &format!("piece-{index}")).await?;
    Ok(ItemRow::piece(product, pictures))
}

/// The row of an item of a drop.
pub struct DropRow {
    pub row: ItemRow,
    /// Whether another drop can have it: its product is neither deleted nor taken down.
    pub can_be_sold: bool,
    /// What its product costs now. Absent for a variant whose price only the drop knows.
    pub product_price: Option<Money>,
    /// The cell for the tax class that its product has now. Absent if the variants differ in that.
    pub product_class: Option<String>,
    /// The cell for shipping as its product remembers it.
    pub product_shipping: String,
}

/// A row for each item of a drop, with its stock.
pub async fn rows_of(context: &RequestContext, drop: &Drop) -> Result<Vec<DropRow>, PageError> {
    let all_details = item_details(drop);
    let ids: BTreeSet<&str> = all_details.iter().map(|item| item.product_id.as_str()).collect();
    let products = load_all(context, ids.into_iter().collect()).await?;
    let products: BTreeMap<&str, &Product> = products.iter().map(|product| (product.id.as_str(), product)).collect();
    let mut rows = Vec::new();
    for (item, details) in drop.items.iter().zip(all_details.iter()) {
        let product = products.get(details.product_id.as_str()).copied();
        let can_be_sold = !details.taken_down && product.is_some_and(|product| !product.retired);
        let mut row = product.map(ItemRow::of).unwrap_or_default();
        (row.product, row.sku, row.origin) = (details.product_id.clone(), item.sku.clone(), Origin::Catalog);
        if details.picture_id.is_none() {
            row.show_link(details.image_url.as_deref());
        }
        row.picture = details.picture_id.clone().filter(|id| row.pictures.first() != Some(id)).unwrap_or_default();
        let has_one_class = all_details
            .iter()
            .all(|other| other.product_id != details.product_id || other.tax_class == details.tax_class);
        let product_class = has_one_class.then(|| row.get(Cell::Tax).to_owned());
        if row.tax_class().unwrap_or_default() != details.tax_class {
            row.set(Cell::Tax, details.tax_class.as_str());
        }
        let product_shipping = row.get(Cell::Shipping).to_owned();
        let is_unlimited_early =
            drop.early_units.iter().any(|early| early.sku == item.sku && early.units > Item::UNLIMITED / 2);
        let has_no_quantity =
            drop.is_timed_edition() || details.download && (item.is_unlimited() || is_unlimited_early);
        let row = row
            .with(Cell::Name, &details.name)
            .with(Cell::Variant, details.variant.as_deref().unwrap_or_default())
            .with(Cell::Price, plain_amount(&details.price))
            .with(Cell::Units, if has_no_quantity { String::new() } else { item.stock.to_string() })
            .with(Cell::Shipping, super::items::shipping_of(drop, details))
            .with(Cell::Limit, details.product_limit.map(|limit| limit.to_string()).unwrap_or_default());
        let product_price = product.and_then(|product| present_price(product, details, &all_details));
        rows.push(DropRow { row, can_be_sold, product_price, product_class, product_shipping });
    }
    Ok(rows)
}

fn present_price(product: &Product, item: &ItemDetails, all: &[ItemDetails]) -> Option<Money> {
    if let Some(variant) = product.variants.iter().find(|variant| item.variant.as_ref() == Some(&variant.name)) {
        return Some(variant.price.as_ref().unwrap_or(&product.price).clone());
    }

    let has_one_price = all.iter().all(|other| other.product_id != item.product_id || other.price == item.price);
    let is_known = item.variant.is_none() || product.variants.is_empty();
    if has_one_price && is_known { Some(product.price.clone()) } else { None }
}
