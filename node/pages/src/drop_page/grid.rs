//! The grid of a drop's items. It is rendered once for all visitors, with a gap in each item for their own line.

use std::collections::{BTreeMap, HashMap};

use askama::Template;
use livedrop_proto::rest::items::ItemDetails;

use super::Listing;
use super::cart_bar::CartBar;
use super::items::{self, Availability};
use crate::render::format;
use crate::render::page_writer::{PageWriter, Piece};
use crate::shop::feedback::Action;
use crate::views::drop_view::{awaits_room, render};

/// Marks a gap in the template. What users wrote is escaped, so it cannot contain this.
const GAP: &str = "<slot></slot>";
/// An upper estimate of an item's markup, in bytes.
pub const ITEM_BYTES: usize = 2_048;
/// Longer blocks compress better, but a block with a line of the visitor is sent uncompressed.
const ITEMS_PER_BLOCK: usize = 10;

pub struct Grid {
    blocks: Vec<Block>,
}

struct Block {
    /// The HTML with empty gaps.
    piece: Piece,
    gaps: Vec<Gap>,
}

struct Gap {
    /// Its position in the HTML of its block, in bytes.
    offset: usize,
    /// The index of the item that it belongs to.
    item: usize,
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
    has_waitlist: bool,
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
                availability: listing.availability(*index),
                has_waitlist: listing.is_waitlist_open(&item.sku),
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
        let parts: Vec<&str> = html.split(GAP).collect();
        let mut items = listing.tiles.iter().flatten().copied();
        Grid { blocks: parts.chunks(ITEMS_PER_BLOCK).map(|parts| Block::new(parts, &mut items)).collect() }
    }

    /// Writes the grid with the picks and lines of this cart.
    pub fn write(&self, writer: &mut PageWriter, cart: Option<&CartBar>) {
        let mut own = BTreeMap::new();
        own.extend(cart.into_iter().flat_map(|cart| cart.controls()));
        for block in &self.blocks {
            block.write(writer, &own);
        }
    }

    pub fn html(&self, cart: &CartBar) -> String {
        let mut writer = PageWriter::new(false);
        self.write(&mut writer, Some(cart));
        String::from_utf8(writer.into_bytes()).expect("only text was written")
    }
}

impl Block {
    /// Each part is followed by the gap of the next item, as long as there is one.
    fn new(parts: &[&str], items: &mut impl Iterator<Item = usize>) -> Self {
        let mut html = String::with_capacity(parts.iter().map(|part| part.len()).sum());
        let mut gaps = Vec::with_capacity(parts.len());
        for part in parts {
            html.push_str(part);
            gaps.extend(items.next().map(|item| Gap { offset: html.len(), item }));
        }
        Block { piece: Piece::new(html), gaps }
    }

    /// `own` has the HTML for the gaps, by the indexes of their items.
    fn write(&self, writer: &mut PageWriter, own: &BTreeMap<usize, &str>) {
        if !self.gaps.iter().any(|gap| own.contains_key(&gap.item)) {
            writer.write_shared(&self.piece);
            return;
        }
        let html = self.piece.html();
        let mut written = 0;
        for gap in &self.gaps {
            writer.write_html(&html[written..gap.offset]);
            writer.write_html(own.get(&gap.item).copied().unwrap_or_default());
            written = gap.offset;
        }
        writer.write_html(&html[written..]);
    }
}
