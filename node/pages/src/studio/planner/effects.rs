//! What a change of a published drop would mean for other people. The editor says it beside each field.

use jiff::SignedDuration;
use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::pickup::PickupsQuery;
use livedrop_translations::{t, text};

use super::form::PlanForm;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::shipping::pickups;

/// Orders follow a pickup time until it has been over for this long.
const LATE: SignedDuration = SignedDuration::from_hours(3 * 24);

#[derive(Default)]
pub struct Effects {
    pub opening: Option<String>,
    /// Absent unless the drop is a draw whose entries have not closed.
    pub closing: Option<String>,
}

impl Effects {
    /// A new drop has none.
    pub fn of(edited: Option<&Drop>) -> Self {
        let Some(drop) = edited else { return Effects::default() };
        let in_room = drop.waiting_room.as_ref().map_or(0, |room| room.entrants);
        let open_draw = drop.draw.as_ref().filter(|draw| draw.status == DrawStatus::Open);
        Effects {
            opening: Some(with_entrants(t("effect-opening"), in_room)),
            closing: open_draw.map(|draw| with_entrants(t("effect-closing"), draw.entrants)),
        }
    }
}

fn with_entrants(effect: &str, entrants: u64) -> String {
    if entrants == 0 {
        return effect.to_owned();
    }
    format!("{effect} {}", text("effect-entrants").with("count", entrants))
}

/// For each row of pickup times, whether it is full and how many orders would move with it.
pub async fn of_slots(context: &RequestContext, drop: &Drop, form: &PlanForm) -> Result<Vec<String>, PageError> {
    let Some(pickup) = &drop.pickup else { return Ok(Vec::new()) };
    let ends_after = (context.now() - LATE).to_string();
    let query = PickupsQuery::builder().drop_id(drop.id.as_str()).ends_after(ends_after).uncollected(true).build();
    let awaited = pickups::read_all(context, query).await?;

    let mut notes = Vec::new();
    for [.., id] in &form.slots.rows {
        let mut parts = Vec::new();
        if let Some(slot) = pickup.slots.iter().find(|slot| slot.id.as_ref() == Some(id)) {
            if slot.full == Some(true) {
                parts.push(t("effect-slot-full").to_owned());
            }
            if let Some(totals) = awaited.iter().find(|totals| totals.slot.starts_at == slot.starts_at) {
                parts.push(text("effect-slot-orders").with("count", totals.orders).to_string());
            }
        }
        notes.push(parts.join(" · "));
    }
    Ok(notes)
}
