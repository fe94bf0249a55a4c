//! Finds the nodes whose shared options differ from those of the others.

use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A digest of the meaning of each option that must be the same on every node, by the option's path. Digests are sent
/// to other nodes only; operators see the paths.
pub type Digests = BTreeMap<String, u64>;

/// The paths of the options in which a node differs, by the id of a node that has the prevailing value.
pub(super) type Differences<'a> = BTreeMap<u64, Vec<&'a str>>;

pub(super) fn digest(meaning: &[u8]) -> u64 {
    let hash = blake3::derive_key("livedrop shared option", meaning);
    u64::from_le_bytes(*hash.first_chunk().expect("a hash has 32 bytes"))
}

/// Compares one node with all that have reported, itself included. The value of most voters prevails, then that of most
/// nodes, then that of the oldest node. Nodes of a version without the option have no say.
pub(super) fn differences<'a>(
    own: &'a Digests,
    all: &BTreeMap<u64, &Digests>,
    is_voter: impl Fn(u64) -> bool,
) -> Differences<'a> {
    let mut found = Differences::new();
    for (path, value) in own {
        let mut nodes_by_value: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
        for (id, value) in all.iter().filter_map(|(id, digests)| Some((*id, *digests.get(path)?))) {
            nodes_by_value.entry(value).or_default().push(id);
        }
        let weight = |nodes: &[u64]| (nodes.iter().filter(|id| is_voter(**id)).count(), nodes.len(), Reverse(nodes[0]));
        let prevailing = nodes_by_value.iter().max_by_key(|(_, nodes)| weight(nodes));
        if let Some((_, nodes)) = prevailing.filter(|(prevailing, _)| *prevailing != value) {
            found.entry(nodes[0]).or_default().push(path);
        }
    }
    found
}

/// How far the members share a node's values of some options.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Agreement {
    /// No majority of the voters is known to have them.
    Minority,
    /// A majority of the voters has them, but a member that responds does not.
    Majority,
    /// A majority of the voters has them, and so does every member that responds.
    Unanimous,
}

/// The digests of the members that responded to a poll, including those of the node that asked.
#[derive(Debug, Default)]
pub(crate) struct Reported {
    pub digests: BTreeMap<u64, Digests>,
    pub voters: Vec<u64>,
}

impl Reported {
    /// A member of a version without one of the options does not differ in it.
    pub fn agreement(&self, node: u64, paths: &[&str]) -> Agreement {
        let Some(own) = self.digests.get(&node) else { return Agreement::Minority };
        let agrees =
            |other: &Digests| paths.iter().all(|path| other.get(*path).is_none_or(|it| own.get(*path) == Some(it)));
        let votes = self.voters.iter().filter(|id| self.digests.get(*id).is_some_and(agrees)).count();
        if 2 * votes <= self.voters.len() {
            Agreement::Minority
        } else if self.digests.values().all(agrees) {
            Agreement::Unanimous
        } else {
            Agreement::Majority
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The nodes that differ, given each node's digest of one option. The first `voters` nodes vote.
    fn differing(values: &[Option<u64>], voters: u64) -> Vec<u64> {
        let digests = |value: &Option<u64>| value.iter().map(|value| ("payments.gateway".to_owned(), *value)).collect();
        let nodes: Vec<Digests> = values.iter().map(digests).collect();
        let all: BTreeMap<u64, &Digests> = (1..).zip(&nodes).collect();
        let differs = |own: &Digests| !differences(own, &all, |id| id <= voters).is_empty();
        all.iter().filter(|(_, own)| differs(own)).map(|(id, _)| *id).collect()
    }

    #[test]
    fn the_minority_is_named() {
        let (a, b) = (Some(7), Some(8));
        assert!(differing(&[a, a, a], 3).is_empty());
        assert_eq!(differing(&[b, a, a], 3), [1]);
        assert_eq!(differing(&[b, a], 2), [2], "the newer node");
        assert_eq!(differing(&[b, a, a], 1), [2, 3], "learners do not outweigh voters");
    }

    #[test]
    fn voters_that_do_not_respond_agree_with_nobody() {
        for (values, expected) in [
            (&[][..], Agreement::Minority),
            (&[7, 8], Agreement::Minority),
            (&[7, 8, 8, 7], Agreement::Minority),
            (&[7, 7, 8], Agreement::Majority),
            (&[7, 7, 7, 8], Agreement::Majority),
            (&[7, 7], Agreement::Unanimous),
        ] {
            let digests = values.iter().map(|value| Digests::from([("http.public_url".to_owned(), *value)]));
            let reported = Reported { digests: (1..).zip(digests).collect(), voters: vec![1, 2, 3] };
            assert_eq!(reported.agreement(1, &["http.public_url"]), expected, "{values:?}");
        }
    }

    #[test]
    fn an_option_that_a_version_lacks_is_no_difference() {
        assert!(differing(&[None, None, Some(7)], 3).is_empty());
    }
}
