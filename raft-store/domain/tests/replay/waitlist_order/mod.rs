//! Checks that picks are served in order, and that none is lost: nobody gets units before an earlier waiter who wants them,
//! unless a share, a limit or a wait holds that waiter back. The shares are counted here, from the orders.

mod shares;

use std::collections::{BTreeMap, BTreeSet};

use livedrop_domain::books::payments;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drops::{Drop, Phase, Stage};
use livedrop_domain::selling::orders::Order;
use livedrop_domain::selling::waitlist::{self, FIRST_AFTER_DRAW, FIRST_BEHIND, Parked, PickList, Sequence, Waiter};
use livedrop_domain::selling::{claims, draws, drops, orders};
use livedrop_domain::storage::{codec, keys};
use livedrop_domain::{AccountId, Applied, Command, DropId, Event, Feature, MemView, Reply};
use proptest::prelude::*;

use self::shares::{Unpaid, digests};

type CheckResult = Result<(), TestCaseError>;

const READS: &str = "in-memory reads do not fail";
/// The places of the later rounds of entrants.
const LATER_ROUNDS: std::ops::Range<Sequence> = FIRST_AFTER_DRAW + (1 << 57)..FIRST_AFTER_DRAW + (1 << 61);
/// The last of those places are for the picks that entrants add during the head start.
const FIRST_ADDED: Sequence = LATER_ROUNDS.end - (1 << 57);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct PickId {
    drop: DropId,
    account: AccountId,
    item: u16,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct WaitingPick {
    sequence: Sequence,
    waiter: Waiter,
    /// Whether it is parked because of the buyer's own limit or wait.
    is_at_limit: bool,
    kept: u64,
}

/// The waiting picks and the unpaid orders of a state.
#[derive(Default)]
pub struct Waitlists {
    has_picks: bool,
    /// Each waiting pick, parked or not.
    places: BTreeMap<PickId, WaitingPick>,
    lists: BTreeMap<(DropId, AccountId), PickList>,
    unpaid: Unpaid,
}

/// An entry with one command, and the states around it.
struct Step<'a> {
    before: &'a Waitlists,
    after: &'a Waitlists,
    /// The rows after the entry.
    view: &'a MemView,
    /// Absent if it was rejected or replayed.
    command: Option<&'a Command>,
    applied: &'a Applied,
}

impl Waitlists {
    /// Checks an entry with one command, and returns the waitlists after it.
    pub fn follow(&self, view: &MemView, command: &Command, applied: &Applied) -> Result<Waitlists, TestCaseError> {
        let after = self.next(view);
        let outcome = &applied.outcomes[0];
        let reply = outcome.result.as_ref().ok().filter(|_| !outcome.replayed);
        let step = Step { before: self, after: &after, view, command: reply.map(|_| command), applied };
        step.check_offers()?;
        step.check_places()?;
        step.check_free_units()?;
        if let Some(Reply::Orders(orders::Reply::Placed(order)) | Reply::Payments(payments::Reply::Placed(order, _))) =
            reply
        {
            step.check_purchase(order)?;
        }
        if let Some(Command::Draws(draws::Command::Enter(enter))) = step.command {
            step.check_rank(enter)?;
        }
        Ok(after)
    }

    fn next(&self, view: &MemView) -> Waitlists {
        let mut places = BTreeMap::new();
        let mut lists = BTreeMap::new();
        for (key, row) in rows(view, keys::WAITLIST_WAITER).chain(rows(view, keys::PARKED_WAITER)) {
            let drop = DropId::from_bytes(keys::id_at(key, 1).expect("a drop"));
            let item = u16::from_be_bytes(key[17..19].try_into().expect("an item"));
            let parked: Option<Parked> = (key[0] == keys::PARKED_WAITER).then(|| decode(row));
            let place = WaitingPick {
                sequence: keys::u64_at(key, 19).expect("a sequence number"),
                is_at_limit: parked.as_ref().is_some_and(|parked| parked.source.is_none()),
                kept: parked.as_ref().and_then(|parked| parked.kept).unwrap_or_default().into(),
                waiter: parked.map_or_else(|| decode(row), |parked| parked.waiter),
            };
            let account = place.waiter.account_id;
            lists.entry((drop, account)).or_insert_with(|| list_of(view, drop, account).expect("a waiter has picks"));
            places.insert(PickId { drop, account, item }, place);
        }
        let has_picks = Feature::Picks.is_active(view).expect(READS);
        Waitlists { has_picks, places, lists, unpaid: self.unpaid.next(view, has_picks) }
    }

