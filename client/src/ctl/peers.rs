//! Calls to the nodes' peer ports, for commands that change the cluster.

use clap::Args;
use livedrop_certificates::{CertificateInfo, is_signed_by};
use livedrop_proto::backup_file::MAY_DECLINE_HEADER;
use livedrop_proto::rest::cluster::NodeRole;
use secrecy::SecretString;
use tonic::{Code, Request, Status};

use super::cert::clock;
use super::context::Context;
use super::error::{CommandError, Exit};
use crate::peer_client::{Certificates, OperateError, Peers, Wire};
use crate::tls_failure::NEW_CERTIFICATE;

/// Which peer ports are asked.
#[derive(Debug, Clone, Args)]
pub struct PeerArgs {
    /// The peer addresses of the members, host:port, separated by commas [default: as reported by the nodes in
    /// --endpoints]
    #[arg(long = "peer", env = "LIVEDROPCTL_PEER", global = true, value_name = "HOST:PORT,…", value_delimiter = ',')]
    peers: Vec<String>,
}

impl PeerArgs {
    /// Calls the peer ports in turn until a node responds, with the certificate or the tokens of the flags, or with the
    /// stored session.
    pub async fn call<T>(
        &self,
        context: &Context,
        what: &str,
        call: impl AsyncFn(Wire) -> Result<T, Status>,
    ) -> Result<T, CommandError> {
        self.try_call(context, what, call).await?.map_err(|error| command_error(&error, what))
    }

    /// As [`PeerArgs::call`]; returns the nodes' error, so that the caller can retry.
    pub async fn try_call<T>(
        &self,
        context: &Context,
        what: &str,
        call: impl AsyncFn(Wire) -> Result<T, Status>,
    ) -> Result<Result<T, OperateError>, CommandError> {
        let addresses = self.addresses(context, what, false).await?;
        self.call_at(context, what, addresses, call).await
    }

    /// As [`PeerArgs::try_call`], but each attempt begins with another node. A node that is cut off from the others may
    /// accept a call, and fail only in the stream of its progress.
    pub async fn try_call_in_turn<T>(
        &self,
        context: &Context,
        what: &str,
        attempt: usize,
        call: impl AsyncFn(Wire) -> Result<T, Status>,
    ) -> Result<Result<T, OperateError>, CommandError> {
        let mut addresses = self.addresses(context, what, false).await?;
        let first = attempt % addresses.len().max(1);
        addresses.rotate_left(first);
        self.call_at(context, what, addresses, call).await
    }

    /// As [`PeerArgs::call`], but tries the leader last, to keep load off it.
    pub async fn call_follower<T>(
        &self,
        context: &Context,
        what: &str,
        call: impl AsyncFn(Wire) -> Result<T, Status>,
    ) -> Result<T, CommandError> {
        let addresses = self.addresses(context, what, true).await?;
        self.call_at(context, what, addresses, call).await?.map_err(|error| command_error(&error, what))
    }

    /// As [`PeerArgs::call_follower`], but a node in poor health gets the `message` only if no other can take it.
    pub async fn call_healthy_follower<M: Clone, T>(
        &self,
        context: &Context,
        what: &str,
        message: M,
        call: impl AsyncFn(Wire, Request<M>) -> Result<T, Status>,
    ) -> Result<T, CommandError> {
        let offer = async |wire| {
            let mut request = Request::new(message.clone());
            request.metadata_mut().insert(MAY_DECLINE_HEADER, 1.into());
            call(wire, request).await
        };
        let insist = async |wire| call(wire, Request::new(message.clone())).await;

        let addresses = self.addresses(context, what, true).await?;
        let mut result = self.call_at(context, what, addresses.clone(), offer).await?;
        // An operator token may be valid only on the node that has declined.
        if result.as_ref().is_err_and(|error| matches!(error.code(), Code::Unavailable | Code::Unauthenticated)) {
            result = self.call_at(context, what, addresses, insist).await?;
        }
        result.map_err(|error| command_error(&error, what))
    }

    async fn call_at<T>(
        &self,
        context: &Context,
        what: &str,
        addresses: Vec<String>,
        call: impl AsyncFn(Wire) -> Result<T, Status>,
    ) -> Result<Result<T, OperateError>, CommandError> {
        if let Some(certificates) = &context.certificates {
            let peers = Peers::secured(&addresses, certificates).map_err(|error| command_error(&error, what))?;
            return fail_on_tls(peers.ask(&call).await, Some(certificates), what);
        }
        let peers =
            |tokens: &[SecretString]| Peers::new(&addresses, tokens).map_err(|error| command_error(&error, what));
        let tokens = context.tokens(what)?;
        match peers(&tokens)?.ask(&call).await {
            Err(error) if error.code() == Code::Unauthenticated && context.has_no_token_flag() => {
                let fresh = context.refresh_token(&context.client, what).await?;
                Ok(peers(&[fresh])?.ask(&call).await)
            }
            result => fail_on_tls(result, None, what),
        }
    }

