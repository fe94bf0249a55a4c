//! Says in plain words whether the shop sells.

use livedrop_proto::rest::cluster::NodeRole;
use livedrop_proto::rest::now::{SalesStatus, ServiceLoad};
use livedrop_telemetry::Component;

use super::nodes::Node;

/// A payment usually takes a second or two.
const PAYMENT_PATIENCE_SECONDS: u64 = 10;

/// Why purchases fail or wait.
struct Obstacle {
    severity: &'static str,
    headline: String,
    summary: &'static str,
    advice: &'static str,
}

pub(super) fn assess(
    nodes: &[Node],
    writes_blocked: bool,
    services: &[ServiceLoad],
    has_late_mail: bool,
) -> SalesStatus {
    let members: Vec<&Node> = nodes.iter().filter(|node| node.role.is_some() && !node.is_joining).collect();
    let voters: Vec<&Node> = members.iter().copied().filter(|node| node.role != Some(NodeRole::Learner)).collect();
    let healthy = voters.iter().filter(|node| node.responds() && node.is_healthy).count();
    let counted = format!("{healthy} of {} healthy", count(voters.len(), "voter"));

    if let Some(obstacle) = find_obstacle(&voters, writes_blocked).or_else(|| find_stuck_payments(services)) {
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
    let failing: Vec<&str> = services.iter().filter(|it| it.errors > 0).map(|it| it.component.as_str()).collect();
    let headline = match down {
        0 if has_alarm => "Selling, but a node needs attention".to_owned(),
        0 if has_late_mail => "Selling, but emails are late".to_owned(),
        0 if !failing.is_empty() => format!("Selling, with errors in {}", failing.join(", ")),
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
    } else if has_late_mail {
        "The page Mail lists the late emails with their causes."
    } else if !failing.is_empty() {
        "The errors of the last minute are listed with their causes."
    } else if voters.len() == 1 {
        "Keep backups, and add two voters for failover."
    } else {
        "All nodes are working."
    };
    SalesStatus::builder()
        .is_selling(true)
        .severity(if down > 0 || has_alarm || has_late_mail || !failing.is_empty() { "warning" } else { "ok" })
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

/// A queue alone is no fault, since Stripe's rate limit makes one in every rush.
fn find_stuck_payments(services: &[ServiceLoad]) -> Option<Obstacle> {
    let payments = services.iter().find(|service| service.component == Component::Payments.name())?;
    let is_waiting = payments.waiting.iter().any(|queue| queue.oldest_seconds >= PAYMENT_PATIENCE_SECONDS);
    (is_waiting && payments.errors > 0).then(|| Obstacle {
        severity: "error",
        headline: "Taking orders, but payments are failing".to_owned(),
        summary: "payments wait",
        advice: "They are retried while their orders are held. The errors of Payments name the cause.",
    })
}

fn count(number: usize, noun: &str) -> String {
    if number == 1 { format!("1 {noun}") } else { format!("{number} {noun}s") }
}

#[cfg(test)]
mod tests {
    use NodeRole::{Follower, Leader, Learner};
    use livedrop_proto::rest::now::ServiceQueue;
    use livedrop_telemetry::peers::Contact;

    use super::*;

    fn node(role: NodeRole, responds: bool) -> Node {
        let contact = if responds { Contact::Responding } else { Contact::Silent(None) };
        Node { role: Some(role), contact, is_healthy: true, ..Node::departed(1) }
    }

    fn words(nodes: &[Node], writes_blocked: bool) -> String {
        let status = assess(nodes, writes_blocked, &[], false);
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
    fn healthy_nodes_do_not_hide_late_emails() {
        let status = assess(&[node(Leader, true)], false, &[], true);
        assert_eq!((status.headline.as_str(), status.severity.as_str()), ("Selling, but emails are late", "warning"));
    }

    #[test]
    fn a_learner_that_is_joining_is_not_down() {
        let headline = |learner| assess(&[node(Leader, true), learner], false, &[], false).headline;
        assert_eq!(headline(Node { is_joining: true, ..node(Learner, false) }), "Selling");
        assert_eq!(headline(node(Learner, false)), "Selling, with one node down");
    }

    #[test]
    fn healthy_nodes_do_not_hide_failing_payments() {
        let headline = |errors, oldest_seconds| {
            let queue = ServiceQueue::builder().queue("payments").count(3).oldest_seconds(oldest_seconds).build();
            let payments = ServiceLoad::builder().component("payments").errors(errors).waiting(vec![queue]);
            let payments = payments.cpu_seconds(0.0).cpu_share_percent(0.0).requests_per_second(0.0).build();
            assess(&[node(Leader, true)], false, &[payments], false).headline
        };
        assert_eq!(headline(0, 30), "Selling");
        assert_eq!(headline(2, 1), "Selling, with errors in payments");
        assert_eq!(headline(2, 30), "Taking orders, but payments are failing");
    }

    #[test]
    fn a_voter_that_responds_but_takes_no_entries_is_not_healthy() {
        let stalled = Node { is_healthy: false, ..node(Follower, true) };
        let nodes = [node(Leader, true), node(Follower, true), stalled];
        let expected = "warning: Selling, but a node needs attention. 2 of 3 voters healthy; survives no failure";
        assert_eq!(words(&nodes, false), expected);
        assert!(!assess(&nodes, true, &[], false).is_selling);
    }
}