    fn waiting_for(&self, drop: DropId, item: u16) -> impl Iterator<Item = (&PickId, &WaitingPick)> {
        self.places.iter().filter(move |(id, _)| id.drop == drop && id.item == item)
    }

    fn kept_units(&self, drop: DropId, item: u16) -> u64 {
        self.waiting_for(drop, item).map(|(_, place)| place.kept).sum()
    }
}

impl Step<'_> {
    /// The pick that an event has served.
    fn served_by(&self, event: &Event) -> Option<PickId> {
        let Event::Waitlist(waitlist::Event::Offered { drop_id, account_id, order_id, turn, .. }) = event else {
            return None;
        };
        let item_of_order = || item_of(self.view, *drop_id, &order_of(self.view, *order_id).sku);
        Some(PickId { drop: *drop_id, account: *account_id, item: turn.map_or_else(item_of_order, |turn| turn.item) })
    }

    fn has_turn(&self, id: PickId) -> bool {
        let mut served = self.applied.events.iter().filter_map(|event| self.served_by(event));
        served.any(|served| served.drop == id.drop && served.account == id.account)
    }

    fn has_joined(&self, id: PickId) -> bool {
        matches!(self.command, Some(Command::Waitlist(waitlist::Command::Join(join)))
            if join.drop_id == id.drop && join.account_id == id.account)
    }

    /// The tick that ends a draw also puts its entrants into the waitlists.
    fn has_drawn(&self, drop: DropId) -> bool {
        let is_drawn = |event| matches!(event, &Event::Draws(draws::Event::Drawn { drop_id, .. }) if drop_id == drop);
        self.applied.events.iter().any(is_drawn)
    }

    /// The entry that opens a drop also moves the waiters of its early access there.
    fn has_waited_early(&self, id: PickId) -> bool {
        let early_id = drop_of(self.view, id.drop).early_drop_id;
        self.before.places.keys().any(|other| Some(other.drop) == early_id && other.account == id.account)
    }

    fn check_offers(&self) -> CheckResult {
        let mut unpaid = self.before.unpaid.clone();
        let mut before_offer = unpaid.clone();
        let mut served: Vec<PickId> = Vec::new();
        for (index, event) in self.applied.events.iter().enumerate() {
            if let Event::Orders(event) = event {
                if matches!(event, orders::Event::Reserved(_) | orders::Event::Changed(_)) {
                    before_offer = unpaid.clone();
                }
                unpaid.follow(&self.after.unpaid, self.view, event)?;
            }
            let Some(id) = self.served_by(event) else { continue };
            let later = &self.applied.events[index + 1..];
            let has_waited = self.before.places.contains_key(&id) || self.has_joined(id) || self.has_drawn(id.drop);
            prop_assert!(has_waited || self.has_waited_early(id), "{id:?} is offered without waiting");
            self.check_turn(id, &served, &before_offer, later)?;
            if !has_turn_in(&served, id) && !later.iter().any(frees_units) {
                self.check_preference(id)?;
            }
            served.push(id);
        }
        Ok(())
    }

    /// Whoever was ahead of a served pick was held back.
    fn check_turn(&self, id: PickId, served: &[PickId], unpaid: &Unpaid, later: &[Event]) -> CheckResult {
        let drop = drop_of(self.view, id.drop);
        let sequence = self.earliest_place(&drop, id, served);
        for (other, place) in self.latest_places(id, served, later) {
            if other.account == id.account || place.sequence >= sequence {
                continue;
            }
            let was_at_limit = self.before.places.get(&other).is_some_and(|place| place.is_at_limit);
            // Units that go back later in the entry may have ended the limit.
            let may_have_limit = self.after.has_picks && has_limits(&drop) && later.iter().any(frees_units);
            let is_held_back =
                place.is_at_limit || was_at_limit || may_have_limit || unpaid.blocks(self.view, &drop, &place.waiter);
            prop_assert!(is_held_back, "{id:?} has passed {place:?}");
            if self.after.has_picks && is_entered(&drop, place.sequence) {
                let is_published = waitlist::was_passed_over(self.view, drop.id, other.account).expect(READS);
                prop_assert!(is_published, "no verifier could tell why {id:?} has passed {place:?}");
            }
        }
        Ok(())
    }

    /// A pick that is served after these others had this place or a later one.
    fn earliest_place(&self, drop: &Drop, id: PickId, served: &[PickId]) -> Sequence {
        let places = || self.before.waiting_for(id.drop, id.item).map(|(_, place)| place.sequence);
        let goes_before_latecomers = Feature::HeadStartPicks.is_active(self.view).expect(READS)
            && drop.head_start.is_some()
            && drops::is_entrant(self.view, id.drop, id.account).expect(READS);
        let first_passed = if goes_before_latecomers { LATER_ROUNDS.end } else { FIRST_BEHIND };
        let end = || places().filter(|sequence| *sequence < first_passed).max().map_or(0, |last| last + 1);
        let rank = || list_of(self.view, id.drop, id.account).and_then(|list| list.rank).map_or(0, |rank| rank.place);
        let first = match self.before.places.get(&id) {
            Some(place) => place.sequence,
            None if self.has_joined(id) => return end(),
            None => rank(),
        };
        // The first units of a pick move the buyer's picks without units.
        let is_begun = |id: &PickId| {
            let list = self.before.lists.get(&(id.drop, id.account));
            list.and_then(|list| list.pick(id.item)).is_some_and(waitlist::Pick::is_begun)
        };
        let own = served.iter().filter(|other| other.drop == id.drop && other.account == id.account);
        let rounds: BTreeSet<&PickId> = own.take_while(|other| **other != id).filter(|it| !is_begun(it)).collect();
        let is_from_entry = |other: &&PickId| {
            self.before.places.get(other).map_or(!self.has_joined(id), |place| is_entered(drop, place.sequence))
        };
        match rounds.into_iter().filter(is_from_entry).count() as u64 {
            _ if is_begun(&id) => first,
            0 if first < FIRST_BEHIND || !has_turn_in(served, id) => first,
            _ if first >= FIRST_BEHIND => end(),
            turns if first < FIRST_AFTER_DRAW && drop.has_entrants() => FIRST_AFTER_DRAW + (turns << 57) + (first >> 6),
            _ => first,
        }
    }

    /// The picks that were waiting for the item of an offer, each with a place that it had then or got later.
    fn latest_places(&self, id: PickId, served: &[PickId], later: &[Event]) -> Vec<(PickId, WaitingPick)> {
        let mut places = Vec::new();
        for (other, place) in self.after.waiting_for(id.drop, id.item) {
            // A turn brings back the picks that have gone behind all others, until they are first again.
            if self.has_turn(*other) && self.has_lapsed(id.drop, place) {
                continue;
            }
            let before = self.before.places.get(other).map_or(0, |before| before.sequence);
            places.push((*other, WaitingPick { sequence: place.sequence.max(before), ..place.clone() }));
        }
        let mut served = served.to_vec();
        for other in later.iter().filter_map(|event| self.served_by(event)) {
            if other.drop == id.drop
                && other.item == id.item
                && !has_turn_in(&served, other)
                && let Some(place) = self.before.places.get(&other).filter(|place| !self.has_lapsed(id.drop, place))
            {
                places.push((other, place.clone()));
            }
            served.push(other);
        }
        places
    }

    /// An entrant gets the first pick that is free in full, unless the list of those who were passed over has them.
    fn check_preference(&self, id: PickId) -> CheckResult {
        let drop = drop_of(self.view, id.drop);
        let Some(place) = self.before.places.get(&id).filter(|place| is_entered(&drop, place.sequence)) else {
            return Ok(());
        };
        let list = &self.before.lists[&(id.drop, id.account)];
        let is_exception =
            self.after.has_picks && waitlist::was_passed_over(self.view, id.drop, id.account).expect(READS);
        if is_exception || self.has_joined(id) || list.pick(id.item).is_some_and(waitlist::Pick::is_begun) {
            return Ok(());
        }
        for pick in list.waiting().take_while(|pick| pick.item != id.item) {
            let needed = if self.after.has_picks { pick.quantity.into() } else { 1 };
            let is_free = free_units(self.view, &drop, pick.item) >= needed;
            prop_assert!(!is_free || pick.sequence != Some(place.sequence), "{id:?} is served in place of {pick:?}");
        }
        Ok(())
    }

    /// Whether one of a waiter's sources has let three holds lapse, has kept others waiting for more than two, or has
    /// blocked an item for more than a quarter of a short offer.
    fn has_lapsed(&self, drop: DropId, place: &WaitingPick) -> bool {
        claims::all_sources(self.view).expect(READS).iter().any(|(of, source, usage)| {
            let is_often = usage.lapses >= 3 || usage.delay > Some(2_000_000);
            let has_blocked = usage.blocked_items.iter().flatten().any(|blocked| blocked.ms > 150_000);
            *of == drop && digests(place.waiter.sources).any(|own| own == *source) && (is_often || has_blocked)
        })
    }

    /// A pick keeps its place until the buyer has a turn, and ends only for a reason.
    fn check_places(&self) -> CheckResult {
        for (id, before) in &self.before.places {
            let drop = drop_of(self.view, id.drop);
            match self.after.places.get(id) {
                _ if drop.awaits_room() || drop.stage() == Stage::Ended => {}
                Some(after) if after.sequence == before.sequence => {}
                Some(after) if after.sequence >= FIRST_BEHIND => {
                    prop_assert!(self.has_lapsed(id.drop, before), "{before:?} has gone behind all others");
                }
                Some(_) => {
                    let pick = self.before.lists[&(id.drop, id.account)].pick(id.item).expect("it waits");
                    prop_assert!(self.has_turn(*id) && !pick.is_begun(), "{before:?} has lost its place");
                }
                // Before picks, a limit or a wait removes a waiter.
                None => prop_assert!(!self.after.has_picks || self.may_end(*id), "{id:?} is lost"),
            }
        }
        Ok(())
    }

    fn may_end(&self, id: PickId) -> bool {
        use orders::Event::{Cancelled, Changed, Expired, Failed};
        let list = list_of(self.view, id.drop, id.account);
        let pick = list.as_ref().and_then(|list| list.pick(id.item));
        let is_served = self.has_turn(id) && pick.is_some_and(|pick| pick.missing() == 0);
        let has_enough = self.has_turn(id) && list.as_ref().is_some_and(|list| list.turns_left == 0);
        let has_given_back = self.applied.events.iter().any(|event| match event {
            Event::Orders(Cancelled(order) | Expired(order) | Failed(order)) => {
                let order = order_of(self.view, order.order_id);
                let is_own = order.drop_id == id.drop && order.buyer_id == id.account;
                is_own && order.lines().any(|line| item_of(self.view, id.drop, line.sku) == id.item)
            }
            Event::Orders(Changed(order)) => {
                order.buyer_id == id.account
                    && matches!(self.command, Some(Command::Orders(orders::Command::SetLine(_))))
            }
            _ => false,
        });
        let has_left = matches!(self.command, Some(Command::Waitlist(waitlist::Command::Leave(leave)))
            if leave.drop_id == id.drop && leave.account_id == id.account);
        let account = accounts::get(self.view, id.account).expect(READS);
        let is_gone = account.is_some_and(|account| account.disabled_at.is_some());
        let is_closed = drop_of(self.view, id.drop).is_waitlist_closed(id.item);
        is_closed || is_served || has_enough || has_given_back || has_left || self.has_joined(id) || is_gone
    }

    /// Units stay free only if all who want them are held back.
    fn check_free_units(&self) -> CheckResult {
        for (id, place) in &self.after.places {
            let drop = drop_of(self.view, id.drop);
            let is_selling = drop.phase == Phase::Live && drop.ends_at > self.applied.at && !drop.awaits_draw();
            let free = free_units(self.view, &drop, id.item);
            if !is_selling || free == 0 || waitlist::is_offering(self.view, &drop).expect(READS) {
                continue;
            }
            let is_for_entrants = drop.head_start.is_some() || free <= self.after.kept_units(id.drop, id.item);
            let is_held_back = is_for_entrants && !is_of_entrant(&drop, place.sequence)
                || place.is_at_limit && self.is_at_limit(&drop, *id)
                || self.after.unpaid.blocks(self.view, &drop, &place.waiter);
            prop_assert!(is_held_back, "{place:?} is not offered free units");
        }
        Ok(())
    }

    /// Whether a limit or the end of the pickup times forbids a pick, or a tick will look at it again.
    fn is_at_limit(&self, drop: &Drop, id: PickId) -> bool {
        let units = drops::units_of(self.view, drop.limit_drop_id(), id.account).expect(READS);
        let full_items = drops::items_at_limit(self.view, drop, id.account).expect(READS);
        let mut reviews = rows(self.view, keys::PICKS_REVIEW).filter(|(key, _)| key[9..25] == drop.id.bytes());
        // The review of all accounts begins after 0, which is no real id.
        let is_never_reviewed = id.account == AccountId::from_u128(0);
        // Only the first accounts of a history share mailboxes.
        let shares_mailbox = drop.limits_mailboxes() && id.account <= AccountId::from_u128(4);
        (1..=units).contains(&drop.per_customer_limit)
            || full_items.contains(&id.item.into())
            || drop.lacks_pickup_time(id.item.into(), self.applied.at)
            || reviews.any(|(key, is_for_rest)| decode::<bool>(is_for_rest) || key[25..] == id.account.bytes())
            || is_never_reviewed
            || shares_mailbox
    }

    /// A purchase must not take units that are reserved for a waitlist, or for entrants.
    fn check_purchase(&self, order: &Order) -> CheckResult {
        let drop = drop_of(self.view, order.drop_id);
        let item = item_of(self.view, drop.id, &order.sku);
        prop_assert!(!drop.awaits_room(), "{} was sold before the opening", order.sku);
        if drop.head_start.is_some() {
            let rank = list_of(self.view, drop.id, order.buyer_id).and_then(|list| list.rank);
            prop_assert!(rank.is_some(), "{} was sold to a latecomer during the head start", order.sku);
        }
        let left = free_units(self.view, &drop, item);
        prop_assert!(left >= self.before.kept_units(drop.id, item), "{} was sold although it is kept", order.sku);
        for (_, place) in self.before.waiting_for(drop.id, item) {
            let is_held_back = place.is_at_limit
                || drop.head_start.is_some() && !is_of_entrant(&drop, place.sequence)
                || self.before.unpaid.blocks(self.view, &drop, &place.waiter);
            prop_assert!(is_held_back, "{} was sold although {place:?} waits", order.sku);
        }
        Ok(())
    }

    /// An entrant of a waiting room waits at the rank of their alias, which nothing shows yet.
    fn check_rank(&self, enter: &draws::Enter) -> CheckResult {
        if !drop_of(self.view, enter.drop_id).has_room() {
            return Ok(());
        }
        let rank = draws::place(&draws::room_key(self.view, enter.drop_id).expect(READS), enter.alias);
        let list = self.after.lists.get(&(enter.drop_id, enter.account_id));
        let is_ranked = list.is_some_and(|list| list.picks.iter().all(|pick| pick.sequence == Some(rank)));
        prop_assert!(is_ranked, "{list:?} is not at {rank}");
        prop_assert_eq!(waitlist::status(self.view, enter.drop_id, enter.account_id).expect(READS), None);
        Ok(())
    }
}

