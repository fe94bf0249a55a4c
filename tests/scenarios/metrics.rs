//! The metrics of a busy cluster: they follow Prometheus' conventions, reach a DogStatsD agent completely, and include
//! all that the dashboards and alerts of `cluster-config/telemetry` use.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::edge::{NotInstalled, find};
use livedrop_harness::external;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::telemetry_sinks::StatsdAgent;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use tokio::io::AsyncWriteExt;

use super::Report;

/// Dashboards and alerts.
const DASHBOARD_FILES: [&str; 4] = ["grafana.json", "alerts.yaml", "datadog.json", "datadog-monitors.json"];

/// Creates load, and reads the metrics of the leader and a follower. Needs a cluster with a mail relay, since an alert
/// watches it.
pub async fn run(cluster: &mut Cluster, agent: &StatsdAgent, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("what a cluster counts");
    let shop = Shop::open(cluster, seed.seed(), 2).await?;
    let drop_id = shop.open_drop(100, 0).await?;
    for id in cluster.ids() {
        shop.api.buy(cluster.url(id), &shop.buyers[0], &format!("metered-{id}"), &drop_id, 1).await;
        shop.api.get(&format!("{}/v1/drops/{drop_id}", cluster.url(id)), None).await?;
        shop.api.get(&format!("{}/v1/products/{}", cluster.url(id), shop.product()), None).await?;
        shop.api.get(&format!("{}/v1/creators/{}/followers", cluster.url(id), shop.creator.id), None).await?;
        // The lag of the search index is known only after a change.
        wait::until("search to find the product", STATE_TIMEOUT, async || {
            let found = shop.api.get(&format!("{}/v1/search?q=", cluster.url(id)), None).await?;
            ensure!(found.body["total"].as_u64() > Some(0), "it finds nothing: {}", found.body);
            Ok(())
        })
        .await?;
    }
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let (mut all, mut distributions) = (BTreeSet::new(), BTreeSet::new());
    for id in cluster.ids() {
        let text = reqwest::Client::builder().no_proxy().build()?.get(format!("{}/metrics", cluster.url(id)));
        let text = text.send().await?.error_for_status()?.text().await?;
        let kinds = check_conventions(&text).with_context(|| format!("node {id}"))?;
        report.add_line(format!(
            "node {id}{}: {} metrics",
            if id == leader { ", the leader" } else { "" },
            kinds.len()
        ));
        distributions.extend(kinds.iter().filter(|(_, kind)| *kind == "histogram").map(|(name, _)| name.clone()));
        all.extend(kinds.into_iter().flat_map(|(name, kind)| series_of(name, &kind)));
        promtool(&["check", "metrics"], &text, &mut report).await?;
    }
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../cluster-config/telemetry");
    for file in DASHBOARD_FILES {
        let shown = metric_names_in(&std::fs::read_to_string(folder.join(file)).with_context(|| file.to_owned())?);
        // Only Datadog has histograms under their own name.
        let known =
            |name: &&String| all.contains(*name) || file.starts_with("datadog") && distributions.contains(*name);
        let unknown: Vec<_> = shown.iter().filter(|name| !known(name)).collect();
        ensure!(unknown.is_empty(), "{file} uses unknown metrics: {unknown:?}");
        ensure!(shown.len() > 5, "{file} shows something");
        report.add_line(format!("{file}: {} metrics, all of them exist", shown.len()));
    }
    let path = |file: &str| folder.join(file).display().to_string();
    promtool(&["check", "rules", &path("alerts.yaml")], "", &mut report).await?;
    promtool(&["test", "rules", &path("alerts_test.yaml")], "", &mut report).await?;
    check_statsd(cluster, agent, leader, &mut report).await?;
    Ok(report)
}

