//! A shop for the tests of pages and clients: the real API on the in-memory backend.
//!
//! ```text
//!  pages, clients ──► faults ──► HttpService of a node ──► FakeBackend (one for all nodes)
//!                     records         ▲
//!  Shop::call ────────────────────────┘   prepares and inspects the state; not recorded, no faults
//! ```
//!
//! The clock stands still until a test moves it. Payments and the search index catch up before each request, so tests
//! need not wait for them. Tests write names such as `drp_live` for ids; see [`Shop::name`].

mod accounts;
mod engine;
mod faults;
mod imports;
mod members;
mod names;
mod node;
mod repeatable;
mod sales;
mod workers;

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};

use axum::Router;
use axum::body::{Body, to_bytes};
use http::{Request, header};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging;
use livedrop_domain::storage::state_version;
use livedrop_domain::{FatalError, Feature, Timestamp, View};
use livedrop_fakes::FakeBackend;
use livedrop_serializers::format;
use serde_json::Value;
use tokio::net::TcpListener;

pub use accounts::{PASSWORD, email};
pub use faults::{Fault, INJECTED_REQUEST_ID, Injection};
pub use imports::Import;
pub use livedrop_workers::links::Purpose;
pub use members::Member;
pub use sales::{euros, photo};

use faults::Faults;
use names::Names;
use node::{Node, SharedParts};
use workers::Workers;

/// The time at which a shop starts.
pub const START: &str = "2026-11-17T12:00:00Z";
pub const PUBLIC_URL: &str = "https://shop.example";

/// How a shop is configured.
pub struct Options {
    pub nodes: usize,
    /// An older one than the newest makes the data of an earlier release. Activate the newest before testing anything.
    pub state_version: u32,
    /// Whether it sends mail, into an outbox.
    pub mail: bool,
    /// Whether webhook endpoints and push services may be on this machine.
    pub allow_private: bool,
    /// The URL of an S3 service that browsers upload into.
    pub bucket_url: Option<String>,
    /// Whether buyers pay creators' own accounts, which are in Germany or France and pay a fee of 2.5 %.
    pub connect: bool,
    /// Whether new creators need approval.
    pub requires_approval: bool,
    /// Whether sellers may take payments outside the shop.
    pub outside_payments: bool,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            nodes: 1,
            state_version: state_version::LATEST,
            mail: true,
            allow_private: false,
            bucket_url: None,
            connect: false,
            requires_approval: false,
            outside_payments: false,
        }
    }
}

/// A shop without accounts. Clones are the same shop.
#[derive(Clone)]
pub struct Shop(Arc<Inner>);

struct Inner {
    parts: SharedParts,
    nodes: Vec<Node>,
    workers: Workers,
    faults: Mutex<Faults>,
    names: Mutex<Names>,
    /// An access token of each account, by the account's name.
    tokens: Mutex<HashMap<String, String>>,
    /// Numbers the idempotency keys of [`Shop::call`].
    calls: AtomicU64,
    has_late_mail: AtomicBool,
}

impl Shop {
    /// Must be called on a Tokio runtime.
    pub fn new(options: Options) -> Self {
        Shop::with_keys(options, livedrop_workers::push::generate_keys())
    }

    fn with_keys(options: Options, keys: messaging::Keys) -> Self {
        let backend = Arc::new(FakeBackend::at(parse_time(START)));
        backend.activate_version(options.state_version as u8);
        if Feature::Mail.is_in(options.state_version) {
            backend.execute(messaging::Command::AddKeys(keys));
        }
        let parts = SharedParts::new(backend, &options);
        Shop(Arc::new(Inner {
            nodes: (0..options.nodes).map(|index| Node::new(&parts, index)).collect(),
            workers: Workers::new(&parts),
            parts,
            faults: Mutex::default(),
            names: Mutex::default(),
            tokens: Mutex::default(),
            calls: AtomicU64::new(0),
            has_late_mail: AtomicBool::new(false),
        }))
    }

