//! Connections to push services. The task that sends a push also moves its bytes: a client that hands requests to a task
//! for each connection spends most of its time on that.

use std::error::Error;
use std::pin::{Pin, pin};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use anyhow::Context;
use bytes::Bytes;
use http::header::{HOST, USER_AGENT};
use http::{HeaderMap, HeaderValue, Method, Request, Response, Uri};
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::Incoming;
use hyper::client::conn::http1;
use hyper_rustls::{HttpsConnector, MaybeHttpsStream};
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioIo;
use reqwest::Url;
use reqwest::dns::Resolve;
use tokio::net::TcpStream;
use tokio::select;
use tokio::time::{Instant, timeout};
use tower::ServiceExt;
use url::Position;

use crate::webhooks::address::AddressError;
use crate::webhooks::resolver::{PublicAddressResolver, SystemResolver, UnknownHost};
use crate::webhooks::send::{self, RESPONSE_BYTES_MAX, Settings};
use livedrop_http_client::http_client;
use livedrop_http_client::http_response;

/// How long a connection is kept without a request. Servers close theirs after a minute or more, and a push that is on its
/// way just then is lost.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// How long the rest of an answer may take.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(1);
const CLOSED: &str = "the connection was closed before there was a response";

/// Opens connections, and posts over them.
pub struct Connector {
    connector: HttpsConnector<HttpConnector<PublicAddressResolver>>,
    deadline: Duration,
}

/// The host of a push service, with its unused connections.
pub struct Host {
    /// Without a path.
    uri: Uri,
    header: HeaderValue,
    idle: Mutex<Vec<(Connection, Instant)>>,
}

type Transfer = http1::Connection<MaybeHttpsStream<TokioIo<TcpStream>>, Full<Bytes>>;

struct Connection {
    requests: http1::SendRequest<Full<Bytes>>,
    /// Moves the bytes, and ends when the connection is closed. `None` afterwards.
    transfer: Option<Pin<Box<Transfer>>>,
}

/// What of an answer counts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    pub status: u16,
    pub retry_after: Option<Duration>,
    /// Apple's name for what is wrong, such as `BadJwtToken`.
    pub reason: Option<String>,
}

/// Why there is no answer.
#[derive(Debug, PartialEq, Eq)]
pub struct NoAnswer {
    /// A sentence that users may see.
    pub why: String,
    /// Nothing was sent, so another try cannot be a second push.
    pub is_unsent: bool,
}

impl Connector {
    pub fn new(settings: &Settings) -> anyhow::Result<Self> {
        Connector::with_resolver(settings, SystemResolver)
    }

    fn with_resolver(settings: &Settings, names: impl Resolve + 'static) -> anyhow::Result<Self> {
        let mut tcp = HttpConnector::new_with_resolver(PublicAddressResolver::new(names, settings.allow_private));
        tcp.enforce_http(false);
        tcp.set_nodelay(true);
        let tls = http_client::tls().context("reading the system's certificates")?;
        let mut connector = HttpsConnector::from((tcp, tls));
        if !settings.allow_private {
            connector.enforce_https();
        }
        Ok(Connector { connector, deadline: settings.deadline })
    }

    /// Posts once.
    pub async fn post(&self, host: &Host, path: Uri, headers: HeaderMap, body: Bytes) -> Result<Answer, NoAnswer> {
        let mut request = Request::new(Full::new(body));
        (*request.method_mut(), *request.uri_mut(), *request.headers_mut()) = (Method::POST, path, headers);
        request.headers_mut().insert(HOST, host.header.clone());
        request.headers_mut().insert(USER_AGENT, HeaderValue::from_static(send::USER_AGENT));
        let answered = timeout(self.deadline, self.exchange(host, request)).await;
        let (mut connection, response) = answered.unwrap_or_else(|_| Err(NoAnswer::lost("the request timed out")))?;
        let retry_after = http_response::retry_after(response.headers());
        let status = response.status().as_u16();
        let body = timeout(DRAIN_TIMEOUT, connection.drive(read_short(response.into_body()))).await.ok().flatten();
        // A connection can be used again only after its response was read.
        if body.is_some() {
            host.keep(connection);
        }
        let reason = body.filter(|_| status >= 400).and_then(|body| reason(&body));
        Ok(Answer { status, retry_after, reason })
    }

