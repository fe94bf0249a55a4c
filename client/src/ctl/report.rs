//! `report`

use clap::{Args, Subcommand};
use livedrop_proto::rest::abuse_reports::{AbuseReport, ListAbuseReports, ReportAction, ReportDecision};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::paging::{PageFlags, print_next_cursor};
use super::takedown::Ground;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// List open reports, newest first
    List {
        /// Include decided reports
        #[arg(long)]
        all: bool,
        #[command(flatten)]
        page: PageFlags,
    },
    /// Show a report
    Show { id: String },
    /// Take the reported drop, product or creator down, and notify reporter and creator
    TakeDown {
        id: String,
        /// Why it is taken down
        #[arg(long)]
        ground: Ground,
        /// The drop, product or creator to take down [default: the one in the report's URL]
        #[arg(long, value_name = "ID")]
        subject: Option<String>,
        #[command(flatten)]
        decision: DecisionArgs,
    },
    /// Dismiss reports, and notify their reporters
    Dismiss {
        #[arg(required = true, value_name = "ID")]
        ids: Vec<String>,
        #[command(flatten)]
        decision: DecisionArgs,
    },
}

#[derive(Debug, Args)]
pub struct DecisionArgs {
    /// The facts and the rule that decide the case; the reporter reads it, and after a takedown the creator does too
    #[arg(long, value_name = "TEXT")]
    reason: String,
    /// Send no email to the reporter, as for spam
    #[arg(long)]
    no_mail: bool,
}

impl DecisionArgs {
    fn decision(self, action: ReportAction) -> ReportDecision {
        ReportDecision::builder().action(action).reason(self.reason).notify_reporter(!self.no_mail).build()
    }
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::List { all, page } => {
            let query =
                ListAbuseReports::builder().include_decided(all).limit(page.limit).maybe_cursor(page.cursor).build();
            let what = "the reports cannot be listed";
            let list = context
                .signed_in(what, async |client| {
                    client.call(op::ListAbuseReports::new().with_query(query.clone())).await
                })
                .await?;
            context.output.list(&list, &COLUMNS, list.items.iter().map(row).collect())?;
            print_next_cursor(list.next_cursor.as_deref());
        }
        Command::Show { id } => {
            let what = format!("the report {id} cannot be read");
            show(
                context,
                &context.signed_in(&what, async |client| client.call(op::ReadAbuseReport::new(&id)).await).await?,
            )?;
        }
        Command::TakeDown { id, ground, subject, decision } => {
            let mut decision = decision.decision(ReportAction::TakeDown);
            decision.subject_id = subject;
            decision.ground = Some(ground.into());
            show(context, &decide(context, &id, &decision).await?)?;
        }
        Command::Dismiss { ids, decision } => {
            let decision = decision.decision(ReportAction::Dismiss);
            let mut dismissed = Vec::with_capacity(ids.len());
            for id in &ids {
                dismissed.push(decide(context, id, &decision).await?);
            }
            context.output.list(&dismissed, &COLUMNS, dismissed.iter().map(row).collect())?;
        }
    }
    Ok(Exit::Ok)
}

async fn decide(context: &Context, id: &str, decision: &ReportDecision) -> Result<AbuseReport, CommandError> {
    let what = format!("the report {id} cannot be decided");
    context.signed_in(&what, async |client| client.call(op::DecideAbuseReport::new(id, decision.clone())).await).await
}

const COLUMNS: [&str; 5] = ["REPORT", "RECEIVED AT", "STATUS", "CATEGORY", "SUBJECT"];

fn row(report: &AbuseReport) -> Vec<String> {
    let category = report.details.as_ref().map(|details| details.category.name());
    let subject = report.details.as_ref().and_then(|details| details.subject_id.as_deref());
    let received_at = report.received_at.to_string();
    let cells = [&report.id, &received_at, report.status.name(), category.unwrap_or("-"), subject.unwrap_or("-")];
    cells.map(str::to_owned).into()
}

fn show(context: &Context, report: &AbuseReport) -> Result<(), CommandError> {
    let mut fields = vec![
        ("id", report.id.clone()),
        ("status", report.status.name().to_owned()),
        ("received at", report.received_at.to_string()),
    ];
    fields.extend(report.decided_at.map(|at| ("decided at", at.to_string())));
    fields.push(("kept until", report.kept_until.clone()));
    match &report.details {
        Some(details) => {
            fields.extend([("category", details.category.name().to_owned()), ("url", details.url.clone())]);
            let optional = [("subject", &details.subject_id), ("name", &details.name), ("email", &details.email)];
            fields.extend(optional.into_iter().filter_map(|(label, value)| Some((label, value.clone()?))));
            fields.extend(lines("explanation", &details.explanation));
            fields.extend(lines("reason", details.reason.as_deref().unwrap_or_default()));
        }
        None => fields.push(("details", "cannot be decrypted: the key is lost".to_owned())),
    }
    Ok(context.output.record(report, fields)?)
}

/// A field for each line of a text, the first one with the label.
fn lines<'a>(label: &'a str, text: &'a str) -> impl Iterator<Item = (&'a str, String)> {
    text.lines().enumerate().map(move |(index, line)| (if index == 0 { label } else { "" }, line.to_owned()))
}
