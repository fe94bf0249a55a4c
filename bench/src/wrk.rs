//! Generates load with [wrk](https://github.com/wg/wrk), which is independent of all systems under test.

use std::path::Path;
use std::process::Command;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, UNIX_EPOCH};

use anyhow::{Context, ensure};
use serde::Deserialize;

const PURCHASE: &str = include_str!("purchase.lua");
const REQUESTS: &str = include_str!("requests.lua");
const SUMMARY: &str = include_str!("summary.lua");

/// Stands for a new idempotency key in [`Requests`].
pub const FRESH_KEY: &str = "FRESH-KEY-FOR-EACH-REQUEST";

/// The target of purchases.
pub struct Target<'a> {
    /// Ports on loopback; each gets the same number of connections.
    pub ports: Vec<u16>,
    /// A file with one bearer token per line.
    pub tokens: &'a Path,
    pub drop_id: String,
}

impl Target<'_> {
    /// The body of a purchase.
    pub fn body(&self) -> String {
        format!(r#"{{"drop_id":"{}","quantity":1}}"#, self.drop_id)
    }
}

/// The target of reads.
pub struct ReadTarget<'a> {
    pub port: u16,
    pub path: &'a str,
    /// For the script.
    pub folder: &'a Path,
}

/// Prepared requests to a port on loopback.
pub struct Requests<'a> {
    pub port: u16,
    pub texts: &'a [String],
    /// Whether all responses must have status 400 or above. Otherwise none may.
    pub are_refused: bool,
    /// For the script.
    pub folder: &'a Path,
}

/// The output of `summary.lua`.
#[derive(Debug, Deserialize)]
pub struct Summary {
    pub requests: u64,
    /// Responses with status 400 and above.
    refused: u64,
    /// Failed connections and missing responses.
    failed: u64,
    seconds: f64,
}

impl Summary {
    pub fn per_second(&self) -> f64 {
        self.requests as f64 / self.seconds
    }
}

/// Buys for a while. All purchases were acknowledged.
pub fn buy(target: &Target<'_>, connections: u32, duration: Duration, run: &str) -> anyhow::Result<Summary> {
    let script = target.tokens.with_extension("lua");
    std::fs::write(&script, [PURCHASE, SUMMARY].join("\n"))?;
    // One thread is enough to saturate the server, and leaves the most CPU for it.
    let threads = target.ports.len() as u32;
    let ports: Vec<String> = target.ports.iter().map(u16::to_string).collect();
    let mut wrk = wrk(threads, connections, duration, &script);
    wrk.arg(format!("http://127.0.0.1:{}", ports[0]));
    wrk.env("TOKENS", target.tokens).env("NODES", ports.join(" ")).env("RUN", run);
    wrk.env("BODY", target.body());
    finish(wrk)
}

/// Reads a URL on loopback for a while, and returns the responses per second.
pub fn reads_per_second(target: &ReadTarget<'_>, connections: u32, duration: Duration) -> anyhow::Result<f64> {
    let script = target.folder.join("read.lua");
    std::fs::write(&script, SUMMARY)?;
    let mut wrk = wrk(1, connections, duration, &script);
    wrk.arg(format!("http://127.0.0.1:{}{}", target.port, target.path));
    Ok(finish(wrk)?.per_second())
}

/// Sends the requests in turn for a while.
pub fn repeat(requests: &Requests<'_>, connections: u32, duration: Duration) -> anyhow::Result<Summary> {
    let (script, file) = (requests.folder.join("requests.lua"), requests.folder.join("requests"));
    std::fs::write(&script, [REQUESTS, SUMMARY].join("\n"))?;
    std::fs::write(&file, requests.texts.join("\x0c") + "\x0c")?;
    let mut wrk = wrk(1, connections, duration, &script);
    wrk.arg(format!("http://127.0.0.1:{}", requests.port));
    wrk.env("REQUESTS", file).env("KEY", FRESH_KEY).env("RUN", unique_run());
    if !requests.are_refused {
        return finish(wrk);
    }
    let summary = run(wrk)?;
    let Summary { requests, refused, failed, .. } = summary;
    ensure!(refused == requests && failed == 0, "of {requests} requests {refused} were refused and {failed} failed");
    Ok(summary)
}

/// Digits that differ between calls, for names and keys.
pub fn unique_run() -> String {
    static LAST: AtomicU64 = AtomicU64::new(0);
    // Two threads may ask in the same microsecond.
    LAST.fetch_max(UNIX_EPOCH.elapsed().unwrap_or_default().as_micros() as u64, Ordering::Relaxed);
    LAST.fetch_add(1, Ordering::Relaxed).to_string()
}

fn wrk(threads: u32, connections: u32, duration: Duration, script: &Path) -> Command {
    let mut wrk = Command::new("wrk");
    wrk.arg(format!("--threads={threads}")).arg(format!("--connections={}", connections / threads * threads));
    wrk.arg(format!("--duration={}s", duration.as_secs().max(1))).arg("--timeout=10s").arg("--script").arg(script);
    wrk
}

/// Runs the load. A run with errors is invalid, as error responses are cheaper.
fn finish(wrk: Command) -> anyhow::Result<Summary> {
    let summary = run(wrk)?;
    let Summary { requests, refused, failed, .. } = summary;
    ensure!(refused + failed == 0, "of {requests} requests {refused} were refused and {failed} got no answer");
    Ok(summary)
}

fn run(mut wrk: Command) -> anyhow::Result<Summary> {
    let output = wrk.output().context("wrk cannot be started")?;
    let text = String::from_utf8_lossy(&output.stdout);
    let summary = text.lines().rev().find(|line| line.starts_with('{'));
    let summary = summary.with_context(|| format!("wrk failed: {text}{}", String::from_utf8_lossy(&output.stderr)))?;
    Ok(serde_json::from_str(summary)?)
}
