//! The waiting room in the requests and responses of a drop.

use livedrop_domain::selling::draws::{self, Draw};
use livedrop_domain::selling::drops::{self, Drop, DropOptions};
use livedrop_domain::{AccountId, DropId, FatalError, View};
use livedrop_proto::rest::Time;
use livedrop_proto::rest::entries::WaitingRoom;
use livedrop_proto::rest::models::NewDrop;
use livedrop_serializers::format;
use livedrop_translations::text;

use super::status::ensure_owner;
use crate::problem::Problem;
use crate::validation::Validator;
use crate::{AppState, consistency};

/// Records the fields of a new drop that contradict its waiting room.
pub fn check_new(validator: &mut Validator, body: &NewDrop) {
    if body.waiting_room == Some(true) {
        validator.ensure(body.starts_at.is_some(), "/starts_at", text("field-room-start"));
        validator.ensure(body.draw_at.is_none(), "/waiting_room", text("field-room-draw"));
        validator.ensure(body.timed_edition != Some(true), "/waiting_room", text("field-room-edition"));
    }
}

/// Rejects an edit that would combine a waiting room with a draw or a timed edition. The state machine does so too, but
/// cannot name the field.
pub async fn ensure_fits(
    state: &AppState,
    (drop_id, creator_id): (DropId, AccountId),
    change: &DropOptions,
) -> Result<(), Problem> {
    if change.waiting_room != Some(true) && change.timed_edition != Some(true) {
        return Ok(());
    }
    state.backend.linearizable().await?;
    let drop = ensure_owner(consistency::read_existing(state, |view| drops::get(view, drop_id)).await?, creator_id)?;
    let mut validator = Validator::default();
    if change.waiting_room.unwrap_or(drop.has_room()) {
        let is_edition = change.timed_edition.unwrap_or(drop.is_timed_edition());
        validator.ensure(drop.draw.is_none(), "/waiting_room", text("field-room-draw"));
        validator.ensure(!is_edition, "/waiting_room", text("field-room-edition"));
    }
    validator.finish()
}

/// The counts of a waiting room or a draw. Most drops have neither, and need no lookup.
pub fn load_entrants(view: &dyn View, drop: &Drop) -> Result<Option<Draw>, FatalError> {
    if drop.draw.is_some() || drop.has_room() { draws::get(view, drop.id) } else { Ok(None) }
}

/// The hash of the key that ranks the entrants, if the drop has a waiting room.
pub fn load_key_hash(view: &dyn View, drop: &Drop) -> Result<Option<[u8; 32]>, FatalError> {
    drop.has_room().then(|| draws::room_key_hash(view, drop.id)).transpose()
}

pub fn shape(drop: &Drop, counts: Option<&Draw>, key_hash: &[u8; 32]) -> WaitingRoom {
    WaitingRoom::builder()
        .opens_at(format::time(drop.room_opens_at()))
        .maybe_closed_at(drop.room_closed_at.map(format::time))
        .entrants(counts.map_or(0, |counts| counts.entrants))
        .key_hash(format::hex(key_hash))
        .build()
}

/// Until when only entrants can buy.
pub fn head_start_end(drop: &Drop) -> Option<Time> {
    drop.head_start.filter(|_| drop.stage() == drops::Stage::Live).map(|head_start| format::time(head_start.ends_at))
}
