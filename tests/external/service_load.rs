//! The service that is loaded comes first: on *Now* of another node, and in the queries of both shipped dashboards.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test, is_installed};
use livedrop_harness::prometheus::Prometheus;
use livedrop_harness::relay::{Relay, Upstream};
use livedrop_harness::telemetry_sinks::StatsdAgent;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_scenarios::mail;
use serde_json::Value;

const GRAFANA: &str = include_str!("../../cluster-config/telemetry/grafana.json");
const DATADOG: &str = include_str!("../../cluster-config/telemetry/datadog.json");
const LOAD_PANEL: &str = "Load by service (CPUs in use)";
/// The load before it has to leave the window of a minute.
const TIMEOUT: Duration = Duration::from_secs(150);

pub fn tests() -> Vec<Trial> {
    let missing = "prometheus is not installed; `scripts/set-up watch` does it where apt is";
    let missing = (!is_installed("prometheus")).then(|| missing.to_owned());
    vec![external_test("service_load::the_loaded_service_is_on_top_everywhere", missing, async || run().await.unwrap())]
}

async fn run() -> Result<()> {
    let relay = Relay::start(Upstream::Store)?;
    let agent = StatsdAgent::start().await?;
    let options = mail::options(Options::three(), &relay).set_text("telemetry", "dogstatsd", agent.address());
    Cluster::with(options, async |cluster: &mut Cluster| {
        let prometheus = Prometheus::start(cluster).await?;
        let shop = Shop::open(cluster, 1, 1).await?;
        shop.api.register(cluster.url(1), "ada", "buyer").await?;
        let drop_id = shop.open_short_drop(1_000_000, 600).await?;
        let browser = reqwest::Client::builder().no_proxy().redirect(reqwest::redirect::Policy::none()).build()?;

        for (component, loaded, asked) in [("search", 1, 2), ("accounts", 2, 3), ("orders", 3, 1)] {
            let node = cluster.url(loaded);
            let request = async |number: u64| -> Result<()> {
                match component {
                    "search" => {
                        ensure!(browser.get(format!("{node}/search?q=lamp{number}")).send().await?.status() == 200)
                    }
                    "accounts" => drop(shop.api.sign_in(node, "ada").await?),
                    _ => {
                        let form = [("key", format!("a-guest-presses-reserve-{number}"))];
                        let press =
                            browser.post(format!("{node}/drops/{drop_id}/buy")).header("origin", node).form(&form);
                        ensure!(press.send().await?.status() == 303, "the guest holds no unit");
                    }
                }
                Ok(())
            };
            let loading = async {
                for number in 0.. {
                    request(number).await?;
                }
                anyhow::Ok(())
            };

            let lines_before = agent.metrics()?.len();
            let what = format!("{component} to be on top");
            let on_top = wait::until_every(Duration::from_secs(1), &what, TIMEOUT, async || {
                let tops = [
                    top_of_now(cluster, asked).await?,
                    top_of_grafana(&prometheus).await?,
                    top_of_datadog(&agent, lines_before)?,
                ];
                ensure!(tops == [component; 3], "Now, Grafana and Datadog have {tops:?}");
                Ok(())
            });
            tokio::select! {
                failed = loading => failed?,
                seen = on_top => seen?,
            }
        }

        for panel in grafana_panels()? {
            for expression in expressions(&panel) {
                let series = prometheus.query(&expression).await?;
                let is_new = expression.contains("livedrop_component_") || expression.contains("livedrop_purchase");
                ensure!(!is_new || !series.is_empty(), "{expression} finds nothing");
            }
        }
        Ok(())
    })
    .await
}

async fn top_of_now(cluster: &Cluster, node: usize) -> Result<String> {
    let now = cluster.api().get(&format!("{}/v1/admin/now", cluster.url(node)), Some(&cluster.operator(node)?)).await?;
    Ok(now.body["services"][0]["component"].as_str().context("there are no services")?.to_owned())
}

fn grafana_panels() -> Result<Vec<Value>> {
    Ok(serde_json::from_value(serde_json::from_str::<Value>(GRAFANA)?["panels"].take())?)
}

/// The queries of a panel, for all nodes.
fn expressions(panel: &Value) -> Vec<String> {
    let targets = panel["targets"].as_array().into_iter().flatten();
    targets.filter_map(|target| Some(target["expr"].as_str()?.replace("$node", ".*"))).collect()
}

async fn top_of_grafana(prometheus: &Prometheus) -> Result<String> {
    let panel =
        grafana_panels()?.into_iter().find(|panel| panel["title"] == LOAD_PANEL).context("there is no panel")?;
    let series = prometheus.query(&expressions(&panel)[0]).await?;
    let (labels, _) =
        series.into_iter().max_by(|one, other| one.1.total_cmp(&other.1)).context("there is no series")?;
    Ok(labels["component"].as_str().context("the series has no component")?.to_owned())
}

/// Datadog cannot be run here, so this does what the widget's query says with the lines that its agent would get.
fn top_of_datadog(agent: &StatsdAgent, lines_before: usize) -> Result<String> {
    let metric = "livedrop_component_cpu_seconds_total";
    ensure!(DATADOG.contains(&format!("sum:{metric}{{!component:cluster,$node}} by {{component}}.as_rate()")));

    let mut sums: BTreeMap<String, f64> = BTreeMap::new();
    for line in agent.metrics()?.into_iter().skip(lines_before).filter(|line| line.name == metric) {
        *sums.entry(line.tags["component"].clone()).or_default() += line.value;
    }
    sums.remove("cluster");
    Ok(sums.into_iter().max_by(|one, other| one.1.total_cmp(&other.1)).context("nothing was sent yet")?.0)
}
