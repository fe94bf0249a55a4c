//! Tests of every route on an in-memory backend that runs the real domain.

mod accounts;
mod audit;
mod cache_purging;
mod charges;
mod common_behavior;
mod compatibility;
mod connect;
mod connections;
mod cors;
mod delivery;
mod draws;
mod drop_items;
mod drops;
mod earnings;
mod entries;
mod events;
mod follows;
mod guests;
mod http2;
mod idempotency;
mod inbox;
mod invitations;
mod keys;
mod late_backend;
mod lines;
mod messaging;
mod offers;
mod openapi;
mod operations;
mod orders;
mod own_account;
mod pages;
mod passkeys;
mod payments;
mod pickup;
mod pictures;
mod planning;
mod products;
mod profiles;
mod protected;
mod public_ports;
mod purchase_retries;
mod rate_limit;
mod reference;
mod refresh;
mod rights;
mod roles;
mod room_file;
mod route_policies;
mod sales;
mod search;
mod second_factor;
mod seller_details;
mod sellers;
mod session_revocation;
mod shared_addresses;
mod sign_in_queue;
mod single_lines;
mod sources;
mod sse_reader;
mod statements;
mod stream_resume;
mod stripe;
mod tls;
mod waitlist;
mod webhooks;

use std::net::{IpAddr, Ipv4Addr};
use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, LazyLock};

use axum::body::Body;
use axum::response::Response;
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use http::{HeaderMap, HeaderValue, Request, request};
use http_body_util::BodyExt;
use livedrop_config::NodeConfig;
use livedrop_domain::{Event, Timestamp, accounts as domain_accounts, payments as domain_payments};
use livedrop_proto::limits::{GuessRequest, GuessResponse, LeaseRequest, LeaseResponse};
use metrics_exporter_prometheus::PrometheusBuilder;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use super::operator_token::OperatorToken;
use super::problem::Problem;
use super::server::KeepProblem;
use super::{AppState, Backend, BodyCache, ClusterLimiter, HttpService, Parts, PaymentConfig, RequestLimits};
use crate::auth::{Auth, Options, RelyingParty};
use crate::event_streams::{self, Hub};
use crate::limits::{Options as CallerOptions, Rate};
use livedrop_consensus::backend::read_state;
use livedrop_consensus::raft::OwnerClient;
use livedrop_files::address_keys::AddressKeys;
use livedrop_files::pictures::PictureFiles;
use livedrop_pages::Branding;
use livedrop_payments::StripeWebhooks;
use livedrop_testing::FakeBackend;
use livedrop_texts::Language;
use livedrop_workers::draws::Beacon;
use livedrop_workers::mail::links::{self, Purpose};
use livedrop_workers::mail::{Mailer, ShopIdentity};
use livedrop_workers::pictures::{Converter, Pictures};
use livedrop_workers::search::Search;

/// Ten seconds before a full minute, to keep times in tests readable.
const NOW: Timestamp = Timestamp(1_795_000_000_000);
const PASSWORD: &str = "plum-otter-9-lantern";
const OPERATOR_TOKEN: &str = "op_of_this_test";
const PUBLIC_URL: &str = "https://shop.example";
/// The shortest configuration.
const ONE: &str = r#"
[cluster]
id = "shop"
members = [{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }]
"#;
/// All nodes have the same keys, as those of a cluster do.
static ADDRESS_KEYS: LazyLock<AddressKeys> = LazyLock::new(AddressKeys::in_memory);
/// That of a demo, which asks no network.
static BEACON: LazyLock<Arc<Beacon>> =
    LazyLock::new(|| Beacon::open(&config().draws, true).expect("the defaults are valid"));
/// All nodes have the same pictures. Each converts its own, so that no test waits for another one.
static PICTURE_FILES: LazyLock<PictureFiles> = LazyLock::new(|| {
    let folder = tempfile::tempdir().expect("there is a folder for temporary files").keep();
    PictureFiles::open(&folder).expect("the folder is new")
});

/// Limits that no test reaches by accident.
fn caller_limits() -> CallerOptions {
    let rate = Rate { per_minute: 60_000, burst: 100_000 };
    CallerOptions {
        account: rate,
        address: rate,
        guests: rate,
        declines: rate,
        free_failures: 3,
        failures_per_address: rate,
    }
}

/// A cluster without other nodes.
struct NoPeers;

