//! The mail relay, and what a node knows without asking anybody: its disk, the last backup and the other members.

use livedrop_domain::operating::backups;
use livedrop_proto::rest::doctor::Finding;

use super::finding::{Check, duration, problems_or};
use super::{
    Doctor, REQUEST_TIMEOUT, capacity, certificates, copies, legal_pages, lost_sales, payment_methods, renewal,
    restore, sellers, stuck_payments,
};
use livedrop_consensus::backend::read_state;

/// With less free space there is a warning, even if the reserve is small.
const FREE_BYTES_MIN: u64 = 1 << 30;

pub(super) async fn check(doctor: &Doctor) -> Vec<Finding> {
    let mut findings = certificates::of_node(doctor);
    findings.extend(renewal::check(doctor));
    findings.extend(disk(doctor));
    findings.extend(restore::check(doctor));
    findings.push(legal_pages::check(&doctor.parts.legal_pages));
    findings.extend(lost_sales::check(doctor));
    findings.extend(stuck_payments::check(&*doctor.parts.backend));
    findings.push(payment_methods::check(doctor));
    findings.push(sellers::check(doctor));
    findings.extend(backup(doctor));
    findings.push(copies::check(doctor));
    findings.extend(capacity::check(&doctor.parts.outlook.borrow()));
    findings.extend(cluster(doctor));
    findings
}

pub(super) async fn relay(doctor: &Doctor) -> Vec<Finding> {
    let check = Check::Relay;
    let Some(mailer) = doctor.parts.mailer.as_ref().filter(|mailer| !mailer.has_outbox()) else {
        return vec![check.warning(
            "There is no relay, so the shop sends no receipts, sign-in codes or password resets.",
            "Set mail.server and mail.from on every node.",
        )];
    };
    let problem = |(kind, error): (&str, String)| {
        check.error(
            format!("This node cannot send {kind} through the relay: {error}"),
            "Check its host and port, the login and the sender in [mail], and that outbound SMTP is allowed.",
        )
    };
    let problems: Vec<Finding> = mailer.probe(REQUEST_TIMEOUT).await.into_iter().map(problem).collect();
    problems_or(problems, check.ok("The relay accepts this node and the sender. No email was sent."))
}

fn disk(doctor: &Doctor) -> Vec<Finding> {
    let (check, status) = (Check::Disk, doctor.parts.backend.status());
    let Some(free) = status.disk_free_bytes else {
        return vec![check.unknown("The free space could not be read.", "Check node.data_dir with `df`.")];
    };
    let reserve = doctor.config.storage.reserve_bytes as u64;
    let has_alarm = |name: &str| status.alarms.iter().any(|alarm| alarm.starts_with(name));
    let space = format!("{} are free on the data disk", size(free));
    let enlarge = "Free some space, or enlarge the disk.";
    let mut problems = Vec::new();
    if has_alarm("disk:") {
        problems.push(check.error(format!("{space}, which is too little: the node is not ready."), enlarge));
    } else if free < FREE_BYTES_MIN.max(2 * reserve) {
        let message = format!("Only {space}; the node needs a reserve of {}.", size(reserve));
        problems.push(check.warning(message, enlarge));
    } else if has_alarm("disk_tight:") {
        problems.push(check.warning(format!("Only {space}, less than compacting the database can need."), enlarge));
    }
    if has_alarm("progress: its disk") {
        problems.push(check.error(
            "The data disk hangs: the node is not ready.",
            "See the kernel's log, and the state of the volume. Replace the node if the disk does not return.",
        ));
    } else if has_alarm("disk_slow:") {
        problems.push(check.warning(
            "Syncs take longer than storage.slow_sync_ms. Purchases wait for this disk when a majority needs it.",
            "Check what else uses the disk, or move the data to a faster one.",
        ));
    }
    problems_or(problems, check.ok(format!("{space}.")))
}

fn size(bytes: u64) -> String {
    if bytes < 1_000_000_000 { format!("{} MB", bytes / 1_000_000) } else { format!("{:.1} GB", bytes as f64 / 1e9) }
}

fn backup(doctor: &Doctor) -> Vec<Finding> {
    let (check, backend) = (Check::Backup, &*doctor.parts.backend);
    let now = backend.now();
    let read = read_state(backend, |view| Ok((backups::status(view)?, backups::behind_ms(view, now)?)));
    let Ok((status, behind_ms)) = read.map(|read| read.value) else {
        return vec![check.unknown("The state could not be read.", "See this node's log.")];
    };
    // A failure is reported already, and explains the delay.
    let behind_ms = if status.failure.is_none() { behind_ms } else { None };
    let mut findings = Vec::from_iter(status.failure.map(|failure| {
        let message = format!("The last backup failed: {}", failure.reason);
        check.error(message, "See the job's log, for example with `journalctl -t livedrop-backup`.")
    }));
    let age_ms = status.last_success.map(|taken_at| now.since_ms(taken_at));
    findings.push(match (age_ms, behind_ms) {
        (None, _) => check.warning(
            "No backup has been recorded by a scheduled job. One taken by hand does not count.",
            "Schedule backups, as docs/operators/backups.md describes. If you use another tool, have it run \
             `livedropctl backup record`.",
        ),
        (Some(age_ms), _) if age_ms > backups::OVERDUE_AFTER_MS => check.error(
            format!("The last good backup is {} old.", duration(age_ms / 1_000)),
            "Check that the job runs, for example with `systemctl list-timers livedrop-backup.timer`.",
        ),
        (_, Some(behind_ms)) => check.warning(
            format!("Backups have fallen behind: the sales of the last {} are in none.", duration(behind_ms / 1_000)),
            "Check that `livedrop-backup follow` runs every five minutes and takes less than that, for example with \
             `journalctl -t livedrop-backup`.",
        ),
        (Some(age_ms), None) if age_ms < 120_000 => check.ok("The last good backup is less than 2 minutes old."),
        (Some(age_ms), None) => check.ok(format!("The last good backup is {} old.", duration(age_ms / 1_000))),
    });
    findings
}

fn cluster(doctor: &Doctor) -> Vec<Finding> {
    let (check, health) = (Check::Cluster, doctor.parts.backend.health());
    if health.nodes.is_empty() {
        return vec![check.unknown("The members have not been polled yet.", "Try again in a few seconds.")];
    }
    let status = "Run `livedropctl status`, and see the nodes' logs.";
    let mut problems = Vec::new();
    if health.leader.is_none() {
        problems.push(check.error(
            "This node sees no leader. Without a majority of the voters, nothing can be sold.",
            "Run `livedropctl status`, and start the nodes that are down. If they are lost, see `livedropd recover`.",
        ));
    } else if health.writes_blocked {
        problems.push(check.error("The leader's writes do not complete, so nothing can be sold.", status));
    }
    for node in &health.nodes {
        problems.extend(node.alarms.iter().map(|alarm| {
            let advice = match alarm.split(':').next() {
                Some("settings") => "Use the same settings on every node.",
                Some("link") => {
                    "Check the firewalls and routes between the two. Every node must reach every peer port."
                }
                Some("stalls") => "Check whether its machine swaps, or has used up its share of the CPU.",
                Some("progress") => "Check its disk and its log. Restart it, and replace it if the alarm returns.",
                _ => status,
            };
            check.warning(format!("Node {}: {alarm}.", node.id), advice)
        }));
    }
    let passed = match health.nodes.len() {
        1 => "The only node is healthy.".to_owned(),
        count => format!("All {count} nodes are healthy, and none reports different shared settings."),
    };
    problems_or(problems, check.ok(passed))
}
