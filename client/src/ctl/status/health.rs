//! Evaluates the health of the cluster.

use livedrop_proto::rest::Time;
use livedrop_proto::rest::cluster::NodeRole;
use serde::Serialize;

use super::collect::{ClusterView, Row};

/// The health of the cluster and its fault tolerance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClusterHealth {
    pub voters: usize,
    /// Voters that responded, here or to the other nodes.
    pub up: usize,
    /// Voters whose disk has too little room.
    pub full: usize,
    /// Voters that responded and store the leader's entries.
    pub taking: usize,
    /// Voters that are also fit.
    pub healthy: usize,
    pub has_leader: bool,
    /// A majority answers the leader. All may respond here and still not do so: nodes use other ports among themselves.
    pub has_quorum: bool,
    /// The nodes have seen that the leader's writes do not complete.
    pub writes_blocked: bool,
    /// Learners, and how many of them are healthy.
    pub learners: (usize, usize),
    /// Problems that nodes report.
    pub alarms: usize,
    /// A node serves an expired public certificate. All nodes have the same one.
    pub has_expired_certificate: bool,
}

impl ClusterHealth {
    pub fn of(view: &ClusterView) -> Self {
        let (voters, learners) = (
            view.nodes.iter().filter(|row| row.role != NodeRole::Learner),
            view.nodes.iter().filter(|row| row.role == NodeRole::Learner),
        );
        ClusterHealth {
            voters: voters.clone().count(),
            up: voters.clone().filter(|row| row.is_alive()).count(),
            full: voters.clone().filter(|row| row.disk_is_full()).count(),
            taking: voters.clone().filter(|row| takes_entries(row, view)).count(),
            healthy: voters.filter(|row| is_healthy(row, view)).count(),
            has_leader: view.leader.is_some(),
            has_quorum: has_quorum(view),
            writes_blocked: view.writes_blocked,
            learners: (learners.clone().count(), learners.filter(|row| is_healthy(row, view)).count()),
            alarms: view.nodes.iter().map(|row| row.alarms.len()).sum(),
            has_expired_certificate: view.nodes.iter().any(Row::has_expired_certificate),
        }
    }

    /// Whether writes can be committed.
    pub fn can_decide(self) -> bool {
        self.has_leader && self.has_quorum && self.taking > self.voters / 2 && !self.writes_blocked && self.has_room()
    }

    /// Whether visitors can connect and buy.
    pub fn can_sell(self) -> bool {
        self.can_decide() && !self.has_expired_certificate
    }

    /// Whether a majority has room on its disk; else the nodes refuse writes.
    fn has_room(self) -> bool {
        self.voters - self.full > self.voters / 2
    }

    /// How many more voters may fail before writes stop.
    pub fn survives(self) -> usize {
        if self.can_decide() { self.healthy.saturating_sub(self.voters / 2 + 1) } else { 0 }
    }

    pub fn summary(self) -> String {
        let ClusterHealth {
            voters,
            up,
            full,
            taking,
            healthy,
            has_leader,
            has_quorum,
            writes_blocked,
            learners,
            alarms,
            has_expired_certificate,
        } = self;
        let counted = match learners {
            (0, _) => format!("{healthy} of {voters} voters healthy"),
            (all, up) => format!("{healthy} of {voters} voters and {up} of {all} learners healthy"),
        };
        let majority = voters / 2 + 1;
        let means = match self.survives() {
            _ if !self.has_room() => {
                format!(
                    "too many disks are full, purchases fail: free up space on {} of them",
                    majority + full - voters
                )
            }
            _ if up < majority => format!("no majority, purchases fail: {} more must be up", majority - up),
            _ if !has_leader => "no leader yet: an election takes a second or two".to_owned(),
            _ if !has_quorum => {
                "no majority responds to the leader, purchases fail: check the network between the peer ports"
                    .to_owned()
            }
            _ if taking < majority => {
                format!("no majority takes entries, purchases fail: {} more must take them", majority - taking)
            }
            _ if writes_blocked => "the leader completes no writes, purchases fail: see its log".to_owned(),
            _ if has_expired_certificate => "the public certificate has expired, visitors cannot connect".to_owned(),
            0 => "survives no failure".to_owned(),
            1 => "survives 1 failure".to_owned(),
            more => format!("survives {more} failures"),
        };
        let alarms = match alarms {
            0 => String::new(),
            1 => "; 1 alarm".to_owned(),
            more => format!("; {more} alarms"),
        };
        format!("{counted}; {means}{alarms}")
    }

