//! The photos and the description of a drop, for news to followers.

use std::collections::BTreeSet;

use livedrop_domain::catalogue::products;
use livedrop_domain::notifying::messaging::{self, Kind};
use livedrop_domain::people::sellers;
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::{FatalError, ProductId, View};
use livedrop_proto::input::single_line;
use livedrop_serializers::format;
use livedrop_translations::text;

use super::items::{Item, Items, TILES_MAX};
use super::{Photo, name};
use livedrop_domain::selling::drops::representative;
use livedrop_workers::wording::money;

/// So many photos of the drop stand in for a banner.
const ROW_LENGTH: usize = 3;
/// The products that are searched for photos.
const PRODUCTS_EXAMINED: usize = 12;
/// The most characters of a description. That of a product can be much longer than a mail should be.
const DESCRIPTION_MAX: usize = drops::DESCRIPTION_MAX;
/// A description with more bytes is too long for large type.
const SHORT_DESCRIPTION_MAX: usize = 280;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Showcase {
    /// One picture, or a row of photos.
    pub banner: Vec<Photo>,
    /// A few of the products.
    pub items: Items,
    /// The lines of the description. Templates set them apart, so that none can pass for words of the shop.
    pub lines: Vec<String>,
    /// The products whose names or photos may be shown.
    pub product_ids: BTreeSet<ProductId>,
}

impl Showcase {
    /// Every news has the photos. The description is in the announcement, or in other news if the drop had none.
    pub fn of(view: &dyn View, drop: &Drop, kind: Kind, banner: Option<&Photo>) -> Result<Self, FatalError> {
        let mut showcase = Showcase::default();
        let mut items = showcase.read_products(view, drop)?;
        if items.iter().any(|item| item.photo.is_some()) {
            items.retain(|item| item.photo.is_some());
        }

        let cover = showcase.read_cover(view, drop)?;
        items.sort_by_key(|item| item.photo != cover);
        let photos: Vec<Photo> = items.iter().filter_map(|item| item.photo.clone()).collect();
        let is_one_product = drop.item_terms().iter().all(|terms| terms.product_id == representative(drop));
        if is_one_product {
            // Its photo is the cover, and the head has its price.
            showcase.banner.extend(cover.as_ref().or(photos.first()).or(banner).cloned());
            items.clear();
        } else if let Some(picture) = cover.as_ref().filter(|cover| cover.is_wide()).or(banner) {
            showcase.banner.push(picture.clone());
        } else if photos.len() >= ROW_LENGTH {
            showcase.banner = photos[..ROW_LENGTH].to_vec();
            items.rotate_left(ROW_LENGTH);
        }
        items.truncate(TILES_MAX);
        showcase.items = Items(items);

        if kind == Kind::Published || messaging::broadcast(view, drop.id, Kind::Published)?.is_none() {
            let mut description = drop.options.description.clone();
            if description.is_none() && is_one_product {
                description = products::get(view, representative(drop))?.map(|product| product.description);
            }
            showcase.lines = lines(&description.unwrap_or_default());
        }
        Ok(showcase)
    }

    pub fn has_short_description(&self) -> bool {
        self.lines.iter().map(String::len).sum::<usize>() <= SHORT_DESCRIPTION_MAX
    }

    /// Whether one of its products was taken down after it was read.
    pub fn has_takedown(&self, view: &dyn View) -> Result<bool, FatalError> {
        for id in &self.product_ids {
            if sellers::takedown(view, sellers::Subject::Product(*id))?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn read_cover(&mut self, view: &dyn View, drop: &Drop) -> Result<Option<Photo>, FatalError> {
        let terms = drop.item_terms().iter().find(|terms| drop.options.cover_sku.as_ref() == Some(&terms.sku));
        let Some(terms) = terms else { return Ok(None) };
        let photo = Photo::of_item(view, drop, &terms.sku)?;
        if photo.is_some() {
            self.product_ids.insert(terms.product_id);
        }
        Ok(photo)
    }

    /// The first products that can still be bought, each with its lowest price.
    fn read_products(&mut self, view: &dyn View, drop: &Drop) -> Result<Vec<Item>, FatalError> {
        let stock = drops::expected_stock(view, drop)?;
        let mut items = Vec::new();
        for index in drop.advertised_items(&stock, None) {
            if items.len() == PRODUCTS_EXAMINED {
                break;
            }
            let (product_id, _) = drop.product_and_price(index);
            if drops::is_item_taken_down(view, drop, index)? || !self.product_ids.insert(product_id) {
                continue;
            }
            let Some(product) = products::get(view, product_id)? else { continue };

            let prices = drop.price_range(&stock, Some(product_id));
            let mut price = money(&format::money(prices.lowest));
            if prices.lowest != prices.highest {
                price = text("push-price-from").with("price", price).to_string();
            }
            let photo = Photo::of_item(view, drop, &stock.0[index].sku)?;
            items.push(Item { name: name(&product.name), units: 1, price, photo });
        }
        Ok(items)
    }
}

/// Without control characters, and with one empty line between paragraphs.
fn lines(description: &str) -> Vec<String> {
    let shown = match description.char_indices().nth(DESCRIPTION_MAX) {
        Some((end, _)) => format!("{}…", &description[..end]),
        None => description.to_owned(),
    };
    let mut lines: Vec<String> = shown.trim().lines().map(|line| single_line(line).trim().to_owned()).collect();
    lines.dedup_by(|line, earlier| line.is_empty() && earlier.is_empty());
    lines
}
