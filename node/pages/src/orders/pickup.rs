//! Pickup on the page of an order: the form for a name and a slot, and what a confirmed order says about it.

use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pickup::PickupChoice;

use super::checkout::Input;
use crate::forms::address::TypedAddress;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;
use crate::views::sale_terms;

const NAME: &str = "pickup_name";
const SLOT: &str = "slot";

/// Whether a submitted checkout was the one for pickup.
pub fn is_submitted(typed: &TypedAddress) -> bool {
    typed.contains_key(NAME)
}

/// Whether the checkout shows pickup instead of an address: as the request says, or else as the order is.
pub fn is_chosen(order: &Order, drop: &Drop, input: &Input, has_slots: bool) -> bool {
    if drop.pickup.is_none() || drop.ships_to.is_empty() {
        return drop.pickup.is_some();
    }
    match &input.typed {
        Some((typed, _)) => is_submitted(typed),
        None => has_slots && input.country.is_none() && input.wants_pickup.unwrap_or(order.pickup.is_some()),
    }
}

pub struct PickupForm {
    pub place: String,
    pub zone: String,
    pub name: String,
    pub name_error: Option<&'static str>,
    pub slots: Vec<SlotOption>,
    pub slot_error: Option<&'static str>,
}

pub struct SlotOption {
    pub value: String,
    pub label: String,
    pub is_selected: bool,
}

impl PickupForm {
    pub async fn load(context: &RequestContext, order: &Order, drop: &Drop, input: Input) -> Result<Self, PageError> {
        let (typed, wrong) = input.typed.unwrap_or_default();
        let stored = match order.pickup.as_ref().and_then(|pickup| pickup.slot.as_ref()) {
            Some(_) => context.api().get_optional(op::ReadOrderPickup::new(&order.id)).await?,
            None => None,
        };
        let (stored_name, stored_slot) = stored.map(|choice| (choice.name, choice.starts_at)).unzip();
        let own_name = context.account().filter(|account| !account.is_guest()).map(|own| own.display_name.clone());
        let chosen = typed.get(SLOT).cloned().or(stored_slot);
        let (open, zone) = (sale_terms::open_slots(drop, context.current_time()), sale_terms::zone(drop));
        let slots = open.iter().map(|slot| SlotOption {
            value: slot.starts_at.clone(),
            label: format::slot(zone, slot),
            // A slot that is gone is never replaced without the buyer.
            is_selected: chosen.as_ref().map_or(open.len() == 1, |chosen| *chosen == slot.starts_at),
        });
        let error = |field: &str, id| wrong.iter().any(|name| name == field).then(|| t(id));
        Ok(PickupForm {
            place: drop.pickup.as_ref().map(|pickup| pickup.place.clone()).unwrap_or_default(),
            zone: zone.to_owned(),
            name: typed.get(NAME).cloned().or(stored_name).or(own_name).unwrap_or_default(),
            name_error: error(NAME, "pickup-error-name"),
            slots: slots.collect(),
            slot_error: error(SLOT, "pickup-error-slot"),
        })
    }
}

/// Returns the names of the wrong fields, or none if name and slot were saved.
pub async fn save(context: &RequestContext, id: &str, typed: &TypedAddress) -> Result<Vec<String>, PageError> {
    let field = |name: &str| typed.get(name).map_or("", |value| trim_invisible(value));
    let choice = PickupChoice::builder().name(field(NAME)).starts_at(field(SLOT)).build();
    match context.api().request(op::SetOrderPickup::new(id, choice)).execute().await {
        Err(PageError::Refused(problem)) if !problem.errors.is_empty() => {
            let wrong = problem.errors.iter().map(|error| if error.pointer == "/name" { NAME } else { SLOT });
            Ok(wrong.map(str::to_owned).collect())
        }
        result => result.map(|()| Vec::new()),
    }
}

/// When, where and by whom a paid order is picked up, as far as that can still be read. Empty for other orders.
pub async fn lines(context: &RequestContext, order: &Order, drop: Option<&Drop>) -> Result<Vec<String>, PageError> {
    let Some(slot) = order.pickup.as_ref().and_then(|pickup| pickup.slot.as_ref()) else { return Ok(Vec::new()) };
    let choice = context.api().get_optional(op::ReadOrderPickup::new(&order.id)).await?;
    let when = format::slot_in(drop.map_or("UTC", sale_terms::zone), slot);
    let place = drop.and_then(|drop| drop.pickup.as_ref()).map(|pickup| pickup.place.clone());
    Ok([Some(when), place, choice.map(|choice| choice.name)].into_iter().flatten().collect())
}

pub fn is_collected(order: &Order) -> bool {
    order.pickup.as_ref().is_some_and(|pickup| pickup.collected_at.is_some())
}
