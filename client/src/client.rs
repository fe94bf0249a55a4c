//! The client: sends requests, retries them and fails over between nodes.

use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use http::header::{AUTHORIZATION, CONTENT_TYPE, ETAG, IF_MATCH, USER_AGENT};
use http::{HeaderMap, HeaderName, Method};
use livedrop_proto::rest::cluster::Cluster;
use livedrop_proto::rest::operations::{self as op, Operation, Raw};
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::{
    IDEMPOTENCY_KEY_HEADER, INDEX_HEADER, MIN_INDEX_HEADER, NODE_HEADER, REPLAYED_HEADER, REQUEST_ID_HEADER,
};
use secrecy::{ExposeSecret, SecretString};
use serde::de::DeserializeOwned;

use crate::request::{Call, Request};
use crate::response::{self, RawResponse};
use crate::retry::{Failure, Policy, Repeat, again, leaves_open};
use crate::{Attempt, Endpoint, Endpoints, Error, ids};

/// The state version from which on all nodes honour the idempotency key of every write.
const IDEMPOTENCY_KEYS_VERSION: u32 = 3;

/// How long a node may take to start a streaming response.
const STREAM_OPEN_TIMEOUT: Duration = Duration::from_secs(10);

/// A client of one cluster. Clones share their connections, the preferred node and the highest log index.
#[derive(Debug, Clone)]
pub struct Client {
    http: reqwest::Client,
    timeout: Duration,
    /// Trusted in addition to the system's certificate authorities.
    authorities: Arc<[reqwest::Certificate]>,
    endpoints: Arc<Endpoints>,
    policy: Policy,
    token: Option<Arc<SecretString>>,
    /// The program and its version. An account's list of sessions has its name.
    agent: &'static str,
    /// The highest log index of any response: reads are at least this new.
    min_index: Arc<AtomicU64>,
}

/// A response with its most important headers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer<T> {
    pub body: T,
    /// The log index that the response reflects.
    pub index: Option<u64>,
    /// The id of the node that responded.
    pub node: Option<String>,
    /// The idempotency key was used before, and this is the original response.
    pub replayed: bool,
    /// The version, for `If-Match`.
    pub etag: Option<String>,
}

/// How long at most to wait before another node is asked.
const OVERLOADED_PAUSE: Duration = Duration::from_secs(1);

impl Client {
    /// A client without a token, with the default [`Policy`] and ten seconds for each attempt.
    pub fn new(endpoints: Endpoints) -> Self {
        Client::with_timeout(endpoints, Duration::from_secs(10))
    }

    /// `timeout` is for one attempt: a node that takes longer is abandoned for the next.
    pub fn with_timeout(endpoints: Endpoints, timeout: Duration) -> Self {
        let authorities: Arc<[reqwest::Certificate]> = Arc::new([]);
        Client {
            http: http_client(timeout, None, &authorities),
            timeout,
            authorities,
            endpoints: Arc::new(endpoints),
            policy: Policy::default(),
            token: None,
            agent: concat!("livedrop-client/", env!("CARGO_PKG_VERSION")),
            min_index: Arc::default(),
        }
    }

    /// The same client, authenticated with a bearer token or an API key.
    pub fn with_token(&self, token: impl Into<SecretString>) -> Self {
        Client { token: Some(Arc::new(token.into())), ..self.clone() }
    }

    /// The same client with its own connections, which also trusts this certificate authority. `pem` contains one
    /// certificate or several.
    ///
    /// Errors: it contains no valid certificate.
    pub fn believing(&self, pem: &str) -> Result<Self, reqwest::Error> {
        let authorities: Arc<[reqwest::Certificate]> = reqwest::Certificate::from_pem_bundle(pem.as_bytes())?.into();
        let http = builder(self.timeout, None, &authorities).build()?;
        Ok(Client { http, authorities, ..self.clone() })
    }

    pub fn with_policy(&self, policy: Policy) -> Self {
        Client { policy, ..self.clone() }
    }

