//! How buyers get their turn: from a waiting room, by arrival or by a draw, and with a share for each source.

use livedrop_proto::rest::items::NewDropItem;
use livedrop_proto::rest::models::{ChangeDrop, Drop};

use super::field::Field;
use super::form::PlanForm;

impl PlanForm {
    /// Whether the drop gets a waiting room. Where there can be none, it keeps the rest of its answer about demand.
    pub fn has_room(&self) -> bool {
        self.is(Field::Mode, "room") && !self.opens_now() && !self.has(Field::Edition)
    }

    /// Whether the choice is first come, first served.
    pub fn is_first_come(&self) -> bool {
        !matches!(self.get(Field::Mode), "room" | "draw")
    }

    pub fn wants_protection(&self) -> bool {
        self.is(Field::Protection, "protected") && !self.lacks_mail
    }
}

/// Puts a new choice into `change`. `current` is the form of `drop` as it is stored.
pub fn change(change: &mut ChangeDrop, form: &PlanForm, current: &PlanForm, drop: &Drop) {
    let had_room = drop.waiting_room.is_some();
    // Opening now serves those who have joined.
    let keeps_room = had_room && form.is(Field::Mode, "room") && !form.has(Field::Edition);
    let has_room = keeps_room || form.has_room();
    change.waiting_room = (has_room != had_room).then_some(has_room);

    let is_venue = form.has(Field::Venue);
    change.share_per_source = (is_venue != current.has(Field::Venue)).then_some(!is_venue);
}

/// Moves new items behind those of a drop with entrants, whose choices are positions. A new variant's row is next to its
/// product's. Returns whether any has moved.
pub fn append_new_items(items: &mut [NewDropItem], drop: &Drop) -> bool {
    let is_new = |item: &NewDropItem| drop.items.iter().all(|known| known.sku != item.sku);
    let has_moved = !items.is_sorted_by_key(is_new);
    items.sort_by_cached_key(is_new);
    has_moved
}
