//! What a drop's page shows an entrant of its waiting room. Every open stream reads this, so it takes only point reads.

use livedrop_bridge::engine::{RoomEntry, RoomOutcome};
use livedrop_domain::draws::{self, Entrant, EntrantStatus};
use livedrop_domain::drops::{Drop, Phase};
use livedrop_domain::orders::{self, Order, Status};
use livedrop_domain::{AliasId, DropId, FatalError, View, waitlist};
use livedrop_schema::format;

use crate::rest::AppState;
use crate::rest::problem::Problem;

/// An entry as it is stored. The place is looked up afterwards, outside of the read.
pub struct FoundRoomEntry {
    alias: AliasId,
    entrant: Entrant,
    progress: Progress,
}

enum Progress {
    Waiting { key: [u8; 32], was_passed_over: bool },
    Other(RoomOutcome),
}

pub fn is_settled(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(drop.phase == Phase::Live && !waitlist::is_offering(view, drop)?)
}

/// `None` also for an entrant who has joined the waitlist again: they are an ordinary waiter.
pub fn load(
    view: &dyn View,
    drop_id: DropId,
    alias: AliasId,
    has_opened: bool,
) -> Result<Option<FoundRoomEntry>, FatalError> {
    let entrant = draws::entrant(view, drop_id, alias)?.filter(|entrant| entrant.status == EntrantStatus::In);
    let Some(entrant) = entrant else { return Ok(None) };
    let account = entrant.account_id;
    if waitlist::awaited_order(view, drop_id, account)?.is_some_and(|order| order != entrant.order_id) {
        return Ok(None);
    }
    let offer = orders::get(view, entrant.order_id)?;
    let progress = match (offer, waitlist::is_waiting(view, drop_id, account)?) {
        (Some(order), _) => Progress::Other(outcome_of(order)),
        (None, _) if !has_opened => Progress::Other(RoomOutcome::Pending),
        (None, true) => Progress::Waiting {
            key: draws::room_key(view, drop_id)?,
            was_passed_over: waitlist::was_passed_over(view, drop_id, account)?,
        },
        (None, false) => Progress::Other(RoomOutcome::Out),
    };
    Ok(Some(FoundRoomEntry { alias, entrant, progress }))
}

fn outcome_of(offer: Order) -> RoomOutcome {
    let order_id = offer.id.to_string();
    match offer.status {
        Status::Reserved | Status::Paying => {
            RoomOutcome::Held { order_id, hold_expires_at: format::time(offer.held_until()), sku: offer.sku }
        }
        Status::Expired | Status::Cancelled | Status::Failed => RoomOutcome::Lapsed,
        Status::Confirmed | Status::Refunding | Status::Refunded => RoomOutcome::Ordered { order_id },
    }
}

impl FoundRoomEntry {
    pub fn is_waiting(&self) -> bool {
        matches!(self.progress, Progress::Waiting { .. })
    }

    pub async fn for_page(self, state: &AppState, drop_id: DropId) -> Result<RoomEntry, Problem> {
        let FoundRoomEntry { alias, entrant, progress } = self;
        let outcome = match progress {
            Progress::Waiting { key, was_passed_over } => {
                let mut places = Vec::new();
                for item in entrant.items() {
                    places.push(state.drop_caches().places.number(state, drop_id, &key, (alias, item)).await?);
                }
                RoomOutcome::Waiting { places, was_passed_over }
            }
            Progress::Other(outcome) => outcome,
        };
        Ok(RoomEntry {
            choices: entrant.items().map(usize::from).collect(),
            prices: entrant.prices.unwrap_or_default(),
            quantity: entrant.quantity,
            outcome,
        })
    }
}