    pub fn report(self, view: &ClusterView) -> Report {
        let leader_applied =
            view.nodes.iter().find(|row| Some(&row.id) == view.leader.as_ref()).and_then(|row| row.applied);
        let node = |row: &Row| NodeReport {
            id: row.id.clone(),
            http: row.http.clone(),
            role: row.role,
            reachable: row.up,
            reachable_by_cluster: row.reachable_by_cluster,
            healthy: is_healthy(row, view),
            term: row.term.map(|term| term.to_string()),
            applied_index: row.applied.map(|index| index.to_string()),
            trails_leader_by: row.lag(leader_applied).map(|entries| entries.to_string()),
            version: row.version.clone(),
            uptime_seconds: row.status.as_ref().map(|status| status.uptime_seconds),
            disk_free_bytes: row.status.as_ref().and_then(|status| status.disk_free_bytes),
            disk_bytes: row.status.as_ref().and_then(|status| status.disk_bytes),
            snapshot_age_seconds: row.status.as_ref().and_then(|status| status.snapshot_age_seconds),
            certificate_expires_at: row.status.as_ref().and_then(|status| status.certificate_expires_at),
            alarms: row.alarms.clone(),
        };
        Report {
            cluster_id: view.cluster_id.clone(),
            term: view.term.to_string(),
            leader: view.leader.clone(),
            nodes: view.nodes.iter().map(node).collect(),
            voters: self.voters,
            healthy_voters: self.healthy,
            survives_failures: self.survives(),
            summary: self.summary(),
        }
    }
}

/// Whether a node counts towards a majority. One that responds here may still be cut off from a working leader.
fn takes_entries(row: &Row, view: &ClusterView) -> bool {
    row.is_alive() && row.takes_entries && !(row.lacks_quorum() && has_quorum(view))
}

fn is_healthy(row: &Row, view: &ClusterView) -> bool {
    takes_entries(row, view) && !row.is_unfit && !row.disk_is_full()
}

/// Whether a majority answers the leader. When the leader does not respond here, the checks of the others
/// decide.
fn has_quorum(view: &ClusterView) -> bool {
    let responding = || view.nodes.iter().filter(|row| row.up);
    match responding().find(|row| Some(&row.id) == view.leader.as_ref()) {
        Some(leader) => !leader.lacks_quorum(),
        None => !responding().all(Row::lacks_quorum),
    }
}

/// What `-o json` shows; 64-bit numbers are strings.
#[derive(Debug, Serialize)]
pub struct Report {
    cluster_id: String,
    term: String,
    leader: Option<String>,
    nodes: Vec<NodeReport>,
    voters: usize,
    healthy_voters: usize,
    survives_failures: usize,
    pub summary: String,
}

#[derive(Debug, Serialize)]
struct NodeReport {
    id: String,
    http: String,
    role: NodeRole,
    /// It responded to this command.
    reachable: bool,
    /// It responds to the other nodes.
    reachable_by_cluster: bool,
    /// It responds, and neither the nodes nor its own checks find it unfit.
    healthy: bool,
    term: Option<String>,
    applied_index: Option<String>,
    trails_leader_by: Option<String>,
    version: Option<String>,
    uptime_seconds: Option<u64>,
    disk_free_bytes: Option<u64>,
    disk_bytes: Option<u64>,
    snapshot_age_seconds: Option<u64>,
    certificate_expires_at: Option<Time>,
    alarms: Vec<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn verdict(healthy: usize, voters: usize, has_leader: bool) -> ClusterHealth {
        let (full, has_quorum, learners, alarms) = (0, true, (0, 0), 0);
        ClusterHealth {
            voters,
            up: healthy,
            full,
            taking: healthy,
            healthy,
            has_leader,
            has_quorum,
            writes_blocked: false,
            learners,
            alarms,
            has_expired_certificate: false,
        }
    }

    fn sentence(healthy: usize, voters: usize, has_leader: bool) -> String {
        verdict(healthy, voters, has_leader).summary()
    }

    #[test]
    fn the_summary_says_how_many_failures_are_tolerated() {
        assert_eq!(sentence(3, 3, true), "3 of 3 voters healthy; survives 1 failure");
        assert_eq!(sentence(2, 3, true), "2 of 3 voters healthy; survives no failure");
        assert_eq!(sentence(5, 5, true), "5 of 5 voters healthy; survives 2 failures");
        assert_eq!(sentence(1, 1, true), "1 of 1 voters healthy; survives no failure");
        assert_eq!(sentence(4, 4, true), "4 of 4 voters healthy; survives 1 failure");
    }

    #[test]
    fn learners_and_alarms_are_named_when_there_are_any() {
        let view = ClusterHealth { learners: (2, 1), alarms: 1, ..verdict(3, 3, true) };
        assert_eq!(view.summary(), "3 of 3 voters and 1 of 2 learners healthy; survives 1 failure; 1 alarm");
    }

    #[test]
    fn without_a_majority_nothing_can_be_sold() {
        assert_eq!(sentence(1, 3, true), "1 of 3 voters healthy; no majority, purchases fail: 1 more must be up");
        assert!(!verdict(1, 3, true).can_decide());
        assert!(!verdict(3, 3, false).can_decide());
        assert!(verdict(2, 3, true).can_decide());
    }

