//! The layer before the API: it records requests, and injects faults.

use axum::body::{Body, Bytes, to_bytes};
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, Request, StatusCode, Uri, header};
use serde_json::{Value, json};

use crate::{Shop, lock};

/// The request id in injected errors.
pub const INJECTED_REQUEST_ID: &str = "req_injected";

#[derive(Debug, Clone, Copy)]
pub enum Fault {
    /// Responds with this status and code. The API does not see the request.
    Refuse(u16, &'static str),
    /// The API handles the request, but the response is this status and code.
    ApplyThenRefuse(u16, &'static str),
    /// The API handles the request and responds, but what it wrote is lost.
    Forget,
    /// Lists have pages of this size, whatever the request asks for.
    PageSize(u32),
    /// Responses lack this header.
    DropHeader(&'static str),
    /// Replaces a text by another in JSON responses.
    Replace(&'static str, &'static str),
    /// Changes JSON responses. For states that only an outside service or an older release produces.
    Edit(fn(&mut Value)),
}

/// A fault, and the requests that get it.
#[derive(Debug, Clone)]
pub struct Injection {
    fault: Fault,
    prefix: String,
    node: Option<usize>,
    /// The value of the `Authorization` header.
    authorization: Option<String>,
    remaining: usize,
}

impl Fault {
    /// For requests that begin like this, as `POST /v1/orders`.
    pub fn on(self, prefix: &str) -> Injection {
        Injection { fault: self, prefix: prefix.to_owned(), node: None, authorization: None, remaining: usize::MAX }
    }

    /// Whether it decides what becomes of a request. A request gets only the first such fault.
    fn is_exclusive(self) -> bool {
        matches!(self, Fault::Refuse(..) | Fault::ApplyThenRefuse(..) | Fault::Forget)
    }
}

impl From<Fault> for Injection {
    /// For all requests.
    fn from(fault: Fault) -> Self {
        fault.on("")
    }
}

impl Injection {
    /// Only for this many requests.
    pub fn times(self, count: usize) -> Self {
        Injection { remaining: count, ..self }
    }

    /// Only at the node with this index.
    pub fn at_node(self, index: usize) -> Self {
        Injection { node: Some(index), ..self }
    }

    /// Only for requests with this bearer token.
    pub fn with_token(self, token: &str) -> Self {
        Injection { authorization: Some(format!("Bearer {token}")), ..self }
    }

    fn matches(&self, node: usize, request: &RecordedRequest) -> bool {
        let has_token = |wanted: &String| request.headers.get(header::AUTHORIZATION).is_some_and(|sent| sent == wanted);
        self.remaining > 0
            && request.line.starts_with(&self.prefix)
            && self.node.is_none_or(|wanted| wanted == node)
            && self.authorization.as_ref().is_none_or(has_token)
    }
}

#[derive(Default)]
pub struct Faults {
    injections: Vec<Injection>,
    requests: Vec<RecordedRequest>,
}

#[derive(Clone)]
struct RecordedRequest {
    /// Method and URI.
    line: String,
    headers: HeaderMap,
    body: Bytes,
}

impl Faults {
    /// Records a request, and returns its faults.
    fn take(&mut self, node: usize, request: RecordedRequest) -> Vec<Fault> {
        let mut faults: Vec<Fault> = Vec::new();
        for injection in &mut self.injections {
            let is_decided = injection.fault.is_exclusive() && faults.iter().any(|fault| fault.is_exclusive());
            if injection.matches(node, &request) && !is_decided {
                injection.remaining -= 1;
                faults.push(injection.fault);
            }
        }
        self.requests.push(request);
        faults
    }
}

impl Shop {
    /// Adds a fault for the requests to come.
    pub fn inject(&self, injection: impl Into<Injection>) {
        let mut injection = injection.into();
        injection.prefix = self.with_ids(&injection.prefix);
        lock(&self.0.faults).injections.push(injection);
    }

    pub fn clear_faults(&self) {
        lock(&self.0.faults).injections.clear();
    }

    /// Method, URI and body of each request so far, separated by spaces, with names for ids.
    pub fn requests(&self) -> Vec<String> {
        let text = |request: RecordedRequest| format!("{} {}", request.line, String::from_utf8_lossy(&request.body));
        self.recorded().into_iter().map(|request| self.with_names(&text(request))).collect()
    }

    /// How many of the [`requests`](Shop::requests) begin like this.
    pub fn count_requests(&self, prefix: &str) -> usize {
        self.requests().iter().filter(|request| request.starts_with(prefix)).count()
    }

    /// How many requests had exactly this method and path, with any query.
    pub fn count(&self, method_and_path: &str) -> usize {
        self.recorded_for(method_and_path).len()
    }

    /// The values of a header in the requests with this method and path that have it.
    pub fn sent_headers(&self, method_and_path: &str, name: &str) -> Vec<String> {
        let value = |request: &RecordedRequest| Some(request.headers.get(name)?.to_str().ok()?.to_owned());
        self.recorded_for(method_and_path).iter().filter_map(value).collect()
    }

    /// The bodies of the requests with this method and path.
    pub fn sent_bodies(&self, method_and_path: &str) -> Vec<Bytes> {
        self.recorded_for(method_and_path).into_iter().map(|request| request.body).collect()
    }

    fn recorded(&self) -> Vec<RecordedRequest> {
        lock(&self.0.faults).requests.clone()
    }

    fn recorded_for(&self, method_and_path: &str) -> Vec<RecordedRequest> {
        let wanted = self.with_ids(method_and_path);
        let mut requests = self.recorded();
        requests.retain(|request| request.line.split('?').next() == Some(&wanted));
        requests
    }
}

/// Handles a request to the node with this index.
pub async fn serve(shop: Shop, node: usize, request: Request<Body>) -> Response {
    let (mut head, body) = request.into_parts();
    let Ok(body) = to_bytes(body, usize::MAX).await else { return StatusCode::BAD_REQUEST.into_response() };
    let line = format!("{} {}", head.method, head.uri);
    let recorded = RecordedRequest { line, headers: head.headers.clone(), body: body.clone() };
    let faults = lock(&shop.0.faults).take(node, recorded);
    for fault in &faults {
        match *fault {
            Fault::Refuse(status, code) => return problem(status, code),
            Fault::PageSize(size) => head.uri = with_limit(&head.uri, size),
            _ => {}
        }
    }

    let _turn = shop.catch_up(head.uri.path()).await;
    if faults.iter().any(|fault| matches!(fault, Fault::Forget)) {
        shop.backend().lose_next_write();
    }
    let mut response = shop.0.nodes[node].serve(Request::from_parts(head, body.into())).await;

    for fault in faults {
        response = match fault {
            Fault::ApplyThenRefuse(status, code) => problem(status, code),
            Fault::DropHeader(name) => {
                response.headers_mut().remove(name);
                response
            }
            Fault::Replace(from, to) => rewrite_json(response, |json| json.replace(from, to)).await,
            Fault::Edit(edit) => rewrite_json(response, |json| edited(json, edit)).await,
            _ => response,
        };
    }
    response
}

/// Records a typed call of a page as a request to the first node, and returns the fault that decides about it.
pub fn record_call(shop: &Shop, line: String, body: String) -> Option<Fault> {
    let request = RecordedRequest { line, headers: HeaderMap::new(), body: body.into() };
    lock(&shop.0.faults).take(0, request).into_iter().find(|fault| fault.is_exclusive())
}

pub fn problem_json(status: u16, code: &str) -> Value {
    json!({
        "type": format!("/problems/{code}"),
        "title": code,
        "status": status,
        "detail": "A test injects this error.",
        "code": code,
        "request_id": INJECTED_REQUEST_ID,
    })
}

fn problem(status: u16, code: &str) -> Response {
    let problem = problem_json(status, code);
    let headers = [(header::CONTENT_TYPE, "application/problem+json"), (header::RETRY_AFTER, "0")];
    (StatusCode::from_u16(status).expect("it is a status"), headers, problem.to_string()).into_response()
}

fn with_limit(uri: &Uri, limit: u32) -> Uri {
    let limit = format!("limit={limit}");
    let pairs = uri.query().unwrap_or_default().split('&');
    let pairs: Vec<&str> =
        pairs.filter(|pair| !pair.is_empty() && !pair.starts_with("limit=")).chain([&*limit]).collect();
    format!("{}?{}", uri.path(), pairs.join("&")).parse().expect("the URI stays valid")
}

fn edited(json: &str, edit: fn(&mut Value)) -> String {
    let mut value = serde_json::from_str(json).expect("the API writes valid JSON");
    edit(&mut value);
    value.to_string()
}

async fn rewrite_json(response: Response, rewrite: impl FnOnce(&str) -> String) -> Response {
    if response.headers().get(header::CONTENT_TYPE).is_none_or(|media_type| media_type != "application/json") {
        return response;
    }
    let (mut head, body) = response.into_parts();
    let body = to_bytes(body, usize::MAX).await.expect("it is in memory");
    head.headers.remove(header::CONTENT_LENGTH);
    Response::from_parts(head, rewrite(&String::from_utf8_lossy(&body)).into())
}
