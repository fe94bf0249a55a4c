//! nginx retries reads without a response on another node, but never writes.

use anyhow::{Result, ensure};
use livedrop_harness::edge::{Nginx, StubBackends, StubResponse};
use reqwest::Method;

use super::Report;

pub async fn run() -> Result<Report> {
    let mut report = Report::new("requests that no node answers, through nginx");
    let nodes = StubBackends::start(|_| StubResponse::Close).await?;
    let nginx = Nginx::start(&nodes.urls).await?;
    let client = reqwest::Client::builder().no_proxy().build()?;
    let all = nodes.urls.len();
    for (method, times) in
        [(Method::GET, all), (Method::POST, 1), (Method::PATCH, 1), (Method::PUT, 1), (Method::DELETE, 1)]
    {
        let answer = client.request(method.clone(), format!("{}/v1/products/prd_1", nginx.url())).send().await?;
        ensure!(answer.status() == 502, "{method} was answered {}", answer.status());
        let taken = nodes.take_requests().len();
        ensure!(taken == times, "{method} was sent to {taken} nodes instead of {times}");
        report.add_line(format!("{method} was sent to {taken} of {all} nodes"));
    }
    Ok(report)
}
