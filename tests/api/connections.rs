//! Tests of timeouts, limits and shutdown over real sockets.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use livedrop_api::event_streams;
use livedrop_api::server::{ConnectionLimit, Timeouts, serve};
use livedrop_api::{HttpService, RequestLimits};
use livedrop_fakes::FakeBackend;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::fixture::{NOW, Node};

pub(super) struct TestServer {
    pub address: SocketAddr,
    stop: CancellationToken,
    serving: JoinHandle<()>,
}

/// Serves a node on a free port.
async fn start_server(timeouts: Timeouts) -> TestServer {
    start_with_node(&Node::new(), timeouts).await
}

pub(super) async fn start_with_node(node: &Node, timeouts: Timeouts) -> TestServer {
    start_with_service(node.service.clone(), timeouts).await
}

pub(super) async fn start_with_service(service: Arc<HttpService>, timeouts: Timeouts) -> TestServer {
    start_at("127.0.0.1:0", service, timeouts).await
}

async fn start_at(address: &str, service: Arc<HttpService>, timeouts: Timeouts) -> TestServer {
    let listener = TcpListener::bind(address).await.expect("a port is free");
    let address = listener.local_addr().expect("it is bound");
    let stop = CancellationToken::new();
    let serving = tokio::spawn(serve(listener, None, service, timeouts, stop.clone()));
    TestServer { address, stop, serving }
}

fn short(change: impl FnOnce(&mut Timeouts)) -> Timeouts {
    let mut timeouts = Timeouts::default();
    change(&mut timeouts);
    timeouts
}

impl TestServer {
    async fn connect(&self) -> TcpStream {
        TcpStream::connect(self.address).await.expect("the node listens")
    }

    /// Sends `text` and reads until the node closes the connection.
    async fn exchange(&self, text: &str) -> String {
        let mut stream = self.connect().await;
        stream.write_all(text.as_bytes()).await.expect("the node reads");
        read_to_end(stream).await
    }
}

pub(super) async fn read_to_end(mut stream: TcpStream) -> String {
    let mut read = Vec::new();
    // A disconnected connection may end with a reset.
    let _reset = stream.read_to_end(&mut read).await;
    String::from_utf8(read).expect("answers are text")
}

pub(super) async fn read_answer(stream: &mut TcpStream) -> String {
    let mut read = String::new();
    while !read.ends_with("ok") {
        let mut some = [0; 1024];
        let bytes = stream.read(&mut some).await.expect("the node writes");
        assert_ne!(bytes, 0, "closed after {read}");
        read.push_str(std::str::from_utf8(&some[..bytes]).expect("answers are text"));
    }
    read
}

pub(super) const LIVEZ_REQUEST: &str = "GET /livez HTTP/1.1\r\nhost: x\r\n\r\n";

#[tokio::test]
async fn a_connection_serves_many_requests() {
    let server = start_server(Timeouts::default()).await;
    let mut stream = server.connect().await;
    for _ in 0..3 {
        stream.write_all(LIVEZ_REQUEST.as_bytes()).await.expect("the node reads");
        assert!(read_answer(&mut stream).await.starts_with("HTTP/1.1 200 OK\r\n"));
    }
}

/// After this long, an idle connection has given up its buffers. A client cannot see that.
const UNTIL_RESTING: Duration = Duration::from_millis(2_500);

#[tokio::test]
async fn a_resting_connection_serves_again_and_closes_like_any_other() {
    let timeouts = short(|timeouts| timeouts.idle = 3 * UNTIL_RESTING);
    let lasting = start_server(timeouts).await;
    let stopping = start_server(Timeouts::default()).await;
    let mut streams = [lasting.connect().await, lasting.connect().await, stopping.connect().await];
    for stream in &mut streams {
        stream.write_all(LIVEZ_REQUEST.as_bytes()).await.expect("the node reads");
        read_answer(stream).await;
    }
    let [mut used, idle, stopped] = streams;
    assert!(tokio::time::timeout(UNTIL_RESTING, used.read_u8()).await.is_err(), "it stays open");

    used.write_all(LIVEZ_REQUEST.as_bytes()).await.expect("the node reads");
    assert!(read_answer(&mut used).await.starts_with("HTTP/1.1 200 OK\r\n"));

    stopping.stop.cancel();
    assert_eq!(read_to_end(stopped).await, "");
    assert_eq!(read_to_end(idle).await, "");
}

