//! `snapshot`: makes a node take a snapshot of its state now.

use clap::Args;
use livedrop_proto::backup as pb;
use livedrop_proto::backup::backup_client::BackupClient;
use serde::Serialize;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::peers::PeerArgs;

#[derive(Debug, Args)]
pub struct SnapshotArgs {
    #[command(flatten)]
    reach: PeerArgs,
}

#[derive(Serialize)]
struct Report {
    index: String,
    bytes: u64,
    hash: String,
}

/// Waits until the snapshot is on the node's disk. From then on a restart needs only the log after it.
pub async fn run(context: &Context, args: SnapshotArgs) -> Result<Exit, CommandError> {
    let call = async |wire| Ok(BackupClient::new(wire).snapshot(pb::SnapshotRequest {}).await?.into_inner());
    let created = args.reach.call_follower(context, "no snapshot was taken", call).await?;
    let hash = data_encoding::HEXLOWER.encode(&created.hash);
    let report = Report { index: created.index.to_string(), bytes: created.bytes, hash };
    let fields =
        vec![("index", report.index.clone()), ("bytes", report.bytes.to_string()), ("hash", report.hash.clone())];
    context.output.record(&report, fields)?;
    Ok(Exit::Ok)
}
