//! Counts the open pages of each drop.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use livedrop_domain::DropId;
use livedrop_proto::watch::DropVisitors;

/// It has no more entries than the node has streams.
#[derive(Clone, Default)]
pub(crate) struct Visits(Arc<Mutex<HashMap<DropId, u64>>>);

/// Counts until it is dropped.
pub(crate) struct Visit {
    visits: Visits,
    drop_id: DropId,
}

impl Visits {
    /// `query` is that of a page's stream. A list of several drops is a visit to none of them.
    pub fn begin(&self, query: Option<&str>) -> Option<Visit> {
        let drop_id = query?.split('&').find_map(|pair| pair.strip_prefix("drops="))?.parse().ok()?;
        *self.counts().entry(drop_id).or_default() += 1;
        Some(Visit { visits: self.clone(), drop_id })
    }

    pub(super) fn by_drop(&self) -> Vec<DropVisitors> {
        let counts = self.counts();
        counts.iter().map(|(id, visitors)| DropVisitors { drop_id: id.to_string(), visitors: *visitors }).collect()
    }

    fn counts(&self) -> MutexGuard<'_, HashMap<DropId, u64>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Visit {
    fn drop(&mut self) {
        if let Entry::Occupied(mut count) = self.visits.counts().entry(self.drop_id) {
            *count.get_mut() -= 1;
            if *count.get() == 0 {
                count.remove();
            }
        }
    }
}