/// The type of each metric. Fails unless each has a description and a name that follows
/// <https://prometheus.io/docs/practices/naming/>, as far as that can be checked.
fn check_conventions(text: &str) -> Result<BTreeMap<String, String>> {
    let typed = text.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split_once(' '));
    let kinds: BTreeMap<String, String> = typed.map(|(name, kind)| (name.to_owned(), kind.to_owned())).collect();
    for (name, kind) in &kinds {
        // Standard process metrics have fixed names.
        ensure!(name.starts_with("livedrop_") || name.starts_with("process_"), "{name} has no known prefix");
        let described = text
            .lines()
            .any(|line| line.strip_prefix("# HELP ").is_some_and(|rest| rest.starts_with(&format!("{name} "))));
        ensure!(described, "{name} is not described");
        ensure!(name.ends_with("_total") == (kind == "counter"), "{name} is a {kind}");
        ensure!(kind != "histogram" || name.ends_with("_seconds") || name.ends_with("_bytes"), "{name} has no unit");
        ensure!(kind != "summary", "{name} is a summary, which cannot be added up over nodes");
        for unit in ["_ms", "_millis", "_micros", "_minutes", "_kib", "_mb", "_percent"] {
            ensure!(!name.ends_with(unit) && !name.contains(&format!("{unit}_")), "{name} is not in the base unit");
        }
    }
    let series = text.lines().filter(|line| !line.starts_with('#') && !line.is_empty()).count();
    ensure!(series < 5_000, "{series} series: a label has unbounded values");
    for id in ["usr_", "ord_", "drp_", "prd_", "pic_", "req_"] {
        ensure!(!text.contains(id), "an id ({id}…) is a label");
    }
    Ok(kinds)
}

/// The names of the series that Prometheus stores for a metric.
fn series_of(name: String, kind: &str) -> Vec<String> {
    match kind {
        "histogram" => ["_bucket", "_sum", "_count"].map(|part| format!("{name}{part}")).into(),
        _ => vec![name],
    }
}

/// All metric names in a file.
fn metric_names_in(text: &str) -> BTreeSet<String> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
    let names = words.filter(|word| word.starts_with("livedrop_") || word.starts_with("process_"));
    names.map(str::to_owned).collect()
}

/// Runs promtool; reports if it is not installed.
async fn promtool(arguments: &[&str], input: &str, report: &mut Report) -> Result<()> {
    let program: PathBuf = match find("promtool") {
        Ok(program) => program,
        Err(error) if error.is::<NotInstalled>() => {
            return external::skip_without_tool(&format!("promtool {}", arguments[..2].join(" ")), &error.to_string());
        }
        Err(error) => return Err(error),
    };
    let mut promtool_process = tokio::process::Command::new(program);
    promtool_process.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut promtool_process = promtool_process.spawn().context("running promtool")?;
    let mut stdin = promtool_process.stdin.take().context("it reads")?;
    stdin.write_all(input.as_bytes()).await?;
    drop(stdin);
    let output = promtool_process.wait_with_output().await?;
    let output_text = String::from_utf8_lossy(&output.stdout).into_owned() + &String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "promtool {}: {output_text}", arguments.join(" "));
    report.add_line(format!("promtool {} has nothing to say", arguments[..2].join(" ")));
    Ok(())
}

/// The agent receives metrics of every node with their tags, and requests by route.
async fn check_statsd(cluster: &Cluster, agent: &StatsdAgent, leader: usize, report: &mut Report) -> Result<()> {
    let lines = wait::until("the agent to receive metrics of every node", STATE_TIMEOUT, async || {
        let lines = agent.metrics()?;
        for id in cluster.ids() {
            let role = if id == leader { "leader" } else { "follower" };
            let is_its = |line: &&_| has_tags(line, &[("node", &id.to_string()), ("role", role)]);
            let its: Vec<_> = lines.iter().filter(is_its).collect();
            let bought = its.iter().any(|line| line.kind == 'c' && has_tags(line, &[("route", "/v1/orders")]));
            ensure!(bought, "nothing of orders from node {id}, the {role}");
            let took = "livedrop_http_request_duration_seconds";
            let is_sent = its.iter().any(|line| line.kind == 'd' && line.name == took);
            ensure!(is_sent, "no distribution {took} from node {id}");
            ensure!(
                its.iter().any(|line| line.kind == 'g' && line.name == "livedrop_raft_term"),
                "no term from node {id}"
            );
        }
        Ok(lines)
    })
    .await?;
    let names: BTreeSet<&str> = lines.iter().map(|line| line.name.as_str()).collect();
    report.add_line(format!("the agent received {} values of {} metrics, all well-formed", lines.len(), names.len()));
    Ok(())
}

fn has_tags(line: &livedrop_harness::telemetry_sinks::StatsdMetric, tags: &[(&str, &str)]) -> bool {
    tags.iter().all(|(name, value)| line.tags.get(*name).is_some_and(|is| is == value))
}
