//! Exports the status of consensus and the store as metrics. They are read on each scrape only.
//!
//! Names end in their unit (`_bytes`, `_seconds`, `_entries`); counters end in `_total`.

use livedrop_domain::Timestamp;
use livedrop_domain::operating::backups;
use livedrop_store::StoreMetrics;
use livedrop_telemetry::exposition::Exposition;

use crate::health::Assessment;
use crate::raft::{NodeStatus, Role};

const MICROS: f64 = 1e6;
const MILLIS: f64 = 1e3;

/// Adds the current metrics. `has_quorum` is whether this node knows a leader with a quorum.
pub fn collect(status: &NodeStatus, has_quorum: bool, store: &StoreMetrics, exposition: &mut Exposition) {
    let quorum = "1 when this node knows a leader with a quorum; without one no order can be processed.";
    exposition.gauge("livedrop_raft_has_quorum", quorum, f64::from(u8::from(has_quorum)));
    consensus(status, exposition);
    replication(status, exposition);
    log(store, exposition);
    state(store, exposition);
}

/// Adds the metrics of scheduled backups.
pub fn backups(status: &backups::Status, now: Timestamp, exposition: &mut Exposition) {
    exposition.gauge(
        "livedrop_backup_age_seconds",
        "Time since the last good backup was taken; absent if none was recorded.",
        status.last_success.map(|taken_at| now.since_ms(taken_at) as f64 / MILLIS),
    );
    exposition.gauge(
        "livedrop_backup_failed",
        "1 if the last scheduled backup failed, 0 otherwise.",
        f64::from(u8::from(status.failure.is_some())),
    );
    exposition.gauge(
        "livedrop_backup_missing",
        "1 if no good backup was ever recorded, 0 otherwise.",
        f64::from(u8::from(status.last_success.is_none())),
    );
}

/// Adds the metric from which the backup job knows that a backup is due.
pub fn last_sale(index: u64, exposition: &mut Exposition) {
    exposition.gauge(
        "livedrop_last_sale_index",
        "The last log entry that paid, shipped or refunded an order. A backup follows it.",
        index as f64,
    );
}

/// Adds the metric from which the autoscaler knows that former learners may have changes which the shop lacks.
pub fn restore_notice(is_open: bool, exposition: &mut Exposition) {
    exposition.gauge(
        "livedrop_restore_notice",
        "1 from a restore or recovery until an operator dismisses its notice.",
        f64::from(u8::from(is_open)),
    );
}

fn consensus(status: &NodeStatus, exposition: &mut Exposition) {
    let one_if = |is: bool| f64::from(u8::from(is));
    let index = |index: Option<u64>| index.map(|index| index as f64);
    let voters = status.members.values().filter(|member| member.voter).count();
    exposition.labelled(
        "livedrop_build_info",
        "Constant 1, with the version and the commit of the binary.",
        "version",
        &status.version,
    );
    let learner = one_if(status.role == Role::Learner);
    let behind = status.committed_index.zip(status.applied_index);
    let behind = behind.map(|(committed, applied)| committed.saturating_sub(applied) as f64);
    exposition.gauge("livedrop_raft_learners", "Number of learners.", (status.members.len() - voters) as f64);
    exposition.gauge("livedrop_raft_is_learner", "1 on a learner, 0 elsewhere.", learner);
    exposition.gauge("livedrop_apply_queue_entries", "Committed entries that this node has not applied yet.", behind);
    exposition.gauge("livedrop_raft_term", "The current term of this node.", status.term as f64);
    exposition.gauge("livedrop_raft_is_leader", "1 on the leader, 0 elsewhere.", one_if(status.role == Role::Leader));
    let leader = "1 when this node knows a leader, possibly the previous one.";
    exposition.gauge("livedrop_raft_has_leader", leader, one_if(status.leader.is_some()));
    exposition.gauge("livedrop_raft_voters", "Number of voters.", voters as f64);
    exposition.gauge("livedrop_raft_last_log_index", "Index of the last log entry.", index(status.last_log_index));
    exposition.gauge(
        "livedrop_raft_committed_index",
        "Index of the last committed entry.",
        index(status.committed_index),
    );
    exposition.gauge("livedrop_raft_applied_index", "Index of the last applied entry.", index(status.applied_index));
    exposition.gauge(
        "livedrop_raft_snapshot_index",
        "Index of the last entry in the newest snapshot.",
        index(status.snapshot_index),
    );
    exposition.gauge(
        "livedrop_raft_purged_index",
        "Index of the last entry that was purged from the log.",
        index(status.purged_index),
    );
}

