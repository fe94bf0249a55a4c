//! `draw`

mod entry;
mod verify;

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{Args, Subcommand};
use livedrop_proto::beacon::QUICKNET_URL;
use livedrop_proto::rest::draws::{BeaconName, DrawStatus, DropDraw, HandIn};
use livedrop_proto::rest::entries::{DropEntry, WaitingRoom};
use livedrop_proto::rest::operations as op;
use serde::{Deserialize, Serialize};

use super::catalog;
use super::context::Context;
use super::error::{CommandError, ErrorContext, Exit};
use super::output::print_note;
use crate::response::root_cause;
pub use entry::room_fields;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Enter a draw or a waiting room, or change your entry; safe to repeat
    Enter(entry::EnterArgs),
    /// Withdraw your entry, before entries close
    Leave { drop: String },
    /// Show a draw or a waiting room, and your place in it
    Show {
        drop: String,
        /// Also write the entries and the beacon to this file, for `draw verify`; possible once entries have closed
        #[arg(long, value_name = "FILE")]
        file: Option<PathBuf>,
    },
    /// Verify a draw, a waiting room or a stock ledger from its file, offline; exit code 1 if a check fails
    Verify(verify::VerifyArgs),
    /// Submit the beacon's random value for a draw, if the nodes cannot fetch it; anybody may do this
    Beacon(BeaconArgs),
}

#[derive(Debug, Args)]
pub struct BeaconArgs {
    drop: String,
    /// The beacon's signature for the draw's round [default: fetched from quicknet]
    signature: Option<String>,
    /// Another URL of the beacon, which serves its rounds at /public/ROUND
    #[arg(long, value_name = "URL", conflicts_with = "signature")]
    from: Option<String>,
}

/// A draw, and the entry of the account that is signed in.
#[derive(Serialize)]
struct DrawWithEntry<'a> {
    draw: &'a DropDraw,
    entry: Option<&'a DropEntry>,
}

/// The same for a waiting room.
#[derive(Serialize)]
struct RoomWithEntry<'a> {
    waiting_room: &'a WaitingRoom,
    entry: Option<&'a DropEntry>,
}

impl Command {
    pub fn contacts_nodes(&self) -> bool {
        !matches!(self, Command::Verify(_))
    }
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::Enter(args) => entry::enter(context, args).await?,
        Command::Leave { drop } => {
            let what = format!("you cannot withdraw your entry for {drop}");
            context.signed_in(&what, async |client| client.call(op::LeaveDraw::new(&drop)).await).await?;
        }
        Command::Show { drop, file } => show(context, &drop, file.as_deref()).await?,
        Command::Verify(args) => return verify::run(context, &args),
        Command::Beacon(args) => {
            let what = format!("the beacon cannot be submitted for {}", args.drop);
            let signature = match args.signature {
                Some(signature) => signature,
                None => read_beacon(context, &args.drop, args.from, &what).await?,
            };
            context.client.call(op::HandInBeacon::new(&args.drop, HandIn { signature })).await.context(what)?;
        }
    }
    Ok(Exit::Ok)
}

async fn show(context: &Context, drop: &str, file: Option<&Path>) -> Result<(), CommandError> {
    let what = format!("the draw of {drop} cannot be shown");
    let found = context.client.call(op::ReadDrop::new(drop)).await.context(&what)?;
    if let Some(room) = &found.waiting_room {
        return show_room(context, drop, room, file).await;
    }
    let draw = found.draw.ok_or_else(|| no_draw(&what))?;
    let entry = entry::find(context, drop, &what).await?;
    if let Some(file) = file {
        save(context, file, &context.client.call(op::ReadDraw::new(drop)).large().await.context(what)?)?;
    }
    let mut fields = vec![
        ("status", status_words(&draw)),
        ("entries close", draw.draw_at.to_string()),
        ("decided by", format!("round {} of {}", draw.round, beacon_words(draw.beacon))),
        ("at", draw.round_at.to_string()),
        ("entrants", draw.entrants.to_string()),
        ("left out", draw.left_out.to_string()),
    ];
    if let Some(root) = &draw.root {
        fields.push(("with confirmed address", draw.verified.to_string()));
        fields.push(("had bought before", draw.returning.to_string()));
        fields.push(("root", root.clone()));
    }
    fields.extend(entry.iter().flat_map(entry::fields));
    Ok(context.output.record(&DrawWithEntry { draw: &draw, entry: entry.as_ref() }, fields)?)
}

