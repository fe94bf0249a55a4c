//! `seller`

use clap::Subcommand;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::{Application, ApplicationDecision, ApplicationStatus, NewApplication};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::paging::{PageFlags, print_next_cursor};

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Apply to sell with your account, or change your application
    Apply {
        /// The name to sell under [default: the name of your account]
        #[arg(long)]
        name: Option<String>,
        /// What you want to sell
        #[arg(long)]
        message: Option<String>,
    },
    /// Show your application; operators can name another account
    Status {
        /// The account [default: your own]
        id: Option<String>,
    },
    /// List the applications that wait for a decision, oldest first (operators)
    Pending(PageFlags),
    /// Approve an application (operators)
    Approve {
        /// The account
        id: String,
        /// A message to the applicant
        #[arg(long)]
        reason: Option<String>,
    },
    /// Decline an application (operators)
    Decline {
        /// The account
        id: String,
        /// The reason, which the applicant sees
        #[arg(long)]
        reason: String,
    },
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let application = match command {
        Command::Apply { name, message } => {
            let new = NewApplication::builder().maybe_display_name(name).maybe_message(message).build();
            context
                .signed_in("the application cannot be sent", async |client| {
                    client.call(op::ApplyToSell::new(new.clone())).await
                })
                .await?
        }
        Command::Status { id } => {
            let read = async |client: crate::Client| match &id {
                Some(id) => client.call(op::ReadApplication::new(id)).await,
                None => client.call(op::ReadOwnApplication::new()).await,
            };
            context.signed_in("the application cannot be shown", read).await?
        }
        Command::Pending(page) => return list(context, page).await,
        Command::Approve { id, reason } => decide(context, &id, ApplicationDecision::new(true, reason)).await?,
        Command::Decline { id, reason } => decide(context, &id, ApplicationDecision::new(false, Some(reason))).await?,
    };
    let status = match application.status {
        ApplicationStatus::Pending => "pending",
        ApplicationStatus::Approved => "approved",
        ApplicationStatus::Declined => "declined",
        ApplicationStatus::NotApplied => "not applied",
        _ => "unknown",
    };
    let mut fields = vec![
        ("account", application.account_id.clone()),
        ("name", application.display_name.clone()),
        ("email", application.email.clone()),
        ("status", status.to_owned()),
    ];
    let optional = [
        ("applied at", application.applied_at.map(|at| at.to_string())),
        ("message", application.message.clone()),
        ("decided at", application.decided_at.map(|at| at.to_string())),
        ("reason", application.reason.clone()),
    ];
    fields.extend(optional.into_iter().filter_map(|(name, value)| Some((name, value?))));
    context.output.record(&application, fields)?;
    Ok(Exit::Ok)
}

async fn decide(context: &Context, id: &str, decision: ApplicationDecision) -> Result<Application, CommandError> {
    let what = format!("the application of {id} cannot be decided");
    context.signed_in(&what, async |client| client.call(op::DecideApplication::new(id, decision.clone())).await).await
}

async fn list(context: &Context, page: PageFlags) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let what = "the applications cannot be listed";
    let list = context
        .signed_in(what, async |client| client.call(op::ListApplications::new().with_query(page.clone())).await)
        .await?;
    let row = |application: &Application| {
        let applied_at = application.applied_at.map(|at| at.to_string()).unwrap_or_default();
        vec![application.account_id.clone(), applied_at, application.display_name.clone(), application.email.clone()]
    };
    context.output.list(&list, &["ACCOUNT", "APPLIED AT", "NAME", "EMAIL"], list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}
