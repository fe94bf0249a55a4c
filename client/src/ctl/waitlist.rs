//! `waitlist`

use clap::{Args, Subcommand};
use livedrop_proto::rest::entries::{WaitlistEntry, WaitlistStatus};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::picks::{self, PickArgs};

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Join the waitlist of a sold-out drop, or change your picks; safe to repeat
    Join(JoinWaitlistArgs),
    /// Leave the waitlist; an offer stays, and can be cancelled like any order
    Leave { drop: String },
    /// Show your picks and your position, or the offer you received
    Show { drop: String },
}

#[derive(Debug, Args)]
pub struct JoinWaitlistArgs {
    drop: String,
    #[command(flatten)]
    wanted: PickArgs,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::Join(JoinWaitlistArgs { drop, wanted }) => {
            let what = format!("you cannot join the waitlist of {drop}");
            let request = wanted.into_request();
            let position = context
                .signed_in(&what, async |client| client.call(op::WaitForPicks::new(&drop, request.clone())).await)
                .await?;
            show(context, &position)?;
        }
        Command::Leave { drop } => {
            let what = format!("you cannot leave the waitlist of {drop}");
            context.signed_in(&what, async |client| client.call(op::LeaveWaitlist::new(&drop)).await).await?;
        }
        Command::Show { drop } => {
            let what = format!("your position on the waitlist of {drop} cannot be shown");
            let position = context
                .signed_in(&what, async |client| client.call(op::ReadWaitlistEntry::new(&drop)).optional().await)
                .await?;
            let nothing = || {
                let why = "you are not on the waitlist and have no open offer".to_owned();
                CommandError::new(Exit::NotFound, &what, why, "join with `livedropctl waitlist join`")
            };
            show(context, &position.ok_or_else(nothing)?)?;
        }
    }
    Ok(Exit::Ok)
}

fn show(context: &Context, entry: &WaitlistEntry) -> Result<(), CommandError> {
    let mut fields = vec![
        ("drop", entry.drop_id.clone()),
        ("sku", entry.sku.clone()),
        ("units", entry.quantity.to_string()),
        ("status", status_word(entry.status).to_owned()),
    ];
    if entry.status == WaitlistStatus::Waiting {
        let exact = entry.position.map(|position| position.to_string());
        let position = exact.or_else(|| entry.position_at_least.map(|position| format!("{position} or more")));
        fields.extend(position.map(|position| ("position", position)));
    }
    if entry.passed_over {
        fields.push(("passed over", "while your network or email domain holds its share unpaid".to_owned()));
    }
    fields.extend(entry.order_id.clone().map(|id| ("order", id)));
    fields.extend(entry.offer_expires_at.map(|at| ("pay before", at.to_string())));
    fields.extend(picks::fields(&entry.picks, entry.up_to, &entry.picks_version));
    Ok(context.output.record(entry, fields)?)
}

fn status_word(status: WaitlistStatus) -> &'static str {
    match status {
        WaitlistStatus::Waiting => "waiting",
        WaitlistStatus::Offered => "offered",
    }
}