impl OwnerClient for NoPeers {
    fn lease(&self, _: u64, _: LeaseRequest) -> BoxFuture<'_, Option<LeaseResponse>> {
        std::future::ready(None).boxed()
    }

    fn guess(&self, _: u64, _: GuessRequest) -> BoxFuture<'_, Option<GuessResponse>> {
        std::future::ready(None).boxed()
    }
}

/// A node on an in-memory backend.
struct Node {
    backend: Arc<FakeBackend>,
    state: AppState,
    service: Arc<HttpService>,
}

impl Node {
    fn new() -> Self {
        Node::with_backend(Arc::new(FakeBackend::at(NOW)))
    }

    /// A node on an existing backend, with empty caches.
    fn with_backend(backend: Arc<FakeBackend>) -> Self {
        Node::with_streams(backend, event_streams::Settings::default())
    }

    fn with_streams(backend: Arc<FakeBackend>, streams: event_streams::Settings) -> Self {
        Node::with_streams_and_limits(backend, streams, caller_limits())
    }

    fn with_limits(backend: Arc<FakeBackend>, limits: CallerOptions) -> Self {
        Node::with_streams_and_limits(backend, event_streams::Settings::default(), limits)
    }

    fn with_streams_and_limits(
        backend: Arc<FakeBackend>,
        streams: event_streams::Settings,
        limits: CallerOptions,
    ) -> Self {
        Node::with_gateway(backend, streams, limits, (domain_payments::Gateway::Sandbox, None), None)
    }

    /// A node that writes its mails into `folder`, as that of a demo.
    fn with_outbox(backend: Arc<FakeBackend>, limits: CallerOptions, folder: &Path) -> Self {
        let mailer = Mailer::open(&config().mail, ShopIdentity::new(PUBLIC_URL), Some(folder.to_owned()));
        let (streams, gateway) = (event_streams::Settings::default(), domain_payments::Gateway::Sandbox);
        Node::with_gateway(backend, streams, limits, (gateway, None), mailer.expect("an outbox needs nothing else"))
    }

    /// A node with Stripe as its gateway, and optionally its webhooks.
    fn with_stripe(backend: Arc<FakeBackend>, stripe: Option<StripeWebhooks>) -> Self {
        Node::with_gateway(
            backend,
            event_streams::Settings::default(),
            caller_limits(),
            (domain_payments::Gateway::Stripe, stripe),
            None,
        )
    }

    fn with_gateway(
        backend: Arc<FakeBackend>,
        streams: event_streams::Settings,
        limits: CallerOptions,
        gateway: (domain_payments::Gateway, Option<StripeWebhooks>),
        mailer: Option<Arc<Mailer>>,
    ) -> Self {
        let parts = Node::parts(&backend, streams, limits, gateway, mailer);
        Node::with_parts(backend, parts)
    }

    /// A node of a shop with this time zone.
    fn in_time_zone(zone: &str) -> Self {
        let backend = Arc::new(FakeBackend::at(NOW));
        let (streams, gateway) = (event_streams::Settings::default(), domain_payments::Gateway::Sandbox);
        let parts = Node::parts(&backend, streams, caller_limits(), (gateway, None), None);
        Node::with_parts(backend, Parts { time_zone: Some(zone.to_owned()), ..parts })
    }

    fn parts(
        backend: &Arc<FakeBackend>,
        streams: event_streams::Settings,
        limits: CallerOptions,
        (gateway, stripe): (domain_payments::Gateway, Option<StripeWebhooks>),
        mailer: Option<Arc<Mailer>>,
    ) -> Parts {
        let committed_events = backend.committed_events();
        let hub = Hub::new(backend.clone(), streams).expect("the fake backend does not fail");
        tokio::spawn(event_streams::run(hub.clone(), committed_events.into(), CancellationToken::new()));
        let pictures = Pictures::open(&config().pictures, PICTURE_FILES.clone(), Converter::Here);
        Parts {
            telemetry: livedrop_consensus::telemetry::test_telemetry(),
            event_hub: hub,
            backend: backend.clone(),
            auth: Arc::new(Auth::new("double", Options::with_cheap_hashes())),
            limits: Some(ClusterLimiter::new(1, limits, Arc::new(NoPeers)).0),
            body_cache: BodyCache::new(1 << 20),
            page_cache: Arc::new(livedrop_pages::PageCache::new(1 << 20)),
            node_id: 1,
            operator_token: Some(OperatorToken::of(OPERATOR_TOKEN)),
            metrics: Some(PrometheusBuilder::new().build_recorder().handle()),
            payments: PaymentConfig {
                gateway,
                is_gateway_named: gateway == domain_payments::Gateway::Stripe,
                hold_ms: 300_000,
                give_up_ms: 900_000,
            },
            stripe,
            stripe_gateway: None,
            connect: connect::open(backend, &config()),
            card_payments: None,
            address_keys: ADDRESS_KEYS.clone(),
            pictures: pictures.expect("pictures on the nodes need nothing else"),
            private_webhooks: false,
            mailer,
            push: None,
            public_url: PUBLIC_URL.to_owned(),
            relying_party: RelyingParty::new(PUBLIC_URL),
            branding: Branding::plain(PUBLIC_URL),
            time_zone: None,
            sellers: super::SellerPolicy::default(),
            source_policy: super::SourcePolicy::from(&config().limits),
            demo_sign_ins: &[],
            doctor: None,
            search: Some(Search::default()),
            beacon: BEACON.clone(),
            draining: AtomicBool::new(false),
        }
    }

