//! A client for the peer ports of the nodes, for operators.
//!
//! [`Peers`] holds addresses and credentials, and [`Peers::ask`] tries one node after the other until one responds.
//! Every gRPC service of the peer port can be called over the [`Wire`] that it provides.

use std::time::Duration;

use secrecy::{ExposeSecret, SecretString};
use tonic::metadata::{Ascii, MetadataValue};
use tonic::service::Interceptor;
use tonic::service::interceptor::InterceptedService;
use tonic::transport::{Certificate, Channel, ClientTlsConfig, Endpoint, Identity};
use tonic::{Code, Request, Status};

use crate::tls_failure::TlsFailure;

/// The timeout of a connection attempt.
const CONNECT: Duration = Duration::from_secs(2);
/// The interval of keep-alive pings: a membership change may send nothing for minutes.
const KEEPALIVE: Duration = Duration::from_secs(5);

/// A connection to one node, which adds the bearer token, if any, to every call.
pub type Wire = InterceptedService<Channel, Bearer>;

/// Why a call failed on all nodes.
#[derive(Debug, thiserror::Error)]
pub enum OperateError {
    #[error("{address:?} is not the address of a peer port (write host:port)")]
    Address { address: String },
    #[error("a token that is not one word of ASCII cannot be shown")]
    Token,
    #[error("the certificates cannot be used: {0}")]
    Certificates(String),
    /// The status of the last node that responded, or why none could be reached.
    #[error("{}", describe_status(.status))]
    Refused { address: String, status: Box<Status> },
}

impl OperateError {
    pub fn code(&self) -> Code {
        match self {
            OperateError::Address { .. } | OperateError::Token | OperateError::Certificates(_) => Code::InvalidArgument,
            OperateError::Refused { status, .. } => status.code(),
        }
    }

    /// Whether the connection failed. A status that a node has sent has no source.
    pub(crate) fn is_of_connection(&self) -> bool {
        matches!(self, OperateError::Refused { status, .. } if std::error::Error::source(&**status).is_some())
    }

    pub(crate) fn tls_failure(&self) -> Option<&'static TlsFailure> {
        TlsFailure::of(&self.to_string()).filter(|_| self.is_of_connection())
    }
}

/// Adds the bearer token to every call.
#[derive(Clone)]
pub struct Bearer(Option<MetadataValue<Ascii>>);

/// Credentials for mutual TLS, in PEM: the cluster's certificate authority, and the operator's certificate with its
/// key.
#[derive(Clone)]
pub struct Certificates {
    pub authority: String,
    pub certificate: String,
    pub key: SecretString,
}

impl Interceptor for Bearer {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        if let Some(token) = &self.0 {
            request.metadata_mut().insert("authorization", token.clone());
        }
        Ok(request)
    }
}

/// The peer ports of a cluster, and the credentials for them.
pub struct Peers {
    channels: Vec<(String, Channel)>,
    tokens: Vec<Bearer>,
}

impl Peers {
    /// `addresses` are `host:port`. Connects on first use.
    ///
    /// Errors: `Address`, `Token`.
    pub fn new(addresses: &[String], tokens: &[SecretString]) -> Result<Self, OperateError> {
        let channels = addresses.iter().map(|address| Ok((address.clone(), endpoint(address, "http")?.connect_lazy())));
        let bearer = |token: &SecretString| {
            let mut value: MetadataValue<Ascii> =
                format!("Bearer {}", token.expose_secret()).parse().map_err(|_| OperateError::Token)?;
            value.set_sensitive(true);
            Ok(Bearer(Some(value)))
        };
        Ok(Peers {
            channels: channels.collect::<Result<_, _>>()?,
            tokens: tokens.iter().map(bearer).collect::<Result<_, _>>()?,
        })
    }

    /// As [`new`](Peers::new), for ports with mutual TLS, which need no token.
    ///
    /// Errors: `Address`, `Certificates`.
    pub fn secured(addresses: &[String], certificates: &Certificates) -> Result<Self, OperateError> {
        let tls = ClientTlsConfig::new()
            .ca_certificate(Certificate::from_pem(&certificates.authority))
            .identity(Identity::from_pem(&certificates.certificate, certificates.key.expose_secret()));
        let wrong = |error: tonic::transport::Error| {
            OperateError::Certificates(std::error::Error::source(&error).map_or(error.to_string(), ToString::to_string))
        };
        let channel = |address: &String| {
            let endpoint = endpoint(address, "https")?.tls_config(tls.clone()).map_err(wrong)?;
            Ok((address.clone(), endpoint.connect_lazy()))
        };
        let channels = addresses.iter().map(channel).collect::<Result<_, _>>()?;
        Ok(Peers { channels, tokens: vec![Bearer(None)] })
    }