#[tokio::test]
async fn connections_without_a_complete_head_time_out() {
    let server = start_server(short(|timeouts| timeouts.head = Duration::from_millis(1))).await;
    assert_eq!(server.exchange("").await, "");
    assert_eq!(server.exchange("GET /livez HTTP/1.1\r\nhost:").await, "");
}

#[tokio::test]
async fn idle_connections_time_out() {
    let server = start_server(short(|timeouts| timeouts.idle = Duration::from_millis(1))).await;
    assert!(server.exchange(LIVEZ_REQUEST).await.ends_with("ok"));
}

#[tokio::test]
async fn a_stalled_body_is_answered_with_a_timeout() {
    let server = start_server(short(|timeouts| timeouts.body = Duration::from_millis(1))).await;
    let head = "POST /v1/accounts HTTP/1.1\r\nhost: x\r\ncontent-length: 10\r\n\r\n{";
    let answer = server.exchange(head).await;
    assert!(answer.starts_with("HTTP/1.1 408 "), "{answer}");
    assert!(answer.contains("\"code\":\"request_timeout\""), "{answer}");
}

#[tokio::test]
async fn oversized_requests_get_a_response() {
    let server = start_server(Timeouts::default()).await;
    let close = "host: x\r\nconnection: close\r\n";
    let long = "x".repeat(20_000);
    for (request, status) in [
        (format!("GET /{} HTTP/1.1\r\n{close}\r\n", &long[..9_000]), 414),
        (format!("GET / HTTP/1.1\r\n{close}x-long: {long}\r\n\r\n"), 431),
        (format!("POST /v1/accounts HTTP/1.1\r\n{close}content-length: 99999\r\n\r\n"), 413),
        (format!("POST /v1/accounts HTTP/1.1\r\n{close}transfer-encoding: chunked\r\n\r\n1\r\n[\r\n0\r\n\r\n"), 400),
    ] {
        let answer = server.exchange(&request).await;
        assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")), "{answer}");
        assert!(answer.contains("application/problem+json"), "{answer}");
    }
}

/// The status and problem in response to `text`.
async fn refused(server: &TestServer, text: &str) -> (u16, Value) {
    let answer = server.exchange(text).await;
    let (head, body) = answer.split_once("\r\n\r\n").unwrap_or_else(|| panic!("no head in {answer:?}"));
    assert!(head.contains("content-type: application/problem+json") && head.contains("x-request-id: req_"), "{head}");
    assert!(head.contains(&format!("content-length: {}", body.len())), "{answer}");
    let status = head.split(' ').nth(1).and_then(|status| status.parse().ok()).expect("an answer has a status");
    (status, serde_json::from_str(body).expect("a problem is JSON"))
}

#[tokio::test]
async fn malformed_requests_get_a_problem() {
    let server = start_server(Timeouts::default()).await;
    let fields: String = (0..101).map(|number| format!("x-{number}: 1\r\n")).collect();
    for (text, status, code) in [
        ("GET / HTTP/1.1\r\nhost: x\r\nno colon\r\n\r\n".to_owned(), 400, "bad_request"),
        ("G(T / HTTP/1.1\r\n\r\n".to_owned(), 400, "bad_request"),
        ("GET / HTTP/1.1\r\nhost: x\r\ncontent-length: few\r\n\r\n".to_owned(), 400, "bad_request"),
        (format!("GET / HTTP/1.1\r\nhost: x\r\n{fields}\r\n"), 431, "header_too_large"),
        (format!("GET /{} HTTP/1.1\r\nhost: x\r\n\r\n", "x".repeat(65_535)), 414, "uri_too_long"),
    ] {
        let (response, problem) = refused(&server, &text).await;
        assert_eq!((response, &problem["code"]), (status, &json!(code)), "{:.60}: {problem}", text);
    }
}

