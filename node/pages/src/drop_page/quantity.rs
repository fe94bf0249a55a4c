//! The field for the number of units that one click asks for.

use livedrop_proto::rest::models::Drop;

use super::Visitor;
use crate::views::drop_view::DropView;

/// The most units that the API accepts for an order, and for a place on a waitlist or in a draw.
pub const ORDER_MAX: u32 = 1_000;
pub const PLACE_MAX: u32 = 10;
/// Up to so many, the quantity is selected from a list. Longer lists are awkward on a phone, so it is typed.
const LIST_MAX: u32 = 20;

pub struct Quantity {
    pub chosen: u32,
    pub most: u32,
}

impl Quantity {
    /// `None` if there is no choice.
    pub fn new(drop: &Drop, view: &DropView, visitor: &Visitor, chosen: Option<u32>) -> Option<Self> {
        // A cart can shrink while the page stays, so what it leaves of the limit does not count.
        let allowed = if drop.has_cart() { u32::MAX } else { visitor.allowance.units.unwrap_or(u32::MAX) };
        let most = most_units(drop, view).min(allowed);
        if most <= 1 || visitor.is_creator {
            return None;
        }
        Some(Quantity { chosen: chosen.unwrap_or(1).clamp(1, most), most })
    }

    /// The quantities to choose from, and whether each is selected; empty if it is typed.
    pub fn options(&self) -> Vec<(u32, bool)> {
        let last = if self.most <= LIST_MAX { self.most } else { 0 };
        (1..=last).map(|quantity| (quantity, quantity == self.chosen)).collect()
    }
}

/// Stock counts rather than what is left, which changes while the page is open.
fn most_units(drop: &Drop, view: &DropView) -> u32 {
    let takes_places = match view.class() {
        "upcoming" | "entering" => drop.draw.is_some() || drop.waiting_room.is_some(),
        status => status == "sold-out",
    };
    let stock = drop.items.iter().map(|item| u32::try_from(item.stock).unwrap_or(u32::MAX)).max().unwrap_or(1);
    let limit = if drop.per_customer_limit == 0 { u32::MAX } else { drop.per_customer_limit };
    let product_limit = drop.item_details.iter().filter_map(|item| item.product_limit).min().unwrap_or(u32::MAX);
    limit.min(product_limit).min(stock).min(if takes_places { PLACE_MAX } else { ORDER_MAX })
}
