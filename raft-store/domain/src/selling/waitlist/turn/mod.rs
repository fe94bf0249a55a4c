//! One turn: the first of all waiters gets units of one pick, and goes behind the others for the next.

use super::lists::Lists;
use super::parked::Parked;
use super::{
    Event, FIRST_BEHIND, OFFER_MIN_MS, Pick, PickList, Rank, Sequence, Spot, Turn, Waiter, exceptions, long_offers,
    offer, picks, places, review, setbacks, version_6, wanted,
};
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims;
use crate::selling::claims::Sources;
use crate::selling::drops::{self, Drop};
use crate::selling::orders::{self, Admitted, Order, Status, WaitlistOffer};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, OrderId, Rejection};

/// Units that join an order within this time after it was offered belong to the same news, as the rounds of an opening do.
const SAME_NEWS_MS: u64 = 10_000;
/// The cart is looked for among this many of the buyer's newest orders.
const ORDERS_SEARCHED: usize = 8;

/// The waiter whose turn it is.
struct FirstWaiter<'a> {
    drop: &'a Drop,
    account_id: AccountId,
    /// The list as it was before the turn.
    list: PickList,
    /// Where the pick that has brought the turn waits.
    spot: Spot,
}

/// A pick for which units were admitted.
struct AdmittedPick {
    /// The index in the list.
    index: usize,
    offer: WaitlistOffer,
    admitted: Admitted,
}

enum Decision {
    Serve(Box<AdmittedPick>),
    /// No pick is admitted. The rejection is that of the pick that has brought the turn.
    Refuse(Rejection),
}

/// Serves, parks or moves the waiter at this spot, which is the first with free units.
pub(super) fn take(
    tx: &mut Tx,
    entry: &Entry,
    lists: &mut Lists,
    spot: Spot,
    waiter: Waiter,
) -> Result<(), FatalError> {
    let drop = lists.drop();
    let account_id = waiter.account_id;
    let Some(list) = picks::list_of(tx, drop.id, account_id)? else {
        return Err(FatalError::new("serving a waiter", format!("{account_id} has no picks in {}", drop.id)));
    };

    // The turn may come before the review of this list.
    if setbacks::are_due(tx, drop, &list)? {
        return picks::save(tx, lists, account_id, Some(&list), list.clone());
    }

    let first = FirstWaiter { drop, account_id, list, spot };
    if !tx.has(Feature::SourceLapses)
        && let Some(sources) = waiter.sources
        && spot.sequence < FIRST_BEHIND
        && claims::has_lapsed_often(tx, drop, sources)?
    {
        return first.go_behind_in_version_6(tx, lists);
    }

    match first.decide(tx, entry, lists, &waiter)? {
        Decision::Serve(pick) => first.serve(tx, entry, lists, *pick),
        Decision::Refuse(rejection) => first.pass_over(tx, entry, lists, waiter, &rejection),
    }
}

/// Whether an earlier payment has extended an order's hold beyond the end of a new offer. That time was granted for other
/// items, and the next waiter must not wait for it.
fn is_extended_beyond(tx: &Tx, entry: &Entry, order: &Order, offer_ms: u64) -> bool {
    let offer_end = entry.now.after_ms(offer_ms);
    tx.has(Feature::BoundedPayments) && order.held_until() > order.unpaid_hold_end().max(offer_end)
}

