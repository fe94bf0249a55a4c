//! What the planner and the table of a published drop say about the units that a seller adds to an item.

use livedrop_proto::rest::shelf::{Shelf, ShelfCount};
use livedrop_texts::text;

use crate::render::format;
use crate::serving::request_context::RequestContext;

/// What the shelf can give an item.
#[derive(Default)]
pub struct Supply {
    pub on_shelf: u64,
    /// For a one-off piece that is not on the shelf: says where it is, and asks whether the seller means another one.
    pub question: Option<String>,
}

impl Supply {
    pub fn of(context: &RequestContext, name: &str, shelf: &Shelf, variant: Option<&str>) -> Self {
        let Some(count) = shelf.count(variant) else { return Supply::default() };
        let is_away = shelf.one_off && count.made > 0 && count.on_shelf == 0;
        Supply { on_shelf: count.on_shelf, question: is_away.then(|| question(context, name, count)) }
    }
}

fn question(context: &RequestContext, name: &str, count: &ShelfCount) -> String {
    let asked = if let Some(place) = count.drops.first() {
        text("items-another-in-drop").with("drop", &place.name)
    } else if count.in_drops() > 0 {
        text("items-another-held")
    } else if count.sold == 0 {
        text("items-another-gone")
    } else if let Some(at) = &count.last_sold_at {
        text("items-another-sold-on").with("day", context.clock().with_dates().day(at))
    } else {
        text("items-another-sold")
    };
    asked.with("name", name).to_string()
}

/// `6 from your shelf, 4 new`, or nothing if the shelf has none. `added-units.js` says the same while the seller types.
pub fn split(added: u64, on_shelf: u64) -> String {
    let counted = |id, count: u64| text(id).with("count", count).to_string();
    if on_shelf == 0 {
        String::new()
    } else if added == 0 {
        counted("script-units-on-shelf", on_shelf)
    } else if added <= on_shelf {
        counted("script-units-from-shelf", added)
    } else {
        format!("{}, {}", counted("script-units-from-shelf", on_shelf), counted("script-units-new", added - on_shelf))
    }
}

/// Says that a quantity was lowered because units have left the shelf while the form was open.
pub fn lowered(on_shelf: u64, quantity: u64) -> String {
    text("items-shelf-shrunk").with("count", on_shelf).with("quantity", format::number(quantity)).to_string()
}