    fn with_parts(backend: Arc<FakeBackend>, parts: Parts) -> Self {
        let state = AppState::new(parts);
        Node { service: Arc::new(state.service(RequestLimits::default())), backend, state }
    }

    /// Applies committed events to the caches, as a running node does.
    fn apply_events(&self, events: &[Event]) {
        for event in events {
            super::middleware::identity::load_keys(&self.state).expect("the fake backend does not fail");
            self.state.auth.apply_event(event);
        }
    }

    fn call(&self, method: &str, path: &str) -> RequestBuilder<'_> {
        let request = Request::builder().method(method).uri(path);
        RequestBuilder { node: self, request, body: Body::empty(), peer: Ipv4Addr::LOCALHOST.into() }
    }

    fn get(&self, path: &str) -> RequestBuilder<'_> {
        self.call("GET", path)
    }

    fn post(&self, path: &str, body: Value) -> RequestBuilder<'_> {
        self.call("POST", path).json(body)
    }

    /// Creates an account and signs in.
    async fn account(&self, name: &str, role: &str) -> String {
        let (email, token) = (format!("{name}@example.com"), OPERATOR_TOKEN);
        let account = json!({"email": email, "password": PASSWORD, "display_name": name, "role": role});
        self.post("/v1/admin/accounts", account).token(token).send().await.expect(201);
        self.sign_in(name).await["access_token"].as_str().expect("it is text").to_owned()
    }

    async fn sign_in(&self, name: &str) -> Value {
        let body = json!({"email": format!("{name}@example.com"), "password": PASSWORD});
        self.post("/v1/sessions", body).send().await.expect(201).json()
    }

    /// The last part of the link in the newest mail of this purpose to an account.
    fn link(&self, purpose: Purpose, name: &str) -> String {
        let (now, email) = (self.backend.now(), format!("{name}@example.com"));
        let token = read_state(&*self.backend, |view| match domain_accounts::by_email(view, &email)? {
            Some(account) => links::token(view, purpose, &account, now),
            None => Ok(None),
        });
        token.expect("the fake backend does not fail").value.expect("a mail was asked for")
    }

    async fn product(&self, creator: &str) -> TestResponse {
        let body = json!({"name": "Poster", "price": {"amount": 4_999, "currency": "EUR"}});
        self.post("/v1/products", body).token(creator).send().await.expect(201)
    }

    /// Creates a drop of a new product. `terms` are the other fields of the body.
    async fn drop(&self, creator: &str, terms: Value) -> String {
        let mut body = terms;
        body["product_id"] = self.product(creator).await.json()["id"].clone();
        self.post("/v1/drops", body).token(creator).send().await.expect(201).text_at("id")
    }

    fn buy<'a>(&'a self, buyer: &str, drop: &str, quantity: u32, key: &str) -> RequestBuilder<'a> {
        let body = json!({"drop_id": drop, "quantity": quantity});
        self.post("/v1/orders", body).token(buyer).header("idempotency-key", key)
    }
}

/// A request under construction.
struct RequestBuilder<'a> {
    node: &'a Node,
    request: request::Builder,
    body: Body,
    peer: IpAddr,
}