    /// The same client for another program.
    pub(crate) fn with_agent(&self, agent: &'static str) -> Self {
        Client { agent, ..self.clone() }
    }

    /// The same client with its own connections, which use this local address.
    pub(crate) fn with_local_address(&self, address: Option<IpAddr>) -> Self {
        Client { http: http_client(self.timeout, address, &self.authorities), ..self.clone() }
    }

    /// The same client, for requests that may take up to `timeout`.
    pub(crate) fn with_longer_timeout(&self, timeout: Duration) -> Self {
        Client { timeout: self.timeout.max(timeout), ..self.clone() }
    }

    /// The same client, whose reads include what it has seen until now, but not what its clones see later.
    pub(crate) fn with_own_min_index(&self) -> Self {
        Client { min_index: Arc::new(self.min_index.load(Ordering::Relaxed).into()), ..self.clone() }
    }

    /// The same client, for one node only.
    pub fn at(&self, endpoint: &Endpoint) -> Self {
        Client { endpoints: Arc::new(Endpoints::new(vec![endpoint.clone()])), ..self.clone() }
    }

    pub fn endpoints(&self) -> &[Endpoint] {
        self.endpoints.all()
    }

    /// Sends a request, with retries as the policy allows, and parses the response as JSON.
    pub(crate) async fn execute<T: DeserializeOwned>(&self, call: Call<'_, T>) -> Result<Answer<T>, Error> {
        let (received, request_id) = self.send(call.request).await?;
        let body = serde_json::from_slice(&received.body).map_err(|error| Error::Unreadable {
            endpoint: received.endpoint.clone(),
            why: error.to_string(),
            request_id,
        })?;
        Ok(into_answer(&received.headers, body))
    }

    /// As `execute`, for what may be absent: `None` when the node responds with `not_found`.
    pub(crate) async fn find<T: DeserializeOwned>(&self, call: Call<'_, T>) -> Result<Option<Answer<T>>, Error> {
        match self.execute(call).await {
            Err(error) if error.status() == Some(404) && error.code() == Some(code::NOT_FOUND) => Ok(None),
            answer => answer.map(Some),
        }
    }

    /// As `execute`, for a response without a body.
    pub(crate) async fn execute_no_content(&self, call: Call<'_, ()>) -> Result<(), Error> {
        self.send(call.request).await.map(|_| ())
    }

    /// As `execute`, without parsing the response. Also returns the request id.
    pub(crate) async fn send(&self, request: Request<'_>) -> Result<(RawResponse, String), Error> {
        let (began, request_id) = (Instant::now(), ids::random_id());
        let nodes = self.endpoints.all().len() as u32;
        let mut unreached: Vec<Attempt> = Vec::new();
        // The latest failure after which a write may have been applied.
        let mut open = None;
        // The latest refusal, which says more than that another node cannot be reached.
        let mut refused = None;
        for attempt in 1.. {
            let (place, endpoint) = self.endpoints.preferred();
            let mut error = match self.attempt(&request, endpoint, &request_id).await {
                Ok(received) => return Ok((received, request_id)),
                Err(error) => error,
            };
            if let Error::Unreachable { tried, .. } = &mut error {
                unreached.append(tried);
                tried.clone_from(&unreached);
            }
            self.endpoints.fail_over_from(place);
            let pause = match error.retry_after() {
                // Limits of an account or an address count at all nodes.
                Some(delay) if attempt >= nodes || error.status() == Some(429) => delay,
                // It may be the leader, to which the others pass writes on, or a line at this node alone.
                Some(delay) if error.code() == Some(code::OVERLOADED) => delay.min(OVERLOADED_PAUSE),
                _ if attempt < nodes => Duration::ZERO,
                _ => self.policy.pause(attempt / nodes),
            };
            let too_late =
                attempt >= self.policy.attempts || began.elapsed().saturating_add(pause) > self.policy.patience;
            let failure = Failure::of(&error);
            let repeat = match request.needs_key_support
                && !too_late
                && leaves_open(failure)
                && self.supports_idempotency_keys(&request_id).await
            {
                true => Repeat::Safe,
                false => request.repeat(),
            };
            if too_late || !again(repeat, failure) {
                // This attempt was certainly not applied, but an earlier one with a lost response may have been. Nodes
                // look a key up for a valid token only, and a caller with a new token would send another key. A node
                // that fails (500) does not know the outcome of an earlier attempt either.
                let is_unchecked = match error.status() {
                    Some(401) => request.needs_key_support && !request.idempotent,
                    status => status == Some(500),
                };
                return Err(match (open, refused) {
                    (Some(open), _) if is_unchecked || again(Repeat::Unsafe, failure) => open,
                    (_, Some(refused)) if failure == Failure::NotSent => refused,
                    _ => error,
                });
            }
            if request.operation.method != Method::GET && leaves_open(failure) {
                open = Some(error);
            } else if matches!(failure, Failure::Answered { .. }) {
                refused = Some(error);
            }
            tokio::time::sleep(pause).await;
        }
        unreachable!("the loop ends with an answer or an error")
    }

