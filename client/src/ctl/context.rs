//! The context of a command: client, credentials and output.

use std::path::{Path, PathBuf};

use livedrop_proto::rest::cluster::Cluster;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use secrecy::SecretString;

use super::error::{CommandError, ErrorContext, Exit};
use super::options::GlobalArgs;
use super::output::Output;
use super::session::{self, StoredSession};
use super::{local_node, text_file};
use crate::peer_client::Certificates;
use crate::{Client, Endpoint, Error};

pub struct Context {
    /// Unauthenticated.
    pub client: Client,
    pub output: Output,
    /// Skips confirmations.
    pub yes: bool,
    pub timeout: std::time::Duration,
    /// For mutual TLS at the nodes' peer ports.
    pub certificates: Option<Certificates>,
    /// The folder of the certificate authority, when the user has an own certificate.
    pub certificates_folder: Option<PathBuf>,
    /// Without the other members, which may have joined after `login`.
    named_endpoints: Vec<Endpoint>,
    /// From the flags, in the order in which they are tried.
    tokens: Vec<String>,
    session_file: Option<PathBuf>,
    refreshing: tokio::sync::Mutex<()>,
}

impl Context {
    pub fn new(global: GlobalArgs) -> Result<Self, CommandError> {
        let mut tokens: Vec<String> = global.token.into_iter().collect();
        for file in &global.token_file {
            tokens.push(read_token(file)?);
        }
        let agent = concat!("livedropctl/", env!("CARGO_PKG_VERSION"));
        let named_endpoints = global.endpoints.all().to_vec();
        let endpoints = local_node::with_other_members(global.endpoints, global.members_file.as_deref());
        let mut client = Client::with_timeout(endpoints, global.timeout).with_agent(agent);
        let authority = global.authority.as_deref().map(read_authority).transpose()?;
        if let Some((pem, file)) = authority.as_deref().zip(global.authority.as_deref()) {
            client = client.believing(pem).map_err(|error| not_certificates(file, error.to_string()))?;
        }
        let authority_file = global.authority.as_deref().filter(|_| global.certificate.is_some());
        let certificates_folder = authority_file.map(|file| text_file::folder(file).to_owned());
        let own = global.certificate.map(|file| {
            let key = global.certificate_key.unwrap_or_else(|| file.with_extension("key"));
            certificates(authority.unwrap_or_default(), &file, &key)
        });
        Ok(Context {
            client,
            certificates: own.transpose()?,
            certificates_folder,
            output: Output(global.output),
            yes: global.yes,
            timeout: global.timeout,
            named_endpoints,
            tokens,
            session_file: global.session_file.or_else(session::default_path),
            refreshing: tokio::sync::Mutex::new(()),
        })
    }

    /// Runs requests with the tokens of the flags, or with the stored session. Invalid tokens are skipped, and an
    /// expired access token is refreshed once.
    pub async fn signed_in<T>(
        &self,
        what: &str,
        act: impl AsyncFn(Client) -> Result<T, Error>,
    ) -> Result<T, CommandError> {
        self.signed_in_at(None, what, act).await
    }

    /// The cluster with the addresses of its nodes. From the internet, only an operator gets those.
    pub async fn cluster(&self, what: &str) -> Result<Cluster, CommandError> {
        let has_addresses = |cluster: &Cluster| cluster.nodes.iter().all(|node| !node.http.is_empty());
        let anonymous = self.client.call(op::ReadCluster::new()).await.context(what)?;
        if has_addresses(&anonymous) {
            return Ok(anonymous);
        }

        // The cluster's route ignores an expired token, so an operator's route finds one that is valid.
        self.signed_in(what, async |client| {
            client.call(op::ReadNodeStatus::new()).await?;
            client.call(op::ReadCluster::new()).await
        })
        .await
    }

    /// The client with the user's token, if there is one. It may have expired.
    pub fn user_client(&self) -> Client {
        let token = self.tokens("").ok().and_then(|tokens| tokens.into_iter().next());
        token.map_or_else(|| self.client.clone(), |token| self.client.with_token(token))
    }

