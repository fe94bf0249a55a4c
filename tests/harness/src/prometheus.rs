//! Prometheus, which scrapes a cluster and evaluates the alerts of `cluster-config/telemetry`.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::api::Api;
use crate::cluster::{Cluster, Ports};
use crate::edge::{Daemon, find};

/// A real server for one run, stopped when dropped.
pub struct Prometheus {
    url: String,
    api: Api,
    _daemon: Daemon,
    _folder: TempDir,
    _ports: Ports,
}

impl Prometheus {
    /// Starts it on loopback, and waits until it is ready.
    pub async fn start(cluster: &Cluster) -> Result<Self> {
        let (program, ports) = (find("prometheus")?, Ports::reserve(1)?);
        let folder = tempfile::Builder::new().prefix("livedrop-prometheus-").tempdir()?;
        let rules = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../cluster-config/telemetry/alerts.yaml");
        let targets: Vec<&str> = cluster.urls().iter().map(|url| url.trim_start_matches("http://")).collect();
        let config = json!({
            "global": {"scrape_interval": "5s", "evaluation_interval": "5s"},
            "rule_files": [rules.canonicalize()?],
            "scrape_configs": [{"job_name": "livedrop", "static_configs": [{"targets": targets}]}],
        });
        // JSON is valid YAML.
        std::fs::write(folder.path().join("prometheus.yml"), config.to_string())?;
        let address = format!("127.0.0.1:{}", ports.port(0));
        let mut command = Command::new(program);
        command.current_dir(folder.path()).args(["--config.file=prometheus.yml", "--storage.tsdb.path=data"]);
        command.arg(format!("--web.listen-address={address}"));
        let mut daemon = Daemon::start("prometheus", &mut command, folder.path())?;
        let url = format!("http://{address}");
        daemon.wait_serving(&format!("{url}/-/ready")).await?;
        Ok(Prometheus { url, api: Api::new()?, _daemon: daemon, _folder: folder, _ports: ports })
    }

    /// The labels and the current value of each series that a query returns.
    pub async fn query(&self, expression: &str) -> Result<Vec<(Value, f64)>> {
        let url = reqwest::Url::parse_with_params(&format!("{}/api/v1/query", self.url), [("query", expression)])?;
        let body = self.api.get(url.as_str(), None).await?.expect_status(200, expression)?.body;
        let mut series = Vec::new();
        for result in body["data"]["result"].as_array().context("the response has no result")? {
            let value = result["value"][1].as_str().context("the series has no value")?;
            series.push((result["metric"].clone(), value.parse()?));
        }
        Ok(series)
    }

    /// The names of the alerts that are firing.
    pub async fn firing_alerts(&self) -> Result<Vec<String>> {
        let response = self.api.get(&format!("{}/api/v1/alerts", self.url), None).await?;
        let body = response.expect_status(200, "listing alerts")?.body;
        let alerts = body["data"]["alerts"].as_array().context("the response has no alerts")?;
        let firing = alerts.iter().filter(|alert| alert["state"] == "firing");
        Ok(firing.filter_map(|alert| alert["labels"]["alertname"].as_str().map(str::to_owned)).collect())
    }
}
