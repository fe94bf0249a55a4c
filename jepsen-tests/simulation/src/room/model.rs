//! The rounds and the shares of a waiting room, with counts that are independent of the state machine's.
//!
//! Events do not say who is parked or has gone behind the others. So the model knows only who may have been, and lets
//! others pass them.

use std::collections::BTreeMap;

use livedrop_domain::selling::claims::Digest;
use livedrop_domain::selling::draws::Entrant;
use livedrop_domain::{AccountId, OrderId};

use super::{SITE, sources_of};
use crate::invariants::{Violation, violation};

const ROUNDS: &str = "a waiting room is served in rounds, by rank";
const PICKS: &str = "an entrant gets the first pick that is free";
const ENTRANTS_FIRST: &str = "latecomers leave what is kept for entrants";

/// Units of one item that a buyer gets.
#[derive(Debug, Clone, Copy)]
pub struct Hold {
    pub buyer_id: AccountId,
    pub order_id: OrderId,
    pub item: usize,
    pub units: u64,
}

#[derive(Debug, Default, Clone, Copy)]
struct Source {
    unpaid_orders: u64,
    unpaid_units: u64,
    paid: u64,
    lapsed: u64,
    /// It has had too many lapses at some time, so its entrants may be behind everybody.
    has_lapsed_often: bool,
}

#[derive(Debug)]
struct Waiter {
    account_id: AccountId,
    /// The picks that still wait, in order of preference.
    picks: Vec<Pick>,
    turns_left: u32,
    /// The orders that have ended unpaid. From the second one on, the account may have to wait.
    lapsed: u32,
}

#[derive(Debug, Clone, Copy)]
struct Pick {
    item: usize,
    missing: u64,
    is_begun: bool,
    round: u32,
}

pub struct Model {
    /// The entrants, by rank.
    waiters: Vec<Waiter>,
    available: Vec<u64>,
    /// The share of a network or a domain.
    share: u64,
    sources: BTreeMap<Digest, Source>,
    unpaid: BTreeMap<OrderId, Vec<Hold>>,
    has_head_start: bool,
}

impl Waiter {
    fn new(entrant: &Entrant) -> Self {
        let wanted = entrant.wanted();
        let picks = wanted.picks.iter();
        let picks =
            picks.map(|pick| Pick { item: pick.item.into(), missing: pick.quantity.into(), is_begun: false, round: 0 });
        Waiter { account_id: entrant.account_id, picks: picks.collect(), turns_left: wanted.up_to, lapsed: 0 }
    }

    fn pick(&self, item: usize) -> Option<&Pick> {
        self.picks.iter().find(|pick| pick.item == item)
    }

    fn may_have_to_wait(&self) -> bool {
        self.lapsed >= 2
    }

    /// The rest of the pick keeps its round. A turn from behind the latecomers may leave the other picks in theirs too.
    fn serve(&mut self, index: usize, units: u64, may_be_behind: bool) {
        let pick = &mut self.picks[index];
        let is_new_turn = !pick.is_begun;
        pick.is_begun = true;
        pick.missing -= units;
        if is_new_turn {
            self.turns_left -= 1;
            for other in self.picks.iter_mut().filter(|other| !other.is_begun && !may_be_behind) {
                other.round += 1;
            }
        }
        let wants_more = self.turns_left > 0;
        self.picks.retain(|pick| pick.missing > 0 && (pick.is_begun || wants_more));
    }
}

