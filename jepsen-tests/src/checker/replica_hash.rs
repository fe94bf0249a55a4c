//! Replicas are equal: at the same index they have the same hash. All nodes must have a hash at one common index at
//! least.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_harness::history::History;

use crate::checker::Verdict;

pub fn check(history: &History) -> Verdict {
    let mut by_index: BTreeMap<u64, BTreeMap<&str, BTreeSet<usize>>> = BTreeMap::new();
    let mut all_nodes = BTreeSet::new();
    for read in history.hash_reads() {
        by_index.entry(read.index).or_default().entry(&read.hash).or_default().insert(read.node);
        all_nodes.insert(read.node);
    }
    let violations: Vec<String> = by_index
        .iter()
        .filter(|(_, hashes)| hashes.len() > 1)
        .map(|(index, hashes)| format!("at index {index} the nodes differ: {hashes:?}"))
        .collect();
    if violations.is_empty() && all_nodes.len() < 2 {
        return Verdict::Unproven { why: "hashes of fewer than two nodes".to_owned() };
    }
    let compared = by_index
        .values()
        .filter(|hashes| hashes.values().flatten().collect::<BTreeSet<_>>().len() == all_nodes.len())
        .count();
    Verdict::from_violations(violations, compared, "index with a hash of all nodes")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::sample::{Edit, good, hash_read};

    #[test]
    fn equal_hashes_pass() {
        assert_eq!(check(&good()), Verdict::Holds { examined: 1 });
    }

    #[test]
    fn a_different_hash_is_reported() {
        assert!(matches!(check(&good().with(hash_read(3, 40, "bb"))), Verdict::Broken { .. }));
    }

    #[test]
    fn hashes_at_different_indices_are_unproven() {
        assert!(matches!(check(&good().with(hash_read(3, 41, "bb"))), Verdict::Unproven { .. }));
    }
}
