//! How many people are in a drop's waiting room, and which items they want.

use std::cmp::Reverse;

use askama::Template;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;

use super::numbers::VARIANTS_MAX;
use crate::studio::wording::item_name;

#[derive(Template)]
#[template(path = "studio/drop/demand.html")]
pub struct Demand {
    pub entrants: u64,
    /// The items that lack the most units first.
    rows: Vec<Row>,
    /// Whether there are several items to choose from.
    has_choices: bool,
    hidden_items: usize,
    items_url: String,
}

impl askama::filters::HtmlSafe for Demand {}

struct Row {
    name: String,
    waiting: u64,
    available: u64,
}

impl Demand {
    /// `None` unless the drop has a waiting room and has yet to open. `is_plain`: it sells one product without variants.
    pub fn of(drop: &Drop, waiting_per_item: &[u64], is_plain: bool) -> Option<Self> {
        let room = drop.waiting_room.as_ref().filter(|_| drop.status == DropStatus::Upcoming && !drop.taken_down)?;
        let mut items: Vec<_> = drop.items.iter().zip(waiting_per_item).enumerate().collect();
        items.sort_by_key(|(_, (item, waiting))| Reverse(waiting.saturating_sub(item.available)));
        let rows = items.into_iter().take(VARIANTS_MAX).map(|(index, (item, waiting))| Row {
            name: if is_plain { drop.name().to_owned() } else { item_name(drop, index) },
            waiting: *waiting,
            available: item.available,
        });
        Some(Demand {
            entrants: room.entrants,
            rows: rows.collect(),
            has_choices: drop.items.len() > 1,
            hidden_items: drop.items.len().saturating_sub(VARIANTS_MAX),
            items_url: super::items::url(&drop.id),
        })
    }
}
