//! Where a signed-in visitor stands in a waiting room. It is part of the panel, and is pushed again when it changes.

use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::{DEFAULT_SKU, DropStatus};
use livedrop_proto::rest::models::Drop;

use super::dock::deadline_at;
use super::items;
use crate::engine::{RoomEntry, RoomOutcome};
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::render::layout::Frame;
use crate::serving::request_context::RequestContext;

/// A turn counts as unlikely with more than this many people ahead for each unpaid unit.
const AHEAD_PER_UNIT: u64 = 3;

/// It has no countdown and no count that changes with each sale, so that equal values need no update.
#[derive(PartialEq)]
pub enum RoomStanding {
    Outside,
    /// Without a result. The status of the drop selects the words.
    Entered(Entered),
    Held {
        order_id: String,
        item: Option<String>,
        expires_at: String,
    },
    Ordered {
        order_id: String,
    },
    Waiting(Waiting),
    /// The id of the text that says why nothing follows.
    Over(&'static str),
}

#[derive(PartialEq)]
pub struct Entered {
    /// Empty if there is nothing to choose from.
    choices: Vec<String>,
    quantity: u32,
    rises: Vec<PriceRise>,
}

#[derive(PartialEq)]
struct PriceRise {
    item: String,
    before: String,
    price: String,
}

#[derive(PartialEq)]
pub struct Waiting {
    place: u64,
    /// The first choice, and its units.
    item: Option<String>,
    stock: u64,
    /// The best of all choices.
    outlook: Outlook,
    was_passed_over: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outlook {
    AllSold,
    Unlikely,
    Possible,
}

#[derive(Template)]
#[template(path = "drop/room_standing.html")]
pub struct RoomFragment<'a> {
    frame: Frame,
    drop_id: &'a str,
    standing: &'a RoomStanding,
    now: Timestamp,
}

impl HtmlSafe for RoomFragment<'_> {}

impl<'a> RoomFragment<'a> {
    pub fn new(context: &RequestContext, drop_id: &'a str, standing: &'a RoomStanding) -> Self {
        RoomFragment { frame: context.frame(), drop_id, standing, now: context.current_time() }
    }

    fn deadline(&self, expires_at: &str) -> HtmlText {
        deadline_at(self.now, expires_at)
    }
}

impl RoomStanding {
    /// `drop` is absent while it is taken down. `is_settled` must not have been read after `entry`.
    pub fn new(drop: Option<&Drop>, is_settled: bool, entry: Option<&RoomEntry>) -> Self {
        let Some(entry) = entry else { return RoomStanding::Outside };
        let Some(drop) = drop.filter(|drop| !drop.taken_down) else {
            return RoomStanding::Over("room-page-unavailable");
        };
        match (&entry.outcome, drop.status) {
            (RoomOutcome::Held { order_id, sku, hold_expires_at }, _) => RoomStanding::Held {
                order_id: order_id.clone(),
                item: drop.items.iter().position(|item| item.sku == *sku).and_then(|index| label(drop, index)),
                expires_at: hold_expires_at.clone(),
            },
            (RoomOutcome::Ordered { order_id }, _) => RoomStanding::Ordered { order_id: order_id.clone() },
            (RoomOutcome::Lapsed, _) => RoomStanding::Over("room-page-lapsed"),
            (_, DropStatus::Ended) => RoomStanding::Over("room-page-ended"),
            (_, DropStatus::Cancelled) => RoomStanding::Over("room-page-cancelled"),
            (RoomOutcome::Out, _) => RoomStanding::Over("room-page-out"),
            (RoomOutcome::Waiting { places, was_passed_over }, DropStatus::Live | DropStatus::SoldOut)
                if is_settled =>
            {
                RoomStanding::Waiting(Waiting::new(drop, entry, places, *was_passed_over))
            }
            (RoomOutcome::Waiting { .. } | RoomOutcome::Pending, _) => RoomStanding::Entered(Entered::new(drop, entry)),
        }
    }

    pub fn awaits_result(&self) -> bool {
        matches!(self, RoomStanding::Entered(_))
    }

    pub fn order_id(&self) -> Option<&str> {
        match self {
            RoomStanding::Held { order_id, .. } | RoomStanding::Ordered { order_id } => Some(order_id),
            _ => None,
        }
    }
}

impl Entered {
    fn new(drop: &Drop, entry: &RoomEntry) -> Self {
        let rise = |(index, before): (&usize, &u64)| {
            let price = drop.item_details.get(*index).map_or(&drop.product.price, |item| &item.price);
            (price.amount > *before).then(|| PriceRise {
                item: drop.item_details.get(*index).map_or_else(|| drop.product.name.clone(), items::label),
                before: format::money(&Money { amount: *before, currency: price.currency.clone() }),
                price: format::money(price),
            })
        };
        let mut rises: Vec<PriceRise> = entry.choices.iter().zip(&entry.prices).filter_map(rise).collect();
        // The sizes of a product without item details have one price.
        rises.dedup();
        let choices = entry.choices.iter().filter_map(|index| label(drop, *index)).collect();
        Entered { choices, quantity: entry.quantity, rises }
    }
}

impl Waiting {
    fn new(drop: &Drop, entry: &RoomEntry, places: &[u64], was_passed_over: bool) -> Self {
        let chosen = || entry.choices.iter().filter_map(|index| drop.items.get(*index)).zip(places);
        let outlooks = chosen().map(|(item, place)| Outlook::of(*place, item.stock, item.held + item.available));
        Waiting {
            place: places.first().copied().unwrap_or_default(),
            item: entry.choices.first().and_then(|index| label(drop, *index)),
            stock: chosen().next().map_or(0, |(item, _)| item.stock),
            outlook: outlooks.max().unwrap_or(Outlook::AllSold),
            was_passed_over,
        }
    }

    fn place_text(&self) -> HtmlText {
        let text = match &self.item {
            Some(item) => t("room-page-place-for").with("item", item),
            None => t("room-page-place"),
        };
        text.with("place", format::ordinal(self.place)).with("stock", self.stock)
    }
}

impl Outlook {
    fn of(place: u64, stock: u64, unpaid: u64) -> Self {
        match place.saturating_sub(stock + 1) {
            _ if unpaid == 0 => Outlook::AllSold,
            ahead if ahead > unpaid.saturating_mul(AHEAD_PER_UNIT) => Outlook::Unlikely,
            _ => Outlook::Possible,
        }
    }

    fn text(self) -> HtmlText {
        t(match self {
            Outlook::AllSold => "room-page-all-sold",
            Outlook::Unlikely => "room-page-far",
            Outlook::Possible => "room-page-some-unpaid",
        })
    }
}

/// `None` for the only item of a drop without sizes.
fn label(drop: &Drop, index: usize) -> Option<String> {
    match drop.item_details.get(index) {
        Some(item) => Some(items::label(item)),
        None => drop.items.get(index).map(|item| item.sku.clone()).filter(|sku| sku != DEFAULT_SKU),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_outlook_compares_those_ahead_with_the_unpaid_units() {
        assert_eq!(Outlook::of(501, 500, 1), Outlook::Possible);
        assert_eq!(Outlook::of(531, 500, 10), Outlook::Possible);
        assert_eq!(Outlook::of(532, 500, 10), Outlook::Unlikely);
        assert_eq!(Outlook::of(501, 500, 0), Outlook::AllSold);
    }
}
