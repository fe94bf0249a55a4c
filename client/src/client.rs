//! The client: sends requests, retries them and fails over between nodes.

use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use http::header::{AUTHORIZATION, CONTENT_TYPE, IF_MATCH, USER_AGENT};
use http::{HeaderName, Method};
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::{IDEMPOTENCY_KEY_HEADER, MIN_INDEX_HEADER, REQUEST_ID_HEADER};
use secrecy::{ExposeSecret, SecretString};

use crate::request::Request;
use crate::response::{self, RawResponse};
use crate::retry::{Failure, Policy, Repeat, again, leaves_open};
use crate::{Attempt, Endpoint, Endpoints, Error, ids};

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

    /// Sends a request, with retries as the policy allows. Also returns the request id.
    pub(crate) async fn send(&self, request: &Request) -> Result<(RawResponse, String), Error> {
        let (began, request_id) = (Instant::now(), ids::random_id());
        let nodes = self.endpoints.all().len() as u32;
        let mut unreached: Vec<Attempt> = Vec::new();
        // The latest failure after which a write may have been applied.
        let mut open = None;
        // The latest refusal, which says more than that another node cannot be reached.
        let mut refused = None;
        // The node that has accepted the token, and then did not know the outcome.
        let mut undecided_at = None;
        let mut is_token_local = false;
        for attempt in 1.. {
            let (place, preferred) = self.endpoints.preferred();
            let endpoint = if is_token_local { undecided_at.unwrap_or(preferred) } else { preferred };
            let mut error = match self.attempt(request, endpoint, &request_id).await {
                Ok(received) => return Ok((received, request_id)),
                Err(error) => error,
            };
            if let Error::Unreachable { tried, .. } = &mut error {
                unreached.append(tried);
                tried.clone_from(&unreached);
            }

            // A node's operator token is valid at that node only, so no other one can settle the outcome.
            if error.status() == Some(401) && undecided_at.is_some_and(|node| node != endpoint) {
                is_token_local = true;
                continue;
            }
            if error.code() == Some(code::OUTCOME_UNKNOWN) {
                undecided_at = Some(endpoint);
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
            if too_late || !again(request.repeat, failure) {
                // This attempt was certainly not applied, but an earlier one with a lost response may have been. Nodes
                // look a key up for a valid token only, and a caller with a new token would generate another key. A
                // node that fails (500) does not know the outcome of an earlier attempt either.
                let is_unchecked = match error.status() {
                    Some(401) => request.has_generated_key,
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

    async fn attempt(&self, request: &Request, endpoint: &Endpoint, request_id: &str) -> Result<RawResponse, Error> {
        let received = self.exchange(request, endpoint, request_id).await?;
        if !received.is_success() {
            return Err(Error::Refused(Box::new(received.refusal(request_id))));
        }
        self.min_index.fetch_max(received.index().unwrap_or(0), Ordering::Relaxed);
        Ok(received)
    }

    /// Sends a request to the preferred node, once. The response may be an error.
    pub(crate) async fn send_once(&self, request: &Request) -> Result<RawResponse, Error> {
        let (_, endpoint) = self.endpoints.preferred();
        self.exchange(request, endpoint, &ids::random_id()).await
    }

    /// Sends a request once. The response may be an error.
    async fn exchange(&self, request: &Request, endpoint: &Endpoint, request_id: &str) -> Result<RawResponse, Error> {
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
        request: &Request,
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

    fn build(&self, request: &Request, endpoint: &Endpoint, request_id: &str) -> reqwest::RequestBuilder {
        let mut url = endpoint.join(&request.operation.path);
        if !request.operation.query.is_empty() {
            url.set_query(Some(&request.operation.query));
        }
        let mut builder =
            self.http.request(request.operation.method.clone(), url).timeout(self.timeout.max(request.timeout));
        builder = builder.header(REQUEST_ID_HEADER, request_id).header(USER_AGENT, self.agent);
        if let Some(token) = &self.token {
            builder = builder.header(AUTHORIZATION, format!("Bearer {}", token.expose_secret()));
        }
        if let Some(key) = &request.key {
            builder = builder.header(IDEMPOTENCY_KEY_HEADER, key.as_str());
        }
        if let Some(media_type) = request.accept {
            builder = builder.header(http::header::ACCEPT, media_type);
        }
        if let Some(etag) = &request.if_match {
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
