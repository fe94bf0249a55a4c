//! What pages and mails tell a buyer of their picks. Every open stream of a waiting room reads this, so it reads little.

mod room_positions;
mod standing;

use livedrop_domain::selling::draws::{self, Entrant, EntrantStatus, Stage};
use livedrop_domain::selling::drops::{Drop, Phase};
use livedrop_domain::selling::orders::{self, Order, Status};
use livedrop_domain::selling::waitlist::{self, PickList, Position};
use livedrop_domain::{AccountId, AliasId, DropId, FatalError, View};
use livedrop_pages_interface::engine::{Offer, OfferState, Pick, PickState, Picks, Standing, UnpaidLine};
use livedrop_serializers::format;

use self::room_positions::RoomPosition;
pub use self::room_positions::RoomPositions;
pub use self::standing::{statement, statement_of_offer};

/// Whose picks are read.
pub struct Lookup<'a> {
    pub drop_id: DropId,
    pub account_id: AccountId,
    /// Present if the drop has a waiting room or a draw.
    pub alias: Option<AliasId>,
    pub ranks: Ranks<'a>,
}

/// What has given the entrants their places.
pub enum Ranks<'a> {
    /// Nothing so far, or the drop has no entrants.
    Undecided,
    Draw {
        seed: [u8; 32],
    },
    /// `applied` is the applied index from before the read.
    Room {
        positions: &'a RoomPositions,
        applied: u64,
    },
}

impl<'a> Ranks<'a> {
    pub fn read(view: &dyn View, drop: &Drop, positions: &'a RoomPositions, applied: u64) -> Result<Self, FatalError> {
        if drop.has_room() && !drop.awaits_room() {
            return Ok(Ranks::Room { positions, applied });
        }
        let seed = if drop.draw.is_some() { load_seed(view, drop)? } else { None };
        Ok(seed.map_or(Ranks::Undecided, |seed| Ranks::Draw { seed }))
    }
}

/// What decides the places; `None` while they are unknown or secret.
pub fn load_seed(view: &dyn View, drop: &Drop) -> Result<Option<[u8; 32]>, FatalError> {
    if drop.has_room() {
        return (!drop.awaits_room()).then(|| draws::room_key(view, drop.id)).transpose();
    }
    let draw = draws::get(view, drop.id)?.filter(|draw| draw.stage == Stage::Drawn);
    Ok(draw.and_then(|draw| Some(draws::seed(drop.id, &draw.root?, &draws::randomness(&draw.signature?)))))
}

pub fn is_settled(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(drop.phase == Phase::Live && !waitlist::is_offering(view, drop)?)
}

impl Lookup<'_> {
    /// The picks, without the places that a draw gave them. Those are looked up afterwards, outside of the read.
    pub fn read(&self, view: &dyn View) -> Result<Option<Picks>, FatalError> {
        let is_pending = self.alias.is_some() && matches!(self.ranks, Ranks::Undecided);
        if !is_pending && let Some(list) = waitlist::list_of(view, self.drop_id, self.account_id)? {
            return self.of_list(view, &list).map(Some);
        }
        let entrant = self.alias.map(|alias| draws::entrant(view, self.drop_id, alias)).transpose()?.flatten();
        let entrant = entrant.filter(|entrant| entrant.status == EntrantStatus::In);
        Ok(entrant.map(|entrant| of_entrant(&entrant, is_pending)))
    }

    fn state_of(&self, view: &dyn View, list: &PickList, pick: &waitlist::Pick) -> Result<PickState, FatalError> {
        if let (Ranks::Room { positions, applied }, Some(_)) = (&self.ranks, list.rank) {
            let position = positions.of(view, *applied, self.drop_id, pick)?;
            return Ok(position.map_or(PickState::Ended, |RoomPosition { standing, estimate }| {
                PickState::Waiting(Standing { estimate, ..standing_shape(pick, standing) })
            }));
        }
        let standing = waitlist::standing(view, self.drop_id, pick, waitlist::COUNTED_MAX)?;
        let has_first_place = list.last_offer.is_none() && pick.sequence == list.rank.map(|rank| rank.place);
        Ok(standing.map_or(PickState::Ended, |standing| {
            PickState::Waiting(Standing { drawn_place: has_first_place.then_some(0), ..standing_shape(pick, standing) })
        }))
    }

    fn of_list(&self, view: &dyn View, list: &PickList) -> Result<Picks, FatalError> {
        let mut picks = Vec::with_capacity(list.picks.len());
        for pick in &list.picks {
            picks.push(Pick {
                item: pick.item.into(),
                quantity: pick.quantity,
                offered: pick.offered,
                price_at_entry: None,
                state: self.state_of(view, list, pick)?,
            });
        }
        let offer = list.last_offer.map(|id| orders::get(view, id)).transpose()?.flatten();
        Ok(Picks {
            picks,
            up_to: list.up_to(),
            version: list.version,
            is_pending: false,
            is_entrant: list.rank.is_some(),
            offer: offer.as_ref().map(offer_of),
        })
    }
}

/// The picks of an entry: before the opening or the draw, or after the entrant has lost their place.
fn of_entrant(entrant: &Entrant, is_pending: bool) -> Picks {
    let wanted = entrant.wanted();
    let pick = |(index, pick): (usize, &waitlist::Pick)| Pick {
        item: pick.item.into(),
        quantity: pick.quantity,
        offered: 0,
        price_at_entry: entrant.prices.as_ref().and_then(|prices| prices.get(index)).copied(),
        state: if is_pending { PickState::Entered } else { PickState::Ended },
    };
    Picks {
        picks: wanted.picks.iter().enumerate().map(pick).collect(),
        up_to: if is_pending { wanted.up_to } else { 0 },
        version: if is_pending { entrant.index } else { 0 },
        is_pending,
        is_entrant: true,
        offer: None,
    }
}

fn standing_shape(pick: &waitlist::Pick, standing: waitlist::PickStanding) -> Standing {
    let (Position::Exact(position) | Position::AtLeast(position)) = standing.position;
    Standing {
        position,
        is_exact: matches!(standing.position, Position::Exact(_)),
        estimate: None,
        drawn_place: None,
        is_source_full: standing.is_source_full,
        is_held_back: standing.is_held_back,
        is_moved_back: pick.is_moved_back(),
    }
}

pub fn unpaid_lines(order: &Order) -> Vec<UnpaidLine> {
    let mut lines = Vec::new();
    for line in order.lines() {
        lines.push(UnpaidLine { sku: line.sku.to_owned(), quantity: line.quantity, amount: line.amount().amount });
    }
    lines
}

fn offer_of(order: &Order) -> Offer {
    let state = match order.status {
        Status::Reserved | Status::Paying => {
            OfferState::Held { lines: unpaid_lines(order), hold_expires_at: format::time(order.held_until()) }
        }
        Status::Expired | Status::Cancelled | Status::Failed => OfferState::Lapsed,
        Status::Confirmed | Status::Refunding | Status::Refunded => OfferState::Ordered,
    };
    Offer { order_id: order.id.to_string(), state }
}
