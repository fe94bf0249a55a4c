//! What one account has to do with a drop.

use jiff::Timestamp;
use livedrop_pages_interface::statement::Stage;
use livedrop_proto::rest::messaging::Channels;
use livedrop_proto::rest::models::Drop;

use super::sale::statement_of;
use super::{Standing, open_picks};
use crate::engine::{Allowance, OfferState, Participation, PickState, Picks, UnpaidOrder};
use crate::render::format;
use crate::serving::request_context::RequestContext;
use crate::text;
use crate::views::bill;

/// A waiter's page asks for news after this many seconds for each place in line, so a long waitlist causes few requests.
const REFRESH_PER_PLACE_S: i64 = 3;
const REFRESH_MAX_S: i64 = 600;

/// The default is a stranger. It is read from this node: the min-index cookie covers the visitor's own changes.
#[derive(Default, Hash)]
pub struct Visitor {
    pub is_creator: bool,
    /// Newest first.
    pub unpaid_orders: Vec<UnpaidOrder>,
    /// The discount codes of those orders.
    pub discounts: Vec<CartDiscount>,
    pub picks: Option<Picks>,
    is_room_settled: bool,
    /// Whether the live stream tells of their place, as it does for an entrant of a waiting room.
    has_live_place: bool,
    /// For a follower before the opening: the id of the text that says how they will be notified.
    pub notified_by: Option<&'static str>,
    pub allowance: Allowance,
}

/// What the discount code of an unpaid order does.
#[derive(Hash)]
pub struct CartDiscount {
    /// What it takes off the items, in minor units.
    pub amount: u64,
    /// The code, and what it gives or why it gives nothing.
    pub words: String,
}

impl CartDiscount {
    async fn load(context: &RequestContext, order_id: &str) -> Option<Self> {
        let bill = bill::read(context, order_id).await.ok()?;
        let discount = bill.discount.as_ref()?;
        let effect = match bill::discount(&bill, format::money) {
            Some((_, amount)) => amount,
            None => discount.explanation.clone()?,
        };
        let words = text("discount-in-cart").with("code", discount.code.as_str()).with("effect", effect).to_string();
        Some(CartDiscount { amount: discount.amount.amount, words })
    }
}

impl Visitor {
    /// A failed read counts as nothing found, so that the drop stays visible.
    pub async fn load(context: &RequestContext, drop: &Drop) -> Self {
        let Some(account) = context.account() else { return Visitor::default() };
        if account.id == drop.creator_id {
            return Visitor { is_creator: true, ..Visitor::default() };
        }
        let participation = context.api().read_participation(&drop.id).await.unwrap_or_default();
        let Participation { unpaid_orders, picks, is_room_settled, channels, allowance } = participation;
        let gets_mail = context.sends_mail() && account.email_verified_at.is_some();
        let notified_by = channels.map(|channels| notified_by(&channels, gets_mail));
        let mut discounts = Vec::new();
        for order in unpaid_orders.iter().filter(|order| order.has_discount_code) {
            discounts.extend(Box::pin(CartDiscount::load(context, &order.id)).await);
        }
        Visitor {
            is_creator: false,
            discounts,
            unpaid_orders,
            has_live_place: drop.waiting_room.is_some() && picks.as_ref().is_some_and(|picks| picks.is_entrant),
            picks,
            is_room_settled,
            notified_by,
            allowance,
        }
    }

    /// The visitor as the key of a stencil. `None` if few others have the same panel: with an order, a place in line, or
    /// picks in a grid.
    pub fn common(&self, has_items: bool) -> Option<Visitor> {
        let has_own_picks =
            self.picks.as_ref().is_some_and(|picks| has_items || !picks.is_pending || picks.offer.is_some());
        if has_own_picks || !self.unpaid_orders.is_empty() || !self.allowance.items_at_limit.is_empty() {
            return None;
        }
        Some(Visitor {
            unpaid_orders: Vec::new(),
            discounts: Vec::new(),
            picks: self.picks.clone().map(|picks| Picks { version: 0, ..picks }),
            allowance: self.allowance.clone(),
            ..*self
        })
    }

    /// Whether the visitor has all that the drop allows, or all of the product of the item at this index.
    pub fn is_at_limit(&self, item: Option<usize>) -> bool {
        self.allowance.units == Some(0) || item.is_some_and(|item| self.allowance.items_at_limit.contains(&item))
    }

    /// When a hold or a place on the waitlist may have changed. The live updates are everybody's, and tell of neither.
    pub fn refresh_after_s(&self, now: Timestamp) -> Option<i64> {
        let position = self.positions().min().filter(|_| !self.has_live_place);
        let moved = position.map(|at| REFRESH_PER_PLACE_S.saturating_mul(i64::try_from(at).unwrap_or(i64::MAX)));
        let expires_at = self.unpaid_orders.iter().map(|order| order.hold_expires_at.timestamp()).min();
        let expired = expires_at.map(|at| at.as_second() - now.as_second() + 1);
        moved.into_iter().chain(expired).min().map(|seconds| seconds.clamp(REFRESH_PER_PLACE_S, REFRESH_MAX_S))
    }

    /// The least that each pick's position on the waitlist can be.
    fn positions(&self) -> impl Iterator<Item = u64> {
        self.picks.iter().flat_map(open_picks).filter_map(|pick| match &pick.state {
            PickState::Waiting(standing) => Some(standing.position),
            PickState::Entered | PickState::Ended => None,
        })
    }

    pub fn is_on_waitlist(&self) -> bool {
        self.positions().next().is_some()
    }

    /// Whether the visitor is in a waiting room or a draw that is still to come.
    pub fn has_pending_entry(&self) -> bool {
        self.picks.as_ref().is_some_and(|picks| picks.is_pending)
    }

    /// Whether the visitor may buy while what is left is only for entrants.
    pub fn is_entrant(&self) -> bool {
        self.picks.as_ref().is_some_and(|picks| picks.is_entrant || picks.is_pending)
    }

    fn has_open_offer(&self) -> bool {
        let offer = self.picks.as_ref().and_then(|picks| picks.offer.as_ref());
        offer.is_some_and(|offer| matches!(offer.state, OfferState::Held { .. }))
    }

    /// Whether the visitor has an open pick or an open offer.
    pub fn is_in_line(&self) -> bool {
        self.has_pending_entry() || self.is_on_waitlist() || self.has_open_offer()
    }

    /// Whether the waitlist takes a first or a further pick. Without a cart a buyer has one offer at a time.
    pub fn can_wait(&self, drop: &Drop) -> bool {
        let takes_more = drop.items.len() > 1 && (drop.has_cart() || !self.has_open_offer());
        !self.is_in_line() || takes_more
    }

    pub fn has_picked(&self, item: usize) -> bool {
        self.picks.iter().flat_map(open_picks).any(|pick| pick.item == item)
    }

    /// The units of an item in all unpaid orders.
    pub fn held_units(&self, sku: &str) -> u32 {
        self.unpaid_orders.iter().map(|order| order.units_of(sku)).sum()
    }

    /// Whether the visitor is in a waiting room whose rounds are not complete.
    pub fn awaits_result(&self, drop: &Drop, now: Timestamp) -> bool {
        let statement = self.picks.as_ref().and_then(|picks| statement_of(drop, self.is_room_settled, picks, now));
        statement.is_some_and(|statement| statement.stage == Stage::InRoom)
    }

    pub fn standing(&self, drop: &Drop, now: Timestamp) -> Standing {
        Standing::new(Some(drop), self.is_room_settled, self.picks.as_ref(), now)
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
