//! The goods that a seller can put into a sale by link: what is on her shelf or free in her open drops.

use livedrop_proto::input;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::items::NewDropItem;
use livedrop_proto::rest::lines::LINES_MAX;
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_proto::rest::shelf::{ShelfCount, ShelfPlace};
use livedrop_translations::{t, text};

use super::Typed;
use crate::drop_page::ORDER_MAX;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::orders::row::product_with_variant;
use crate::studio::shelf;
use crate::views::product_image::ProductImage;

/// The field with the key of the one good that the form shows, for the difference of a swap.
pub const ONLY: &str = "only";
const UNITS_PREFIX: &str = "units:";
/// So many products are shown from the shelf, and as many from drops. The search finds the others.
const PRODUCTS_PER_PLACE: u32 = 25;
const QUERY_MAX: usize = 200;

/// Names a product or one of its variants in the form.
pub fn key(product_id: &str, variant: Option<&str>) -> String {
    format!("{product_id}:{}", variant.unwrap_or_default())
}

pub fn units_field(key: &str) -> String {
    format!("{UNITS_PREFIX}{key}")
}

pub fn price_field(key: &str) -> String {
    format!("price:{key}")
}

pub struct Goods {
    pub rows: Vec<Row>,
    /// Whether the seller may have further goods, which only a search shows.
    pub has_more: bool,
}

pub struct Row {
    pub name: String,
    pub thumbnail: String,
    pub free: u64,
    /// How many units there are and where, in words.
    pub supply: String,
    pub units_field: String,
    pub units: String,
    pub price_field: String,
    pub price: String,
    pub currency: String,
}

impl Goods {
    pub(super) async fn load(context: &RequestContext, typed: &Typed) -> Result<Self, PageError> {
        let only = typed.get(ONLY);
        let (products, has_more) = match only.split_once(':') {
            Some((id, _)) => (Vec::from_iter(own_product(context, id).await?), false),
            None => find_products(context, typed.get("q")).await?,
        };
        let ids: Vec<String> = products.iter().map(|product| product.id.clone()).collect();
        let shelves = shelf::load(context, &ids).await?;

        let mut rows = Vec::new();
        for product in &products {
            for count in shelves.get(&product.id).iter().flat_map(|shelf| &shelf.counts) {
                let key = key(&product.id, count.variant.as_deref());
                let row = Row::new(product, count, &key, typed);
                if row.free > 0 && (only.is_empty() || only == key.trim()) {
                    rows.push(row);
                }
            }
        }
        Ok(Goods { rows, has_more })
    }

    pub fn has_choice(&self) -> bool {
        self.rows.iter().any(|row| !row.units.is_empty())
    }
}

impl Row {
    fn new(product: &Product, count: &ShelfCount, key: &str, typed: &Typed) -> Self {
        let variant = count.variant.as_deref().unwrap_or_default();
        let own_price = product.variants.iter().find(|known| known.name == variant).and_then(|it| it.price.as_ref());

        let mut free = count.on_shelf;
        let mut places = Vec::new();
        if count.on_shelf > 0 {
            places.push(text("link-sale-on-shelf").with("count", count.on_shelf).to_string());
        }
        for drop in &count.free_in_drops {
            let units = drop.units.unwrap_or_default();
            free += units;
            places.push(text("link-sale-in-drop").with("count", units).with("drop", drop.name.as_str()).to_string());
        }

        let (units_field, price_field) = (units_field(key), price_field(key));
        let mut price = typed.get(&price_field).to_owned();
        if price.is_empty() {
            price = format::plain_amount(own_price.unwrap_or(&product.price));
        }
        Row {
            name: product_with_variant(&product.name, variant),
            thumbnail: ProductImage::of(product).url(160),
            free,
            supply: places.join(", "),
            units: typed.get(&units_field).to_owned(),
            units_field,
            price_field,
            price,
            currency: product.price.currency.clone(),
        }
    }
}

