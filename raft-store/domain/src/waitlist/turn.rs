//! One turn: the first of all waiters gets units of one pick, and goes behind the others for the next. Since state
//! version 6.

use super::lists::Lists;
use super::parked::Parked;
use super::{Event, FIRST_BEHIND, Pick, PickList, Sequence, Turn, Waiter, offer, picks, places, review, wanted};
use crate::claims::Sources;
use crate::drops::{self, Drop};
use crate::fault_injection::{self, Bug};
use crate::orders::{self, Admitted, Order, Status, WaitlistOffer};
use crate::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError, OrderId, Rejection, accounts, claims};

/// Units that join an order within this time after it was offered belong to the same news, as the rounds of an opening do.
const SAME_NEWS_MS: u64 = 10_000;
/// The cart is looked for among this many of the buyer's newest orders.
const ORDERS_SEARCHED: usize = 8;

/// The waiter whose turn it is.
struct FirstWaiter<'a> {
    drop: &'a Drop,
    account_id: AccountId,
    list: PickList,
    /// The item and the place that have brought the turn.
    item: u16,
    sequence: Sequence,
}

/// A pick for which units were admitted.
struct Choice {
    /// The index in the list.
    index: usize,
    offer: WaitlistOffer,
    admitted: Admitted,
}

enum Decision {
    Serve(Box<Choice>),
    /// No pick is admitted. This is why the one that has brought the turn is not.
    Refuse(Rejection),
}

/// Serves, parks or moves the waiter at this place, which is the first with free units.
pub(super) fn take(
    tx: &mut Tx,
    entry: &Entry,
    lists: &mut Lists,
    (item, sequence): (u16, Sequence),
    waiter: Waiter,
) -> Result<(), FatalError> {
    let drop = lists.drop();
    let account_id = waiter.account_id;
    let missing = || FatalError::new("serving a waiter", format!("{account_id} has no picks in {}", drop.id));
    let list = picks::list_of(tx, drop.id, account_id)?.ok_or_else(missing)?;
    let first = FirstWaiter { drop, account_id, list, item, sequence };
    if let Some(sources) = waiter.sources
        && sequence < FIRST_BEHIND
        && claims::has_lapsed_often(tx, drop, sources)?
    {
        return first.go_behind(tx, lists);
    }
    match first.decide(tx, entry, lists, &waiter)? {
        Decision::Serve(choice) => first.serve(tx, entry, lists, *choice),
        Decision::Refuse(rejection) => first.pass_over(tx, entry, lists, waiter, &rejection),
    }
}

