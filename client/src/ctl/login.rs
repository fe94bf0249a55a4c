//! `login` and `logout`.

use clap::Args;
use livedrop_proto::rest::accounts::Session;
use livedrop_proto::rest::messaging::MailRequest;
use livedrop_proto::rest::messaging::SignInByCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::passkeys::SecondFactor;

use super::context::Context;
use super::error::{CommandError, ErrorContext, Exit};
use super::output::print_note;
use super::prompt;
use super::session::StoredSession;
use crate::{Client, Error};

#[derive(Debug, Args)]
pub struct LoginArgs {
    #[command(flatten)]
    who: CredentialArgs,
    /// Sign in without a password, by a code that is emailed to you
    #[arg(long)]
    by_code: bool,
}

/// An account and its password.
#[derive(Debug, Args)]
pub struct CredentialArgs {
    /// The email address of the account
    #[arg(long, env = "LIVEDROPCTL_EMAIL")]
    email: String,
    /// The password; prompted for when absent, which keeps it out of the process list
    #[arg(long, env = "LIVEDROPCTL_PASSWORD", hide_env_values = true)]
    password: Option<String>,
}

/// As [`CredentialArgs`], for commands that use the stored session when it is absent.
#[derive(Debug, Args)]
pub struct OptionalCredentialArgs {
    /// Use this account for this command only
    #[arg(long, env = "LIVEDROPCTL_EMAIL")]
    email: Option<String>,
    /// The password for --email; prompted for when absent
    #[arg(long, env = "LIVEDROPCTL_PASSWORD", hide_env_values = true)]
    password: Option<String>,
}

impl OptionalCredentialArgs {
    /// A client for the account that the flags name; `None` without one.
    pub async fn client(self, context: &Context) -> Result<Option<Client>, CommandError> {
        let Some(email) = self.email else { return Ok(None) };
        let first = context.client.sign_in(&email, &prompt::password(self.password)?).await;
        let session = finish(context, &email, first).await?;
        Ok(Some(context.client.with_token(session.access_token)))
    }
}

pub async fn sign_in(context: &Context, args: LoginArgs) -> Result<Exit, CommandError> {
    let CredentialArgs { email, password } = args.who;
    let first = match args.by_code {
        true => {
            context
                .client
                .call(op::RequestSignInCode::new(MailRequest { email: email.clone() }))
                .await
                .context(format!("{email} cannot get a code"))?;
            print_note("If there is an account, it gets an email with a six-digit code.");
            context
                .client
                .call(op::SignInByCode::new(SignInByCode { email: email.clone(), code: prompt::code()? }))
                .await
        }
        false => context.client.sign_in(&email, &prompt::password(password)?).await,
    };
    let session = finish(context, &email, first).await?;
    let mut endpoints: Vec<String> = context.client.endpoints().iter().map(ToString::to_string).collect();
    // Stores the addresses of all nodes, so that a later --endpoints may name any of them.
    if let Ok(cluster) = context.client.with_token(session.access_token.as_str()).call(op::ReadCluster::new()).await {
        endpoints.extend(cluster.nodes.into_iter().map(|node| node.http.trim_end_matches('/').to_owned()));
    }
    endpoints.retain(|endpoint| !endpoint.is_empty());
    endpoints.sort();
    endpoints.dedup();
    let stored = StoredSession::new(session, endpoints);
    context.store_session(&stored)?;
    super::account::show(context, &stored.account)?;
    Ok(Exit::Ok)
}

/// Signs in with the code of an authenticator app if the first step was right and is not enough.
async fn finish(context: &Context, email: &str, first: Result<Session, Error>) -> Result<Session, CommandError> {
    let ticket = first.as_ref().err().and_then(Error::ticket).map(str::to_owned);
    let signed_in = match ticket {
        Some(ticket) => {
            print_note("Enter the six digits of your authenticator app. With passkeys only, use an API key (--token).");
            let step = SecondFactor { ticket, code: Some(prompt::code()?), passkey: None };
            context.client.call(op::SignInBySecondFactor::new(step)).await
        }
        None => first,
    };
    signed_in.context(format!("{email} cannot sign in"))
}

pub async fn sign_out(context: &Context) -> Result<Exit, CommandError> {
    if !context.sign_out().await? {
        print_note("there is no session for these nodes");
    }
    Ok(Exit::Ok)
}
