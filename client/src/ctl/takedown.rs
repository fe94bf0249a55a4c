//! `takedown`

use clap::{Subcommand, ValueEnum};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::{self, NewTakedown, Takedown};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};
use crate::{Client, Error};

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
            context.signed_in(&what, async |client| client.call(op::TakeDown::new(&id, new.clone())).await).await?
        }
        Command::Show { id } => {
            let what = format!("the takedown of {id} cannot be shown");
            context.signed_in(&what, async |client| client.call(op::ReadTakedown::new(&id)).await).await?
        }
        Command::Restore { id } => return restore(context, &id).await,
        Command::List { mine, page } => return list(context, mine, page).await,
    };
    let names = ["id", "type", "name", "ground", "since", "reason"];
    context.output.record(&takedown, names.into_iter().zip(row(&takedown)).collect())?;
    Ok(Exit::Ok)
}

/// Succeeds also if there was no takedown to end, so that a script can repeat it.
async fn restore(context: &Context, id: &str) -> Result<Exit, CommandError> {
    let what = format!("{id} cannot be restored");
    let had_takedown = context.signed_in(&what, async |client| has_takedown(&client, id).await).await?;
    context.signed_in(&what, async |client| client.call(op::RestoreTakedown::new(id)).await).await?;

    if had_takedown {
        print_note(&format!("the takedown of {id} has ended"));
    } else {
        print_note(&format!("{id} has no takedown of its own"));
    }

    // The takedown has ended even if its subject cannot be read.
    let causes = context.signed_in(&what, async |client| other_causes(&client, id).await).await.unwrap_or_default();
    for cause in &causes {
        print_note(cause);
    }
    Ok(Exit::Ok)
}

async fn has_takedown(client: &Client, id: &str) -> Result<bool, Error> {
    match client.call(op::ReadTakedown::new(id)).await {
        Ok(_) => Ok(true),
        Err(error) if error.status() == Some(404) => Ok(false),
        Err(error) => Err(error),
    }
}

/// What operators have done to the product and the creator of a subject, each with the command that undoes it.
async fn other_causes(client: &Client, id: &str) -> Result<Vec<String>, Error> {
    let mut causes = Vec::new();
    let still_down =
        |kind: &str, id: &str| format!("its {kind} is still taken down: `livedropctl takedown restore {id}`");
    let creator_id = if id.starts_with("drp_") {
        let drop = client.call(op::ReadDrop::new(id)).await?;
        if has_takedown(client, &drop.product.id).await? {
            causes.push(still_down("product", &drop.product.id));
        }
        drop.creator_id
    } else if id.starts_with("prd_") {
        client.call(op::ReadProduct::new(id)).await?.creator_id
    } else {
        id.to_owned()
    };

    if creator_id != id && has_takedown(client, &creator_id).await? {
        causes.push(still_down("creator", &creator_id));
    }
    if client.call(op::ReadAnyAccount::new(&creator_id)).await?.disabled_at.is_some() {
        causes.push(format!("the creator's account is still disabled: `livedropctl account enable {creator_id}`"));
    }
    Ok(causes)
}

async fn list(context: &Context, mine: bool, page: PageFlags) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let read = async |client: Client| {
        if mine {
            client.call(op::ListOwnTakedowns::new().with_query(page.clone())).await
        } else {
            client.call(op::ListTakedowns::new().with_query(page.clone())).await
        }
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
    let created_at = takedown.created_at.to_string();
    let cells = [&takedown.subject_id, takedown.kind.as_str(), &takedown.name, ground, &created_at, &takedown.reason];
    cells.map(str::to_owned).into()
}