    /// Whether all nodes honour the idempotency key of every write, according to any node that responds.
    async fn supports_idempotency_keys(&self, request_id: &str) -> bool {
        let request = Request::new(op::ReadCluster::new().encode());
        for _ in self.endpoints.all() {
            let (place, endpoint) = self.endpoints.preferred();
            match self.attempt(&request, endpoint, request_id).await {
                Ok(answer) => {
                    let cluster = serde_json::from_slice::<Cluster>(&answer.body);
                    return cluster.is_ok_and(|cluster| cluster.rules >= IDEMPOTENCY_KEYS_VERSION);
                }
                Err(_) => self.endpoints.fail_over_from(place),
            }
        }
        false
    }

    async fn attempt(
        &self,
        request: &Request<'_>,
        endpoint: &Endpoint,
        request_id: &str,
    ) -> Result<RawResponse, Error> {
        let received = self.exchange(request, endpoint, request_id).await?;
        if !received.is_success() {
            return Err(Error::Refused(Box::new(received.refusal(request_id))));
        }
        self.min_index.fetch_max(index(&received.headers).unwrap_or(0), Ordering::Relaxed);
        Ok(received)
    }

    /// The text that the preferred node responds with, also when it comes with an error status.
    pub(crate) async fn text(&self, call: Call<'_, Raw>) -> Result<Answer<String>, Error> {
        let (_, endpoint) = self.endpoints.preferred();
        let received = self.exchange(&call.request, endpoint, &ids::random_id()).await?;
        Ok(into_answer(&received.headers, String::from_utf8_lossy(&received.body).into_owned()))
    }

    /// Sends a request once. The response may be an error.
    async fn exchange(
        &self,
        request: &Request<'_>,
        endpoint: &Endpoint,
        request_id: &str,
    ) -> Result<RawResponse, Error> {
        let unanswered = |why| Error::Unanswered { endpoint: endpoint.clone(), why, request_id: request_id.to_owned() };
        let response = self.build(request, endpoint, request_id).send().await.map_err(|error| {
            let why = response::root_cause(&error);
            if error.is_connect() {
                let tried = vec![Attempt { endpoint: endpoint.clone(), why }];
                Error::Unreachable { tried, request_id: request_id.to_owned() }
            } else {
                unanswered(why)
            }
        })?;
        RawResponse::read(response, endpoint, request.answer_max).await.map_err(unanswered)
    }