impl FirstWaiter<'_> {
    fn is_entrant_turn(&self) -> bool {
        places::is_of_entrant(self.drop, self.sequence)
    }

    fn go_behind(&self, tx: &mut Tx, lists: &mut Lists) -> Result<(), FatalError> {
        let mut list = self.list.clone();
        for pick in list.picks.iter_mut().filter(|pick| pick.item == self.item) {
            pick.sequence = Some(places::behind(self.drop, self.sequence));
        }
        picks::note_exception(tx, self.drop, self.account_id, self.sequence);
        picks::save(tx, lists, self.account_id, Some(&self.list), list)
    }

    /// Chooses the first pick that is admitted in full, or else the first that is admitted in part.
    fn decide(&self, tx: &mut Tx, entry: &Entry, lists: &mut Lists, waiter: &Waiter) -> Result<Decision, FatalError> {
        let hold_ms = self.drop.payable_ms(tx, entry.now, offer::duration_ms(tx, entry, self.drop, waiter)?);
        let mut partial = None;
        let mut refusal = None;
        for (index, pick) in self.list.picks.iter().enumerate() {
            let units = self.units_for(tx, lists, pick)?;
            if units == 0 {
                // The ledger does not show takedowns, so verifiers take such an item for free.
                if pick.sequence.is_some() && self.drop.is_item_marked(pick.item.into()) {
                    picks::note_exception(tx, self.drop, self.account_id, self.sequence);
                }
                continue;
            }
            let offer = WaitlistOffer {
                order_id: self.new_order_id(tx, entry)?,
                buyer_id: self.account_id,
                item: pick.item,
                max_quantity: units,
                joined_at: self.list.joined_at,
                expires_at: entry.now.after_ms(hold_ms),
                sources: self.list.sources,
                cart: self.open_order(tx, entry, pick, hold_ms)?,
            };
            let admitted = match orders::admit_offer(tx, entry, self.drop, &offer) {
                Ok(admitted) => Some(admitted),
                Err(ApplyError::Fatal(fault)) => return Err(fault),
                Err(ApplyError::Rejected(rejection)) => {
                    refusal = refusal.or((pick.item == self.item).then_some(rejection));
                    None
                }
            };
            if admitted.as_ref().is_none_or(|admitted| admitted.quantity < units) {
                picks::note_exception(tx, self.drop, self.account_id, self.sequence);
            }
            let Some(admitted) = admitted else { continue };
            let choice = Box::new(Choice { index, offer, admitted });
            if choice.admitted.quantity == pick.missing() {
                return Ok(Decision::Serve(choice));
            }
            partial.get_or_insert(choice);
        }
        let decision = partial.map(Decision::Serve).or(refusal.map(Decision::Refuse));
        decision.ok_or_else(|| FatalError::new("serving a waiter", format!("{} has no such pick", self.account_id)))
    }

    /// The units that this turn can take for a pick, before any limit.
    fn units_for(&self, tx: &mut Tx, lists: &mut Lists, pick: &Pick) -> Result<u32, FatalError> {
        let Some(sequence) = pick.sequence else { return Ok(0) };
        let free = lists.units_at(tx, pick.item, sequence)?;
        let units = u32::try_from(free).unwrap_or(u32::MAX).min(pick.missing());
        if units == 0 || pick.item == self.item {
            return Ok(units);
        }
        // The rest of a pick keeps an earlier place, which is good for nothing else.
        let is_for_rest = pick.is_begun() || self.list.pick(self.item).is_some_and(Pick::is_begun);
        let is_of_same_kind = places::is_of_entrant(self.drop, sequence) == self.is_entrant_turn();
        if is_for_rest || !is_of_same_kind {
            return Ok(0);
        }
        let is_first = lists.first(tx, pick.item, 1)?.is_none_or(|(first, _)| *first >= sequence);
        Ok(if is_first { units } else { 0 })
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

    /// The order that the units of a pick join: one that is not being paid, and has at least half of its time left.
    fn open_order(&self, tx: &mut Tx, entry: &Entry, pick: &Pick, offer_ms: u64) -> Result<Option<Order>, FatalError> {
        if !self.drop.has_cart() {
            return Ok(None);
        }
        let is_open = |order: &Order, duration_ms: u64| {
            order.drop_id == self.drop.id
                && order.status == Status::Reserved
                && order.held_until().since_ms(entry.now) >= duration_ms.div_ceil(2)
                && order.lines().count() < orders::LINES_MAX
                && order.units() + pick.missing() <= orders::QUANTITY_MAX
        };
        let offered = if self.list.joins_cart { self.list.last_offer } else { pick.order_id };
        // The buyer may be away, so an offer needs half of an offer's time.
        let mut order = offered.map(|id| orders::get(tx, id)).transpose()?.flatten();
        order.take_if(|order| !is_open(order, offer_ms));
        if order.is_none() && self.list.joins_cart && self.may_have_orders(tx)? {
            let mut newest = orders::of_buyer(tx, self.account_id, None, ORDERS_SEARCHED)?.into_iter();
            order = newest.find(|order| Some(order.id) != offered && is_open(order, self.drop.hold_ms));
        }
        // A waiter can be parked only for their own sources.
        let other_sources = order.as_ref().and_then(Order::sources).filter(|it| Some(*it) != self.list.sources);
        let is_full = claims::exceeded_share(tx, self.drop, other_sources, 1)?.is_some();
        Ok(order.filter(|_| !is_full))
    }

    /// Most waiters have none, and this lookup costs much less than a scan.
    fn may_have_orders(&self, tx: &Tx) -> Result<bool, FatalError> {
        Ok(self.drop.per_customer_limit == 0 || drops::units_of(tx, self.drop.limit_drop_id(), self.account_id)? > 0)
    }

    /// Holds the units, and moves the other picks. Emits `orders::Reserved` or `orders::Changed`, and `Offered`.
    fn serve(&self, tx: &mut Tx, entry: &Entry, lists: &mut Lists, choice: Choice) -> Result<(), FatalError> {
        let Choice { index, offer, admitted } = choice;
        let quantity = admitted.quantity;
        let is_new_order = offer.cart.is_none();
        let order = orders::hold_offer(tx, entry, self.drop, offer, admitted)?;
        let is_recent_offer =
            self.list.last_offer == Some(order.id) && entry.now.since_ms(order.created_at) < SAME_NEWS_MS;
        let mut list = self.list.clone();
        list.last_offer = Some(order.id);
        let pick = &mut list.picks[index];
        pick.offered += quantity;
        pick.order_id = Some(order.id);
        pick.sequence.take_if(|_| pick.quantity == pick.offered);
        let turn = Turn { item: pick.item, wanted: pick.quantity, offered: pick.offered, is_news: !is_recent_offer };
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
            offer::confirm_if_free(tx, entry, lists, order, self.list.sources)?;
        }
        tx.emit(event);
        Ok(())
    }

    /// Moves the picks that have no units yet behind the other waiters, or ends them if the buyer wants no more.
    fn end_round(&self, tx: &mut Tx, lists: &mut Lists, list: &mut PickList) -> Result<(), FatalError> {
        list.turns_left = list.turns_left.saturating_sub(1);
        if list.turns_left > 0 && wanted::turns_max(self.drop) == 1 {
            // The seller has switched the cart off, or lowered the limit, since the buyer entered.
            list.turns_left = 0;
            picks::note_exception(tx, self.drop, self.account_id, self.sequence);
        }
        if let Some(rank) = list.rank.as_mut().filter(|_| self.is_entrant_turn()) {
            rank.turns += 1;
        }
        let next_round = list.rank.filter(|rank| rank.turns < rank.rounds);
        for pick in list.picks.iter_mut().filter(|pick| !pick.is_begun()) {
            let Some(sequence) = pick.sequence else { continue };
            let is_of_entrant = places::is_of_entrant(self.drop, sequence);
            pick.sequence = match next_round.filter(|_| is_of_entrant) {
                _ if list.turns_left == 0 => None,
                Some(_) if !self.is_entrant_turn() || fault_injection::is_active(Bug::SecondHelping) => Some(sequence),
                Some(rank) => Some(places::in_round(rank.place, rank.turns)),
                None => Some(lists.next_place(tx, pick.item)?),
            };
            if is_of_entrant && pick.sequence.is_none() {
                lists.has_missed_pick = true;
                if next_round.is_some() {
                    picks::note_exception(tx, self.drop, self.account_id, sequence);
                }
            }
        }
        Ok(())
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
                return picks::end_picks(tx, lists, self.account_id, &self.list, |_| true);
            }
            Rejection::Orders(orders::Rejection::ShareReached) => {
                let sources = Sources::counted(tx, self.drop, self.list.sources.as_ref());
                parked.source = claims::exceeded_share(tx, self.drop, sources, 1)?;
                parked.kept = (self.is_entrant_turn() && parked.source.is_some()).then_some(parked.waiter.quantity);
            }
            Rejection::Orders(orders::Rejection::MustWait { wait_ms }) => {
                review::schedule(tx, self.drop.id, self.account_id, entry.now.after_ms(*wait_ms));
            }
            // Nothing tells a drop that an address was confirmed.
            Rejection::Orders(orders::Rejection::EmailNotVerified) => {
                review::schedule(tx, self.drop.id, self.account_id, entry.now.after_ms(super::OFFER_MIN_MS));
            }
            // A limit holds until units go back or it is raised, and either reviews the list. So does a new pickup time.
            _ => {}
        }
        lists.park(tx, (self.item, self.sequence), &parked)
    }
}

#[cfg(test)]
mod tests;