    /// Runs a public read with the user's token, if there is one: creators and operators also get what is taken down or
    /// not approved. Public routes ignore a token that has expired.
    pub async fn as_user<T>(
        &self,
        what: &str,
        act: impl AsyncFn(Client) -> Result<T, Error>,
    ) -> Result<T, CommandError> {
        act(self.user_client()).await.context(what)
    }

    /// Like [`as_user`](Self::as_user). If the read is refused, an expired session is refreshed and it is repeated.
    pub async fn public<T>(
        &self,
        what: &str,
        act: impl AsyncFn(Client) -> Result<T, Error>,
    ) -> Result<T, CommandError> {
        let first = self.as_user(what, &act).await;
        let has_session = self.tokens.is_empty() && self.stored_session().is_ok_and(|session| session.is_some());
        let is_refused = matches!(&first, Err(CommandError::Report(report)) if matches!(report.exit, Exit::NotFound | Exit::Refused));
        if is_refused
            && has_session
            && self.signed_in(what, async |client| client.call(op::ReadMe::new()).await).await.is_ok()
        {
            return self.as_user(what, &act).await;
        }
        first
    }

    /// As `signed_in`, at one node.
    pub async fn signed_in_at<T>(
        &self,
        endpoint: Option<&Endpoint>,
        what: &str,
        act: impl AsyncFn(Client) -> Result<T, Error>,
    ) -> Result<T, CommandError> {
        let client = endpoint.map_or_else(|| self.client.clone(), |endpoint| self.client.at(endpoint));
        let mut refused = None;
        for token in &self.tokens {
            match act(client.with_token(token.as_str())).await {
                Err(error) if error.code() == Some(code::UNAUTHENTICATED) => refused = Some(error),
                outcome => return outcome.context(what),
            }
        }
        if refused.is_some() && endpoint.is_none() && (self.tokens.len() > 1 || client.endpoints().len() > 1) {
            // A node's operator token is valid at that node only, and failover between two attempts may have tried each
            // token at another node. So all combinations are tried.
            for endpoint in client.endpoints() {
                for token in &self.tokens {
                    match act(client.at(endpoint).with_token(token.as_str())).await {
                        Err(error) if error.code() == Some(code::UNAUTHENTICATED) => refused = Some(error),
                        Err(Error::Unreachable { .. }) => break,
                        outcome => return outcome.context(what),
                    }
                }
            }
        }
        if let Some(error) = refused {
            return Err(error).context(what);
        }
        let session = self.require_session(what)?;
        match act(client.with_token(session.access_token.as_str())).await {
            Err(error) if error.code() == Some(code::UNAUTHENTICATED) => {
                let fresh = self.refresh(&self.client, session, what).await?;
                act(client.with_token(fresh.access_token.as_str())).await.context(what)
            }
            outcome => outcome.context(what),
        }
    }

    /// The tokens for peer ports: those of the flags, or that of the stored session.
    pub fn tokens(&self, what: &str) -> Result<Vec<SecretString>, CommandError> {
        if !self.has_no_token_flag() {
            return Ok(self.tokens.iter().map(|token| SecretString::from(token.as_str())).collect());
        }
        Ok(vec![self.require_session(what)?.access_token.into()])
    }

    pub fn has_no_token_flag(&self) -> bool {
        self.tokens.is_empty()
    }

    /// Refreshes the stored session with this client, and returns its access token.
    pub async fn refresh_token(&self, client: &Client, what: &str) -> Result<SecretString, CommandError> {
        Ok(self.refresh(client, self.require_session(what)?, what).await?.access_token.into())
    }

    fn require_session(&self, what: &str) -> Result<StoredSession, CommandError> {
        let advice = "run `livedropctl login`, or use --token-file";
        self.stored_session()?.ok_or_else(|| CommandError::new(Exit::Refused, what, "you are not signed in", advice))
    }

