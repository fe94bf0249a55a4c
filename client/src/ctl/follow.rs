//! `follow`

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use livedrop_proto::rest::List;
use livedrop_proto::rest::follows::{Followed, IMPORT_MAX, ImportFollowers, ImportedFollowers};
use livedrop_proto::rest::links::split_path;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::messaging::{InvitationError, InvitePeople, PeopleInvited};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::{FollowerDay, LastDays};
use livedrop_spreadsheets::{Defaults, Entry, ListKind};

use super::audience::{self, PeopleArgs};
use super::batches::{self, Progress, place_in_file};
use super::context::Context;
use super::error::{CommandError, Exit};
use super::list_file::{self, ListArgs};
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};

/// The most people in one request.
const PEOPLE_MAX: usize = 1_000;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Follow a creator
    Add {
        /// An id, or a handle such as @mira
        #[arg(value_name = "CREATOR")]
        creator: String,
        /// Let the creator see and use your email address
        #[arg(long)]
        share_email: bool,
    },
    /// Unfollow a creator
    Remove {
        /// An id, or a handle such as @mira
        #[arg(value_name = "CREATOR")]
        creator: String,
        /// Keep following, and only undo --share-email
        #[arg(long)]
        email_only: bool,
    },
    /// List the creators who may see your email address
    Shares,
    /// List the creators you follow, or the followers of a creator
    List(ListFollowsArgs),
    /// Import followers that a creator has elsewhere; safe to repeat (operators)
    Import(ImportFollowersArgs),
    /// Invite people by email to follow you, once each; without a file, show how many have responded (creators)
    Invite(InviteArgs),
    /// List your own followers, newest first (creators)
    Followers(PageFlags),
    /// List or export your own followers with the email addresses that they share (creators)
    Contacts(PeopleArgs),
    /// Show an account that follows you; fails if it does not (creators)
    Check {
        #[arg(value_name = "ACCOUNT")]
        account: String,
    },
    /// Show the number of your followers by day (creators)
    History {
        /// How many days, up to today (UTC)
        #[arg(long, default_value_t = 30, value_parser = clap::value_parser!(u32).range(1..=366))]
        days: u32,
    },
}

#[derive(Debug, Args)]
pub struct ListFollowsArgs {
    /// List the followers of this creator
    #[arg(long, value_name = "CREATOR")]
    of: Option<String>,
    #[command(flatten)]
    page: PageFlags,
}

#[derive(Debug, Args)]
pub struct ImportFollowersArgs {
    /// The creator
    #[arg(long, value_name = "ID")]
    creator: String,
    /// Accounts by id or email address: one per line, or CSV or JSON as exported by email tools, whose unsubscribed
    /// people are left out; - is standard input
    file: PathBuf,
    #[command(flatten)]
    reading: ListArgs,
}

#[derive(Debug, Args)]
pub struct InviteArgs {
    /// Email addresses: one per line, or CSV or JSON as exported by email tools and shops, whose unsubscribed people
    /// are left out; - is standard input
    file: Option<PathBuf>,
    #[command(flatten)]
    reading: ListArgs,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::Add { creator, share_email: true } => {
            let what = format!("{creator} cannot be followed");
            let id = creator_id(context, &what, &creator).await?;
            context.signed_in(&what, async |client| client.call(op::ShareEmail::new(&id)).await).await?;
            print_note(&format!("you follow {creator}, who may see your email address"));
        }
        Command::Add { creator, share_email: false } => {
            let what = format!("{creator} cannot be followed");
            let id = creator_id(context, &what, &creator).await?;
            context.signed_in(&what, async |client| client.call(op::Follow::new(&id)).await).await?;
            print_note(&format!("you follow {creator}"));
        }
        Command::Remove { creator, email_only: true } => {
            let what = format!("your email address cannot be hidden from {creator}");
            let id = creator_id(context, &what, &creator).await?;
            context.signed_in(&what, async |client| client.call(op::StopSharingEmail::new(&id)).await).await?;
            print_note(&format!("you do not share your email address with {creator}"));
        }
        Command::Remove { creator, email_only: false } => {
            let what = format!("{creator} cannot be unfollowed");
            let id = creator_id(context, &what, &creator).await?;
            context.signed_in(&what, async |client| client.call(op::Unfollow::new(&id)).await).await?;
            print_note(&format!("you do not follow {creator}"));
        }
        Command::List(args) => list(context, args).await?,
        Command::Followers(PageFlags { limit, cursor }) => {
            let page = Page { cursor, ..Page::first(limit) };
            let what = "your followers cannot be listed";
            print_list(
                context,
                &context
                    .signed_in(what, async |client| {
                        client.call(op::ListOwnFollowers::new().with_query(page.clone())).await
                    })
                    .await?,
                "FOLLOWER",
            )?;
        }
        Command::Contacts(args) => audience::followers(context, args).await?,
        Command::Check { account } => audience::check(context, &account).await?,
        Command::Shares => audience::email_shares(context).await?,
        Command::History { days } => history(context, days).await?,
        Command::Import(args) => return import(context, args).await,
        Command::Invite(InviteArgs { file: Some(file), reading }) => return invite(context, &file, &reading).await,
        Command::Invite(InviteArgs { file: None, .. }) => {
            let what = "the invitations cannot be counted";
            let counts = context.signed_in(what, async |client| client.call(op::CountInvitations::new()).await).await?;
            let fields = vec![
                ("asked", counts.asked.to_string()),
                ("accepted", counts.accepted.to_string()),
                ("declined", counts.declined.to_string()),
            ];
            context.output.record(&counts, fields)?;
        }
    }
    Ok(Exit::Ok)
}