#[tokio::test]
async fn configured_limits_are_enforced_and_reported() {
    let limits =
        RequestLimits { header_bytes: 256 << 10, uri_bytes: 300, body_bytes: 2_000, ..RequestLimits::default() };
    let server = start_with_service(Arc::new(Node::new().state.service(limits)), Timeouts::default()).await;
    let ask = |path: &str, more: &str| format!("GET {path} HTTP/1.1\r\nhost: x\r\nconnection: close\r\n{more}\r\n\r\n");
    let long = |bytes: usize| format!("x-long: {}", "x".repeat(bytes));
    assert!(server.exchange(&ask("/livez", &long(250 << 10))).await.starts_with("HTTP/1.1 200 "));
    for (text, status, most) in [
        (ask("/livez", &long(257 << 10)), 431, "262144"),
        (ask(&format!("/{}", "x".repeat(300)), "x: 1"), 414, "300"),
        (ask("/livez", "content-length: 2001"), 413, "2000"),
    ] {
        let (response, problem) = refused(&server, &text).await;
        assert_eq!(response, status);
        assert!(problem["detail"].as_str().is_some_and(|detail| detail.contains(most)), "{problem}");
    }
}

/// Most senders look for an answer only after they have sent everything.
#[tokio::test]
async fn a_picture_that_is_too_large_gets_a_response() {
    let server = start_server(Timeouts::default()).await;
    let head = |bytes: usize| {
        format!("POST /v1/pictures HTTP/1.1\r\nhost: x\r\nconnection: close\r\ncontent-length: {bytes}\r\n\r\n")
    };
    let file = "x".repeat(16 << 20);
    // The sender of the second one waits for a response.
    for text in [head(file.len()) + &file, head(65 << 20)] {
        let (status, problem) = refused(&server, &text).await;
        assert_eq!((status, &problem["detail"]), (413, &json!("A picture may have at most 15 MiB.")));
    }
}

#[tokio::test]
async fn a_form_that_is_too_large_gets_a_page() {
    let server = start_server(Timeouts::default()).await;
    let (table, fields) = ("x".repeat(8 << 20), "host: x\r\naccept: text/html\r\nconnection: close\r\n");
    let head = format!("POST /studio/shipping/import HTTP/1.1\r\n{fields}content-length: {}\r\n\r\n", table.len());
    let answer = server.exchange(&(head + &table)).await;
    assert!(answer.starts_with("HTTP/1.1 413 ") && answer.contains("At most 1 MiB can be sent at once."), "{answer}");
}

/// The head of a browser's request with a body of this length. `more` are further header lines.
fn post_head(path: &str, bytes: usize, more: &str) -> String {
    format!("POST {path} HTTP/1.1\r\nhost: x\r\naccept: text/html\r\ncontent-length: {bytes}\r\n{more}\r\n")
}

/// Path, length and status of requests that are refused by their head.
const REFUSED_BODIES: [(&str, usize, u16); 4] = [
    ("/sign-in", 8 << 20, 413),
    ("/v1/accounts", 8 << 20, 413),
    ("/v1/pictures", 16 << 20, 413),
    ("/v1/pictures", 8 << 20, 401),
];

#[tokio::test]
async fn a_refused_body_may_be_sent_to_its_end() {
    let server = start_server(Timeouts::default()).await;
    for (path, bytes, status) in REFUSED_BODIES {
        let answer = server.exchange(&(post_head(path, bytes, "") + &"x".repeat(bytes))).await;
        assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")), "{path}: {answer}");
        assert!(answer.contains("connection: close\r\n"), "{path}: {answer}");
    }
}

#[tokio::test]
async fn a_refused_body_is_not_asked_for() {
    let server = start_server(Timeouts::default()).await;
    for (path, bytes, status) in REFUSED_BODIES {
        let answer = server.exchange(&post_head(path, bytes, "expect: 100-continue\r\n")).await;
        assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")), "{path}: {answer}");
    }
}

