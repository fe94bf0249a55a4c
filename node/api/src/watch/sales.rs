//! The holds, payments and openings of the last hour, counted from the events of the log.
//!
//! Every node applies every event, so these counts are exact whichever node has died. What a node has told its own
//! visitors would be lost with it.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::ops::Range;

use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{DropId, Event, Timestamp};

pub(super) const KEPT_SECONDS: u64 = 3_660;
/// Beyond so many pairs of a second and a drop, the oldest are forgotten.
const DROP_SECONDS_MAX: usize = 20_000;
const OPENINGS_MAX: usize = 200;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Counts {
    pub reserved: u64,
    pub paid: u64,
}

impl Counts {
    fn add(&mut self, more: Counts) {
        self.reserved += more.reserved;
        self.paid += more.paid;
    }
}

#[derive(Default)]
pub(super) struct Sales {
    /// The index of the last entry that was counted.
    pub counted_through: u64,
    /// The seconds whose entries were all counted. Before them the log was not read, and after them this node may lack some.
    pub known: Range<u64>,
    /// The second of the shop's first entry, if that was counted.
    pub shop_began: Option<u64>,
    /// Before this second, the counts of some drops were forgotten.
    drops_known_from: u64,
    by_second: BTreeMap<u64, Counts>,
    by_second_and_drop: BTreeMap<(u64, DropId), Counts>,
    openings: VecDeque<(Timestamp, DropId)>,
}

impl Sales {
    /// Entries must come in order. One that was counted before is ignored.
    pub fn count(&mut self, index: u64, at: Timestamp, events: &[Event]) {
        if index <= self.counted_through {
            return;
        }

        let second = at.0 / 1_000;
        if self.counted_through == 0 {
            self.shop_began = Some(second);
        }
        self.counted_through = index;

        for event in events {
            let (order, counts) = match event {
                Event::Orders(orders::Event::Reserved(order)) => (order, Counts { reserved: 1, paid: 0 }),
                Event::Orders(orders::Event::Confirmed(order)) => (order, Counts { reserved: 0, paid: 1 }),
                Event::Drops(drops::Event::Live { drop_id, .. }) => {
                    self.openings.push_back((at, *drop_id));
                    continue;
                }
                _ => continue,
            };
            self.by_second.entry(second).or_default().add(counts);
            self.by_second_and_drop.entry((second, order.drop_id)).or_default().add(counts);
        }

        while self.by_second_and_drop.len() > DROP_SECONDS_MAX
            && let Some(((forgotten, _), _)) = self.by_second_and_drop.pop_first()
        {
            self.drops_known_from = forgotten + 1;
        }
        self.openings.drain(..self.openings.len().saturating_sub(OPENINGS_MAX));
    }

    /// Forgets what is older than an hour, or lies far ahead because the clock was set back.
    pub fn trim(&mut self, now: u64) {
        let kept = now.saturating_sub(KEPT_SECONDS)..now + 60;
        self.by_second.retain(|second, _| kept.contains(second));
        self.by_second_and_drop.retain(|(second, _), _| kept.contains(second));
    }

    /// Whether the orders of these seconds were all counted.
    pub fn covers(&self, seconds: &Range<u64>) -> bool {
        self.known.start <= seconds.start && seconds.end <= self.known.end
    }

    /// Whether [`Sales::by_drop`] has all orders of these seconds.
    pub fn covers_by_drop(&self, seconds: &Range<u64>) -> bool {
        self.covers(seconds) && self.drops_known_from <= seconds.start
    }

    /// `None` if none of these seconds is known.
    pub fn within(&self, seconds: Range<u64>) -> Option<Counts> {
        let mut sum = Counts::default();
        for counts in self.by_second.range(seconds.clone()).map(|(_, counts)| counts) {
            sum.add(*counts);
        }
        let is_known = seconds.start < self.known.end && seconds.end > self.known.start;
        (is_known || sum != Counts::default()).then_some(sum)
    }

    pub fn by_drop(&self, seconds: Range<u64>) -> HashMap<DropId, Counts> {
        let mut sums: HashMap<DropId, Counts> = HashMap::new();
        for ((second, drop_id), counts) in &self.by_second_and_drop {
            if seconds.contains(second) {
                sums.entry(*drop_id).or_default().add(*counts);
            }
        }
        sums
    }

    /// Oldest first.
    pub fn openings(&self, since: Timestamp) -> Vec<(Timestamp, DropId)> {
        self.openings.iter().copied().filter(|(at, _)| *at >= since).collect()
    }
}
