//! The place and the slots of a drop's pickup, in requests and responses.

use livedrop_domain::selling::drops::{self, CAPACITY_MAX, Drop, PLACE_MAX, PickupTerms, SLOTS_MAX, Slot, Stage};
use livedrop_domain::{FatalError, View};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::pickup::Pickup;
use livedrop_serializers::format;
use livedrop_translations::text;

use crate::problem::{from_to, list_of};
use crate::validation::Validator;

const _: () = assert!(SLOTS_MAX == Pickup::SLOTS_MAX && PLACE_MAX == Pickup::PLACE_MAX);
const _: () = assert!(CAPACITY_MAX == Pickup::CAPACITY_MAX);

/// Checks the field `/pickup`, and sorts its slots.
pub fn checked(validator: &mut Validator, given: Pickup) -> PickupTerms {
    let place = trim_invisible(&given.place).to_owned();
    if given.slots.is_empty() {
        validator.ensure(place.is_empty(), "/pickup/slots", text("field-pickup-no-slots"));
        return PickupTerms::default();
    }
    validator.line(&place, 1..=PLACE_MAX, "/pickup/place");
    validator.ensure(given.slots.len() <= SLOTS_MAX, "/pickup/slots", list_of(SLOTS_MAX));
    let mut slots: Vec<(Slot, Option<u32>)> = Vec::new();
    for (at, slot) in given.slots.iter().enumerate().take(SLOTS_MAX) {
        let (start, end) = (format!("/pickup/slots/{at}/starts_at"), format!("/pickup/slots/{at}/ends_at"));
        let times = validator.time(Some(&slot.starts_at), &start).zip(validator.time(Some(&slot.ends_at), &end));
        let Some((starts_at, ends_at)) = times else { continue };
        validator.ensure(starts_at < ends_at, &end, text("planner-error-slot-end"));
        validator.ensure(
            slots.iter().all(|(other, _)| other.starts_at != starts_at),
            &start,
            text("planner-error-slot-twice"),
        );
        let fits = slot.capacity.is_none_or(|capacity| (1..=CAPACITY_MAX).contains(&capacity));
        validator.ensure(fits, &format!("/pickup/slots/{at}/capacity"), from_to(1, CAPACITY_MAX));
        let id = slot.id.as_deref().and_then(format::parse_slot_id);
        validator.ensure(id.is_some() || slot.id.is_none(), &format!("/pickup/slots/{at}/id"), text("field-slot-id"));
        slots.push((Slot { starts_at, ends_at, id }, slot.capacity));
    }
    slots.sort_by_key(|(slot, _)| slot.starts_at);
    let (slots, capacities): (Vec<_>, Vec<_>) = slots.into_iter().unzip();
    PickupTerms { place, slots, capacities: Some(capacities).filter(|all| all.iter().any(Option::is_some)) }
}

pub fn shape(terms: &PickupTerms) -> Pickup {
    let with_capacity = |slot: &Slot| {
        let mut shape = format::slot(*slot);
        shape.capacity = terms.capacity(slot.starts_at);
        shape
    };
    Pickup::builder().place(terms.place.as_str()).slots(terms.slots.iter().map(with_capacity).collect()).build()
}

/// Which slots of a drop are full, in their order. Empty once it has ended, so that a list of past drops counts no orders.
pub struct FullSlots(Vec<bool>);

impl FullSlots {
    pub fn load(view: &dyn View, drop: &Drop) -> Result<Self, FatalError> {
        let mut are_full = Vec::new();
        if let Some(terms) = drop.pickup()
            && drop.stage() != Stage::Ended
        {
            for slot in &terms.slots {
                are_full.push(drops::is_slot_full(view, drop, slot.starts_at)?);
            }
        }
        Ok(FullSlots(are_full))
    }

    pub fn add_to_etag(&self, parts: &mut Vec<u8>) {
        parts.extend(self.0.iter().copied().map(u8::from));
    }

    pub fn mark(&self, pickup: &mut Pickup) {
        for (slot, is_full) in pickup.slots.iter_mut().zip(&self.0) {
            slot.full = is_full.then_some(true);
        }
    }
}
