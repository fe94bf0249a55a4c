//! `push`

use clap::Subcommand;
use livedrop_proto::rest::messaging::PushTest;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Send a push notification to your own devices; exit code 1 if none received it
    Test,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let Command::Test = command;
    let what = "the push notification cannot be sent";
    let list = context.signed_in(what, async |client| client.test_push().await).await?;
    let row = |device: &PushTest| {
        let delivered = if device.delivered { "yes" } else { "no" };
        vec![device.service.clone(), delivered.to_owned(), device.detail.clone()]
    };
    context.output.list(&list, &["PUSH SERVICE", "DELIVERED", "DETAIL"], list.items.iter().map(row).collect())?;
    if list.items.is_empty() {
        print_note("no device gets your push notifications yet; turn them on in the shop's settings");
    }
    Ok(if list.items.iter().any(|device| device.delivered) { Exit::Ok } else { Exit::Failed })
}
