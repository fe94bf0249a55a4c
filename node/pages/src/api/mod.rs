//! An in-process client of the REST API, which acts on behalf of the visitor of a page.

use std::marker::PhantomData;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use bytes::Bytes;
use http::header::{ACCEPT_LANGUAGE, AUTHORIZATION, CONTENT_TYPE, ETAG, USER_AGENT};
use http::{Extensions, HeaderMap, HeaderName, HeaderValue, Request, Response, StatusCode};
use http_body_util::BodyExt;
use livedrop_pages_interface::ForwardedExtensions;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations::{self as op, Operation};
use livedrop_proto::rest::orders::PlaceOrder;
use livedrop_proto::rest::{
    IDEMPOTENCY_KEY_HEADER, INDEX_HEADER, MIN_INDEX_HEADER, NODE_HEADER, Problem, REQUEST_ID_HEADER,
};
use livedrop_translations::Language;
use serde::de::DeserializeOwned;
use tower::ServiceExt;

use crate::engine::{
    Belongings, Call, ClickCheck, Engine, GuestHold, GuestTap, LinkedOrder, MailedPicks, Participation, Picks, Reply,
    SignedIn,
};
use crate::serving::error_page::PageError;

/// The two ways to the API of this node.
#[derive(Clone)]
pub struct ApiHandle {
    pub router: Router,
    pub engine: Arc<dyn Engine>,
}

/// A client for one visitor.
#[derive(Clone)]
pub struct ApiClient {
    api: ApiHandle,
    /// The extensions of the page's request: the client address, the request id.
    extensions: Arc<Extensions>,
    request_id: Option<HeaderValue>,
    /// By it people recognize their sessions.
    user_agent: Option<HeaderValue>,
    /// The access token of the session.
    token: Option<Arc<str>>,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    /// The node that answered last, and the log index of its answer.
    last_response: Option<(u64, u64)>,
    /// The log index of the visitor's newest write. Reads are at least this new, so that people see what they have just
    /// saved even when their node lags behind the leader.
    min_index: Option<u64>,
    /// The idempotency key of the form that is being processed.
    idempotency_key: Option<String>,
    /// In seconds, from the last response that had it.
    retry_after: Option<u64>,
}

impl ApiClient {
    /// An unauthenticated client for the sender of a request with these headers and extensions. `min_index` is the log
    /// index of their newest write.
    pub fn for_request(api: ApiHandle, headers: &HeaderMap, extensions: Extensions, min_index: Option<u64>) -> Self {
        // A clone would keep the buffer that the whole request was read into, for as long as a live stream is open.
        let copy = |value: &HeaderValue| HeaderValue::from_bytes(value.as_bytes()).ok();
        ApiClient {
            api,
            extensions: Arc::new(extensions),
            request_id: headers.get(REQUEST_ID_HEADER).and_then(copy),
            user_agent: headers.get(USER_AGENT).and_then(copy),
            token: None,
            state: Arc::new(Mutex::new(State { min_index, ..State::default() })),
        }
    }

    /// An unauthenticated client without a request.
    pub fn anonymous(api: ApiHandle) -> Self {
        ApiClient {
            api,
            extensions: Arc::default(),
            request_id: None,
            user_agent: None,
            token: None,
            state: Arc::default(),
        }
    }

    /// A client for the same request that knows nothing of its visitor.
    pub fn for_everybody(&self) -> Self {
        ApiClient { token: None, user_agent: None, state: Arc::default(), ..self.clone() }
    }

    /// Authenticates with a session's access token.
    pub fn with_token(mut self, access_token: &str) -> Self {
        self.token = Some(access_token.into());
        self
    }

    /// The id of this request in the logs of all nodes.
    pub fn request_id(&self) -> Option<String> {
        Some(self.request_id.as_ref()?.to_str().ok()?.to_owned())
    }

    /// The node that answered last, and the log index of its answer.
    pub fn last_response(&self) -> Option<(u64, u64)> {
        self.state().last_response
    }

    /// The log index of the visitor's newest write, if known.
    pub fn min_index(&self) -> Option<u64> {
        self.state().min_index
    }

    /// How long the API has last asked to wait.
    pub fn retry_after(&self) -> Option<Duration> {
        self.state().retry_after.map(Duration::from_secs)
    }

