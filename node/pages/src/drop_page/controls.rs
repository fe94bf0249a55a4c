//! The buttons of one tile on the page of its product. Those of a single item are in the dock, and sizes are a list.

use askama::Template;
use askama::filters::HtmlSafe;

use super::grid::GAP;
use super::quantity::{PLACE_MAX, Quantity};
use super::tile::{Buttons, Tile};
use super::{CartBar, ItemView, Listing, Visitor, items};
use crate::shop::feedback::Choice;
use crate::views::drop_view::{DropView, render};

/// The template has what stands below the product's name.
#[derive(Template)]
#[template(path = "drop/controls.html")]
pub struct Controls<'a> {
    listing: &'a Listing,
    /// The buttons, with the visitor's own lines and picks.
    pub items_html: String,
    pub has_one_item: bool,
    quantity: Option<Quantity>,
    /// The tiles of the product, such as its colours; empty if it has only one.
    swatches: Vec<Swatch<'a>>,
    price: String,
    /// 0 stands for none.
    limit: u32,
}

impl HtmlSafe for Controls<'_> {}

struct Swatch<'a> {
    name: &'a str,
    picture: String,
    query: String,
    is_shown: bool,
}

#[derive(Template)]
#[template(path = "drop/own_tile.html")]
struct OwnTile<'a> {
    tile: &'a Tile<'a>,
    buttons: Buttons,
    fingerprint: String,
}

impl<'a> Controls<'a> {
    /// `None` if all items are taken down.
    pub fn new(
        listing: &'a Listing,
        item: Option<&ItemView>,
        view: &DropView,
        visitor: &Visitor,
        choice: &Choice,
        cart: &CartBar,
    ) -> Option<Self> {
        let index = item.map_or(0, |item| item.index);
        let indexes = listing.tile_of(index)?;
        let details = &listing.items[index];
        let drop = item.map_or(&listing.drop, |item| &item.drop);

        let mut tile = Tile::new(listing, indexes);
        if let [only] = tile.picks.as_mut_slice() {
            let is_part = listing.tiles.len() > 1;
            only.variant = details.variant.as_deref().or(is_part.then(|| listing.drop.name()));
            only.price = None;
        }
        for pick in &mut tile.picks {
            // The link of a tile names its first item, which nobody has chosen.
            pick.is_linked = !listing.has_items() && choice.sku.as_deref() == Some(pick.sku);
            // The units that are "in someone's cart" may be the visitor's own.
            if visitor.held_units(pick.sku) > 0 && !pick.availability.is_free() {
                pick.availability.text.clear();
            }
        }

        Some(Controls {
            listing,
            items_html: items_html(listing, &tile, cart),
            has_one_item: indexes.len() == 1,
            quantity: Quantity::new(drop, view, visitor, choice.quantity),
            swatches: swatches(listing, index),
            price: tile.price,
            limit: details.product_limit.unwrap_or(drop.per_customer_limit),
        })
    }

    /// The most units that one can wait for, if the field allows more.
    fn waitlist_limit(&self) -> Option<u32> {
        self.quantity.as_ref().is_some_and(|quantity| quantity.most > PLACE_MAX).then_some(PLACE_MAX)
    }
}

fn items_html(listing: &Listing, tile: &Tile, cart: &CartBar) -> String {
    let drop = &listing.drop;
    let buttons = if tile.picks.len() == 1 { Buttons::in_dock(drop) } else { Buttons::in_list(drop) };
    let with_gaps = render(&OwnTile { tile, buttons, fingerprint: items::fingerprint(drop) });

    let own = cart.controls();
    let mut html = String::with_capacity(with_gaps.len());
    for (position, part) in with_gaps.split(GAP).enumerate() {
        html.push_str(part);
        if let Some(controls) = tile.picks.get(position).and_then(|pick| own.get(&pick.index)) {
            html.push_str(controls);
        }
    }
    html
}

fn swatches(listing: &Listing, shown: usize) -> Vec<Swatch<'_>> {
    let mut swatches = Vec::new();
    for tile in &listing.tiles {
        let first = &listing.items[tile[0]];
        if first.product_id == listing.items[shown].product_id {
            swatches.push(Swatch {
                name: first.variant.as_deref().unwrap_or(&first.sku),
                picture: items::picture_url(first, 160),
                query: items::query(first),
                is_shown: tile.contains(&shown),
            });
        }
    }
    if swatches.len() == 1 {
        swatches.clear();
    }
    swatches
}
