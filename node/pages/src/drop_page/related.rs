//! Other items of a drop, below the view of one.

use askama::Template;

use super::tile::{Supply, Tile};
use super::{ItemView, Listing};

/// One row on a wide screen.
const TILES_MAX: usize = 4;

#[derive(Template)]
#[template(path = "drop/related.html")]
pub struct Related<'a> {
    listing: &'a Listing,
    tiles: Vec<Tile<'a>>,
}

impl<'a> Related<'a> {
    /// Has the available products that follow the item in the grid, so that a visitor can walk through all of them.
    pub fn new(listing: &'a Listing, item: &ItemView) -> Self {
        let position = listing.tiles.iter().position(|tile| tile.contains(&item.index)).unwrap_or_default();
        let (before, after) = listing.tiles.split_at(position);
        let tiles = after
            .iter()
            .chain(before)
            .filter(|indexes| listing.items[indexes[0]].product_id != item.product.id)
            .filter(|indexes| Supply::of(listing, indexes) == Supply::Available)
            .take(TILES_MAX)
            .map(|indexes| Tile::new(listing, indexes));
        Related { listing, tiles: tiles.collect() }
    }
}
