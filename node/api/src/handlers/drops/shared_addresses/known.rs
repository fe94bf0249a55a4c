//! The groups that were last found among each creator's unshipped orders. The studio's start page asks for them on every
//! view, and finding them decrypts every address.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

use livedrop_domain::selling::{drops, sales};
use livedrop_domain::{AccountId, DropId, FatalError, OrderId, View};
use quick_cache::Weighter;
use quick_cache::sync::Cache;

use super::Member;
use super::building::PlaceId;

const CACHE_BYTES: usize = 16 << 20;
/// The approximate size of an entry without its members.
const ENTRY_BYTES: usize = 256;
/// The approximate size of a member with its uses of limits.
const MEMBER_BYTES: usize = 256;
/// The approximate size of an order's place.
const PLACE_BYTES: usize = 48;

/// Nothing in it reveals an address.
pub(super) struct Findings {
    pub groups: Vec<Vec<Member>>,
    /// Where each unshipped order goes, also if it is in no group.
    pub places: HashMap<OrderId, PlaceId>,
    /// The log index from before the first order was read.
    pub index: u64,
}

impl Findings {
    /// The orders whose sales have changed since, and the members of groups whose drops have, because the limits of those
    /// decide whether a group is over one. Absent if they are more than `limit`.
    pub fn changed_orders(
        &self,
        view: &dyn View,
        creator_id: AccountId,
        limit: usize,
    ) -> Result<Option<BTreeSet<OrderId>>, FatalError> {
        let changes = sales::changes(view, creator_id, (self.index, OrderId::from_u128(u128::MAX)), limit + 1)?;
        let mut changed: BTreeSet<OrderId> = changes.into_iter().map(|(_, id)| id).collect();

        let mut by_drop: BTreeMap<DropId, Vec<&Member>> = BTreeMap::new();
        for member in self.groups.iter().flatten() {
            by_drop.entry(member.drop_id).or_default().push(member);
        }
        for (id, members) in by_drop {
            let version = drops::get(view, id)?.map(|drop| drop.version);
            let outdated = members.into_iter().filter(|member| Some(member.drop_version) != version);
            changed.extend(outdated.map(|member| member.order_id));
        }
        Ok(if changed.len() > limit { None } else { Some(changed) })
    }
}

#[derive(Clone)]
struct ByMemory;

impl Weighter<AccountId, Arc<Findings>> for ByMemory {
    fn weight(&self, _: &AccountId, findings: &Arc<Findings>) -> u64 {
        let members: usize = findings.groups.iter().map(Vec::len).sum();
        (ENTRY_BYTES + MEMBER_BYTES * members + PLACE_BYTES * findings.places.len()) as u64
    }
}

pub struct KnownGroups(Cache<AccountId, Arc<Findings>, ByMemory>);

impl Default for KnownGroups {
    fn default() -> Self {
        KnownGroups(Cache::with_weighter(CACHE_BYTES / (8 * ENTRY_BYTES), CACHE_BYTES as u64, ByMemory))
    }
}

impl KnownGroups {
    /// They may be [outdated](Findings::changed_orders).
    pub(super) fn get(&self, creator_id: AccountId) -> Option<Arc<Findings>> {
        self.0.get(&creator_id)
    }

    pub(super) fn insert(&self, creator_id: AccountId, findings: Arc<Findings>) {
        self.0.insert(creator_id, findings);
    }
}
