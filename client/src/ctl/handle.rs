//! `handle`

use clap::Subcommand;
use livedrop_proto::rest::links::NewHandle;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show your handle, your former ones, and how many changes are left
    Show,
    /// Change your handle; links with former handles keep working
    Set {
        /// 2 to 30 letters, digits and hyphens
        handle: String,
    },
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let handle = match command {
        Command::Show => {
            context
                .signed_in("your handle cannot be shown", async |client| client.call(op::ReadHandle::new()).await)
                .await?
        }
        Command::Set { handle } => {
            context
                .signed_in("your handle cannot be changed", async |client| {
                    client.call(op::SetHandle::new(NewHandle::new(&handle))).await
                })
                .await?
        }
    };
    let mut fields = vec![("handle", handle.handle.clone().unwrap_or_else(|| "none yet".to_owned()))];
    if !handle.former.is_empty() {
        fields.push(("former", handle.former.join(", ")));
    }
    fields.push(("changes left", handle.changes_left.to_string()));
    context.output.record(&handle, fields)?;
    Ok(Exit::Ok)
}