    /// Sets the key that [`idempotent`](RequestBuilder::idempotent) requests carry from now on.
    pub fn set_idempotency_key(&self, key: &str) {
        self.state().idempotency_key = Some(key.to_owned());
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no panic while locked")
    }

    fn record_response(&self, changes: bool, headers: &HeaderMap) {
        let text = |name| headers.get(name)?.to_str().ok();
        if let Some(seconds) = text("retry-after").and_then(|seconds| seconds.parse().ok()) {
            self.state().retry_after = Some(seconds);
        }
        let number = |name| text(name)?.parse().ok();
        if let (Some(node), Some(index)) = (number(NODE_HEADER), number(INDEX_HEADER)) {
            self.record_index(changes, node, index);
        }
    }

    fn record_index(&self, changes: bool, node: u64, index: u64) {
        let mut state = self.state();
        state.last_response = Some((node, index));
        if changes {
            state.min_index = state.min_index.max(Some(index));
        }
    }

    /// See [`Engine::now`].
    pub fn now(&self) -> jiff::Timestamp {
        self.api.engine.now()
    }

    pub fn has_late_mail(&self) -> bool {
        self.api.engine.has_late_mail()
    }

    /// See [`Engine::picture_size`].
    pub fn picture_size(&self, picture_id: &str) -> Option<(u32, u32)> {
        self.api.engine.picture_size(picture_id)
    }

    /// See [`Engine::read_account`].
    pub async fn read_account(&self, checks_inbox: bool) -> Result<SignedIn, PageError> {
        self.result_of(false, self.api.engine.read_account(self.call(), checks_inbox).await)
    }

    /// See [`Engine::read_helper`]. `None` if the token is no valid helper's link.
    pub async fn read_helper(&self) -> Result<Option<crate::engine::Helper>, PageError> {
        match self.result_of(false, self.api.engine.read_helper(self.call()).await) {
            Err(PageError::Refused(problem)) if problem.status == 401 => Ok(None),
            result => result.map(Some),
        }
    }

    /// See [`Engine::read_participation`].
    pub async fn read_participation(&self, drop_id: &str) -> Result<Participation, PageError> {
        self.result_of(false, self.api.engine.read_participation(self.call(), drop_id).await)
    }

    /// See [`Engine::read_room_picks`].
    pub async fn read_room_picks(
        &self,
        drop_id: &str,
        account_id: &str,
        has_opened: bool,
    ) -> Result<Option<Picks>, PageError> {
        self.result_of(false, self.api.engine.read_room_picks(drop_id, account_id, has_opened).await)
    }

    /// See [`Engine::let_winners_go_first`].
    pub async fn let_winners_go_first(&self) {
        self.api.engine.let_winners_go_first().await;
    }

    /// See [`Engine::read_mailed_order`].
    pub async fn read_mailed_order(&self, token: &str) -> Result<Option<Order>, PageError> {
        self.result_of(false, self.api.engine.read_mailed_order(token).await)
    }

    /// See [`Engine::read_mailed_picks`].
    pub async fn read_mailed_picks(&self, token: &str) -> Result<Option<MailedPicks>, PageError> {
        self.result_of(false, self.api.engine.read_mailed_picks(token).await)
    }

    /// See [`Engine::check_click`].
    pub async fn check_click(&self, key: &str, order: &PlaceOrder) -> Result<ClickCheck, PageError> {
        self.result_of(false, self.api.engine.check_click(self.call(), key, order).await)
    }

    /// See [`Engine::sign_late_click`].
    pub async fn sign_late_click(&self, ticket: &str, order: &PlaceOrder) -> Result<Option<String>, PageError> {
        self.result_of(false, self.api.engine.sign_late_click(self.call(), ticket, order).await)
    }

    /// Makes the visitor's further reads at least as new as the last response, as if that had been to a write.
    pub fn keep_up_with_last_response(&self) {
        if let Some((node, index)) = self.last_response() {
            self.record_index(true, node, index);
        }
    }

    /// See [`Engine::hold_as_guest`].
    pub async fn hold_as_guest(&self, tap: GuestTap<'_>) -> Result<GuestHold, PageError> {
        let tap = GuestTap { user_agent: self.user_agent.as_ref(), ..tap };
        self.result_of(true, self.api.engine.hold_as_guest(self.call(), tap).await)
    }

