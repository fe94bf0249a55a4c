//! The numbers with which people were drawn. The waiting list knows them only near its ends and while they wait.

use std::sync::Arc;

use livedrop_domain::draws::{self, EntrantStatus};
use livedrop_domain::waitlist::Sequence;
use livedrop_domain::{AliasId, DropId};
use quick_cache::sync::Cache;
use tokio::task::yield_now;

use super::ENTRANTS_PER_READ;
use crate::rest::AppState;
use crate::rest::problem::Problem;
use livedrop_consensus::backend::read_state;

/// Draws that people ask about at the same time. One takes at most 8 MB.
const CACHED_DRAWS: usize = 4;

/// The sorted places of those who were drawn, for each variant.
type SortedPlaces = Arc<Vec<Vec<Sequence>>>;

/// The places of the draws that were last asked about.
pub struct Places(Cache<DropId, SortedPlaces>);

impl Default for Places {
    fn default() -> Self {
        Places(Cache::new(CACHED_DRAWS))
    }
}

impl Places {
    /// The number of an entrant among those who want the same variant, from 1. The drop must have been drawn.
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

/// Reads all entrants. Other requests get their turn in between.
async fn sort(state: &AppState, drop: DropId, seed: &[u8; 32]) -> Result<SortedPlaces, Problem> {
    let mut sorted: Vec<Vec<Sequence>> = Vec::new();
    let mut after = None;
    loop {
        let read = read_state(&*state.backend, |view| draws::entrants(view, drop, after, ENTRANTS_PER_READ))?;
        for (alias, entrant) in read.value.iter().filter(|(_, entrant)| entrant.status == EntrantStatus::In) {
            let item = usize::from(entrant.item);
            if sorted.len() <= item {
                sorted.resize_with(item + 1, Vec::new);
            }
            sorted[item].push(draws::place(seed, *alias));
        }
        after = read.value.last().map(|(alias, _)| *alias);
        if read.value.len() < ENTRANTS_PER_READ {
            break;
        }
        yield_now().await;
    }
    sorted.iter_mut().for_each(|places| places.sort_unstable());
    Ok(Arc::new(sorted))
}
