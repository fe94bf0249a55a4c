//! The drops that stay in view among any number of newer ones: those that many wait for, and those of followed creators.

use std::sync::Arc;

use livedrop_consensus::backend::{Backend, Versioned, read_state};
use livedrop_domain::people::follows;
use livedrop_domain::selling::drops;
use livedrop_domain::storage::changes::Table;
use livedrop_domain::{AccountId, DropId, FatalError, View};
use quick_cache::sync::Cache;
use tokio::sync::Mutex;

use super::open_drops::OpenDrops;

/// The candidates for each list. They are more than it shows, since some may turn out to be hidden.
const AWAITED_CANDIDATES: usize = 12;
const FOLLOWED_CANDIDATES: usize = 24;
const CACHED_VISITORS: usize = 8_192;
/// After more changes of drops, choosing again is less work than asking whose they are.
const CHANGES_MAX: usize = 32;

pub struct Highlights {
    open_drops: Mutex<OpenDrops>,
    followed: Cache<AccountId, Versioned<Arc<[DropId]>>>,
}

impl Default for Highlights {
    fn default() -> Self {
        Highlights { open_drops: Mutex::default(), followed: Cache::new(CACHED_VISITORS) }
    }
}

impl Highlights {
    /// The candidates that most people wait for, in that order within each list.
    pub async fn awaited(&self, backend: &dyn Backend) -> Result<Vec<DropId>, FatalError> {
        let mut open_drops = self.open_drops.lock().await;
        open_drops.refresh(backend).await?;
        Ok(open_drops.awaited(AWAITED_CANDIDATES))
    }

    /// The candidates of the creators whom an account follows.
    pub async fn followed(&self, backend: &dyn Backend, account: AccountId) -> Result<Arc<[DropId]>, FatalError> {
        let chosen = match self.still_valid(backend, account)? {
            Some(known) => known,
            None => self.choose(backend, account).await?,
        };
        self.followed.insert(account, chosen.clone());
        Ok(chosen.value)
    }

    fn still_valid(
        &self,
        backend: &dyn Backend,
        account: AccountId,
    ) -> Result<Option<Versioned<Arc<[DropId]>>>, FatalError> {
        let Some(known) = self.followed.get(&account) else { return Ok(None) };
        let unchanged = read_state(backend, |view| is_unchanged_after(view, account, known.index))?;
        Ok(unchanged.value.then_some(Versioned { value: known.value, index: unchanged.index }))
    }

    async fn choose(&self, backend: &dyn Backend, account: AccountId) -> Result<Versioned<Arc<[DropId]>>, FatalError> {
        let followed =
            read_state(backend, |view| follows::following(view, account, None, follows::FOLLOWING_MAX as usize))?;
        let creators: Vec<AccountId> = followed.value.into_iter().map(|(creator, _)| creator).collect();

        let mut open_drops = self.open_drops.lock().await;
        open_drops.refresh(backend).await?;
        Ok(Versioned { value: open_drops.of_creators(&creators, FOLLOWED_CANDIDATES).into(), index: followed.index })
    }
}

/// Whether the account is known to follow the same creators, and none of their drops has changed.
fn is_unchanged_after(view: &dyn View, account: AccountId, index: u64) -> Result<bool, FatalError> {
    let Some(changed) = view.changed(Table::Drops, index, CHANGES_MAX) else { return Ok(false) };
    for id in changed {
        let Some(drop) = drops::get(view, DropId::from_bytes(id))? else { return Ok(false) };
        if follows::edge(view, account, drop.creator_id)?.is_some() {
            return Ok(false);
        }
    }
    follows::is_unchanged_after(view, account, index)
}