impl RequestBuilder<'_> {
    fn token(self, token: &str) -> Self {
        self.header("authorization", &format!("Bearer {token}"))
    }

    fn header(mut self, name: &str, value: &str) -> Self {
        self.request = self.request.header(name, value);
        self
    }

    /// Sets the peer address.
    fn with_peer(mut self, peer: &str) -> Self {
        self.peer = peer.parse().expect("a valid address");
        self
    }

    fn json(self, body: Value) -> Self {
        let mut call = self.header("content-type", "application/json");
        call.body = Body::from(body.to_string());
        call
    }

    fn body(mut self, body: impl Into<Body>) -> Self {
        self.body = body.into();
        self
    }

    /// Sends the request and returns the response without reading its body.
    async fn send_streaming(self) -> Response {
        let mut request = self.request.body(self.body).expect("a valid request");
        request.headers_mut().entry("host").or_insert(HeaderValue::from_static("shop.example"));
        request.extensions_mut().insert(KeepProblem);
        self.node.service.serve(request, self.peer).await
    }

    async fn send(self) -> TestResponse {
        let is_for_operators = self.request.uri_ref().is_some_and(|uri| uri.path().starts_with("/v1/admin"));
        let (mut parts, body) = self.send_streaming().await.into_parts();
        let text = body.collect().await.expect("it is in memory").to_bytes();
        let text = String::from_utf8_lossy(&text).into_owned();
        let problem = parts.extensions.remove();
        TestResponse { status: parts.status.as_u16(), headers: parts.headers, text, problem, is_for_operators }
    }
}

struct TestResponse {
    status: u16,
    headers: HeaderMap,
    text: String,
    /// What it was rendered from, if it is one.
    problem: Option<Problem>,
    is_for_operators: bool,
}

impl TestResponse {
    #[track_caller]
    fn expect(self, status: u16) -> Self {
        assert_eq!(self.status, status, "{}", self.text);
        self
    }

    /// Expects a problem with this status and code, and no unknown fields. All that it says must be translated.
    #[track_caller]
    fn expect_problem(self, status: u16, code: &str) -> Value {
        let response = self.expect(status);
        assert_eq!(response.header("content-type"), "application/problem+json");
        let problem = response.json();
        assert_eq!((&problem["code"], &problem["status"]), (&json!(code), &json!(status)));
        assert_eq!(problem["type"], json!(format!("/problems/{code}")));
        assert_eq!(problem["request_id"], json!(response.header("x-request-id")));
        let known = [
            "type",
            "title",
            "status",
            "detail",
            "code",
            "request_id",
            "errors",
            "opens_at",
            "violated-policies",
            "ticket",
        ];
        let fields = problem.as_object().expect("a problem is an object");
        assert!(fields.keys().all(|field| known.contains(&&field[..])), "{problem}");
        // Operators read English.
        if !response.is_for_operators {
            let [english, german] = [Language::English, Language::German].map(|language| response.texts_in(language));
            assert!(english.iter().zip(&german).all(|(english, german)| english != german), "{german:?}");
            assert!(german.iter().all(|german| !german.contains(".000Z")), "a time for programs: {german:?}");
        }
        problem
    }

    /// The sentences of a problem, as a client with another `Accept-Language` gets them.
    #[track_caller]
    fn texts_in(&self, language: Language) -> Vec<String> {
        let problem = self.problem.as_ref().expect("the server leaves it in the response");
        let shape = language.within(|| problem.shape("req_of_this_test"));
        let fields = shape.errors.into_iter().map(|error| error.detail);
        [shape.title, shape.detail].into_iter().chain(fields).collect()
    }

    /// Expects a problem with exactly these invalid fields.
    #[track_caller]
    fn expect_invalid_fields(self, pointers: &[&str]) {
        let problem = self.expect_problem(422, "invalid_request");
        let errors = problem["errors"].as_array().expect("the problem lists errors");
        let named: Vec<_> = errors.iter().map(|error| error["pointer"].as_str().expect("it is text")).collect();
        assert_eq!(named, pointers, "{problem}");
    }

    #[track_caller]
    fn json(&self) -> Value {
        serde_json::from_str(&self.text).expect("the answer is JSON")
    }

    #[track_caller]
    fn text_at(&self, field: &str) -> String {
        self.json()[field].as_str().expect("the field is text").to_owned()
    }

    #[track_caller]
    fn header(&self, name: &str) -> &str {
        self.headers.get(name).unwrap_or_else(|| panic!("no {name}")).to_str().expect("it is ASCII")
    }

    fn has(&self, name: &str) -> bool {
        self.headers.contains_key(name)
    }
}

/// The shortest configuration, with all defaults.
fn config() -> NodeConfig {
    let config = NodeConfig::parse(Some(("shop.toml", ONE)), std::iter::empty(), Default::default());
    config.expect("this is a configuration")
}

/// One field of each item of a page.
fn items(page: &Value, field: &str) -> Vec<String> {
    let items = page["items"].as_array().expect("a page has items");
    items.iter().map(|item| item[field].as_str().expect("it is text").to_owned()).collect()
}
