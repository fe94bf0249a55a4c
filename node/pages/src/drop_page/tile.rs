//! One tile of a grid: a photo with the items that it stands for.

use std::collections::HashMap;

use livedrop_proto::rest::items::ItemDetails;
use livedrop_proto::rest::models::Drop;

use super::Listing;
use super::items::{self, Availability, ItemState};
use crate::render::format;
use crate::shop::feedback::Action;
use crate::t;
use crate::views::drop_view::awaits_room;

/// The items that have the same product and picture: the sizes of a shirt share a tile, the colours of a yarn do not.
pub struct Tile<'a> {
    pub index: usize,
    /// The index of the tile at which a page without JavaScript opens after this one was added to the cart.
    pub anchor_after_adding: usize,
    pub name: String,
    pub picture: String,
    pub query: String,
    pub price: String,
    pub picks: Vec<Pick<'a>>,
    /// Where it is on sale, if this drop is over. It then has no picks.
    pub url_elsewhere: Option<&'a str>,
    /// Whether it stands for a single piece, which needs no count.
    pub is_one_off: bool,
    /// Whether the filter leaves it out. It is still sent, so that `grid.js` can bring it back.
    pub is_hidden: bool,
}

/// One item on its tile.
pub struct Pick<'a> {
    pub index: usize,
    pub sku: &'a str,
    pub label: String,
    /// Only beside other items.
    pub variant: Option<&'a str>,
    /// Absent if it shares the tile with others of the same price.
    pub price: Option<String>,
    pub availability: Availability,
    pub has_waitlist: bool,
    /// Whether it is the size that the link to the page names.
    pub is_linked: bool,
}

/// The words and targets of each item's buttons. The styles show the one that suits the drop's status and the item's.
pub struct Buttons {
    pub add: &'static str,
    pub wait: &'static str,
    pub enter: &'static str,
    pub add_url: String,
    pub pick_url: String,
    /// Whether the drop has a draw, or a waiting room and is still to open.
    pub takes_entries: bool,
    /// Whether a page without JavaScript returns to the tile.
    pub has_anchors: bool,
    pub is_large: bool,
}

impl Buttons {
    pub fn in_list(drop: &Drop) -> Self {
        Buttons {
            add: t(if drop.has_cart() { "item-add" } else { "drop-reserve" }),
            wait: t("item-waitlist"),
            enter: t("picks-choose"),
            add_url: add_action(drop).url(&drop.id),
            pick_url: Action::Cart.url(&drop.id),
            takes_entries: drop.draw.is_some() || awaits_room(drop),
            has_anchors: false,
            is_large: false,
        }
    }

    pub fn in_grid(drop: &Drop) -> Self {
        Buttons { has_anchors: true, ..Buttons::in_list(drop) }
    }

    pub fn in_dock(drop: &Drop) -> Self {
        let enter = if drop.items.len() > 1 {
            "picks-add"
        } else if drop.draw.is_some() {
            "drop-enter"
        } else {
            "room-page-join"
        };
        Buttons {
            add: t(if drop.has_cart() { "cart-add" } else { "drop-reserve" }),
            wait: t("drop-wait"),
            enter: t(enter),
            is_large: true,
            ..Buttons::in_list(drop)
        }
    }
}

/// Without a cart nothing can be added later, so the first click leads to the checkout.
pub fn add_action(drop: &Drop) -> Action {
    if drop.has_cart() { Action::Cart } else { Action::Buy }
}

/// What is left of a tile's items, in the order in which a grid shows its tiles.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Supply {
    /// Another drop sells it.
    Elsewhere,
    Available,
    /// Nothing can be bought at the moment, but not all is sold.
    Withheld,
    Gone,
}

impl Supply {
    pub fn of(listing: &Listing, indexes: &[usize]) -> Self {
        Supply::best_of(indexes.iter().map(|index| listing.availability(*index).state))
    }

    fn best_of(states: impl Iterator<Item = ItemState>) -> Self {
        let supplies = states.map(|state| match state {
            ItemState::Free => Supply::Available,
            ItemState::Held | ItemState::NoPickupTime => Supply::Withheld,
            ItemState::Sold | ItemState::Removed => Supply::Gone,
        });
        supplies.min().unwrap_or(Supply::Gone)
    }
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
    pub fn new(listing: &'a Listing, indexes: &[usize]) -> Self {
        let first = &listing.items[indexes[0]];
        let is_alone = indexes.len() == 1;
        let prices_differ = indexes.iter().any(|index| listing.items[*index].price != first.price);
        let pick = |index: &usize| {
            let item = &listing.items[*index];
            Pick {
                index: *index,
                sku: &item.sku,
                label: items::label(item),
                variant: (!is_alone).then(|| item.variant.as_deref().unwrap_or(&item.sku)),
                price: (is_alone || prices_differ).then(|| format::money(&item.price)),
                availability: listing.availability(*index),
                has_waitlist: listing.is_waitlist_open(&item.sku),
                is_linked: false,
            }
        };

        let next_run = listing.next_run.as_ref();
        let url_elsewhere = indexes.iter().find_map(|index| next_run?.item_url(&listing.items[*index].sku));

        Tile {
            index: indexes[0],
            anchor_after_adding: indexes[0],
            name: if is_alone { items::label(first) } else { first.name.clone() },
            picture: items::picture_url(first, 480),
            query: items::query(first),
            price: listing.price_of(indexes),
            picks: if url_elsewhere.is_some() { Vec::new() } else { indexes.iter().map(pick).collect() },
            url_elsewhere,
            is_one_off: is_alone && listing.drop.items.get(indexes[0]).is_some_and(|item| item.stock <= 1),
            is_hidden: false,
        }
    }

    pub fn supply(&self) -> Supply {
        if self.url_elsewhere.is_some() {
            return Supply::Elsewhere;
        }
        Supply::best_of(self.picks.iter().map(|pick| pick.availability.state))
    }

    /// Its name and those of its variants.
    pub fn names(&self) -> Vec<&str> {
        let mut names = vec![self.name.as_str()];
        for pick in &self.picks {
            if let Some(variant) = pick.variant {
                names.push(variant);
            }
        }
        names
    }

    /// `S, M, L`
    pub fn variant_names(&self) -> String {
        self.names()[1..].join(", ")
    }
}
