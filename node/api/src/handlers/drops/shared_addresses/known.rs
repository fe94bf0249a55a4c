//! The groups that were last found among each creator's unshipped orders. The studio's start page asks for them on every
//! view, and finding them decrypts every address.

use std::collections::BTreeMap;
use std::sync::Arc;

use livedrop_domain::selling::{drops, sales};
use livedrop_domain::{AccountId, DropId, FatalError, OrderId, View};
use quick_cache::Weighter;
use quick_cache::sync::Cache;

use super::Member;

const CACHE_BYTES: usize = 16 << 20;
/// The approximate size of an entry without its members.
const ENTRY_BYTES: usize = 256;
/// The approximate size of a member with its uses of limits.
const MEMBER_BYTES: usize = 256;

/// Nothing in it reveals an address.
pub(super) struct Findings {
    pub groups: Vec<Vec<Member>>,
    /// The log index from before the first order was read.
    index: u64,
    /// The versions of the members' drops, whose limits decide whether a group is over one.
    drop_versions: BTreeMap<DropId, u64>,
}

impl Findings {
    pub fn new(groups: Vec<Vec<Member>>, index: u64) -> Self {
        let mut drop_versions: BTreeMap<DropId, u64> = BTreeMap::new();
        for member in groups.iter().flatten() {
            // A drop that changed between two steps of the read must count as changed.
            let version = drop_versions.entry(member.drop_id).or_insert(member.drop_version);
            *version = member.drop_version.min(*version);
        }
        Findings { groups, index, drop_versions }
    }

    fn is_current(&self, view: &dyn View, creator_id: AccountId) -> Result<bool, FatalError> {
        if !sales::changes(view, creator_id, (self.index, OrderId::from_u128(u128::MAX)), 1)?.is_empty() {
            return Ok(false);
        }
        for (id, version) in &self.drop_versions {
            if drops::get(view, *id)?.is_none_or(|drop| drop.version != *version) {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

#[derive(Clone)]
struct ByMemory;

impl Weighter<AccountId, Arc<Findings>> for ByMemory {
    fn weight(&self, _: &AccountId, findings: &Arc<Findings>) -> u64 {
        (ENTRY_BYTES + MEMBER_BYTES * findings.groups.iter().map(Vec::len).sum::<usize>()) as u64
    }
}

pub struct KnownGroups(Cache<AccountId, Arc<Findings>, ByMemory>);

impl Default for KnownGroups {
    fn default() -> Self {
        KnownGroups(Cache::with_weighter(CACHE_BYTES / (8 * ENTRY_BYTES), CACHE_BYTES as u64, ByMemory))
    }
}

impl KnownGroups {
    /// Absent if a sale or a limit has changed since they were found.
    pub(super) fn get(&self, view: &dyn View, creator_id: AccountId) -> Result<Option<Arc<Findings>>, FatalError> {
        let Some(findings) = self.0.get(&creator_id) else { return Ok(None) };
        Ok(findings.is_current(view, creator_id)?.then_some(findings))
    }

    pub(super) fn insert(&self, creator_id: AccountId, findings: Arc<Findings>) {
        self.0.insert(creator_id, findings);
    }
}