    /// Ends the stored session on all nodes and removes it, even if the flags give other tokens. Also succeeds when the
    /// session has already ended. Returns whether there was one.
    pub async fn sign_out(&self) -> Result<bool, CommandError> {
        let what = "the session cannot be ended";
        let Some(session) = self.stored_session()? else { return Ok(false) };
        let mut ended = self.client.with_token(session.access_token).call(op::EndCurrentSession::new()).await;
        if is_unauthenticated(&ended) {
            // The access token may have expired before the session.
            ended = match self.client.refresh(&session.refresh_token).await {
                Ok(session) => self.client.with_token(session.access_token).call(op::EndCurrentSession::new()).await,
                Err(error) => Err(error),
            };
        }
        if !is_unauthenticated(&ended) {
            ended.context(what)?;
        }
        self.forget_session()?;
        Ok(true)
    }

    /// Removes the stored session, which has ended.
    pub fn forget_session(&self) -> Result<(), CommandError> {
        self.session_file.as_deref().map_or(Ok(()), session::remove)
    }

    /// The stored session, if it belongs to all configured endpoints.
    pub fn stored_session(&self) -> Result<Option<StoredSession>, CommandError> {
        let Some(path) = &self.session_file else { return Ok(None) };
        let ours = |session: &StoredSession| {
            self.named_endpoints.iter().all(|one| session.endpoints.contains(&one.to_string()))
        };
        Ok(session::load(path)?.filter(ours))
    }

    pub fn store_session(&self, session: &StoredSession) -> Result<(), CommandError> {
        let Some(path) = &self.session_file else {
            let why = "neither HOME nor XDG_STATE_HOME is set";
            return Err(CommandError::new(Exit::Failed, "the session cannot be stored", why, "set --session-file"));
        };
        session::store(path, session)
    }

    /// Refreshes the session once: concurrent callers, also in other processes, take over the result. (Reusing a
    /// refresh token closes the session.)
    async fn refresh(&self, client: &Client, stale: StoredSession, what: &str) -> Result<StoredSession, CommandError> {
        let _first = self.refreshing.lock().await;
        let _others = self.session_file.as_deref().map(session::lock).transpose()?;
        if let Some(session) = self.stored_session()?.filter(|stored| stored.access_token != stale.access_token) {
            return Ok(session);
        }
        let session = client.refresh(&stale.refresh_token).await.context(what)?;
        let fresh = StoredSession::new(session, stale.endpoints);
        self.store_session(&fresh)?;
        Ok(fresh)
    }
}

pub fn is_unauthenticated<T>(outcome: &Result<T, Error>) -> bool {
    outcome.as_ref().is_err_and(|error| error.code() == Some(code::UNAUTHENTICATED))
}

fn read_authority(file: &Path) -> Result<String, CommandError> {
    text_file::read(file).map_err(|why| not_certificates(file, why))
}

fn certificates(authority: String, file: &Path, key_file: &Path) -> Result<Certificates, CommandError> {
    let certificate = text_file::read(file).map_err(|why| not_certificates(file, why))?;
    let key = livedrop_certificates::read_private(key_file);
    let key = key.map_err(|error| not_certificates(key_file, error.to_string()))?.into();
    Ok(Certificates { authority, certificate, key })
}

fn not_certificates(file: &Path, why: String) -> CommandError {
    let what = format!("{} cannot be used", file.display());
    CommandError::new(Exit::Usage, what, why, "use files created by `livedropctl cert`")
}

fn read_token(file: &Path) -> Result<String, CommandError> {
    let what = format!("the token in {} cannot be read", file.display());
    let advice = "use a file that contains one token, such as operator.token in a node's data folder";
    let text = text_file::read(file).map_err(|why| CommandError::new(Exit::Usage, what.as_str(), why, advice))?;
    let token = text.trim();
    if token.is_empty() || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(CommandError::new(Exit::Usage, what, "the file does not contain a single token", advice));
    }
    Ok(token.to_owned())
}