    /// See [`Engine::take_over`].
    pub async fn take_over(&self, account_token: &str, what: Belongings<'_>) -> Result<Vec<String>, PageError> {
        self.result_of(true, self.api.engine.take_over(self.call(), account_token, what).await)
    }

    /// Gives the visitor the cart that another browser's guest has.
    pub async fn take_linked_cart(&self, order_id: &str) -> Result<Vec<String>, PageError> {
        self.take_over(self.call().token, Belongings::LinkedCart(order_id)).await
    }

    /// See [`Engine::find_order`].
    pub async fn find_order(&self, order_id: &str) -> Result<LinkedOrder, PageError> {
        self.result_of(false, self.api.engine.find_order(order_id).await)
    }

    /// See [`Engine::find_holder`].
    pub async fn find_holder(&self, drop_id: &str, units: u64) -> Result<Option<String>, PageError> {
        self.result_of(false, self.api.engine.find_holder(drop_id, units).await)
    }

    /// See [`Engine::place_order`].
    pub async fn place_order(&self, idempotency_key: &str, order: PlaceOrder) -> Result<String, PageError> {
        self.result_of(true, self.api.engine.place_order(self.call(), idempotency_key, order).await)
    }

    fn call(&self) -> Call<'_> {
        Call {
            token: self.token.as_deref().unwrap_or_default(),
            min_index: self.min_index(),
            extensions: &self.extensions,
        }
    }

    fn result_of<T>(&self, changes: bool, reply: Reply<T>) -> Result<T, PageError> {
        self.record_index(changes, self.api.engine.node_id(), reply.index);
        reply.result.map_err(PageError::Refused)
    }

    /// Sends an operation that reads, and returns its response.
    pub fn get<O>(&self, operation: O) -> impl Future<Output = Result<O::Response, PageError>>
    where
        O: Operation<Response: DeserializeOwned>,
    {
        self.request(operation).send()
    }

    /// As [`get`](ApiClient::get); `None` when there is no such resource.
    pub fn get_optional<O>(&self, operation: O) -> impl Future<Output = Result<Option<O::Response>, PageError>>
    where
        O: Operation<Response: DeserializeOwned>,
    {
        self.request(operation).send_optional()
    }

    /// Starts a request.
    pub fn request<O: Operation>(&self, operation: O) -> RequestBuilder<'_, O::Response> {
        self.request_encoded(operation.encode())
    }

    /// Starts a request that passes on what the visitor sent, for the API to parse. `R` is the type of its response.
    pub fn request_encoded<R>(&self, operation: op::Request) -> RequestBuilder<'_, R> {
        RequestBuilder { api: self, request: self.http_request(operation), response: PhantomData }
    }

    fn http_request(&self, operation: op::Request) -> HttpRequest {
        let mut request = Request::new(Body::empty());
        *request.uri_mut() = operation.path_and_query().parse().map_err(|_| PageError::not_found())?;
        *request.method_mut() = operation.method;
        if let Some(body) = operation.body {
            *request.body_mut() = body.content.into();
            request.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static(body.media_type));
        }
        request.extensions_mut().insert(ForwardedExtensions(self.extensions.clone()));
        let headers = request.headers_mut();
        headers.insert(ACCEPT_LANGUAGE, HeaderValue::from_static(Language::current().code()));
        let bearer = self.token.as_ref().and_then(|token| HeaderValue::try_from(format!("Bearer {token}")).ok());
        headers.extend(bearer.map(|bearer| (AUTHORIZATION, bearer)));
        headers.extend(self.user_agent.clone().map(|program| (USER_AGENT, program)));
        if let Some(id) = &self.request_id {
            headers.insert(REQUEST_ID_HEADER, id.clone());
        }
        headers.extend(self.min_index().map(|index| (HeaderName::from_static(MIN_INDEX_HEADER), index.into())));
        Ok(request)
    }

    async fn full_response(&self, request: HttpRequest) -> Result<(StatusCode, HeaderMap, Bytes), PageError> {
        let (head, body) = self.stream(request).await?.into_parts();
        let body = body.collect().await.map_err(|error| PageError::Internal(error.to_string()))?.to_bytes();
        Ok((head.status, head.headers, body))
    }

    async fn stream(&self, request: HttpRequest) -> Result<Response<Body>, PageError> {
        let request = request?;
        let changes = !request.method().is_safe();
        let Ok(response) = self.api.router.clone().oneshot(request).await;
        self.record_response(changes, response.headers());
        if response.status().is_success() || response.status() == StatusCode::NOT_MODIFIED {
            return Ok(response);
        }
        let status = response.status();
        let body = response.into_body().collect().await.map(|body| body.to_bytes()).unwrap_or_default();
        Err(match serde_json::from_slice::<Problem>(&body) {
            Ok(problem) => PageError::Refused(Box::new(problem)),
            Err(_) => PageError::Internal(format!("the API responded with {status}")),
        })
    }
}

