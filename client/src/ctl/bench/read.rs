//! `bench read`: reads per second and their latency.

use std::sync::Arc;

use clap::{Args, ValueEnum};
use livedrop_proto::rest;
use livedrop_proto::rest::drops::{DropStage, ListDrops, ReadDrop};
use livedrop_proto::rest::models::NewDrop;
use livedrop_proto::rest::operations::{self as op, Operation};
use livedrop_proto::rest::products::ListProducts;
use serde::Serialize;

use super::accounts::{create_creator, create_drop, patient_client};
use super::connection::Connection;
use super::http_client::request_head;
use super::load::{DurationArgs, Load, LoadArgs};
use super::runner;
use super::stats::{LoadStats, Profile};
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, ErrorContext, Exit};
use crate::ctl::output::print_note;

#[derive(Debug, Args)]
pub struct BenchReadArgs {
    #[command(flatten)]
    shape: LoadArgs,
    #[command(flatten)]
    times: DurationArgs,
    /// Read the node's own state (local), or the latest state of the cluster (linearizable)
    #[arg(long, value_enum, default_value = "local")]
    consistency: Consistency,
    /// The percentage of reads that fetch a list, live drops and products in turn; the others fetch one drop
    #[arg(long, value_name = "PERCENT", default_value_t = 20, value_parser = clap::value_parser!(u8).range(0..=100))]
    lists: u8,
    /// Read this drop and do not create one
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
}

#[derive(Debug, Clone, Copy, ValueEnum, Serialize)]
#[serde(rename_all = "lowercase")]
enum Consistency {
    Local,
    Linearizable,
}

/// What `-o json` shows.
#[derive(Debug, Serialize)]
struct Report {
    drop_id: String,
    profile: Profile,
    consistency: Consistency,
    lists_percent: u8,
    /// Successful responses after the warm-up.
    reads: u64,
    reads_per_second: f64,
    /// Failed reads, including the warm-up.
    errors: u64,
    #[serde(flatten)]
    figures: LoadStats,
}

pub async fn run(context: &Context, args: &BenchReadArgs) -> Result<Exit, CommandError> {
    let load = Load::new(context, &args.shape, args.times.warm_up, Some(args.times.duration)).await?;
    let drop_id = match &args.drop {
        Some(id) => id.clone(),
        None => {
            let (seller, _) =
                create_creator(&patient_client(context)).await.context("the creator cannot be created")?;
            let drop = NewDrop::builder().product_id("").stock(1_000).build();
            create_drop(&seller, drop).await.context("the drop to read cannot be created")?
        }
    };
    wait_until_applied(context, &drop_id).await?;
    print_note(&format!("reading {drop_id} over {} connections", load.connections));
    let requests = Arc::new(Requests::new(&load, args, &drop_id));
    let run = runner::run(&load, async move |connection| read(connection, &requests).await).await?;
    let figures = LoadStats::new(&load, &run);
    let report = Report {
        drop_id,
        profile: Profile::new(&load),
        consistency: args.consistency,
        lists_percent: args.lists,
        reads: run.counters.acknowledged,
        reads_per_second: figures.per_second(run.counters.acknowledged),
        errors: figures.errors(),
        figures,
    };
    report.show(context)?;
    Ok(if report.errors == 0 { Exit::Ok } else { Exit::Failed })
}

/// Waits until every node has applied the new drop, as local reads may not find it before.
async fn wait_until_applied(context: &Context, drop_id: &str) -> Result<(), CommandError> {
    for endpoint in context.client.endpoints() {
        let newest = Some(livedrop_proto::rest::Consistency::Linearizable);
        context
            .client
            .at(endpoint)
            .call(op::ReadDrop::new(drop_id).with_query(ReadDrop::new(newest)))
            .await
            .context(format!("{endpoint} does not return the drop"))?;
    }
    Ok(())
}

/// Reads until the time is over. Failed reads are not retried, as they count as errors.
async fn read(mut connection: Connection, requests: &Requests) {
    for sequence in 0.. {
        let Some(began) = connection.due(sequence).await else { return };
        let number = connection.number;
        let write = |buffer: &mut Vec<u8>, target| {
            buffer.clear();
            buffer.extend_from_slice(requests.get(target, number + sequence));
        };
        if connection.try_request(write, |reply, _| reply.is_success()).await == Some(true) {
            connection.record_success(began);
        }
    }
}

/// All serialized requests.
struct Requests {
    /// For each node: the request of the drop, and those of the lists, which are read in turn.
    of_node: Vec<(Vec<u8>, [Vec<u8>; 2])>,
    lists_percent: usize,
}

impl Requests {
    fn new(load: &Load, args: &BenchReadArgs, drop_id: &str) -> Self {
        let consistency = Some(match args.consistency {
            Consistency::Local => rest::Consistency::Local,
            Consistency::Linearizable => rest::Consistency::Linearizable,
        });
        let live = ListDrops { status: Some(DropStage::Live), consistency, ..ListDrops::default() };
        let drop = op::ReadDrop::new(drop_id).with_query(ReadDrop::new(consistency)).encode();
        let drops = op::ListDrops::new().with_query(live).encode();
        let products =
            op::ListProducts::new().with_query(ListProducts { consistency, ..ListProducts::default() }).encode();
        let of_node = load.targets.iter().map(|target| {
            let bytes = |request| (request_head(request, &target.authority) + "\r\n").into_bytes();
            (bytes(&drop), [bytes(&drops), bytes(&products)])
        });
        Requests { of_node: of_node.collect(), lists_percent: args.lists.into() }
    }

    /// Request `number` to a node. List reads are evenly distributed.
    fn get(&self, target: usize, number: usize) -> &[u8] {
        let (drop, lists) = &self.of_node[target];
        let lists_until = |number: usize| number * self.lists_percent / 100;
        match lists_until(number + 1) > lists_until(number) {
            true => &lists[lists_until(number) % lists.len()],
            false => drop,
        }
    }
}

impl Report {
    fn show(&self, context: &Context) -> Result<(), CommandError> {
        let Report { consistency, lists_percent, .. } = self;
        let reads = format!("{consistency:?} reads, {lists_percent} % of them lists").to_lowercase();
        let mut fields = vec![("drop", self.drop_id.clone()), ("load", self.profile.summary(&reads))];
        fields.extend(self.figures.table_rows("reads", self.reads));
        let verdict = match self.errors {
            0 => "all reads succeeded".to_owned(),
            errors => format!("FAILED: {errors} reads failed"),
        };
        fields.push(("answers", verdict));
        Ok(context.output.record(self, fields)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn list_reads_are_spread_evenly() {
        let requests = |lists_percent| {
            let lists = [b"drops".to_vec(), b"products".to_vec()];
            Requests { of_node: vec![(b"drop".to_vec(), lists)], lists_percent }
        };
        for percent in [0, 20, 33, 100] {
            let requests = requests(percent);
            let count = |what: &[u8]| (0..200).filter(|number| requests.get(0, *number) == what).count();
            assert_eq!(count(b"drop"), 200 - 2 * percent);
            assert!(count(b"drops").abs_diff(count(b"products")) <= 1);
        }
    }
}
