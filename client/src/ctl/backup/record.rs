//! `backup record`: tells the cluster the result of a scheduled backup.

use clap::Args;
use livedrop_proto::input;
use livedrop_proto::results as pb;
use livedrop_proto::results::results_client::ResultsClient;
use tonic::Code;

use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::output::print_note;
use crate::ctl::peers::{PeerArgs, command_error};

const FAILURE: &str = "recording the result of the backup failed";

#[derive(Debug, Args)]
#[group(required = true, multiple = false)]
pub struct RecordArgs {
    /// The backup is verified and stored; TIME is its "taken at", such as 2027-06-15T18:00:00Z
    #[arg(long, value_name = "TIME", value_parser = milliseconds)]
    taken_at: Option<u64>,
    /// The run failed; REASON is one line of at most 200 characters
    #[arg(long, value_name = "REASON")]
    failed: Option<String>,
}

fn milliseconds(text: &str) -> Result<u64, String> {
    let time = input::parse_timestamp(text, None).map_err(|error| error.to_string())?;
    u64::try_from(time.as_millisecond()).ok().filter(|ms| *ms > 0).ok_or_else(|| "must be after 1970".to_owned())
}

pub async fn run(context: &Context, args: RecordArgs, reach: &PeerArgs) -> Result<Exit, CommandError> {
    let mut request = pb::BackupRequest::default();
    request.taken_at_ms = args.taken_at.unwrap_or(0);
    request.failure = args.failed.unwrap_or_default();
    let call = async |wire| ResultsClient::new(wire).backup(request.clone()).await;
    match reach.try_call(context, FAILURE, call).await? {
        Ok(_) => print_note("the result of the backup was recorded"),
        // Backups matter most during an upgrade, so this does not fail them.
        Err(error) if error.code() == Code::Unimplemented => {
            print_note("warning: nothing was recorded, because not all nodes are upgraded yet");
        }
        Err(error) => return Err(command_error(&error, FAILURE)),
    }
    Ok(Exit::Ok)
}
