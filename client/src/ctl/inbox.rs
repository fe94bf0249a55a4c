//! `inbox`

use clap::{Args, Subcommand};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::notifications::{MarkRead, Notification};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};

#[derive(Debug, Args)]
#[command(args_conflicts_with_subcommands = true)]
pub struct InboxArgs {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    page: PageFlags,
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Mark notifications as read: all, or up to one of them
    Read {
        /// The id of the newest notification to mark [default: all]
        #[arg(value_name = "ID")]
        through: Option<String>,
    },
}

pub async fn run(context: &Context, args: InboxArgs) -> Result<Exit, CommandError> {
    match args.command {
        None => list(context, args.page).await?,
        Some(Command::Read { through }) => read(context, through).await?,
    }
    Ok(Exit::Ok)
}

async fn list(context: &Context, page: PageFlags) -> Result<(), CommandError> {
    let read = async |PageFlags { limit, cursor }| {
        let page = Page { limit: Some(limit), cursor, consistency: None };
        context
            .signed_in("the inbox cannot be listed", async |client| {
                client.call(op::ListInbox::new().with_query(page.clone())).await
            })
            .await
    };
    let list = page.fill(read).await?;
    let row = |one: &Notification| {
        let about = match &one.message {
            Some(message) => format!("{}: {}", message.creator, message.subject),
            None => one.order_id.as_ref().unwrap_or(&one.drop_id).clone(),
        };
        let read = if one.read { "" } else { "new" }.to_owned();
        vec![one.id.clone(), one.created_at.to_string(), one.kind.clone(), about, read]
    };
    context.output.list(&list, &["ID", "AT", "WHAT", "ABOUT", "NEW"], list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

async fn read(context: &Context, through: Option<String>) -> Result<(), CommandError> {
    let what = "the inbox cannot be marked as read";
    let through = match through {
        Some(through) => through,
        None => {
            let newest = Page { limit: Some(1), ..Page::default() };
            let list = context
                .signed_in(what, async |client| client.call(op::ListInbox::new().with_query(newest.clone())).await)
                .await?;
            let Some(newest) = list.items.into_iter().next() else {
                print_note("the inbox is empty");
                return Ok(());
            };
            newest.id
        }
    };
    context
        .signed_in(what, async |client| {
            client.call(op::MarkNotificationsRead::new(MarkRead { through: through.clone() })).await
        })
        .await?;
    print_note(&format!("read up to {through}"));
    Ok(())
}