    /// Starts a streaming response at the preferred node, and fails over on an error. The whole response may take
    /// `time`.
    pub(crate) async fn open_stream(
        &self,
        request: &Request<'_>,
        headers: &[(&'static str, String)],
        time: Duration,
        request_id: &str,
    ) -> Result<reqwest::Response, Error> {
        let (place, endpoint) = self.endpoints.preferred();
        let headers = headers.iter().map(|(name, value)| (HeaderName::from_static(name), value));
        let builder = headers
            .fold(self.build(request, endpoint, request_id).timeout(time), |builder, (name, value)| {
                builder.header(name, value)
            });
        let error = match tokio::time::timeout(STREAM_OPEN_TIMEOUT, builder.send()).await {
            Ok(Ok(response)) if response.status().is_success() => return Ok(response),
            Ok(Ok(response)) => match RawResponse::read(response, endpoint, request.answer_max).await {
                Ok(received) => Error::Refused(Box::new(received.refusal(request_id))),
                Err(why) => unreachable_error(endpoint, why, request_id),
            },
            Ok(Err(error)) => unreachable_error(endpoint, response::root_cause(&error), request_id),
            Err(_) => unreachable_error(endpoint, "timed out".to_owned(), request_id),
        };
        self.endpoints.fail_over_from(place);
        Err(error)
    }

    fn build(&self, request: &Request<'_>, endpoint: &Endpoint, request_id: &str) -> reqwest::RequestBuilder {
        let mut url = endpoint.join(&request.operation.path);
        if !request.operation.query.is_empty() {
            url.set_query(Some(&request.operation.query));
        }
        let mut builder = self.http.request(request.operation.method.clone(), url).timeout(self.timeout);
        builder = builder.header(REQUEST_ID_HEADER, request_id).header(USER_AGENT, self.agent);
        if let Some(token) = &self.token {
            builder = builder.header(AUTHORIZATION, format!("Bearer {}", token.expose_secret()));
        }
        if let Some(key) = request.key {
            builder = builder.header(IDEMPOTENCY_KEY_HEADER, key.as_str());
        }
        if let Some(media_type) = request.accept {
            builder = builder.header(http::header::ACCEPT, media_type);
        }
        if let Some(etag) = request.if_match {
            builder = builder.header(IF_MATCH, etag);
        }
        let min_index = self.min_index.load(Ordering::Relaxed);
        if request.operation.method == Method::GET && min_index > 0 {
            builder = builder.header(MIN_INDEX_HEADER, min_index);
        }
        match &request.operation.body {
            Some(body) => builder.header(CONTENT_TYPE, body.media_type).body(body.content.clone()),
            None => builder,
        }
    }
}

fn http_client(timeout: Duration, from: Option<IpAddr>, authorities: &[reqwest::Certificate]) -> reqwest::Client {
    // A minimal system has no root certificates, and plain HTTP needs none.
    let without_system_roots = |_| builder(timeout, from, &[]).tls_certs_only(authorities.iter().cloned()).build();
    let client = builder(timeout, from, authorities).build().or_else(without_system_roots);
    client.expect("the configuration was validated before")
}

fn builder(timeout: Duration, from: Option<IpAddr>, authorities: &[reqwest::Certificate]) -> reqwest::ClientBuilder {
    reqwest::Client::builder()
        .connect_timeout(timeout.min(Duration::from_secs(2)))
        .local_address(from)
        .redirect(reqwest::redirect::Policy::none())
        .tls_certs_merge(authorities.iter().cloned())
}

fn unreachable_error(endpoint: &Endpoint, why: String, request_id: &str) -> Error {
    let tried = vec![Attempt { endpoint: endpoint.clone(), why }];
    Error::Unreachable { tried, request_id: request_id.to_owned() }
}

fn into_answer<T>(headers: &HeaderMap, body: T) -> Answer<T> {
    let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).map(str::to_owned);
    Answer {
        body,
        index: index(headers),
        node: text(NODE_HEADER),
        replayed: text(REPLAYED_HEADER).as_deref() == Some("true"),
        etag: text(ETAG.as_str()),
    }
}

fn index(headers: &HeaderMap) -> Option<u64> {
    headers.get(INDEX_HEADER)?.to_str().ok()?.parse().ok()
}
