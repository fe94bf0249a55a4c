//! The mark for unread notifications in the header of a page.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::notifications::UnreadCheck;
use livedrop_domain::{AccountId, FatalError};
use quick_cache::Weighter;
use quick_cache::sync::Cache;

const CACHE_BYTES: usize = 16 << 20;
/// The approximate memory of a check, and of each id in it.
const CHECK_BYTES: usize = 512;
const ID_BYTES: usize = 48;

/// The checks of recent visitors.
pub struct UnreadMarks(Cache<AccountId, UnreadCheck, ByMemory>);

#[derive(Clone)]
struct ByMemory;

impl Weighter<AccountId, UnreadCheck> for ByMemory {
    fn weight(&self, _: &AccountId, check: &UnreadCheck) -> u64 {
        (CHECK_BYTES + check.id_count() * ID_BYTES) as u64
    }
}

impl UnreadMarks {
    pub fn new() -> Self {
        UnreadMarks(Cache::with_weighter(CACHE_BYTES / CHECK_BYTES, CACHE_BYTES as u64, ByMemory))
    }

    pub async fn has_unread(&self, backend: &dyn Backend, account: AccountId) -> Result<bool, FatalError> {
        // It is taken out, because a copy would cost as much as the account follows.
        let mut check = self.0.remove(&account).map(|(_, check)| check).unwrap_or_default();
        read_state(backend, |view| check.begin(view, account))?;

        loop {
            if let Some(has_unread) = read_state(backend, |view| check.step(view))?.value {
                self.0.insert(account, check);
                return Ok(has_unread);
            }
            // This lets other tasks, such as applying, run between two reads.
            tokio::task::yield_now().await;
        }
    }
}
