//! `status`: shows all nodes, and whether the cluster can process purchases.

mod collect;
mod health;

use livedrop_proto::rest::admin::NodeStatus;
use livedrop_proto::rest::cluster::NodeRole;

use super::context::Context;
use super::error::{CommandError, Exit};
use collect::{ClusterView, Row};
use health::ClusterHealth;

const HEADER: [&str; 11] =
    ["NODE", "ADDRESS", "ROLE", "TERM", "APPLIED", "LAG", "DISK FREE", "SNAPSHOT", "CERTIFICATE", "VERSION", "UP"];

/// Exits with 0 while the cluster can sell: a majority of the voters takes the leader's entries and has room on its
/// disks, and the public certificate has not expired. Else with 1, and with 3 when no node responds.
pub async fn run(context: &Context) -> Result<Exit, CommandError> {
    let view = collect::collect(context).await?;
    let verdict = ClusterHealth::of(&view);
    let report = verdict.report(&view);
    let leader_applied =
        view.nodes.iter().find(|row| Some(&row.id) == view.leader.as_ref()).and_then(|row| row.applied);
    let rows = view.nodes.iter().map(|row| columns(row, &view, leader_applied)).collect();
    context.output.list(&report, &HEADER, rows)?;
    if context.output.is_table() {
        let alarms =
            view.nodes.iter().flat_map(|row| row.alarms.iter().map(|alarm| format!("! node {}: {alarm}\n", row.id)));
        context.output.text(&format!("\n{}{}", alarms.collect::<String>(), report.summary))?;
    }
    Ok(if verdict.can_sell() { Exit::Ok } else { Exit::Failed })
}

fn columns(row: &Row, view: &ClusterView, leader_applied: Option<u64>) -> Vec<String> {
    let unknown = || "-".to_owned();
    let status = row.status.as_ref();
    let star = if Some(&row.id) == view.leader.as_ref() && row.is_alive() { "★ " } else { "  " };
    let role = match row.role {
        _ if !row.is_alive() => "unreachable",
        _ if !row.up => "unreachable from here",
        NodeRole::Leader => "leader",
        NodeRole::Follower => "follower",
        NodeRole::Learner => "learner",
    };
    let trails = row.lag(leader_applied).map_or_else(unknown, |entries| entries.to_string());
    vec![
        format!("{star}{}", row.id),
        row.http.clone(),
        role.to_owned(),
        row.term.map_or_else(unknown, |term| term.to_string()),
        row.applied.map_or_else(unknown, |index| index.to_string()),
        trails,
        status.and_then(disk).unwrap_or_else(unknown),
        status
            .and_then(|status| status.snapshot_age_seconds)
            .map_or_else(unknown, |age| format!("{} ago", duration(age))),
        status.and_then(certificate).unwrap_or_else(unknown),
        row.version.clone().unwrap_or_else(unknown),
        status.map_or_else(unknown, |status| duration(status.uptime_seconds)),
    ]
}

/// `41.2 GB (63 %)`
fn disk(status: &NodeStatus) -> Option<String> {
    let (free, all) = status.disk_free_bytes.zip(status.disk_bytes)?;
    Some(format!("{:.1} GB ({} %)", free as f64 / 1e9, free * 100 / all.max(1)))
}

/// `until 2027-11-24`
fn certificate(status: &NodeStatus) -> Option<String> {
    let day = status.certificate_expires_at?.timestamp().strftime("%Y-%m-%d");
    Some(format!("until {day}"))
}

/// `3d 4h`, `2h 5m`, `7m 30s` or `12s`.
fn duration(seconds: u64) -> String {
    let (days, hours, minutes) = (seconds / 86_400, seconds / 3_600 % 24, seconds / 60 % 60);
    match (days, hours, minutes) {
        (0, 0, 0) => format!("{seconds}s"),
        (0, 0, _) => format!("{minutes}m {}s", seconds % 60),
        (0, _, _) => format!("{hours}h {minutes}m"),
        _ => format!("{days}d {hours}h"),
    }
}
