//! `api-key`

use clap::{Args, Subcommand, ValueEnum};
use livedrop_proto::rest;
use livedrop_proto::rest::api_keys::{ApiKey, NewApiKey};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Create an API key and print it once; clients send it as a bearer token
    Create(CreateApiKeyArgs),
    /// List your keys, oldest first
    List,
    /// Revoke a key at once
    Revoke { id: String },
}

#[derive(Debug, Args)]
pub struct CreateApiKeyArgs {
    /// A name that identifies the key in the list
    #[arg(long)]
    name: String,
    /// The key's scopes: read, buy, sell (products, drops, refunds, webhooks), fulfil (shipping addresses, shipments);
    /// or customers alone (operators: sign in the customers of your own site)
    #[arg(long = "right", value_name = "RIGHT,…", value_delimiter = ',', required = true)]
    rights: Vec<Right>,
    /// The number of days until it expires [default: never]
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=3_650))]
    days: Option<u32>,
    /// The rate limit in requests per minute [default: an account's rate limit]
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..))]
    per_minute: Option<u32>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Right {
    Read,
    Buy,
    Sell,
    Fulfil,
    Customers,
}

impl From<Right> for rest::api_keys::Right {
    fn from(right: Right) -> Self {
        match right {
            Right::Read => rest::api_keys::Right::Read,
            Right::Buy => rest::api_keys::Right::Buy,
            Right::Sell => rest::api_keys::Right::Sell,
            Right::Fulfil => rest::api_keys::Right::Fulfil,
            Right::Customers => rest::api_keys::Right::Customers,
        }
    }
}

/// The keys with which programs use the account that is signed in.
pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::Create(args) => {
            let CreateApiKeyArgs { name, rights, days, per_minute } = args;
            let rights = rights.into_iter().map(Into::into).collect();
            let new = NewApiKey { name: Some(name), rights, expires_in_days: days, per_minute, ..NewApiKey::default() };
            let what = "the key cannot be created";
            let key =
                context.signed_in(what, async |client| client.call(op::CreateApiKey::new(new.clone())).await).await?;
            let fields = vec![
                ("id", key.id.clone()),
                ("name", key.name.clone()),
                ("rights", rights_of(&key)),
                ("per minute", key.per_minute.to_string()),
                ("expires at", or_dash(key.expires_at)),
                ("key", or_dash(key.key.as_ref())),
            ];
            context.output.record(&key, fields)?;
            print_note("keep the key: it is not shown again");
        }
        Command::List => {
            let what = "the keys cannot be listed";
            let list = context.signed_in(what, async |client| client.call(op::ListApiKeys::new()).await).await?;
            let row = |key: &ApiKey| {
                let (expires_at, last_used_at) = (or_dash(key.expires_at), or_dash(key.last_used_at));
                vec![
                    key.id.clone(),
                    rights_of(key),
                    key.per_minute.to_string(),
                    expires_at,
                    last_used_at,
                    key.name.clone(),
                ]
            };
            let header = ["KEY", "RIGHTS", "PER MINUTE", "EXPIRES AT", "LAST USED AT", "NAME"];
            context.output.list(&list, &header, list.items.iter().map(row).collect())?;
        }
        Command::Revoke { id } => {
            let what = format!("the key {id} cannot be revoked");
            context.signed_in(&what, async |client| client.call(op::RevokeApiKey::new(&id)).await).await?;
        }
    }
    Ok(Exit::Ok)
}

fn rights_of(key: &ApiKey) -> String {
    key.rights.iter().map(|right| format!("{right:?}").to_lowercase()).collect::<Vec<_>>().join(",")
}

fn or_dash(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "-".to_owned(), |value| value.to_string())
}
