//! Replays a stock ledger against the picks of the entrants of a waiting room or a draw.
//!
//! A pick waits at a place: the number of turns that its entrant has had, then the entrant's rank. The rest of a partly served
//! pick keeps its place. Latecomers and purchases have no place, and come after all entrants.

use std::collections::{HashMap, VecDeque};

use super::{CheckedOffers, RoomError};
use crate::proof::{ProofError, alias, read_change};
use crate::rest::entries::PICKS_MAX;

/// A line of the ledger.
pub(super) struct Change<'a> {
    line: usize,
    pub index: u64,
    kind: &'a str,
    item: usize,
    quantity: i128,
    alias: &'a str,
}

impl<'a> Change<'a> {
    pub(super) fn read(line: usize, text: &'a str) -> Result<Self, ProofError> {
        let (index, kind, item, quantity) = read_change(text).ok_or(ProofError::Sums { line })?;
        let alias = text.split(' ').nth(5).ok_or(ProofError::Sums { line })?;
        Ok(Change { line, index, kind, item, quantity, alias })
    }

    pub(super) fn takes_units(&self) -> bool {
        matches!(self.kind, "offered" | "held")
    }
}

/// Whether a log entry has an offer or a purchase. In a swap, the buyer gives back as many units as they get.
fn has_sale(log_entry: &[Change]) -> bool {
    let mut gains: HashMap<&str, i128> = HashMap::new();
    for change in log_entry {
        match change.kind {
            "offered" => return true,
            "held" => *gains.entry(change.alias).or_default() += change.quantity,
            "given_back" => *gains.entry(change.alias).or_default() -= change.quantity,
            _ => {}
        }
    }
    gains.values().any(|units| *units > 0)
}

/// When a pick is served: smaller values go first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct ServingOrder {
    round: usize,
    rank: usize,
}

struct Pick {
    item: usize,
    /// The units that were not offered yet.
    missing: i128,
    /// The round in which it got its first units.
    begun_in: Option<usize>,
}

struct Entrant<'a> {
    alias: &'a str,
    /// In order of preference.
    picks: Vec<Pick>,
    up_to: usize,
    /// Whether the line has `up_to=`. Otherwise it may be of version 0.4.0, which offered the first choice that had any units,
    /// and kept no place for the rest.
    has_up_to: bool,
    turns: usize,
    is_passed_over: bool,
    is_served: bool,
}

impl<'a> Entrant<'a> {
    /// Reads `ALIAS ITEM QUANTITY … choices=3,5 quantities=1,2 up_to=2`.
    fn read(line: &'a str, passed_over: &[String], item_count: usize) -> Option<Self> {
        let field = |name: &str| line.split(' ').find_map(|word| word.strip_prefix(name));
        let first_item = line.split(' ').nth(1)?;
        let first_quantity = line.split(' ').nth(2)?;
        let items = [first_item].into_iter().chain(field("choices=").into_iter().flat_map(|list| list.split(',')));
        let further_quantities = field("quantities=").into_iter().flat_map(|list| list.split(','));
        let mut quantities = [first_quantity].into_iter().chain(further_quantities);
        let mut picks = Vec::new();
        for item in items {
            let item: usize = item.parse().ok()?;
            let quantity: u32 = quantities.next().unwrap_or(first_quantity).parse().ok()?;
            if item >= item_count || picks.len() == PICKS_MAX {
                return None;
            }
            picks.push(Pick { item, missing: quantity.into(), begun_in: None });
        }
        let alias = alias(line);
        Some(Entrant {
            alias,
            picks,
            up_to: field("up_to=").unwrap_or("1").parse().ok()?,
            has_up_to: field("up_to=").is_some(),
            turns: 0,
            is_passed_over: passed_over.binary_search_by(|other| other.as_str().cmp(alias)).is_ok(),
            is_served: false,
        })
    }

    fn pick(&self, item: usize) -> Option<&Pick> {
        self.picks.iter().find(|pick| pick.item == item)
    }

    /// The round in which they can get this many units of an item. With `None`, they can get them only as a latecomer.
    fn round_for(&self, item: usize, quantity: i128) -> Option<usize> {
        let pick = self.pick(item).filter(|pick| quantity <= pick.missing)?;
        pick.begun_in.or((self.turns < self.up_to).then_some(self.turns))
    }

    /// The round in which they are certain to wait for an item.
    fn waits_in(&self, item: usize) -> Option<usize> {
        let may_have_ended = !self.has_up_to && self.pick(item)?.begun_in.is_some();
        self.round_for(item, 1).filter(|_| !self.is_passed_over && !may_have_ended)
    }

    /// The items that this turn should have served instead, given the free units.
    fn better_items(&self, offer: &Change, free: &HashMap<usize, i128>) -> Vec<usize> {
        let Some(chosen) = self.picks.iter().position(|pick| pick.item == offer.item) else { return Vec::new() };
        if self.is_passed_over || self.picks[chosen].begun_in.is_some() {
            return Vec::new();
        }
        let is_partial = offer.quantity < self.picks[chosen].missing;
        let mut better = Vec::new();
        for (index, pick) in self.picks.iter().enumerate() {
            let units = free.get(&pick.item).copied().unwrap_or_default();
            let is_better = if index < chosen {
                units >= pick.missing || (is_partial && units > 0)
            } else {
                index > chosen && self.has_up_to && is_partial && units >= pick.missing
            };
            if is_better && pick.begun_in.is_none() {
                better.push(pick.item);
            }
        }
        better
    }

