//! An item's own view: its product with all photos.

use livedrop_proto::rest::drops::{DropProduct, DropStatus};
use livedrop_proto::rest::models::{Drop, Product};
use livedrop_proto::rest::operations as op;

use super::Listing;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::is_part_in_carts;
use crate::views::gallery::Shape;

pub struct ItemView {
    /// With the item's picture first.
    pub product: Product,
    /// The drop as if it sold only this product.
    pub drop: Drop,
    pub sku: String,
    /// The index of that item in the whole drop.
    pub index: usize,
    pub shape: Shape,
    pub price: String,
    /// The item's place in the grid; absent if the drop has nothing else to show.
    pub grid_url: Option<String>,
}

impl ItemView {
    /// The index of the item with this sku, or of the only tile. `None` where the page shows the grid, or has none.
    pub fn index_of(listing: &Listing, sku: Option<&str>) -> Option<usize> {
        if !listing.has_items() {
            return None;
        }
        let chosen = sku.and_then(|sku| listing.shown_item(sku));
        chosen.or_else(|| (listing.tiles.len() == 1).then(|| listing.tiles[0][0]))
    }

    /// `None` if the item's product is hidden.
    pub async fn load(context: &RequestContext, listing: &Listing, index: usize) -> Result<Option<Self>, PageError> {
        let has_one_tile = listing.tiles.len() == 1;
        let item = &listing.items[index];
        let product = match item.product_id == listing.product.id {
            true => Some(listing.product.clone()),
            false => context.api().get_optional(op::ReadProduct::new(&item.product_id)).await?,
        };
        let Some(mut product) = product else { return Ok(None) };
        product.pictures.sort_by_key(|id| Some(id) != item.picture_id.as_ref());
        if item.picture_id.is_none() {
            lead_with(&mut product, item.image_url.as_deref());
        }
        let is_of_product = |other: &usize| listing.items[*other].product_id == item.product_id;
        let indexes: Vec<usize> = (0..listing.items.len()).filter(is_of_product).collect();
        Ok(Some(ItemView {
            drop: narrow(listing, &product, &indexes),
            sku: item.sku.clone(),
            index,
            shape: Shape::of(context, &product),
            price: listing.price_of(listing.tile_of(index).unwrap_or(&indexes)),
            grid_url: (!has_one_tile).then(|| format!("/drops/{}{}", listing.drop.id, listing.anchor(index))),
            product,
        }))
    }
}

/// Makes the image of a variant the first of its product. Without one, the images of the other variants are left out.
fn lead_with(product: &mut Product, image_url: Option<&str>) {
    let others = product.image_url.take().into_iter().chain(std::mem::take(&mut product.more_image_urls));
    product.more_image_urls = others.filter(|url| image_url.is_some_and(|first| first != url)).collect();
    product.image_url = image_url.map(str::to_owned);
    product.pictures.clear();
}

fn narrow(listing: &Listing, product: &Product, indexes: &[usize]) -> Drop {
    let mut drop = listing.drop.clone();
    drop.items = indexes.iter().filter_map(|index| listing.drop.items.get(*index).cloned()).collect();
    drop.item_details = indexes.iter().map(|index| listing.items[*index].clone()).collect();
    let Product { id, name, image_url, pictures, .. } = product.clone();
    drop.product = DropProduct { id, name, image_url, pictures, price: listing.items[indexes[0]].price.clone() };
    if listing.tiles.len() > 1 {
        (drop.title, drop.set_aside) = (None, None);
        drop.description = None;
        drop.cover_url = None;
    }
    if drop.status == DropStatus::Live && drop.items.iter().all(|item| item.available == 0) {
        drop.status = DropStatus::SoldOut;
    }
    drop.all_in_carts = is_part_in_carts(drop.status, &drop.items).then_some(true);
    drop
}
