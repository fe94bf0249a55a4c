//! `takedown`

use clap::{Subcommand, ValueEnum};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::sellers::{self, NewTakedown, Takedown};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::product::{PageFlags, print_next_cursor};

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Hide a drop, a product or a creator and stop its sales; `drop cancel` refunds its orders (operators)
    Create {
        /// The drop, the product or the creator
        id: String,
        /// The grounds for the takedown
        #[arg(long)]
        ground: Ground,
        /// The facts, and the law or the term that they violate; the creator reads it
        #[arg(long)]
        reason: String,
    },
    /// End a takedown; the drops that it paused resume (operators)
    Restore {
        /// The drop, the product or the creator
        id: String,
    },
    /// Show a takedown (operators)
    Show {
        /// The drop, the product or the creator
        id: String,
    },
    /// List all takedowns, newest first (operators)
    List {
        /// Only those that concern you (creators)
        #[arg(long)]
        mine: bool,
        #[command(flatten)]
        page: PageFlags,
    },
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum Ground {
    Illegal,
    /// It violates the terms of the shop
    Terms,
}

impl From<Ground> for sellers::Ground {
    fn from(ground: Ground) -> Self {
        match ground {
            Ground::Illegal => sellers::Ground::Illegal,
            Ground::Terms => sellers::Ground::Terms,
        }
    }
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let takedown = match command {
        Command::Create { id, ground, reason } => {
            let (new, what) = (NewTakedown::new(ground.into(), reason), format!("{id} cannot be taken down"));
            context.signed_in(&what, async |client| client.take_down(&id, &new).await).await?
        }
        Command::Show { id } => {
            let what = format!("the takedown of {id} cannot be shown");
            context.signed_in(&what, async |client| client.takedown(&id).await).await?
        }
        Command::Restore { id } => {
            let what = format!("{id} cannot be restored");
            context.signed_in(&what, async |client| client.restore_takedown(&id).await).await?;
            print_note(&format!("{id} has no takedown of its own any more"));
            return Ok(Exit::Ok);
        }
        Command::List { mine, page } => return list(context, mine, page).await,
    };
    let names = ["id", "type", "name", "ground", "since", "reason"];
    context.output.record(&takedown, names.into_iter().zip(row(&takedown)).collect())?;
    Ok(Exit::Ok)
}

async fn list(context: &Context, mine: bool, page: PageFlags) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let read = async |client: crate::Client| {
        if mine { client.own_takedowns(&page).await } else { client.takedowns(&page).await }
    };
    let list = context.signed_in("the takedowns cannot be listed", read).await?;
    let header = ["ID", "TYPE", "NAME", "GROUND", "SINCE", "REASON"];
    context.output.list(&list, &header, list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

fn row(takedown: &Takedown) -> Vec<String> {
    let ground = match takedown.ground {
        sellers::Ground::Illegal => "illegal",
        sellers::Ground::Terms => "terms",
        _ => "unknown",
    };
    let cells =
        [&takedown.subject_id, takedown.kind.as_str(), &takedown.name, ground, &takedown.created_at, &takedown.reason];
    cells.map(str::to_owned).into()
}
