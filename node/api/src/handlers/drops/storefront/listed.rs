//! What a list shows of a drop. It reads only a few products, however many the drop sells.

use std::collections::BTreeSet;

use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drops::{self, Drop, Stock};
use livedrop_domain::{FatalError, Timestamp, View};
use livedrop_proto::rest::storefront::ListedDrop;
use livedrop_serializers::format;

use crate::handlers::drops::{cover, item_details, product_shape};
use crate::handlers::links;

const PHOTOS_MAX: usize = 3;
/// The most products that are read in search of photos.
const PHOTO_CANDIDATES_MAX: usize = 6;
/// The width of the pictures at `photo_urls`, in pixels.
const PHOTO_WIDTH: u32 = 480;

pub fn load(view: &dyn View, drop: &Drop) -> Result<ListedDrop, FatalError> {
    let product = products::get(view, drop.product_id)?;
    let product = product.ok_or_else(|| FatalError::new("listing a drop", format!("{} has no product", drop.id)))?;
    let shown = item_details::stand_in(view, drop, &product)?.unwrap_or(product);
    let cover = cover::load(view, drop)?;
    let creator = accounts::get(view, drop.creator_id)?;
    let stock = drops::expected_stock(view, drop)?;
    let prices = drop.price_range(&stock, None);
    let advertised = drop.advertised_items(&stock, None);
    let products: BTreeSet<_> = advertised.iter().map(|item| drop.product_and_price(*item).0).collect();
    let offered = stock.0.iter().enumerate().filter(|(index, _)| !drop.is_item_marked(*index));
    let (unlimited, limited): (Vec<_>, Vec<_>) = offered.map(|(_, item)| item).partition(|item| item.is_unlimited());
    let available: u64 = limited.iter().map(|item| item.available).sum();
    let has_total = !drop.is_timed_edition() && (available > 0 || unlimited.is_empty());
    let listed = ListedDrop::builder()
        .id(drop.id.to_string())
        .name(drop.options.title.as_deref().unwrap_or(&shown.name))
        .path(links::path_of_drop(view, drop.id)?)
        .creator_id(drop.creator_id.to_string())
        .creator_name(creator.map(|creator| creator.display_name).unwrap_or_default())
        .product(product_shape(drop, &shown))
        .maybe_picture_url(cover::or_product_url(cover.as_ref(), &shown))
        .maybe_cover_url(cover.as_ref().map(|cover| cover.url.clone()))
        .maybe_cover_picture_id(cover.and_then(|cover| cover.picture_id))
        .photo_urls(photo_urls(view, drop, &advertised)?)
        .status(format::drop_status_shape(drop.status()))
        .maybe_all_in_carts(drops::is_all_in_carts(view, drop)?.then_some(true))
        .starts_at(format::time(drop.starts_at))
        .maybe_ends_at(Some(drop.ends_at).filter(|at| *at != Timestamp::NEVER).map(format::time))
        .maybe_time_zone(drop.time_zone.clone())
        .maybe_draw_at(drop.draw.as_ref().filter(|_| drop.awaits_draw()).map(|draw| format::time(draw.closes_at)))
        .restricted(drop.is_early_access())
        .products(u32::try_from(products.len()).unwrap_or(u32::MAX))
        .lowest_price(format::money(prices.lowest))
        .highest_price(format::money(prices.highest))
        .maybe_available(has_total.then_some(available))
        .sold(sold_units(view, drop, &stock)?);
    Ok(listed.build())
}

/// The photos of the first of these items, one for each product.
fn photo_urls(view: &dyn View, drop: &Drop, items: &[usize]) -> Result<Vec<String>, FatalError> {
    let mut seen = BTreeSet::new();
    let mut urls = Vec::new();

    for &index in items {
        if urls.len() == PHOTOS_MAX || seen.len() == PHOTO_CANDIDATES_MAX {
            break;
        }
        let Some(terms) = drop.item_terms().get(index) else { break };
        if !seen.insert(terms.product_id) {
            continue;
        }
        if let Some(picture) = cover::of_item(view, drop, index, PHOTO_WIDTH)? {
            urls.push(picture.url);
        }
    }
    Ok(urls)
}

/// The units that a drop with this stock has sold, together with those of its early access.
pub fn sold_units(view: &dyn View, drop: &Drop, stock: &Stock) -> Result<u64, FatalError> {
    let early = drop.early_drop_id.map(|id| drops::stock(view, id)).transpose()?;
    Ok(stock.0.iter().chain(early.iter().flat_map(|early| &early.0)).map(|item| item.sold).sum())
}