    /// Three voters; node 1 leads. `up` respond here, `among_nodes` to the other nodes, and `split` know no majority.
    fn view(up: &[&str], among_nodes: &[&str], split: &[&str]) -> ClusterView {
        let row = |id: &str| Row {
            id: id.to_owned(),
            http: format!("http://node-{id}"),
            role: if id == "1" { NodeRole::Leader } else { NodeRole::Follower },
            up: up.contains(&id),
            reachable_by_cluster: among_nodes.contains(&id),
            term: None,
            applied: None,
            version: None,
            status: None,
            is_unfit: false,
            takes_entries: true,
            alarms: if split.contains(&id) { vec!["quorum: there is none".to_owned()] } else { Vec::new() },
        };
        let (cluster_id, leader) = ("shop".to_owned(), Some("1".to_owned()));
        ClusterView { cluster_id, leader, term: 4, writes_blocked: false, nodes: ["1", "2", "3"].map(row).into() }
    }

    #[test]
    fn an_expired_public_certificate_keeps_visitors_out() {
        let mut view = view(&["1", "2", "3"], &[], &[]);
        assert!(ClusterHealth::of(&view).can_sell());

        view.nodes[0].alarms.push("https_expired: yesterday".to_owned());
        let health = ClusterHealth::of(&view);
        assert!(!health.can_sell());
        assert!(health.summary().contains("visitors cannot connect"), "{}", health.summary());
    }

    #[test]
    fn a_dead_leader_has_no_star() {
        let id_of_leader = |view: ClusterView| super::super::columns(&view.nodes[0], &view, None).remove(0);
        assert_eq!(id_of_leader(view(&["1", "2"], &[], &[])), "★ 1");
        assert_eq!(id_of_leader(view(&["2"], &[], &["2"])), "  1");
    }

    #[test]
    fn a_leader_that_no_majority_answers_sells_nothing() {
        let all = &["1", "2", "3"];
        let split = ClusterHealth::of(&view(all, &["1"], all));
        let expected = "3 of 3 voters healthy; no majority responds to the leader, purchases fail: check the network \
                        between the peer ports; 3 alarms";
        assert_eq!((split.summary().as_str(), split.survives()), (expected, 0));
        for (up, split, decides) in [
            (&all[..], &["3"][..], true),
            (&all[..], &["1"][..], false),
            (&["2", "3"][..], &["2"][..], true),
            (&["2", "3"][..], &["2", "3"][..], false),
        ] {
            assert_eq!(ClusterHealth::of(&view(up, all, split)).can_decide(), decides, "{up:?} {split:?}");
        }
    }

    #[test]
    fn a_voter_that_is_cut_off_from_the_leader_is_not_healthy() {
        let health = ClusterHealth::of(&view(&["1", "2", "3"], &["1", "2"], &["3"]));
        assert_eq!(health.summary(), "2 of 3 voters healthy; survives no failure; 1 alarm");
    }

    #[test]
    fn a_voter_that_is_unfit_is_not_healthy_and_one_that_takes_no_entries_is_part_of_no_majority() {
        let mut view = view(&["1", "3"], &["1", "3"], &[]);
        view.nodes[2].is_unfit = true;
        let health = ClusterHealth::of(&view);
        assert_eq!(
            (health.summary().as_str(), health.can_decide()),
            ("1 of 3 voters healthy; survives no failure", true)
        );
        view.nodes[2].takes_entries = false;
        let health = ClusterHealth::of(&view);
        let summary = "1 of 3 voters healthy; no majority takes entries, purchases fail: 1 more must take them";
        assert_eq!((health.summary().as_str(), health.can_decide()), (summary, false));
    }

    #[test]
    fn a_leader_that_completes_no_writes_sells_nothing() {
        let blocked = ClusterHealth { writes_blocked: true, ..verdict(3, 3, true) };
        assert!(!blocked.can_decide() && blocked.survives() == 0 && blocked.summary().contains("purchases fail"));
    }

    #[test]
    fn nodes_that_only_the_others_reach_are_not_lost() {
        let health = |among_nodes: &[&str]| ClusterHealth::of(&view(&["2"], among_nodes, &[]));
        assert_eq!(health(&["1", "2", "3"]).summary(), "3 of 3 voters healthy; survives 1 failure");
        assert!(!health(&["2"]).can_decide());
    }

    #[test]
    fn without_room_on_a_majority_nothing_can_be_sold() {
        let with_full = |full: usize| ClusterHealth { full, healthy: 3 - full, ..verdict(3, 3, true) };
        assert_eq!(with_full(1).summary(), "2 of 3 voters healthy; survives no failure");
        assert!(with_full(1).can_decide());
        let expected = "0 of 3 voters healthy; too many disks are full, purchases fail: free up space on 2 of them";
        assert_eq!(with_full(3).summary(), expected);
        assert!(!with_full(2).can_decide());
    }
}
