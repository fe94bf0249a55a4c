//! `clock`

use clap::Subcommand;
use livedrop_proto::rest::admin::ConfirmTime;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::prompt;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Confirm that the nodes' clocks are right: a cluster whose time is ahead is set back, and deletions that wait after
    /// a jump follow
    Confirm {
        /// The current time by another clock, such as your phone's: 2027-06-15T18:00[Europe/Berlin] or 2027-06-15T16:00Z
        time: String,
    },
}

/// The time of the cluster. Operators only.
pub async fn run(context: &Context, Command::Confirm { time }: Command) -> Result<Exit, CommandError> {
    prompt::confirm(context, &format!("Is it {time} now? Data that has expired by then is deleted."))?;
    let what = "the time cannot be confirmed";
    let confirmed = context
        .signed_in(what, async |client| client.call(op::ConfirmTime::new(ConfirmTime::new(&time))).await)
        .await?;
    context.output.record(&confirmed, vec![("set back by", format!("{} s", confirmed.set_back_seconds))])?;
    Ok(Exit::Ok)
}
