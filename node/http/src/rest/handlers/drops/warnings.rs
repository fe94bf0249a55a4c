//! The `warnings` of the response to a request that sets the dates of a drop.

use livedrop_consensus::backend::read_state;
use livedrop_domain::Timestamp;
use livedrop_domain::selling::drops::{self, Drop, Edit, Slot};
use livedrop_proto::rest::drop_warnings;

use super::options::seconds;
use crate::rest::AppState;
use crate::rest::problem::Problem;

/// What a request has set. A date that has merely passed since an earlier request is no mistake.
#[derive(Default)]
pub(super) struct NewDates {
    /// Whether it may have changed the end or the time to pay.
    pub affects_draw: bool,
    pub has_ships_by: bool,
    pub added_slots: Vec<Slot>,
}

impl NewDates {
    pub fn of_new_drop(drop: &Drop) -> Self {
        let added_slots = drop.pickup().map(|pickup| pickup.slots.clone()).unwrap_or_default();
        NewDates { affects_draw: true, has_ships_by: true, added_slots }
    }

    /// The edit must not be applied yet, since its slots are compared with the stored ones.
    pub fn of_edit(state: &AppState, edit: &Edit) -> Result<Self, Problem> {
        let mut added_slots = Vec::new();
        if let Some(pickup) = &edit.options.pickup {
            let before = read_state(&*state.backend, |view| drops::get(view, edit.drop_id))?.value;
            let known = before.as_ref().and_then(Drop::pickup);
            added_slots.clone_from(&pickup.slots);
            for old in known.iter().flat_map(|known| &known.slots) {
                added_slots.retain(|slot| slot.starts_at != old.starts_at || slot.ends_at != old.ends_at);
            }
        }

        // A drop that ships nothing ends with its last slot.
        let has_rates = edit.terms.as_ref().is_some_and(|terms| terms.ships_to.is_some());
        let moves_end = edit.ends_at.is_some() || edit.options.pickup.is_some() || has_rates;
        let affects_draw =
            moves_end || edit.draw.is_some() || edit.hold_ms.is_some() || edit.options.offer_ms.is_some();
        let has_ships_by = edit.terms.as_ref().is_some_and(|terms| terms.ships_by.is_some());
        Ok(NewDates { affects_draw, has_ships_by, added_slots })
    }

    /// The codes for the drop as it is after the request.
    pub fn warnings(&self, drop: &Drop, now: Timestamp) -> Vec<String> {
        let now_ms = signed_ms(now);
        let ships_by = drop.terms.as_ref().and_then(|terms| terms.ships_by);

        let mut codes = Vec::new();
        if self.affects_draw && lacks_time_for_runners_up(drop) {
            codes.push(drop_warnings::NO_TIME_FOR_RUNNERS_UP.to_owned());
        }
        if self.has_ships_by && ships_by.is_some_and(|day| drop_warnings::is_day_past(day, now_ms)) {
            codes.push(drop_warnings::SHIPS_BY_PAST.to_owned());
        }
        if self.added_slots.iter().any(|slot| drop_warnings::is_slot_over(signed_ms(slot.ends_at), now_ms)) {
            codes.push(drop_warnings::PICKUP_SLOT_OVER.to_owned());
        }
        codes
    }
}

fn lacks_time_for_runners_up(drop: &Drop) -> bool {
    let Some(draw) = &drop.draw else { return false };
    let seconds_to_pay = drop_warnings::seconds_to_pay(drop.options.offer_ms.map(seconds), seconds(drop.hold_ms));
    drop_warnings::lacks_time_for_runners_up(signed_ms(draw.round_at), signed_ms(drop.ends_at), seconds_to_pay)
}

fn signed_ms(time: Timestamp) -> i64 {
    i64::try_from(time.0).unwrap_or(i64::MAX)
}
