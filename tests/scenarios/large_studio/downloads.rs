//! Downloads the journal, the orders and the receipts of a large creator, and watches the node's memory and response time meanwhile.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::Cluster;

use super::Studio;
use crate::Report;

/// Includes what the database caches of the rows that are read.
const GROWTH_MAX_MIB: u64 = 64;
/// The end of a ZIP archive's directory, which a workbook has only if it is complete.
const END_OF_ARCHIVE: &[u8] = b"PK\x05\x06";

pub(super) async fn check(cluster: &Cluster, studio: &Studio, report: &mut Report) -> Result<()> {
    let shop = &studio.business.shop;
    let earnings = shop.api.get(&format!("{}/v1/me/earnings", shop.urls[0]), Some(&shop.creator)).await?.body;
    let year = earnings["period"].as_str().and_then(|month| month.get(..4)).context("earnings have a month")?;
    let orders = earnings["totals"][0]["orders"].as_u64().context("the month has orders")?;

    let journal = format!("/studio/earnings/export?year={year}&table=journal");
    let all_orders = format!("/studio/orders/export?from={year}-01-01&to={year}-12-31");
    for (name, path) in [("journal", journal), ("orders", all_orders)] {
        let table = download(cluster, studio, &format!("{name}.csv"), &path, report).await?;
        let rows = table.chunks(2).filter(|unit| unit.starts_with(b"\n\0")).count() as u64;
        ensure!(rows > orders, "{name}.csv has {rows} rows for {orders} orders");

        let workbook =
            download(cluster, studio, &format!("{name}.xlsx"), &format!("{path}&format=xlsx"), report).await?;
        ensure!(workbook.windows(4).rev().take(32).any(|bytes| bytes == END_OF_ARCHIVE), "{name}.xlsx is incomplete");
    }

    let path = format!("/studio/earnings/receipts?year={year}");
    let file = String::from_utf8(download(cluster, studio, "receipts.html", &path, report).await?)?;
    let documents = file.matches("<article>").count() as u64;
    ensure!(
        documents >= orders && file.ends_with("</html>\n"),
        "the file has {documents} receipts for {orders} orders"
    );
    Ok(())
}

async fn download(cluster: &Cluster, studio: &Studio, name: &str, path: &str, report: &mut Report) -> Result<Vec<u8>> {
    let before = cluster.resident_bytes(1)?;
    let began = Instant::now();
    let mut response = studio.request(path).await?;

    let mut file = Vec::new();
    let mut most = before;
    let mut slowest = Duration::ZERO;
    while let Some(chunk) = response.chunk().await? {
        file.extend_from_slice(&chunk);
        most = most.max(cluster.resident_bytes(1)?);
        slowest = slowest.max(studio.time("/livez").await?);
    }

    let growth = (most - before) >> 20;
    report.add_line(format!(
        "{name}: {:.1} MB in {:.1} s; the node grew by {growth} MiB, and answered others within {} ms",
        file.len() as f64 / 1e6,
        began.elapsed().as_secs_f64(),
        slowest.as_millis()
    ));
    report.check_target(growth <= GROWTH_MAX_MIB, format!("{name} took {growth} MiB"));
    Ok(file)
}
