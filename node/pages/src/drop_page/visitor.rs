//! What one account has to do with a drop.

use jiff::Timestamp;
use livedrop_proto::rest::messaging::Channels;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::waitlist::WaitlistPlace;

use super::RoomStanding;
use crate::engine::{Allowance, Entry, Participation, RoomEntry, RoomOutcome, UnpaidOrder};
use crate::render::format;
use crate::serving::request_context::RequestContext;

/// A waiter's page asks for news after this many seconds for each place in line, so a long waitlist causes few requests.
const REFRESH_PER_PLACE_S: i64 = 3;
const REFRESH_MAX_S: i64 = 600;

/// The default is a stranger. It is read from this node: the min-index cookie covers the visitor's own changes.
#[derive(Default)]
pub struct Visitor {
    pub is_creator: bool,
    pub unpaid_order: Option<UnpaidOrder>,
    pub waiting: Option<WaitlistPlace>,
    pub is_passed_over: bool,
    pub entry: Option<Entry>,
    pub room: Option<RoomEntry>,
    is_room_settled: bool,
    /// For a follower before the opening: the id of the text that says how they will be notified.
    pub notified_by: Option<&'static str>,
    pub allowance: Allowance,
}

impl Visitor {
    /// A failed read counts as nothing found, so that the drop stays visible.
    pub async fn load(context: &RequestContext, drop: &Drop) -> Self {
        let Some(account) = context.account() else { return Visitor::default() };
        if account.id == drop.creator_id {
            return Visitor { is_creator: true, ..Visitor::default() };
        }
        let participation = context.api().read_participation(&drop.id).await.unwrap_or_default();
        let Participation { unpaid_order, waiting, is_passed_over, room, is_room_settled, entry, channels, allowance } =
            participation;
        let gets_mail = context.sends_mail() && account.email_verified_at.is_some();
        let notified_by = channels.map(|channels| notified_by(&channels, gets_mail));
        Visitor {
            is_creator: false,
            unpaid_order,
            waiting,
            is_passed_over,
            entry,
            room,
            is_room_settled,
            notified_by,
            allowance,
        }
    }

    /// Whether the visitor has all that the drop allows, or all of the product of the item at this index.
    pub fn is_at_limit(&self, item: Option<usize>) -> bool {
        self.allowance.units == Some(0) || item.is_some_and(|item| self.allowance.items_at_limit.contains(&item))
    }

    /// When a hold or a place on the waitlist may have changed. The live updates are everybody's, and tell of neither.
    pub fn refresh_after_s(&self, now: Timestamp) -> Option<i64> {
        let waiting = self.waiting.as_ref().filter(|place| place.order_id.is_none());
        let moved = waiting.map(|place| place.position.map_or(REFRESH_MAX_S, |at| REFRESH_PER_PLACE_S * i64::from(at)));
        let expires_at = self.unpaid_order.as_ref().and_then(|order| format::parse_time(&order.hold_expires_at));
        let expired = expires_at.map(|at| at.as_second() - now.as_second() + 1);
        moved.into_iter().chain(expired).min().map(|seconds| seconds.clamp(REFRESH_PER_PLACE_S, REFRESH_MAX_S))
    }

    /// Whether the visitor is on the waitlist or in the waiting room, or has an open offer.
    pub fn is_in_line(&self) -> bool {
        let waits = |entry: &RoomEntry| matches!(entry.outcome, RoomOutcome::Pending | RoomOutcome::Waiting { .. });
        self.waiting.is_some() || self.room.as_ref().is_some_and(waits)
    }

    /// The entry in a waiting room, while it can be changed.
    pub fn pending_entry(&self) -> Option<&RoomEntry> {
        self.room.as_ref().filter(|entry| matches!(entry.outcome, RoomOutcome::Pending))
    }

    pub fn room_standing(&self, drop: &Drop) -> RoomStanding {
        RoomStanding::new(Some(drop), self.is_room_settled, self.room.as_ref())
    }

    /// Whether the visitor has entered a draw that is still to come.
    pub fn awaits_draw(&self) -> bool {
        self.entry.as_ref().is_some_and(|entry| entry.place.is_none())
    }
}

fn notified_by(channels: &Channels, gets_mail: bool) -> &'static str {
    let has_opening = |kinds: &[String]| kinds.iter().any(|kind| kind == "opening");
    match (has_opening(&channels.push), gets_mail && has_opening(&channels.mail)) {
        (true, true) => "drop-tells-by-push-and-mail",
        (true, false) => "drop-tells-by-push",
        (false, true) => "drop-tells-by-mail",
        (false, false) => "drop-tells-in-inbox",
    }
}
