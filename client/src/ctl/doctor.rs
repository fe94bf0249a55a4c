//! `doctor`: has every node check the shop's setup, and prints what they have found.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::join_all;
use livedrop_certificates::CertificateInfo;
use livedrop_proto::rest::cluster::ClusterNode;
use livedrop_proto::rest::doctor::{DoctorQuery, DoctorReport, Finding, FindingStatus};
use livedrop_proto::rest::operations as op;
use serde::Serialize;

use super::cert::clock;
use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::printable;
use crate::{Client, Endpoint, Policy};

/// How long a node may take for its checks.
const CHECKS_TIMEOUT: Duration = Duration::from_secs(20);
const WHAT: &str = "the setup cannot be checked";
/// The width of the status and of the title of a check.
const STATUS_WIDTH: usize = 9;
const TITLE_WIDTH: usize = 20;
/// As for the certificates of nodes, the warning begins with a fifth of the lifetime left, or this.
const EXPIRY_WARNING_SECONDS_MAX: u64 = 30 * 86_400;

#[derive(Serialize)]
struct Report {
    /// The worst status. It is at least `unknown` if a member was not checked.
    status: FindingStatus,
    nodes: Vec<DoctorReport>,
    unchecked: Vec<Unchecked>,
}

/// A member that gave no report.
#[derive(Serialize)]
struct Unchecked {
    node_id: String,
    message: String,
    advice: &'static str,
}

pub async fn run(context: &Context) -> Result<Exit, CommandError> {
    let report = collect(context).await?;
    if context.output.is_table() {
        context.output.text(&printable(&render(&report)))?;
    } else {
        context.output.json(&report)?;
    }
    Ok(exit_code(report.status))
}

pub async fn dismiss_restore(context: &Context) -> Result<Exit, CommandError> {
    context
        .signed_in("the notice cannot be dismissed", async |client| client.call(op::DismissRestoreNotice::new()).await)
        .await?;
    Ok(Exit::Ok)
}

pub(super) fn exit_code(worst: FindingStatus) -> Exit {
    match worst {
        FindingStatus::Ok | FindingStatus::Skipped => Exit::Ok,
        FindingStatus::Error => Exit::Failed,
        _ => Exit::Warning,
    }
}

/// Asks the nodes of `--endpoints`, and then the other members at the URLs that the cluster reports.
async fn collect(context: &Context) -> Result<Report, CommandError> {
    let members = context.cluster(WHAT).await?.nodes;
    let mut reports = BTreeMap::new();
    let mut errors = Vec::new();
    for result in join_all(context.client.endpoints().iter().map(|endpoint| ask(context, endpoint))).await {
        match result {
            Ok(report) => drop(reports.insert(report.node_id.clone(), report)),
            Err(error) => errors.push(error),
        }
    }
    if reports.is_empty() {
        // An endpoint that is down says less than one that has refused.
        errors.sort_by_key(|error| matches!(error, CommandError::Report(report) if report.exit == Exit::Unreachable));
        return Err(errors.swap_remove(0));
    }
    let others = members.iter().filter(|member| !reports.contains_key(&member.id));
    let mut unchecked = Vec::new();
    for result in join_all(others.map(|member| ask_member(context, member))).await {
        match result {
            Ok(report) => drop(reports.insert(report.node_id.clone(), report)),
            Err(member) => unchecked.push(member),
        }
    }
    let mut nodes: Vec<DoctorReport> = reports.into_values().collect();
    nodes.sort_by_key(|report| report.node_id.parse::<u64>().ok());
    if let Some(finding) = context.certificates.as_ref().and_then(|own| expiry(&own.certificate, clock::now())) {
        // It holds for the calls to every node, and is printed once.
        for report in &mut nodes {
            report.findings.push(finding.clone());
        }
    }
    let least = if unchecked.is_empty() { FindingStatus::Ok } else { FindingStatus::Unknown };
    let statuses = nodes.iter().flat_map(|report| &report.findings).map(|finding| finding.status);
    Ok(Report { status: statuses.fold(least, Ord::max), nodes, unchecked })
}

/// A problem with the user's own certificate, which no node sees: this command uses a token.
fn expiry(certificate: &str, now: u64) -> Option<Finding> {
    let info = CertificateInfo::from_pem(certificate).ok()?;
    let warning_seconds = (info.not_after.saturating_sub(info.not_before) / 5).min(EXPIRY_WARNING_SECONDS_MAX);
    let (status, verb) = match info.not_after.saturating_sub(now) {
        0 => (FindingStatus::Error, "expired"),
        left if left <= warning_seconds => (FindingStatus::Warning, "expires"),
        _ => return None,
    };
    let until = info.not_after_text();
    let finding = Finding::builder()
        .check("operator_certificate".to_owned())
        .title("Your certificate".to_owned())
        .status(status)
        .message(format!("The certificate of livedropctl {verb} at {until}. Backups and changes of members need it."))
        .advice("Move its two files away, and issue a new one with `livedropctl cert client`.".to_owned());
    Some(finding.build())
}

