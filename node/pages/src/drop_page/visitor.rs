//! What one account has to do with a drop.

use livedrop_proto::rest::messaging::Channels;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::waitlist::WaitlistPlace;

use super::RoomStanding;
use crate::engine::{Entry, Participation, RoomEntry, RoomOutcome, UnpaidOrder};
use crate::request_context::RequestContext;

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
}

impl Visitor {
    /// A failed read counts as nothing found, so that the drop stays visible.
    pub async fn load(context: &RequestContext, drop: &Drop) -> Self {
        let Some(account) = context.account() else { return Visitor::default() };
        if account.id == drop.creator_id {
            return Visitor { is_creator: true, ..Visitor::default() };
        }
        let participation = context.api().read_participation(&drop.id).await.unwrap_or_default();
        let Participation { unpaid_order, waiting, is_passed_over, room, is_room_settled, entry, channels } =
            participation;
        let gets_mail = context.sends_mail() && account.email_verified_at.is_some();
        let notified_by = channels.map(|channels| notified_by(&channels, gets_mail));
        Visitor { is_creator: false, unpaid_order, waiting, is_passed_over, entry, room, is_room_settled, notified_by }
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