#[tokio::test]
async fn silent_senders_of_refused_bodies_keep_no_other_request_out() {
    let service = Node::new().state.service(RequestLimits { in_flight: 1, ..RequestLimits::default() });
    let patient = short(|timeouts| timeouts.body = Duration::from_secs(3_600));
    let server = start_with_service(Arc::new(service), patient).await;
    let mut silent = Vec::new();
    for (path, bytes, status) in REFUSED_BODIES {
        let mut stream = server.connect().await;
        stream.write_all((post_head(path, bytes, "") + "the start").as_bytes()).await.expect("the node reads");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await.expect("the node closes its side");
        assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")), "{path}: {answer}");
        silent.push(stream);
    }
    let home = server.exchange("GET / HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n").await;
    assert!(home.starts_with("HTTP/1.1 200 "), "{home}");
}

#[tokio::test]
async fn the_silent_sender_of_a_refused_body_loses_its_connection() {
    let server = start_server(short(|timeouts| {
        timeouts.body = Duration::from_millis(1);
        timeouts.connections = ConnectionLimit::new(1);
    }))
    .await;
    for (path, bytes, _) in REFUSED_BODIES {
        let mut silent = server.connect().await;
        silent.write_all((post_head(path, bytes, "") + "the start").as_bytes()).await.expect("the node reads");
        // This connection is served only when the silent one has ended.
        let mut next = server.connect().await;
        next.write_all(LIVEZ_REQUEST.as_bytes()).await.expect("it is queued");
        assert!(read_answer(&mut next).await.starts_with("HTTP/1.1 200 "), "{path}");
    }
}

#[tokio::test]
async fn requests_need_exactly_one_host_header() {
    let server = start_server(Timeouts::default()).await;
    let ask =
        |version: &str, hosts: &str| format!("GET /v1/cluster HTTP/{version}\r\n{hosts}connection: close\r\n\r\n");
    for wrong in
        ["", "Host: a\r\nHost: b\r\n", "Host: a\r\nHost: a\r\n", "Host: a b\r\n", "Host: a/b\r\n", "Host: a:b\r\n"]
    {
        let (status, problem) = refused(&server, &ask("1.1", wrong)).await;
        assert_eq!((status, &problem["code"]), (400, &json!("bad_request")), "{wrong:?}");
    }
    for good in ["Host: shop.example:8081\r\n", "Host: [::1]:8081\r\n", "Host: my_node\r\n", "Host:\r\n"] {
        assert!(server.exchange(&ask("1.1", good)).await.starts_with("HTTP/1.1 200 "), "{good:?}");
    }
    assert!(server.exchange(&ask("1.0", "")).await.contains(" 200 "), "HTTP/1.0 knows no hosts");
    let probe = server.exchange("GET /livez HTTP/1.1\r\nconnection: close\r\n\r\n").await;
    assert!(probe.starts_with("HTTP/1.1 200 "), "health checks of some balancers name none: {probe}");
}

