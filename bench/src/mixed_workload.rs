//! A mixed workload on one cluster: reads, purchases, payments and events, all at the same time.

use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{ScopedJoinHandle, scope, sleep};

use anyhow::Context;
use serde_json::Value;

use crate::RunArgs;
use crate::cluster::Cluster;
use crate::results::Results;

pub const NAME: &str = "everything at once";
const GROUP: &str = "everything at once, p99 in ms";

/// Runs the mixed workload once. Any error response ends the measurement.
pub fn measure(run: &RunArgs, cluster: &Cluster, results: &mut Results) -> anyhow::Result<()> {
    let leader = cluster.leader()?;
    let follower = cluster.ports().iter().copied().find(|port| *port != leader).context("the cluster has one node")?;
    let load = |ports: &[u16], arguments: &str, seconds: u32| {
        let seconds = seconds.max(1).to_string();
        let arguments: Vec<&str> = arguments.split(' ').chain(["--duration", &seconds]).collect();
        cluster.ctl(ports, &arguments)
    };
    let is_over = AtomicBool::new(false);
    let (reads, burst, orders, events) = scope(|scope| {
        let reads = scope.spawn(|| load(cluster.ports(), "bench read --rate 500", run.seconds));
        let orders = scope.spawn(|| load(&[follower], "bench purchase --rate 150 --pay pm_card_ok", run.seconds));
        let burst = scope.spawn(|| {
            sleep(run.duration() / 3);
            load(cluster.ports(), "bench read --rate 1000 --warm-up 0", run.seconds / 3)
        });
        let events = scope.spawn(|| slowest_events(cluster, &is_over));
        let (reads, burst, orders) = (join(reads), join(burst), join(orders));
        is_over.store(true, Ordering::Relaxed);
        (reads, burst, orders, join(events))
    });
    for (row, report, pointer) in [
        ("500 reads a second", reads?, "/latency_ms/p99"),
        ("1,000 more for a third of the time", burst?, "/latency_ms/p99"),
        ("150 paid orders a second, at a follower", orders?, "/latency_ms/p99"),
        ("an event to 200 streams", events?, "/from_answer_ms/p99"),
    ] {
        let number = p99(&report, pointer)?;
        eprintln!("  {NAME}: {row}: {number} ms");
        results.record(GROUP, row, number);
    }
    Ok(())
}

/// Repeats the event benchmark until the rest is over, and returns the report with the highest latency.
fn slowest_events(cluster: &Cluster, is_over: &AtomicBool) -> anyhow::Result<Value> {
    let measure_events =
        || cluster.ctl(cluster.ports(), &["bench", "events", "--public", "--streams", "200", "--times", "20"]);
    let mut slowest = measure_events()?;
    while !is_over.load(Ordering::Relaxed) {
        let report = measure_events()?;
        if p99(&report, "/from_answer_ms/p99")? > p99(&slowest, "/from_answer_ms/p99")? {
            slowest = report;
        }
    }
    Ok(slowest)
}

fn join<T>(thread: ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

fn p99(report: &Value, pointer: &str) -> anyhow::Result<f64> {
    report.pointer(pointer).and_then(Value::as_f64).with_context(|| format!("the report has no {pointer}"))
}