/// Known by the leader only; other nodes export none of it.
fn replication(status: &NodeStatus, exposition: &mut Exposition) {
    let quorum_age = status.quorum_age_ms.map(|age| age as f64 / MILLIS);
    let lag = status.followers.iter().map(|(id, follower)| (*id, follower.lag as f64));
    let heartbeat_age = status.followers.iter().filter_map(|(id, follower)| {
        let age = follower.heartbeat_age_ms?;
        Some((*id, age as f64 / MILLIS))
    });
    let sent = "On the leader: the age of the latest message that a quorum has acknowledged.";
    exposition.gauge("livedrop_raft_quorum_age_seconds", sent, quorum_age);
    exposition.gauges(
        "livedrop_raft_replication_lag_entries",
        "On the leader: entries that a peer may lack.",
        "peer",
        lag,
    );
    let help_contact = "On the leader: time since a peer responded to a heartbeat.";
    exposition.gauges("livedrop_raft_heartbeat_age_seconds", help_contact, "peer", heartbeat_age);
}

/// Adds the health of all members. `leads` is whether this node leads a quorum: one that is cut off would report all
/// others as unhealthy.
pub fn health(assessment: &Assessment, leads: bool, exposition: &mut Exposition) {
    let one_if = |is: bool| f64::from(u8::from(is));
    let members = || assessment.members.iter();
    let healthy = members().filter(|_| leads).map(|(id, member)| (*id, one_if(member.healthy)));
    let help =
        "On the leader: 1 for a member that responds, can call it, has free disk space, and keeps up with the log.";
    exposition.gauges("livedrop_member_healthy", help, "peer", healthy);
    let help = "On the leader: 1 while no majority takes its entries, or it does not commit or apply them.";
    exposition.gauge("livedrop_raft_writes_blocked", help, leads.then(|| one_if(assessment.writes_blocked)));
    // By every node: one with default settings sends no metrics to an agent, not even when it leads.
    let differing = members().filter_map(|(id, member)| Some((*id, member.differing_options? as f64)));
    let help = "Options that must be the same on every node, and in which a member differs from the others.";
    exposition.gauges("livedrop_member_differing_options", help, "peer", differing);
}

fn log(store: &StoreMetrics, exposition: &mut Exposition) {
    let log = &store.log;
    let entries = log.first_index.zip(log.last_index).map_or(0, |(first, last)| (last + 1).saturating_sub(first));
    exposition.gauge("livedrop_log_entries", "Number of log entries.", entries as f64);
    exposition.gauge(
        "livedrop_log_disk_bytes",
        "Size of the log on disk and in its write buffer.",
        log.disk_bytes as f64,
    );
    let written = "Bytes written to the log, without write amplification.";
    exposition.counter("livedrop_log_written_bytes_total", written, log.written_bytes_total as f64);
    // Bucket `n` counts durations below 2^n microseconds; the last bucket also counts everything longer.
    let [classes @ .., beyond] = &log.group_micros_buckets;
    let classes = classes.iter().enumerate().map(|(n, groups)| ((1_u64 << n) as f64 / MICROS, *groups));
    let took = "Time to write and sync one group of log operations.";
    let sum = log.group_micros_total as f64 / MICROS;
    exposition.histogram("livedrop_log_sync_duration_seconds", took, classes, *beyond, sum);
}

