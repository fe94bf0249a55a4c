//! More streams than Varnish has threads for: they leave capacity for other requests, and rejected ones reconnect.

use std::time::Duration;

use anyhow::{Result, ensure};
use livedrop_harness::edge::{StubBackends, StubResponse, Varnish};
use reqwest::Method;

use super::Report;

/// The configured maximum, and the number of streams opened.
const STREAMS_MAX: usize = 4;
const STREAMS: usize = 10;
/// An accepted stream does not end.
const REJECTED_WITHIN: Duration = Duration::from_secs(5);

pub async fn run(mut varnish: Varnish) -> Result<Report> {
    let mut report = Report::new(&format!("{STREAMS} streams through a Varnish that has room for {STREAMS_MAX}"));
    let respond = |line: &str| {
        if line.contains("/events ") || line.contains("/live?") { StubResponse::Stream } else { StubResponse::Respond }
    };
    let nodes = StubBackends::start(respond).await?;
    varnish.start_with_max_streams(STREAMS_MAX, &nodes.urls).await?;
    let client = reqwest::Client::builder().no_proxy().build()?;
    let (mut open, mut refused) = (Vec::new(), 0);
    for path in ["/v1/events", "/v1/drops/drp_1/events", "/live?drops=drp_1"].into_iter().cycle().take(STREAMS) {
        let answer = client.get(format!("{}{path}", varnish.url())).send().await?;
        let kind = answer.headers().get("content-type").cloned();
        ensure!(answer.status() == 200, "{path} was answered {}: a browser would not reconnect", answer.status());
        ensure!(kind.is_some_and(|kind| kind == "text/event-stream"), "{path} is not a stream");
        if open.len() < STREAMS_MAX {
            open.push(answer);
            continue;
        }
        let body = tokio::time::timeout(REJECTED_WITHIN, answer.text()).await??;
        ensure!(body.starts_with("retry: "), "{path} was rejected with {body:?}");
        refused += 1;
    }
    report.add_line(format!("{} streams are open, {refused} were asked to reconnect", open.len()));
    for (method, path) in [(Method::GET, "/v1/products"), (Method::POST, "/v1/orders")] {
        let answer = client.request(method.clone(), format!("{}{path}", varnish.url())).send().await?;
        ensure!(answer.status() == 200, "{method} {path} during them was answered {}", answer.status());
    }
    let purge = client.request(Method::from_bytes(b"PURGE")?, varnish.url()).header("Xkey-Purge", "drops");
    ensure!(purge.send().await?.status() == 200, "a purge during them was rejected");
    report.add_line("a read, a purchase and a purge succeeded during them");
    Ok(report)
}
