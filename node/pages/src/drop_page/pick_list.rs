//! A buyer's picks with the buttons that edit them. The list is the same in a waiting room, in a draw and on the waitlist.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::models::Drop;

use super::quantity::PLACE_MAX;
use super::sale::full_name;
use super::{Listing, items};
use crate::engine::{Pick, PickState, Picks};
use crate::render::format;
use crate::shop::feedback::Action;
use crate::text;
use crate::views::drop_view::render;

/// The form field with the [`list_fingerprint`] of the picks that a page shows.
pub const PICKS_SHOWN: &str = "picks_shown";

/// Its buttons belong to the form `picks`.
#[derive(Template)]
#[template(path = "drop/pick_list.html")]
pub struct PickList {
    pub rows: Vec<Row>,
    /// How many of the picks the buyer wants.
    up_to: u32,
    /// The most that they can ask for.
    up_to_max: u32,
    url: String,
}

impl HtmlSafe for PickList {}

pub struct Row {
    index: usize,
    sku: String,
    label: String,
    /// Absent for the sizes of one product, and so is the price.
    picture: Option<String>,
    price: Option<String>,
    quantity: u32,
    can_lower: bool,
    can_raise: bool,
    /// HTML, which the grid shows too.
    controls: String,
}

#[derive(Template)]
#[template(path = "drop/pick_controls.html")]
struct PickControls<'a> {
    /// From 1.
    number: usize,
    is_waiting: bool,
    sku: &'a str,
    label: &'a str,
    url: String,
}

impl PickControls<'_> {
    /// It is asked only after the opening or the draw. Until then, a pick can be made again at no loss.
    fn question(&self) -> String {
        text("picks-confirm-remove").with("item", self.label).to_string()
    }
}

impl PickList {
    /// `None` if no pick is open.
    pub fn new(listing: &Listing, picks: &Picks) -> Option<Self> {
        let drop = &listing.drop;
        let url = Action::Cart.url(&drop.id);
        let is_waiting = !picks.is_pending;
        let mut rows = Vec::new();
        for pick in open_picks(picks) {
            let Some(item) = drop.items.get(pick.item) else { continue };
            let details = if listing.has_items() { listing.items.get(pick.item) } else { None };
            let label = item_name(drop, pick.item);
            let url = format!("{url}{}", listing.anchor(pick.item));
            let controls =
                render(&PickControls { number: rows.len() + 1, is_waiting, sku: &item.sku, label: &label, url });
            let product_limit = details.and_then(|details| details.product_limit).unwrap_or(PLACE_MAX);
            let most = PLACE_MAX.min(customer_limit(drop)).min(product_limit);
            let has_more = pick.quantity < most && u64::from(pick.quantity) < item.stock;
            rows.push(Row {
                index: pick.item,
                sku: item.sku.clone(),
                label,
                picture: details.map(|details| items::picture_url(details, 480)),
                price: details.map(|details| format::money(&details.price)),
                quantity: pick.quantity,
                can_lower: pick.quantity > pick.offered + 1,
                // A place on the waitlist cannot grow, because those behind it have joined while it was smaller.
                can_raise: picks.is_pending && has_more,
                controls,
            });
        }
        let up_to_max = up_to_max(drop, rows.len());
        (!rows.is_empty()).then_some(PickList { rows, up_to: picks.up_to, up_to_max, url })
    }

    fn one_fewer(&self) -> u32 {
        self.up_to.saturating_sub(1)
    }

    /// The HTML of each pick, by the index of its item.
    pub fn controls(&self) -> impl Iterator<Item = (usize, &str)> {
        self.rows.iter().map(|row| (row.index, row.controls.as_str()))
    }
}

/// The picks that can still get units, in order of preference.
pub fn open_picks(picks: &Picks) -> impl Iterator<Item = &Pick> {
    picks.picks.iter().filter(|pick| pick.state != PickState::Ended)
}

/// Tells apart lists that look different.
pub fn list_fingerprint(picks: Option<&Picks>) -> String {
    let open = picks.into_iter().flat_map(open_picks);
    open.map(|pick| format!("{}x{}", pick.item, pick.quantity)).collect::<Vec<_>>().join("-")
}

/// The most of so many picks that one buyer can get.
pub fn up_to_max(drop: &Drop, picks: usize) -> u32 {
    let turns = if drop.has_cart() { customer_limit(drop) } else { 1 };
    turns.min(u32::try_from(picks).unwrap_or(u32::MAX))
}

fn customer_limit(drop: &Drop) -> u32 {
    if drop.per_customer_limit == 0 { u32::MAX } else { drop.per_customer_limit }
}

/// The label of an item with details, or else its size, or else the product's name.
pub fn item_name(drop: &Drop, index: usize) -> String {
    match drop.items.get(index) {
        Some(item) if item.sku != DEFAULT_SKU && drop.item_details.is_empty() && !drop.has_cart() => item.sku.clone(),
        _ => full_name(drop, index),
    }
}
