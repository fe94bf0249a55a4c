//! `mail`

use std::time::Duration;

use clap::{Args, Subcommand, ValueEnum};
use livedrop_proto::rest::bounces::{BOUNCES_MAX, BouncesReported, ReportBounces};
use livedrop_proto::rest::messaging::{AdminMail, ListMail, MailCause, MailState, TestMail};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::paging::{PageFlags, print_next_cursor};

/// How long a node may wait for the relay before it says what became of a test.
const TEST_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Debug, Subcommand)]
pub enum Command {
    /// List emails, newest first (operators)
    List(ListMailArgs),
    /// Count the emails that have not arrived, by cause (operators)
    Undelivered {
        /// Send all emails of this cause again, and lift the blocks of their addresses
        #[arg(long, value_name = "CAUSE")]
        resend: Option<String>,
    },
    /// Resend an email that has not arrived, and lift the block of its address (operators)
    Resend { id: String },
    /// Send a test email and show the relay's response; exit code 1 if it was rejected (operators)
    Test {
        #[arg(value_name = "ADDRESS")]
        to: String,
    },
    /// Report email addresses that bounced permanently, or whose owners marked an email as spam (operators)
    Bounced {
        #[arg(value_name = "ADDRESS", required = true)]
        addresses: Vec<String>,
        /// Report them as spam complaints: they still get receipts, but no announcements
        #[arg(long)]
        complaint: bool,
    },
    /// Let a creator invite people and write to followers again after too many bounces or complaints (operators)
    ResumeInvitations {
        #[arg(value_name = "CREATOR_ID")]
        creator: String,
    },
}

#[derive(Debug, Args)]
pub struct ListMailArgs {
    /// Only emails in this state
    #[arg(long)]
    state: Option<State>,
    #[command(flatten)]
    page: PageFlags,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum State {
    Pending,
    Sending,
    Sent,
    Failed,
    Dropped,
}

impl From<State> for MailState {
    fn from(state: State) -> Self {
        match state {
            State::Pending => MailState::Pending,
            State::Sending => MailState::Sending,
            State::Sent => MailState::Sent,
            State::Failed => MailState::Failed,
            State::Dropped => MailState::Dropped,
        }
    }
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::List(args) => list(context, args).await,
        Command::Undelivered { resend: None } => list_causes(context).await,
        Command::Undelivered { resend: Some(cause) } => {
            let what = "the emails cannot be resent";
            let resent = context
                .signed_in(what, async |client| client.call(op::ResendUndeliveredMail::new(&cause)).await)
                .await?;
            context.output.record(&resent, vec![("resent", resent.count.to_string())])?;
            Ok(Exit::Ok)
        }
        Command::Resend { id } => {
            let what = format!("the email {id} cannot be resent");
            let mail = context.signed_in(&what, async |client| client.call(op::ResendMail::new(&id)).await).await?;
            show(context, &mail)
        }
        Command::Test { to } => {
            let what = format!("no email can be sent to {to}");
            let tested = context
                .signed_in(&what, async |client| {
                    client.call(op::TestMail::new(TestMail { to: to.clone() })).timeout(TEST_TIMEOUT).await
                })
                .await?;
            let accepted = if tested.accepted { "yes" } else { "no" };
            let fields = vec![("accepted", accepted.to_owned()), ("answer", tested.answer.clone())];
            context.output.record(&tested, fields)?;
            Ok(if tested.accepted { Exit::Ok } else { Exit::Failed })
        }
        Command::Bounced { addresses, complaint } => report_bounces(context, &addresses, complaint).await,
        Command::ResumeInvitations { creator } => {
            let what = format!("the invitations of {creator} cannot be resumed");
            context.signed_in(&what, async |client| client.call(op::ResumeInvitations::new(&creator)).await).await?;
            let resumed = serde_json::json!({ "creator_id": creator, "stopped": false });
            context.output.record(&resumed, vec![("creator", creator), ("invitations", "resumed".to_owned())])?;
            Ok(Exit::Ok)
        }
    }
}

