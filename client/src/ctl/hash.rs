//! `hash`: compares the state hashes of all nodes.

use clap::Args;
use futures_util::future::try_join_all;
use livedrop_proto::rest::admin::ReadHash;
use livedrop_proto::rest::operations as op;
use serde::Serialize;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use crate::{Endpoint, Policy};

#[derive(Debug, Args)]
pub struct HashArgs {
    /// The log index [default: the latest that all nodes have applied]
    #[arg(long)]
    index: Option<u64>,
}

#[derive(Serialize)]
struct Report {
    /// The log index of the hashes.
    index: String,
    equal: bool,
    nodes: Vec<Row>,
}

#[derive(Serialize)]
struct Row {
    endpoint: String,
    hash: String,
}

/// Asks every node of `--endpoints`, and fails if one does not respond.
pub async fn run(context: &Context, args: HashArgs) -> Result<Exit, CommandError> {
    let endpoints = context.client.endpoints();
    let index = match args.index {
        Some(index) => index,
        None => {
            let applied = try_join_all(endpoints.iter().map(|endpoint| read(context, endpoint, None))).await?;
            applied.iter().map(|(index, _)| *index).min().expect("a cluster has at least one node")
        }
    };
    let hashes = try_join_all(endpoints.iter().map(|endpoint| read(context, endpoint, Some(index)))).await?;
    let equal = hashes.iter().all(|(_, hash)| *hash == hashes[0].1);
    let rows: Vec<Row> = endpoints
        .iter()
        .zip(&hashes)
        .map(|(endpoint, (_, hash))| Row { endpoint: endpoint.to_string(), hash: hash.clone() })
        .collect();
    let table = rows.iter().map(|row| vec![row.endpoint.clone(), index.to_string(), row.hash.clone()]).collect();
    let report = Report { index: index.to_string(), equal, nodes: rows };
    context.output.list(&report, &["NODE", "INDEX", "HASH"], table)?;
    if equal {
        return Ok(Exit::Ok);
    }
    print_note("the hashes differ: at least one node has diverged");
    Ok(Exit::Failed)
}

async fn read(context: &Context, endpoint: &Endpoint, index: Option<u64>) -> Result<(u64, String), CommandError> {
    let what = format!("the state hash of {endpoint} cannot be read");
    let act = async |client: crate::Client| {
        client.with_policy(retry_once()).call(op::ReadStateHash::new().with_query(ReadHash { index })).await
    };
    let answer = context.signed_in_at(Some(endpoint), &what, act).await?;
    Ok((answer.index.0, answer.hash))
}

/// Retries once only: all nodes are needed, so waiting for one that is down does not help.
fn retry_once() -> Policy {
    Policy { attempts: 2, ..Policy::default() }
}
