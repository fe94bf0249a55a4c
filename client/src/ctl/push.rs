//! `push`

use std::time::Duration;

use clap::Subcommand;
use livedrop_proto::rest::messaging::PushTest;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;

/// How long a node may wait for a push service before it says what became of a test.
const TEST_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Send a push notification to your own devices; exit code 1 if none received it
    Test,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let Command::Test = command;
    let what = "the push notification cannot be sent";
    let list = context
        .signed_in(what, async |client| client.call(op::TestPushSubscriptions::new()).timeout(TEST_TIMEOUT).await)
        .await?;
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
