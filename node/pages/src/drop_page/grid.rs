//! The grid of a drop's items. It is rendered once for all visitors, with a gap in each item for their own line.

use std::collections::HashMap;

use askama::Template;
use livedrop_proto::rest::items::ItemDetails;

use super::Listing;
use super::cart_bar::CartBar;
use super::items::{self, Availability};
use crate::render::format;
use crate::shop::feedback::Action;
use crate::views::drop_view::{awaits_room, render};

/// Marks a gap in the template. What users wrote is escaped, so it cannot contain this.
const GAP: &str = "<slot></slot>";
/// An upper estimate of an item's markup, in bytes.
pub const ITEM_BYTES: usize = 2_048;

pub struct Grid {
    /// The HTML before, between and after the gaps.
    parts: Vec<String>,
    /// The index of the item that each gap belongs to.
    gaps: Vec<usize>,
}

#[derive(Template)]
#[template(path = "drop/grid.html")]
struct GridTemplate<'a> {
    tiles: &'a [Tile<'a>],
    fingerprint: String,
    page_url: String,
    action_url: String,
    /// The id of the text on the buttons.
    action: &'static str,
    /// Where a pick is sent.
    pick_url: String,
    /// Whether the drop has a draw, or a waiting room and is still to open.
    takes_entries: bool,
}

/// The items that have the same product and picture: the sizes of a shirt share a tile, the colours of a yarn do not.
struct Tile<'a> {
    index: usize,
    name: String,
    picture: String,
    query: String,
    price: String,
    picks: Vec<Pick<'a>>,
}

/// One item on its tile.
struct Pick<'a> {
    index: usize,
    sku: &'a str,
    label: String,
    /// Only beside other items.
    variant: Option<&'a str>,
    /// Only if the others have another.
    price: Option<String>,
    availability: Availability,
}

/// The indexes of the items of each tile, in the order of their first items. What is taken down is left out.
pub fn tiles(items: &[ItemDetails]) -> Vec<Vec<usize>> {
    let (mut tiles, mut places) = (Vec::<Vec<usize>>::new(), HashMap::new());
    for (index, item) in items.iter().enumerate().filter(|(_, item)| !item.taken_down) {
        let place = *places.entry((&item.product_id, &item.picture_id, &item.image_url)).or_insert(tiles.len());
        match tiles.get_mut(place) {
            Some(tile) => tile.push(index),
            None => tiles.push(vec![index]),
        }
    }
    tiles
}

impl<'a> Tile<'a> {
    fn new(listing: &'a Listing, indexes: &[usize]) -> Self {
        let (first, is_alone) = (&listing.items[indexes[0]], indexes.len() == 1);
        let prices_differ = indexes.iter().any(|index| listing.items[*index].price != first.price);
        let pick = |index: &usize| {
            let item = &listing.items[*index];
            Pick {
                index: *index,
                sku: &item.sku,
                label: items::label(item),
                variant: (!is_alone).then(|| item.variant.as_deref().unwrap_or(&item.sku)),
                price: prices_differ.then(|| format::money(&item.price)),
                availability: Availability::of(&listing.drop, *index),
            }
        };
        Tile {
            index: indexes[0],
            name: if is_alone { items::label(first) } else { first.name.clone() },
            picture: items::picture_url(first, 480),
            query: items::query(first),
            price: listing.price_of(indexes),
            picks: indexes.iter().map(pick).collect(),
        }
    }
}

impl Grid {
    pub fn render(listing: &Listing) -> Self {
        let drop = &listing.drop;
        let tiles: Vec<Tile> = listing.tiles.iter().map(|indexes| Tile::new(listing, indexes)).collect();
        let (action, words) = if drop.has_cart() { (Action::Cart, "item-add") } else { (Action::Buy, "drop-reserve") };
        let html = render(&GridTemplate {
            tiles: &tiles,
            fingerprint: items::fingerprint(drop),
            page_url: format!("/drops/{}", drop.id),
            action_url: action.url(&drop.id),
            action: words,
            pick_url: Action::Cart.url(&drop.id),
            takes_entries: drop.draw.is_some() || awaits_room(drop),
        });
        Grid { parts: html.split(GAP).map(str::to_owned).collect(), gaps: listing.tiles.concat() }
    }

    /// The grid as one visitor sees it.
    pub fn html(&self, cart: &CartBar) -> String {
        let own: HashMap<usize, &str> = cart.controls().collect();
        let mut html = String::with_capacity(self.parts.iter().map(String::len).sum());
        for (place, part) in self.parts.iter().enumerate() {
            html.push_str(part);
            html.extend(self.gaps.get(place).and_then(|index| own.get(index)).copied());
        }
        html
    }
}