async fn report_bounces(context: &Context, addresses: &[String], are_complaints: bool) -> Result<Exit, CommandError> {
    let mut total = BouncesReported::builder().addresses(0).accounts(0).build();
    for addresses in addresses.chunks(BOUNCES_MAX) {
        let report = if are_complaints {
            ReportBounces::builder().complained(addresses.to_vec()).build()
        } else {
            ReportBounces::builder().bounced(addresses.to_vec()).build()
        };
        let what = format!(
            "the addresses from number {} on cannot be reported",
            total.addresses + total.skipped.len() as u64 + 1
        );
        let reported =
            context.signed_in(&what, async |client| client.call(op::ReportBounces::new(report.clone())).await).await?;
        total.addresses += reported.addresses;
        total.accounts += reported.accounts;
        total.skipped.extend(reported.skipped);
    }
    let mut fields = vec![("addresses", total.addresses.to_string()), ("accounts", total.accounts.to_string())];
    if !total.skipped.is_empty() {
        fields.push(("skipped", total.skipped.join(", ")));
    }
    context.output.record(&total, fields)?;
    Ok(Exit::Ok)
}

async fn list(context: &Context, ListMailArgs { state, page }: ListMailArgs) -> Result<Exit, CommandError> {
    let state: Option<MailState> = state.map(Into::into);
    let read = async |PageFlags { limit, cursor }| {
        let query = ListMail { state, limit: Some(limit), cursor };
        context
            .signed_in("the emails cannot be listed", async |client| {
                client.call(op::ListMail::new().with_query(query.clone())).await
            })
            .await
    };
    let list = page.fill(read).await?;
    let row = |mail: &AdminMail| {
        let about = mail.order_id.as_ref().unwrap_or(&mail.account_id).clone();
        let answer = mail.answer.clone().unwrap_or_else(|| "-".to_owned());
        vec![mail.id.clone(), mail.created_at.to_string(), mail.kind.clone(), state_word(mail), about, answer]
    };
    let rows = list.items.iter().map(row).collect();
    context.output.list(&list, &["MAIL", "CREATED AT", "TYPE", "STATE", "ABOUT", "ANSWER"], rows)?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

async fn list_causes(context: &Context) -> Result<Exit, CommandError> {
    let what = "the emails cannot be counted";
    let undelivered = context.signed_in(what, async |client| client.call(op::ReadUndeliveredMail::new()).await).await?;

    let more = if undelivered.complete { "" } else { "+" };
    let row = |cause: &MailCause| {
        let answer = cause.emails.first().and_then(|mail| mail.answer.clone()).unwrap_or_else(|| "-".to_owned());
        vec![cause.id.clone(), format!("{}{more}", cause.count), cause.failed.to_string(), cause.title.clone(), answer]
    };
    let rows = undelivered.causes.iter().map(row).collect();
    context.output.list(&undelivered, &["CAUSE", "EMAILS", "FAILED", "MEANING", "ANSWER"], rows)?;
    Ok(Exit::Ok)
}

fn show(context: &Context, mail: &AdminMail) -> Result<Exit, CommandError> {
    let mut fields = vec![
        ("id", mail.id.clone()),
        ("type", mail.kind.clone()),
        ("state", state_word(mail)),
        ("account", mail.account_id.clone()),
        ("tries", mail.tries.to_string()),
        ("created at", mail.created_at.to_string()),
    ];
    fields.extend(mail.to.iter().map(|to| ("to", to.clone())));
    fields.extend(mail.order_id.iter().map(|order| ("order", order.clone())));
    fields.extend(mail.next_try_at.map(|at| ("next try at", at.to_string())));
    fields.extend(mail.answer.iter().map(|answer| ("answer", answer.clone())));
    context.output.record(mail, fields)?;
    Ok(Exit::Ok)
}

fn state_word(mail: &AdminMail) -> String {
    format!("{:?}", mail.state).to_lowercase()
}