/// The id of the creator whom the user has named by a handle or by that id.
async fn creator_id(context: &Context, what: &str, creator: &str) -> Result<String, CommandError> {
    let Some((handle, _)) = split_path(creator) else { return Ok(creator.to_owned()) };
    let found =
        context.as_user(what, async |client| client.call(op::FindCreatorLink::new(&handle)).optional().await).await?;
    let Some(link) = found else {
        return Err(CommandError::new(Exit::NotFound, what, "no creator has this handle", "check the spelling"));
    };
    Ok(link.creator_id)
}

async fn list(context: &Context, ListFollowsArgs { of, page }: ListFollowsArgs) -> Result<(), CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let (list, header) = match of {
        Some(creator) => {
            let what = format!("the followers of {creator} cannot be listed");
            (
                context
                    .public(&what, async |client| {
                        client.call(op::ListFollowers::new(&creator).with_query(page.clone())).await
                    })
                    .await?,
                "FOLLOWER",
            )
        }
        None => {
            let what = "the creators that you follow cannot be listed";
            (
                context
                    .signed_in(what, async |client| {
                        client.call(op::ListFollowing::new().with_query(page.clone())).await
                    })
                    .await?,
                "CREATOR",
            )
        }
    };
    print_list(context, &list, header)
}

async fn history(context: &Context, days: u32) -> Result<(), CommandError> {
    let what = "the history of your followers cannot be read";
    let history = context
        .signed_in(what, async |client| {
            client.call(op::ReadFollowerHistory::new().with_query(LastDays::new(days))).await
        })
        .await?;
    let row = |day: &FollowerDay| {
        vec![day.day.clone(), day.followers.to_string(), day.gained.to_string(), day.lost.to_string()]
    };
    Ok(context.output.list(
        &history,
        &["DAY", "FOLLOWERS", "GAINED", "LOST"],
        history.days.iter().map(row).collect(),
    )?)
}

fn print_list(context: &Context, list: &List<Followed>, header: &str) -> Result<(), CommandError> {
    let row = |one: &Followed| {
        vec![one.id.clone(), one.followed_at.to_string(), one.display_name.clone().unwrap_or_else(|| "-".to_owned())]
    };
    context.output.list(list, &[header, "SINCE", "NAME"], list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

async fn import(
    context: &Context,
    ImportFollowersArgs { creator, file, reading }: ImportFollowersArgs,
) -> Result<Exit, CommandError> {
    let what = format!("followers of {creator} cannot be imported");
    let send = async |followers: Vec<String>| {
        let import = ImportFollowers { creator_id: creator.clone(), followers };
        context.signed_in(&what, async |client| client.call(op::ImportFollowers::new(import.clone())).await).await
    };
    let mut sum = ImportedFollowers::default();
    let add = |part: ImportedFollowers| {
        sum.added += part.added;
        sum.already += part.already;
        sum.unknown += part.unknown;
        sum.refused += part.refused;
        format!("{} added, {} already, {} unknown", sum.added, sum.already, sum.unknown)
    };
    let list = list_file::open(&file, &reading, ListKind::Followers)?;
    if reading.dry_run {
        return list_file::dry_run(context, &list, ListKind::Followers, Defaults::default());
    }
    let progress = Progress::new(list.total_length());
    batches::send(list.followers(), &progress, IMPORT_MAX, send, add).await?;
    let exit = progress.finish();
    let fields = vec![
        ("added", sum.added.to_string()),
        ("already", sum.already.to_string()),
        ("unknown", sum.unknown.to_string()),
        ("refused", sum.refused.to_string()),
    ];
    context.output.record(&sum, fields)?;
    Ok(exit)
}

async fn invite(context: &Context, file: &Path, reading: &ListArgs) -> Result<Exit, CommandError> {
    let list = list_file::open(file, reading, ListKind::People)?;
    if reading.dry_run {
        return list_file::dry_run(context, &list, ListKind::People, Defaults::default());
    }
    let (mut sum, mut rows) = (PeopleInvited::default(), list.subscribers().peekable());
    while rows.peek().is_some() {
        let (mut places, mut people) = (Vec::new(), Vec::new());
        for Entry { location, result, .. } in rows.by_ref().take(PEOPLE_MAX) {
            match result {
                Ok(email) => {
                    places.push(location.to_string());
                    people.push(email);
                }
                Err(why) if why.is_deliberate_skip() => {
                    print_note(&format!("{location}: skipped: {why}"));
                    sum.skipped += 1;
                }
                Err(why) => {
                    sum.failed.push(InvitationError { place: location.to_string(), detail: why.to_string() });
                }
            }
        }
        if people.is_empty() {
            continue;
        }
        let body = InvitePeople { people };
        let done = context
            .signed_in("the invitations cannot be sent", async |client| {
                client.call(op::InvitePeople::new(body.clone())).await
            })
            .await?;
        sum.invited += done.invited;
        sum.known += done.known;
        let in_file = |error: InvitationError| InvitationError { place: place_in_file(error.place, &places), ..error };
        sum.failed.extend(done.failed.into_iter().map(in_file));
    }
    for error in &sum.failed {
        print_note(&format!("{}: {}", error.place, error.detail));
    }
    let fields = vec![
        ("invited", sum.invited.to_string()),
        ("known", sum.known.to_string()),
        ("unsubscribed", sum.skipped.to_string()),
        ("failed", sum.failed.len().to_string()),
    ];
    context.output.record(&sum, fields)?;
    Ok(if sum.failed.is_empty() { Exit::Ok } else { Exit::Failed })
}