async fn ask(context: &Context, endpoint: &Endpoint) -> Result<DoctorReport, CommandError> {
    let query = DoctorQuery::builder().max_age_seconds(0).wait(true).build();
    let read = async |client: Client| {
        client
            .with_policy(Policy::never())
            .call(op::ReadDoctorReport::new().with_query(query.clone()))
            .timeout(CHECKS_TIMEOUT)
            .await
    };
    context.signed_in_at(Some(endpoint), WHAT, read).await
}

async fn ask_member(context: &Context, member: &ClusterNode) -> Result<DoctorReport, Unchecked> {
    const ADD_ENDPOINT: &str = "Check that it runs, and add a URL at which you reach it to --endpoints.";
    let unchecked = |reason: &str, advice| {
        let message = format!("Node {} was not checked: {reason}", member.id);
        Unchecked { node_id: member.id.clone(), message, advice }
    };
    let endpoint = member.http.parse::<Endpoint>().map_err(|error| unchecked(&error.to_string(), ADD_ENDPOINT))?;
    match ask(context, &endpoint).await {
        Ok(report) if report.node_id == member.id => Ok(report),
        Ok(report) => Err(unchecked(&format!("node {} responds at {endpoint}", report.node_id), ADD_ENDPOINT)),
        Err(CommandError::PipeClosed) => Err(unchecked("the output was closed", ADD_ENDPOINT)),
        Err(CommandError::Report(error)) => {
            let advice = match error.exit {
                Exit::Refused => {
                    "A node's token is valid at that node only. Run doctor there, or use `livedropctl login` as an \
                     operator."
                }
                _ => ADD_ENDPOINT,
            };
            Err(unchecked(&error.why, advice))
        }
    }
}

/// One line for each finding and one for its advice. What several nodes have found alike is printed once.
fn render(report: &Report) -> String {
    let mut merged: Vec<(&Finding, Vec<&str>)> = Vec::new();
    for node in &report.nodes {
        for finding in &node.findings {
            if let Some((_, nodes)) = merged.iter_mut().find(|(known, _)| *known == finding) {
                nodes.push(&node.node_id);
                continue;
            }
            let after = merged.iter().rposition(|(known, _)| known.check == finding.check);
            merged.insert(after.map_or(merged.len(), |index| index + 1), (finding, vec![node.node_id.as_str()]));
        }
    }
    let mut text = String::new();
    for (finding, nodes) in &merged {
        let message = match nodes.as_slice() {
            all if all.len() == report.nodes.len() && (all.len() > 1 || report.unchecked.is_empty()) => String::new(),
            [node] => format!("[node {node}] "),
            nodes => format!("[nodes {}] ", nodes.join(", ")),
        } + &finding.message;
        text += &line(finding.status, &finding.title, &message, finding.advice.as_deref());
    }
    for member in &report.unchecked {
        text += &line(FindingStatus::Unknown, "Cluster", &member.message, Some(member.advice));
    }
    let count = |status| merged.iter().filter(|(finding, _)| finding.status == status).count();
    let unknown = count(FindingStatus::Unknown) + count(FindingStatus::Pending) + report.unchecked.len();
    let summary = match (count(FindingStatus::Error), count(FindingStatus::Warning), unknown) {
        (0, 0, 0) => "No problems found.".to_owned(),
        (errors, warnings, unknown) => format!("Errors: {errors}. Warnings: {warnings}. Not checked: {unknown}."),
    };
    format!("{text}\n{summary}")
}

pub(super) fn line(status: FindingStatus, title: &str, message: &str, advice: Option<&str>) -> String {
    let status = match status {
        FindingStatus::Ok => "ok",
        FindingStatus::Skipped => "skipped",
        FindingStatus::Warning => "WARNING",
        FindingStatus::Error => "ERROR",
        _ => "UNKNOWN",
    };
    let advice = advice.map(|advice| format!("{:STATUS_WIDTH$}{:TITLE_WIDTH$}do: {advice}\n", "", ""));
    format!("{status:STATUS_WIDTH$}{title:TITLE_WIDTH$}{}\n{}", message.replace('\n', " "), advice.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use livedrop_certificates::{CertificateAuthority, Validity};

    use super::*;

    #[test]
    fn the_users_certificate_is_named_only_near_its_end() {
        const START: u64 = 1_800_000_000;
        let (_, pair) = CertificateAuthority::create("shop", Validity::from_days(START, 90)).unwrap();
        let status = |day: u64| expiry(&pair.certificate, START + day * 86_400).map(|finding| finding.status);
        assert_eq!([70, 80, 90].map(status), [None, Some(FindingStatus::Warning), Some(FindingStatus::Error)]);
    }
}
