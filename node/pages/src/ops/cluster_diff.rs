//! Detects cluster events by comparing successive states.

use livedrop_proto::rest::cluster::{Cluster, ClusterNode, NodeRole};

/// Describes what has changed, one sentence each. At first only the leader is reported.
pub fn describe_changes(before: Option<&Cluster>, now: &Cluster) -> Vec<String> {
    let mut events = Vec::new();
    let led = before.map(|before| (&before.leader, before.term));
    match &now.leader {
        Some(leader) if led != Some((&now.leader, now.term)) => {
            events.push(format!("Node {leader} leads, term {}", now.term))
        }
        None if led.is_none_or(|(leader, _)| leader.is_some()) => {
            events.push("No leader: an election is on".to_owned())
        }
        _ => {}
    }
    let Some(before) = before else { return events };
    let find = |nodes: &'_ [ClusterNode], id: &str| nodes.iter().position(|node| node.id == id);
    for node in &now.nodes {
        let id = &node.id;
        let Some(was) = find(&before.nodes, id).map(|place| &before.nodes[place]) else {
            events.push(format!("Node {id} has joined"));
            continue;
        };
        match (was.reachable, node.reachable) {
            (true, false) => events.push(format!("Node {id} is not responding")),
            (false, true) => events.push(format!("Node {id} is responding again")),
            _ => {}
        }
        if was.role == NodeRole::Learner && node.role != NodeRole::Learner {
            events.push(format!("Node {id} votes now"));
        }
    }
    let gone = before.nodes.iter().filter(|node| find(&now.nodes, &node.id).is_none());
    events.extend(gone.map(|node| format!("Node {} has left", node.id)));
    events
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cluster(term: u64, leader: Option<&str>, nodes: &[(&str, NodeRole, bool)]) -> Cluster {
        let node = |(id, role, reachable): &(&str, NodeRole, bool)| ClusterNode {
            id: (*id).to_owned(),
            role: *role,
            http: String::new(),
            peer: String::new(),
            applied_index: None,
            reachable: *reachable,
            version: None,
        };
        let leader = leader.map(str::to_owned);
        Cluster { cluster_id: "c".into(), term: term.into(), leader, rules: 2, nodes: nodes.iter().map(node).collect() }
    }

    #[test]
    fn an_election_and_a_dead_node_are_reported_once() {
        use NodeRole::{Follower, Leader, Learner};
        let first = cluster(3, Some("1"), &[("1", Leader, true), ("2", Follower, true), ("4", Learner, true)]);
        assert_eq!(describe_changes(None, &first), ["Node 1 leads, term 3"]);
        assert!(describe_changes(Some(&first), &first).is_empty());
        let leaderless = cluster(4, None, &[("1", Follower, false), ("2", Follower, true), ("4", Learner, true)]);
        assert_eq!(
            describe_changes(Some(&first), &leaderless),
            ["No leader: an election is on", "Node 1 is not responding"]
        );
        let next = cluster(4, Some("2"), &[("1", Follower, true), ("2", Leader, true), ("4", Follower, true)]);
        assert_eq!(
            describe_changes(Some(&leaderless), &next),
            ["Node 2 leads, term 4", "Node 1 is responding again", "Node 4 votes now"]
        );
        let fewer = cluster(4, Some("2"), &[("2", Leader, true), ("4", Follower, true), ("5", Learner, true)]);
        assert_eq!(describe_changes(Some(&next), &fewer), ["Node 5 has joined", "Node 1 has left"]);
    }
}
