//! An HTTP server that returns the given responses in order, and records its requests.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex};

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, Method, Uri};
use axum::response::Response;
use tokio::net::TcpListener;

pub struct StubServer {
    pub url: String,
    inner: Arc<Inner>,
}

struct Inner {
    responses: Mutex<VecDeque<Response>>,
    default: Option<fn() -> Response>,
    requests: Mutex<Vec<RecordedRequest>>,
}

/// A recorded request.
#[derive(Debug, Clone)]
pub struct RecordedRequest {
    /// Method and path.
    pub line: String,
    pub body: String,
    headers: HeaderMap,
}

impl StubServer {
    /// After the last response it always returns `default`; without one it never responds again.
    pub async fn start(responses: impl IntoIterator<Item = Response>, default: Option<fn() -> Response>) -> Self {
        let responses = Mutex::new(responses.into_iter().collect());
        let inner = Arc::new(Inner { responses, default, requests: Mutex::default() });
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let router = Router::new().fallback(respond).with_state(inner.clone());
        tokio::spawn(async move { axum::serve(listener, router).await });
        StubServer { url, inner }
    }

    /// Queues a response.
    pub fn push_response(&self, response: Response) {
        self.inner.responses.lock().unwrap().push_back(response);
    }

    pub fn requests(&self) -> Vec<RecordedRequest> {
        self.inner.requests.lock().unwrap().clone()
    }

    /// The requests since the last call.
    pub fn take_requests(&self) -> Vec<RecordedRequest> {
        std::mem::take(&mut self.inner.requests.lock().unwrap())
    }
}

impl RecordedRequest {
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).map(|value| value.to_str().unwrap())
    }
}

async fn respond(
    State(inner): State<Arc<Inner>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    let body = String::from_utf8_lossy(&body).into_owned();
    inner.requests.lock().unwrap().push(RecordedRequest { line: format!("{method} {uri}"), body, headers });
    let response = inner.responses.lock().unwrap().pop_front();
    match response.or_else(|| inner.default.map(|default| default())) {
        Some(response) => response,
        None => std::future::pending().await,
    }
}
