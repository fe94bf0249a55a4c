//! The groups among all unshipped orders of a creator. After a few sales have changed, only the orders to the same places are
//! compared again.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

use axum::extract::State;
use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::orders;
use livedrop_domain::selling::sales::{self, Filter, Position, Scope};
use livedrop_domain::{AccountId, FatalError, OrderId, Timestamp, View};
use livedrop_proto::rest::{self, Consistency, shared_addresses as api};

use super::building::PlaceId;
use super::known::Findings;
use super::paging::Rest;
use super::{Buildings, Paid, add_members, find_groups, respond, spelling_key, with_addresses};
use crate::AppState;
use crate::handlers::sales::catch_up;
use crate::long_reads::{LongRead, STEP_ORDERS};
use crate::middleware::identity::Seller;
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::ApiResponse;

/// List the addresses to which several unshipped orders of any of the caller's drops go.
pub async fn list_own(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    paged: Paged<Rest>,
) -> Result<ApiResponse<rest::List<api::SharedAddress>>, Problem> {
    let index = catch_up(&state, &paged.headers, paged.consistency, Consistency::Linearizable).await?;
    let read = state.begin_long_read().await?;

    // Spellings without a key must not outlast the first moments of a cluster, which has none yet.
    let groups = match spelling_key(&state)? {
        Some(key) => Finder { state: &state, read: &read, creator_id, key }.current().await?.groups.clone(),
        None => find_groups(&state, all_unshipped(&state, &read, creator_id).await?).await?,
    };
    Ok(respond(&state, &read, &paged, groups).await?.at(index))
}

struct Finder<'a> {
    state: &'a AppState,
    read: &'a LongRead<'a>,
    creator_id: AccountId,
    key: [u8; 32],
}

impl Finder<'_> {
    async fn current(&self) -> Result<Arc<Findings>, Problem> {
        let known = self.state.shared_addresses().get(self.creator_id);
        let changes = read_state(&*self.state.backend, |view| match &known {
            Some(known) => known.changed_orders(view, self.creator_id, STEP_ORDERS),
            None => Ok(None),
        })?;

        let updated = match known.zip(changes.value) {
            Some((known, changed)) if changed.is_empty() => return Ok(known),
            Some((known, changed)) => self.update(&known, changed, changes.index).await?,
            None => None,
        };
        let findings = Arc::new(match updated {
            Some(findings) => findings,
            None => self.find_all(changes.index).await?,
        });
        self.state.shared_addresses().insert(self.creator_id, Arc::clone(&findings));
        Ok(findings)
    }

    async fn find_all(&self, index: u64) -> Result<Findings, Problem> {
        let buildings = all_unshipped(self.state, self.read, self.creator_id).await?;
        let places = buildings.places(&self.key).collect();
        Ok(Findings { groups: find_groups(self.state, buildings).await?, places, index })
    }

    /// Forms the groups again at each place that a changed order has left or goes to. Absent if that is no single step.
    async fn update(
        &self,
        known: &Findings,
        changed: BTreeSet<OrderId>,
        index: u64,
    ) -> Result<Option<Findings>, Problem> {
        let mut touched: HashSet<PlaceId> = changed.iter().filter_map(|id| known.places.get(id)).copied().collect();
        let of_changed = self.unshipped_among(changed.clone()).await?;
        touched.extend(of_changed.places(&self.key).map(|(_, place)| place));

        let mut places = known.places.clone();
        let mut compared = changed;
        compared.extend(places.extract_if(|_, place| touched.contains(place)).map(|(id, _)| id));
        if compared.len() > STEP_ORDERS {
            return Ok(None);
        }

        let buildings = self.unshipped_among(compared).await?;
        let kept = known.groups.iter().filter(|members| places.contains_key(&members[0].order_id));
        let mut groups: Vec<_> = kept.cloned().collect();
        places.extend(buildings.places(&self.key));
        groups.extend(find_groups(self.state, buildings).await?);
        Ok(Some(Findings { groups, places, index }))
    }

    async fn unshipped_among(&self, ids: BTreeSet<OrderId>) -> Result<Buildings, Problem> {
        let step = move |view: &dyn View| {
            let mut positions = Vec::new();
            for id in ids {
                let sale = sales::get(view, id)?.filter(|sale| sale.is_in(Filter::ToShip));
                positions.extend(sale.map(|sale| (sale.paid_at, id)));
            }
            positions.sort_unstable_by_key(|position| Reverse(*position));
            paid_at_positions(view, &positions)
        };

        let mut buildings = Buildings::default();
        add_members(self.state, self.read.step(step).await?, &mut buildings).await?;
        Ok(buildings)
    }
}

async fn all_unshipped(state: &AppState, read: &LongRead<'_>, creator_id: AccountId) -> Result<Buildings, Problem> {
    let mut buildings = Buildings::default();
    let mut before = Some((Timestamp::NEVER, OrderId::from_u128(0)));
    while let Some(end) = before {
        let step = move |view: &dyn View| {
            let range = (Timestamp(0), OrderId::from_u128(0))..end;
            let found = sales::list(view, Scope::Creator(creator_id), Filter::ToShip, range, STEP_ORDERS)?;
            let last = if found.len() == STEP_ORDERS { found.last().copied() } else { None };
            Ok((paid_at_positions(view, &found)?, last))
        };
        let (paid, last) = read.step(step).await?;
        add_members(state, paid, &mut buildings).await?;
        before = last;
    }
    Ok(buildings)
}

fn paid_at_positions(view: &dyn View, positions: &[Position]) -> Result<Vec<Paid>, FatalError> {
    let found = positions.iter().map(|(_, id)| orders::get(view, *id)).collect::<Result<Vec<_>, _>>()?;
    with_addresses(view, found.into_iter().flatten())
}