impl FirstWaiter<'_> {
    fn is_entrant_turn(&self) -> bool {
        places::is_entered(self.drop, self.spot.sequence)
    }

    fn mark_held_back(&self, tx: &mut Tx) {
        exceptions::mark_held_back(tx, self.drop, self.account_id, self.spot.sequence);
    }

    /// Moves the pick that has brought the turn behind all other waiters.
    fn go_behind_in_version_6(&self, tx: &mut Tx, lists: &mut Lists) -> Result<(), FatalError> {
        let mut list = self.list.clone();
        for pick in &mut list.picks {
            if pick.item == self.spot.item {
                pick.sequence = Some(places::behind(self.drop, self.spot.sequence));
            }
        }

        version_6::note_exception(tx, self.drop, self.account_id, self.spot.sequence);
        picks::save(tx, lists, self.account_id, Some(&self.list), list)
    }

    /// Chooses the first pick that is admitted in full, or else the first that is admitted in part.
    fn decide(&self, tx: &mut Tx, entry: &Entry, lists: &mut Lists, waiter: &Waiter) -> Result<Decision, FatalError> {
        let longest_ms = offer::duration_ms(tx, entry, self.drop, waiter)?;
        let mut partial = None;
        let mut refusal = None;

        for (index, pick) in self.list.picks.iter().enumerate() {
            let units = self.units_for(tx, lists, pick)?;
            if units == 0 {
                // The ledger does not show takedowns, so verifiers would expect this pick to be served.
                if pick.is_waiting() && self.drop.is_item_marked(pick.item.into()) {
                    self.mark_held_back(tx);
                }
                continue;
            }

            let buyer = (self.account_id, &self.list);
            let duration_ms = long_offers::duration_ms(tx, entry, self.drop, buyer, pick, longest_ms)?;
            let offer_ms = self.drop.payable_ms(tx, entry.now, duration_ms);
            let offer = WaitlistOffer {
                order_id: self.new_order_id(tx, entry)?,
                buyer_id: self.account_id,
                item: pick.item,
                max_quantity: units,
                joined_at: self.list.joined_at,
                expires_at: entry.now.after_ms(offer_ms),
                sources: self.list.sources,
                cart: self.cart_for(tx, entry, pick, offer_ms)?,
            };
            let admitted = match orders::admit_offer(tx, entry, self.drop, &offer) {
                Ok(admitted) => admitted,
                Err(ApplyError::Fatal(fault)) => return Err(fault),
                Err(ApplyError::Rejected(rejection)) => {
                    self.mark_held_back(tx);
                    if pick.item == self.spot.item && refusal.is_none() {
                        refusal = Some(rejection);
                    }
                    continue;
                }
            };

            if admitted.quantity < units {
                self.mark_held_back(tx);
            }
            if admitted.quantity == pick.missing() {
                return Ok(Decision::Serve(Box::new(AdmittedPick { index, offer, admitted })));
            }
            if partial.is_none() {
                partial = Some(Box::new(AdmittedPick { index, offer, admitted }));
            }
        }

        if let Some(pick) = partial {
            return Ok(Decision::Serve(pick));
        }
        if let Some(rejection) = refusal {
            return Ok(Decision::Refuse(rejection));
        }
        Err(FatalError::new("serving a waiter", format!("{} has no such pick", self.account_id)))
    }

    /// The units that this turn can take for a pick, before any limit.
    fn units_for(&self, tx: &mut Tx, lists: &mut Lists, pick: &Pick) -> Result<u32, FatalError> {
        let Some(spot) = pick.spot() else { return Ok(0) };
        let free = lists.units_at(tx, spot)?;
        let units = u32::try_from(free).unwrap_or(u32::MAX).min(pick.missing());
        if units == 0 || pick.item == self.spot.item {
            return Ok(units);
        }

        // A partly served pick keeps its position in the queue. That position must not serve the buyer's other picks.
        if self.list.pick(self.spot.item).is_some_and(Pick::is_begun) {
            return Ok(0);
        }
        // Its rest is served at that position only.
        if pick.is_begun() {
            return Ok(0);
        }

        // An entrant's turn serves no pick that was added later, and a latecomer's turn none that was entered.
        if places::is_entered(self.drop, spot.sequence) != self.is_entrant_turn() {
            return Ok(0);
        }

        // The pick must not pass a waiter of its own item.
        if let Some((first, _)) = lists.first(tx, pick.item, 1)?
            && *first < spot.sequence
        {
            return Ok(0);
        }

        Ok(units)
    }

    /// A further order gets an id with the present time, since a buyer's orders are sorted by their ids.
    fn new_order_id(&self, tx: &Tx, entry: &Entry) -> Result<OrderId, FatalError> {
        let mut id = self.list.order_id;
        while orders::is_taken(tx, id)? {
            let hash = blake3::hash(&id.bytes());
            let random = u128::from_be_bytes(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes"));
            id = OrderId::from_u128(u128::from(entry.now.0) << 80 | random >> 48);
        }
        Ok(id)
    }

    /// The order that the units of a pick join. Without one they get a new order.
    fn cart_for(&self, tx: &mut Tx, entry: &Entry, pick: &Pick, offer_ms: u64) -> Result<Option<Order>, FatalError> {
        if !self.drop.has_cart() {
            return Ok(None);
        }
        let Some(order) = self.open_order(tx, entry, pick, offer_ms)? else { return Ok(None) };

        // A waiter can be parked only for their own sources, so an order whose other sources are full is not used.
        let has_other_sources = order.sources() != self.list.sources;
        if has_other_sources && claims::exceeded_share(tx, self.drop, order.sources(), 1)?.is_some() {
            return Ok(None);
        }

        Ok(Some(order))
    }

    /// The order that was offered last, if the pick can join it, or else the buyer's newest order that it can join.
    fn open_order(&self, tx: &Tx, entry: &Entry, pick: &Pick, offer_ms: u64) -> Result<Option<Order>, FatalError> {
        let offered_id = if self.list.joins_cart { self.list.last_offer } else { pick.order_id };

        // The buyer may be away, so an offer needs half of an offer's time.
        if let Some(id) = offered_id
            && let Some(order) = orders::get(tx, id)?
            && self.can_join(entry, pick, &order, offer_ms)
            && !is_extended_beyond(tx, entry, &order, offer_ms)
        {
            return Ok(Some(order));
        }

        if !self.list.joins_cart || !self.may_have_orders(tx)? {
            return Ok(None);
        }
        for order in orders::of_buyer(tx, self.account_id, None, ORDERS_SEARCHED)? {
            if Some(order.id) != offered_id
                && self.can_join(entry, pick, &order, self.drop.hold_ms)
                && !is_extended_beyond(tx, entry, &order, offer_ms)
            {
                return Ok(Some(order));
            }
        }
        Ok(None)
    }

    /// Whether an order has room for a pick, is not being paid, and has at least half of `duration_ms` left.
    fn can_join(&self, entry: &Entry, pick: &Pick, order: &Order, duration_ms: u64) -> bool {
        order.drop_id == self.drop.id
            && order.status == Status::Reserved
            && order.held_until().since_ms(entry.now) >= duration_ms.div_ceil(2)
            && order.lines().count() < orders::LINES_MAX
            && order.units() + pick.missing() <= orders::QUANTITY_MAX
    }

    /// Most waiters have none, and this lookup costs much less than a scan.
    fn may_have_orders(&self, tx: &Tx) -> Result<bool, FatalError> {
        // Without a limit, the units of buyers are not counted.
        if self.drop.per_customer_limit == 0 {
            return Ok(true);
        }
        Ok(drops::units_of(tx, self.drop.limit_drop_id(), self.account_id)? > 0)
    }

    /// Holds the units, and moves the other picks. Emits `orders::Reserved` or `orders::Changed`, and `Offered`.
    fn serve(&self, tx: &mut Tx, entry: &Entry, lists: &mut Lists, chosen: AdmittedPick) -> Result<(), FatalError> {
        let AdmittedPick { index, offer, admitted } = chosen;
        let quantity = admitted.quantity;
        let is_new_order = offer.cart.is_none();
        let order = orders::hold_offer(tx, entry, self.drop, offer, admitted)?;

        let mut list = self.list.clone();
        list.last_offer = Some(order.id);
        let pick = &mut list.picks[index];
        pick.offered += quantity;
        pick.order_id = Some(order.id);
        if pick.offered == pick.quantity {
            pick.sequence = None;
        }

        let is_last_offer = self.list.last_offer == Some(order.id);
        let is_same_news = is_last_offer && entry.now.since_ms(order.created_at) < SAME_NEWS_MS;
        let turn = Turn { item: pick.item, wanted: pick.quantity, offered: pick.offered, is_news: !is_same_news };

        // Only the first units of a pick cost a turn.
        if !self.list.picks[index].is_begun() {
            self.end_round(tx, lists, &mut list)?;
        }
        picks::save(tx, lists, self.account_id, Some(&self.list), list)?;

        let event = Event::Offered {
            drop_id: self.drop.id,
            creator_id: self.drop.creator_id,
            account_id: self.account_id,
            order_id: order.id,
            quantity,
            expires_at: order.held_until(),
            turn: Some(turn),
        };
        if is_new_order {
            long_offers::note_offer(tx, entry, self.drop, &order)?;
            offer::confirm_if_free(tx, entry, lists, order, self.list.sources)?;
        }
        tx.emit(event);
        Ok(())
    }

    /// Counts the turn. Moves the picks that have no units yet behind the other waiters, or ends them if it was the last.
    fn end_round(&self, tx: &mut Tx, lists: &mut Lists, list: &mut PickList) -> Result<(), FatalError> {
        list.turns_left = list.turns_left.saturating_sub(1);
        if list.turns_left > 0 && wanted::turns_max(self.drop) == 1 {
            // The seller has switched the cart off, or lowered the limit, since the buyer entered.
            list.turns_left = 0;
            version_6::note_exception(tx, self.drop, self.account_id, self.spot.sequence);
        }

        if let Some(rank) = &mut list.rank
            && self.is_entrant_turn()
        {
            rank.turns += 1;
        }
        let rank = list.rank.filter(Rank::has_rounds_left);

        for pick in &mut list.picks {
            let Some(spot) = pick.spot() else { continue };
            if pick.is_begun() {
                continue;
            }

            if list.turns_left > 0 {
                pick.sequence = Some(self.place_in_next_round(tx, lists, spot, rank)?);
                continue;
            }

            pick.sequence = None;
            if places::is_entered(self.drop, spot.sequence) {
                lists.has_missed_pick = true;
                // The published entry asks for a further round.
                if rank.is_some() {
                    version_6::note_exception(tx, self.drop, self.account_id, spot.sequence);
                }
            }
        }
        Ok(())
    }

    /// Where another pick waits after this turn. `rank` is present if the buyer's entry has rounds left.
    fn place_in_next_round(
        &self,
        tx: &Tx,
        lists: &mut Lists,
        spot: Spot,
        rank: Option<Rank>,
    ) -> Result<Sequence, FatalError> {
        // It stays before the latecomers, also once the head start is over.
        if places::is_added_by_entrant(spot.sequence) {
            return Ok(places::added_by_entrant(lists.next_place(tx, spot.item)?));
        }

        // A turn moves no pick forward, so one from early access does not pass the others who have waited there.
        if !places::is_entered(self.drop, spot.sequence) {
            return lists.next_place(tx, spot.item);
        }
        let Some(rank) = rank else { return lists.next_place_for(tx, spot.item, self.list.rank.is_some()) };

        // A turn that the buyer has had as a latecomer is none of their rounds as an entrant.
        if !self.is_entrant_turn() || fault_injection::is_active(Bug::SecondHelping) {
            return Ok(spot.sequence);
        }

        Ok(places::in_round(rank.place, rank.turns))
    }

    /// Parks the pick that has brought the turn, until what forbids it may have changed.
    fn pass_over(
        &self,
        tx: &mut Tx,
        entry: &Entry,
        lists: &mut Lists,
        waiter: Waiter,
        rejection: &Rejection,
    ) -> Result<(), FatalError> {
        let mut parked = Parked { source: None, waiter, kept: None };

        match rejection {
            Rejection::Accounts(accounts::Rejection::Disabled) => {
                return picks::end_all(tx, lists, self.account_id, &self.list);
            }
            Rejection::Orders(orders::Rejection::ShareReached) => {
                let sources = Sources::counted(tx, self.drop, self.list.sources.as_ref());
                parked.source = claims::exceeded_share(tx, self.drop, sources, 1)?;
                if parked.source.is_some() && places::is_of_entrant(self.drop, self.spot.sequence) {
                    parked.kept = Some(parked.waiter.quantity);
                }
            }
            Rejection::Orders(orders::Rejection::MustWait { wait_ms }) => {
                review::schedule(tx, self.drop.id, self.account_id, entry.now.after_ms(*wait_ms));
            }
            // Nothing tells a drop that an address was confirmed.
            Rejection::Orders(orders::Rejection::EmailNotVerified) => {
                review::schedule(tx, self.drop.id, self.account_id, entry.now.after_ms(OFFER_MIN_MS));
            }
            // A limit holds until units go back or it is raised, and either reviews the list. So does a new pickup time.
            _ => {}
        }

        long_offers::restart_wait(tx, entry, self.drop, (self.account_id, &self.list), self.spot.item);
        lists.park(tx, self.spot, &parked)
    }
}

#[cfg(test)]
mod tests;