fn state(store: &StoreMetrics, exposition: &mut Exposition) {
    let apply = &store.apply;
    exposition.gauge(
        "livedrop_state_bytes",
        "Size of the state on disk and in its write buffer.",
        store.state_bytes as f64,
    );
    exposition.gauge("livedrop_snapshot_bytes", "Size of the newest snapshot.", store.snapshot_bytes as f64);
    exposition.counter("livedrop_state_commands_total", "Commands applied.", apply.commands_total as f64);
    exposition.counter(
        "livedrop_state_batches_total",
        "Batches in which commands were applied.",
        apply.batches_total as f64,
    );
    let took = "Time spent applying commands.";
    exposition.counter("livedrop_state_apply_seconds_total", took, apply.micros_total as f64 / MICROS);
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use livedrop_store::{ApplyMetrics, LogMetrics};

    use super::*;
    use crate::health::MemberHealth;
    use crate::raft::FollowerStatus;
    use livedrop_fakes::assert_conventional;

    fn leader() -> NodeStatus {
        let follower = |lag| FollowerStatus { matched_index: Some(40 - lag), lag, heartbeat_age_ms: Some(50) };
        NodeStatus {
            node_id: 1,
            incarnation: vec![],
            version: "0.1.0".into(),
            term: 4,
            voted_for: Some(1),
            leader: Some(1),
            role: Role::Leader,
            last_log_index: Some(40),
            synced_index: None,
            committed_index: Some(39),
            applied_index: Some(38),
            snapshot_index: Some(30),
            purged_index: Some(9),
            members: BTreeMap::new(),
            followers: BTreeMap::from([(2, follower(0)), (3, follower(7))]),
            quorum_age_ms: Some(20),
            disk: Default::default(),
            disk_free_bytes: 0,
            state_version: 2,
        }
    }

    fn store() -> StoreMetrics {
        let mut log = LogMetrics {
            first_index: Some(10),
            last_index: Some(40),
            disk_bytes: 4_096,
            groups_total: 3,
            written_bytes_total: 900,
            group_micros_total: 1_500_000,
            ..LogMetrics::default()
        };
        log.group_micros_buckets[1] = 2;
        log.group_micros_buckets[23] = 1;
        let apply = ApplyMetrics { batches_total: 5, commands_total: 80, micros_total: 2_500 };
        StoreMetrics { log, apply, state_bytes: 1 << 20, snapshot_bytes: 1 << 19, ..StoreMetrics::default() }
    }

    fn collected(status: &NodeStatus) -> String {
        let mut exposition = Exposition::default();
        collect(status, status.quorum_age().is_some_and(|age| age.as_millis() < 500), &store(), &mut exposition);
        exposition.text().to_owned()
    }

    #[test]
    fn metrics_are_in_base_units() {
        let text = collected(&leader());
        for line in [
            "livedrop_raft_term 4",
            "livedrop_raft_is_leader 1",
            "livedrop_raft_has_quorum 1",
            "livedrop_raft_last_log_index 40",
            "livedrop_raft_committed_index 39",
            "livedrop_raft_applied_index 38",
            "livedrop_raft_quorum_age_seconds 0.02",
            "livedrop_raft_replication_lag_entries{peer=\"3\"} 7",
            "livedrop_raft_heartbeat_age_seconds{peer=\"2\"} 0.05",
            "livedrop_log_entries 31",
            "livedrop_log_disk_bytes 4096",
            "livedrop_log_sync_duration_seconds_bucket{le=\"0.000001\"} 0",
            "livedrop_log_sync_duration_seconds_bucket{le=\"0.000002\"} 2",
            "livedrop_log_sync_duration_seconds_bucket{le=\"4.194304\"} 2",
            "livedrop_log_sync_duration_seconds_bucket{le=\"+Inf\"} 3",
            "livedrop_log_sync_duration_seconds_sum 1.5",
            "livedrop_log_sync_duration_seconds_count 3",
            "livedrop_state_bytes 1048576",
            "livedrop_state_commands_total 80",
            "livedrop_state_apply_seconds_total 0.0025",
        ] {
            assert!(text.lines().any(|written| written == line), "no {line} in:\n{text}");
        }
    }

    #[test]
    fn a_leader_without_responses_of_a_majority_has_no_quorum() {
        let lost = NodeStatus { quorum_age_ms: Some(500), ..leader() };
        let text = collected(&lost);
        assert!(text.contains("\nlivedrop_raft_has_quorum 0\n") && text.contains("\nlivedrop_raft_has_leader 1\n"));
        let member = crate::raft::MemberStatus { member: Default::default(), voter: true };
        let alone = NodeStatus { quorum_age_ms: None, members: BTreeMap::from([(1, member)]), ..leader() };
        assert!(alone.quorum_age().is_some_and(|age| age.is_zero()), "no other node is asked");
    }

    #[test]
    fn only_the_leader_exports_replication_metrics() {
        let follower = NodeStatus {
            role: Role::Follower,
            leader: None,
            followers: BTreeMap::new(),
            quorum_age_ms: None,
            ..leader()
        };
        let text = collected(&follower);
        assert!(text.contains("\nlivedrop_raft_is_leader 0\n") && text.contains("\nlivedrop_raft_has_leader 0\n"));
        assert!(!text.contains("peer=") && !text.contains("\nlivedrop_raft_quorum_age_seconds "), "{text}");
    }

    #[test]
    fn every_node_exports_differing_options_and_only_the_leader_health() {
        let member = |healthy, differing_options| {
            let mut member = MemberHealth::without_faults();
            member.healthy = healthy;
            member.differing_options = differing_options;
            member
        };
        let members = BTreeMap::from([(1, member(true, Some(2))), (2, member(false, None))]);
        let assessment = Assessment { leader: Some(1), writes_blocked: true, members, ..Assessment::default() };
        let samples = |leads| {
            let mut exposition = Exposition::default();
            health(&assessment, leads, &mut exposition);
            exposition.text().lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect::<Vec<_>>()
        };
        let expected = [
            "livedrop_member_healthy{peer=\"1\"} 1",
            "livedrop_member_healthy{peer=\"2\"} 0",
            "livedrop_raft_writes_blocked 1",
            "livedrop_member_differing_options{peer=\"1\"} 2",
        ];
        assert_eq!(samples(true), expected);
        assert_eq!(samples(false), expected[3..]);
    }

    #[test]
    fn every_metric_follows_the_conventions() {
        assert_conventional(&collected(&leader()));
    }
}
