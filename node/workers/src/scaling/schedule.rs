//! The visitors that the openings of the next hour bring.

use std::collections::BTreeMap;

use livedrop_domain::people::follows;
use livedrop_domain::selling::{draws, drops};
use livedrop_domain::{AccountId, DropId, FatalError, Timestamp, View};

const HORIZON_MS: u64 = 3_600_000;
/// The crowds of openings that are this close together are there at the same time.
const OVERLAP_MS: u64 = 900_000;
/// Applying entries waits during a read. Later drops count once earlier ones have opened.
const DROPS_MAX: usize = 500;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Opening {
    pub drop: DropId,
    pub creator: AccountId,
    pub at: Timestamp,
    pub entrants: u64,
    /// Its entrants, or the expected share of its creator's followers if that is more.
    pub visitors: u64,
}

#[derive(Debug, Clone, Copy, Default)]
pub struct Schedule {
    /// The most that are expected at the same time.
    pub visitors: u64,
    pub largest: Option<Opening>,
    pub next_opening_at: Option<Timestamp>,
}

impl Schedule {
    pub fn read(view: &dyn View, now: Timestamp, follower_percent: u64) -> Result<Self, FatalError> {
        let mut openings = Vec::new();
        let until = now.after_ms(HORIZON_MS);
        let mut starting = drops::starting(view, now, until, DROPS_MAX)?;
        if let Some(last) = starting.get(DROPS_MAX - 1).map(|drop| (drop.starts_at, drop.id)) {
            // Those may all be sales by link, which must not hide the openings that draw a crowd.
            let listed = drops::next_to_open(view, Default::default(), DROPS_MAX)?;
            starting
                .extend(listed.into_iter().filter(|drop| (drop.starts_at, drop.id) > last && drop.starts_at <= until));
        }

        for drop in starting {
            let followers = follows::counts(view, drop.creator_id)?.followers;
            let entrants = draws::get(view, drop.id)?.map_or(0, |draw| draw.entrants);
            let visitors = entrants.max(followers.saturating_mul(follower_percent) / 100);
            openings.push(Opening { drop: drop.id, creator: drop.creator_id, at: drop.starts_at, entrants, visitors });
        }
        Ok(Schedule::of(&openings))
    }

    /// `openings` are ordered by time.
    fn of(openings: &[Opening]) -> Self {
        let crowded: Vec<Opening> = openings.iter().copied().filter(|opening| opening.visitors > 0).collect();
        let crowd_from = |first: usize| {
            let rest = &crowded[first..];
            crowd(&rest[..rest.partition_point(|opening| opening.at.since_ms(rest[0].at) <= OVERLAP_MS)])
        };
        let is_first_of_its_time = |place: &usize| *place == 0 || crowded[place - 1].at != crowded[*place].at;
        Schedule {
            visitors: (0..crowded.len()).filter(is_first_of_its_time).map(crowd_from).max().unwrap_or(0),
            largest: crowded.iter().copied().max_by_key(|opening| opening.visitors),
            next_opening_at: openings.first().map(|opening| opening.at),
        }
    }
}

/// The visitors of openings that overlap. The drops of one creator have the same audience, so only the largest counts.
fn crowd(openings: &[Opening]) -> u64 {
    let mut by_creator: BTreeMap<AccountId, u64> = BTreeMap::new();
    for opening in openings {
        let visitors = by_creator.entry(opening.creator).or_default();
        *visitors = opening.visitors.max(*visitors);
    }
    by_creator.values().sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn opening(creator: u128, minute: u64, visitors: u64) -> Opening {
        let creator = AccountId::from_u128(creator);
        Opening { drop: DropId::from_u128(1), creator, at: Timestamp(minute * 60_000), entrants: 0, visitors }
    }

    #[test]
    fn crowds_add_up_only_if_they_overlap_and_come_for_different_creators() {
        let visitors = |openings: &[Opening]| Schedule::of(openings).visitors;
        assert_eq!(visitors(&[]), 0);
        assert_eq!(visitors(&[opening(1, 5, 100), opening(1, 5, 100), opening(1, 6, 120)]), 120);
        assert_eq!(visitors(&[opening(1, 5, 100), opening(2, 20, 30)]), 130);
        assert_eq!(visitors(&[opening(1, 5, 100), opening(2, 21, 30), opening(3, 30, 80)]), 110);
    }

    #[test]
    fn an_opening_without_an_audience_can_be_the_next_but_not_the_largest() {
        let schedule = Schedule::of(&[opening(1, 2, 0)]);
        assert_eq!(schedule.next_opening_at, Some(Timestamp(120_000)));
        assert_eq!(schedule.largest, None);
    }
}
