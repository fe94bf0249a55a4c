//! The names, prices and pictures of items in responses.
//!
//! A drop is rendered again after each purchase, so what its up to 500 products contribute is cached. Every edit and
//! takedown of a product extends the audit trail, and no purchase does: the cache is current while the trail's head and
//! the drop's version are the same.

use std::borrow::Cow;
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use livedrop_domain::catalogue::products::{self, Product};
use livedrop_domain::operating::audit;
use livedrop_domain::people::sellers;
use livedrop_domain::selling::drops::{self, Drop, ItemTerms, PriceRange, Stock};
use livedrop_domain::{DropId, FatalError, Money, Unshipped, View};
use livedrop_proto::rest::items::{ItemDetails, ItemSummary};
use livedrop_proto::rest::moves::UnitsElsewhere;
use quick_cache::sync::Cache;

use super::items::load_products;
use crate::handlers::picture_urls;
use livedrop_serializers::format;

/// Each takes up to about 300 KB.
const CACHED_DROPS: usize = 64;

/// The details of all items of a drop, without what purchases change.
pub struct Items {
    audit_head: audit::Head,
    drop_version: u64,
    details: Vec<ItemDetails>,
    /// Of `details`, for the ETag.
    pub digest: [u8; 32],
}

impl Items {
    fn load(view: &dyn View, drop: &Drop, audit_head: audit::Head) -> Result<Self, FatalError> {
        let products = load_products(view, drop.item_terms().iter().map(|terms| terms.product_id))?;
        let mut details = Vec::with_capacity(drop.item_terms().len());
        for (index, terms) in drop.item_terms().iter().enumerate() {
            let is_down = drops::is_item_taken_down(view, drop, index)?;
            // A product is only missing on a node that lags behind the change that it responds to.
            details.push(shape(terms, products.get(&terms.product_id), is_down));
        }
        let json = serde_json::to_vec(&details).expect("API types serialize to JSON");
        Ok(Items { audit_head, drop_version: drop.version, details, digest: *blake3::hash(&json).as_bytes() })
    }

    /// Only a manager of the drop sees what was taken down.
    pub fn shape(&self, drop: &Drop, stock: &Stock, is_for_manager: bool) -> Vec<ItemDetails> {
        let mut details = self.details.clone();
        for (index, item) in details.iter_mut().enumerate() {
            let available = stock.0.get(index).map_or(0, |counts| counts.available);
            item.waitlisted = drop.is_waitlisted(index) || drop.kept_units(index) >= available.max(1);
            if item.taken_down && !is_for_manager {
                item.name.clear();
                (item.variant, item.picture_id, item.image_url, item.picture_url) = (None, None, None, None);
            }
        }
        details
    }
}

pub fn shape(terms: &ItemTerms, product: Option<&Product>, is_down: bool) -> ItemDetails {
    let pictures = product.map(Product::pictures).unwrap_or_default();
    let variant = terms.variant.as_deref().unwrap_or(&terms.sku);
    let own_url = product.and_then(|product| product.image_url_of(variant));
    let first_picture = pictures.first().copied().filter(|_| own_url.is_none());
    let picture = terms.picture_id.filter(|id| pictures.contains(id)).or(first_picture);
    // An item that stands for the whole product may show any of its variants.
    let product_url = product.and_then(|product| {
        let is_variant = terms.variant.is_some() || product.variants().iter().any(|known| known.name == variant);
        if is_variant { product.shared_image_url() } else { product.image_url.as_deref() }
    });
    let link = own_url.or(product_url).filter(|_| picture.is_none());
    ItemDetails::builder()
        .sku(terms.sku.as_str())
        .product_id(terms.product_id.to_string())
        .name(product.map(|product| product.name.as_str()).unwrap_or_default())
        .maybe_variant(terms.variant.clone())
        .price(format::money(terms.price))
        .maybe_picture_id(picture.map(|id| id.to_string()))
        .maybe_image_url(link)
        .maybe_picture_url(picture_urls::choose(picture, link, picture_urls::MAIN_WIDTH))
        .maybe_product_limit(terms.product_limit)
        .maybe_postage(terms.postage.map(|amount| format::money(Money { amount, ..terms.price })))
        .no_shipping(!terms.needs_shipping())
        .download(terms.no_shipping == Some(Unshipped::Download))
        .tax_class(super::tax_class::shape(terms.tax_class))
        .taken_down(is_down)
        .build()
}

/// The items of the most recently read drops.
pub struct ItemCache(Cache<DropId, Arc<Items>>);

impl Default for ItemCache {
    fn default() -> Self {
        ItemCache(Cache::new(CACHED_DROPS))
    }
}

impl ItemCache {
    /// `None` for a drop without item terms.
    pub fn get(&self, view: &dyn View, drop: &Drop) -> Result<Option<Arc<Items>>, FatalError> {
        if drop.item_terms().is_empty() {
            return Ok(None);
        }
        let head = audit::head(view)?;
        let cached =
            self.0.get(&drop.id).filter(|items| items.audit_head == head && items.drop_version == drop.version);
        if cached.is_some() {
            return Ok(cached);
        }
        let items = Arc::new(Items::load(view, drop, head)?);
        self.0.insert(drop.id, items.clone());
        Ok(Some(items))
    }
}

/// The product whose name and pictures replace those of a cover that is taken down: that of the first other item.
pub fn stand_in(view: &dyn View, drop: &Drop, cover: &Product) -> Result<Option<Product>, FatalError> {
    if drop.item_terms().is_empty() || !sellers::is_product_hidden(view, cover)? || drops::is_taken_down(view, drop)? {
        return Ok(None);
    }
    for (index, terms) in drop.item_terms().iter().enumerate() {
        if terms.product_id != cover.id && !drops::is_item_taken_down(view, drop, index)? {
            return products::get(view, terms.product_id);
        }
    }
    Ok(None)
}

/// `None` for a drop without item terms. It reads no product, so lists can have it.
pub fn summary(drop: &Drop, stock: &Stock, early_units: &[UnitsElsewhere]) -> Option<ItemSummary> {
    if drop.item_terms().is_empty() {
        return None;
    }
    let is_any_shown = !drop.item_terms().iter().all(ItemTerms::is_taken_down);
    let counted = || drop.item_terms().iter().filter(|terms| !is_any_shown || !terms.is_taken_down());
    let PriceRange { lowest, highest } = drop.price_range(&with_early_units(stock, early_units), None);
    let products: BTreeSet<_> = counted().map(|terms| terms.product_id).collect();
    let summary = ItemSummary::builder()
        .products(u32::try_from(products.len()).unwrap_or(u32::MAX))
        .lowest_price(format::money(lowest))
        .highest_price(format::money(highest))
        .available(drop.for_sale(stock));
    Some(summary.build())
}

/// The stock with the units that are still on sale in the drop's early access.
fn with_early_units<'a>(stock: &'a Stock, early_units: &[UnitsElsewhere]) -> Cow<'a, Stock> {
    if early_units.is_empty() {
        return Cow::Borrowed(stock);
    }
    let early: HashMap<&str, u64> = early_units.iter().map(|early| (early.sku.as_str(), early.units)).collect();
    let mut expected = stock.clone();
    for item in &mut expected.0 {
        let units = early.get(item.sku.as_str()).copied().unwrap_or_default();
        item.stock += units;
        item.available += units;
    }
    Cow::Owned(expected)
}
