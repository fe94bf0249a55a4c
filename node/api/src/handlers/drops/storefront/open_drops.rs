//! An index in memory of all drops that are on sale or upcoming. It is read once, and then follows the rows that change.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap};

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::people::follows;
use livedrop_domain::selling::draws;
use livedrop_domain::selling::drops::{self, Drop, Filter, Stage, Status};
use livedrop_domain::storage::changes::Table;
use livedrop_domain::{AccountId, DropId, FatalError, Timestamp, View};

use super::sections::take_turns;

/// Applying waits for a read.
const DROPS_PER_READ: usize = 16;
/// A drop is awaited from this many followers and entrants on.
const AWAITED_FROM: u64 = 10;
/// The lists of a storefront.
const LISTS: [Status; 2] = [Status::Live, Status::Upcoming];

#[derive(Default)]
pub struct OpenDrops {
    /// All changes up to this log index are included, or are in `pending`.
    index: Option<u64>,
    /// What is still to be read, the next one last. It is kept here, since a request can be dropped at any time.
    pending: Vec<Pending>,
    creators: HashMap<AccountId, Creator>,
    /// For each list, the most awaited drop of each creator.
    awaited: [BTreeSet<Rank>; 2],
    /// The drops that are all in carts, by their own id and that of their early access. Their last payment changes only
    /// one of these two stocks.
    in_carts: HashMap<DropId, DropId>,
}

enum Pending {
    Stage { stage: Stage, before: Option<DropId> },
    Drop(DropId),
    Followers(AccountId),
}

#[derive(Default)]
struct Creator {
    /// For each list.
    drops: [BTreeMap<DropId, OpenDrop>; 2],
    ranks: [Option<Rank>; 2],
}

struct OpenDrop {
    place: Place,
    entrants: u64,
    is_restricted: bool,
}

/// Sorts as the lists do.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Place {
    OnSale(Reverse<(Timestamp, DropId)>),
    Upcoming((Timestamp, DropId)),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    people: Reverse<u64>,
    place: Place,
    id: DropId,
}

impl OpenDrops {
    /// Catches up with the state.
    pub async fn refresh(&mut self, backend: &dyn Backend) -> Result<(), FatalError> {
        self.read_pending(backend).await?;
        self.note_changes(backend)?;
        self.read_pending(backend).await
    }

    /// For each list, the `limit` drops that most people wait for, in that order.
    pub fn awaited(&self, limit: usize) -> Vec<DropId> {
        self.awaited.iter().flat_map(|ranks| ranks.iter().take(limit)).map(|rank| rank.id).collect()
    }

    /// For each list, the first `limit` drops of these creators.
    pub fn of_creators(&self, creators: &[AccountId], limit: usize) -> Vec<DropId> {
        let mut lists = [Vec::new(), Vec::new()];
        for (creator_id, creator) in creators.iter().filter_map(|id| self.creators.get_key_value(id)) {
            for (list, drops) in lists.iter_mut().zip(&creator.drops) {
                list.extend(drops.iter().map(|(id, drop)| (drop.place, *creator_id, *id)));
            }
        }

        let mut first = Vec::new();
        for mut list in lists {
            list.sort_unstable();
            let in_turns = take_turns(list, |(_, creator, _)| *creator);
            first.extend(in_turns.into_iter().take(limit).map(|(_, _, id)| id));
        }
        first
    }

    fn note_changes(&mut self, backend: &dyn Backend) -> Result<(), FatalError> {
        let tables = [Table::Drops, Table::Draws, Table::FollowCounts, Table::Stock];
        let read = read_state(backend, |view| Ok(tables.map(|table| view.changed(table, self.index?, usize::MAX))))?;

        if let [Some(drops), Some(draws), Some(accounts), stocks] = read.value {
            let mut drops: BTreeSet<_> = drops.into_iter().chain(draws).map(DropId::from_bytes).collect();
            match stocks {
                Some(ids) => drops.extend(ids.into_iter().filter_map(|id| self.in_carts.get(&DropId::from_bytes(id)))),
                None => drops.extend(self.in_carts.values()),
            }
            self.pending.extend(drops.into_iter().map(Pending::Drop));

            let accounts = accounts.into_iter().map(AccountId::from_bytes);
            let creators: BTreeSet<_> = accounts.filter(|id| self.creators.contains_key(id)).collect();
            self.pending.extend(creators.into_iter().map(Pending::Followers));
        } else {
            let stages = [Stage::Live, Stage::Upcoming].map(|stage| Pending::Stage { stage, before: None });
            *self = OpenDrops { pending: stages.into(), ..OpenDrops::default() };
        }
        self.index = Some(read.index);
        Ok(())
    }