impl Model {
    pub fn new<'a>(ranked: impl Iterator<Item = &'a Entrant>, available: Vec<u64>, has_head_start: bool) -> Self {
        Model {
            waiters: ranked.map(Waiter::new).collect(),
            share: (available.iter().sum::<u64>() / 10).max(2),
            available,
            sources: BTreeMap::new(),
            unpaid: BTreeMap::new(),
            has_head_start,
        }
    }

    /// Entrants neither order nor join the waitlist, so each of their holds is a turn.
    pub fn hold(&mut self, hold: Hold) -> Result<(), Violation> {
        if hold.units > self.available[hold.item] {
            return violation("only free units are held", format_args!("{hold:?} of {:?}", self.available));
        }
        match self.waiters.iter().position(|waiter| waiter.account_id == hold.buyer_id) {
            Some(rank) => self.take_turn(rank, hold)?,
            None => self.check_latecomer(hold)?,
        }
        self.available[hold.item] -= hold.units;
        let holds = self.unpaid.entry(hold.order_id).or_default();
        let is_new_order = holds.is_empty();
        holds.push(hold);
        for digest in digests(hold.buyer_id) {
            let share = self.share_of(digest);
            let source = self.sources.entry(digest).or_default();
            source.unpaid_orders += u64::from(is_new_order);
            source.unpaid_units += hold.units;
            // The drop has no limit, so a source's only order may have any size.
            if source.unpaid_orders > 1 && source.unpaid_units > share {
                let details = format_args!("after {hold:?} a source has {source:?}, and its share is {share}");
                return violation("no source holds more than its share", details);
            }
        }
        Ok(())
    }

    fn take_turn(&mut self, rank: usize, hold: Hold) -> Result<(), Violation> {
        let waiter = &self.waiters[rank];
        let index = waiter.picks.iter().position(|pick| pick.item == hold.item && pick.missing >= hold.units);
        let Some(index) = index else { return violation(PICKS, format_args!("{hold:?} is no pick of {waiter:?}")) };
        let round = waiter.picks[index].round;
        for (other_rank, other) in self.waiters.iter().enumerate() {
            let is_ahead = other.pick(hold.item).is_some_and(|pick| (pick.round, other_rank) < (round, rank));
            if is_ahead && !self.may_have_lost_place(other) && !self.is_source_full(other) {
                return violation(ROUNDS, format_args!("{hold:?} in round {round} passes {other:?}"));
            }
        }
        self.check_preference(waiter, index, hold)?;
        let may_be_behind = self.may_be_behind(waiter);
        self.waiters[rank].serve(index, hold.units, may_be_behind);
        Ok(())
    }

    /// A turn skips no pick that can be had in full. Only if there is none does it take a part.
    fn check_preference(&self, waiter: &Waiter, index: usize, hold: Hold) -> Result<(), Violation> {
        let served = waiter.picks[index];
        if served.is_begun || self.may_have_lost_place(waiter) {
            return Ok(());
        }
        let preferred = if hold.units == served.missing { &waiter.picks[..index] } else { &waiter.picks[..] };
        for pick in preferred.iter().filter(|pick| !pick.is_begun) {
            if self.available[pick.item] >= pick.missing && self.has_room_for(waiter, pick.missing) {
                return violation(PICKS, format_args!("{waiter:?} gets {hold:?} of {:?}", self.available));
            }
        }
        Ok(())
    }

    /// What entrants miss is kept against latecomers, also while the entrants' sources are full.
    fn check_latecomer(&self, hold: Hold) -> Result<(), Violation> {
        if self.has_head_start {
            return violation(ENTRANTS_FIRST, format_args!("{hold:?} is within the head start"));
        }
        let waiters = self.waiters.iter().filter(|waiter| !self.may_have_lost_place(waiter));
        let kept: u64 = waiters.filter_map(|waiter| waiter.pick(hold.item)).map(|pick| pick.missing).sum();
        if hold.units + kept > self.available[hold.item] {
            return violation(ENTRANTS_FIRST, format_args!("{hold:?} of {:?}, with {kept} kept", self.available));
        }
        Ok(())
    }

    /// Giving units back ends the buyer's picks of those items.
    pub fn end_order(&mut self, order_id: OrderId, is_paid: bool) -> Result<(), Violation> {
        let Some(holds) = self.unpaid.remove(&order_id) else { return violation("an order ends once", order_id) };
        let buyer_id = holds[0].buyer_id;
        for digest in digests(buyer_id) {
            let source = self.sources.entry(digest).or_default();
            source.unpaid_orders -= 1;
            source.unpaid_units -= holds.iter().map(|hold| hold.units).sum::<u64>();
            source.paid += u64::from(is_paid);
            source.lapsed += u64::from(!is_paid);
            source.has_lapsed_often |= source.lapsed >= 3 + 2 * source.paid;
        }
        if is_paid {
            return Ok(());
        }
        for hold in &holds {
            self.available[hold.item] += hold.units;
        }
        if let Some(waiter) = self.waiters.iter_mut().find(|waiter| waiter.account_id == buyer_id) {
            waiter.lapsed += 1;
            waiter.picks.retain(|pick| holds.iter().all(|hold| hold.item != pick.item));
        }
        Ok(())
    }

    /// Checks the end of a run, when no source holds anything. Whoever has gone behind the latecomers waits as they do.
    pub fn check_nobody_is_left_out(&self) -> Result<(), Violation> {
        for waiter in &self.waiters {
            let must_wait = waiter.may_have_to_wait() || (self.has_head_start && self.may_be_behind(waiter));
            if !must_wait && waiter.picks.iter().any(|pick| self.available[pick.item] > 0) {
                return violation(ROUNDS, format_args!("{waiter:?} waits, and {:?} are left", self.available));
            }
        }
        Ok(())
    }

    fn share_of(&self, digest: Digest) -> u64 {
        if digest == SITE { 2 * self.share } else { self.share }
    }

    fn source(&self, digest: Digest) -> Source {
        self.sources.get(&digest).copied().unwrap_or_default()
    }

    fn has_room_for(&self, waiter: &Waiter, units: u64) -> bool {
        digests(waiter.account_id).all(|digest| {
            let source = self.source(digest);
            source.unpaid_orders == 0 || source.unpaid_units + units <= self.share_of(digest)
        })
    }

    fn is_source_full(&self, waiter: &Waiter) -> bool {
        !self.has_room_for(waiter, 1)
    }

    fn may_be_behind(&self, waiter: &Waiter) -> bool {
        digests(waiter.account_id).any(|digest| self.source(digest).has_lapsed_often)
    }

    fn may_have_lost_place(&self, waiter: &Waiter) -> bool {
        waiter.may_have_to_wait() || self.may_be_behind(waiter)
    }
}

fn digests(account: AccountId) -> impl Iterator<Item = Digest> {
    let sources = sources_of(account);
    sources.network.into_iter().chain(sources.domain).chain(sources.site)
}
