//! What has become of a visitor's picks. It is part of the bar, and with a waiting room it is pushed again when it changes.

use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::{DEFAULT_SKU, DropStatus};
use livedrop_proto::rest::models::Drop;

use super::dock::deadline_at;
use super::pick_list::{PickList, item_name, list_fingerprint, open_picks};
use crate::engine::{self, Offer, OfferState, Pick, PickState, Picks};
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::render::layout::Frame;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::has_items;
use crate::views::sale_terms;

/// A turn counts as unlikely with more than this many people ahead for each unpaid unit.
const AHEAD_PER_UNIT: u64 = 3;

/// It has no countdown and no count that changes with each sale, so that equal values need no update.
#[derive(Default, PartialEq)]
pub struct Standing {
    stage: Stage,
    /// What the visitor must see: a higher price, an item that is gone, or that others are served first.
    warnings: Vec<HtmlText>,
    /// What they have picked and what happens next. A grid shows it with the open list.
    notes: Vec<HtmlText>,
    /// Several sizes of one product. The cart bar has the list of a drop with items.
    list: Option<PickList>,
    list_fingerprint: String,
}

#[derive(Default, PartialEq)]
enum Stage {
    #[default]
    Outside,
    /// Without a result. The status of the drop selects the words.
    InRoom,
    InDraw,
    Turn(Turn),
    Ordered {
        order_id: String,
    },
    Waiting(Waiting),
    /// Says why nothing follows.
    Over(HtmlText),
}

#[derive(PartialEq)]
struct Turn {
    headline: HtmlText,
    order_id: String,
    /// Absent if the cart bar has the timer and the button.
    expires_at: Option<String>,
    /// The picks that were served in part.
    shortfalls: Vec<HtmlText>,
}

#[derive(PartialEq)]
struct Waiting {
    headline: HtmlText,
    /// Whether others have all that the visitor has picked, so that whatever is available is something else.
    has_missed_all: bool,
}

/// A pick on the waitlist.
struct WaitingPick<'a> {
    pick: &'a Pick,
    standing: &'a engine::Standing,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outlook {
    AllSold,
    Unlikely,
    Possible,
}

#[derive(Template)]
#[template(path = "drop/standing.html")]
pub struct StandingFragment<'a> {
    frame: Frame,
    drop_id: &'a str,
    standing: &'a Standing,
    now: Timestamp,
}

impl HtmlSafe for StandingFragment<'_> {}

impl<'a> StandingFragment<'a> {
    pub fn new(context: &RequestContext, drop_id: &'a str, standing: &'a Standing) -> Self {
        StandingFragment { frame: context.frame(), drop_id, standing, now: context.current_time() }
    }

    fn deadline(&self, expires_at: &str) -> HtmlText {
        deadline_at(self.now, expires_at)
    }
}

impl Standing {
    /// `drop` is absent while it is taken down. `is_settled` must not have been read after `picks`.
    pub fn new(drop: Option<&Drop>, is_settled: bool, picks: Option<&Picks>, now: Timestamp) -> Self {
        let Some(picks) = picks else { return Standing::default() };
        let Some(drop) = drop.filter(|drop| !drop.taken_down) else {
            return Standing { stage: Stage::Over(t("room-page-unavailable")), ..Standing::default() };
        };
        let places = places(picks);
        let mut standing = Standing { stage: Stage::of(drop, is_settled, picks, &places), ..Standing::default() };
        match &standing.stage {
            Stage::InRoom | Stage::InDraw => standing.describe_picks(drop, picks),
            Stage::Waiting(_) => {
                standing.describe_picks(drop, picks);
                standing.describe_wait(drop, picks, &places, now);
            }
            Stage::Turn(_) if places.iter().any(|place| place.pick.offered == 0) => {
                standing.notes.push(t("picks-others-kept"));
            }
            _ => {}
        }

        if let Some(until) = &drop.entrants_first_until
            && picks.is_entrant
            && drop.draw.is_some()
            && drop.status == DropStatus::Live
        {
            standing.notes.push(t("picks-leftovers").with("time", format::near(until)));
        }
        standing
    }

    /// Whether the visitor is in a waiting room whose rounds are not complete.
    pub fn awaits_result(&self) -> bool {
        self.stage == Stage::InRoom
    }

    pub fn has_result(&self) -> bool {
        !matches!(self.stage, Stage::Outside | Stage::InRoom | Stage::InDraw)
    }

    pub fn order_id(&self) -> Option<&str> {
        match &self.stage {
            Stage::Turn(Turn { order_id, .. }) | Stage::Ordered { order_id } => Some(order_id),
            _ => None,
        }
    }