/// An error if path and query are too long for a URI.
type HttpRequest = Result<Request<Body>, PageError>;

/// One request to the API, whose response is an `R`. [`ApiClient`] does the work, so that it is compiled once.
#[must_use]
pub struct RequestBuilder<'a, R> {
    api: &'a ApiClient,
    request: HttpRequest,
    response: PhantomData<fn() -> R>,
}

impl<R> RequestBuilder<'_, R> {
    /// Sets the idempotency key, which makes the request safe to repeat.
    pub fn idempotency_key(self, key: &str) -> Self {
        self.header(IDEMPOTENCY_KEY_HEADER, key)
    }

    /// As [`idempotency_key`](RequestBuilder::idempotency_key), with the key of the submitted form. Only one request of
    /// a form may use it.
    pub fn idempotent(self) -> Self {
        let key = self.api.state().idempotency_key.clone();
        match key {
            Some(key) => self.idempotency_key(&key),
            None => self,
        }
    }

    /// As [`idempotent`](RequestBuilder::idempotent), for another request of the same form.
    pub fn idempotent_part(self, part: &str) -> Self {
        let key = self.api.state().idempotency_key.clone();
        match key {
            Some(key) => self.idempotency_key(&format!("{key}-{part}")),
            None => self,
        }
    }

    /// Sets a header. An invalid value is left out, and the API reports what is missing.
    pub fn header(mut self, name: &'static str, value: &str) -> Self {
        if let (Ok(request), Ok(value)) = (&mut self.request, HeaderValue::from_bytes(value.as_bytes())) {
            request.headers_mut().insert(name, value);
        }
        self
    }

    /// Sends the request and ignores the response body.
    pub async fn execute(self) -> Result<(), PageError> {
        self.full_response().await.map(drop)
    }

    /// Sends the request and reads the whole response. Fails unless the status is a success.
    pub async fn full_response(self) -> Result<(StatusCode, HeaderMap, Bytes), PageError> {
        self.api.full_response(self.request).await
    }

    /// Sends the request and returns the response with its body still streaming. Fails unless the status is a success.
    pub async fn stream(self) -> Result<Response<Body>, PageError> {
        self.api.stream(self.request).await
    }
}

impl<R: DeserializeOwned> RequestBuilder<'_, R> {
    /// Sends the request and parses the JSON response.
    ///
    /// Errors: `Refused` with the API's problem document, `Internal` when the response cannot be read.
    pub async fn send(self) -> Result<R, PageError> {
        let (_, _, body) = self.full_response().await?;
        parse(&body)
    }

    async fn send_optional(self) -> Result<Option<R>, PageError> {
        match self.send().await {
            Ok(found) => Ok(Some(found)),
            Err(PageError::Refused(problem)) if problem.status == 404 => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Sends a `GET` for what may have changed, and returns it with its ETag; `None` if `known` is still its ETag.
    pub async fn send_unless_known(self, known: &str) -> Result<Option<(String, R)>, PageError> {
        let (status, headers, body) = self.header("if-none-match", known).full_response().await?;
        if status == StatusCode::NOT_MODIFIED {
            return Ok(None);
        }
        let etag = headers.get(ETAG).and_then(|etag| etag.to_str().ok()).unwrap_or_default().to_owned();
        Ok(Some((etag, parse(&body)?)))
    }
}

fn parse<R: DeserializeOwned>(body: &[u8]) -> Result<R, PageError> {
    serde_json::from_slice(body).map_err(|error| PageError::Internal(error.to_string()))
}