#[tokio::test]
async fn http_2_prior_knowledge_is_rejected_with_goaway() {
    let server = start_server(Timeouts::default()).await;
    let mut stream = server.connect().await;
    stream.write_all(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0").await.expect("the node reads");
    let mut read = Vec::new();
    stream.read_to_end(&mut read).await.expect("the node closes it gracefully");
    let (settings, rest) = read.split_at(9);
    assert_eq!(settings, [0, 0, 0, 4, 0, 0, 0, 0, 0]);
    // GOAWAY for stream 0 with HTTP_1_1_REQUIRED.
    let (go_away, why) = rest.split_at(17);
    assert_eq!((usize::from(go_away[2]), go_away[3], go_away[16]), (8 + why.len(), 7, 0xd));
    assert_eq!(why, b"Speak HTTP/1.1 to this port.");
}

#[tokio::test]
async fn shutdown_closes_idle_connections_and_the_listener() {
    // Other tests listen at 127.0.0.1, where one of them could take the port as soon as it is free.
    let server = start_at("127.0.0.2:0", Node::new().service.clone(), Timeouts::default()).await;
    let mut stream = server.connect().await;
    stream.write_all(LIVEZ_REQUEST.as_bytes()).await.expect("the node reads");
    read_answer(&mut stream).await;
    server.stop.cancel();
    assert_eq!(read_to_end(stream).await, "");
    server.serving.await.expect("it ends by itself");
    assert!(TcpStream::connect(server.address).await.is_err());
}

#[tokio::test]
async fn shutdown_waits_for_requests_in_flight() {
    let server = start_server(Timeouts::default()).await;
    let mut stream = server.connect().await;
    let head = "POST /v1/accounts HTTP/1.1\r\nhost: x\r\ncontent-length: 2\r\nexpect: 100-continue\r\n\r\n";
    stream.write_all(head.as_bytes()).await.expect("the node reads");
    let mut go_on = [0; 25];
    stream.read_exact(&mut go_on).await.expect("the request is in flight");
    assert_eq!(&go_on, b"HTTP/1.1 100 Continue\r\n\r\n");
    server.stop.cancel();
    stream.write_all(b"{}").await.expect("the node still reads");
    let answer = read_to_end(stream).await;
    assert!(answer.starts_with("HTTP/1.1 422 ") && answer.contains("connection: close"), "{answer}");
    server.serving.await.expect("it ends by itself");
}

/// A node with this heartbeat interval and a drop, and the request for the events of the drop.
async fn with_stream(heartbeat_ms: u64) -> (Node, String) {
    let settings = event_streams::Settings {
        heartbeat: Duration::from_millis(heartbeat_ms),
        ..event_streams::Settings::default()
    };
    let node = Node::with_streams(Arc::new(FakeBackend::at(NOW)), settings);
    let creator = node.account("cleo", "creator").await;
    let drop = node.drop(&creator, serde_json::json!({"stock": 5})).await;
    (node, format!("GET /v1/drops/{drop}/events HTTP/1.1\r\nhost: x\r\n\r\n"))
}

#[tokio::test]
async fn streams_do_not_time_out_and_close_gracefully_on_shutdown() {
    let (node, ask) = with_stream(10).await;
    let tight = |timeouts: &mut Timeouts| {
        (timeouts.head, timeouts.idle) = (Duration::from_millis(1), Duration::from_millis(1));
    };
    let server = start_with_node(&node, short(tight)).await;
    let mut stream = server.connect().await;
    stream.write_all(ask.as_bytes()).await.expect("the node reads");
    let mut read = String::new();
    // Longer than two checks of the connection's timer.
    while read.matches("\n:\n\n").count() < 150 {
        let mut some = [0; 1024];
        let bytes = stream.read(&mut some).await.expect("the stream goes on");
        assert_ne!(bytes, 0, "closed after {read}");
        read.push_str(std::str::from_utf8(&some[..bytes]).expect("streams are text"));
    }
    node.state.event_hub.close();
    server.stop.cancel();
    let last = read_to_end(stream).await;
    assert!(last.contains("event: bye\n") && last.ends_with("\r\n0\r\n\r\n"), "{last}");
    server.serving.await.expect("it ends by itself");
}

#[tokio::test]
async fn a_stalled_reader_is_disconnected() {
    let (node, ask) = with_stream(3_600_000).await;
    // With no heartbeats in between, the stream looks stalled.
    let server = start_with_node(&node, short(|timeouts| timeouts.stalled = Duration::from_millis(1))).await;
    let mut stream = server.connect().await;
    stream.write_all(ask.as_bytes()).await.expect("the node reads");
    let mut read = Vec::new();
    let serving = stream.read_to_end(&mut read).await.map_err(|error| error.kind());
    assert_eq!(serving, Err(std::io::ErrorKind::ConnectionReset));
    assert!(String::from_utf8_lossy(&read).starts_with("HTTP/1.1 200 "));
}