    /// Returns the response when its head is there, and the connection, which has the rest.
    async fn exchange(
        &self,
        host: &Host,
        mut request: Request<Full<Bytes>>,
    ) -> Result<(Connection, Response<Incoming>), NoAnswer> {
        loop {
            let (mut connection, is_new) = match host.take_idle().await {
                Some(connection) => (connection, false),
                None => (self.connect(host).await?, true),
            };
            let response = connection.requests.try_send_request(request);
            match connection.drive(response).await {
                Ok(response) => return Ok((connection, response)),
                // It was closed at the moment when it was used again.
                Err(mut error) => match error.take_message() {
                    Some(unsent) if !is_new => request = unsent,
                    unsent => return Err(NoAnswer { is_unsent: unsent.is_some(), ..NoAnswer::lost(CLOSED) }),
                },
            }
        }
    }

    async fn connect(&self, host: &Host) -> Result<Connection, NoAnswer> {
        let unsent = |why| NoAnswer { why, is_unsent: true };
        let stream = self.connector.clone().oneshot(host.uri.clone()).await;
        let stream = stream.map_err(|error| unsent(describe(&*error)))?;
        let (requests, transfer) = http1::handshake(stream).await.map_err(|_| unsent(CLOSED.to_owned()))?;
        Ok(Connection { requests, transfer: Some(Box::pin(transfer)) })
    }
}

impl NoAnswer {
    /// The request may have arrived.
    pub fn lost(why: &str) -> Self {
        NoAnswer { why: why.to_owned(), is_unsent: false }
    }
}

impl Host {
    /// `None` if the URL has no host that a request can name.
    pub fn new(url: &Url) -> Option<Self> {
        let uri = url[..Position::BeforePath].parse().ok()?;
        let header = HeaderValue::from_str(&url[Position::BeforeHost..Position::AfterPort]).ok()?;
        Some(Host { uri, header, idle: Mutex::default() })
    }

    async fn take_idle(&self) -> Option<Connection> {
        loop {
            let (mut connection, used_at) = self.idle.lock().unwrap_or_else(PoisonError::into_inner).pop()?;
            if used_at.elapsed() < IDLE_TIMEOUT && connection.is_open().await {
                return Some(connection);
            }
        }
    }

    fn keep(&self, connection: Connection) {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner).push((connection, Instant::now()));
    }

    /// Closes the connections that were not used for a while.
    pub fn close_idle(&self) {
        let mut idle = self.idle.lock().unwrap_or_else(PoisonError::into_inner);
        idle.retain(|(_, used_at)| used_at.elapsed() < IDLE_TIMEOUT);
    }
}

impl Connection {
    /// Whether it takes another request. Nothing was read from it since the last one.
    async fn is_open(&mut self) -> bool {
        let Some(transfer) = &mut self.transfer else { return false };
        select! {
            biased;
            _ = transfer => false,
            ready = self.requests.ready() => ready.is_ok(),
        }
    }

    /// Moves bytes until the work is done that waits for them.
    async fn drive<T>(&mut self, work: impl Future<Output = T>) -> T {
        let mut work = pin!(work);
        if let Some(transfer) = &mut self.transfer {
            select! {
                biased;
                done = &mut work => return done,
                _ = transfer => {}
            }
        }
        // The connection was closed. What had come before that is still there.
        self.transfer = None;
        work.await
    }
}

async fn read_short(body: Incoming) -> Option<Bytes> {
    Some(Limited::new(body, RESPONSE_BYTES_MAX).collect().await.ok()?.to_bytes())
}

/// Only a single word is passed on: anybody can name a server, and must not be able to read its responses.
fn reason(body: &[u8]) -> Option<String> {
    let body: serde_json::Value = serde_json::from_slice(body).ok()?;
    let is_word = |reason: &&str| (1..=40).contains(&reason.len()) && reason.bytes().all(|it| it.is_ascii_alphabetic());
    body["reason"].as_str().filter(is_word).map(str::to_owned)
}

/// Why there is no connection, without the addresses that the original message may contain.
fn describe(error: &(dyn Error + 'static)) -> String {
    let mut causes = std::iter::successors(Some(error), |cause| (*cause).source());
    let known = causes.find(|cause| cause.is::<AddressError>() || cause.is::<UnknownHost>());
    known.map_or_else(|| "the connection failed".to_owned(), ToString::to_string)
}

#[cfg(test)]
mod tests;
