//! `draw enter`, and how entries and waiting rooms are shown.

use clap::Args;
use livedrop_proto::rest::entries::{DropEntry, WaitingRoom};
use livedrop_proto::rest::operations as op;

use crate::ctl::context::Context;
use crate::ctl::error::CommandError;
use crate::ctl::output::print_note;
use crate::ctl::picks::{self, PickArgs};

#[derive(Debug, Args)]
pub struct EnterArgs {
    drop: String,
    #[command(flatten)]
    wanted: PickArgs,
}

pub async fn enter(context: &Context, args: EnterArgs) -> Result<(), CommandError> {
    let EnterArgs { drop, wanted } = args;
    let request = wanted.into_request();
    let what = format!("you cannot enter {drop}");
    let entry =
        context.signed_in(&what, async |client| client.call(op::EnterDrop::new(&drop, request.clone())).await).await?;
    context.output.record(&entry, fields(&entry))?;
    print_note("keep the statement: it proves your entry");
    Ok(())
}

/// The entry of the account that is signed in, if there is one.
pub async fn find(context: &Context, drop: &str, what: &str) -> Result<Option<DropEntry>, CommandError> {
    if context.has_no_token_flag() && context.stored_session()?.is_none() {
        return Ok(None);
    }
    context.signed_in(what, async |client| client.call(op::ReadEntry::new(drop)).optional().await).await
}

pub fn fields(entry: &DropEntry) -> Vec<(&'static str, String)> {
    let DropEntry { choices, price_has_risen, .. } = entry;
    let mut fields = vec![("you are", entry.alias.clone()), ("sku", entry.sku.clone())];
    if entry.up_to <= 1 {
        fields.extend(choices.iter().skip(1).map(|sku| ("otherwise", sku.clone())));
    }
    fields.push(("units", entry.quantity.to_string()));
    fields.extend(picks::fields(&entry.picks, entry.up_to, &entry.picks_version));
    fields.push(("standing", entry.standing.clone()));
    fields.extend(price_has_risen.then(|| ("price", "has risen since you entered".to_owned())));
    fields.extend(entry.place.map(|place| ("place", place.to_string())));
    fields.extend(entry.statement.clone().map(|statement| ("statement", statement)));
    fields
}

pub fn room_fields(room: &WaitingRoom) -> Vec<(&'static str, String)> {
    let times = match &room.closed_at {
        Some(closed_at) => format!("closed at {closed_at}"),
        None => format!("from {}", room.opens_at),
    };
    vec![("waiting room", times), ("entrants", room.entrants.to_string()), ("key hash", room.key_hash.clone())]
}
