//! `events`: follows or lists events.

use clap::Args;
use livedrop_proto::rest::events::ListEvents;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde_json::Value;

use super::context::Context;
use super::error::{CommandError, ErrorContext, Exit};
use crate::{Error, Events};

/// Events per page.
const PAGE_SIZE: u32 = 1_000;

#[derive(Debug, Args)]
pub struct EventsArgs {
    /// Follow one drop, with samples of its stock [default: the events of your account]
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
    /// Start after the event with this id [default: new events only]
    #[arg(long, value_name = "ID")]
    after: Option<String>,
    /// Exit after this many events
    #[arg(long, value_name = "EVENTS")]
    count: Option<u64>,
    /// List all retained events of all accounts, then exit (operators)
    #[arg(long, conflicts_with_all = ["drop", "count"])]
    all: bool,
}

/// Prints one event per line until it is interrupted.
pub async fn run(context: &Context, args: EventsArgs) -> Result<Exit, CommandError> {
    if args.all {
        return list(context, args.after).await;
    }
    let what = "the events cannot be followed";
    let mut events = connect(context, &args, args.after.clone()).await?;
    let mut left = args.count.unwrap_or(u64::MAX);
    while left > 0 {
        match events.next().await {
            Ok(event) => {
                show(context, event.id.as_deref().unwrap_or("-"), &event.kind, &event.data)?;
                left -= 1;
            }
            // A stream ends when its token expires, and is resumed with a new one.
            Err(error) if error.code() == Some(code::UNAUTHENTICATED) && args.drop.is_none() => {
                events = connect(context, &args, events.after().map(str::to_owned)).await?;
            }
            Err(error) => return Err(error).context(what),
        }
    }
    Ok(Exit::Ok)
}

async fn connect(context: &Context, args: &EventsArgs, after: Option<String>) -> Result<Events, CommandError> {
    let what = "the events cannot be followed";
    let connected = async |mut events: Events| -> Result<Events, Error> {
        events.connect().await?;
        Ok(events)
    };
    match &args.drop {
        Some(drop) => connected(context.client.drop_events(drop, after)).await.context(what),
        None => context.signed_in(what, async |client| connected(client.events(after.clone())).await).await,
    }
}

/// Lists all pages, including events that occur meanwhile.
async fn list(context: &Context, mut after: Option<String>) -> Result<Exit, CommandError> {
    loop {
        let query = ListEvents { after: after.take(), limit: Some(PAGE_SIZE) };
        let page = context
            .signed_in("the feed cannot be listed", async |client| {
                client.call(op::ListEvents::new().with_query(query.clone())).await
            })
            .await?;
        for event in &page.items {
            let text = |name: &str| event[name].as_str().unwrap_or("-");
            show(context, text("id"), text("type"), event)?;
        }
        if !page.has_more {
            return Ok(Exit::Ok);
        }
        after = Some(page.next_after);
    }
}

/// One event per line: as JSON for programs, prefixed with id and type for people.
fn show(context: &Context, id: &str, kind: &str, data: &Value) -> Result<(), CommandError> {
    let line = match context.output.is_table() {
        true => format!("{id:<14}  {kind:<16}  {data}"),
        false if id == "-" => serde_json::json!({ "type": kind, "data": data }).to_string(),
        false => data.to_string(),
    };
    Ok(context.output.text(&line)?)
}
