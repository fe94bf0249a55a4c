//! `account`

use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use http::StatusCode;
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest;
use livedrop_proto::rest::accounts::{
    Account, ChangePassword, CreateAccount, EditAccount, NewEmail, OpenSession, PublicRole,
};
use livedrop_proto::rest::admin::{
    AdminAccount, AdminCreateAccount, IMPORT_MAX, ImportAccounts, ImportedAccount, ImportedAccounts, ListAccounts,
    SetPassword, SetRole,
};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_spreadsheets::{Defaults, ListKind};

use super::batches::{self, Progress};
use super::catalog;
use super::context::Context;
use super::error::{CommandError, ErrorContext, Exit};
use super::list_file::{self, ListArgs};
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};
use super::prompt;
use crate::{Client, IdempotencyKey};

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Create an account; the role operator needs the token of an operator or of a node
    Create(CreateAccountArgs),
    /// Show your account, or any other (operators)
    Show {
        /// The account, or its email address [default: your own]
        id: Option<String>,
    },
    /// List all accounts, oldest first (operators)
    List(PageFlags),
    /// Disable an account: it can no longer sign in, and its unpaid orders are cancelled (operators)
    Disable { id: String },
    /// Enable a disabled account (operators)
    Enable { id: String },
    /// Change the role of an account and end its sessions (operators)
    Role { id: String, role: Role },
    /// Change a password, which is prompted for or read from standard input, and end the account's sessions. Without an
    /// id: your own password, after the current one; with an id: any account's password (operators)
    Password { id: Option<String> },
    /// End all sessions of your account, or of any other (operators)
    SignOut { id: Option<String> },
    /// Import accounts from a file; safe to repeat (operators)
    Import(ImportAccountsArgs),
    /// Change your display name
    Name { name: String },
    /// Change your email address; if the shop sends email, the change needs the link in a confirmation email
    Email {
        address: String,
        /// Correct the unconfirmed address of this account instead, and send its receipts again (operators)
        #[arg(long, value_name = "ID")]
        of: Option<String>,
    },
    /// List your open sessions, newest first, or end one
    Sessions {
        /// End this session
        #[arg(long, value_name = "ID")]
        end: Option<String>,
    },
    /// Download what the shop has stored about you, as JSON
    Data {
        /// The file to write [default: standard output]
        file: Option<PathBuf>,
    },
    /// Close your account, or any other (operators); this cannot be undone
    Close { id: Option<String> },
    /// Manage two-factor authentication
    #[command(subcommand)]
    SecondFactor(SecondFactor),
}

#[derive(Debug, Subcommand)]
pub enum SecondFactor {
    /// Turn off two-factor authentication for your account, or for any other, for example after a lost phone
    /// (operators); the authenticator app is removed, and passkeys stay
    Off { id: Option<String> },
}

#[derive(Debug, Args)]
pub struct ImportAccountsArgs {
    /// CSV or JSON as exported by spreadsheets, shops and email tools, or one JSON object per line: {"id"?, "email",
    /// "display_name", "role", "password_hash"?}; - is standard input
    file: PathBuf,
    #[command(flatten)]
    reading: ListArgs,
    /// The role of accounts for which the file has none
    #[arg(long, default_value = "buyer")]
    role: Role,
    /// Mark the email addresses as confirmed
    #[arg(long)]
    verified: bool,
}

