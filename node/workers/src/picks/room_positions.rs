//! The positions of a waiting room's entrants, who all ask at the same moment.
//!
//! Only the first few of each waitlist get an exact position. So each waitlist is read once for all entrants, and for
//! nearly all of them that is enough.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use livedrop_domain::selling::waitlist::{self, FIRST_AFTER_DRAW, Pick, PickStanding, Position, Sequence, Waitlist};
use livedrop_domain::{DropId, FatalError, View};

/// How many waiters are counted for a position.
const COUNTED: usize = 10;
/// With more waitlists than this, all are forgotten.
const FRONTS_MAX: usize = 4_096;

/// What was read of the waitlists.
#[derive(Default)]
pub struct RoomPositions(Mutex<Fronts>);

/// By drop and item.
type Fronts = HashMap<(DropId, u16), Front>;

/// The beginning of an item's waitlist.
#[derive(Clone, Copy)]
struct Front {
    /// It is at least as new as this log index.
    applied: u64,
    waitlist: Waitlist,
    /// The place of the last waiter who is counted; absent if there are fewer.
    last_counted: Option<Sequence>,
}

/// Where a pick stands.
pub struct RoomPosition {
    pub standing: PickStanding,
    /// About the position, if it is in the first round and too far back to be counted.
    pub estimate: Option<u64>,
}

impl RoomPositions {
    /// `None` if the pick does not wait. `applied` is the applied index from before `view` was taken.
    pub fn of(
        &self,
        view: &dyn View,
        applied: u64,
        drop: DropId,
        pick: &Pick,
    ) -> Result<Option<RoomPosition>, FatalError> {
        let Some(sequence) = pick.sequence else { return Ok(None) };
        let Front { waitlist, last_counted, .. } = self.front(view, applied, drop, pick.item)?;
        if sequence >= FIRST_AFTER_DRAW || last_counted.is_none_or(|last| sequence <= last) {
            let standing = waitlist::standing(view, drop, pick, COUNTED)?;
            return Ok(standing.map(|standing| RoomPosition { standing, estimate: None }));
        }
        let position = Position::AtLeast(COUNTED as u64 + 1);
        let mut standing = PickStanding { position, is_source_full: false, is_held_back: false };
        if waitlist.parked.is_some() {
            standing = PickStanding { position, ..waitlist::standing(view, drop, pick, 0)?.unwrap_or(standing) };
        }
        Ok(Some(RoomPosition { standing, estimate: Some(waitlist.estimated_position(sequence)) }))
    }

    fn front(&self, view: &dyn View, applied: u64, drop: DropId, item: u16) -> Result<Front, FatalError> {
        let known = self.fronts().get(&(drop, item)).copied();
        if let Some(front) = known.filter(|front| front.applied >= applied) {
            return Ok(front);
        }

        // Entrants who reconnect come between many log entries, few of which change a waitlist. Its row shows that without
        // a scan, unless waiters have changed places.
        let waitlist = waitlist::get(view, drop, item)?;
        let last_counted = match known {
            Some(front) if front.waitlist == waitlist && waitlist.is_irregular.is_none() => front.last_counted,
            _ => {
                let first = waitlist::waiters(view, drop, item, waitlist.first, COUNTED)?;
                first.get(COUNTED - 1).map(|(sequence, _)| *sequence)
            }
        };

        let front = Front { applied, waitlist, last_counted };
        let mut fronts = self.fronts();
        if fronts.len() >= FRONTS_MAX {
            fronts.clear();
        }
        fronts.insert((drop, item), front);
        Ok(front)
    }

    fn fronts(&self) -> MutexGuard<'_, Fronts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