    async fn read_pending(&mut self, backend: &dyn Backend) -> Result<(), FatalError> {
        while let Some(next) = self.pending.pop() {
            if let Err(error) = read_state(backend, |view| self.read(view, next)) {
                *self = OpenDrops::default();
                return Err(error);
            }
            // Others wait for this index, so the task gives way only when there is much to read.
            tokio::task::coop::consume_budget().await;
        }
        Ok(())
    }

    fn read(&mut self, view: &dyn View, pending: Pending) -> Result<(), FatalError> {
        let drops = match pending {
            Pending::Followers(creator) => return self.rank(view, creator),
            Pending::Drop(id) => Vec::from_iter(drops::get(view, id)?),
            Pending::Stage { stage, before } => {
                let page =
                    drops::listed(view, Filter { stage: Some(stage), ..Filter::default() }, before, DROPS_PER_READ)?;
                self.pending.extend(page.last().map(|last| Pending::Stage { stage, before: Some(last.id) }));
                page
            }
        };

        for drop in &drops {
            self.replace(view, drop)?;
        }
        let creators: BTreeSet<_> = drops.iter().map(|drop| drop.creator_id).collect();
        creators.into_iter().try_for_each(|creator| self.rank(view, creator))
    }

    fn replace(&mut self, view: &dyn View, drop: &Drop) -> Result<(), FatalError> {
        let mut listed_as = drop.status();
        if drop.main_drop_id.is_none() {
            let stock_ids = [Some(drop.id), drop.early_drop_id].into_iter().flatten();
            if drops::is_all_in_carts(view, drop)? {
                listed_as = Status::Live;
                self.in_carts.extend(stock_ids.map(|id| (id, drop.id)));
            } else {
                for id in stock_ids {
                    self.in_carts.remove(&id);
                }
            }
        }

        let creator = self.creators.entry(drop.creator_id).or_default();
        for (status, list) in LISTS.into_iter().zip(&mut creator.drops) {
            if listed_as != status || drop.main_drop_id.is_some() || drop.takedown.is_some() || drop.is_unlisted() {
                list.remove(&drop.id);
                continue;
            }

            let opening = (drop.starts_at, drop.id);
            let place = if status == Status::Live { Place::OnSale(Reverse(opening)) } else { Place::Upcoming(opening) };
            let entrants = draws::get(view, drop.id)?.map_or(0, |draw| draw.entrants);
            list.insert(drop.id, OpenDrop { place, entrants, is_restricted: drop.is_early_access() });
        }
        Ok(())
    }

    /// Updates a creator's places among the awaited drops, and forgets a creator who has no drops left.
    fn rank(&mut self, view: &dyn View, creator_id: AccountId) -> Result<(), FatalError> {
        let Some(creator) = self.creators.get_mut(&creator_id) else { return Ok(()) };
        let followers = follows::counts(view, creator_id)?.followers;

        for (list, awaited) in self.awaited.iter_mut().enumerate() {
            let public = creator.drops[list].iter().filter(|(_, drop)| !drop.is_restricted);
            let ranks = public.map(|(id, drop)| Rank {
                people: Reverse(followers + drop.entrants),
                place: drop.place,
                id: *id,
            });
            let best = ranks.min().filter(|rank| rank.people.0 >= AWAITED_FROM);
            if let Some(old) = std::mem::replace(&mut creator.ranks[list], best) {
                awaited.remove(&old);
            }
            awaited.extend(best);
        }

        if creator.drops.iter().all(BTreeMap::is_empty) {
            self.creators.remove(&creator_id);
        }
        Ok(())
    }
}
