//! Evaluates the shipped alert rules against the real metrics of a cluster.

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::edge::find;
use livedrop_harness::wait;
use serde_json::{Value, json};
use tokio::process::Command;

use super::job::in_checkout;

/// Waits until the metrics of each node alone, if they stayed as they are, would raise exactly these backup alerts.
pub async fn expect(cluster: &Cluster, alerts: &[&str]) -> Result<()> {
    for id in cluster.running() {
        let what = format!("the metrics of node {id} to raise {alerts:?}");
        wait::until(&what, STATE_TIMEOUT, async || evaluate(cluster, id, alerts).await).await?;
    }
    Ok(())
}

async fn evaluate(cluster: &Cluster, id: usize, alerts: &[&str]) -> Result<()> {
    let response = cluster.api().get(&format!("{}/metrics", cluster.url(id)), None).await?;
    let lines = response.body.as_str().context("metrics are text")?.lines();
    let samples = lines.filter(|line| line.starts_with("livedrop_backup_")).filter_map(|line| line.split_once(' '));
    let series: Vec<Value> =
        samples.map(|(name, value)| json!({ "series": name, "values": format!("{value}+0x70") })).collect();
    ensure!(!series.is_empty(), "there are no metrics of backups");
    let firing: Vec<Value> =
        alerts.iter().map(|name| json!({ "labels": format!("{{alertname=\"{name}\"}}"), "value": 1 })).collect();
    let query = r#"count by (alertname) (ALERTS{alertstate="firing",alertname=~"LivedropBackup.*"})"#;
    let test = json!({
        "rule_files": [in_checkout("cluster-config/telemetry/alerts.yaml")],
        "tests": [{
            "interval": "1m",
            "input_series": series,
            "promql_expr_test": [{ "expr": query, "eval_time": "65m", "exp_samples": firing }],
        }],
    });
    let file = cluster.folder().join("alerts_test.yaml");
    std::fs::write(&file, test.to_string())?;
    let output = Command::new(find("promtool")?).args(["test", "rules"]).arg(&file).output().await?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&[output.stdout, output.stderr].concat()));
    Ok(())
}
