//! What a crowd asks for at an opening: pages and the button, beside the same through the API and beside nginx. One follower
//! gets all requests.

mod nginx;
pub mod sale;

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, ensure};

use crate::cluster::Cluster;
use crate::http::Request;
use crate::process::find_program;
use crate::processor::{self, Part, Role};
use crate::results::Results;
use crate::{RunArgs, interrupt, wrk};
use nginx::Nginx;
use sale::Sale;

pub const NAME: &str = "pages";
const CONNECTIONS: u32 = 256;
const WARM_UP: Duration = Duration::from_secs(1);

const RATES: &str = "pages and the API, responses a second";
const RATIOS: &str = "pages, ratio of responses a second";
const NODE_TIME: &str = "CPU time on the node, µs a response";
const LEADER_TIME: &str = "CPU time on the leader, µs a response";

const NGINX: &str = "nginx, the page as a file";
const API_SOLD_OUT: &str = "API, sold out";
const API_PURCHASE: &str = "API, purchase";

struct Row {
    name: &'static str,
    requests: Vec<Request>,
    status: u16,
    /// An earlier row, and what the ratio calls it.
    compared_with: Option<(&'static str, &'static str)>,
}

fn rows(sale: &Sale) -> [Row; 8] {
    let Sale { selling, sold_out, .. } = sale;
    let row = |name, requests, status, compared_with| Row { name, requests, status, compared_with };
    let anonymous = |path: &str| vec![Request::get(path)];
    let nginx = Some((NGINX, "nginx"));
    [
        row("home page, anonymous", anonymous("/"), 200, nginx),
        row("drop page, anonymous", anonymous(&format!("/drops/{selling}")), 200, nginx),
        row("drop page, signed in", sale.views(selling), 200, nginx),
        row("API, read the drop", anonymous(&format!("/v1/drops/{selling}")), 200, None),
        row(API_SOLD_OUT, sale.orders(sold_out), 409, None),
        row("button, sold out", sale.presses(sold_out), 409, Some((API_SOLD_OUT, "the API"))),
        row(API_PURCHASE, sale.orders(selling), 201, None),
        row("button, purchase", sale.presses(selling), 303, Some((API_PURCHASE, "the API"))),
    ]
}

/// Whether its programs are installed. Otherwise the results say what is missing.
pub fn can_run(results: &mut Results) -> bool {
    let missing: Vec<&str> = ["wrk", "nginx"].into_iter().filter(|name| find_program(name).is_none()).collect();
    if !missing.is_empty() {
        results.skip(NAME, &format!("{} must be installed (scripts/set-up bench)", missing.join(" and ")));
    }
    missing.is_empty()
}

/// Measures every row once. A wrong response ends the measurement.
pub fn measure(run: &RunArgs, cluster: &Cluster, folder: &Path, results: &mut Results) -> anyhow::Result<()> {
    let (ports, leader_port) = (cluster.ports(), cluster.leader()?);
    let leader = ports.iter().position(|port| *port == leader_port).context("the leader is unknown")?;
    let follower = (leader + 1) % ports.len();
    let (port, nodes) = (ports[follower], cluster.parts()?);
    let parts = [nodes[follower].clone(), nodes[leader].clone()];
    // For each round, so that no session is old enough to be renewed.
    let sale = Sale::set_up(port)?;

    let nginx = Nginx::serve(&Request::get(&format!("/drops/{}", sale.selling)).send(port, 200)?.body)?;
    let file = Row { name: NGINX, requests: vec![Request::get(nginx::PATH)], status: 200, compared_with: None };
    measure_row(run, &file, nginx.port, &[nginx.process.part(Role::Node)], folder, results).context(NGINX)?;
    drop(nginx);
    for row in rows(&sale) {
        let errors = server_errors(port)?;
        measure_row(run, &row, port, &parts, folder, results).context(row.name)?;
        // wrk cannot tell them from "sold out".
        ensure!(server_errors(port)? == errors, "{}: some responses had status 5xx or 429", row.name);
    }
    ensure!(cluster.leader()? == leader_port, "the leader has changed during the measurement");
    Ok(())
}

/// `parts` are the server at `port` and, if there is one, the leader.
fn measure_row(
    run: &RunArgs,
    row: &Row,
    port: u16,
    parts: &[Part],
    folder: &Path,
    results: &mut Results,
) -> anyhow::Result<()> {
    interrupt::check()?;
    // wrk does not report the exact status.
    row.requests[0].send(port, row.status)?;
    let requests: Vec<String> = row.requests.iter().map(|request| request.text(port)).collect();
    let load = wrk::Requests { port, texts: &requests, are_refused: row.status >= 400, folder };
    wrk::repeat(&load, CONNECTIONS, WARM_UP)?;
    let (summary, spent) = processor::measure(parts, || wrk::repeat(&load, CONNECTIONS, run.duration()))?;

    let rate = summary.per_second();
    eprintln!("  {NAME}: {}: {rate:.0} a second; µs each: {}", row.name, spent.summary(summary.requests));
    results.record(RATES, row.name, rate);
    if let Some((other, label)) = row.compared_with {
        let other = results.newest(RATES, other).with_context(|| format!("{other} was not measured"))?;
        results.record(RATIOS, &format!("{}, to {label}", row.name), rate / other);
    }
    for (group, micros) in [NODE_TIME, LEADER_TIME].into_iter().zip(spent.each_us(summary.requests)) {
        results.record(group, row.name, micros);
    }
    Ok(())
}

/// How many responses of a node had status 5xx or 429.
fn server_errors(port: u16) -> anyhow::Result<f64> {
    let metrics = Request::get("/metrics").send(port, 200)?.body;
    let responses = metrics.lines().filter(|line| line.starts_with("livedrop_http_requests_total{"));
    let errors = responses.filter(|line| line.contains("status=\"5") || line.contains("status=\"429"));
    Ok(errors.filter_map(|line| line.rsplit(' ').next()?.parse::<f64>().ok()).sum())
}