    fn describe_picks(&mut self, drop: &Drop, picks: &Picks) {
        let open: Vec<&Pick> = open_picks(picks).collect();
        let gone = |pick: &Pick| sold_early(drop, pick).filter(|_| picks.is_pending);
        let numbered = open.iter().zip(1..);
        self.warnings =
            numbered.filter_map(|(pick, number)| gone(pick).or_else(|| warning(drop, pick, number))).collect();
        // The sizes of a product without item details have one price.
        self.warnings.dedup();
        if has_items(drop) {
            return;
        }
        let [only] = open.as_slice() else {
            self.list = PickList::new(drop, None, picks);
            self.list_fingerprint = list_fingerprint(Some(picks));
            return;
        };
        if drop.items.get(only.item).is_some_and(|item| item.sku != DEFAULT_SKU) {
            self.notes.push(t("picks-only").with("item", item_name(drop, only.item)));
        }
        if only.quantity > 1 {
            self.notes.push(t("picks-quantity").with("count", only.quantity.saturating_sub(only.offered)));
        }
    }

    fn describe_wait(&mut self, drop: &Drop, picks: &Picks, places: &[WaitingPick], now: Timestamp) {
        if places.iter().any(|place| place.standing.is_moved_back) {
            self.warnings.push(t("share-page-moved-back"));
        }
        if places.iter().any(|place| place.standing.is_source_full) {
            self.warnings.push(t("share-page-passed-over"));
        }
        let lacks_pickup_time = |place: &WaitingPick| sale_terms::lacks_pickup_time(drop, place.pick.item, now);
        if places.iter().any(lacks_pickup_time) {
            self.warnings.push(t("picks-no-pickup-time"));
        }
        if places.iter().any(|place| place.standing.is_held_back && !lacks_pickup_time(place)) {
            self.warnings.push(t("picks-at-limit"));
        }
        // A press for the waiting room that arrives after the opening leads here.
        if drop.waiting_room.is_some() && !picks.is_entrant {
            self.notes.push(t("room-page-missed"));
        }
        let outlook = places.iter().map(|place| place.outlook(drop)).max();
        self.notes.push(t(match outlook {
            _ if !picks.is_entrant => "drop-at-your-turn",
            _ if is_draw_offering(drop, picks, places) => "drop-offers-pending",
            Some(Outlook::Possible) => "room-page-some-unpaid",
            Some(Outlook::Unlikely) => "room-page-far",
            Some(Outlook::AllSold) | None => "room-page-all-sold",
        }));
    }
}

impl Stage {
    fn of(drop: &Drop, is_settled: bool, picks: &Picks, places: &[WaitingPick]) -> Self {
        let is_from_room = drop.waiting_room.is_some() && (picks.is_entrant || picks.is_pending);
        let is_selling = matches!(drop.status, DropStatus::Live | DropStatus::SoldOut);
        let is_over = matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled);
        let is_waiting = !places.is_empty() && !is_over;
        // A winner's order grows with each round, so it is shown when they are complete.
        if is_from_room && is_waiting && is_selling && !is_settled {
            return Stage::InRoom;
        }
        match &picks.offer {
            Some(Offer { order_id, state: OfferState::Held { hold_expires_at, .. } }) => Stage::Turn(Turn {
                headline: t(if drop.draw.is_some() && picks.is_entrant { "drop-won" } else { "shop-your-turn" }),
                order_id: order_id.clone(),
                expires_at: (!has_items(drop)).then(|| hold_expires_at.clone()),
                shortfalls: places.iter().filter_map(|place| shortfall(drop, place.pick)).collect(),
            }),
            _ if is_waiting && is_from_room && !is_selling => Stage::InRoom,
            _ if is_waiting => Stage::Waiting(Waiting::new(drop, picks, places)),
            _ if !picks.is_entrant && !picks.is_pending => Stage::Outside,
            Some(Offer { order_id, state: OfferState::Ordered }) => Stage::Ordered { order_id: order_id.clone() },
            Some(Offer { state: OfferState::Lapsed, .. }) => Stage::Over(t("room-page-lapsed")),
            None if drop.status == DropStatus::Ended => Stage::Over(t("room-page-ended")),
            None if drop.status == DropStatus::Cancelled => Stage::Over(t("room-page-cancelled")),
            None if !picks.is_pending => Stage::Over(t("room-page-out")),
            None if is_from_room => Stage::InRoom,
            None => Stage::InDraw,
        }
    }
}

impl Waiting {
    fn new(drop: &Drop, picks: &Picks, places: &[WaitingPick]) -> Self {
        // Of equal places it is the first, which the visitor prefers.
        let best = places.iter().min_by_key(|place| place.position().unwrap_or(u64::MAX));
        let position = best.and_then(WaitingPick::position);
        let item = best.filter(|_| has_items(drop)).map(|place| item_name(drop, place.pick.item));
        let has_lost_draw = drop.draw.is_some() && picks.is_entrant && picks.offer.is_none();
        let headline = match (item, position) {
            _ if is_draw_offering(drop, picks, places) => t("drop-draw-over"),
            (Some(item), Some(1)) => t("picks-next-for").with("item", item),
            (Some(item), Some(at)) => t("picks-place-for").with("item", item).with("place", format::ordinal(at)),
            (Some(item), None) => t("picks-waiting-for").with("item", item),
            (None, Some(at)) if has_lost_draw => t("drop-lost-in-line").with("place", format::ordinal(at)),
            (None, None) if has_lost_draw => t("drop-lost"),
            (None, Some(at)) => t("drop-waiting-as").with("place", format::ordinal(at)),
            (None, None) => t("drop-waiting"),
        };
        Waiting { headline, has_missed_all: places.iter().all(|place| place.free_units(drop) == 0) }
    }
}

