//! The photos of a drop's items, each with its state.

use std::cmp::Reverse;

use askama::Template;
use livedrop_proto::rest::models::Drop;
use livedrop_translations::{t, text};

use super::items::table::{Listed, ListedItem};
use super::{items, page_url};
use crate::render::format;
use crate::views::drop_view::awaits_room;

/// An open page gets the board again each second while the drop sells. The table has all items, and a search.
const TILES_MAX: usize = 200;

/// Which items are shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Filter {
    All,
    Available,
    Held,
    Sold,
}

impl Filter {
    const ALL: [Filter; 4] = [Filter::All, Filter::Available, Filter::Held, Filter::Sold];

    pub fn named(name: &str) -> Filter {
        Filter::ALL.into_iter().find(|filter| filter.name() == name).unwrap_or(Filter::All)
    }

    /// Its value in links.
    pub fn name(self) -> &'static str {
        match self {
            Filter::All => "all",
            Filter::Available => "available",
            Filter::Held => "held",
            Filter::Sold => "sold",
        }
    }

    fn label(self, drop: &Drop) -> &'static str {
        match self {
            Filter::All => t("board-all"),
            Filter::Available if items::is_open(drop) => t("board-for-sale"),
            Filter::Available => t("board-unsold"),
            Filter::Held => t("watch-unpaid"),
            Filter::Sold => t("watch-sold"),
        }
    }

    fn includes(self, item: &ListedItem) -> bool {
        match self {
            Filter::All => true,
            Filter::Available => item.counts.available > 0,
            Filter::Held => item.counts.held > 0,
            Filter::Sold => item.counts.sold > 0,
        }
    }
}

#[derive(Template)]
#[template(path = "studio/drop/board.html")]
pub struct Board {
    /// Empty if there is nothing to tell apart.
    tabs: Vec<Tab>,
    tiles: Vec<Tile>,
    hidden_items: usize,
    table_url: String,
    table_title: &'static str,
}

impl askama::filters::HtmlSafe for Board {}

struct Tab {
    url: String,
    label: String,
    is_current: bool,
}

struct Tile {
    index: usize,
    url: String,
    image: String,
    name: String,
    caption: String,
    state: String,
    /// The class of its state.
    tone: &'static str,
}

impl Board {
    pub fn new(listed: &Listed, chosen: Filter) -> Self {
        let drop = listed.drop;
        let mut shown: Vec<&ListedItem> = listed.items.iter().filter(|item| chosen.includes(item)).collect();
        // Before the opening, the seller can still make more of what most people will miss.
        if awaits_room(drop) {
            shown.sort_by_key(|item| Reverse(item.waiting.saturating_sub(item.counts.available)));
        }

        let tab = |filter: Filter| {
            let count = listed.items.iter().filter(|item| filter.includes(item)).count();
            Tab {
                url: format!("{}?show={}", page_url(&drop.id), filter.name()),
                label: format!("{} {count}", filter.label(drop)),
                is_current: filter == chosen,
            }
        };
        let has_tabs = chosen != Filter::All || listed.items.len() > 1;
        Board {
            tabs: if has_tabs { Filter::ALL.into_iter().map(tab).collect() } else { Vec::new() },
            tiles: shown.iter().take(TILES_MAX).map(|item| Tile::new(drop, item)).collect(),
            hidden_items: shown.len().saturating_sub(TILES_MAX),
            table_url: items::url(&drop.id),
            table_title: t(items::title(drop)),
        }
    }
}

impl Tile {
    fn new(drop: &Drop, item: &ListedItem) -> Self {
        let (state, tone) = state(drop, item);
        Tile {
            index: item.index,
            url: items::item_url(&drop.id, &item.details.sku),
            image: item.image_url(480),
            name: item.name(),
            caption: caption(drop, item),
            state,
            tone,
        }
    }
}

/// The words on an item's photo, and their class.
fn state(drop: &Drop, item: &ListedItem) -> (String, &'static str) {
    let counts = &item.counts;
    let is_single = counts.stock == 1;
    let (id, tone) = if item.details.taken_down {
        ("takedown-badge", "")
    } else if item.is_awaited {
        return (text("stock-up-to").with("count", counts.available).to_string(), "");
    } else if counts.available > 0 && !is_single && !drop.is_timed_edition() && !counts.is_unlimited() {
        return (text("board-left").with("count", counts.available).to_string(), "");
    } else if counts.available > 0 && items::is_open(drop) {
        ("board-for-sale", "")
    } else if drop.is_timed_edition() || counts.is_unlimited() || counts.stock == 0 {
        ("board-off-sale", "")
    } else if counts.available > 0 {
        ("board-unsold", "")
    } else if counts.held > 0 {
        (if is_single { "board-in-cart" } else { "watch-unpaid" }, "is-held")
    } else {
        (if is_single { "watch-sold" } else { "state-sold-out" }, "is-sold")
    };
    (t(id).to_owned(), tone)
}

/// `€24 · 7 sold · 2 waiting`
fn caption(drop: &Drop, item: &ListedItem) -> String {
    let counted = |id, count: u64| text(id).with("count", count);
    let mut parts = vec![format::money(&item.details.price)];
    let sold = item.counts.sold - item.refunded;
    if sold > 0 && item.counts.stock > 1 {
        parts.push(counted("edition-sold", sold).to_string());
    }
    if item.refunded > 0 {
        parts.push(counted("sales-units-refunded", item.refunded).to_string());
    }
    if item.waiting > 0 && awaits_room(drop) {
        parts.push(counted("watch-waiting-for", item.waiting).with("available", item.counts.available).to_string());
    } else if item.waiting > 0 {
        parts.push(counted("watch-waiting", item.waiting).to_string());
    }
    parts.join(" · ")
}
