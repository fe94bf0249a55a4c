//! `message`

use std::path::PathBuf;

use clap::{ArgGroup, Args, Subcommand};
use livedrop_proto::rest::creator_messages::{CreatorMessage, DeliveryCounts, MessageAudience, NewMessage};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};
use super::text_file;
use crate::IdempotencyKey;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Send a message by email, inbox and push, after a delay in which it can be stopped
    Send(Box<SendArgs>),
    /// Count the people whom a message would reach
    Reach(AudienceFlags),
    /// List your messages, newest first
    List(PageFlags),
    /// Show a message, and how far it has come
    Show { id: String },
    /// Stop a message and take it out of all inboxes; emails that were sent cannot be recalled
    Stop { id: String },
}

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("audience").required(true).multiple(true).args(["followers", "drop", "pickup_at", "product"])))]
pub struct AudienceFlags {
    /// Your followers
    #[arg(long, conflicts_with_all = ["drop", "pickup_at", "sku", "product"])]
    followers: bool,
    /// The buyers of this drop, with its early access
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
    /// Only the buyers of this item, also those who were refunded
    #[arg(long)]
    sku: Option<String>,
    /// The buyers of this product, also those who were refunded
    #[arg(long, value_name = "ID")]
    product: Option<String>,
    /// The buyers whose pickup slot starts at this time, as `sales pickups` prints it
    #[arg(long, value_name = "TIME")]
    pickup_at: Option<String>,
    /// Only those who pick up in this place
    #[arg(long, requires = "pickup_at")]
    place: Option<String>,
}

impl AudienceFlags {
    fn into_audience(self) -> MessageAudience {
        if self.followers {
            return MessageAudience::default();
        }
        MessageAudience::builder()
            .maybe_drop_id(self.drop)
            .maybe_sku(self.sku)
            .maybe_product_id(self.product)
            .maybe_pickup_at(self.pickup_at)
            .maybe_place(self.place)
            .build()
    }
}

#[derive(Debug, Args)]
pub struct SendArgs {
    #[command(flatten)]
    to: AudienceFlags,
    /// At most 100 characters
    #[arg(long)]
    subject: String,
    /// Plain text of at most 5,000 characters
    #[arg(long, required_unless_present = "text_file", conflicts_with = "text_file")]
    text: Option<String>,
    /// Read the text from this file
    #[arg(long, value_name = "FILE")]
    text_file: Option<PathBuf>,
    /// Email it only to yourself, at once
    #[arg(long)]
    test: bool,
    /// How long it can be stopped before anybody gets it [default: 120]
    #[arg(long, value_name = "SECONDS", conflicts_with = "test")]
    delay: Option<u32>,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::Send(args) => send(context, *args).await?,
        Command::Reach(to) => reach(context, &to.into_audience()).await?,
        Command::List(page) => list(context, page).await?,
        Command::Show { id } => {
            let what = format!("{id} cannot be shown");
            show(
                context,
                &context.signed_in(&what, async |client| client.call(op::ReadMessage::new(&id)).await).await?,
            )?;
        }
        Command::Stop { id } => {
            let what = format!("{id} cannot be stopped");
            let message = context.signed_in(&what, async |client| client.call(op::StopMessage::new(&id)).await).await?;
            show(context, &message)?;
            if message.recipients.is_some() {
                print_note("it had started: emails and pushes that were sent cannot be recalled");
            }
        }
    }
    Ok(Exit::Ok)
}

async fn send(context: &Context, args: SendArgs) -> Result<(), CommandError> {
    let SendArgs { to, subject, text, text_file, test, delay } = args;
    let text = match text_file {
        Some(path) => text_file::read(&path).map_err(|why| {
            CommandError::new(Exit::Usage, format!("{} cannot be read", path.display()), why, "check --text-file")
        })?,
        None => text.unwrap_or_default(),
    };
    let new = NewMessage::builder().to(to.into_audience()).subject(subject).text(text).test(test);
    let new = new.maybe_delay_seconds(delay).build();
    let key = IdempotencyKey::random();
    let what = "the message cannot be sent";
    let message =
        context.signed_in(what, async |client| client.call(op::SendMessage::new(new.clone())).key(&key).await).await?;
    show(context, &message)?;
    if !test && message.status == "waiting" {
        print_note(&format!(
            "it goes out at {}; to stop it: livedropctl message stop {}",
            message.starts_at, message.id
        ));
    }
    Ok(())
}

async fn reach(context: &Context, to: &MessageAudience) -> Result<(), CommandError> {
    let what = "the recipients cannot be counted";
    let reach = context
        .signed_in(what, async |client| client.call(op::ReadMessageReach::new().with_query(to.clone())).await)
        .await?;
    let more = if reach.has_more { " or more" } else { "" };
    let mut fields =
        vec![("recipients", format!("{}{more}", reach.recipients)), ("messages left", reach.messages_left.to_string())];
    fields.extend(reach.next_at.map(|at| ("next at", at.to_string())));
    fields.extend(reach.reply_to.clone().map(|address| ("replies to", address)));
    Ok(context.output.record(&reach, fields)?)
}

async fn list(context: &Context, page: PageFlags) -> Result<(), CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let list = context
        .signed_in("the messages cannot be listed", async |client| {
            client.call(op::ListMessages::new().with_query(page.clone())).await
        })
        .await?;
    let row = |message: &CreatorMessage| {
        vec![
            message.id.clone(),
            message.created_at.to_string(),
            message.status.clone(),
            message.emails.sent.to_string(),
            describe_audience(&message.to),
            message.subject.clone(),
        ]
    };
    let header = ["ID", "AT", "STATUS", "EMAILS", "TO", "SUBJECT"];
    context.output.list(&list, &header, list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

fn show(context: &Context, message: &CreatorMessage) -> Result<(), CommandError> {
    let counts = |counts: DeliveryCounts| {
        let pending = counts.pending.map(|count| format!(", {count} pending")).unwrap_or_default();
        format!("{} sent, {} failed, {} unknown{pending}", counts.sent, counts.failed, counts.unknown)
    };
    let mut fields = vec![
        ("id", message.id.clone()),
        ("to", if message.test { "you, as a test".to_owned() } else { describe_audience(&message.to) }),
        ("status", message.status.clone()),
        ("starts at", message.starts_at.to_string()),
    ];
    if let Some(recipients) = message.recipients {
        fields.push(("recipients", recipients.to_string()));
        fields.extend(message.left_out.map(|count| ("left out", count.to_string())));
        fields.push(("emails", counts(message.emails)));
        fields.push(("pushes", counts(message.pushes)));
    }
    fields.push(("subject", message.subject.clone()));
    fields.push(("text", message.text.clone()));
    Ok(context.output.record(message, fields)?)
}

fn describe_audience(to: &MessageAudience) -> String {
    let parts: Vec<&str> = [&to.drop_id, &to.product_id, &to.sku, &to.pickup_at, &to.place]
        .into_iter()
        .flatten()
        .map(String::as_str)
        .collect();
    if parts.is_empty() { "followers".to_owned() } else { parts.join(" ") }
}