impl WaitingPick<'_> {
    /// Whether those behind it are served first.
    fn is_parked(&self) -> bool {
        self.standing.is_source_full || self.standing.is_held_back
    }

    /// `None` unless it is known how many are served first.
    fn position(&self) -> Option<u64> {
        (self.standing.is_exact && !self.is_parked()).then_some(self.standing.position)
    }

    fn free_units(&self, drop: &Drop) -> u64 {
        drop.items.get(self.pick.item).map_or(0, |item| item.stock.saturating_sub(item.held + item.sold))
    }

    fn outlook(&self, drop: &Drop) -> Outlook {
        let Some(item) = drop.items.get(self.pick.item) else { return Outlook::AllSold };
        let drawn = self.standing.drawn_place.filter(|_| !self.standing.is_exact);
        let estimate = self.standing.estimate.or(drawn.map(|place| place.saturating_sub(item.stock)));
        let position = self.standing.position.max(estimate.unwrap_or(0));
        Outlook::of(position.saturating_sub(1), item.held + item.available)
    }
}

impl Outlook {
    fn of(ahead: u64, unpaid: u64) -> Self {
        if unpaid == 0 {
            Outlook::AllSold
        } else if ahead > unpaid.saturating_mul(AHEAD_PER_UNIT) {
            Outlook::Unlikely
        } else {
            Outlook::Possible
        }
    }
}

fn places(picks: &Picks) -> Vec<WaitingPick<'_>> {
    let mut places = Vec::new();
    for pick in &picks.picks {
        if let PickState::Waiting(standing) = &pick.state {
            places.push(WaitingPick { pick, standing });
        }
    }
    places
}

/// Offers take a moment after a large draw, and wait while a drop is paused. Until then an entrant has not lost.
fn is_draw_offering(drop: &Drop, picks: &Picks, places: &[WaitingPick]) -> bool {
    let can_be_served = |place: &WaitingPick| place.standing.drawn_place.is_some() && place.free_units(drop) > 0;
    let mut served_in_turn = places.iter().filter(|place| !place.is_parked() && !is_withdrawn(drop, place.pick));
    drop.draw.is_some() && picks.is_entrant && served_in_turn.any(can_be_served)
}

fn is_withdrawn(drop: &Drop, pick: &Pick) -> bool {
    drop.item_details.get(pick.item).is_some_and(|details| details.taken_down)
        || drop.items.get(pick.item).is_none_or(|item| item.stock == 0)
}

/// Until the opening or the draw, only early access can have sold anything.
fn sold_early(drop: &Drop, pick: &Pick) -> Option<HtmlText> {
    let item = drop.items.get(pick.item)?;
    let is_gone = drop.early_drop_id.is_some() && item.sold == item.stock && !is_withdrawn(drop, pick);
    is_gone.then(|| t("picks-sold-early").with("item", item_name(drop, pick.item)))
}

/// What the seller or an operator has changed about a pick. `number` is its place in the list.
fn warning(drop: &Drop, pick: &Pick, number: u64) -> Option<HtmlText> {
    if is_withdrawn(drop, pick) {
        return Some(t("picks-withdrawn").with("number", number));
    }
    let details = drop.item_details.get(pick.item);
    let price = details.map_or(&drop.product.price, |details| &details.price);
    let amount = pick.price_at_entry.filter(|before| *before < price.amount)?;
    let before = Money { amount, currency: price.currency.clone() };
    let item = if details.is_some() { item_name(drop, pick.item) } else { drop.product.name.clone() };
    let text = t("picks-price-risen").with("item", item);
    Some(text.with("before", format::money(&before)).with("price", format::money(price)))
}

fn shortfall(drop: &Drop, pick: &Pick) -> Option<HtmlText> {
    (pick.offered > 0).then(|| {
        let text = t("picks-in-part").with("item", item_name(drop, pick.item));
        text.with("count", pick.offered).with("wanted", pick.quantity)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_outlook_compares_those_ahead_with_the_unpaid_units() {
        assert_eq!(Outlook::of(0, 1), Outlook::Possible);
        assert_eq!(Outlook::of(30, 10), Outlook::Possible);
        assert_eq!(Outlook::of(31, 10), Outlook::Unlikely);
        assert_eq!(Outlook::of(0, 0), Outlook::AllSold);
    }
}