    /// Tries all nodes and tokens in turn until a node responds. Nodes that cannot be reached, fail in TLS or know no
    /// leader, and tokens that are invalid there, are skipped.
    ///
    /// Errors: `Refused`.
    pub async fn ask<T>(&self, call: impl AsyncFn(Wire) -> Result<T, Status>) -> Result<T, OperateError> {
        let mut refused = None;
        for (address, channel) in &self.channels {
            for token in &self.tokens {
                let status = match call(InterceptedService::new(channel.clone(), token.clone())).await {
                    Ok(answer) => return Ok(answer),
                    Err(status) => status,
                };
                let error = OperateError::Refused { address: address.clone(), status: Box::new(status) };
                match error.code() {
                    Code::Unauthenticated => refused = Some(error),
                    code if code == Code::Unavailable || error.tls_failure().is_some() => {
                        // A node's response says more than a TLS failure, and that says more than no connection.
                        let rank = |error: &OperateError| (!error.is_of_connection(), error.tls_failure().is_some());
                        if refused.as_ref().is_none_or(|earlier| rank(earlier) < rank(&error)) {
                            refused = Some(error);
                        }
                        break;
                    }
                    _ => return Err(error),
                }
            }
        }
        Err(refused.unwrap_or_else(|| OperateError::Refused {
            address: String::new(),
            status: Box::new(Status::unauthenticated("no node and no token was given")),
        }))
    }
}

/// The endpoint of an address, with its timeouts.
fn endpoint(address: &str, scheme: &str) -> Result<Endpoint, OperateError> {
    let wrong = || OperateError::Address { address: address.to_owned() };
    if !address.rsplit_once(':').is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok()) {
        return Err(wrong());
    }
    let endpoint = Endpoint::from_shared(format!("{scheme}://{address}")).map_err(|_| wrong())?;
    Ok(endpoint.connect_timeout(CONNECT).http2_keep_alive_interval(KEEPALIVE).keep_alive_timeout(KEEPALIVE))
}

/// A status on one line, with the causes that its own message leaves out.
fn describe_status(status: &Status) -> String {
    let mut cause: Option<&dyn std::error::Error> = std::error::Error::source(status);
    let mut text = status.message().to_owned();
    while let Some(error) = cause {
        let more = error.to_string();
        if !text.contains(&more) {
            text = format!("{text}: {more}");
        }
        cause = error.source();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn unreachable_nodes_and_invalid_tokens_are_skipped() {
        let addresses = ["a:1", "b:2", "c:3"].map(str::to_owned);
        let tokens = ["bad", "good"].map(SecretString::from);
        let peers = Peers::new(&addresses, &tokens).expect("valid addresses");
        let calls = std::sync::Mutex::new(0);
        let answer = peers
            .ask(async |_wire| {
                let mut calls = calls.lock().unwrap();
                *calls += 1;
                match *calls {
                    1 => Err(Status::unavailable("down")),
                    2 => Err(Status::unauthenticated("bad")),
                    _ => Ok(*calls),
                }
            })
            .await;
        assert_eq!(answer.ok(), Some(3));
    }

    #[tokio::test]
    async fn a_decision_of_one_node_is_final() {
        let peers = Peers::new(&["a:1".into(), "b:2".into()], &["t".into()]).expect("valid addresses");
        let calls = std::sync::Mutex::new(0);
        let refused = peers
            .ask(async |_wire| {
                *calls.lock().unwrap() += 1;
                Err::<(), _>(Status::failed_precondition("no"))
            })
            .await;
        assert_eq!((refused.map_err(|error| error.code()), *calls.lock().unwrap()), (Err(Code::FailedPrecondition), 1));
    }

    #[test]
    fn invalid_addresses_are_refused() {
        for address in ["", "9091", "host", ":9091", "http://a", "a:99999"] {
            assert!(Peers::new(&[address.to_owned()], &[]).is_err(), "{address}");
        }
    }

    #[tokio::test]
    async fn a_tls_failure_is_reported_rather_than_a_node_that_is_down() {
        let peers = Peers::new(&["a:1", "b:2", "c:3"].map(str::to_owned), &["t".into()]).expect("valid addresses");
        let failed = |code, message: &str| {
            let mut status = Status::new(code, "transport error");
            status.set_source(std::sync::Arc::new(std::io::Error::other(message.to_owned())));
            status
        };
        let down = || failed(Code::Unavailable, "Connection refused");
        let statuses = [down(), failed(Code::Unknown, "received fatal alert: DecryptError"), down()];
        let statuses = std::sync::Mutex::new(statuses.into_iter());
        let refused = peers.ask(async |_wire| Err::<(), _>(statuses.lock().unwrap().next().unwrap())).await;
        assert!(refused.unwrap_err().tls_failure().is_some());
        assert_eq!(statuses.lock().unwrap().len(), 0, "another node may accept the certificate");
    }
}
