//! `backup status`: what a scheduled job needs to decide whether a backup is due.

use futures_util::future::join_all;
use livedrop_proto::rest::operations as op;
use serde::Serialize;

use crate::Client;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, ErrorContext, Exit};

const FAILURE: &str = "the status of backups cannot be read";

/// `livedrop-backup` reads these fields.
#[derive(Serialize)]
struct Status {
    cluster_id: String,
    last_sale_index: String,
    has_failed: bool,
}

/// Reads the metrics, because a job that has only a certificate cannot use the routes for operators.
pub async fn run(context: &Context) -> Result<Exit, CommandError> {
    let client = &context.client;
    let cluster_id = client.call(op::ReadCluster::new()).await.context(FAILURE)?.cluster_id;

    // All nodes are asked, since one that is cut off knows nothing of the latest sales.
    let nodes: Vec<Client> = client.endpoints().iter().map(|endpoint| client.at(endpoint)).collect();
    let answers = join_all(nodes.iter().map(|node| node.call(op::ReadMetrics::new()).probe())).await;
    let metrics: Vec<String> = answers.into_iter().flatten().map(|answer| answer.body).collect();
    let Some(last_sale_index) = largest(&metrics, "livedrop_last_sale_index") else {
        let advice = "name the nodes' http.listen in --endpoints";
        return Err(CommandError::new(Exit::Failed, FAILURE, "no node reports livedrop_last_sale_index", advice));
    };

    let status = Status {
        cluster_id,
        last_sale_index: last_sale_index.to_string(),
        has_failed: largest(&metrics, "livedrop_backup_failed") == Some(1),
    };
    let fields = vec![
        ("cluster", status.cluster_id.clone()),
        ("last sale at index", status.last_sale_index.clone()),
        ("last backup failed", if status.has_failed { "yes" } else { "no" }.to_owned()),
    ];
    context.output.record(&status, fields)?;
    Ok(Exit::Ok)
}

fn largest(metrics: &[String], gauge: &str) -> Option<u64> {
    let lines = metrics.iter().flat_map(|text| text.lines());
    lines.filter_map(|line| line.strip_prefix(gauge)?.strip_prefix(' ')?.parse::<u64>().ok()).max()
}