async fn show_room(context: &Context, drop: &str, room: &WaitingRoom, file: Option<&Path>) -> Result<(), CommandError> {
    let what = format!("the waiting room of {drop} cannot be shown");
    let entry = entry::find(context, drop, &what).await?;
    if let Some(file) = file {
        save(context, file, &context.client.call(op::ReadWaitingRoom::new(drop)).large().await.context(what)?)?;
    }
    let mut fields = room_fields(room);
    fields.extend(entry.iter().flat_map(entry::fields));
    Ok(context.output.record(&RoomWithEntry { waiting_room: room, entry: entry.as_ref() }, fields)?)
}

/// How far a draw has come.
pub fn status_words(draw: &DropDraw) -> String {
    match (draw.status, draw.failed_because.as_deref()) {
        (DrawStatus::Open, _) => "open".to_owned(),
        (DrawStatus::Closed, _) => "closed".to_owned(),
        (DrawStatus::Drawn, _) => "drawn".to_owned(),
        (DrawStatus::Failed, Some("late")) => "failed: the list was not fixed in time".to_owned(),
        (DrawStatus::Failed, Some("no_beacon")) => "failed: the beacon did not come".to_owned(),
        (DrawStatus::Failed, _) => "failed: the drop was over before".to_owned(),
    }
}

fn beacon_words(beacon: BeaconName) -> &'static str {
    match beacon {
        BeaconName::Quicknet => "quicknet",
        BeaconName::Demo => "a demo, whose numbers can be known beforehand",
        BeaconName::Other => "another beacon",
    }
}

async fn find(context: &Context, drop: &str, what: &str) -> Result<DropDraw, CommandError> {
    let drop = context.client.call(op::ReadDrop::new(drop)).await.context(what)?;
    drop.draw.ok_or_else(|| no_draw(what))
}

fn no_draw(what: &str) -> CommandError {
    CommandError::new(Exit::NotFound, what, "it has no draw", "see how it sells with `livedropctl drop show`")
}

/// The signature of the round that a draw waits for.
async fn read_beacon(context: &Context, drop: &str, from: Option<String>, what: &str) -> Result<String, CommandError> {
    let draw = find(context, drop, what).await?;
    let from = match (from, draw.beacon) {
        (Some(from), _) => from,
        (None, BeaconName::Quicknet) => QUICKNET_URL.to_owned(),
        (None, other) => {
            let why = format!("its random values come from {}", beacon_words(other));
            let advice = format!("give the signature of round {}, or the beacon's URL with --from", draw.round);
            return Err(CommandError::new(Exit::Usage, what, why, advice));
        }
    };
    let url = format!("{}/public/{}", from.trim_end_matches('/'), draw.round);
    fetch_signature(&url, context.timeout).await.map_err(|error| {
        let why = format!("{url}: {}", root_cause(&error.without_url()));
        CommandError::new(Exit::Failed, what, why, format!("the round comes at {}", draw.round_at))
    })
}

async fn fetch_signature(url: &str, timeout: Duration) -> reqwest::Result<String> {
    #[derive(Deserialize)]
    struct Round {
        signature: String,
    }

    let client = reqwest::Client::builder().timeout(timeout).build()?;
    let answer = client.get(url).send().await?.error_for_status()?;
    Ok(answer.json::<Round>().await?.signature)
}

/// Writes a file that anybody can check.
pub fn save(context: &Context, file: &Path, content: &impl Serialize) -> Result<(), CommandError> {
    let text = serde_json::to_vec_pretty(content).expect("the output can be serialized");
    catalog::write(context, file, &text)?;
    print_note(&format!("check it with `livedropctl draw verify {}`", file.display()));
    Ok(())
}