    pub fn backend(&self) -> &Arc<FakeBackend> {
        &self.0.parts.backend
    }

    /// The API of the node with this index, behind the layer that records requests and injects faults.
    pub fn router(&self, node: usize) -> Router {
        let shop = self.clone();
        Router::new().fallback(move |request: Request<Body>| faults::serve(shop.clone(), node, request))
    }

    /// Serves each node on a free port until the runtime ends, and returns their URLs.
    pub async fn listen(&self) -> Vec<String> {
        let mut urls = Vec::new();
        for node in 0..self.0.nodes.len() {
            let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
            let url = format!("http://{}", listener.local_addr().expect("it is bound"));
            self.members()[node].url.clone_from(&url);
            urls.push(url);
            tokio::spawn(axum::serve(listener, self.router(node)).into_future());
        }
        urls
    }

    /// Ends the event streams of all nodes, as a node does when it stops.
    pub fn close_streams(&self) {
        self.0.nodes.iter().for_each(|node| node.state.event_hub.close());
    }

    /// Sends a request that must succeed, and returns its JSON, or null. `request` is method and path, which may have
    /// names for ids as `body` may. `caller` is the name of an account, or a token, or empty. A null body is none.
    pub async fn call(&self, caller: &str, request: &str, body: Value) -> Value {
        let (status, response) = self.try_call(caller, request, body).await;
        assert!((200..300).contains(&status), "{request}: {response}");
        response
    }

    /// As [`call`](Shop::call), for a request that may fail. Returns the status, too.
    pub async fn try_call(&self, caller: &str, request: &str, body: Value) -> (u16, Value) {
        let body = if body.is_null() { String::new() } else { self.with_ids(&body.to_string()) };
        self.send(caller, request, body.into()).await
    }

    /// `GET path`, as [`call`](Shop::call).
    pub async fn get(&self, caller: &str, path: &str) -> Value {
        self.call(caller, &format!("GET {path}"), Value::Null).await
    }

    async fn send(&self, caller: &str, request: &str, body: Body) -> (u16, Value) {
        let (method, path) = request.split_once(' ').expect("a request is a method and a path");
        let mut request = Request::builder()
            .method(method)
            .uri(self.with_ids(path))
            .header(header::CONTENT_TYPE, "application/json")
            .header("idempotency-key", format!("call-{:016}", self.0.calls.fetch_add(1, Ordering::Relaxed)));
        if method == "PATCH" {
            request = request.header(header::IF_MATCH, "*");
        }
        if !caller.is_empty() {
            request = request.header(header::AUTHORIZATION, format!("Bearer {}", self.token(caller)));
        }
        let _turn = self.catch_up(path).await;
        let response = self.0.nodes[0].serve(request.body(body).expect("a valid request")).await;
        let status = response.status().as_u16();
        let body = to_bytes(response.into_body(), usize::MAX).await.expect("it is in memory");
        (status, serde_json::from_slice(&body).unwrap_or_default())
    }

    /// Reads the replicated state.
    pub fn read<T>(&self, read: impl FnOnce(&dyn View) -> Result<T, FatalError>) -> T {
        read_state(&**self.backend(), read).expect("the state is in memory").value
    }

    pub fn now(&self) -> Timestamp {
        self.backend().now()
    }

    /// Moves the clock forward, and does what is due then.
    pub fn advance(&self, ms: u64) {
        self.backend().advance(ms);
    }

    /// As [`advance`](Shop::advance), to a time such as `2026-11-23T13:18:00Z`.
    pub fn advance_to(&self, time: &str) {
        self.advance(parse_time(time).0.checked_sub(self.now().0).expect("the clock only goes forward"));
    }
}

fn parse_time(text: &str) -> Timestamp {
    format::parse_time(text).expect("it is a time")
}

/// The text in a field of a response.
#[track_caller]
pub fn text_at(response: &Value, field: &str) -> String {
    response[field].as_str().unwrap_or_else(|| panic!("no {field} in {response}")).to_owned()
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no test panics while it holds the lock")
}
