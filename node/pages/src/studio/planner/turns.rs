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

    /// Whether the choice is first come, first served. The released form sent nothing for it.
    pub fn is_first_come(&self) -> bool {
        !matches!(self.get(Field::Mode), "room" | "draw")
    }

    pub fn wants_protection(&self) -> bool {
        self.is(Field::Protection, "protected") && !self.lacks_mail
    }

    /// Whether a limit applies per card, which costs buyers no step. Only one level of protection says otherwise.
    pub fn limits_cards(&self) -> bool {
        !self.is(Field::Protection, "email")
    }

    /// The `share_per_source` of a new drop with this limit.
    pub fn shares(&self, limit: u32) -> Option<bool> {
        if self.has(Field::Venue) { Some(false) } else { (limit > 0 || self.has_room()).then_some(true) }
    }
}

/// Puts a new choice into `change`, which has the new limit already. `current` is the form of `drop` as it is stored.
pub fn change(change: &mut ChangeDrop, form: &PlanForm, current: &PlanForm, drop: &Drop) {
    let had_room = drop.waiting_room.is_some();
    // Opening now serves those who have joined.
    let keeps_room = had_room && form.is(Field::Mode, "room") && !form.has(Field::Edition);
    let has_room = keeps_room || form.has_room();
    change.waiting_room = (has_room != had_room).then_some(has_room);
    let gains_limit = drop.per_customer_limit == 0 && change.per_customer_limit.is_some_and(|limit| limit > 0);
    let changes_checks = (gains_limit || change.protected.is_some()) && drop.main_drop_id.is_none();
    change.limit_per_card = changes_checks.then_some(form.limits_cards());
    let needs_shares = (gains_limit || has_room && !had_room) && drop.share_per_source.is_none();
    let is_venue = form.has(Field::Venue);
    change.share_per_source = (needs_shares || is_venue != current.has(Field::Venue)).then_some(!is_venue);
}

/// Moves new items behind those of a drop with entrants, whose choices are positions. A new variant's row is next to its
/// product's. Returns whether any has moved.
pub fn append_new_items(items: &mut [NewDropItem], drop: &Drop) -> bool {
    let is_new = |item: &NewDropItem| drop.items.iter().all(|known| known.sku != item.sku);
    let has_moved = !items.is_sorted_by_key(is_new);
    items.sort_by_cached_key(is_new);
    has_moved
}