    /// Records an offer at one of their places. `is_contested` says whether an entrant was certain to wait for the item.
    fn take(&mut self, offer: &Change, is_contested: bool) {
        let Some(pick) = self.picks.iter_mut().find(|pick| pick.item == offer.item) else { return };
        pick.missing -= offer.quantity;
        if pick.begun_in.is_none() {
            pick.begun_in = Some(self.turns);
            // An entrant who was passed over may have given this pick up and got it as a latecomer, which costs no turn.
            self.turns += usize::from(is_contested || !self.is_passed_over);
        }
    }
}

/// The waitlists, as they follow from the entries and the ledger so far. A rank is an index in `entrants`.
#[derive(Default)]
pub(super) struct Rounds<'a> {
    entrants: Vec<Entrant<'a>>,
    ranks: HashMap<&'a str, usize>,
    /// For each item, the places of those who have picked it, in order. A place is brought up to date when it is the first.
    queues: HashMap<usize, VecDeque<ServingOrder>>,
    /// For each item, the units that are certain to be free.
    free: HashMap<usize, i128>,
}

impl<'a> Rounds<'a> {
    /// `order` has the entries that take part, by rank. `passed_over` is sorted.
    pub(super) fn new(order: &[&'a str], passed_over: &[String], item_count: usize) -> Result<Self, RoomError> {
        let mut rounds = Rounds::default();
        for (rank, line) in order.iter().copied().enumerate() {
            let entrant = Entrant::read(line, passed_over, item_count).ok_or(RoomError::Choices)?;
            for pick in &entrant.picks {
                rounds.queues.entry(pick.item).or_default().push_back(ServingOrder { round: 0, rank });
            }
            rounds.ranks.insert(entrant.alias, rank);
            rounds.entrants.push(entrant);
        }
        Ok(rounds)
    }

    /// Replays a ledger up to its last sale. Nobody waits after the end of a drop, which the ledger does not show. Only
    /// swaps can take units then.
    pub(super) fn check(mut self, changes: &[Change]) -> Result<CheckedOffers, RoomError> {
        let log_entries: Vec<&[Change]> = changes.chunk_by(|one, next| one.index == next.index).collect();
        let end = log_entries.iter().rposition(|log_entry| has_sale(log_entry)).map_or(0, |last| last + 1);
        for log_entry in &log_entries[..end] {
            self.replay(log_entry)?;
        }

        Ok(CheckedOffers {
            served: self.entrants.iter().filter(|entrant| entrant.is_served).count(),
            passed_over: self.entrants.iter().filter(|entrant| entrant.is_passed_over).count(),
        })
    }

    /// Checks the lines of one log entry. Only its offers are in the order of time, so the rest is taken in the order that
    /// favours the shop: units are set aside before the offers, and are bought or come back after them.
    fn replay(&mut self, changes: &[Change]) -> Result<(), RoomError> {
        let mut last_taken = HashMap::new();
        for change in changes {
            let free = self.free.entry(change.item).or_default();
            match change.kind {
                "stocked" => *free = change.quantity,
                "set_aside" => *free -= change.quantity,
                _ => {}
            }
            if change.takes_units() {
                last_taken.insert(change.item, change.line);
            }
        }
        for offer in changes.iter().filter(|change| change.kind == "offered") {
            self.check_offer(offer, &last_taken)?;
            *self.free.entry(offer.item).or_default() -= offer.quantity;
        }
        for change in changes {
            let free = self.free.entry(change.item).or_default();
            match change.kind {
                "restocked" | "given_back" => *free += change.quantity,
                "held" => *free -= change.quantity,
                _ => {}
            }
            if change.kind == "held"
                && let Some(first) = self.first_for(change.item)
            {
                return Err(self.overtaken(change.line, first.rank));
            }
        }
        Ok(())
    }

    /// `last_taken` has, for each item, the last line of this log entry that takes units of it.
    fn check_offer(&mut self, offer: &Change, last_taken: &HashMap<usize, usize>) -> Result<(), RoomError> {
        let rank = self.ranks.get(offer.alias).copied();
        let round = rank.and_then(|rank| self.entrants[rank].round_for(offer.item, offer.quantity));
        let place = round.zip(rank).map(|(round, rank)| ServingOrder { round, rank });
        let first = self.first_for(offer.item);
        if let Some(first) = first.filter(|first| place.is_none_or(|place| *first < place)) {
            return Err(self.overtaken(offer.line, first.rank));
        }
        let Some(rank) = rank else { return Ok(()) };
        self.entrants[rank].is_served = true;
        if place.is_none() {
            return Ok(());
        }
        // The ledger does not show that an item is taken down. One that this log entry hands out is not.
        let better = self.entrants[rank].better_items(offer, &self.free);
        if let Some(line) = better.iter().find_map(|item| last_taken.get(item)) {
            return Err(self.overtaken(offer.line.max(*line), rank));
        }
        self.entrants[rank].take(offer, first.is_some());
        Ok(())
    }

    /// The first place at which an entrant waits for an item. Places only grow, so each is moved at most once in a round.
    fn first_for(&mut self, item: usize) -> Option<ServingOrder> {
        let queue = self.queues.get_mut(&item)?;
        loop {
            let place = *queue.front()?;
            let round = self.entrants[place.rank].waits_in(item);
            if round == Some(place.round) {
                return Some(place);
            }
            queue.pop_front();
            if round.is_some() {
                queue.push_back(ServingOrder { round: place.round + 1, ..place });
            }
        }
    }

    fn overtaken(&self, line: usize, rank: usize) -> RoomError {
        RoomError::Overtaken { line, alias: self.entrants[rank].alias.to_owned() }
    }
}