#[derive(Debug, Args)]
pub struct CreateAccountArgs {
    /// The email address
    #[arg(long)]
    email: String,
    /// The name that others see; required for a creator, whose name is public [default: the part of the email address before the @]
    #[arg(long, required_if_eq("role", "creator"))]
    display_name: Option<String>,
    /// The role
    #[arg(long, default_value = "buyer")]
    role: Role,
    /// The password; prompted for when absent, which keeps it out of the process list
    #[arg(long, env = "LIVEDROPCTL_PASSWORD", hide_env_values = true)]
    password: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Role {
    Buyer,
    Creator,
    Operator,
}

impl From<Role> for rest::accounts::Role {
    fn from(role: Role) -> Self {
        match role {
            Role::Buyer => rest::accounts::Role::Buyer,
            Role::Creator => rest::accounts::Role::Creator,
            Role::Operator => rest::accounts::Role::Operator,
        }
    }
}

impl Command {
    /// The account that an operator's command names, by its id or its email address.
    fn account_mut(&mut self) -> Option<&mut String> {
        match self {
            Command::Disable { id } | Command::Enable { id } | Command::Role { id, .. } => Some(id),
            Command::Show { id }
            | Command::Password { id }
            | Command::SignOut { id }
            | Command::Close { id }
            | Command::Email { of: id, .. }
            | Command::SecondFactor(SecondFactor::Off { id }) => id.as_mut(),
            Command::Create(_)
            | Command::List(_)
            | Command::Import(_)
            | Command::Name { .. }
            | Command::Sessions { .. }
            | Command::Data { .. } => None,
        }
    }
}

async fn id_by_email(context: &Context, email: &str) -> Result<String, CommandError> {
    let what = format!("the account {email} cannot be read");
    let mut found = context
        .signed_in(&what, async |client| {
            client.call(op::ListAccounts::new().with_query(ListAccounts::with_email(email))).await
        })
        .await?;
    let missing = || CommandError::new(Exit::NotFound, what.as_str(), "no account has this email address", "");
    Ok(found.items.pop().ok_or_else(missing)?.id)
}

pub async fn run(context: &Context, mut command: Command) -> Result<Exit, CommandError> {
    if let Some(account) = command.account_mut()
        && account.contains('@')
    {
        *account = id_by_email(context, account).await?;
    }

    match command {
        Command::Create(args) => show(context, &create(context, args).await?)?,
        Command::Show { id: None } => {
            let what = "the account cannot be read";
            show(context, &context.signed_in(what, async |client| client.call(op::ReadMe::new()).await).await?)?;
        }
        Command::Show { id: Some(id) } => {
            let what = format!("the account {id} cannot be read");
            show_admin_account(
                context,
                &context.signed_in(&what, async |client| client.call(op::ReadAnyAccount::new(&id)).await).await?,
            )?;
        }
        Command::Import(args) => return import(context, args).await,
        Command::List(page) => list(context, page).await?,
        Command::Disable { id } => set_disabled(context, &id, true).await?,
        Command::Enable { id } => set_disabled(context, &id, false).await?,
        Command::Role { id, role } => {
            let (what, role) = (format!("the role of {id} cannot be changed"), role.into());
            show_admin_account(
                context,
                &context
                    .signed_in(&what, async |client| client.call(op::SetRole::new(&id, SetRole { role })).await)
                    .await?,
            )?;
        }
        Command::Password { id } => password(context, id).await?,
        Command::SignOut { id: None } => {
            let what = "the sessions cannot be ended";
            context.signed_in(what, async |client| client.call(op::SignOutEverywhere::new()).await).await?;
        }
        Command::SignOut { id: Some(id) } => {
            let what = format!("the sessions of {id} cannot be ended");
            context.signed_in(&what, async |client| client.call(op::SignOutAccount::new(&id)).await).await?;
        }
        Command::Name { name } => {
            let (what, edit) =
                ("your name cannot be changed", EditAccount { display_name: Some(name), language: None });
            show(
                context,
                &context.signed_in(what, async |client| client.call(op::EditMe::new(edit.clone())).await).await?,
            )?;
        }
        Command::Email { address, of: Some(id) } => {
            let what = format!("the email address of {id} cannot be corrected");
            let account = context
                .signed_in(&what, async |client| {
                    client.call(op::CorrectAnyEmail::new(&id, NewEmail { email: address.clone() })).await
                })
                .await?;
            show_admin_account(context, &account)?;
        }
        Command::Email { address, of: None } => {
            let what = "your email address cannot be changed";
            let email = NewEmail { email: address.clone() };
            let change = async |client: Client| client.call(op::ChangeEmail::new(email.clone())).answer().await;
            // A shop without mail changes it at once.
            match context.signed_in(what, change).await?.status == StatusCode::NO_CONTENT.as_u16() {
                true => print_note("your address is changed"),
                false => print_note(&format!("open the link in the email to {address}; until then nothing changes")),
            }
        }
        Command::Sessions { end: None } => sessions(context).await?,
        Command::Sessions { end: Some(id) } => {
            let what = format!("the session {id} cannot be ended");
            context.signed_in(&what, async |client| client.call(op::EndSession::new(&id)).await).await?;
        }
        Command::Data { file } => {
            let what = "your data cannot be downloaded";
            let data =
                context.signed_in(what, async |client| client.call(op::ReadOwnData::new()).download().await).await?;
            match file {
                Some(file) => catalog::write(context, &file, &data)?,
                None => context.output.text(&String::from_utf8_lossy(&data))?,
            }
        }
        Command::Close { id } => close(context, id).await?,
        Command::SecondFactor(SecondFactor::Off { id: None }) => {
            let what = "two-factor authentication cannot be turned off";
            context.signed_in(what, async |client| client.call(op::RemoveSecondFactor::new()).await).await?;
        }
        Command::SecondFactor(SecondFactor::Off { id: Some(id) }) => {
            let what = format!("two-factor authentication cannot be turned off for {id}");
            context.signed_in(&what, async |client| client.call(op::RemoveAnySecondFactor::new(&id)).await).await?;
        }
    }
    Ok(Exit::Ok)
}

async fn sessions(context: &Context) -> Result<(), CommandError> {
    let what = "your sessions cannot be listed";
    let read = async |cursor: Option<String>| {
        let page = Page { cursor, ..Page::default() };
        context
            .signed_in(what, async |client| client.call(op::ListSessions::new().with_query(page.clone())).await)
            .await
    };
    let mut list = read(None).await?;
    while list.next_cursor.is_some() {
        let next = read(list.next_cursor).await?;
        list.items.extend(next.items);
        list.has_more = next.has_more;
        list.next_cursor = next.next_cursor;
    }

    let row = |one: &OpenSession| {
        let current = if one.current { "yes" } else { "no" }.to_owned();
        vec![one.id.clone(), one.opened_at.to_string(), one.last_used_at.to_string(), current, one.device.clone()]
    };
    let rows = list.items.iter().map(row).collect();
    Ok(context.output.list(&list, &["SESSION", "OPENED AT", "LAST USED AT", "CURRENT", "DEVICE"], rows)?)
}

async fn close(context: &Context, id: Option<String>) -> Result<(), CommandError> {
    if let Some(id) = id {
        prompt::confirm(
            context,
            &format!("Close the account {id} permanently? Its orders are kept, without personal data."),
        )?;
        let what = format!("the account {id} cannot be closed");
        return context.signed_in(&what, async |client| client.call(op::CloseAnyAccount::new(&id)).await).await;
    }
    prompt::confirm(context, "Close your account permanently? Your orders are kept, without personal data.")?;
    context
        .signed_in("your account cannot be closed", async |client| client.call(op::CloseAccount::new()).await)
        .await?;
    // Its sessions have ended with it. With a token of the flags, the stored one may be that of another account.
    if context.has_no_token_flag() { context.forget_session() } else { Ok(()) }
}

async fn list(context: &Context, page: PageFlags) -> Result<(), CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let what = "the accounts cannot be listed";
    let list = context
        .signed_in(what, async |client| {
            client.call(op::ListAccounts::new().with_query(ListAccounts::new(page.clone()))).await
        })
        .await?;
    let row = |one: &AdminAccount| {
        let disabled = one.disabled_at.map_or_else(|| "-".to_owned(), |at| at.to_string());
        vec![one.id.clone(), role_word(one.role), one.email.clone(), one.display_name.clone(), disabled]
    };
    let rows = list.items.iter().map(row).collect();
    context.output.list(&list, &["ACCOUNT", "ROLE", "EMAIL", "NAME", "DISABLED"], rows)?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

async fn set_disabled(context: &Context, id: &str, disabled: bool) -> Result<(), CommandError> {
    let what = format!("the account {id} cannot be {}", if disabled { "disabled" } else { "enabled" });
    let set = async |client: Client| match disabled {
        true => client.call(op::DisableAccount::new(id)).await,
        false => client.call(op::EnableAccount::new(id)).await,
    };
    let account = context.signed_in(&what, set).await?;
    show_admin_account(context, &account)
}

async fn password(context: &Context, id: Option<String>) -> Result<(), CommandError> {
    match id {
        Some(id) => {
            let (what, new) = (format!("the password of {id} cannot be changed"), prompt::new_password(None)?);
            context
                .signed_in(&what, async |client| {
                    client.call(op::SetPassword::new(&id, SetPassword { password: new.clone() })).await
                })
                .await
        }
        None => {
            print_note("Enter the current password, then the new one.");
            let (old, new) = (prompt::password(None)?, prompt::new_password(None)?);
            let what = "the password cannot be changed";
            context
                .signed_in(what, async |client| {
                    client
                        .call(op::ChangePassword::new(ChangePassword {
                            current_password: old.clone(),
                            new_password: new.clone(),
                        }))
                        .await
                })
                .await
        }
    }
}

async fn create(context: &Context, args: CreateAccountArgs) -> Result<Account, CommandError> {
    let CreateAccountArgs { email, display_name, role, password } = args;
    let password = prompt::new_password(password)?;
    let display_name =
        display_name.unwrap_or_else(|| trim_invisible(&email).split('@').next().unwrap_or(&email).to_owned());
    let what = format!("the account {email} cannot be created");
    let role = match role {
        Role::Buyer => PublicRole::Buyer,
        Role::Creator => PublicRole::Creator,
        Role::Operator => {
            let role = role.into();
            let body = AdminCreateAccount { email, password, display_name, role };
            return context
                .signed_in(&what, async |client| client.call(op::CreateAnyAccount::new(body.clone())).await)
                .await;
        }
    };
    context
        .client
        .call(op::CreateAccount::new(CreateAccount { email, password, display_name, role }))
        .await
        .context(what)
}

async fn import(
    context: &Context,
    ImportAccountsArgs { file, reading, role, verified }: ImportAccountsArgs,
) -> Result<Exit, CommandError> {
    let send = async |accounts: Vec<ImportedAccount>| {
        let (import, key) = (ImportAccounts { accounts }, IdempotencyKey::random());
        let act = async |client: Client| {
            let mut operation = op::ImportAccounts::new(import.clone());
            operation.query.verified = verified.then_some(true);
            client.call(operation).key(&key).await
        };
        context.signed_in("the accounts cannot be imported", act).await
    };
    let mut sum = ImportedAccounts::default();
    let add = |part: ImportedAccounts| {
        sum.added += part.added;
        sum.taken += part.taken;
        format!("{} added, {} taken", sum.added, sum.taken)
    };
    let list = list_file::open(&file, &reading, ListKind::Accounts)?;
    if reading.dry_run {
        return list_file::dry_run(context, &list, ListKind::Accounts, Defaults::role(role.into()));
    }
    let progress = Progress::new(list.total_length());
    batches::send(list.accounts(role.into()), &progress, IMPORT_MAX, send, add).await?;
    let exit = progress.finish();
    let fields = vec![("added", sum.added.to_string()), ("taken", sum.taken.to_string())];
    context.output.record(&sum, fields)?;
    Ok(exit)
}

pub fn show(context: &Context, account: &Account) -> Result<(), CommandError> {
    let mut fields = vec![
        ("id", account.id.clone()),
        ("email", account.email.clone()),
        ("display name", account.display_name.clone()),
        ("role", role_word(account.role)),
        ("created at", account.created_at.to_string()),
    ];
    fields.extend(account.email_verified_at.map(|at| ("confirmed at", at.to_string())));
    fields.extend(account.language.iter().map(|code| ("language", code.clone())));
    Ok(context.output.record(account, fields)?)
}

fn show_admin_account(context: &Context, account: &AdminAccount) -> Result<(), CommandError> {
    let mut fields = vec![
        ("id", account.id.clone()),
        ("email", account.email.clone()),
        ("display name", account.display_name.clone()),
        ("role", role_word(account.role)),
        ("created at", account.created_at.to_string()),
        ("disabled at", account.disabled_at.map_or_else(|| "-".to_owned(), |at| at.to_string())),
    ];
    fields.extend(account.closed_at.map(|at| ("closed at", at.to_string())));
    fields.extend(account.email_blocked_at.map(|at| ("email blocked at", at.to_string())));
    Ok(context.output.record(account, fields)?)
}

fn role_word(role: rest::accounts::Role) -> String {
    format!("{role:?}").to_lowercase()
}
