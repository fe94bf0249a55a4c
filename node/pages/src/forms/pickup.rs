//! The fields for the name and the time of a pickup: in the checkout, and when its buyer or its seller moves it.

use askama::Template;
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pickup::{PickupChoice, PickupSlot};
use livedrop_proto::rest::problem::code;

use super::address::TypedAddress;
use super::note;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;
use crate::views::sale_terms;

const NAME: &str = "pickup_name";
const SLOT: &str = "slot";

/// Whether a submitted form was one for a pickup.
pub fn is_submitted(typed: &TypedAddress) -> bool {
    typed.contains_key(NAME)
}

/// The fields, without a `<form>` and a button.
#[derive(Template)]
#[template(path = "address/pickup.html")]
pub struct PickupFields {
    zone: String,
    name: String,
    /// The start of the selected slot.
    chosen: Option<String>,
    slots: Vec<PickupSlot>,
    /// The names of the fields with wrong input.
    wrong: Vec<String>,
}

impl askama::filters::HtmlSafe for PickupFields {}

struct SlotOption {
    value: String,
    label: String,
    is_selected: bool,
    is_full: bool,
}

impl PickupFields {
    /// Offers these slots, with the order's name and the start of its slot if it has them.
    pub fn new(zone: &str, slots: Vec<PickupSlot>, name: Option<String>, chosen: Option<String>) -> Self {
        PickupFields { zone: zone.to_owned(), name: name.unwrap_or_default(), chosen, slots, wrong: Vec::new() }
    }

    /// For a paid order, whose own slot is a choice even when it is over.
    pub fn of_paid(zone: &str, mut slots: Vec<PickupSlot>, name: Option<String>, own: &PickupSlot) -> Self {
        if slots.iter().all(|slot| slot.starts_at != own.starts_at) {
            slots.insert(0, own.clone());
        }
        PickupFields::new(zone, slots, name, Some(own.starts_at.clone()))
    }

    /// Shows input that was submitted, with errors at the `wrong` fields.
    pub fn refuse(&mut self, typed: &TypedAddress, wrong: Vec<String>) {
        if let Some(name) = typed.get(NAME) {
            self.name.clone_from(name);
        }
        self.chosen = typed.get(SLOT).cloned().or(self.chosen.take());
        self.wrong = wrong;
    }

    pub fn is_refused(&self) -> bool {
        !self.wrong.is_empty()
    }

    /// Why no time can be chosen, if so.
    pub fn obstacle(&self) -> Option<&'static str> {
        let id = if self.slots.is_empty() { "pickup-none-left" } else { "pickup-all-full" };
        self.slots.iter().all(is_full).then(|| t(id))
    }

    fn options(&self) -> Vec<SlotOption> {
        let option = |slot: &PickupSlot| {
            // A slot that is gone or full is never replaced without the buyer.
            let is_chosen = self.chosen.as_ref().map_or(self.slots.len() == 1, |chosen| *chosen == slot.starts_at);
            SlotOption {
                value: slot.starts_at.clone(),
                label: sale_terms::slot_label(&self.zone, slot),
                is_selected: is_chosen && !is_full(slot),
                is_full: is_full(slot),
            }
        };
        self.slots.iter().map(option).collect()
    }

    fn name_error(&self) -> Option<&'static str> {
        self.wrong.iter().any(|field| field == NAME).then(|| t("pickup-error-name"))
    }

    fn slot_error(&self) -> Option<&'static str> {
        let is_chosen_full =
            self.slots.iter().any(|slot| is_full(slot) && self.chosen.as_ref() == Some(&slot.starts_at));
        let id = if is_chosen_full { "detail-slot-full" } else { "pickup-error-slot" };
        self.wrong.iter().any(|field| field == SLOT).then(|| t(id))
    }
}

fn is_full(slot: &PickupSlot) -> bool {
    slot.full == Some(true)
}

/// The slots that an order can choose from, with the full ones.
pub async fn slots(context: &RequestContext, order_id: &str) -> Result<Vec<PickupSlot>, PageError> {
    Ok(context.api().get(op::ListOrderPickupSlots::new(order_id)).await?.slots)
}

/// Returns the names of the wrong fields, or none if name, slot and note were saved.
pub async fn save(context: &RequestContext, id: &str, typed: &TypedAddress) -> Result<Vec<String>, PageError> {
    let field = |name: &str| typed.get(name).map_or("", |value| trim_invisible(value));
    let choice = PickupChoice::builder().name(field(NAME)).starts_at(field(SLOT)).maybe_note(note::typed(typed));
    match context.api().request(op::SetOrderPickup::new(id, choice.build())).execute().await {
        Err(PageError::Refused(problem)) if problem.code == code::SLOT_FULL => Ok(vec![SLOT.to_owned()]),
        Err(PageError::Refused(problem)) if !problem.errors.is_empty() => {
            let wrong = problem.errors.iter().map(|error| match error.pointer.as_str() {
                "/name" => NAME,
                "/note" => note::FIELD,
                _ => SLOT,
            });
            Ok(wrong.map(str::to_owned).collect())
        }
        result => result.map(|()| Vec::new()),
    }
}
