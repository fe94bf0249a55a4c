//! Traces and metrics of a cluster, as received by a trace collector, a StatsD agent and Prometheus.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::relay::{Relay, Upstream};
use livedrop_harness::telemetry_sinks::{StatsdAgent, TraceCollector};
use livedrop_scenarios::{mail, metrics, trace_propagation};

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_forwarded_purchase_is_traced_across_both_nodes() {
    let seed = seed("a_forwarded_purchase_is_traced_across_both_nodes");
    let collector = TraceCollector::start().await.unwrap();
    let options = Options::three().set_text("telemetry", "otlp", collector.url()).set("telemetry", "trace_one_in", 0);
    let run = async |cluster: &mut Cluster| trace_propagation::run(cluster, &collector, &seed).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_metrics_are_well_formed_and_dashboards_use_existing_ones() {
    let seed = seed("all_metrics_are_well_formed_and_dashboards_use_existing_ones");
    let (agent, relay) = (StatsdAgent::start().await.unwrap(), Relay::start(Upstream::Store).unwrap());
    let options = mail::options(Options::three(), &relay).set_text("telemetry", "dogstatsd", agent.address()).set(
        "telemetry",
        "dogstatsd_interval_ms",
        200,
    );
    let run = async |cluster: &mut Cluster| metrics::run(cluster, &agent, &seed).await;
    Cluster::with(options, run).await.unwrap();
}