/// Whether the buyer of a pick has had one of these turns.
fn has_turn_in(served: &[PickId], id: PickId) -> bool {
    served.iter().any(|other| other.drop == id.drop && other.account == id.account)
}

fn is_of_entrant(drop: &Drop, sequence: Sequence) -> bool {
    drop.has_entrants() && (sequence < FIRST_AFTER_DRAW || LATER_ROUNDS.contains(&sequence))
}

fn is_entered(drop: &Drop, sequence: Sequence) -> bool {
    is_of_entrant(drop, sequence) && sequence < FIRST_ADDED
}

fn has_limits(drop: &Drop) -> bool {
    drop.per_customer_limit > 0 || drop.item_terms().iter().any(|terms| terms.product_limit.is_some())
}

fn frees_units(event: &Event) -> bool {
    use orders::Event::*;
    matches!(event, Event::Orders(Cancelled(_) | Expired(_) | Failed(_)))
}

fn free_units(view: &MemView, drop: &Drop, item: u16) -> u64 {
    let counts = &drops::stock(view, drop.id).expect("the drop has stock").0[usize::from(item)];
    if drop.terms_of(&counts.sku).is_none_or(|terms| terms.taken_down.is_none()) { counts.available } else { 0 }
}

fn list_of(view: &MemView, drop: DropId, account: AccountId) -> Option<PickList> {
    waitlist::list_of(view, drop, account).expect(READS)
}

fn drop_of(view: &MemView, id: DropId) -> Drop {
    drops::get(view, id).expect(READS).expect("the drop exists")
}

fn order_of(view: &MemView, id: livedrop_domain::OrderId) -> Order {
    orders::get(view, id).expect(READS).expect("the order exists")
}

/// The index of an item in the stock of its drop.
fn item_of(view: &MemView, drop: DropId, sku: &str) -> u16 {
    let stock = drops::stock(view, drop).expect("the drop has stock");
    stock.0.iter().position(|item| item.sku == sku).expect("the item exists") as u16
}

fn rows(view: &MemView, prefix: u8) -> impl Iterator<Item = (&Vec<u8>, &Vec<u8>)> {
    view.0.range(vec![prefix]..vec![prefix + 1])
}

fn decode<T: for<'b> minicbor::Decode<'b, ()>>(row: &[u8]) -> T {
    codec::decode(row, "a row").expect("the stored value is valid")
}
