//! The requests that a node still takes when a crowd has used up `http.max_in_flight`.
//!
//! Buyers who hold something must be able to pay, and the crowd of one drop must not close the others. Only requests
//! beyond the limit are counted here, so this costs nothing until then.

use std::hash::{BuildHasher, RandomState};

use serde::Deserialize;
use tokio::sync::{Semaphore, SemaphorePermit};

use crate::auth::Overloaded;
use crate::handlers::orders;

/// What a checkout needs: its order, its page's files, and the answers of the bank. These are paths and not declarations
/// of routes, so that pages and the API share one list, and a new step of the checkout is in it.
const CHECKOUT_PATHS: [&str; 6] =
    ["/v1/orders/", "/orders/", "/static/", "/v1/webhooks/stripe", "/v1/sandbox/bank/", "/sandbox/bank/"];
/// Drops are counted by a hash of their names, so that invented names take no memory.
const BUCKETS: usize = 1_024;
/// It takes this many crowded drops to fill their reserve.
const SHARES: usize = 8;

pub(super) struct Reserve {
    checkouts: Semaphore,
    drops: Semaphore,
    by_drop: Vec<Semaphore>,
    hasher: RandomState,
}

/// A request's place in the reserve, until it is dropped.
pub(super) struct Place<'a> {
    _total: SemaphorePermit<'a>,
    _of_drop: Option<SemaphorePermit<'a>>,
}

#[derive(Deserialize)]
struct Purchase {
    drop_id: String,
}

impl Reserve {
    pub(super) fn new(in_flight_max: usize) -> Self {
        Reserve {
            checkouts: Semaphore::new(in_flight_max),
            drops: Semaphore::new(in_flight_max),
            by_drop: (0..BUCKETS).map(|_| Semaphore::new(in_flight_max / SHARES)).collect(),
            hasher: RandomState::new(),
        }
    }

    /// Admits a request by its path. [`check_body`](Reserve::check_body) has to follow.
    pub(super) fn enter(&self, path: &str) -> Result<Place<'_>, Overloaded> {
        if CHECKOUT_PATHS.iter().any(|prefix| path.starts_with(prefix)) {
            return Ok(Place { _total: take(&self.checkouts)?, _of_drop: None });
        }
        if path == orders::PATH {
            return Ok(Place { _total: take(&self.drops)?, _of_drop: None });
        }

        // A readable link names the creator, who then stands for her drops.
        let rest = ["/drops/", "/v1/drops/", "/@"].iter().find_map(|prefix| path.strip_prefix(prefix));
        let name = rest.and_then(|rest| rest.split('/').next()).ok_or(Overloaded)?;
        let of_drop = take(self.bucket(name))?;
        Ok(Place { _total: take(&self.drops)?, _of_drop: Some(of_drop) })
    }

    /// Counts a purchase of the API towards its drop, which only its body names.
    pub(super) fn check_body<'a>(&'a self, place: &mut Place<'a>, path: &str, body: &[u8]) -> Result<(), Overloaded> {
        if path == orders::PATH {
            let purchase: Purchase = serde_json::from_slice(body).map_err(|_| Overloaded)?;
            place._of_drop = Some(take(self.bucket(&purchase.drop_id))?);
        }
        Ok(())
    }

    fn bucket(&self, name: &str) -> &Semaphore {
        &self.by_drop[self.hasher.hash_one(name) as usize % BUCKETS]
    }
}

fn take(places: &Semaphore) -> Result<SemaphorePermit<'_>, Overloaded> {
    places.try_acquire().map_err(|_| Overloaded)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fill<'a>(reserve: &'a Reserve, path: &str) -> Vec<Place<'a>> {
        std::iter::from_fn(|| reserve.enter(path).ok()).collect()
    }

    fn can_buy(reserve: &Reserve, drop_id: &str) -> bool {
        let body = format!(r#"{{"drop_id": "{drop_id}", "quantity": 1}}"#);
        let Ok(mut place) = reserve.enter(orders::PATH) else { return false };
        reserve.check_body(&mut place, orders::PATH, body.as_bytes()).is_ok()
    }

    #[test]
    fn the_crowd_of_one_drop_leaves_room_for_checkouts_and_other_drops() {
        let reserve = Reserve::new(16);
        let crowd = fill(&reserve, "/drops/drp_star/buy");
        assert_eq!(crowd.len(), 2);
        assert!(!can_buy(&reserve, "drp_star"));

        // A few names share the star's bucket.
        let open = (0..100).filter(|number| can_buy(&reserve, &format!("drp_{number}"))).count();
        assert!(open > 90, "{open}");
        assert_eq!(fill(&reserve, "/orders/ord_1/pay").len(), 16);
        assert_eq!(fill(&reserve, "/v1/products").len(), 0);

        drop(crowd);
        assert!(can_buy(&reserve, "drp_star"));
    }
}
