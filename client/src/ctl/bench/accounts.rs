//! Accounts for benchmarks: buyers, readers and followers, and creators.

use std::path::Path;
use std::time::{Duration, Instant};

use futures_util::stream::{self, StreamExt, TryStreamExt};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::accounts::{CreateAccount, PublicRole, Role, Session};
use livedrop_proto::rest::admin::{ImportAccounts, ImportedAccount, SetPassword};
use livedrop_proto::rest::models::{NewDrop, NewProduct};
use livedrop_proto::rest::operations as op;

use super::progress::Progress;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, ErrorContext, Exit};
use crate::ctl::output::print_note;
use crate::ctl::text_file;
use crate::{Client, Error, IdempotencyKey, Policy, ids};

/// How many accounts are created concurrently: each costs a node two password hashes.
pub const CONCURRENCY: usize = 8;
/// The most accounts in one import request.
const IMPORT_MAX: usize = 200;
/// How long the tokens must stay valid after the load, for the audit.
const AUDIT_TIME: Duration = Duration::from_secs(60);

/// A client for the setup, which waits for rate limits instead of failing.
pub fn patient_client(context: &Context) -> Client {
    let patience = Duration::from_secs(300);
    context.client.with_policy(Policy { patience, attempts: 100, ..Policy::default() })
}

/// Bearer tokens, and when the first of them expires.
pub struct Tokens {
    pub all: Vec<String>,
    expires_at: Option<Instant>,
}

impl Tokens {
    /// Creates `count` accounts: first all accounts and then all sessions, so that the tokens expire at about the same
    /// time.
    pub async fn open(client: &Client, count: u32) -> Result<Self, CommandError> {
        print_note(&format!("creating {count} accounts"));
        let progress = Progress::steps(2 * count as usize, "accounts created and signed in");
        let open = async |_: u32| {
            let created = sign_up(client, PublicRole::Buyer).await;
            progress.step();
            created
        };
        let created: Result<Vec<Credentials>, Error> =
            stream::iter(0..count).map(open).buffered(CONCURRENCY).try_collect().await;
        Self::sign_in(client, created.context("the accounts cannot be created")?, &progress).await
    }

    /// As [`Tokens::open`], with confirmed email addresses. Only an operator's import confirms them without a mail.
    pub async fn open_verified(context: &Context, client: &Client, count: u32) -> Result<Self, CommandError> {
        const WHAT: &str = "accounts with confirmed email addresses cannot be created (operators only)";
        print_note(&format!("importing {count} accounts"));
        let progress = Progress::steps(2 * count as usize, "accounts created and signed in");
        let all: Vec<_> = (0..count).map(|_| (format!("usr_{}", ids::random_id()), Credentials::random())).collect();
        for batch in all.chunks(IMPORT_MAX) {
            let account = |(id, credentials): &(String, Credentials)| ImportedAccount {
                id: Some(id.clone()),
                email: credentials.email.clone(),
                display_name: "Benchmark".to_owned(),
                role: Role::Buyer,
                password_hash: None,
            };
            let (import, key) =
                (ImportAccounts { accounts: batch.iter().map(account).collect() }, IdempotencyKey::random());
            let send = async |operator: Client| {
                let mut operation = op::ImportAccounts::new(import.clone());
                operation.query.verified = Some(true);
                operator.call(operation).key(&key).await
            };
            context.signed_in(WHAT, send).await?;
        }
        let set_password = async |(id, credentials): (String, Credentials)| {
            context
                .signed_in(WHAT, async |operator| {
                    operator
                        .call(op::SetPassword::new(&id, SetPassword { password: credentials.password.clone() }))
                        .await
                })
                .await?;
            progress.step();
            Ok::<_, CommandError>(credentials)
        };
        let created = stream::iter(all).map(set_password).buffered(CONCURRENCY).try_collect().await?;
        Self::sign_in(client, created, &progress).await
    }

    async fn sign_in(client: &Client, created: Vec<Credentials>, progress: &Progress) -> Result<Self, CommandError> {
        let began = Instant::now();
        let sign_in = async |credentials: Credentials| {
            let session = client.sign_in(&credentials.email, &credentials.password).await;
            progress.step();
            session
        };
        let sessions: Result<Vec<Session>, Error> =
            stream::iter(created).map(sign_in).buffered(CONCURRENCY).try_collect().await;
        let sessions = sessions.context("the accounts cannot sign in")?;
        progress.finish();
        let expires_at = sessions.iter().map(|session| began + Duration::from_secs(session.expires_in)).min();
        Ok(Tokens { all: sessions.into_iter().map(|session| session.access_token).collect(), expires_at })
    }

    /// Reads a file with one token per line.
    pub fn read(file: &Path) -> Result<Self, CommandError> {
        let what = format!("the tokens in {} cannot be used", file.display());
        let advice = "use a file with one bearer token per line, as written by --print-tokens";
        let text = text_file::read(file).map_err(|why| CommandError::new(Exit::Usage, what.as_str(), why, advice))?;
        let all: Vec<String> = text.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect();
        if all.is_empty() || all.iter().any(|token| !token.bytes().all(|byte| byte.is_ascii_graphic())) {
            return Err(CommandError::new(Exit::Usage, what, "not every line is a token", advice));
        }
        Ok(Tokens { all, expires_at: None })
    }

    /// Fails if the tokens would expire before the run and its audit end.
    pub fn check_lifetime(&self, run: Duration) -> Result<(), CommandError> {
        let left = self.expires_at.map(|until| until.saturating_duration_since(Instant::now()));
        match left {
            Some(left) if left < run + AUDIT_TIME => {
                let why = format!("the accounts' tokens expire in {} s", left.as_secs());
                let advice = "use a shorter --duration or fewer accounts";
                Err(CommandError::new(Exit::Usage, "the tokens would expire before the end of the run", why, advice))
            }
            _ => Ok(()),
        }
    }
}

struct Credentials {
    email: String,
    password: String,
}

impl Credentials {
    fn random() -> Self {
        Credentials { email: format!("{}@bench.example", ids::random_id().to_lowercase()), password: ids::random_id() }
    }
}

async fn sign_up(client: &Client, role: PublicRole) -> Result<Credentials, Error> {
    let Credentials { email, password } = Credentials::random();
    let display_name = "Benchmark".to_owned();
    client
        .call(op::CreateAccount::new(CreateAccount {
            email: email.clone(),
            password: password.clone(),
            display_name,
            role,
        }))
        .await?;
    Ok(Credentials { email, password })
}

/// Creates a creator account. Returns its client and id.
pub async fn create_creator(client: &Client) -> Result<(Client, String), Error> {
    let credentials = sign_up(client, PublicRole::Creator).await?;
    let session = client.sign_in(&credentials.email, &credentials.password).await?;
    Ok((client.with_token(session.access_token), session.account.id))
}

/// Creates a product and a drop of it, and returns the drop's id.
pub async fn create_drop(creator: &Client, mut drop: NewDrop) -> Result<String, Error> {
    drop.product_id = create_product(creator).await?;
    Ok(creator.call(op::CreateDrop::new(drop)).await?.id)
}

/// Creates a product, and returns its id. All have the same price.
pub async fn create_product(creator: &Client) -> Result<String, Error> {
    let product =
        NewProduct::builder().name("Benchmark").price(Money { amount: 4_999, currency: "EUR".to_owned() }).build();
    Ok(creator.call(op::CreateProduct::new(product)).await?.id)
}
