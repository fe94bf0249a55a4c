//! `key`

use clap::Subcommand;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::admin::SigningKey;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::prompt;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// List the valid signing keys
    List,
    /// Sign with a new key from now on; tokens signed with the old key stay valid until they expire
    Rotate,
    /// Revoke a key immediately: all tokens signed with it become invalid, and a new key is created if it was the
    /// current one
    Revoke {
        /// An id from `key list`, or `statements` for the key of statements and of links that confirm an email address
        // Ids are base64url, so one in 64 begins with a hyphen.
        #[arg(allow_hyphen_values = true)]
        id: String,
    },
}

/// The keys that access tokens are signed with. Operators only.
pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::List => {
            let what = "the keys cannot be listed";
            let keys = context.signed_in(what, async |client| client.call(op::ListSigningKeys::new()).await).await?;
            context.output.list(&keys, &HEADER, keys.keys.iter().map(row).collect())?;
        }
        Command::Rotate => {
            let what = "the key cannot be rotated";
            let key = context.signed_in(what, async |client| client.call(op::RotateSigningKey::new()).await).await?;
            context.output.list(&key, &HEADER, vec![row(&key)])?;
        }
        Command::Revoke { id } => {
            prompt::confirm(context, &format!("Revoke the key {id}, and with it every token that it signed?"))?;
            let what = format!("the key {id} cannot be revoked");
            context.signed_in(&what, async |client| client.call(op::RevokeSigningKey::new(&id)).await).await?;
        }
    }
    Ok(Exit::Ok)
}

const HEADER: [&str; 4] = ["KEY", "SIGNS", "ADDED", "RETIRES"];

fn row(key: &SigningKey) -> Vec<String> {
    let at = |time: Option<Time>| time.map_or_else(|| "-".to_owned(), |time| time.to_string());
    let signs = if key.signs { "yes" } else { "no" };
    vec![key.id.clone(), signs.to_owned(), at(key.added_at), at(key.retires_at)]
}
