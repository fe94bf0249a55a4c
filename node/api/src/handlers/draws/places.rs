//! The places of entrants, after a draw or the opening of a waiting room. The waitlist knows them only near its ends and
//! while they wait.

use std::sync::Arc;

use livedrop_domain::selling::draws::{self, EntrantStatus};
use livedrop_domain::selling::waitlist::Sequence;
use livedrop_domain::{AliasId, DropId};
use quick_cache::sync::{Cache, DefaultLifecycle};
use quick_cache::{DefaultHashBuilder, OptionsBuilder, Weighter};
use tokio::task::yield_now;

use super::ENTRANTS_PER_READ;
use crate::AppState;
use crate::problem::Problem;
use livedrop_consensus::backend::read_state;

/// The largest draw takes 80 MB, with ten picks for each entrant. Many drops open on the same hour, and one that is
/// not cached costs a scan of its entrants.
const CACHED_BYTES: u64 = 128 << 20;
/// An estimate, to size the cache.
const CACHED_DROPS: usize = 256;
/// Estimated overhead per drop.
const DROP_BYTES: usize = 256;

/// For each item, the sorted places of those who have it among their choices.
type SortedPlaces = Arc<Vec<Vec<Sequence>>>;

/// The places of the drops that were last asked about.
pub struct Places(Cache<DropId, SortedPlaces, ByteWeighter>);

impl Default for Places {
    fn default() -> Self {
        let mut options = OptionsBuilder::new();
        // An entry must fit into its shard.
        options.shards(1).estimated_items_capacity(CACHED_DROPS).weight_capacity(CACHED_BYTES);
        let options = options.build().expect("both capacities are set");
        Places(Cache::with_options(options, ByteWeighter, DefaultHashBuilder::default(), DefaultLifecycle::default()))
    }
}

impl Places {
    /// The number of an entrant among those who want the same item, from 1. The list of entrants must be fixed.
    ///
    /// The first caller sorts, and the others wait for that. Afterwards this is a binary search.
    pub async fn number(
        &self,
        state: &AppState,
        drop: DropId,
        seed: &[u8; 32],
        (alias, item): (AliasId, u16),
    ) -> Result<u64, Problem> {
        let sorted = self.0.get_or_insert_async(&drop, sort(state, drop, seed)).await?;
        let own = draws::place(seed, alias);
        let before = sorted.get(usize::from(item)).map_or(0, |places| places.partition_point(|place| *place < own));
        Ok(before as u64 + 1)
    }
}

#[derive(Clone)]
struct ByteWeighter;

impl Weighter<DropId, SortedPlaces> for ByteWeighter {
    fn weight(&self, _: &DropId, sorted: &SortedPlaces) -> u64 {
        let of_item = |places: &Vec<Sequence>| size_of::<Vec<Sequence>>() + size_of_val(places.as_slice());
        (DROP_BYTES + sorted.iter().map(of_item).sum::<usize>()) as u64
    }
}

/// Reads all entrants. Other requests get their turn in between.
async fn sort(state: &AppState, drop: DropId, seed: &[u8; 32]) -> Result<SortedPlaces, Problem> {
    let mut sorted: Vec<Vec<Sequence>> = Vec::new();
    let mut after = None;
    loop {
        let read = read_state(&*state.backend, |view| draws::entrants(view, drop, after, ENTRANTS_PER_READ))?;
        for (alias, entrant) in read.value.iter().filter(|(_, entrant)| entrant.status == EntrantStatus::In) {
            let place = draws::place(seed, *alias);
            for item in entrant.items().map(usize::from) {
                if sorted.len() <= item {
                    sorted.resize_with(item + 1, Vec::new);
                }
                sorted[item].push(place);
            }
        }
        after = read.value.last().map(|(alias, _)| *alias);
        if read.value.len() < ENTRANTS_PER_READ {
            break;
        }
        yield_now().await;
    }
    for places in &mut sorted {
        places.sort_unstable();
        places.shrink_to_fit();
    }
    Ok(Arc::new(sorted))
}
