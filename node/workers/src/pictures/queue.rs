//! The uploads that wait for the converter. Creators take turns, and one with many photos leaves room for the others.

use std::sync::{Mutex, MutexGuard, PoisonError};

use livedrop_consensus::turns::{Permit, Permits};
use livedrop_domain::AccountId;

/// The places for any upload, including the one that is converted. Each holds its file in memory.
const COMMON_PLACES: usize = 5;
/// The further places for creators who have none.
const RESERVED_PLACES: usize = 3;

pub struct Queue {
    /// The creator in each taken place.
    places: Mutex<Vec<AccountId>>,
    converter: Permits<AccountId>,
}

pub struct Place<'q> {
    queue: &'q Queue,
    creator: AccountId,
}

impl Queue {
    pub fn new() -> Self {
        Queue { places: Mutex::default(), converter: Permits::new(1) }
    }

    /// `None` if there is no place for this creator.
    pub fn enter(&self, creator: AccountId) -> Option<Place<'_>> {
        let mut places = self.places();
        let limit = if places.contains(&creator) { COMMON_PLACES } else { COMMON_PLACES + RESERVED_PLACES };
        if places.len() >= limit {
            return None;
        }

        places.push(creator);
        Some(Place { queue: self, creator })
    }

    fn places(&self) -> MutexGuard<'_, Vec<AccountId>> {
        self.places.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Place<'_> {
    pub async fn turn(&self) -> Permit<AccountId> {
        self.queue.converter.acquire(self.creator).await
    }
}

impl Drop for Place<'_> {
    fn drop(&mut self) {
        let mut places = self.queue.places();
        if let Some(position) = places.iter().position(|creator| *creator == self.creator) {
            places.swap_remove(position);
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::future::join_all;

    use super::*;

    #[tokio::test]
    async fn a_creator_who_fills_the_queue_neither_keeps_out_nor_holds_up_another() {
        let [star, potter] = [1, 2].map(AccountId::from_u128);
        let queue = Queue::new();
        let mut places: Vec<_> = std::iter::from_fn(|| queue.enter(star)).collect();
        assert_eq!(places.len(), COMMON_PLACES);
        places.push(queue.enter(potter).unwrap());

        let order = Mutex::new(Vec::new());
        let conversions = places.into_iter().map(async |place| {
            let _turn = place.turn().await;
            order.lock().unwrap().push(place.creator);
            tokio::task::yield_now().await;
        });
        join_all(conversions).await;
        assert!(order.lock().unwrap()[..3].contains(&potter));

        let others: Vec<_> = (1..99).filter_map(|number| queue.enter(AccountId::from_u128(number))).collect();
        assert_eq!(others.len(), COMMON_PLACES + RESERVED_PLACES);
    }
}
