//! Says in plain words whether the shop sells.

use livedrop_proto::rest::cluster::NodeRole;
use livedrop_proto::rest::now::SalesStatus;

use super::nodes::Node;

/// Why purchases fail or wait.
struct Obstacle {
    severity: &'static str,
    headline: String,
    summary: &'static str,
    advice: &'static str,
}

pub(super) fn assess(nodes: &[Node], writes_blocked: bool) -> SalesStatus {
    let members: Vec<&Node> = nodes.iter().filter(|node| node.role.is_some()).collect();
    let voters: Vec<&Node> = members.iter().copied().filter(|node| node.role != Some(NodeRole::Learner)).collect();
    let healthy = voters.iter().filter(|node| node.responds() && node.is_healthy).count();
    let counted = format!("{healthy} of {} healthy", count(voters.len(), "voter"));

    if let Some(obstacle) = find_obstacle(&voters, writes_blocked) {
        return SalesStatus::builder()
            .is_selling(false)
            .severity(obstacle.severity)
            .headline(obstacle.headline)
            .summary(format!("{counted}; {}", obstacle.summary))
            .advice(obstacle.advice)
            .build();
    }

    let down = members.iter().filter(|node| !node.responds()).count();
    let has_alarm = members.iter().any(|node| !node.is_healthy || !node.alarms.is_empty());
    let headline = match down {
        0 if has_alarm => "Selling, but a node needs attention".to_owned(),
        0 => "Selling".to_owned(),
        1 => "Selling, with one node down".to_owned(),
        more => format!("Selling, with {more} nodes down"),
    };

    let spare = healthy.saturating_sub(voters.len() / 2 + 1);
    let survived = if spare == 0 { "no failure".to_owned() } else { count(spare, "failure") };
    let advice = if healthy < voters.len() && spare == 0 {
        "The next failure stops sales. Bring a node back."
    } else if down > 0 {
        "Bring back the nodes that do not respond, or remove them."
    } else if has_alarm {
        "See the alarm of the node."
    } else if voters.len() == 1 {
        "Keep backups, and add two voters for failover."
    } else {
        "All nodes are working."
    };
    SalesStatus::builder()
        .is_selling(true)
        .severity(if down > 0 || has_alarm { "warning" } else { "ok" })
        .headline(headline)
        .summary(format!("{counted}; survives {survived}"))
        .advice(advice)
        .build()
}

fn find_obstacle(voters: &[&Node], writes_blocked: bool) -> Option<Obstacle> {
    let majority = voters.len() / 2 + 1;
    let responding = voters.iter().filter(|node| node.responds()).count();
    if responding < majority {
        // This node cannot tell whether the others are dead or only cut off from it.
        return Some(Obstacle {
            severity: "error",
            headline: format!(
                "Not selling here: {} of {} voters do not respond",
                voters.len() - responding,
                voters.len()
            ),
            summary: "no majority",
            advice: "Purchases fail on this node until it reaches a majority. Start the other nodes, or check the network.",
        });
    }
    if !voters.iter().any(|node| node.role == Some(NodeRole::Leader) && node.responds()) {
        return Some(Obstacle {
            severity: "warning",
            headline: "Waiting for a leader".to_owned(),
            summary: "no leader yet",
            advice: "An election usually takes about a second. Purchases wait for it.",
        });
    }
    if voters.iter().filter(|node| !node.is_disk_full).count() < majority {
        return Some(Obstacle {
            severity: "error",
            headline: "Not selling: the disks are full".to_owned(),
            summary: "too many disks are full",
            advice: "Purchases fail until a majority of the voters has free disk space.",
        });
    }
    writes_blocked.then(|| Obstacle {
        severity: "error",
        headline: "Not selling: writes do not complete".to_owned(),
        summary: "writes do not complete",
        advice: "Purchases fail until the leader and a majority take entries again. See the alarms of the nodes.",
    })
}

fn count(number: usize, noun: &str) -> String {
    if number == 1 { format!("1 {noun}") } else { format!("{number} {noun}s") }
}

#[cfg(test)]
mod tests {
    use NodeRole::{Follower, Leader, Learner};
    use livedrop_telemetry::peers::Contact;

    use super::*;

    fn node(role: NodeRole, responds: bool) -> Node {
        let contact = if responds { Contact::Responding } else { Contact::Silent(None) };
        Node { role: Some(role), contact, is_healthy: true, ..Node::departed(1) }
    }

    fn words(nodes: &[Node], writes_blocked: bool) -> String {
        let status = assess(nodes, writes_blocked);
        format!("{}: {}. {}", status.severity, status.headline, status.summary)
    }

    #[test]
    fn the_headline_says_whether_the_shop_sells() {
        let three = |up: [bool; 3]| [node(Leader, up[0]), node(Follower, up[1]), node(Follower, up[2])];
        for (up, expected) in [
            ([true, true, true], "ok: Selling. 3 of 3 voters healthy; survives 1 failure"),
            ([true, true, false], "warning: Selling, with one node down. 2 of 3 voters healthy; survives no failure"),
            ([false, true, true], "warning: Waiting for a leader. 2 of 3 voters healthy; no leader yet"),
            (
                [true, false, false],
                "error: Not selling here: 2 of 3 voters do not respond. 1 of 3 voters healthy; no majority",
            ),
        ] {
            assert_eq!(words(&three(up), false), expected);
        }

        let alone = [node(Leader, true), node(Learner, true), Node::departed(5)];
        assert_eq!(words(&alone, false), "ok: Selling. 1 of 1 voter healthy; survives no failure");
    }

    #[test]
    fn a_voter_that_responds_but_takes_no_entries_is_not_healthy() {
        let stalled = Node { is_healthy: false, ..node(Follower, true) };
        let nodes = [node(Leader, true), node(Follower, true), stalled];
        let expected = "warning: Selling, but a node needs attention. 2 of 3 voters healthy; survives no failure";
        assert_eq!(words(&nodes, false), expected);
        assert!(!assess(&nodes, true).is_selling);
    }
}
