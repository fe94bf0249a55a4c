//! The grid of a drop's items. It is rendered once for all visitors, with a gap in each item for their own line.

use std::collections::BTreeMap;

use askama::Template;

use super::cart_bar::CartBar;
use super::tile::{Buttons, Pick, Supply, Tile};
use super::{GridFilter, Listing, items};
use crate::render::html::{HtmlText, t};
use crate::render::page_writer::{PageWriter, Piece};
use crate::views::drop_view::render;

/// Marks a gap in the template. What users wrote is escaped, so it cannot contain this.
pub const GAP: &str = "<slot></slot>";
/// An upper estimate of an item's markup, in bytes.
pub const ITEM_BYTES: usize = 2_048;
/// Longer blocks compress better, but a block with a line of the visitor is sent uncompressed.
const ITEMS_PER_BLOCK: usize = 10;
const PHONE_COLUMNS: usize = 2;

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
    groups: &'a [Group<'a>],
    /// What the filter's field contains; absent if the grid has none.
    filter_text: Option<&'a str>,
    has_matches: bool,
    fingerprint: String,
    page_url: String,
    buttons: Buttons,
}

/// Tiles that are listed together.
struct Group<'a> {
    heading: Option<HtmlText>,
    tiles: Vec<Tile<'a>>,
    /// Whether its tiles are smaller.
    is_lesser: bool,
    /// How many of its photos are on the first screen. The others are loaded when they come near it.
    urgent_photos: usize,
}

/// Puts what is available first, and what is gone into a group of its own, unless the grid is large.
fn arrange<'a>(listing: &Listing, mut tiles: Vec<Tile<'a>>) -> Vec<Group<'a>> {
    let mut gone = Vec::new();
    if !listing.has_large_grid() {
        tiles.sort_by_key(Tile::supply);
        let remaining = tiles.partition_point(|tile| tile.supply() != Supply::Gone);
        if remaining > 0 {
            gone = tiles.split_off(remaining);
        }

        // A piece in a cart moves behind the available ones, and the next tile takes its place.
        let successors: Vec<usize> = tiles.iter().skip(1).map(|tile| tile.index).collect();
        for (tile, successor) in tiles.iter_mut().zip(successors) {
            if tile.is_one_off {
                tile.anchor_after_adding = successor;
            }
        }
    }

    let urgent_photos = if listing.has_tall_hero() { 0 } else { PHONE_COLUMNS };
    let mut groups = vec![Group { heading: None, tiles, is_lesser: false, urgent_photos }];
    if gone.is_empty() {
        return groups;
    }

    let is_lesser = gone.iter().all(|tile| tile.is_one_off);
    // The seller may also have withdrawn an item, or moved it to a later drop.
    let was_sold = |pick: &Pick| listing.drop.items.get(pick.index).is_some_and(|item| item.sold > 0);
    let heading = if !gone.iter().all(|tile| tile.picks.iter().any(was_sold)) {
        "grid-gone"
    } else if is_lesser {
        "item-sold"
    } else {
        "drop-sold-out"
    };
    groups.push(Group { heading: Some(t(heading)), tiles: gone, is_lesser, urgent_photos: 0 });
    groups
}

impl Grid {
    pub fn render(listing: &Listing, filter: Option<&GridFilter>) -> Self {
        let drop = &listing.drop;
        let mut tiles: Vec<Tile> = listing.tiles.iter().map(|indexes| Tile::new(listing, indexes)).collect();
        let mut filter_text = "";
        if let Some(filter) = filter {
            filter_text = filter.text.as_str();
            for tile in &mut tiles {
                let is_match = filter.matches(&tile.names());
                tile.is_hidden = !is_match;
            }
        }
        let has_matches = tiles.iter().any(|tile| !tile.is_hidden);
        let groups = arrange(listing, tiles);

        let html = render(&GridTemplate {
            groups: &groups,
            filter_text: listing.has_large_grid().then_some(filter_text),
            has_matches,
            fingerprint: items::fingerprint(drop),
            page_url: format!("/drops/{}", drop.id),
            buttons: Buttons::in_grid(drop),
        });

        let parts: Vec<&str> = html.split(GAP).collect();
        let mut items =
            groups.iter().flat_map(|group| &group.tiles).flat_map(|tile| &tile.picks).map(|pick| pick.index);
        Grid { blocks: parts.chunks(ITEMS_PER_BLOCK).map(|parts| Block::new(parts, &mut items)).collect() }
    }

    /// Writes the grid with the picks and lines of this cart.
    pub fn write(&self, writer: &mut PageWriter, cart: Option<&CartBar>) {
        let own = cart.map(CartBar::controls).unwrap_or_default();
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