    async fn addresses(&self, context: &Context, what: &str, leader_last: bool) -> Result<Vec<String>, CommandError> {
        if !self.peers.is_empty() {
            return Ok(self.peers.clone());
        }
        let mut cluster = context.cluster(what).await?;
        if leader_last {
            cluster.nodes.sort_by_key(|node| node.role == NodeRole::Leader);
        }
        // Reachable nodes first: connecting to one that is down takes a while.
        let (reachable, unreachable): (Vec<_>, Vec<_>) = cluster.nodes.into_iter().partition(|node| node.reachable);
        Ok(reachable.into_iter().chain(unreachable).map(|node| node.peer).filter(|peer| !peer.is_empty()).collect())
    }
}

/// Makes a failure of TLS the outer error, which callers do not retry.
fn fail_on_tls<T>(
    result: Result<T, OperateError>,
    own: Option<&Certificates>,
    what: &str,
) -> Result<Result<T, OperateError>, CommandError> {
    match result.as_ref().err().and_then(|error| tls_error(error, own, what)) {
        Some(error) => Err(error),
        None => Ok(result),
    }
}

/// Explains a failure of TLS at a peer port. `None` for other errors.
fn tls_error(error: &OperateError, own: Option<&Certificates>, what: &str) -> Option<CommandError> {
    let OperateError::Refused { address, .. } = error else { return None };
    let (cause, advice) = match error.tls_failure() {
        Some(failure) => (failure.cause.to_owned(), failure.advice),
        // In TLS 1.3 a node refuses a certificate after the client has begun to send, so the client may see the closed
        // connection before the alert.
        None if error.is_of_connection() && error.code() != Code::Unavailable => (defect(own?)?, NEW_CERTIFICATE),
        None => return None,
    };
    Some(CommandError::new(Exit::Unreachable, what, format!("{address}: {cause} ({error})"), advice))
}

/// What is wrong with the user's certificate, as far as the files show it.
fn defect(own: &Certificates) -> Option<String> {
    let info = CertificateInfo::from_pem(&own.certificate).ok()?;
    if !is_signed_by(&own.certificate, &own.authority) {
        return Some("your certificate is not signed by the CA in --authority".to_owned());
    }
    match clock::now() {
        now if now < info.not_before => {
            Some(format!("your certificate is not valid before {}", info.not_before_text()))
        }
        now if now > info.not_after => Some(format!("your certificate expired at {}", info.not_after_text())),
        _ => None,
    }
}

/// Explains an error of the peer ports.
pub fn command_error(error: &OperateError, what: &str) -> CommandError {
    let (exit, advice) = match error.code() {
        _ if matches!(error, OperateError::Certificates(_)) => {
            (Exit::Usage, "check the files with `livedropctl cert show`, and that the key belongs to --certificate")
        }
        Code::Unauthenticated => (Exit::Refused, "run `livedropctl login` as an operator, or use --token-file"),
        Code::PermissionDenied => (Exit::Refused, "use an operator's certificate or account"),
        Code::InvalidArgument => (Exit::Usage, "see --help"),
        Code::NotFound => (Exit::NotFound, "list the members with `livedropctl member list`"),
        Code::FailedPrecondition | Code::Aborted | Code::AlreadyExists | Code::ResourceExhausted | Code::DataLoss => {
            (Exit::Refused, "")
        }
        Code::Unavailable => {
            let advice = "check `livedropctl status`, then repeat it; completed steps are not repeated; nodes with \
                          certificates need --authority and --certificate";
            (Exit::Unreachable, advice)
        }
        Code::Unimplemented => (Exit::Failed, "use a livedropctl of the same version as the nodes"),
        _ if error.is_of_connection() => {
            let advice = "the node has stopped, or it refuses the connection and logs why: nodes with certificates need \
                          --authority and a --certificate of their cluster. Then repeat it; completed steps are not repeated";
            (Exit::Failed, advice)
        }
        _ => (Exit::Failed, "repeat it; completed steps are not repeated"),
    };
    let why = match error {
        OperateError::Refused { address, .. } if error.code() == Code::Unavailable => format!("{address}: {error}"),
        other => other.to_string(),
    };
    CommandError::new(exit, what, why, advice)
}