/// The newest products that have units on the shelf or in a drop, and whether there may be more.
async fn find_products(context: &RequestContext, words: &str) -> Result<(Vec<Product>, bool), PageError> {
    let words: String = words.chars().take(QUERY_MAX).collect();
    let mut products: Vec<Product> = Vec::new();
    let mut has_more = false;
    for place in [ShelfPlace::OnShelf, ShelfPlace::InDrop] {
        let q = Some(words.clone()).filter(|words| !words.is_empty());
        let query = ListOwnProducts::builder().maybe_q(q).place(place).limit(PRODUCTS_PER_PLACE).build();
        let found = context.api().get(op::ListOwnProducts::new().with_query(query)).await?;

        has_more |= found.next_cursor.is_some();
        for product in found.items {
            if products.iter().all(|known| known.id != product.id) {
                products.push(product);
            }
        }
    }
    Ok((products, has_more))
}

async fn own_product(context: &RequestContext, id: &str) -> Result<Option<Product>, PageError> {
    if id.is_empty() {
        return Ok(None);
    }
    let product = context.api().get_optional(op::ReadProduct::new(id)).await?;
    Ok(product.filter(|product| !product.retired && context.require_owner(&product.creator_id).is_ok()))
}

/// A good that the seller has chosen.
pub struct Chosen {
    pub key: String,
    pub item: NewDropItem,
}

/// The goods for which the form has a quantity. One more than an order can have is enough to refuse the form.
pub(super) async fn chosen(
    context: &RequestContext,
    typed: &Typed,
    errors: &mut FieldErrors,
) -> Result<Vec<Chosen>, PageError> {
    let mut chosen = Vec::new();
    let keys = typed.0.iter().filter_map(|(field, _)| field.strip_prefix(UNITS_PREFIX));
    for key in keys.filter(|key| !matches!(typed.get(&units_field(key)), "" | "0")).take(LINES_MAX + 1) {
        let (id, variant) = key.split_once(':').unwrap_or((key, ""));
        let Some(product) = own_product(context, id).await? else {
            errors.add_general(t("link-sale-error-gone"));
            continue;
        };

        let (units_field, price_field) = (units_field(key), price_field(key));
        let units = errors.parsed(&units_field, input::parse_count(typed.get(&units_field)));
        let price = errors.parsed(&price_field, input::parse_amount(typed.get(&price_field), &product.price.currency));
        let (Some(units), Some(price)) = (units, price) else { continue };
        if units > u64::from(ORDER_MAX) {
            errors.add(&units_field, text("link-sale-error-units").with("count", ORDER_MAX));
        }

        let variant = Some(variant).filter(|variant| !variant.is_empty());
        let item = NewDropItem::builder()
            .sku(variant.unwrap_or(DEFAULT_SKU))
            .product_id(id)
            .maybe_variant(variant)
            .price(price)
            .stock(units)
            .from_shelf(units)
            .take_over(true)
            .build();
        chosen.push(Chosen { key: key.to_owned(), item });
    }

    let ids: Vec<String> = chosen.iter().filter_map(|good| good.item.product_id.clone()).collect();
    let shelves = shelf::load(context, &ids).await?;
    for (good, id) in chosen.iter_mut().zip(&ids) {
        let Some(shelf) = shelves.get(id) else { continue };
        // A product may be fresh only by the word of its last drop, and the new one would then call it a good that keeps.
        good.item.fresh = shelf.fresh;

        let Some(count) = shelf.count(good.item.variant.as_deref()) else { continue };
        // Beside variants of its product, an item without one would be taken for a variant with the name of its key.
        let is_clear = good.item.variant.is_some() || ids.iter().filter(|other| *other == id).count() == 1;
        let item_sku = if is_clear { count.item_sku.as_ref() } else { None };
        if let Some(sku) = count.sku.as_ref().or(item_sku) {
            good.item.sku.clone_from(sku);
        }
    }
    Ok(chosen)
}
