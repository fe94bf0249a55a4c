//! Pickup on the page of an order: the form for a name and a slot, and what a confirmed order says about it.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pickup::PickupChoice;

use super::input::Input;
use crate::forms::pickup::{PickupFields, slots};
pub use crate::forms::pickup::{is_submitted, save};
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::sale_terms;

/// The hidden field of the form with which a buyer changes a paid pickup.
pub const IS_PAID: &str = "is_paid";

/// Whether the order can only be picked up: its drop ships nothing, or not all of its items.
pub fn is_required(order: &Order, drop: &Drop) -> bool {
    let ships = !drop.ships_to.is_empty();
    let must_be_picked_up = |sku: &str| {
        let details = drop.item_details.iter().find(|item| item.sku == sku);
        details.map_or(!ships, |item| item.must_be_picked_up(ships))
    };
    drop.pickup.is_some() && order.lines.iter().any(|line| must_be_picked_up(&line.sku))
}

/// Whether the checkout shows pickup instead of an address: as the request says, or else as the order is.
pub fn is_chosen(order: &Order, drop: &Drop, input: &Input, has_slots: bool) -> bool {
    let is_download = |sku: &str| drop.item_details.iter().any(|item| item.download && item.sku == sku);
    if order.pickup.is_none() && order.lines.iter().all(|line| is_download(&line.sku)) {
        return false;
    }
    if drop.pickup.is_none() || is_required(order, drop) {
        return drop.pickup.is_some();
    }
    match &input.typed {
        Some((typed, _)) => is_submitted(typed),
        None => has_slots && input.country.is_none() && input.wants_pickup.unwrap_or(order.pickup.is_some()),
    }
}

pub struct PickupForm {
    pub place: String,
    pub fields: PickupFields,
}

impl PickupForm {
    pub async fn load(context: &RequestContext, order: &Order, drop: &Drop, input: Input) -> Result<Self, PageError> {
        let (stored, slots) = tokio::try_join!(stored_choice(context, order), slots(context, &order.id))?;
        let (stored_name, stored_slot) = stored.map(|choice| (choice.name, choice.starts_at)).unzip();
        let own_name = context.account().filter(|account| !account.is_guest()).map(|own| own.display_name.clone());
        let mut fields = PickupFields::new(sale_terms::zone(drop), slots, stored_name.or(own_name), stored_slot);
        if let Some((typed, wrong)) = input.typed {
            fields.refuse(&typed, wrong);
        }
        Ok(PickupForm { place: drop.pickup.as_ref().map(|pickup| pickup.place.clone()).unwrap_or_default(), fields })
    }
}

/// The form with which the buyer changes a confirmed order's pickup.
pub struct PickupChange {
    pub fields: PickupFields,
    /// Whether the buyer can still choose another time, and not only change the name and the note.
    pub can_move: bool,
}

impl PickupChange {
    /// `None` if the order is not waiting for its pickup.
    pub async fn load(
        context: &RequestContext,
        order: &Order,
        drop: Option<&Drop>,
        input: &Input,
    ) -> Result<Option<Self>, PageError> {
        let is_awaited = !is_collected(order) && !is_no_show(order);
        let own = order.pickup.as_ref().and_then(|pickup| pickup.slot.as_ref()).filter(|_| is_awaited);
        let Some((own, drop)) = own.zip(drop) else { return Ok(None) };
        // Early access ends when the main sale starts, and has its times.
        let main = match &drop.main_drop_id {
            Some(id) => context.api().get_optional(op::ReadDrop::new(id)).await?,
            None => None,
        };
        let can_move = !matches!(main.as_ref().unwrap_or(drop).status, DropStatus::Ended | DropStatus::Cancelled);
        let slots = if can_move { slots(context, &order.id).await? } else { Vec::new() };
        let name = stored_choice(context, order).await?.map(|choice| choice.name);
        let mut fields = PickupFields::of_paid(sale_terms::zone(drop), slots, name, own);
        if let Some((typed, wrong)) = &input.typed {
            fields.refuse(typed, wrong.clone());
        }
        Ok(Some(PickupChange { fields, can_move }))
    }
}

async fn stored_choice(context: &RequestContext, order: &Order) -> Result<Option<PickupChoice>, PageError> {
    match order.pickup.as_ref().and_then(|pickup| pickup.slot.as_ref()) {
        Some(_) => context.api().get_optional(op::ReadOrderPickup::new(&order.id)).await,
        None => Ok(None),
    }
}

/// The buyer's note, whether it was given with an address or with a pickup.
pub async fn stored_note(context: &RequestContext, order: &Order) -> Result<Option<String>, PageError> {
    if order.shipping.as_ref().is_some_and(|shipping| shipping.country.is_some()) {
        let read = op::ReadOrderAddress::new(&order.id);
        return Ok(context.api().get_optional(read).await?.and_then(|address| address.note));
    }
    Ok(stored_choice(context, order).await?.and_then(|choice| choice.note))
}

/// When, where and by whom a paid order is picked up, as far as that can still be read. Empty for other orders.
pub async fn lines(context: &RequestContext, order: &Order, drop: Option<&Drop>) -> Result<Vec<String>, PageError> {
    let Some(slot) = order.pickup.as_ref().and_then(|pickup| pickup.slot.as_ref()) else { return Ok(Vec::new()) };
    let choice = stored_choice(context, order).await?;
    let when = format::slot_in(drop.map_or("UTC", sale_terms::zone), slot);
    let place = drop.and_then(|drop| drop.pickup.as_ref()).map(|pickup| pickup.place.clone());
    Ok([Some(when), place, choice.map(|choice| choice.name)].into_iter().flatten().collect())
}

pub fn is_collected(order: &Order) -> bool {
    order.pickup.as_ref().is_some_and(|pickup| pickup.collected_at.is_some())
}

pub fn is_no_show(order: &Order) -> bool {
    order.pickup.as_ref().is_some_and(|pickup| pickup.no_show_at.is_some())
}
